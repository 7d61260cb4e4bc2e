/* pairs.c - a data-flow analysis that finds which values two slots can have at the same time,
 * and the queries of its table.
 *
 * For any two tracked slots (variables, locations and channel lengths with few values), a table
 * lists the pairs of values that a reachable state may have. It starts with those of the
 * initial state. Each action is repeated until the table rows that it read stop growing. It
 * runs on a partial state in which only the locations of its processes are known. When a guard
 * or step needs a slot, the analysis branches on each value that is compatible with what is
 * known so far; untracked slots stay unknown. At the end, each written value is paired with the
 * other written values, and with every value of another slot that was compatible with all the
 * branch's assumptions.
 *
 * This finds mutual exclusion, and what a lock implies about its owner's location. The table
 * may have too many pairs, but never too few.
 */
#include "ir/values/pairs.h"

#include "ir/values/partial_state.h"
#include "ir/values/small_steps.h"

#include <string.h>

/* The analysis gives up beyond this much work: table words, new pairs and expression nodes. */
#define MAX_WORK (UINT64_C(60) << 20)

/* ---- the tracked slots ---- */

/* The limit on the table's size: tracked slots times all their values. */
#define MAX_ENTRIES (UINT64_C(1) << 19)

static bool is_tracked(const struct ir_process *p, const bool *tracked) {
  return !p->is_property && (tracked == NULL || tracked[p->index]);
}

/* Fills in the values of variables. Channel contents, hidden variables (no bits) and slots that
 * exist only in some states start empty; the locals of tracked processes are then added. With
 * `tracked`, a process may not exist, so its variables may also be zero. */
static void values_of_variables(const struct ir_model *m, const struct ts_shape *shape,
                                const struct bounds *bounds, const bool *tracked,
                                struct values *all) {
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_variable *v = &shape->variable[shape->slot[i].variable];
    all[i] = v->channel > 0 || shape->slot[i].bits == 0 || v->exists_max > 0
                 ? values_empty()
                 : *bounds_ever(bounds, i);
  }
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t k = 0; is_tracked(m->process[p], tracked) && k < m->process[p]->n_variables;
         k++) {
      const struct ir_variable *v = m->process[p]->variable[k];
      const struct values zero = tracked == NULL ? values_empty() : values_one(0);
      for (uint32_t i = 0; !v->is_const && i < v->length; i++) {
        all[v->first_slot + i] = *bounds_ever(bounds, v->first_slot + i);
        values_unite(&all[v->first_slot + i], &zero);
      }
    }
}

/* The possible values of each slot. An empty set means that it cannot be tracked. */
static struct values *values_of_slots(const struct ir_model *m, const struct ts_shape *shape,
                                      const struct bounds *bounds, const bool *tracked) {
  struct values *all = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, struct values);
  values_of_variables(m, shape, bounds, tracked, all);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (is_tracked(m->process[p], tracked))
      all[m->process[p]->location_slot] =
          values_between(0, (int64_t)m->process[p]->n_locations - 1);
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->capacity > 0 && (c->owner == NULL || is_tracked(c->owner, tracked)))
      all[c->count_slot] = values_between(0, c->capacity);
  }
  return all;
}

/* A constant slot says nothing, and the values must lie in the small range that `index` covers.
 */
static bool is_trackable(const struct values *values, uint32_t limit) {
  return values_count(values) > 1 && values_count(values) <= limit &&
         values->low >= VALUES_FIRST && values->high < VALUES_FIRST + VALUES_BITS;
}

/* The largest limit on values per tracked slot, a power of two, for which the table fits.
 * Returns 0 if there is none that leaves two slots. It is at most PAIRS_VALUES (64), so that a
 * slot's bits fit in one word. */
static uint32_t value_limit(const struct values *values, uint32_t n_slots) {
  for (uint32_t limit = PAIRS_VALUES; limit > 1; limit /= 2) {
    uint64_t n = 0, rows = 0;
    for (uint32_t i = 0; i < n_slots; i++)
      if (is_trackable(&values[i], limit)) {
        n++;
        rows += values_count(&values[i]);
      }
    if (n > 1 && n * rows <= MAX_ENTRIES)
      return limit;
  }
  return 0;
}

