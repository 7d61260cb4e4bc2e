/* claim_alphabet.c - the letters that a claim can read. See claim_alphabet.h.
 *
 * Each guard of a never claim is one atom, so the atoms are related: `p && q` implies `p`. An
 * automaton may be stutter-invariant only because of that.
 *
 * The atoms are therefore split at their Boolean operators, into a graph in which equal
 * subexpressions share a node. Comparisons are normalised, so that `x != y` is the negation of
 * `x == y`. A node whose parts occur nowhere else is a free variable, and all valuations of
 * these are tried. Other relations, as between `x == 1` and `x == 2`, are ignored. That only
 * adds letters, and what holds for more letters holds for fewer.
 */
#include "lang/claim_alphabet.h"

#include "base/system/sort.h"

enum { MAX_NODES = 1024, MAX_DEPTH = 200, MAX_VARIABLES = 12 };

/* A literal is twice the number of a node, plus 1 if it is negated. */
struct node {
  enum ir_expr_kind kind;      /* IR_AND, IR_EQ, IR_LT, or IR_CONST for any other condition */
  const struct ir_expr *a, *b; /* the operands of a comparison, or the condition in `a` */
  uint32_t left, right;        /* the literals of IR_AND, whose nodes come earlier */
  uint32_t uses;               /* by atoms and other nodes */
  bool is_free;                /* no part of it is used elsewhere */
  bool is_needed;              /* an atom or a node that is not free reads its value */
  bool value;
};

struct graph {
  struct arena *arena;
  struct {
    struct node *at;
    uint32_t n, capacity;
  } nodes;
};

bool claim_same_expr(const struct ir_expr *a, const struct ir_expr *b) {
  if (a == b)
    return true;
  if (a == NULL || b == NULL || a->kind != b->kind || a->value != b->value)
    return false;
  /* `variable` shares its place with `c` and with all other references. */
  return a->variable == b->variable && claim_same_expr(a->a, b->a) &&
         claim_same_expr(a->b, b->b);
}

/* The positive literal of the node, which is added if it is new. */
static uint32_t intern(struct graph *g, struct node node) {
  for (uint32_t i = 0; i < g->nodes.n && i < MAX_NODES; i++) {
    const struct node *old = &g->nodes.at[i];
    if (old->kind == node.kind && old->left == node.left && old->right == node.right &&
        claim_same_expr(old->a, node.a) && claim_same_expr(old->b, node.b))
      return 2 * i;
  }
  if (node.kind == IR_AND) {
    g->nodes.at[node.left / 2].uses++;
    g->nodes.at[node.right / 2].uses++;
  }
  *ARENA_PUSH(g->arena, &g->nodes) = node;
  return 2 * (g->nodes.n - 1);
}

static uint32_t literal_of(struct graph *, const struct ir_expr *, uint32_t depth);

/* The literal of a && b, where each operand is negated if its flag is 1. */
static uint32_t conjunction(struct graph *g, const struct ir_expr *e, uint32_t not_a,
                            uint32_t not_b, uint32_t depth) {
  const uint32_t left = literal_of(g, e->a, depth + 1) ^ not_a;
  const uint32_t right = literal_of(g, e->b, depth + 1) ^ not_b;
  return intern(g, (struct node){.kind = IR_AND, .left = left, .right = right});
}

static uint32_t literal_of(struct graph *g, const struct ir_expr *e, uint32_t depth) {
  switch (depth < MAX_DEPTH ? e->kind : IR_CONST) {
  case IR_NOT:
    return literal_of(g, e->a, depth + 1) ^ 1;
  case IR_AND:
    return conjunction(g, e, 0, 0, depth);
  case IR_OR:
    return conjunction(g, e, 1, 1, depth) ^ 1;
  case IR_IMPLY:
    return conjunction(g, e, 0, 1, depth) ^ 1;
  case IR_EQ:
  case IR_NE:
    if (e->b->kind == IR_CONST && e->b->value == 0)
      return literal_of(g, e->a, depth + 1) ^ (e->kind == IR_EQ);
    return intern(g, (struct node){.kind = IR_EQ, .a = e->a, .b = e->b}) ^ (e->kind == IR_NE);
  case IR_LT:
  case IR_GE:
    return intern(g, (struct node){.kind = IR_LT, .a = e->a, .b = e->b}) ^ (e->kind == IR_GE);
  case IR_GT:
  case IR_LE:
    return intern(g, (struct node){.kind = IR_LT, .a = e->b, .b = e->a}) ^ (e->kind == IR_LE);
  default:
    return intern(g, (struct node){.kind = IR_CONST, .a = e});
  }
}

