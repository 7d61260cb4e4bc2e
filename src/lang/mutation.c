/* mutation.c - the parts of `cairn mutate` that the front ends share. See mutation.h for the
 * terms mutation, mutant, use and detector.
 *
 * A front end walks its syntax tree and lists the uses of all mutations. The first part of this
 * file builds those whose text is the same in every language. The second merges the uses of
 * each mutation into one entry, and decides whether its mutant is worth a check.
 */
#include "lang/mutation.h"

#include "base/system/sort.h"

#include <ctype.h>
#include <string.h>

/* ---- comparisons and swaps ---- */

const char *mutation_text(struct arena *arena, struct span span) {
  return arena_text(arena, span.source->text + span.begin, span.end - span.begin);
}

struct mutation mutation_of_comparison(struct span span) {
  const bool is_strict = span.end - span.begin <= 1; /* it is < or >, and so one byte long */
  const char *text = is_strict ? "<=" : "<";
  if (span.source->text[span.begin] == '>')
    text = is_strict ? ">=" : ">";
  return (struct mutation){
      .kind = MUTATION_BOUNDARY, .span = span, .text = text, .subject = span};
}

/* The text between the two statements stays between them. */
struct mutation mutation_of_swap(struct arena *arena, struct span a, struct span b,
                                 const char *separator) {
  const char *gap = mutation_text(arena, (struct span){a.source, a.end, b.begin});
  const char *text = arena_printf(arena, "%s%s%s%s%s", mutation_text(arena, b), separator, gap,
                                  mutation_text(arena, a), separator);
  return (struct mutation){.kind = MUTATION_SWAP,
                           .span = {a.source, a.begin, b.end},
                           .text = text,
                           .subject = a,
                           .other = b};
}

/* ---- drops ---- */

/* A *chain* is a series of operands that are joined by && alone, or by || alone. A *drop*
 * deletes one operand with one operator: the first operand with the operator after it, and any
 * other with the operator before it. So in `a && b && c`, the three drops delete the texts
 * `a &&`, `&& b` and `&& c`. In a drop, `subject` is the operand and `other` is the operator.
 */

/* True for white space, and for the backslash that continues a macro on the next line. */
static bool is_gap(char c) {
  return strchr(" \t\r\n\\", c) != NULL;
}

/* Narrows the subject of a drop to its operand. It also widens the span by the blanks on the
 * far side of the operator. Before a right operand they stay if a word follows the span, which
 * would otherwise join the text before it. */
static void delimit_operand(struct mutation *drop) {
  const char *text = drop->span.source->text;
  const struct span sign = drop->other;
  const bool is_right_operand = drop->span.begin == sign.begin;
  if (is_right_operand) {
    const bool word_follows = isalnum((unsigned char)text[drop->span.end]);
    drop->subject.begin = sign.end;
    while (is_gap(text[drop->subject.begin]))
      drop->subject.begin++;
    while (!word_follows && drop->span.begin > 0 && text[drop->span.begin - 1] == ' ')
      drop->span.begin--;
  } else {
    drop->subject.end = sign.begin;
    while (is_gap(text[drop->subject.end - 1]))
      drop->subject.end--;
    drop->span.end += (uint32_t)strspn(text + drop->span.end, " ");
  }
}

/* The text that replaces the whole chain in the detector of a drop. It is true when the
 * remaining operands are, but divides by zero where the dropped one would have changed the
 * result:
 *
 *   a && b without b:   ((a) && 1 / ((b) != 0))       fails if a is true and b is false
 *   a || b without b:   ((a) || 1 / ((b) == 0) - 1)   fails if a is false and b is true
 */
static const char *detector_of_drop(struct arena *arena, struct span chain, struct span deleted,
                                    struct span operand, bool is_and) {
  return arena_printf(
      arena, is_and ? "((%s %s) && 1 / ((%s) != 0))" : "((%s %s) || 1 / ((%s) == 0) - 1)",
      mutation_text(arena, (struct span){deleted.source, chain.begin, deleted.begin}),
      mutation_text(arena, (struct span){deleted.source, deleted.end, chain.end}),
      mutation_text(arena, operand));
}

/* Dropping an operand weakens a chain of &&, and strengthens one of ||.
 *
 * The detector notices only changes of the chain's truth. But the mutant `a` of `a && b` may
 * also have another nonzero value, so there is a detector only where a guard tests the chain.
 */
struct mutation mutation_of_drop(struct arena *arena, struct span span, struct span sign,
                                 struct span chain, bool is_and,
                                 enum mutation_direction weakened) {
  struct mutation m = {.kind = MUTATION_DROP,
                       .span = span,
                       .text = "",
                       .subject = span,
                       .other = sign,
                       .direction = is_and ? weakened : -weakened};
  delimit_operand(&m);
  const bool only_truth_counts = weakened != MUTATION_EITHER;
  if (only_truth_counts && span_contains(chain, span)) {
    m.detected = chain;
    m.detector = detector_of_drop(arena, chain, span, m.subject, is_and);
  }
  return m;
}

/* ---- the order of mutations ---- */

