/* flow.h - the control-flow automaton of one proctype.
 *
 * build.c turns statements into nodes, link.c finds the target of each step, edges.c collects
 * the edges of each location, and labels.c its labels. A location is a control state at which a
 * process can stop, and an escape is the right-hand side of an unless. The automaton matches
 * that of Spin's verifier state by state, because a model's state count depends on it. Only
 * some labels and the place of some else statements differ, unless --spin is given.
 * src/lang/README.md explains the consequences for a model's author.
 *
 *   kind    represents                        is a step
 *   STEP    a simple statement                always
 *   GOTO    goto, break                       only if first in an option or block
 *   JOIN    the end of an if, a loop's head   only at the end of an atomic sequence
 *   EXIT    the point after a loop            only at the end of an atomic sequence
 *   CHOICE  if, do                            never: it has the edges of its options
 *   GROUP   atomic, a block in braces         never: it has the edges of its first node
 *   DSTEP   d_step                            one step; see flow_guards()
 *   UNLESS  unless                            never: it stands for its body's first node
 *   END     the end of the process            always: it terminates the process
 */
#ifndef CAIRN_LANG_PROMELA_FLOW_FLOW_H
#define CAIRN_LANG_PROMELA_FLOW_FLOW_H

#include "base/diag.h"
#include "lang/promela/parse/ast.h"

enum flow_kind {
  FLOW_STEP,
  FLOW_GOTO,
  FLOW_JOIN,
  FLOW_EXIT,
  FLOW_CHOICE,
  FLOW_GROUP,
  FLOW_DSTEP,
  FLOW_UNLESS,
  FLOW_END
};

enum flow_status {
  FLOW_ATOMIC = 1, /* after this step the process keeps control */
  FLOW_LAST = 2    /* the last step of an atomic sequence */
};

struct flow_node;

struct flow_sequence {
  struct flow_node *first, *last;
  struct flow_node *extent; /* the last node of its own; `last` may be a JOIN appended later */
  const struct ir_fairness *fairness; /* the mark of an option, or NULL */
  struct ts_choice *choice;           /* that an option stands for, or NULL */
};

struct flow_sequences {
  struct flow_sequence **at;
  uint32_t n, capacity;
};

/* One edge of a location. */
struct flow_edge {
  const struct flow_node *origin; /* the node whose step the edge executes */
  uint32_t escape;                /* number of the escape sequence's first node, or 0 */
  const struct ir_marked *marked; /* as in struct ir_edge, and in the model's arena */
  struct ts_choice *choice;       /* likewise */
};

struct flow_edges {
  struct flow_edge *at;
  uint32_t n, capacity;
};

struct flow_node {
  enum flow_kind kind;
  uint32_t number;                 /* from 1, in parsing order */
  unsigned status;                 /* enum flow_status */
  unsigned flags;                  /* enum ir_location_flag, from labels */
  unsigned spin_flags;             /* `flags` by Spin's rules (labels.c) */
  const struct promela_stmt *stmt; /* the statement that it was built from */
  const char *name;                /* its label, or NULL */
  struct flow_node *next;
  /* CHOICE: the options; GROUP, DSTEP: the body; UNLESS: body, escape */
  struct flow_sequences parts;
  bool is_loop;                  /* CHOICE */
  bool is_wrapped;               /* UNLESS: a GROUP was put around it to carry its label */
  struct flow_sequences escapes; /* the escape sequences that apply here, innermost first */
  struct flow_node *dstep;       /* the enclosing d_step, or NULL */
  uint32_t sequence;             /* as in struct ir_edge */
  bool is_linked;
  bool is_executed;     /* by an edge of a reachable location */
  uint16_t n_entered;   /* calls of inlines that begin with it */
  struct flow_node *to; /* the target of its step; NULL for END */
  struct flow_edges edges;
  uint32_t location; /* FLOW_UNREACHABLE if it is no reachable location */
};

#define FLOW_UNREACHABLE 0xFFFFFFFFu

struct flow_label {
  const struct promela_label *label;
  struct flow_node *node;
};

struct flow_exit {
  const struct promela_stmt *loop;
  struct flow_node *node;
};

struct flow {
  struct arena *arena;
  struct diag *diag;
  struct promela_model *model;
  struct promela_proctype *proctype;
  bool fills_arrays_early; /* without IR_REVISION_2, `byte a[2] = e` is never a step */
  struct {
    struct flow_node **at;
    uint32_t n, capacity;
  } nodes; /* by number - 1 */
  struct {
    struct flow_label *at;
    uint32_t n, capacity;
  } labels;
  struct {
    struct flow_exit *at;
    uint32_t n, capacity;
  } exits;
  struct {
    const struct promela_label **at;
    uint32_t n, capacity;
  } remote; /* labels named by remote references */
  struct flow_sequence body;
  struct flow_node *start;
  uint32_t n_locations;
  struct flow_node **location; /* by number */
};

/* Builds the automaton of the flow's proctype. Returns false after reporting an error. */
bool flow_make(struct flow *);

/* For a declaration outside all blocks: whether it fills an array with a literal, and no jump
 * can repeat or skip it. That needs no step. */
bool flow_is_filled_once(const struct promela_proctype *, const struct promela_variable *);

/* The node that a sequence begins with, skipping JOIN and UNLESS nodes. */
struct flow_node *flow_start(const struct flow_sequence *);

/* The node that carries the label, or NULL. */
struct flow_node *flow_labelled(const struct flow *, const struct promela_label *);

/* Whether a process at the location is at the label. Reports a remark where Spin differs. */
bool flow_is_at(const struct flow *, const struct flow_node *location,
                const struct promela_label *);

/* Reports a remark if the label is on a block to whose first statement a process can return. */
void flow_note_entry_label(const struct flow *, const struct promela_label *);

/* Follows gotos, joins and loop exits from the node to the location where a process stops. If
 * `status`, that of the arriving step, has FLOW_ATOMIC, the path does not leave the atomic
 * sequence. Reports a cycle of jumps as an error. */
struct flow_node *flow_skip_jumps(struct flow *, struct flow_node *, unsigned status);

/* The steps that a DSTEP can begin with, in order. If there is exactly one, the d_step's edge
 * executes it and *inside is NULL. Otherwise the edge leads to the inner location *inside,
 * which chooses among them. */
const struct flow_edges *flow_guards(const struct flow_node *, struct flow_node **inside);
/* Whether `step`, one of a DSTEP's guards, is an option of a selection inside the d_step. */
bool flow_is_inner_option(const struct flow_node *, const struct flow_node *step);

/* ---- internal to flow/ ---- */

void flow_build(struct flow *);
bool flow_link(struct flow *);
/* Completes the flags of the locations. */
void flow_mark_labels(struct flow *);

static inline bool flow_is_block(const struct flow_node *node) {
  return node->kind == FLOW_GROUP || node->kind == FLOW_DSTEP;
}

/* Whether the node has the edges of its parts, and no step of its own. */
static inline bool flow_is_choice(const struct flow_node *node) {
  return node->kind == FLOW_CHOICE || node->kind == FLOW_GROUP;
}

static inline bool flow_is_assignment(const struct flow_node *node) {
  const enum promela_stmt_kind kind = node->kind == FLOW_STEP ? node->stmt->kind : PROMELA_EXPR;
  return kind == PROMELA_ASSIGN || kind == PROMELA_INCREMENT || kind == PROMELA_DECREMENT;
}

/* Whether the node is an expression statement with this constant value (1 for skip). */
bool flow_is_constant(const struct flow_node *, int32_t value);

#endif
