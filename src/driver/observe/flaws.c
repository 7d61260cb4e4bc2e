/* flaws.c - detects and confirms flaws of a Petri net. See flaws.h.
 *
 * Soundness, liveness and reversibility are judged on the terminal components (net/terminal.h).
 */
#include "driver/observe/flaws.h"

#include "base/exit_status.h"
#include "base/guard.h"
#include "base/system/system.h"
#include "net/conditions.h"
#include "net/final.h"
#include "net/pump.h"
#include "report/result/audit.h"
#include "search/frontier/frontier.h"
#include "search/gate.h"
#include "search/symbolic/symbolic.h"

#include <string.h>

/* The markings after a trail that a check looks at, and those that `cairn trail` does before it
 * tries sets. */
enum { NEAR_MARKINGS = 256, FIRST_MARKINGS = 1 << 14 };
static const double POLL_SECONDS = 0.05;

bool flaws_accept_net(struct loaded *l) {
  const struct net *net = loaded_net(l) == NULL ? NULL : loaded_net(l)->net;
  if (net == NULL || net->unmodelled == NULL || l->config.nets.checks_underlying)
    return true;
  l->status = EXIT_INCONCLUSIVE;
  l->why = arena_printf(l->arena,
                        "the net has %s (%s:%u), which Cairn does not model: add "
                        "--underlying-net to check the net without such features",
                        net->unmodelled, net->unmodelled_at.file, net->unmodelled_at.line);
  return false;
}

/* ---- in a search ---- */

/* This and the next three are the search's callbacks. add() gets the markings of a terminal
 * component, and judge() returns its flaw or TS_NONE; under --queries a flaw is an answer and
 * no error. survey() and judge_all() concern the state space as a whole. */
static void add(void *flaws, const uint8_t *state) {
  terminal_add(&((struct flaws *)flaws)->terminal, state);
}

static uint32_t judge(void *flaws) {
  struct flaws *f = flaws;
  const uint32_t flaw = terminal_judge(&f->terminal);
  f->has_found |= flaw != TS_NONE;
  return f->is_query ? TS_NONE : flaw;
}

static bool survey(void *flaws, const uint8_t *state) {
  return terminal_visit(&((struct flaws *)flaws)->terminal, state);
}

static uint32_t judge_all(void *flaws) {
  return terminal_judge_all(&((struct flaws *)flaws)->terminal);
}

/* `words` is indexed by the mask of TERMINAL_ flags: sound 1, live 2, reversible 4. */
const char *flaws_attach(struct flaws *f, const struct loaded *l,
                         struct search_options *search) {
  static const char *const words[] = {NULL,
                                      "soundness",
                                      "liveness",
                                      "soundness, liveness",
                                      "reversibility",
                                      "soundness, reversibility",
                                      "liveness, reversibility",
                                      "soundness, liveness, reversibility"};
  const uint64_t property = l->config.properties.named;
  f->is_query = l->config.properties.queries.is_given;
  const unsigned asked = ((property & OPTIONS_SOUND) ? TERMINAL_SOUND : 0u) |
                         ((property & OPTIONS_LIVE) || f->is_query ? TERMINAL_LIVE : 0u) |
                         ((property & OPTIONS_REVERSIBLE) ? TERMINAL_REVERSIBLE : 0u);
  terminal_open(&f->terminal, loaded_net(l), asked);
  f->callbacks = (struct search_terminal){f, add, judge, survey, judge_all};
  search->terminal = &f->callbacks;
  return words[asked];
}

void flaws_name_dead(const struct terminal_unseen *dead, const struct loaded *l,
                     struct outcome *outcome) {
  const struct search_error *error = &outcome->result->error;
  if (error->kind != SEARCH_UNSOUND || error->index % TS_FLAWS != TS_NEVER_FIRES)
    return;
  const char **name = ARENA_ARRAY(l->arena, dead->n, const char *);
  for (uint32_t i = 0; i < dead->n; i++)
    name[i] = net_transition_name(loaded_net(l)->net, dead->group[i]);
  outcome->dead = name;
  outcome->n_dead = dead->n;
}

/* ---- in a trail ---- */

/* True if the last part of the trail is a pump (net/pump.h): it can repeat forever, and adds
 * tokens to the reported place. `last` is the marking at its end, and `low` that at its start.
 */