static bool is_constant(const struct node *node) {
  return node->kind == IR_CONST && node->a->kind == IR_CONST;
}

/* Sets is_free and is_needed, and returns the number of free variables. */
static uint32_t find_variables(struct graph *g) {
  struct node *at = g->nodes.at;
  uint32_t n = 0;
  for (uint32_t i = 0; i < g->nodes.n; i++) {
    const struct node *left = &at[at[i].left / 2], *right = &at[at[i].right / 2];
    at[i].is_free = at[i].kind != IR_AND ? !is_constant(&at[i])
                                         : left->is_free && left->uses == 1 && right->is_free &&
                                               right->uses == 1;
  }
  for (uint32_t i = g->nodes.n; i-- > 0;) {
    if (at[i].is_needed && at[i].is_free)
      n++;
    if (at[i].is_needed && !at[i].is_free && at[i].kind == IR_AND)
      at[at[i].left / 2].is_needed = at[at[i].right / 2].is_needed = true;
  }
  return n;
}

static bool holds(const struct graph *g, uint32_t literal) {
  return g->nodes.at[literal / 2].value != (literal & 1);
}

/* The letter for one valuation, which has a bit for each free variable. */
static uint64_t evaluate(struct graph *g, const uint32_t *atom, uint32_t n,
                         uint32_t valuation) {
  uint64_t letter = 0;
  for (uint32_t k = 0; k < g->nodes.n; k++) {
    struct node *node = &g->nodes.at[k];
    if (node->is_needed && node->is_free) {
      node->value = valuation & 1;
      valuation >>= 1;
    } else if (node->kind == IR_AND) {
      node->value = holds(g, node->left) && holds(g, node->right);
    } else {
      node->value = is_constant(node) && node->a->value != 0;
    }
  }
  for (uint32_t i = 0; i < n; i++)
    letter |= (uint64_t)holds(g, atom[i]) << i;
  return letter;
}

static int compare_letters(const void *left, const void *right) {
  const uint64_t *a = left, *b = right;
  return (*a > *b) - (*a < *b);
}

/* The bits of `mask` that the low bits of `choice` select. */
static uint64_t subset_of(uint64_t mask, uint32_t choice) {
  uint64_t subset = 0;
  for (; mask != 0; mask &= mask - 1, choice >>= 1)
    subset |= choice & 1 ? mask & ~(mask - 1) : 0;
  return subset;
}

/* A guarded atom that raises a model error is false, whatever the other atoms imply. So each
 * one that may do so gets one more variable. */
bool claim_alphabet(struct arena *arena, const struct ir_property *atom, uint32_t n,
                    uint64_t guarded, struct alphabet *alphabet) {
  struct graph g = {.arena = arena};
  uint32_t literal[64], n_letters = 0;
  uint64_t failing = 0;
  for (uint32_t i = 0; i < n; i++) {
    failing |= (uint64_t)((guarded >> i & 1) && ir_may_fail(atom[i].condition)) << i;
    literal[i] = literal_of(&g, atom[i].condition, 0);
    g.nodes.at[literal[i] / 2].uses++;
    g.nodes.at[literal[i] / 2].is_needed = true;
  }
  const uint32_t n_own = find_variables(&g), n_variables = n_own + bits_count(failing);
  /* With too many variables, the atoms themselves count as free. */
  const bool is_split = n_variables <= MAX_VARIABLES && g.nodes.n <= MAX_NODES;
  if (!is_split && n > MAX_VARIABLES)
    return false;
  const uint32_t n_valuations = 1u << (is_split ? n_variables : n);
  uint64_t *letter = ARENA_ARRAY(arena, n_valuations, uint64_t);
  for (uint32_t v = 0; v < n_valuations; v++)
    letter[v] = is_split ? evaluate(&g, literal, n, v) & ~subset_of(failing, v >> n_own) : v;
  sort_items(letter, n_valuations, sizeof *letter, compare_letters);
  for (uint32_t v = 0; v < n_valuations; v++)
    if (v == 0 || letter[v] != letter[n_letters - 1])
      letter[n_letters++] = letter[v];
  *alphabet = (struct alphabet){letter, n_letters, bits_lowest(n)};
  return true;
}
