/* target.c - protects a user's files from being overwritten. See target.h. */
#include "driver/output/target.h"

#include "driver/load/headers.h"
#include "driver/load/loader.h"

#include "base/bits.h"
#include "base/capture.h"
#include "base/source.h"

#include <dirent.h>
#include <string.h>

/* ---- one file under two names ---- */

/* True, with a message in `why`, if two targets, or a target and the resumed file, are the same
 * file. A checkpoint may replace the resumed one, and its "-" is not standard output. */
static bool clashes(const struct target *target, uint32_t n, const char *resume, char *why) {
  for (uint32_t i = 0; i < n; i++) {
    const char *path = target[i].path, *name = options_entry(target[i].option)->name;
    if (path == NULL)
      continue;
    const bool is_stdout = strcmp(path, "-") == 0;
    if (resume != NULL && !is_stdout && target[i].option != OPTION_CHECKPOINT &&
        source_same_file(path, resume)) {
      snprintf(why, TARGET_MESSAGE_SIZE, "--%s and --resume name the same file", name);
      return true;
    }
    for (uint32_t k = i + 1; k < n; k++)
      if (target[k].path != NULL && source_same_file(path, target[k].path) &&
          !(is_stdout && target[k].option == OPTION_CHECKPOINT)) {
        snprintf(why, TARGET_MESSAGE_SIZE, "--%s and --%s name the same file", name,
                 options_entry(target[k].option)->name);
        return true;
      }
  }
  return false;
}

/* What the command reads from this file if it is an operand, such as "model"; or NULL. */
static const char *operand_at(const struct options *o, const char *path) {
  const bool has_models = o->command == COMMAND_CHECK || o->command == COMMAND_TEST;
  const bool has_logs = o->command == COMMAND_CONFORM;
  if (strcmp(path, "-") == 0)
    return NULL;
  for (uint32_t k = 0; k < o->n_operands && (k == 0 || has_models || has_logs); k++)
    if (source_same_file(path, options_operand(o, k)))
      return o->command == COMMAND_BENCH ? "suite" : has_logs && k > 0 ? "log" : "model";
  return NULL;
}

static bool check_names(struct options *o) {
  static const enum option output[] = {OPTION_TRAIL,   OPTION_JSON,  OPTION_OUTPUT,
                                       OPTION_RESULTS, OPTION_CHART, OPTION_SVG,
                                       OPTION_HTML,    OPTION_JUNIT, OPTION_WRITE_BASELINE};
  struct target target[COUNT_OF(output)];
  uint32_t n = 0;
  for (uint32_t i = 0; i < COUNT_OF(output); i++)
    if (o->value[output[i]].given)
      target[n++] = (struct target){.option = output[i], .path = o->value[output[i]].text};
  char why[TARGET_MESSAGE_SIZE];
  if (clashes(target, n, NULL, why))
    return options_fail(o, "%s", why);
  for (uint32_t i = 0; i < n; i++) {
    const char *operand = operand_at(o, target[i].path);
    if (operand != NULL)
      return options_fail(o, "--%s names the %s itself", options_entry(target[i].option)->name,
                          operand);
  }
  return true;
}

bool target_parse_options(struct options *o, int argc, char **argv,
                          struct option_given *buffer) {
  return options_parse(o, argc, argv, buffer) && (o->wants_help || check_names(o));
}

/* ---- commands that read their model themselves ---- */

bool target_refused(const struct target *target, struct arena *arena, char *why) {
  char name[400];
  if (strcmp(target->path, "-") == 0)
    return false;
  if (target->option == OPTIONS)
    snprintf(name, sizeof name, "%.300s", target->path);
  else
    snprintf(name, sizeof name, "--%s %.300s", options_entry(target->option)->name,
             target->path);
  const struct outfile_kind *kind = target->kind;
  const char *remedy = kind != NULL && kind->is_of_spin ? "rename it" : "name another file";
  if (arena != NULL && source_was_read(arena, target->path))
    snprintf(why, TARGET_MESSAGE_SIZE, "%s was read, and is not written: %s", name, remedy);
  else if (kind == NULL)
    return false;
  else if (staged_is_protected(target->path) && staged_descriptor(target->path) < 0)
    snprintf(why, TARGET_MESSAGE_SIZE, "%s is write-protected: %s, or make it writable", name,
             remedy);
  else if (target->force || !outfile_holds_other(target->path, kind))
    return false;
  else if (kind->description == NULL)
    snprintf(why, TARGET_MESSAGE_SIZE,
             "%s is there, and this format has no mark that shows who wrote a file: %s, or "
             "replace it with --force",
             name, remedy);
  else
    snprintf(why, TARGET_MESSAGE_SIZE, "%s is there and is not %s: %s%s", name,
             kind->description, remedy, kind->is_of_spin ? "" : ", or replace it with --force");
  return true;
}

/* Without `force`, a header is safe anyway, as a file of another kind. */
bool target_refused_by_model(const struct target *target, const struct loaded *l, char *why) {
  if (target->force && l->is_parsed)
    headers_read(l);
  return target_refused(target, l->arena, why);
}

bool target_any_refused(const struct target *target, uint32_t n, const struct loaded *l,
                        char *why) {
  if (l->config.output.forces)
    headers_read(l);
  if (clashes(target, n, l->config.output.resume, why))
    return true;
  for (uint32_t i = 0; i < n; i++)
    if (target[i].path != NULL && target_refused(&target[i], l->arena, why))
      return true;
  return false;
}

