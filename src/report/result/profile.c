/* profile.c - shows which declarations make a state space large. See profile.h.
 *
 * Values are counted in a sample, so they are lower bounds unless it holds every state. Nothing
 * is said to grow after a complete search.
 */
#include "report/result/profile.h"

#include "report/format/number.h"
#include "report/trail/steps_label.h"
#include "ts/describe/value.h"

#include "base/bits.h"
#include "base/system/sort.h"
#include "base/utf8.h"

#include <stdarg.h>
#include <string.h>

enum { FIRST_ROWS = 5, FIRST_NAMES = 6, MANY_VALUES = 100, MANY_STATES = 100000 };
/* For the advice on handlers: the states that make it worth giving, the part of the most
 * frequent handler's states that another must have, and its lines. */
enum { MIN_STATES = 10000, MINOR_PART = 8, HANDLER_LINES = 3 };

/* Instances that share a row lose their numbers: P[0]:x becomes P:x, and c[0] becomes c[]. */
static struct value_name name_of(const struct profile_row *row, const char *first) {
  const struct ts_scope *scope = &row->variable->scope;
  const char *local = value_local_name(scope, first), *end = strchr(local, ']');
  const int n = (int)strcspn(local, "[") + 1;
  struct value_name name;
  if (row->instances == 1)
    snprintf(name.at, sizeof name.at, "%s", first);
  else
    snprintf(name.at, sizeof name.at, "%s%s%.*s%s",
             scope->owner == NULL ? "" : scope->owner->type,
             scope->owner == NULL || row->kind == PROFILE_PROCESS ? "" : ":", n, local,
             end == NULL ? "" : end);
  return name;
}

static struct value_name label_of(const struct profile_row *row) {
  return name_of(row, value_label(&row->variable->scope, row->name).at);
}

static enum profile_trend trend_of(const struct outcome *run, const struct profile_row *row) {
  return run->profile.is_cut || row->trend == PROFILE_EXHAUSTED ? row->trend : PROFILE_STEADY;
}

/* An estimate keeps two digits. */
static struct number values_of(const struct profile_row *row) {
  uint64_t unit = 1;
  while (row->is_estimate && row->values / unit >= 100)
    unit *= 10;
  return number_grouped(row->values / unit * unit);
}

static void print_signed(int64_t value, FILE *out) {
  fprintf(out, "%s%s", value < 0 ? "-" : "",
          number_grouped((uint64_t)(value < 0 ? -value : value)).at);
}

static struct value_text symbol_of(const struct profile_row *row, int64_t value) {
  const struct ts_field field = {.n_values = row->variable->n_values,
                                 .values = row->variable->values};
  return value_number(NULL, &field, value, NULL);
}

/* Promela numbers the names of a declaration from the last to the first. */
static void print_names(const struct profile_row *row, FILE *out) {
  uint32_t n = 0;
  for (int64_t value = row->high; value >= row->low; value--)
    if (bits_test(row->named, (uint64_t)value) && n++ < FIRST_NAMES)
      fprintf(out, "%s%s", n == 1 ? "in {" : ", ", symbol_of(row, value).at);
  if (n > FIRST_NAMES)
    fprintf(out, " and %u more", n - FIRST_NAMES);
  fputc('}', out);
}

static void print_range(const struct profile_row *row, FILE *out) {
  if (row->has_names) {
    print_names(row, out);
    return;
  }
  fputs("from ", out);
  print_signed(row->low, out);
  fputs(" to ", out);
  print_signed(row->high, out);
}

