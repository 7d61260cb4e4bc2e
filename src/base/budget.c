/* budget.c - memory accounting. See budget.h.
 *
 * The counters are plain atomics: one sum that is compared with the limit, and one per purpose
 * for the report. A request is charged before the memory is allocated and refunded if the
 * kernel refuses, so the limit is never exceeded, even briefly by two threads at once.
 */
#include "base/budget.h"

#include "base/machine.h"
#include "base/system/system.h"

#include <assert.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The free memory that is assumed if the kernel reports none. */
#define BUDGET_UNKNOWN (UINT64_C(1) << 30)

/* EXTRA is a little more than the libraries and an ordinary model's code add to the program.
 * MIN is the smallest size assumed for all of them together. */
#define BUDGET_NOMINAL_EXTRA (UINT64_C(3400) << 10)
#define BUDGET_NOMINAL_MIN   (UINT64_C(6) << 20)

/* At the limit, the C library may keep one part in this many of it as freed blocks. */
#define BUDGET_KEPT_SHARE 128

/* The purpose under which a budget counts its views while they are apart. */
#define BUDGET_APART BUDGET_PURPOSES

struct budget {
  struct budget *whole; /* the parent of a share or a view, otherwise NULL */
  enum { BUDGET_ORDINARY, BUDGET_VIEW, BUDGET_VIEW_APART } kind;
  uint64_t limit;
  uint64_t own; /* what the process occupied at the start */
  size_t page;
  _Atomic uint64_t all;
  _Atomic uint64_t used[BUDGET_PURPOSES + 1];
  _Atomic uint64_t freed; /* of the outermost budget: blocks freed since it last trimmed */
  _Atomic uint64_t fail;  /* the n-th request from now fails; 0 for never */
  bool fails_once;
};

struct budget *budget_open(uint64_t limit) {
  struct budget *budget = calloc(1, sizeof *budget);
  if (budget == NULL)
    return NULL;
  const uint64_t own = machine_own_memory();
  if (limit == 0) {
    uint64_t free_bytes = machine_free_memory("");
    if (free_bytes == UINT64_MAX)
      free_bytes = BUDGET_UNKNOWN;
    limit = budget_default_limit(free_bytes, own);
  }
  budget->limit = limit;
  budget->own = own;
  budget->page = (size_t)sysconf(_SC_PAGESIZE);
  atomic_init(&budget->all, own);
  atomic_init(&budget->used[BUDGET_OTHER], own);
  return budget;
}

struct budget *budget_share(struct budget *whole, uint64_t limit) {
  struct budget *budget = calloc(1, sizeof *budget);
  if (budget == NULL)
    return NULL;
  budget->whole = whole;
  budget->limit = limit;
  budget->page = whole->page;
  return budget;
}

struct budget *budget_view(struct budget *whole) {
  assert(whole->kind == BUDGET_ORDINARY);
  struct budget *view = budget_share(whole, UINT64_MAX);
  if (view != NULL)
    view->kind = BUDGET_VIEW;
  return view;
}

static void move_bytes(struct budget *budget, unsigned from, unsigned to, uint64_t bytes) {
  atomic_fetch_sub_explicit(&budget->used[from], bytes, memory_order_relaxed);
  atomic_fetch_add_explicit(&budget->used[to], bytes, memory_order_relaxed);
}

void budget_set_apart(struct budget *view, uint64_t limit) {
  assert(view->kind == BUDGET_VIEW);
  view->kind = BUDGET_VIEW_APART;
  view->limit = limit;
  for (struct budget *at = view->whole; at != NULL; at = at->whole)
    for (enum budget_purpose purpose = 0; purpose < BUDGET_PURPOSES; purpose++)
      move_bytes(at, purpose, BUDGET_APART, budget_used(view, purpose));
}

void budget_rejoin(struct budget *view) {
  assert(view->kind == BUDGET_VIEW_APART);
  for (struct budget *at = view->whole; at != NULL; at = at->whole)
    for (enum budget_purpose purpose = 0; purpose < BUDGET_PURPOSES; purpose++)
      move_bytes(at, BUDGET_APART, purpose, budget_used(view, purpose));
  view->kind = BUDGET_VIEW;
  view->limit = UINT64_MAX;
}

void budget_close(struct budget *budget) {
  free(budget);
}

/* If another allocator replaces glibc's, as under a sanitizer, the first call initialises
 * glibc's. That is not thread-safe, so the other threads wait for it. */
void budget_trim(void) {
  static pthread_once_t first = PTHREAD_ONCE_INIT;
  pthread_once(&first, system_trim_heap);
  system_trim_heap();
}

