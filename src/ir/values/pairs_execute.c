/* pairs_execute.c - executes one action on a partial state, for the analysis of pairs.c.
 *
 * Whatever cannot be decided is taken to be possible, so no reachable pair is missed. The bits
 * of one slot in a set are its *field*.
 */
#include "ir/values/pairs.h"
#include "ir/values/pairs_search.h"

#include <string.h>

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

/* ---- adding pairs ---- */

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
      s->grew[bit] = s->grew[other] = s->round;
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

/* ---- executing an action ---- */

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

/* ---- process creation and termination ---- */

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

/* A tracked location slot has all values from 0 on, so a location is its own index. */
void pairs_execute(struct pairs_search *s) {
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
