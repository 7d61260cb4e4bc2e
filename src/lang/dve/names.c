/* names.c - the symbol table: an array in order of declaration, indexed by a hash table.
 * See names.h. */
#include "lang/dve/names.h"

#include "base/diag.h"
#include "base/hash_table.h"

#include <string.h>
#include <xxhash.h>

/* Longer names get no spelling hint; they are presumably generated. */
#define HINT_LENGTH 48u

struct symbols {
  struct dve_symbol *at;
  uint32_t n, capacity;
};

struct dve_names {
  struct arena *arena;
  struct symbols symbols;
  struct hash_table index;
};

struct dve_names *dve_names_open(struct arena *arena) {
  struct dve_names *names = ARENA_NEW(arena, struct dve_names);
  names->arena = arena;
  return names;
}

static uint32_t hash_name(const struct ir_process *scope, bool location, const char *text,
                          size_t length) {
  uint64_t seed = (uint64_t)(uintptr_t)scope * 2 + (location ? 1 : 0);
  return (uint32_t)XXH64(text, length, seed);
}

static bool is_named(const struct dve_symbol *s, const struct ir_process *scope, bool location,
                     const char *text, size_t length) {
  return s->scope == scope && (s->kind == DVE_SYMBOL_LOCATION) == location &&
         strncmp(s->name, text, length) == 0 && s->name[length] == '\0';
}

static const struct dve_symbol *find(const struct dve_names *names,
                                     const struct ir_process *scope, bool location,
                                     const char *text, size_t length) {
  const uint32_t hash = hash_name(scope, location, text, length);
  for (struct hash_probe p = hash_table_probe(&names->index, hash); hash_table_next(&p);)
    if (is_named(&names->symbols.at[p.number], scope, location, text, length))
      return &names->symbols.at[p.number];
  return NULL;
}

const struct dve_symbol *dve_names_add(struct dve_names *names, const struct dve_symbol *s) {
  const bool location = s->kind == DVE_SYMBOL_LOCATION;
  const size_t length = strlen(s->name);
  const struct dve_symbol *old = find(names, s->scope, location, s->name, length);
  if (old != NULL)
    return old;
  *ARENA_PUSH(names->arena, &names->symbols) = *s;
  hash_table_add(names->arena, &names->index, hash_name(s->scope, location, s->name, length),
                 names->symbols.n - 1);
  return NULL;
}

const struct dve_symbol *dve_names_find(const struct dve_names *names,
                                        const struct ir_process *scope, bool location,
                                        struct span name) {
  return find(names, scope, location, name.source->text + name.begin, name.end - name.begin);
}

const char *dve_names_closest(const struct dve_names *names, const struct ir_process *scope,
                              unsigned kinds, struct span wrong) {
  uint32_t length = wrong.end - wrong.begin;
  if (length > HINT_LENGTH)
    return NULL;
  const char **known = ARENA_ARRAY(names->arena, names->symbols.n + 1, const char *);
  uint32_t n = 0;
  for (uint32_t i = 0; i < names->symbols.n; i++) {
    const struct dve_symbol *s = &names->symbols.at[i];
    if ((s->kind & kinds) != 0 && (s->scope == NULL || s->scope == scope))
      known[n++] = s->name;
  }
  const char *text = arena_text(names->arena, wrong.source->text + wrong.begin, length);
  return diag_closest(text, known, n);
}

const struct dve_symbol *dve_names_elsewhere(const struct dve_names *names, struct span name) {
  const char *text = name.source->text + name.begin;
  size_t length = name.end - name.begin;
  for (uint32_t i = 0; i < names->symbols.n; i++) {
    const struct dve_symbol *s = &names->symbols.at[i];
    if (s->scope != NULL && strncmp(s->name, text, length) == 0 && s->name[length] == '\0')
      return s;
  }
  return NULL;
}

static void add_process(struct dve_names *names, struct ir_process *p) {
  struct dve_symbol s = {
      .kind = DVE_SYMBOL_PROCESS, .name = p->name, .span = p->span, .process = p};
  dve_names_add(names, &s);
  for (uint32_t i = 0; i < p->n_variables; i++) {
    s = (struct dve_symbol){.kind = DVE_SYMBOL_VARIABLE,
                            .scope = p,
                            .name = p->variable[i]->name,
                            .span = p->variable[i]->span,
                            .variable = p->variable[i]};
    dve_names_add(names, &s);
  }
  for (uint32_t i = 0; i < p->n_locations; i++) {
    s = (struct dve_symbol){.kind = DVE_SYMBOL_LOCATION,
                            .scope = p,
                            .name = p->location[i].name,
                            .span = p->location[i].span,
                            .process = p,
                            .location = i};
    dve_names_add(names, &s);
  }
}

struct dve_names *dve_names_of_model(struct ir_model *model) {
  struct dve_names *names = dve_names_open(model->arena);
  for (uint32_t i = 0; i < model->n_globals; i++) {
    struct ir_variable *v = model->global[i];
    struct dve_symbol s = {
        .kind = DVE_SYMBOL_VARIABLE, .name = v->name, .span = v->span, .variable = v};
    dve_names_add(names, &s);
  }
  for (uint32_t i = 0; i < model->n_channels; i++) {
    struct ir_channel *c = model->channel[i];
    struct dve_symbol s = {
        .kind = DVE_SYMBOL_CHANNEL, .name = c->name, .span = c->span, .channel = c};
    dve_names_add(names, &s);
  }
  for (uint32_t i = 0; i < model->n_processes; i++)
    add_process(names, model->process[i]);
  return names;
}
