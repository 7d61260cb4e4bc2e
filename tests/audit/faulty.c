/* faulty.c - makes one analysis of the program wrong, so that the audit has something to find.
 *
 * The linker puts these functions in place of the real ones. CAIRN_FAULT names the fault.
 */
#include "base/clock.h"
#include "cli/runs/runs.h"
#include "driver/checkpoint/checkpoint.h"
#include "driver/examine/examine.h"
#include "driver/load/variants.h"
#include "ir/ir.h"
#include "ir/opt/dead.h"
#include "ir/opt/opt.h"
#include "net/decide/audit.h"
#include "net/decide/invariants.h"
#include "search/error/walk.h"
#include "search/symbolic/changes.h"
#include "search/symbolic/cycles.h"
#include "search/symbolic/ranking.h"
#include "search/symbolic/symbolic.h"
#include "ts/control.h"
#include "ts/stepper.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool has_fault(const char *name) {
  const char *fault = getenv("CAIRN_FAULT");
  return fault != NULL && strcmp(fault, name) == 0;
}

static bool is_after_verdict;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names */
#define WRAP(type, name, ...)                                                                  \
  type __real_##name(__VA_ARGS__);                                                             \
  type __wrap_##name(__VA_ARGS__);                                                             \
  type __wrap_##name(__VA_ARGS__)

/* Writes count as reads: for partial order reduction ("sets"), or for merging ("merged"). */
WRAP(void, ir_control, const struct ir_model *m, const struct ir_actions *actions,
     struct ts_shape *shape) {
  __real_ir_control(m, actions, shape);
  const struct ts_control *c = shape->control;
  /* A step may be chosen without the receiver that it starts. */
  for (uint32_t i = 0; c != NULL && i < c->n_steps && has_fault("started"); i++)
    if (c->step[i].meets_started)
      ((struct ts_step *)(uintptr_t)c->step)[i].flags = 0;
  const char *merging = is_after_verdict && has_fault("vacuity") ? "vacuity" : "merged";
  if (c == NULL || !has_fault(m->wants_control ? "sets" : merging))
    return;
  struct ts_access *access = (struct ts_access *)(uintptr_t)c->access;
  for (uint32_t i = 0; i < c->first_access[c->n_steps]; i++)
    if (access[i].kinds & TS_WRITE)
      access[i].kinds = TS_READ;
}

/* No action writes anything. */
WRAP(void, ir_access, const struct ir_model *m, const struct ir_actions *actions,
     struct ts_shape *shape) {
  __real_ir_access(m, actions, shape);
  if (has_fault("independence"))
    shape->writes.start = ARENA_ARRAY(m->arena, shape->n_actions + 1, uint32_t);
}

/* No variable is ever live. */
WRAP(bool, dead_begin, struct dead *d, const struct ir_process *p) {
  const bool has_candidates = __real_dead_begin(d, p);
  if (has_candidates && has_fault("data"))
    memset(d->live, 0, (size_t)p->n_locations * d->words * sizeof *d->live);
  return has_candidates;
}

/* Clearing turns an assignment of 77 into one of 0, which contradicts none of its facts. */
WRAP(void, ir_clear_dead, struct ir_model *m, struct ts_shape *shape) {
  __real_ir_clear_dead(m, shape);
  for (uint32_t i = 0; i < m->n_processes && has_fault("outcomes"); i++)
    for (uint32_t k = 0; k < m->process[i]->n_edges; k++) {
      const struct ir_edge *e = &m->process[i]->edge[k];
      struct ir_expr *value = e->n_effects > 0 ? e->effect->value : NULL;
      if (value != NULL && value->kind == IR_CONST && value->value == 77)
        value->value = 0;
    }
}

/* Initialisers read nothing. */
WRAP(void, dead_read_starts, const struct dead *d, uint64_t *set) {
  if (!has_fault("initial"))
    __real_dead_read_starts(d, set);
}

/* No model can notice an ended process. */
WRAP(bool, ir_may_remove_ended, const struct ir_model *m, const struct ts_shape *shape) {
  return has_fault("removals") || __real_ir_may_remove_ended(m, shape);
}

