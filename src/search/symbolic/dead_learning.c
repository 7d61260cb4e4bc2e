/* dead_learning.c - see dead_learning.h. */
#include "search/symbolic/dead_learning.h"

#include "search/symbolic/sampler.h"
#include "search/symbolic/sets.h"

#include "base/bits.h"
#include "base/hash_chain.h"
#include "base/pair_map.h"

#include <math.h>
#include <string.h>

enum {
  /* The work of the walks that find the candidates, that find the rules, and that confirm or
   * correct the chosen ones. The last are taken only if the rules pay. */
  CANDIDATE_WORK = 1 << 19,
  RULE_WORK = 1 << 21,
  CONFIRMING_WORK = 1 << 23,
  FORCED_PART = 512, /* divides those in tests, so that rules are often refuted */
  WALK_STEPS = 16,
  TESTED_PART = 4, /* of the states of a walk have their conditions evaluated */
  MAX_CANDIDATES = 256,
  MAX_DEFERRED = 1 << 16, /* further demands are met at once */
  SAMPLES = 512,          /* states in which the gain of the rules is estimated */
  REMEMBERED = 8,
  ROUNDS =
      7 /* of choosing; a rule needs a gain of 1 in the first, and half as much in each next */
};

/* Gains are logarithms to base 2 of the number of states that get the same image. */
static const double MIN_GAIN = 0.75; /* of all rules together */
static const double MARGIN =
    1.125; /* by which a later key of a cell must beat an earlier one */

struct candidates {
  uint32_t *key, n; /* NULL until a path uses the cell */
};

/* A demand that holds only because its target is dead. The spans are by rule. */
struct deferred {
  struct dead_demand demand;
  struct dead_span before[DEAD_KEYS], after[DEAD_KEYS];
};

/* How a cell varies in the samples in which a rule applies. */
struct tally {
  uint64_t applies[SAMPLES / 64];
  uint32_t n_pairs, n_equal; /* of successive samples with the same key */
  struct {
    int32_t key, value;
    bool is_valid;
  } last[REMEMBERED]; /* by the key, modulo their number */
};

struct dead_learning {
  struct sampler sampler;
  const struct ts_stepper *stepper;
  const struct symbolic_options *options;
  const int32_t *initial;
  struct space *space; /* of the current call */
  bool *is_variable, *holds;
  int32_t *from, *resumed; /* scratch; where the current walk from the initial state is */
  uint64_t steps_left;     /* of that walk */
  uint32_t n_walks, n_long_walks;
  struct candidates *candidates; /* by cell */
  struct dead_rules *rules;      /* with all candidates; one that is not chosen has no values */
  struct tally *tally;           /* by rule */
  struct {
    struct deferred *at;
    uint32_t n, capacity;
  } deferred;
  struct pair_map is_deferred;
};

static struct arena *arena_of(const struct dead_learning *l) {
  return l->sampler.arena;
}

static const struct ts_variable *variable_of(const struct dead_learning *l, uint32_t cell) {
  const struct ts_shape *shape = l->stepper->shape;
  return &shape->variable[shape->slot[cell].variable];
}

/* The position of a field in its buffer; 0 for other cells. */
static uint32_t position_of(const struct dead_learning *l, uint32_t cell) {
  return variable_of(l, cell)->channel == 0 ? 0 : l->stepper->shape->slot[cell].index;
}

/* ---- walks ---- */

static void visit(struct sampler *w, enum stepper_end end) {
  struct dead_learning *l = (struct dead_learning *)w;
  if (end == TS_PASSED && bits_next_random(&w->random) % TESTED_PART == 0)
    sampler_test(w, l->options, l->holds);
}

static const int32_t *draw_reached(struct dead_learning *l) {
  struct space *s = l->space;
  memcpy(l->from, l->initial, stepper_cells(l->stepper) * sizeof *l->from);
  set_draw(&s->d, s->reached, &l->sampler.random, s->state);
  for (uint32_t level = 0; level < s->d.n_levels; level++)
    l->from[s->learner.cell[level]] = s->state[level];
  l->sampler.work += s->d.n_levels;
  return l->from;
}

