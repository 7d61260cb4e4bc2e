/* loading.c - the first stage: from a request to a runnable model. See state.h. */
#include "driver/state.h"

#include "driver/observe/flaws.h"
#include "driver/observe/queries.h"
#include "driver/output/outputs.h"
#include "driver/refine/refinement.h"

#include "base/terminal.h"
#include "upgrade/old_checkpoint.h"

#include <string.h>

/* Reserved for the buffers that MPI allocates after it has started: a fixed amount, and an
 * amount per rank. */
enum { MPI_BYTES = 1 << 20, MPI_RANK_BYTES = 64 << 10 };

/* False if the options are invalid, or a report could not be written. */
static bool accept_request(struct driver *d) {
  const struct options *o = d->plan.o;
  if (o->problem[0] != '\0') {
    d->outcome->reason = o->problem;
    return false;
  }
  if (driver_is_follower(d)) /* it writes nothing */
    return true;
  if (d->plan.config->output.finds_fences)
    return job_refuse(&d->job, "--find-fences works only on the command line, with one model");
  return d->is_accepted = outputs_probe(o, d->outcome);
}

/* The progress line must not overwrite a model that is being typed. */
static void show_progress(struct driver *d) {
  const bool is_typed = strcmp(d->outcome->model, "-") == 0 && terminal_is(stdin);
  const struct progress_client *client = &d->job.reporter.client;
  FILE *out = client->log != NULL ? client->log : client->terminal;
  progress_open(&d->job.reporter.line, is_typed ? NULL : out, client->log != NULL,
                d->job.stop.began, d->job.stop.deadline);
}

/* Opens the memory budget and the arena, whose last handler is the driver's. */
static bool open_memory(struct driver *d) {
  struct loaded *l = &d->loaded;
  const struct ranks *ranks = d->plan.ranks;
  if (!loaded_start(l, d->plan.o))
    return driver_fail_as_loader(d);
  if (ranks != NULL &&
      !budget_claim(l->budget, BUDGET_OTHER, MPI_BYTES + (uint64_t)ranks->n * MPI_RANK_BYTES)) {
    loaded_exhausted(l);
    return driver_fail_as_loader(d);
  }
  arena_guard_fallback(l->arena, &d->out_of_memory);
  return true;
}

/* Why --mpi cannot be used, or NULL. */
static const char *ranks_refusal(const struct driver *d) {
  if (d->plan.ranks != NULL)
    return d->plan.ranks->n > SEARCH_MAX_PARTITIONS ? "--mpi is for at most 65,536 ranks"
                                                    : NULL;
  return d->plan.config->cores.uses_ranks ? d->no_ranks : NULL;
}

/* A checkpoint that is resumed adds its own options. Its files depend on the ranks. */
static bool open_checkpoints(struct driver *d) {
  const char *why = d->plan.config->output.resume != NULL ? ranks_refusal(d) : NULL;
  if (why == NULL)
    why = checkpoint_open(&d->checkpoint, d->plan.o, &d->loaded, &d->plan.search.checkpoint);
  driver_take_options(d);
  return why == NULL || job_refuse(&d->job, why);
}

/* The methods come before the model, since they decide how that is compiled. */
static bool read_methods(struct driver *d) {
  struct plan *p = &d->plan;
  p->invariant = loaded_invariants(&d->loaded, &p->n_invariants);
  const char *why = methods_read(&p->methods, p->config, &d->loaded, &p->search);
  if (why == NULL)
    why = ranks_refusal(d);
  if (why != NULL)
    return job_refuse(&d->job, why);
  d->outcome->strategy = p->methods.strategy_text;
  d->outcome->reduce = p->methods.reduce_text;
  return true;
}

/* Sets how the model is read. */
static void instruct_loader(struct driver *d) {
  struct loaded *l = &d->loaded;
  if (d->checkpoint.resume != NULL)
    checkpoint_instruct_loader(&d->checkpoint, l);
  else if (!methods_take_pairs(&d->plan.methods, d->plan.config))
    l->how.premises = PREMISES_TRANSLATED;
  if (d->pass.repeats_earlier)
    old_checkpoint_keep_names(&l->how, &d->pass.earlier->loaded.how);
  l->how.ignores_assertions = d->plan.mode.omits_assertions;
  l->reserve_slots = IR_MAX_LIVE;
  l->how.is_tolerant |= d->pass.earlier != NULL && d->pass.earlier->loaded.how.is_tolerant;
  l->needs_unreached |= d->plan.mode.needs_unreached;
}

/* Only then are all input files known, which no output may overwrite. */
static bool parse(struct driver *d) {
  struct loaded *l = &d->loaded;
  instruct_loader(d);
  if (!loaded_parse(l, d->plan.invariant, d->plan.n_invariants) || !queries_load(&d->plan) ||
      (l->how.specification != NULL && !refinement_open(l, l->o, d->job.stop.deadline)))
    return driver_fail_as_loader(d);
  const char *why = driver_is_follower(d) ? NULL : outputs_refusal(l, d->checkpoint.write);
  d->has_refused_output = why != NULL;
  return why == NULL || job_refuse(&d->job, why);
}

/* The options of a checkpoint may lack a --underlying-net that the command has. */
static bool compile(struct driver *d, bool names_underlying) {
  struct loaded *l = &d->loaded;
  if (!(names_underlying || flaws_accept_net(l)) ||
      !loaded_compile(l, l->config.model.records_cuts) || !value_sets_open(&d->values, l))
    return driver_fail_as_loader(d);
  d->outcome->shape = l->ts->shape;
  return true;
}

static bool load(struct driver *d) {
  const bool names_underlying = d->plan.config->nets.checks_underlying;
  return open_memory(d) && open_checkpoints(d) && read_methods(d) && parse(d) &&
         compile(d, names_underlying);
}

bool driver_load(struct driver *d) {
  if (!accept_request(d))
    return false;
  if (!driver_is_follower(d))
    show_progress(d);
  return driver_run_muted(d, load);
}
