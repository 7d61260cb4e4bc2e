/* product.c - the next-state functions of the product of a system and a Büchi automaton.
 *
 * The system writes each successor directly into a row of the product, after the first
 * PRODUCT_BYTES. Usually just one edge of the automaton is enabled, and nothing is copied.
 * Otherwise each row is replicated once for each enabled edge. Rows are copied from last to
 * first, never to a lower index, so none is overwritten while it is still needed. If the batch
 * fills up between two copies of a row, the next call generates that row again.
 */
#include "ts/product/product.h"

#include "ts/movers.h"
#include "ts/product/claim_steps.h"
#include "ts/product/next_state.h"
#include "ts/product/premises.h"
#include "ts/product/shape.h"
#include "ts/quotient.h"

#include <string.h>

/* The note of a system's event that violates a property of steps, until its row is finished. */
enum { BREAKS_CLAIM = UINT16_MAX };

/* One call of successors(). */
struct expansion {
  const struct product *p;
  const struct ts_code *code; /* the system's code */
  const uint8_t *state;       /* a state of the product */
  uint32_t length;            /* the length of the system's state */
  struct ts_batch *out;
  uint32_t state_of_claim;
  const struct claim_edge
      *claim_edge; /* the edges of the claim's state, or the paths of its step */
  const struct product_paths *paths; /* for a claim with variables; otherwise NULL */
  const uint16_t *enabled; /* indices in `claim_edge` of the enabled ones, ascending */
  uint32_t n_edges;
};

/* The highest bit of the claim's slot, in its last byte. */
enum { STOPPED_BYTE = 3, STOPPED_BIT = 0x80 };

uint32_t ts_product_state(const uint8_t *state) {
  uint32_t at;
  memcpy(&at, state, sizeof at);
  return at & ~((uint32_t)STOPPED_BIT << 8 * STOPPED_BYTE);
}

bool ts_product_has_stopped(const uint8_t *state) {
  return (state[STOPPED_BYTE] & STOPPED_BIT) != 0;
}

void ts_product_undo_stop(uint8_t *state) {
  state[STOPPED_BYTE] &= (uint8_t)~STOPPED_BIT;
}

const uint8_t *ts_product_system(const uint8_t *state) {
  return state + PRODUCT_BYTES;
}

const struct ts *ts_product_model(const struct ts *ts) {
  return product_of(ts)->system;
}

bool ts_product_atom(const struct ts *ts, const uint8_t *state, uint32_t length, uint32_t i,
                     uint32_t *fault) {
  return ts_code(ts)->letter(ts, state, length, ts->shape->product_of->first_atom + i, 1,
                             fault) != 0;
}

static inline void put_claim(uint8_t *row, uint32_t state) {
  memset(row, 0, PRODUCT_BYTES);
  memcpy(row, &state, sizeof state);
}

static const struct claim_edge *edge_of(const struct product *p, uint32_t state, uint32_t k) {
  return &p->automaton->edge[p->automaton->first[state] + k];
}

/* ---- symmetry ---- */

static void rename_claim(uint8_t *row, uint32_t state) {
  const uint8_t stopped = row[STOPPED_BYTE] & STOPPED_BIT;
  put_claim(row, state);
  row[STOPPED_BYTE] |= stopped;
}

/* The mask of changed components moves up by one bit, because the claim is component 0. Bit 63
 * covers all later components, and so stays set. */
static inline uint64_t product_changes(uint64_t of_system, bool has_claim_moved) {
  return of_system << 1 | (of_system & UINT64_C(1) << 63) | has_claim_moved;
}

uint64_t ts_product_represent(const struct ts_group *group, const struct claim *claim,
                              const struct ts_origin *origin, uint8_t *state, uint32_t length,
                              uint8_t *who) {
  const uint32_t first = symmetry_first_state(group, claim), at = ts_product_state(state);
  uint32_t part = first + at;
  const uint64_t changed =
      symmetry_represent(group, origin, state + PRODUCT_BYTES, length - PRODUCT_BYTES,
                         first == TS_NONE ? NULL : &part, who);
  rename_claim(state, part - first);
  return product_changes(changed, part - first != at);
}