/* Gives each value of each tracked slot a bit in a set, and a row in the table `with`. The bits
 * of a slot start at first[number], and skip to the next word rather than span two. */
static struct pairs *number_slots(struct arena *arena, const struct values *values,
                                  uint32_t n_slots) {
  const uint32_t limit = value_limit(values, n_slots);
  if (limit == 0)
    return NULL;
  struct pairs *p = ARENA_NEW(arena, struct pairs);
  uint32_t *number = ARENA_ARRAY(arena, n_slots, uint32_t), rows = 0;
  for (uint32_t i = 0; i < n_slots; i++)
    number[i] = is_trackable(&values[i], limit) ? p->n++ : TS_NONE;
  uint32_t *slot = ARENA_ARRAY(arena, p->n, uint32_t);
  uint32_t *first = ARENA_ARRAY(arena, p->n, uint32_t);
  uint32_t *count = ARENA_ARRAY(arena, p->n, uint32_t);
  int32_t *value = ARENA_ARRAY(arena, (size_t)p->n * PAIRS_VALUES, int32_t);
  uint8_t *index = arena_array(arena, p->n, VALUES_BITS);
  memset(index, PAIRS_NO_VALUE, VALUES_BITS * (size_t)p->n);
  for (uint32_t i = 0; i < n_slots; i++) {
    const uint32_t k = number[i];
    if (k == TS_NONE)
      continue;
    slot[k] = i;
    if (rows % 64 + values_count(&values[i]) > 64)
      rows += 64 - rows % 64;
    first[k] = rows;
    for (int64_t v = INT64_MIN; values_next(&values[i], &v); count[k]++) {
      index[VALUES_BITS * k + (uint32_t)(v - VALUES_FIRST)] = (uint8_t)count[k];
      value[rows + count[k]] = (int32_t)v;
    }
    rows += count[k];
  }
  p->number = number;
  p->slot = slot;
  p->first = first;
  p->index = index;
  p->n_values = count;
  p->value = value;
  p->words = BITS_WORDS(rows);
  p->with = ARENA_ARRAY(arena, (uint64_t)rows * p->words, uint64_t);
  p->all = ARENA_ARRAY(arena, p->words, uint64_t);
  p->last = ARENA_ARRAY(arena, p->words, uint64_t);
  for (uint32_t k = 0; k < p->n; k++) {
    pairs_put(p, p->all, k, bits_lowest(count[k]));
    bits_set(p->last, first[k] + count[k] - 1);
  }
  return p;
}

/* Selects the slots to track and allocates an empty table. Returns NULL if no useful table fits
 * the size limit. */
static struct pairs *pairs_open(const struct ir_model *m, const struct ts_shape *shape,
                                const struct bounds *bounds, const bool *tracked) {
  return number_slots(m->arena, values_of_slots(m, shape, bounds, tracked), shape->n_slots);
}

/* ---- one action ---- */

/* Executes one action on a partial state.
 *
 * Whatever cannot be decided is taken to be possible, so no reachable pair is missed. The bits
 * of one slot in a set are its *field*.
 */

enum { PAIRS_MAX_DEPTH = 24 }; /* the most nested assumptions */

struct pairs;

struct pairs_temporary {
  int32_t value;
  bool known;
};

struct read_rows { /* the table rows that an action read when it last ran */
  uint64_t *row;
  uint32_t done; /* the round of that run; 0: never */
};

struct pairs_search {
  struct pairs *p;
  const struct ir_model *model;
  const struct ir_action *action;
  const struct small_steps *steps;
  const struct ts_shape *shape;
  struct partial_state state;
  uint64_t *compatible; /* [depth]: the set of values compatible with all assumptions */
  const uint64_t *uncommitted;
  uint32_t depth;
  uint32_t branches; /* the remaining budget for branching */
  struct pairs_temporary *temporary;
  uint32_t *written, n_written; /* numbers of tracked slots */
  bool *is_written;
  uint64_t work;
  uint32_t round;          /* executions of actions so far */
  uint32_t *grew;          /* [table row]: the last round in which it grew */
  struct read_rows *reads; /* what the current action reads */
};

/* The most branches of one execution, and the step number that stands for the guards. */
enum { MAX_BRANCHES = 512, GUARDS = UINT16_MAX };

