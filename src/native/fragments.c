/* fragments.c - compiles and calls the fragments of embedded C (c_code and c_expr).
 *
 * Embedded C is a translation unit separate from the generated code. It can therefore include
 * system headers, its names cannot clash with ours, and its variables keep their addresses when
 * the model is compiled or laid out again. The price is an indirect call and some copying of
 * variables.
 *
 * Each call is guarded (base/guard.h), so a crash in it becomes a model error.
 */
#include "native/fragments.h"

#include "native/compile/reason.h"
#include "native/compile/users.h"
#include "native/imports.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/guard.h"
#include "base/system/object.h"
#include "ir/embedded.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

/* The loaded C code of a model. */
struct fragments {
  struct ts_fragments entry; /* must be first: call() casts it back */
  const struct ir_model *model;
  bool separates_c; /* as in struct legacy, when the code was compiled */
  struct budget *budget;
  struct users_code code;
  struct untracked *untracked; /* NULL if the code has no memory of its own */
  struct journal *journal;     /* NULL if it has no external state */
  const struct fragments_table *table;
  int *own_errno; /* as in struct imports */
  char *aborted;  /* message of the latest abort */
};

/* ---- calls ---- */

struct call_args {
  const struct fragments_table *table;
  uint8_t *row;
  uint32_t fragment, frame, self, live;
  int32_t *value;
  int *own_errno;
  int holds;
};

static void call_fragment(void *context) {
  struct call_args *c = context;
  if (c->own_errno != NULL)
    errno = *c->own_errno;
  c->holds = c->table->call[c->fragment](c->row, c->frame, c->self, c->live, c->value);
  if (c->own_errno != NULL)
    *c->own_errno = errno;
}

static uint32_t state_length(const struct fragments *p, uint32_t live) {
  const struct ir_slot *last = &p->model->slot[live > 0 ? live - 1 : 0];
  return last->offset + (live > 0 ? last->bytes : 0);
}

/* Only c_state and c_track have room for a pointer. */
static void find_addresses(const struct fragments *p, const uint8_t *row, uint32_t live) {
  struct ts_memory *memory = untracked_interface(p->untracked);
  if (!memory->has_addresses && p->model->embedded->c_states.n > 0)
    memory->has_addresses = untracked_has_address(p->untracked, row, state_length(p, live));
}

/* Implements ts_fragments.call. Returns 0, the number of a crash, TS_FRAGMENT_STOPPED, or
 * TS_FRAGMENT_REFUSED if the precondition is false. */
static uint32_t call(const struct ts_fragments *entry, uint32_t fragment, uint8_t *row,
                     uint32_t frame, uint32_t self, uint32_t live, int32_t *value) {
  const struct fragments *p = (const struct fragments *)(const void *)entry;
  struct call_args c = {.table = p->table,
                        .row = row,
                        .fragment = fragment,
                        .frame = frame,
                        .self = self,
                        .live = live,
                        .value = value,
                        .own_errno = p->own_errno};
  const int64_t blocks = object_heap_blocks();
  const enum guard_crash crash = guard_call(call_fragment, &c);
  if (p->untracked != NULL)
    untracked_after_call(p->untracked, fragment, blocks);
  if (p->untracked != NULL && untracked_interface(p->untracked)->seeks_addresses)
    find_addresses(p, row, live);
  if (crash == GUARD_ABORT)
    pan_names_take_error(p->table->pan, p->aborted);
  if (crash == GUARD_STOPPED)
    return TS_FRAGMENT_STOPPED;
  return crash != GUARD_OK ? (uint32_t)crash : c.holds ? 0 : TS_FRAGMENT_REFUSED;
}

/* The same for code with external state, once the initial processes have started. */
static uint32_t call_by_journal(const struct ts_fragments *entry, uint32_t fragment,
                                uint8_t *row, uint32_t frame, uint32_t self, uint32_t live,
                                int32_t *value) {
  const struct fragments *p = (const struct fragments *)(const void *)entry;
  struct journal_call c = {
      .fragment = fragment, .self = self, .row = row, .length = state_length(p, live)};
  if (!journal_recall(p->journal, &c)) {
    c.status = call(entry, fragment, row, frame, self, live, &c.value);
    c.message = c.status == GUARD_ABORT ? p->aborted : NULL;
    journal_record(p->journal, &c);
  } else if (c.message != NULL) {
    snprintf(p->aborted, PAN_NAMES_TEXT, "%s", c.message);
  }
  *value = c.value;
  return c.status;
}

/* ---- opening ---- */

