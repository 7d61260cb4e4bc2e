/* budget.h - accounts for all large allocations, by purpose, under one limit.
 *
 * A model checker runs at its memory limit, so the accounting must be exact and running out
 * must be an ordinary event: every function here returns NULL (or false), and changes nothing,
 * if the limit would be exceeded. One budget covers the whole process and is passed down from
 * the entry point. It is thread-safe.
 *
 * Three kinds of memory:
 *   budget_alloc / budget_free    zeroed blocks of any size
 *   budget_map / budget_remap     zeroed, page-aligned regions that grow in place or by
 *                                 remapping; huge pages from BUDGET_HUGE bytes, if available
 *   budget_claim / budget_return  accounting only, for memory that a compiler process or a
 *                                 library allocates
 *
 * For growing arrays see base/array.h. Freeing NULL does nothing.
 */
#ifndef CAIRN_BASE_BUDGET_H
#define CAIRN_BASE_BUDGET_H

#include "base/bits.h" /* for all users of this header, which are nearly all files */

#include <stddef.h>

enum budget_purpose {
  BUDGET_MODEL,   /* text, syntax, checked model, tables of the ts */
  BUDGET_CODE,    /* compiled code and the compilers */
  BUDGET_STORE,   /* visited states and their index */
  BUDGET_OPEN,    /* stack or queue of open states, successor batches */
  BUDGET_PARENTS, /* data for reconstructing counterexamples */
  BUDGET_OTHER,
  BUDGET_PURPOSES
};

#define BUDGET_HUGE ((size_t)2 << 20)

struct budget;

/* Opens a budget of `limit` bytes. 0 selects the default: what the machine, the cgroup and the
 * process limits leave free, less one sixteenth. The memory that the process already occupies,
 * including code and libraries, counts as BUDGET_OTHER, so every allocation fails under a
 * smaller limit (3 to 4 MiB; more under a sanitizer). NULL only if the budget itself cannot be
 * allocated. */
struct budget *budget_open(uint64_t limit);
void budget_close(struct budget *);

/* The limit for a process that occupies `own` bytes and may take `free_bytes` more. */
static inline uint64_t budget_default_limit(uint64_t free_bytes, uint64_t own) {
  return free_bytes - free_bytes / 16 + own;
}

/* Opens a share of a budget, for one worker. Its allocations count against both `limit` and the
 * whole, and its counters do not depend on other shares. Close it before the whole. */
struct budget *budget_share(struct budget *whole, uint64_t limit);

/* Opens a view of a budget. It behaves as the whole does, but knows what was taken through it,
 * and so can be set apart. Close it before the whole. */
struct budget *budget_view(struct budget *whole);
/* Makes a view like a share with this limit. The whole then counts its memory only against the
 * real limit, so the nominal figures of either do not depend on what the other's thread does.
 * No thread may be using the view during these two calls. */
void budget_set_apart(struct budget *view, uint64_t limit);
void budget_rejoin(struct budget *view);

uint64_t budget_limit(const struct budget *);
uint64_t budget_used(const struct budget *, enum budget_purpose);
uint64_t budget_used_all(const struct budget *);
uint64_t budget_left(const struct budget *);
/* Like budget_left(), but with a fixed allowance for what varies between identical runs: the
 * initial size of the process, and BUDGET_CODE. For decisions that must be reproducible. */
uint64_t budget_left_nominal(const struct budget *);
/* True if these bytes can be spent on speed alone: the budget and all that it is a part of
 * would still have half of their limits left nominally, and a third in fact. */
bool budget_has_plenty(const struct budget *, uint64_t bytes);
const char *budget_purpose_name(enum budget_purpose);

/* Returns to the system the freed memory that the C library retains. Call it after freeing a
 * large structure made of small blocks. It takes a few microseconds. */
void budget_trim(void);

/* Peak resident set of this process in bytes, as the kernel counts it. */
uint64_t budget_peak_resident(void);

void *budget_alloc(struct budget *, enum budget_purpose, size_t bytes);
/* Grows or shrinks; new bytes are zero. On failure NULL, the old block stays. */
void *budget_realloc(struct budget *, enum budget_purpose, void *old, size_t old_bytes,
                     size_t bytes);
void budget_free(struct budget *, enum budget_purpose, void *, size_t bytes);

/* Sizes are rounded up to pages; the rounded size is what is counted. `huge`
 * asks for huge pages (2 MiB alignment then). */
void *budget_map(struct budget *, enum budget_purpose, size_t bytes, bool huge);
void *budget_remap(struct budget *, enum budget_purpose, void *old, size_t old_bytes,
                   size_t bytes, bool huge);
void budget_unmap(struct budget *, enum budget_purpose, void *, size_t bytes);

bool budget_claim(struct budget *, enum budget_purpose, uint64_t bytes);
void budget_return(struct budget *, enum budget_purpose, uint64_t bytes);

/* For tests: the n-th request from now fails, and all later ones. 0 turns this off. */
void budget_fail_after(struct budget *, uint64_t n);

/* For tests: only the n-th request from now fails. True if an earlier injected failure was
 * still pending. */
bool budget_fail_once(struct budget *, uint64_t n);

#endif
