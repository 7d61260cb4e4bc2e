/* coarse_sets.c - compresses the conflict sets, and has fallbacks for those that take too much
 * work.
 *
 * Sets of locations take time in the product of steps and locations. The first fallback
 * computes them for a model in which each process has one location that offers all its steps: a
 * process then conflicts wherever it is, which loses little if its control graph is a cycle. In
 * the second fallback every step conflicts with everything. Both only enlarge the sets, which
 * is sound.
 */
#include "search/reduce/por/coarse_sets.h"

#include "search/reduce/por/conflict.h"

#include "base/bits.h"

#include <string.h>

/* A control with one location per process. */
struct collapsed {
  struct ts_control control;
  struct ts_process *process;
  struct ts_step *step;
  uint32_t *first_step;
};

/* ---- merging equal columns ---- */

/* Compresses the sets of conflict.h: locations of a process that are in the same sets share
 * one bit.
 *
 * The matrix has a row per set and a column per location. All locations on a control cycle
 * reach the same steps. So most processes need few bits, and a set usually fits into one word.
 */

static bool test(const struct conflict *c, uint32_t set, uint32_t location) {
  return bits_test(conflict_set(c, set), location);
}

/* Neighbours mostly have the same column, which whole words show at once. Adds to `heads` the
 * first location of each process, and those whose column differs from the one before. */
static void find_heads(const struct conflict *c, uint64_t *heads) {
  for (uint32_t p = 0; p < c->control->n_processes; p++)
    bits_set(heads, c->control->process[p].first);
  for (uint32_t i = 0; i < c->n_sets; i++) {
    const uint64_t *set = conflict_set(c, i);
    for (uint32_t w = 0; w < c->words; w++)
      heads[w] |= set[w] ^ (set[w] << 1 | (w > 0 ? set[w - 1] >> 63 : 0));
  }
}

/* Computes for each head a hash of the sets that contain it. `hash` has an element for each bit
 * of a set. */
static void hash_columns(const struct conflict *c, const uint64_t *heads, uint64_t *hash) {
  uint64_t random = 0;
  for (uint32_t i = 0; i < c->n_sets; i++) {
    const uint64_t number = bits_next_random(&random), *set = conflict_set(c, i);
    for (uint32_t w = 0; w < c->words; w++)
      for (uint64_t rest = set[w] & heads[w]; rest != 0; rest &= rest - 1)
        hash[64 * w + (uint32_t)__builtin_ctzll(rest)] ^= number;
  }
}

static bool is_same_column(const struct conflict *c, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < c->n_sets; i++)
    if (test(c, i, a) != test(c, i, b))
      return false;
  return true;
}

/* Assigns each location its bit, the youngest process first. first[k] becomes a representative
 * location of bit k. */
static void number_columns(struct conflict *c, const uint64_t *heads, const uint64_t *hash,
                           uint32_t *first) {
  uint32_t n = 0;
  for (uint32_t p = c->control->n_processes; p-- > 0;) {
    const struct ts_process *it = &c->control->process[p];
    uint32_t own = n;
    for (uint32_t l = it->first; l < it->first + it->n_locations; l++) {
      if (!bits_test(heads, l)) {
        c->bit[l] = c->bit[l - 1];
        continue;
      }
      uint32_t k = own;
      while (k < n && (hash[first[k]] != hash[l] || !is_same_column(c, first[k], l)))
        k++;
      c->bit[l] = k;
      if (k == n)
        first[n++] = l;
    }
  }
  c->visible_bit = n;
}

/* Rewrites the sets in place with the new bits, and shrinks their array. `row` is scratch
 * space. The visible bit stays last. */
static bool fold_sets(struct conflict *c, const uint32_t *first, uint64_t *row) {
  uint32_t old = c->words, words = BITS_WORDS(c->visible_bit + 1);
  for (uint32_t i = 0; i < c->n_sets; i++) {
    memset(row, 0, words * sizeof *row);
    for (uint32_t k = 0; k < c->visible_bit; k++)
      if (test(c, i, first[k]))
        bits_set(row, k);
    if (test(c, i, c->control->n_locations))
      bits_set(row, c->visible_bit);
    memcpy(c->set + (size_t)i * words, row, words * sizeof *row);
  }
  uint64_t *set =
      budget_realloc(c->budget, BUDGET_OTHER, c->set, c->capacity * old * sizeof *set,
                     c->n_sets * words * sizeof *set);
  c->words = words;
  c->set = set == NULL ? c->set : set;
  c->capacity = c->n_sets;
  return set != NULL;
}

/* Takes sets with one bit per location and a final one for visibility, compresses them, and
 * fills in `bit` and `visible_bit`. False if the budget is exhausted. */
static bool fold_locations(struct conflict *c) {
  const size_t n = (size_t)64 * c->words;
  uint64_t *hash = budget_alloc(c->budget, BUDGET_OTHER, n * sizeof *hash);
  uint32_t *first = budget_alloc(c->budget, BUDGET_OTHER, n * sizeof *first);
  uint64_t *row = budget_alloc(c->budget, BUDGET_OTHER, c->words * sizeof *row);
  size_t row_bytes = c->words * sizeof *row;
  bool ok = hash != NULL && first != NULL && row != NULL;
  if (ok) {
    find_heads(c, row);
    hash_columns(c, row, hash);
    number_columns(c, row, hash, first);
    ok = fold_sets(c, first, row);
  }
  budget_free(c->budget, BUDGET_OTHER, hash, n * sizeof *hash);
  budget_free(c->budget, BUDGET_OTHER, first, n * sizeof *first);
  budget_free(c->budget, BUDGET_OTHER, row, row_bytes);
  return ok;
}

