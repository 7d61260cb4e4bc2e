/* lower.c - runs the passes that lower a Promela syntax tree to the IR, and checks the model's
 * limits. See lower.h. */
#include "lang/promela/lower/lower.h"

#include "ir/embedded.h"

#include "lang/lang.h"

#include <assert.h>
#include <string.h>

struct promela_lower *lower_of(struct ir_model *model) {
  return (struct promela_lower *)model;
}

/* Whether it is a process of the system, rather than a never claim or trace. */
static bool is_system(const struct promela_proctype *p) {
  return p->kind < PROMELA_NEVER;
}

/* ---- processes ---- */

static void make_frames(struct promela_lower *l) {
  uint32_t n = l->model->proctypes.n;
  l->frame = ARENA_ARRAY(l->arena, n, struct lower_frame);
  l->ir.process = ARENA_ARRAY(l->arena, n, struct ir_process *);
  for (uint32_t i = 0; i < n; i++) {
    struct promela_proctype *p = l->model->proctypes.at[i];
    struct lower_frame *frame = &l->frame[i];
    assert(p->index == i); /* run and remote references find the frame by it */
    frame->proctype = p;
    frame->flow =
        (struct flow){.arena = l->model->tree,
                      .diag = l->diag,
                      .model = l->model,
                      .proctype = p,
                      .fills_arrays_early = (l->ir.legacy.unrevised & IR_REVISION_2) != 0};
    if (!is_system(p))
      continue;
    frame->process = ARENA_NEW(l->arena, struct ir_process);
    frame->process->name = p->name;
    frame->process->span = p->span;
    frame->process->fairness = p->fairness;
    frame->process->n_option_marks = p->n_option_marks;
    frame->process->is_deterministic =
        lower_record_revision(l, IR_REVISION_1, p->deterministic);
    frame->process->index = l->ir.n_processes;
    l->ir.process[l->ir.n_processes++] = frame->process;
  }
}

/* The automata are built before the variables, because a loop over a channel adds a counter. */
static bool make_processes(struct promela_lower *l, const struct language_options *o) {
  uint32_t errors = diag_errors(l->diag);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      (void)flow_make(&l->frame[i].flow);
  if (diag_errors(l->diag) > errors)
    return false;
  lower_globals(l);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      lower_locals(l, &l->frame[i]);
  if (l->ir.embedded != NULL)
    lower_embedded(l);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL && !o->ignores_xr_xs)
      lower_exclusive(l, &l->frame[i]);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      lower_process(l, &l->frame[i]);
  return diag_errors(l->diag) == errors;
}

/* Lists the template (ir_process) of each process in the initial state, in the order of their
 * pids. */
static void make_active(struct promela_lower *l) {
  struct ir_model *ir = &l->ir;
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      ir->n_active += l->model->proctypes.at[i]->n_active;
  ir->active = ARENA_ARRAY(l->arena, ir->n_active, struct ir_process *);
  uint32_t n = 0;
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    for (uint32_t j = 0; l->frame[i].process != NULL && j < l->model->proctypes.at[i]->n_active;
         j++)
      ir->active[n++] = l->frame[i].process;
}

static void check_active(struct promela_lower *l) {
  const struct source *source = l->model->source;
  struct span end = {source, source->length, source->length};
  if (l->ir.n_active == 0) {
    diag_error(l->diag, end, "the model has no process that could run");
    diag_hint(l->diag, "add 'init { run …() }', or write 'active proctype'");
  } else if (l->ir.n_active > IR_MAX_LIVE) {
    diag_error(l->diag, end, "the model starts with %u processes; there may be %u",
               l->ir.n_active, IR_MAX_LIVE);
  }
}

/* Checks the number of proctypes, including init. */
static void check_templates(struct promela_lower *l) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    if (l->frame[i].process != NULL)
      n++;
    if (l->frame[i].process != NULL && n == IR_MAX_TEMPLATES + 1)
      diag_error(l->diag, l->model->proctypes.at[i]->span,
                 "there are more than %u proctypes (init counts as one)", IR_MAX_TEMPLATES);
  }
}

/* Checks the number of channels in the initial state: a channel's number must fit in a byte. */
static bool check_channels(struct promela_lower *l) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < l->channels.n; i++) {
    const struct ir_process *owner = l->channels.at[i]->owner;
    if (owner == NULL)
      n++;
    for (uint32_t k = 0; owner != NULL && k < l->ir.n_active; k++)
      if (l->ir.active[k] == owner)
        n++;
  }
  if (n > IR_MAX_CHANNELS)
    diag_error(l->diag, (struct span){l->model->source, 0, 0},
               "the model begins with %u channels; there may be %u", n, IR_MAX_CHANNELS);
  return n <= IR_MAX_CHANNELS;
}

/* ---- unchecked properties ---- */

/* Allocates the list of unchecked properties, and enters each D_proctype whose determinism is
 * not checked. A formula can need two entries: for its claim, and for the variant NAME+spin
 * (claim_selection.c). One more is for accept labels, and one for the initial state
 * (c_order.c). */
static void lower_unchecked(struct promela_lower *l) {
  const struct promela_model *model = l->model;
  l->ir.unchecked = ARENA_ARRAY(l->arena, 2 * model->formulas.n + model->proctypes.n + 2,
                                struct ts_unchecked);
  for (uint32_t i = 0; i < model->proctypes.n; i++) {
    const struct promela_proctype *p = model->proctypes.at[i];
    if (is_system(p) && p->deterministic && !l->frame[i].process->is_deterministic)
      l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
          .kind = TS_UNCHECKED_DETERMINISM,
          .text = arena_printf(l->arena, "that D_proctype %s is deterministic", p->name)};
  }
}

