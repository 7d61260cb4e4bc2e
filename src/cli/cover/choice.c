/* choice.c - chooses few runs that cover all that was covered, and leads each to an end. See
 * cover.h. */
#include "cli/cover/cover.h"

#include <string.h>

/* States of the searches for an end: the nearest one, and then any. */
enum { NEAR_STATES = 20000, FAR_STATES = 100000 };

/* The wanted goals of a run that no chosen run meets. Sets the events up to the last. */
static uint32_t count_goals(const struct cover *c, const struct cover_run *run,
                            uint32_t *n_events) {
  uint32_t n = *n_events = 0;
  for (uint32_t i = 0; i < run->hits.n; i++) {
    const struct cover_hit *hit = &run->hits.at[i];
    if (cover_is_wanted(c, hit->goal) && c->goals.at[hit->goal].chosen == 0) {
      n++;
      *n_events = hit->n_events;
    }
  }
  return n;
}

static void tally(const struct cover *c, const struct cover_run *run, int change) {
  for (uint32_t i = 0; i < run->hits.n; i++)
    c->goals.at[run->hits.at[i].goal].chosen += (uint32_t)change;
}

/* Repeatedly takes the run that adds most goals, and of those the shortest. A run that needs a
 * fault for that comes after all others. */
static void choose_greedily(struct cover *c) {
  for (uint32_t n = 0; n < c->found.n; n++) {
    uint64_t best = 0;
    for (uint32_t i = n; i < c->found.n; i++) {
      const struct cover_run run = c->found.at[i];
      uint32_t length;
      const uint64_t gain = count_goals(c, &run, &length);
      const bool is_fine = run.end != COVER_ERROR || length < run.events.n;
      const uint64_t preference = is_fine ? UINT64_C(1) << 63 : 0;
      const uint64_t rank = gain == 0 ? 0 : preference | gain << 32 | ~length;
      if (rank > best) {
        best = rank;
        c->found.at[i] = c->found.at[n];
        c->found.at[n] = run;
      }
    }
    if (best == 0)
      c->found.n = n;
    else
      tally(c, &c->found.at[n], 1);
  }
}

/* ---- ends ---- */

struct ending {
  struct cover *c;
  struct cover_run *run; /* its `end` is that of the best continuation so far */
  uint32_t n_needed;     /* the events of `run` that its goals need */
  enum cover_end end;    /* how a run ends in the view's state */
  struct ts_event fault; /* the event that leads to `end` */
  bool is_shortest;      /* the continuation is from the breadth-first search */
};

static bool wants(void *ending) {
  struct ending *e = ending;
  struct runs_view *v = &e->c->runs->plain;
  const struct ts_batch *next = runs_list(e->c->runs, v, RUNS_LISTED);
  for (uint32_t i = 0; i < next->n; i++)
    if (next->edge[i].kind == TS_FINE)
      return false;
  if (next->n == 0 && runs_fire_all(v, NULL))
    return false;
  e->fault = next->edge->event;
  e->end = next->n > 0                                   ? COVER_ERROR
           : ts_is_valid_end(v->ts, v->state, v->length) ? COVER_VALID_END
                                                         : COVER_DEADLOCK;
  return e->end > e->run->end || (e->end == e->run->end && !e->is_shortest);
}

static bool take(void *ending, const struct search_trail *path) {
  struct ending *e = ending;
  e->run->events.n = e->n_needed;
  runs_append(&e->run->events, path, e->c->arena);
  if (e->end == COVER_ERROR)
    *ARENA_PUSH(e->c->arena, &e->run->events) = e->fault;
  e->run->end = e->end;
  e->is_shortest = true;
  return e->end != COVER_VALID_END;
}

static void replay(struct cover *c, struct cover_run *run) {
  c->runs->is_replaying = true;
  cover_follow(c, run);
  c->runs->is_replaying = false;
}

/* Replaces the events after the needed ones, if there is a better or nearer end. True if there
 * is no end at all. */
static bool find_end(struct cover *c, struct cover_run *run, uint32_t n_needed) {
  struct runs *r = c->runs;
  struct ending e = {.c = c, .run = run, .n_needed = n_needed};
  struct cover_run needed = {.events = run->events};
  needed.events.n = n_needed;
  if (run->end == COVER_UNFINISHED)
    run->events.n = n_needed;
  if (runs_must_stop(r))
    return false;
  replay(c, &needed);
  c->active = NULL;
  struct restricted_start start = {
      memcpy(arena_alloc(c->arena, r->plain.length), r->plain.state, r->plain.length),
      r->plain.length};
  struct runs_query query = {
      .view = &r->plain,
      .restriction = {.starts = {.at = &start, .n = 1}, .stops_at_assertions = true},
      .order = EXPLORATION_BFS,
      .max_states = NEAR_STATES,
      .wants = wants,
      .take = take,
      .context = &e};
  if (needed.last.kind != TS_FINE)
    return false;
  enum exploration_outcome outcome = runs_search(r, &query);
  if (outcome == EXPLORATION_TOO_LARGE && run->end != COVER_VALID_END) {
    query.order = EXPLORATION_DFS;
    query.max_states = FAR_STATES;
    e.is_shortest = true;
    outcome = runs_search(r, &query);
  }
  return outcome == EXPLORATION_COMPLETE && run->end == COVER_UNFINISHED;
}

/* Later runs may have made an earlier one needless, or a part of it. */
void cover_choose(struct cover *c) {
  choose_greedily(c);
  for (uint32_t i = c->found.n, n_needed; i-- > 0;) {
    struct cover_run *run = &c->found.at[i];
    tally(c, run, -1);
    if (count_goals(c, run, &n_needed) == 0) {
      memmove(run, run + 1, (--c->found.n - i) * sizeof *run);
      continue;
    }
    const bool is_endless = find_end(c, run, n_needed);
    replay(c, run);
    cover_next(c);
    if (is_endless)
      run->end = COVER_ENDLESS;
    cover_credit(c);
    tally(c, run, 1);
  }
}
