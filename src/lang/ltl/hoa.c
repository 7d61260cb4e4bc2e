/* hoa.c - reads the Hanoi omega-automata format (Babiak and others 2015).
 *
 *   automaton  HOA: v1 header --BODY-- {state {edge}} --END--
 *   state      State: [label] NUMBER [STRING] [marks]
 *   edge       [label] NUMBER [marks]
 *   label      "[" expression "]"
 *   marks      "{" {NUMBER} "}"
 *
 * Acceptance sets become marks in the order in which the condition names them. The condition is
 * then converted to generalised Büchi acceptance (remove_fin.h).
 */
#include "lang/ltl/hoa.h"

#include "lang/ltl/acceptance.h"
#include "lang/ltl/hoa_token.h"
#include "lang/ltl/label.h"
#include "lang/ltl/remove_fin.h"
#include "lang/ltl/stutter.h"

#include <ctype.h>
#include <string.h>

/* An expression and its negation, so that negating is just a swap. */
struct hoa_label {
  struct label positive, negative;
};

struct hoa_alias {
  struct hoa_token name;
  struct hoa_label label;
};

struct hoa_aliases {
  struct hoa_alias *at;
  uint32_t n, capacity;
};

struct hoa_label_reader {
  struct arena *arena;
  struct hoa_text *text; /* advanced by reading */
  const struct hoa_aliases *aliases;
  uint32_t n_atoms;
  uint32_t depth;
};

/* The condition is over marks: one for each set or complemented set that it names. */
struct hoa_acceptance {
  uint32_t n_sets;   /* as declared */
  uint32_t n_marks;  /* at most 64 */
  uint32_t set[64];  /* [mark]: its set */
  uint64_t inverted; /* the marks that stand for complemented sets */
  struct acceptance condition;
};

struct hoa_acceptance_reader {
  struct arena *arena;
  struct hoa_text *text; /* advanced by reading */
  struct hoa_acceptance *out;
  uint32_t depth;
};

/* The marks of an edge. `in` is the union of hoa_acceptance_in() over the edge's sets. */
static inline uint64_t hoa_acceptance_marks(const struct hoa_acceptance *a, uint64_t in) {
  return in ^ a->inverted;
}

/* The most atoms with implicit labels, where a state has an edge for every letter. */
#define IMPLICIT_ATOMS 16u

struct reader {
  struct arena *arena;
  struct hoa_text text;
  struct hoa *hoa;
  struct hoa_aliases aliases;
  struct hoa_acceptance acceptance;
  struct buchi_edges edges;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } start;
  struct {
    bool *at; /* [state]: its State: section has been read */
    uint32_t n, capacity;
  } defined;
  uint32_t n_states;        /* from States:, or UINT32_MAX */
  uint32_t highest;         /* the highest state number seen, plus 1 */
  struct hoa_token stutter; /* where the file declares stutter invariance */
  bool has_acceptance, has_atoms;
};

/* ---- labels ---- */

/* Label expressions of the Hanoi omega-automata format.
 *
 *   label  and {"|" and}
 *   and    unary {"&" unary}
 *   unary  "!" unary | "(" label ")" | t | f | NUMBER | ALIAS
 *
 * NUMBER is an atom, and ALIAS a label that the header has named.
 */

#define LABEL_DEPTH 500u

/* The most cubes that a conjunction may have before it is minimised. */
#define LABEL_PRODUCT 1024u

static bool label_read_or(struct hoa_label_reader *r, struct hoa_label *out);

static bool is_small(struct hoa_label l) {
  return l.positive.n <= LABEL_CUBES && l.negative.n <= LABEL_CUBES;
}

/* Computes a & b. Each label is kept together with its negation, so the caller gets a | b by De
 * Morgan's law. */
static bool conjoin(struct hoa_label_reader *r, struct hoa_label a, struct hoa_label b,
                    struct hoa_label *out) {
  if (a.positive.n * b.positive.n > LABEL_PRODUCT)
    return hoa_text_error(r->text, "this label is too complex");
  out->positive = label_and(r->arena, a.positive, b.positive);
  out->negative = label_or(r->arena, a.negative, b.negative);
  return is_small(*out) || hoa_text_error(r->text, "this label is too complex");
}

