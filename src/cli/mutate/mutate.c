/* mutate.c - `cairn mutate`: verifies a model, and then tests its properties on small changes.
 */
#include "cli/command.h"
#include "cli/common/option_file.h"
#include "cli/mutate/campaign.h"
#include "options/errors.h"

#include "base/clock.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* Any text may be a model, so only --force replaces a file. */
static const struct outfile_kind mutant_file = {"a mutant", {NULL}};

/* The list of options ends with OPTIONS. */
static void drop_options(struct arena *arena, struct options *o, const enum option *list) {
  const struct option_given *given = o->given, *end = given + o->n_given;
  for (; *list != OPTIONS; list++)
    o->value[*list] = (struct option_value){0};
  o->given = ARENA_ARRAY(arena, o->n_given + 1, struct option_given);
  for (o->n_given = 0; given < end; given++)
    if (o->value[given->option].given)
      o->given[o->n_given++] = *given;
}

/* A method that the user has named may not allow threads within one search. */
static void derive_options(struct campaign *c) {
  static const enum option properties[] = {OPTION_CLAIM,     OPTION_CLAIM_FILE, OPTION_LTL,
                                           OPTION_REACHABLE, OPTION_FAIRNESS,   OPTION_UNFAIR,
                                           OPTION_CYCLES,    OPTION_PROPERTY,   OPTIONS};
  const enum option own[] = {OPTION_MUTANT, OPTION_VERBOSE, OPTION_JSON,
                             loaded_is_manual(c->o) ? OPTION_THREADS : OPTIONS, OPTIONS};
  double *seconds = &c->checking.value[OPTION_TIME].seconds;
  *seconds = *seconds > 0 ? search_seconds_until(c->began + *seconds) : 0;
  drop_options(c->loaded.arena, &c->checking, own);
  campaign_give_files(c, c->loaded.arena, &c->checking, (struct span){0}, NULL);
  c->detecting = c->checking;
  drop_options(c->loaded.arena, &c->detecting, properties);
  c->detecting.value[OPTION_PROPERTY] =
      (struct option_value){true, "safety", .number = OPTIONS_SAFETY};
  c->detecting.value[OPTION_NO_DEADLOCK].given = true;
}

static bool check_options(struct loaded *l) {
  if (strcmp(l->path, "-") == 0)
    return loaded_fail(l, 2, "standard input cannot be mutated: name a file");
  if (l->o->value[OPTION_OUTPUT].given && !l->o->value[OPTION_MUTANT].given)
    return loaded_fail(l, 2, "--output writes one mutant: name it with --mutant N");
  return true;
}

/* Warnings are left to the check of the model. */
static bool parse(struct loaded *l, const char *const *invariant, uint32_t n) {
  const struct options *own = l->o;
  struct options muted = *own;
  char *messages = NULL;
  size_t size = 0;
  muted.messages = open_memstream(&messages, &size);
  if (muted.messages == NULL)
    return loaded_exhausted(l);
  l->o = &muted;
  const bool ok = loaded_parse(l, invariant, n);
  l->o = own;
  fclose(muted.messages);
  fwrite(messages, 1, ok ? 0 : size, own->messages);
  free(messages);
  return ok;
}

static bool list_mutants(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const uint64_t only = c->o->value[OPTION_MUTANT].number;
  uint32_t n = 0;
  const char *const *invariant = loaded_invariants(l, l->o, &n);
  l->how.mutations = &c->mutations;
  if (!parse(l, invariant, n))
    return false;
  if (l->model == NULL)
    return loaded_fail(l, 2, "%s: only models in Promela and DVE can be mutated", l->path);
  mutation_select(&c->mutations, l->model);
  if (only > c->mutations.n)
    return loaded_fail(l, 2, "--mutant %llu: with these options, the model has %u",
                       (unsigned long long)only, c->mutations.n);
  c->mutant = ARENA_ARRAY(l->arena, c->mutations.n + 1, struct mutant);
  for (uint32_t i = 0; i < c->mutations.n; i++)
    if (only == 0 || only == i + 1)
      c->mutant[c->n++] =
          (struct mutant){&c->mutations.at[i], i + 1, MUTANT_UNDECIDED, .lacks_time = true};
  return campaign_read_comments(c);
}

