/* asked.c - see asked.h. */
#include "report/result/asked.h"

#include "report/format/style.h"

/* The most that is printed: answers to --reachable, the parts of one, lists of values, and the
 * items of one. */
static const struct limits {
  uint32_t goals, parts, lists, items;
} limits[] = {[ASKED_FULL] = {UINT32_MAX, 3, UINT32_MAX, 16},
              [ASKED_SCREEN] = {3, 3, UINT32_MAX, 16},
              [ASKED_BRIEF] = {3, 1, 4, 3}};

/* ---- goals ---- */

static void print_parts(const struct outcome_parts *parts, const char *head, uint32_t most,
                        FILE *out) {
  if (parts->each_holds)
    fprintf(out, "%s  each of its parts holds in some state, but never all together\n", head);
  for (uint32_t i = 0; i < parts->never.n && i < most; i++) {
    fprintf(out, "%s  '%s' is never true", head, parts->never.at[i]);
    if (i + 1 == most && parts->never.n > most)
      fprintf(out, ", like %u more", parts->never.n - most);
    fputc('\n', out);
  }
}

static void print_goal(const struct outcome *run, const struct outcome_claim *c,
                       const char *head, bool color, FILE *out) {
  static const char *const word[] = {"reachable", "not reachable", "undecided"};
  static const char *const style[] = {STYLE_GOOD, STYLE_BAD, STYLE_WARN};
  fprintf(out, "%s%s%s%s: ", head, style_on(color, style[c->verdict]), word[c->verdict],
          style_off(color));
  if (c->verdict == OUTCOME_INCONCLUSIVE)
    fprintf(out, "whether '%s' is reachable", c->question);
  else if (c->is_shown)
    outcome_print_message(run, out);
  else
    fprintf(out, "%s%s", c->sentence, c->has_trail ? "" : audit_summary_caveat(&run->audit));
  fputc('\n', out);
  if (c->witness_wrap != NULL)
    fprintf(out, "%s  %s\n", head, c->witness_wrap);
}

void asked_print_goals(const struct outcome *run, const char *head, enum asked_length length,
                       bool color, FILE *out) {
  const uint32_t most = limits[length].goals;
  uint32_t n_others = 0;
  for (const struct outcome_claim *c = run->claim; c < run->claim + run->n_claims; c++)
    n_others += c->question != NULL && c->verdict != OUTCOME_VERIFIED ? 1 : 0;
  uint32_t room[] = {most, most - MIN_OF(n_others, most)}; /* for others; for positive ones */
  for (const struct outcome_claim *c = run->claim; c < run->claim + run->n_claims; c++) {
    uint32_t *left = &room[c->verdict == OUTCOME_VERIFIED];
    if (c->question != NULL && (*left > 0 || c->is_shown)) {
      print_goal(run, c, head, color, out);
      if (c->verdict == OUTCOME_VIOLATED)
        print_parts(&c->parts, head, limits[length].parts, out);
      *left -= MIN_OF(*left, 1);
    }
  }
}

void asked_write_parts(const struct outcome_claim *c, struct json *json) {
  if (c->parts.never.n == 0 && !c->parts.each_holds) {
    json_put_null(json, "never_true");
    return;
  }
  json_open_array(json, "never_true", true);
  for (uint32_t i = 0; i < c->parts.never.n; i++)
    json_put_string(json, NULL, c->parts.never.at[i]);
  json_close_array(json);
}

/* ---- values ---- */

static const char *name_of(const struct outcome_values *set, int64_t value) {
  return value >= 0 && value < set->n_names ? set->name[value] : NULL;
}

static void print_range(const struct outcome_values *set, struct outcome_range r, FILE *out) {
  for (; r.low >= 0 && (uint32_t)r.low < set->n_names; r.low++) {
    if (name_of(set, r.low) != NULL)
      fputs(name_of(set, r.low), out);
    else
      fprintf(out, "%d", (int)r.low);
    if (r.low == r.high)
      return;
    fputs(", ", out);
  }
  fprintf(out, "%d", (int)r.low);
  if (r.low < r.high)
    fprintf(out, "%s%d", r.low + 1 == r.high ? ", " : "..", (int)r.high);
}

static void print_set(const struct outcome_values *set, uint32_t most, FILE *out) {
  uint64_t n = 0;
  if (set->n_ranges == 0)
    fputs(set->is_exact ? "none, since it can never be evaluated" : "none found", out);
  else if (!set->is_exact)
    fputs("at least ", out);
  for (uint32_t i = 0; i < set->n_ranges; i++) {
    n += (uint64_t)((int64_t)set->range[i].high - set->range[i].low) + 1;
    if (i >= most - 1 && i + 1 < set->n_ranges)
      continue;
    fputs(i == 0 ? "" : i >= most ? ", …, " : ", ", out);
    print_range(set, set->range[i], out);
  }
  if (set->n_ranges > most)
    fprintf(out, "; --json lists %s", number_grouped(n).at);
  fputs(set->is_exact ? " (exact)\n" : " (there may be more)\n", out);
}

void asked_print_values(const struct outcome *run, const char *head, enum asked_length length,
                        FILE *out) {
  const uint32_t most = limits[length].lists;
  const uint32_t shown = run->n_values > most ? most - 1 : run->n_values;
  for (uint32_t i = 0; i < shown; i++) {
    fprintf(out, "%svalues of %s: ", head, run->values[i].text);
    print_set(&run->values[i], limits[length].items, out);
  }
  if (shown < run->n_values)
    fprintf(out, "%svalues of %u more expressions, which --details shows\n", head,
            run->n_values - shown);
}

static void write_set(const struct outcome_values *set, struct json *json) {
  const struct outcome_range *end = set->range + set->n_ranges;
  json_open_object(json, NULL, true);
  json_put_string(json, "expression", set->text);
  json_put_bool(json, "exact", set->is_exact);
  json_open_array(json, "ranges", true);
  for (const struct outcome_range *r = set->range; r < end; r++) {
    json_open_object(json, NULL, true);
    json_put_signed(json, "low", r->low);
    json_put_signed(json, "high", r->high);
    json_close_object(json);
  }
  json_close_array(json);
  json_open_array(json, "names", true);
  for (const struct outcome_range *r = set->range; r < end; r++)
    for (int64_t value = MAX_OF(r->low, 0); value <= r->high && value < set->n_names; value++)
      if (name_of(set, value) != NULL)
        json_put_string(json, NULL, name_of(set, value));
  json_close_array(json);
  json_close_object(json);
}

void asked_write_values(const struct outcome *run, struct json *json) {
  json_open_array(json, "values", false);
  for (uint32_t i = 0; i < run->n_values; i++)
    write_set(&run->values[i], json);
  json_close_array(json);
}

/* ---- both ---- */

void asked_print_with_verdict(const struct outcome *run, enum asked_length length, bool color,
                              FILE *out) {
  bool is_said = false;
  asked_print_goals(run, "", length, color, out);
  asked_print_values(run, "", length, out);
  for (const struct outcome_claim *c = run->claim; c < run->claim + run->n_claims; c++)
    is_said |= c->question != NULL && c->is_shown && c->verdict == run->verdict &&
               c->verdict != OUTCOME_INCONCLUSIVE;
  if (!is_said)
    outcome_print_verdict(run, out, color);
}
