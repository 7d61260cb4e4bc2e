/* spawn_walk.h - the processes that one instance runs, found by abstract interpretation. */
#ifndef CAIRN_IR_LAYOUT_SPAWN_WALK_H
#define CAIRN_IR_LAYOUT_SPAWN_WALK_H

#include "ir/layout/spawn_bounds.h"
#include "ir/model/static_value.h"

/* A global whose value can be tracked. A private one is written by only one process. A settled
 * one is only ever assigned one constant, so it keeps that value once it has it. A shared one
 * keeps its value only until another process that may write it can move. */
struct spawn_global {
  struct ir_variable *variable;
  /* Its only writer, or the creator if it is shared; NULL if it is settled or constant. */
  const struct ir_process *owner;
  bool is_constant;  /* it is never written */
  bool is_shared;    /* other processes than the owner write it */
  bool is_contested; /* one of them may do so before the owner's first `run` */
};

struct spawn_globals {
  struct spawn_global *at;
  uint32_t n, capacity;
  /* The walk also rules out `else`, and knows the globals that are never written. The bound on
   * processes must not do so, since it decides the action numbers in trails. */
  bool is_precise;
  bool
      widens; /* what a loop without a `run` changes is unknown, which keeps long loops short */
  const struct ir_process *goal; /* unless NULL, paths end with their last `run` of this */
};

/* Finds the trackable globals of a model (globals.c). */
struct spawn_globals *spawn_globals(const struct ir_model *, bool is_precise);
/* Likewise, with the shared and the hidden ones, for a precise walk of the creator. That is an
 * initial process, and no other initial process has a `run`. */
struct spawn_globals *spawn_globals_of_creator(const struct ir_model *,
                                               const struct ir_process *creator);

/* What one instance of a template may run. */
struct spawns {
  const struct control_graph *control;
  bool any;          /* a `run` is reachable */
  bool gave_up;      /* the analysis gave up, so the next three members are incomplete */
  bool interleaved;  /* other processes may move between the first `run` and a later one */
  uint32_t max_runs; /* bound on the `run`s of one path */
  struct spawn_run {
    bool *may_be;               /* by template: this `run` may start it */
    struct ir_value **argument; /* by template: the arguments, where they are constant */
    struct ir_range **range;    /* by template: bounds on the arguments */
  } *run; /* the k-th `run` of a path, for k < IR_MAX_LIVE; may_be is NULL if none */
  uint32_t *max_instances; /* by template: how many of its instances one process may run */
};

struct spawns *spawn_analyse(const struct ir_model *, const struct ir_process *,
                             const struct spawn_globals *);

/* Joins the n values of `one` into *all: those that differ become unknown. If *all is NULL, it
 * becomes a copy of `one`. */
void spawn_join(struct arena *, struct ir_value **all, const struct ir_value *one, uint32_t n);

#endif
