/* native.c - turns the IR into a ts: layout, actions, analyses, C text and machine code.
 *
 * The passes over the model allocate in its arena and run first. Resources that must be
 * released explicitly are acquired only afterwards. With assertions, the model is checked after
 * each pass (ir/model/invariants.h).
 */
#include "native/native.h"

#include "native/compile/build.h"
#include "native/compile/reason.h"
#include "native/fragments.h"
#include "native/interpret/interpret.h"

#include "base/clock.h"
#include "ir/backward/predecessors.h"
#include "ir/model/invariants.h"
#include "ir/opt/opt.h"
#include "ir/symmetry/symmetry.h"
#include "ts/memory.h"
#include "ts/symmetry.h"
#include "ts/unmatched.h"

#include <assert.h>
#include <string.h>

/* `emit` is the time in seconds that printing the C text took. */
struct native {
  struct interpreted interpreted; /* must be first: ts.self points to both */
  struct undo *undo;
  const char *no_predecessors; /* why predecessors cannot be computed, or NULL */
  struct budget *budget;
  struct ts ts;
  struct ts *outer; /* the decorator around `ts` (ts/unmatched.h), or NULL */
  struct build *build;
  double emit;
};

/* Copies a reason into the arena and frees it. An empty reason means that memory ran out. */
static struct native_failure keep_reason(struct arena *arena, struct reason *reason) {
  struct native_failure kept = {"the memory budget is exhausted", true};
  if (reason->text.length > 0 && !reason->text.failed) {
    kept.why = arena_text(arena, reason->text.at, reason->text.length);
    kept.is_limit = reason->is_limit;
  }
  reason_free(reason);
  return kept;
}

/* ---- predecessors ---- */

/* The undo_ functions (ir/backward) compute predecessors, partly by interpreting the IR and
 * partly with compiled code. */
static struct undo *undo_of(const struct ts *ts) {
  return ((const struct native *)ts->self)->undo;
}

static int32_t predecessors(const struct ts *ts, const uint8_t *state, uint32_t length,
                            struct ts_event *cursor, struct ts_batch *out) {
  return undo_predecessors(undo_of(ts), ts, state, length, cursor, out);
}

/* The compiled code also reads unused process slots, so a short state is padded with zeros. */
static uint32_t n_compiled(const struct ts *ts, const uint8_t *state, uint32_t length) {
  uint64_t row[TS_MAX_BYTES / 8];
  const struct ts_code *code = ts_code(ts);
  if (code->n_compiled == NULL)
    return 0;
  if (length == ts->shape->max_bytes)
    return code->n_compiled(ts, state, length);
  ts_copy(ts->shape, (uint8_t *)row, state, length);
  return code->n_compiled(ts, (const uint8_t *)row, length);
}

/* Counts the predecessors through compiled and interpreted actions. TS_NONE if either gives
 * up. */
static uint32_t n_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const uint32_t compiled = n_compiled(ts, state, length);
  const uint32_t rest =
      compiled == TS_NONE ? TS_NONE : undo_count_interpreted(undo_of(ts), ts, state, length);
  return rest == TS_NONE ? TS_NONE : compiled + rest;
}

static int32_t all_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, struct ts_batch *out) {
  return undo_all_predecessors(undo_of(ts), ts, state, length, cursor, out);
}

static int32_t n_sources(const struct ts *ts, const uint8_t *state, uint32_t length,
                         int32_t all, uint64_t *states, uint64_t *events) {
  return undo_n_sources(undo_of(ts), ts, state, length, all != 0, states, events);
}

static uint32_t undo(const struct ts *ts, const uint8_t *state, uint32_t length,
                     struct ts_event event, uint8_t *row) {
  return undo_event(undo_of(ts), ts, state, length, event, row);
}

static const struct ts_code backward = {.predecessors = predecessors,
                                        .n_predecessors = n_predecessors,
                                        .all_predecessors = all_predecessors,
                                        .n_sources = n_sources,
                                        .undo = undo};

/* ---- opening and closing ---- */

struct start_row {
  const struct ts_shape *shape;
  const struct ir_starts *starts;
  uint8_t *row;
};

