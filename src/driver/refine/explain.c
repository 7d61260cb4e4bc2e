/* explain.c - reads the observations of a counterexample to refinement, and finds what the
 * specification could have done instead of the last. See report/trail/observations.h. */
#include "driver/refine/observer.h"

#include "base/characters.h"
#include "base/system/sort.h"
#include "search/search.h"
#include "ts/describe/explain.h"
#include "ts/refine/monitored.h"

#include <string.h>

enum {
  MAX_INSTEAD = 8,
  MAX_OBSTACLES = 3,
  EXAMINED_STATES = 64 /* of the specification, for the obstacles */
};

struct reading {
  struct refinement *refinement;
  struct observer *observer;
  const struct ts *ts;
  struct observations *out;
  struct search_walk walk;
  struct inside inside;
  struct observer_moves log;
  struct answers_answer latest; /* the monitor's state */
  int32_t *values, *before;     /* the latest shown ones, and scratch memory */
  const char *shown;            /* the text of the last values that were accepted, or NULL */
};

/* ---- texts ---- */

static bool is_of_values(const char *observation) {
  return *observation == OBSERVER_SEPARATOR;
}

/* The length of the value that begins after the separator at `text`. */
static int value_length(const char *text) {
  return (int)strcspn(text + 1, (const char[]){OBSERVER_SEPARATOR, '\0'});
}

/* A line, or the values that differ from the last ones. */
static const char *describe(const struct reading *x, uint32_t observation) {
  const struct refinement *r = x->refinement;
  const char *now = r->observations.at[observation], *before = x->shown;
  struct characters text = {0};
  if (!is_of_values(now))
    return lines_printable(r->arena, now);
  for (uint32_t i = 0; *now != '\0'; i++) {
    const int n = value_length(now);
    if (before == NULL || n != value_length(before) || memcmp(now, before, (size_t)n + 1) != 0)
      characters_printf(r->arena, &text, "%s%s = %.*s", text.n > 0 ? ", " : "",
                        r->model.element[i].text, n, now + 1);
    now += n + 1;
    before = before == NULL ? NULL : before + value_length(before) + 1;
  }
  return characters_text(&text);
}

/* ---- the run ---- */

/* Passes one question to the monitor, unless that has rejected the run. */
static void ask(struct reading *x, uint32_t statement, const struct inside_note *arguments) {
  const struct answers_question q = {{x->latest.state[0], x->latest.state[1]},
                                     statement,
                                     arguments->unknown,
                                     arguments->n_values,
                                     arguments->value};
  if (!x->latest.is_accepted)
    return;
  const uint32_t first = x->log.n;
  x->observer->log = &x->log;
  x->latest = observer_answer(x->observer, &q);
  x->observer->log = NULL;
  for (uint32_t i = first; i < x->log.n; i++) {
    const struct subsets_move *move = &x->log.at[i];
    const char *text = x->refinement->observations.at[move->observation];
    const struct remark made = {x->walk.n, describe(x, move->observation)};
    *ARENA_PUSH(x->refinement->arena, &x->out->made) = made;
    x->shown = is_of_values(text) && move->to != TS_NONE ? text : x->shown;
  }
}

static void read_values(struct reading *x, const uint8_t *state, uint32_t length) {
  const uint32_t n = x->refinement->shown.n_elements;
  if (n == 0 || !x->latest.is_accepted)
    return;
  memcpy(x->before, x->values, n * sizeof *x->values);
  monitored_values(x->ts, state, length, n, x->values);
  if (x->walk.n == 0 || memcmp(x->before, x->values, n * sizeof *x->values) != 0)
    ask(x, MONITORED_VALUES, &(struct inside_note){.n_values = n, .value = x->values});
}

static void read_event(struct reading *x) {
  struct inside *in = &x->inside;
  if (!inside_read(in, x->ts, x->walk.before, x->walk.before_length, x->walk.edge->event))
    arena_fail(x->refinement->arena);
  for (uint32_t i = 0; i < in->n_steps && x->refinement->observes_lines; i++)
    for (struct inside_note note = {0}; inside_next(in, i, &note);)
      if (note.kind == TS_TRACE_PRINT)
        ask(x, x->ts->shape->action[inside_action(in, i)].mover->statement, &note);
  if (x->latest.state[1] != 0)
    ask(x, MONITORED_END_OF_STEP, &(struct inside_note){0});
  read_values(x, in->row, in->edge.length);
}

/* ---- the alternatives ---- */

struct alternative {
  const char *text;
  uint32_t likeness;
};

/* The words or values that two observations have at the same place. */
static uint32_t likeness(const char *a, const char *b) {
  static const char separators[] = {' ', OBSERVER_SEPARATOR, '\0'};
  uint32_t n = 0;
  while (*a != '\0' && *b != '\0') {
    const size_t length = strcspn(a, separators), other = strcspn(b, separators);
    n += length == other && memcmp(a, b, length) == 0;
    a += length + (a[length] != '\0');
    b += other + (b[other] != '\0');
  }
  return n;
}

static int by_likeness(const void *a, const void *b) {
  const struct alternative *x = a, *y = b;
  return x->likeness != y->likeness ? (x->likeness < y->likeness ? 1 : -1)
                                    : strcmp(x->text, y->text);
}