static struct hoa_label negated(struct hoa_label a) {
  return (struct hoa_label){a.negative, a.positive};
}

static bool label_read_alias(struct hoa_label_reader *r, struct hoa_label *out) {
  const struct hoa_token t = r->text->token;
  for (uint32_t i = 0; i < r->aliases->n; i++) {
    const struct hoa_token name = r->aliases->at[i].name;
    if (name.end - name.begin == t.end - t.begin &&
        memcmp(r->text->source->text + name.begin, r->text->source->text + t.begin,
               t.end - t.begin) == 0) {
      *out = r->aliases->at[i].label;
      hoa_text_take(r->text);
      return true;
    }
  }
  return hoa_text_error(r->text, "this alias is not defined before");
}

static bool read_atom(struct hoa_label_reader *r, struct hoa_label *out) {
  if (r->text->token.value >= r->n_atoms)
    return hoa_text_error(r->text, "there are not as many atomic propositions (AP:)");
  const uint64_t bit = UINT64_C(1) << r->text->token.value;
  out->positive = label_of_cube(r->arena, (struct label_cube){bit, 0});
  out->negative = label_of_cube(r->arena, (struct label_cube){0, bit});
  hoa_text_take(r->text);
  return true;
}

static bool label_read_unary(struct hoa_label_reader *r, struct hoa_label *out) {
  const bool is_true = hoa_text_at(r->text, "t");
  if (is_true || hoa_text_at(r->text, "f")) {
    *out = (struct hoa_label){0};
    if (is_true)
      out->positive = label_true;
    else
      out->negative = label_true;
    hoa_text_take(r->text);
    return true;
  }
  if (r->text->token.kind == HOA_T_NUMBER)
    return read_atom(r, out);
  if (r->text->token.kind == HOA_T_ALIAS)
    return label_read_alias(r, out);
  if (hoa_text_at_punct(r->text, '!')) {
    hoa_text_take(r->text);
    if (r->depth++ > LABEL_DEPTH)
      return hoa_text_error(r->text, "this label is nested too deeply");
    if (!label_read_unary(r, out))
      return false;
    r->depth--;
    *out = negated(*out);
    return true;
  }
  if (!hoa_text_at_punct(r->text, '('))
    return hoa_text_error(r->text,
                          "a label is expected here: t, f, !, (, the number of an atomic "
                          "proposition, or an alias");
  hoa_text_take(r->text);
  if (!label_read_or(r, out))
    return false;
  if (!hoa_text_at_punct(r->text, ')'))
    return hoa_text_error(r->text, "'&', '|' or ')' is expected here");
  hoa_text_take(r->text);
  return true;
}

static bool label_read_and(struct hoa_label_reader *r, struct hoa_label *out) {
  if (!label_read_unary(r, out))
    return false;
  while (hoa_text_at_punct(r->text, '&')) {
    struct hoa_label right = {0};
    hoa_text_take(r->text);
    if (!label_read_unary(r, &right) || !conjoin(r, *out, right, out))
      return false;
  }
  return true;
}

static bool label_read_or(struct hoa_label_reader *r, struct hoa_label *out) {
  if (r->depth++ > LABEL_DEPTH)
    return hoa_text_error(r->text, "this label is nested too deeply");
  if (!label_read_and(r, out))
    return false;
  while (hoa_text_at_punct(r->text, '|')) {
    struct hoa_label right = {0};
    struct hoa_label both = {0};
    hoa_text_take(r->text);
    if (!label_read_and(r, &right) || !conjoin(r, negated(*out), negated(right), &both))
      return false;
    *out = negated(both);
  }
  r->depth--;
  return true;
}

/* Reads an expression. Returns false after reporting one error. */
static bool hoa_label_read(struct hoa_label_reader *r, struct hoa_label *out) {
  r->depth = 0;
  return label_read_or(r, out);
}

/* ---- acceptance conditions ---- */

/* Acceptance conditions in the Hanoi omega-automata format.
 *
 *   acceptance  NUMBER or
 *   or          and {"|" and}
 *   and         unary {"&" unary}
 *   unary       "(" or ")" | t | f | ("Inf" | "Fin") "(" ["!"] NUMBER ")"
 */

