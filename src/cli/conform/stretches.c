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
 */
#include "cli/conform/conform.h"

#include <string.h>

enum {
  SEARCH_BYTES = 32 << 20, /* of the best-first search, and of the paths of a stretch */
  BUDGET_PART = 8,         /* which may also take no more than this part of the memory limit */
  NODE_BYTES = 64,         /* that a best-first search needs beside each state */
  MIN_LINES = 1000         /* of a stretch, so that the first states of all take little space */
};

struct stretch {
  struct stretch *before;
  struct restricted_starts starts; /* none in the first */
  struct line_set partial;         /* the unfinished lines of those */
  int32_t first;                   /* its lowest count */
  uint64_t n_states;               /* after which its end was fixed; 0: not yet */
};

struct sweeping {
  struct log_check *c;
  const struct runs_query *query;
  uint32_t restarts; /* of the exploration, when the first stretch began */
  struct stretch *now, *next;
  const struct restricted_start *target; /* of a repetition, or NULL */
  uint64_t n_states;
  int32_t highest, end; /* counts: so far, and from which states belong to the next stretch */
};

void log_keep_path(struct log_check *c, const struct search_trail *path) {
  c->path.n = 0;
  runs_append(&c->path, path, c->arena);
  c->path_stretch = c->stretch;
  c->path_start = path->initial;
}

static bool is_large(const struct sweeping *s) {
  const struct budget *budget = arena_budget(s->c->arena);
  const uint64_t used = budget_used(budget, BUDGET_OPEN) + s->c->runs->lines.partial.bytes;
  return s->highest - s->now->first >= MIN_LINES &&
         (used > SEARCH_BYTES || used > budget_limit(budget) / BUDGET_PART);
}

static bool is_beyond(const void *sweeping, const uint8_t *state, uint32_t length) {
  const struct sweeping *s = sweeping;
  (void)length;
  return runs_position_in(s->c->runs, state).count >= s->end;
}

/* runs_search() may drop reductions, and that changes the events of earlier stretches. */
static bool is_outdated(const struct sweeping *s) {
  return s->restarts != s->c->runs->exploration.restarts;
}

/* Gives the unfinished line in the view's state its number in the next stretch. */
static void renumber(const struct sweeping *s) {
  struct runs *r = s->c->runs;
  struct line_position at = runs_position(r);
  line_set_add(&s->next->partial, s->c->arena, "");
  at.partial =
      (int32_t)line_set_add(&s->next->partial, s->c->arena, r->lines.partial.at[at.partial]);
  runs_set_position(r, r->reduced.state, at);
}

static bool wants(void *sweeping) {
  struct sweeping *s = sweeping;
  const struct runs_view *v = &s->c->runs->reduced;
  const int32_t count = runs_position(s->c->runs).count;
  s->highest = count > s->highest ? count : s->highest;
  s->n_states++;
  if (s->now->n_states == 0 && is_large(s))
    s->now->n_states = s->n_states;
  if (s->n_states == s->now->n_states)
    s->end = s->highest + 1;
  if (count >= s->end)
    renumber(s);
  if (s->target != NULL)
    return count >= s->end && v->length == s->target->length &&
           memcmp(v->state, s->target->state, v->length) == 0;
  if (is_outdated(s) || count < s->end)
    return is_outdated(s) || s->query->wants(s->query->context);
  const uint8_t *copy = memcpy(arena_alloc(s->c->arena, v->length), v->state, v->length);
  *ARENA_PUSH(s->c->arena, &s->next->starts) = (struct restricted_start){copy, v->length};
  return false;
}

static bool take(void *sweeping, const struct search_trail *path) {
  const struct sweeping *s = sweeping;
  struct event_list *all = &s->c->path;
  if (s->target == NULL)
    return !is_outdated(s) && s->query->take(s->query->context, path);
  runs_append(all, path, s->c->arena);
  memmove(all->at + path->n_events, all->at, (all->n - path->n_events) * sizeof *all->at);
  memcpy(all->at, path->event, path->n_events * sizeof *all->at);
  s->c->path_start = path->initial;
  return false;
}

/* A repetition visits the same states, since the end is fixed after as many of them. */
static enum exploration_outcome sweep(struct sweeping *s, struct stretch *stretch) {
  const struct runs_query query = {
      .view = &s->c->runs->reduced,
      .restriction = {.starts = stretch->starts,
                      .stops_at_assertions = s->query->restriction.stops_at_assertions,
                      .is_last = is_beyond,
                      .context = s},
      .order = EXPLORATION_SWEEP,
      .is_proof = s->query->is_proof && s->target == NULL,
      .wants = wants,
      .take = take,
      .context = s};
  s->c->stretch = s->now = stretch;
  s->n_states = 0;
  s->highest = stretch->first;
  s->end = INT32_MAX;
  lines_restore(&s->c->runs->lines, &stretch->partial);
  return runs_search(s->c->runs, &query);
}

/* A limit of the monitor cuts only some runs, and is reported again by the last stretch. */
static enum exploration_outcome sweep_all(struct sweeping *s) {
  struct log_check *c = s->c;
  enum exploration_outcome outcome;
  s->restarts = c->runs->exploration.restarts;
  s->next = ARENA_NEW(c->arena, struct stretch);
  do {
    struct stretch *stretch = s->next;
    s->next = ARENA_NEW(c->arena, struct stretch);
    outcome = sweep(s, stretch);
    s->next->before = stretch;
    s->next->first = s->end;
  } while (outcome != EXPLORATION_ANSWERED && c->runs->limit == c->runs->lines.limit &&
           s->next->starts.n > 0);
  return is_outdated(s) && outcome == EXPLORATION_ANSWERED ? sweep_all(s) : outcome;
}

enum exploration_outcome log_search(struct log_check *c, struct line_reader reader,
                                    struct runs_query query) {
  struct runs *r = c->runs;
  struct sweeping s = {c, .query = &query};
  query.view = &r->reduced;
  /* Unless an option selects lines, the unfinished ones are beginnings of the log's, and the
   * longer ones are numbered later. */
  const bool selects = r->o->value[OPTION_ONLY_LINES].given || r->o->value[OPTION_IGNORE].given;
  query.order = selects ? EXPLORATION_FURTHEST : EXPLORATION_LATEST;
  cuts_record(c->cuts, false);
  query.max_states = SEARCH_BYTES / (ts_stride(r->model->shape) + NODE_BYTES);
  c->stretch = c->path_stretch = NULL;
  lines_begin(&r->lines, reader);
  enum exploration_outcome outcome = runs_search(r, &query);
  if (outcome != EXPLORATION_TOO_LARGE)
    return outcome;
  lines_begin(&r->lines, reader);
  outcome = sweep_all(&s);
  for (struct stretch *t = c->path_stretch; t != NULL && t->before != NULL; t = t->before) {
    s.next = t;
    s.target = &t->starts.at[c->path_start];
    /* Only a limit can make it differ. */
    if (sweep(&s, t->before) != EXPLORATION_ANSWERED)
      arena_fail(c->arena);
  }
  return outcome;
}
