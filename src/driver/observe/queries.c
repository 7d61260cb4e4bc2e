/* queries.c - answers the formulas of --queries about a Petri net. See queries.h.
 *
 * Answers replace the verdict, unless a property that is named beside them fails. An answer
 * with a single marking as its witness is valid however the search ended; the others need all
 * markings, from an exact search.
 *
 * An LTL query becomes a claim with a search of its own. The others share the search without a
 * claim, and the automatic plan also gives those that it can reduce for a search of their own,
 * in a slice of the net.
 */
#include "driver/observe/queries.h"

#include "base/exit_status.h"
#include "lang/pnml/queries.h"
#include "net/decide/slice.h"

#include <inttypes.h>

/* `text` is the name of a predefined query, or of a file. */
static bool read_one(struct loaded *l, const char *text, struct queries_list *list) {
  const struct net *net = loaded_net(l)->net;
  if (queries_named(list, net, text))
    return true;
  const char *why = NULL;
  const struct source *source = source_read(l->arena, text, &why);
  if (source == NULL)
    return loaded_fail(l, EXIT_INVALID, "--queries %s: %s", text, why);
  struct diag *diag = diag_open(l->arena);
  bool fine = queries_read(list, net, diag, source);
  loaded_print_diag(l, diag);
  if (!fine) {
    l->status = EXIT_INVALID;
    l->why = "the formulas have errors";
  }
  return fine;
}

static bool read_all(struct plan *p) {
  struct loaded *l = p->loaded;
  struct queries_list list = {.n = 0};
  uint32_t cursor = 0;
  if (loaded_net(l) == NULL)
    return loaded_fail(l, EXIT_INVALID, "--queries is for Petri nets, and %s is none", l->path);
  for (const char *text; (text = config_next(l->config.properties.queries, &cursor)) != NULL;)
    if (!read_one(l, text, &list))
      return false;
  if (list.n == 0)
    return loaded_fail(l, EXIT_INVALID, "--queries: there is no formula in it");
  for (struct net_query *query = list.at; query < list.at + list.n; query++)
    if (query->kind == NET_LTL) {
      query->claim_number = l->ts->shape->n_claims;
      net_add_claims(l->ts, query->atom, query->claim->n_atoms, query->claim, 1);
    }
  net_queries_begin(&p->queries, loaded_net(l), list.at, list.n);
  p->answer = ARENA_ARRAY(l->arena, list.n, struct outcome_answer);
  return true;
}

bool queries_load(struct plan *p) {
  struct loaded *l = p->loaded;
  jmp_buf at;
  if (!l->config.properties.queries.is_given)
    return true;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  bool fine = read_all(p);
  arena_guard(l->arena, NULL);
  return fine;
}

/* ---- tasks ---- */

bool queries_lacks_witness(const struct plan *p, const struct net_query *query) {
  const bool is_decided_by_marking =
      (query->kind == NET_POSSIBLE && query->answer == NET_TRUE) ||
      (query->kind == NET_ALWAYS && query->answer == NET_FALSE);
  return is_decided_by_marking && p->config->output.trail != NULL && !query->has_witness;
}

static bool has_withdrawn_answer(const struct net_queries *q) {
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].is_withdrawn)
      return true;
  return false;
}

/* True if one query is open, and the search of a slice can answer it. */
static bool is_left_to_slice(const struct plan *p) {
  const struct net_queries *q = &p->queries;
  if (q->known->n_open != 1 || p->distrusts_slices)
    return false;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].has_own_search && q->query[i].answer == NET_UNKNOWN)
      return true;
  return false;
}

/* A shared search that is under way has not evaluated a withdrawn query in the markings so far,
 * so it must end (audits_reopen()). Otherwise a small net is always searched. */
static bool needs_shared_task(const struct plan *p, bool is_large) {
  if (has_withdrawn_answer(&p->queries))
    return false;
  return !is_large || (p->queries.known->n_open > 0 && !is_left_to_slice(p));
}

bool queries_need(const struct plan *p, const struct plan_task *task, bool is_large) {
  if (task->claim != TS_NONE)
    return task->formula == NULL || task->formula->answer == NET_UNKNOWN;
  if (task->query != NULL)
    return !p->distrusts_slices &&
           (task->query->answer == NET_UNKNOWN || queries_lacks_witness(p, task->query));
  return needs_shared_task(p, is_large);
}

struct net_queries *queries_of_slice(const struct net_query *query,
                                     const struct net_model *slice, struct net_queries *bound) {
  if (query == NULL || query->kind != NET_BOUND)
    return NULL;
  struct net_query *restated = ARENA_NEW(slice->net->arena, struct net_query);
  *restated = (struct net_query){.kind = NET_BOUND, .term = slice_term(query, slice)};
  net_queries_begin(bound, slice, restated, 1);
  return bound;
}

