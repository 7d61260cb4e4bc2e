/* reordering.c - follows the delayed stores of a counterexample. See reordering.h.
 *
 * The marks of each step say which stores are delayed and committed, and which loads get an old
 * value. Times are the numbers of steps.
 */
#include "report/trail/reordering.h"

#include "report/trail/details.h"
#include "report/trail/stale_loads.h"

#include <string.h>

/* A store can be pending only among this many latest ones, as far as this analysis goes. That
 * bounds its time for each step. */
enum { WINDOW = 256 };

struct statement_run {
  const struct ts_mover *mover; /* NULL: there is none */
  uint32_t time;
};

struct delayed_store {
  struct statement_run at;
  uint32_t slot;
  uint32_t committed; /* when it was committed; TS_NONE: never, as under release/acquire */
  uint32_t continued; /* when its process went on while it was delayed, or 0 */
  /* The first statement of its process that overtook it: one that uses shared data, or a store
   * that arrived earlier. The time is that of the use or the arrival. */
  struct statement_run overtaker;
  uint32_t overtaker_began; /* the time of such a store; else 0 */
  uint32_t overwritten;     /* when another process last changed the variable meanwhile, or 0 */
  struct statement_run last_missed; /* the last load that got an older value */
};

/* A load that got an old value. */
struct miss {
  struct statement_run at;
  uint32_t store; /* an index, or TS_NONE */
};

/* A process has passed the place of a fence, or the line of a guess. */
struct passage {
  uint32_t place, pid, time;
  uint32_t next;     /* the time of the process's next statement, or TS_NONE */
  uint32_t n_stores; /* the stores so far */
};

struct follower {
  const struct ts *ts;
  const struct ts_weak *weak;
  struct arena *arena;
  struct inside inside;
  struct details *details;
  uint8_t *before;
  uint32_t length;
  uint32_t time, n_finished; /* the current event, and the inner steps that are noted whole */
  const struct ts_reads *failing;
  bool is_of_state; /* a property of states or runs fails, which can see the memory itself */
  bool is_cut;      /* the end of the run was not examined */
  struct stale_loads loads;
  struct miss miss[STALE_LOADS];
  struct {
    struct delayed_store *at;
    uint32_t n, capacity;
  } stores;
  struct {
    struct passage *at;
    uint32_t n, capacity;
  } passages, guessed;
  bool waits; /* the process of the last of `guessed`, before a fence of that sequence */
  const struct ts_guess *interrupted; /* another process has moved at such a point; or NULL */
};

static uint32_t pid_of(struct statement_run run) {
  return run.mover->owner->pid;
}

static uint32_t window_start(uint32_t n) {
  return n > WINDOW ? n - WINDOW : 0;
}

/* ---- the replay ---- */

static void note_statement(struct follower *f, struct statement_run run) {
  for (uint32_t i = window_start(f->stores.n); i < f->stores.n; i++) {
    struct delayed_store *s = &f->stores.at[i];
    if (pid_of(s->at) == pid_of(run) && s->at.time < run.time && s->committed == TS_NONE &&
        s->continued == 0)
      s->continued = run.time;
  }
  for (uint32_t i = window_start(f->passages.n); i < f->passages.n; i++) {
    struct passage *p = &f->passages.at[i];
    if (p->pid == pid_of(run) && p->next == TS_NONE && p->time < run.time)
      p->next = run.time;
  }
}

/* A commit takes the oldest store of its process. A load misses the newest of the writer. */
static void note_stores(struct follower *f, const struct ts_mark *mark,
                        struct statement_run run) {
  struct delayed_store *oldest = NULL, *newest = NULL;
  const uint32_t pid = mark->kind == TS_MARK_COMMIT ? pid_of(run) : mark->writer;
  for (uint32_t i = window_start(f->stores.n); i < f->stores.n; i++) {
    struct delayed_store *s = &f->stores.at[i];
    if (s->slot == mark->slot && s->committed == TS_NONE &&
        (pid == TS_NONE || pid_of(s->at) == pid)) {
      oldest = oldest == NULL ? s : oldest;
      newest = s;
    }
  }
  if (mark->kind == TS_MARK_DELAY)
    stale_loads_delay(&f->loads, mark->slot);
  if (mark->kind == TS_MARK_OLD_VALUE)
    f->miss[stale_loads_add(&f->loads, mark->slot)] =
        (struct miss){run, newest == NULL ? TS_NONE : (uint32_t)(newest - f->stores.at)};
  if (mark->kind == TS_MARK_DELAY)
    *ARENA_PUSH(f->arena, &f->stores) =
        (struct delayed_store){.at = run, .slot = mark->slot, .committed = TS_NONE};
  else if (mark->kind == TS_MARK_OLD_VALUE && newest != NULL)
    newest->last_missed = run;
  else if (mark->kind == TS_MARK_COMMIT && oldest != NULL && f->weak->model != TS_RA)
    oldest->committed = run.time;
}

