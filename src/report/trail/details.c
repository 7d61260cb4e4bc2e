/* details.c - what happens inside one event. See details.h.
 *
 * The statements come from the compiled code (steps_label.h). The front end then executes them
 * again (ts/describe/explain.h), and reports messages and wraps to the observer in this file.
 */
#include "report/trail/details.h"

#include "report/trail/propositions.h"
#include "ts/product/product.h"

#include <string.h>

/* An abridged event has this many statements, besides those that send, receive or print. */
enum { DETAILS_STATEMENTS = 12, DETAILS_REPEATS = 3 };

/* The arrays by inner step share one block. */
static size_t bytes_for(uint32_t capacity) {
  return capacity *
         (sizeof(uint32_t) + sizeof(struct ts_transfer) + sizeof(struct details_select) + 1);
}

static bool reserve(struct details *d, uint32_t capacity) {
  if (capacity <= d->capacity)
    return true;
  uint32_t *block = budget_alloc(d->budget, BUDGET_OTHER, bytes_for(capacity));
  if (block == NULL)
    return false;
  budget_free(d->budget, BUDGET_OTHER, d->action, bytes_for(d->capacity));
  d->action = block;
  d->transfer = (void *)(block + capacity);
  d->select = (void *)(d->transfer + capacity);
  d->rank = (uint8_t *)(d->select + capacity);
  d->capacity = capacity;
  return true;
}

struct details *details_open(const struct ts *ts, struct budget *budget) {
  const size_t bytes = sizeof(struct details) + ts->shape->n_slots * sizeof(uint32_t);
  struct details *d = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (d == NULL)
    return NULL;
  *d = (struct details){
      .ts = ts, .budget = budget, .bytes = bytes, .changer = (uint32_t *)(d + 1)};
  if (reserve(d, STEPS_INNER))
    return d;
  details_close(d);
  return NULL;
}

void details_close(struct details *d) {
  if (d == NULL)
    return;
  budget_free(d->budget, BUDGET_OTHER, d->action, bytes_for(d->capacity));
  budget_free(d->budget, BUDGET_OTHER, d, d->bytes);
}

/* ---- the observer ---- */

static void note_wrap(void *context, const struct ts_wrap *wrap) {
  struct details *d = context;
  for (struct details_wrap *w = d->wrap; w < d->wrap + d->n_wraps; w++)
    if (w->first.position.line == wrap->position.line &&
        w->first.position.column == wrap->position.column && w->first.field == wrap->field &&
        strcmp(w->target, wrap->target) == 0) {
      w->count++;
      return;
    }
  if (d->n_wraps == DETAILS_WRAPS) {
    d->n_unlisted++;
    return;
  }
  struct details_wrap *w = &d->wrap[d->n_wraps++];
  *w = (struct details_wrap){.first = *wrap, .count = 1};
  snprintf(w->target, sizeof w->target, "%s", wrap->target);
}

static void note_transfer(void *context, uint32_t step, const struct ts_transfer *transfer,
                          const int32_t *value) {
  struct details *d = context;
  const struct ts_shape *shape = d->ts->shape;
  d->transfer[step] = *transfer;
  d->has_messages = true;
  d->message[0] = '\0';
  if (value == NULL || ts_notes(shape)->n_statements > 0)
    return;
  const struct ts_channel *c = &ts_notes(shape)->channel[transfer->channel];
  size_t used = 0;
  for (uint32_t i = 0; i < c->n_fields && used < sizeof d->message; i++)
    used +=
        (size_t)snprintf(d->message + used, sizeof d->message - used, "%s%s", i > 0 ? ", " : "",
                         value_number(shape, &c->field[i], value[i], d->before).at);
}

static void raise_rank(struct details *d, uint32_t step, enum details_rank rank) {
  const struct ts_action *action = &d->ts->shape->action[d->action[step]];
  if (rank > d->rank[step] && (action->n_movers == 0 || action->mover->role == TS_STATEMENT))
    d->rank[step] = (uint8_t)rank;
}

/* Slot 0 of a product is the claim's. */
static bool is_local(const struct ts_shape *shape, uint32_t slot) {
  const uint32_t variable = shape->slot[slot + (shape->product_of != NULL ? 1 : 0)].variable;
  return shape->variable[variable].scope.owner != NULL;
}

