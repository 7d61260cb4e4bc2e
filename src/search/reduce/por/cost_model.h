/* cost_model.h - decides which strategies of partial order reduction save more than they cost.
 *
 * What a strategy may skip in a state depends on that state alone. Any mixture of strategies is
 * therefore sound, and each can be stopped at any time. Three things are measured, by counting
 * and never by a clock, so that a search is reproducible:
 *
 *   - How often a strategy skips anything. If that is rare, it is tried only in a shrinking
 *     sample of states, until it succeeds more often.
 *   - What fraction of the full state space is visited. Short unreduced walks start from some
 *     states, and the hashes of their ends are noted. The fraction of these that the search
 *     reaches estimates the fraction of all states that it does.
 *   - Whether the targets of skipped events stay unreached. A few of them are noted, too.
 *
 * A strategy that saves less than it costs is stopped permanently.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_COST_MODEL_H
#define CAIRN_SEARCH_REDUCE_POR_COST_MODEL_H

#include "search/search.h"

#include "base/bits.h"
#include "base/sink.h"

enum {
  WORTH_NOTES = 64, /* noted targets of skipped events */
  WORTH_WALKS = 64, /* noted ends of walks */
  WORTH_FILTER = 1 << 12
};

struct worth_grade {
  uint64_t tried, won; /* recent states in which it was tried, and in which it skipped events */
  uint64_t wins;       /* successes since the last judgement, as are the counts below */
  uint64_t left, work; /* events skipped; steps examined in all tries */
  uint64_t nothing;    /* notes for which no event had been skipped after all */
  uint64_t noted, absent; /* targets of skipped events: noted, and not reached so far */
  double noted_before, absent_before; /* the same from earlier periods, with decaying weight */
  bool stopped;
};

struct worth {
  struct worth_grade grade[SEARCH_GRADES];
  uint64_t turn;  /* states expanded so far */
  uint64_t judge; /* the turn at which the strategies are next judged */
  uint64_t age; /* no notes from this turn on, so that the noted states can still be reached */
  uint64_t sample;      /* an idle strategy is tried in one state of this many */
  uint64_t last_sample; /* the upper bound of `sample` */
  uint64_t next_sample; /* the turn of the next sampled state */
  uint64_t next_look;   /* the turn at which `tries` is recomputed */
  uint64_t few;         /* fewer tries than this are not significant */
  uint64_t few_notes;   /* nor are fewer notes than this */
  unsigned tries;       /* the strategies to try in the current state, 1 << strategy */
  bool always;          /* no strategy is ever idle or stopped */
  bool follows;         /* it neither notes nor judges; the caller sets `stopped` */
  uint64_t full_states, full_events; /* of recent full expansions */
  uint64_t judged;                   /* the turn of the last judgement */
  uint32_t walks, lost;              /* walks since then, and their ends not reached so far */
  uint32_t n_notes;
  uint64_t note[WORTH_NOTES + WORTH_WALKS]; /* raw hashes */
  /* the strategy that skipped it, or POR_STRATEGIES for the end of a walk */
  uint8_t by[WORTH_NOTES + WORTH_WALKS];
  bool seen[WORTH_NOTES + WORTH_WALKS]; /* the search has reached it since */
  uint64_t filter[WORTH_FILTER / 64];   /* Bloom filter of the notes */
};

/* Initialises the model from `judge_at`, `disabled` and `always` in the options. */
void worth_open(struct worth *, const struct search_reduce_options *);
/* Saves the model, or loads it after cost_model_open(). A new member needs a row in its
 * tables. */
void worth_pass(struct worth *, struct sink *);

/* Whether a strategy has recently succeeded often enough to be tried in every state. The
 * thresholds differ: local steps cut off little, a rare cluster may cut off much, and a
 * stubborn set is expensive. */
static inline bool worth_is_active(const struct worth *w, enum search_grade grade) {
  static const uint64_t often[SEARCH_GRADES] = {
      [SEARCH_GRADE_ALONE] = 128, [SEARCH_GRADE_CLUSTER] = 1024, [SEARCH_GRADE_STUBBORN] = 8};
  const struct worth_grade *g = &w->grade[grade];
  uint64_t win = often[grade];
  return !g->stopped && (w->always || g->tried < w->few || g->won * win >= g->tried);
}

/* Estimates how many events were skipped in a state where `fired` were fired. */
uint64_t worth_rest(const struct worth *, uint64_t fired);

/* Records a try that examined `work` steps. */
void worth_tried(struct worth *, enum search_grade, uint64_t work);
/* Records that the try skipped events. True if the caller should note the target of one. */
bool worth_won(struct worth *, enum search_grade, uint64_t left);
/* Notes the target of a skipped event by its raw hash. */
void worth_note(struct worth *, enum search_grade, uint64_t raw, bool is_stored);
/* Whether an unreduced walk of a few events should start from the current state. */
static inline bool worth_walks(const struct worth *w) {
  return w->turn < w->age && w->walks < WORTH_WALKS &&
         (w->turn - w->judged) * WORTH_WALKS >= w->walks * (w->age - w->judged);
}
/* Notes the end of a walk by its raw hash. */
void worth_note_walk(struct worth *, uint64_t raw, bool is_stored);
/* The requested note cannot be taken, so the next success is noted instead. */
static inline void worth_note_next(struct worth *w, enum search_grade grade) {
  w->grade[grade].wins--;
}
/* Leaves the judging to another partition's model. */
static inline void worth_follow(struct worth *w) {
  w->follows = true;
  w->age = 0;
}
/* Records that the requested note found no skipped event. */
void worth_note_nothing(struct worth *, enum search_grade);
/* Judges the strategies if that is due, and recomputes `tries`. */
void worth_look(struct worth *);
/* Counts an expansion. This is the only overhead in a state where no strategy is tried. */
static inline void worth_turn(struct worth *w, bool in_full, uint64_t events) {
  w->full_states += in_full;
  w->full_events += in_full ? events : 0;
  if (++w->turn >= w->next_look)
    worth_look(w);
}
/* Records that the search has reached the state with this raw hash. */
void worth_reached(struct worth *, uint64_t raw);

/* False if this hash is certainly not among the notes. */
static inline bool worth_may_know(const struct worth *w, uint64_t raw) {
  return bits_test(w->filter, (uint32_t)(raw >> 40) % WORTH_FILTER);
}

#endif
