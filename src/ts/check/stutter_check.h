/* stutter_check.h - tests that a claim cannot count steps, on words of the letters that occur
 * in a search. */
#ifndef CAIRN_TS_CHECK_STUTTER_CHECK_H
#define CAIRN_TS_CHECK_STUTTER_CHECK_H

#include "ts/claim.h"

enum { STUTTER_CHECK_LETTERS = 16 };

/* The first distinct letters of a search. All zero: there are none yet. */
struct stutter_check {
  uint64_t letter[STUTTER_CHECK_LETTERS];
  uint32_t n;
};

/* Records the claim's letter in a state of the system. */
void stutter_check_add(struct stutter_check *, const struct ts *system, const struct claim *,
                       const uint8_t *state, uint32_t length);

/* False if the claim rejects a word, or stops following it, although the same word with other
 * repetitions violates it or is followed. For a stutter closure, the latter is asked of the
 * original claim. Claims of more than 64 states or several marks are not tested. */
bool stutter_check_passes(const struct stutter_check *, const struct claim *);

#endif
