/* profiles.c - decides stutter invariance of a nondeterministic Büchi automaton without
 * complementing it, and builds its stutter closure.
 *
 * Partial order reduction and statement merging change how often a letter repeats in a run. So
 * a claim allows them only if it is stutter-invariant, or is replaced by its closure.
 *
 * The *profile* of a finite word says, for each pair of states, whether the word leads from one
 * to the other, and whether it can pass an acceptance mark on the way. There are finitely many
 * profiles, and that of a concatenation is a product of matrices.
 *
 * A regular language of infinite words is stutter-invariant exactly if, for each letter a, the
 * words a and aa are equivalent in its syntactic congruence. That is, for all finite u, v, w:
 *   (1)  u a v w^ω    is accepted exactly if  u aa v w^ω    is,
 *   (2)  u (a v)^ω    is accepted exactly if  u (aa v)^ω    is.
 * A prefix u matters only by the set of states that it reaches, and an infinite suffix only by
 * the set of states that accept it. The word is accepted if the two sets meet. So it suffices
 * to enumerate these sets and the profiles. Taking all states as one more suffix set extends
 * (1) to the finite words that the automaton can read.
 *
 * A set of states is one machine word, and a matrix has one such row for each state.
 */
#include "lang/ltl/profiles.h"

#include "base/hash_table.h"

#include <string.h>
#include <xxhash.h>

enum {
  MAX_WORK = 20000000,  /* operations on rows */
  MAX_WORDS = 1 << 18,  /* in one table */
  CLOSURE_STATES = 400, /* bounds the closure before it is reduced */
  CLOSURE_LETTERS = 64
};

/* ---- tables ---- */

/* Numbers distinct arrays of `words` words. */
struct table {
  uint32_t words, n;
  struct {
    uint64_t *at;
    uint32_t n, capacity;
  } data;
  struct hash_table index;
};

static const uint64_t *entry(const struct table *t, uint32_t i) {
  return t->data.at + (size_t)i * t->words;
}

/* Returns the number of the key, which is added if it is new. */
static uint32_t intern(struct arena *arena, struct table *t, const uint64_t *key) {
  const size_t bytes = t->words * sizeof *key;
  const uint64_t hash = XXH3_64bits(key, bytes);
  for (struct hash_probe p = hash_table_probe(&t->index, hash); hash_table_next(&p);)
    if (memcmp(entry(t, p.number), key, bytes) == 0)
      return p.number;
  for (uint32_t w = 0; w < t->words; w++)
    *ARENA_PUSH(arena, &t->data) = key[w];
  hash_table_add(arena, &t->index, hash, t->n);
  return t->n++;
}

/* ---- profiles ---- */

/* A profile of n states has 2n rows: the states that each one reaches, and then those that it
 * reaches through a mark. */
enum { PROFILE_WORDS = 2 * PROFILES_STATES };

static void profile_of_letter(const struct buchi *b, uint64_t letter, uint64_t *profile) {
  memset(profile, 0, 2 * (size_t)b->n_states * sizeof *profile);
  for (const struct buchi_edge *e = b->edge; e < b->edge + b->n_edges; e++)
    if (label_has(e->label, letter)) {
      profile[e->from] |= UINT64_C(1) << e->to;
      profile[b->n_states + e->from] |= e->marks << e->to;
    }
}

/* The union of the rows of the states in `set`. */
static uint64_t image(const uint64_t *row, uint64_t set) {
  uint64_t result = 0;
  for (; set != 0; set &= set - 1)
    result |= row[__builtin_ctzll(set)];
  return result;
}

/* The states whose rows meet `set`. */
static uint64_t preimage(uint32_t n, const uint64_t *row, uint64_t set) {
  uint64_t result = 0;
  for (uint32_t s = 0; s < n; s++)
    result |= (uint64_t)((row[s] & set) != 0) << s;
  return result;
}

static void multiply(uint32_t n, const uint64_t *a, const uint64_t *b, uint64_t *product) {
  for (uint32_t s = 0; s < n; s++) {
    product[s] = image(b, a[s]);
    product[n + s] = image(b, a[n + s]) | image(b + n, a[s]);
  }
}