#define CONDITION_DEPTH 500u

static bool acceptance_read_or(struct hoa_acceptance_reader *r, struct acceptance *out);

static bool too_many(struct hoa_acceptance_reader *r) {
  return hoa_text_error(
      r->text, arena_printf(r->arena,
                            "this condition has more than %u alternatives when it is "
                            "multiplied out: let another tool rewrite it to fewer, or to "
                            "Büchi acceptance",
                            ACCEPTANCE_ALTERNATIVES));
}

/* Returns the mark of a set or of its complement, adding it if it is new, or 64 if there are
 * too many. */
static uint32_t mark_of(struct hoa_acceptance *a, uint32_t set, bool inverted) {
  for (uint32_t m = 0; m < a->n_marks; m++)
    if (a->set[m] == set && (a->inverted >> m & 1) == (uint64_t)inverted)
      return m;
  if (a->n_marks == 64)
    return 64;
  a->set[a->n_marks] = set;
  a->inverted |= (uint64_t)inverted << a->n_marks;
  return a->n_marks++;
}

/* Reads the parenthesised set after Inf or Fin. */
static bool read_set(struct hoa_acceptance_reader *r, bool is_inf, struct acceptance *out) {
  static const char *const wrong =
      "the number of a set is expected here, in parentheses, as Inf(0), and below the number "
      "of sets";
  if (!hoa_text_take_punct(r->text, '('))
    return hoa_text_error(r->text, wrong);
  const bool inverted = hoa_text_take_punct(r->text, '!');
  if (r->text->token.kind != HOA_T_NUMBER || r->text->token.value >= r->out->n_sets)
    return hoa_text_error(r->text, wrong);
  const uint32_t mark = mark_of(r->out, r->text->token.value, inverted);
  if (mark == 64)
    return hoa_text_error(r->text,
                          "a condition over more than 64 acceptance sets cannot be read");
  hoa_text_take(r->text);
  const uint64_t bit = UINT64_C(1) << mark;
  *out = acceptance_of(r->arena, is_inf ? (struct acceptance_alternative){bit, 0}
                                        : (struct acceptance_alternative){0, bit});
  return hoa_text_take_punct(r->text, ')') || hoa_text_error(r->text, "')' is expected here");
}

static bool acceptance_read_unary(struct hoa_acceptance_reader *r, struct acceptance *out) {
  const struct hoa_token word = r->text->token;
  if (hoa_text_take_punct(r->text, '('))
    return acceptance_read_or(r, out) &&
           (hoa_text_take_punct(r->text, ')') ||
            hoa_text_error(r->text, "'&', '|' or ')' is expected here"));
  hoa_text_take(r->text);
  if (hoa_token_is(r->text->source, word, "t")) {
    *out = acceptance_of(r->arena, (struct acceptance_alternative){0, 0});
    return true;
  }
  if (hoa_token_is(r->text->source, word, "f")) {
    *out = (struct acceptance){0};
    return true;
  }
  const bool is_inf = hoa_token_is(r->text->source, word, "Inf");
  if (is_inf || hoa_token_is(r->text->source, word, "Fin"))
    return read_set(r, is_inf, out);
  r->text->token = word;
  return hoa_text_error(r->text,
                        "an acceptance condition is expected here: Inf, Fin, t, f or '('");
}

static bool acceptance_read_and(struct hoa_acceptance_reader *r, struct acceptance *out) {
  if (!acceptance_read_unary(r, out))
    return false;
  while (hoa_text_take_punct(r->text, '&')) {
    struct acceptance right = {0};
    if (!acceptance_read_unary(r, &right))
      return false;
    if (!acceptance_and(r->arena, out, &right))
      return too_many(r);
  }
  return true;
}

static bool acceptance_read_or(struct hoa_acceptance_reader *r, struct acceptance *out) {
  if (r->depth++ > CONDITION_DEPTH)
    return hoa_text_error(r->text, "this condition is nested too deeply");
  if (!acceptance_read_and(r, out))
    return false;
  while (hoa_text_take_punct(r->text, '|')) {
    struct acceptance right = {0};
    if (!acceptance_read_and(r, &right))
      return false;
    if (!acceptance_or(r->arena, out, &right))
      return too_many(r);
  }
  r->depth--;
  return true;
}