/* ---- fallbacks ---- */

/* Processes are numbered in the order of their locations. */
static void collapse(struct collapsed *to, const struct ts_control *from) {
  for (uint32_t p = 0; p < from->n_processes; p++) {
    to->process[p] = (struct ts_process){.first = p, .n_locations = 1, .initial = p};
    to->first_step[p] = from->first_step[from->process[p].first];
  }
  to->first_step[from->n_processes] = from->n_steps;
  for (uint32_t s = 0; s < from->n_steps; s++) {
    const uint32_t p = from->step[s].process;
    to->step[s] =
        (struct ts_step){.process = p, .from = p, .to = p, .flags = from->step[s].flags};
  }
  to->control = *from;
  to->control.n_locations = from->n_processes;
  to->control.process = to->process;
  to->control.step = to->step;
  to->control.first_step = to->first_step;
}

static void fill(uint32_t *set, uint32_t n, uint32_t number) {
  for (uint32_t i = 0; i < n; i++)
    set[i] = number;
}

/* Replaces the sets by two, the empty and the full one, and gives each step the full one. */
static bool conflict_with_all(struct conflict *c) {
  const size_t bytes = c->words * sizeof *c->set;
  budget_free(c->budget, BUDGET_OTHER, c->set, c->capacity * bytes);
  c->set = budget_alloc(c->budget, BUDGET_OTHER, 2 * bytes);
  c->capacity = c->set == NULL ? 0 : 2;
  c->n_sets = c->capacity;
  if (c->set == NULL)
    return false;
  memset(c->set + c->words, 0xFF, bytes);
  fill(c->enabled, c->relations->n_conflict_rows, 1);
  fill(c->disabled, c->control->n_steps, 1);
  fill(c->mismatch, c->control->n_steps, 1);
  fill(c->guard, c->relations->n_guard_rows, 1);
  c->is_abandoned = false;
  return true;
}

/* Turns sets of the collapsed control into sets of the real one. */
static bool expand(struct conflict *c, const struct relations *relations) {
  const struct ts_control *real = relations->control;
  uint32_t *bit =
      budget_alloc(c->budget, BUDGET_OTHER, (real->n_locations + (size_t)1) * sizeof *bit);
  if (bit == NULL)
    return false;
  for (uint32_t p = 0; p < real->n_processes; p++)
    fill(bit + real->process[p].first, real->process[p].n_locations, c->bit[p]);
  budget_free(c->budget, BUDGET_OTHER, c->bit, (real->n_processes + (size_t)1) * sizeof *bit);
  c->bit = bit;
  c->relations = relations;
  c->control = real;
  return true;
}

/* Computes the sets for the collapsed control, and falls back to full conflict if that is
 * abandoned too. With `words` 0, the bit matrices are ignored and only the data that steps
 * access counts. */
static struct conflict *open_collapsed(const struct relations *relations,
                                       const struct ts_control *control,
                                       struct budget *budget) {
  struct relations by_items = *relations;
  by_items.control = control;
  by_items.words = 0;
  struct conflict *c = conflict_open(&by_items, budget);
  if (c == NULL ||
      ((!c->is_abandoned || conflict_with_all(c)) && fold_locations(c) && expand(c, relations)))
    return c;
  conflict_close(c);
  return NULL;
}

static struct conflict *open_by_process(const struct relations *relations,
                                        struct budget *budget) {
  const struct ts_control *control = relations->control;
  const size_t processes = control->n_processes + (size_t)1,
               steps = control->n_steps + (size_t)1;
  struct conflict *c = NULL;
  struct collapsed k = {
      .process = budget_alloc(budget, BUDGET_OTHER, processes * sizeof *k.process),
      .step = budget_alloc(budget, BUDGET_OTHER, steps * sizeof *k.step),
      .first_step = budget_alloc(budget, BUDGET_OTHER, processes * sizeof *k.first_step)};
  if (k.process != NULL && k.step != NULL && k.first_step != NULL) {
    collapse(&k, control);
    c = open_collapsed(relations, &k.control, budget);
  }
  budget_free(budget, BUDGET_OTHER, k.process, processes * sizeof *k.process);
  budget_free(budget, BUDGET_OTHER, k.step, steps * sizeof *k.step);
  budget_free(budget, BUDGET_OTHER, k.first_step, processes * sizeof *k.first_step);
  return c;
}

struct conflict *coarse_sets_open(const struct relations *relations, struct budget *budget) {
  struct conflict *c = conflict_open(relations, budget);
  if (c == NULL || (!c->is_abandoned && fold_locations(c)))
    return c;
  const bool is_abandoned = c->is_abandoned;
  conflict_close(c);
  return is_abandoned ? open_by_process(relations, budget) : NULL;
}
