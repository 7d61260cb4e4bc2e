/* curve.c - extrapolates the measured growth of a store, by one of three methods.
 *
 * If the store can predict the size of its index, that is used. Its other memory grows by
 * nearly the same amount per state, so the ratio between the increments of successive doublings
 * is extrapolated.
 *
 * An index that cannot be predicted has entries that get slightly shorter
 * (store/cleary/cleary.h). It is extrapolated with an exponent halfway between the measured one
 * and 1. The rest of such a store, the tables of recurring parts, grows more slowly, and
 * follows the power law of the last two doublings.
 *
 * A store without an index, the automaton, follows that power law as a whole.
 *
 * The error factors below cover most estimates from a half to a sixteenth of the states, but
 * not all. `make estimates` compares estimates with measured sizes.
 */
#include "search/migration/curve.h"

#include "store/index/index.h"

#include <math.h>

enum {
  CURVE_MIN_STATES = 64, /* the fewest states at the first measurement */
  CURVE_MIN_POINTS = 4,  /* the fewest measurements for an estimate */
  CURVE_BACK = 2         /* doublings over which an exponent is measured */
};

/* Growth with at least this exponent counts as linear. */
static const double CURVE_LINEAR = 0.9;
/* The error factors per unmeasured doubling: for a predicted index, an extrapolated one, and a
 * store without an index. */
static const double CURVE_PREDICTED = 1.05, CURVE_INDEX = 1.12, CURVE_OTHER = 1.25;

/* The first measurement is at the highest octave that has enough states. A store with
 * STORE_GETS is taken to have an index with an entry for each state. */
void curve_begin(struct curve *c, const struct store_kind *kind, uint64_t states) {
  *c = (struct curve){.states = states, .has_index = (kind->has & STORE_GETS) != 0};
  while (states >> (c->octave + 1) >= CURVE_MIN_STATES)
    c->octave++;
}

uint64_t curve_next(const struct curve *c) {
  return c->octave == CURVE_OCTAVES ? STORE_NONE : c->states >> c->octave;
}

void curve_measure(struct curve *c, const struct store_kind *kind, const struct store *store) {
  struct store_usage usage;
  kind->usage(store, &usage);
  c->index[c->octave] = (double)usage.index_bytes;
  c->rest[c->octave] = (double)usage.bytes - c->index[c->octave];
  if (usage.index != NULL)
    c->index_at_end = (double)index_bytes_for(usage.index, c->states);
  c->last = c->octave;
  c->octave = c->octave == 0 ? CURVE_OCTAVES : c->octave - 1;
  c->points++;
}

uint64_t curve_seen(const struct curve *c) {
  return c->points < CURVE_MIN_POINTS ? 0 : c->states >> c->last;
}

/* The exponent of growth over the last doublings, or 0 if there was none. Here and below,
 * late[k] is the size k doublings before the latest measurement. */
static double exponent_of(const double *late, uint32_t doublings) {
  return late[doublings] > 0 && late[0] > late[doublings]
             ? log2(late[0] / late[doublings]) / doublings
             : 0;
}

/* Extrapolates by a power law. An exponent of at least `linear` counts as 1. */
static double extend_power(const double *late, double linear, uint32_t octaves) {
  const double power = exponent_of(late, CURVE_BACK);
  return late[0] * exp2((power >= linear ? 1 : power) * octaves);
}

/* Extrapolates the increments per doubling by their recent ratio, which is limited to 2. */
static double extend_steps(const double *late, uint32_t octaves) {
  const double step[CURVE_BACK + 1] = {late[0] - late[1], late[1] - late[2], late[2] - late[3]};
  const double times = exp2(fmin(exponent_of(step, CURVE_BACK), 1));
  double bytes = late[0], more = fmax(step[0], 0);
  for (uint32_t i = 0; i < octaves; i++)
    bytes += more *= times;
  return bytes;
}

/* c->last is the octave of the latest measurement, and so the number of doublings that remain.
 * With 0, the target itself was measured. */
struct curve_estimate curve_extrapolate(const struct curve *c) {
  const double *index = c->index + c->last, *rest = c->rest + c->last;
  double all[CURVE_BACK + 1], bytes, factor;
  for (uint32_t i = 0; i <= CURVE_BACK; i++)
    all[i] = index[i] + rest[i];
  if (c->last == 0) {
    bytes = all[0];
    factor = 1;
  } else if (c->index_at_end > 0) {
    bytes = c->index_at_end + extend_steps(rest, c->last);
    factor = CURVE_PREDICTED;
  } else if (c->has_index) {
    const double power = (1 + fmin(exponent_of(index, CURVE_BACK), 1)) / 2;
    bytes = index[0] * exp2(power * c->last) + extend_power(rest, CURVE_LINEAR, c->last);
    factor = CURVE_INDEX;
  } else {
    bytes = extend_power(all, 1, c->last);
    factor = CURVE_OTHER;
  }
  factor = pow(factor, c->last);
  return (struct curve_estimate){bytes, bytes / factor, bytes * factor};
}