/* The set of values that are compatible with all assumptions so far. Each assumption pushes a
 * new set on the stack s->compatible. */
static uint64_t *current(const struct pairs_search *s) {
  return &s->compatible[(uint64_t)s->depth * s->p->words];
}

static uint64_t possible_values(const struct pairs_search *s, uint32_t number) {
  return pairs_get(s->p, current(s), number);
}

/* ---- one action: adding pairs ---- */

/* Makes the value with this bit compatible with all values in the set, and vice versa. */
static void add_pairs(struct pairs_search *s, uint32_t bit, const uint64_t *set) {
  const uint64_t words = s->p->words;
  uint64_t *with = &s->p->with[bit * words];
  s->work += words;
  for (uint32_t w = 0; w < words; w++) {
    uint64_t fresh = set[w] & ~with[w];
    for (with[w] |= fresh; fresh != 0; fresh &= fresh - 1, s->work++) {
      const uint32_t other = 64 * w + (uint32_t)__builtin_ctzll(fresh);
      bits_set(&s->p->with[other * words], bit);
      s->grew[bit] = s->round;
      s->grew[other] = s->round;
    }
  }
}

/* The values that a written slot may now have: all of them if it is unknown. */
static uint64_t written_values(const struct pairs_search *s, uint32_t number) {
  const uint32_t slot = s->p->slot[number];
  if (partial_is_unknown(&s->state, slot))
    return bits_lowest(s->p->n_values[number]);
  const uint32_t index = pairs_index(s->p, number, partial_value(&s->state, slot));
  return index == PAIRS_NO_VALUE ? 0 : UINT64_C(1) << index;
}

/* Adds the pairs of the state after the action. Overwrites the set of the current depth, which
 * is no longer needed. Each value of a written slot is paired while it is alone in its field
 * (rest & -rest is the lowest bit), since a slot has only one value at a time. */
static void end_of_action(struct pairs_search *s) {
  uint64_t *after = current(s);
  for (uint32_t i = 0; i < s->n_written; i++)
    pairs_put(s->p, after, s->written[i], written_values(s, s->written[i]));
  for (uint32_t i = 0; i < s->n_written; i++) {
    const uint32_t number = s->written[i];
    const uint64_t mine = possible_values(s, number);
    for (uint64_t rest = mine; rest != 0; rest &= rest - 1) {
      pairs_put(s->p, after, number, rest & -rest);
      add_pairs(s, s->p->first[number] + (uint32_t)__builtin_ctzll(rest), after);
    }
    pairs_put(s->p, after, number, mine);
  }
}

/* ---- one action: executing an action ---- */

/* Executes the action from step `at`, or from the start if `at` is GUARDS. */
static void execute_from(struct pairs_search *s, uint32_t at);

/* True if the slot is tracked, unknown and not yet written, so that the table still describes
 * it, and the limits on branching allow it. */
static bool can_branch(const struct pairs_search *s, uint32_t slot) {
  const uint32_t number = slot == TS_NONE ? TS_NONE : s->p->number[slot];
  return number != TS_NONE && !s->is_written[number] &&
         bits_count(possible_values(s, number)) <= s->branches &&
         s->depth + 1 < PAIRS_MAX_DEPTH && partial_is_unknown(&s->state, slot);
}

/* Assumes a value for a slot, one level deeper. Returns false if that leaves some slot without
 * a possible value.
 *
 * All fields of a word are tested at once. p->last has the top bit of each field, and `lower`
 * the other bits. Adding `lower` carries into the top bit exactly if one of those bits is set,
 * so a top bit that is clear in both the sum and the set marks an empty field.
 */
static bool assume_value(struct pairs_search *s, uint32_t number, uint32_t index) {
  const uint64_t *now = current(s), *with = pairs_row(s->p, number, index);
  s->depth++;
  uint64_t *next = current(s), empty = 0;
  s->work += s->p->words;
  bits_set(s->reads->row, s->p->first[number] + index);
  for (uint32_t w = 0; w < s->p->words; w++) {
    const uint64_t lower =
        s->p->all[w] & ~s->p->last[w]; /* the sum carries into the last bit */
    next[w] = now[w] & with[w];
    empty |= s->p->last[w] & ~(((next[w] & lower) + lower) | next[w]);
  }
  return empty == 0;
}