void profile_print_values(const struct outcome *run, const struct profile_row *row, FILE *out) {
  static const char *const trend[] = {"", "; new ones keep appearing", "; fills its type",
                                      "; still growing"};
  fprintf(out, "%s ", values_of(row).at);
  if (row->kind == PROFILE_CHANNEL) {
    fprintf(out, "contents, up to %lld of %u message%s", (long long)row->high, row->capacity,
            number_plural(row->capacity));
  } else if (row->kind == PROFILE_PROCESS) {
    fputs("control locations", out);
  } else {
    if (row->kind == PROFILE_ARRAY)
      fprintf(out, "contents of %u elements ", row->variable->n_slots);
    else
      fputs("values ", out);
    print_range(row, out);
  }
  if (row->instances > 1)
    fprintf(out, ", in %u instances", row->instances);
  fputs(trend[trend_of(run, row)], out);
  if (row->follows != NULL && trend_of(run, row) != PROFILE_STEADY)
    fprintf(out, "; follows %s", label_of(row->follows).at);
}

static struct value_name place_of(const struct profile_row *row) {
  const struct ts_position *p = &row->variable->position;
  struct value_name place = {""};
  if (p->file != NULL) {
    const char *slash = strrchr(p->file, '/');
    snprintf(place.at, sizeof place.at, "%s:%u", slash == NULL ? p->file : slash + 1, p->line);
  }
  return place;
}

static int wider(int width, const char *text) {
  return MAX_OF(utf8_width(text), width);
}

void profile_print(const struct outcome *run, FILE *out) {
  const struct profile_table *t = &run->profile.table;
  const uint32_t n = run->profile.is_requested || t->n < FIRST_ROWS ? t->n : FIRST_ROWS;
  int names = 0, places = 0, counts = 0;
  if (n == 0 && run->profile.is_requested)
    fputs(t->samples > 0 ? "profile     nothing takes more than one value\n"
                         : "profile     none: no state was sampled\n",
          out);
  if (n == 0)
    return;
  for (uint32_t i = 0; i < n; i++) {
    names = wider(names, label_of(&t->row[i]).at);
    places = wider(places, place_of(&t->row[i]).at);
    counts = wider(counts, values_of(&t->row[i]).at);
  }
  const bool is_sample = t->samples < t->states;
  fprintf(out, "profile     distinct values in %s%s states%s\n",
          is_sample ? "a sample of " : "",
          is_sample ? number_grouped(t->samples).at : "all visited",
          n < t->n ? "; --profile lists all" : "");
  for (uint32_t i = 0; i < n; i++) {
    const struct value_name name = label_of(&t->row[i]), place = place_of(&t->row[i]);
    fprintf(out, "            %s%*s  %s%*s  %*s", name.at, names - utf8_width(name.at), "",
            place.at, places - utf8_width(place.at), "",
            counts - utf8_width(values_of(&t->row[i]).at), "");
    profile_print_values(run, &t->row[i], out);
    fputc('\n', out);
  }
}

/* ---- advice ---- */

#define ON_CLOCKS "docs/tasks/patterns.md#timers"

/* Sentences, the most useful first. */
struct remarks {
  uint32_t n;
  char text[2][2 * VALUE_NAME + 3 * ADVICE_COLUMNS];
  const char *see[2]; /* a part of the manual, or NULL */
};

__attribute__((format(printf, 2, 3))) static void remark(struct remarks *r, const char *format,
                                                         ...) {
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(r->text[r->n++], sizeof *r->text, format, list);
  va_end(list);
}

static bool stands_out(const struct profile_row *row) {
  return row->kind != PROFILE_PROCESS &&
         (row->trend >= PROFILE_EXHAUSTED || row->is_bounded || row->values >= MANY_VALUES);
}

/* True if the row has no bound, or alone may explain half of the digits of the number of
 * states. The contents of an array also multiply with the interleavings, so these come first.
 */
static bool dominates(const struct profile_table *t, const struct profile_row *row) {
  const bool counts = (row->is_counter || row->is_bounded) && row->kind == PROFILE_VARIABLE;
  const double values = (double)(counts ? row->span : row->values);
  return row->trend >= PROFILE_EXHAUSTED ||
         (row->kind != PROFILE_ARRAY && values * values >= (double)t->states);
}