static void find_alternatives(struct reading *x, const struct subsets_move *rejected) {
  const struct refinement *r = x->refinement;
  const struct subsets_numbers offers =
      subsets_offers(&x->observer->specification->subsets, rejected->from);
  struct alternative *all = ARENA_ARRAY(r->arena, offers.n + 1, struct alternative);
  for (uint32_t i = 0; i < offers.n; i++)
    all[i] = (struct alternative){
        describe(x, offers.at[i]),
        likeness(r->observations.at[offers.at[i]], r->observations.at[rejected->observation])};
  sort_items(all, offers.n, sizeof *all, by_likeness);
  for (uint32_t i = 0; i < MIN_OF(offers.n, MAX_INSTEAD); i++)
    *ARENA_PUSH(r->arena, &x->out->instead) = all[i].text;
  x->out->n_offered = offers.n;
}

/* ---- the obstacles ---- */

static void add_obstacle(struct reading *x, struct observations_obstacle found) {
  struct observations *out = x->out;
  for (uint32_t i = 0; i < out->obstacles.n; i++)
    if (out->obstacles.at[i].position.line == found.position.line &&
        out->obstacles.at[i].position.column == found.position.column)
      return;
  if (out->obstacles.n < MAX_OBSTACLES && found.position.file != NULL)
    *ARENA_PUSH(x->refinement->arena, &out->obstacles) = found;
}

/* A guard that is false beside an option that is open is ordinary control flow. */
static void add_blocked(struct reading *x, const struct ts_waiter *w) {
  struct arena *arena = x->refinement->arena;
  bool is_stuck = !w->has_ended;
  for (uint32_t i = 0; i < w->n_blocked; i++)
    is_stuck &= *w->blocked[i].sentence != '\0';
  for (const struct ts_blocked *b = w->blocked; b != NULL && b < w->blocked + w->n_blocked; b++)
    if (*b->sentence != '\0' && !w->has_ended && (is_stuck || !b->is_guard))
      add_obstacle(
          x, (struct observations_obstacle){
                 .text = b->is_guard ? b->sentence
                                     : arena_printf(arena, "%s: %s", b->statement, b->sentence),
                 .position = b->position});
}

static void find_obstacles(struct reading *x, const struct subsets_move *last_accepted) {
  struct specification *s = x->observer->specification;
  struct subsets_state state[EXAMINED_STATES];
  const uint32_t n = subsets_states(&s->subsets, last_accepted, state, EXAMINED_STATES);
  for (uint32_t i = 0; i < n; i++) {
    if (state[i].fault == TS_NONE)
      continue;
    const struct ts_fault *fault = &s->loaded.ts->shape->fault[state[i].fault];
    add_obstacle(x, (struct observations_obstacle){fault->message, fault->position, true});
  }
  for (uint32_t i = 0; i < n; i++) {
    struct ts_waiters waiters;
    ts_explain_waiters(s->loaded.ts, state[i].row, x->refinement->arena, &waiters);
    for (uint32_t k = 0; k < waiters.n; k++)
      add_blocked(x, &waiters.at[k]);
  }
}

/* ---- the whole ---- */

static void read_run(void *reading) {
  struct reading *x = reading;
  struct refinement *r = x->refinement;
  x->values = ARENA_ARRAY(r->arena, r->shown.n_elements + 1, int32_t);
  x->before = ARENA_ARRAY(r->arena, r->shown.n_elements + 1, int32_t);
  while (x->latest.is_accepted && search_walk_next(&x->walk))
    if (x->walk.edge == NULL)
      read_values(x, x->walk.state, x->walk.length);
    else
      read_event(x);
  if (x->latest.is_accepted)
    arena_fail(r->arena);
  const struct subsets_move *rejected = &x->log.at[x->log.n - 1];
  find_alternatives(x, rejected);
  find_obstacles(x, x->log.n > 1 ? rejected - 1 : NULL);
  for (uint32_t i = 0; i < x->out->made.n; i++) {
    const struct remark made = x->out->made.at[i];
    *ARENA_PUSH(r->arena, &x->out->numbered) = (struct remark){
        made.step, arena_printf(r->arena, "observation %u: %s", i + 1, made.text)};
  }
}

/* A counterexample is shown in a variant with the whole specification. */
bool explain_rejection(const struct observations_source *source, const struct ts *ts,
                       const struct search_trail *trail, struct observations *out) {
  struct refinement *r = (struct refinement *)(uintptr_t)source;
  struct budget *budget = r->model.loaded->budget;
  struct reading x = {.refinement = r,
                      .observer = &r->of_model[LOADED_WHOLE - 1],
                      .ts = ts,
                      .out = out,
                      .latest = {{SUBSETS_START, 0}, true}};
  *out = (struct observations){0};
  search_walk_open(&x.walk, ts, trail, budget);
  pthread_mutex_lock(&r->lock);
  const bool is_read = inside_open(&x.inside, ts, budget) && observer_guard(r, read_run, &x);
  x.observer->log = NULL;
  pthread_mutex_unlock(&r->lock);
  inside_close(&x.inside);
  search_walk_close(&x.walk);
  out->specification = is_read ? source->specification : NULL;
  return is_read;
}
