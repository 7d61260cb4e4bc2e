/* mutation.c - builds mutations, and selects those that are checked. See mutation.h. */
#include "lang/mutation.h"

#include "base/system/sort.h"

#include <string.h>

const char *mutation_text(struct arena *arena, struct span span) {
  return arena_text(arena, span.source->text + span.begin, span.end - span.begin);
}

struct mutation mutation_of_comparison(struct span span) {
  static const char *const moved[2][2] = {{"<=", "<"}, {">=", ">"}};
  const char *text = moved[span.source->text[span.begin] == '>'][span.end - span.begin > 1];
  return (struct mutation){MUTATION_BOUNDARY, span, text, .subject = span};
}

struct mutation mutation_of_swap(struct arena *arena, struct span a, struct span b,
                                 const char *separator) {
  const char *gap = mutation_text(arena, (struct span){a.source, a.end, b.begin});
  const char *text = arena_printf(arena, "%s%s%s%s%s", mutation_text(arena, b), separator, gap,
                                  mutation_text(arena, a), separator);
  return (struct mutation){
      MUTATION_SWAP, {a.source, a.begin, b.end}, text, .subject = a, .other = b};
}

static int compare_places(const void *a, const void *b) {
  const struct mutation *x = a, *y = b;
  if (!span_same_file(x->span, y->span))
    return strcmp(x->span.source->name, y->span.source->name);
  if (x->subject.begin != y->subject.begin)
    return x->subject.begin < y->subject.begin ? -1 : 1;
  return (int)x->kind - (int)y->kind;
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

void mutation_select(struct mutations *list, const struct ir_model *model) {
  struct mutation *use = list->at;
  const uint32_t n = list->n;
  const struct pair_map shared = mutation_shared_tokens(model);
  if (n > 0)
    sort_items(use, n, sizeof *use, compare_places);
  *list = (struct mutations){.checks = list->checks};
  for (uint32_t i = 0, k = 0; i < n; i = k) {
    bool is_wanted = false, is_property = false;
    for (; k < n && compare_places(&use[i], &use[k]) == 0; k++) {
      is_wanted = is_wanted || (!use[k].is_incidental && is_useful(&use[k], &shared));
      is_property |= use[k].is_property;
      if (k > i)
        use[k - 1].next_use = &use[k];
    }
    if (is_wanted && !is_property &&
        source_of_name(model->arena, use[i].span.source->name) != NULL)
      *ARENA_PUSH(model->arena, list) = use[i];
  }
}
