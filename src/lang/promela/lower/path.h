/* path.h - access paths: from a variable, through array indices and fields, to its storage. */
#ifndef CAIRN_LANG_PROMELA_LOWER_PATH_H
#define CAIRN_LANG_PROMELA_LOWER_PATH_H

#include "lang/promela/lower/lower.h"

/* One array index on the path to a field. A path lists them from the outermost on. */
struct lower_level {
  struct ir_expr *index;
  uint32_t length;
};

struct lower_path {
  const struct lower_storage *storage;
  struct {
    struct lower_level *at;
    uint32_t n, capacity;
  } levels;
};

/* Appends an index into an array of `length` elements. */
void lower_path_add(struct promela_lower *, struct lower_path *, struct ir_expr *index,
                    uint32_t length);
/* The IR_VARIABLE or IR_ELEMENT that a path denotes. The path must end at a scalar. */
struct ir_expr *lower_path_expr(struct promela_lower *, const struct lower_path *, struct span);
/* Appends an expression for each scalar below the path, which is the same afterwards. */
void lower_path_flatten(struct promela_lower *, struct lower_path *, struct span,
                        struct lower_exprs *);

#endif
