/* dead_rules.c - see dead_rules.h. */
#include "search/symbolic/dead_rules.h"

#include "base/bits.h"

#include <string.h>

/* A stored rule has its cell, its key and its table. */
enum { RULE_WORDS = 2 + sizeof(struct dead_table) / sizeof(uint32_t) };

/* ---- tables ---- */

struct dead_span dead_span_of(int64_t low, int64_t high) {
  return (struct dead_span){(int16_t)MIN_OF(MAX_OF(low, -1), DEAD_VALUES),
                            (int16_t)MIN_OF(MAX_OF(high, -1), DEAD_VALUES)};
}

/* The values of the span in one word of a table. */
static uint64_t mask_of(struct dead_span s, int word) {
  const int low = MAX_OF(s.low - 64 * word, 0), end = MIN_OF(s.high + 1 - 64 * word, 64);
  return low >= end ? 0 : bits_lowest((uint32_t)end) & ~bits_lowest((uint32_t)low);
}

static int first_word(struct dead_span s) {
  return MAX_OF(s.low, 0) / 64;
}

static int last_word(struct dead_span s) {
  return MIN_OF(s.high, DEAD_VALUES - 1) / 64;
}

bool dead_has_any(const struct dead_table *t, struct dead_span s) {
  for (int i = first_word(s); i <= last_word(s); i++)
    if (t->bit[i] & mask_of(s, i))
      return true;
  return false;
}

bool dead_has_all(const struct dead_table *t, struct dead_span s) {
  if (s.low < 0 || s.high >= DEAD_VALUES)
    return false;
  for (int i = first_word(s); i <= last_word(s); i++)
    if (~t->bit[i] & mask_of(s, i))
      return false;
  return true;
}

void dead_remove(struct dead_table *t, struct dead_span s) {
  for (int i = first_word(s); i <= last_word(s); i++)
    t->bit[i] &= ~mask_of(s, i);
}

static bool has_value(const struct dead_table *t, int32_t value) {
  return value >= 0 && value < DEAD_VALUES && bits_test(t->bit, (uint64_t)value);
}

bool dead_rule_applies(const struct dead_rule *r, const int32_t *cells) {
  return has_value(r->table, r->key == TS_NONE ? 0 : cells[r->key]);
}

/* ---- the view ---- */

/* The result does not depend on the values of dead cells. */
static bool is_dead(const struct dead_rules *rules, uint32_t cell, const int32_t *cells) {
  for (uint32_t i = rules->first[cell]; i < rules->first[cell + 1]; i++) {
    const struct dead_rule *r = &rules->rule[i];
    const bool counts_as_zero = r->key == TS_NONE || is_dead(rules, r->key, cells);
    if (has_value(r->table, counts_as_zero ? 0 : cells[r->key]))
      return true;
  }
  return false;
}

static bool apply(const struct state_view *view, int32_t *cells) {
  const struct dead_rules *rules = (const struct dead_rules *)view;
  for (uint32_t cell = 0; cell < rules->stepper->shape->n_slots; cell++)
    if (is_dead(rules, cell, cells))
      cells[cell] = 0;
  return true;
}

static void draw(const struct state_view *view, const uint8_t *row, int32_t *cells,
                 uint64_t *random) {
  const struct dead_rules *rules = (const struct dead_rules *)view;
  const struct ts_shape *shape = rules->stepper->shape;
  for (uint32_t cell = 0; cell < shape->n_slots; cell++)
    if (is_dead(rules, cell, cells) && view_has_cell(shape, row, cell))
      cells[cell] = view_draw_value(view_type_range(&shape->slot[cell]), random);
}

struct dead_rules *dead_rules_open(const struct ts_stepper *stepper,
                                   const struct dead_rule *rule, uint32_t n,
                                   struct arena *arena) {
  const uint32_t n_cells = stepper_cells(stepper);
  uint32_t *first = ARENA_ARRAY(arena, n_cells + 1u, uint32_t);
  uint32_t *first_keyed = ARENA_ARRAY(arena, n_cells + 1u, uint32_t);
  uint32_t *keyed = ARENA_ARRAY(arena, n + 1u, uint32_t);
  struct dead_rules *rules = ARENA_NEW(arena, struct dead_rules);
  *rules = (struct dead_rules){.view = {.apply = apply, .draw = draw},
                               .stepper = stepper,
                               .rule = rule,
                               .n = n,
                               .first = first,
                               .keyed = keyed,
                               .first_keyed = first_keyed};
  for (uint32_t i = 0; i < n; i++) {
    rules->n_cells += first[rule[i].cell + 1]++ == 0 ? 1 : 0;
    if (rule[i].key != TS_NONE)
      first_keyed[rule[i].key]++;
  }
  for (uint32_t i = 1; i <= n_cells; i++) {
    first[i] += first[i - 1];
    first_keyed[i] += first_keyed[i - 1];
  }
  for (uint32_t i = 0; i < n; i++) /* which turns the end of each key's part into its start */
    if (rule[i].key != TS_NONE)
      keyed[--first_keyed[rule[i].key]] = i;
  return rules;
}

/* ---- snapshots ---- */

uint64_t dead_rules_words(const struct dead_rules *rules) {
  return rules == NULL ? 0 : (uint64_t)rules->n * RULE_WORDS;
}

void dead_rules_store(const struct dead_rules *rules, uint32_t *words) {
  for (uint32_t i = 0; rules != NULL && i < rules->n; i++, words += RULE_WORDS) {
    words[0] = rules->rule[i].cell;
    words[1] = rules->rule[i].key;
    memcpy(words + 2, rules->rule[i].table, sizeof(struct dead_table));
  }
}

struct dead_rules *dead_rules_load(const struct ts_stepper *stepper, const uint32_t *words,
                                   uint64_t n_words, const bool *has_level,
                                   struct arena *arena) {
  const uint32_t n = (uint32_t)(n_words / RULE_WORDS), n_slots = stepper->shape->n_slots;
  struct dead_rule *rule = ARENA_ARRAY(arena, n + 1u, struct dead_rule);
  for (uint32_t i = 0; i < n; i++, words += RULE_WORDS) {
    const uint32_t cell = words[0], key = words[1];
    if (cell >= n_slots || !has_level[cell] || (i > 0 && cell < rule[i - 1].cell) ||
        (key != TS_NONE && (key >= n_slots || !has_level[key])))
      return NULL;
    rule[i] = (struct dead_rule){cell, key, ARENA_NEW(arena, struct dead_table)};
    memcpy(rule[i].table, words + 2, sizeof(struct dead_table));
  }
  struct dead_rules *rules = dead_rules_open(stepper, rule, n, arena);
  for (const struct dead_rule *r = rule; r < rule + n; r++)
    if (rules->first_keyed[r->cell] != rules->first_keyed[r->cell + 1] && r->key != TS_NONE &&
        rules->first[r->key] != rules->first[r->key + 1])
      return NULL;
  return rules;
}
