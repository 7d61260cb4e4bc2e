/* stretches.c - searches along a log in bounded memory. See conform.h.
 *
 * A best-first search that prefers states further into the log often finds a run without seeing
 * the other states. If it grows large, the sweep-line takes over, which visits all states that
 * fit a beginning of the log, and keeps only those of the current line, with the paths to them.
 *
 * These paths usually share all but their ends. If they grow large, or the monitor's unfinished
 * lines do, the sweep stops at the next line, and another *stretch* starts from the states
 * there. The one path that is needed is then rebuilt by repeating the stretches, from the last
 * to the first.
 *
 * The *count* of a state is the number of lines that have been printed up to it.
 */
#include "cli/conform/conform.h"

#include <string.h>

enum {
  SEARCH_BYTES = 32 << 20, /* for the best-first search, and for the paths of a stretch */
  BUDGET_PART = 8,         /* SEARCH_BYTES is at most this part of the memory limit */
  NODE_BYTES = 64,         /* what a best-first search needs beside each state */
  MIN_LINES = 1000 /* lines per stretch, so that the first states of all take little space */
};

struct stretch {
  struct stretch *before;          /* NULL in the first */
  struct restricted_starts starts; /* its initial states; none in the first */
  struct line_set partial; /* the unfinished lines of `starts`, which refer to them by number */
  int32_t first_count;
  /* After this many states it was found too large, and its last line was fixed; 0: not yet. A
   * repetition uses the same number, and so visits the same states. */
  uint64_t n_states_at_cut;
};

struct sweeping {
  struct log_check *check;
  const struct runs_query *query; /* the caller's */
  uint32_t restarts;              /* the exploration's restarts before the first stretch */
  struct stretch *current, *next;
  /* In a repetition: the initial state of `next` to which a path is wanted. */
  const struct restricted_start *target;
  /* Of the current stretch: */
  uint64_t n_states;
  int32_t highest_count;
  int32_t end_count; /* states with at least this count belong to the next; or INT32_MAX */
};

void log_keep_path(struct log_check *c, const struct search_trail *path) {
  c->path.n = 0;
  runs_append(&c->path, path, c->arena);
  c->path_stretch = c->stretch;
  c->path_start = path->initial;
}

/* ---- one stretch ---- */

static bool is_large(const struct sweeping *s) {
  const struct budget *budget = arena_budget(s->check->arena);
  const uint64_t used = budget_used(budget, BUDGET_OPEN) + s->check->runs->lines.partial.bytes;
  return s->highest_count - s->current->first_count >= MIN_LINES &&
         (used > SEARCH_BYTES || used > budget_limit(budget) / BUDGET_PART);
}

/* The restriction's `is_last`: the states of the next stretch are not expanded. */
static bool is_beyond(const void *sweeping, const uint8_t *state, uint32_t) {
  const struct sweeping *s = sweeping;
  return runs_position_in(s->check->runs, state).count >= s->end_count;
}

/* Gives the unfinished line in the view's state its number in the next stretch. */
static void renumber(const struct sweeping *s) {
  struct runs *r = s->check->runs;
  struct line_set *partial = &s->next->partial;
  struct line_position at = runs_position(r);
  line_set_add(partial, s->check->arena, ""); /* must have the number 0 */
  at.partial = (int32_t)line_set_add(partial, s->check->arena, r->lines.partial.at[at.partial]);
  runs_set_position(r, r->reduced.state, at);
}

/* Counts the view's state, which is new, and fixes the end of the stretch once that is due. If
 * the state belongs to the next stretch, renumbers it for that and returns true. */
static bool visit_state(struct sweeping *s) {
  const int32_t count = runs_position(s->check->runs).count;
  s->highest_count = MAX_OF(s->highest_count, count);
  s->n_states++;
  if (s->current->n_states_at_cut == 0 && is_large(s))
    s->current->n_states_at_cut = s->n_states;
  if (s->n_states == s->current->n_states_at_cut)
    s->end_count = s->highest_count + 1;
  if (count < s->end_count)
    return false;
  renumber(s);
  return true;
}

/* Searches a stretch. The caller has set `wants`, `take` and `is_proof` of the query. */
static enum exploration_outcome sweep(struct sweeping *s, struct stretch *stretch,
                                      struct runs_query query) {
  struct runs *r = s->check->runs;
  query.view = &r->reduced;
  query.restriction =
      (struct restriction){.starts = stretch->starts,
                           .stops_at_assertions = s->query->restriction.stops_at_assertions,
                           .is_last = is_beyond,
                           .context = s};
  query.order = EXPLORATION_SWEEP;
  query.context = s;
  s->check->stretch = stretch;
  s->current = stretch;
  s->n_states = 0;
  s->highest_count = stretch->first_count;
  s->end_count = INT32_MAX;
  lines_restore(&r->lines, &stretch->partial);
  return runs_search(r, &query);
}