/* Resumes the action at `at` with each possible value of an unknown slot. */
static void branch(struct pairs_search *s, uint32_t slot, uint32_t at) {
  const uint32_t number = s->p->number[slot], mark = s->state.n_changes,
                 n_written = s->n_written;
  const uint32_t branches = s->branches, n_values = bits_count(possible_values(s, number));
  s->branches = n_values == 0 ? 0 : branches / n_values; /* split the budget */
  for (uint64_t rest = possible_values(s, number); rest != 0; rest &= rest - 1) {
    const uint32_t index = (uint32_t)__builtin_ctzll(rest);
    if (assume_value(s, number, index)) {
      partial_set(&s->state, slot, s->p->value[s->p->first[number] + index]);
      execute_from(s, at);
      partial_rollback(&s->state, mark);
    }
    s->depth--;
    while (s->n_written > n_written)
      s->is_written[s->written[--s->n_written]] = false;
  }
  s->branches = branches;
}

/* Sets a slot, or makes it unknown, and notes it for end_of_action(). */
static void write(struct pairs_search *s, uint32_t slot, struct pairs_temporary value) {
  const uint32_t number = s->p->number[slot];
  if (number != TS_NONE && !s->is_written[number]) {
    s->is_written[number] = true;
    s->written[s->n_written++] = number;
  }
  if (value.known)
    partial_set(&s->state, slot, value.value);
  else if (!partial_is_unknown(&s->state, slot))
    partial_set_unknown(&s->state, slot);
}

/* After BRANCHED, branch() has already executed the rest of the action. After FAILS, the action
 * cannot complete under the current assumptions. */
enum outcome { CONTINUES, BRANCHED, FAILS };

static enum outcome evaluate(struct pairs_search *s, uint32_t at) {
  const struct small_step *step = &s->steps->at[at];
  const struct ir_value value = partial_evaluate(&s->state, step->expr);
  if (!value.known) {
    const uint32_t slot = partial_find_unknown(&s->state, step->expr);
    if (can_branch(s, slot)) {
      branch(s, slot, at);
      return BRANCHED;
    }
  }
  s->temporary[step->temporary] = (struct pairs_temporary){
      value.known ? values_truncate_one(value.value, step->type) : 0, value.known};
  return CONTINUES;
}

/* A known index that is out of range fails. If the index stays unknown, all elements become
 * unknown. */
static enum outcome store(struct pairs_search *s, uint32_t at) {
  const struct small_step *step = &s->steps->at[at];
  const struct ir_variable *v = step->expr->variable;
  struct pairs_temporary value = s->temporary[step->temporary];
  value.value = values_truncate_one(value.value, v->type);
  const uint32_t slot = partial_slot(&s->state, step->expr);
  if (slot != TS_NONE) {
    write(s, slot, value);
    return CONTINUES;
  }
  if (partial_evaluate(&s->state, step->expr->a).known)
    return FAILS;
  const uint32_t in_index = partial_find_unknown(&s->state, step->expr->a);
  if (can_branch(s, in_index)) {
    branch(s, in_index, at);
    return BRANCHED;
  }
  for (uint32_t i = 0; i < v->length; i++)
    write(s, v->first_slot + i, (struct pairs_temporary){0, false});
  return CONTINUES;
}

/* A send or receive on a buffered channel. Only the number of messages is tracked, so received
 * values are unknown. */
static enum outcome change_count(struct pairs_search *s, uint32_t at) {
  const struct small_step *step = &s->steps->at[at];
  const struct ir_channel *c = step->channel;
  const bool is_put = step->kind == SMALL_PUT;
  if (can_branch(s, c->count_slot)) {
    branch(s, c->count_slot, at);
    return BRANCHED;
  }
  struct pairs_temporary count = {0, !partial_is_unknown(&s->state, c->count_slot)};
  if (count.known) {
    const int32_t n = partial_value(&s->state, c->count_slot);
    if (n == (is_put ? (int32_t)c->capacity : 0))
      return FAILS;
    count.value = is_put ? n + 1 : n - 1;
  }
  write(s, c->count_slot, count);
  for (uint32_t i = 0; !is_put && i < step->n; i++)
    s->temporary[step->temporary + i] = (struct pairs_temporary){0, false};
  return CONTINUES;
}

