/* queries.c - `cairn check NET --queries FILE`: answers formulas of the Model Checking Contest
 * about a Petri net.
 *
 * Answers replace the verdict. An answer with a single marking as its witness is valid however
 * the search ended; the others need all markings, from an exact search.
 *
 * A marking is a state of the net. An LTL query becomes a claim with a search of its own; the
 * others are answered by the search without a claim. The outcome is what is reported of a
 * search.
 */
#include "driver/queries.h"

#include "lang/pnml/queries.h"

#include <inttypes.h>
#include <string.h>

/* `text` is the name of a predefined query, or of a file. */
static bool read_one(struct loaded *l, const char *text, struct queries_list *list) {
  const struct net *net = loaded_net(l)->net;
  if (queries_named(list, net, text))
    return true;
  const char *why = NULL;
  const struct source *source = source_read(l->arena, text, &why);
  if (source == NULL)
    return loaded_fail(l, 2, "--queries %s: %s", text, why);
  struct diag *diag = diag_open(l->arena);
  bool fine = queries_read(list, net, diag, source);
  loaded_print_diag(l, diag);
  if (!fine) {
    l->status = 2;
    l->why = "the formulas have errors";
  }
  return fine;
}

static bool read_all(struct net_queries *q, struct loaded *l) {
  struct queries_list list = {.n = 0};
  uint32_t cursor = 0;
  if (loaded_net(l) == NULL)
    return loaded_fail(l, 2, "--queries is for Petri nets, and %s is none", l->path);
  for (const char *text; (text = options_next(l->o, OPTION_QUERIES, &cursor)) != NULL;)
    if (!read_one(l, text, &list))
      return false;
  if (list.n == 0)
    return loaded_fail(l, 2, "--queries: there is no formula in it");
  net_queries_begin(q, loaded_net(l), list.at, list.n);
  for (uint32_t i = 0; i < list.n; i++)
    if (list.at[i].kind == NET_LTL)
      net_add_claims(l->ts, list.at[i].atom, list.at[i].claim->n_atoms, list.at[i].claim, 1);
  return true;
}

/* Reads the queries that the options name. False after an error. */
bool queries_load(struct net_queries *q, struct loaded *l) {
  jmp_buf at;
  if (!l->o->value[OPTION_QUERIES].given)
    return true;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  bool fine = read_all(q, l);
  arena_guard(l->arena, NULL);
  return fine;
}

static const char *answer_text(const struct loaded *l, const struct net_query *query) {
  switch (query->answer) {
  case NET_TRUE:
    return "TRUE";
  case NET_FALSE:
    return "FALSE";
  case NET_NUMBER:
    return arena_printf(l->arena, "%" PRId64, query->number);
  default:
    return NULL;
  }
}

/* True if the search has found a run that its claim accepts. */
static bool is_accepted(const struct outcome *outcome) {
  const enum search_error_kind kind = outcome->result->error.kind;
  return (kind == SEARCH_CLAIM || kind == SEARCH_ACCEPTANCE) && outcome->reason == NULL &&
         outcome->result->internal_error == NULL;
}

/* After a search, records the queries that it has decided, and stores all answers so far in the
 * outcome. `is_live` is true if the search has not refuted the liveness of the net. `stats`
 * holds the numbers of markings and edges, and the most tokens in a place and in a marking. */
void queries_answer(struct net_queries *q, const struct loaded *l, struct outcome *outcome,
                    bool is_live) {
  const struct search_result *r = outcome->result;
  const struct claim *claim = outcome->shape->product_of;
  if (q->n == 0)
    return;
  const bool complete = r->limit == SEARCH_NO_LIMIT && r->guarantee == SEARCH_EXACT &&
                        r->error.kind == SEARCH_NO_ERROR && outcome->reason == NULL;
  const struct outcome_marking most =
      outcome->marking != NULL ? *outcome->marking : (struct outcome_marking){0};
  const uint64_t stats[NET_STATS] = {r->stats.stored, r->stats.events, most.most_in_place,
                                     most.most};
  if (claim == NULL && complete)
    net_queries_end(q, stats, is_live);
  else if (claim != NULL && (complete || is_accepted(outcome)))
    net_queries_answer_ltl(q, claim->name, !complete);
  struct outcome_answer *answer = ARENA_ARRAY(l->arena, q->n, struct outcome_answer);
  for (uint32_t i = 0; i < q->n; i++) {
    const struct net_query *query = &q->query[i];
    answer[i].id = query->id;
    answer[i].is_statistic = query->kind == NET_STATISTIC;
    answer[i].answer = answer_text(l, query);
    if (answer[i].answer == NULL)
      answer[i].reason = query->why != NULL ? query->why : "not all markings were visited";
  }
  outcome->answer = answer;
  outcome->n_answers = q->n;
}
