/* library.c - Cairn as a library: a handle, its model and options, and the run.
 *
 * A handle turns its settings into a command line, which the same code parses and runs as for
 * `cairn check` (driver_run()). Option names, values, errors and statistics therefore cannot
 * differ. Process-wide state is left alone: signals, the standard streams and the locale.
 *
 * The driver stays in the handle, with the results, until the next run or model.
 */
#include "library/library.h"

#include "driver/output/target.h"

#include "base/clock.h"
#include "lang/lang.h"

#include <stdlib.h>
#include <string.h>

int cairn_abi(void) {
  return CAIRN_ABI;
}

const char *cairn_version(void) {
  return CAIRN_VERSION;
}

/* ---- opening and closing ---- */

struct cairn *cairn_open(void) {
  struct cairn *c = calloc(1, sizeof *c);
  if (c == NULL)
    return NULL;
  c->c_locale = newlocale(LC_ALL_MASK, "C", (locale_t)0);
  if (c->c_locale != (locale_t)0)
    return c;
  free(c);
  return NULL;
}

static void free_run(struct cairn *c) {
  library_free_steps(c);
  driver_close(c->driver);
  c->driver = NULL;
  capture_free(&c->messages);
  for (uint32_t i = 0; i < LIBRARY_TEXTS; i++) {
    free(c->output[i]);
    c->output[i] = NULL;
  }
  free(c->option_buffer);
  free(c->argv);
  c->option_buffer = NULL;
  c->argv = NULL;
}

void cairn_close(struct cairn *c) {
  if (c == NULL)
    return;
  free_run(c);
  for (uint32_t i = 0; i < c->args.n; i++)
    free(c->args.at[i]);
  free(c->args.at);
  free(c->model);
  free(c->text);
  freelocale(c->c_locale);
  free(c);
}

/* ---- the model ---- */

/* A NUL-terminated copy, or NULL if memory ran out. */
static char *copy(const char *text, size_t length) {
  char *at = malloc(length + 1);
  if (at == NULL)
    return NULL;
  memcpy(at, text, length);
  at[length] = '\0';
  return at;
}

/* Replaces the model. Takes ownership of `text`, also on failure. */
static int set_model(struct cairn *c, const char *name, char *text, struct given_model given) {
  char *own = copy(name, strlen(name));
  if (own == NULL) {
    free(text);
    return library_fail(c, "out of memory");
  }
  free_run(c); /* it points into the old model and text */
  free(c->model);
  free(c->text);
  c->model = own;
  c->text = text;
  c->given = given;
  c->given.text = text;
  c->error[0] = '\0';
  return 0;
}

int cairn_model_file(struct cairn *c, const char *path) {
  if (path == NULL || *path == '\0')
    return library_fail(c, "the file name of the model is empty");
  return set_model(c, path, NULL, (struct given_model){0});
}

static const struct language *language_named(const char *name) {
  for (uint32_t i = 0; languages[i] != NULL; i++)
    if (strcmp(languages[i]->name, name) == 0)
      return languages[i];
  return NULL;
}

int cairn_model_text(struct cairn *c, const char *name, const char *language, const char *text,
                     size_t length) {
  const struct language *known = language == NULL ? NULL : language_named(language);
  if (known == NULL)
    return library_fail(c, "there is no language '%.60s'", language == NULL ? "" : language);
  if (length > SOURCE_MAX)
    return library_fail(c, "the text of the model is longer than %u bytes", SOURCE_MAX);
  char *own = copy(length == 0 ? "" : text, length);
  if (own == NULL)
    return library_fail(c, "out of memory");
  return set_model(c, name == NULL || *name == '\0' ? "model" : name, own,
                   (struct given_model){.language = known, .length = (uint32_t)length});
}

int cairn_model_functions(struct cairn *c, const char *name, const struct cairn_model *model) {
  if (model == NULL)
    return library_fail(c, "the model has no functions");
  return set_model(c, name == NULL || *name == '\0' ? "model" : name, NULL,
                   (struct given_model){.language = language_named("c"), .functions = model});
}

/* ---- options ---- */

/* A command line, "cairn check OPTIONS -- MODEL", with the buffer that its parser needs. */
struct command_line {
  char **argv;
  int argc;
  struct option_given *option_buffer;
};

static void free_line(struct command_line *line) {
  free(line->argv);
  free(line->option_buffer);
}

/* Builds the command line from the handle's options. The five extra entries are for "cairn",
 * "check", "--", the model and a final NULL. */
static bool make_line(const struct cairn *c, const char *model, struct command_line *line) {
  static const char *const first[] = {"cairn", "check"};
  const size_t n = c->args.n + 5u;
  line->argv = calloc(n, sizeof *line->argv);
  line->option_buffer = calloc(n, sizeof *line->option_buffer);
  if (line->argv == NULL || line->option_buffer == NULL) {
    free_line(line);
    return false;
  }
  /* argv is not written to; its type is that of main(). */
  line->argc = 0;
  for (uint32_t i = 0; i < 2; i++)
    line->argv[line->argc++] = (char *)(uintptr_t)first[i];
  for (uint32_t i = 0; i < c->args.n; i++)
    line->argv[line->argc++] = c->args.at[i];
  line->argv[line->argc++] = (char *)(uintptr_t)"--";
  line->argv[line->argc++] = (char *)(uintptr_t)model;
  return true;
}

