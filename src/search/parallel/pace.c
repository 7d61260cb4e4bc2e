/* pace.c - whether a parallel search keeps pace with a sequential one. See pace.h. */
#include "search/parallel/pace.h"

enum {
  ROUND_WORK = 4,     /* what a round costs for each lane, and for the coordinator */
  NARROW_WORK = 64,   /* a round with less work than this keeps no second thread busy */
  NARROW_SAMPLE = 64, /* the width is judged after one round for this much patience */
  SAFETY_LOSS = 2,    /* a search is slow if it takes this multiple of the explored work */
  CYCLES_LOSS = 4,    /* replaces SAFETY_LOSS if nested depth-first search is the alternative */
  /* Narrow levels may be only the beginning of a model. Its search returns to threads once the
   * levels have this multiple of what a round needs to pay, so that it does not leave again. */
  WIDE_MARGIN = 8
};

static uint64_t round_work(uint32_t lanes, uint64_t latency) {
  return ROUND_WORK * ((uint64_t)lanes + 1) + latency;
}

/* Starting again discards the explored work. So a search gives up either while that is little,
 * or when it has already lost more than that. */
bool pace_is_slow(const struct pace *p, uint64_t patience) {
  const uint64_t elapsed = p->rounds * round_work(p->lanes, p->latency) + p->work / p->lanes;
  const uint64_t loss = p->finds_cycles ? CYCLES_LOSS : SAFETY_LOSS;
  if (p->rounds == patience / NARROW_SAMPLE && p->work < p->rounds * NARROW_WORK)
    return true;
  return elapsed > loss * p->explored + patience;
}

bool pace_is_wide(uint32_t lanes, uint64_t latency, uint64_t levels, uint64_t work) {
  return work / WIDE_MARGIN / (NARROW_WORK + round_work(lanes, latency)) > levels;
}