/* ---- answers ---- */

/* True if the search has found a run that its claim accepts. */
static bool is_accepted(const struct outcome *outcome) {
  const enum search_error_kind kind = outcome->result->error.kind;
  return (kind == SEARCH_CLAIM || kind == SEARCH_ACCEPTANCE) &&
         outcome_gate(outcome) == SEARCH_VIOLATED;
}

/* `stats` holds the numbers of markings and edges, and the most tokens in a place and in a
 * marking. */
void queries_record(struct net_queries *q, const struct plan_task *task,
                    const struct outcome *outcome, const struct net_queries *bound,
                    bool is_live) {
  const struct search_result *r = outcome->result;
  const bool complete = outcome_gate(outcome) == SEARCH_VERIFIED;
  const struct outcome_marking most =
      outcome->marking != NULL ? *outcome->marking : (struct outcome_marking){0};
  const uint64_t stats[NET_STATS] = {r->stats.stored, r->stats.events, most.most_in_place,
                                     most.most};
  if (outcome->technique != NULL) /* there was no search */
    return;
  if (task->claim != TS_NONE) {
    if (task->formula != NULL && (complete || is_accepted(outcome)))
      net_queries_answer_ltl(q, task->formula, !complete, NET_BY_SEARCH);
  } else if (complete && task->query == NULL) {
    net_queries_end(q, stats, is_live);
  } else if (complete && task->query->answer == NET_UNKNOWN) {
    if (bound->n > 0)
      q->known->of[task->query - q->query].number = bound->known->of[0].number;
    net_queries_settle(q, (uint32_t)(task->query - q->query), NET_BY_SEARCH);
  }
}

const char *queries_technique(enum net_technique technique) {
  static const char *const name[] = {
      [NET_BY_SEARCH] = "explicit",           [NET_BY_WALK] = "random-walk",
      [NET_BY_LOCAL_SEARCH] = "local-search", [NET_BY_INVARIANTS] = "place-invariants",
      [NET_BY_EQUATION] = "state-equation",   [NET_BY_SETS] = "decision-diagrams"};
  return name[technique];
}

/* A search has passed the gate in queries_record(), or has met a marking that decides the
 * query, as a walk has. The other techniques cover all markings, and count unless an audit has
 * failed. */
static unsigned evidence_of(const struct plan *p, const struct audit_summary *audit,
                            const struct net_query *query) {
  const bool is_distrusted =
      query->technique == NET_BY_SETS
          ? audit->has_disagreement
          : net_technique_is_proof(query->technique) && p->distrusts_proofs;
  if (query->answer == NET_UNKNOWN)
    return 0;
  return GATE_COMPLETE | GATE_EXACT | (is_distrusted ? 0u : GATE_AUDITED);
}

struct outcome_answer queries_answer(const struct plan *p, const struct audit_summary *audit,
                                     struct net_query *query) {
  struct outcome_answer a = {.id = query->id,
                             .is_statistic = query->kind == NET_STATISTIC,
                             .is_printed = query->is_printed,
                             .trail_file = query->trail_file};
  if (gate_verdict(evidence_of(p, audit, query)) != SEARCH_VERIFIED) {
    a.reason = query->answer == NET_UNKNOWN ? query->why : "its technique has failed an audit";
    a.is_printed = false;
    return a;
  }
  a.technique = queries_technique(query->technique);
  snprintf(query->digits, sizeof query->digits, "%" PRId64, query->number);
  if (query->answer == NET_NUMBER)
    a.answer = query->count != NULL ? query->count : query->digits;
  else
    a.answer = query->answer == NET_TRUE ? "TRUE" : "FALSE";
  return a;
}

/* Of a net's errors, only an overflow or an unbounded place keeps a search from markings. */
void queries_report(const struct plan *p, const struct audit_summary *audit,
                    struct outcome *outcome) {
  const struct net_queries *q = &p->queries;
  const struct search_result *r = outcome->result;
  const enum search_error_kind error = r == NULL ? SEARCH_NO_ERROR : r->error.kind;
  const char *why = r == NULL ? outcome->reason : "not all markings were visited";
  char text[600];
  if ((error == SEARCH_MODEL_ERROR || error == SEARCH_UNBOUNDED) &&
      outcome_error_text(outcome, text, sizeof text))
    why = arena_printf(p->loaded->arena, "%s: %s", why, text);
  struct outcome_answer *answer = p->answer;
  for (uint32_t i = 0; i < q->n; i++) {
    answer[i] = queries_answer(p, audit, &q->query[i]);
    if (answer[i].answer == NULL && answer[i].reason == NULL)
      answer[i].reason = why;
  }
  outcome->answer = answer;
  outcome->n_answers = q->n;
}