static void fragments_close(void *context) {
  struct fragments *p = context;
  guard_close();
  untracked_close(p->untracked);
  users_free(&p->code, p->budget);
}

/* The text may define a name of pan's headers, such as `link` or `time`, so after an error it
 * is compiled without them. If that fails too, the later of the two errors is the user's. */
static bool build(struct arena *arena, struct unit unit, enum native_compiler compiler,
                  struct fragments *p, struct reason *why) {
  uint32_t line, other_line;
  if (users_build(&p->code, &unit, compiler, p->budget, why))
    return true;
  users_sentence(arena, why, &line);
  if (line == 0)
    return false;
  const char *first = arena_text(arena, why->text.at, why->text.length);
  reason_free(why);
  reason_init(why, p->budget);
  unit.text += strlen(fragments_pan_headers);
  if (users_build(&p->code, &unit, compiler, p->budget, why))
    return true;
  users_sentence(arena, why, &other_line);
  if (other_line > 0 && other_line <= line) {
    why->text.length = 0;
    text_puts(&why->text, first);
  }
  return false;
}

static bool compile(const struct ir_model *model, const struct native_options *options,
                    struct fragments *p, struct reason *why) {
  const struct ir_embedded *c = model->embedded;
  struct text text;
  text_init(&text, p->budget, BUDGET_CODE);
  fragments_text(model, &text);
  bool done = false;
  if (text.failed) {
    reason_limit(why, "the memory budget has no room for the text");
  } else if (c->arguments.n > UNIT_MAX_ARGUMENTS) {
    text_printf(&why->text, "-I and --link may be given %u times in all", UNIT_MAX_ARGUMENTS);
  } else if (c->needs_cc && options->compiler == NATIVE_TCC) {
    text_puts(&why->text, "--link needs the system's compiler: leave out --compiler tcc");
  } else {
    const char *directory = users_folder(model->arena, model->name);
    const struct unit unit = {.text = text.at,
                              .symbol = "cairn_pieces",
                              .abi = FRAGMENTS_VERSION,
                              .is_user_code = true,
                              .folder = {directory},
                              .argument = c->arguments.at,
                              .n_arguments = c->arguments.n};
    const bool takes_cc = c->needs_cc && options->compiler == NATIVE_AUTO;
    done = build(model->arena, unit, takes_cc ? NATIVE_CC : options->compiler, p, why);
  }
  text_free(&text);
  return done;
}

/* Replaces the compiled code if the text compiles as well with this hidden global as a variable
 * of C. False if a limit prevents the answer. */
static bool join_hidden(const struct ir_model *model, const struct native_options *options,
                        struct fragments *p, struct ir_c_hidden *hidden, struct reason *why) {
  struct fragments trial = {.budget = p->budget, .code.cc = LOAD_NONE};
  hidden->is_apart = false;
  if (compile(model, options, &trial, why)) {
    users_free(&p->code, p->budget);
    p->code = trial.code;
    return true;
  }
  users_free(&trial.code, p->budget);
  hidden->is_apart = true;
  if (why->is_limit)
    return false;
  why->text.length = 0;
  return true;
}

/* Compiles the text so that it sees every hidden global that the compiler allows. Usually that
 * is all of them. Otherwise the doubtful ones are left out, and then tried one by one. */
static bool compile_with_hidden(const struct ir_model *model,
                                const struct native_options *options, struct fragments *p,
                                struct reason *why) {
  struct ir_c_hidden *const first = model->embedded->hidden.at;
  const uint32_t n = model->embedded->hidden.n;
  uint32_t n_doubtful = 0;
  if (!p->separates_c && compile(model, options, p, why))
    return true;
  for (uint32_t i = 0; i < n; i++) {
    first[i].is_apart |= first[i].is_doubtful;
    if (first[i].is_doubtful)
      n_doubtful++;
  }
  if (!p->separates_c && (n_doubtful == 0 || why->is_limit))
    return false;
  why->text.length = 0;
  bool done = compile(model, options, p, why);
  for (uint32_t i = 0; i < n && done && n_doubtful > 1 && !p->separates_c; i++)
    done = !first[i].is_doubtful || join_hidden(model, options, p, &first[i], why);
  return done;
}

static void fail(struct ir_model *model, const struct reason *why,
                 struct native_failure *failure) {
  uint32_t line;
  const char *sentence =
      pan_names_explain(model->arena, users_sentence(model->arena, why, &line));
  failure->is_limit = why->is_limit;
  failure->why =
      line > 0 ? arena_printf(model->arena, "%s:%u: the embedded C cannot be compiled: %s",
                              model->name, line, sentence)
               : arena_printf(model->arena, "the embedded C cannot be compiled: %s", sentence);
}