static void advise_on_row(struct remarks *r, const struct profile_row *row) {
  const struct value_name name =
      label_of(row->is_bounded && row->follows != NULL ? row->follows : row);
  const char *also = r->n > 0 ? "or " : "";
  if (row->trend == PROFILE_GROWING ||
      (row->is_bounded && row->kind != PROFILE_CHANNEL && r->n == 0))
    r->see[r->n] = ON_CLOCKS;
  if (row->kind == PROFILE_CHANNEL)
    remark(r,
           row->high > 1 ? "%slower the capacity of %s, or send fewer different messages"
                         : "%ssend fewer different messages on %s",
           also, name.at);
  else if (row->trend >= PROFILE_EXHAUSTED)
    remark(r, "%s %s; bound it", name.at,
           row->trend == PROFILE_GROWING ? "is still growing" : "fills its type");
  else if (row->is_bounded)
    remark(r, "%slower the model's bound on %s", also, name.at);
  else if (row->kind == PROFILE_ARRAY)
    remark(r, "%sshorten %s, or reset its elements after their use", also, name.at);
  else
    remark(r, "%snarrow %s, or reset it after its use", also, name.at);
}

static int compare_handlers(const void *a, const void *b) {
  const struct midway_handler *x = a, *y = b;
  const int order = strcmp(x->file, y->file);
  return order != 0 ? order : (x->first_line > y->first_line) - (x->first_line < y->first_line);
}

/* Writes the first n handlers in the order of the text, as "12-15, 17-20 (node), 31 (master)".
 */
static void list_handlers(const struct outcome *run, uint32_t n, char *text, size_t size) {
  struct midway_table t = run->profile.table.midway;
  size_t length = 0;
  sort_items(t.handler, n, sizeof *t.handler, compare_handlers);
  for (const struct midway_handler *h = t.handler; h < t.handler + n && length < size; h++) {
    const bool is_last = h + 1 == t.handler + n || strcmp(h[1].process, h->process) != 0;
    const bool is_included = strcmp(h->file, run->model) != 0;
    const char *slash = strrchr(h->file, '/');
    char last[16] = "", owner[64] = "";
    if (h->last_line > h->first_line)
      snprintf(last, sizeof last, "-%u", h->last_line);
    if (is_last)
      snprintf(owner, sizeof owner, " (%.24s%s%.24s)", h->process, is_included ? " in " : "",
               !is_included    ? ""
               : slash == NULL ? h->file
                               : slash + 1);
    else if (h[1].first_line == h->first_line && h[1].last_line == h->last_line)
      continue;
    length += (size_t)snprintf(text + length, size - length, "%s%u%s%s", length > 0 ? ", " : "",
                               h->first_line, last, owner);
  }
}

/* Breaks a sentence between words, and returns its lines. `out` may be NULL. */
static uint32_t print_remark(const char *text, bool is_first, FILE *out) {
  uint32_t lines = 0;
  for (; *text != '\0'; lines++) {
    size_t n = strlen(text);
    if (n > ADVICE_COLUMNS) {
      for (n = ADVICE_COLUMNS; n > 0 && text[n] != ' ';)
        n--;
      n = n > 0 ? n : strcspn(text, " ");
    }
    if (out != NULL)
      fprintf(out, "%s%.*s\n", is_first && lines == 0 ? ADVICE_LABEL : ADVICE_INDENT, (int)n,
              text);
    text += n + strspn(text + n, " ");
  }
  return lines;
}

/* Names the most frequent handlers that fit. */
static void advise_on_handlers(struct remarks *r, const struct outcome *run) {
  const struct profile_table *t = &run->profile.table;
  const struct midway_table *m = &t->midway;
  char lines[2 * ADVICE_COLUMNS];
  if (t->states < MIN_STATES || 2 * m->states <= t->states)
    return;
  for (uint32_t n = m->n;; n--) {
    if (m->handler[n - 1].states < m->handler[0].states / MINOR_PART)
      continue;
    list_handlers(run, n, lines, sizeof lines);
    const bool is_one = strchr(lines, ',') == NULL;
    remark(r,
           "in %u %% of the states a process is midway through a handler or loop at line%s %s; "
           "make %s atomic (this changes the model: it hides races)",
           (unsigned)(100 * m->states / t->states), strpbrk(lines, ",-") == NULL ? "" : "s",
           lines, is_one ? "it" : "each");
    if (n == 1 || print_remark(r->text[r->n - 1], false, NULL) <= HANDLER_LINES)
      return;
    r->n--;
  }
}