static void write_mutant(void *campaign, FILE *out) {
  const struct campaign *c = campaign;
  const struct mutation *m = c->mutant->change;
  struct diag *diag = diag_open(c->loaded.arena);
  if (m->span.source != c->loaded.source)
    diag_add(diag, DIAG_REMARK, m->subject, "the mutant replaces this included file");
  loaded_print_diag(&c->loaded, diag);
  fputs(mutant_edit(c->loaded.arena, (struct span){m->span.source, 0, m->span.source->length},
                    m->span, m->text),
        out);
}

static bool fail_to_start(struct campaign *c) {
  return loaded_fail(&c->loaded, 3, "no process could be started: %s", strerror(errno));
}

static bool verify_model(struct campaign *c) {
  struct child *model = &c->model;
  const bool prints = !options_to_stdout(c->o, OPTION_JSON);
  *model = (struct child){.o = &c->checking,
                          .title = c->loaded.path,
                          .label = c->loaded.path,
                          .hooks = &model_hooks,
                          .head.verdict = OUTCOME_INCONCLUSIVE};
  if (!child_start(model, NULL))
    return fail_to_start(c);
  child_finish(model, c->loaded.arena);
  child_show_messages(model);
  if (prints && model->head.verdict != OUTCOME_VERIFIED) {
    fputs(model->text[CHILD_REPORT], stdout);
  } else if (prints && !c->o->value[OPTION_QUIET].given) {
    outcome_print_word(OUTCOME_VERIFIED, stdout, loaded_color(c->o, stdout));
    printf("%s\n%s%s\n", model->text[CHILD_SENTENCE], model->text[CHILD_WITNESSES],
           model->text[CHILD_REMARKS]);
  }
  fflush(stdout);
  if (model->head.status == 0 || model->head.status == 2)
    return model->head.status == 0;
  return loaded_fail(&c->loaded, model->head.status == 3 ? 3 : 2,
                     "%s must pass cairn check before it can be mutated", c->loaded.path);
}

static int mutate(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const struct option_value *v = c->o->value;
  bool ok = check_options(l) && list_mutants(c);
  if (ok && v[OPTION_OUTPUT].given)
    return write_option_file(l, OPTION_OUTPUT, &mutant_file, write_mutant, c) ? 0 : l->status;
  if (v[OPTION_JSON].given && !write_option_file(l, OPTION_JSON, &outfile_json, NULL, NULL))
    return l->status;
  if (ok)
    derive_options(c);
  ok = ok && verify_model(c) && (campaign_run(c) || fail_to_start(c));
  c->n = ok ? c->n : 0;
  if (ok && l->language->index != NULL)
    l->language->index(arena_open_nested(l->arena), l->source, &l->how, &c->symbols);
  if (v[OPTION_DIAGNOSTICS].number != OPTIONS_DIAGNOSTICS_TEXT)
    campaign_print_diagnostics(c);
  if (ok && !options_to_stdout(c->o, OPTION_JSON))
    campaign_print(c);
  if (v[OPTION_JSON].given)
    ok &= write_option_file(l, OPTION_JSON, &outfile_json, campaign_write_json, c);
  if (!ok)
    return l->status != 0 ? l->status : 2;
  return campaign_count(c, MUTANT_UNNOTICED) > 0   ? 1
         : campaign_count(c, MUTANT_UNDECIDED) > 0 ? 3
                                                   : 0;
}

static int mutate_guarded(struct campaign *c) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return fail_with(3, "the memory budget was reached");
  arena_guard_fallback(c->loaded.arena, &on_exhausted);
  return mutate(c);
}

/* The model is read as `cairn check` reads it. */
int command_mutate(const struct options *o) {
  struct options reading = *o;
  reading.command = COMMAND_CHECK;
  struct campaign c = {o, reading, .model.head.verdict = OUTCOME_REJECTED,
                       .began = clock_now()};
  clock_watch_signals();
  const int status = loaded_start(&c.loaded, &reading) ? mutate_guarded(&c) : c.loaded.status;
  loaded_close(&c.loaded);
  return status;
}
