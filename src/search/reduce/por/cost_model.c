/* cost_model.c - weighs the savings of each strategy against its cost. See cost_model.h.
 *
 * The unit is an event. Firing, hashing and looking up one takes about as long as examining a
 * hundred steps of processes. A skipped state that stays unreached also saves all states that
 * are reachable only through it. Their number is unknown; the small constants below keep the
 * reduction on where it helps, on the models of docs/benchmarks/reductions.md.
 */
#include "search/reduce/por/cost_model.h"

#include "base/record.h"

#include <string.h>

enum {
  LATE = 8192,          /* counts are halved when they reach this */
  FIRST_JUDGE = 16384,  /* states; later judgements follow at four times as many, */
  NEXT_JUDGE = 1 << 22, /* or after this many more */
  /* one more note is required per this many states before the first judgement */
  FEW_NOTES = 2048,
  DEAR = 1 << 24,    /* examined steps that force an early judgement */
  EVENT = 110,       /* examined steps that take as long as an event */
  OFTEN = 32,        /* success in fewer than one of this many tries is rare */
  STATES = 10,       /* states saved for each skipped state that stays unreached */
  STATES_FEW = 4,    /* the same for stubborn sets */
  LEAST_LOST = 3,    /* unreached ends of walks that may_pay() assumes at least */
  SELDOM = 10,       /* factor on the states saved if success is rare */
  CHEAP = EVENT / 2, /* examined steps per state that are tolerated if success is rare */
  TIMES_LESS = 16    /* the sampling interval grows by at most this factor */
};

/* The weight that a note keeps at each judgement. The notes of one period are too few: repeated
 * tests would eventually stop every strategy by chance, and most of the states that it had cut
 * off would then be reached after all. */
static const double FADING = 0.75;

void worth_open(struct worth *w, const struct search_reduce_options *options) {
  memset(w, 0, sizeof *w);
  w->judge = options->judge_at == 0 ? FIRST_JUDGE : options->judge_at;
  w->always = options->always;
  w->age = w->always ? 0 : w->judge / 4;
  w->few = w->judge / 32;
  w->few_notes = 1 + w->judge / FEW_NOTES;
  w->sample = 1 + w->judge / 256;
  w->last_sample = TIMES_LESS * w->sample;
  for (uint32_t i = 0; i < SEARCH_GRADES; i++)
    w->grade[i].stopped = options->without >> i & 1;
  worth_look(w);
}

void worth_tried(struct worth *w, enum search_grade grade, uint64_t work) {
  struct worth_grade *g = &w->grade[grade];
  g->work += work;
  if (g->work > DEAR && !w->always && !w->follows)
    w->judge = w->next_look = w->turn; /* at once */
  if (++g->tried >= LATE) {
    g->tried /= 2;
    g->won /= 2;
  }
}

uint64_t worth_rest(const struct worth *w, uint64_t fired) {
  uint64_t events = w->full_states == 0 ? 2 : w->full_events / w->full_states;
  return events > fired ? events - fired : 1;
}

bool worth_won(struct worth *w, enum search_grade grade, uint64_t left) {
  struct worth_grade *g = &w->grade[grade];
  uint64_t every = 1 + w->judge / (32 * WORTH_NOTES);
  g->won++;
  g->left += left;
  uint64_t wins = g->wins++;
  return w->turn < w->age && g->noted < WORTH_NOTES / SEARCH_GRADES && wins % every == 0;
}

static void keep_note(struct worth *w, uint32_t by, uint64_t raw) {
  w->note[w->n_notes] = raw;
  w->by[w->n_notes] = (uint8_t)by;
  w->seen[w->n_notes++] = false;
  bits_set(w->filter, (uint32_t)(raw >> 40) % WORTH_FILTER);
}

void worth_note(struct worth *w, enum search_grade grade, uint64_t raw, bool is_stored) {
  w->grade[grade].noted++;
  w->grade[grade].absent += !is_stored;
  if (!is_stored)
    keep_note(w, grade, raw);
}

void worth_note_walk(struct worth *w, uint64_t raw, bool is_stored) {
  w->walks++;
  w->lost += !is_stored;
  if (!is_stored)
    keep_note(w, SEARCH_GRADES, raw);
}

void worth_note_nothing(struct worth *w, enum search_grade grade) {
  w->grade[grade].noted++;
  w->grade[grade].nothing++;
}

void worth_reached(struct worth *w, uint64_t raw) {
  for (uint32_t i = 0; i < w->n_notes; i++)
    if (w->note[i] == raw && !w->seen[i]) {
      w->seen[i] = true;
      if (w->by[i] == SEARCH_GRADES)
        w->lost--;
      else
        w->grade[w->by[i]].absent--;
    }
}

static double events_of_a_state(const struct worth *w) {
  return w->full_states == 0 ? 2 : (double)w->full_events / (double)w->full_states;
}

/* Whether a strategy has saved more than it cost. Rare successes can matter: a few reduced sets
 * may cut off a third of all states. A rarely successful strategy is therefore judged only if
 * it is expensive. Events that the local strategy skips are never fired; the other strategies
 * save only their lookup. */
static bool pays(const struct worth *w, enum search_grade grade) {
  const struct worth_grade *g = &w->grade[grade];
  bool seldom = g->won * OFTEN < g->tried;
  if (seldom ? g->work < (w->turn - w->judged) * CHEAP : g->noted < w->few_notes)
    return true;
  double events = events_of_a_state(w);
  double away = g->noted < w->few_notes ? 1
                                        : ((double)g->absent + g->absent_before) /
                                              ((double)g->noted + g->noted_before);
  double event = grade == SEARCH_GRADE_ALONE ? 1 : 0.25;
  double states = grade == SEARCH_GRADE_STUBBORN ? STATES_FEW : STATES;
  states *= seldom ? SELDOM : 1;
  double some = g->noted == 0 ? 1 : 1 - (double)g->nothing / (double)g->noted;
  double saved = (double)g->left * some * (event + away * states * (1 + events));
  return saved * EVENT >= (double)g->work;
}

