/* validate.c - replays a trail in the loaded model, and tests that it ends in its
 * error. See open_trail.h. */
#include "cli/trail/open_trail.h"

#include "cli/common/expand.h"
#include "driver/nets/flaws.h"

#include "report/trail/cause.h"
#include "report/trail/cycle.h"
#include "ts/memory.h"
#include "ts/product/product.h"

/* Keeps the last edge and the last state. False if a step cannot be taken. */
static bool replay(struct open_trail *s) {
  struct search_walk walk;
  for (search_walk_open(&walk, s->ts, &s->file.error.trail, s->loaded->budget);
       search_walk_next(&walk);) {
    s->n_events = walk.n;
    if (walk.edge != NULL)
      s->edge = *walk.edge;
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) {
      ts_copy(s->ts->shape, s->state, walk.state, walk.length);
      s->length = walk.length;
    }
  }
  return search_walk_close(&walk);
}

static bool is_deadlock(struct open_trail *s) {
  struct expand expand;
  bool ok = expand_open(&expand, s->ts, s->loaded->budget) &&
            expand_state(&expand, s->state, s->length);
  bool none = expand.batch.n == 0;
  expand_close(&expand);
  return ok && none && !ts_is_valid_end(s->ts, s->state, s->length);
}

/* True if property `index` is violated in the last state, as an error of this kind. */
static bool property_fails(struct open_trail *s, enum search_error_kind kind, uint32_t index) {
  const struct ts *ts = s->ts;
  uint32_t fault = TS_NONE;
  return index < ts->shape->n_properties &&
         search_property_error(&ts->shape->property[index]) == kind &&
         ts_code(ts)->violated(ts, s->state, s->length, index, &fault) == index &&
         fault == TS_NONE;
}

/* The first fault raised by evaluating the properties in the last state, or TS_NONE. */
static uint32_t evaluation_fault(struct open_trail *s) {
  const struct ts *ts = s->ts;
  uint32_t i = 0;
  while (i < ts->shape->n_properties) {
    uint32_t fault = TS_NONE;
    i = ts_code(ts)->violated(ts, s->state, s->length, i, &fault);
    if (fault != TS_NONE)
      return fault;
    i++;
  }
  return TS_NONE;
}

/* True if the recorded error occurs at the end of the run. */
static bool error_holds(struct open_trail *s) {
  const struct search_error *error = &s->file.error;
  if (error->kind >= SEARCH_UNBOUNDED)
    return s->product == NULL && flaws_confirm(s->loaded, error, s->state);
  if (error->in_last_event)
    return s->edge.kind != TS_FINE && s->edge.fault == error->index &&
           search_fault_error(s->ts->shape, &s->edge) == error->kind;
  if (error->trail.n_cycle > 0)
    return error->index == TS_NONE &&
           (error->kind == SEARCH_ACCEPTANCE || error->kind == SEARCH_NONPROGRESS) &&
           search_trail_cycles(s->ts, &error->trail, s->loaded->budget);
  switch (error->kind) {
  case SEARCH_DEADLOCK:
  case SEARCH_INVALID_END:
    return error->index == TS_NONE && is_deadlock(s);
  case SEARCH_ASSERTION:
  case SEARCH_INVARIANT:
    return property_fails(s, error->kind, error->index);
  case SEARCH_CLAIM: /* older trails go one step further; see claim_end.h */
    return property_fails(s, error->kind, error->index) ||
           (s->product != NULL && error->index + 1 == s->ts->shape->n_properties &&
            ts_product_fails_next(s->ts, s->state, s->length));
  case SEARCH_MODEL_ERROR:
    return error->index != TS_NONE && evaluation_fault(s) == error->index;
  case SEARCH_NO_ERROR: /* without a purpose, it is from putrail() or a query about a net */
    return error->index == TS_NONE &&
           (s->file.purpose != NULL || ts_trail_requests(s->ts) || loaded_net(s->loaded));
  default:
    break;
  }
  return false;
}

/* True if the run satisfies the fairness that the file records. */
static bool fairness_holds(struct open_trail *s) {
  struct cycle cycle;
  if (s->file.fairness == SEARCH_UNFAIR || s->file.error.trail.n_cycle == 0)
    return true;
  if (!cycle_analyse(s->ts, &s->file.error.trail, s->loaded->budget, s->loaded->arena, false,
                     &cycle))
    arena_fail(s->loaded->arena); /* the run replays, so memory is short */
  return cycle.excluded_by == SEARCH_UNFAIR ||
         (cycle.excluded_by == SEARCH_STRONG && s->file.fairness == SEARCH_WEAK);
}

/* Faults are numbered with the model's first, then the claim's. Trails of 0.2.0 do not count
 * the model's last ones, marked `is_late`, which that release lacked. Converts such an index to
 * the current numbering. */
static void renumber_claim_fault(struct open_trail *s) {
  const struct ts_shape *shape = s->ts->shape;
  struct search_error *error = &s->file.error;
  uint32_t late = 0;
  if (!error->in_last_event || s->edge.kind == TS_FINE || s->edge.fault >= shape->n_faults ||
      s->edge.fault < s->loaded->ts->shape->n_faults)
    return;
  for (uint32_t i = 0; i < shape->n_faults; i++)
    if (shape->fault[i].is_late)
      late++;
  if (error->index + late == s->edge.fault)
    error->index = s->edge.fault;
}

/* A search with predecessors has further faults before the late ones and the claim's, so these
 * are recognised by their cause. */
