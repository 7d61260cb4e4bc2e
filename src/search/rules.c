/* rules.c - the option combinations that are refused: their conditions, their table, and its
 * look-up. See rules.h.
 *
 * Messages may hold placeholders in braces, which rules_text.c fills in: {store} is the name of
 * the chosen store, and {stores that forget} is a list of all stores that satisfy a condition.
 *
 * Each condition is true if its rule is broken. A name in "_without_use" means that an option
 * would have no effect.
 */
#include "search/rules.h"

#include "search/engine.h"
#include "search/rules_traits.h"

/* ---- conditions on searches for cycles ---- */

static unsigned engine_needs(const struct rules_case *c) {
  return c->search->engine == NULL ? 0 : c->search->engine->needs;
}

static bool looks_for_cycles(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_CYCLES) != 0;
}

static bool cycles_without_liveness(const struct rules_case *c) {
  return (c->asked & RULES_CYCLES) && (c->asked & RULES_SAFETY_ONLY);
}

static bool cycles_without_path(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_PATH) && !rules_is_path(c->search->order.kind);
}

static bool cycles_out_of_order(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_AFTER) && !rules_is_numbered(c->search->order.kind);
}

static bool cycles_without_bits(const struct rules_case *c) {
  const struct store_kind *store = c->search->store.kind;
  assert(!rules_keeps_bits(store) || (store->has & STORE_GETS));
  return (engine_needs(c) & ENGINE_BITS) && !rules_keeps_bits(store);
}

static bool looks_for_fair_cycles(const struct rules_case *c) {
  return looks_for_cycles(c) &&
         (c->search->fairness != SEARCH_UNFAIR || (c->asked & RULES_STATED));
}

static bool fairness_unsupported(const struct rules_case *c) {
  return looks_for_fair_cycles(c) && !(engine_needs(c) & ENGINE_FAIR);
}

static bool cycles_and_forgets(const struct rules_case *c) {
  return looks_for_cycles(c) && c->search->forget.kind != NULL;
}

static bool cycles_and_reduces(const struct rules_case *c) {
  return looks_for_cycles(c) && rules_by_discovery(&c->search->reduce) != NULL;
}

static bool fairness_and_reduces(const struct rules_case *c) {
  const enum search_fairness fairness = c->search->fairness;
  return looks_for_cycles(c) && c->search->reduce.kind != NULL &&
         (fairness == SEARCH_STRONG || (fairness == SEARCH_WEAK && (c->asked & RULES_BASIC)));
}

static bool components_with_reduction(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) &&
         (c->search->reduce.kind != NULL || c->search->forget.kind != NULL);
}

static bool components_out_of_order(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) && !rules_is_numbered(c->search->order.kind);
}

static bool components_without_numbers(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) && !rules_numbers(c->search->store.kind);
}

/* ---- conditions on forgetting states ---- */

static bool forgets_in_lossy(const struct rules_case *c) {
  return c->search->forget.kind != NULL && !(c->search->store.kind->has & STORE_EXACT);
}

static bool forgets_in_fixed(const struct rules_case *c) {
  return c->search->forget.kind != NULL && !forgets_in_lossy(c) &&
         !rules_can_cache(c->search->store.kind);
}

static bool forgets_in_rebuilding(const struct rules_case *c) {
  return c->search->forget.kind != NULL && (c->search->store.kind->has & STORE_REBUILDS);
}

static bool forgets_ancestors(const struct rules_case *c) {
  return forgets_in_rebuilding(c) &&
         (!rules_evicts(c->search->forget.kind) || rules_by_progress(c->search->forget.kind));
}

static bool forgets_in_variant(const struct rules_case *c) {
  return forgets_in_rebuilding(c) && (c->search->store.rebuild.variants &
                                      (STORE_SHORTENS | STORE_ACTIONS | STORE_BACKWARD));
}

static bool sweeps_without_progress(const struct rules_case *c) {
  return c->search->forget.kind != NULL && rules_by_progress(c->search->forget.kind) &&
         c->search->forget.progress == NULL;
}

