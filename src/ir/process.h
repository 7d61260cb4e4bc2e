/* process.h - process templates of the IR, with their locations, edges and effects, and their
 * instances. Read ir.h first. */
#ifndef CAIRN_IR_PROCESS_H
#define CAIRN_IR_PROCESS_H

#include "ir/fairness.h"
#include "ir/types.h"
#include "ts/fairness.h"
#include "ts/weak.h"

enum ir_location_flag {
  IR_COMMITTED = 1, /* while some process is here, only processes at such locations move */
  IR_ACCEPTING = 2,
  IR_PROGRESS = 4,
  IR_VALID_END = 8, /* a process may stay here forever */
  IR_IN_DSTEP = 16, /* inside a d_step, so never in a stored state */
};

struct ir_location {
  const char *name;
  struct span span;
  unsigned flags;
  enum ts_location_kind kind;
};

/* The effects of an edge run in order. With instances they follow its channel operation, and
 * the process moves last. The sender of a rendezvous moves before the receive is evaluated, and
 * has no effects but those that set variables to zero.
 *
 * Without instances, a process moves before its effects. A rendezvous then evaluates both
 * guards, the sender's first, and then all sent values in the old state. It assigns them to the
 * receiver's targets in order. Then the receiver moves and runs its effects, and finally the
 * sender does. An operation on a buffered channel comes before the move, or after the effects
 * if it is `late`. A synchronous system ignores channel operations.
 */
enum ir_effect_kind {
  IR_ASSIGN,
  IR_ASSERT, /* raises a fault if `value` is 0; the event continues */
  /* prints `text` with the arguments; without a text, only evaluates one. Under a monitor,
   * `target` and `value` stand for its state, and a rejection is a model error */
  IR_PRINT,
  /* starts `process` with the arguments and priority `value` (NULL: 1), and assigns its number
   * to `target`, if any. A model error if IR_MAX_LIVE processes are live */
  IR_RUN,
  IR_C_CODE, /* runs `fragment`, which may read and write all that it names (embedded.h) */
  /* gives process argument[0], if live, the priority `value`; a model error unless that is 1 to
   * 255 */
  IR_SET_PRIORITY
};

struct ir_effect {
  enum ir_effect_kind kind;
  bool is_added; /* by the pass for weak memory */
  struct span span;
  struct ir_expr *target; /* VARIABLE, ELEMENT or FOREIGN */
  struct ir_expr *value;
  const char *text;  /* PRINT: the format, with escapes resolved; see struct ts_print */
  const char *shown; /* ASSERT: replaces a long `text` in reports; or NULL */
  const struct ts_spin_text *spin_text; /* ASSERT: as in struct ts_fault */
  struct ir_process *process;
  const struct ir_fragment *fragment;
  uint32_t statement; /* PRINT under a monitor: its index in ts_notes.statement */
  uint32_t n_arguments;
  struct ir_expr *const *argument;
};

#define IR_MAX_LIVE 255u

/* The limit for a model with instances. A one-byte tag names the template; 0 is an empty
 * slot. */
#define IR_MAX_TEMPLATES 254u

/* The limit on channels that exist at once, where channels are values. */
#define IR_MAX_CHANNELS 255u

#define IR_TEXT_WIDTH 160 /* bytes of an edge's text that are shown */

enum ir_sync { IR_NO_SYNC, IR_SEND, IR_RECEIVE };

enum ir_edge_flag {
  IR_KEEPS_CONTROL = 1, /* the process keeps control afterwards */
  IR_ENDS = 2,          /* removes the process; executable only if it is the youngest */
};

/* Tells reports what an edge does with weak memory. It has no effect on the model. */
struct ir_mark {
  enum ts_mark_kind kind;
  uint32_t effect; /* before which its expressions are evaluated; TS_NONE: with the guard */
  const struct ir_expr *condition; /* NULL: true */
  const struct ir_expr *reference, *value;
  uint32_t entry; /* of a commit under TSO: what stands for its cell in ir_process.order */
};

struct ir_edge {
  struct span span;      /* the whole transition */
  uint32_t from, to;     /* locations */
  struct ir_expr *guard; /* NULL: true */
  enum ir_sync sync;
  struct ir_channel *channel;
  uint32_t n_values; /* sent expressions, or targets of a receive: 0 or channel->n_fields */
  struct ir_expr *const *value;
  bool late;      /* buffered: the operation follows the effects (DVE) */
  uint32_t token; /* identifies its statement, and grows along the expanded text */
  const struct ir_operation *operation; /* uses a channel value; or NULL. Excludes `sync` */
  unsigned flags;                       /* enum ir_edge_flag */
  bool is_check;      /* an assertion that is meant to be executed, unlike assert(false) */
  bool has_arguments; /* `shown` is the span's text with an inline's arguments */
  bool is_else;       /* an `else` inside a d_step, where it needs no guard */
  bool is_generated;  /* a test that unrolling has made of a `where` */
  uint8_t role;       /* this and the next member: as in struct ts_mover */
  uint16_t n_entered;
  const struct ir_expr
      *selected;       /* for reports: the variable of a ts_mover.is_select, or NULL */
  const char *shown;   /* the statement's text if that is not the span's, or NULL */
  const char *written; /* `shown` for all copies of an unrolled statement, or NULL */
  const struct ir_expr *instances; /* for reports: false in those that lack it; or NULL */
  const struct ir_marked *marked;  /* NULL if it opens no option with a mark of fairness */
  const struct ts_choice *choice;  /* as in struct ts_mover */
  const char *key;                 /* as in struct ts_mover */
  const struct ts_call *call;      /* as in struct ts_mover */
  const char *sync_text;           /* the source text of `sync`, or NULL */
  /* 0, or the number of an escape sequence (`unless`). A location's edges are tried in order.
   * An executable edge with a number disables the later ones that have a different number */
  uint32_t escape;
  uint32_t n_effects;
  const struct ir_effect *effect;
  /* For weak memory (weak/weak.h). The front end sets the first two. */
  const struct ts_call *fence; /* the call of `fence` that it is part of, or NULL */
  uint32_t sequence;    /* identifies the outermost atomic or d_step around it; 0: none */
  uint32_t fence_place; /* as in struct ts_mover */
  bool is_added;        /* it is no statement of the author's */
  bool is_arrival;      /* as in struct ts_mover */
  uint32_t n_marks;
  const struct ir_mark *mark;
};