/* ---- one action: process creation and termination ---- */

/* Requires that `from` processes are live, and changes their number to `to`. */
static enum outcome change_live(struct pairs_search *s, uint32_t at, int32_t from, int32_t to) {
  const uint32_t slot = s->model->live_slot;
  if (!s->model->live_varies)
    return FAILS;
  if (can_branch(s, slot)) {
    branch(s, slot, at);
    return BRANCHED;
  }
  if (!partial_is_unknown(&s->state, slot) && partial_value(&s->state, slot) != from)
    return FAILS;
  write(s, slot, (struct pairs_temporary){to, true});
  return CONTINUES;
}

/* Sets all elements to *given if that is not NULL; otherwise to their initial values if
 * is_created, and else to zero. */
static void write_variable(struct pairs_search *s, const struct ir_variable *v,
                           const struct pairs_temporary *given, bool is_created) {
  for (uint32_t i = 0; !v->is_const && i < v->length; i++) {
    struct pairs_temporary value = {is_created && v->initial != NULL ? v->initial[i] : 0, true};
    if (given != NULL) {
      value = *given;
      value.value = values_truncate_one(value.value, v->type);
    }
    write(s, v->first_slot + i, value);
  }
}

/* Only the youngest process can end. Its part of the state becomes zero. */
static enum outcome end_process(struct pairs_search *s, uint32_t at) {
  const struct ir_process *p = s->steps->at[at].process;
  const int32_t number = (int32_t)s->steps->at[at].number;
  const enum outcome outcome = change_live(s, at, number + 1, number);
  if (outcome != CONTINUES)
    return outcome;
  write(s, p->location_slot, (struct pairs_temporary){0, true});
  for (uint32_t i = 0; i < p->n_variables; i++)
    write_variable(s, p->variable[i], NULL, false);
  for (uint32_t i = 0; i < s->model->n_channels; i++)
    if (s->model->channel[i]->owner == p && s->model->channel[i]->capacity > 0)
      write(s, s->model->channel[i]->count_slot, (struct pairs_temporary){0, true});
  return CONTINUES;
}

static void forget_process(struct pairs_search *s, const struct ir_process *p) {
  const struct pairs_temporary any = {0, false};
  write(s, p->location_slot, any);
  for (uint32_t i = 0; i < p->n_variables; i++)
    write_variable(s, p->variable[i], &any, false);
}

/* A new process gets the count of live processes as its number. */
static enum outcome begin_process(struct pairs_search *s, uint32_t at) {
  const struct small_step *step = &s->steps->at[at];
  const struct ir_process *p = step->process;
  const int32_t number = (int32_t)step->number;
  if (step->is_opaque) { /* this instance or another one */
    write(s, s->model->live_slot, (struct pairs_temporary){0, false});
    forget_process(s, p);
    return CONTINUES;
  }
  const enum outcome outcome = change_live(s, at, number, number + 1);
  if (outcome != CONTINUES)
    return outcome;
  write(s, p->location_slot, (struct pairs_temporary){(int32_t)p->initial, true});
  for (uint32_t i = 0; i < p->n_variables; i++) {
    const struct pairs_temporary none = {0, true};
    const struct pairs_temporary *given = i >= p->n_parameters ? NULL : &none;
    if (i < p->n_parameters && i < step->n)
      given = &s->temporary[step->temporary + i];
    write_variable(s, p->variable[i], given, true);
  }
  return CONTINUES;
}

/* Executes step `at`. The default case is SMALL_PUT and SMALL_TAKE, a buffered send or
 * receive. */
static enum outcome do_step(struct pairs_search *s, uint32_t at) {
  const struct small_step *step = &s->steps->at[at];
  switch (step->kind) {
  case SMALL_EVALUATE:
    return evaluate(s, at);
  case SMALL_STORE:
    return store(s, at);
  case SMALL_MOVE:
    write(s, step->process->location_slot,
          (struct pairs_temporary){(int32_t)step->edge->to, true});
    return CONTINUES;
  case SMALL_END:
    return end_process(s, at);
  case SMALL_CREATE:
    return begin_process(s, at);
  default:
    return change_count(s, at);
  }
}

