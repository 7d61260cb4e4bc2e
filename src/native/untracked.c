/* untracked.c - snapshots of the memory of embedded C, to restore it and to detect changes.
 *
 * The memory is restored in place, because the initial state may hold pointers into it. It is
 * cut into chunks, and chunks of zeros need no copy.
 *
 * The search does not restore this memory when it moves to another state, so after a change it
 * proves nothing. A later call may undo a change, so the memory is compared with the snapshot
 * after every call, until it first differs. Of the heap, only the blocks from the initial
 * values are compared: any other block that outlives its call counts as a change.
 */
#include "native/untracked.h"

#include "native/imports.h"

#include "ir/embedded.h"

#include "base/clock.h"
#include "base/system/object.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum {
  CHUNK_BYTES = 4096,
  LARGE_BYTES = 256 << 10,
  BYTES_PER_NANOSECOND = 8, /* the speed of a pass over the memory, for the work clock */
  MAX_NAMED = 8,
  NAME_BYTES = 80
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
  uint8_t *aside;  /* contents at the last TS_MEMORY_SET_ASIDE; NULL: equal to `initial` */
};

/* Thread-local variables are compared, but not restored: they count as external state. */
struct thread_chunk {
  size_t module, offset, bytes;
  const uint8_t *initial;
};

struct untracked {
  struct ts_memory memory;      /* must be first: request() casts it back */
  const struct ir_model *model; /* NULL for a model written in C */
  struct arena *arena;
  const struct users_code *code;
  struct imports imports;
  untracked_regions *list_regions;
  struct budget *budget;
  struct journal *journal; /* may be NULL */
  struct {
    struct region *at;
    uint32_t n, capacity;
  } regions;
  struct {
    struct chunk *at;
    uint32_t n, capacity;
  } chunks, loaded; /* the latest snapshot, and the first */
  struct {
    struct thread_chunk *at;
    uint32_t n, capacity;
  } thread_chunks;
  struct region named[MAX_NAMED]; /* the changed variables whose names were looked up */
  uint32_t n_named;
  char names[(MAX_NAMED + 3) * (NAME_BYTES + 4)]; /* the text of ts_memory.variables */
  atomic_bool has_witness;                        /* some thread has seen a change */
  bool has_new_blocks;                            /* the change includes the heap */
  bool has_mark;
  bool is_at_mark; /* no call has happened since the memory was equal to the mark */
};

/* ---- finding the memory ---- */

static void add_region(struct untracked *u, uintptr_t begin, uintptr_t end) {
  if (begin < end)
    *ARENA_PUSH(u->arena, &u->regions) = (struct region){begin, end};
}

