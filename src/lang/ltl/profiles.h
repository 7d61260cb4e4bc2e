/* profiles.h - decides stutter invariance of a nondeterministic Büchi automaton, and builds its
 * stutter closure. */
#ifndef CAIRN_LANG_LTL_PROFILES_H
#define CAIRN_LANG_LTL_PROFILES_H

#include "lang/ltl/stutter.h"

/* The letters that can occur: valuations of the atoms in the mask `atoms`. */
struct alphabet {
  const uint64_t *letter;
  uint32_t n;
  uint64_t atoms;
};

/* Both functions take an automaton with one mark and at most this many states. */
#define PROFILES_STATES 64u

/* Decides whether repeating a letter can change which finite words the automaton can read or,
 * with PROFILES_ACCEPTED, also which infinite words it accepts. Unknown if that takes too much
 * work. */
enum profiles_words { PROFILES_READ, PROFILES_ACCEPTED };
enum stutter profiles_decide(const struct buchi *, const struct alphabet *,
                             enum profiles_words);

/* An automaton that accepts each word which differs from an accepted one only in repetitions of
 * letters. It is not reduced. NULL if it would be too large. */
const struct buchi *profiles_closure(const struct buchi *, const struct alphabet *);

#endif
