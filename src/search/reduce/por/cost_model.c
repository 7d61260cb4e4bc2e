/* cost_model.c - weighs the savings of each strategy against its cost. See cost_model.h.
 *
 * The unit is an event. Firing, hashing and looking up one takes about as long as examining a
 * hundred steps of processes. A skipped state that stays unreached also saves all states that
 * are reachable only through it. Their number is unknown; the small constants below keep the
 * reduction on where it helps, on the models of docs/background/results.md.
 */
#include "search/reduce/por/cost_model.h"

#include "base/record.h"

#include <string.h>

enum {
  RECENT = 8192,        /* counts are halved when they reach this */
  FIRST_JUDGE = 16384,  /* states; later judgements follow at four times as many */
  NEXT_JUDGE = 1 << 22, /* the most states between two judgements */
  /* one more note is required per this many states before the first judgement */
  STATES_PER_NOTE = 2048,
  /* Examined steps that force an early judgement, and how many more for each earlier state.
   * Without the latter, late periods would be too short to collect notes. */
  EXPENSIVE = 1 << 24,
  EXPENSIVE_PER_STATE = 1024,
  EVENT = 110,           /* examined steps that take as long as an event */
  OFTEN = 32,            /* success in fewer than one of this many tries is rare */
  STATES = 10,           /* states saved for each skipped state that stays unreached */
  STATES_STUBBORN = 2,   /* replaces STATES for stubborn sets, as complete searches show */
  MIN_LOST = 3,          /* unreached ends of walks that may_pay() assumes at least */
  RARE_FACTOR = 10,      /* factor on the states saved if success is rare */
  CHEAP = EVENT / 2,     /* examined steps per state that are tolerated if success is rare */
  MAX_SAMPLE_GROWTH = 16 /* the sampling interval grows by at most this factor */
};

/* The weight that a note keeps at each judgement. The notes of one period are too few: repeated
 * tests would eventually stop every strategy by chance, and most of the states that it had cut
 * off would then be reached after all. */
static const double DECAY = 0.75;

void cost_model_open(struct cost_model *m, const struct search_reduce_options *options) {
  memset(m, 0, sizeof *m);
  m->judge_at = options->judge_at == 0 ? FIRST_JUDGE : options->judge_at;
  m->always = options->always;
  m->notes_until = m->always ? 0 : m->judge_at / 4;
  m->min_tries = m->judge_at / 32;
  m->min_notes = 1 + m->judge_at / STATES_PER_NOTE;
  m->sample = 1 + m->judge_at / 256;
  m->max_sample = MAX_SAMPLE_GROWTH * m->sample;
  for (uint32_t i = 0; i < POR_STRATEGIES; i++)
    m->strategy[i].stopped = options->disabled >> i & 1;
  cost_model_update(m);
}

/* Too much work brings the judgement forward. */
void cost_model_tried(struct cost_model *m, enum por_strategy strategy, uint64_t work) {
  struct strategy_cost *g = &m->strategy[strategy];
  g->work += work;
  if (g->work > EXPENSIVE + EXPENSIVE_PER_STATE * m->judged && !m->always && !m->follows) {
    m->judge_at = m->expanded; /* at once */
    m->next_update = m->expanded;
  }
  g->tried++;
  if (g->tried >= RECENT) {
    g->tried /= 2;
    g->won /= 2;
  }
}

/* The estimate is from the average of recent full expansions. */
uint64_t cost_model_estimate_skipped(const struct cost_model *m, uint64_t fired) {
  uint64_t events = m->full_states == 0 ? 2 : m->full_events / m->full_states;
  return events > fired ? events - fired : 1;
}

/* Only one success in `every` is noted, to spread the notes. */
bool cost_model_won(struct cost_model *m, enum por_strategy strategy, uint64_t skipped) {
  struct strategy_cost *g = &m->strategy[strategy];
  uint64_t every = 1 + m->judge_at / (32 * COST_MODEL_NOTES);
  g->won++;
  g->skipped += skipped;
  uint64_t wins = g->wins++;
  return m->expanded < m->notes_until && g->noted < COST_MODEL_NOTES / POR_STRATEGIES &&
         wins % every == 0;
}

static void keep_note(struct cost_model *m, uint32_t by, uint64_t raw) {
  m->note[m->n_notes] = raw;
  m->by[m->n_notes] = (uint8_t)by;
  m->reached[m->n_notes++] = false;
  bits_set(m->filter, (uint32_t)(raw >> 40) % COST_MODEL_FILTER);
}