/* Slicing has left some slots without bits. */
static void write_cell(const struct start_row *r, uint32_t cell, int32_t value) {
  const struct ts_slot *slot = &r->shape->slot[ir_start_slot(&r->starts->cell[cell])];
  if (slot->bits > 0)
    ts_write(r->row + slot->offset, slot->bytes, (uint32_t)value);
}

static void write_cell_of_set(void *context, uint32_t cell, int32_t value) {
  const struct start_row *r = context;
  write_cell(r, r->starts->cell_of[cell], value);
}

/* NOLINTNEXTLINE(readability-non-const-parameter): it is written through `r` */
static void choose_start(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct ir_starts *s = &((const struct native *)ts->self)->interpreted.m->model->starts;
  struct start_row r = {ts->shape, s, row};
  for (uint32_t k = 0; k < s->n_cells; k++)
    write_cell(&r, k, ir_start_value(s, s->set != NULL ? 0 : which, k));
  if (s->set != NULL)
    starts_read(s->set, which, write_cell_of_set, &r);
}

static void describe_starts(const struct ir_model *m, struct ts_shape *shape) {
  const struct ir_starts *s = &m->starts;
  shape->starts = s->set;
  if (s->n > 0 && s->fault == NULL)
    shape->n_chosen = s->set != NULL ? s->set->digits : arena_printf(m->arena, "%u", s->n);
  if (s->set == NULL || ir_starts_reach_locals(m))
    return;
  uint32_t *slot = ARENA_ARRAY(m->arena, s->set->n_cells + 1, uint32_t);
  for (uint32_t k = 0; k < s->set->n_cells; k++) {
    slot[k] = ir_start_slot(&s->cell[s->cell_of[k]]);
    slot[k] = shape->slot[slot[k]].bits > 0 ? slot[k] : TS_NONE;
  }
  shape->start_slot = slot;
}

static void open_code(struct native *native, struct text *source,
                      const struct native_options *options, struct reason *why) {
  const struct ts_code interpreter =
      interpret_code(&native->interpreted, options->report_truncation);
  const struct build_parts parts = {
      &interpreter, native->interpreted.m->obstacle, native->undo == NULL ? NULL : &backward,
      native->interpreted.m->model->starts.n_cells > 0 ? choose_start : NULL};
  struct native_stats stats;
  if (native->undo != NULL)
    undo_index_interpreted(native->undo);
  native->build = build_open(&native->ts, source, options, &parts, native->budget, why);
  if (native->build != NULL && native->undo != NULL) {
    build_stats(native->build, &stats);
    if (stats.is_interpreted)
      undo_interpret_all(native->undo);
  }
}

static void add_fault(struct arena *arena, struct ts_shape *shape,
                      const struct ts_fault *fault) {
  struct ts_fault *all = ARENA_ARRAY(arena, shape->n_faults + (size_t)1, struct ts_fault);
  for (uint32_t i = 0; i < shape->n_faults; i++)
    all[i] = shape->fault[i];
  all[shape->n_faults++] = *fault;
  shape->fault = all;
}

/* Prints and compiles the code of a model that is laid out. NULL on failure. */
static struct native *open_shape(struct ir_model *model, const struct ts_stepper *stepper,
                                 struct ts_shape *shape, struct native_options *options,
                                 struct budget *budget, struct reason *why) {
  struct native *native = budget_alloc(budget, BUDGET_CODE, sizeof *native);
  if (native == NULL)
    return NULL;
  native->budget = budget;
  native->undo = options->undo;
  native->interpreted.m = (const struct step_model *)stepper;
  native->interpreted.failed_start = options->failed_start;
  options->numbering = &native->interpreted.numbering;
  double begin = clock_now();
  struct text source;
  text_init(&source, budget, BUDGET_CODE);
  if (native_emit(model, native->interpreted.m->actions, shape, options, &source)) {
    native->emit = clock_now() - begin;
    native->ts.shape = shape;
    describe_starts(model, shape);
    if (model->starts.fault != NULL)
      add_fault(model->arena, shape, model->starts.fault);
    if (model->embedded != NULL)
      fragments_name_faults(model, shape);
    native->ts.fragments = model->embedded != NULL ? fragments_entry(model) : NULL;
    native->ts.memory = model->embedded != NULL ? fragments_memory(model) : NULL;
    native->ts.monitor = model->monitor != NULL ? model->monitor->code : NULL;
    native->ts.is_serial = model->embedded != NULL || model->monitor != NULL;
    native->ts.self = native;
    open_code(native, &source, options, why);
  }
  text_free(&source);
  if (native->build != NULL)
    return native;
  budget_free(budget, BUDGET_CODE, native, sizeof *native);
  return NULL;
}

