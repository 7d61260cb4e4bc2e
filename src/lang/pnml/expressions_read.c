/* expressions_read.c - a recursive-descent parser for the command line's expressions over the
 * markings of a Petri net.
 *
 *   implies = or { "->" or }
 *   or      = and { ("||" | "or") and }
 *   and     = not { ("&&" | "and") not }
 *   not     = ("!" | "not") not | compare
 *   compare = sum [ ("<" | "<=" | ">" | ">=" | "==" | "=" | "!=") sum ]
 *   sum     = product { ("+" | "-") product }
 *   product = unary { "*" unary }
 *   unary   = "-" unary | integer | "true" | "false" | "(" implies ")" | place
 *           | "fireable" "(" transition ")" | "bounded" "(" integer ")"
 *   place, transition = name | "id" "(" name ")"
 *
 * Names with other characters are quoted. A name with a colour, "eat<3>", looks like a
 * comparison. It is read as a name if the text up to the ">" has no blanks and either names a
 * node or has the form of a colour; comparisons cannot be chained anyway.
 *
 * A place stands for its number of tokens, fireable(t) holds if t is enabled, and bounded(k) if
 * no place has more than k tokens.
 */
#include "lang/pnml/expressions.h"

#include "lang/ltl/mistakes.h"

#include "base/ascii.h"

#include <string.h>

/* The maximum nesting depth of parentheses and unary operators. */
#define MAX_DEPTH 200u

struct parse {
  struct net_scope *scope;
  const char *at, *begin, *end;
  uint32_t depth;
};

static const struct net_term *read_implies(struct parse *);

static const struct net_term *fail(struct parse *p, const char *from, const char *message) {
  if (diag_errors(p->scope->diag) == 0) {
    uint32_t begin = (uint32_t)(from - p->begin), end = (uint32_t)(p->at - p->begin);
    diag_error(p->scope->diag, (struct span){p->scope->source, begin, MAX_OF(begin, end)}, "%s",
               message);
    ltl_hint_at_arrow(p->scope->diag, (struct span){p->scope->source, begin, begin});
  }
  return NULL;
}

static void skip_blanks(struct parse *p) {
  while (p->at < p->end && ascii_is_space(*p->at))
    p->at++;
}

/* Non-ASCII bytes belong to names, except the three that begin logic symbols, quotes and
 * special spaces in UTF-8. */
static bool is_name_char(char c) {
  const unsigned char byte = (unsigned char)c;
  return ascii_is_name_part(c) || c == '.' ||
         (byte >= 0x80 && byte != 0xC2 && byte != 0xE2 && byte != 0xEF);
}

/* Consumes a symbol or a whole word, if it comes next. */
static bool consume(struct parse *p, const char *text) {
  size_t n = strlen(text);
  skip_blanks(p);
  if ((size_t)(p->end - p->at) < n || memcmp(p->at, text, n) != 0 ||
      (is_name_char(text[0]) && p->at + n < p->end && is_name_char(p->at[n])) ||
      (strcmp(text, "-") == 0 && p->at + n < p->end && p->at[n] == '>'))
    return false;
  p->at += n;
  return true;
}

/* ---- names ---- */

/* True if the name is that of a group, a node or a dropped place. */
static bool is_known(struct parse *p, const char *name) {
  const struct net_scope *a = p->scope;
  return names_find(&a->place, name) != NAMES_NONE ||
         names_find(&a->dropped, name) != NAMES_NONE ||
         names_find(&a->place_group, name) != NAMES_NONE ||
         names_find(&a->transition, name) != NAMES_NONE ||
         names_find(&a->transition_group, name) != NAMES_NONE;
}

static const char *name_to(struct parse *p, const char *from, const char *to) {
  return arena_text(p->scope->arena, from, (size_t)(to - from));
}

static const char *read_quoted(struct parse *p) {
  const char *from = p->at + 1, *to = memchr(from, *p->at, (size_t)(p->end - from));
  if (to == NULL) {
    fail(p, p->at, "a quoted name has no end");
    return NULL;
  }
  p->at = to + 1;
  return name_to(p, from, to);
}

