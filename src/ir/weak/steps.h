/* steps.h - what the steps of a template do with memory, by the roles of the usual reading.
 *
 * A *step* is one statement, or one atomic sequence. Memory is *contended* for a process if
 * another one may store it. A sequence *exchanges* a reference if it may store that, and always
 * loads it first.
 */
#ifndef CAIRN_IR_WEAK_STEPS_H
#define CAIRN_IR_WEAK_STEPS_H

#include "ir/weak/pass.h"

struct weak_step {
  struct weak_process *process;
  struct {
    uint32_t *at; /* indices into the edges of the process */
    uint32_t n, capacity;
  } edges;
  bool is_sequence;
  const struct ir_edge *store; /* the first that stores to memory, or NULL */
  /* That one; else the first that uses a channel, is a fence in a sequence, or stores what some
   * reading delays; or NULL.
   */
  const struct ir_edge *shown;
  bool loads_contended, updates_contended, uses_channel;
  bool may_update; /* as an update, or in a sequence, it loads what some reading contends for */
  /* Those that are contended in some reading, and that of an exchange. */
  struct weak_references exchanged;
  /* It exchanges one reference, and its other stores are results, which no thread loads. */
  bool is_exchange;
  bool has_other_memory; /* it stores a result to memory, or asserts or prints memory */
  bool is_stated;        /* by --locked */
};

struct weak_steps {
  struct weak_step *at;
  uint32_t n, capacity;
};

/* Those of all templates that have instances. */
struct weak_steps weak_list_steps(struct weak *);

/* The references that edge i of the step accesses as a part of an exchange. Within a sequence,
 * an update of contended memory is one by itself. */
struct weak_references weak_step_exchanges(struct weak *, const struct weak_step *, uint32_t i);

static inline struct weak_edge *weak_step_edge(const struct weak_step *s, uint32_t i) {
  return &s->process->edges.at[s->edges.at[i]];
}

#endif
