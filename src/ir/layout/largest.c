/* largest.c - names what fills a state vector that is too long.
 *
 * The IR has a variable for each field of a struct, and a channel for each element of an array.
 * They are consecutive, and their names agree up to the first "." or "[", so they are added up
 * under the name that the user declared.
 */
#include "ir/layout/largest.h"

#include "ts/ts.h"

#include <string.h>

#define LARGEST_N     3u
#define LARGEST_SHARE 4u /* one is named if it has at least a quarter of the largest's size */

struct declaration {
  const char *name;
  int length; /* the declared name is this prefix of `name` */
  const struct ir_process *owner;
  struct span span;
  uint64_t bytes; /* its size in one process */
  uint32_t copies;
};

struct ranking {
  const struct ir_model *model;
  uint32_t n_slots;
  struct declaration current, top[LARGEST_N];
};

static uint64_t total(const struct declaration *d) {
  return d->bytes * d->copies;
}

/* A proctype that is only started later counts once. */
static uint32_t copies_of(const struct ranking *r, const struct ir_process *p) {
  const struct ir_model *m = r->model;
  uint32_t n = 0;
  if (p == NULL || !m->has_instances)
    return 1;
  for (uint32_t i = 0; r->n_slots == 0 && i < m->n_active; i++)
    if (m->active[i] == p)
      n++;
  for (uint32_t i = 0; i < r->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      if (m->slot[i].instance[k].process == p)
        n++;
  return n == 0 && r->n_slots == 0 ? 1 : n;
}

/* Enters the current declaration into the ranking. */
static void rank(struct ranking *r) {
  struct declaration d = r->current;
  d.copies = copies_of(r, d.owner);
  for (uint32_t i = 0; i < LARGEST_N; i++)
    if (total(&d) > total(&r->top[i])) {
      const struct declaration smaller = r->top[i];
      r->top[i] = d;
      d = smaller;
    }
}

static void add(struct ranking *r, struct declaration d) {
  d.length = (int)strcspn(d.name, ".[");
  if (d.owner == r->current.owner && d.length == r->current.length &&
      strncmp(d.name, r->current.name, (size_t)d.length) == 0) {
    r->current.bytes += d.bytes;
    return;
  }
  rank(r);
  r->current = d;
}

static void add_variables(struct ranking *r, struct ir_variable *const *v, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    if (!v[i]->is_const)
      add(r, (struct declaration){.name = v[i]->name,
                                  .owner = v[i]->owner,
                                  .span = v[i]->span,
                                  .bytes = (uint64_t)v[i]->length * ir_type_bytes(v[i]->type)});
}

static void add_channel(struct ranking *r, const struct ir_channel *c) {
  uint64_t bytes = c->capacity == 0 ? 0 : c->capacity < 256 ? 1 : 2;
  for (uint32_t i = 0; i < c->n_fields; i++)
    bytes += (uint64_t)c->capacity * ir_type_bytes(c->field[i]);
  add(r, (struct declaration){
             .name = c->name, .owner = c->owner, .span = c->span, .bytes = bytes});
}

static const char *describe(struct arena *arena, const struct declaration *d) {
  const struct ts_position at = ir_position(d->span);
  return arena_printf(
      arena, "%.*s%s%.40s%s takes %llu bytes%s", MIN_OF(d->length, 40), d->name,
      d->owner == NULL ? "" : " of ", d->owner == NULL ? "" : d->owner->name,
      at.file == NULL ? ""
                      : arena_printf(arena, " (%s:%u)", source_base_name(at.file), at.line),
      (unsigned long long)d->bytes,
      d->copies == 1 ? "" : arena_printf(arena, " in each of %u processes", d->copies));
}

const char *largest_declarations(const struct ir_model *m, uint32_t n_slots) {
  struct ranking r = {.model = m, .n_slots = n_slots, .current.name = ""};
  const char *text = "";
  add_variables(&r, m->global, m->n_globals);
  for (uint32_t i = 0; i < m->n_processes; i++)
    add_variables(&r, m->process[i]->variable, m->process[i]->n_variables);
  for (uint32_t i = 0; i < m->n_channels; i++)
    add_channel(&r, m->channel[i]);
  rank(&r);
  for (uint32_t i = 0; i < LARGEST_N && total(&r.top[i]) > 0 &&
                       total(&r.top[i]) * LARGEST_SHARE >= total(&r.top[0]);
       i++)
    text = arena_printf(m->arena, "%s%s%s", text, i == 0 ? ": " : ", ",
                        describe(m->arena, &r.top[i]));
  return text;
}