static bool forgets_without_predecessors(const struct rules_case *c) {
  return c->search->forget.kind != NULL && rules_uses_predecessors(c->search->forget.kind) &&
         (c->asked & RULES_NO_PREDECESSORS);
}

static bool rebuilds_without_predecessors(const struct rules_case *c) {
  return (c->search->store.rebuild.variants & STORE_BACKWARD) &&
         (c->asked & RULES_NO_PREDECESSORS);
}

static bool progress_without_use(const struct rules_case *c) {
  return c->search->forget.progress != NULL &&
         (c->search->forget.kind == NULL || !rules_by_progress(c->search->forget.kind));
}

static bool chains_without_use(const struct rules_case *c) {
  const struct forget_kind *kind = c->search->forget.kind;
  return c->search->forget.chain && (kind == NULL || !rules_evicts(kind));
}

/* ---- conditions on delayed duplicate detection ---- */

static bool defers_in_cycles(const struct rules_case *c) {
  return store_defers(c->search->store.kind) && (engine_needs(c) & ENGINE_PATH);
}

static bool defers_without_levels(const struct rules_case *c) {
  return store_defers(c->search->store.kind) && !rules_has_levels(c->search->order.kind);
}

static bool defers_and_reduces(const struct rules_case *c) {
  return store_defers(c->search->store.kind) && rules_by_discovery(&c->search->reduce) != NULL;
}

/* ---- conditions on symmetry reduction ---- */

static bool renames(const struct rules_case *c) {
  return (c->asked & RULES_SYMMETRY) != 0;
}

/* These methods remember actions, compute predecessors, or expect a measure to change little
 * from a state to its successor. */
static bool renames_related_states(const struct rules_case *c) {
  const struct search_options *s = c->search;
  return renames(c) && (rules_by_discovery(&s->reduce) != NULL || s->forget.progress != NULL ||
                        (s->order.kind->traits & FRONTIER_MEASURED) ||
                        (s->store.rebuild.variants & STORE_BACKWARD) ||
                        (s->forget.kind != NULL && rules_uses_predecessors(s->forget.kind)));
}

static bool renames_and_checks(const struct rules_case *c) {
  return renames(c) && (c->asked & (RULES_CHECKED | RULES_CHECKS_POR)) &&
         !(c->asked & RULES_CHECKS_SYMMETRY);
}

/* ---- conditions on threads and ranks ---- */

static bool is_partitioned(const struct rules_case *c) {
  return c->search->parallel.partitions > 0;
}

/* Several threads call the model. */
static bool has_threads(const struct rules_case *c) {
  return is_partitioned(c) || (c->asked & RULES_SWARM);
}

static bool ranks_and_threads(const struct rules_case *c) {
  return (c->asked & RULES_RANKS) && (c->asked & RULES_THREADS);
}

static bool threads_and_serial(const struct rules_case *c) {
  return has_threads(c) && (c->asked & RULES_SERIAL);
}

static bool threads_and_checks(const struct rules_case *c) {
  const unsigned serial = RULES_CHECKED | RULES_EACH_ERROR |
                          (c->asked & (RULES_RANKS | RULES_SWARM) ? RULES_CHECKS_POR : 0u);
  return has_threads(c) && (c->asked & serial);
}

static bool threads_and_fairness(const struct rules_case *c) {
  return is_partitioned(c) && looks_for_fair_cycles(c);
}

static bool threads_and_path(const struct rules_case *c) {
  return is_partitioned(c) && (engine_needs(c) & ENGINE_PATH);
}

static bool threads_without_levels(const struct rules_case *c) {
  return is_partitioned(c) && !rules_has_levels(c->search->order.kind);
}

static bool threads_and_whole_store(const struct rules_case *c) {
  return is_partitioned(c) && !rules_splits(c->search->store.kind);
}

static bool threads_without_numbers(const struct rules_case *c) {
  return is_partitioned(c) && (engine_needs(c) & ENGINE_AFTER) &&
         !rules_numbers(c->search->store.kind);
}

