/* mutants.c - makes one list of the mutations that the checks see. See campaign.h. */
#include "cli/mutate/campaign.h"

#include <string.h>

/* ---- skipping ---- */

static bool names_file(const char *name, const char *path) {
  return strcmp(name, source_base_name(path)) == 0 || source_same_file(name, path);
}

static bool is_named(const struct parsed_model *p, const char *name) {
  for (const struct source *s = *arena_sources(p->loaded.arena); s != NULL; s = s->earlier)
    if (names_file(name, s->name))
      return true;
  for (uint32_t i = 0; i < p->symbols.declared.n; i++) {
    const struct symbol *s = p->symbols.declared.at[i];
    if (s->kind >= SYMBOL_PROCESS && s->kind <= SYMBOL_MACRO && strcmp(s->name, name) == 0)
      return true;
  }
  return false;
}

static bool is_within(const struct mutant *m, const char *name) {
  for (uint32_t i = 0; i < m->parsed->symbols.declared.n; i++) {
    const struct symbol *s = m->parsed->symbols.declared.at[i];
    if (mutant_is_in(m, s) && strcmp(s->name, name) == 0)
      return true;
  }
  return names_file(name, m->change->span.source->name);
}

static bool skip(struct campaign *c, const char *name) {
  bool exists = false;
  for (const struct parsed_model *p = c->parsed; p != NULL; p = p->earlier)
    exists = exists || (p->loaded.is_parsed && is_named(p, name));
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++)
    if (is_within(m, name))
      m->result = MUTANT_SKIPPED;
  return exists ||
         loaded_fail(&c->loaded, 2,
                     "--skip %s: name a file, process, inline or macro of the model", name);
}

/* ---- the list ---- */

/* The first mutation that some check has from its position in `next` on, or NULL. */
static const struct mutation *first_of(const struct check_suite *suite, const uint32_t *next) {
  const struct mutation *first = NULL;
  for (uint32_t i = 0; i < suite->n; i++) {
    const struct mutations *list = &suite->at[i].parsed->mutations;
    if (next[i] < list->n && (first == NULL || mutation_compare(&list->at[next[i]], first) < 0))
      first = &list->at[next[i]];
  }
  return first;
}

/* Moves each check past this mutation. It gives no `change` if it is part of a property in some
 * check, or is wanted in none. */
static struct mutant take(struct campaign *c, const struct mutation *change, uint32_t *next) {
  struct arena *arena = c->loaded.arena;
  struct mutant m = {.in_check = ARENA_ARRAY(arena, c->suite.n, const struct mutation *),
                     .result = MUTANT_UNDECIDED};
  bool is_property = false;
  for (uint32_t i = 0; i < c->suite.n; i++) {
    const struct parsed_model *p = c->suite.at[i].parsed;
    if (next[i] == p->mutations.n || mutation_compare(&p->mutations.at[next[i]], change) != 0)
      continue;
    const struct mutation *own = m.in_check[i] = &p->mutations.at[next[i]++];
    is_property |= own->is_property;
    if (m.change == NULL && !own->is_incidental) {
      m.change = own;
      m.parsed = p;
    }
  }
  m.change = is_property ? NULL : m.change;
  return m;
}

bool mutants_list(struct campaign *c) {
  struct arena *arena = c->loaded.arena;
  const uint64_t only = c->o->value[OPTION_MUTANT].number;
  const bool is_first = c->mutant == NULL;
  uint32_t *next = ARENA_ARRAY(arena, c->suite.n, uint32_t), n = 0, cursor = 0;
  struct {
    struct mutant *at;
    uint32_t n, capacity;
  } all = {ARENA_NEW(arena, struct mutant), 0, 1};
  for (const struct mutation *change; (change = first_of(&c->suite, next)) != NULL;) {
    struct mutant m = take(c, change, next);
    m.number = m.change == NULL ? 0 : ++n;
    if (m.change != NULL && (only == 0 || only == n))
      *ARENA_PUSH(arena, &all) = m;
  }
  c->mutant = all.at;
  c->n = all.n;
  if (only > n)
    return loaded_fail(&c->loaded, 2, "--mutant %llu: with these options, the model has %u",
                       (unsigned long long)only, n);
  for (const char *name; (name = options_next(c->o, OPTION_SKIP, &cursor)) != NULL;)
    if (!skip(c, name))
      return false;
  if (!comments_read(c, is_first))
    return false;
  if (only > 0)
    c->mutant->result = MUTANT_UNDECIDED;
  return true;
}
