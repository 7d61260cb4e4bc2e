/* untaken.c - finds the options that a cycle never takes. See untaken.h.
 *
 * A *candidate* is a statement that some event of a state in the cycle executes, at a location
 * that the cycle only leaves by other statements. If the model states its fairness, so is the
 * next statement of a process that never moves. Many have nothing to do with the property, so
 * short searches from the cycle select those that let a constant proposition change. They run
 * in the model without its claim, and nothing here affects a verdict.
 *
 * A select that is a loop counts as one choice. Its end is a statement of its own for each
 * value, and the states to which its counting leads are treated like those of the cycle.
 */
#include "report/trail/untaken.h"

#include "ts/events.h"
#include "ts/list.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include "base/bits.h"
#include "base/guard.h"
#include "base/pair_map.h"

#include <string.h>
#include <xxhash.h>

enum {
  ROWS = 32,            /* also the outcomes of one action that are looked at */
  MAX_STATES = 5000,    /* states that one search adds to those of the cycle */
  NEAR_STATES = 1000,   /* the first of MAX_STATES, which are found breadth-first */
  MAX_BYTES = 1 << 22,  /* memory for all states */
  MAX_WORK = 1 << 19,   /* steps of all events that are looked at */
  WORK_PER_TICK = 4096, /* the work charged for each tick of a long event */
  MAX_COUNTED = 2000,   /* states that the counting of selects adds to those of the cycle */
  MAX_CANDIDATES = 64
};

struct visited {
  uint8_t *state;
  uint32_t length;
};

struct candidate {
  const struct ts_mover *mover;
  struct details_select select;
  uint32_t enabled;
};

struct survey {
  const struct ts *model;
  const struct claim *claim;
  struct arena *arena;
  struct inside inside;
  struct details *details;
  struct list next;
  struct search_walk walk;
  bool is_closed; /* `inside`, `details`, `next` and `walk` were freed */
  uint64_t work, random;
  uint64_t constant, letter;   /* the constant propositions, and their values */
  struct pair_map taken, left; /* by the cycle: (process, statement) and (process, location) */
  struct pair_map chosen;      /* likewise: (process, choice) */
  struct pair_map moved;       /* the processes that move in the cycle */
  struct pair_map removed;     /* and those that it removes */
  struct pair_map numbers;     /* finds candidates by (process, statement) */
  struct candidate candidate[MAX_CANDIDATES];
  uint32_t n_candidates;
  struct {
    struct visited *at;
    uint32_t n, capacity;
  } states;                     /* the cycle's states, and then the latest search's */
  uint32_t n_cycle, n_counted;  /* the last n_counted of the cycle's are reached by counting */
  uint64_t executed;            /* candidates, by the latest event */
  bool only_counts;             /* the latest event does nothing but count in a select */
  struct details_select select; /* belongs to the statement being visited */
  bool is_first;                /* that statement begins its event */
};

/* ---- statements ---- */

static bool has_statements(const struct survey *s) {
  return ts_notes(s->model->shape)->n_statements > 0;
}

static uint64_t statement_of(const struct survey *s, const struct ts_mover *m) {
  return has_statements(s) ? (uint64_t)(uint32_t)s->select.value << 32 | m->statement
                           : (uint64_t)m->position.line << 32 | m->position.column;
}

static uint64_t location_of(const struct survey *s, const struct ts_mover *m) {
  return has_statements(s) ? ts_notes(s->model->shape)->statement[m->statement].from
                           : m->location;
}

static bool has(const struct pair_map *set, uint64_t a, uint64_t b) {
  return pair_map_find(set, a, b) != PAIR_MAP_NONE;
}

static void add(struct arena *arena, struct pair_map *set, uint64_t a, uint64_t b) {
  if (!has(set, a, b))
    pair_map_add(arena, set, a, b, 0);
}

