/* ast_decl.h - declarations in the Promela syntax tree: types, variables and channels, and the
 * inline calls that nodes come from. Read ast.h first. */
#ifndef CAIRN_LANG_PROMELA_PARSE_AST_DECL_H
#define CAIRN_LANG_PROMELA_PARSE_AST_DECL_H

#include "base/source.h"

#include <stdint.h>

struct promela_expr;
struct promela_proctype;
struct promela_struct;
struct promela_variable;

struct promela_exprs {
  struct promela_expr **at;
  uint32_t n, capacity;
};

struct promela_variables {
  struct promela_variable **at;
  uint32_t n, capacity;
};

/* One call of an inline. */
struct promela_call {
  const char *name; /* the inline's name */
  struct span span; /* the name and arguments at the call site */
  struct span definition;
  const struct promela_call *outer; /* the enclosing call, or NULL */
  struct ts_call *shown;            /* the call as reports show it */
  const char *valued;               /* its text, with the values of bound names */
  const char **key; /* by argument (shown.c); freed with the model's `tree` arena */
};

/* ---- types ---- */

enum promela_base {
  PROMELA_BIT,      /* also bool; 0 and 1 */
  PROMELA_BYTE,     /* 0 .. 255 */
  PROMELA_PID,      /* as byte */
  PROMELA_SHORT,    /* 16 bits, signed */
  PROMELA_INT,      /* 32 bits, signed */
  PROMELA_UNSIGNED, /* `bits` bits */
  PROMELA_MTYPE,    /* an mtype constant's number, in a byte; 0: none */
  PROMELA_CHAN,     /* a channel's number, in a byte; 0: none */
  PROMELA_STRUCT
};

struct promela_type {
  enum promela_base base;
  bool is_bool;                           /* written `bool` */
  uint8_t bits;                           /* 1, 8, 16 or 32; unsigned: 1 to 32; struct: 0 */
  bool is_signed;                         /* short and int */
  const struct promela_struct *structure; /* for STRUCT */
  const struct promela_mtype *mtype;      /* for MTYPE: which set */
};

/* A constant of the set `mtype` or `mtype:name`, which has at most 255. They are numbered from
 * 1 as in Spin: within a declaration the last name has the smallest value, and later
 * declarations of the same set continue upwards. */
struct promela_symbol {
  const char *name;
  struct span span;
  int32_t value;
  const struct promela_mtype *mtype;
};

struct promela_mtype {
  const char *name; /* NULL: plain mtype */
  struct {
    struct promela_symbol **at;
    uint32_t n, capacity;
  } symbols; /* in the order of the text */
};

/* The scalars of a declaration and their bytes. Nested arrays can exceed any integer type. */
struct promela_size {
  double values, bytes;
};

/* A typedef. Fields are variables with a `structure`; they may be arrays, have
 * initial values, and be channels with an initialiser. Never recursive. */
struct promela_struct {
  const char *name;
  struct span span;
  struct promela_variables fields;
  struct promela_size size;
};

/* ---- variables and channels ---- */

/* A channel initialiser, `[capacity] of { types }`. It creates one channel for each array
 * element, enclosing struct and process instance. A STRUCT field is flattened into its scalars,
 * in order and element by element; `n_scalars` counts the flattened fields. */
struct promela_channel {
  struct span span;
  uint32_t capacity; /* 0: rendezvous */
  bool is_unordered;
  struct {
    struct promela_type *at;
    uint32_t n, capacity;
  } fields;
  uint32_t n_scalars;
};

enum promela_visibility {
  PROMELA_PLAIN,
  PROMELA_HIDDEN, /* not part of the state */
  PROMELA_SHOW,   /* observed, in a specification */
  PROMELA_LOCAL   /* a promise about its use, which is ignored */
};

struct promela_variable {
  const char *name; /* as written: names of inner blocks may repeat */
  struct span span;
  const struct promela_call *call;
  struct promela_type type;
  bool is_array;
  bool is_assigned;       /* a statement may change it; set by lower_scan() */
  uint32_t length;        /* elements, in all dimensions; 1 if not an array */
  uint32_t n_dimensions;  /* 0 if not an array */
  const uint32_t *extent; /* by dimension */
  enum promela_visibility visibility;
  const struct promela_struct *structure; /* for a field: its typedef */
  struct promela_proctype *owner;         /* NULL: global or a field */
  bool is_parameter;
  uint32_t index; /* in owner->variables (parameters first), model->globals or
                     structure->fields */
  uint32_t depth; /* its block's depth: 0 for parameters and globals, 1 for the body */
  uint32_t block; /* number of that block in its proctype; the body is 1 */

  /* At most one of these three initialisers is set. `initial` applies to every element of an
   * array. It is constant for a field; for a global it may use earlier globals, and for a local
   * any visible variable. */
  struct promela_expr *initial;
  struct promela_exprs list; /* = { 1, 2, 3 }: constants; the last one fills the rest */
  struct promela_channel *channel;
};

#endif