static void note_deed(void *context, uint32_t step, enum ts_deed deed, uint32_t slot) {
  struct details *d = context;
  if (d->failed != TS_NONE)
    return;
  d->is_obscure |= deed == TS_OBSCURES;
  if (deed == TS_FAILS) {
    d->failed = step;
  } else if (deed != TS_CHANGES && deed != TS_OBSCURES) {
    raise_rank(d, step, deed == TS_CHOOSES ? DETAILS_CHOICE : DETAILS_TEST);
  } else if (slot == TS_NONE) {
    raise_rank(d, step, DETAILS_FINAL_GLOBAL);
  } else {
    raise_rank(d, step, is_local(d->ts->shape, slot) ? DETAILS_LOCAL : DETAILS_GLOBAL);
    d->changer[slot] = step + 1;
  }
}

/* True if the statement has just loaded the same old value. */
static bool repeats_mark(const struct details *d, const struct ts_mark *mark) {
  if (d->n_marks == 0 || mark->kind != TS_MARK_OLD_VALUE)
    return false;
  const struct ts_mark *last = &d->mark[d->n_marks - 1];
  return last->kind == mark->kind && last->step == mark->step && last->slot == mark->slot;
}

/* A fence commits variable by variable, but the stores are listed in their order. */
static void add_mark(struct details *d, const struct ts_mark *mark) {
  struct ts_mark *at = &d->mark[d->n_marks++];
  for (; mark->kind == TS_MARK_COMMIT && at > d->mark && at[-1].step == mark->step &&
         at[-1].n_older > mark->n_older;
       at--)
    *at = at[-1];
  *at = *mark;
}

static void note_mark(void *context, const struct ts_mark *mark) {
  struct details *d = context;
  if (d->n_marks < DETAILS_MARKS && d->failed == TS_NONE && !repeats_mark(d, mark))
    add_mark(d, mark);
  if (mark->kind != TS_MARK_COMMIT)
    raise_rank(d, mark->step, DETAILS_FINAL_GLOBAL);
}

static void note_select(void *context, uint32_t step, uint32_t slot, int32_t value) {
  struct details *d = context;
  d->select[step] = (struct details_select){slot + 1, value};
  raise_rank(d, step, DETAILS_CHOICE);
}

static void observe(struct details *d, const uint8_t *before,
                    const struct ts_event_prefix *steps) {
  const struct ts_observer observer = {.wrap = note_wrap,
                                       .transfer = note_transfer,
                                       .deed = note_deed,
                                       .mark = note_mark,
                                       .select = note_select,
                                       .context = d};
  d->before = before;
  d->has_messages = d->is_obscure = false;
  d->n_wraps = d->n_marks = 0;
  d->n_unlisted = 0;
  memset(d->transfer, 0, d->n_steps * sizeof *d->transfer);
  memset(d->select, 0, d->n_steps * sizeof *d->select);
  memset(d->rank, DETAILS_DULL, d->n_steps);
  memset(d->changer, 0, d->ts->shape->n_slots * sizeof *d->changer);
  d->failed = TS_NONE;
  ts_explain_event(d->ts, before, steps, &observer, d->budget);
}

void details_read(struct details *d, struct inside *inside, const uint8_t *before,
                  uint32_t length, struct ts_event event) {
  d->n_steps = d->n_listed = steps_inner(d->ts, inside, before, length, event, d->action);
  if (inside != NULL && inside->n_steps > d->n_steps && reserve(d, inside->n_steps))
    for (d->n_steps = 0; d->n_steps < inside->n_steps; d->n_steps++)
      d->action[d->n_steps] = inside_action(inside, d->n_steps);
  observe(d, before, &(struct ts_event_prefix){.action = d->action, .n = d->n_steps});
}

bool details_skim(struct details *d, struct inside *inside, const uint8_t *before,
                  uint32_t length, struct ts_event event) {
  if (d->n_skimmed >= DETAILS_SKIMMED)
    return false;
  details_read(d, inside, before, length, event);
  d->n_skimmed += d->n_steps;
  return true;
}