static bool is_pump(const struct loaded *l, const struct search_error *error,
                    const uint8_t *last) {
  const struct net_model *net = loaded_net(l);
  const size_t bytes = ts_stride(l->ts->shape) + 8u;
  const uint32_t n_prefix = error->trail.n_events - error->trail.n_cycle;
  uint8_t *low = arena_alloc(l->arena, bytes), *before = arena_alloc(l->arena, bytes);
  bool repeats = true;
  struct search_walk walk;
  search_walk_open(&walk, l->ts, &error->trail, l->budget);
  while (repeats && search_walk_next(&walk)) {
    if (walk.n == n_prefix)
      memcpy(low, walk.state, walk.length);
    if (walk.n > n_prefix)
      repeats =
          walk.edge->kind == TS_FINE && pump_repeats(net, (const uint8_t *const[]){low, last},
                                                     before, walk.edge->event.action);
    memcpy(before, walk.state, walk.length);
  }
  return search_walk_close(&walk) && repeats &&
         pump_growth(net, low, last) == error->index / TS_FLAWS;
}

/* The net with the last marking of a trail as its initial marking. */
struct future {
  struct net_model model; /* must be first: its functions share `self` with start_later() */
  const uint8_t *start, *initial;
  uint32_t index;
};

/* Replaces the net's function for the initial state. */
static uint32_t start_later(const struct ts *ts, uint32_t, uint8_t *row) {
  const struct future *f = ts->self;
  memcpy(row, f->start, ts->shape->max_bytes);
  return ts->shape->max_bytes;
}

/* False if the marking refutes the flaw. */
static bool is_consistent(void *future, const struct search_visited *visited) {
  const struct future *f = future;
  if (f->index == TS_NO_COMPLETION)
    return !final_is_reached(f->model.net, f->model.layout, visited->state);
  if (f->index == TS_NOT_REVERSIBLE)
    return memcmp(visited->state, f->initial, visited->length) != 0;
  return !net_group_enabled(&f->model, f->index / TS_FLAWS, visited->state);
}

enum finding { UNKNOWN, REFUTED, CONFIRMED, OVERFLOWS, LACKS_MEMORY };

static void open_future(struct future *f, const struct loaded *l, uint32_t index,
                        const uint8_t *last) {
  uint8_t *initial = arena_alloc(l->arena, ts_stride(l->ts->shape) + 8u);
  *f = (struct future){*loaded_net(l), last, initial, index};
  ts_code(l->ts)->initial(l->ts, 0, initial);
  f->model.code.initial = start_later;
  f->model.ts.self = f;
  atomic_init(&f->model.ts.code, &f->model.code);
}

/* Looks for a marking that refutes the flaw, among this many or, for 0, among all. */
static enum finding search_markings(struct future *f, struct budget *budget, uint64_t most) {
  const struct search_options options = {.order.kind = frontier_kinds[0],
                                         .store.kind = store_kinds[0],
                                         .limit.states = most,
                                         .keep_going = true, /* past violated invariants */
                                         .visit = is_consistent,
                                         .visitor = f};
  struct search_result r;
  search_run(&f->model.ts, &options, budget, &r);
  search_result_free(&r);
  if (r.limit != SEARCH_NO_LIMIT)
    return r.limit == SEARCH_ANSWERED ? REFUTED
           : r.limit == SEARCH_MEMORY ? LACKS_MEMORY
                                      : UNKNOWN;
  /* Nothing is reduced, so no audit is due. */
  const unsigned evidence = GATE_AUDITED | (r.has_failed_event ? 0u : GATE_COMPLETE) |
                            (r.guarantee == SEARCH_EXACT ? GATE_EXACT : 0u);
  return gate_verdict(evidence) == SEARCH_VERIFIED ? CONFIRMED : OVERFLOWS;
}

static bool goes_on(void *unused) {
  return !guard_tick(unused);
}