/* Adds the decorator for UnMatched data, if there is any. False if the budget is exhausted. */
static bool wrap_unmatched(const struct ir_model *model, struct native *native) {
  uint32_t n = 0;
  const struct ts_range *range =
      model->embedded == NULL ? NULL : fragments_unmatched(model, &n);
  if (range != NULL)
    native->outer = unmatched_open(&native->ts, range, n, native->budget);
  return range == NULL || native->outer != NULL;
}

bool native_prepare(struct ir_model *model, const struct native_options *options,
                    struct budget *budget, struct native_failure *failure) {
  return model->embedded == NULL || fragments_open(model, options, budget, failure);
}

static const char *symmetry_obstacle(const struct native_options *options) {
  if (options->failed_start > 0)
    return "the initial values raise an error";
  return options->needs_all_cuts ? "--warn truncation needs the steps of every process" : NULL;
}

/* Applies the reductions of --reduce and returns the actions. The search for symmetry comes
 * last, since it must judge the statements that run.
 *
 * Merging comes first and must not depend on the others, because a counterexample is replayed
 * in a model that only merges. Slicing would lose warnings of --warn truncation, and the
 * code for predecessors supports neither slicing nor REDUCE_CALLS nor symmetry. */
static const struct ir_actions *reduce(struct ir_model *model, struct ts_shape *shape,
                                       const struct native_options *options, const char **why) {
  unsigned wanted = model->reductions;
  assert(ir_is_well_formed(model, shape, NULL, "the layout and the checks of xr and xs"));
  if (model->wants_backward)
    wanted &= ~(unsigned)(REDUCE_SLICE | REDUCE_CALLS | REDUCE_SYMMETRY);
  if (wanted & REDUCE_MERGE) {
    const struct ir_actions *unmerged = ir_actions(model, why);
    if (unmerged == NULL)
      return NULL;
    ir_merge(model, unmerged, shape);
    assert(ir_is_well_formed(model, shape, NULL, "merging"));
  }
  model->removes_ended = (wanted & REDUCE_CALLS) && ir_may_remove_ended(model, shape);
  const bool stays = (wanted & REDUCE_STAY) && ir_may_let_stay(model, shape);
  if ((wanted & REDUCE_SLICE) && !options->needs_all_cuts)
    ir_slice(model, shape);
  else if (model->claims.n > 0) /* for the lassos of a sliced search */
    ir_mark_inert(model, shape);
  assert(ir_is_well_formed(model, shape, NULL, "slicing"));
  if (wanted & REDUCE_DEAD) {
    ir_clear_dead(model, shape);
    assert(ir_is_well_formed(model, shape, NULL, "clearing dead variables"));
  }
  if (stays) {
    ir_let_stay(model);
    assert(ir_is_well_formed(model, shape, NULL, "postponing removals"));
  }
  const struct ir_actions *actions = ir_actions(model, why);
  assert(ir_is_well_formed(model, shape, actions, "listing the actions"));
  if (actions != NULL && (wanted & REDUCE_SYMMETRY)) {
    ir_find_symmetry(model, actions, shape, symmetry_obstacle(options));
    assert(ir_is_well_formed(model, shape, actions, "the search for symmetry"));
  }
  model->applied |= (model->n_merged > 0 ? REDUCE_MERGE : 0u) |
                    (model->n_cleared > 0 ? REDUCE_DEAD : 0u) |
                    (model->removes_ended ? REDUCE_CALLS : 0u);
  if ((wanted & REDUCE_JOIN) && native_may_join(model))
    model->applied |= REDUCE_JOIN;
  return actions;
}

