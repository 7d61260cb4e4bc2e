/* near.h - short depth-first searches for a path or a lasso, from any marking.
 *
 * A search runs in the product of the net with a small automaton, in which a dead marking
 * repeats forever. The caller supplies the automaton through `enter`, which near_seek() calls
 * for each node that it reaches. `enter` may start nested searches, as local.c does for the
 * operands of CTL. All searches of one `struct near` share its markings and their results.
 */
#ifndef CAIRN_NET_DECIDE_NEAR_H
#define CAIRN_NET_DECIDE_NEAR_H

#include "net/marking.h"

enum near_truth { NEAR_NO, NEAR_MAYBE, NEAR_YES }; /* NEAR_MAYBE: undecided */

struct near;

struct near_node {
  uint32_t marking; /* numbered in the order of discovery; 0 is the initial one */
  uint32_t state;   /* the automaton's state, which only the caller interprets */
};

struct near_question {
  struct near *near;
  const void *key;     /* searches with one key reuse each other's results, and must not nest */
  const void *context; /* for `enter` */
  /* NEAR_YES if a path to this node is a witness. Otherwise it must end, after any nested
   * search, by calling near_allow() for each move of the automaton. NEAR_MAYBE keeps the search
   * from answering NEAR_NO. */
  enum near_truth (*enter)(const struct near_question *, struct near_node);
  uint64_t work;       /* the limit, nested searches included, in the unit of walker.h */
  uint64_t inner_work; /* set by near_seek(): the `work` to give each nested search */
};

/* Equal seeds give equal searches. */
struct near *near_open(const struct fire *, const uint8_t *initial, uint64_t seed,
                       struct arena *);
uint64_t near_work(const struct near *); /* spent by all searches so far */

bool near_evaluate(struct near *, const struct net_term *, uint32_t marking);
/* Lets the automaton go to `state` from the node being entered. Earlier moves are preferred. */
void near_allow(struct near *, uint32_t state, bool is_marked);
/* Whether the node leads to a witness, or to a cycle with a move that `is_marked`. */
enum near_truth near_seek(struct near_question *, struct near_node);

#endif
