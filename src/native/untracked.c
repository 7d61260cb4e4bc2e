/* untracked.c - snapshots of the memory of embedded C, to restore it and to detect changes.
 *
 * The memory is restored in place, because the initial state may hold pointers into it. It is
 * cut into chunks, and chunks of zeros need no copy. Small memory is compared with the snapshot
 * after every call. Larger memory is compared after the first calls of each fragment, then at
 * intervals that keep the cost per call constant, and at the end.
 *
 * The search does not restore this memory when it moves to another state, so after a change the
 * successors of a state may depend on the order of the search.
 */
#include "native/untracked.h"

#include "native/imports.h"

#include "ir/embedded.h"

#include "base/clock.h"
#include "base/system/object.h"

#include <assert.h>
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

enum {
  CHUNK_BYTES = 4096,
  LARGE_BYTES = 256 << 10,
  BYTES_PER_NANOSECOND = 8, /* of a pass over the memory, for the work clock */
  BYTES_PER_CALL = 512,     /* compared on average */
  EAGER_BYTES = 16 << 20    /* compared for each fragment before the intervals start */
};

static const uint8_t zeros[CHUNK_BYTES];

struct region {
  uintptr_t begin, end;
};

struct chunk {
  uint8_t *at;
  size_t bytes;
  const uint8_t *initial;
  uint8_t *marked; /* contents at the last TS_MEMORY_MARK; NULL: equal to `initial` */
  uint8_t *aside;  /* likewise at TS_MEMORY_SET_ASIDE */
};

struct untracked {
  struct ts_memory memory; /* must be first: request() casts it back */
  const struct ir_model *model;
  const struct users_code *code;
  struct imports imports;
  untracked_regions *list_regions;
  struct budget *budget;
  struct journal *journal; /* or NULL */
  struct {
    struct region *at;
    uint32_t n, capacity;
  } regions;
  struct {
    struct chunk *at;
    uint32_t n, capacity;
  } chunks, loaded; /* of the latest snapshot, and of the first */
  size_t bytes;
  int64_t *credit;          /* by fragment: bytes that may be compared after its calls */
  uint64_t unchecked_calls; /* calls since the last comparison */
  bool has_mark;
  bool is_at_mark; /* no call has happened since the memory was equal to the mark */
};

/* ---- finding the memory ---- */

static void add_region(struct untracked *u, uintptr_t begin, uintptr_t end) {
  if (begin < end)
    *ARENA_PUSH(u->model->arena, &u->regions) = (struct region){begin, end};
}

static void remove_region(struct untracked *u, uintptr_t begin, uintptr_t end) {
  for (uint32_t i = 0, n = u->regions.n; i < n; i++) {
    const struct region r = u->regions.at[i];
    if (end <= r.begin || r.end <= begin)
      continue;
    u->regions.at[i].end = begin > r.begin ? begin : r.begin;
    add_region(u, end, r.end);
  }
}

/* Adds a range to the watched memory, or with add == 0 excludes it. */
static void note_region(void *untracked, const void *at, size_t bytes, int add) {
  const uintptr_t begin = (uintptr_t)at;
  if (add)
    add_region(untracked, begin, begin + bytes);
  else
    remove_region(untracked, begin, begin + bytes);
}

/* Starts with all writable data of the compiled code: a shared object from the system compiler
 * (cc), or the memory block of libtcc. */
static void find_regions(struct untracked *u) {
  u->regions.n = 0;
  if (u->code->cc.symbol != NULL)
    object_variables(u->code->cc.symbol, note_region, u);
  else
    note_region(u, u->code->tcc.memory, u->code->tcc.bytes, 1);
  if (u->imports.own_errno != NULL)
    note_region(u, u->imports.own_errno, sizeof(int), 1);
  const struct environment *e = u->imports.environment;
  for (uint32_t i = 0; e != NULL && i < e->n; i++)
    note_region(u, e->at[i].text, e->at[i].bytes, 1);
  u->list_regions(note_region, u);
}