/* Every second walk continues a long one from the initial state. */
static void walk_once(struct dead_learning *l) {
  struct sampler *w = &l->sampler;
  const size_t bytes = stepper_cells(l->stepper) * sizeof *w->cells;
  const uint64_t began = w->work;
  if (l->n_walks++ % 2 == 0 && l->space->reached != DD_EMPTY) {
    sampler_walk(w, draw_reached(l), WALK_STEPS);
  } else {
    if (l->steps_left < WALK_STEPS) {
      memcpy(l->resumed, l->initial, bytes);
      l->steps_left = sampler_length(l->n_long_walks++);
    }
    const bool is_stuck = sampler_walk(w, l->resumed, WALK_STEPS) < WALK_STEPS;
    l->steps_left = is_stuck ? 0 : l->steps_left - WALK_STEPS;
    memcpy(l->resumed, w->cells, bytes);
  }
  dd_spend(&l->space->d, 1 + (w->work - began) / SAMPLER_WORK_RATIO);
}

static void walk(struct dead_learning *l, uint64_t work) {
  l->sampler.stop = l->space->d.stop;
  l->sampler.until = l->sampler.work + work / (l->options->forces_zeroing ? FORCED_PART : 1);
  while (sampler_goes_on(&l->sampler))
    walk_once(l);
}

/* ---- candidates ---- */

static void narrow_candidates(void *learning, struct dead_demand d) {
  struct dead_learning *l = learning;
  const struct recorder *r = &l->sampler.recorder;
  struct candidates *c = &l->candidates[d.cell];
  if (c->key == NULL) {
    c->n = MIN_OF(r->n_touched, MAX_CANDIDATES);
    c->key = memcpy(ARENA_ARRAY(arena_of(l), c->n + 1u, uint32_t), r->touched,
                    c->n * sizeof *c->key);
  }
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->n; i++)
    if (recorder_has_read(&r->access[c->key[i]]))
      c->key[n++] = c->key[i];
  c->n = n;
}

enum key_rank { KEY_OWN, KEY_LOCATION, KEY_VARIABLE, KEY_IN_BUFFER, KEY_RANKS };

/* The best keys are the location of the cell's process, and the fields of its message. A field
 * has no others. KEY_RANKS: it is no key. */
static enum key_rank rank_of(const struct dead_learning *l, uint32_t cell, uint32_t key) {
  if (key == cell || key == stepper_control_cell(l->stepper))
    return KEY_RANKS;
  const struct ts_variable *v = variable_of(l, cell), *k = variable_of(l, key);
  if (v->channel != 0)
    return k->channel == v->channel && k->is_array && position_of(l, key) == 0 ? KEY_OWN
                                                                               : KEY_RANKS;
  if (k->is_location)
    return k->component == v->component ? KEY_OWN : KEY_LOCATION;
  return k->channel == 0 ? KEY_VARIABLE : KEY_IN_BUFFER;
}

struct rule_list {
  struct dead_rule *at;
  uint32_t n, capacity;
};

static void add_rule(struct dead_learning *l, struct rule_list *list, uint32_t cell,
                     uint32_t key) {
  struct dead_table *table =
      memset(ARENA_NEW(arena_of(l), struct dead_table), 0xFF, sizeof *table);
  *ARENA_PUSH(arena_of(l), list) = (struct dead_rule){cell, key, table};
}

static void add_rules(struct dead_learning *l, struct rule_list *list, uint32_t cell) {
  const struct candidates *c = &l->candidates[cell];
  const uint32_t end = list->n + DEAD_KEYS;
  add_rule(l, list, cell, TS_NONE);
  for (enum key_rank rank = 0; rank < KEY_RANKS; rank++)
    for (uint32_t i = 0; i < c->n && list->n < end; i++)
      if (rank_of(l, cell, c->key[i]) == rank)
        add_rule(l, list, cell, c->key[i]);
}

