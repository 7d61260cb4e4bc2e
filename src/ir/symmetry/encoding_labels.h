/* encoding_labels.h - the labels of vertices and arcs, for the files that implement encoding.h.
 */
#ifndef CAIRN_IR_SYMMETRY_ENCODING_LABELS_H
#define CAIRN_IR_SYMMETRY_ENCODING_LABELS_H

#include <stdint.h>

/* The second highest byte of the label of a VERTEX_TERM or VERTEX_OTHER; below SORT_TERMS it is
 * an enum term_kind. */
enum sort {
  SORT_TERMS = 16,
  SORT_CASE,
  SORT_SAME, /* two cells have values in one SORT_CLASS */
  SORT_CLASS,
  SORT_FUNCTION, /* a table as what is written, with a SORT_CASE for each value */
  SORT_CONVERSION,
  SORT_LOCATION,
  SORT_PROPERTY,
  SORT_CHANGE,
  SORT_CLAIM,
  SORT_INVARIANT,
  SORT_ATOMS,
  SORT_SHOWN,
  SORT_MOVE, /* between two states of a claim */
  SORT_EXEMPT
};

/* The upper half of the label of an arc. */
enum role {
  ROLE_OPERAND,
  ROLE_OWNER,
  ROLE_NUMBERED, /* a value vertex, with the number in the lower half */
  ROLE_CONDITION,
  ROLE_RESULT,
  ROLE_TARGET,
  ROLE_FAULT,
  ROLE_MATCH,
  ROLE_WRITE,
  ROLE_CHANNEL
};

/* `kind` is an enum vertex_kind. */
static inline uint64_t label_of(uint32_t kind, uint32_t sort, uint64_t rest) {
  return (uint64_t)kind << 56 | (uint64_t)sort << 48 | rest;
}

#endif
