/* symmetric.h - a symmetric (coloured) net before unfolding: sorts, places, transitions, arcs.
 *
 * See ISO/IEC 15909-2. A place/transition net is simply a symmetric net whose places all have
 * the sort dot.
 *
 * A colour is a token's value, and a sort is its type. A colour is a tuple of cells. A cell is
 * one value of a basic sort (an enumeration or an integer range). Products are flattened into
 * the cells of their factors, and dot has no cells. A term is thus a row of cells, and an
 * inscription is a sum of rows, each with a token count. Later passes never see nested terms:
 *
 *   2'(x, y++) + all      2 * [x, y + 1]  +  1 * [all, all]
 *
 * A difference is a sum with some negative counts. A colour whose total is negative gets no
 * tokens.
 */
#ifndef CAIRN_LANG_PNML_SYMMETRIC_H
#define CAIRN_LANG_PNML_SYMMETRIC_H

#include "net/net.h"

#include "base/arena.h"
#include "base/diag.h"

/* The maximum number of cells in a colour, and in all variables of a transition. */
#define SYMMETRIC_CELLS 64u

struct symmetric_sort {
  const char *id, *name;
  bool is_basic;
  uint32_t n_values;        /* valid if `is_basic` */
  int64_t first;            /* the lower bound of an integer range; otherwise 0 */
  const char *const *value; /* names of values; NULL: numbers */
  uint32_t n_cells;
  /* the basic sort of each cell; a basic sort lists itself */
  const struct symmetric_sort *const *cell;
  /* Of a partition: the basic sort that it divides, and the part of each value of that sort. */
  const struct symmetric_sort *partitioned;
  const uint32_t *part;
};

struct symmetric_variable {
  const char *id, *name;
  const struct symmetric_sort *sort;
};

enum symmetric_cell_kind { SYMMETRIC_CONST, SYMMETRIC_VARIABLE, SYMMETRIC_ALL };

struct symmetric_cell {
  enum symmetric_cell_kind kind;
  const struct symmetric_sort *sort; /* the basic sort of the value, before `part` is applied */
  uint32_t value; /* CONST: the value; VARIABLE: an index into the transition's cells */
  uint32_t shift; /* VARIABLE: added, modulo the number of values */
  const struct symmetric_sort *part; /* a partition that maps the value to its part, or NULL */
};

struct symmetric_row {
  int64_t count;
  struct symmetric_cell *cell; /* [sort->n_cells] */
};

struct symmetric_sum {
  const struct symmetric_sort *sort; /* NULL until it is known */
  struct symmetric_row *at;
  uint32_t n, capacity;
};

enum symmetric_condition_kind {
  SYMMETRIC_TRUE,
  SYMMETRIC_FALSE,
  SYMMETRIC_AND,
  SYMMETRIC_OR,
  SYMMETRIC_NOT,
  SYMMETRIC_IMPLY,
  SYMMETRIC_EQ,
  SYMMETRIC_NE,
  SYMMETRIC_LT,
  SYMMETRIC_LE,
  SYMMETRIC_GT,
  SYMMETRIC_GE
};

/* A guard. Comparisons have two rows of n_cells cells; only single cells can be ordered. */
struct symmetric_condition {
  enum symmetric_condition_kind kind;
  const struct symmetric_condition *a, *b;
  uint32_t n_cells;
  const struct symmetric_cell *left, *right;
  uint64_t uses; /* bit i: it reads cell i of the transition's variables */
};

struct symmetric_place {
  const char *id, *name;
  struct span span;
  const struct symmetric_sort *sort;
  struct symmetric_sum initial;
  uint32_t capacity;    /* 0: none */
  uint32_t nested_unit; /* as in net/net.h */
};

struct symmetric_arc {
  uint32_t place;
  struct symmetric_sum sum;
};

struct symmetric_arcs {
  struct symmetric_arc *at;
  uint32_t n, capacity;
};

enum symmetric_special_kind { SYMMETRIC_READ, SYMMETRIC_INHIBITOR, SYMMETRIC_RESET };

struct symmetric_special { /* a read, inhibitor or reset arc; its place has no colours */
  enum symmetric_special_kind kind;
  uint32_t place, weight;
};

/* A variable of a transition. It occupies the transition's cells from `first` on. */
struct symmetric_use {
  const struct symmetric_variable *variable;
  uint32_t first;
};

struct symmetric_transition {
  const char *id, *name;
  struct span span;
  const struct symmetric_condition *condition; /* NULL: none */
  struct symmetric_arcs in, out;
  struct {
    struct symmetric_special *at;
    uint32_t n, capacity;
  } special;
  uint32_t priority; /* as in net/net.h */
  struct {
    struct symmetric_use *at;
    uint32_t n, capacity;
  } use;
  uint32_t n_cells;
  const struct symmetric_sort *cell[SYMMETRIC_CELLS]; /* the sorts of the variables */
};

struct symmetric_net {
  struct arena *arena;
  const char *name;
  const struct source *source;
  uint32_t n_places, n_transitions;
  struct symmetric_place *place;
  struct symmetric_transition *transition;
  struct {
    struct net_final *at;
    uint32_t n, capacity;
  } final;
  uint32_t n_nested_units; /* this and the next member: as in net/net.h */
  const char *unmodelled;
  struct span unmodelled_at;
  /* it uses labels that earlier releases ignored, so the model hash must differ */
  bool is_revised;
};

/* Reads a net from the text of a PNML file. NULL if there were errors; they are in the
 * diag. */
struct symmetric_net *symmetric_read(struct arena *, struct diag *, const struct source *);

#endif
