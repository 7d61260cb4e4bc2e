/* files.c - saves each chosen run as a trail, as its output, and as JSON. See cover.h. */
#include "cli/cover/cover.h"

#include "cli/common/json_head.h"
#include "driver/output/outputs.h"
#include "driver/output/target.h"

#include "base/exit_status.h"
#include "base/staged.h"
#include "report/result/unreached.h"
#include "report/trail/run_json.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum run_file { RUN_TRAIL, RUN_JSON, RUN_TEXT, RUN_FILES };

/* Any text may be a model's output, so such a file is recognised by the two beside it. */
static const struct outfile_kind output_file = {.description = "the output of a run"};
static const struct outfile_kind *const kind[] = {&outfile_trail, &outfile_json, &output_file};

static const char *path_of(const struct cover *c, uint32_t i, enum run_file file) {
  static const char *const extension[] = {"trail", "json", "txt"};
  return arena_printf(c->arena, "%s/run-%u.%s", c->runs->o->value[OPTION_FOLDER].text, i + 1,
                      extension[file]);
}

bool cover_make_folder(struct runs *r) {
  const char *name = r->o->value[OPTION_FOLDER].text;
  char *path = arena_printf(r->loaded.arena, "%s/", name);
  bool ok = true;
  for (char *slash = path; ok && (slash = strchr(slash + 1, '/')) != NULL; *slash = '/') {
    *slash = '\0';
    ok = mkdir(path, 0777) == 0 || errno == EEXIST;
  }
  return (ok && access(name, W_OK) == 0 && access(path, X_OK) == 0) ||
         loaded_fail(&r->loaded, EXIT_INVALID,
                     "-o %s: %s; name a folder in which files can be made", name,
                     strerror(errno));
}

/* True if an earlier command has saved a run with this number. */
static bool is_saved(const struct cover *c, uint32_t i) {
  for (enum run_file file = 0; file < RUN_TEXT; file++)
    if (access(path_of(c, i, file), F_OK) != 0 ||
        outfile_holds_other(path_of(c, i, file), kind[file]))
      return false;
  return true;
}

void cover_write_goal(const struct cover *c, uint32_t goal, struct json *json) {
  if (goal < c->n_statements)
    unreached_write_statement(json, c->goals.at[goal].statement);
  else
    json_put_string(json, NULL, c->lines.at[goal - c->n_statements]);
}

void cover_write_run(const struct cover *c, uint32_t i, struct json *json) {
  static const char *const end[] = {"unfinished", "endless", "deadlock", "error", "end"};
  const struct cover_run *run = &c->found.at[i];
  json_put_string(json, "name", arena_printf(c->arena, "run-%u", i + 1));
  json_put_unsigned(json, "steps", run->events.n);
  json_put_string(json, "end", end[run->end]);
  json_put_string(json, "error",
                  run->end == COVER_ERROR ? runs_fault_text(c->runs, run->events.ts, &run->last)
                                          : NULL);
}

static void write_json(const struct cover *c, uint32_t i, FILE *out) {
  const struct cover_run *run = &c->found.at[i];
  const struct search_trail trail = runs_trail(&run->events);
  struct json json;
  json_begin_with_head(&json, out, c->runs->loaded.path);
  cover_write_run(c, i, &json);
  json_open_array(&json, "covers", false);
  for (const struct cover_hit *hit = run->hits.at; hit < run->hits.at + run->hits.n; hit++)
    if (cover_is_wanted(c, hit->goal))
      cover_write_goal(c, hit->goal, &json);
  json_close_array(&json);
  run_json_write(&json, "run", run->events.ts, &trail, RUN_JSON_WHOLE, c->runs->loaded.budget);
  json_close_object(&json);
  json_end(&json);
}

/* A step that fails is left out, so that the text conforms. */
static void write_text(const struct cover *c, uint32_t i, FILE *out) {
  const struct cover_run *run = &c->found.at[i];
  struct runs *r = c->runs;
  runs_begin(r, &r->plain, run->events.ts);
  for (uint32_t k = 0; k + (run->end == COVER_ERROR ? 1 : 0) < run->events.n; k++) {
    fputs(runs_output(r, &r->plain, run->events.at[k]), out);
    runs_advance(&r->plain);
  }
}