/* A later place of a buffer has the rules of the place before it, which are the latest.
 * Otherwise each new length of the buffer would refute some. */
static void inherit_rules(struct dead_learning *l, struct rule_list *list, uint32_t cell) {
  const uint32_t end = list->n;
  uint32_t first = end;
  while (first > 0 && list->at[first - 1].cell == cell - 1)
    first--;
  for (uint32_t i = first; i < end; i++) {
    const struct dead_rule r = list->at[i];
    const uint32_t key = r.key == TS_NONE ? TS_NONE : r.key + 1;
    if (key == TS_NONE || l->is_variable[key])
      *ARENA_PUSH(arena_of(l), list) = (struct dead_rule){cell, key, r.table};
  }
}

static struct dead_rules *list_candidates(struct dead_learning *l) {
  struct rule_list list = {ARENA_NEW(arena_of(l), struct dead_rule), 0, 1};
  for (uint32_t cell = 0; cell < l->stepper->shape->n_slots; cell++)
    if (l->is_variable[cell] && view_is_data(l->stepper->shape, variable_of(l, cell)))
      (position_of(l, cell) == 0 ? add_rules : inherit_rules)(l, &list, cell);
  return dead_rules_open(l->stepper, list.at, list.n, arena_of(l));
}

/* ---- demands ---- */

/* The first rule that makes the target dead and, unless that is NULL, is chosen; or TS_NONE. */
static uint32_t find_excuse(const struct dead_learning *l, const struct deferred *d,
                            const bool *is_chosen) {
  const struct dead_rules *rules = l->rules;
  if (d->demand.target == TS_NONE)
    return TS_NONE;
  const uint32_t first = rules->first[d->demand.target];
  for (uint32_t i = first; i < rules->first[d->demand.target + 1]; i++)
    if ((is_chosen == NULL || is_chosen[i]) &&
        dead_has_all(rules->rule[i].table, d->after[i - first]))
      return i;
  return TS_NONE;
}

/* True if one of the demand's rules, and unless that is NULL a chosen one, may apply. */
static bool is_unmet(const struct dead_learning *l, const struct deferred *d,
                     const bool *is_chosen) {
  for (uint32_t i = d->demand.first; i < d->demand.end; i++)
    if ((is_chosen == NULL || is_chosen[i]) &&
        dead_has_any(l->rules->rule[i].table, d->before[i - d->demand.first]))
      return true;
  return false;
}

static void meet(struct dead_learning *l, const struct deferred *d) {
  for (uint32_t i = d->demand.first; i < d->demand.end; i++)
    dead_remove(l->rules->rule[i].table, d->before[i - d->demand.first]);
}

/* A collision loses a demand, which the search then finds. */
static uint64_t hash_of(const struct deferred *d) {
  uint64_t hash = hash_chain(d->demand.first, d->demand.end);
  for (uint32_t i = 0; i < DEAD_KEYS; i++)
    hash = hash_chain(hash, (uint64_t)(uint16_t)d->before[i].low << 48 |
                                (uint64_t)(uint16_t)d->before[i].high << 32 |
                                (uint64_t)(uint16_t)d->after[i].low << 16 |
                                (uint16_t)d->after[i].high);
  return hash;
}

static void take_demand(void *learning, struct dead_demand demand) {
  struct dead_learning *l = learning;
  const struct dead_rules *rules = l->rules;
  const struct recorder *r = &l->sampler.recorder;
  struct deferred d = {.demand = demand};
  for (uint32_t i = demand.first; i < demand.end; i++)
    d.before[i - demand.first] = dead_span_before(r, rules->rule[i].key);
  if (!is_unmet(l, &d, NULL))
    return;
  const uint32_t first = demand.target == TS_NONE ? 0 : rules->first[demand.target];
  for (uint32_t i = first; demand.target != TS_NONE && i < rules->first[demand.target + 1]; i++)
    d.after[i - first] = dead_span_after(r, rules->rule[i].key);
  const uint64_t hash = hash_of(&d);
  l->sampler.work += DEAD_KEYS;
  if (find_excuse(l, &d, NULL) != TS_NONE &&
      pair_map_find(&l->is_deferred, demand.target, hash) != PAIR_MAP_NONE)
    return;
  if (find_excuse(l, &d, NULL) == TS_NONE || l->deferred.n == MAX_DEFERRED) {
    meet(l, &d);
    return;
  }
  pair_map_add(arena_of(l), &l->is_deferred, demand.target, hash, 0);
  *ARENA_PUSH(arena_of(l), &l->deferred) = d;
}