/* The budget whose figures this one reports. */
static const struct budget *shown(const struct budget *budget) {
  return budget->kind == BUDGET_VIEW ? budget->whole : budget;
}

uint64_t budget_limit(const struct budget *budget) {
  return shown(budget)->limit;
}

uint64_t budget_used(const struct budget *budget, enum budget_purpose purpose) {
  return atomic_load_explicit(&shown(budget)->used[purpose], memory_order_relaxed);
}

uint64_t budget_used_all(const struct budget *budget) {
  return atomic_load_explicit(&shown(budget)->all, memory_order_relaxed);
}

uint64_t budget_left(const struct budget *budget) {
  const uint64_t used = budget_used_all(budget), limit = budget_limit(budget);
  return used < limit ? limit - used : 0;
}

static uint64_t nominal_program(void) {
  const uint64_t bytes = machine_program_bytes() + BUDGET_NOMINAL_EXTRA;
  return MAX_OF(bytes, BUDGET_NOMINAL_MIN);
}

uint64_t budget_left_nominal(const struct budget *budget) {
  budget = shown(budget);
  uint64_t used = budget->whole == NULL ? nominal_program() : 0;
  for (enum budget_purpose purpose = 0; purpose < BUDGET_PURPOSES; purpose++)
    used += purpose == BUDGET_CODE ? 0 : budget_used(budget, purpose);
  used -= budget->own;
  return used < budget->limit ? budget->limit - used : 0;
}

bool budget_has_plenty(const struct budget *budget, uint64_t bytes) {
  for (const struct budget *at = budget; at != NULL; at = at->whole)
    if (budget_left_nominal(at) <= bytes + budget_limit(at) / 2 ||
        budget_left(at) <= bytes + budget_limit(at) / 3)
      return false;
  return true;
}

const char *budget_purpose_name(enum budget_purpose purpose) {
  static const char *const name[BUDGET_PURPOSES] = {
      [BUDGET_MODEL] = "model", [BUDGET_CODE] = "code",       [BUDGET_STORE] = "store",
      [BUDGET_OPEN] = "open",   [BUDGET_PARENTS] = "parents", [BUDGET_OTHER] = "other",
  };
  return name[purpose];
}

uint64_t budget_peak_resident(void) {
  return machine_peak_resident();
}

/* Counts a request, and returns true if an injected failure applies to it. */
static bool must_fail(struct budget *budget) {
  uint64_t n = atomic_load_explicit(&budget->fail, memory_order_relaxed);
  while (n > 1)
    if (atomic_compare_exchange_weak_explicit(&budget->fail, &n, n - 1, memory_order_relaxed,
                                              memory_order_relaxed))
      return false;
  if (n == 1 && budget->fails_once)
    atomic_store_explicit(&budget->fail, 0, memory_order_relaxed);
  return n == 1;
}

void budget_fail_after(struct budget *budget, uint64_t n) {
  budget->fails_once = false;
  atomic_store_explicit(&budget->fail, n, memory_order_relaxed);
}

bool budget_fail_once(struct budget *budget, uint64_t n) {
  budget->fails_once = true;
  return atomic_exchange_explicit(&budget->fail, n, memory_order_relaxed) != 0;
}

static bool charge(struct budget *budget, unsigned purpose, uint64_t bytes) {
  if (must_fail(budget))
    return false;
  uint64_t all = atomic_load_explicit(&budget->all, memory_order_relaxed);
  do {
    if (all > budget->limit || bytes > budget->limit - all)
      return false;
  } while (!atomic_compare_exchange_weak_explicit(&budget->all, &all, all + bytes,
                                                  memory_order_relaxed, memory_order_relaxed));
  atomic_fetch_add_explicit(&budget->used[purpose], bytes, memory_order_relaxed);
  return true;
}

/* The purpose under which the whole counts what this budget counts under `purpose`. */
static unsigned purpose_in_whole(const struct budget *budget, unsigned purpose) {
  return budget->kind == BUDGET_VIEW_APART ? BUDGET_APART : purpose;
}

/* Refunds to a budget and to those that it is a part of, up to `end`. */
static void refund(struct budget *budget, const struct budget *end, unsigned purpose,
                   uint64_t bytes) {
  for (struct budget *at = budget; at != end; at = at->whole) {
    assert(atomic_load_explicit(&at->used[purpose], memory_order_relaxed) >= bytes);
    atomic_fetch_sub_explicit(&at->used[purpose], bytes, memory_order_relaxed);
    atomic_fetch_sub_explicit(&at->all, bytes, memory_order_relaxed);
    purpose = purpose_in_whole(at, purpose);
  }
}

