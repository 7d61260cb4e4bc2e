/* reordering.c - follows the delayed stores of a counterexample. See reordering.h.
 *
 * The marks of each step say which stores are delayed and committed, and which loads get an old
 * value. Times are the numbers of steps.
 */
#include "report/trail/reordering.h"

#include "report/trail/details.h"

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
  struct statement_run overtaker;   /* the next statement of its process, if that came first */
  struct statement_run last_missed; /* the last load that got an older value */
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
        s->overtaker.mover == NULL)
      s->overtaker = run;
  }
  for (uint32_t i = window_start(f->passages.n); i < f->passages.n; i++) {
    struct passage *p = &f->passages.at[i];
    if (p->pid == pid_of(run) && p->next == TS_NONE && p->time < run.time)
      p->next = run.time;
  }
}

/* A commit takes the oldest store of its process. A load misses the newest of the writer. */
static void note_mark(struct follower *f, const struct ts_mark *mark,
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

/* A statement that commits a store does not overtake it, so the marks come first. */
static void note_event(struct follower *f, uint32_t time) {
  const struct details *d = f->details;
  uint32_t mark = 0;
  for (uint32_t i = 0; i < d->n_steps; i++) {
    const struct ts_action *action = &f->ts->shape->action[d->action[i]];
    if (action->n_movers == 0 || action->mover->owner == NULL)
      continue;
    const struct statement_run run = {action->mover, time};
    for (; mark < d->n_marks && d->mark[mark].step <= i; mark++)
      note_mark(f, &d->mark[mark], run);
    note_interruption(f, run);
    if (!run.mover->is_arrival && run.mover->role != TS_IMPLICIT && *run.mover->text != '\0') {
      note_statement(f, run);
      note_guesses(f, run);
    }
    if (run.mover->fence_place != 0)
      *ARENA_PUSH(f->arena, &f->passages) =
          (struct passage){run.mover->fence_place - 1, pid_of(run), time, TS_NONE, f->stores.n};
  }
}

static bool follow_step(struct follower *f, const struct search_walk *walk) {
  if (walk->edge != NULL) {
    if (!details_skim(f->details, &f->inside, f->before, f->length, walk->edge->event))
      return false;
    note_event(f, walk->n);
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
    if (!follow_step(f, &walk))
      break;
  return search_walk_close(&walk);
}

/* ---- the sentence ---- */

/* What became of a delayed store, from the least telling to the most. */
enum interest { STORE_ARRIVED, STORE_PENDING, STORE_OVERTAKEN, STORE_MISSED, STORE_REORDERED };

/* A load that misses a store is a reordering only if the writer has gone on. */
static enum interest interest_of(const struct delayed_store *s) {
  const bool is_overtaken = s->overtaker.mover != NULL;
  if (s->last_missed.mover != NULL)
    return is_overtaken && s->overtaker.time < s->last_missed.time ? STORE_REORDERED
                                                                   : STORE_MISSED;
  if (is_overtaken)
    return STORE_OVERTAKEN;
  return s->committed == TS_NONE ? STORE_PENDING : STORE_ARRIVED;
}

static const char *where(const struct follower *f, struct statement_run run) {
  return arena_printf(f->arena, "%s:%u, step %u", run.mover->position.file,
                      run.mover->position.line, run.time);
}

/* Of the most telling stores, it is about the one that is missed last. Under release/acquire, a
 * store that no load misses tells nothing. */
static const char *describe(const struct follower *f) {
  const struct delayed_store *best = NULL;
  const enum interest least = f->weak->model == TS_RA ? STORE_MISSED : STORE_PENDING;
  for (const struct delayed_store *s = f->stores.at;
       s != NULL && s < f->stores.at + f->stores.n; s++)
    if (interest_of(s) >= least &&
        (best == NULL || interest_of(s) > interest_of(best) ||
         (interest_of(s) == interest_of(best) && s->last_missed.time > best->last_missed.time)))
      best = s;
  if (best == NULL)
    return NULL;
  const char *head =
      arena_printf(f->arena, "the store '%s' of %s (%s) had not arrived", best->at.mover->text,
                   best->at.mover->name, where(f, best->at));
  if (best->last_missed.mover != NULL)
    return arena_printf(
        f->arena, "%s when %s loaded %s (%s)", head, best->last_missed.mover->name,
        details_cell_name(f->ts->shape, best->slot).at, where(f, best->last_missed));
  if (best->overtaker.mover != NULL)
    return arena_printf(f->arena, "%s when that process ran '%s' (%s)", head,
                        best->overtaker.mover->text, where(f, best->overtaker));
  return arena_printf(f->arena, "%s at the end of the run", head);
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

struct reordering reordering_find(const struct ts *ts, const struct search_trail *trail,
                                  struct budget *budget, struct arena *arena) {
  if (ts_notes(ts->shape)->weak == NULL || trail->initial == TS_NONE)
    return (struct reordering){0};
  struct follower *f = ARENA_NEW(arena, struct follower);
  *f = (struct follower){.ts = ts,
                         .weak = ts_notes(ts->shape)->weak,
                         .arena = arena,
                         .before = arena_alloc(arena, ts_stride(ts->shape) + 8u)};
  arena_at_close(arena, close_follower, f);
  f->details = details_open(ts, budget);
  const bool is_whole =
      f->details != NULL && inside_open(&f->inside, ts, budget) && follow(f, trail, budget);
  close_follower(f);
  if (!is_whole)
    return (struct reordering){0};
  return (struct reordering){describe(f), rate_places(f),
                             f->weak->reading == TS_READ_WEAK ? blame_variable(f)
                                                              : blame_step(f)};
}
