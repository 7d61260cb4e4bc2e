/* front_end.c - see front_end.h. */
#include "driver/config/front_end.h"

#include <string.h>

enum { DEFAULT_BUFFER = 4 }; /* the stores in a buffer of weak memory */

/* All *n values that were given for an option. */
static const char **texts(struct arena *arena, const struct options *o, enum option option,
                          uint32_t *n) {
  const char **list = ARENA_ARRAY(arena, o->n_given + 1, const char *);
  uint32_t cursor = 0;
  *n = 0;
  for (const char *text; (text = options_next(o, option, &cursor)) != NULL;)
    list[(*n)++] = text;
  return list;
}

/* The items of all values, which are lists with commas. */
static struct weak_words words_of(struct arena *arena, const struct options *o,
                                  enum option option) {
  struct {
    const char **at;
    uint32_t n, capacity;
  } words = {0};
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, option, &cursor)) != NULL;)
    for (bool has_more = true; has_more; text += strcspn(text, ",") + 1) {
      *ARENA_PUSH(arena, &words) = arena_text(arena, text, strcspn(text, ","));
      has_more = strchr(text, ',') != NULL;
    }
  return (struct weak_words){words.at, words.n};
}

/* The check of a mutant never has --mutant, whose text carries its marks instead. */
struct weak_options front_end_weak(const struct options *o, struct arena *arena) {
  const struct option_value *v = o->value;
  return (struct weak_options){
      .model = (enum ts_memory_model)v[OPTION_MEMORY_MODEL].number,
      .bound = v[OPTION_BUFFER].given ? (uint32_t)v[OPTION_BUFFER].number : DEFAULT_BUFFER,
      .when_full = (enum ts_full_buffer)v[OPTION_FULL_BUFFER].number,
      .reading = (enum ts_reading)v[OPTION_READING].number,
      .observes_prints = v[OPTION_REFINES].given,
      .locked = words_of(arena, o, OPTION_LOCKED),
      .barrier = words_of(arena, o, OPTION_BARRIER),
      .role = {[TS_DELAYED] = words_of(arena, o, OPTION_DELAYED),
               [TS_GHOST] = words_of(arena, o, OPTION_GHOST),
               [TS_STRONG] = words_of(arena, o, OPTION_STRONG)},
      .inherited = v[OPTION_MUTANT].given ? NULL : v[OPTION_MUTANT].text,
      .fence = words_of(arena, o, OPTION_FENCE),
      .no_fence = words_of(arena, o, OPTION_NO_FENCE)};
}

size_t front_end_single_size(const char *text) {
  const size_t name = strcspn(text, "=") + 1;
  size_t length = 0;
  while (text[length] != '\0' && text[length] != ',' && strncmp(text + length, "..", 2) != 0)
    length++;
  const char *at = text + length;
  while (name < length && (*at == ',' || strncmp(at, "..", 2) == 0)) {
    at += *at == ',' ? 1 : 2;
    if (strncmp(at, text + name, length - name) != 0)
      return 0;
    at += length - name;
  }
  return *at == '\0' ? length : 0;
}

static bool excludes_claims(const struct options *o, const struct config *c) {
  return o->command == COMMAND_CHECK && c->properties.omits_acceptance;
}

/* Claims that --property leaves unchecked would only hinder the reductions. They stay where the
 * states must be those of a checkpoint, of Spin, or of an unreduced search. */
static bool may_skip_claims(const struct options *o, const struct config *c) {
  return excludes_claims(o, c) && !o->is_for_spin && !o->value[OPTION_SPIN].given &&
         !config_has_checkpoint(c) && (c->methods.reductions.is_given || !c->plan.is_manual);
}

void front_end_language(const struct options *o, const struct config *c, struct arena *arena,
                        struct language_options *how) {
  const struct option_value *v = o->value;
  const char **define = texts(arena, o, OPTION_DEFINE, &how->n_defines);
  uint32_t cursor = 0;
  how->n_fixed = 0;
  for (const char *text; (text = options_next(o, OPTION_VARY, &cursor)) != NULL; how->n_fixed++)
    define[how->n_defines++] = front_end_single_size(text) > 0
                                   ? arena_text(arena, text, front_end_single_size(text))
                                   : text;
  how->define = define;
  how->goal = texts(arena, o, OPTION_REACHABLE, &how->n_goals);
  how->value = texts(arena, o, OPTION_VALUES, &how->n_values);
  how->include = texts(arena, o, OPTION_INCLUDE, &how->n_includes);
  how->claim_file = texts(arena, o, OPTION_CLAIM_FILE, &how->n_claim_files);
  how->specification = v[OPTION_REFINES].given ? v[OPTION_REFINES].text : NULL;
  how->link = texts(arena, o, OPTION_LINK, &how->n_links);
  how->ignores_assertions = v[OPTION_NO_ASSERTIONS].given;
  how->ignores_xr_xs = v[OPTION_NO_XR_XS].given;
  how->forbids_overflow = (v[OPTION_PROPERTY].number & OPTIONS_NO_OVERFLOW) != 0;
  how->claim = texts(arena, o, OPTION_CLAIM, &how->n_claims);
  how->omits_claims = excludes_claims(o, c) && how->n_claims == 0;
  how->skips_claims = may_skip_claims(o, c);
  how->formula = texts(arena, o, OPTION_LTL, &how->n_formulas);
  how->premises = c->model.memory_model == TS_SC ? PREMISES_AS_PAIRS : PREMISES_TRANSLATED;
  how->acceptance =
      (c->properties.named & OPTIONS_ACCEPTANCE) != 0 || c->properties.implies_labels;
  how->progress = (c->properties.named & OPTIONS_PROGRESS) != 0;
  how->implies_progress = c->properties.implies_labels;
  how->sends_may_lose = v[OPTION_SEND_FULL].number == OPTIONS_LOSE;
  how->token_bits = 8u << v[OPTION_TOKEN_BITS].number; /* 8, 16, 32 in this order */
  how->end_needs_empty = v[OPTION_END_QUEUES].number == OPTIONS_EMPTY;
  how->allow_c = c->model.allows_c || o->is_for_spin;
  how->is_tolerant = o->is_for_spin || o->is_mutant;
  how->as_spin = v[OPTION_SPIN].given;
  how->is_plain = o->is_for_spin;
  how->compiler = c->model.compiler;
  how->no_remarks = (v[OPTION_WARN].number & OPTIONS_WARN_NO_SPIN) != 0;
  how->no_suspects = (v[OPTION_WARN].number & OPTIONS_WARN_NO_SUSPECT) != 0;
}
