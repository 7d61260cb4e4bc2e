/* mutate.c - `cairn mutate`: verifies a model, and then tests its properties on small changes.
 */
#include "cli/command.h"
#include "cli/common/option_file.h"
#include "cli/mutate/campaign.h"
#include "driver/output/target.h"
#include "options/errors.h"

#include "base/clean.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "report/format/style.h"

#include <errno.h>
#include <string.h>

/* Any text may be a model, so only --force replaces a file. */
static const struct outfile_kind mutant_file = {.description = "a mutant"};

/* False, after a message, if the option names a file that some check has read. */
static bool spares_inputs(struct campaign *c, enum option option) {
  const struct target target = {option, c->o->value[option].text, NULL,
                                c->o->value[OPTION_FORCE].given};
  char why[TARGET_MESSAGE_SIZE];
  for (const struct parsed_model *p = c->parsed; p != NULL && target.path != NULL;
       p = p->earlier)
    if (target_refused_by_model(&target, &p->loaded, why))
      return loaded_fail(&c->loaded, EXIT_INVALID, "%s", why);
  return true;
}

/* Like write_option_file(), but true without the option. */
static bool write_file(struct campaign *c, enum option option, const struct outfile_kind *kind,
                       void (*write)(void *campaign, FILE *)) {
  if (!c->o->value[option].given)
    return true;
  const struct target target = {option, c->o->value[option].text, kind,
                                c->o->value[OPTION_FORCE].given && c->is_read};
  return spares_inputs(c, option) && write_target(&c->loaded, &target, write, c);
}

static void write_mutant(void *campaign, FILE *out) {
  const struct campaign *c = campaign;
  const struct mutation *m = c->mutant->change;
  struct diag *diag = diag_open(c->loaded.arena);
  if (m->span.source != c->mutant->parsed->loaded.source)
    diag_add(diag, DIAG_REMARK, m->subject, "the mutant replaces this included file");
  loaded_print_diag(&c->loaded, diag);
  fputs(mutant_edit(c->loaded.arena, (struct span){m->span.source, 0, m->span.source->length},
                    m->span, m->text),
        out);
}

/* A baseline must not excuse a mutant that has had no check. */
static int write_baseline(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const char *path = c->o->value[OPTION_WRITE_BASELINE].text;
  const uint32_t n = campaign_count(c, MUTANT_UNNOTICED) + campaign_count(c, MUTANT_UNDECIDED);
  bool is_cut_short = clock_stop_requested();
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++)
    is_cut_short |= m->result == MUTANT_UNDECIDED && m->reason == NULL;
  fflush(stdout);
  if (is_cut_short)
    loaded_fail(
        l, EXIT_INCONCLUSIVE,
        "--write-baseline %s was not written, since the run was cut short: give it more time",
        path);
  else if (write_file(c, OPTION_WRITE_BASELINE, &baseline_kind, baseline_write))
    fprintf(c->o->messages, "note: %s now has %u finding%s\n", clean_name(path).at, n,
            number_plural(n));
  return l->status;
}

/* The mutants are listed twice, since wrong options should not wait for a search. */
static bool check_mutants(struct campaign *c) {
  if (!spares_inputs(c, OPTION_TRAIL) ||
      !write_file(c, OPTION_WRITE_BASELINE, &baseline_kind, NULL) || !suite_verify(c) ||
      !mutants_list(c))
    return false;
  baseline_mark(c);
  if (!campaign_run(c))
    return loaded_fail(&c->loaded, EXIT_INCONCLUSIVE, "no process could be started: %s",
                       strerror(errno));
  baseline_match(c);
  return true;
}

static int mutate(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const struct option_value *v = c->o->value;
  bool ok = strcmp(l->path, "-") != 0 ||
            loaded_fail(l, EXIT_INVALID, "standard input cannot be mutated: name a file");
  c->is_read = ok && baseline_read(c) && suite_read(c);
  ok = c->is_read && mutants_list(c);
  if (ok && v[OPTION_OUTPUT].given)
    return write_file(c, OPTION_OUTPUT, &mutant_file, write_mutant) ? 0 : l->status;
  if (!write_file(c, OPTION_JSON, &outfile_json, NULL))
    return l->status;
  ok = ok && check_mutants(c);
  c->n = ok ? c->n : 0;
  if (v[OPTION_DIAGNOSTICS].number != OPTIONS_DIAGNOSTICS_TEXT)
    campaign_print_diagnostics(c);
  if (ok && !options_to_stdout(c->o, OPTION_JSON))
    campaign_print(c);
  ok &= write_file(c, OPTION_JSON, &outfile_json, campaign_write_json);
  if (!ok)
    return l->status != 0 ? l->status : EXIT_INVALID;
  if (v[OPTION_WRITE_BASELINE].given)
    return write_baseline(c);
  if (campaign_count(c, MUTANT_UNNOTICED) > 0 || c->unchecked.n > 0)
    return EXIT_VIOLATED;
  fflush(stdout);
  const bool is_noticed = v[OPTION_MUTANT].given && campaign_count(c, MUTANT_NOTICED) > 0;
  return campaign_count(c, MUTANT_UNDECIDED) == 0 && (is_noticed || suite_is_complete(c))
             ? EXIT_OK
             : EXIT_INCONCLUSIVE;
}

static int mutate_guarded(struct campaign *c) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return fail_with(EXIT_INCONCLUSIVE, "the memory budget was reached");
  c->on_exhausted = &on_exhausted;
  arena_guard_fallback(c->loaded.arena, &on_exhausted);
  const int status = mutate(c);
  c->on_exhausted = NULL;
  return status;
}

/* The model is read as `cairn check` reads it. */
int command_mutate(const struct options *o) {
  struct options reading = *o;
  reading.command = COMMAND_CHECK;
  struct campaign c = {.o = o, .verdict = OUTCOME_REJECTED, .began = clock_now()};
  clock_watch_signals();
  const int status = loaded_start(&c.loaded, &reading) ? mutate_guarded(&c) : c.loaded.status;
  suite_close(&c);
  loaded_close(&c.loaded);
  return status;
}