void details_read_initial(struct details *d, const uint8_t *state) {
  d->n_steps = d->n_listed = 0;
  observe(d, state, NULL);
}

/* ---- selects ---- */

static bool is_counting(const struct details *d, uint32_t i) {
  return d->select[i].slot != 0 &&
         d->ts->shape->action[d->action[i]].mover->role == TS_BOOKKEEPING;
}

bool details_is_written(const struct details *d, uint32_t i) {
  return !steps_is_implicit(d->ts->shape, d->action[i]) && !is_counting(d, i);
}

static bool only_counts(const struct details *d) {
  for (uint32_t i = 0; i < d->n_steps; i++)
    if (details_is_written(d, i))
      return false;
  return d->n_steps > 0 && is_counting(d, d->n_steps - 1);
}

static uint32_t process_of(const struct ts_shape *shape, uint32_t action) {
  return shape->action[action].n_movers > 0 ? shape->action[action].mover->component : TS_NONE;
}

/* The last step of a finite run is its error, so that is always shown. */
bool details_folds(const struct details *d, const struct search_walk *walk) {
  const struct ts_shape *shape = d->ts->shape;
  const struct search_trail *trail = walk->trail;
  if (!only_counts(d) || d->n_wraps > 0 || walk->edge->kind != TS_FINE ||
      (walk->n == trail->n_events && trail->n_cycle == 0) ||
      propositions_changed(propositions_read(d->ts, walk->before, walk->before_length),
                           propositions_read(d->ts, walk->state, walk->length)) != 0)
    return false;
  const uint32_t next = walk->n < trail->n_events ? walk->n : trail->n_events - trail->n_cycle;
  return is_local(shape, d->select[d->n_steps - 1].slot - 1) ||
         process_of(shape, trail->event[next].action) ==
             process_of(shape, d->action[d->n_steps - 1]);
}

void details_select_text(const struct ts_shape *shape, const struct ts_mover *m,
                         struct details_select select, char text[VALUE_TEXT]) {
  const uint32_t slot = select.slot - (shape->product_of != NULL ? 0 : 1);
  const struct ts_scope *scope = &shape->variable[shape->slot[slot].variable].scope;
  const struct value_name name =
      value_plain_name(scope, details_cell_name(shape, select.slot - 1).at);
  snprintf(text, VALUE_TEXT, "%.200s: %.100s = %d", steps_statement(shape, m),
           value_local_name(scope, name.at), (int)select.value);
}

const char *details_statement(struct details *d, const struct ts_edge *edge, uint32_t i,
                              const struct ts_mover *m) {
  const struct ts_shape *shape = d->ts->shape;
  if (d->select[i].slot == 0 || (m->role != TS_STATEMENT && d->shows_all))
    return steps_statement_in(shape, edge, m);
  if (m->role == TS_STATEMENT)
    details_select_text(shape, m, d->select[i], d->statement);
  else
    snprintf(d->statement, sizeof d->statement, "%.200s: not yet chosen",
             steps_statement(shape, steps_as_written(shape, m)));
  return d->statement;
}

/* ---- actions ---- */

static bool continues_step(const struct details *d, uint32_t i) {
  const struct ts_mover *a = d->ts->shape->action[d->action[i - 1]].mover,
                        *b = d->ts->shape->action[d->action[i]].mover;
  return a != NULL && b != NULL && a->owner == b->owner && !a->is_merged;
}

static bool is_within(const struct details *d, uint32_t i, const struct ts_call *call) {
  const struct ts_mover *m = d->ts->shape->action[d->action[i]].mover;
  const struct ts_call *own = m->call;
  while (own != NULL && own != call)
    own = own->outer;
  return own != NULL || m->role == TS_IMPLICIT;
}

const struct ts_call *details_action(const struct details *d, uint32_t i) {
  const struct ts_mover *m = d->ts->shape->action[d->action[i]].mover;
  const struct ts_call *found = NULL;
  for (const struct ts_call *call = m == NULL ? NULL : m->call; call != NULL;
       call = call->outer) {
    bool is_whole = call->action != NULL;
    for (uint32_t k = i; is_whole && k > 0 && continues_step(d, k); k--)
      is_whole = is_within(d, k - 1, call);
    for (uint32_t k = i + 1; is_whole && k < d->n_steps && continues_step(d, k); k++)
      is_whole = is_within(d, k, call);
    found = is_whole ? call : found;
  }
  return found;
}