/* Reads the number of sets and the condition. Returns false after reporting one error. */
static bool hoa_acceptance_read(struct hoa_acceptance_reader *r) {
  *r->out = (struct hoa_acceptance){0};
  r->depth = 0;
  if (r->text->token.kind != HOA_T_NUMBER || r->text->token.value == UINT32_MAX)
    return hoa_text_error(r->text, "the number of acceptance sets is expected here");
  r->out->n_sets = r->text->token.value;
  hoa_text_take(r->text);
  return acceptance_read_or(r, &r->out->condition);
}

/* Returns the marks that refer to `set`, complemented or not. */
static uint64_t hoa_acceptance_in(const struct hoa_acceptance *a, uint32_t set) {
  uint64_t in = 0;
  for (uint32_t m = 0; m < a->n_marks; m++)
    if (a->set[m] == set)
      in |= UINT64_C(1) << m;
  return in;
}

/* ---- tokens ---- */

static bool expect_punct(struct reader *r, char punct, const char *what) {
  return hoa_text_take_punct(&r->text, punct) || hoa_text_error(&r->text, what);
}

static bool expect_number(struct reader *r, uint32_t below, uint32_t *value, const char *what) {
  if (r->text.token.kind != HOA_T_NUMBER || r->text.token.value >= below)
    return hoa_text_error(&r->text, what);
  *value = hoa_text_take(&r->text).value;
  return true;
}

/* The text of a string without quotes and escapes. */
static const char *text_of(struct reader *r, struct hoa_token t) {
  char *text = arena_alloc(r->arena, t.end - t.begin + 1u);
  uint32_t n = 0;
  for (uint32_t i = t.begin + 1; i + 1 < t.end; i++) {
    if (r->text.source->text[i] == '\\' && i + 2 < t.end)
      i++;
    const unsigned char c = (unsigned char)r->text.source->text[i];
    text[n++] = c < 32 || c == 127 ? ' ' : (char)c;
  }
  return text;
}

/* Reads a Boolean expression over atoms. out->positive gets the letters that satisfy it. */
static bool read_expression(struct reader *r, struct hoa_label *out) {
  struct hoa_label_reader labels = {
      .arena = r->arena, .text = &r->text, .aliases = &r->aliases, .n_atoms = r->hoa->n_atoms};
  return hoa_label_read(&labels, out);
}

/* ---- the header ---- */

static bool read_states(struct reader *r) {
  return expect_number(r, HOA_STATES + 1, &r->n_states,
                       "the number of states is expected here, at most 1000000");
}

static bool read_start(struct reader *r) {
  uint32_t *state = ARENA_PUSH(r->arena, &r->start);
  if (!expect_number(r, HOA_STATES, state, "the number of an initial state is expected here"))
    return false;
  if (hoa_text_at_punct(&r->text, '&'))
    return hoa_text_error(
        &r->text, "an alternating automaton cannot be read: write one without '&' between "
                  "states");
  return true;
}

static bool read_atoms(struct reader *r) {
  struct hoa *hoa = r->hoa;
  if (r->has_atoms)
    return hoa_text_error(&r->text, "AP: is given twice");
  r->has_atoms = true;
  if (!expect_number(r, LTL_ATOMS + 1, &hoa->n_atoms,
                     "the number of atomic propositions is expected here, at most 64"))
    return false;
  for (uint32_t i = 0; i < hoa->n_atoms; i++) {
    if (r->text.token.kind != HOA_T_STRING)
      return hoa_text_error(&r->text, "an atomic proposition is expected here, in quotes");
    const struct hoa_token token = hoa_text_take(&r->text);
    hoa->position[i] = (struct span){r->text.source, token.begin, token.end};
    hoa->atom[i] = text_of(r, token);
    for (uint32_t k = 0; k < i; k++)
      if (strcmp(hoa->atom[i], hoa->atom[k]) == 0)
        return hoa_text_error_at(&r->text, token, "this atomic proposition appears twice");
  }
  return true;
}