#define PIECES_MAX_BYTES 65536u

struct init_args {
  struct ir_model *model;
  const struct fragments_table *table;
  const char *why;
  int *own_errno;
};

/* Sizes the byte array of C state k, and fetches its initial value. */
static void read_initial_bytes(struct init_args *b, uint32_t k) {
  struct ir_model *model = b->model;
  struct ir_variable *x = model->embedded->c_states.at[k].variable;
  const uint32_t n = b->table->size[k];
  uint8_t *bytes = ARENA_ARRAY(model->arena, n + (size_t)1, uint8_t);
  int32_t *initial = ARENA_ARRAY(model->arena, n + (size_t)1, int32_t);
  uint32_t *extent = ARENA_ARRAY(model->arena, 1, uint32_t);
  b->table->initial(k, bytes);
  for (uint32_t i = 0; i < n; i++)
    initial[i] = bytes[i];
  extent[0] = n;
  x->length = n;
  x->initial = initial;
  x->extent = extent;
}

/* Takes over what the initial values of c_state have written to the model's globals. A variable
 * may have several views, and gets its own copy of the values at the first. */
static void read_globals(struct init_args *b) {
  const struct ir_embedded *c = b->model->embedded;
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    struct ir_variable *x = v->variable;
    if (v->declared == NULL)
      continue;
    if (v->first == 0)
      x->initial = memcpy(ARENA_ARRAY(b->model->arena, x->length, int32_t), v->declared,
                          x->length * sizeof *v->declared);
    if (b->model->legacy.separates_c)
      continue;
    assert(x->initial != v->declared);
    int32_t *value = (int32_t *)(uintptr_t)x->initial + v->first;
    b->table->elements(i, value);
    for (uint32_t k = 0; k < v->n; k++)
      value[k] = ir_truncate(value[k], x->type->bits, x->type->is_signed);
  }
}

static void run_initialisers(void *context) {
  struct init_args *b = context;
  errno = 0;
  b->table->begin();
  if (b->own_errno != NULL)
    *b->own_errno = errno;
  read_globals(b);
  for (uint32_t k = 0; k < b->model->embedded->c_states.n; k++) {
    if (b->table->size[k] > PIECES_MAX_BYTES) {
      b->why = "is too large";
      return;
    }
    read_initial_bytes(b, k);
  }
}

/* An opaque view covers its whole variable, whose length is known only now. */
static void size_opaque_views(struct ir_embedded *c) {
  for (uint32_t i = 0; i < c->views.n; i++)
    if (c->views.at[i]->is_opaque)
      c->views.at[i]->n = c->views.at[i]->variable->length;
}

/* Runs the initialisers under a guard. On failure, returns false and fills *failure. */
static bool initialise(struct ir_model *model, struct fragments *p,
                       struct native_failure *failure) {
  struct init_args b = {model, p->table, NULL, p->own_errno};
  const enum guard_crash crash = guard_call(run_initialisers, &b);
  if (crash != GUARD_OK)
    b.why = crash == GUARD_STOPPED ? "the search was stopped" : guard_message[crash];
  if (b.why == NULL) {
    size_opaque_views(model->embedded);
    return true;
  }
  failure->is_limit = crash == GUARD_STOPPED;
  failure->why =
      crash == GUARD_OK
          ? "what c_state or c_track keeps in the state is too large: 65536 bytes are allowed"
          : arena_printf(model->arena, "the initial values of c_state and c_track: %s", b.why);
  return false;
}

static void open_memory(struct fragments *p, struct imports imports) {
  const struct ir_embedded *c = p->model->embedded;
  if (!c->has_memory && !c->needs_cc && imports.external == NULL && !imports.has_libraries &&
      imports.own_errno == NULL && imports.environment == NULL && !imports.has_foreign_heap)
    return;
  if (imports.external != NULL)
    p->journal = journal_open(p->model->arena, imports.external);
  p->untracked =
      untracked_open(p->model, &p->code, &imports, p->table->regions, p->journal, p->budget);
  struct ts_memory *memory = untracked_interface(p->untracked);
  memory->external = imports.external;
  memory->has_addresses = imports.has_foreign_heap && c->c_states.n > 0;
  memory->has_libraries = imports.has_libraries;
  if (c->uses & IR_PUTRAIL)
    memory->requests = &p->table->pan->requests;
}

