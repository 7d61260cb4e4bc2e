/* run.c - see run.h. */
#include "store/runs/run.h"

#include "base/array.h"

struct run *run_open(struct blocks *b, unsigned data) {
  struct run *run = budget_alloc(b->pages.budget, BUDGET_STORE, sizeof *run);
  if (run == NULL)
    blocks_fail(b);
  else
    *run = (struct run){.blocks = b, .serial = ++b->serial, .data = data};
  return run;
}

void run_close_reader(struct run *run) {
  budget_free(run->blocks->pages.budget, BUDGET_STORE, run->reader, run->reader_bytes);
  run->reader = NULL;
}

void run_close(struct run **list) {
  while (*list != NULL) {
    struct run *run = *list;
    struct budget *budget = run->blocks->pages.budget;
    *list = run->next;
    run_close_reader(run);
    stream_free(&run->blocks->pages, &run->stream);
    array_free(budget, BUDGET_STORE, run->mark, run->mark_capacity * sizeof *run->mark);
    key_list_free(&run->mark_keys, budget);
    key_list_free(&run->gaps, budget);
    budget_free(budget, BUDGET_STORE, run, sizeof *run);
  }
}

void run_insert(struct run **list, struct run **run) {
  if (*run == NULL || (*run)->n == 0) {
    run_close(run);
    return;
  }
  assert((*run)->next == NULL);
  while (*list != NULL && (*list)->n < (*run)->n)
    list = &(*list)->next;
  (*run)->next = *list;
  *list = *run;
  *run = NULL;
}

uint64_t run_bytes(const struct run *run) {
  uint64_t bytes = 0;
  for (; run != NULL; run = run->next)
    bytes += run->stream.size;
  return bytes;
}

/* The position of the n-th mark, counted from 1. */
static struct run_position marked(const struct run *run, uint64_t n) {
  return n == 0 ? (struct run_position){0, 0} : run->mark[n - 1];
}

/* Marks the end of the run, if that is due and there is memory. */
static void add_mark(struct run *run, struct key last) {
  struct budget *budget = run->blocks->pages.budget;
  const uint64_t n = run->mark_keys.n, unmarked = run->n - marked(run, n).ordinal;
  const uint64_t bytes = sizeof *run->mark + sizeof *run->mark_keys.item + last.size;
  if (unmarked <= bytes * run->blocks->sparseness)
    return;
  if (n == run->mark_capacity) {
    struct run_position *more =
        array_grow(budget, BUDGET_STORE, run->mark, &run->mark_capacity, sizeof *more);
    if (more == NULL)
      return;
    run->mark = more;
  }
  if (key_list_insert(&run->mark_keys, budget, n, last))
    run->mark[n] = (struct run_position){run->stream.size, run->n};
}

/* A reader's buffer may be too small for the new block. */
bool run_append(struct run *run, const struct block_header *h) {
  struct blocks *b = run->blocks;
  run_close_reader(run);
  if (b->has_failed || !stream_append(&b->pages, &run->stream, b->stored, block_bytes(h)))
    return blocks_fail(b);
  run->n += h->n;
  run->largest_body = MAX_OF(run->largest_body, h->body_bytes);
  add_mark(run, block_last_key(b, h));
  return true;
}

struct run_position run_find_key(const struct run *run, struct key key) {
  return marked(run, key_list_rank(&run->mark_keys, key));
}

struct run_position run_find_ordinal(const struct run *run, uint64_t ordinal) {
  uint64_t low = 0, high = run->mark_keys.n;
  while (low < high) {
    const uint64_t middle = low + (high - low) / 2;
    if (run->mark[middle].ordinal <= ordinal)
      low = middle + 1;
    else
      high = middle;
  }
  return marked(run, low);
}