/* Whether the text between "<" and ">" has the form of a colour. */
static bool is_colour(const char *from, const char *to) {
  const char *at = from;
  while (at < to && (is_name_char(*at) || *at == ',' || *at == '='))
    at++;
  return at == to && from < to;
}

static const char *read_name(struct parse *p) {
  skip_blanks(p);
  if (p->at < p->end && (*p->at == '"' || *p->at == '\''))
    return read_quoted(p);
  const char *from = p->at, *to = from;
  while (to < p->end && is_name_char(*to))
    to++;
  p->at = to;
  if (to == from)
    return NULL;
  const char *close = to;
  while (close < p->end && *close != '>' && !ascii_is_space(*close))
    close++;
  if (to < p->end && *to == '<' && close < p->end && *close == '>') {
    const char *name = name_to(p, from, close + 1);
    if (is_known(p, name) || is_colour(to + 1, close)) {
      p->at = close + 1;
      return name;
    }
  }
  return name_to(p, from, to);
}

/* Reports an unknown name, with a suggestion if there is one. Returns NULL. */
static const struct net_term *unknown_name(struct parse *p, const char *from, const char *kind,
                                           const char *name, const struct net_group *group,
                                           uint32_t n) {
  const char **names = ARENA_ARRAY(p->scope->arena, n, const char *);
  const char *colour = strchr(name, '<');
  const char *base = colour == NULL ? NULL : name_to(p, name, colour);
  if (base != NULL && is_known(p, base))
    return fail(p, from,
                arena_printf(p->scope->arena,
                             "%s '%s' never has the colours %s: see cairn info", kind, base,
                             colour));
  for (uint32_t i = 0; i < n; i++)
    names[i] = group[i].name;
  fail(p, from, arena_printf(p->scope->arena, "there is no %s '%s'", kind, name));
  const char *close = diag_closest(name, names, n);
  if (close != NULL)
    diag_hint(p->scope->diag, "did you mean '%s'?", close);
  return NULL;
}

/* An id as the user must type it: in quotes if necessary. */
static const char *as_typed(struct parse *p, const char *id) {
  const char *at = id;
  while (is_name_char(*at))
    at++;
  return *at == '\0'
             ? id
             : arena_printf(p->scope->arena, strchr(id, '"') == NULL ? "\"%s\"" : "'%s'", id);
}

/* The only declared node with this name or id, or NAMES_NONE. Several matches are an error. */
static uint32_t only_node(struct parse *p, const char *from, const char *word, bool by_id,
                          bool is_place) {
  enum { SHOWN = 8 };
  const struct net *net = p->scope->net;
  const struct net_group *group = is_place ? net->place_group : net->transition_group;
  uint32_t found[SHOWN], n = 0;
  for (uint32_t i = 0; i < (is_place ? net->n_place_groups : net->n_transition_groups); i++)
    if (n < SHOWN &&
        (strcmp(group[i].id, word) == 0 || (!by_id && strcmp(group[i].name, word) == 0)))
      found[n++] = i;
  if (n < 2)
    return n == 0 ? NAMES_NONE : found[0];
  fail(p, from,
       arena_printf(p->scope->arena, "'%s' is ambiguous: it is the name or id of several %s",
                    word, is_place ? "places" : "transitions"));
  for (uint32_t i = 0; i < n; i++)
    diag_hint(p->scope->diag, "write id(%s) for the one named '%s' in line %u",
              as_typed(p, group[found[i]].id), group[found[i]].name,
              group[found[i]].position.line);
  return NAMES_NONE;
}

/* The term for a place's tokens, or for whether a transition is enabled. NULL after an error.
 * The scope makes it from `key`, and gives NULL for an unknown one. A declared node's id stands
 * for all its colours together. A single colour has the key "node<colour>", where the node is
 * given by its name, or by its id if names are not unique (`…_by_id`). */