static void note_guesses(struct follower *f, struct statement_run run) {
  const struct ts_position at = run.mover->position;
  for (uint32_t i = 0; f->weak->reading == TS_READ_PLAIN && i < f->weak->guesses.n; i++) {
    const struct ts_guess *g = &f->weak->guesses.at[i];
    if (g->reading == TS_READ_PLAIN && g->position.line == at.line &&
        strcmp(g->position.file, at.file) == 0) {
      *ARENA_PUSH(f->arena, &f->guessed) =
          (struct passage){i, pid_of(run), run.time, TS_NONE, f->stores.n};
      return;
    }
  }
}

static void note_interruption(struct follower *f, struct statement_run run) {
  if (f->guessed.n == 0)
    return;
  const struct passage *last = &f->guessed.at[f->guessed.n - 1];
  if (strcmp(run.mover->text, TS_FENCE_WAITS) == 0) {
    f->waits = last->time == run.time;
  } else if (f->waits && !run.mover->is_arrival) {
    f->waits = false;
    if (pid_of(run) != last->pid)
      f->interrupted = &f->weak->guesses.at[last->place];
  }
}

/* Its mover is NULL if the inner step is that of no process. */
static struct statement_run run_of(const struct follower *f, uint32_t inner) {
  const struct ts_action *action = &f->ts->shape->action[f->details->action[inner]];
  return (struct statement_run){
      action->n_movers > 0 && action->mover->owner != NULL ? action->mover : NULL, f->time};
}

/* Notes the inner steps before `end`. A statement that commits a store does not go on beyond
 * it, so each is noted after its marks. */
static void finish_steps(struct follower *f, uint32_t end) {
  for (; f->n_finished < end; f->n_finished++) {
    const struct statement_run run = run_of(f, f->n_finished);
    if (run.mover == NULL)
      continue;
    note_interruption(f, run);
    if (!run.mover->is_arrival && run.mover->role != TS_IMPLICIT && *run.mover->text != '\0') {
      note_statement(f, run);
      note_guesses(f, run);
    }
    if (run.mover->fence_place != 0)
      *ARENA_PUSH(f->arena, &f->passages) = (struct passage){
          run.mover->fence_place - 1, pid_of(run), f->time, TS_NONE, f->stores.n};
  }
}

static void note_mark(void *context, const struct ts_mark *mark) {
  struct follower *f = context;
  finish_steps(f, mark->step);
  const struct statement_run run = run_of(f, mark->step);
  if (run.mover != NULL && mark->step <= f->details->failed)
    note_stores(f, mark, run);
}

static bool is_shared(const struct follower *f, uint32_t slot) {
  const struct ts_shape *model = ts_notes(f->ts->shape)->explain->shape;
  const struct ts_variable *v = &model->variable[model->slot[slot].variable];
  return v->scope.owner == NULL && v->position.file != NULL;
}

static void note_flow(void *context, uint32_t inner, const struct ts_flow *flow) {
  struct follower *f = context;
  const struct statement_run run = run_of(f, inner);
  if (run.mover == NULL || inner > f->details->failed)
    return;
  stale_loads_flow(&f->loads, flow);
  bool shares = f->details->transfer[inner].kind != TS_NO_TRANSFER ||
                (flow->target != TS_NONE && is_shared(f, flow->target));
  for (uint32_t i = 0; i < flow->reads->n; i++)
    shares |= is_shared(f, flow->reads->slot[i]);
  for (uint32_t i = window_start(f->stores.n); shares && !flow->is_added && i < f->stores.n;
       i++) {
    struct delayed_store *s = &f->stores.at[i];
    if (pid_of(s->at) == pid_of(run) && s->committed == TS_NONE && s->overtaker.mover == NULL)
      s->overtaker = run;
  }
}

