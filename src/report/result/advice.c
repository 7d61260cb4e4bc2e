/* advice.c - what to try after a search has ended at a limit, the most promising first. */
#include "report/outcome.h"
#include "report/result/plan.h"
#include "report/result/profile.h"

#include "search/rules.h"
#include "search/rules_traits.h"
#include "ts/claim.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

/* A store that ends below this part of the budget may have had no room to migrate. */
enum { MIGRATION_PART = 4 };

/* The options to try, the most promising first. A long one has lines of its own, which its text
 * separates; short ones share them. */
enum { MAX_OPTIONS = 12 };
struct advice {
  uint32_t n;
  struct {
    char text[2 * ADVICE_COLUMNS];
    bool is_long;
  } option[MAX_OPTIONS];
};

__attribute__((format(printf, 3, 4))) static void put_option(struct advice *a, bool is_long,
                                                             const char *format, ...) {
  assert(a->n < MAX_OPTIONS);
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(a->option[a->n].text, sizeof a->option->text, format, list);
  va_end(list);
  a->option[a->n++].is_long = is_long;
}

static void add_option(struct advice *a, bool applies, const char *text) {
  if (applies)
    put_option(a, false, "%s", text);
}

/* Prints the options that fit in `max_lines`, and returns their lines. `out` may be NULL. */
static uint32_t print_options(const struct advice *a, bool is_first, uint32_t max_lines,
                              FILE *out) {
  uint32_t lines = 0;
  size_t column = 0;
  for (uint32_t i = 0; i < a->n; i++) {
    const char *text = a->option[i].text, *rest = strchr(text, '\n');
    const size_t n = strcspn(text, "\n");
    const bool breaks = lines == 0 || a->option[i].is_long || a->option[i - 1].is_long ||
                        column + strlen(", ;") + n > ADVICE_COLUMNS;
    const char *before = lines == 0 ? (is_first ? ADVICE_LABEL "try " : ADVICE_INDENT "or try ")
                         : breaks   ? ";\n" ADVICE_INDENT "or "
                                    : ", ";
    const uint32_t more = (breaks ? 1u : 0u) + (rest != NULL ? 1u : 0u);
    if (lines + more > max_lines)
      break;
    column = n + (lines == 0 ? strlen(before) - strlen(ADVICE_INDENT)
                  : breaks   ? strlen("or ")
                             : column + strlen(before));
    lines += more;
    if (out != NULL)
      fprintf(out, "%s%.*s%s%s", before, (int)n, text, rest == NULL ? "" : "\n" ADVICE_INDENT,
              rest == NULL ? "" : rest + 1);
  }
  if (out != NULL && lines > 0)
    fputc('\n', out);
  return lines;
}

/* True if the model was searched together with a claim that needs cycle detection. */
static bool is_cycle_search(const struct outcome *run) {
  return run->shape->product_of != NULL && run->shape->product_of->has_cycles;
}

/* What would let the states go to disk, or more of them. */
static void advise_on_disk(const struct outcome *run, struct advice *a) {
  const struct search_result *r = run->result;
  const struct disk *disk = &run->search->disk;
  const bool is_mostly_levels =
      r->stats.level.n > r->stats.stored / 4; /* they stay in memory */
  const bool logs_arcs = run->search->engine != NULL && rules_may_defer(run->search);
  if (r->disk.error == DISK_AT_LIMIT)
    add_option(a, true, "more --disk");
  else if (r->disk.error != 0)
    add_option(a, true, "another --disk-folder");
  else if (r->seems_unbounded)
    add_option(a, !is_mostly_levels, "--disk SIZE to go on regardless");
  else if ((r->stats.memory.is_sorted || logs_arcs) && disk->folder == NULL)
    add_option(a, true,
               disk->is_in_memory ? "a --disk-folder that is not in memory" : "more --disk");
  else if (r->parallel.partitions > 1 && r->parallel.ranks == 0 &&
           run->search->store.migrates && rules_may_sort(run->search))
    add_option(a, r->stats.stored > 0,
               "fewer --threads"); /* each needs memory for its own runs */
}

