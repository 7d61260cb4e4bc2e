/* mutation.c - builds mutations, and selects those that are checked. See mutation.h. */
#include "lang/mutation.h"

#include "base/system/sort.h"

#include <ctype.h>
#include <string.h>

const char *mutation_text(struct arena *arena, struct span span) {
  return arena_text(arena, span.source->text + span.begin, span.end - span.begin);
}

struct mutation mutation_of_comparison(struct span span) {
  const bool is_strict = span.end - span.begin <= 1;
  const char *text = is_strict ? "<=" : "<";
  if (span.source->text[span.begin] == '>')
    text = is_strict ? ">=" : ">";
  return (struct mutation){
      .kind = MUTATION_BOUNDARY, .span = span, .text = text, .subject = span};
}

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

static bool is_gap(char c) {
  return strchr(" \t\r\n\\", c) != NULL;
}

/* The detector divides by zero if only the operand makes the chain false, or true for ||. It
 * needs a guard, where nothing but the truth of the remaining operands counts. */
struct mutation mutation_of_drop(struct arena *arena, struct span span, struct span sign,
                                 struct span chain, bool is_and,
                                 enum mutation_direction weakened) {
  const char *text = span.source->text;
  struct mutation m = {.kind = MUTATION_DROP,
                       .span = span,
                       .text = "",
                       .subject = span,
                       .other = sign,
                       .direction = is_and ? weakened : -weakened};
  if (span.begin == sign.begin) {
    m.subject.begin = sign.end;
    while (is_gap(text[m.subject.begin]))
      m.subject.begin++;
    while (m.span.begin > 0 && text[m.span.begin - 1] == ' ' &&
           !isalnum((unsigned char)text[span.end]))
      m.span.begin--;
  } else {
    m.subject.end = sign.begin;
    while (is_gap(text[m.subject.end - 1]))
      m.subject.end--;
    m.span.end += (uint32_t)strspn(text + span.end, " ");
  }
  if (weakened == MUTATION_EITHER || !span_contains(chain, span))
    return m;
  m.detected = chain;
  m.detector = arena_printf(
      arena, is_and ? "((%s %s) && 1 / ((%s) != 0))" : "((%s %s) || 1 / ((%s) == 0) - 1)",
      mutation_text(arena, (struct span){span.source, chain.begin, span.begin}),
      mutation_text(arena, (struct span){span.source, span.end, chain.end}),
      mutation_text(arena, m.subject));
  return m;
}

/* A drop is known by its operator and its side, since a use in a property shows no more. */
static uint64_t place_of(const struct mutation *m) {
  if (m->kind == MUTATION_DROP)
    return 2 * (uint64_t)m->other.begin + (m->subject.begin > m->other.begin ? 1 : 0);
  return 2 * (uint64_t)m->subject.begin;
}

int mutation_compare(const struct mutation *x, const struct mutation *y) {
  if (!span_same_file(x->span, y->span))
    return strcmp(x->span.source->name, y->span.source->name);
  if (place_of(x) != place_of(y))
    return place_of(x) < place_of(y) ? -1 : 1;
  return (int)x->kind - (int)y->kind;
}

/* The first use of a mutation stands for all, so incidental ones come last. */
static int compare_uses(const void *a, const void *b) {
  const struct mutation *x = a, *y = b;
  const int order = mutation_compare(x, y);
  return order != 0 ? order : (int)x->is_incidental - (int)y->is_incidental;
}

static bool has_token(const struct pair_map *tokens, uint32_t first, uint32_t end) {
  while (first < end && pair_map_find(tokens, first, 0) == PAIR_MAP_NONE)
    first++;
  return first < end;
}

static bool is_useful(const struct mutation *m, const struct pair_map *shared) {
  return m->kind != MUTATION_SWAP ||
         (strncmp(m->text, m->span.source->text + m->span.begin, m->span.end - m->span.begin) !=
              0 &&
          has_token(shared, m->first, m->middle) && has_token(shared, m->middle, m->end));
}

/* Removing the only call of a macro with one statement is the same as removing that. */
static void mark_repeated_calls(struct mutations *list, struct arena *arena) {
  struct pair_map removed = {0};
  struct mutation *const end = list->at + list->n;
  for (const struct mutation *m = list->at; m < end; m++)
    if (m->kind == MUTATION_REMOVE && !m->is_macro_call && m->next_use == NULL &&
        pair_map_find(&removed, m->first, m->end) == PAIR_MAP_NONE)
      pair_map_add(arena, &removed, m->first, m->end, 0);
  for (struct mutation *m = list->at; m < end; m++)
    m->is_incidental |=
        m->is_macro_call && pair_map_find(&removed, m->first, m->end) != PAIR_MAP_NONE;
}

void mutation_select(struct mutations *list, const struct ir_model *model) {
  struct mutation *use = list->at;
  const uint32_t n = list->n;
  const struct pair_map shared = mutation_shared_tokens(model);
  if (n == 0)
    return;
  sort_items(use, n, sizeof *use, compare_uses);
  *list = (struct mutations){.guards = list->guards};
  for (uint32_t i = 0, k = 0; i < n; i = k) {
    bool is_wanted = false;
    for (; k < n && mutation_compare(&use[i], &use[k]) == 0; k++) {
      is_wanted = is_wanted || (!use[k].is_incidental && is_useful(&use[k], &shared));
      use[i].is_property |= use[k].is_property;
      if (use[k].detector == NULL || use[k].detected.begin != use[i].detected.begin ||
          use[k].detected.end != use[i].detected.end)
        use[i].detector = NULL;
      if (k > i)
        use[k - 1].next_use = &use[k];
    }
    use[i].is_incidental = !is_wanted;
    if (source_of_name(model->arena, use[i].span.source->name) != NULL)
      *ARENA_PUSH(model->arena, list) = use[i];
  }
  if (list->n > 0)
    mark_repeated_calls(list, model->arena);
}
