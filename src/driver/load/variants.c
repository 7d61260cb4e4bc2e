/* variants.c - a reference-counted list of the variants of one model. See variants.h. */
#include "driver/load/variants.h"

#include "base/exit_status.h"
#include "net/query.h"
#include "ts/describe/profile.h"
#include "ts/memory.h"

#include <string.h>

void variants_open(struct variants *v, struct loaded *l) {
  *v = (struct variants){.first = {.key = {.reductions = l->reductions,
                                           .control = l->wants_control,
                                           .layout_size = l->ts->shape->process_slots},
                                   .loaded = l},
                         .parse_seconds = l->parse_seconds,
                         .compile_seconds = l->compile_seconds};
}

/* Builds the variant from a fresh parse of the model or, for a net with its own claims, by
 * widening its counters. */
static bool compile(struct variants *v, struct variant *variant) {
  const struct variant_key *key = &variant->key;
  struct loaded *l = &variant->copy, original = *v->first.loaded;
  if (!loaded_is_compiled(&original) && !key->conditions)
    return loaded_widen(l, v->first.loaded, key->layout_size,
                        key->slice == 0 ? NULL : &v->query[key->slice - 1]);
  original.reductions = key->reductions;
  original.merges_unless_counted = false;
  original.wants_control = key->control != 0;
  original.observed = (enum loaded_observed)key->observed;
  original.is_brief = key->is_brief != 0;
  if (key->layout_size != v->first.key.layout_size)
    original.process_slots = key->layout_size;
  if (key->conditions) {
    original.how.listing = (enum language_listing)key->conditions;
    original.how.ignores_assertions |= key->conditions != LANGUAGE_CONDITIONS;
    original.shares_searches = true;
    original.how.backward = original.how.lists_predecessors = false;
    original.how.condition = v->invariant;
    original.how.n_conditions = v->n_invariants;
    original.checked = 0;
  }
  if (!loaded_copy(l, &original, v->ignores_deadline))
    return false;
  return loaded_compile(l, !key->conditions && l->config.model.records_cuts);
}

static void close_variant(struct variants *v, struct variant *variant) {
  struct variant **link = &v->first.next;
  while (*link != variant)
    link = &(*link)->next;
  *link = variant->next;
  profile_close(variant->profile);
  loaded_close_copy(&variant->copy);
  budget_free(v->first.loaded->budget, BUDGET_MODEL, variant, sizeof *variant);
}

/* Compiles and links in a new variant. NULL on failure, which v->status and v->why describe. */
static struct variant *add(struct variants *v, struct variant_key key) {
  v->status = EXIT_INCONCLUSIVE;
  if (ts_memory_is_unique(v->first.loaded->ts->memory)) {
    snprintf(v->why, sizeof v->why,
             "the search must start again%s, and its embedded C cannot be loaded afresh",
             key.layout_size > v->first.key.layout_size ? " for more processes" : "");
    return NULL;
  }
  struct variant *variant =
      budget_alloc(v->first.loaded->budget, BUDGET_MODEL, sizeof *variant);
  snprintf(v->why, sizeof v->why, "%s", LOADED_NO_MEMORY);
  if (variant == NULL)
    return NULL;
  *variant = (struct variant){.next = v->first.next, .key = key, .loaded = &variant->copy};
  v->first.next = variant;
  const uint64_t before = budget_used(v->first.loaded->budget, BUDGET_MODEL);
  const bool fine = compile(v, variant);
  const uint64_t after = budget_used(v->first.loaded->budget, BUDGET_MODEL);
  variant->bytes = after > before ? after - before : 0;
  v->parse_seconds += variant->copy.parse_seconds;
  v->compile_seconds += variant->copy.compile_seconds;
  if (fine)
    return variant;
  v->status = variant->copy.status;
  snprintf(v->why, sizeof v->why, "%s", variant->copy.why);
  close_variant(v, variant);
  return NULL;
}

/* Nets with their own claims differ only in layout_size and slice. */
static bool has_key(const struct variants *v, const struct variant *variant,
                    struct variant_key key) {
  if (loaded_is_compiled(v->first.loaded) || key.conditions || variant->key.conditions)
    return variant->loaded->ts != NULL && memcmp(&variant->key, &key, sizeof key) == 0;
  return variant->key.layout_size == key.layout_size && variant->key.slice == key.slice;
}

struct variant *variants_take(struct variants *v, struct variant_key key) {
  const bool has_several =
      loaded_is_compiled(v->first.loaded) || loaded_net(v->first.loaded) != NULL;
  struct variant *variant = &v->first;
  while (has_several && variant != NULL && !has_key(v, variant, key))
    variant = variant->next;
  if (variant == NULL)
    variant = add(v, key);
  if (variant != NULL)
    variant->users++;
  return variant;
}

void variants_release(struct variants *v, struct variant *variant) {
  if (variant != NULL && --variant->users == 0 && variant->is_retired && variant != &v->first)
    close_variant(v, variant);
}

/* The first variant is never closed here. */
void variants_retire(struct variants *v, struct variant *variant) {
  if (variant->loaded->native != NULL)
    native_retire(variant->loaded->native);
  variant->is_retired = true;
  variant->users++;
  variants_release(v, variant);
}

void variants_close_unused(struct variants *v) {
  for (struct variant *variant = v->first.next, *next; variant != NULL; variant = next) {
    next = variant->next;
    if (variant->users == 0)
      close_variant(v, variant);
  }
}

uint64_t variants_bytes(const struct variants *v) {
  uint64_t bytes = 0;
  for (const struct variant *variant = v->first.next; variant != NULL; variant = variant->next)
    bytes += variant->bytes;
  return bytes;
}

void variants_close(struct variants *v) {
  while (v->first.next != NULL)
    close_variant(v, v->first.next);
  profile_close(v->first.profile);
  v->first.profile = NULL;
}

struct variant *variants_take_brief(struct variants *v, unsigned reductions,
                                    uint32_t layout_size, enum loaded_observed observed) {
  struct variant_key key = v->first.key;
  if (key.reductions != reductions || key.layout_size != layout_size ||
      key.observed != observed)
    key = (struct variant_key){.reductions = reductions,
                               .layout_size = layout_size,
                               .is_brief = 1,
                               .observed = observed};
  return variants_take(v, key);
}