static struct budget *outermost(struct budget *budget) {
  return budget->whole == NULL ? budget : outermost(budget->whole);
}

/* The C library keeps freed blocks in memory, where no mapping can use their space. This
 * returns them before they can take the process over its limit. */
static void trim_near_limit(struct budget *whole) {
  const uint64_t freed = atomic_load_explicit(&whole->freed, memory_order_relaxed);
  if (freed > whole->limit / BUDGET_KEPT_SHARE && freed > budget_left(whole)) {
    atomic_store_explicit(&whole->freed, 0, memory_order_relaxed);
    budget_trim();
  }
}

/* Charges bytes to a budget and to those that it is a part of, or to none. */
bool budget_claim(struct budget *budget, enum budget_purpose purpose, uint64_t bytes) {
  unsigned counted = purpose;
  for (struct budget *at = budget; at != NULL; at = at->whole) {
    if (!charge(at, counted, bytes)) {
      refund(budget, at, purpose, bytes);
      return false;
    }
    counted = purpose_in_whole(at, counted);
  }
  trim_near_limit(outermost(budget));
  return true;
}

void budget_return(struct budget *budget, enum budget_purpose purpose, uint64_t bytes) {
  refund(budget, NULL, purpose, bytes);
}

void *budget_alloc(struct budget *budget, enum budget_purpose purpose, size_t bytes) {
  if (!budget_claim(budget, purpose, bytes))
    return NULL;
  void *block = calloc(1, bytes == 0 ? 1 : bytes);
  if (block == NULL)
    budget_return(budget, purpose, bytes);
  return block;
}

void *budget_realloc(struct budget *budget, enum budget_purpose purpose, void *old,
                     size_t old_bytes, size_t bytes) {
  if (old == NULL)
    return budget_alloc(budget, purpose, bytes);
  if (bytes > old_bytes && !budget_claim(budget, purpose, bytes - old_bytes))
    return NULL;
  char *block = realloc(old, bytes == 0 ? 1 : bytes);
  if (bytes <= old_bytes) {
    /* Shrinking cannot fail: at worst the block keeps its size. */
    budget_return(budget, purpose, old_bytes - bytes);
    if (block == NULL)
      return old;
  } else if (block == NULL) {
    budget_return(budget, purpose, bytes - old_bytes);
  } else {
    memset(block + old_bytes, 0, bytes - old_bytes);
  }
  return block;
}

void budget_free(struct budget *budget, enum budget_purpose purpose, void *block,
                 size_t bytes) {
  if (block == NULL)
    return;
  free(block);
  atomic_fetch_add_explicit(&outermost(budget)->freed, bytes, memory_order_relaxed);
  budget_return(budget, purpose, bytes);
}

/* Rounded up to pages; 0 if that is more than can be addressed. */
static size_t pages(const struct budget *budget, size_t bytes) {
  const size_t rest = budget->page - 1;
  return bytes > SIZE_MAX / 2 ? 0 : ((bytes == 0 ? 1 : bytes) + rest) & ~rest;
}

void *budget_map(struct budget *budget, enum budget_purpose purpose, size_t bytes, bool huge) {
  const size_t size = pages(budget, bytes);
  if (size == 0 || !budget_claim(budget, purpose, size))
    return NULL;
  void *at = system_map(size, huge);
  if (at == NULL)
    budget_return(budget, purpose, size);
  return at;
}

void *budget_remap(struct budget *budget, enum budget_purpose purpose, void *old,
                   size_t old_bytes, size_t bytes, bool huge) {
  if (old == NULL)
    return budget_map(budget, purpose, bytes, huge);
  const size_t old_size = pages(budget, old_bytes);
  const size_t size = pages(budget, bytes);
  if (size == 0)
    return NULL;
  if (size <= old_size) {
    /* The bytes after the new end must read as zero if the region grows again. */
    if (bytes < old_bytes)
      memset((char *)old + bytes, 0, MIN_OF(old_bytes, size) - bytes);
    if (size < old_size) {
      system_unmap(old, old_size, size);
      budget_return(budget, purpose, old_size - size);
    }
    return old;
  }
  if (!budget_claim(budget, purpose, size - old_size))
    return NULL;
  char *at = system_grow(old, old_size, size, huge);
  if (at == NULL)
    budget_return(budget, purpose, size - old_size);
  return at;
}

void budget_unmap(struct budget *budget, enum budget_purpose purpose, void *at, size_t bytes) {
  if (at == NULL)
    return;
  const size_t size = pages(budget, bytes);
  system_unmap(at, size, 0);
  budget_return(budget, purpose, size);
}
