/* hidden_cuts.c - finds the notes that a reduced proof has missed. See examine.h.
 *
 * Slicing drops the variables that no condition reads, and neither symmetry reduction nor the
 * symbolic engine yields cuts (src/ir/PROOFS.md). The plain first search does, but it is
 * breadth-first, and a value tends to wrap late. So a short depth-first one follows the proof.
 * It gets about a hundredth of the job's time, and more only while a counter keeps running.
 */
#include "driver/examine/examine.h"

#include "base/bits.h"
#include "search/frontier/frontier.h"

enum {
  MIN_COST = 300000,       /* of search_cost(); in this search, that takes a millisecond */
  COST_PART = 300,         /* or this part of the job's cost per thread */
  COUNTER_COST = 30000000, /* the most for which a counter is followed */
  STATES_FACTOR = 4,       /* times the states of a first search */
  COST_WORK = 1024,        /* the work between two looks at the cost */
  SAMPLE_GAP = 16,         /* states between two looks at the values */
  COUNTER_RECORDS = 8,     /* a slot whose range has widened so often is taken for a counter */
  COUNTER_BITS = 16        /* a wider one is too far from its end */
};

struct slot_range {
  int32_t low, high;
  uint32_t records;
};

struct follower {
  const struct ts_shape *shape;
  struct slot_range *range; /* by slot */
  uint64_t states, allowed_cost;
  bool is_running; /* a counter has widened its range since the last look at the cost */
};

static bool may_hide_cuts(const struct job_task *task) {
  const struct attempt *a = task->attempt;
  return task->is_done && a->result.error.kind == SEARCH_NO_ERROR &&
         (a->result.stats.sets.is_used || (attempt_assumptions(a) & REDUCE_SYMMETRY) ||
          (a->variant->loaded->model->applied & (REDUCE_SLICE | REDUCE_CALLS | REDUCE_STAY)));
}

static bool is_worthwhile(const struct job_sets *sets) {
  const struct plan *plan = sets->plan;
  const struct ts_shape *shape = plan->loaded->ts->shape;
  bool has_cuts = false, hides = false;
  if (!plan->is_automatic || plan->loaded->model == NULL || loaded_runs_c(plan->loaded) ||
      sets->tasks->violation != NULL || stop_is_due(sets->stop))
    return false;
  for (uint32_t i = 0; i < shape->n_truncations; i++)
    has_cuts |= !shape->truncation[i].is_quiet;
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    hides |= may_hide_cuts(&sets->tasks->at[i]);
  return has_cuts && hides;
}

static bool follow_counters(void *follower, const struct search_visited *at) {
  struct follower *f = follower;
  if (f->states++ % SAMPLE_GAP != 0)
    return true;
  for (uint32_t i = 0; i < f->shape->n_slots; i++) {
    const struct ts_slot *slot = &f->shape->slot[i];
    struct slot_range *r = &f->range[i];
    if (slot->bits == 0 || slot->bits > COUNTER_BITS || slot->offset + slot->bytes > at->length)
      continue;
    const int32_t value = (int32_t)ts_value(slot, at->state);
    if (r->records == 0)
      *r = (struct slot_range){value, value, 1};
    if (value < r->low || value > r->high) {
      *r = (struct slot_range){MIN_OF(value, r->low), MAX_OF(value, r->high), r->records + 1};
      f->is_running |=
          r->records > COUNTER_RECORDS && !f->shape->variable[slot->variable].is_location;
    }
  }
  return true;
}

static bool is_affordable(void *follower, const struct search_stats *stats, uint64_t work,
                          uint64_t *due) {
  struct follower *f = follower;
  if (work < *due)
    return true;
  *due = work + COST_WORK;
  const uint64_t cost = search_cost(f->shape, stats, work);
  if (f->is_running)
    f->allowed_cost = MAX_OF(f->allowed_cost, MIN_OF(2 * cost, COUNTER_COST));
  f->is_running = false;
  return cost < f->allowed_cost;
}

static void search(const struct job_sets *sets, struct variant *plain) {
  const uint64_t threads = MAX_OF(sets->plan->threads.n, 1);
  const uint64_t cost = MAX_OF(sets->costs->cost / COST_PART / threads, MIN_COST);
  const uint64_t first = MIN_OF(sets->plan->config->plan.first_states, INT32_MAX);
  struct attempt *a =
      job_begin_aside(sets->job, plain, "notes",
                      (struct search_options){.order = {.kind = frontier_by_name("dfs"),
                                                        .siblings = SEARCH_SHUFFLED},
                                              .store = {.kind = store_kinds[0]},
                                              .limit.states = STATES_FACTOR * first + 1,
                                              .ignores_assertions = true,
                                              .as_found = true});
  if (a == NULL)
    return;
  struct arena *arena = sets->plan->loaded->arena;
  const struct ts_shape *shape = a->system.ts->shape;
  struct follower *f = ARENA_NEW(arena, struct follower);
  *f = (struct follower){.shape = shape,
                         .range = ARENA_ARRAY(arena, shape->n_slots, struct slot_range),
                         .allowed_cost = cost};
  a->search.visit = follow_counters;
  a->search.visitor = f;
  a->search.pause = (struct search_pause_options){
      .call = is_affordable, .context = f, .ticks = attempt_ticks(MAX_OF(cost, COUNTER_COST))};
  attempt_search(a);
}

void hidden_cuts_search(const struct job_sets *sets) {
  struct job_tasks *tasks = sets->tasks;
  if (!is_worthwhile(sets))
    return;
  const struct variant_key key = {
      .layout_size = MAX_OF(sets->saved.layout_size, tasks->settings->layout_size)};
  struct variant *const plain = variants_take(tasks->variants, key);
  if (plain == NULL)
    return;
  jmp_buf out_of_memory;
  jmp_buf *const outer = arena_guard(sets->plan->loaded->arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0)
    search(sets, plain);
  tasks_unwind(tasks, NULL); /* which lists the cuts of the attempt */
  variants_release(tasks->variants, plain);
  arena_guard(sets->plan->loaded->arena, outer);
}