static void note_taken(struct survey *s, const struct ts_mover *m) {
  add(s->arena, &s->taken, m->component, statement_of(s, m));
  add(s->arena, &s->left, m->component, location_of(s, m));
  add(s->arena, &s->moved, m->component, 0);
}

static void note_made(struct survey *s, const struct ts_mover *m) {
  note_taken(s, m);
  if (has_statements(s) && ts_notes(s->model->shape)->statement[m->statement].is_end)
    add(s->arena, &s->removed, m->component, 0);
  for (const struct ts_choice *c = m->choice; c != NULL; c = c->outer)
    add(s->arena, &s->chosen, m->component, (uintptr_t)c);
}

static void note_executed(struct survey *s, const struct ts_mover *m) {
  const uint32_t i = pair_map_find(&s->numbers, m->component, statement_of(s, m));
  s->executed |= i == PAIR_MAP_NONE ? 0 : UINT64_C(1) << i;
}

static bool is_passed_over(const struct survey *s, const struct ts_mover *m) {
  if (has(&s->moved, m->component, 0))
    return !m->is_forced && has(&s->left, m->component, location_of(s, m));
  return s->is_first && s->model->shape->fairness != NULL;
}

static void note_enabled(struct survey *s, const struct ts_mover *m) {
  const uint64_t statement = statement_of(s, m);
  if (!m->is_unfair && is_passed_over(s, m) && !has(&s->taken, m->component, statement) &&
      !has(&s->numbers, m->component, statement) && s->n_candidates < MAX_CANDIDATES) {
    pair_map_add(s->arena, &s->numbers, m->component, statement, s->n_candidates);
    s->candidate[s->n_candidates++] = (struct candidate){m, s->select, 0};
  }
  note_executed(s, m);
}

static void note_enabled_end(struct survey *s, const struct ts_mover *m) {
  if (s->select.slot != 0)
    note_enabled(s, m);
}

static bool has_select(const struct survey *s) {
  for (uint32_t i = 0; i < s->inside.n_steps; i++) {
    const uint32_t a = inside_action(&s->inside, i);
    if (a < s->model->shape->n_actions && s->model->shape->action[a].n_movers > 0 &&
        s->model->shape->action[a].mover->is_select)
      return true;
  }
  return false;
}

/* Visits the statements of an event of the model. Those that are exempt from fairness are left
 * out. */
static void visit_event(struct survey *s, const uint8_t *state, uint32_t length,
                        struct ts_event event,
                        void (*visit)(struct survey *, const struct ts_mover *)) {
  const struct ts_shape *shape = s->model->shape;
  uint32_t action[STEPS_INNER];
  const bool is_traced = inside_read(&s->inside, s->model, state, length, event);
  const bool selects = is_traced && has_select(s);
  const uint32_t n =
      is_traced ? s->inside.n_steps : steps_inner(s->model, NULL, state, length, event, action);
  if (selects)
    details_read(s->details, &s->inside, state, length, event);
  s->work += n + event.choice + 1;
  s->executed = 0;
  s->only_counts = selects;
  for (uint32_t i = 0; i < n; i++) {
    const uint32_t a = is_traced ? inside_action(&s->inside, i) : action[i];
    const bool is_known = selects && i < s->details->n_steps;
    s->select = is_known ? s->details->select[i] : (struct details_select){0};
    if (s->select.slot != 0 && !details_is_written(s->details, i))
      continue;
    s->only_counts = false;
    s->is_first = i == 0;
    for (uint32_t k = 0; a < shape->n_actions && k < shape->action[a].n_movers; k++) {
      const struct ts_mover *m = &shape->action[a].mover[k];
      if (m->component != TS_NONE && m->position.file != NULL && !m->is_exempt)
        visit(s, m);
    }
  }
}

/* ---- states and events ---- */