static struct remarks advice_of(const struct outcome *run) {
  const struct profile_table *t = &run->profile.table;
  struct remarks r = {0};
  if (t->n == 0 || !run->profile.is_cut)
    return r;
  const bool row_leads = stands_out(t->row) && dominates(t, t->row);
  if (row_leads)
    advise_on_row(&r, t->row);
  if (t->row->trend < PROFILE_EXHAUSTED) /* without a bound, nothing else helps */
    advise_on_handlers(&r, run);
  if (!row_leads && stands_out(t->row))
    advise_on_row(&r, t->row);
  if (r.n == 0 && t->states >= MANY_STATES)
    remark(&r, "no declaration stands out; use fewer processes or smaller constants");
  return r;
}

uint32_t profile_advise(const struct outcome *run, uint32_t max_lines, FILE *out) {
  struct remarks r = advice_of(run);
  uint32_t lines = 0;
  for (uint32_t i = 0; i < r.n; i++) {
    const size_t n = strlen(r.text[i]);
    if (r.see[i] != NULL)
      snprintf(r.text[i] + n, sizeof r.text[i] - n, " (see %s)", r.see[i]);
    if (i == 0 || lines + print_remark(r.text[i], false, NULL) <= max_lines)
      lines += print_remark(r.text[i], i == 0, out);
  }
  return lines;
}

/* ---- JSON ---- */

static void write_row(const struct outcome *run, const struct profile_row *row,
                      struct json *json) {
  static const char *const kind[] = {"variable", "array", "channel", "process"};
  static const char *const trend[] = {"steady", "spreading", "exhausted", "growing"};
  const struct ts_position *p = &row->variable->position;
  json_open_object(json, NULL, true);
  json_put_string(json, "name", name_of(row, row->name).at);
  json_put_string(json, "kind", kind[row->kind]);
  steps_write_position(json, p);
  json_put_unsigned(json, "instances", row->instances);
  json_put_unsigned(json, "values", row->values);
  json_put_bool(json, "estimated", row->is_estimate);
  json_put_signed(json, "low", row->low);
  json_put_signed(json, "high", row->high);
  json_put_string(json, "trend", trend[trend_of(run, row)]);
  if (row->follows != NULL && trend_of(run, row) != PROFILE_STEADY)
    json_put_string(json, "follows", name_of(row->follows, row->follows->name).at);
  if (row->has_names) {
    json_open_array(json, "names", true);
    for (int64_t value = row->high; value >= row->low; value--)
      if (bits_test(row->named, (uint64_t)value))
        json_put_string(json, NULL, symbol_of(row, value).at);
    json_close_array(json);
  }
  json_close_object(json);
}

void profile_write(const struct outcome *run, struct json *json) {
  const struct profile_table *t = &run->profile.table;
  if (t->samples == 0) {
    json_put_null(json, "profile");
    return;
  }
  json_open_object(json, "profile", false);
  json_put_unsigned(json, "samples", t->samples);
  json_open_array(json, "rows", false);
  for (uint32_t i = 0; i < t->n && (i < FIRST_ROWS || run->profile.is_requested); i++)
    write_row(run, &t->row[i], json);
  json_close_array(json);
  const struct remarks advice = advice_of(run);
  json_open_array(json, "advice", false);
  for (uint32_t i = 0; i < advice.n; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "text", advice.text[i]);
    json_put_string(json, "see", advice.see[i]);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}