/* ---- abridging ---- */

struct selection {
  uint32_t n, action[DETAILS_STATEMENTS];
};

static void select_rank(struct details *d, struct selection *s, int rank, uint32_t repeats) {
  for (uint32_t i = 0; i < d->n_steps && s->n < DETAILS_STATEMENTS; i++) {
    uint32_t n = 0;
    for (uint32_t k = 0; d->rank[i] == rank && k < s->n; k++)
      if (s->action[k] == d->action[i])
        n++;
    if (d->rank[i] == rank && n < repeats) {
      s->action[s->n++] = d->action[i];
      d->rank[i] = DETAILS_SHOWN;
    }
  }
}

/* Different statements come before repetitions of one. Those after a failure have no rank. */
static void select_steps(struct details *d, const struct inside *inside) {
  const struct ts_shape *shape = d->ts->shape;
  struct selection s = {0};
  for (uint32_t i = 0, n = 0; i < d->n_steps && i < inside->n_steps && n < STEPS_INNER; i++) {
    const bool has_notes = inside_next(inside, i, &(struct inside_note){0});
    d->rank[i] = has_notes ? DETAILS_SHOWN : d->rank[i];
    if (has_notes)
      n++;
  }
  for (uint32_t i = 0; i < shape->n_slots; i++)
    if (d->changer[i] > 0)
      raise_rank(d, d->changer[i] - 1,
                 is_local(shape, i) ? DETAILS_FINAL_LOCAL : DETAILS_FINAL_GLOBAL);
  for (uint32_t repeats = 1; repeats <= DETAILS_REPEATS; repeats++)
    for (int rank = DETAILS_CHOICE; rank >= DETAILS_GLOBAL; rank--)
      select_rank(d, &s, rank, repeats);
  select_rank(d, &s, DETAILS_CHOICE, DETAILS_STATEMENTS);
  select_rank(d, &s, DETAILS_LOCAL, 1);
  select_rank(d, &s, DETAILS_TEST, 1);
}

/* The first inner step that has the plainest role. */
static uint32_t first_statement(const struct details *d) {
  const struct ts_action *action = d->ts->shape->action;
  uint32_t first = 0;
  for (uint32_t i = 0; i < d->n_steps && i <= d->failed && action[d->action[i]].n_movers > 0;
       i++)
    if (action[d->action[i]].mover->role < action[d->action[first]].mover->role)
      first = i;
  return first;
}

/* The first statement is always shown, and so is one that fails. The moves of a synchronous
 * step are not abridged. */
uint32_t details_abridge(struct details *d, const struct inside *inside, bool shows_all) {
  d->shows_all = shows_all;
  uint32_t n_counting = 0;
  for (uint32_t i = 0; i < d->n_steps && !shows_all; i++)
    n_counting += is_counting(d, i) ? 1 : 0;
  const bool is_long =
      !shows_all && inside != NULL && d->n_steps - n_counting > DETAILS_STATEMENTS + 1;
  const uint32_t first = first_statement(d);
  uint32_t n_left_out = 0;
  if (is_long)
    select_steps(d, inside);
  for (uint32_t i = 0; i < d->n_steps; i++) {
    const bool is_written = details_is_written(d, i) || (shows_all && is_counting(d, i));
    if (i == first || i == d->failed || (is_written && !is_long))
      d->rank[i] = DETAILS_SHOWN;
    if (is_written && d->rank[i] != DETAILS_SHOWN)
      n_left_out++;
  }
  return n_left_out;
}

/* ---- faults ---- */

bool details_blames_claim(const struct ts_shape *shape, uint32_t fault) {
  return shape->product_of != NULL && fault >= shape->n_faults - shape->product_of->n_faults;
}

/* A fault in an argument has its position in a call. */
static bool is_at_line(const struct ts_mover *m, uint32_t line) {
  const struct ts_call *call = m->call;
  while (call != NULL && call->position.line != line)
    call = call->outer;
  return call != NULL || m->position.line == line;
}