static void note_deed(void *context, uint32_t inner, enum ts_deed deed, uint32_t slot) {
  struct follower *f = context;
  const struct statement_run run = run_of(f, inner);
  for (uint32_t i = window_start(f->stores.n); deed == TS_CHANGES && i < f->stores.n; i++) {
    struct delayed_store *s = &f->stores.at[i];
    if (s->slot == slot && s->committed == TS_NONE && run.mover != NULL &&
        pid_of(s->at) != pid_of(run))
      s->overwritten = f->time;
  }
}

static bool note_event(struct follower *f, uint32_t time) {
  const struct details *d = f->details;
  const struct ts_observer observer = {
      .deed = note_deed, .mark = note_mark, .flow = note_flow, .context = f};
  f->time = time;
  f->n_finished = 0;
  f->loads.waiting = 0;
  const bool is_done = ts_explain_event(
      f->ts, f->before, &(struct ts_event_prefix){.action = d->action, .n = d->n_steps},
      &observer, d->budget);
  finish_steps(f, d->n_steps);
  return is_done;
}

/* Under PSO, a later store may arrive first. */
static void find_overtaking_stores(struct follower *f) {
  for (uint32_t k = 0; k < f->stores.n; k++)
    for (uint32_t i = window_start(k); i < k; i++) {
      struct delayed_store *s = &f->stores.at[i];
      const struct delayed_store *later = &f->stores.at[k];
      if (pid_of(s->at) == pid_of(later->at) && later->committed < s->committed &&
          (s->overtaker.mover == NULL || later->committed < s->overtaker.time)) {
        s->overtaker = (struct statement_run){later->at.mover, later->committed};
        s->overtaker_began = later->at.time;
      }
    }
}

static bool follow_step(struct follower *f, const struct search_walk *walk) {
  if (walk->edge != NULL) {
    if (!details_skim(f->details, &f->inside, f->before, f->length, walk->edge->event) ||
        !note_event(f, walk->n))
      return false;
  }
  if (walk->edge == NULL || walk->edge->kind != TS_MODEL_ERROR) {
    ts_copy(f->ts->shape, f->before, walk->state, walk->length);
    f->length = walk->length;
  }
  return true;
}

static bool follow(struct follower *f, const struct search_trail *trail,
                   struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, f->ts, trail, budget); search_walk_next(&walk);)
    if (!follow_step(f, &walk)) {
      f->is_cut = true;
      break;
    }
  find_overtaking_stores(f);
  return search_walk_close(&walk);
}

/* ---- the sentence ---- */

static const char *where(const struct follower *f, struct statement_run run) {
  return arena_printf(f->arena, "%s:%u, step %u", run.mover->position.file,
                      run.mover->position.line, run.time);
}

static const char *head(const struct follower *f, const struct delayed_store *s) {
  return arena_printf(f->arena, "the store '%s' of %s (%s) had not arrived", s->at.mover->text,
                      s->at.mover->name, where(f, s->at));
}

/* A store that is missed before it is overtaken could as well have run after the load. */
static const char *describe_miss(const struct follower *f, bool *is_direct) {
  const struct miss *best = NULL;
  uint32_t best_rank = 0;
  for (uint32_t i = 0; i < MIN_OF(f->loads.n, STALE_LOADS); i++) {
    const struct miss *m = &f->miss[i];
    const enum stale_use use = stale_loads_use(&f->loads, i, f->failing);
    if (m->store == TS_NONE || use == STALE_UNUSED)
      continue;
    const struct delayed_store *s = &f->stores.at[m->store];
    const bool is_reordered = f->weak->model == TS_RA ||
                              (s->overtaker.mover != NULL && s->overtaker.time <= m->at.time);
    const uint32_t rank = is_reordered ? 1 + use : f->is_of_state && s->continued != 0;
    if (rank > best_rank || (rank == best_rank && best != NULL && m->at.time > best->at.time)) {
      best = m;
      best_rank = rank;
    }
  }
  if (best == NULL)
    return NULL;
  *is_direct = best_rank == 1 + STALE_FAILED;
  const struct delayed_store *s = &f->stores.at[best->store];
  return arena_printf(f->arena, "%s when %s loaded %s (%s)", head(f, s), best->at.mover->name,
                      details_cell_name(f->ts->shape, s->slot).at, where(f, best->at));
}

