/* collect.c - finds runs that meet the goals of `cairn cover`. See cover.h.
 *
 * Random runs come first, since they cover most goals cheaply. A search of the reduced model
 * then looks for the rest. It is breadth-first, so that its runs are short. For each new state,
 * has_new_goal() fires the events to see whether one meets an open goal. If so, add_runs()
 * follows the path to that state in the unreduced model, and makes a run for each such event.
 * A run ends at its first fault. A goal that a complete search has not met is unreachable.
 *
 * If the search grows large, the automatic plan of `cairn check` first shows which statements
 * are unreachable. That only decides when the search may stop, so the runs do not depend on the
 * clock.
 */
#include "cli/cover/cover.h"

#include "driver/driver.h"

#include "base/bits.h"
#include "report/result/unreached.h"

#include <stdlib.h>
#include <string.h>

enum {
  PATIENCE = 150,                /* random runs in a row that meet no new goal */
  RANDOM_WORK = 20000000,        /* events and inner steps of all random runs */
  SMALL_STATES = 100000,         /* the state limit of the first search */
  MANY_LISTED = 16 * RUNS_LISTED /* paths of an action, for a goal that the first ones miss */
};

struct collection {
  struct cover *cover;
  struct ts_effort effort; /* spent on the random runs */
  /* By statement: whether the search has executed it; and the same before the current state. */
  uint8_t *reached, *reached_before;
  /* The search has met a fault while it joins the paths of atomic sequences. It must be
   * repeated without that, to tell which lines only faults print. */
  bool must_repeat;
  /* A state with a fault had too many events to list. A statement whose guard fails in one of
   * the others would be missed, so the search cannot show that a statement is unreachable. */
  bool may_lack_guards;
};

/* ---- random runs ---- */

/* Draws one of the events without a fault, by reservoir sampling; the first if all have one. */
static struct ts_event draw(struct cover *c, const struct ts_batch *events) {
  const struct ts_edge *chosen = events->edge;
  uint32_t n_fine = 0;
  for (uint32_t i = 0; i < events->n; i++) {
    if (events->edge[i].kind != TS_FINE)
      continue;
    n_fine++;
    if (bits_next_random(&c->random) % n_fine == 0)
      chosen = &events->edge[i];
  }
  return chosen->event;
}

/* Continues the active run at random, and keeps it. True if it meets a new goal. */
static bool finish_run(struct collection *k) {
  struct cover *c = k->cover;
  struct runs *r = c->runs;
  const uint64_t max_steps = r->o->value[OPTION_RUN_STEPS].number;
  r->plain.events.batch.effort = &k->effort;
  for (uint64_t n_steps = 0;; n_steps++) {
    const struct ts_batch *events = cover_next(c); /* also notes how the run ends */
    if (events == NULL || n_steps == max_steps || runs_must_stop(r))
      break;
    k->effort.steps += events->n;
    cover_append(c, draw(c, events));
    runs_advance(&r->plain);
  }
  *ARENA_PUSH(c->arena, &c->found) = *c->active;
  return cover_credit(c);
}

static bool may_run_more(const struct collection *k, uint64_t max_bytes) {
  struct cover *c = k->cover;
  return budget_used_all(c->runs->loaded.budget) < max_bytes &&
         k->effort.steps + k->effort.iterations < RANDOM_WORK && c->limit == NULL &&
         !runs_must_stop(c->runs);
}

/* All runs are kept for the choice, so they may take only a quarter of the free memory. */
static void run_randomly(struct collection *k) {
  struct cover *c = k->cover;
  const struct budget *budget = c->runs->loaded.budget;
  const uint64_t max_bytes = (3 * budget_used_all(budget) + budget_limit(budget)) / 4;
  uint32_t n_useless = 0; /* runs in a row without a new goal */
  while (n_useless < PATIENCE && may_run_more(k, max_bytes)) {
    struct cover_run run = {.events.ts = c->runs->model};
    cover_follow(c, &run);
    n_useless = finish_run(k) ? 0 : n_useless + 1;
    c->n_random++;
  }
}