/* Tests the conjuncts of a guard in order. One that cannot be decided is assumed to hold. */
static enum outcome test_guard(struct pairs_search *s, const struct ir_expr *e) {
  if (e == NULL)
    return CONTINUES;
  if (e->kind == IR_AND) {
    const enum outcome first = test_guard(s, e->a);
    return first == CONTINUES ? test_guard(s, e->b) : first;
  }
  const struct ir_value value = partial_evaluate(&s->state, e);
  if (value.known)
    return value.value != 0 ? CONTINUES : FAILS;
  const uint32_t slot = partial_find_unknown(&s->state, e);
  if (!can_branch(s, slot))
    return CONTINUES;
  branch(s, slot, GUARDS);
  return BRANCHED;
}

static void execute_from(struct pairs_search *s, uint32_t at) {
  enum outcome outcome = CONTINUES;
  s->work += s->steps->size;
  if (at == GUARDS) {
    for (uint32_t i = 0; outcome == CONTINUES && i < s->action->n_moves; i++)
      outcome = test_guard(s, s->action->move[i].edge->guard);
    at = 0;
  }
  for (; outcome == CONTINUES && at < s->steps->n; at++)
    outcome = do_step(s, at);
  if (outcome == CONTINUES)
    end_of_action(s);
}

/* A process that moves is live, so the number of processes exceeds its own number. The mask
 * removes the values from 0 to that number. */
static void assume_live(struct pairs_search *s) {
  const struct ir_model *m = s->model;
  const uint32_t number = m->live_varies ? s->p->number[m->live_slot] : TS_NONE;
  for (uint32_t i = 0; number != TS_NONE && i < s->action->n_moves; i++)
    pairs_put(s->p, current(s), number,
              possible_values(s, number) & ~bits_lowest(s->action->move[i].number + 1));
}

/* Executes `action` on every branch that the table allows, adds the resulting pairs, and
 * records in `reads` the rows that it read. A tracked location slot has all values from 0
 * on, so a location is its own index. */
static void pairs_execute(struct pairs_search *s) {
  s->depth = 0;
  s->branches = MAX_BRANCHES;
  /* Unless the action starts at a committed location, no process can be at one. */
  const struct ir_move *first = s->action->move;
  const bool is_committed = first->process->location[first->edge->from].flags & IR_COMMITTED;
  memcpy(current(s), is_committed ? s->p->all : s->uncommitted,
         s->p->words * sizeof *s->p->all);
  assume_live(s);
  const uint32_t mark = s->state.n_changes;
  bool possible = true;
  for (uint32_t i = 0; possible && i < s->action->n_moves; i++) {
    const struct ir_move *move = &s->action->move[i];
    const uint32_t slot = move->process->location_slot;
    partial_set(&s->state, slot, (int32_t)move->edge->from);
    if (s->p->number[slot] != TS_NONE)
      possible = assume_value(s, s->p->number[slot], move->edge->from);
  }
  if (possible)
    execute_from(s, GUARDS);
  while (s->n_written > 0)
    s->is_written[s->written[--s->n_written]] = false;
  partial_rollback(&s->state, mark);
}

/* ---- the fixed point ---- */

/* The set of all values but committed locations (DVE), at which a process must move first. */
static const uint64_t *uncommitted(const struct pairs_search *s) {
  uint64_t *set = ARENA_ARRAY(s->model->arena, s->p->words, uint64_t);
  memcpy(set, s->p->all, s->p->words * sizeof *set);
  for (uint32_t p = 0; p < s->model->n_processes; p++) {
    const struct ir_process *process = s->model->process[p];
    const uint32_t number =
        process->is_property ? TS_NONE : s->p->number[process->location_slot];
    for (uint32_t l = 0; number != TS_NONE && l < process->n_locations; l++)
      if (process->location[l].flags & IR_COMMITTED)
        bits_clear(set, s->p->first[number] + l);
  }
  return set;
}

