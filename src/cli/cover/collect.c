/* collect.c - finds runs that meet the goals: random ones, and then by a search. See cover.h.
 *
 * A run ends at its first fault. The search is breadth-first, so that its runs are short. If it
 * grows large, the automatic plan of `cairn check` first shows which statements are
 * unreachable. That only decides when the search may stop, so the runs do not depend on the
 * clock.
 */
#include "cli/cover/cover.h"

#include "driver/driver.h"

#include "base/bits.h"
#include "report/result/unreached.h"

#include <stdlib.h>
#include <string.h>

enum {
  PATIENCE = 150,         /* random runs in a row that meet no new goal */
  RANDOM_WORK = 20000000, /* events and inner steps of all random runs */
  SMALL_STATES = 100000,
  MANY_LISTED = 16 * RUNS_LISTED /* paths of an action, for a goal that the first ones miss */
};

struct collection {
  struct cover *c;
  struct ts_effort effort;
  bool must_repeat;         /* without joining paths, to tell which lines only faults print */
  bool may_lack_guards;     /* that fail in an event which was not listed */
  uint8_t *reached, *known; /* by statement: after and before the events of a state */
};

/* ---- random runs ---- */

/* One with a fault is drawn only if there is no other. */
static struct ts_event draw(struct cover *c, const struct ts_batch *events) {
  const struct ts_edge *chosen = events->edge;
  for (uint32_t i = 0, n_fine = 0; i < events->n; i++)
    if (events->edge[i].kind == TS_FINE && bits_next_random(&c->random) % ++n_fine == 0)
      chosen = &events->edge[i];
  return chosen->event;
}

/* Continues the active run at random, and keeps it. True if it meets a new goal. */
static bool finish_run(struct collection *k) {
  struct cover *c = k->c;
  struct runs *r = c->runs;
  const struct ts_batch *events;
  r->plain.events.batch.effort = &k->effort;
  for (uint64_t left = r->o->value[OPTION_RUN_STEPS].number;
       (events = cover_next(c)) != NULL && left > 0 && !runs_must_stop(r); left--) {
    k->effort.steps += events->n;
    cover_append(c, draw(c, events));
    runs_advance(&r->plain);
  }
  *ARENA_PUSH(c->arena, &c->found) = *c->active;
  return cover_credit(c);
}

/* All runs are kept for the choice, so they may take only a part of the free memory. */
static void run_randomly(struct collection *k) {
  struct cover *c = k->c;
  const struct budget *budget = c->runs->loaded.budget;
  const uint64_t most = (3 * budget_used_all(budget) + budget_limit(budget)) / 4;
  for (uint32_t idle = 0; idle < PATIENCE && budget_used_all(budget) < most &&
                          k->effort.steps + k->effort.iterations < RANDOM_WORK &&
                          c->limit == NULL && !runs_must_stop(c->runs);
       c->n_random++) {
    struct cover_run run = {.events.ts = c->runs->model};
    cover_follow(c, &run);
    idle = finish_run(k) ? 0 : idle + 1;
  }
}

/* ---- the search ---- */

static bool is_open(const struct cover *c) {
  bool any = c->by_lines;
  for (uint32_t i = 0; i < c->goals.n && !any; i++)
    any = c->goals.at[i].status == COVER_OPEN;
  return any && c->limit == NULL && !c->runs->lacks_slots;
}

/* Reads those events of the search's state that fail, or the others. The monitor gets a line
 * before it is known whether its event fails, and `reached` omits a guard that is a model
 * error. */
static void read_events(struct cover *c, bool fail) {
  struct runs *r = c->runs;
  const struct ts_batch *events = runs_list(r, &r->reduced, RUNS_LISTED);
  for (const struct ts_edge *e = events->edge; e < events->edge + events->n; e++) {
    if ((e->kind != TS_FINE) != fail)
      continue;
    const char *text = runs_output(r, &r->reduced, e->event);
    cover_meet_steps(c, &r->reduced.inside);
    if (!c->by_lines)
      continue;
    struct line_position at = runs_position(r);
    c->looking = fail ? COVER_EXCUSES : COVER_MEETS;
    lines_feed(&r->lines, &at, text, TS_NONE);
    c->looking = COVER_BLIND;
  }
}