/* Meets the deferred demands whose targets are no longer dead, and so on. */
static void solve(struct dead_learning *l) {
  for (bool has_met = true; has_met;) {
    uint32_t n = 0;
    has_met = false;
    for (uint32_t i = 0; i < l->deferred.n; i++) {
      const struct deferred d = l->deferred.at[i];
      if (!is_unmet(l, &d, NULL))
        continue;
      if (find_excuse(l, &d, NULL) != TS_NONE) {
        l->deferred.at[n++] = d;
      } else {
        meet(l, &d);
        has_met = true;
      }
    }
    dd_spend(&l->space->d, l->deferred.n / SAMPLER_WORK_RATIO);
    l->deferred.n = n;
  }
}

/* ---- gains ---- */

static void tally_sample(struct dead_learning *l, const int32_t *cells, uint32_t sample) {
  for (uint32_t i = 0; i < l->rules->n; i++) {
    const struct dead_rule *r = &l->rules->rule[i];
    struct tally *t = &l->tally[i];
    if (!dead_rule_applies(r, cells))
      continue;
    const int32_t key = r->key == TS_NONE ? 0 : cells[r->key], k = key % REMEMBERED;
    const bool is_pair = t->last[k].is_valid && t->last[k].key == key;
    bits_set(t->applies, sample);
    t->n_pairs += is_pair ? 1 : 0;
    t->n_equal += is_pair && t->last[k].value == cells[r->cell] ? 1 : 0;
    t->last[k].key = key;
    t->last[k].value = cells[r->cell];
    t->last[k].is_valid = true;
  }
  dd_spend(&l->space->d, l->rules->n / (2 * SAMPLER_WORK_RATIO));
}

static void take_tallies(struct dead_learning *l) {
  memset(l->tally, 0, l->rules->n * sizeof *l->tally);
  l->sampler.until = l->sampler.work + RULE_WORK;
  for (uint32_t i = 0; i < SAMPLES; i++) {
    walk_once(l);
    tally_sample(l, l->sampler.cells, i);
  }
}

/* What a rule gains in the samples that are not covered yet. */
static double gain_of(const struct tally *t, const uint64_t *covered) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < SAMPLES / 64; i++)
    n += bits_count(t->applies[i] & ~covered[i]);
  return log2((t->n_pairs + 1.0) / (t->n_equal + 1.0)) * n / SAMPLES;
}

/* ---- the choice ---- */

struct choice {
  bool *is_chosen;                   /* by rule */
  bool *is_key, *is_zeroed;          /* by cell */
  uint64_t (*covered)[SAMPLES / 64]; /* by cell: the samples in which a chosen rule applies */
  double gain;
  bool may_nest;
};

/* True if it would zero a key, or its key is zeroed. */
static bool nests(const struct choice *c, const struct dead_rule *r) {
  return c->is_key[r->cell] || (r->key != TS_NONE && c->is_zeroed[r->key]);
}

/* True if the key of a key would get a rule. */
static bool nests_twice(const struct dead_rules *rules, const struct choice *c,
                        const struct dead_rule *r) {
  for (uint32_t i = rules->first_keyed[r->cell]; i < rules->first_keyed[r->cell + 1]; i++)
    if (c->is_chosen[rules->keyed[i]] && c->is_key[rules->rule[rules->keyed[i]].cell])
      return true;
  if (r->key == TS_NONE || !c->is_zeroed[r->key])
    return false;
  for (uint32_t i = rules->first[r->key]; i < rules->first[r->key + 1]; i++)
    if (c->is_chosen[i] && rules->rule[i].key != TS_NONE && c->is_zeroed[rules->rule[i].key])
      return true;
  return c->is_key[r->cell];
}

