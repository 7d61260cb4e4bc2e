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
  COST_MODEL_NOTES = 64, /* noted targets of skipped events */
  COST_MODEL_WALKS = 64, /* noted ends of walks */
  COST_MODEL_FILTER = 1 << 12
};

struct strategy_cost {
  uint64_t tried, won; /* recent states in which it was tried, and in which it skipped events */
  uint64_t wins;       /* successes since the last judgement, as are the counts below */
  uint64_t skipped, work;    /* events skipped; steps examined in all tries */
  uint64_t nothing;          /* notes for which no event had been skipped after all */
  uint64_t noted, unreached; /* targets of skipped events: noted, and not reached so far */
  double noted_before,
      unreached_before; /* `noted` and `unreached` of earlier periods, with decaying weight */
  bool stopped;
};

struct cost_model {
  struct strategy_cost strategy[POR_STRATEGIES];
  uint64_t expanded; /* states expanded so far; the model's clock */
  uint64_t judge_at; /* when the strategies are next judged */
  uint64_t
      notes_until; /* no notes from then on, so that the noted states can still be reached */
  uint64_t sample; /* an idle strategy is tried in one state of this many */
  uint64_t max_sample;  /* the upper bound of `sample` */
  uint64_t next_sample; /* when the next state is sampled */
  uint64_t next_update; /* when `tries` is recomputed */
  uint64_t min_tries;   /* fewer tries than this are not significant */
  uint64_t min_notes;   /* nor are fewer notes than this */
  unsigned tries;       /* the strategies to try in the current state, 1 << strategy */
  bool always;          /* no strategy is ever idle or stopped */
  bool follows;         /* it neither notes nor judges; the caller sets `stopped` */
  uint64_t full_states, full_events; /* count the recent full expansions */
  uint64_t judged;                   /* when the strategies were last judged */
  uint32_t walks, lost;              /* walks since then, and their ends not reached so far */
  uint32_t n_notes;
  uint64_t note[COST_MODEL_NOTES + COST_MODEL_WALKS]; /* raw hashes */
  /* the strategy that skipped it, or POR_STRATEGIES for the end of a walk */
  uint8_t by[COST_MODEL_NOTES + COST_MODEL_WALKS];
  bool reached[COST_MODEL_NOTES + COST_MODEL_WALKS]; /* the search has reached it since */
  uint64_t filter[COST_MODEL_FILTER / 64];           /* Bloom filter of the notes */
};

/* Initialises the model from `judge_at`, `disabled` and `always` in the options. */
void cost_model_open(struct cost_model *, const struct search_reduce_options *);
/* Saves the model, or loads it after cost_model_open(). A new member needs a row in its
 * tables. */
void cost_model_serialize(struct cost_model *, struct sink *);

/* Whether a strategy has recently succeeded often enough to be tried in every state. The
 * thresholds differ: local steps cut off little, a rare cluster may cut off much, and a
 * stubborn set is expensive. */
static inline bool cost_model_is_active(const struct cost_model *m,
                                        enum por_strategy strategy) {
  static const uint64_t often[POR_STRATEGIES] = {
      [POR_LOCAL] = 128, [POR_CLUSTER] = 1024, [POR_STUBBORN] = 8};
  const struct strategy_cost *g = &m->strategy[strategy];
  uint64_t win = often[strategy];
  return !g->stopped && (m->always || g->tried < m->min_tries || g->won * win >= g->tried);
}

/* Estimates how many events were skipped in a state where `fired` were fired. */
uint64_t cost_model_estimate_skipped(const struct cost_model *, uint64_t fired);

/* Records a try that examined `work` steps. */
void cost_model_tried(struct cost_model *, enum por_strategy, uint64_t work);
/* Records that the try skipped events. True if the caller should note the target of one. */
bool cost_model_won(struct cost_model *, enum por_strategy, uint64_t skipped);
/* Notes the target of a skipped event by its raw hash. If it is already stored, it counts as
 * reached. */
void cost_model_note(struct cost_model *, enum por_strategy, uint64_t raw, bool is_stored);
/* Whether an unreduced walk of a few events should start from the current state. */
static inline bool cost_model_wants_walk(const struct cost_model *m) {
  return m->expanded < m->notes_until && m->walks < COST_MODEL_WALKS &&
         (m->expanded - m->judged) * COST_MODEL_WALKS >=
             m->walks * (m->notes_until - m->judged);
}
/* Notes the end of a walk by its raw hash. */
void cost_model_note_walk(struct cost_model *, uint64_t raw, bool is_stored);
/* The requested note cannot be taken, so the next success is noted instead. */
static inline void cost_model_note_next(struct cost_model *m, enum por_strategy strategy) {
  m->strategy[strategy].wins--;
}
/* Leaves the judging to another partition's model. */
static inline void cost_model_follow(struct cost_model *m) {
  m->follows = true;
  m->notes_until = 0;
}
/* Records that the requested note found no skipped event. */
void cost_model_note_nothing(struct cost_model *, enum por_strategy);
/* Judges the strategies if that is due, and recomputes `tries`. */
void cost_model_update(struct cost_model *);
/* Counts an expansion. This is the only overhead in a state where no strategy is tried. */
static inline void cost_model_count(struct cost_model *m, bool in_full, uint64_t events) {
  m->full_states += in_full ? 1 : 0;
  m->full_events += in_full ? events : 0;
  m->expanded++;
  if (m->expanded >= m->next_update)
    cost_model_update(m);
}
/* Records that the search has reached the state with this raw hash. */
void cost_model_reached(struct cost_model *, uint64_t raw);

/* False if this hash is certainly not among the notes. */
static inline bool cost_model_may_be_noted(const struct cost_model *m, uint64_t raw) {
  return bits_test(m->filter, (uint32_t)(raw >> 40) % COST_MODEL_FILTER);
}

#endif