static void init_variable(struct pairs_search *s, const struct ir_variable *v) {
  for (uint32_t i = 0; !v->is_const && i < v->length; i++)
    partial_set(&s->state, v->first_slot + i, v->initial == NULL ? 0 : v->initial[i]);
}

/* True if the process exists in the initial state. */
static bool is_active(const struct ir_model *m, const struct ir_process *p) {
  bool is = !m->live_varies;
  for (uint32_t i = 0; i < m->n_active; i++)
    is |= m->active[i] == p;
  return is;
}

/* Adds the pairs of the initial state, and then makes every slot unknown. Nothing here is
 * rolled back, so the log of changes is emptied as it fills. */
static void add_initial_pairs(struct pairs_search *s, const struct ir_model *m) {
  const struct pairs *p = s->p;
  uint8_t *now = ARENA_ARRAY(m->arena, p->n, uint8_t);
  for (uint32_t i = 0; i < m->n_globals; i++, s->state.n_changes = 0)
    init_variable(s, m->global[i]);
  for (uint32_t k = 0; k < m->n_processes; k++) {
    if (m->process[k]->is_property || !is_active(m, m->process[k]))
      continue;
    for (uint32_t i = 0; i < m->process[k]->n_variables; i++, s->state.n_changes = 0)
      init_variable(s, m->process[k]->variable[i]);
    partial_set(&s->state, m->process[k]->location_slot, (int32_t)m->process[k]->initial);
  }
  s->state.n_changes = 0;
  pairs_read(p, &s->state, now);
  for (uint32_t a = 0; a < p->n; a++)
    for (uint32_t b = 0; b < p->n; b++)
      bits_set(pairs_row(p, a, now[a]), p->first[b] + now[b]);
  memset(s->state.unknown, 0xFF, BITS_WORDS(s->shape->n_slots) * sizeof *s->state.unknown);
}

/* True if repeating the action would add nothing: no row that it read has grown. */
static bool is_settled(const struct pairs_search *s, const struct read_rows *reads) {
  for (uint32_t w = 0; reads->done > 0 && w < s->p->words; w++)
    for (uint64_t rest = reads->row[w]; rest != 0; rest &= rest - 1)
      if (s->grew[64 * w + (uint32_t)__builtin_ctzll(rest)] >= reads->done)
        return false;
  return reads->done > 0;
}

/* Repeats the actions until no pair is added. Returns false if a limit is exceeded. */
static bool find_all(struct pairs_search *s, const struct ir_actions *actions,
                     const struct small_steps *steps) {
  const uint32_t words = s->p->words;
  struct read_rows *reads =
      ARENA_ARRAY(s->model->arena, actions->n + (size_t)1, struct read_rows);
  for (uint32_t i = 0; i < actions->n; i++)
    reads[i].row = ARENA_ARRAY(s->model->arena, words + (size_t)1, uint64_t);
  for (bool changed = true; changed;) {
    changed = false;
    for (uint32_t i = 0; i < actions->n; i++) {
      if (is_settled(s, &reads[i]))
        continue;
      changed = true;
      s->action = &actions->at[i];
      s->steps = &steps[i];
      s->reads = &reads[i];
      s->reads->done = ++s->round;
      memset(s->reads->row, 0, words * sizeof *s->reads->row);
      pairs_execute(s);
      if (s->work > MAX_WORK || s->state.overflowed)
        return false;
    }
  }
  return true;
}

const struct pairs *pairs_find(const struct ir_model *m, const struct ir_actions *actions,
                               const struct ts_shape *shape, const struct small_steps *steps,
                               const struct bounds *bounds, const bool *tracked) {
  struct arena *arena = m->arena;
  struct pairs_search s = {.model = m, .shape = shape};
  s.p = pairs_open(m, shape, bounds, tracked);
  if (s.p == NULL)
    return NULL;
  s.state = (struct partial_state){
      .shape = shape,
      .at = (uint8_t *)ARENA_ARRAY(arena, ts_stride(shape) / 8 + (size_t)1, uint64_t),
      .unknown = ARENA_ARRAY(arena, BITS_WORDS(shape->n_slots) + (size_t)1, uint64_t),
      .change = ARENA_ARRAY(arena, PARTIAL_CHANGES, struct partial_change)};
  s.compatible = ARENA_ARRAY(arena, (uint64_t)PAIRS_MAX_DEPTH * s.p->words, uint64_t);
  s.uncommitted = uncommitted(&s);
  s.temporary = ARENA_ARRAY(arena, small_steps_max_temporaries(steps, actions->n),
                            struct pairs_temporary);
  s.grew = ARENA_ARRAY(arena, (size_t)64 * s.p->words, uint32_t);
  s.written = ARENA_ARRAY(arena, s.p->n, uint32_t);
  s.is_written = ARENA_ARRAY(arena, s.p->n, bool);
  add_initial_pairs(&s, m);
  return find_all(&s, actions, steps) ? s.p : NULL;
}