static bool may_choose(const struct dead_learning *l, const struct choice *c, uint32_t rule) {
  const struct dead_rule *r = &l->rules->rule[rule];
  return !c->is_chosen[rule] && (!nests(c, r) || (c->may_nest && !nests_twice(l->rules, c, r)));
}

/* Also chooses it for the other places of a buffer. */
static void choose(const struct dead_learning *l, struct choice *c, uint32_t rule) {
  const struct dead_rules *rules = l->rules;
  const struct ts_variable *v = variable_of(l, rules->rule[rule].cell);
  for (uint32_t i = rules->first[v->first_slot]; i < rules->first[v->first_slot + v->n_slots];
       i++) {
    const struct dead_rule *r = &rules->rule[i];
    if (r->table != rules->rule[rule].table || !may_choose(l, c, i))
      continue;
    c->is_chosen[i] = true;
    c->is_zeroed[r->cell] = true;
    if (r->key != TS_NONE)
      c->is_key[r->key] = true;
    c->gain += gain_of(&l->tally[i], c->covered[r->cell]);
    bits_unite(SAMPLES / 64, c->covered[r->cell], l->tally[i].applies);
  }
}

/* The better rules go first, since these do not nest. */
static void choose_gainful(const struct dead_learning *l, struct choice *c) {
  for (int round = 0; round < ROUNDS; round++)
    for (uint32_t cell = 0; cell < l->stepper->shape->n_slots; cell++) {
      uint32_t best = TS_NONE;
      double most = exp2(-round);
      for (uint32_t i = l->rules->first[cell]; i < l->rules->first[cell + 1]; i++)
        if (may_choose(l, c, i) && gain_of(&l->tally[i], c->covered[cell]) > most) {
          best = i;
          most = gain_of(&l->tally[i], c->covered[cell]) * MARGIN;
        }
      if (best != TS_NONE)
        choose(l, c, best);
    }
}

/* The first rule that makes the target dead and may be chosen; or TS_NONE. */
static uint32_t find_new_excuse(const struct dead_learning *l, const struct choice *c,
                                const struct deferred *d) {
  const uint32_t first = l->rules->first[d->demand.target];
  for (uint32_t i = first; i < l->rules->first[d->demand.target + 1]; i++)
    if (dead_has_all(l->rules->rule[i].table, d->after[i - first]) && may_choose(l, c, i))
      return i;
  return TS_NONE;
}

/* A chosen rule may hold only because another one makes the target of a copy dead. Without that
 * one, a field that is passed on would be live in all places that it comes through. */
static void choose_excuses(const struct dead_learning *l, struct choice *c) {
  for (bool has_chosen = true; has_chosen;) {
    has_chosen = false;
    for (const struct deferred *d = l->deferred.at; d < l->deferred.at + l->deferred.n; d++) {
      if (!is_unmet(l, d, c->is_chosen) || find_excuse(l, d, c->is_chosen) != TS_NONE)
        continue;
      const uint32_t excuse = find_new_excuse(l, c, d);
      if (excuse != TS_NONE)
        choose(l, c, excuse);
      has_chosen |= excuse != TS_NONE;
    }
  }
}

static struct dead_rules *copy_chosen(const struct dead_learning *l, const bool *is_chosen) {
  struct dead_rule *copy = ARENA_ARRAY(arena_of(l), l->rules->n + 1u, struct dead_rule);
  uint32_t n = 0;
  for (uint32_t i = 0; i < l->rules->n; i++) {
    const struct dead_rule *r = &l->rules->rule[i];
    if (!is_chosen[i] || !dead_has_any(r->table, dead_span_of(0, DEAD_VALUES)))
      continue;
    copy[n] = (struct dead_rule){r->cell, r->key, ARENA_NEW(arena_of(l), struct dead_table)};
    *copy[n++].table = *r->table;
  }
  return n == 0 ? NULL : dead_rules_open(l->stepper, copy, n, arena_of(l));
}