bool fragments_open(struct ir_model *model, const struct native_options *options,
                    struct budget *budget, struct native_failure *failure) {
  const struct fragments *earlier = model->embedded->loaded;
  if (earlier != NULL && earlier->separates_c == model->legacy.separates_c)
    return true;
  struct fragments *p = ARENA_NEW(model->arena, struct fragments);
  *p = (struct fragments){.entry.call = call,
                          .model = model,
                          .separates_c = model->legacy.separates_c,
                          .budget = budget,
                          .code.cc = LOAD_NONE};
  struct reason why;
  reason_init(&why, budget);
  guard_open();
  arena_at_close(model->arena, fragments_close, p);
  const bool done = compile_with_hidden(model, options, p, &why);
  if (!done)
    fail(model, &why, failure);
  reason_free(&why);
  if (!done)
    return false;
  p->table = users_symbol(&p->code);
  const struct imports imports = imports_examine(model, &p->code);
  p->own_errno = imports.own_errno;
  if (!initialise(model, p, failure))
    return false;
  open_memory(p, imports);
  p->aborted = arena_alloc(model->arena, PAN_NAMES_TEXT);
  pan_names_take_error(p->table->pan, p->aborted);
  model->embedded->loaded = p;
  return true;
}

void fragments_set_offsets(struct ir_model *model) {
  const struct ir_embedded *c = model->embedded;
  struct fragments *p = c->loaded;
  p->entry = (struct ts_fragments){.call = call};
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    p->table->offset[i] = v->variable->offset + v->first * ir_type_bytes(v->variable->type);
  }
  for (uint32_t k = 0; k < c->c_states.n; k++)
    p->table->offset[c->views.n + k] = c->c_states.at[k].variable->offset;
  if (c->claim_count != NULL)
    p->table->offset[c->views.n + c->c_states.n] = c->claim_count->offset;
  for (uint32_t i = 0; i < model->n_slots; i++) {
    const struct ir_slot *slot = &model->slot[i];
    p->table->slot[i][0] = slot->offset;
    p->table->slot[i][1] = slot->n_instances == 1 ? slot->instance[0].process->index + 1 : 0;
  }
}

/* A model may be laid out again, so the memory is first taken back to before any start. */
uint32_t fragments_start(const struct ir_model *model, const struct ts *ts) {
  struct fragments *p = model->embedded->loaded;
  uint8_t *row = (uint8_t *)ARENA_ARRAY(model->arena, ts_stride(ts->shape) / 8 + 1, uint64_t);
  assert(p->entry.first == NULL);
  if (p->untracked != NULL) {
    untracked_reload(p->untracked);
    *p->table->is_running = 0;
  }
  const uint32_t fault = ts_code(ts)->initial(ts, NATIVE_INITIAL_FAULT, row);
  if (p->untracked != NULL) {
    untracked_snapshot(p->untracked);
    find_addresses(p, row, model->n_active);
  }
  if (fault == TS_NONE && !clock_stop_requested())
    p->entry.first = row;
  if (p->journal != NULL && fault == TS_NONE)
    p->entry.call = call_by_journal;
  return fault;
}

const struct ts_range *fragments_unmatched(const struct ir_model *model, uint32_t *n) {
  const struct ir_embedded *c = model->embedded;
  struct ts_range *range =
      ARENA_ARRAY(model->arena, c->c_states.n + (size_t)1, struct ts_range);
  *n = 0;
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    const struct ir_variable *x = c->c_states.at[k].variable;
    if (c->c_states.at[k].is_unmatched && x->length > 0)
      range[(*n)++] = (struct ts_range){x->first_slot, x->length};
  }
  return *n > 0 ? range : NULL;
}

/* A counterexample is replayed before it is shown, so the latest uerror() call is its own. */
void fragments_name_faults(const struct ir_model *model, struct ts_shape *shape) {
  const struct fragments *p = model->embedded->loaded;
  struct ts_fault *fault = ARENA_ARRAY(model->arena, shape->n_faults + 1, struct ts_fault);
  for (uint32_t i = 0; i < shape->n_faults; i++) {
    fault[i] = shape->fault[i];
    if (fault[i].is_abort)
      fault[i].message = p->aborted;
  }
  shape->fault = fault;
}

const struct ts_fragments *fragments_entry(const struct ir_model *model) {
  return &((const struct fragments *)model->embedded->loaded)->entry;
}

struct ts_memory *fragments_memory(const struct ir_model *model) {
  const struct fragments *p = model->embedded->loaded;
  return p->untracked == NULL ? NULL : untracked_interface(p->untracked);
}