/* Two uses belong to the same mutation if they have the same file, kind and place.
 *
 * The place is where the subject begins, except for a drop. In some text, such as a property,
 * the Promela front end does not find out where operands begin. It lists two drops with an
 * empty subject for each && and ||, one for either side. These must match the full drops from
 * other uses of the same macro, so the place of a drop is that of its operator, with the
 * operand's side. */
struct place {
  uint32_t offset;
  bool is_right_operand;
};

static struct place place_of(const struct mutation *m) {
  if (m->kind == MUTATION_DROP)
    return (struct place){m->other.begin,
                          .is_right_operand = m->subject.begin > m->other.begin};
  return (struct place){.offset = m->subject.begin};
}

int mutation_compare(const struct mutation *x, const struct mutation *y) {
  if (!span_same_file(x->span, y->span))
    return strcmp(x->span.source->name, y->span.source->name);
  const struct place a = place_of(x), b = place_of(y);
  if (a.offset != b.offset)
    return a.offset < b.offset ? -1 : 1;
  if (a.is_right_operand != b.is_right_operand)
    return a.is_right_operand ? 1 : -1;
  return (int)x->kind - (int)y->kind;
}

/* The first use of a mutation supplies its text. An incidental use may lack that, as the drops
 * with an empty subject do, so those come last. */
static int compare_uses(const void *a, const void *b) {
  const struct mutation *x = a, *y = b;
  const int order = mutation_compare(x, y);
  return order != 0 ? order : (int)x->is_incidental - (int)y->is_incidental;
}

/* ---- selection ---- */

/* The parser numbers the tokens of the model, and each edge of the IR has the number of one in
 * its statement. True if an edge with a number from `first` up to `end` accesses shared data.
 * `shared` is the result of mutation_shared_tokens(). */
static bool accesses_shared(const struct pair_map *shared, uint32_t first, uint32_t end) {
  while (first < end && pair_map_find(shared, first, 0) == PAIR_MAP_NONE)
    first++;
  return first < end;
}

/* True if this use is a reason to check the mutant. A swap is meant to find an order of
 * accesses that matters to other processes, so both statements must access shared data, and
 * differ. */
static bool is_worth_checking(const struct mutation *use, const struct pair_map *shared) {
  if (use->is_incidental || use->kind != MUTATION_SWAP)
    return !use->is_incidental;
  const char *original = use->span.source->text + use->span.begin;
  return strncmp(use->text, original, use->span.end - use->span.begin) != 0 &&
         accesses_shared(shared, use->first, use->middle) &&
         accesses_shared(shared, use->middle, use->end);
}

/* Links the n uses of one mutation, and returns the first, which now stands for all. It
 * keeps its detector only if each use has one for the same span: a macro's `a && b` may be a
 * whole chain at one call, and part of a longer one at another. */
static struct mutation merge_uses(struct mutation *use, uint32_t n,
                                  const struct pair_map *shared) {
  for (uint32_t k = 1; k < n; k++)
    use[k - 1].next_use = &use[k];
  struct mutation merged = use[0];
  merged.is_incidental = true;
  for (uint32_t k = 0; k < n; k++) {
    merged.is_incidental &= !is_worth_checking(&use[k], shared);
    merged.is_property |= use[k].is_property;
    if (use[k].detector == NULL || use[k].detected.begin != merged.detected.begin ||
        use[k].detected.end != merged.detected.end)
      merged.detector = NULL;
  }
  return merged;
}

/* If `#define RELEASE lock = 0` is called once, removing the call and removing the assignment
 * give the same model. Such a pair is recognised by its equal range of tokens, and the removal
 * of the call becomes incidental. */
static void mark_redundant_calls(struct mutations *list, struct arena *arena) {
  struct pair_map removed = {0}; /* the ranges of the removed statements that have one use */
  struct mutation *const end = list->at + list->n;
  for (const struct mutation *m = list->at; m < end; m++)
    if (m->kind == MUTATION_REMOVE && !m->is_macro_call && m->next_use == NULL &&
        pair_map_find(&removed, m->first, m->end) == PAIR_MAP_NONE)
      pair_map_add(arena, &removed, m->first, m->end, 0);
  for (struct mutation *m = list->at; m < end; m++)
    m->is_incidental |=
        m->is_macro_call && pair_map_find(&removed, m->first, m->end) != PAIR_MAP_NONE;
}

/* False for text that was not read from a file, such as the value of a -D option. */
static bool is_in_file(const struct mutation *m, struct arena *arena) {
  return source_of_name(arena, m->span.source->name) != NULL;
}

/* The list gets a new array, and each `next_use` points into the old one. */
void mutation_select(struct mutations *list, const struct ir_model *model) {
  struct mutation *use = list->at;
  const uint32_t n = list->n;
  const struct pair_map shared = mutation_shared_tokens(model);
  if (n == 0)
    return;
  sort_items(use, n, sizeof *use, compare_uses);
  *list = (struct mutations){.guards = list->guards};
  for (uint32_t first = 0, end = 0; first < n; first = end) {
    while (end < n && mutation_compare(&use[first], &use[end]) == 0)
      end++;
    if (is_in_file(&use[first], model->arena))
      *ARENA_PUSH(model->arena, list) = merge_uses(use + first, end - first, &shared);
  }
  if (list->n > 0)
    mark_redundant_calls(list, model->arena);
}