/* Sets reach[s] to the states that any number of repetitions of the word lead to from s. */
static void repeat(uint32_t n, const uint64_t *profile, uint64_t *reach) {
  for (uint32_t s = 0; s < n; s++)
    reach[s] = profile[s] | UINT64_C(1) << s;
  for (uint32_t via = 0; via < n; via++)
    for (uint32_t s = 0; s < n; s++)
      reach[s] |= reach[s] >> via & 1 ? reach[via] : 0;
}

/* The states that accept the infinite repetition of a word with this profile. */
static uint64_t accepting_states(uint32_t n, const uint64_t *profile) {
  uint64_t reach[PROFILES_STATES], on_cycle = 0;
  repeat(n, profile, reach);
  for (uint32_t s = 0; s < n; s++)
    on_cycle |= image(reach, profile[n + s]) & UINT64_C(1) << s;
  return preimage(n, reach, on_cycle);
}

/* ---- the decision ---- */

struct decision {
  struct arena *arena;
  uint32_t n;                      /* states */
  struct table letters, words;     /* the distinct profiles of letters, and of all words */
  struct table prefixes, suffixes; /* sets of states */
  uint64_t work;
  bool is_sensitive;
};

/* True if the enumeration must go on with entry i of the table. */
static bool continues(struct decision *d, const struct table *t, uint32_t i) {
  arena_poll(d->arena);
  if (t->data.n > MAX_WORDS)
    d->work = MAX_WORK;
  return i < t->n && d->work < MAX_WORK && !d->is_sensitive;
}

static void find_prefixes(struct decision *d, uint64_t initial) {
  intern(d->arena, &d->prefixes, &initial);
  for (uint32_t i = 0; continues(d, &d->prefixes, i); i++)
    for (uint32_t a = 0; a < d->letters.n; a++) {
      const uint64_t next = image(entry(&d->letters, a), *entry(&d->prefixes, i));
      intern(d->arena, &d->prefixes, &next);
      d->work += d->n;
    }
}

/* Tests that no prefix tells two suffix sets apart. */
static void compare_suffixes(struct decision *d, uint64_t once, uint64_t twice) {
  for (uint32_t i = 0; once != twice && i < d->prefixes.n; i++, d->work++) {
    const uint64_t reached = *entry(&d->prefixes, i);
    d->is_sensitive |= ((reached & once) != 0) != ((reached & twice) != 0);
  }
}

/* Tests condition (2) for the profiles of all words v, which it enumerates from the empty one,
 * number 0. It also collects the suffix sets of the words (a v)^ω. `once` is the profile of a
 * v, and `twice` that of aa v. The work is an estimate: linear in n for the products, and
 * quadratic for each accepting_states(). */
static void test_periods(struct decision *d) {
  const uint32_t n = d->n;
  uint64_t once[PROFILE_WORDS] = {0}, twice[PROFILE_WORDS];
  for (uint32_t s = 0; s < n; s++)
    once[s] = UINT64_C(1) << s;
  intern(d->arena, &d->words, once);
  for (uint32_t v = 0; continues(d, &d->words, v); v++)
    for (uint32_t a = 0; a < d->letters.n; a++) {
      const uint32_t known = d->words.n;
      multiply(n, entry(&d->letters, a), entry(&d->words, v), once);
      multiply(n, entry(&d->letters, a), once, twice);
      const bool is_new = intern(d->arena, &d->words, once) == known;
      const bool differ = memcmp(once, twice, 2 * (size_t)n * sizeof *once) != 0;
      d->work += 8 * n + (is_new || differ ? 2 * n * n : 0);
      if (!is_new && !differ && v > 0)
        continue;
      const uint64_t accepting = accepting_states(n, once);
      intern(d->arena, &d->suffixes, &accepting);
      compare_suffixes(d, accepting, accepting_states(n, twice));
    }
}

/* Tests condition (1), while it puts letters in front of the suffixes. */
static void test_suffixes(struct decision *d) {
  const uint64_t all = bits_lowest(d->n);
  intern(d->arena, &d->suffixes, &all);
  for (uint32_t i = 0; continues(d, &d->suffixes, i); i++)
    for (uint32_t a = 0; a < d->letters.n; a++) {
      const uint64_t *letter = entry(&d->letters, a);
      const uint64_t once = preimage(d->n, letter, *entry(&d->suffixes, i));
      intern(d->arena, &d->suffixes, &once);
      compare_suffixes(d, once, preimage(d->n, letter, once));
      d->work += 2 * (uint64_t)d->n;
    }
}