/* The operation of an edge, in the form of one on a channel value. */
static inline struct ir_operation ir_edge_operation(const struct ir_edge *e) {
  if (e->operation != NULL)
    return *e->operation;
  return (struct ir_operation){.span = e->span,
                               .is_send = e->sync == IR_SEND,
                               .n_values = e->n_values,
                               .value = e->value};
}

/* True of an arrival under weak memory, and of the implicit steps that may follow one in its
 * event. Fairness does not apply to them. */
static inline bool ir_is_of_memory(const struct ir_edge *e) {
  return e->is_arrival || (e->is_added && e->role == TS_IMPLICIT);
}

/* A statement to which no control path leads, for reports. */
struct ir_unreachable {
  struct span span;
  const struct ts_call *call;
  bool is_end, is_check;
};

/* The locals in which a process delays its stores to a global, for reports. */
struct ir_buffer {
  const struct ir_variable *of;
  struct ir_variable *count, *newest;
};

/* A process template. */
struct ir_process {
  const char *name;
  struct span span;
  uint32_t index; /* its index in model->process */
  uint32_t n_variables, n_locations, n_edges;
  struct ir_variable **variable;
  const struct ir_location *location;
  const struct ir_edge *edge;     /* in the order of the text */
  const struct ir_edge *original; /* the edges before optimisation, or NULL if unchanged */
  uint32_t n_unreachable;
  const struct ir_unreachable *unreachable;
  uint32_t initial;              /* location */
  uint32_t n_parameters;         /* the parameters are the first variables */
  uint32_t n_starts;             /* `start` holds the effects that run when an instance is */
  const struct ir_effect *start; /* created, once its variables and channels are set up */
  uint32_t n_cleared;            /* ir_clear_dead() added this many at the end of `start` */
  struct ir_expr *provided;      /* no edge is executable while this is 0; or NULL */
  int32_t priority;              /* the initial instances' priority; `run` gives 1 by default */
  bool is_deterministic;         /* a second executable edge at a location is a model error */
  bool is_property;              /* a property automaton, which is not part of the system */
  bool is_exempt;                /* fairness does not apply to its instances */
  bool accepts;                  /* has an acceptance condition other than IR_ACCEPTING */
  const struct ir_fairness *fairness; /* its own mark, or NULL */
  uint32_t n_option_marks;
  struct {
    struct ir_buffer *at;
    uint32_t n, capacity;
  } buffers;
  struct ir_variable *order; /* under TSO: the cells of its delayed stores, oldest first */
  /* filled by ir_layout(): */
  uint32_t component, location_offset, location_slot, location_bytes;
  /* With instances, offsets are relative to the frame, also those of local variables and
   * channels. Slot and variable numbers are those of the template's first instance; those of
   * another instance are shifted by a constant. */
  uint32_t frame_bytes, frame_slot;
  uint32_t priority_offset; /* one byte, if the model uses priorities */
  uint32_t n_instances, n_own_channels;
  uint32_t max_instances; /* bounds those ever created; IR_MAX_LIVE stands for any number */
  bool can_end;           /* an IR_ENDS edge is reachable in the control graph */
};

/* Edge i as it was before optimisation, for reports. */
static inline const struct ir_edge *ir_original_edge(const struct ir_process *p, uint32_t i) {
  return p->original != NULL ? &p->original[i] : &p->edge[i];
}

/* A value that may be known statically. */
struct ir_value {
  int32_t value;
  bool known;
};
static const struct ir_value ir_unknown = {0, false};

/* A possible process: one template in one process slot. */
struct ir_instance {
  struct ir_process *process;
  const struct ir_value *argument;     /* initial values of the parameters; NULL: unknown */
  uint32_t first_slot, first_variable; /* where this frame begins in the shape */
  uint32_t first_action;               /* filled by ir_actions() */
  const struct ts_owner *owner;        /* filled by ir_layout() */
};

/* A process slot: the fixed part of the state vector that holds process number n. The frames of
 * its instances overlap. If there are several, the first byte is a *tag* that names the current
 * template: its index in model->process + 1, or 0 if the slot is empty. */
struct ir_slot {
  uint32_t n_instances;
  struct ir_instance *instance;
  uint32_t offset, bytes, component;
  uint32_t tag_slot; /* TS_NONE if there is only one instance */
};

#endif