static bool read_alias(struct reader *r) {
  if (r->text.token.kind != HOA_T_ALIAS)
    return hoa_text_error(&r->text, "an alias is expected here, as @a");
  struct hoa_alias alias = {.name = hoa_text_take(&r->text)};
  if (!read_expression(r, &alias.label))
    return false;
  *ARENA_PUSH(r->arena, &r->aliases) = alias;
  return true;
}

static bool read_acceptance(struct reader *r) {
  struct hoa_acceptance_reader acceptance = {
      .arena = r->arena, .text = &r->text, .out = &r->acceptance};
  if (r->has_acceptance)
    return hoa_text_error(&r->text, "Acceptance: is given twice");
  r->has_acceptance = true;
  return hoa_acceptance_read(&acceptance);
}

/* Skips the values of a header item that does not affect the meaning. */
static void skip_values(struct reader *r) {
  while (r->text.token.kind == HOA_T_NAME || r->text.token.kind == HOA_T_NUMBER ||
         r->text.token.kind == HOA_T_STRING)
    hoa_text_take(&r->text);
}

static bool read_name(struct reader *r) {
  if (r->text.token.kind != HOA_T_STRING)
    return hoa_text_error(&r->text, "a name is expected here, in quotes");
  r->hoa->name = text_of(r, hoa_text_take(&r->text));
  return true;
}

/* Only stutter-invariant is compared with the automaton. */
static bool read_properties(struct reader *r) {
  while (r->text.token.kind == HOA_T_NAME) {
    const bool stutter = hoa_text_at(&r->text, "stutter-invariant");
    const struct hoa_token word = hoa_text_take(&r->text);
    r->hoa->declares_invariance |= stutter;
    if (stutter)
      r->stutter = word;
  }
  return true;
}

/* Reads one item of the header. An unknown one that begins with a capital letter may change the
 * meaning. A header token excludes its colon, so reading resumes at end + 1. */
static bool read_item(struct reader *r) {
  const struct hoa_token header = hoa_text_take(&r->text);
  static const struct {
    const char *name;
    bool (*read)(struct reader *);
  } known[] = {
      {"States", read_states},        {"Start", read_start},           {"AP", read_atoms},
      {"Alias", read_alias},          {"Acceptance", read_acceptance}, {"name", read_name},
      {"properties", read_properties}};
  r->text.token = hoa_token_at(r->text.source, header.end + 1);
  for (size_t i = 0; i < COUNT_OF(known); i++)
    if (hoa_token_is(r->text.source, header, known[i].name))
      return known[i].read(r);
  if (isupper((unsigned char)r->text.source->text[header.begin]))
    return hoa_text_error_at(&r->text, header,
                             "this part of the header is not known, and may change what the "
                             "automaton means");
  skip_values(r);
  return true;
}

static bool read_header(struct reader *r) {
  if (r->text.token.kind != HOA_T_HEADER || !hoa_text_at(&r->text, "HOA"))
    return hoa_text_error(&r->text, "an automaton in this format begins with HOA: v1");
  r->text.token = hoa_token_at(r->text.source, r->text.token.end + 1);
  if (!hoa_text_at(&r->text, "v1"))
    return hoa_text_error(&r->text, "only version v1 of the format can be read");
  hoa_text_take(&r->text);
  while (r->text.token.kind == HOA_T_HEADER)
    if (!read_item(r))
      return false;
  if (!hoa_text_at(&r->text, "--BODY--"))
    return hoa_text_error(&r->text, "a part of the header or --BODY-- is expected here");
  if (!r->has_acceptance)
    return hoa_text_error(&r->text, "the header lacks Acceptance:");
  hoa_text_take(&r->text);
  return true;
}

/* ---- the body ---- */

/* Reads an optional list such as {0 2} and adds the marks of these sets to *in. A mark may
 * stand for a set's complement, as in Inf(!0); hoa_acceptance_marks() flips those once all sets
 * of an edge are known. */
static bool read_sets(struct reader *r, uint64_t *in) {
  if (!hoa_text_take_punct(&r->text, '{'))
    return true;
  while (!hoa_text_take_punct(&r->text, '}')) {
    uint32_t set = 0;
    if (!expect_number(r, r->acceptance.n_sets, &set,
                       "the number of a set or '}' is expected here"))
      return false;
    *in |= hoa_acceptance_in(&r->acceptance, set);
  }
  return true;
}