void ts_product_rename(const struct ts_shape *product, const uint8_t *state,
                       struct ts_batch *batch, uint32_t first, uint8_t *who) {
  const struct ts_group *group = product->renamings;
  struct ts_origin origin;
  symmetry_open_origin(&origin, group, ts_product_system(state), batch->n - first);
  for (uint32_t i = first; i < batch->n; i++) {
    struct ts_edge *edge = &batch->edge[i];
    uint8_t *own = who == NULL ? NULL : who + (size_t)i * group->n_members;
    if (own != NULL)
      symmetry_identity(group, own);
    if (edge->kind != TS_MODEL_ERROR && edge->event.action + 1 < product->n_actions)
      edge->changed |= ts_product_represent(group, product->product_of, &origin,
                                            batch->rows + i * batch->stride, edge->length, own);
  }
  if (batch->effort != NULL)
    batch->effort->iterations += (uint64_t)QUOTIENT_EFFORT * (batch->n - first);
}

void ts_product_arrange_claim(const struct ts_group *group, const struct claim *claim,
                              uint8_t *state, const uint8_t *who) {
  const uint32_t first = symmetry_first_state(group, claim);
  uint32_t part = first + ts_product_state(state);
  symmetry_arrange_parts(group, &part, first != TS_NONE, who);
  rename_claim(state, part - first);
}

/* ---- the automaton's edges ---- */

/* Writes the indices of the state's edges that the letter enables, and returns their number. */
static uint32_t enabled_edges(const struct product *p, uint32_t state, uint64_t letter,
                              uint16_t *edge) {
  const uint32_t n = p->automaton->first[state + 1] - p->automaton->first[state];
  uint32_t found = 0;
  for (uint32_t k = 0; k < n; k++)
    if (product_edge_enabled(edge_of(p, state, k), letter))
      edge[found++] = (uint16_t)k;
  return found;
}

/* Computes the paths of a claim with variables, on a copy of the system's state. */
static void find_paths(const struct product *p, const uint8_t *state, uint32_t length,
                       struct product_paths *paths) {
  uint8_t work[TS_MAX_BYTES];
  memcpy(work, ts_product_system(state), ts_stride(p->system->shape));
  product_paths(p->system, p->automaton, p->vars, ts_product_state(state), work,
                length - PRODUCT_BYTES, paths);
}

uint64_t product_marks(const struct ts *ts, const uint8_t *state, uint32_t length,
                       struct ts_event event) {
  const struct product *p = product_of(ts);
  /* Most events are the first choice of their action, and divisions are slow. */
  const uint32_t k = event.choice < p->max_edges ? event.choice : event.choice % p->max_edges;
  struct product_paths paths;
  if (p->vars == NULL)
    return edge_of(p, ts_product_state(state), k)->marks;
  find_paths(p, state, length, &paths);
  return k < paths.n ? paths.at[k].marks : 0;
}

/* ---- successors ---- */

/* Row i of the free part of the batch. */
static uint8_t *row_at(const struct expansion *s, uint32_t i) {
  return s->out->rows + (s->out->n + (size_t)i) * s->out->stride;
}

/* Turns free row i, which holds a successor of the system, into one of the product by edge k.
 */
static inline void finish_row(const struct expansion *s, uint32_t i, uint32_t k) {
  const struct product *p = s->p;
  const struct claim_edge *taken = &s->claim_edge[k];
  struct ts_edge *edge = &s->out->edge[s->out->n + i];
  uint8_t *row = row_at(s, i);
  uint32_t to = taken->to;
  if (edge->note == BREAKS_CLAIM) {
    to = p->broken;
    edge->note = 0;
  }
  put_claim(row, to);
  edge->event.choice = edge->event.choice * p->max_edges + k;
  edge->length += PRODUCT_BYTES;
  /* the claim moves first, so its assertion takes precedence */
  if (taken->fault > 0 && edge->kind != TS_MODEL_ERROR) {
    edge->kind = TS_ASSERTION;
    edge->fault = p->system->shape->n_faults + taken->fault - 1;
  }
  if (s->paths != NULL && taken->change != 0) {
    product_vars_put(p->vars, s->paths->value[k], row + PRODUCT_BYTES);
    edge->changed |= p->vars->changed;
  }
  edge->changed = product_changes(edge->changed, to != s->state_of_claim);
}