bool target_refused_by_command(const struct target *target, const struct options *o) {
  const struct target unforced = {target->option, target->path, target->kind, false};
  char why[TARGET_MESSAGE_SIZE];
  if (o->operand[0] != NULL && source_same_file(target->path, o->operand[0]))
    return true;
  return target_refused(&unforced, NULL, why);
}

/* ---- whether a check in another process will read a file ---- */

enum reading {
  READS_NOT,
  READS_PERHAPS, /* the model is rejected, possibly before it gets to the file */
  READS_FILE
};

static bool may_include(const char *model) {
  const struct language *language = language_of_file(model);
  return language == NULL || (language->supports & LANGUAGE_DEFINES) ||
         (language->traits & LANGUAGE_IS_PROGRAM);
}

static enum reading parse_and_find(struct loaded *l, const char *path) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return READS_PERHAPS;
  arena_guard_fallback(l->arena, &on_exhausted);
  if (loaded_parse(l, NULL, 0))
    headers_read(l);
  if (source_was_read(l->arena, path))
    return READS_FILE;
  return l->is_parsed ? READS_NOT : READS_PERHAPS;
}

/* Parses the model silently, unless its language has no includes. */
static enum reading model_reads(const struct options *check, const char *path) {
  struct options muted = *check;
  struct loaded l;
  struct capture messages;
  if (!may_include(check->operand[0]))
    return READS_NOT;
  if (!capture_open(&messages))
    return READS_PERHAPS;
  muted.messages = messages.out;
  const enum reading reads =
      loaded_start(&l, &muted) ? parse_and_find(&l, path) : READS_PERHAPS;
  loaded_close(&l);
  capture_free(&messages);
  return reads;
}

/* ---- batches ---- */

static enum reading check_reads(const struct target_check *check, const char *path) {
  return check->options->problem[0] != '\0' ? READS_NOT : model_reads(check->options, path);
}

/* An include is a file of another kind, which only --force would replace. */
const char *target_refusal_by_includes(const struct target *target,
                                       const struct target_batch *batch, struct arena *arena) {
  if (!target->force || !outfile_holds_other(target->path, target->kind))
    return NULL;
  for (uint32_t i = 0; i < batch->n_checks; i++) {
    const enum reading reads = check_reads(&batch->check[i], target->path);
    if (reads != READS_NOT)
      return arena_printf(arena, "--%s %s is not written, since %s %s it: name another file",
                          options_entry(target->option)->name, target->path,
                          batch->check[i].title,
                          reads == READS_FILE ? "reads" : "is rejected, and may include");
  }
  return NULL;
}

const char *target_refusal_by_batch(const struct target *target,
                                    const struct target_batch *batch, struct arena *arena) {
  char why[TARGET_MESSAGE_SIZE];
  for (uint32_t i = 0; i < batch->n_models; i++)
    if (strcmp(target->path, "-") != 0 && source_same_file(target->path, batch->model[i]))
      return arena_printf(arena, "--%s names the model %s itself",
                          options_entry(target->option)->name, target->path);
  if (target_refused(target, NULL, why))
    return arena_text(arena, why, strlen(why));
  return target_refusal_by_includes(target, batch, arena);
}

bool target_batch_includes_trail(const struct target_batch *batch) {
  DIR *folder = opendir(".");
  bool includes = false;
  if (folder == NULL)
    return false;
  for (const struct dirent *entry; !includes && (entry = readdir(folder)) != NULL;) {
    if (!outfile_is_trail_name(entry->d_name) ||
        !outfile_holds_other(entry->d_name, &outfile_trail))
      continue;
    for (uint32_t i = 0; !includes && i < batch->n_checks; i++)
      includes = check_reads(&batch->check[i], entry->d_name) == READS_FILE;
  }
  closedir(folder);
  return includes;
}

/* ---- suites ---- */

static bool row_reads(const struct target_row *row, const char *path, struct arena *arena) {
  struct {
    char **at;
    uint32_t n, capacity;
  } words = {0};
  struct options o;
  *ARENA_PUSH(arena, &words) = arena_printf(arena, "cairn");
  *ARENA_PUSH(arena, &words) = arena_printf(arena, "check");
  for (char **word = row->argv; word != NULL && *word != NULL; word++)
    *ARENA_PUSH(arena, &words) = *word;
  *ARENA_PUSH(arena, &words) = arena_printf(arena, "%s", row->model);
  struct option_given *given = ARENA_ARRAY(arena, words.n + 1, struct option_given);
  return options_read(&o, (int)words.n, words.at, given) && model_reads(&o, path) == READS_FILE;
}

const char *target_refusal_by_suite(const struct target *target,
                                    const struct target_suite *suite, bool may_be_included,
                                    struct arena *arena) {
  char why[TARGET_MESSAGE_SIZE];
  bool is_input = false;
  for (uint32_t i = 0; !is_input && i < suite->n_rows; i++)
    is_input = source_same_file(target->path, suite->row[i].model);
  for (uint32_t i = 0; !is_input && may_be_included && i < suite->n_rows; i++)
    is_input = row_reads(&suite->row[i], target->path, arena);
  if (!is_input)
    return target_refused(target, arena, why) ? arena_text(arena, why, strlen(why)) : NULL;
  return arena_printf(arena, "--%s %s would overwrite a model of the suite: name another file",
                      options_entry(target->option)->name, target->path);
}
