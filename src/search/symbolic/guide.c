/* guide.c - see guide.h. */
#include "search/symbolic/guide.h"

enum { MAX_AFTER_FAULT = 256 }; /* paths, since the sequence may never end */

struct choice {
  uint32_t taken, n;
};

struct guide {
  struct recorder recorder;
  struct follower *follower;
  struct oracle *oracle;
  struct arena *arena;
  guide_test *test;
  void *context;
  int32_t *cells, *state; /* where the path begins; by level, where it ends */
  struct {
    struct choice *at;
    uint32_t n, capacity;
  } choice;
  uint32_t n_chosen, n_paths, n_before_fault;
  bool failed_assertion;
};

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  struct guide *g = (struct guide *)path;
  if (g->n_chosen == g->choice.n)
    *ARENA_PUSH(g->arena, &g->choice) = (struct choice){0, n};
  return g->choice.at[g->n_chosen++].taken;
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t) {
  struct oracle *o = ((struct guide *)path)->oracle;
  if (action != TS_NONE)
    *ARENA_PUSH(o->learner->d->arena, &o->step) = action;
  dd_spend(o->learner->d, 1);
}

static bool accept_path(struct guide *g, enum stepper_end end) {
  const struct learner *l = g->oracle->learner;
  const bool has_fault = end == TS_FAILED || g->failed_assertion;
  if (end == TS_BLOCKED ||
      (g->n_paths <= g->n_before_fault && has_fault != (g->n_paths == g->n_before_fault)))
    return false;
  for (uint32_t i = 0; i < l->d->n_levels; i++)
    g->state[i] = recorder_result(&g->recorder.access[l->cell[i]], g->cells[l->cell[i]]);
  if (g->n_paths < g->n_before_fault && !g->test(g->context, g->state, g->n_paths + 1))
    return false;
  for (uint32_t i = 0; i < l->d->n_levels; i++)
    g->cells[l->cell[i]] = g->state[i];
  g->n_paths++;
  return true;
}

/* Takes the first path of the process that passes the test. */
static bool advance(struct guide *g, uint32_t process, bool timeout) {
  const struct path_request request = {NULL, process, timeout};
  const uint32_t n_steps = g->oracle->step.n;
  g->choice.n = 0;
  do {
    recorder_clear(&g->recorder);
    g->n_chosen = 0;
    g->failed_assertion = false;
    if (accept_path(g, follower_follow(g->follower, request, &g->recorder)))
      return true;
    g->oracle->step.n = n_steps;
    for (; g->choice.n > 0; g->choice.n--) {
      const uint32_t last = g->choice.n - 1;
      g->choice.at[last].taken++;
      if (g->choice.at[last].taken != g->choice.at[last].n)
        break;
    }
  } while (g->choice.n > 0);
  return false;
}

static struct ts_paths paths_of(const struct oracle *o) {
  return (struct ts_paths){o->path.at, o->step.at, o->path.n};
}

/* Fires the steps of a path from the oracle's state into the first row of its batch. False if
 * the model does not follow them. */
static bool fire_path(struct oracle *o, uint32_t path) {
  const struct ts_paths paths = paths_of(o);
  o->batch.n = 0;
  struct ts_batch batch = o->batch;
  batch.endless = NULL; /* a path that blocks within its sequence would count as that */
  if (!paths_fire(o->ts, o->row, o->length, &paths, &paths.at[path], true, &batch))
    return false;
  o->batch.edge->event =
      (struct ts_event){ORACLE_GUIDED | o->step.at[paths.at[path].first], path};
  return true;
}

/* Fills in the oracle's last path, and fires it. */
static bool fire(struct guide *g, uint32_t process, bool timeout) {
  struct oracle *o = g->oracle;
  const struct ts_stepper *stepper = o->learner->stepper;
  struct ts_path *path = &o->path.at[o->path.n - 1];
  stepper_encode(stepper, o->row, g->cells);
  if (o->learner->view != NULL)
    o->learner->view->apply(o->learner->view, g->cells);
  g->n_paths = 0;
  o->step.n = path->first;
  bool has_moved = advance(g, process, timeout);
  while (has_moved && stepper_is_inner(stepper, g->cells))
    has_moved = g->n_paths < g->n_before_fault + (uint64_t)MAX_AFTER_FAULT &&
                advance(g, (uint32_t)g->cells[stepper_control_cell(stepper)] - 1, false);
  path->n = o->step.n - path->first;
  return has_moved && path->n > 0 && fire_path(o, o->path.n - 1) &&
         (o->batch.edge->kind == TS_FINE) == (g->n_before_fault == TS_NONE);
}

bool guide_seek(struct oracle *o, guide_test *test, uint32_t n_before_fault,
                oracle_visit *visit, void *context) {
  struct diagrams *d = o->learner->d;
  const struct ts_stepper *stepper = o->learner->stepper;
  struct guide g = {.oracle = o,
                    .arena = arena_open_nested(d->arena),
                    .test = test,
                    .context = context,
                    .n_before_fault = n_before_fault};
  g.follower = view_follower(o->learner->view, stepper, g.arena);
  g.cells = ARENA_ARRAY(g.arena, stepper_cells(stepper), int32_t);
  g.state = ARENA_ARRAY(g.arena, d->n_levels, int32_t);
  g.recorder = (struct recorder){
      .path = {.choose = choose, .execute = execute, .failed_assertion = &g.failed_assertion},
      .cells = g.cells,
      .is_variable = o->learner->recorder.is_variable};
  recorder_open(&g.recorder, stepper, g.arena);
  *ARENA_PUSH(d->arena, &o->path) = (struct ts_path){.first = o->step.n};
  bool is_taken = false;
  const uint32_t n = stepper->n_processes, n_tries = stepper->has_timeout ? 2 * n : n;
  for (uint32_t i = 0; i < n_tries && !is_taken; i++)
    is_taken = fire(&g, i % n, i >= n) && !visit(context, o->batch.edge, o->batch.rows);
  arena_close(g.arena);
  o->path.n -= is_taken ? 0 : 1;
  return is_taken;
}

void guide_hand_over(struct oracle *o, struct symbolic_answer *a, uint32_t scale,
                     struct arena *arena) {
  a->paths = paths_copy(paths_of(o), arena);
  for (uint32_t i = 0; i < a->path.n_events && a->paths.n > 0; i++) {
    struct ts_event *e = &a->path.event[i];
    e->choice += (e->choice / scale + (e->action >= ORACLE_GUIDED ? 1 : 0)) * scale;
    e->action &= ~ORACLE_GUIDED;
  }
  o->path.n = 0;
  o->step.n = 0;
}