/* Makes product row `to` from system row `from` and edge k, where from <= to. */
static void put_row(const struct expansion *s, uint32_t from, uint32_t to, uint32_t k) {
  if (to != from) {
    memcpy(row_at(s, to) + PRODUCT_BYTES, row_at(s, from) + PRODUCT_BYTES,
           ts_stride(s->p->system->shape));
    s->out->edge[s->out->n + to] = s->out->edge[s->out->n + from];
  }
  finish_row(s, to, k);
}

/* The free part of the batch, as the system sees it. */
static inline struct ts_batch free_part(const struct expansion *s) {
  struct ts_batch inner = *s->out;
  inner.edge += inner.n;
  inner.rows = row_at(s, 0) + PRODUCT_BYTES;
  inner.n = 0;
  inner.keeps_names |= s->p->renames;
  return inner;
}

/* Tests a property of steps on the system's events, which are not renamed yet. If the claim
 * does not wait, the source state has violated it already. */
static void test_steps(const struct expansion *s, struct ts_batch *found) {
  const struct ts *system = s->p->system;
  const struct claim *claim = s->p->automaton;
  const bool waits = s->claim_edge[s->enabled[0]].to == claim->initial;
  for (uint32_t i = 0; waits && i < found->n; i++) {
    struct ts_edge *edge = &found->edge[i];
    uint32_t fault;
    if (edge->kind == TS_MODEL_ERROR ||
        s->code->allows(system, ts_product_system(s->state), found->rows + i * found->stride,
                        claim->first_atom, &fault))
      continue;
    if (fault == TS_NONE)
      edge->note = BREAKS_CLAIM;
    else
      *edge = (struct ts_edge){.event = edge->event, .kind = TS_MODEL_ERROR, .fault = fault};
  }
}

/* Lets the system write at most `max` successors to the free part of the batch, without adding
 * them to it. Returns what its successors() does. */
static int32_t system_successors(const struct expansion *s, struct ts_event *cursor,
                                 const uint64_t *skip, uint32_t max, uint32_t *found) {
  struct ts_batch inner = free_part(s);
  inner.capacity = max;
  const int32_t status = s->code->successors(s->p->system, ts_product_system(s->state),
                                             s->length, cursor, skip, &inner);
  if (s->p->automaton->is_of_steps && status != TS_STOPPED)
    test_steps(s, &inner);
  *found = inner.n;
  return status;
}

/* Pairs each of the system's `found` rows with each enabled edge, and adds them to the
 * batch. */
static void replicate(const struct expansion *s, uint32_t found) {
  struct ts_batch *out = s->out;
  if (s->n_edges == 1)
    for (uint32_t i = 0; i < found; i++)
      finish_row(s, i, s->enabled[0]);
  else
    for (uint32_t i = found; i-- > 0;)
      for (uint32_t j = s->n_edges; j-- > 0;)
        put_row(s, i, i * s->n_edges + j, s->enabled[j]);
  out->n += found * s->n_edges;
}

/* Pairs one row of the system with the enabled edges from index `from` on, until the batch is
 * full. Returns the index of the first edge that did not fit, or n_edges. */
static uint32_t replicate_partly(const struct expansion *s, uint32_t from) {
  struct ts_batch *out = s->out;
  const uint32_t left = out->capacity - out->n;
  const uint32_t to = s->n_edges - from < left ? s->n_edges : from + left;
  for (uint32_t j = to; j-- > from;)
    put_row(s, 0, j - from, s->enabled[j]);
  out->n += to - from;
  return to;
}

