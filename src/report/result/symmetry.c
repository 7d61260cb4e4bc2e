/* symmetry.c - names a group of renamings, or what prevents one. See symmetry.h. */
#include "report/result/symmetry.h"

#include "base/ascii.h"
#include "report/format/number.h"
#include "report/trail/steps_label.h"

#include <stdlib.h>
#include <string.h>

enum { MAX_LISTED = 8 }; /* names or runs of one class */

static const char *kind_of(const struct ts_class *c) {
  return c->is_ring ? "rotations" : "permutations";
}

/* True if the second name is the first with its last number increased by one. */
static bool is_next(const char *a, const char *b) {
  size_t end = strlen(a);
  while (end > 0 && (a[end - 1] < '0' || a[end - 1] > '9'))
    end--;
  size_t begin = end;
  while (begin > 0 && ascii_is_digit(a[begin - 1]))
    begin--;
  char *rest;
  return begin < end && strncmp(a, b, begin) == 0 &&
         strtoul(b + begin, &rest, 10) == strtoul(a + begin, NULL, 10) + 1 &&
         strcmp(rest, a + end) == 0;
}

/* Lists names, and abbreviates runs of three or more. */
static void print_members(const char *const *name, uint32_t n, FILE *out) {
  for (uint32_t i = 0, listed = 0; i < n; i++) {
    uint32_t last = i;
    if (listed++ == MAX_LISTED) {
      fprintf(out, " and %u more", n - i);
      return;
    }
    while (last + 1 < n && is_next(name[last], name[last + 1]))
      last++;
    fprintf(out, "%s%s", i > 0 ? ", " : "", name[i]);
    if (last >= i + 2) {
      fprintf(out, " to %s", name[last]);
      i = last;
    }
  }
}

void symmetry_print_obstacle(const struct ts_obstacle *o, FILE *out) {
  fputs(o->cause, out);
  if (o->place.file != NULL)
    fprintf(out, " at %s:%u", o->place.file, o->place.line);
}

void symmetry_print(const struct ts_group *g, FILE *out) {
  if (!symmetry_is_applied(g)) {
    fputs("none, because ", out);
    symmetry_print_obstacle(&g->obstacle, out);
    return;
  }
  for (uint32_t i = 0; i < g->n_classes; i++) {
    const struct ts_class *c = &g->class[i];
    fprintf(out, "%s%s of %s", i > 0 ? " and " : "", kind_of(c),
            c->values_of != NULL ? "the values " : "");
    print_members(g->name + c->first, c->n, out);
    if (c->values_of != NULL)
      fprintf(out, " of %s", c->values_of);
  }
  const double order = symmetry_order(g);
  if (order < 1e15)
    fprintf(out, " (%s renamings)", number_grouped((uint64_t)order).at);
  else if (order < 1e300)
    fprintf(out, " (%.1e renamings)", order);
}

static void write_obstacle(const struct ts_obstacle *o, struct json *json) {
  json_open_object(json, "obstacle", true);
  json_put_string(json, "cause", o->cause);
  steps_write_position(json, &o->place);
  json_close_object(json);
}

void symmetry_write(const struct ts_group *g, struct json *json) {
  const bool is_applied = symmetry_is_applied(g);
  const double order = is_applied ? symmetry_order(g) : 1;
  json_open_object(json, "symmetry", true);
  json_put_bool(json, "applied", is_applied);
  if (order < 1e15)
    json_put_unsigned(json, "order", (uint64_t)order);
  else
    json_put_real(json, "order", MIN_OF(order, 1e300));
  json_open_array(json, "classes", true);
  for (uint32_t i = 0; is_applied && i < g->n_classes; i++) {
    const struct ts_class *c = &g->class[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "kind", kind_of(c));
    json_put_strings(json, "processes", g->name + c->first, c->is_data ? 0 : c->n);
    json_put_strings(json, "data", g->name + c->first, c->is_data ? c->n : 0);
    if (c->values_of != NULL)
      json_put_string(json, "values_of", c->values_of);
    else
      json_put_null(json, "values_of");
    json_close_object(json);
  }
  json_close_array(json);
  if (g == NULL || is_applied)
    json_put_null(json, "obstacle");
  else
    write_obstacle(&g->obstacle, json);
  json_close_object(json);
}