/* True if the search could go on with its states on disk, were it breadth-first in the store
 * `sorted`. */
static bool could_use_disk(const struct outcome *run) {
  const struct search_memory *memory = &run->result->stats.memory;
  struct search_options other = *run->search;
  other.order.kind = frontier_by_name("bfs");
  if (is_cycle_search(run))
    other.engine = NULL;
  return other.disk.folder != NULL && rules_may_sort(&other) &&
         (other.store.kind->has & STORE_EXACT) && !run->result->stats.memory.is_sorted &&
         !run->result->seems_unbounded && run->result->disk.error == 0 &&
         memory->store.bytes + memory->open + memory->parents >
             run->memory_limit / MIGRATION_PART / 2;
}

/* Only what gets further is advised. State caching and lossy stores often do not, since they
 * keep the open states in memory. */
static void advise_on_memory(const struct outcome *run, struct advice *a) {
  const struct search_result *r = run->result;
  const struct search_options *o = run->search;
  const bool could_migrate = !o->store.migrates && r->store == store_kinds[0] &&
                             o->forget.kind == NULL && rules_can_migrate(o->order.kind) &&
                             r->stats.memory.store.bytes > run->memory_limit / MIGRATION_PART;
  const bool has_levels = rules_has_levels(o->order.kind);
  if (could_use_disk(run) && !could_migrate && !(has_levels && o->store.migrates)) {
    put_option(a, false, "--store sorted%s%s%s", has_levels ? "" : " --order bfs",
               is_cycle_search(run) && !has_levels ? " --cycles owcty" : "",
               run->plan != NULL ? " --plan auto" : "");
  } else if (could_migrate) {
    put_option(a, false, "--store auto%s", run->plan != NULL ? " --plan auto" : "");
  }
  advise_on_disk(run, a);
  add_option(a, r->parallel.ranks > 0, "more hosts");
  add_option(a, true, "more --memory");
}

/* ---- searches that delete states ---- */

/* An item is worth advice if it takes this part of the memory. */
enum { LARGE_PART = 4 };

/* False if the memory has limited the cache, and not size=. A partition has only a share of
 * that. */
static bool has_reached_size(const struct outcome *run) {
  const uint64_t size = run->search->forget.cache_size, n = run->result->parallel.partitions;
  return size > 0 && run->result->stats.peak.stored >= size / (n > 0 ? n : 1);
}

static bool forgets(const struct outcome *run) {
  return run->result->stats.forgetting.is_used && run->result->stats.visited > 0;
}

/* The peaks of the three parts that grow, together. */
static uint64_t growing_bytes(const struct search_memory *m) {
  return m->store.reserved + m->open + m->parents;
}

/* A search without a tree keeps a number for each level, among its open states. */
static void print_what_filled_memory(const struct search_stats *f, FILE *out) {
  fprintf(out, "filled by   %s of stored states, %s of open states",
          number_bytes(f->memory.store.reserved).at, number_bytes(f->memory.open).at);
  if (f->peak.tree > 0)
    fputs(" and their tree", out);
  else if (f->level.n * sizeof(uint64_t) > f->memory.open / LARGE_PART)
    fprintf(out, " and the list of %s levels", number_grouped(f->level.n).at);
  fprintf(out, ", %s of parent links\n", number_bytes(f->memory.parents).at);
}

/* True if the list of a breadth-first search's levels would be a large item. The depth of
 * another order says little about their number, unless the sweep-line has passed most of that
 * depth. */
static bool is_too_deep(const struct outcome *run) {
  const struct search_options *o = run->search;
  const struct search_stats *f = &run->result->stats;
  const bool follows_levels =
      rules_has_levels(o->order.kind) || (o->forget.kind->traits & FORGET_CLASSES);
  return follows_levels && f->depth * sizeof(uint64_t) > growing_bytes(&f->memory) / LARGE_PART;
}