/* Adds the assumptions of the reduction that --check tests, and those about removals. */
static void add_facts(struct ir_model *model, const struct ir_actions *actions,
                      struct ts_shape *shape) {
  const unsigned checked = model->checked & ~model->reductions;
  if (checked & (REDUCE_MERGE | REDUCE_DEAD | REDUCE_SLICE | REDUCE_CALLS)) {
    shape->facts = NULL; /* those of applied reductions do not hold in this model */
    ir_facts(model, shape);
  }
  if (checked & REDUCE_MERGE)
    ir_merge_facts(model, actions, shape);
  if (checked & REDUCE_DEAD)
    ir_dead_facts(model, shape);
  if (checked & REDUCE_SLICE)
    ir_slice_facts(model, shape);
  const bool at_once =
      model->removes_ended || ((checked & REDUCE_CALLS) && ir_may_remove_ended(model, shape));
  if (at_once || (model->applied & REDUCE_STAY) ||
      (shape->symmetry != NULL && shape->symmetry->removals != NULL))
    ir_removal_facts(model, actions, shape, at_once);
}

/* Takes as many of `options->reserve_slots` as fit into a state, if those apply. */
static struct ts_shape *lay_out(struct ir_model *model, const struct native_options *options,
                                const char **why) {
  struct ts_shape *shape = ir_layout(model, why);
  if (shape == NULL || model->embedded == NULL || model->n_slots == model->max_slots ||
      !ts_memory_is_unique(fragments_memory(model)))
    return shape;
  for (uint32_t n = options->reserve_slots, least = model->n_slots; n > least; n /= 2) {
    const char *ignored = NULL;
    model->wanted_slots = n;
    shape = ir_layout(model, &ignored);
    if (shape != NULL)
      return shape;
  }
  model->wanted_slots = options->process_slots;
  return ir_layout(model, why);
}

/* Runs all passes in order. Reductions of an earlier call are undone first. */
static struct native *open_model(struct ir_model *model, const struct native_options *options,
                                 struct budget *budget, struct native_failure *failure) {
  *failure = (struct native_failure){0};
  model->wanted_slots = options->process_slots;
  assert(ir_is_well_formed(model, NULL, NULL, "the front end"));
  ir_unreduce(model);
  assert(ir_is_well_formed(model, NULL, NULL, "undoing the reductions"));
  if (!native_prepare(model, options, budget, failure))
    return NULL;
  struct ts_shape *shape = lay_out(model, options, &failure->why);
  if (shape == NULL)
    return NULL;
  if (model->embedded != NULL)
    fragments_set_offsets(model);
  ir_add_exclusive_checks(model);
  const struct ir_actions *actions = reduce(model, shape, options, &failure->why);
  if (actions == NULL)
    return NULL;
  add_facts(model, actions, shape);
  ir_access(model, actions, shape);
  const struct ts_stepper *stepper = ir_stepper(model, actions, shape);
  ir_explain(model, actions, stepper, shape);
  if (model->wants_control)
    ir_control(model, actions, shape);
  if (model->removes_ended)
    ir_guard_removals(model, shape->control);
  assert(ir_is_well_formed(model, shape, actions, "the analyses"));
  const char *no_predecessors = NULL;
  struct native_options all = *options;
  all.undo =
      model->wants_backward ? undo_prepare(model, actions, shape, &no_predecessors) : NULL;
  struct reason reason;
  reason_init(&reason, budget);
  struct native *native = open_shape(model, stepper, shape, &all, budget, &reason);
  if (native != NULL && !wrap_unmatched(model, native)) {
    native_close(native);
    native = NULL;
  }
  if (native == NULL) {
    *failure = keep_reason(model->arena, &reason);
    return NULL;
  }
  reason_free(&reason);
  native->no_predecessors = no_predecessors;
  native->ts.stepper = stepper;
  return native;
}

/* The model error in the initial values of the initial processes, or TS_NONE. Sets *start to
 * the first initial state that has it. */