static const struct net_term *node_named(struct parse *p, const char *from, const char *name,
                                         bool by_id, bool is_place) {
  const struct net *net = p->scope->net;
  const struct net_group *group = is_place ? net->place_group : net->transition_group;
  const char *colour = strchr(name, '<'), *key = NULL;
  uint32_t i = only_node(p, from, name, by_id, is_place);
  if (i != NAMES_NONE) {
    key = group[i].id;
  } else if (colour != NULL && diag_errors(p->scope->diag) == 0) {
    const bool is_named_by_id = is_place ? net->places_by_id : net->transitions_by_id;
    i = only_node(p, from, name_to(p, name, colour), by_id, is_place);
    if (i != NAMES_NONE)
      key = arena_printf(p->scope->arena, "%s%s", is_named_by_id ? group[i].id : group[i].name,
                         colour);
  }
  const struct net_term *term =
      key == NULL ? NULL : (is_place ? net_scope_tokens : net_scope_fireable)(p->scope, key);
  if (term != NULL || diag_errors(p->scope->diag) > 0)
    return term;
  if (by_id && key == NULL)
    return fail(p, from,
                arena_printf(p->scope->arena, "no %s has the id '%s'",
                             is_place ? "place" : "transition", name));
  return unknown_name(p, from, is_place ? "place" : "transition", name, group,
                      is_place ? net->n_place_groups : net->n_transition_groups);
}

/* Reads `name` or `id(name)`. NULL if neither comes next. */
static const char *read_reference(struct parse *p, bool *by_id) {
  const char *from = p->at;
  *by_id = consume(p, "id") && consume(p, "(");
  if (!*by_id)
    p->at = from;
  const char *name = read_name(p);
  return !*by_id || consume(p, ")") ? name : NULL;
}

static const struct net_term *read_place(struct parse *p) {
  const char *from = p->at;
  bool by_id = false;
  const char *name = read_reference(p, &by_id);
  if (name == NULL)
    return fail(p, from,
                p->at == p->end ? "something is missing at the end"
                                : "a place, a number or '(' is expected here");
  return node_named(p, from, name, by_id, true);
}

static const struct net_term *read_fireable(struct parse *p) {
  const char *from = p->at;
  bool by_id = false;
  const char *name = consume(p, "(") ? read_reference(p, &by_id) : NULL;
  if (name == NULL || !consume(p, ")"))
    return fail(p, from, "'fireable' is followed by a transition in parentheses");
  return node_named(p, from, name, by_id, false);
}

/* ---- expressions ---- */

/* Reads decimal digits. The limit on the value keeps the next digit from overflowing it. */
static const struct net_term *read_number(struct parse *p) {
  const char *from = p->at;
  int64_t value = 0;
  for (; p->at < p->end && ascii_is_digit(*p->at); p->at++) {
    value = 10 * value + (*p->at - '0');
    if (value > INT64_MAX / 20)
      return fail(p, from, "this number is too large");
  }
  return net_scope_constant(p->scope, value);
}

static const struct net_term *read_bounded(struct parse *p) {
  const char *from = p->at;
  if (consume(p, "(")) {
    skip_blanks(p);
    const struct net_term *most = read_number(p);
    if (most != NULL && consume(p, ")")) {
      struct net_term *term = ARENA_NEW(p->scope->arena, struct net_term);
      *term = (struct net_term){.kind = NET_BOUNDED, .value = most->value};
      return term;
    }
  }
  return fail(p, from, "'bounded' is followed by a number of tokens in parentheses");
}

static const struct net_term *read_unary(struct parse *p) {
  const struct net_term *term = NULL;
  skip_blanks(p);
  const char *from = p->at;
  if (p->depth == MAX_DEPTH)
    return fail(p, from, "this is nested too deep");
  p->depth++;
  if (consume(p, "-"))
    term =
        (term = read_unary(p)) == NULL ? NULL : net_scope_binary(p->scope, NET_NEG, term, NULL);
  else if (consume(p, "(")) {
    term = read_implies(p);
    if (term != NULL && !consume(p, ")"))
      term = fail(p, from, "this parenthesis is not closed");
  } else if (consume(p, "true"))
    term = net_scope_constant(p->scope, 1);
  else if (consume(p, "false"))
    term = net_scope_constant(p->scope, 0);
  else if (consume(p, "fireable"))
    term = read_fireable(p);
  else if (consume(p, "bounded"))
    term = read_bounded(p);
  else if (p->at < p->end && ascii_is_digit(*p->at))
    term = read_number(p);
  else
    term = read_place(p);
  p->depth--;
  return term;
}