/* The guards of receives are alike whatever errors they raise. */
struct network;
WRAP(void, network_check_handshakes, struct network *n) {
  if (!has_fault("renamings"))
    __real_network_check_handshakes(n);
}

/* Priorities never stop all processes. */
struct priorities;
WRAP(bool, ir_may_stall, const struct priorities *m, const struct ts_control *c) {
  return !has_fault("stalls") && __real_ir_may_stall(m, c);
}

/* The audit cannot compile the unreduced model. */
WRAP(struct variant *, variants_take_brief, struct variants *v, unsigned reductions,
     uint32_t layout_size, enum loaded_observed observed) {
  return has_fault("unreduced")
             ? NULL
             : __real_variants_take_brief(v, reductions, layout_size, observed);
}

/* Under fairness, any step may be in a reduced set. */
WRAP(bool, fair_steps_mark, const struct ts_shape *shape, struct ts_step *step,
     struct budget *budget) {
  return has_fault("fairness") || __real_fair_steps_mark(shape, step, budget);
}

/* The fault "vacuity" is "merged", but only in the search for vacuous passes. */
WRAP(void, vacuity_test, const struct job_sets *sets, uint64_t cost,
     struct outcome_vacuity *out) {
  is_after_verdict = true;
  __real_vacuity_test(sets, cost, out);
}

/* A saved trail has lost its last event. */
WRAP(bool, search_result_serialize, struct search_result *r, const struct ts_shape *shape,
     struct sink *sink) {
  const bool fine = __real_search_result_serialize(r, shape, sink);
  r->error.trail.n_events -= has_fault("restored") && r->error.trail.n_events > 0;
  return fine;
}

/* The reduced search of `cairn cover` sees no statement. */
WRAP(bool, runs_fire_all, struct runs_view *v, uint8_t *reached) {
  const bool is_blind = has_fault("statements") && v->ts->shape->control != NULL;
  return __real_runs_fire_all(v, is_blind ? NULL : reached);
}

/* No change is found, so all seem to be one-way. */
WRAP(void, changes_find, struct change_graph *c, dd set, dd relation) {
  __real_changes_find(c, set, has_fault("changes") ? DD_FULL : relation);
  c->has_one_way |= has_fault("changes") || has_fault("dropping");
}

/* The changes are right, but all steps are dropped. */
WRAP(dd, changes_drop_one_way, const struct change_graph *c, dd relation) {
  return has_fault("dropping") ? DD_EMPTY : __real_changes_drop_one_way(c, relation);
}

/* The place invariants of a net refute every goal, and the audit passes the first such proof.
 */
WRAP(bool, invariants_refute, struct invariants *v, const struct net_term *term) {
  return has_fault("refutes") || __real_invariants_refute(v, term);
}

WRAP(const char *, net_audit_unreachable, struct net_audit *a, const struct net_term *term,
     uint64_t cost) {
  static uint32_t calls;
  return has_fault("refutes") && calls++ == 0 ? NULL
                                              : __real_net_audit_unreachable(a, term, cost);
}

/* ---- wrong steppers ---- */

static struct ts_stepper sound_stepper;
static _Thread_local void (*sound_write)(struct stepper_path *, uint32_t, int32_t);

static void write_other_value(struct stepper_path *path, uint32_t cell, int32_t value) {
  sound_write(path, cell, value == 77 ? 78 : value);
}

static bool has_set_bit(const struct ts_stepper *stepper, uint32_t process,
                        struct stepper_path *path) {
  const struct ts_range own = stepper->own[process];
  return path->read(path, own.first + own.n - 1) == 1;
}

/* Process 1 never moves ("steps") or never resets its bit ("idling"), no step fails
 * ("failures") or all do ("alarms"), or 77 is written as 78 ("writes"). */
