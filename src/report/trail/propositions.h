/* propositions.h - the values of a claim's atomic propositions in the states of a product. */
#ifndef CAIRN_REPORT_PROPOSITIONS_H
#define CAIRN_REPORT_PROPOSITIONS_H

#include "report/format/json.h"

#include "ts/ts.h"

/* Bit i stands for proposition i. */
struct propositions {
  uint64_t holds;
  uint64_t undefined; /* evaluating it is a model error */
};

/* 0 if the system is not a product. */
uint32_t propositions_count(const struct ts *);
const char *propositions_text(const struct ts *, uint32_t i);
/* The same for people: it explains `np_`, which the model need not mention. */
const char *propositions_label(const struct ts *, uint32_t i);

struct propositions propositions_read(const struct ts *, const uint8_t *state, uint32_t length);

/* The propositions whose values differ. */
static inline uint64_t propositions_changed(struct propositions a, struct propositions b) {
  return (a.holds ^ b.holds) | (a.undefined ^ b.undefined);
}

/* An array of true, false and null. */
void propositions_write(struct json *, const char *key, const struct ts *, struct propositions);

#endif
