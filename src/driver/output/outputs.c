/* outputs.c - the JSON, JUnit and trail files of a verification. See outputs.h. */
#include "driver/output/outputs.h"

#include "driver/output/target.h"

#include "base/bits.h"
#include "base/clean.h"
#include "base/source.h"
#include "base/staged.h"
#include "report/format/outfile.h"
#include "report/result/junit.h"
#include "upgrade/old_trail.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

/* The files that describe the outcome. */
static const struct report {
  enum option option;
  const struct outfile_kind *kind;
  void (*write)(const struct outcome *, FILE *);
  const char *unwritable;
} reports[] = {
    {OPTION_JSON, &outfile_json, outcome_write_json, "the JSON file cannot be written"},
    {OPTION_JUNIT, &outfile_junit, junit_write, "the JUnit file cannot be written"}};

/* Detects an unwritable file now, not after hours of searching. */
static bool probe(const struct report *report, const struct options *o,
                  struct outcome *outcome) {
  const char *path = o->value[report->option].text;
  struct outfile probe;
  if (path == NULL || strcmp(path, "-") == 0)
    return true;
  const struct target target = {report->option, path, report->kind,
                                o->value[OPTION_FORCE].given};
  char why[TARGET_MESSAGE_SIZE];
  if (target_refused(&target, NULL, why)) {
    fprintf(o->messages, "error: %s\n", clean_name(why).at);
    return false;
  }
  if (!outfile_open(&probe, path)) {
    outcome->reason = report->unwritable;
    fprintf(o->messages, "error: --%s %s: %s\n", options_entry(report->option)->name,
            clean_name(path).at, strerror(errno));
    return false;
  }
  outfile_abandon(&probe);
  return true;
}

bool outputs_probe(const struct options *o, struct outcome *outcome) {
  return probe(&reports[0], o, outcome) && probe(&reports[1], o, outcome);
}

/* All input files are known by now. Neither they nor other files of the user's may be
 * overwritten. The default trail file is checked only when there is a counterexample, and then
 * causes a warning. */
const char *outputs_refusal(const struct loaded *l, const char *checkpoint) {
  const struct target target[] = {
      {OPTION_JSON, l->config.output.json, &outfile_json, l->config.output.forces},
      {OPTION_JUNIT, l->config.output.junit, &outfile_junit, l->config.output.forces},
      {OPTION_TRAIL, l->config.output.trail, &outfile_trail, l->config.output.forces},
      {OPTION_CHECKPOINT, checkpoint, &outfile_checkpoint, l->config.output.forces}};
  char why[TARGET_MESSAGE_SIZE];
  const bool refused = target_any_refused(target, COUNT_OF(target), l, why);
  return refused ? arena_text(l->arena, why, strlen(why)) : NULL;
}

/* True if the trail may be written; otherwise warns. Trails after the first have a suffix in
 * their name, so they are not the file that --trail named. */
static bool may_write_trail(const struct loaded *l, const struct rerun *rerun) {
  const struct options *o = l->o;
  const bool is_given = l->config.output.trail != NULL && *rerun->suffix == '\0';
  const struct target target = {is_given ? OPTION_TRAIL : OPTIONS, rerun->trail_path,
                                &outfile_trail, l->config.output.forces};
  char why[TARGET_MESSAGE_SIZE];
  bool refused = target_refused(&target, l->arena, why);
  for (uint32_t i = 0; i < COUNT_OF(reports) && !refused; i++) {
    const char *path = o->value[reports[i].option].text;
    refused = path != NULL && source_same_file(path, rerun->trail_path);
    if (refused)
      snprintf(why, sizeof why, "%.400s is for the %s: name another file with --trail",
               rerun->trail_path, i == 0 ? "JSON" : "JUnit report");
  }
  if (refused)
    fprintf(o->messages, "warning: the counterexample is not written: %s\n",
            clean_name(why).at);
  return !refused;
}

/* True if the file can be read back, unlike /dev/null or a pipe. */
static bool is_regular_file(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISREG(info.st_mode);
}

bool outputs_may_replace_trail(const struct plan *plan) {
  const char *path = plan->config->output.trail;
  struct stat info;
  return path == NULL ||
         (strcmp(path, "-") != 0 &&
          (stat(path, &info) != 0 || (S_ISREG(info.st_mode) && staged_descriptor(path) < 0)));
}

/* Records the label checks that a replay must know of: checked labels stop statement merging,
 * with --spin a claim counts as a process, and weak memory has more steps for liveness. */
static void record_labels(const struct loaded *l, struct trailfile *trail) {
  const char *claim = trail->claim == NULL ? "" : trail->claim;
  const bool matters = trail->merges || l->weak.model != TS_SC;
  trail->acceptance = l->how.acceptance && matters && strcmp(claim, "acceptance") != 0;
  trail->progress =
      l->how.progress && (matters || l->how.as_spin) && strcmp(claim, "progress") != 0;
}