void cost_model_note(struct cost_model *m, enum por_strategy strategy, uint64_t raw,
                     bool is_stored) {
  m->strategy[strategy].noted++;
  m->strategy[strategy].unreached += is_stored ? 0 : 1;
  if (!is_stored)
    keep_note(m, strategy, raw);
}

void cost_model_note_walk(struct cost_model *m, uint64_t raw, bool is_stored) {
  m->walks++;
  m->lost += is_stored ? 0 : 1;
  if (!is_stored)
    keep_note(m, POR_STRATEGIES, raw);
}

void cost_model_note_nothing(struct cost_model *m, enum por_strategy strategy) {
  m->strategy[strategy].noted++;
  m->strategy[strategy].nothing++;
}

void cost_model_reached(struct cost_model *m, uint64_t raw) {
  for (uint32_t i = 0; i < m->n_notes; i++)
    if (m->note[i] == raw && !m->reached[i]) {
      m->reached[i] = true;
      if (m->by[i] == POR_STRATEGIES)
        m->lost--;
      else
        m->strategy[m->by[i]].unreached--;
    }
}

static double events_per_state(const struct cost_model *m) {
  return m->full_states == 0 ? 2 : (double)m->full_events / (double)m->full_states;
}

/* Whether a strategy has saved more than it cost. Rare successes can matter: a few reduced sets
 * may cut off much of the state space. A rarely successful strategy is therefore judged only if
 * it is expensive. Events that the local strategy skips are never fired; the other strategies
 * save only their lookup.
 *
 * `some` is the fraction of samples in which an event really was skipped. Each such event saves
 * its own cost and, if its target stays unreached, `states` states with their events.
 */
static bool pays(const struct cost_model *m, enum por_strategy strategy) {
  const struct strategy_cost *g = &m->strategy[strategy];
  bool is_rare = g->won * OFTEN < g->tried;
  if (is_rare ? g->work < (m->expanded - m->judged) * CHEAP : g->noted < m->min_notes)
    return true;
  double events = events_per_state(m);
  double unreached = g->noted < m->min_notes ? 1
                                             : ((double)g->unreached + g->unreached_before) /
                                                   ((double)g->noted + g->noted_before);
  double event = strategy == POR_LOCAL ? 1 : 0.25;
  double states = strategy == POR_STUBBORN ? STATES_STUBBORN : STATES;
  states *= is_rare ? RARE_FACTOR : 1;
  double some = g->noted == 0 ? 1 : 1 - (double)g->nothing / (double)g->noted;
  double saved = (double)g->skipped * some * (event + unreached * states * (1 + events));
  return saved * EVENT >= (double)g->work;
}

/* Whether a strategy may pay, judging by the fraction of all states that the walks show to be
 * visited. Walks end near the search and say nothing about what was cut off earlier, so each
 * miss counts several times. They are also few: an outcome that is absent from n samples may
 * have a probability of up to 3 / n (the "rule of three", at 95 %). The unvisited states are
 * credited to the strategies in proportion to their skipped events, `skipped` in all. */
static bool may_pay(const struct cost_model *m, enum por_strategy strategy, uint64_t skipped) {
  const struct strategy_cost *g = &m->strategy[strategy];
  if (m->walks < COST_MODEL_WALKS / 4 || g->noted < m->min_notes || g->won * OFTEN < g->tried ||
      2 * g->unreached > g->noted)
    return true;
  double events = events_per_state(m);
  double part = skipped == 0 ? 0 : (double)g->skipped / (double)skipped;
  double lost = m->lost + 1 < MIN_LOST ? MIN_LOST : m->lost + 1.0;
  double states = (double)(m->expanded - m->judged) * lost / (m->walks - m->lost + 1.0);
  double saved = (double)g->skipped * 0.25 + part * STATES * states * (1 + events);
  return saved * EVENT >= (double)g->work;
}

/* Whether a strategy pays even if the misses of the walks are taken at face value. If most
 * skipped states stay unreached, they may cut off far more than pays() assumes. */
static bool cuts_off_much(const struct cost_model *m, enum por_strategy strategy,
                          uint64_t skipped) {
  const struct strategy_cost *g = &m->strategy[strategy];
  if (m->walks < COST_MODEL_WALKS / 4 || g->noted < m->min_notes ||
      4 * g->unreached < 3 * g->noted || skipped == 0)
    return false;
  double states = (double)(m->expanded - m->judged) * m->lost / (m->walks - m->lost + 1.0);
  return (double)g->skipped / (double)skipped * states * (1 + events_per_state(m)) * EVENT >=
         (double)g->work;
}

