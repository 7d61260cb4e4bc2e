/* threads.c - how many threads search, and which tasks get them. See threads.h.
 *
 * --threads N is mandatory, so plan.c checks it against the rules like any other method.
 * Automatic threads are optional: a task that would break a rule with them, or lose chain
 * reduction, stays sequential.
 */
#include "driver/plan/threads.h"

#include "driver/config/scale.h"

#include "base/bits.h"
#include "base/machine.h"
#include "base/switches.h"
#include "base/thread.h"
#include "ts/memory.h"

#include <assert.h>

/* The memory budget needed for each automatic worker. */
static const uint64_t WORKER_BYTES = UINT64_C(64) << 20;

/* CAIRN_CPUS makes automatic threads independent of the machine. */
static uint64_t count_cpus(uint32_t of_machine) {
  return switches()->cpus > 0 ? switches()->cpus : of_machine;
}

static uint32_t fit_workers(uint64_t cpus, uint64_t memory) {
  assert(options_entry(OPTION_THREADS)->high == THREADS_MAX);
  const uint64_t n = MIN_OF(memory / scale_threshold(WORKER_BYTES), cpus);
  return (uint32_t)MAX_OF(1, MIN_OF(n, THREADS_MAX));
}

uint32_t threads_automatic(uint64_t memory) {
  return fit_workers(count_cpus(machine_cpus("")), memory);
}

/* True if each rank can have its own copy of what keeps threads from sharing the model. Whether
 * embedded C keeps to the state shows only during the search (search_result.is_tied). */
static bool suits_ranks(const struct loaded *l) {
  const struct ts *ts = l->ts;
  return l->model != NULL && ts->stateful == NULL && ts_trail_requests(ts) == NULL &&
         ts_external(ts) == NULL;
}

/* The scheduler has a core for each rank on its host, and one more if the job may use it. */
static struct plan_threads threads_of_ranks(const struct plan *p) {
  const struct config *config = p->config;
  struct plan_threads t = {.n = 1, .is_swarm = config->methods.runs > 1};
  if (!p->is_automatic || config->cores.threads == 1)
    return t;
  t.is_automatic = t.are_wanted = true;
  t.n = MIN_OF(ranks_on_host(p->ranks, 0) + 1,
               fit_workers(count_cpus(machine_job_cpus()), budget_limit(p->loaded->budget)));
  return t;
}

bool threads_have_all_memory(const struct plan *p) {
  return p->ranks == NULL ||
         (p->cluster->has_host && ranks_on_host(p->ranks, 0) == p->ranks->n);
}

/* True if a swarm breaks no further rule. */
static bool allows_swarm(const struct plan *p) {
  struct rules_case judged = p->methods.combination;
  judged.asked &= ~(unsigned)RULES_SWARM;
  const rules_set before = rules_all_broken(&judged);
  judged.asked |= RULES_SWARM;
  return (rules_all_broken(&judged) & ~before) == 0;
}

/* --threads 0 means automatic. Without the option, threads are wanted only if Cairn chooses all
 * methods itself. */
void threads_choose(struct plan *p) {
  const struct config_cores *asked = &p->config->cores;
  struct plan_threads *t = &p->threads;
  if (p->loaded->ts->is_serial && !(p->ranks != NULL && suits_ranks(p->loaded)))
    p->methods.combination.asked |= RULES_SERIAL;
  if (p->ranks != NULL) {
    *t = threads_of_ranks(p);
    return;
  }
  t->is_automatic = asked->threads == 0;
  t->are_wanted = asked->names_threads ? asked->threads != 1 : p->is_automatic;
  t->n = t->is_automatic ? 1 : asked->threads;
  if (t->is_automatic && (t->are_wanted || p->config->output.resume != NULL))
    t->n = threads_automatic(budget_limit(p->loaded->budget));
  if (t->is_automatic && t->are_wanted && p->mode.max_cores > 0) {
    t->n = MIN_OF(t->n, p->mode.max_cores);
    atomic_store(p->mode.is_short_of_cores, t->n < count_cpus(machine_cpus("")));
  }
  t->is_swarm =
      p->config->methods.runs > 1 && asked->names_threads && t->are_wanted && allows_swarm(p);
}