static void adopt_shifted_fault(struct open_trail *s) {
  const struct ts_shape *model = s->loaded->ts->shape;
  struct search_error found = s->file.error;
  char text[CAUSE_TEXT];
  if (!found.in_last_event || s->edge.kind == TS_FINE || s->edge.fault >= found.index ||
      (s->edge.fault < model->n_faults && !model->fault[s->edge.fault].is_late))
    return;
  found.index = s->edge.fault;
  if (s->file.cause != NULL && cause_text(s->ts->shape, &found, text) &&
      cause_is_same(text, s->file.cause))
    s->file.error = found;
}

/* Earlier releases had fewer fragments of embedded C, and so other numbers for the faults. */
static void adopt_fault_beside_c(struct open_trail *s) {
  const struct ir_model *model = s->loaded->model;
  struct search_error found = s->file.error;
  char text[CAUSE_TEXT];
  if (model == NULL || model->embedded == NULL || s->is_edited)
    return;
  if (found.in_last_event && s->edge.kind != TS_FINE)
    found.index = s->edge.fault;
  else if (!found.in_last_event && found.kind == SEARCH_MODEL_ERROR)
    found.index = evaluation_fault(s);
  if (found.index != s->file.error.index && found.index < s->ts->shape->n_faults &&
      (s->file.cause == NULL ||
       (cause_text(s->ts->shape, &found, text) && cause_is_same(text, s->file.cause))))
    s->file.error = found;
}

/* If several atoms of a formula raise model errors in one state, older trails name the last
 * one, which short-circuit evaluation may skip. The product raises them in an action of its
 * own. */
static void adopt_atom_fault(struct open_trail *s) {
  struct search_error *error = &s->file.error;
  if (s->product != NULL && s->claim.guarded != 0 && error->in_last_event &&
      error->kind == SEARCH_MODEL_ERROR && s->edge.kind == TS_MODEL_ERROR &&
      s->edge.event.action >= s->loaded->ts->shape->n_actions)
    error->index = s->edge.fault;
}

bool open_trail_is_witness(const struct open_trail *s) {
  return s->product != NULL && s->claim.goal != NULL && s->file.error.kind == SEARCH_CLAIM &&
         !s->file.error.in_last_event;
}

/* In an unchanged model the number suffices, and a later version may word the error anew. */
static bool cause_holds(const struct open_trail *s) {
  char text[CAUSE_TEXT];
  return !s->is_edited || s->file.cause == NULL ||
         (cause_text(s->ts->shape, &s->file.error, text) && cause_is_same(text, s->file.cause));
}

const char *open_trail_validate(struct open_trail *s) {
  const struct search_trail *trail = &s->file.error.trail;
  const struct ts_shape *shape = s->ts->shape;
  struct arena *arena = s->loaded->arena;
  if (trail->initial >= shape->n_initial)
    return arena_printf(arena, "the model has no initial state %u", trail->initial);
  for (uint32_t i = 0; i < trail->n_events; i++)
    if (trail->event[i].action >= shape->n_actions)
      return arena_printf(arena, "step %u: the model has no action %u", i + 1,
                          trail->event[i].action);
  s->state = arena_alloc(arena, ts_stride(shape) + 8u);
  if (!replay(s))
    return arena_printf(arena, "step %u cannot be taken in this model", s->n_events + 1);
  renumber_claim_fault(s);
  adopt_shifted_fault(s);
  adopt_fault_beside_c(s);
  adopt_atom_fault(s);
  if (!error_holds(s))
    return open_trail_is_witness(s)
               ? "the run does not reach its goal"
               : "the run does not end in the error that the trail records";
  if (!cause_holds(s))
    return arena_printf(arena, "the run ends in another error than '%s'", s->file.cause);
  return fairness_holds(s) ? NULL
                           : "the cycle does not satisfy the fairness that the trail records";
}

/* The first number from `from` on that the recorded error may have now, or TS_NONE. Errors
 * without a cause can be told apart only by their numbers, unless they are the only one of
 * their kind. */
static uint32_t next_index(const struct open_trail *s, uint32_t from) {
  const struct ts_shape *shape = s->ts->shape;
  const struct search_error *error = &s->file.error;
  if (error->in_last_event || error->index == TS_NONE || s->n_events != error->trail.n_events)
    return TS_NONE;
  if (error->kind == SEARCH_MODEL_ERROR)
    return from < shape->n_faults ? from : TS_NONE;
  if (error->kind == SEARCH_INVARIANT && s->file.n_invariants > 1)
    return TS_NONE;
  while (from < shape->n_properties &&
         search_property_error(&shape->property[from]) != error->kind)
    from++;
  return from < shape->n_properties ? from : TS_NONE;
}

const char *open_trail_adopt(struct open_trail *s, const struct search_trail *run,
                             const struct ts_edge *last) {
  struct search_error *error = &s->file.error;
  const struct search_error recorded = *error;
  error->trail = *run;
  error->index = error->in_last_event && last->kind != TS_FINE ? last->fault : error->index;
  const char *why = open_trail_validate(s);
  for (uint32_t i = 0; why != NULL && (i = next_index(s, i)) != TS_NONE; i++) {
    error->index = i;
    why = error_holds(s) && cause_holds(s) ? NULL : why;
  }
  if (why != NULL)
    *error = recorded;
  else if (run->n_events != recorded.trail.n_events) /* they would be beside other steps */
    s->file.remarks.n = 0;
  return why;
}
