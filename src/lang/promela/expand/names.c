/* names.c - the names of the output. See writer.h.
 *
 * All locals are declared at the top of their proctype, and the labels of all inlines end up in
 * one scope. So a name is kept only for the first that has it. The locals and labels of
 * `initially` move into process 0, and are always renamed.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/locals.h"

#include <string.h>
#include <xxhash.h>

/* ---- tables ---- */

static uint64_t hash_of_text(const char *text) {
  return XXH3_64bits(text, strlen(text));
}

static uint64_t hash_of_key(const void *key) {
  return XXH3_64bits((const void *)&key, sizeof key);
}

static void add(struct expand_writer *w, struct expand_names *names, uint64_t hash,
                struct expand_name name) {
  hash_table_add(w->arena, &names->index, hash, names->n);
  *ARENA_PUSH(w->arena, names) = name;
}

static bool has(const struct expand_names *names, const char *text) {
  for (struct hash_probe p = hash_table_probe(&names->index, hash_of_text(text));
       hash_table_next(&p);)
    if (strcmp(names->at[p.number].text, text) == 0)
      return true;
  return false;
}

/* False if the set already has the name. */
static bool take(struct expand_writer *w, struct expand_names *names, const char *text) {
  if (has(names, text))
    return false;
  add(w, names, hash_of_text(text), (struct expand_name){NULL, text});
  return true;
}

static const char *name_of(struct expand_writer *w, const void *key, const char *own) {
  for (struct hash_probe p = hash_table_probe(&w->renamed.index, hash_of_key(key));
       hash_table_next(&p);)
    if (w->renamed.at[p.number].key == key)
      return w->renamed.at[p.number].text;
  return own;
}

const char *expand_variable_name(struct expand_writer *w, const struct promela_variable *v) {
  return name_of(w, v, v->name);
}

const char *expand_label_name(struct expand_writer *w, const struct promela_label *label) {
  return name_of(w, label, label->name);
}

void expand_note(struct expand_writer *w, const void *key, const char *text) {
  if (expand_noted(w, key) == NULL)
    add(w, &w->renamed, hash_of_key(key), (struct expand_name){key, text});
}

const char *expand_noted(struct expand_writer *w, const void *key) {
  return name_of(w, key, NULL);
}

const char *expand_fresh(struct expand_writer *w, const char *wanted) {
  const char *name = wanted;
  for (uint32_t i = 2; !take(w, &w->taken, name); i++)
    name = EXPAND_TEXT(w, "%s_%u", wanted, i);
  return name;
}

/* ---- the model's names ---- */

static void take_globals(struct expand_writer *w, struct expand_names *names) {
  const struct promela_model *m = w->model;
  for (uint32_t i = 0; i < m->globals.n; i++)
    take(w, names, m->globals.at[i]->name);
  for (uint32_t i = 0; i < m->structs.n; i++)
    take(w, names, m->structs.at[i]->name);
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    take(w, names, m->proctypes.at[i]->name);
  for (uint32_t i = 0; i < m->formulas.n; i++)
    take(w, names, m->formulas.at[i]->name);
  for (uint32_t i = 0; i < m->mtypes.n; i++)
    for (uint32_t k = 0; k < m->mtypes.at[i]->symbols.n; k++)
      take(w, names, m->mtypes.at[i]->symbols.at[k]->name);
}

static void take_inner(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  for (uint32_t i = 0; i < m->structs.n; i++)
    for (uint32_t k = 0; k < m->structs.at[i]->fields.n; k++)
      take(w, &w->taken, m->structs.at[i]->fields.at[k]->name);
  for (uint32_t i = 0; i < m->proctypes.n; i++) {
    const struct promela_proctype *p = m->proctypes.at[i];
    for (uint32_t k = 0; k < p->variables.n; k++)
      take(w, &w->taken, p->variables.at[k]->name);
    for (uint32_t k = 0; k < p->labels.n; k++)
      take(w, &w->taken, p->labels.at[k]->name);
  }
}

static void rename_to(struct expand_writer *w, const void *key, const char *wanted) {
  add(w, &w->renamed, hash_of_key(key), (struct expand_name){key, expand_fresh(w, wanted)});
}

/* Embedded C refers to a local by its name, so that one is never changed. */
static void name_locals(struct expand_writer *w, const struct expand_names *globals,
                        const struct promela_proctype *p) {
  struct expand_names own = {0};
  for (uint32_t i = 0; i < p->variables.n; i++) {
    const struct promela_variable *v = p->variables.at[i];
    const bool is_first = take(w, &own, v->name);
    if (w->model->uses_c_code ? promela_local_named(NULL, p, v->name) != v
                              : !is_first || has(globals, v->name))
      rename_to(w, v, v->name);
  }
  for (uint32_t i = 0; i < p->labels.n; i++) {
    const struct promela_label *label = p->labels.at[i];
    if (!take(w, &own, label->name) || has(globals, label->name))
      rename_to(w, label, label->name);
  }
}

void expand_choose_names(struct expand_writer *w) {
  const struct promela_proctype *setup = w->model->initially;
  struct expand_names globals = {0};
  take_globals(w, &globals);
  take_globals(w, &w->taken);
  take_inner(w);
  for (uint32_t i = 0; i < w->model->proctypes.n; i++)
    name_locals(w, &globals, w->model->proctypes.at[i]);
  for (uint32_t i = 0; setup != NULL && i < setup->variables.n; i++)
    rename_to(w, setup->variables.at[i],
              EXPAND_TEXT(w, "initially_%s", setup->variables.at[i]->name));
  for (uint32_t i = 0; setup != NULL && i < setup->labels.n; i++)
    rename_to(w, setup->labels.at[i],
              EXPAND_TEXT(w, "initially_%s", setup->labels.at[i]->name));
}

/* ---- added variables ---- */

const char *expand_helper(struct expand_writer *w, bool is_local, const char *before,
                          const char *wanted, const char *after) {
  struct expand_names *known = is_local ? &w->local_helpers : &w->global_helpers;
  const char *key = EXPAND_TEXT(w, "%s %s%s", before, wanted, after);
  for (struct hash_probe p = hash_table_probe(&known->index, hash_of_text(key));
       hash_table_next(&p);)
    if (strcmp(known->at[p.number].key, key) == 0)
      return known->at[p.number].text;
  const char *name = expand_fresh(w, wanted);
  add(w, known, hash_of_text(key), (struct expand_name){key, name});
  struct expand_buffer *out = w->out;
  w->out = is_local ? &w->added_locals : &w->added_globals;
  expand_put(w, EXPAND_TEXT(w, "\n%s%s %s%s;", is_local ? "  " : "", before, name, after));
  w->out = out;
  return name;
}