/* A statement inside a sequence whose condition fails is not among the steps, but follows them.
 */
const struct ts_mover *details_culprit(const struct details *d, const struct ts_edge *edge) {
  const struct ts_shape *shape = d->ts->shape;
  if (edge->kind == TS_FINE || edge->fault >= shape->n_faults ||
      ts_notes(shape)->n_statements == 0 || d->n_steps == 0)
    return NULL;
  const uint32_t line = shape->fault[edge->fault].position.line;
  const struct ts_mover *last =
      shape->action[d->action[d->failed != TS_NONE ? d->failed : d->n_steps - 1]].mover;
  if (last == NULL || d->failed != TS_NONE)
    return last;
  for (const struct ts_action *a = shape->action;
       edge->kind == TS_MODEL_ERROR && a < shape->action + shape->n_actions; a++)
    if (a->n_movers > 0 && a->mover->name == last->name && a->mover->from == last->to &&
        is_at_line(a->mover, line))
      return a->mover;
  return is_at_line(last, line) ? last : NULL;
}

bool details_failing_state(const struct details *d, uint8_t *row) {
  const struct ts_shape *shape = d->ts->shape;
  const struct ts_event_prefix prefix = {
      .action = d->action,
      .n = d->failed != TS_NONE ? d->failed : d->n_steps,
      .after = row + (shape->product_of != NULL ? ts_product_system(row) - row : 0)};
  memcpy(row, d->before, ts_stride(shape));
  return ts_explain_event(d->ts, d->before, &prefix, NULL, d->budget);
}

/* ---- output ---- */

const char *details_channel(const struct details *d, uint32_t i) {
  const struct ts_transfer *t = &d->transfer[i];
  return t->kind == TS_NO_TRANSFER || t->channel == TS_NONE
             ? NULL
             : ts_notes(d->ts->shape)->channel[t->channel].name;
}

uint64_t details_count_wraps(const struct details *d) {
  uint64_t n = d->n_unlisted;
  for (uint32_t i = 0; i < d->n_wraps; i++)
    n += d->wrap[i].count;
  return n;
}

void details_wrap_text(const struct details_wrap *wrap, char text[DETAILS_TEXT]) {
  const struct ts_wrap *w = &wrap->first;
  char field[32] = "", again[40] = "", range[72] = "", position[320] = "";
  if (w->field > 0)
    snprintf(field, sizeof field, "field %u of ", w->field);
  if (wrap->count > 1)
    snprintf(again, sizeof again, " %u times", wrap->count);
  if (w->position.file != NULL)
    snprintf(position, sizeof position, " (%.300s:%u)", w->position.file, w->position.line);
  if (w->scope != NULL)
    snprintf(range, sizeof range, ", as its range is %lld to %lld", (long long)w->low,
             (long long)w->high);
  snprintf(text, DETAILS_TEXT, "%s%s wraps around%s: %lld becomes %lld%s%s", field,
           w->scope == NULL ? wrap->target : value_label(w->scope, wrap->target).at, again,
           (long long)w->value, (long long)w->stored, range, position);
}

const char *details_wrapped_condition(const struct ts *ts, const struct search_trail *trail,
                                      struct arena *arena) {
  if (ts_notes(ts->shape)->explain == NULL || ts->fragments != NULL)
    return NULL;
  struct budget *budget = arena_budget(arena);
  struct inside inside = {0};
  struct search_walk walk;
  char text[DETAILS_TEXT] = "";
  const bool has_inside =
      ts_notes(ts->shape)->n_statements > 0 && inside_open(&inside, ts, budget);
  struct details *d = details_open(ts, budget);
  search_walk_open(&walk, ts, trail, budget);
  while (d != NULL && *text == '\0' && search_walk_next(&walk)) {
    if (walk.edge != NULL && !details_skim(d, has_inside ? &inside : NULL, walk.before,
                                           walk.before_length, walk.edge->event))
      break;
    for (uint32_t i = 0; i < d->n_wraps && *text == '\0'; i++)
      if (d->wrap[i].first.scope == NULL)
        details_wrap_text(&d->wrap[i], text);
  }
  const uint32_t step = walk.n;
  search_walk_close(&walk);
  details_close(d);
  inside_close(&inside);
  return *text == '\0' ? NULL : arena_printf(arena, "in step %u, %s", step, text);
}