static const char *describe_store(const struct follower *f, const struct delayed_store *s) {
  if (s->overtaker.mover == NULL)
    return arena_printf(f->arena, "%s at the end of the run", head(f, s));
  if (s->overtaker_began != 0)
    return arena_printf(f->arena, "%s when its later store '%s' did (%s)", head(f, s),
                        s->overtaker.mover->text, where(f, s->overtaker));
  return arena_printf(f->arena, "%s when that process ran '%s' (%s)", head(f, s),
                      s->overtaker.mover->text, where(f, s->overtaker));
}

/* True if a property reads the memory at the end, while the store is still delayed. */
static bool is_missed_by_property(const struct follower *f, const struct delayed_store *s) {
  for (uint32_t i = 0; f->is_of_state && f->failing != NULL && i < f->failing->n; i++)
    if (f->failing->slot[i] == s->slot)
      return s->committed == TS_NONE && s->continued != 0;
  return false;
}

/* A delay is named only if something has seen it: a load whose value is used, the property, or
 * a store of another process that it has outlasted. Under release/acquire, only loads can. */
static const char *describe(const struct follower *f, bool *is_direct) {
  const char *text = f->is_cut ? NULL : describe_miss(f, is_direct);
  const uint32_t n = f->is_cut || f->weak->model == TS_RA ? 0 : f->stores.n;
  for (uint32_t i = 0; i < n && text == NULL; i++)
    if (is_missed_by_property(f, &f->stores.at[i])) {
      text = describe_store(f, &f->stores.at[i]);
      *is_direct = true;
    }
  for (uint32_t i = 0; i < n && text == NULL; i++) {
    const struct delayed_store *s = &f->stores.at[i];
    if (s->overtaker.mover != NULL && s->overwritten >= s->overtaker.time)
      text = describe_store(f, s);
  }
  return text;
}

/* ---- the places of fences ---- */

/* A fence can be put off until just before the next statement of its process, so it matters
 * only for what is still delayed then. */
static enum reordering_rating rate_writer(const struct follower *f, const struct passage *p) {
  enum reordering_rating best = REORDERING_PASSED;
  for (uint32_t i = window_start(p->n_stores); i < p->n_stores && p->next != TS_NONE; i++) {
    const struct delayed_store *s = &f->stores.at[i];
    if (pid_of(s->at) != p->pid || s->committed <= p->next)
      continue;
    enum reordering_rating rating = REORDERING_OVERTAKES;
    if (s->last_missed.time > p->next)
      rating = s->at.time == p->time ? REORDERING_ADJACENT : REORDERING_MISSED;
    best = MAX_OF(rating, best);
  }
  return best;
}

/* Under release/acquire, the process that misses a store needs a fence too. */
static bool precedes_missing_load(const struct follower *f, const struct passage *p) {
  const uint32_t end = f->stores.n - p->n_stores > WINDOW ? p->n_stores + WINDOW : f->stores.n;
  for (uint32_t i = window_start(p->n_stores); i < end; i++) {
    const struct statement_run load = f->stores.at[i].last_missed;
    if (load.mover != NULL && pid_of(load) == p->pid && load.time > p->time)
      return true;
  }
  return false;
}

/* A fence after a store is preferred to one after a load. */
static const uint8_t *rate_places(const struct follower *f) {
  uint8_t *all = ARENA_ARRAY(f->arena, f->weak->places.n + 1, uint8_t);
  for (uint32_t i = 0; i < f->passages.n; i++) {
    const struct passage *p = &f->passages.at[i];
    enum reordering_rating rating = rate_writer(f, p);
    if (f->weak->model == TS_RA && rating < REORDERING_MISSED && precedes_missing_load(f, p))
      rating = REORDERING_MISSED;
    if (f->weak->places.at[p->place].kind == TS_AFTER_LOAD)
      rating = rating >= REORDERING_MISSED ? REORDERING_OVERTAKES : REORDERING_PASSED;
    all[p->place] = (uint8_t)MAX_OF(rating, all[p->place]);
  }
  return all;
}

/* ---- the guess ---- */

