/* conserve.h - finds sets of places whose total token count is constant, or never grows. */
#ifndef CAIRN_NET_CONSERVE_H
#define CAIRN_NET_CONSERVE_H

#include "net/change.h"

struct conserve_goal {
  bool exact;           /* the count must be constant, not merely never grow */
  uint64_t max_tokens;  /* limit on the set's tokens in the initial marking */
  const bool *excluded; /* [place]: must not be in the set; or NULL */
};

struct conserve;

/* Allocates the state of the search in the net's arena. */
struct conserve *conserve_open(const struct net *, const struct changes *);

/* Resets the work limit that all calls of conserve_find() share; once it is reached, they find
 * nothing. */
void conserve_reset_work(struct conserve *);

/* Searches for a set that contains `place`. Returns its size, or 0 if none was found, which
 * proves nothing. *place_out lists the set until the next call, and *tokens is its initial
 * token count. */
uint32_t conserve_find(struct conserve *, uint32_t place, const struct conserve_goal *,
                       const uint32_t **place_out, uint64_t *tokens);

#endif
