/* untracked.c - watches and restores the memory of users' C code. See untracked.h.
 *
 * The search does not restore this memory when it moves to another state, so after a change it
 * proves nothing. A later call may undo a change, so the memory is compared with its initial
 * contents after every call, until it first differs. Of the heap, only the blocks from the
 * initial values are compared: any other block that outlives its call counts as a change.
 *
 * Between searches and in replays, the memory is restored on request (ts/memory.h). That
 * happens in place, because the initial state may hold pointers into it. Thread-local variables
 * are only compared.
 *
 * untracked_ranges.h finds the memory, untracked_chunks.h copies it, and untracked_names.h says
 * what has changed.
 */
#include "native/untracked.h"

#include "native/imports.h"
#include "native/untracked_names.h"

#include "ir/embedded.h"

#include "base/clock.h"
#include "base/system/object.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum {
  LARGE_BYTES = 256 << 10,
  BYTES_PER_NANOSECOND = 8, /* the speed of a pass over the memory, for the work clock */
  LOWEST_ADDRESS = 4096
};

struct untracked {
  struct ts_memory memory;      /* must be first: request() casts it back */
  const struct ir_model *model; /* NULL for a model written in C */
  const struct users_code *code;
  struct imports imports;
  untracked_regions *list_regions;
  struct budget *budget;
  struct journal *journal; /* may be NULL */
  struct c_ranges ranges;
  struct c_chunks chunks, loaded; /* from the latest snapshot, and from the first */
  struct c_names names;           /* holds memory.variables */
  atomic_bool has_witness;        /* some thread has seen a change */
  bool has_mark;
  bool is_at_mark; /* no call has happened since the memory was equal to the mark */
};

static void spend_one_pass(const struct untracked *u) {
  if (u->memory.is_large)
    clock_spend(u->memory.bytes / BYTES_PER_NANOSECOND);
}

/* ---- detecting changes ---- */

void untracked_snapshot(struct untracked *u) {
  assert(!u->has_mark);
  untracked_ranges_find(&u->ranges, u->code, &u->imports, u->list_regions);
  u->chunks = untracked_chunks_of(&u->ranges);
  u->memory.has_changed = u->has_witness = false;
  u->memory.variables = NULL;
  u->memory.position = (struct ts_position){0};
  u->memory.bytes = u->chunks.bytes;
  u->memory.is_large = u->memory.bytes >= LARGE_BYTES;
}

/* Several threads may call a model in C. The first that sees a change describes it. */
void untracked_after_call(struct untracked *u, uint32_t fragment, int64_t blocks_before) {
  if (u->is_at_mark) /* threads only read it, since their model has no marks */
    u->is_at_mark = false;
  if (u->has_witness)
    return;
  spend_one_pass(u);
  const bool has_new_blocks = object_heap_blocks() > blocks_before;
  const bool is_thread_local = untracked_ranges_thread_has_changed(&u->ranges);
  if (!(has_new_blocks || is_thread_local || untracked_chunks_differ(&u->chunks)) ||
      atomic_exchange(&u->has_witness, true))
    return;
  u->names = untracked_names_of((struct c_change){&u->chunks, u->code, u->imports.own_errno,
                                                  has_new_blocks, is_thread_local});
  u->memory.variables = u->names.text[0] != '\0' ? u->names.text : NULL;
  if (u->model != NULL)
    u->memory.position = ir_position(u->model->embedded->fragments.at[fragment]->span);
  u->memory.has_changed = true;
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
  for (size_t i = 0; value >= LOWEST_ADDRESS && i < COUNT_OF(known); i++)
    if (is_near(value, (uintptr_t)known[i], reach))
      return true;
  return false;
}

/* Nothing in a state is aligned. */
bool untracked_has_address(const struct untracked *u, const uint8_t *bytes, size_t n) {
  for (uintptr_t i = 0, value; i + sizeof value <= n; i++) {
    memcpy(&value, bytes + i, sizeof value);
    if (may_be_address(u, value))
      return true;
  }
  return false;
}

/* ---- requests ---- */