enum stutter profiles_decide(const struct buchi *b, const struct alphabet *alphabet,
                             enum profiles_words words) {
  uint64_t profile[PROFILE_WORDS];
  struct decision d = {.arena = arena_open_nested(b->arena),
                       .n = b->n_states,
                       .letters.words = 2 * b->n_states,
                       .words.words = 2 * b->n_states,
                       .prefixes.words = 1,
                       .suffixes.words = 1};
  for (uint32_t a = 0; a < alphabet->n && d.work < MAX_WORK; a++) {
    profile_of_letter(b, alphabet->letter[a], profile);
    intern(d.arena, &d.letters, profile);
    d.work += b->n_edges;
  }
  find_prefixes(&d, UINT64_C(1) << b->initial);
  if (words == PROFILES_ACCEPTED)
    test_periods(&d);
  test_suffixes(&d);
  arena_close(d.arena);
  return d.is_sensitive      ? STUTTER_SENSITIVE
         : d.work < MAX_WORK ? STUTTER_INVARIANT
                             : STUTTER_UNKNOWN;
}

/* ---- the closure ---- */

struct closure {
  struct arena *arena;
  struct buchi_edges edges;
  uint32_t n_states;
  struct label letter; /* the one whose edges are being added */
};

static void add_edge(struct closure *c, uint32_t from, uint32_t to, uint64_t marks) {
  *ARENA_PUSH(c->arena, &c->edges) = (struct buchi_edge){from, to, marks, c->letter};
}

/* Adds the edges into state `to` that stand for one or more repetitions of the letter, which
 * shortens words. To lengthen them, each also enters a new state that reads the letter any
 * number of times before it goes on to `to`, unless `to` can do so itself. */
static void add_jumps(struct closure *c, uint32_t n, const uint64_t *repeated, uint32_t to,
                      bool has_loop) {
  const uint64_t sources = preimage(n, repeated, UINT64_C(1) << to);
  const uint32_t waiting = c->n_states;
  if (sources != 0 && !has_loop) {
    c->n_states++;
    add_edge(c, waiting, waiting, 0);
    add_edge(c, waiting, to, 0);
  }
  for (uint64_t rest = sources; rest != 0; rest &= rest - 1) {
    const uint32_t from = (uint32_t)__builtin_ctzll(rest);
    add_edge(c, from, to, repeated[n + from] >> to & 1);
    if (!has_loop)
      add_edge(c, from, waiting, repeated[n + from] >> to & 1);
  }
}

/* Turns the profile of a word into the union of those of its nonempty repetitions. */
static void add_repetitions(uint32_t n, uint64_t *profile) {
  uint64_t reach[PROFILES_STATES], marked[PROFILES_STATES];
  repeat(n, profile, reach);
  for (uint32_t s = 0; s < n; s++)
    marked[s] = image(reach, image(profile + n, reach[s]));
  for (uint32_t s = 0; s < n; s++) {
    profile[s] = image(reach, profile[s]);
    profile[n + s] = marked[s];
  }
}

const struct buchi *profiles_closure(const struct buchi *b, const struct alphabet *alphabet) {
  const uint32_t n = b->n_states;
  struct closure c = {.arena = b->arena, .n_states = n};
  uint64_t profile[PROFILE_WORDS];
  if (alphabet->n > CLOSURE_LETTERS)
    return NULL;
  for (uint32_t a = 0; a < alphabet->n; a++) {
    const uint64_t letter = alphabet->letter[a];
    c.letter = label_of_cube(b->arena, (struct label_cube){letter, alphabet->atoms & ~letter});
    profile_of_letter(b, letter, profile);
    add_repetitions(n, profile);
    for (uint32_t to = 0; to < n; to++)
      add_jumps(&c, n, profile, to, profile[to] >> to & 1);
    if (c.n_states > CLOSURE_STATES)
      return NULL;
  }
  /* The original edges add no word, but keep the labels simple. */
  for (uint32_t i = 0; i < b->n_edges; i++)
    *ARENA_PUSH(b->arena, &c.edges) = b->edge[i];
  return buchi_make(b, c.n_states, b->initial, &c.edges);
}