/* ---- queries ---- */

/* Checks a partial state against the table of compatible pairs.
 *
 * Callers fill `now` once with pairs_read(), and each query applies the logged changes to it
 * and then takes them back.
 */

/* The index of a tracked slot's value. PAIRS_UNKNOWN and PAIRS_NO_VALUE are both above
 * PAIRS_VALUES, which bounds the real indices. */
static uint8_t read_one(const struct pairs *p, const struct partial_state *state,
                        uint32_t number) {
  const uint32_t slot = p->slot[number];
  return partial_is_unknown(state, slot)
             ? PAIRS_UNKNOWN
             : (uint8_t)pairs_index(p, number, partial_value(state, slot));
}

void pairs_read(const struct pairs *p, const struct partial_state *state, uint8_t *now) {
  for (uint32_t i = 0; i < p->n; i++)
    now[i] = read_one(p, state, i);
}

/* True if the value of this tracked slot may occur with those of all known slots. */
static bool is_compatible(const struct pairs *p, const uint8_t *now, uint32_t number) {
  if (now[number] == PAIRS_UNKNOWN)
    return true;
  if (now[number] == PAIRS_NO_VALUE)
    return false;
  const uint64_t *with = pairs_row(p, number, now[number]);
  for (uint32_t t = 0; t < p->n; t++)
    if (now[t] < PAIRS_VALUES && !bits_test(with, p->first[t] + now[t]))
      return false;
  return true;
}

/* Updates `now` for the logged changes, and saves the old indices in `before`. */
static void read_changes(const struct pairs *p, const struct partial_state *state, uint8_t *now,
                         uint8_t *before) {
  for (uint32_t i = 0; i < state->n_changes; i++) {
    const uint32_t number = p->number[state->change[i].slot];
    before[i] = number == TS_NONE ? PAIRS_NO_VALUE : now[number];
    if (number != TS_NONE)
      now[number] = read_one(p, state, number);
  }
}

static void restore_indices(const struct pairs *p, const struct partial_state *state,
                            uint8_t *now, const uint8_t *before) {
  for (uint32_t i = state->n_changes; i-- > 0;)
    if (p->number[state->change[i].slot] != TS_NONE)
      now[p->number[state->change[i].slot]] = before[i];
}

bool pairs_allow(const struct pairs *p, const struct partial_state *state, uint8_t *now) {
  uint8_t before[PARTIAL_CHANGES];
  bool allow = true;
  read_changes(p, state, now, before);
  for (uint32_t i = 0; allow && i < state->n_changes; i++) {
    const uint32_t number = p->number[state->change[i].slot];
    allow = number == TS_NONE || is_compatible(p, now, number);
  }
  restore_indices(p, state, now, before);
  return allow;
}

uint64_t pairs_candidates(const struct pairs *p, const struct partial_state *state,
                          uint8_t *now, uint32_t slot) {
  uint8_t before[PARTIAL_CHANGES];
  uint64_t candidates = UINT64_MAX;
  read_changes(p, state, now, before);
  for (uint32_t t = 0; t < p->n && candidates != 0; t++)
    if (now[t] < PAIRS_VALUES)
      candidates &= pairs_with(p, t, now[t], p->number[slot]);
  restore_indices(p, state, now, before);
  return candidates;
}

bool pairs_is_candidate(const struct pairs *p, uint64_t candidates, uint32_t slot,
                        int32_t value) {
  const uint32_t index = pairs_index(p, p->number[slot], value);
  return index < PAIRS_VALUES && (candidates >> index & 1);
}