/* Writes the system's row for the stutter step, which is the unchanged state. */
static void put_stutter(const struct expansion *s) {
  struct ts_batch *out = s->out;
  memcpy(row_at(s, 0) + PRODUCT_BYTES, ts_product_system(s->state),
         ts_stride(s->p->system->shape));
  out->edge[out->n] = (struct ts_edge){.event = {s->p->stutter, 0}, .length = s->length};
}

/* The index of the first enabled edge whose number is at least k, or n_edges. */
static uint32_t enabled_from(const struct expansion *s, uint32_t k) {
  uint32_t j = 0;
  while (j < s->n_edges && s->enabled[j] < k)
    j++;
  return j;
}

/* Why the system may stay in its state. */
enum rest { MUST_MOVE, HAS_ENDED, MAY_STOP };

/* A skipped event counts as possible. The batch must have a free row. Returns TS_STOPPED if an
 * interruption was requested, and otherwise TS_DONE. */
static int32_t find_rest(const struct expansion *s, enum rest *rest) {
  const struct claim *claim = s->p->automaton;
  struct ts_event cursor = {0, 0};
  uint32_t found;
  bool may_stop = ts_product_has_stopped(s->state);
  int32_t status = may_stop ? TS_DONE : system_successors(s, &cursor, NULL, 1, &found);
  if (!may_stop && status == TS_DONE && found == 0) {
    *rest = claim->ignores_finite_runs ? MUST_MOVE : HAS_ENDED;
    return TS_DONE;
  }
  if (!may_stop && status != TS_STOPPED && claim->assumes_fairness)
    status = movers_test_stop(s->p->system, ts_product_system(s->state), s->length,
                              free_part(s), &may_stop);
  *rest = may_stop ? MAY_STOP : MUST_MOVE;
  return status == TS_STOPPED ? TS_STOPPED : TS_DONE;
}

static bool is_skipped(const uint64_t *skip, uint32_t action) {
  return skip != NULL && (skip[action / 64] >> action % 64 & 1) != 0;
}

/* Appends the stutter steps, if the system may rest. Returns what successors() does. */
static int32_t stutter_steps(const struct expansion *s, struct ts_event *cursor,
                             const uint64_t *skip) {
  const uint32_t action = s->p->stutter;
  enum rest rest;
  if (is_skipped(skip, action))
    return TS_DONE;
  if (s->out->n == s->out->capacity) {
    if (cursor->action != action)
      *cursor = (struct ts_event){action, 0};
    return TS_MORE;
  }
  /* The event that find_rest() tries is not taken, so it must not enter the trace. */
  struct ts_trace *const trace = s->out->trace;
  s->out->trace = NULL;
  const int32_t status = find_rest(s, &rest);
  s->out->trace = trace;
  if (status == TS_STOPPED)
    return TS_STOPPED;
  const uint32_t from = enabled_from(s, cursor->action == action ? cursor->choice : 0);
  if (rest == MUST_MOVE || from == s->n_edges)
    return TS_DONE;
  put_stutter(s);
  const uint32_t first = s->out->n, to = replicate_partly(s, from);
  for (uint32_t i = first; rest == MAY_STOP && i < s->out->n; i++) {
    s->out->rows[i * s->out->stride + STOPPED_BYTE] |= STOPPED_BIT;
    s->out->edge[i].changed |= 1;
  }
  if (to == s->n_edges)
    return TS_DONE;
  *cursor = (struct ts_event){action, s->enabled[to]};
  return TS_MORE;
}

/* Appends the events in which the system moves, starting at the cursor, and sets *any if there
 * is one. Returns what successors() does. */