/* The plain command goes on in the store `sorted`, which takes no more memory than any method
 * that deletes states (docs/background/results.md). But it needs a size for the files if a
 * variable is growing, and it keeps a number for each level in memory. */
static void advise_plain_command(const struct outcome *run, struct advice *a) {
  const struct profile_table *profile = &run->profile.table;
  const bool is_growing = profile->n > 0 && profile->row->trend == PROFILE_GROWING;
  if (!run->search->store.may_sort || is_too_deep(run))
    return;
  const bool needs_size =
      is_growing && run->search->disk.folder != NULL && run->search->disk.limit == 0;
  put_option(a, true, "the plain command, without --forget or another method%s",
             needs_size ? ",\nbut with --disk SIZE" : "");
}

/* Without size=, `auto` has tried both stores. */
static void advise_other_store(const struct outcome *run, struct advice *a) {
  const struct search_result *r = run->result;
  const struct search_options *o = run->search;
  const bool is_resumed = o->checkpoint.resume != NULL;
  const char *option;
  if (o->store.migrates && o->forget.cache_size == 0)
    return;
  if (search_needs_full_store(r, run->shape))
    option = "--store full";
  else if (r->store == store_kinds[0] &&
           r->stats.memory.store.reserved > growing_bytes(&r->stats.memory) / 2)
    option = o->store.migrates && o->forget.cache_size > 0 ? "--forget without size="
                                                           : "--store tree";
  else
    return;
  put_option(a, false, "%s%s", option, is_resumed ? " in a new search" : "");
}

/* Pseudo-root states need their parent links to fall back to caching. The other methods keep a
 * log only for counterexamples. */
static void advise_on_parents(const struct outcome *run, struct advice *a) {
  const struct search_options *o = run->search;
  const struct search_memory *m = &run->result->stats.memory;
  const unsigned traits = o->forget.kind->traits;
  const bool are_large = o->disk.folder == NULL && m->parents > growing_bytes(m) / LARGE_PART;
  add_option(a, are_large,
             o->disk.is_in_memory ? "a --disk-folder that is not in memory" : "more --disk");
  if (o->checkpoint.resume != NULL || !rules_has_levels(o->order.kind))
    return;
  if (traits & FORGET_ONCE)
    add_option(a, !o->parents && (traits & FORGET_EVICTS), "leaving out --no-parents");
  else
    add_option(a, are_large, "--no-parents");
}

static void advise_on_forgetting(const struct outcome *run, struct advice *a) {
  const struct search_result *r = run->result;
  const struct search_options *o = run->search;
  advise_plain_command(run, a);
  advise_other_store(run, a);
  /* the trees of partitions are not pruned */
  add_option(a,
             r->parallel.partitions > 1 && r->parallel.ranks == 0 && o->forget.cache_size == 0,
             "--threads 1");
  advise_on_parents(run, a);
}

static void advise_on_revisits(const struct outcome *run, struct advice *a) {
  if (run->search->forget.kind != NULL && run->search->forget.cache_size == 0)
    advise_plain_command(run, a);
  add_option(a, run->reduce == NULL, "--reduce edge-lean");
  add_option(a, true, "a cache a quarter larger");
  add_option(a, true, "--forget cache:share/16+in-degree+random");
  put_option(a, true, "--max-visits 0 to go on as before");
}

/* ---- all searches ---- */

static void advise_on_time(const struct outcome *run, struct advice *a) {
  const bool has_checkpoint = run->search->checkpoint.write != NULL;
  if (run->plan != NULL && run->plan->favours_sets)
    put_option(a, true, "--engine symbolic, which %s",
               run->plan->covers_all ? "has found all states" : "was far ahead");
  add_option(a, true, run->checkpoints.written > 0 ? "--resume" : "more --time");
  add_option(a, !has_checkpoint && run->n_answers == 0 && run->n_runs < 2,
             "--checkpoint FILE to go on later");
  add_option(a,
             run->plan == NULL && run->result->stats.level.known && run->n_answers == 0 &&
                 run->search->parents && !is_cycle_search(run),
             "--order dfs for deep errors");
}