/* ---- the model ---- */

/* Whether some search with these options may run a formula, never claim or progress claim. This
 * matters for _nr_pr, in which Spin counts a claim. o->claim has the names given to --claim,
 * where "none" selects no claim, and "acceptance" the search for cycles through accept
 * labels. */
static bool has_claim(const struct promela_model *model, const struct language_options *o) {
  bool asked = o->n_formulas > 0 || lower_checks_progress(model, o);
  bool declared = model->formulas.n > 0;
  for (uint32_t i = 0; i < o->n_claims; i++)
    asked |= strcmp(o->claim[i], "none") != 0 &&
             (!o->acceptance || strcmp(o->claim[i], "acceptance") != 0);
  for (uint32_t i = 0; i < model->proctypes.n; i++)
    declared |= model->proctypes.at[i]->kind == PROMELA_NEVER;
  return asked || (declared && o->n_claims == 0);
}

void lower_features(struct promela_lower *l) {
  ir_note_misfit(&l->ir, l->model->misfit);
  l->ir.revised |= l->model->revised;
  l->ir.uses_priority = l->model->uses_priority;
  l->ir.uses_last = l->model->uses_last;
  l->ir.priority_use = l->model->priority_use;
  l->ir.last_use = l->model->last_use;
  l->ir.status_use = l->model->status_use;
}

static void init_model(struct promela_lower *l, const struct language_options *o) {
  struct ir_model *ir = &l->ir;
  ir->arena = l->arena;
  ir->name = l->model->source->name;
  ir->language = "promela";
  ir->source = l->model->source;
  ir->is_tolerant = o->is_tolerant;
  ir->deadlock_is_error = true;
  ir->has_instances = true;
  ir->has_accept_label = lower_is_labelled(l->model, IR_ACCEPTING);
  ir->lossy = o->sends_may_lose;
  ir->end_needs_empty = o->end_needs_empty;
  lower_features(l);
  for (uint32_t i = 0; i < l->model->asserted.n && !o->ignores_assertions; i++)
    if (!l->model->asserted.at[i].has_values)
      *ARENA_PUSH(l->arena, &ir->empty_ranges) = l->model->asserted.at[i].span;
  if (l->model->uses_c_code)
    ir->embedded = ARENA_NEW(l->arena, struct ir_embedded);
}

/* Lowers `initially` to the setup of ir/starts.h. */
static void lower_initially(struct promela_lower *l, const struct language_options *options) {
  struct promela_model *own = ARENA_NEW(l->arena, struct promela_model);
  if (l->model->uses_c_code) {
    diag_error(l->diag, l->model->initially->span,
               "a model with embedded C cannot have 'initially'");
    diag_hint(l->diag, "choose the values in the first step of a process instead");
    return;
  }
  *own = (struct promela_model){.arena = l->arena,
                                .tree = l->model->tree,
                                .source = l->model->source,
                                .as_spin = l->model->as_spin,
                                .no_remarks = true,
                                .mtypes = l->model->mtypes,
                                .globals = l->model->globals,
                                .proctypes = {&l->model->initially, 1, 1},
                                .max_capacity = l->model->max_capacity,
                                .has_long_channel = l->model->has_long_channel};
  const struct language_options plain = {.sends_may_lose = options->sends_may_lose,
                                         .ignores_assertions = options->ignores_assertions};
  l->ir.starts.setup = lower_model(l->diag, own, &plain);
}

struct ir_model *lower_model(struct diag *diag, struct promela_model *model,
                             const struct language_options *options) {
  uint32_t errors = diag_errors(diag);
  struct promela_lower *l = ARENA_NEW(model->arena, struct promela_lower);
  l->arena = model->arena;
  l->diag = diag;
  l->model = model;
  l->allows_c = options->allow_c;
  l->ir.legacy.unrevised = options->legacy.unrevised;
  l->ir.legacy.keeps_formula_numbers = options->legacy.keeps_formula_numbers;
  l->is_as_spin = options->as_spin;
  l->ignores_assertions = options->ignores_assertions;
  l->ir.forbids_overflow = options->forbids_overflow;
  l->lists_conditions = options->listing == LANGUAGE_CONDITIONS;
  l->has_claim = has_claim(model, options);
  init_model(l, options);
  l->ir.first_fairness = model->first_fairness;
  lower_symbols(l);
  make_frames(l);
  lower_note_links(l, options);
  lower_scan(l, options);
  if (l->has_failed)
    return NULL;
  make_active(l);
  check_active(l);
  check_templates(l);
  lower_unchecked(l);
  if (diag_errors(diag) > errors || !make_processes(l, options))
    return NULL;
  if (!check_channels(l))
    return NULL;
  l->ir.channel = l->channels.at;
  l->ir.n_channels = l->channels.n;
  lower_trace(l, options);
  lower_claims(l, options);
  if (model->initially != NULL)
    lower_initially(l, options);
  if (diag_errors(diag) > errors)
    return NULL;
  lower_check_c_order(l);
  if (!lower_is_setup(l))
    lower_hidden(l);
  lower_note_preemption(l);
  lower_resolve_c(l);
  if (diag_errors(diag) == errors)
    lower_check_pids(l);
  l->ir.revised |= model->revised;
  if (diag_errors(diag) > errors)
    return NULL;
  return &l->ir;
}