/* True, with the error set, if an option makes sense only on the command line. */
static bool has_cli_only_option(struct cairn *c, const struct options *o) {
  const char *json = o->value[OPTION_JSON].text;
  if (o->value[OPTION_MPI].given)
    return library_fail(c, "--mpi is for the command line; the library has --threads");
  if (o->value[OPTION_EXPECT].given)
    return library_fail(c,
                        "--expect is for the command line: compare the result of cairn_run()");
  if (json == NULL || strcmp(json, "-") != 0)
    return o->wants_help &&
           library_fail(c, "help is for the command line: see `cairn check --help`");
  return library_fail(c, "--json - is for the command line: cairn_json() has the object");
}

/* Checks the options set so far. Returns 0, or -1 with the error set. */
static int validate_options(struct cairn *c) {
  struct command_line line;
  if (!make_line(c, c->model == NULL ? "model" : c->model, &line))
    return library_fail(c, "out of memory");
  struct options *o = calloc(1, sizeof *o);
  int status = 0;
  if (o == NULL)
    status = library_fail(c, "out of memory");
  else if (!target_parse_options(o, line.argc, line.argv, line.option_buffer))
    status = library_fail(c, "%s", o->problem);
  else if (has_cli_only_option(c, o))
    status = -1;
  free(o);
  free_line(&line);
  return status;
}

int cairn_set(struct cairn *c, const char *option, const char *value) {
  if (option == NULL || *option == '\0' || *option == '-')
    return library_fail(c, "the name of an option is written without dashes, as \"store\"");
  char **args = realloc(c->args.at, (c->args.n + 1) * sizeof *args);
  if (args == NULL)
    return library_fail(c, "out of memory");
  c->args.at = args;
  const size_t length = strlen(option) + (value == NULL ? 0 : strlen(value)) + 4;
  char *arg = malloc(length);
  if (arg == NULL)
    return library_fail(c, "out of memory");
  snprintf(arg, length, "--%s%s%s", option, value == NULL ? "" : "=",
           value == NULL ? "" : value);
  args[c->args.n++] = arg;
  library_enter(c);
  const int status = validate_options(c);
  library_leave(c);
  if (status == 0) {
    c->error[0] = '\0';
    return 0;
  }
  free(args[--c->args.n]);
  return status;
}

/* ---- the run ---- */

void cairn_on_progress(struct cairn *c, int (*call)(void *, const struct cairn_progress *),
                       void *context) {
  c->progress = call;
  c->context = context;
}

void cairn_stop(struct cairn *c) {
  atomic_store(&c->stop, true);
}

/* Calls the client's progress function in the client's own locale. False stops the search. */
static bool show_progress(void *context, const struct search_stats *stats) {
  struct cairn *c = context;
  const struct cairn_progress progress = {stats->stored, stats->open, stats->events,
                                          stats->seconds};
  if (c->progress == NULL)
    return true;
  library_leave(c);
  const bool continues = c->progress(c->context, &progress) == 0;
  library_enter(c);
  return continues;
}

/* Sets the error to the reason why the run gave no answer, or clears it. */
static void note_reason(struct cairn *c) {
  char *reason = outcome_reason(driver_result(c->driver)->outcome);
  c->error[0] = '\0';
  if (reason != NULL)
    library_fail(c, "%s", reason);
  free(reason);
}

/* Runs the check, and takes ownership of the line's arrays. False if memory ran out before
 * there was an outcome. */
static bool run_check(struct cairn *c, const struct command_line *line) {
  struct options *o = &c->options;
  c->argv = line->argv;
  c->option_buffer = line->option_buffer;
  target_parse_options(o, line->argc, line->argv,
                       line->option_buffer); /* the driver reports any error */
  if (!capture_open(&c->messages))
    return false;
  o->messages = c->messages.out;
  o->model = c->given.language == NULL ? NULL : &c->given;
  c->driver = driver_run(&(struct driver_request){
      .options = o, .client = {.progress = show_progress, .context = c}});
  if (c->driver == NULL)
    return false;
  driver_write_reports(c->driver);
  note_reason(c);
  return true;
}

enum cairn_verdict cairn_run(struct cairn *c) {
  struct command_line line;
  free_run(c);
  if (c->model == NULL) {
    library_fail(c, "there is no model: cairn_model_file() and the like give one");
    return CAIRN_REJECTED;
  }
  if (!make_line(c, c->model, &line)) {
    library_fail(c, "out of memory");
    return CAIRN_INCONCLUSIVE;
  }
  library_enter(c);
  const atomic_bool *outer = clock_stop_by(&c->stop);
  const bool fine = run_check(c, &line);
  clock_stop_by(outer);
  atomic_store(&c->stop, false);
  library_leave(c);
  if (!fine) {
    library_fail(c, "out of memory");
    return CAIRN_INCONCLUSIVE;
  }
  return (enum cairn_verdict)outcome_status(driver_result(c->driver)->outcome);
}
