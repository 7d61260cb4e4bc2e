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

#include "lang/ltl/hoa_acceptance.h"
#include "lang/ltl/hoa_label.h"
#include "lang/ltl/remove_fin.h"
#include "lang/ltl/stutter.h"

#include <ctype.h>
#include <string.h>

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

/* Only stutter-invariant is kept. The other properties are recomputed or not used. */
static bool read_properties(struct reader *r) {
  while (r->text.token.kind == HOA_T_NAME) {
    const bool stutter = hoa_text_at(&r->text, "stutter-invariant");
    const struct hoa_token word = hoa_text_take(&r->text);
    r->hoa->stutter_invariant |= stutter;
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
  for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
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

/* Rejects a false declaration of stutter invariance, since partial order reduction relies on
 * it. One that cannot be decided is trusted. */
static bool check_stutter(struct reader *r) {
  struct hoa *hoa = r->hoa;
  const enum stutter is = stutter_of(hoa->buchi);
  if (hoa->stutter_invariant && is == STUTTER_SENSITIVE)
    return hoa_text_error_at(&r->text, r->stutter,
                             "the automaton is not stutter-invariant: leave this word out");
  hoa->stutter_invariant |= is == STUTTER_INVARIANT;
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
    *link = r.hoa = ARENA_NEW(arena, struct hoa);
    r.hoa->name = "";
    if (!read_header(&r) || !read_body(&r) || !finish(&r))
      return NULL;
    link = &r.hoa->next;
    text = r.text;
  } while (has_next(&text));
  return first;
}
