/* untracked.c - snapshots of the memory of embedded C, to restore it and to detect changes.
 *
 * The memory is restored in place, because the initial state may hold pointers into it. It is
 * cut into chunks, and chunks of zeros need no copy. Small memory is compared with the snapshot
 * after every call. Larger memory is compared after the first calls of each fragment, then at
 * intervals that keep the cost per call constant, and at the end.
 *
 * The search does not restore this memory when it moves to another state, so after a change the
 * successors of a state may depend on the order of the search. To detect that, the results of
 * calls are then kept in a small cache, and compared.
 *
 * External state may rule that test out. Then only the set-up may change the memory: the first
 * call of each statement that a single process runs before its first choice or loop. Other
 * changes are detected by a hash.
 */
#include "native/untracked.h"

#include "native/imports.h"

#include "ir/embedded.h"

#include "base/clock.h"
#include "base/system/object.h"
#include "base/trial_files.h"

#include <assert.h>
#include <ctype.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

enum {
  CHUNK_BYTES = 4096,
  LARGE_BYTES = 256 << 10,
  BYTES_PER_NANOSECOND = 8,  /* the speed of a pass over the memory, for the work clock */
  BYTES_PER_CALL = 512,      /* compared on average */
  EAGER_BYTES = 16 << 20,    /* compared for each fragment before the intervals start */
  RECORDED_BYTES = 64 << 20, /* bounds the states that follow one TS_MEMORY_RECORD */
  RESULTS = 1 << 13,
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

struct result {
  uint64_t call, hash;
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
  } chunks, loaded;               /* the latest snapshot, and the first */
  struct region named[MAX_NAMED]; /* the changed variables whose names were looked up */
  uint32_t n_named;
  char names[MAX_NAMED * (NAME_BYTES + 4)]; /* the text of ts_memory.variables */
  struct result *results;                   /* [RESULTS], by the hash of the call; or NULL */
  int64_t recording;                        /* what is left of RECORDED_BYTES */
  pthread_t recorder;                       /* the only thread whose calls are recorded */
  uint32_t n_fragments;
  int64_t *credit;          /* by fragment: bytes that may be compared after its calls */
  uint64_t unchecked_calls; /* calls since the last comparison */
  bool *is_setup;           /* by fragment: its next call belongs to the set-up */
  uint64_t hash; /* covers the contents at the last comparison, while watches_setup() */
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
  if (u->list_regions != NULL)
    u->list_regions(note_region, u);
}

static void forget_results(struct untracked *u) {
  if (u->results != NULL)
    budget_free(u->budget, BUDGET_OTHER, u->results, RESULTS * sizeof *u->results);
  u->results = NULL;
}

static bool watches_setup(const struct untracked *u) {
  return u->imports.external != NULL && !u->memory.changes_after_setup &&
         !u->memory.is_on_trial;
}

/* True if the hash has changed. */
static bool renew_hash(struct untracked *u) {
  const uint64_t before = u->hash;
  u->hash = 0;
  for (uint32_t i = 0; i < u->chunks.n; i++)
    u->hash = XXH3_64bits_withSeed(u->chunks.at[i].at, u->chunks.at[i].bytes, u->hash);
  return u->hash != before;
}

/* The only edge that leaves the location, if exactly `n_entries` lead there; or NULL. */
static const struct ir_edge *only_edge(const struct ir_process *p, uint32_t location,
                                       uint32_t n_entries) {
  const struct ir_edge *found = NULL;
  uint32_t n_in = 0, n_out = 0;
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(p, i);
    n_in += e->to == location && !(e->flags & IR_ENDS);
    n_out += e->from == location;
    found = e->from == location ? e : found;
  }
  return n_in == n_entries && n_out == 1 && !(found->flags & IR_ENDS) ? found : NULL;
}

/* Marks the set-up of a process, and that of the processes which it starts meanwhile. */
static void mark_setup(struct untracked *u, const struct ir_process *p) {
  for (const struct ir_edge *e = only_edge(p, p->initial, 0); e != NULL;
       e = only_edge(p, e->to, 1))
    for (uint32_t i = 0; i < e->n_effects; i++) {
      const struct ir_effect *f = &e->effect[i];
      if (f->kind == IR_C_CODE)
        u->is_setup[f->fragment->number] = true;
      else if (f->kind == IR_RUN && f->process->max_instances == 1)
        mark_setup(u, f->process);
    }
}

/* Cuts the regions into chunks and saves their current contents as the initial ones. */
void untracked_snapshot(struct untracked *u) {
  struct arena *arena = u->arena;
  assert(!u->has_mark);
  find_regions(u);
  u->memory.has_changed = u->memory.changes_after_setup = false;
  u->memory.variables = NULL;
  u->n_named = 0;
  forget_results(u);
  u->memory.position = (struct ts_position){0};
  memset(&u->chunks, 0, sizeof u->chunks);
  u->memory.bytes = 0;
  u->unchecked_calls = 0;
  for (uint32_t i = 0; i < u->n_fragments; i++)
    u->credit[i] = EAGER_BYTES;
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
  if (!watches_setup(u))
    return;
  renew_hash(u);
  for (uint32_t i = 0; i < u->model->n_active; i++)
    if (ir_is_single(u->model, u->model->active[i]))
      mark_setup(u, u->model->active[i]);
}

/* ---- detecting changes ---- */

/* Compilers add a number or the function's name to that of a static local, after or before a
 * dot. users.inc has variables that stand for the heap and for the generators. */