static bool threads_and_discovery(const struct rules_case *c) {
  return is_partitioned(c) && rules_by_discovery(&c->search->reduce) != NULL;
}

static bool threads_and_forgets(const struct rules_case *c) {
  const struct forget_kind *kind = c->search->forget.kind;
  return is_partitioned(c) && kind != NULL && (!rules_evicts(kind) || rules_by_progress(kind));
}

static bool threads_and_chains(const struct rules_case *c) {
  return is_partitioned(c) && c->search->forget.chain;
}

static bool components_in_partitions(const struct rules_case *c) {
  return is_partitioned(c) && (c->asked & RULES_COMPONENTS);
}

static bool sets_and_option(const struct rules_case *c) {
  return c->explicit_option != NULL;
}

static bool sets_and_model(const struct rules_case *c) {
  return c->why_not_symbolic != NULL;
}

/* ---- other conditions ---- */

static bool no_method(const struct rules_case *c) {
  return c->search->order.kind == NULL || c->search->store.kind == NULL;
}

static bool negative_time(const struct rules_case *c) {
  return !(c->search->limit.seconds >= 0);
}

static bool order_without_numbers(const struct rules_case *c) {
  const struct search_options *s = c->search;
  uint64_t any = 0;
  for (uint32_t i = 0; i < s->order.kind->n_parameters; i++)
    any |= s->order.parameter[i];
  return s->order.kind->n_parameters > 0 && any == 0;
}

static bool order_without_expression(const struct rules_case *c) {
  return (c->search->order.kind->traits & FRONTIER_MEASURED) &&
         c->search->order.measure == NULL;
}

static bool order_without_counters(const struct rules_case *c) {
  const struct forget_kind *kind = c->search->forget.kind;
  return (c->search->order.kind->traits & FRONTIER_BY_GAIN) &&
         (kind == NULL || !rules_uses_predecessors(kind));
}

static bool number_without_use(const struct rules_case *c) {
  return c->search->store.parameter != 0 && c->search->store.kind->max_parameter == 0;
}

static bool number_out_of_range(const struct rules_case *c) {
  const struct store_kind *store = c->search->store.kind;
  uint32_t number = c->search->store.parameter;
  return number != 0 && store->max_parameter > 0 &&
         (number < store->min_parameter || number > store->max_parameter);
}

static bool size_without_use(const struct rules_case *c) {
  return c->search->store.size != 0 && !c->search->store.kind->sized;
}

static bool table_too_large(const struct rules_case *c) {
  return c->memory > 0 && c->search->store.size >= c->memory;
}

static bool never_migrates(const struct rules_case *c) {
  const struct search_options *s = c->search;
  return !s->store.migrates || s->forget.kind != NULL || !rules_can_migrate(s->order.kind);
}

static bool migrate_after_without_use(const struct rules_case *c) {
  return (c->asked & RULES_MIGRATE_AFTER) && never_migrates(c);
}

static bool runs_without_use(const struct rules_case *c) {
  return (c->asked & RULES_RUNS) && (c->search->store.kind->has & STORE_EXACT);
}

static bool parents_without_use(const struct rules_case *c) {
  return (c->asked & RULES_NO_PARENTS) && !rules_needs_parents(c->search->order.kind);
}

/* The reduction that skips events by how a state was discovered (any but partial order
 * reduction), or NULL. */
static const struct reduction_kind *by_discovery(const struct rules_case *c) {
  return rules_by_discovery(&c->search->reduce);
}

static bool reduces_without_stack(const struct rules_case *c) {
  return by_discovery(c) != NULL && rules_by_path(by_discovery(c)) &&
         !rules_has_stack(c->search->order.kind);
}

static bool reduces_and_forgets(const struct rules_case *c) {
  const struct forget_kind *forget = c->search->forget.kind;
  return by_discovery(c) != NULL && rules_by_path(by_discovery(c)) && forget != NULL &&
         !rules_sleeps_in_cache(by_discovery(c), c->search->reduce.parameter, forget);
}

