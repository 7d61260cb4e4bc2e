/* change.h - the incidence matrix of a net: tokens produced minus tokens consumed. */
#ifndef CAIRN_NET_CHANGE_H
#define CAIRN_NET_CHANGE_H

#include "net/net.h"

struct change { /* a non-zero entry of the matrix */
  uint32_t place, transition;
  int64_t by;
};

/* The sparse matrix, stored twice: by transition (start, at) and by place. */
struct changes {
  uint32_t *start, *place_start;
  struct change *at, *by_place;
};

/* Builds the matrix in the net's arena. */
void change_make(struct changes *, const struct net *);

#endif