static int32_t system_steps(const struct expansion *s, struct ts_event *cursor,
                            const uint64_t *skip, bool *any) {
  struct ts_batch *out = s->out;
  const uint32_t max = s->p->max_edges, n_edges = s->n_edges;
  struct ts_event inner = {cursor->action, cursor->choice / max};
  uint32_t from = enabled_from(s, cursor->choice % max);
  for (int32_t status = TS_MORE; status == TS_MORE;) {
    const uint32_t left = out->capacity - out->n;
    uint32_t found;
    if (left == 0) {
      *cursor = (struct ts_event){inner.action, inner.choice * max};
      return TS_MORE;
    }
    const bool partial = from > 0 || left < n_edges;
    const struct ts_event wanted = inner;
    status = system_successors(s, &inner, skip, partial ? 1 : left / n_edges, &found);
    if (status == TS_STOPPED)
      return TS_STOPPED;
    *any = *any || found > 0;
    if (!partial) {
      replicate(s, found);
      continue;
    }
    const struct ts_event event = out->edge[out->n].event;
    if (found == 0)
      continue;
    if (event.action != wanted.action || event.choice != wanted.choice)
      from = 0; /* the event at the cursor was skipped or does not exist */
    const uint32_t to = replicate_partly(s, from);
    from = 0;
    if (to < s->n_edges) {
      *cursor = (struct ts_event){event.action, event.choice * max + s->enabled[to]};
      return TS_MORE;
    }
  }
  return TS_DONE;
}

/* Appends the only event of a state in which the claim raises a model error. It has the action
 * number of the stutter step, which comes last. */
static int32_t put_fault(const struct product *p, struct ts_event *cursor, const uint64_t *skip,
                         uint32_t fault, struct ts_batch *out) {
  if (is_skipped(skip, p->stutter))
    return TS_DONE;
  if (out->n == out->capacity) {
    *cursor = (struct ts_event){p->stutter, 0};
    return TS_MORE;
  }
  out->edge[out->n++] =
      (struct ts_edge){.event = {p->stutter, 0}, .kind = TS_MODEL_ERROR, .fault = fault};
  return TS_DONE;
}

/* True if one of the batch's events from `first` on begins with a step that enables a condition
 * of fairness. */
static bool enables_condition(const struct expansion *s, uint32_t first) {
  const struct ts_action *action = s->p->system->shape->action;
  for (uint32_t i = first; i < s->out->n; i++)
    if (action[s->out->edge[i].event.action].mover->n_enabled > 0)
      return true;
  return false;
}

/* Appends all successors, given the enabled edges of the claim. */
static int32_t all_steps(const struct expansion *s, struct ts_event *cursor,
                         const uint64_t *skip) {
  const struct claim *claim = s->p->automaton;
  const uint32_t first = s->out->n;
  bool any = false;
  if (s->n_edges == 0)
    return TS_DONE;
  if (cursor->action < s->p->stutter && !ts_product_has_stopped(s->state)) {
    const int32_t status = system_steps(s, cursor, skip, &any);
    if (s->p->renames && status != TS_STOPPED && !s->out->keeps_names)
      ts_product_rename(s->p->ts.shape, s->state, s->out, first, NULL);
    if (status != TS_DONE)
      return status;
  }
  /* A goal is tested in each state, so repeating the last one would only add a cycle. */
  const bool may_rest = claim->assumes_fairness
                            ? !enables_condition(s, first)
                            : !any && !claim->ignores_finite_runs && claim->goal == NULL;
  return may_rest ? stutter_steps(s, cursor, skip) : TS_DONE;
}

/* The successors for a claim with variables, whose paths take the role of its edges. */
static int32_t path_successors(struct expansion s, struct ts_event *cursor,
                               const uint64_t *skip) {
  struct product_paths paths;
  uint16_t edge[PRODUCT_PATHS];
  find_paths(s.p, s.state, s.length + PRODUCT_BYTES, &paths);
  if (paths.fault != TS_NONE)
    return put_fault(s.p, cursor, skip, paths.fault, s.out);
  for (uint32_t i = 0; i < paths.n; i++)
    edge[i] = (uint16_t)i;
  s.claim_edge = paths.at;
  s.paths = &paths;
  s.enabled = edge;
  s.n_edges = paths.n;
  return all_steps(&s, cursor, skip);
}