/* Cuts the regions into chunks and saves their current contents as the initial ones. */
void untracked_snapshot(struct untracked *u) {
  struct arena *arena = u->model->arena;
  assert(!u->has_mark);
  find_regions(u);
  u->memory.has_changed = false;
  u->memory.variable = NULL;
  u->memory.position = (struct ts_position){0};
  memset(&u->chunks, 0, sizeof u->chunks);
  u->bytes = 0;
  u->unchecked_calls = 0;
  for (uint32_t i = 0; i < u->model->embedded->fragments.n; i++)
    u->credit[i] = EAGER_BYTES;
  for (uint32_t i = 0; i < u->regions.n; i++) {
    const struct region r = u->regions.at[i];
    for (uintptr_t at = r.begin; at < r.end; at += CHUNK_BYTES) {
      struct chunk c = {(uint8_t *)at, r.end - at < CHUNK_BYTES ? r.end - at : CHUNK_BYTES,
                        zeros, NULL, NULL};
      if (memcmp(c.at, zeros, c.bytes) != 0)
        c.initial = memcpy(arena_alloc(arena, c.bytes), c.at, c.bytes);
      *ARENA_PUSH(arena, &u->chunks) = c;
      u->bytes += c.bytes;
    }
  }
  u->memory.is_large = u->bytes >= LARGE_BYTES;
}

/* ---- detecting changes ---- */

/* Only variables with external linkage in a shared object have a name at run time. */
static const char *changed_variable(const struct untracked *u, const struct chunk *c) {
  size_t i = 0;
  Dl_info info;
  while (c->at[i] == c->initial[i])
    i++;
  return u->code->cc.symbol != NULL && dladdr(c->at + i, &info) != 0 ? info.dli_sname : NULL;
}

/* Sets has_changed, for good, if a call has left the memory different from the snapshot. */
static void compare(struct untracked *u) {
  for (uint32_t i = 0; u->unchecked_calls > 0 && i < u->chunks.n && !u->memory.has_changed;
       i++) {
    const struct chunk *c = &u->chunks.at[i];
    if (memcmp(c->at, c->initial, c->bytes) != 0) {
      u->memory.has_changed = true;
      u->memory.variable = changed_variable(u, c);
    }
  }
  u->unchecked_calls = 0;
}

/* Compares the memory if the fragment has credit left. A change is attributed to the fragment
 * only if no other call happened since the last comparison. */
void untracked_after_call(struct untracked *u, uint32_t fragment) {
  u->is_at_mark = false;
  if (u->memory.has_changed)
    return;
  const bool is_only_suspect = u->unchecked_calls++ == 0;
  u->credit[fragment] += BYTES_PER_CALL;
  if (u->credit[fragment] < 0)
    return;
  u->credit[fragment] -= (int64_t)u->bytes;
  compare(u);
  if (u->memory.has_changed && is_only_suspect)
    u->memory.position = ir_position(u->model->embedded->fragments.at[fragment]->span);
}

/* ---- addresses ---- */

/* True if a - b, modulo 2^64, is at least -reach and less than reach. */
static bool is_near(uint64_t a, uint64_t b, uint64_t reach) {
  return a - b + reach < 2 * reach;
}

/* Whether the number lies within 64 GiB of the code's variables, the heap, the C library or the
 * stack. Where those have low addresses, as on a 32-bit system, any number may be one. */
static bool may_be_address(const struct untracked *u, uintptr_t value) {
  const void *const known[] = {users_symbol(u->code), u, stdout, &value};
  const uint64_t reach = UINT64_C(1) << 36;
  for (size_t i = 0; value >= CHUNK_BYTES && i < sizeof known / sizeof *known; i++)
    if (is_near(value, (uintptr_t)known[i], reach))
      return true;
  return false;
}

/* Nothing in a state is aligned. */
void untracked_find_addresses(struct untracked *u, const uint8_t *bytes, size_t n) {
  for (uintptr_t i = 0, value; i + sizeof value <= n && !u->memory.has_addresses; i++) {
    memcpy(&value, bytes + i, sizeof value);
    u->memory.has_addresses = may_be_address(u, value);
  }
}

/* ---- restoring ---- */

/* Unchanged chunks are not written: they may be untouched pages, or code of libtcc. */
static void restore(const struct untracked *u) {
  for (uint32_t i = 0; i < u->chunks.n && u->memory.has_changed; i++) {
    const struct chunk *c = &u->chunks.at[i];
    const uint8_t *wanted = c->marked != NULL ? c->marked : c->initial;
    if (memcmp(c->at, wanted, c->bytes) != 0)
      memcpy(c->at, wanted, c->bytes);
  }
}

static void forget_mark(struct untracked *u) {
  for (uint32_t i = 0; i < u->chunks.n; i++) {
    struct chunk *c = &u->chunks.at[i];
    if (c->marked != NULL)
      budget_free(u->budget, BUDGET_OTHER, c->marked, c->bytes);
    c->marked = NULL;
  }
  u->has_mark = false;
  u->is_at_mark = false;
}