/* ---- the goals that a state of the search meets ---- */

/* Passes the output of an event in the search's state to the monitor. */
static void read_output(struct cover *c, const char *text, enum cover_line_use use) {
  struct line_position at = runs_position(c->runs);
  c->line_use = use;
  lines_feed(&c->runs->lines, &at, text, TS_NONE);
  c->line_use = COVER_IGNORE_LINES;
}

enum which_events { FINE_EVENTS, FAILING_EVENTS };

static enum which_events class_of(const struct ts_edge *edge) {
  return edge->kind == TS_FINE ? FINE_EVENTS : FAILING_EVENTS;
}

/* Reads events of the search's state one by one. A state with a fault needs this: the monitor
 * gets a line before it is known whether its event fails, and `reached` omits a guard that is a
 * model error. */
static void read_events(struct cover *c, enum which_events which) {
  struct runs *r = c->runs;
  const struct ts_batch *events = runs_list(r, &r->reduced, RUNS_LISTED);
  for (uint32_t i = 0; i < events->n; i++) {
    if (class_of(&events->edge[i]) != which)
      continue;
    const char *text = runs_output(r, &r->reduced, events->edge[i].event);
    cover_meet_steps(c, &r->reduced.inside);
    if (c->by_lines)
      read_output(c, text, which == FINE_EVENTS ? COVER_MEET_LINES : COVER_SKIP_LINES);
  }
}

/* Meets the lines that the events of the search's state print. If it has none, the run ends its
 * unfinished line. */
static void meet_lines(struct cover *c) {
  c->line_use = COVER_MEET_LINES;
  if (!runs_fire_all(&c->runs->reduced, NULL))
    cover_meet_unfinished(c, runs_position(c->runs));
  c->line_use = COVER_IGNORE_LINES;
}

static void meet_reached_statements(struct collection *k) {
  struct cover *c = k->cover;
  const uint32_t n = c->runs->notes->n_statements;
  if (memcmp(k->reached, k->reached_before, n) == 0)
    return;
  memcpy(k->reached_before, k->reached, n);
  for (uint32_t i = 0; i < n; i++)
    if (k->reached[i])
      cover_meet(c, c->goal_of[i]);
}

/* The query's `wants`. It is also true if the search has to end, which add_runs() then says. */
static bool has_new_goal(void *collection) {
  struct collection *k = collection;
  struct cover *c = k->cover;
  struct runs_view *view = &c->runs->reduced;
  c->has_news = false;
  c->stamp++;
  runs_fire_all(view, k->reached);
  if (view->has_fault) {
    if (c->by_lines && (c->runs->exploration.reductions & REDUCE_JOIN)) {
      k->must_repeat = true;
      return true;
    }
    read_events(c, FINE_EVENTS); /* first, so that a line that both print is met */
    read_events(c, FAILING_EVENTS);
    if (view->is_cut && !c->by_lines)
      k->may_lack_guards = true;
  }
  if (c->by_lines)
    meet_lines(c);
  meet_reached_statements(k);
  return c->has_news || c->limit != NULL;
}

/* ---- the runs through that state ---- */

static bool has_goal(const struct cover *c, enum cover_status status) {
  for (uint32_t i = 0; i < c->goals.n; i++)
    if (c->goals.at[i].status == status)
      return true;
  return false;
}

/* Under --lines, any further state may print a new line. */
static bool needs_search(const struct cover *c) {
  return (c->by_lines || has_goal(c, COVER_OPEN)) && c->limit == NULL && !c->runs->lacks_slots;
}

/* True if the search has met a goal that no run covers, and there is time to look for one. */
static bool seeks_more(const struct cover *c) {
  return has_goal(c, COVER_SEEN) && !runs_must_stop(c->runs);
}