/* NULL unless the rules that it chooses pay. Otherwise it drops the others if `is_final`. */
static struct dead_rules *choose_rules(struct dead_learning *l, bool is_final) {
  const uint32_t n_cells = stepper_cells(l->stepper);
  struct choice c = {.is_chosen = ARENA_ARRAY(arena_of(l), l->rules->n + 1u, bool),
                     .is_key = ARENA_ARRAY(arena_of(l), n_cells, bool),
                     .is_zeroed = ARENA_ARRAY(arena_of(l), n_cells, bool),
                     .covered = arena_array(arena_of(l), n_cells, sizeof *c.covered)};
  take_tallies(l);
  solve(l);
  choose_gainful(l, &c);
  if (c.gain < (l->options->forces_zeroing ? 0 : MIN_GAIN))
    return NULL;
  choose_excuses(l, &c);
  c.may_nest = true;
  choose_excuses(l, &c);
  for (uint32_t i = 0; i < l->rules->n && is_final; i++)
    if (!c.is_chosen[i])
      *l->rules->rule[i].table = (struct dead_table){{0}};
  solve(l);
  return copy_chosen(l, c.is_chosen);
}

/* ---- the whole ---- */

struct dead_learning *dead_learning_open(const struct space *s, struct arena *arena) {
  const struct ts_stepper *stepper = s->learner.stepper;
  const uint32_t n_cells = stepper_cells(stepper);
  struct dead_learning *l = ARENA_NEW(arena, struct dead_learning);
  l->stepper = stepper;
  l->options = s->options;
  l->initial = s->learner.initial;
  l->is_variable =
      memcpy(ARENA_ARRAY(arena, n_cells, bool), s->learner.recorder.is_variable, n_cells);
  l->holds = ARENA_ARRAY(arena, s->options->n_questions, bool);
  l->from = ARENA_ARRAY(arena, n_cells, int32_t);
  l->resumed = ARENA_ARRAY(arena, n_cells, int32_t);
  l->candidates = ARENA_ARRAY(arena, n_cells, struct candidates);
  l->rules = dead_rules_open(stepper, ARENA_NEW(arena, struct dead_rule), 0, arena);
  l->sampler.follower = dead_path_observe(l->rules, narrow_candidates, l, arena);
  l->sampler.visit = visit;
  sampler_open(&l->sampler, l->is_variable, arena);
  return l;
}

struct dead_rules *dead_learning_propose(struct dead_learning *l, struct space *s) {
  l->space = s;
  walk(l, CANDIDATE_WORK);
  l->rules = list_candidates(l);
  l->tally = ARENA_ARRAY(arena_of(l), l->rules->n + 1u, struct tally);
  l->sampler.follower = dead_path_observe(l->rules, take_demand, l, arena_of(l));
  walk(l, RULE_WORK);
  solve(l);
  return choose_rules(l, false);
}

struct dead_rules *dead_learning_confirm(struct dead_learning *l, struct space *s) {
  l->space = s;
  walk(l, CONFIRMING_WORK);
  solve(l);
  return choose_rules(l, true);
}

struct dead_rules *dead_learning_correct(struct dead_learning *l, struct space *s,
                                         struct dead_refutation wrong) {
  const struct dead_rules *rules = l->rules;
  bool *is_chosen = memset(ARENA_ARRAY(arena_of(l), rules->n + 1u, bool), true, rules->n);
  l->space = s;
  for (uint32_t i = rules->first[wrong.cell]; i < rules->first[wrong.cell + 1]; i++)
    if (rules->rule[i].key == wrong.key)
      dead_remove(rules->rule[i].table, wrong.values);
  walk(l, RULE_WORK);
  solve(l);
  return copy_chosen(l, is_chosen);
}