/* Stores state i, for which there may be a row already. False if there is no room. */
static bool keep(struct survey *s, uint32_t i, const uint8_t *state, uint32_t length) {
  const size_t stride = ts_stride(s->model->shape) + 8u;
  if (i * (stride + sizeof(struct visited)) >
      MIN_OF(MAX_BYTES, budget_left_nominal(s->next.budget) / 4))
    return false;
  if (i == s->states.n)
    *ARENA_PUSH(s->arena, &s->states) = (struct visited){arena_alloc(s->arena, stride), 0};
  ts_copy(s->model->shape, s->states.at[i].state, state, length);
  s->states.at[i].length = length;
  return true;
}

static int32_t tick(void *survey) {
  struct survey *s = survey;
  s->work = guard_tick(NULL) ? MAX_WORK : s->work + WORK_PER_TICK;
  return s->work >= MAX_WORK;
}

/* Like ts_events_next(), but within the limits on outcomes and work. */
static bool next_event(struct survey *s, struct ts_events *events) {
  if (events->n_left == 0 && events->status == TS_MORE && events->cursor.choice >= ROWS)
    ts_events_skip_outcomes(events);
  return s->work++ < MAX_WORK && ts_events_next(events);
}

static uint64_t letter_of(const struct survey *s, const uint8_t *state, uint32_t length) {
  uint32_t fault = TS_NONE;
  return s->constant & ts_code(s->model)->letter(s->model, state, length, s->claim->first_atom,
                                                 s->claim->n_atoms, &fault);
}

/* ---- the cycle ---- */

/* A product repeats each event of the model for each edge of the claim, and adds a step in
 * which no process moves. */
static bool read_cycle(struct survey *s, uint32_t start) {
  struct search_walk *walk = &s->walk;
  while (search_walk_next(walk)) {
    if (walk->n <= start)
      continue;
    const uint8_t *state = ts_product_system(walk->before);
    const uint32_t length = walk->before_length - (uint32_t)(state - walk->before);
    struct ts_event event = walk->edge->event;
    event.choice /= product_max_edges(s->claim);
    if (event.action < s->model->shape->n_actions)
      visit_event(s, state, length, event, note_made);
    if (s->work >= MAX_WORK || !keep(s, s->n_cycle++, state, length))
      return false;
  }
  return !walk->has_failed;
}

/* Adds a state to those of the cycle, unless `known` has it. */
static void add_counted(struct survey *s, struct pair_map *known, const uint8_t *state,
                        uint32_t length) {
  const uint64_t hash = XXH3_64bits(state, length);
  if (s->n_counted == MAX_COUNTED || has(known, hash, 0) || !keep(s, s->n_cycle, state, length))
    return;
  add(s->arena, known, hash, 0);
  s->n_cycle++;
  s->n_counted++;
}

static void find_candidates(struct survey *s) {
  struct pair_map known = {0};
  for (uint32_t i = 0; i < s->n_cycle; i++)
    add(s->arena, &known, XXH3_64bits(s->states.at[i].state, s->states.at[i].length), 0);
  for (uint32_t i = 0; i < s->n_cycle; i++) {
    const struct visited v = s->states.at[i];
    const bool is_counted = i >= s->n_cycle - s->n_counted;
    struct ts_events events = ts_events_of(s->model, v.state, v.length, &s->next.batch);
    uint64_t enabled = 0;
    while (next_event(s, &events)) {
      visit_event(s, v.state, v.length, events.edge->event,
                  is_counted ? note_enabled_end : note_enabled);
      enabled |= s->executed;
      if (s->only_counts && events.edge->kind == TS_FINE)
        add_counted(s, &known, events.row, events.edge->length);
    }
    for (uint32_t k = 0; k < s->n_candidates; k++)
      s->candidate[k].enabled += (uint32_t)(enabled >> k & 1);
  }
}

/* ---- the candidates that matter ---- */