/* Asks the symbolic engine instead, whose answers have passed its audit and the gate. */
static enum finding search_sets(struct future *f, const struct loaded *l, bool is_tentative) {
  const struct ts_stepper *stepper = l->ts->stepper;
  const struct net_conditions c = {loaded_net(l), l->arena};
  struct symbolic_question question[] = {{.kind = SYMBOLIC_SAFETY, .omits_path = true},
                                         {.kind = SYMBOLIC_STATES, .omits_path = true}};
  if (f->index != TS_NOT_REVERSIBLE) {
    question[1].kind = SYMBOLIC_CONDITIONS;
    question[1].condition = stepper_join(l->arena, TS_NOT,
                                         f->index == TS_NO_COMPLETION
                                             ? net_condition_final(c)
                                             : net_condition_enabled(c, f->index / TS_FLAWS));
  }
  const struct symbolic_options options = {.question = question,
                                           .n_questions = 2,
                                           .ignores_properties = true,
                                           .is_for_claims = true,
                                           .errors_are_limits = true,
                                           .is_tentative = is_tentative,
                                           .is_audited = true,
                                           .is_inline = SYSTEM_IS_BROWSER,
                                           .max_bytes = budget_left(l->budget)};
  int32_t *cells = ARENA_ARRAY(l->arena, stepper_cells(stepper), int32_t);
  struct symbolic *s = stepper->obstacle == NULL && stepper_encode(stepper, f->start, cells)
                           ? symbolic_open(&f->model.ts, &options, l->budget)
                           : NULL;
  if (s == NULL)
    return UNKNOWN;
  const struct symbolic_report *r = symbolic_report(s);
  while (r->end == SYMBOLIC_RUNNING) {
    symbolic_start(s, UINT64_MAX, true);
    symbolic_wait(s, POLL_SECONDS, goes_on, NULL);
  }
  enum finding found = r->answer[1].verdict == SYMBOLIC_FAILS ? REFUTED : UNKNOWN;
  if (r->answer[1].verdict == SYMBOLIC_HOLDS && r->reached != NULL)
    found =
        f->index == TS_NOT_REVERSIBLE && symbolic_contains(s, f->initial) ? REFUTED : CONFIRMED;
  if (r->complaint != NULL) {
    audit_summary_warn(r->complaint, "the symbolic engine", l->o->messages);
    found = UNKNOWN;
  }
  symbolic_close(s);
  return found;
}

/* True if no marking that is reachable after the trail refutes the flaw. Either engine may have
 * found it, so they take turns. */
static bool flaw_persists(struct future *f, const struct loaded *l) {
  enum finding found = search_markings(f, l->budget, FIRST_MARKINGS);
  if (found == UNKNOWN || found == LACKS_MEMORY)
    found = search_sets(f, l, true);
  if (found == UNKNOWN)
    found = search_markings(f, l->budget, 0);
  if (found == LACKS_MEMORY && (found = search_sets(f, l, false)) == UNKNOWN)
    arena_fail(l->arena);
  return found == CONFIRMED;
}

static bool confirm(const struct loaded *l, const struct search_error *error,
                    const uint8_t *last, bool is_brief) {
  const uint32_t flaw = error->index % TS_FLAWS, node = error->index / TS_FLAWS;
  struct future f;
  if (loaded_net(l) == NULL || error->in_last_event ||
      search_flaw_error(error->index) != error->kind)
    return false;
  if (flaw == TS_UNBOUNDED)
    return is_pump(l, error, last);
  const bool has_node = flaw == TS_NEVER_FIRES || flaw == TS_NOT_LIVE;
  if (node >= (has_node ? loaded_net(l)->net->n_transition_groups : 1) ||
      error->trail.n_cycle > 0 || (flaw == TS_NEVER_FIRES && error->trail.n_events > 0))
    return false;
  open_future(&f, l, error->index, last);
  return is_brief ? search_markings(&f, l->budget, NEAR_MARKINGS) != REFUTED
                  : flaw_persists(&f, l);
}

bool flaws_confirm(const struct loaded *l, const struct search_error *error,
                   const uint8_t *last) {
  return confirm(l, error, last, false);
}

const char *flaws_replay(const struct loaded *l, struct search_result *r) {
  uint8_t *last = arena_alloc(l->arena, ts_stride(l->ts->shape) + 8u);
  if (r->error.trail.initial == TS_NONE)
    return NULL;
  struct search_walk walk;
  for (search_walk_open(&walk, l->ts, &r->error.trail, l->budget); search_walk_next(&walk);)
    if (walk.edge == NULL || walk.edge->kind == TS_FINE)
      memcpy(last, walk.state, walk.length);
  r->is_replayed = search_walk_close(&walk) && confirm(l, &r->error, last, true);
  return r->is_replayed ? NULL : "an error was found, but its replay does not confirm it";
}
