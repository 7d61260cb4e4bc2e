/* soundness.c - decides the soundness of a net by searching the net that reduction rules leave
 * of it (net/decide/workflow.h). An error is translated to the original net. */
#include "driver/nets/answers.h"
#include "driver/nets/state.h"

#include "net/decide/workflow.h"
#include "net/fire.h"
#include "net/pump.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"

enum { PUMP_WORK = 1 << 18, MAX_RUN = 1 << 26 };

static const char technique[] = "reduction-rules";

struct reduced {
  struct shortcuts *shortcuts;
  struct job_nets *nets;
  struct arena *arena;
  const struct workflow *workflow;
  const struct net_model *model;
  struct variant variant;  /* has the reduced net in place of the original */
  struct attempt *attempt; /* NULL until the reduced net is searched */
  bool is_sound;           /* the search has proved the reduced net sound */
};

/* True if the search is complete. An unbounded net is left to the ordinary search, which
 * reports the place. */
static bool search(struct reduced *r, uint64_t max_states) {
  struct loaded *l = r->variant.loaded = &r->variant.copy;
  struct pump pump;
  *l = *r->nets->plan->loaded;
  l->ts = (struct ts *)&r->model->ts;
  if (r->model->shape->n_faults > 0 &&
      pump_find(r->model, PUMP_WORK, r->nets->stop->deadline, &pump)) {
    budget_free(l->budget, BUDGET_OTHER, pump.event, pump_bytes(&pump));
    return false;
  }
  const struct search_options methods = {.engine = &engine_terminal,
                                         .order.kind = frontier_by_name("bfs"),
                                         .store.kind = store_by_name("full"),
                                         .limit.states = max_states,
                                         .parents = true};
  struct attempt *a = r->attempt =
      job_begin_aside(r->nets->job, &r->variant, "the reduced net", methods);
  if (a == NULL)
    return false;
  flaws_attach(&a->observers.flaws, l, &a->search);
  r->is_sound = job_prove(r->nets->job, a);
  return a->result.limit == SEARCH_NO_LIMIT && a->result.internal_error == NULL;
}

/* The declared transitions of the original net that never fire. */
static struct terminal_unseen find_dead(const struct reduced *r) {
  const struct net *net = loaded_net(r->nets->plan->loaded)->net;
  const struct terminal_unseen *unseen = &r->attempt->observers.flaws.terminal.anywhere;
  const uint32_t n = r->model->net->n_transitions;
  bool *is_enabled = ARENA_ARRAY(r->arena, n, bool);
  bool *is_live = ARENA_ARRAY(r->arena, net->n_transition_groups, bool);
  struct terminal_unseen dead = {ARENA_ARRAY(r->arena, net->n_transition_groups, uint32_t), 0};
  for (uint32_t t = 0, k = 0; t < n; t++) {
    is_enabled[t] = k == unseen->n || unseen->group[k] != t;
    if (!is_enabled[t])
      k++;
  }
  workflow_live_groups(r->workflow, is_enabled, is_live);
  for (uint32_t i = 0; i < net->n_transition_groups; i++)
    if (!is_live[i])
      dead.group[dead.n++] = i;
  return dead;
}

/* For a net that can always complete, and only properly. */
static void conclude_by_dead(const struct reduced *r) {
  const struct terminal_unseen dead = find_dead(r);
  if (!audits_rules(r->shortcuts, r->workflow, r->model, &dead))
    return;
  struct attempt *a = answers_begin(r->nets, r->shortcuts->task, technique);
  if (a == NULL)
    return;
  a->result.stats.stored = r->attempt->result.stats.stored;
  a->result.stats.events = r->attempt->result.stats.events;
  if (dead.n == 0) {
    answers_prove(r->nets, a, r->is_sound);
    return;
  }
  const struct search_error error = {.kind = SEARCH_UNSOUND,
                                     .index = TS_FLAWS * dead.group[0] + TS_NEVER_FIRES};
  if (!answers_refute(r->nets, a, error, (struct net_run){0}))
    return;
  a->outcome.result = &a->result;
  flaws_name_dead(&dead, a->variant->loaded, &a->outcome);
  job_keep(r->nets->job, a, true);
}

static void conclude_by_run(const struct reduced *r) {
  const struct search_trail *trail = &r->attempt->result.error.trail;
  const uint32_t *transition = r->model->fire->transition;
  uint64_t n = 0;
  for (uint32_t i = 0; i < trail->n_events; i++)
    n += workflow_expand(r->workflow, transition[trail->event[i].action], NULL);
  if (trail->initial == TS_NONE || n > MAX_RUN ||
      !audits_rules(r->shortcuts, r->workflow, r->model, NULL))
    return;
  uint32_t *run = ARENA_ARRAY(r->arena, n, uint32_t), length = 0;
  for (uint32_t i = 0; i < trail->n_events; i++)
    length += workflow_expand(r->workflow, transition[trail->event[i].action], run + length);
  struct attempt *a = answers_begin(r->nets, r->shortcuts->task, technique);
  if (a != NULL &&
      answers_refute(r->nets, a, r->attempt->result.error, (struct net_run){run, length}))
    job_keep(r->nets->job, a, true);
}

/* The rules preserve proper completion, but no other invariant. */
bool soundness_by_rules(struct shortcuts *s, uint64_t max_states) {
  const struct net_model *whole = loaded_net(s->nets->plan->loaded);
  const struct config *config = s->nets->plan->config;
  const char *why = NULL;
  if (!(s->allowed & OPTIONS_RULES) || whole->n_properties != 1 ||
      config->nets.has_fixed_bits ||
      (config->properties.named & ~(uint64_t)OPTIONS_SAFETY) != OPTIONS_SOUND)
    return true;
  struct arena *arena = arena_open_nested(s->arena);
  struct reduced *r = ARENA_NEW(arena, struct reduced);
  *r = (struct reduced){.shortcuts = s,
                        .nets = s->nets,

                        .arena = arena,
                        .workflow = workflow_reduce(whole->net, arena)};
  const struct net_options options = {.n_properties = 1, .property = whole->property};
  if (r->workflow != NULL)
    r->model = net_open(workflow_net(r->workflow), &options, &why);
  if (r->model != NULL && search(r, max_states)) {
    const struct search_error *error = &r->attempt->result.error;
    if (error->kind == SEARCH_NO_ERROR ||
        (error->kind == SEARCH_UNSOUND && error->index % TS_FLAWS == TS_NEVER_FIRES))
      conclude_by_dead(r);
    else if (error->kind == SEARCH_UNSOUND || error->kind == SEARCH_INVARIANT)
      conclude_by_run(r);
  }
  const bool has_ended = r->attempt == NULL || r->attempt->result.limit != SEARCH_MAX_STATES;
  tasks_drop(s->nets->tasks, r->attempt);
  arena_close(arena);
  return has_ended;
}