/* Appends the event to the active run if it meets a goal that is not covered. */
static bool try_event(struct cover *c, struct ts_event event) {
  struct cover_run *run = c->active;
  const struct cover_run before = *run;
  cover_append(c, event);
  for (uint32_t i = before.hits.n; i < run->hits.n; i++)
    if (c->goals.at[run->hits.at[i].goal].status != COVER_COVERED)
      return true;
  /* Takes the event back. The run's arrays may have moved, so it cannot simply be copied. */
  for (uint32_t i = before.hits.n; i < run->hits.n; i++)
    c->goals.at[run->hits.at[i].goal].stamp = 0;
  run->hits.n = before.hits.n;
  run->events.n = before.events.n;
  run->position = before.position;
  run->last = before.last;
  return false;
}

/* Makes `run` a copy of the prefix, and the active run. */
static void follow_prefix(struct cover *c, struct cover_run *run,
                          const struct event_list *prefix) {
  const struct search_trail trail = runs_trail(prefix);
  *run = (struct cover_run){.events = {.ts = prefix->ts, .paths = prefix->paths}};
  runs_append(&run->events, &trail, c->arena);
  cover_follow(c, run);
}

/* Which events of each action branch() tries. */
enum breadth {
  FIRST_EVENTS, /* only the first RUNS_LISTED events */
  MANY_EVENTS   /* MANY_LISTED, but only while seeks_more() */
};

/* Makes a run for each event after the prefix that meets a new goal, first those without
 * faults. `run` is active and at the end of the prefix, before and after. True if an action has
 * more events than were listed. */
static bool branch(struct collection *k, struct cover_run *run, const struct event_list *prefix,
                   enum breadth breadth) {
  struct cover *c = k->cover;
  const uint32_t max_listed = breadth == MANY_EVENTS ? MANY_LISTED : RUNS_LISTED;
  const struct ts_batch *listed = runs_list(c->runs, &c->runs->plain, max_listed);
  const bool has_more = c->runs->plain.is_cut;
  const uint32_t n = listed->n;
  /* A copy, since finish_run() lists other events. */
  struct arena *scratch = arena_open_nested(c->arena);
  struct ts_edge *edge = ARENA_ARRAY(scratch, n + 1, struct ts_edge);
  memcpy(edge, listed->edge, n * sizeof *edge);
  for (enum which_events which = FINE_EVENTS; which <= FAILING_EVENTS; which++)
    for (uint32_t i = 0; i < n; i++) {
      if (breadth == MANY_EVENTS && !seeks_more(c))
        break;
      if (class_of(&edge[i]) != which || !try_event(c, edge[i].event))
        continue;
      runs_advance(&c->runs->plain);
      finish_run(k);
      follow_prefix(c, run, prefix);
    }
  arena_close(scratch);
  return has_more;
}

/* The query's `take`: gets the path to a state with a new goal. True if the search goes on. */
static bool add_runs(void *collection, const struct search_trail *path) {
  struct collection *k = collection;
  struct cover *c = k->cover;
  struct cover_run run;
  if (k->must_repeat)
    return false;
  const struct event_list prefix = runs_translate(c->runs, path, true, c->arena);
  follow_prefix(c, &run, &prefix);
  if (cover_next(c) == NULL) {
    finish_run(k);
  } else {
    const bool has_more = branch(k, &run, &prefix, FIRST_EVENTS);
    if (has_more && seeks_more(c))
      branch(k, &run, &prefix, MANY_EVENTS);
  }
  c->active = NULL;
  return needs_search(c);
}

/* ---- the search ---- */

/* Marks an open statement as unreachable if none of its edges is in `reached`. */
static void mark_unreachable(struct cover *c, const uint8_t *reached) {
  c->stamp++;
  for (uint32_t i = 0; i < c->runs->notes->n_statements; i++)
    if (reached[i] && c->goal_of[i] != TS_NONE)
      c->goals.at[c->goal_of[i]].stamp = c->stamp;
  for (uint32_t i = 0; i < c->n_statements; i++) {
    struct cover_goal *goal = &c->goals.at[i];
    if (goal->status == COVER_OPEN && goal->stamp != c->stamp)
      goal->status = COVER_UNREACHABLE;
  }
}

