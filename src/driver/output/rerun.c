/* rerun.c - names the trail file, and builds the commands that replay or resume a search. See
 * rerun.h.
 *
 * Without --trail, the file is named after the model. If that file holds a trail of another
 * model, or of this one with other options or for another property, or is write-protected, a
 * number is added to the name, so that no trail is lost. The file of --trail keeps its name,
 * since a script will read it, and the earlier trail gets the number instead.
 */
#include "driver/output/rerun.h"
#include "driver/load/buffers.h"
#include "options/shell_quote.h"

#include "base/ascii.h"
#include "base/characters.h"
#include "base/clean.h"
#include "base/staged.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MAX_NAME 64u /* bytes of a property's name in a file name */

/* The length of a path without the extension of its file. */
static int stem_length(const char *path) {
  const char *base = source_base_name(path);
  const char *dot = strrchr(base, '.');
  return dot == NULL || dot == base ? (int)strlen(path) : (int)(dot - path);
}

const char *rerun_default_name(const struct loaded *l, const char *suffix) {
  const char *path = strcmp(l->path, "-") == 0 ? "model" : l->path;
  const char *base = source_base_name(path);
  return arena_printf(l->arena, "%.*s%s.trail", stem_length(base), base, suffix);
}

/* The file name. Numbers from 2 on are appended: "bakery.3-2.trail". */
static const char *name_of(const struct rerun *r, uint32_t number) {
  const char *given = r->loaded->config.output.trail;
  struct arena *arena = r->loaded->arena;
  const char *suffix = number < 2 ? r->suffix : arena_printf(arena, "%s-%u", r->suffix, number);
  if (given == NULL)
    return rerun_default_name(r->loaded, suffix);
  const int stem = stem_length(given);
  return arena_printf(arena, "%.*s%s%s", stem, given, suffix, given + stem);
}

static bool is_named_by_user(const struct rerun *r, const char *path) {
  const char *given = r->loaded->config.output.trail;
  return given != NULL && !r->is_name_default && strcmp(path, given) == 0;
}

static bool holds_other(const char *path, const struct trailfile *trail) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISREG(info.st_mode) && staged_descriptor(path) < 0 &&
         trailfile_is_other(path, trail);
}

bool rerun_is_taken(const struct rerun *r, const char *path, const struct trailfile *trail) {
  return !is_named_by_user(r, path) && (holds_other(path, trail) || staged_is_protected(path));
}

bool rerun_keep_other(const struct rerun *r, const struct trailfile *trail) {
  const struct options *o = r->loaded->o;
  const char *path = r->trail_path;
  if (r->loaded->config.output.forces || !holds_other(path, trail))
    return true;
  const int stem = stem_length(path);
  char kept[PATH_MAX + 16];
  struct stat info;
  uint32_t number = 2;
  do
    snprintf(kept, sizeof kept, "%.*s-%u%s", stem, path, number++, path + stem);
  while (lstat(kept, &info) == 0);
  /* A link leaves the old file in place until the new one is whole, but may be unsupported. */
  if (linkat(AT_FDCWD, path, AT_FDCWD, kept, AT_SYMLINK_FOLLOW) != 0 &&
      (errno == EEXIST || lstat(path, &info) != 0 || S_ISLNK(info.st_mode) ||
       rename(path, kept) != 0))
    return false;
  if (!r->loaded->config.output.is_quiet)
    fprintf(o->messages, "note: the trail of another check is kept as %s\n",
            clean_name(kept).at);
  return true;
}

void rerun_numbered(const struct rerun *r, const char *infix, long number, char *path,
                    size_t size) {
  const int stem = stem_length(r->trail_path);
  snprintf(path, size, "%.*s%s.run-%ld%s", stem, r->trail_path, infix, number,
           r->trail_path + stem);
}