static bool reduction_out_of_range(const struct rules_case *c) {
  const struct reduction_kind *kind = rules_numbered(&c->search->reduce);
  uint32_t number = c->search->reduce.parameter;
  return kind != NULL && (number < kind->min_parameter || number > kind->max_parameter);
}

static bool forces_without_use(const struct rules_case *c) {
  const struct reduction_kind *kind = rules_numbered(&c->search->reduce);
  return c->search->reduce.forced &&
         (kind == NULL || !reduction_may_lose(kind, c->search->reduce.parameter));
}

static bool ranks_without_use(const struct rules_case *c) {
  return c->search->reduce.action_rank != NULL && by_discovery(c) == NULL;
}

/* A secondary reduction needs partial order reduction, and must not rely on seeing all events.
 * It does so from the parameter `exact_from` on, where it loses no state. */
static bool secondary_conflicts(const struct rules_case *c) {
  const struct reduction_kind *secondary = c->search->reduce.secondary;
  return secondary != NULL &&
         (!(secondary->traits & REDUCTION_WITH_POR) || c->search->reduce.kind == NULL ||
          !rules_is_por(c->search->reduce.kind) ||
          (secondary->exact_from > 0 && c->search->reduce.parameter >= secondary->exact_from));
}

static bool saves_runs(const struct rules_case *c) {
  return (c->asked & RULES_CHECKPOINT) && (c->asked & RULES_RUNS);
}

static bool saves_checks(const struct rules_case *c) {
  return (c->asked & RULES_CHECKPOINT) && (c->asked & (RULES_CHECKED | RULES_CHECKS_POR));
}

static bool saves_formulas(const struct rules_case *c) {
  return (c->asked & RULES_CHECKPOINT) && (c->asked & RULES_FORMULAS);
}

static bool saves_unsavable_store(const struct rules_case *c) {
  return (c->asked & RULES_CHECKPOINT) && !(c->search->store.kind->has & STORE_SAVES);
}

static bool formulas_with_reduction(const struct rules_case *c) {
  return (c->asked & RULES_FORMULAS) &&
         (c->search->reduce.kind != NULL || c->search->forget.kind != NULL);
}

static bool formulas_with_claims(const struct rules_case *c) {
  return (c->asked & RULES_FORMULAS) && (c->asked & RULES_NAMED);
}

static bool checks_applied_reduction(const struct rules_case *c) {
  return (c->asked & RULES_CHECKS_APPLIED) != 0;
}

static bool merges_counted_steps(const struct rules_case *c) {
  return (c->asked & RULES_MERGED) && (c->asked & RULES_COUNTS);
}

static bool deadlocks_without_safety(const struct rules_case *c) {
  return (c->asked & RULES_DEADLOCKS) && (c->asked & RULES_LIVENESS_ONLY);
}

/* ---- the table ---- */