static uint32_t initial_fault(const struct ir_model *model, const struct ts *ts,
                              uint32_t *start) {
  if (model->embedded != NULL)
    return fragments_start(model, ts);
  if (model->starts.fault != NULL)
    return ts->shape->n_faults - 1;
  uint64_t row[TS_MAX_BYTES / 8];
  uint32_t fault = TS_NONE;
  bool may_fail = false;
  for (uint32_t i = 0; i < model->n_active && model->has_instances; i++)
    for (uint32_t k = 0; k < model->active[i]->n_starts; k++)
      may_fail |= model->forbids_overflow || ir_may_fail(model->active[i]->start[k].value);
  for (*start = 0; may_fail && *start < ts->shape->n_initial; ++*start) {
    choose_start(ts, *start, memset(row, 0, ts_stride(ts->shape)));
    fault = ts_code(ts)->initial(ts, NATIVE_INITIAL_FAULT, (uint8_t *)row);
    if (fault != TS_NONE)
      break;
  }
  return fault;
}

/* A model error in a state is reported through a property, so the model needs at least one. */
static void ensure_property(struct ir_model *model) {
  if (model->n_properties > 0)
    return;
  struct ir_expr *holds = ARENA_NEW(model->arena, struct ir_expr);
  *holds = (struct ir_expr){.kind = IR_CONST, .value = 1};
  model->property = ARENA_NEW(model->arena, struct ir_property);
  *model->property = (struct ir_property){
      .text = "initial values are defined", .is_assertion = true, .condition = holds};
  model->n_properties = model->property_capacity = 1;
}

struct kept_start {
  const uint32_t *cell_of;
  int32_t *value;
};

static void keep_cell(void *context, uint32_t cell, int32_t value) {
  const struct kept_start *kept = context;
  kept->value[kept->cell_of[cell]] = value;
}

/* Makes one start the only one. */
static void keep_start(struct ir_model *model, uint32_t which) {
  struct ir_starts *s = &model->starts;
  struct kept_start kept = {s->cell_of, ARENA_ARRAY(model->arena, s->n_cells + 1, int32_t)};
  for (uint32_t k = 0; k < s->n_cells; k++)
    kept.value[k] = ir_start_value(s, s->set != NULL ? 0 : which, k);
  if (s->set != NULL)
    starts_read(s->set, which, keep_cell, &kept);
  s->value = kept.value;
  s->set = NULL;
  s->n = MIN_OF(s->n, 1);
}

/* If the initial values raise a model error, the model is compiled again as a single state that
 * reports this error. */
struct native *native_open(struct ir_model *model, const struct native_options *options,
                           struct budget *budget, struct native_failure *failure) {
  struct native *native = open_model(model, options, budget, failure);
  uint32_t start = 0;
  const uint32_t fault = native == NULL ? TS_NONE : initial_fault(model, &native->ts, &start);
  if (fault == TS_NONE)
    return native;
  struct native_options failing = *options;
  failing.failed_start = fault + 1;
  native_close(native);
  ensure_property(model);
  keep_start(model, start);
  return open_model(model, &failing, budget, failure);
}

void native_retire(struct native *native) {
  build_cancel(native->build);
}

void native_expect_use(struct native *native, double seconds) {
  build_expect_use(native->build, seconds);
}

void native_close(struct native *native) {
  if (native == NULL)
    return;
  unmatched_close(native->outer);
  build_close(native->build);
  budget_free(native->budget, BUDGET_CODE, native, sizeof *native);
}

uint32_t native_more_slots(const struct ir_model *model) {
  return MIN_OF(2 * model->n_slots, model->max_slots);
}

struct ts *native_ts(struct native *native) {
  return native->outer != NULL ? native->outer : &native->ts;
}

const char *native_no_predecessors(const struct native *native) {
  return native->outer != NULL ? "some bytes of its states do not tell them apart"
                               : native->no_predecessors;
}

void native_stats(const struct native *native, struct native_stats *stats) {
  build_stats(native->build, stats);
  stats->emit = native->emit;
}
