/* dead_rules.h - rules that say when a cell is dead, such as "owner[2] while busy[2] is 0".
 *
 * A rule names a cell, its *key*, and a table of the key's values. A cell is *dead* in a state
 * if one of its rules has the key's value there, and otherwise *live*. The image (view.h) of a
 * state has 0 in all dead cells. A key that is dead itself counts as 0, so a state and its
 * image have the same dead cells. In a view, the key of a key has no rules.
 *
 * The rules are guessed (dead_learning.h), and each path checks them (dead_path.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_DEAD_RULES_H
#define CAIRN_SEARCH_SYMBOLIC_DEAD_RULES_H

#include "search/symbolic/view.h"

enum {
  DEAD_VALUES = 512, /* a table has only values from 0 up to below this */
  DEAD_KEYS = 8      /* the most rules of one cell */
};

struct dead_table {
  uint64_t bit[DEAD_VALUES / 64];
};

/* The values that a key may have. The ends -1 and DEAD_VALUES stand for all beyond them. */
struct dead_span {
  int16_t low, high;
};

struct dead_rule {
  uint32_t cell, key;       /* the key TS_NONE always has the value 0 */
  struct dead_table *table; /* the places of a buffer share theirs */
};

struct dead_rules {
  struct state_view view;
  const struct ts_stepper *stepper;
  const struct dead_rule *rule; /* sorted by cell */
  uint32_t n, n_cells;          /* the latter have rules */
  const uint32_t *first;        /* by cell, and one more: its first rule */
  const uint32_t *keyed;        /* the numbers of the rules, sorted by key */
  const uint32_t *first_keyed;  /* by cell, and one more: where it is the key, in `keyed` */
};

/* It keeps the array. */
struct dead_rules *dead_rules_open(const struct ts_stepper *, const struct dead_rule *,
                                   uint32_t n, struct arena *);

/* For snapshots. The rules may be NULL, and then take no words. */
uint64_t dead_rules_words(const struct dead_rules *);
void dead_rules_store(const struct dead_rules *, uint32_t *words);
/* NULL if they are malformed, or name a cell for which `has_level` is false. */
struct dead_rules *dead_rules_load(const struct ts_stepper *, const uint32_t *words, uint64_t n,
                                   const bool *has_level, struct arena *);

struct dead_span dead_span_of(int64_t low, int64_t high);
bool dead_has_any(const struct dead_table *, struct dead_span);
bool dead_has_all(const struct dead_table *, struct dead_span);
void dead_remove(struct dead_table *, struct dead_span);
/* True if the table has the key's value in this state. */
bool dead_rule_applies(const struct dead_rule *, const int32_t *cells);

#endif