static void list_name(struct untracked *u, char *symbol) {
  char *dot = strrchr(symbol, '.');
  for (; dot != NULL && isdigit((unsigned char)dot[1]); dot = strrchr(symbol, '.'))
    *dot = '\0';
  const char *meaning = strcmp(symbol, "cairn_blocks") == 0      ? "the heap"
                        : strcmp(symbol, "cairn_generator") == 0 ? "the state of rand()"
                                                                 : NULL;
  const size_t n = u->memory.variables != NULL ? strlen(u->names) : 0;
  snprintf(u->names + n, sizeof u->names - n, meaning != NULL ? "%s%s" : "%s'%s'",
           n > 0 ? ", " : "",
           meaning != NULL ? meaning
           : dot != NULL   ? dot + 1
                           : symbol);
  u->memory.variables = u->names;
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
    for (size_t i = 0; i < c->bytes && u->n_named < MAX_NAMED;)
      i = c->at[i] == c->initial[i] ? i + 1 : name_variable(u, c, begin + i) - begin;
  }
}

/* Sets has_changed, for good, if a call has left the memory different from the snapshot. */
static void compare(struct untracked *u) {
  for (uint32_t i = 0; u->unchecked_calls > 0 && i < u->chunks.n && !u->memory.has_changed;
       i++) {
    const struct chunk *c = &u->chunks.at[i];
    if (memcmp(c->at, c->initial, c->bytes) != 0) {
      u->memory.has_changed = true;
      name_changes(u);
    }
  }
  if (u->unchecked_calls > 0 && u->memory.has_changed && watches_setup(u))
    u->memory.changes_after_setup = renew_hash(u);
  u->unchecked_calls = 0;
}

/* Compares the memory if the fragment has credit left. A change is attributed to the fragment
 * only if no other call happened since the last comparison. */
void untracked_after_call(struct untracked *u, uint32_t fragment) {
  u->is_at_mark = false;
  if (u->memory.has_changed && !watches_setup(u))
    return;
  if (u->is_setup[fragment])
    renew_hash(u);
  u->is_setup[fragment] = false;
  const bool is_only_suspect = u->unchecked_calls++ == 0 && !u->memory.has_changed;
  u->credit[fragment] += BYTES_PER_CALL;
  if (u->credit[fragment] < 0)
    return;
  u->credit[fragment] -= (int64_t)u->memory.bytes;
  compare(u);
  if (u->memory.has_changed && is_only_suspect && u->model != NULL)
    u->memory.position = ir_position(u->model->embedded->fragments.at[fragment]->span);
}

/* ---- comparing results ---- */

bool untracked_wants_result(struct untracked *u, size_t length) {
  if (!pthread_equal(u->recorder, pthread_self()) || u->recording <= 0)
    return false;
  u->recording -= (int64_t)length + BYTES_PER_CALL;
  return true;
}

/* Without memory for the cache, only the errors on walks show a dependence. A search does not
 * keep ts_memory.history, so its calls of fragments are compared only with those of walks. */
void untracked_record(struct untracked *u, uint64_t call, uint64_t result) {
  if (u->results == NULL && u->memory.has_changed)
    u->results = budget_alloc(u->budget, BUDGET_OTHER, RESULTS * sizeof *u->results);
  if (u->results == NULL || trial_files_have_failed())
    return;
  struct result *r = &u->results[call % RESULTS];
  u->memory.decides_steps |=
      r->call == call && r->hash != result && (u->model == NULL || u->memory.is_on_trial);
  *r = (struct result){call, result};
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
size_t untracked_find_address(const struct untracked *u, const uint8_t *bytes, size_t n) {
  for (uintptr_t i = 0, value; i + sizeof value <= n; i++) {
    memcpy(&value, bytes + i, sizeof value);
    if (may_be_address(u, value))
      return i;
  }
  return n;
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
  if (u->memory.has_changed && watches_setup(u))
    renew_hash(u);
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
  if (what == TS_MEMORY_RECORD)
    u->recording = RECORDED_BYTES;
  if (what == TS_MEMORY_NAME)
    name_changes(u);
  if (what == TS_MEMORY_RECORD || what == TS_MEMORY_NAME)
    return;
  const bool is_intercepted =
      u->journal != NULL && !memory->is_on_trial && journal_intercept(u->journal, what);
  if (what == TS_MEMORY_END || (is_intercepted && what != TS_MEMORY_COMPARE))
    return;
  if (what == TS_MEMORY_RETRACE)
    what = TS_MEMORY_MARK;
  if (u->is_at_mark && (what == TS_MEMORY_MARK || what == TS_MEMORY_REWIND))
    return;
  if (memory->is_large && what != TS_MEMORY_COMPARE)
    clock_spend(u->memory.bytes / BYTES_PER_NANOSECOND);
  if (u->imports.environment != NULL && (what == TS_MEMORY_BEGIN || what == TS_MEMORY_RESET))
    u->unchecked_calls++; /* other loads share it */
  if (u->model == NULL)
    u->unchecked_calls++;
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

static struct untracked *open_copy(struct untracked of) {
  struct untracked *u = ARENA_NEW(of.arena, struct untracked);
  *u = of;
  u->memory.request = request;
  u->recorder = pthread_self();
  u->credit = ARENA_ARRAY(u->arena, u->n_fragments + (size_t)1, int64_t);
  u->is_setup = ARENA_ARRAY(u->arena, u->n_fragments + (size_t)1, bool);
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
                                      .budget = budget,
                                      .n_fragments = model->embedded->fragments.n});
}

struct untracked *untracked_open_statics(struct arena *arena, const struct users_code *code) {
  return open_copy((struct untracked){
      .arena = arena, .code = code, .budget = arena_budget(arena), .n_fragments = 1});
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
  forget_results(u);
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