int32_t product_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                           struct ts_event *cursor, const uint64_t *skip,
                           struct ts_batch *out) {
  const struct product *p = product_of(ts);
  uint16_t edge[PRODUCT_EDGES];
  struct expansion s = {.p = p,
                        .code = ts_code(p->system),
                        .state = state,
                        .length = length - PRODUCT_BYTES,
                        .out = out,
                        .state_of_claim = ts_product_state(state),
                        .enabled = edge};
  const struct claim *claim = p->automaton;
  uint32_t fault = TS_NONE;
  if (p->vars != NULL)
    return path_successors(s, cursor, skip);
  const uint64_t letter = claim_letter_at(p->system, claim, s.state_of_claim,
                                          ts_product_system(state), s.length, &fault);
  if (fault == TS_NONE && claim->n_pairs > 0)
    fault = premises_fault(p->system, claim, ts_product_system(state), s.length);
  if (fault != TS_NONE)
    return put_fault(p, cursor, skip, fault, out);
  /* The claim of a goal always waits, since product_violated() reports the goal. */
  s.n_edges = enabled_edges(p, s.state_of_claim, claim->goal != NULL ? 0 : letter, edge);
  if (s.n_edges > 0) /* a claim without edges has no array */
    s.claim_edge = edge_of(p, s.state_of_claim, 0);
  return all_steps(&s, cursor, skip);
}

/* ---- initial states and properties ---- */

uint32_t product_initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct product *p = product_of(ts);
  const struct claim_joint *joint = p->automaton->joint;
  const uint32_t copy = joint == NULL ? 0 : which % joint->n;
  put_claim(row, joint == NULL ? p->automaton->initial
                               : joint->first_state[copy] + joint->copy[copy].initial);
  which /= joint == NULL ? 1 : joint->n;
  const uint32_t length = ts_code(p->system)->initial(p->system, which, row + PRODUCT_BYTES);
  const uint32_t start = ts_notes(p->system->shape)->claim_start;
  if (start != 0 && p->automaton->kind != CLAIM_ACCEPTANCE)
    ts_code(p->system)->change(p->system, row + PRODUCT_BYTES, length, start - 1);
  return length + PRODUCT_BYTES;
}

bool ts_product_fails_next(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const struct product *p = product_of(ts);
  const uint32_t at = ts_product_state(state);
  bool fails = false;
  if (p->vars != NULL) {
    struct product_paths paths;
    find_paths(p, state, length, &paths);
    for (uint32_t i = 0; i < paths.n; i++)
      fails |= claim_is_doomed(p->automaton, paths.at[i].to) && paths.at[i].fault == 0;
    return fails;
  }
  uint16_t edge[PRODUCT_EDGES];
  uint32_t fault = TS_NONE;
  const uint64_t letter = claim_letter_at(p->system, p->automaton, at, ts_product_system(state),
                                          length - PRODUCT_BYTES, &fault);
  const uint32_t n = fault == TS_NONE ? enabled_edges(p, at, letter, edge) : 0;
  for (uint32_t i = 0; i < n; i++)
    fails |= claim_is_doomed(p->automaton, edge_of(p, at, edge[i])->to) &&
             edge_of(p, at, edge[i])->fault == 0;
  return fails;
}

/* Checks the system's properties, and then that the claim is not in an error state. A goal does
 * not wait for the claim's step, so that its witness ends where it holds. */
uint32_t product_violated(const struct ts *ts, const uint8_t *state, uint32_t length,
                          uint32_t from, uint32_t *fault) {
  const struct product *p = product_of(ts);
  const uint32_t n = p->system->shape->n_properties;
  *fault = TS_NONE;
  if (from < n) {
    from = ts_code(p->system)->violated(p->system, ts_product_system(state),
                                        length - PRODUCT_BYTES, from, fault);
    if (from < n)
      return from;
  }
  uint32_t ignored; /* the state's only event raises it */
  if (from == n && p->automaton->goal != NULL &&
      ts_product_atom(ts, state, length, 0, &ignored))
    return n;
  const uint8_t *is_error = p->automaton->is_error;
  return from == n && is_error != NULL && is_error[ts_product_state(state)]
             ? n
             : ts->shape->n_properties;
}
