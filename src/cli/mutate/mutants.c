/* mutants.c - makes one list of the mutations that the checks see. See campaign.h. */
#include "cli/mutate/campaign.h"

#include "base/exit_status.h"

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
         loaded_fail(&c->loaded, EXIT_INVALID,
                     "--skip %s: name a file, process, inline or macro of the model", name);
}

/* ---- marks ---- */

/* The first use that begins at this token or later, or NULL. */
static const struct mutation *use_from(const struct mutation *use, uint32_t token) {
  const struct mutation *first = NULL;
  for (; use != NULL; use = use->next_use)
    if (use->first >= token && (first == NULL || use->first < first->first))
      first = use;
  return first;
}

/* The marks of a range of tokens. */
static struct weak_marks marks_in(struct weak_marks all, uint32_t first, uint32_t end) {
  for (; all.n > 0 && all.at->token < first; all.n--)
    all.at++;
  while (all.n > 0 && all.at[all.n - 1].token >= end)
    all.n--;
  return all;
}

static void append(struct arena *arena, struct weak_marks *to, struct weak_marks more) {
  for (uint32_t i = 0; i < more.n; i++)
    *ARENA_PUSH(arena, to) = more.at[i];
}

/* Removed code leaves one statement, which keeps all its marks. A lone jump has no mark to give
 * the line, so its neighbours do. */
static void append_removal(struct arena *arena, struct weak_marks *to, struct weak_marks all,
                           const struct mutation *use) {
  const struct weak_marks removed = marks_in(all, use->first, use->end),
                          later = marks_in(all, use->end, UINT32_MAX);
  struct weak_mark left = {.line = ir_position(use->span).line};
  if (to->n > 0 && later.n > 0 && to->at[to->n - 1].line == later.at->line)
    left.line = later.at->line;
  for (uint32_t i = 0; i < removed.n; i++) {
    left.line = removed.at->line;
    left.bits |= removed.at[i].bits;
  }
  if (removed.n > 0 || use->changes_control)
    *ARENA_PUSH(arena, to) = left;
}

static const char *text_of_marks(struct arena *arena, struct weak_marks all, bool has_lines) {
  enum { WIDTH = sizeof " 4294967295 4294967295" };
  char *const text = ARENA_ARRAY(arena, (size_t)all.n * WIDTH + 1, char), *at = text;
  for (uint32_t i = 0; i < all.n; i++)
    at += snprintf(at, WIDTH, " %u %u", has_lines ? all.at[i].line : 0, all.at[i].bits);
  return text;
}

/* Without a jump or a loop, other code may become reachable or unreachable, so such a removal
 * is matched line by line. */
const char *mutant_marks(struct arena *arena, const struct parsed_model *p,
                         const struct mutation *change) {
  if (p->marks.n == 0 || change == NULL ||
      (change->kind != MUTATION_REMOVE && change->kind != MUTATION_SWAP))
    return text_of_marks(arena, p->marks, false);
  struct weak_marks own = {0};
  bool changes_control = false;
  uint32_t token = 0;
  for (const struct mutation *use; (use = use_from(change, token)) != NULL; token = use->end) {
    append(arena, &own, marks_in(p->marks, token, use->first));
    changes_control |= use->changes_control;
    if (use->kind == MUTATION_REMOVE) {
      append_removal(arena, &own, p->marks, use);
    } else {
      append(arena, &own, marks_in(p->marks, use->middle, use->end));
      append(arena, &own, marks_in(p->marks, use->first, use->middle));
    }
  }
  append(arena, &own, marks_in(p->marks, token, UINT32_MAX));
  return text_of_marks(arena, own, changes_control);
}

/* ---- the list ---- */

/* The first mutation that some model has from its `next` on, or NULL. */
static const struct mutation *first_of(const struct campaign *c) {
  const struct mutation *first = NULL;
  for (const struct parsed_model *p = c->parsed; p != NULL; p = p->earlier)
    if (p->next < p->mutations.n &&
        (first == NULL || mutation_compare(&p->mutations.at[p->next], first) < 0))
      first = &p->mutations.at[p->next];
  return first;
}

/* The model's own entry for the mutation, if that comes next; or NULL. */
static const struct mutation *next_if(const struct parsed_model *p,
                                      const struct mutation *change) {
  const bool has =
      p->next < p->mutations.n && mutation_compare(&p->mutations.at[p->next], change) == 0;
  return has ? &p->mutations.at[p->next] : NULL;
}

/* It has no `change` if no check of the suite wants it. */
static struct mutant mutant_of(struct campaign *c, const struct mutation *change) {
  struct mutant m = {.in_check =
                         ARENA_ARRAY(c->loaded.arena, c->suite.n, const struct mutation *),
                     .result = MUTANT_UNDECIDED};
  for (uint32_t i = 0; i < c->suite.n; i++) {
    m.in_check[i] = next_if(c->suite.at[i].parsed, change);
    if (m.change == NULL && m.in_check[i] != NULL && !m.in_check[i]->is_incidental) {
      m.change = m.in_check[i];
      m.parsed = c->suite.at[i].parsed;
    }
  }
  return m;
}

/* Moves all models past the mutation. True if one wants it, and it is a property in none. */
static bool pass(struct campaign *c, const struct mutation *change) {
  bool is_wanted = false, is_property = false;
  for (struct parsed_model *p = c->parsed; p != NULL; p = p->earlier) {
    const struct mutation *own = next_if(p, change);
    if (own == NULL)
      continue;
    is_wanted |= !own->is_incidental;
    is_property |= own->is_property;
    p->next++;
  }
  return is_wanted && !is_property;
}

/* The numbers are those among all parsed models, so they do not depend on any verdict. */
bool mutants_list(struct campaign *c) {
  struct arena *arena = c->loaded.arena;
  const uint64_t only = c->o->value[OPTION_MUTANT].number;
  const bool is_first = c->mutant == NULL;
  uint32_t n = 0, cursor = 0;
  struct {
    struct mutant *at;
    uint32_t n, capacity;
  } all = {ARENA_NEW(arena, struct mutant), 0, 1};
  for (struct parsed_model *p = c->parsed; p != NULL; p = p->earlier)
    p->next = 0;
  for (const struct mutation *change; (change = first_of(c)) != NULL;) {
    struct mutant m = mutant_of(c, change);
    if (!pass(c, change))
      continue;
    m.number = ++n;
    if (m.change != NULL && (only == 0 || only == n))
      *ARENA_PUSH(arena, &all) = m;
  }
  c->mutant = all.at;
  c->n = all.n;
  if (only > n)
    return loaded_fail(&c->loaded, EXIT_INVALID,
                       "--mutant %llu: with these options, the model has %u",
                       (unsigned long long)only, n);
  if (only > 0 && c->n == 0)
    return loaded_fail(&c->loaded, EXIT_INVALID,
                       "--mutant %llu is in code that no test line in use has: name a property",
                       (unsigned long long)only);
  for (const char *name; (name = options_next(c->o, OPTION_SKIP, &cursor)) != NULL;)
    if (!skip(c, name))
      return false;
  if (!comments_read(c, is_first))
    return false;
  if (only > 0)
    c->mutant->result = MUTANT_UNDECIDED;
  return true;
}