/* Moves a random one of the states [first, end) to position i, so that it is expanded next. */
static void dive(struct survey *s, uint32_t i, uint32_t first, uint32_t end) {
  if (first >= end)
    return;
  struct visited *chosen = &s->states.at[first + bits_next_random(&s->random) % (end - first)];
  const struct visited next = *chosen;
  *chosen = s->states.at[i];
  s->states.at[i] = next;
}

/* Breadth-first at first, and then along random paths. */
static bool search_with(struct survey *s, uint64_t allowed, struct arena *scratch) {
  struct pair_map seen = {0};
  for (uint32_t i = 0; i < s->n_cycle; i++)
    add(scratch, &seen, XXH3_64bits(s->states.at[i].state, s->states.at[i].length), 0);
  for (uint32_t i = 0, n = s->n_cycle; i < n; i++) {
    const struct visited v = s->states.at[i];
    const uint32_t first = n;
    struct ts_events events = ts_events_of(s->model, v.state, v.length, &s->next.batch);
    while (next_event(s, &events)) {
      const uint32_t length = events.edge->length;
      if (events.edge->kind == TS_MODEL_ERROR || has(&seen, XXH3_64bits(events.row, length), 0))
        continue;
      visit_event(s, v.state, v.length, events.edge->event, note_executed);
      if ((s->executed & ~allowed) != 0 || (i < s->n_cycle && s->executed == 0))
        continue;
      if (letter_of(s, events.row, length) != s->letter)
        return true;
      if (n == s->n_cycle + MAX_STATES || !keep(s, n++, events.row, length))
        return false;
      add(scratch, &seen, XXH3_64bits(events.row, length), 0);
    }
    if (i >= s->n_cycle && n > s->n_cycle + NEAR_STATES)
      dive(s, i + 1, first, n);
  }
  return false;
}

/* True if a run is found that leaves the cycle by one of these candidates, executes no others,
 * and changes a constant proposition. */
static bool suffice(struct survey *s, uint64_t allowed) {
  struct arena *scratch = arena_open_nested(s->arena);
  const bool is_found = search_with(s, allowed, scratch);
  arena_close(scratch);
  return is_found;
}

/* Those that suffice alone, or else some that suffice together. If some propositions do change
 * in the cycle, any candidate may matter by keeping them from that. Embedded C may have effects
 * outside the state, so it is not run beyond the cycle. */
static uint64_t select_candidates(struct survey *s, bool are_all_constant) {
  uint64_t together = bits_lowest(s->n_candidates), alone = 0;
  if (together == 0 || s->constant == 0 || s->model->fragments != NULL)
    return together;
  s->letter = letter_of(s, s->states.at[0].state, s->states.at[0].length);
  const bool all_suffice = suffice(s, together);
  if (!all_suffice && s->n_candidates == MAX_CANDIDATES && are_all_constant)
    return 0;
  for (uint32_t i = 0; i < s->n_candidates; i++)
    alone |= suffice(s, UINT64_C(1) << i) ? UINT64_C(1) << i : 0;
  if (alone != 0 || (!all_suffice && are_all_constant))
    return alone;
  for (uint32_t i = 0; i < s->n_candidates && all_suffice; i++)
    if (suffice(s, together & ~(UINT64_C(1) << i)))
      together &= ~(UINT64_C(1) << i);
  return together;
}

/* A large select has more values than there are candidates at a time. Those that do not matter
 * then count as taken, to make room for the next. */
static uint64_t find_untaken(struct survey *s, bool are_all_constant) {
  for (;;) {
    find_candidates(s);
    const uint64_t selected = s->work < MAX_WORK ? select_candidates(s, are_all_constant) : 0;
    if (selected != 0 || s->n_candidates < MAX_CANDIDATES || s->work >= MAX_WORK)
      return selected;
    for (const struct candidate *c = s->candidate; c < s->candidate + s->n_candidates; c++) {
      s->select = c->select;
      note_taken(s, c->mover);
    }
    s->numbers = (struct pair_map){0};
    s->n_candidates = 0;
  }
}