/* Returns " < FILE" if the model was read from a file on standard input, else "". */
static const char *stdin_redirection(const struct rerun *r) {
  char path[PATH_MAX], folder[PATH_MAX];
  struct stat info;
  if (strcmp(r->loaded->path, "-") != 0 || fstat(STDIN_FILENO, &info) != 0 ||
      !S_ISREG(info.st_mode) || !system_path_of(STDIN_FILENO, path))
    return "";
  const char *name = path;
  if (getcwd(folder, sizeof folder) != NULL && strncmp(path, folder, strlen(folder)) == 0 &&
      path[strlen(folder)] == '/')
    name += strlen(folder) + 1;
  return arena_printf(r->loaded->arena, " < %s", shell_quote(r->loaded->arena, name));
}

static const char *command_of(const struct rerun *r) {
  struct arena *arena = r->loaded->arena;
  const char *model = r->loaded->path, *trail = r->trail_path;
  bool dashes = (model[0] == '-' && model[1] != '\0') || trail[0] == '-';
  const char *granted = r->loaded->how.allow_c ? "--allow-c " : "";
  for (uint32_t i = 0; i < r->loaded->how.n_links; i++)
    granted = arena_printf(arena, "%s--link %s ", granted,
                           shell_quote(arena, r->loaded->how.link[i]));
  return arena_printf(arena, "%s trail %s%s%s %s%s", shell_quote(arena, r->loaded->o->program),
                      granted, dashes ? "-- " : "", shell_quote(arena, model),
                      shell_quote(arena, trail), stdin_redirection(r));
}

/* The options, each followed by a blank. It omits --resume, and those that Cairn has `chosen`
 * for a pass. */
static const char *words_of(struct arena *arena, const struct options *o, unsigned chosen) {
  struct characters words = {0};
  for (uint32_t i = 0; i < o->n_given; i++) {
    const enum option option = o->given[i].option;
    const char *text = o->given[i].text;
    if (option != OPTION_RESUME && !buffers_is_chosen(option, chosen))
      characters_printf(arena, &words, "--%s %s%s", options_entry(option)->name,
                        text == NULL ? "" : shell_quote(arena, text), text == NULL ? "" : " ");
  }
  return characters_text(&words);
}

static const char *check_command(const struct rerun *r, const struct checkpoint *p) {
  const struct loaded *l = r->loaded;
  const bool has_dash = l->path[0] == '-' && l->path[1] != '\0';
  return arena_printf(l->arena, "%s check %s%s%s %s", shell_quote(l->arena, l->o->program),
                      has_dash ? "./" : "", shell_quote(l->arena, l->path),
                      stdin_redirection(r),
                      words_of(l->arena, l->o, (unsigned)p->stage.chosen));
}

/* The command line as it was typed, but resuming from this file. */
static const char *resume_command(const struct rerun *r, const struct checkpoint *p,
                                  const char *file) {
  const struct options *o = p->typed;
  const struct ranks *ranks = p->ranks;
  struct arena *arena = r->loaded->arena;
  const char *model = shell_quote(arena, r->loaded->path);
  const char *words =
      arena_printf(arena, "%s--resume %s", words_of(arena, o, 0), shell_quote(arena, file));
  const bool dashes = r->loaded->path[0] == '-' && r->loaded->path[1] != '\0';
  const char *launcher = ranks == NULL ? "" : arena_printf(arena, "mpirun -np %u ", ranks->n);
  return arena_printf(arena, "%s%s check %s %s%s%s", launcher, shell_quote(arena, o->program),
                      dashes ? words : model, dashes ? "-- " : "", dashes ? model : words,
                      stdin_redirection(r));
}

void rerun_print_resume(const struct rerun *r, const struct checkpoint *p,
                        enum search_limit limit) {
  const char *command = p->written > 0 ? r->from_write : r->from_resume;
  const bool stopped = limit == SEARCH_INTERRUPTED ||
                       (limit == SEARCH_TIME && !r->loaded->config.output.is_quiet);
  if (limit == SEARCH_MEMORY && p->has_exhausted && !r->loaded->config.output.is_quiet)
    fprintf(r->loaded->o->messages,
            "note: %s holds the search as it was shortly before memory ran out; resume it with "
            "more memory%s\n",
            clean_name(p->write).at, p->is_divided ? " or more hosts" : "");
  if (!stopped || p->typed == NULL)
    return;
  if (command == NULL)
    fputs("warning: the search stopped before a checkpoint was written\n",
          r->loaded->o->messages);
  else
    fprintf(r->loaded->o->messages, "note: this command resumes the search%s:\n%s\n",
            r->model_is_piped ? ", with the model on standard input" : "", command);
}