/* Saves the current contents for TS_MEMORY_REWIND. False if the budget is exhausted. */
static bool mark(struct untracked *u) {
  for (uint32_t i = 0; i < u->chunks.n && u->memory.has_changed; i++) {
    struct chunk *c = &u->chunks.at[i];
    if (c->marked == NULL && memcmp(c->at, c->initial, c->bytes) == 0)
      continue;
    if (c->marked == NULL)
      c->marked = budget_alloc(u->budget, BUDGET_OTHER, c->bytes);
    if (c->marked == NULL)
      return false;
    memcpy(c->marked, c->at, c->bytes);
  }
  return true;
}

/* Exchanges the mark with the contents that are set aside, and restores the new mark. */
static void swap_aside(struct untracked *u) {
  for (uint32_t i = 0; i < u->chunks.n; i++) {
    struct chunk *c = &u->chunks.at[i];
    uint8_t *marked = c->marked;
    c->marked = c->aside;
    c->aside = marked;
  }
  restore(u);
}

/* The contents are saved as a mark, which is then moved aside. No mark is left, so the memory
 * returns to its initial contents. If the budget is exhausted, it stays as it is. */
static void set_aside(struct untracked *u) {
  u->memory.is_aside = mark(u);
  if (u->memory.is_aside)
    swap_aside(u);
  forget_mark(u);
}

/* The saved contents replace the other search's mark, and are freed once they are restored. */
static void take_back(struct untracked *u) {
  forget_mark(u);
  swap_aside(u);
  forget_mark(u);
  u->memory.is_aside = false;
}

static void request(struct ts_memory *memory, enum ts_memory_request what) {
  struct untracked *u = (struct untracked *)(void *)memory;
  const bool is_intercepted = u->journal != NULL && journal_intercept(u->journal, what);
  if (what == TS_MEMORY_END || (is_intercepted && what != TS_MEMORY_COMPARE))
    return;
  if (what == TS_MEMORY_RETRACE)
    what = TS_MEMORY_MARK;
  if (u->is_at_mark && (what == TS_MEMORY_MARK || what == TS_MEMORY_REWIND))
    return;
  if (memory->is_large && what != TS_MEMORY_COMPARE)
    clock_spend(u->bytes / BYTES_PER_NANOSECOND);
  if (u->imports.environment != NULL && (what == TS_MEMORY_BEGIN || what == TS_MEMORY_RESET))
    u->unchecked_calls++; /* other loads share it */
  compare(u);
  if (what == TS_MEMORY_BEGIN || what == TS_MEMORY_RESET) {
    forget_mark(u);
    restore(u);
  } else if (what == TS_MEMORY_MARK) {
    u->has_mark = mark(u);
    u->is_at_mark = u->has_mark;
  } else if (what == TS_MEMORY_REWIND && u->has_mark) {
    restore(u);
    u->is_at_mark = true;
  } else if (what == TS_MEMORY_SET_ASIDE) {
    set_aside(u);
  } else if (what == TS_MEMORY_TAKE_BACK && memory->is_aside) {
    take_back(u);
  }
}

struct untracked *untracked_open(const struct ir_model *model, const struct users_code *code,
                                 const struct imports *imports, untracked_regions *regions,
                                 struct journal *journal, struct budget *budget) {
  struct untracked *u = ARENA_NEW(model->arena, struct untracked);
  *u = (struct untracked){.memory.request = request,
                          .model = model,
                          .code = code,
                          .imports = *imports,
                          .list_regions = regions,
                          .journal = journal,
                          .budget = budget};
  u->credit = ARENA_ARRAY(model->arena, model->embedded->fragments.n + (size_t)1, int64_t);
  untracked_snapshot(u);
  u->loaded = u->chunks;
  return u;
}

void untracked_reload(struct untracked *u) {
  forget_mark(u);
  u->chunks = u->loaded;
  u->memory.has_changed = true; /* or restore() would do nothing */
  restore(u);
}

void untracked_close(struct untracked *u) {
  if (u == NULL)
    return;
  forget_mark(u);
  for (uint32_t i = 0; i < u->chunks.n; i++) {
    struct chunk *c = &u->chunks.at[i];
    if (c->aside != NULL)
      budget_free(u->budget, BUDGET_OTHER, c->aside, c->bytes);
    c->aside = NULL;
  }
}

struct ts_memory *untracked_interface(struct untracked *u) {
  return &u->memory;
}
