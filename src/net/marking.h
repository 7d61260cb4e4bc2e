/* marking.h - Boolean and integer expressions over a marking.
 *
 * The parsers of invariants and queries build these terms, and the search evaluates them in
 * each new state. A term is a tree. Token counts are sums over places, so a coloured place is a
 * single node however many colours it has.
 */
#ifndef CAIRN_NET_MARKING_H
#define CAIRN_NET_MARKING_H

#include "net/layout.h"

/* The kinds of terms:
 *
 *   kind            operands     value
 *   CONST           value
 *   TOKENS          item[n]      the tokens in these places, plus `value`
 *   FIREABLE        item[n]      1 if one of these transitions is enabled
 *   BOUNDED         value        1 if no place holds more tokens than this
 *   DEAD            -            1 if no transition is enabled
 *   PROPER          -            0 if the marking is not final, but covers a final one
 *   ADD SUB MUL     a, b
 *   NEG NOT         a
 *   LT LE EQ NE     a, b         0 or 1
 *   AND OR          a, b         0 or 1
 */
enum net_term_kind {
  NET_CONST,
  NET_TOKENS,
  NET_FIREABLE,
  NET_BOUNDED,
  NET_DEAD,
  NET_PROPER,
  NET_ADD,
  NET_SUB,
  NET_MUL,
  NET_NEG,
  NET_NOT,
  NET_LT,
  NET_LE,
  NET_EQ,
  NET_NE,
  NET_AND,
  NET_OR
};

struct net_term {
  enum net_term_kind kind;
  int64_t value;
  uint32_t n;
  const uint32_t *item; /* places or transitions of the net */
  const struct net_term *a, *b;
};

struct net_property { /* must hold in every marking */
  const char *text;
  const struct net_term *holds;
};

struct net_atom { /* an atomic proposition of a claim */
  const char *text;
  const struct net_term *holds;
};

struct net_term *net_term_make(struct arena *, enum net_term_kind, const struct net_term *a,
                               const struct net_term *b);

/* Operands that an associative operator joins. They form a balanced tree, so that recursion
 * over it stays shallow. Start with all other members zero. */
struct net_chain {
  struct arena *arena;
  enum net_term_kind kind;
  uint32_t n;
  const struct net_term *part[32]; /* [i]: a tree of 2^i operands, if n has that bit */
};

void net_chain_add(struct net_chain *, const struct net_term *operand);
/* NULL if there is no operand. */
const struct net_term *net_chain_end(const struct net_chain *);

/* True if the term's root yields a number, and not a truth value. */
static inline bool net_term_is_number(const struct net_term *term) {
  return term->kind <= NET_TOKENS || (term->kind >= NET_ADD && term->kind <= NET_NEG);
}
/* True if the term has an operator that concerns the whole net: BOUNDED, DEAD or PROPER. */
bool net_term_is_global(const struct net_term *);
/* Sets read[place] for the places on which the value of the term may depend. */
void net_term_reads(const struct net *, const struct net_term *, bool *read);

struct fire;

/* The value of a term in a marking. Arithmetic wraps at 64 bits. */
int64_t net_evaluate(const struct fire *, const struct net_term *, const uint8_t *state);

#endif