/* Also lists the options that change the model, which a trail must record. */
void rerun_prepare(struct rerun *r, const struct loaded *l, const struct checkpoint *p) {
  const struct options *o = l->o;
  r->loaded = l;
  r->suffix = "";
  if (p->write != NULL)
    r->from_write = resume_command(r, p, p->write);
  if (p->resume != NULL)
    r->from_resume = resume_command(r, p, p->resume);
  r->check_command = check_command(r, p);
  r->trail_path = name_of(r, 1);
  const char **option = ARENA_ARRAY(r->loaded->arena, o->n_given + 3, const char *);
  r->n_trail_options = 0;
  for (uint32_t i = 0; i < o->n_given; i++) {
    const struct option_entry *e = options_entry(o->given[i].option);
    const char *text = o->given[i].text;
    const bool selects_lines =
        o->given[i].option == OPTION_ONLY_LINES || o->given[i].option == OPTION_IGNORE;
    if ((e->commands & OPTIONS_MODEL) && (!selects_lines || l->how.specification != NULL))
      option[r->n_trail_options++] =
          text == NULL ? e->name : arena_printf(r->loaded->arena, "%s=%s", e->name, text);
  }
  if (l->how.n_claims == 0 && l->model != NULL && l->model->unselected.n > 0)
    option[r->n_trail_options++] = "claim=none"; /* by how.skips_claims */
  if (l->how.ignores_assertions)
    option[r->n_trail_options++] = options_entry(OPTION_NO_ASSERTIONS)->name;
  if (l->how.forbids_overflow)
    option[r->n_trail_options++] = RERUN_NO_OVERFLOW;
  r->trail_option = option;
  r->trail_command = command_of(r);
  r->model_is_piped = strcmp(r->loaded->path, "-") == 0 && *stdin_redirection(r) == '\0';
}

bool rerun_suffix(struct rerun *r, const char *suffix) {
  const char *given = r->loaded->config.output.trail;
  struct stat info;
  if (given != NULL && lstat(given, &info) == 0 &&
      (stat(given, &info) != 0 || !S_ISREG(info.st_mode) || staged_descriptor(given) >= 0))
    return false;
  r->suffix = suffix;
  r->trail_path = name_of(r, 1);
  r->trail_command = command_of(r);
  return true;
}

bool rerun_name(struct rerun *r, const char *property, uint32_t number) {
  static const char word[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
  struct arena *arena = r->loaded->arena;
  if (property == NULL)
    return rerun_suffix(r, ".safety");
  const size_t length = strspn(property, word);
  const bool is_suitable = property[length] == '\0' && length <= MAX_NAME &&
                           !ascii_is_digit(*property) && strcmp(property, "safety") != 0;
  return rerun_suffix(r, is_suitable ? arena_printf(arena, ".%s", property)
                                     : arena_printf(arena, ".property-%u", number));
}

bool rerun_choose(struct rerun *r, const struct trailfile *trail) {
  jmp_buf out_of_memory;
  if (!rerun_is_taken(r, r->trail_path, trail))
    return true;
  if (setjmp(out_of_memory) != 0) {
    arena_guard(r->loaded->arena, NULL);
    errno = ENOMEM;
    return false;
  }
  arena_guard(r->loaded->arena, &out_of_memory);
  for (uint32_t i = 2; i == 2 || rerun_is_taken(r, r->trail_path, trail); i++)
    r->trail_path = name_of(r, i);
  r->trail_command = command_of(r);
  arena_guard(r->loaded->arena, NULL);
  return true;
}

void rerun_print_trail(const struct rerun *r, FILE *out) {
  fprintf(out, "written to %s; this shows it again%s:\n%s\n", clean_name(r->trail_path).at,
          r->model_is_piped ? ", with the model on standard input" : "", r->trail_command);
}
