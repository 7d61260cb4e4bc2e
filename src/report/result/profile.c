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
#include "base/utf8.h"

#include <string.h>

enum { FIRST_ROWS = 5, FIRST_NAMES = 6, MANY_VALUES = 100, MANY_STATES = 100000 };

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
  return utf8_width(text) > width ? utf8_width(text) : width;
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
          is_sample ? "a sample of " : "", is_sample ? number_grouped(t->samples).at : "all",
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

bool profile_print_advice(const struct outcome *run, FILE *out) {
  const struct profile_table *t = &run->profile.table;
  const struct profile_row *row = t->row;
  if (t->n == 0 || !run->profile.is_cut)
    return false;
  if (row->kind == PROFILE_PROCESS ||
      (row->trend < PROFILE_EXHAUSTED && row->values < MANY_VALUES)) {
    if (t->states >= MANY_STATES)
      fputs(
          "advice      no declaration stands out: small ones multiply; use fewer processes or "
          "smaller constants\n",
          out);
    return t->states >= MANY_STATES;
  }
  fprintf(out, "advice      %s has %s %s%s ", label_of(row).at,
          row->kind == PROFILE_VARIABLE ? "taken" : "had",
          t->samples < t->states ? "at least " : "", values_of(row).at);
  if (row->kind == PROFILE_CHANNEL) {
    fprintf(out, "different contents; %s\n",
            row->high > 1 ? "lower its capacity, or send fewer different messages"
                          : "send fewer different messages");
    return true;
  }
  fputs(row->kind == PROFILE_ARRAY ? "different contents, with elements " : "values, ", out);
  print_range(row, out);
  fputs(row->trend == PROFILE_GROWING     ? ", and is still growing; bound it\n"
        : row->trend == PROFILE_EXHAUSTED ? ", which fills its type; bound it\n"
        : row->kind == PROFILE_ARRAY      ? "; shorten it, or reset elements after their use\n"
                                          : "; narrow it, or reset it after its use\n",
        out);
  if (row->trend == PROFILE_GROWING)
    fputs("            (for a clock or a counter, see docs/guide/modelling.md#time)\n", out);
  return true;
}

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
  json_close_object(json);
}