/* Whether a strategy may pay, judging by the fraction of all states that the walks show to be
 * visited. Walks end near the search and say nothing about what was cut off earlier, so each
 * miss counts several times. They are also few: an outcome that is absent from n samples may
 * have a probability of up to 3 / n (the "rule of three", at 95 %). The unvisited states are
 * credited to the strategies in proportion to their skipped events, `skipped` in all. */
static bool may_pay(const struct worth *w, enum search_grade grade, uint64_t left) {
  const struct worth_grade *g = &w->grade[grade];
  if (w->walks < WORTH_WALKS / 4 || g->noted < w->few_notes || g->won * OFTEN < g->tried ||
      2 * g->absent > g->noted)
    return true;
  double events = events_of_a_state(w);
  double part = left == 0 ? 0 : (double)g->left / (double)left;
  double lost = w->lost + 1 < LEAST_LOST ? LEAST_LOST : w->lost + 1.0;
  double states = (double)(w->turn - w->judged) * lost / (w->walks - w->lost + 1.0);
  double saved = (double)g->left * 0.25 + part * STATES * states * (1 + events);
  return saved * EVENT >= (double)g->work;
}

/* Whether a strategy pays even if the misses of the walks are taken at face value. If most
 * skipped states stay unreached, they may cut off far more than pays() assumes. */
static bool cuts_off_much(const struct worth *w, enum search_grade grade, uint64_t left) {
  const struct worth_grade *g = &w->grade[grade];
  if (w->walks < WORTH_WALKS / 4 || g->noted < w->few_notes || 4 * g->absent < 3 * g->noted ||
      left == 0)
    return false;
  double states = (double)(w->turn - w->judged) * w->lost / (w->walks - w->lost + 1.0);
  return (double)g->left / (double)left * states * (1 + events_of_a_state(w)) * EVENT >=
         (double)g->work;
}

/* Stops the strategies that do not pay, and begins the next period. */
static void judge(struct worth *w) {
  uint64_t left = 0;
  for (uint32_t i = 0; i < SEARCH_GRADES; i++)
    left += w->grade[i].left;
  for (uint32_t i = 0; i < SEARCH_GRADES; i++) {
    struct worth_grade *g = &w->grade[i];
    const enum search_grade grade = (enum search_grade)i;
    g->stopped |=
        !(pays(w, grade) && may_pay(w, grade, left)) && !cuts_off_much(w, grade, left);
    g->noted_before = FADING * (g->noted_before + (double)g->noted);
    g->absent_before = FADING * (g->absent_before + (double)g->absent);
    g->wins = g->left = g->work = g->noted = g->absent = g->nothing = 0;
  }
  w->n_notes = w->walks = w->lost = 0;
  w->judged = w->turn;
  memset(w->filter, 0, sizeof w->filter);
  uint64_t more = 3 * w->turn < NEXT_JUDGE ? 3 * w->turn : NEXT_JUDGE;
  w->age = w->turn + more / 3;
  w->judge = w->turn + more;
  w->sample = 2 * w->sample < w->last_sample ? 2 * w->sample : w->last_sample;
}

void worth_look(struct worth *w) {
  if (w->full_states >= LATE) {
    w->full_states /= 2;
    w->full_events /= 2;
  }
  const bool judges = !w->always && !w->follows;
  if (w->turn >= w->judge && judges)
    judge(w);
  const bool samples = w->turn >= w->next_sample;
  if (samples)
    w->next_sample = w->turn + w->sample;
  w->tries = 0;
  for (uint32_t i = 0; i < SEARCH_GRADES; i++)
    if (samples ? !w->grade[i].stopped : worth_is_active(w, (enum search_grade)i))
      w->tries |= 1u << i;
  w->next_look = samples ? w->turn + 1 : w->next_sample;
  if (w->judge < w->next_look && judges)
    w->next_look = w->judge;
}

#define FIELD(...) RECORD_FIELD(struct worth_grade, __VA_ARGS__)
static const struct record_field grade_fields[] = {
    FIELD("tried", tried, 0),
    FIELD("won", won, 8),
    FIELD("wins", wins, 16),
    FIELD("left", left, 24),
    FIELD("work", work, 32),
    FIELD("nothing", nothing, 40),
    FIELD("noted", noted, 48),
    FIELD("absent", absent, 56),
    FIELD("noted_before", noted_before, 64),
    FIELD("absent_before", absent_before, 72),
    FIELD("stopped", stopped, 80),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct worth, __VA_ARGS__)
static const struct record_field fields[] = {
    FIELD("turn", turn, 0),
    FIELD("judge", judge, 8),
    FIELD("age", age, 16),
    FIELD("sample", sample, 24),
    FIELD("last_sample", last_sample, 32),
    FIELD("next_sample", next_sample, 40),
    FIELD("next_look", next_look, 48),
    FIELD("few", few, 56),
    FIELD("few_notes", few_notes, 64),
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
    FIELD("seen", seen, 1272),
    FIELD("filter", filter, 1400),
};
#undef FIELD

_Static_assert(SEARCH_GRADES == 3, "checkpoints hold three strategies, and 3 in `by`");

void worth_pass(struct worth *w, struct sink *sink) {
  for (uint32_t i = 0; i < SEARCH_GRADES; i++)
    record_pass(RECORD(grade_fields, 88), &w->grade[i], sink);
  record_pass(RECORD(fields, 1912), w, sink);
}