static bool wants(void *collection) {
  struct collection *k = collection;
  struct cover *c = k->c;
  const uint32_t n = c->runs->notes->n_statements;
  c->has_news = false;
  c->stamp++;
  runs_fire_all(&c->runs->reduced, k->reached);
  if (c->runs->reduced.has_fault && c->by_lines &&
      (c->runs->exploration.reductions & REDUCE_JOIN))
    return k->must_repeat = true;
  if (c->runs->reduced.has_fault) {
    read_events(c, false);
    read_events(c, true);
    k->may_lack_guards |= c->runs->reduced.is_cut && !c->by_lines;
  }
  c->looking = COVER_MEETS;
  if (c->by_lines && !runs_fire_all(&c->runs->reduced, NULL))
    cover_meet_unfinished(c, runs_position(c->runs));
  c->looking = COVER_BLIND;
  if (memcmp(k->reached, k->known, n) != 0) {
    memcpy(k->known, k->reached, n);
    for (uint32_t i = 0; i < n; i++)
      cover_meet(c, k->reached[i] ? c->goal_of[i] : TS_NONE);
  }
  return c->has_news || c->limit != NULL;
}

/* Appends the event to the active run if it meets a goal that is not covered. */
static bool try_event(struct cover *c, struct ts_event event) {
  struct cover_run *run = c->active;
  const struct cover_run before = *run;
  cover_append(c, event);
  for (uint32_t i = before.hits.n; i < run->hits.n; i++)
    if (c->goals.at[run->hits.at[i].goal].status != COVER_COVERED)
      return true;
  while (run->hits.n > before.hits.n)
    c->goals.at[run->hits.at[--run->hits.n].goal].stamp = 0;
  run->events.n = before.events.n;
  run->position = before.position;
  run->last = before.last;
  return false;
}

/* True if the search has met a goal that no run covers, and there is time to look for one. */
static bool seeks_more(const struct cover *c) {
  for (uint32_t i = 0; i < c->goals.n; i++)
    if (c->goals.at[i].status == COVER_SEEN)
      return !runs_must_stop(c->runs);
  return false;
}

static void follow_prefix(struct cover *c, struct cover_run *run,
                          const struct event_list *prefix) {
  const struct search_trail trail = runs_trail(prefix);
  *run = (struct cover_run){.events = {.ts = prefix->ts, .paths = prefix->paths}};
  runs_append(&run->events, &trail, c->arena);
  cover_follow(c, run);
}

/* Makes a run for each event after the prefix that meets a new goal, first those without
 * faults. `run` is active and at the end of the prefix, before and after. True if the state has
 * more than `most` events of some action. */
static bool branch(struct collection *k, struct cover_run *run, const struct event_list *prefix,
                   uint32_t most) {
  struct cover *c = k->c;
  const struct ts_batch *listed = runs_list(c->runs, &c->runs->plain, most);
  const bool is_cut = c->runs->plain.is_cut;
  const uint32_t n = listed->n;
  struct arena *scratch = arena_open_nested(c->arena);
  struct ts_edge *edge = ARENA_ARRAY(scratch, n + 1, struct ts_edge);
  memcpy(edge, listed->edge, n * sizeof *edge);
  for (int round = 0; round < 2; round++)
    for (uint32_t i = 0; i < n && (most == RUNS_LISTED || seeks_more(c)); i++) {
      if ((edge[i].kind == TS_FINE) != (round == 0) || !try_event(c, edge[i].event))
        continue;
      runs_advance(&c->runs->plain);
      finish_run(k);
      follow_prefix(c, run, prefix);
    }
  arena_close(scratch);
  return is_cut;
}

static bool take(void *collection, const struct search_trail *path) {
  struct collection *k = collection;
  struct cover *c = k->c;
  struct cover_run run;
  if (k->must_repeat)
    return false;
  const struct event_list prefix = runs_translate(c->runs, path, true, c->arena);
  follow_prefix(c, &run, &prefix);
  if (cover_next(c) == NULL)
    finish_run(k);
  else if (branch(k, &run, &prefix, RUNS_LISTED) && seeks_more(c))
    branch(k, &run, &prefix, MANY_LISTED);
  c->active = NULL;
  return is_open(c);
}