typedef const struct net_term *read_operand(struct parse *);

/* Reads operands separated by either of two operators. In a sum, the second one subtracts. */
static const struct net_term *read_chain(struct parse *p, read_operand *operand,
                                         const char *const operator[2],
                                         enum net_term_kind kind) {
  struct net_chain chain = {.arena = p->scope->arena, .kind = kind};
  for (const struct net_term *term = operand(p); term != NULL;) {
    net_chain_add(&chain, term);
    int which = consume(p, operator[0]) ? 0 : consume(p, operator[1]) ? 1 : -1;
    if (which < 0)
      return net_chain_end(&chain);
    term = operand(p);
    if (chain.n > 1001)
      return fail(p, p->at, "this expression is too long");
    if (term != NULL && kind == NET_ADD && which == 1)
      term = net_scope_binary(p->scope, NET_NEG, term, NULL);
  }
  return NULL;
}

static const struct net_term *read_product(struct parse *p) {
  static const char *const operator[2] = {"*", "*"};
  return read_chain(p, read_unary, operator, NET_MUL);
}

static const struct net_term *read_sum(struct parse *p) {
  static const char *const operator[2] = {"+", "-"};
  return read_chain(p, read_product, operator, NET_ADD);
}

static const struct net_term *read_compare(struct parse *p) {
  static const struct {
    const char *text;
    enum net_term_kind kind;
    bool turned; /* the operands are exchanged */
  } operators[] = {{"<=", NET_LE, false}, {"<", NET_LT, false},  {">=", NET_LE, true},
                   {">", NET_LT, true},   {"==", NET_EQ, false}, {"=", NET_EQ, false},
                   {"!=", NET_NE, false}};
  const struct net_term *left = read_sum(p);
  for (size_t i = 0; left != NULL && i < COUNT_OF(operators); i++) {
    if (!consume(p, operators[i].text))
      continue;
    const struct net_term *right = read_sum(p);
    if (right == NULL)
      return NULL;
    return operators[i].turned ? net_scope_binary(p->scope, operators[i].kind, right, left)
                               : net_scope_binary(p->scope, operators[i].kind, left, right);
  }
  return left;
}

static const struct net_term *read_not(struct parse *p) {
  skip_blanks(p);
  bool negated = consume(p, "not") || (p->at < p->end && *p->at == '!' && consume(p, "!"));
  if (!negated)
    return read_compare(p);
  if (p->depth == MAX_DEPTH)
    return fail(p, p->at, "this is nested too deep");
  p->depth++;
  const struct net_term *term = read_not(p);
  p->depth--;
  return term == NULL ? NULL : net_scope_binary(p->scope, NET_NOT, term, NULL);
}

static const struct net_term *read_and(struct parse *p) {
  static const char *const operator[2] = {"&&", "and"};
  return read_chain(p, read_not, operator, NET_AND);
}

static const struct net_term *read_or(struct parse *p) {
  static const char *const operator[2] = {"||", "or"};
  return read_chain(p, read_and, operator, NET_OR);
}

static const struct net_term *read_implies(struct parse *p) {
  const struct net_term *term = read_or(p);
  for (uint32_t n = 0; term != NULL && consume(p, "->"); n++) {
    const struct net_term *right = read_or(p);
    if (n > MAX_DEPTH)
      return fail(p, p->at, "this expression is too long");
    term = right == NULL
               ? NULL
               : net_scope_binary(p->scope, NET_OR,
                                  net_scope_binary(p->scope, NET_NOT, term, NULL), right);
  }
  return term;
}

const struct net_term *net_scope_parse(struct net_scope *scope, const struct source *source) {
  struct parse p = {.scope = scope,
                    .at = source->text,
                    .begin = source->text,
                    .end = source->text + source->length};
  scope->source = source;
  const struct net_term *term = read_implies(&p);
  skip_blanks(&p);
  bool ends = p.at == p.end;
  if (term != NULL && !ends)
    fail(&p, p.at, "the expression should end here");
  return ends ? term : NULL;
}
