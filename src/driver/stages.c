/* stages.c - the automatic plan, in which Cairn chooses the search methods itself: when it
 * applies, and the methods of each of its stages. A task is the safety check or one claim.
 *
 * A task begins with a plain search of a limited number of states, which gives small models
 * exact counts and shortest counterexamples. Then it starts again with every sound reduction,
 * and depth-first probes run in the pauses of that search. See docs/methods/plan.md.
 *
 * Partial order reduction does not preserve fairness. But a property that holds on all runs
 * holds on the fair ones, so the reduced search ignores fairness until it finds a cycle.
 *
 * A probe is a short search that may find a deep error early. An obstacle is a feature of the
 * model or claim that rules out reductions: partial order reduction (PLAN_POR), statement
 * merging (PLAN_MERGE) or the zeroing of dead variables (PLAN_DEAD).
 */
#include "driver/stages.h"

#include "driver/methods/reductions.h"

#include "ir/embedded.h"
#include "search/frontier/frontier.h"
#include "ts/memory.h"

#include <string.h>

static bool gives_any(const struct options *o, const enum option *list, size_t n) {
  for (size_t i = 0; i < n; i++)
    if (o->value[list[i]].given)
      return true;
  return false;
}

/* True if the command gets the automatic plan. Unless --plan decides, no `manual` option may be
 * given, and models other than Promela need an explicit property. */
bool stages_apply(const struct options *o, const struct loaded *l) {
  static const enum option manual[] = {
      OPTION_ORDER,      OPTION_STORE,        OPTION_REDUCE,     OPTION_FORGET,
      OPTION_CYCLES,     OPTION_ACTION_ORDER, OPTION_PROGRESS,   OPTION_NO_PARENTS,
      OPTION_MOVE_AFTER, OPTION_RUNS,         OPTION_KEEP_GOING, OPTION_STATS,
      OPTION_MAX_STATES, OPTION_MAX_DEPTH,    OPTION_MAX_VISITS, OPTION_QUERIES,
      OPTION_CHECK,      OPTION_SELF_CHECK,   OPTION_MAX_ERRORS, OPTION_ALL_TRAILS};
  static const enum option property[] = {OPTION_PROPERTY, OPTION_INVARIANT, OPTION_LTL,
                                         OPTION_CLAIM};
  if (ts_trail_requests(l->ts) != NULL) /* each stage would write these trails again */
    return false;
  if (o->value[OPTION_PLAN].given)
    return o->value[OPTION_PLAN].number == OPTIONS_PLAN_AUTO;
  if (gives_any(o, manual, sizeof manual / sizeof *manual) || methods_need_components(o))
    return false;
  return strcmp(l->language->name, "promela") == 0 ||
         ((loaded_is_compiled(l) || loaded_net(l) != NULL) &&
          gives_any(o, property, sizeof property / sizeof *property));
}

/* ---- reductions ---- */

/* A cause of an obstacle; stages_reductions() recognises it by its address. */
static const char fairness[] = "--fairness";

/* The position of some embedded C in the model, for the report. */
static struct span first_c_text(const struct ir_embedded *c) {
  if (c->fragments.n > 0)
    return c->fragments.at[0]->span;
  for (uint32_t i = 0; i < c->globals.n; i++)
    if (c->globals.at[i].span.source != NULL)
      return c->globals.at[i].span;
  return c->c_states.n > 0 ? c->c_states.at[0].span : (struct span){0};
}

static struct plan_obstacle obstacle(unsigned reductions, const char *cause, struct span span) {
  struct plan_obstacle found = {.reductions = reductions, .cause = cause};
  if (span.source != NULL)
    found.place = ir_position(span);
  return found;
}