/* Marks the open goals that have no reached edge as unreachable. */
static void exclude(struct cover *c, const uint8_t *reached) {
  c->stamp++;
  for (uint32_t i = 0; i < c->runs->notes->n_statements; i++)
    if (reached[i] && c->goal_of[i] != TS_NONE)
      c->goals.at[c->goal_of[i]].stamp = c->stamp;
  for (struct cover_goal *g = c->goals.at; g != NULL && g < c->goals.at + c->n_statements; g++)
    if (g->status == COVER_OPEN && g->stamp != c->stamp)
      g->status = COVER_UNREACHABLE;
}

/* Gets half of the remaining time. Its warnings have been printed already. */
static void verify(struct cover *c) {
  const struct runs *r = c->runs;
  struct options o = *r->o;
  o.command = COMMAND_CHECK;
  o.value[OPTION_JSON] = (struct option_value){0};
  o.value[OPTION_PROPERTY] = (struct option_value){true, "safety", .number = OPTIONS_SAFETY};
  o.value[OPTION_NO_DEADLOCK].given = true;
  o.value[OPTION_WARN].number |= OPTIONS_WARN_NO_VACUITY;
  const double deadline = r->exploration.deadline;
  o.value[OPTION_TIME].seconds = deadline > 0 ? search_seconds_until(deadline) / 2 : 0;
  o.messages = fopen("/dev/null", "w");
  if (o.messages == NULL)
    return;
  struct driver *d = driver_run(&(struct driver_request){
      &o, .mode = {.skips_shortening = true, .needs_unreached = true}});
  const struct outcome *outcome = d == NULL ? NULL : driver_result(d)->outcome;
  if (outcome != NULL && outcome->verdict == OUTCOME_VERIFIED && unreached_is_known(outcome) &&
      outcome->shape->model_hash == r->model->shape->model_hash)
    exclude(c, outcome->result->reached);
  driver_close(d);
  fclose(o.messages);
}

static void search(struct collection *k) {
  struct cover *c = k->c;
  struct runs *r = c->runs;
  struct runs_query query = {.view = &r->reduced,
                             .restriction.stops_at_assertions = true,
                             .order = EXPLORATION_BFS,
                             .max_states = SMALL_STATES,
                             .is_proof = true,
                             .reached = k->reached,
                             .wants = wants,
                             .take = take,
                             .context = k};
  enum exploration_outcome outcome = runs_search(r, &query);
  c->active = NULL;
  if (outcome == EXPLORATION_TOO_LARGE) {
    if (!r->o->value[OPTION_QUIET].given && r->exploration.deadline == 0)
      fputs("note: the rest needs a large search; --time or an interrupt ends it, and keeps "
            "the runs\n",
            r->o->messages);
    const bool can_reread = r->loaded.source->uncleaned == NULL;
    if (!c->by_lines && can_reread && !r->o->value[OPTION_NO_REDUCE].given)
      verify(c);
    query.max_states = 0;
    outcome = is_open(c) ? runs_search(r, &query) : EXPLORATION_ANSWERED;
  }
  c->active = NULL;
  if (outcome == EXPLORATION_COMPLETE && !k->may_lack_guards)
    exclude(c, k->reached);
  else if (outcome != EXPLORATION_ANSWERED)
    c->limit = r->limit;
}

void cover_collect(struct cover *c) {
  const uint32_t n = c->runs->notes->n_statements;
  struct collection *k = ARENA_NEW(c->arena, struct collection);
  *k = (struct collection){c, .reached = arena_alloc(c->arena, n),
                           .known = arena_alloc(c->arena, n)};
  c->runs->exploration.reductions &= ~(uint32_t)REDUCE_MERGE; /* take() tries single events */
  run_randomly(k);
  if (is_open(c))
    search(k);
  if (k->must_repeat) {
    k->must_repeat = false;
    memcpy(k->reached, k->known, n); /* the last state has not been read */
    c->runs->exploration.reductions &= ~(uint32_t)REDUCE_JOIN;
    search(k);
  }
}