/* The path from the folder of the runs to the model, which is the same from every working
 * directory. A stream keeps its name. */
static const char *model_from_folder(const struct cover *c, const char *model) {
  const char *base = source_base_name(model), *up = "";
  char from[PATH_MAX], to[PATH_MAX];
  struct stat info;
  if (staged_descriptor(model) >= 0 || stat(model, &info) != 0 || !S_ISREG(info.st_mode) ||
      realpath(c->runs->o->value[OPTION_FOLDER].text, from) == NULL ||
      realpath(arena_printf(c->arena, "%.*s.", (int)(base - model), model), to) == NULL)
    return model;
  const char *folder = arena_printf(c->arena, "%s/", from);
  const char *path = arena_printf(c->arena, "%s/%s", to, base);
  size_t common = 0;
  for (size_t i = 0; folder[i] != '\0' && folder[i] == path[i]; i++)
    common = folder[i] == '/' ? i + 1 : common;
  for (const char *at = folder + common; (at = strchr(at, '/')) != NULL; at++)
    up = arena_printf(c->arena, "../%s", up);
  return arena_printf(c->arena, "%s%s", up, path + common);
}

static bool save(const struct cover *c, uint32_t i, enum run_file file) {
  const struct cover_run *run = &c->found.at[i];
  struct outfile out;
  if (file == RUN_TRAIL) {
    struct trailfile trail =
        runs_trailfile(c->runs, &run->events, &run->last, "saved by cairn cover");
    trail.model = model_from_folder(c, trail.model);
    return outputs_save_trail(path_of(c, i, file), &trail, run->events.ts,
                              c->runs->loaded.budget);
  }
  if (!outfile_open(&out, path_of(c, i, file)))
    return false;
  (file == RUN_JSON ? write_json : write_text)(c, i, out.file);
  return outfile_commit(&out);
}

/* True if the run with this number is of another model, or of this one with other options. */
static bool is_of_other_model(const struct cover *c, uint32_t i) {
  const struct event_list none = {.ts = c->runs->loaded.ts};
  struct trailfile own =
      runs_trailfile(c->runs, &none, &(struct ts_edge){.kind = TS_FINE}, NULL);
  own.model = model_from_folder(c, own.model);
  return trailfile_is_other_run(path_of(c, i, RUN_TRAIL), &own);
}

/* False, after a message, if a file of this run must not be replaced or removed. */
static bool may_replace(const struct cover *c, uint32_t i) {
  struct loaded *l = &c->runs->loaded;
  const char *summary = l->o->value[OPTION_JSON].text;
  const bool force = l->o->value[OPTION_FORCE].given;
  char why[TARGET_MESSAGE_SIZE];
  for (enum run_file file = 0; file < RUN_FILES; file++) {
    const struct target target = {OPTIONS, path_of(c, i, file), kind[file],
                                  force || is_saved(c, i)};
    if (summary != NULL && source_same_file(summary, target.path))
      return loaded_fail(l, EXIT_INVALID, "--json %s is the file of a run; name another",
                         summary);
    if (target_refused(&target, l->arena, why))
      return loaded_fail(l, EXIT_INVALID, "%s", why);
  }
  return force || !is_of_other_model(c, i) ||
         loaded_fail(l, EXIT_INVALID,
                     "%s is a run of another model, or of this one with other options: name "
                     "another folder, or replace its runs with --force",
                     path_of(c, i, RUN_TRAIL));
}

/* Nothing is written unless all may be. Further runs of an earlier command are removed. */
bool cover_save(struct cover *c) {
  struct loaded *l = &c->runs->loaded;
  uint32_t n = 0;
  for (; n < c->found.n || is_saved(c, n); n++)
    if (!may_replace(c, n))
      return false;
  if (c->found.n == 0 && c->limit != NULL && n > 0) {
    fputs("note: no run was found, so those of an earlier command stay in the folder\n",
          l->o->messages);
    return true;
  }
  for (uint32_t i = 0; i < n; i++)
    for (enum run_file file = 0; file < RUN_FILES; file++) {
      const char *path = path_of(c, i, file);
      if (i < c->found.n ? !save(c, i, file) : remove(path) != 0 && errno != ENOENT)
        return loaded_fail(l, EXIT_INCONCLUSIVE, "%s: %s", path, strerror(errno));
    }
  return true;
}
