/* stutter_check.c - tests that a claim cannot count steps.
 *
 * Partial order reduction changes how many invisible steps lie between visible ones, so a claim
 * must not notice that. This is the part of --check por that does not trust the front end's
 * proof of stutter invariance, nor its construction of a stutter closure.
 *
 * It collects the letters that occur in the search. Then it runs the claim's edges on pairs of
 * random words u v v v..., which differ only in how often each letter is repeated.
 *
 * A set of the claim's states is one word. An edge with a mark is accepting.
 */
#include "ts/check/stutter_check.h"

#include "ts/product/claim_steps.h"

#include "base/bits.h"

enum {
  MAX_STATES = 64,
  PAIRS = 500,
  MAX_BLOCKS = 3, /* in u, and in v */
  MAX_REPEATS = 3 /* of the letter of a block */
};

struct word {
  uint64_t letter[MAX_BLOCKS * MAX_REPEATS];
  uint32_t n;
};

/* Where runs of the claim are: all of them, and those that have passed a mark. */
struct runs {
  uint64_t at, marked;
  bool has_failed; /* one has reached an error */
};

void stutter_check_add(struct stutter_check *c, const struct ts *system,
                       const struct claim *claim, const uint8_t *state, uint32_t length) {
  uint32_t fault = TS_NONE, i = 0;
  if (c->n == STUTTER_CHECK_LETTERS || claim->n_atoms == 0)
    return;
  c->letter[c->n] = claim_letter(system, claim, state, length, &fault);
  while (c->letter[i] != c->letter[c->n])
    i++;
  c->n += i == c->n && fault == TS_NONE;
}

static struct runs read_word(const struct claim *c, uint64_t from, const struct word *w) {
  struct runs r = {.at = from};
  for (uint32_t i = 0; i < w->n; i++) {
    const struct runs old = r;
    r.at = r.marked = 0;
    for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++) {
      if (!(old.at >> e->from & 1) || !product_edge_enabled(e, w->letter[i]))
        continue;
      r.at |= UINT64_C(1) << e->to;
      r.marked |= ((old.marked >> e->from | e->marks) & 1) << e->to;
      r.has_failed |= e->fault != 0 || (c->is_error != NULL && c->is_error[e->to]);
    }
  }
  return r;
}

/* Adds the states that repetitions of v lead to. */
static struct runs repeat_word(const struct claim *c, struct runs r, const struct word *v) {
  for (uint64_t fresh = r.at; fresh != 0;) {
    const struct runs next = read_word(c, fresh, v);
    fresh = next.at & ~r.at;
    r.at |= fresh;
    r.has_failed |= next.has_failed;
  }
  return r;
}

/* Bit 0: the claim follows u. Bit 1: u v v v... violates it, by an error or by a cycle through
 * a mark. */
static unsigned outcome(const struct claim *c, const struct word *u, const struct word *v) {
  const struct runs stem = read_word(c, UINT64_C(1) << c->initial, u);
  const struct runs all = repeat_word(c, stem, v);
  if (all.has_failed || (c->is_error != NULL && c->is_error[c->initial]))
    return 3;
  for (uint32_t s = 0; s < c->n_states && c->has_cycles; s++) {
    const struct runs lap = {.at = read_word(c, all.at & UINT64_C(1) << s, v).marked};
    if (repeat_word(c, lap, v).at >> s & 1)
      return 3;
  }
  return stem.at != 0;
}

/* Makes two random words that differ only in repetitions. */
static void make_pair(const struct stutter_check *c, uint64_t *seed, struct word pair[2]) {
  pair[0].n = pair[1].n = 0;
  for (uint64_t blocks = 1 + bits_next_random(seed) % MAX_BLOCKS; blocks > 0; blocks--) {
    const uint64_t letter = c->letter[bits_next_random(seed) % c->n];
    for (struct word *w = pair; w < pair + 2; w++)
      for (uint64_t n = 1 + bits_next_random(seed) % MAX_REPEATS; n > 0; n--)
        w->letter[w->n++] = letter;
  }
}

/* Excludes claims with several acceptance sets, and those that take several edges in one step
 * (through transient states). */
static bool is_testable(const struct claim *c) {
  return c->n_states <= MAX_STATES && c->n_marks <= 1 && c->first_transient == 0;
}

/* The converse is not required, since a closure may accept more. */
bool stutter_check_passes(const struct stutter_check *c, const struct claim *claim) {
  const struct claim *original = claim->original != NULL ? claim->original : claim;
  uint64_t seed = 1;
  if (c->n < 2 || !is_testable(claim) || !is_testable(original))
    return true;
  for (uint32_t i = 0; i < PAIRS; i++) {
    struct word u[2], v[2];
    make_pair(c, &seed, u);
    make_pair(c, &seed, v);
    if (outcome(original, &u[0], &v[0]) & ~outcome(claim, &u[1], &v[1]))
      return false;
  }
  return true;
}