/* A row holds: name, condition, and then the other members of struct rule. */
const struct rule rules[] = {
    {"no method", no_method, "a search needs an order and a store",
     "use --order bfs --store full", NULL, NULL, false},
    {"time", negative_time, "the time limit must not be negative", "use 0 for none", NULL, NULL,
     false},

    {"order, numbers", order_without_numbers,
     "--order {order}:{order argument} needs at least one number greater than 0", "use 1",
     "--order bbfs:0", "--order bbfs:1", false},
    {"order, expression", order_without_expression,
     "--order {order} needs an expression to rank states by",
     "use --order {order}:EXPR, with EXPR in the model's language", "--order best",
     "--order best:1", false},

    {"order, counters", order_without_counters,
     "--order {order} needs the predecessor counts of --forget {forgetting backward}",
     "add that option, or use --order best:EXPR", "--order best:pseudo-root", "--order best:1",
     false},

    {"store, number", number_without_use, "--store {store} takes no number",
     "leave the number out, or use --store {stores with a number}", "--store full:3",
     "--store full", false},
    {"store, range", number_out_of_range,
     "--store {store}: {store parameter} must be from {store least} to {store most}",
     "use --store {store}:{store most}", "--store compact:65", "--store compact:64", false},
    {"store, size", size_without_use, "--store {store} grows as needed and takes no size",
     "limit it with --memory, or use --store {stores with a size}", "--store full,1M",
     "--store full --memory 64M", false},
    {"store, memory", table_too_large,
     "--store {store}: the table is larger than the memory budget",
     "use a smaller table or a larger --memory", "--store bitstate,64M --memory 64M",
     "--store bitstate,16M --memory 64M", false},
    {"sorted, cycles", defers_in_cycles,
     "--cycles {cycles} must look up single states, which --store {store} cannot do",
     "use --cycles owcty", "--ltl []<>x==0 --cycles ndfs --store sorted",
     "--ltl []<>x==0 --cycles owcty --store sorted", false},
    {"sorted, order", defers_without_levels,
     "--store {store} finds duplicates at the end of each level, and --order {order} has no "
     "levels",
     "use --order {orders with levels}", "--store sorted --order dfs",
     "--store sorted --order bfs", false},
    {"sorted, reduction", defers_and_reduces,
     "--reduce {reduction} depends on how a state was reached, which --store {store} does not "
     "record",
     "use --reduce por, or another store", "--store sorted --reduce edge-lean",
     "--store sorted --reduce por", false},

    {"forgetting, lossy store", forgets_in_lossy,
     "--forget {forget} needs an exact store, and --store {store} could mistake a new state "
     "for a visited one and skip it unnoticed",
     "use --store {stores that forget}, or leave out --forget",
     "--forget cache --store compact", "--forget cache --store tree", false},
    {"forgetting, fixed store", forgets_in_fixed,
     "--forget {forget} needs a store that can delete states, and --store {store} cannot",
     "use --store {stores that forget}, or leave out --forget",
     "--forget cache --store collapse", "--forget cache --store full", false},
    {"forgetting, ancestors", forgets_ancestors,
     "--store {store} reconstructs states from their ancestors, which --forget {forget} "
     "deletes",
     "use --forget cache, or --store {stores that forget}",
     "--forget in-degree --store comback", "--forget cache --store comback", false},
    {"forgetting, variants", forgets_in_variant,
     "with --forget, --store {store} reconstructs states along the search tree, so shorten, "
     "actions and backward have no effect",
     "leave these words out", "--forget cache --store comback:shorten",
     "--forget cache --store comback", false},
    {"forgetting, progress", sweeps_without_progress,
     "--forget {forget} needs a progress measure",
     "add --progress 'EXPR, EXPR' or --progress auto:LEVEL", "--forget sweep-line",
     "--forget sweep-line --progress auto:3", false},
    {"cycles, forgetting", cycles_and_forgets,
     "a liveness check would miss cycles through states that --forget has deleted",
     "leave out --forget, or use --property safety",
     "--ltl []<>x==0 --cycles ndfs --forget cache", "--forget cache", false},
    {"forgetting, backward", forgets_without_predecessors,
     "--forget {forget} needs the predecessors of states, which cannot be computed for this "
     "model ({why not backward})",
     "use --forget {forgetting forward}", "--forget pseudo-root --ltl []x<9",
     "--forget in-degree --ltl []x<9", false},
    {"store, backward", rebuilds_without_predecessors,
     "--store {store}:backward needs the predecessors of states, which cannot be computed for "
     "this model ({why not backward})",
     "leave out backward", "--store comback:backward --ltl []x<9",
     "--store comback --ltl []x<9", true},
    {"progress", progress_without_use,
     "--progress only has an effect with --forget {forgetting by progress}",
     "add that option, or leave out --progress", "--progress auto:3", "", true},
    {"chain", chains_without_use,
     "--reduce chain only has an effect with --forget {forgetting for room}",
     "add that option, or leave out --reduce chain", "--reduce chain",
     "--reduce chain --forget cache", true},

    {"moves, after", migrate_after_without_use,
     "--move-after only has an effect with --store auto, with --order {orders that move} and "
     "without --forget",
     "use those options, or leave out --move-after", "--move-after 100 --store tree",
     "--move-after 100", true},
    {"runs", runs_without_use,
     "--runs only has an effect with a lossy store, and --store {store} is exact",
     "use --store {lossy stores}, or leave out --runs", "--runs 2", "--runs 2 --store compact",
     true},
    {"parents", parents_without_use,
     "--no-parents only has an effect with --order {orders with parents}, because --order "
     "{order} "
     "keeps no parents",
     "leave out --no-parents", "--no-parents --order dfs", "--no-parents", true},

    {"reduction, number", reduction_out_of_range,
     "--reduce {reduction} needs a number from {reduction least} to {reduction most}",
     "use --reduce {reduction}:{reduction most}", NULL, NULL, false},
    {"reduction, force", forces_without_use,
     "--reduce {reduction} never loses a state, and :force only has an effect where one may be "
     "lost",
     "leave out :force", "--reduce edge-lean:force", "--reduce edge-lean", true},
    {"reduction, order", reduces_without_stack,
     "--reduce {reduction} needs the stack of a depth-first search, and --order {order} has "
     "none",
     "use --order {orders with a stack}, or --reduce {reductions for every order}",
     "--reduce tnf --order bfs", "--reduce tnf --order dfs", false},
    {"reduction, forgetting", reduces_and_forgets,
     "--reduce {reduction} depends on how a state was first reached, and a forgotten state can "
     "be reached again by another path",
     "leave out --forget, or use --reduce {reductions for every order}",
     "--reduce tnf --order dfs --forget cache", "--reduce edge-lean --order dfs --forget cache",
     false},
    {"reductions", secondary_conflicts,
     "--reduce {reduction} needs every transition of the states on the search path, and "
     "{choice} skips some",
     "use --reduce {choice},edge-lean or {choice},sleep:1, or one of them alone",
     "--reduce por,tnf --order dfs", "--reduce por,sleep:1 --order dfs", false},
    {"actions", ranks_without_use,
     "--action-order only has an effect with --reduce {reductions by order}",
     "add that option, or leave out --action-order", "--action-order reverse",
     "--action-order reverse --reduce edge-lean", true},

    {"facts", checks_applied_reduction,
     "--check merge and --check dead need a search without the reduction that they test",
     "leave out one of them", "--check merge --reduce merge", "--reduce merge", false},
    {"merging, claims", merges_counted_steps,
     "--reduce merge combines several steps into one, and this claim may count steps",
     "use a formula without X, or leave out --reduce merge", "--reduce merge --ltl X(x==0)",
     "--reduce merge --ltl true", false},
    {"formulas", formulas_with_reduction,
     "--queries needs a search that reports every reachable marking",
     "leave out --reduce and --forget", "--queries FILE --reduce edge-lean",
     "--reduce edge-lean", false},
    {"formulas, claims", formulas_with_claims,
     "--queries cannot be combined with --ltl or --claim, which need searches of their own",
     "leave them out, or check them in a separate run", "--queries FILE --ltl true",
     "--ltl true", false},
    {"checkpoint, store", saves_unsavable_store,
     "--checkpoint and --resume need a store that can be written to a file, and --store "
     "{store} "
     "cannot",
     "use --store {stores that are saved}", NULL, NULL, false},
    {"checkpoint, runs", saves_runs,
     "--checkpoint and --resume apply to a single search, and --runs starts several",
     "leave out one of them", "--checkpoint FILE --store compact --runs 2",
     "--checkpoint FILE --store compact", false},
    {"checkpoint, checks", saves_checks,
     "a checkpoint cannot save the findings of --self-check and --check",
     "leave out one of them", "--checkpoint FILE --self-check", "--self-check", false},
    {"checkpoint, formulas", saves_formulas,
     "a checkpoint cannot save the partial answers to --queries", "leave out one of them",
     "--checkpoint FILE --queries FILE", "--checkpoint FILE", false},

    {"components, part", components_with_reduction,
     "--property sound, live and reversible, and --queries Liveness, need every marking and "
     "every firing",
     "leave out --reduce and --forget", "--property live --reduce por",
     "--property reversible --max-states 5", false},
    {"components, order", components_out_of_order,
     "--property sound, live and reversible, and --queries Liveness, need markings to be "
     "expanded in the order of their discovery, which --order {order} does not do",
     "use --order {orders that number}", "--property live --order dfs",
     "--property live --order bfs --max-states 5", false},
    {"components, store", components_without_numbers,
     "--property sound, live and reversible, and --queries Liveness, need an exact store that "
     "numbers its states, and --store {store} may not",
     "use --store {stores that number}", "--property live --store tree",
     "--property live --store collapse --max-states 5", false},
    {"components, threads", components_in_partitions,
     "--property sound, live and reversible, and --queries Liveness, need strongly connected "
     "components, which are computed on one {thread|rank}",
     "{use --threads 1 or auto|leave out --mpi}", "--property live --threads 2",
     "--property live --threads auto --max-states 5", false},

    {"deadlocks", deadlocks_without_safety,
     "--no-deadlock and --end-queues only have an effect when safety properties are checked",
     "add --property safety, or leave them out", "--ltl []<>x==0 --no-deadlock",
     "--ltl []<>x==0 --no-deadlock --property safety", true},
    {"cycles", cycles_without_liveness, "--cycles only has an effect on a liveness property",
     "add --ltl, --claim or --property acceptance, or leave it out", "--cycles ndfs", "", true},
    {"cycles, order", cycles_without_path,
     "--cycles {cycles} needs the stack of a depth-first search, and --order {order} has none",
     "use --order {orders with a path}", "--ltl []<>x==0 --cycles ndfs --order bfs",
     "--ltl []<>x==0 --cycles ndfs --order dfs", false},
    {"cycles, breadth", cycles_out_of_order,
     "--cycles {cycles} needs states to be expanded in the order of their discovery, which "
     "--order {order} does not do",
     "use --order {orders that number}", "--ltl []<>x==0 --cycles owcty --order dfs",
     "--ltl []<>x==0 --cycles owcty --order bfs", false},
    {"cycles, store", cycles_without_bits,
     "--cycles {cycles} keeps a number with each state, and --store {store} has no room for it",
     "use --store {stores with bits}, or --cycles owcty",
     "--ltl []<>x==0 --cycles scc --store compact",
     "--ltl []<>x==0 --cycles owcty --store compact", false},
    {"threads, numbers", threads_without_numbers,
     "{threads|ranks} check liveness by --cycles owcty, which needs a store that numbers its "
     "states, and --store {store} does not",
     "use --store auto, full or collapse, or {--threads 1|leave out --mpi}",
     "--threads 2 --ltl []<>x==0 --cycles owcty --store tree",
     "--threads 2 --ltl []<>x==0 --cycles owcty --store collapse", false},
    {"fairness", fairness_unsupported,
     "--cycles {cycles} cannot tell fair cycles from unfair ones",
     "use --cycles {engines that judge fairness}",
     "--ltl []<>x==0 --cycles ndfs --fairness weak",
     "--ltl []<>x==0 --cycles scc --fairness weak", false},
    {"cycles, reduction", cycles_and_reduces,
     "--reduce {reduction} skips transitions, so it could miss a cycle",
     "leave out --reduce, or use --property safety",
     "--ltl []<>x==0 --cycles ndfs --reduce edge-lean", "--reduce edge-lean", false},
    {"fairness, reduction", fairness_and_reduces,
     "--fairness strong depends on the states in which a process is enabled, and --reduce "
     "{reduction} skips some of them",
     "leave out one of them", "--ltl []<>x==0 --fairness strong --reduce por",
     "--ltl []<>x==0 --fairness weak --reduce por", false},

    {"symmetry, methods", renames_related_states,
     "--reduce symmetry renames each successor, but edge-lean, tnf, sleep, predecessors, "
     "--progress and --order best need the real one",
     "leave out one of them", "--reduce symmetry,edge-lean", "--reduce symmetry,por", false},
    {"symmetry, checks", renames_and_checks,
     "--self-check and --check, except --check symmetry, need successors that are not renamed",
     "leave out --reduce symmetry", "--reduce symmetry --self-check", "--self-check", false},

    {"ranks, threads", ranks_and_threads, "--mpi searches with one thread in each rank",
     "leave out --threads, and start a rank for each core", "--mpi --threads 2", "--threads 2",
     false},
    {"threads, model", threads_and_serial,
     "{--threads|--mpi} needs a thread-safe model: embedded C {is not|must keep to the state}, "
     "and a model in C must "
     "declare CAIRN_THREAD_SAFE",
     "{use --threads 1 or auto|leave out --mpi}", "--threads 2 --allow-c",
     "--threads auto --allow-c", false},
    {"threads, checks", threads_and_checks,
     "--self-check, --check, --all-trails and --max-errors run "
     "{on one thread, except --check por in a single search|without --mpi}",
     "leave out one of them", "--threads 2 --self-check", "--self-check", false},
    {"threads, fairness", threads_and_fairness,
     "--fairness needs the whole graph of states on one {thread|rank}",
     "{use --threads 1 or auto|leave out --mpi}",
     "--threads 2 --ltl []<>x==0 --fairness weak --plan none", "--ltl []<>x==0 --fairness weak",
     false},
    {"threads, cycles", threads_and_path,
     "--cycles {cycles} needs the stack of a depth-first search, which {threads|ranks} cannot "
     "share",
     "use --cycles owcty, or {--threads 1|leave out --mpi}",
     "--threads 2 --ltl []<>x==0 --cycles ndfs", "--threads 2 --ltl []<>x==0 --cycles owcty",
     false},
    {"threads, order", threads_without_levels,
     "{threads|ranks} search level by level, which --order {order} does not do",
     "use --order {orders with levels}, {--threads 1, or --runs with a lossy store|or leave "
     "out --mpi}",
     "--threads 2 --order dfs", "--threads 2 --order bfs", false},
    {"threads, store", threads_and_whole_store,
     "--store {store} relates each state to others, so it cannot be partitioned among "
     "{threads|ranks}",
     "use --store {stores that split}, or {--threads 1|leave out --mpi}",
     "--threads 2 --store comback", "--threads 2 --store tree", false},
    {"threads, reduction", threads_and_discovery,
     "--reduce {reduction} depends on how a state was reached, which is not passed between "
     "{threads|ranks}",
     "use --reduce por, or {--threads 1|leave out --mpi}", "--threads 2 --reduce edge-lean",
     "--threads 2 --reduce por", false},
    {"threads, forgetting", threads_and_forgets,
     "--forget {forget} must look at states that other {threads|ranks} may own",
     "use --forget cache, or {--threads 1|leave out --mpi}", "--threads 2 --forget in-degree",
     "--threads 2 --forget cache", false},
    {"threads, chain", threads_and_chains,
     "--reduce chain deletes states that other {threads|ranks} need in order to stop at a "
     "cycle",
     "leave out {one of them|that or --mpi}", "--threads 2 --forget cache --reduce chain",
     "--threads 2 --forget cache", false},

    {"symbolic, options", sets_and_option,
     "--engine symbolic does not visit single states, so it cannot take --{explicit option}",
     "leave out one of them", "--engine symbolic --keep-going", "--keep-going", false},
    {"symbolic, model", sets_and_model,
     "--engine symbolic cannot check this model, because {why not symbolic}",
     "use --engine explicit", "--engine symbolic --allow-c", "--engine explicit --allow-c",
     false},
    {0}};

static_assert(COUNT_OF(rules) <= RULES_MAX, "a bit for each");

/* ---- finding the broken rules ---- */

rules_set rules_all_broken(const struct rules_case *c) {
  rules_set broken = 0;
  for (uint32_t i = 0; rules[i].name != NULL; i++)
    broken |= (rules_set)rules[i].broken(c) << i;
  return broken;
}

const struct rule *rules_broken(const struct rules_case *c) {
  for (const struct rule *rule = rules; rule->name != NULL; rule++)
    if (rule->broken(c))
      return rule;
  return NULL;
}

const struct rule *search_refusal(const struct search_options *options) {
  return rules_broken(&(struct rules_case){.search = options});
}