static bool read_label(struct reader *r, struct hoa_label *out, bool *present) {
  *present = hoa_text_take_punct(&r->text, '[');
  return !*present ||
         (read_expression(r, out) && expect_punct(r, ']', "'&', '|' or ']' is expected here"));
}

static bool read_state_number(struct reader *r, uint32_t *state, const char *what) {
  const uint32_t below = r->n_states == UINT32_MAX ? HOA_STATES : r->n_states;
  if (!expect_number(r, below, state, what))
    return false;
  if (*state >= r->highest)
    r->highest = *state + 1;
  return true;
}

static bool define_state(struct reader *r, struct hoa_token token, uint32_t state) {
  while (r->defined.n <= state)
    *ARENA_PUSH(r->arena, &r->defined) = false;
  if (r->defined.at[state])
    return hoa_text_error_at(&r->text, token, "this state appears twice");
  r->defined.at[state] = true;
  return true;
}

/* The letter that the i-th edge of a state reads, if labels are implicit: bit k of i is the
 * value of atom k. So `n_implicit >> n_atoms` is non-zero once a state has an edge for every
 * letter. */
static struct label implicit_label(struct reader *r, uint32_t i) {
  const uint64_t all = (UINT64_C(1) << r->hoa->n_atoms) - 1;
  return label_of_cube(r->arena, (struct label_cube){i, all & ~(uint64_t)i});
}

/* The state whose edges are being read. Its label and marks apply to all of them. */
struct state {
  uint32_t number;
  struct hoa_label label;
  bool has_label;
  uint64_t marks;
  uint32_t n_implicit, n_explicit;
};

static bool read_edge(struct reader *r, struct state *s) {
  struct buchi_edge e = {.from = s->number, .marks = s->marks};
  struct hoa_label label = {0};
  bool has_label;
  const struct hoa_token token = r->text.token;
  if (!read_label(r, &label, &has_label) ||
      !read_state_number(r, &e.to, "the number of a state is expected here"))
    return false;
  if (hoa_text_at_punct(&r->text, '&'))
    return hoa_text_error(
        &r->text, "an alternating automaton cannot be read: write one without '&' between "
                  "states");
  if (!read_sets(r, &e.marks))
    return false;
  if (has_label && s->has_label)
    return hoa_text_error_at(&r->text, token, "the state and this edge both have a label");
  e.label = has_label ? label.positive : s->label.positive;
  if (has_label || s->has_label) {
    s->n_explicit++;
  } else {
    if (r->hoa->n_atoms > IMPLICIT_ATOMS || s->n_implicit >> r->hoa->n_atoms != 0)
      return hoa_text_error_at(
          &r->text, token,
          r->hoa->n_atoms > IMPLICIT_ATOMS
              ? "this edge has no label, which needs at most 16 atomic propositions"
              : "this edge has no label, and the state has more edges than the alphabet has "
                "letters");
    e.label = implicit_label(r, s->n_implicit++);
  }
  if (s->n_explicit > 0 && s->n_implicit > 0)
    return hoa_text_error_at(&r->text, token,
                             "some edges of this state have a label and some have none");
  e.marks = hoa_acceptance_marks(&r->acceptance, e.marks);
  *ARENA_PUSH(r->arena, &r->edges) = e;
  return true;
}

static bool read_state(struct reader *r) {
  struct state s = {0};
  const struct hoa_token token = hoa_text_take(&r->text);
  r->text.token = hoa_token_at(r->text.source, token.end + 1);
  if (!read_label(r, &s.label, &s.has_label) ||
      !read_state_number(r, &s.number,
                         "the number of a state is expected here, below States:") ||
      !define_state(r, token, s.number))
    return false;
  if (r->text.token.kind == HOA_T_STRING)
    hoa_text_take(&r->text);
  if (!read_sets(r, &s.marks))
    return false;
  while (r->text.token.kind == HOA_T_NUMBER || hoa_text_at_punct(&r->text, '['))
    if (!read_edge(r, &s))
      return false;
  return s.n_implicit == 0 || s.n_implicit >> r->hoa->n_atoms != 0 ||
         hoa_text_error_at(&r->text, token,
                           "edges without labels must be as many as there are letters");
}