/* The feature of the model or claim that disables the most reductions. */
static struct plan_obstacle find_obstacle(const struct plan *p, const struct claim *claim) {
  const struct ir_model *m = p->loaded->model;
  const unsigned steps = PLAN_POR | PLAN_MERGE;
  const struct span nowhere = {0};
  if (m != NULL && m->embedded != NULL)
    return obstacle(steps | PLAN_DEAD, "embedded C", first_c_text(m->embedded));
  if (m != NULL && m->uses_priority)
    return obstacle(steps, "priorities", m->priority_use);
  if (m != NULL && m->uses_last)
    return obstacle(steps, "_last", m->last_use);
  if (m != NULL && m->synchronous)
    return obstacle(steps, "'system sync'", nowhere);
  if (loaded_net(p->loaded) != NULL && loaded_net(p->loaded)->net->has_priorities)
    return obstacle(steps, "priorities", nowhere);
  if (m == NULL && p->loaded->ts->shape->control == NULL)
    return obstacle(steps, loaded_net(p->loaded) != NULL ? "the size of the net" : "C code",
                    nowhere);
  if (claim != NULL && !claim->stutter_invariant) {
    const bool is_ltl = strncmp(claim->description, "ltl ", 4) == 0;
    return (struct plan_obstacle){steps, is_ltl ? "X in" : "step counting possible in",
                                  claim->description, claim->position};
  }
  const bool is_fair =
      claim != NULL && claim->has_cycles && p->search.fairness != SEARCH_UNFAIR;
  if (m != NULL && m->status_use.source != NULL)
    return obstacle(is_fair ? steps : PLAN_MERGE,
                    is_fair ? "--fairness and enabled() or pc_value()"
                            : "enabled() or pc_value()",
                    m->status_use);
  return is_fair ? obstacle(PLAN_POR, fairness, nowhere) : (struct plan_obstacle){0};
}

/* The reductions of the task's later stages: those that --reduce auto would choose without
 * fairness, minus those that the obstacle rules out. */
struct stages_reductions stages_reductions(struct plan *p, const struct plan_task *task) {
  const struct loaded *l = p->loaded;
  struct stages_reductions found = {0};
  plan_begin(p, task, 0);
  if (p->o->value[OPTION_REDUCE].given)
    return found;
  struct loaded chosen = {
      .o = l->o, .how = l->how, .checked = l->checked, .is_basic = l->is_basic};
  struct search_options search = p->search;
  struct rules_case judged = p->methods.combination;
  judged.search = &search;
  search.fairness = SEARCH_UNFAIR;
  search.reduce.kind = reductions_automatic();
  reductions_choose(&chosen, &search, &judged);
  found.obstacle =
      find_obstacle(p, task->claim == TS_NONE ? NULL : &l->ts->shape->claim[task->claim]);
  if (!(l->language->supports & LANGUAGE_STATEMENTS)) {
    chosen.reductions = 0;
    found.obstacle.reductions &= PLAN_POR;
  }
  const unsigned off = found.obstacle.reductions;
  found.of_model = off & PLAN_DEAD ? 0 : chosen.reductions & ~(off / PLAN_MERGE);
  found.drops_fairness = found.obstacle.cause == fairness && search.reduce.kind != NULL;
  found.kind = (off & PLAN_POR) && !found.drops_fairness ? NULL : search.reduce.kind;
  return found;
}

/* ---- probes ---- */

/* True if the plan is automatic and no option rules out probes. */
bool stages_may_probe(const struct plan *p) {
  static const enum option prevents[] = {OPTION_ORDER, OPTION_CYCLES, OPTION_REDUCE,
                                         OPTION_QUERIES, OPTION_NO_PARENTS};
  return p->is_automatic && !options_keep_going(p->o) && !methods_need_components(p->o) &&
         !gives_any(p->o, prevents, sizeof prevents / sizeof *prevents);
}

/* Turns a task's search options into those of its n-th probe. Probes vary the order of
 * successors. A sequential search for cycles (one with an `engine`) is depth-first already, so
 * its probes never take the usual order. Partial order reduction can follow one process for as
 * long as its states are new, and so bury an error of another. Random probes therefore do
 * without it. */
void stages_make_probe(struct search_options *search, uint64_t n, bool is_beside_parallel) {
  static const enum search_siblings siblings[] = {SEARCH_AS_FIRED, SEARCH_REVERSED,
                                                  SEARCH_SHUFFLED};
  search->order.kind = frontier_by_name("dfs");
  search->order.siblings =
      siblings[search->engine == NULL || is_beside_parallel ? n % 3 : 1 + n % 2];
  if (search->order.siblings == SEARCH_SHUFFLED)
    search->reduce.kind = NULL;
  search->store.migrates = search->store.allow_lossy = false;
  search->store.migrate_after = 0;
  search->seed += n;
  search->shortens = true;
}