/* Runs `cairn check` for its unreached statements, with half of the remaining time. Its
 * warnings have been printed already. */
static void check_for_unreachable(struct cover *c) {
  const struct runs *r = c->runs;
  struct options o = *r->o;
  o.command = COMMAND_CHECK;
  o.value[OPTION_JSON] = (struct option_value){0};
  o.value[OPTION_PROPERTY] =
      (struct option_value){.given = true, .text = "safety", .number = OPTIONS_SAFETY};
  o.value[OPTION_NO_DEADLOCK].given = true;
  o.value[OPTION_WARN].number |= OPTIONS_WARN_NO_VACUITY;
  const double deadline = r->exploration.deadline;
  o.value[OPTION_TIME].seconds = deadline > 0 ? search_seconds_until(deadline) / 2 : 0;
  o.messages = fopen("/dev/null", "w");
  if (o.messages == NULL)
    return;
  struct driver *d = driver_run(&(struct driver_request){
      .options = &o, .mode = {.skips_shortening = true, .needs_unreached = true}});
  const struct outcome *outcome = d == NULL ? NULL : driver_result(d)->outcome;
  if (outcome != NULL && outcome->verdict == OUTCOME_VERIFIED && unreached_is_known(outcome) &&
      outcome->shape->model_hash == r->model->shape->model_hash)
    mark_unreachable(c, outcome->result->reached);
  driver_close(d);
  fclose(o.messages);
}

/* Called when the first search has proved too small. */
static void prepare_large_search(struct cover *c) {
  const struct runs *r = c->runs;
  if (!r->o->value[OPTION_QUIET].given && r->exploration.deadline == 0)
    fputs("note: the rest needs a large search; --time or an interrupt ends it, and keeps "
          "the runs\n",
          r->o->messages);
  if (!c->by_lines && !r->o->value[OPTION_NO_REDUCE].given)
    check_for_unreachable(c);
}

static void search(struct collection *k) {
  struct cover *c = k->cover;
  struct runs *r = c->runs;
  struct runs_query query = {.view = &r->reduced,
                             .restriction.stops_at_assertions = true,
                             .order = EXPLORATION_BFS,
                             .max_states = SMALL_STATES,
                             .is_proof = true,
                             .reached = k->reached,
                             .wants = has_new_goal,
                             .take = add_runs,
                             .context = k};
  enum exploration_outcome outcome = runs_search(r, &query);
  c->active = NULL;
  if (outcome == EXPLORATION_TOO_LARGE) {
    prepare_large_search(c);
    query.max_states = 0;
    outcome = needs_search(c) ? runs_search(r, &query) : EXPLORATION_ANSWERED;
    c->active = NULL;
  }
  if (outcome == EXPLORATION_COMPLETE && !k->may_lack_guards)
    mark_unreachable(c, k->reached);
  else if (outcome != EXPLORATION_ANSWERED)
    c->limit = r->limit;
}

void cover_collect(struct cover *c) {
  const uint32_t n = c->runs->notes->n_statements;
  struct collection *k = ARENA_NEW(c->arena, struct collection);
  *k = (struct collection){.cover = c,
                           .reached = arena_alloc(c->arena, n),
                           .reached_before = arena_alloc(c->arena, n)};
  /* add_runs() tries single events. */
  c->runs->exploration.reductions &= ~(uint32_t)REDUCE_MERGE;
  run_randomly(k);
  if (needs_search(c))
    search(k);
  if (k->must_repeat) {
    k->must_repeat = false;
    memcpy(k->reached, k->reached_before, n); /* the last state has not been read */
    c->runs->exploration.reductions &= ~(uint32_t)REDUCE_JOIN;
    search(k);
  }
}
