/* near.h - short depth-first searches for a path or a lasso, from any marking.
 *
 * A search runs in the product of the net with a small automaton, which its caller supplies
 * node by node. A dead marking repeats forever. Searches may be nested, and share the markings.
 */
#ifndef CAIRN_NET_DECIDE_NEAR_H
#define CAIRN_NET_DECIDE_NEAR_H

#include "net/marking.h"

enum near_truth { NEAR_NO, NEAR_MAYBE, NEAR_YES };

struct near;

struct near_node {
  uint32_t marking; /* 0 is the initial one */
  uint32_t state;   /* of the automaton */
};

struct near_question {
  struct near *near;
  const void *key; /* equal for searches that ask the same; these must not be nested */
  const void *context;
  /* Whether a path that reaches the node is a witness. Unless it is, this ends by calling
   * near_allow() for each way in which the automaton can leave the node. */
  enum near_truth (*enter)(const struct near_question *, struct near_node);
  uint64_t work;       /* that the search may do, with those nested in it, as in walker.h */
  uint64_t inner_work; /* for each of those; drawn by near_seek() */
};

/* Equal seeds give equal searches. */
struct near *near_open(const struct fire *, const uint8_t *initial, uint64_t seed,
                       struct arena *);
uint64_t near_work(const struct near *);

bool near_evaluate(struct near *, const struct net_term *, uint32_t marking);
/* Of several moves from one node, the earlier ones are preferred. */
void near_allow(struct near *, uint32_t state, bool is_marked);
/* Whether the node leads to a witness, or to a cycle with a marked move. */
enum near_truth near_seek(struct near_question *, struct near_node);

#endif