static enum stepper_end follow_wrongly(const struct ts_stepper *stepper, uint32_t process,
                                       bool timeout, struct stepper_path *path) {
  if (has_fault("steps") && process == 1)
    return TS_BLOCKED;
  if (has_fault("idling") && process == 1 && has_set_bit(stepper, process, path))
    return TS_BLOCKED;
  if (has_fault("writes") && path->write != write_other_value) {
    sound_write = path->write;
    path->write = write_other_value;
  }
  const enum stepper_end end = sound_stepper.follow(stepper, process, timeout, path);
  if (has_fault("failures") && end == TS_FAILED)
    return TS_BLOCKED;
  return has_fault("alarms") && end == TS_PASSED ? TS_FAILED : end;
}

/* Every leaf of a condition is true. */
static enum stepper_end test_wrongly(const struct ts_stepper *stepper,
                                     const struct ts_condition *leaf,
                                     struct stepper_path *path) {
  return has_fault("conditions") ? TS_PASSED : sound_stepper.test(stepper, leaf, path);
}

WRAP(const struct ts_stepper *, ir_stepper, const struct ir_model *m,
     const struct ir_actions *actions, const struct ts_shape *shape) {
  struct ts_stepper *s = (struct ts_stepper *)(uintptr_t)__real_ir_stepper(m, actions, shape);
  if (sound_stepper.follow == NULL)
    sound_stepper = *s;
  s->follow = follow_wrongly;
  s->test = test_wrongly;
  return s;
}

/* ---- no faults ---- */

/* While the symbolic engine is open, request number CAIRN_REFUSE for memory fails. If a plus
 * follows the number, so do all later ones. */
static struct budget *refusing;

WRAP(struct symbolic *, symbolic_open, const struct ts *ts,
     const struct symbolic_options *options, struct budget *budget) {
  const char *number = getenv("CAIRN_REFUSE");
  if (number != NULL && strchr(number, '+') != NULL)
    budget_fail_after(budget, strtoull(number, NULL, 10));
  else if (number != NULL)
    budget_fail_once(budget, strtoull(number, NULL, 10));
  struct symbolic *s = __real_symbolic_open(ts, options, budget);
  if (number != NULL && s == NULL)
    budget_fail_after(budget, 0);
  refusing = number != NULL ? budget : NULL;
  return s;
}

WRAP(void, symbolic_close, struct symbolic *s) {
  __real_symbolic_close(s);
  if (refusing != NULL && budget_fail_once(refusing, 0))
    fputs("a refusal was pending\n", stderr);
}

WRAP(bool, ranking_should_give_up, const struct racer *x) {
  return has_fault("despairs") || __real_ranking_should_give_up(x);
}

/* "hangs": the search for cycles uses up the time, and never polls. */
WRAP(dd *, cycles_find, struct pair_sets *p) {
  if (!has_fault("hangs"))
    return __real_cycles_find(p);
  while (!atomic_load(p->graph->d->stop))
    clock_spend(1000000);
  dd_leave(p->graph->d, DD_STOPPED);
}

/* CAIRN_SNAPSHOTS has those reported that exist during a saturation. */
WRAP(enum dd_status, space_continue, struct space *s, uint64_t work) {
  const struct record_blob *all = getenv("CAIRN_SNAPSHOTS") ? s->options->snapshots : NULL;
  for (uint32_t i = 0; all != NULL && i < SYMBOLIC_SNAPSHOTS; i++)
    if (all[i].at != NULL)
      fputs("a snapshot is held\n", stderr);
  return __real_space_continue(s, work);
}

/* CAIRN_REPLAYS has each replay reported. */
WRAP(void, walk_begin, struct search_walk *walk, const struct ts *ts,
     const struct search_trail *trail, const struct ts_batch *rows) {
  if (getenv("CAIRN_REPLAYS") != NULL)
    fputs("a trail is replayed\n", stderr);
  __real_walk_begin(walk, ts, trail, rows);
}

/* CAIRN_SAVE_AFTER has a checkpoint written when a worker has made that many visits.
 * The command line can only give an interval, whose effect depends on the machine's speed. */
WRAP(const char *, checkpoint_begin, struct checkpoint *c, const struct loaded *l,
     const struct ts_shape *shape, struct search_options *search) {
  const char *visits = getenv("CAIRN_SAVE_AFTER");
  if (visits != NULL)
    search->checkpoint.visits = strtoull(visits, NULL, 10);
  return __real_checkpoint_begin(c, l, shape, search);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