/* What became of a delayed store, from the least telling to the most. */
enum interest { STORE_ARRIVED, STORE_PENDING, STORE_OVERTAKEN, STORE_MISSED, STORE_REORDERED };

/* A load that misses a store is a reordering only if the writer has gone on. */
static enum interest interest_of(const struct delayed_store *s) {
  const bool is_overtaken = s->continued != 0;
  if (s->last_missed.mover != NULL)
    return is_overtaken && s->continued < s->last_missed.time ? STORE_REORDERED : STORE_MISSED;
  if (is_overtaken)
    return STORE_OVERTAKEN;
  return s->committed == TS_NONE ? STORE_PENDING : STORE_ARRIVED;
}

struct suspect {
  const struct ts_guess *guess;
  uint32_t weight;
};

static void suspect(struct suspect *best, const struct ts_guess *guess, uint32_t weight) {
  if (best->guess == NULL || weight > best->weight)
    *best = (struct suspect){guess, weight};
}

/* A locked step would have committed the stores of its process, and above all its own. */
static const struct ts_guess *blame_step(const struct follower *f) {
  struct suspect best = {f->interrupted, UINT32_MAX};
  for (uint32_t i = 0; i < f->guessed.n; i++) {
    const struct passage *p = &f->guessed.at[i];
    const struct ts_guess *guess = &f->weak->guesses.at[p->place];
    suspect(&best, guess, 0);
    for (uint32_t k = window_start(p->n_stores); k < p->n_stores; k++) {
      const struct delayed_store *s = &f->stores.at[k];
      if (pid_of(s->at) == p->pid && s->committed > p->time)
        suspect(&best, guess, 2 * interest_of(s) + (s->at.time == p->time ? 2 : 1));
    }
  }
  return best.guess;
}

/* True if the names differ only in the indices of the first. */
static bool is_cell_of(const char *cell, const char *variable) {
  for (;; cell++, variable++) {
    if (*cell == '[')
      cell += strspn(cell, "[]0123456789");
    if (*cell != *variable || *cell == '\0')
      return *cell == *variable;
  }
}

static const struct ts_guess *blame_variable(const struct follower *f) {
  struct suspect best = {0};
  for (uint32_t k = 0; k < f->stores.n; k++) {
    const struct delayed_store *s = &f->stores.at[k];
    for (uint32_t i = 0; i < f->weak->guesses.n; i++) {
      const struct ts_guess *g = &f->weak->guesses.at[i];
      if (g->reading == TS_READ_WEAK &&
          is_cell_of(details_cell_name(f->ts->shape, s->slot).at, g->name))
        suspect(&best, g, interest_of(s));
    }
  }
  return best.guess;
}

/* Also called when the arena closes, in case that it has jumped to its guard. */
static void close_follower(void *follower) {
  struct follower *f = follower;
  inside_close(&f->inside);
  details_close(f->details);
  f->details = NULL;
}

struct reordering reordering_find(const struct ts *ts, const struct search_error *error,
                                  const struct ts_reads *failing, struct budget *budget,
                                  struct arena *arena) {
  const struct search_trail *trail = &error->trail;
  if (ts_notes(ts->shape)->weak == NULL || trail->initial == TS_NONE)
    return (struct reordering){0};
  struct follower *f = ARENA_NEW(arena, struct follower);
  *f = (struct follower){.ts = ts,
                         .weak = ts_notes(ts->shape)->weak,
                         .arena = arena,
                         .failing = failing,
                         .is_of_state = !error->in_last_event &&
                                        error->kind != SEARCH_DEADLOCK &&
                                        error->kind != SEARCH_INVALID_END,
                         .loads = stale_loads_open(arena, ts->shape->n_slots),
                         .before = arena_alloc(arena, ts_stride(ts->shape) + 8u)};
  arena_at_close(arena, close_follower, f);
  f->details = details_open(ts, budget);
  const bool is_whole =
      f->details != NULL && inside_open(&f->inside, ts, budget) && follow(f, trail, budget);
  close_follower(f);
  if (!is_whole)
    return (struct reordering){0};
  struct reordering found = {.rating = rate_places(f),
                             .guess = f->weak->reading == TS_READ_WEAK ? blame_variable(f)
                                                                       : blame_step(f)};
  found.sentence = describe(f, &found.is_direct);
  return found;
}
