/* gaps.h - remembers between which neighbouring keys of a run lookups have failed.
 *
 * Each candidate of a narrow level may need another block. But such levels mostly come from a
 * counter, and then the candidates fall into the same gaps, level after level.
 */
#ifndef CAIRN_STORE_RUNS_GAPS_H
#define CAIRN_STORE_RUNS_GAPS_H

#include "store/runs/run.h"

/* With more, an insertion would take longer than reading a block. */
enum { GAPS_MAX = 1 << 14 };

/* As reader_contains(), but faster for a key in a known gap. The run's
 * gaps take about `max_bytes` at most. */
bool gaps_look_up(struct run *, struct key, uint64_t max_bytes);

#endif