/* What each request does:
 *
 *   request        the memory afterwards   the mark            what is set aside
 *   BEGIN, RESET   initial                 dropped
 *   MARK           unchanged               the memory
 *   REWIND         the mark
 *   SET_ASIDE      initial                 dropped             the memory before
 *   TAKE_BACK      what was set aside      dropped             dropped
 */

/* Until the memory first changes, these two have nothing to copy. */
static bool mark(struct untracked *u) {
  return !u->memory.has_changed || untracked_chunks_mark(&u->chunks, u->budget);
}

static void restore(const struct untracked *u) {
  if (u->memory.has_changed)
    untracked_chunks_restore(&u->chunks);
}

static void forget_mark(struct untracked *u) {
  untracked_chunks_drop_mark(&u->chunks, u->budget);
  u->has_mark = u->is_at_mark = false;
}

static void reset(struct untracked *u) {
  forget_mark(u);
  if (u->imports.environment != NULL &&
      untracked_chunks_differ(&u->chunks)) /* other loads share it */
    u->memory.has_changed = true;
  restore(u);
}

/* The contents are saved as a mark, which is then moved aside. No mark is left, so the memory
 * returns to its initial contents. If the budget is exhausted, it stays as it is. */
static void set_aside(struct untracked *u) {
  u->memory.is_aside = mark(u);
  if (u->memory.is_aside) {
    untracked_chunks_swap(&u->chunks);
    restore(u);
  }
  forget_mark(u);
}

/* The saved contents replace the other search's mark, and are freed once they are restored. */
static void take_back(struct untracked *u) {
  forget_mark(u);
  untracked_chunks_swap(&u->chunks);
  restore(u);
  forget_mark(u);
  u->memory.is_aside = false;
}

static void request(struct ts_memory *memory, enum ts_memory_request what) {
  struct untracked *u = (struct untracked *)(void *)memory;
  const bool marks = what == TS_MEMORY_MARK || what == TS_MEMORY_RETRACE;
  if ((u->journal != NULL && journal_intercept(u->journal, what)) || what == TS_MEMORY_END ||
      (u->is_at_mark && (marks || what == TS_MEMORY_REWIND)))
    return;
  spend_one_pass(u);
  if (what == TS_MEMORY_BEGIN || what == TS_MEMORY_RESET) {
    reset(u);
  } else if (marks) {
    u->has_mark = u->is_at_mark = mark(u);
  } else if (what == TS_MEMORY_REWIND && u->has_mark) {
    restore(u);
    u->is_at_mark = true;
  } else if (what == TS_MEMORY_SET_ASIDE) {
    set_aside(u);
  } else if (what == TS_MEMORY_TAKE_BACK && memory->is_aside) {
    take_back(u);
  }
}

/* ---- opening and closing ---- */

static struct untracked *open_copy(struct untracked of) {
  struct untracked *u = ARENA_NEW(of.ranges.arena, struct untracked);
  *u = of;
  u->memory.request = request;
  untracked_snapshot(u);
  u->loaded = u->chunks;
  return u;
}

struct untracked *untracked_open(const struct ir_model *model, const struct users_code *code,
                                 const struct imports *imports, untracked_regions *regions,
                                 struct journal *journal, struct budget *budget) {
  return open_copy((struct untracked){.model = model,
                                      .ranges.arena = model->arena,
                                      .code = code,
                                      .imports = *imports,
                                      .list_regions = regions,
                                      .journal = journal,
                                      .budget = budget});
}

struct untracked *untracked_open_statics(struct arena *arena, const struct users_code *code) {
  return open_copy(
      (struct untracked){.ranges.arena = arena, .code = code, .budget = arena_budget(arena)});
}

void untracked_reload(struct untracked *u) {
  forget_mark(u);
  u->chunks = u->loaded;
  u->memory.has_changed = true;
  restore(u);
}

void untracked_close(struct untracked *u) {
  if (u == NULL)
    return;
  forget_mark(u);
  untracked_chunks_swap(&u->chunks); /* so that what is set aside is freed as a mark */
  forget_mark(u);
}

struct ts_memory *untracked_interface(struct untracked *u) {
  return &u->memory;
}