static bool read_body(struct reader *r) {
  while (r->text.token.kind == HOA_T_HEADER && hoa_text_at(&r->text, "State"))
    if (!read_state(r))
      return false;
  if (hoa_text_at(&r->text, "--ABORT--"))
    return hoa_text_error(&r->text, "the tool that wrote this automaton aborted it");
  if (!hoa_text_at(&r->text, "--END--"))
    return hoa_text_error(&r->text, "State:, an edge or --END-- is expected here");
  return true;
}

/* ---- the automaton ---- */

/* Returns the initial state. Unless there is exactly one, adds a state with the edges of all of
 * them. */
static uint32_t initial_state(struct reader *r, uint32_t *n_states) {
  if (r->start.n == 1)
    return r->start.at[0];
  const uint32_t initial = (*n_states)++;
  const uint32_t n = r->edges.n;
  bool *is_start = ARENA_ARRAY(r->arena, *n_states, bool);
  for (uint32_t i = 0; i < r->start.n; i++)
    is_start[r->start.at[i]] = true;
  for (uint32_t i = 0; i < n; i++)
    if (is_start[r->edges.at[i].from]) {
      struct buchi_edge e = r->edges.at[i];
      e.from = initial;
      *ARENA_PUSH(r->arena, &r->edges) = e;
    }
  return initial;
}

/* Rejects a false declaration of stutter invariance. One that cannot be decided counts for
 * nothing, since the reductions would rely on it. */
static bool check_stutter(struct reader *r) {
  struct hoa *hoa = r->hoa;
  const enum stutter is = stutter_of(hoa->buchi);
  if (hoa->declares_invariance && is == STUTTER_SENSITIVE)
    return hoa_text_error_at(&r->text, r->stutter,
                             "the automaton is not stutter-invariant: leave this word out");
  hoa->stutter_invariant = is == STUTTER_INVARIANT;
  return true;
}

/* Builds the Büchi automaton from the edges that were read. */
static bool finish(struct reader *r) {
  uint32_t n_states = r->n_states == UINT32_MAX ? r->highest : r->n_states;
  for (uint32_t i = 0; i < r->start.n; i++)
    if (r->start.at[i] >= n_states) {
      if (r->n_states != UINT32_MAX)
        return hoa_text_error(&r->text, "an initial state is not below States:");
      n_states = r->start.at[i] + 1;
    }
  const uint32_t initial = initial_state(r, &n_states);
  r->hoa->buchi = remove_fin(r->arena, n_states, initial, &r->edges, &r->acceptance.condition);
  if (r->hoa->buchi == NULL)
    return hoa_text_error(
        &r->text, "the automaton is too large for its acceptance condition, which has many "
                  "alternatives: let another tool rewrite it to Büchi acceptance");
  return check_stutter(r);
}

/* Skips --END--. False if no automaton follows. Other text is ignored with a warning, unless it
 * may be part of an automaton. */
static bool has_next(struct hoa_text *text) {
  hoa_text_take(text);
  const struct hoa_token t = text->token;
  if (t.kind == HOA_T_END)
    return false;
  const char *rest = text->source->text + t.begin;
  const size_t n = text->source->length - t.begin;
  if (memmem(rest, n, "HOA", 3) != NULL || memmem(rest, n, "--END--", 7) != NULL)
    return true;
  diag_warning(text->diag, ((struct span){text->source, t.begin, t.end}),
               "the text after --END-- is not an automaton and is ignored");
  return false;
}

struct hoa *hoa_read(struct arena *arena, struct diag *diag, const struct source *source) {
  struct hoa_text text = {diag, source, hoa_token_at(source, 0)};
  struct hoa *first = NULL, **link = &first;
  do {
    struct reader r = {.arena = arena, .text = text, .n_states = UINT32_MAX};
    r.hoa = ARENA_NEW(arena, struct hoa);
    *link = r.hoa;
    r.hoa->name = "";
    if (!read_header(&r) || !read_body(&r) || !finish(&r))
      return NULL;
    link = &r.hoa->next;
    text = r.text;
  } while (has_next(&text));
  return first;
}