/* True if a parallel search breaks a rule that a sequential one does not. Rules about options
 * without effect count only with `counts_idle`. */
static bool breaks_more(const struct plan *p, const struct plan_task *task, bool counts_idle) {
  struct search_options search = plan_methods(p, task, 0);
  const struct rules_case judged = plan_case(p, task, &search);
  const rules_set before = rules_all_broken(&judged);
  search = plan_methods(p, task, 2);
  const rules_set more = rules_all_broken(&judged) & ~before;
  for (uint32_t i = 0; rules[i].name != NULL; i++)
    if ((more >> i & 1) && (counts_idle || !rules[i].is_idle))
      return true;
  return false;
}

bool threads_are_allowed(const struct plan *p, const struct plan_task *task) {
  return !breaks_more(p, task, false);
}

uint32_t threads_partitions(const struct plan *p, const struct plan_task *task) {
  const struct config *config = p->config;
  const struct plan_threads *t = &p->threads;
  if (p->ranks == NULL && (!t->are_wanted || t->n < 2 || config->methods.runs > 1))
    return 0;
  const bool is_fair = plan_needs_fairness(p, task);
  if ((is_fair || plan_has_pairs(p, task)) &&
      (config->cores.names_threads || p->ranks != NULL) && !config->output.is_quiet)
    fprintf(p->o->messages, "note: %s is checked on one thread because of %s\n",
            plan_claim(p, task)->description,
            is_fair                                 ? "--fairness"
            : plan_claim(p, task)->assumes_fairness ? "the model's fairness"
                                                    : "its fairness premises");
  if (plan_required_partitions(p, task) > 0 || p->ranks != NULL)
    return plan_required_partitions(p, task);
  if (breaks_more(p, task, true) || plan_methods(p, task, 0).forget.chain)
    return 0;
  const bool has_engine = plan_methods(p, task, 2).engine != NULL;
  return t->is_automatic && has_engine && t->n < THREADS_FOR_CYCLES ? 0 : t->n;
}

/* Bounds the stack needed for the states inside an atomic sequence
 * (native/emit/common/frames.c): at most 4,098 rows, limited to 1 MiB plus 66 rows, and a
 * descriptor for each. */
static uint64_t sequence_bytes(uint64_t stride) {
  const uint64_t short_rows = 4098 * stride, long_rows = (1 << 20) + 66 * stride;
  return MIN_OF(short_rows, long_rows) + (192 << 10);
}

enum { JOIN_BYTES = (2 << 20) + 64 }; /* bounds the table of native/emit/join.inc */
enum { INTERPRETER_BYTES = 1 << 20 }; /* for the deepest expression */

/* The built-in compiler, libtcc, gives each temporary its own stack slot, which is far smaller
 * than the expression nodes that it stems from. There is no known bound for the user's C code
 * or for computing predecessors. */
size_t threads_stack_bytes(const struct loaded *l) {
  uint64_t bytes = THREAD_STACK_SMALL;
  if (loaded_net(l) != NULL)
    return THREAD_STACK_SMALL;
  if (l->model == NULL || l->how.backward)
    return THREAD_STACK_MAIN;
  struct native_stats native;
  native_stats(l->native, &native);
  if (native.is_interpreted && l->model->status_use.source != NULL) /* enabled() recurses */
    return THREAD_STACK_MAIN;
  bytes += native.is_interpreted ? INTERPRETER_BYTES : 0;
  bytes += budget_used(l->budget, BUDGET_MODEL) / 8;
  if (l->model->has_instances)
    bytes += sequence_bytes(ts_stride(l->ts->shape));
  if (l->model->has_instances && ((l->model->applied | l->checked) & REDUCE_JOIN))
    bytes += JOIN_BYTES;
  /* A smaller stack is rounded up to a multiple of 64 KiB. */
  return bytes < THREAD_STACK_MAIN ? (bytes | 0xFFFF) + 1 : THREAD_STACK_MAIN;
}