void details_write_wraps(const struct details *d, struct json *json, const char *key) {
  json_open_array(json, key, true);
  for (const struct details_wrap *w = d->wrap; w < d->wrap + d->n_wraps; w++) {
    char text[DETAILS_TEXT];
    details_wrap_text(w, text);
    json_open_object(json, NULL, true);
    json_put_string(json, "name", w->target);
    if (w->first.field > 0)
      json_put_unsigned(json, "field", w->first.field);
    else
      json_put_null(json, "field");
    json_put_signed(json, "value", w->first.value);
    json_put_signed(json, "stored", w->first.stored);
    json_put_unsigned(json, "count", w->count);
    steps_write_position(json, &w->first.position);
    json_put_string(json, "message", text);
    json_close_object(json);
  }
  json_close_array(json);
}

/* ---- weak memory ---- */

/* Slot 0 of a product is the claim's. */
static uint32_t slot_in(const struct ts_shape *shape, uint32_t slot) {
  return shape->product_of != NULL ? slot + 1 : slot;
}

struct value_name details_cell_name(const struct ts_shape *shape, uint32_t slot) {
  struct value_name name;
  ts_slot_name(shape, slot_in(shape, slot), name.at, sizeof name.at);
  return name;
}

static struct value_text cell_value(const struct details *d, uint32_t slot, int32_t value) {
  const struct ts_shape *shape = d->ts->shape;
  const struct ts_variable *v = &shape->variable[shape->slot[slot_in(shape, slot)].variable];
  const struct ts_field field = {.n_values = v->n_values, .values = v->values};
  return value_number(shape, &field, value, d->before);
}

static const char *process_name(const struct details *d, uint32_t pid) {
  const struct ts_shape *shape = d->ts->shape;
  for (const struct ts_variable *v = shape->variable; v < shape->variable + shape->n_variables;
       v++)
    if (v->scope.owner != NULL && v->scope.owner->pid == pid &&
        ts_slot_exists(shape, v->first_slot, d->before))
      return v->scope.owner->name;
  return "another process";
}

void details_mark_text(const struct details *d, const struct ts_mark *mark,
                       char text[DETAILS_TEXT]) {
  const bool has_views = ts_notes(d->ts->shape)->weak->model == TS_RA;
  const struct value_name name = details_cell_name(d->ts->shape, mark->slot);
  const struct value_text value = cell_value(d, mark->slot, mark->value);
  if (mark->kind == TS_MARK_DELAY)
    snprintf(text, DETAILS_TEXT, "delayed: %s = %.100s %s", name.at, value.at,
             has_views ? "has not reached the other processes" : "waits in the store buffer");
  else if (mark->kind == TS_MARK_COMMIT)
    snprintf(text, DETAILS_TEXT, "committed: %s = %.100s reaches %s", name.at, value.at,
             has_views ? "this process" : "memory");
  else
    snprintf(text, DETAILS_TEXT,
             "old value: %s is %.100s here; the %.100s of %.100s has not arrived", name.at,
             value.at, cell_value(d, mark->slot, mark->newer).at,
             has_views ? "the newest store" : process_name(d, mark->writer));
}

void details_write_marks(const struct details *d, struct json *json) {
  static const char *const kind[] = {
      [TS_MARK_DELAY] = "delayed", [TS_MARK_COMMIT] = "committed", [TS_MARK_OLD_VALUE] = "old"};
  if (ts_notes(d->ts->shape)->weak == NULL)
    return;
  json_open_array(json, "memory", true);
  for (const struct ts_mark *mark = d->mark; mark < d->mark + d->n_marks; mark++) {
    char text[DETAILS_TEXT];
    details_mark_text(d, mark, text);
    json_open_object(json, NULL, true);
    json_put_string(json, "kind", kind[mark->kind]);
    json_put_string(json, "name", details_cell_name(d->ts->shape, mark->slot).at);
    json_put_signed(json, "value", mark->value);
    json_put_string(json, "message", text);
    json_close_object(json);
  }
  json_close_array(json);
}