struct trailfile outputs_trail(const struct plan *plan, const struct loaded *l,
                               const struct rerun *rerun, const struct outcome *outcome) {
  struct trailfile trail = {
      .model = outcome->shape->name,
      .shape = outcome->shape,
      .model_hash = loaded_hash(l) + old_trail_hash_offset(l->model),
      .claim = outcome->shape->product_of == NULL ? NULL : outcome->shape->product_of->name,
      .is_generalised =
          outcome->shape->product_of != NULL && outcome->shape->product_of->is_generalised,
      .n_options = rerun->n_trail_options,
      .option = rerun->trail_option,
      .n_invariants = plan->n_invariants,
      .invariant = plan->invariant,
      .places = outcome->shape->process_slots,
      .merges = (l->reductions & REDUCE_MERGE) != 0,
      .merging = l->merging,
      .merges_selects = l->model != NULL && l->model->merges_selects,
      .paths = outcome->paths};
  if (l->observed)
    trail.claim = CLAIM_REFINEMENT_NAME;
  trail.has_pairs =
      outcome->shape->product_of != NULL && outcome->shape->product_of->n_pairs > 0;
  record_labels(l, &trail);
  return trail;
}

bool outputs_save_trail(const char *path, const struct trailfile *trail, const struct ts *ts,
                        struct budget *budget) {
  struct trailfile named = *trail;
  struct outfile out;
  if (!outfile_open(&out, path))
    return false;
  struct arena *arena = ts == NULL ? NULL : arena_open(budget, BUDGET_OTHER);
  if (arena != NULL)
    named.statements = statements_list(ts, &trail->error.trail, arena);
  trailfile_write(out.file, &named);
  if (arena != NULL)
    arena_close(arena);
  return outfile_commit(&out);
}

const char *outputs_offer_trail(const struct loaded *l, const struct trailfile *trail,
                                const struct ts *ts, struct rerun *rerun) {
  const bool has_name = rerun_choose(rerun, trail);
  if (has_name && !may_write_trail(l, rerun))
    return NULL;
  const bool fine = has_name && rerun_keep_other(rerun, trail) &&
                    outputs_save_trail(rerun->trail_path, trail, ts, l->budget);
  if (!fine)
    fprintf(l->o->messages, "warning: the counterexample cannot be written to %s: %s\n",
            clean_name(rerun->trail_path).at, strerror(errno));
  return fine && is_regular_file(rerun->trail_path) ? rerun->trail_path : NULL;
}

/* A trail that cannot be written leaves the verdict as it is. */
void outputs_write_trail(const struct plan *plan, const struct loaded *l, const struct ts *ts,
                         struct rerun *rerun, struct outcome *outcome) {
  if (plan->mode.withheld_trail != NULL) {
    *plan->mode.withheld_trail = true;
    return;
  }
  struct trailfile trail = outputs_trail(plan, l, rerun, outcome);
  trail.fairness = outcome_fairness(outcome);
  trail.error = outcome->result->error;
  const char *path = outputs_offer_trail(plan->loaded, &trail, ts, rerun);
  if (path != NULL)
    outcome->trail_file = path;
}

/* Writes the report if it was requested. False after a message. */
static bool write_report(const struct report *report, const struct loaded *l,
                         const struct outcome *outcome, bool has_refused) {
  const struct options *o = l->o;
  const char *path = o->value[report->option].text, *name = options_entry(report->option)->name;
  struct outfile out;
  if (path == NULL)
    return true;
  /* A rejected model may have included files that were never read, so --force is ignored. */
  const struct target target = {report->option, path, report->kind,
                                l->config.output.forces &&
                                    outcome->verdict != OUTCOME_REJECTED};
  char why[TARGET_MESSAGE_SIZE];
  if (target_refused(&target, l->arena, why)) {
    if (!has_refused)
      fprintf(o->messages, "error: %s\n", clean_name(why).at);
    return false;
  }
  bool fine = outfile_open(&out, path);
  if (fine) {
    report->write(outcome, out.file);
    /* main() flushes and checks standard output. */
    fine = out.file == stdout || outfile_commit(&out);
  }
  if (!fine)
    fprintf(o->messages, "error: --%s %s: %s\n", name, clean_name(path).at, strerror(errno));
  return fine;
}

bool outputs_write_reports(const struct loaded *l, const struct outcome *outcome,
                           bool has_refused) {
  const bool fine = write_report(&reports[0], l, outcome, has_refused);
  return write_report(&reports[1], l, outcome, has_refused) && fine;
}

/* --force is ignored, since the files that the model includes are not known here. */
void outputs_write_lost(const struct options *o, const char *reason) {
  const struct outcome lost = {.version = CAIRN_VERSION,
                               .model = o->operand[0],
                               .verdict = OUTCOME_INCONCLUSIVE,
                               .reason = reason};
  for (const struct report *r = reports; r < reports + COUNT_OF(reports); r++) {
    const struct target target = {r->option, o->value[r->option].text, r->kind, false};
    char why[TARGET_MESSAGE_SIZE];
    struct outfile out;
    if (target.path == NULL || target_refused(&target, NULL, why) ||
        !outfile_open(&out, target.path))
      continue;
    r->write(&lost, out.file);
    if (out.file != stdout)
      outfile_commit(&out);
  }
}
