/* answers.c - a hash table with linear probing, at most half full. See answers.h. */
#include "ts/refine/answers.h"

enum { FIRST_SLOTS = 256 };

struct answers_entry {
  int32_t state[2];
  uint32_t statement, unknown;
  uint32_t hash;
  struct answers_answer answer;
  int32_t argument[];
};

struct answers_table {
  uint32_t mask;
  _Atomic(const struct answers_entry *) slot[];
};

static uint64_t mix(uint64_t hash, uint32_t word) {
  hash = (hash ^ word) * UINT64_C(0x9E3779B97F4A7C15);
  return hash ^ hash >> 32;
}

static uint32_t hash_of(const struct answers_question *q) {
  uint64_t hash = mix((uint64_t)q->statement << 32 | (uint32_t)q->state[0], 0);
  for (uint32_t i = 0; i < q->n; i++)
    hash = mix(hash, (uint32_t)q->argument[i]);
  return (uint32_t)mix(hash, (uint32_t)q->state[1]);
}

/* The statement determines the number of arguments. */
static bool is_for(const struct answers_entry *e, const struct answers_question *q) {
  if (e->state[0] != q->state[0] || e->state[1] != q->state[1] ||
      e->statement != q->statement || e->unknown != q->unknown)
    return false;
  for (uint32_t i = 0; i < q->n; i++)
    if (e->argument[i] != q->argument[i])
      return false;
  return true;
}

const struct answers_answer *answers_find(const struct answers *a,
                                          const struct answers_question *q) {
  const struct answers_table *t = atomic_load_explicit(&a->table, memory_order_acquire);
  if (t == NULL)
    return NULL;
  for (uint32_t at = hash_of(q);; at++) {
    const struct answers_entry *e =
        atomic_load_explicit(&t->slot[at & t->mask], memory_order_acquire);
    if (e == NULL || is_for(e, q))
      return e == NULL ? NULL : &e->answer;
  }
}

static void insert(struct answers_table *t, const struct answers_entry *e) {
  uint32_t at = e->hash;
  while (atomic_load_explicit(&t->slot[at & t->mask], memory_order_relaxed) != NULL)
    at++;
  atomic_store_explicit(&t->slot[at & t->mask], e, memory_order_release);
}

/* The table, with space for one more entry. */
static struct answers_table *reserve(struct answers *a, struct arena *arena) {
  struct answers_table *old = atomic_load_explicit(&a->table, memory_order_relaxed);
  const size_t n_old = old == NULL ? 0 : (size_t)old->mask + 1;
  if (a->n < n_old / 2)
    return old;
  const size_t n = old == NULL ? FIRST_SLOTS : 2 * n_old;
  struct answers_table *t = arena_alloc(arena, sizeof *t + n * sizeof *t->slot);
  t->mask = (uint32_t)(n - 1);
  for (size_t i = 0; i < n_old; i++) {
    const struct answers_entry *e = atomic_load_explicit(&old->slot[i], memory_order_relaxed);
    if (e != NULL)
      insert(t, e);
  }
  atomic_store_explicit(&a->table, t, memory_order_release);
  return t;
}

void answers_add(struct answers *a, struct arena *arena, const struct answers_question *q,
                 struct answers_answer answer) {
  struct answers_entry *e = arena_alloc(arena, sizeof *e + q->n * sizeof *e->argument);
  *e = (struct answers_entry){.state = {q->state[0], q->state[1]},
                              .statement = q->statement,
                              .unknown = q->unknown,
                              .hash = hash_of(q),
                              .answer = answer};
  for (uint32_t i = 0; i < q->n; i++)
    e->argument[i] = q->argument[i];
  insert(reserve(a, arena), e);
  a->n++;
}