static void remove_region(struct untracked *u, uintptr_t begin, uintptr_t end) {
  for (uint32_t i = 0, n = u->regions.n; i < n; i++) {
    const struct region r = u->regions.at[i];
    if (end <= r.begin || r.end <= begin)
      continue;
    u->regions.at[i].end = MAX_OF(begin, r.begin);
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

static void add_thread_block(void *untracked, size_t module, size_t bytes) {
  note_region(untracked, object_thread_block(module), bytes, 1);
}

/* Moves what is left of this thread's block from the regions to the thread's chunks. */
static void take_thread_block(void *untracked, size_t module, size_t bytes) {
  struct untracked *u = untracked;
  const uintptr_t block = (uintptr_t)object_thread_block(module);
  for (uint32_t i = 0; i < u->regions.n; i++) {
    const uintptr_t begin = MAX_OF(u->regions.at[i].begin, block);
    const uintptr_t end = MIN_OF(u->regions.at[i].end, block + bytes);
    if (begin < end)
      *ARENA_PUSH(u->arena, &u->thread_chunks) = (struct thread_chunk){
          module, begin - block, end - begin,
          memcpy(arena_alloc(u->arena, end - begin), (const void *)begin, end - begin)};
  }
  remove_region(u, block, block + bytes);
}

/* Starts with all writable data of the compiled code: a shared object from the system compiler
 * (cc), or the memory block of libtcc. */
static void find_regions(struct untracked *u) {
  const void *object = u->code->cc.symbol;
  u->regions.n = u->thread_chunks.n = 0;
  if (object != NULL) {
    object_variables(object, note_region, u);
    object_thread_blocks(object, add_thread_block, u);
  } else {
    note_region(u, u->code->tcc.memory, u->code->tcc.bytes, 1);
  }
  if (u->imports.own_errno != NULL)
    note_region(u, u->imports.own_errno, sizeof(int), 1);
  const struct environment *e = u->imports.environment;
  for (uint32_t i = 0; e != NULL && i < e->n; i++)
    note_region(u, e->at[i].text, e->at[i].bytes, 1);
  if (u->list_regions != NULL)
    u->list_regions(note_region, u);
  if (object != NULL)
    object_thread_blocks(object, take_thread_block, u);
}

/* Cuts the regions into chunks and saves their current contents as the initial ones. */
void untracked_snapshot(struct untracked *u) {
  struct arena *arena = u->arena;
  assert(!u->has_mark);
  find_regions(u);
  u->memory.has_changed = u->has_witness = false;
  u->memory.variables = NULL;
  u->n_named = 0;
  u->memory.position = (struct ts_position){0};
  memset(&u->chunks, 0, sizeof u->chunks);
  u->memory.bytes = 0;
  for (uint32_t i = 0; i < u->regions.n; i++) {
    const struct region r = u->regions.at[i];
    for (uintptr_t at = r.begin; at < r.end; at += CHUNK_BYTES) {
      struct chunk c = {(uint8_t *)at, MIN_OF(r.end - at, CHUNK_BYTES), zeros, NULL, NULL};
      if (memcmp(c.at, zeros, c.bytes) != 0)
        c.initial = memcpy(arena_alloc(arena, c.bytes), c.at, c.bytes);
      *ARENA_PUSH(arena, &u->chunks) = c;
      u->memory.bytes += c.bytes;
    }
  }
  u->memory.is_large = u->memory.bytes >= LARGE_BYTES;
}

/* ---- detecting changes ---- */

static void list_words(struct untracked *u, const char *words, const char *quote) {
  const size_t n = u->memory.variables != NULL ? strlen(u->names) : 0;
  snprintf(u->names + n, sizeof u->names - n, "%s%s%s%s", n > 0 ? ", " : "", quote, words,
           quote);
  u->memory.variables = u->names;
}

/* Compilers add a number or the function's name to that of a static local, after or before a
 * dot. users.inc has variables that stand for the heap and for the generators. */
static void list_name(struct untracked *u, char *symbol) {
  char *dot = strrchr(symbol, '.');
  for (; dot != NULL && isdigit((unsigned char)dot[1]); dot = strrchr(symbol, '.'))
    *dot = '\0';
  if (strcmp(symbol, "cairn_blocks") == 0)
    u->has_new_blocks = true;
  else if (strcmp(symbol, "cairn_generator") == 0)
    list_words(u, "the state of rand()", "");
  else
    list_words(u, dot != NULL ? dot + 1 : symbol, "'");
}

/* Adds the variable at this changed byte to the list, and returns its end. Without a name, the
 * rest of the chunk counts as one variable. */
static uintptr_t name_variable(struct untracked *u, const struct chunk *c, uintptr_t at) {
  char symbol[NAME_BYTES];
  uintptr_t begin = 0;
  for (uint32_t i = 0; i < u->n_named; i++)
    if (u->named[i].begin <= at && at < u->named[i].end)
      return u->named[i].end;
  const struct object_file model = {.symbol = u->code->cc.symbol, .fd = u->code->cc.fd};
  const size_t bytes = model.symbol == NULL ? 0
                                            : object_variable_at(model, (const void *)at,
                                                                 &begin, symbol, sizeof symbol);
  if (bytes > 0)
    list_name(u, symbol);
  u->named[u->n_named] = bytes > 0 ? (struct region){begin, begin + bytes}
                                   : (struct region){at, (uintptr_t)c->at + c->bytes};
  return u->named[u->n_named++].end;
}

static void name_changes(struct untracked *u) {
  for (const struct chunk *c = u->chunks.at; c < u->chunks.at + u->chunks.n; c++) {
    const uintptr_t begin = (uintptr_t)c->at;
    if (memcmp(c->at, c->initial, c->bytes) == 0)
      continue;
    if (c->at == (const uint8_t *)u->imports.own_errno) {
      list_words(u, "errno, which each step can set back to 0", "");
      continue;
    }
    for (size_t i = 0; i < c->bytes && u->n_named < MAX_NAMED;)
      i = c->at[i] == c->initial[i] ? i + 1 : name_variable(u, c, begin + i) - begin;
  }
}

static bool chunks_differ(const struct untracked *u) {
  for (const struct chunk *c = u->chunks.at; c < u->chunks.at + u->chunks.n; c++)
    if (memcmp(c->at, c->initial, c->bytes) != 0)
      return true;
  return false;
}

static bool thread_chunks_differ(const struct untracked *u) {
  for (uint32_t i = 0; i < u->thread_chunks.n; i++) {
    const struct thread_chunk *c = &u->thread_chunks.at[i];
    if (memcmp(object_thread_block(c->module) + c->offset, c->initial, c->bytes) != 0)
      return true;
  }
  return false;
}

/* Several threads may call a model in C. The first that sees a change describes it. */
void untracked_after_call(struct untracked *u, uint32_t fragment, int64_t blocks_before) {
  if (u->is_at_mark)
    u->is_at_mark = false;
  if (u->has_witness)
    return;
  if (u->memory.is_large)
    clock_spend(u->memory.bytes / BYTES_PER_NANOSECOND);
  const bool has_new_blocks = object_heap_blocks() > blocks_before;
  const bool is_thread_local = thread_chunks_differ(u);
  if (!(has_new_blocks || is_thread_local || chunks_differ(u)) ||
      atomic_exchange(&u->has_witness, true))
    return;
  u->has_new_blocks = has_new_blocks;
  name_changes(u);
  if (u->has_new_blocks)
    list_words(u, "the heap", "");
  if (is_thread_local)
    list_words(u, "a thread-local variable", "");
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
  for (size_t i = 0; value >= CHUNK_BYTES && i < COUNT_OF(known); i++)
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

/* ---- restoring ---- */

/* Unchanged chunks are not written: they may be untouched pages, or code of libtcc. */
static void restore(struct untracked *u) {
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
  if ((u->journal != NULL && journal_intercept(u->journal, what)) || what == TS_MEMORY_END)
    return;
  if (what == TS_MEMORY_RETRACE)
    what = TS_MEMORY_MARK;
  if (u->is_at_mark && (what == TS_MEMORY_MARK || what == TS_MEMORY_REWIND))
    return;
  if (memory->is_large)
    clock_spend(u->memory.bytes / BYTES_PER_NANOSECOND);
  if (what == TS_MEMORY_BEGIN || what == TS_MEMORY_RESET) {
    forget_mark(u);
    if (u->imports.environment != NULL && chunks_differ(u)) /* other loads share it */
      memory->has_changed = true;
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

static struct untracked *open_copy(struct untracked of) {
  struct untracked *u = ARENA_NEW(of.arena, struct untracked);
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
                                      .arena = model->arena,
                                      .code = code,
                                      .imports = *imports,
                                      .list_regions = regions,
                                      .journal = journal,
                                      .budget = budget});
}

struct untracked *untracked_open_statics(struct arena *arena, const struct users_code *code) {
  return open_copy(
      (struct untracked){.arena = arena, .code = code, .budget = arena_budget(arena)});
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