/* Reduction comes first, since it often saves orders of magnitude. It needs memory itself and
 * may save none, as may the other engine. */
static void choose_options(const struct outcome *run, struct advice *a, bool needs_memory) {
  const enum search_limit limit = run->result->limit;
  if (run->result->stats.sets.is_used) {
    if (limit == SEARCH_TIME && run->search->parallel.ranks == NULL)
      advise_on_time(run, a);
    else
      add_option(a, limit != SEARCH_TOO_WIDE, needs_memory ? "more --memory" : "more --time");
    add_option(a, !needs_memory, "--engine explicit");
    return;
  }
  if (run->could_reduce && !needs_memory && limit != SEARCH_MAX_DEPTH &&
      limit != SEARCH_REVISITS)
    put_option(a, true, "--reduce auto");
  if (needs_memory && forgets(run))
    advise_on_forgetting(run, a);
  if (needs_memory)
    advise_on_memory(run, a);
  else if (limit == SEARCH_REVISITS)
    advise_on_revisits(run, a);
  else if (limit == SEARCH_TIME)
    advise_on_time(run, a);
  add_option(a, limit == SEARCH_TREE && !needs_memory, "a larger size= in --forget");
  add_option(a, limit == SEARCH_MAX_STATES, "a larger --max-states");
  add_option(a, limit == SEARCH_MAX_DEPTH, "a larger --max-depth");
  add_option(a, limit == SEARCH_MAX_VISITS, "a larger --max-visits");
  add_option(a, limit == SEARCH_CYCLE,
             "--reduce edge-lean or auto in its place, which lose no error");
}

/* Changes to the model come first. The lines go to the most useful of them, then to the
 * options, and then to the other changes. */
void outcome_print_advice(const struct outcome *run, FILE *out) {
  const enum search_limit limit = run->result->limit;
  const bool sized = run->forget != NULL && has_reached_size(run);
  const bool needs_memory = limit == SEARCH_MEMORY || (limit == SEARCH_TREE && !sized);
  const bool has_options = limit != SEARCH_NO_LIMIT && limit != SEARCH_INTERRUPTED &&
                           limit != SEARCH_ANSWERED && limit != SEARCH_STEP_LIMIT &&
                           (run->verdict == OUTCOME_INCONCLUSIVE || run->counted_all);
  struct advice a = {0};
  if (has_options && needs_memory && forgets(run))
    print_what_filled_memory(&run->result->stats, out);
  if (has_options)
    choose_options(run, &a, needs_memory);
  const uint32_t first = profile_advise(run, 0, NULL);
  const uint32_t room = first < ADVICE_LINES ? ADVICE_LINES - first : 1;
  profile_advise(run, ADVICE_LINES - print_options(&a, first == 0, room, NULL), out);
  print_options(&a, first == 0, room, out);
}

void outcome_print_lasso_hint(const struct outcome *run, int indent, FILE *out) {
  enum { LONG_LASSO = 1000 }; /* steps */
  const struct search_error *error = &run->result->error;
  if (error->kind != SEARCH_ACCEPTANCE && error->kind != SEARCH_NONPROGRESS)
    return;
  if (run->implies_labels && claim_is_label(run->shape->product_of))
    fprintf(out,
            "%*shint: this is an error because the name of a label begins with '%s'.\n"
            "%*s      To leave it out, rename the label, or give --property safety.\n",
            indent, "", error->kind == SEARCH_ACCEPTANCE ? "accept" : "progress", indent, "");
  if (error->trail.n_events > LONG_LASSO && outcome_fairness(run) == SEARCH_UNFAIR &&
      run->plan != NULL && !run->plan->is_shortest && strcmp(run->plan->order, "bfs") != 0)
    fprintf(out, "%*shint: --order bfs may find a shorter run\n", indent, "");
}