/* True if no other statement leaves its location. */
static bool is_only_statement(const struct survey *s, const struct ts_mover *m) {
  const struct ts_notes *notes = ts_notes(s->model->shape);
  for (uint32_t i = 0; i < notes->n_statements; i++)
    if (i != m->statement && notes->statement[i].from == location_of(s, m))
      return false;
  return has_statements(s);
}

/* See untaken_option.choice. */
static const struct ts_choice *choice_of(const struct survey *s, const struct ts_mover *m) {
  for (const struct ts_choice *c = m->choice; c != NULL; c = c->outer)
    if (c->kind == TS_CHOICE_OPTION && !has(&s->chosen, m->component, (uintptr_t)c))
      return c;
  return m->choice != NULL && m->choice->kind != TS_CHOICE_OPTION ? m->choice : NULL;
}

/* A receive from an unordered channel has a statement for each position of a message. */
static bool is_listed(const struct untaken *all, const struct untaken_option *o) {
  for (const struct untaken_option *k = all->at; k < all->at + all->n; k++)
    if (o->choice != NULL && k->choice == o->choice && strcmp(k->process, o->process) == 0 &&
        strcmp(k->statement, o->statement) == 0)
      return true;
  return false;
}

static struct untaken describe(const struct survey *s, uint64_t selected) {
  const struct ts_shape *shape = s->model->shape;
  struct untaken all = {0};
  for (uint32_t i = 0; i < s->n_candidates; i++) {
    const struct ts_mover *m = s->candidate[i].mover;
    char text[VALUE_TEXT];
    if (!bits_test(&selected, i))
      continue;
    if (s->candidate[i].select.slot != 0)
      details_select_text(shape, m, s->candidate[i].select, text);
    else
      steps_mover_text(shape, m, steps_statement(shape, m), text, sizeof text);
    const struct untaken_option o = {.process = steps_mover(shape, m),
                                     .statement = arena_printf(s->arena, "%s", text),
                                     .position = m->position,
                                     .call = m->call,
                                     .enabled = s->candidate[i].enabled,
                                     .is_value = s->candidate[i].select.slot != 0,
                                     .idle = has(&s->moved, m->component, 0) ? NULL : m->owner,
                                     .is_replaced = has(&s->removed, m->component, 0),
                                     .is_alone = is_only_statement(s, m),
                                     .choice = choice_of(s, m)};
    if (!is_listed(&all, &o))
      *ARENA_PUSH(s->arena, &all) = o;
  }
  return all;
}

/* Also called when the arena closes, in case that it has jumped to its guard. */
static void close_survey(void *survey) {
  struct survey *s = survey;
  if (s->is_closed)
    return;
  s->is_closed = true;
  search_walk_close(&s->walk);
  inside_close(&s->inside);
  details_close(s->details);
  list_free(&s->next);
}

struct untaken untaken_find(const struct ts *product, const struct search_trail *trail,
                            uint64_t constant, struct budget *budget, struct arena *arena) {
  if (product->shape->product_of == NULL)
    return (struct untaken){0};
  struct survey *s = ARENA_NEW(arena, struct survey);
  *s = (struct survey){.model = ts_product_model(product),
                       .claim = product->shape->product_of,
                       .arena = arena,
                       .random = 1,
                       .constant = constant};
  arena_at_close(arena, close_survey, s);
  search_walk_open(&s->walk, product, trail, budget);
  uint64_t selected = 0;
  s->details = details_open(s->model, budget);
  if (s->details != NULL && list_open(&s->next, s->model->shape, ROWS, budget) &&
      inside_open(&s->inside, s->model, budget) &&
      read_cycle(s, trail->n_events - trail->n_cycle)) {
    s->next.batch.tick = tick;
    s->next.batch.context = s;
    selected = find_untaken(s, constant == bits_lowest(propositions_count(product)));
  }
  close_survey(s);
  return describe(s, selected);
}