/* ---- forwards: all stretches, for the caller's query ---- */

/* runs_search() may drop reductions, and that changes the events of earlier stretches. */
static bool is_outdated(const struct sweeping *s) {
  return s->restarts != s->check->runs->exploration.restarts;
}

/* Makes the view's state an initial state of the next stretch. */
static void add_start(const struct sweeping *s) {
  struct arena *arena = s->check->arena;
  const struct runs_view *v = &s->check->runs->reduced;
  const uint8_t *copy = memcpy(arena_alloc(arena, v->length), v->state, v->length);
  *ARENA_PUSH(arena, &s->next->starts) = (struct restricted_start){copy, v->length};
}

/* An outdated sweep wants any state, so that forward_take() can end it. */
static bool forward_wants(void *sweeping) {
  struct sweeping *s = sweeping;
  const bool is_in_next = visit_state(s);
  if (is_outdated(s))
    return true;
  if (is_in_next) {
    add_start(s);
    return false;
  }
  return s->query->wants(s->query->context);
}

static bool forward_take(void *sweeping, const struct search_trail *path) {
  const struct sweeping *s = sweeping;
  return !is_outdated(s) && s->query->take(s->query->context, path);
}

/* Sweeps one stretch after the other, from the model's initial state. A limit of the monitor
 * cuts only some runs, and is reported again by the last stretch; any other ends the sweep. */
static enum exploration_outcome sweep_forwards(struct sweeping *s) {
  const struct runs *r = s->check->runs;
  const struct runs_query query = {
      .is_proof = s->query->is_proof, .wants = forward_wants, .take = forward_take};
  s->restarts = r->exploration.restarts;
  s->next = ARENA_NEW(s->check->arena, struct stretch);
  for (;;) {
    struct stretch *stretch = s->next;
    s->next = ARENA_NEW(s->check->arena, struct stretch);
    const enum exploration_outcome outcome = sweep(s, stretch, query);
    s->next->before = stretch;
    s->next->first_count = s->end_count;
    const bool has_other_limit = r->limit != r->lines.limit;
    if (outcome == EXPLORATION_ANSWERED || has_other_limit || s->next->starts.n == 0)
      return outcome;
  }
}

/* ---- backwards: the rest of the path ---- */

static bool is_target(void *sweeping) {
  struct sweeping *s = sweeping;
  const struct runs_view *v = &s->check->runs->reduced;
  return visit_state(s) && v->length == s->target->length &&
         memcmp(v->state, s->target->state, v->length) == 0;
}

/* Puts the path to the target in front of check->path, and ends the repetition. */
static bool prepend_path(void *sweeping, const struct search_trail *path) {
  const struct sweeping *s = sweeping;
  struct event_list *all = &s->check->path;
  const uint32_t n_later = all->n;
  runs_append(all, path, s->check->arena); /* only to make room */
  memmove(all->at + path->n_events, all->at, n_later * sizeof *all->at);
  memcpy(all->at, path->event, path->n_events * sizeof *all->at);
  s->check->path_start = path->initial;
  return false;
}

/* check->path begins in an initial state of some stretch. This repeats the stretches before
 * that, until it begins in the model's initial state. */
static void complete_path(struct sweeping *s) {
  struct log_check *c = s->check;
  const struct runs_query query = {.wants = is_target, .take = prepend_path};
  for (struct stretch *t = c->path_stretch; t != NULL && t->before != NULL; t = t->before) {
    s->next = t;
    s->target = &t->starts.at[c->path_start];
    if (sweep(s, t->before, query) != EXPLORATION_ANSWERED)
      arena_fail(c->arena); /* only a limit can make a repetition differ */
  }
}

/* ---- the search ---- */

enum exploration_outcome log_search(struct log_check *c, struct line_reader reader,
                                    struct runs_query query) {
  struct runs *r = c->runs;
  /* Unless an option selects lines, the unfinished ones are beginnings of the log's, and the
   * longer ones are numbered later. */
  const bool selects = r->o->value[OPTION_ONLY_LINES].given || r->o->value[OPTION_IGNORE].given;
  query.view = &r->reduced;
  query.order = selects ? EXPLORATION_FURTHEST : EXPLORATION_LATEST;
  query.max_states = SEARCH_BYTES / (ts_stride(r->model->shape) + NODE_BYTES);
  cuts_record(c->cuts, false);
  c->stretch = NULL;
  c->path_stretch = NULL;
  lines_begin(&r->lines, reader);
  enum exploration_outcome outcome = runs_search(r, &query);
  if (outcome != EXPLORATION_TOO_LARGE)
    return outcome;
  struct sweeping s = {.check = c, .query = &query};
  lines_begin(&r->lines, reader);
  do
    outcome = sweep_forwards(&s);
  while (outcome == EXPLORATION_ANSWERED && is_outdated(&s));
  complete_path(&s);
  return outcome;
}