/* Stops the strategies that do not pay, and begins the next period. */
static void judge(struct cost_model *m) {
  uint64_t skipped = 0;
  for (uint32_t i = 0; i < POR_STRATEGIES; i++)
    skipped += m->strategy[i].skipped;
  for (uint32_t i = 0; i < POR_STRATEGIES; i++) {
    struct strategy_cost *g = &m->strategy[i];
    const enum por_strategy strategy = (enum por_strategy)i;
    g->stopped |= !(pays(m, strategy) && may_pay(m, strategy, skipped)) &&
                  !cuts_off_much(m, strategy, skipped);
    g->noted_before = DECAY * (g->noted_before + (double)g->noted);
    g->unreached_before = DECAY * (g->unreached_before + (double)g->unreached);
    g->wins = 0;
    g->skipped = 0;
    g->work = 0;
    g->noted = 0;
    g->unreached = 0;
    g->nothing = 0;
  }
  m->n_notes = 0;
  m->walks = 0;
  m->lost = 0;
  m->judged = m->expanded;
  memset(m->filter, 0, sizeof m->filter);
  uint64_t more = MIN_OF(3 * m->expanded, NEXT_JUDGE);
  m->notes_until = m->expanded + more / 3;
  m->judge_at = m->expanded + more;
  m->sample = MIN_OF(2 * m->sample, m->max_sample);
}

void cost_model_update(struct cost_model *m) {
  if (m->full_states >= RECENT) {
    m->full_states /= 2;
    m->full_events /= 2;
  }
  const bool judges = !m->always && !m->follows;
  if (m->expanded >= m->judge_at && judges)
    judge(m);
  const bool samples = m->expanded >= m->next_sample;
  if (samples)
    m->next_sample = m->expanded + m->sample;
  m->tries = 0;
  for (uint32_t i = 0; i < POR_STRATEGIES; i++)
    if (samples ? !m->strategy[i].stopped : cost_model_is_active(m, (enum por_strategy)i))
      m->tries |= 1u << i;
  m->next_update = samples ? m->expanded + 1 : m->next_sample;
  if (m->judge_at < m->next_update && judges)
    m->next_update = m->judge_at;
}

#define FIELD(...) RECORD_FIELD(struct strategy_cost, __VA_ARGS__)
static const struct record_field strategy_fields[] = {
    FIELD("tried", tried, 0),
    FIELD("won", won, 8),
    FIELD("wins", wins, 16),
    FIELD("left", skipped, 24),
    FIELD("work", work, 32),
    FIELD("nothing", nothing, 40),
    FIELD("noted", noted, 48),
    FIELD("absent", unreached, 56),
    FIELD("noted_before", noted_before, 64),
    FIELD("absent_before", unreached_before, 72),
    FIELD("stopped", stopped, 80),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct cost_model, __VA_ARGS__)
static const struct record_field fields[] = {
    FIELD("turn", expanded, 0),
    FIELD("judge", judge_at, 8),
    FIELD("age", notes_until, 16),
    FIELD("sample", sample, 24),
    FIELD("last_sample", max_sample, 32),
    FIELD("next_sample", next_sample, 40),
    FIELD("next_look", next_update, 48),
    FIELD("few", min_tries, 56),
    FIELD("few_notes", min_notes, 64),
    FIELD("tries", tries, 72),
    FIELD("always", always, 76),
    FIELD("follows", follows, 77),
    FIELD("full_states", full_states, 80),
    FIELD("full_events", full_events, 88),
    FIELD("judged", judged, 96),
    FIELD("walks", walks, 104),
    FIELD("lost", lost, 108),
    FIELD("n_notes", n_notes, 112),
    FIELD("note", note, 120),
    FIELD("by", by, 1144),
    FIELD("seen", reached, 1272),
    FIELD("filter", filter, 1400),
};
#undef FIELD

static_assert(POR_STRATEGIES == 3, "checkpoints hold three strategies, and 3 in `by`");

void cost_model_serialize(struct cost_model *m, struct sink *sink) {
  for (uint32_t i = 0; i < POR_STRATEGIES; i++)
    record_serialize(RECORD(strategy_fields, 88), &m->strategy[i], sink);
  record_serialize(RECORD(fields, 1912), m, sink);
}
