/* growth.h - tells counters from their copies, for the profile. Private to this folder. */
#ifndef CAIRN_IR_EXPLAIN_GROWTH_H
#define CAIRN_IR_EXPLAIN_GROWTH_H

#include "ts/describe/explain.h"

/* Implements ts_explain.counters. */
bool growth_find_counters(const struct ts_explain *, struct ts_growth *, struct budget *);

#endif
