/* results.c - reads and writes the results file. See results.h. */
#include "bench/results.h"

#include "report/format/json.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

static const char *end_name(enum launch_end end) {
  static const char *const names[] = {[LAUNCH_EXITED] = "exited",
                                      [LAUNCH_SIGNALLED] = "signal",
                                      [LAUNCH_TIME] = "time limit",
                                      [LAUNCH_INTERRUPTED] = "interrupted",
                                      [LAUNCH_NOT_STARTED] = "not started"};
  return names[end];
}

/* ---- reading ---- */

static const char *text_of(struct arena *arena, const json_t *string) {
  return json_is_string(string) ? arena_printf(arena, "%s", json_string_value(string)) : NULL;
}

/* Keeps the scalars of a line for use in formulas, named by their paths without the prefix
 * "figures.". Nulls and arrays are skipped, and true and false become 1 and 0. */
static void add_fields(struct arena *arena, json_t *object, const char *prefix,
                       struct results_run *run) {
  const char *key;
  json_t *member;
  json_object_foreach(object, key, member) {
    const char *name = arena_printf(arena, "%s%s", prefix, key), *text = text_of(arena, member);
    struct formula_value value = {
        .kind = FORMULA_NUMBER, .number = json_is_true(member) ? 1 : json_number_value(member)};
    if (text != NULL)
      value =
          (struct formula_value){.kind = FORMULA_TEXT, .text = text, .length = strlen(text)};
    if (json_is_object(member))
      add_fields(arena, member,
                 strcmp(name, "figures") == 0 ? "" : arena_printf(arena, "%s.", name), run);
    else if (!json_is_array(member) && !json_is_null(member))
      *ARENA_PUSH(arena, &run->fields) = (struct results_field){name, value};
  }
}

/* The run has no key if the line is damaged. */
static struct results_run read_run(struct arena *arena, const char *line, size_t length,
                                   bool fields) {
  json_t *object = json_loadb(line, length, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, NULL);
  const char *fingerprint = text_of(arena, json_object_get(object, "fingerprint"));
  const double repeat = json_number_value(json_object_get(object, "repeat"));
  struct results_run run = {.key = text_of(arena, json_object_get(object, "key")),
                            .repeat = repeat > 0 && repeat < UINT32_MAX ? (uint32_t)repeat : 0,
                            .fingerprint =
                                fingerprint == NULL ? 0 : strtoull(fingerprint, NULL, 16),
                            .good = json_is_true(json_object_get(object, "good"))};
  static const char *const own[] = {"key", "repeat", "fingerprint", "good"};
  for (size_t i = 0; i < COUNT_OF(own); i++)
    json_object_del(object, own[i]);
  if (fields)
    add_fields(arena, object, "", &run);
  json_decref(object);
  return run;
}

struct results *results_read(struct arena *arena, const char *path, bool fields) {
  struct results *results = ARENA_NEW(arena, struct results);
  FILE *file = fopen(path, "r");
  if (file == NULL)
    return errno == ENOENT ? results : NULL;
  char *line = NULL;
  size_t capacity = 0;
  ssize_t length;
  while ((length = getline(&line, &capacity, file)) > 0) {
    const struct results_run run = read_run(arena, line, (size_t)length, fields);
    if (run.key == NULL)
      results->damaged += length > 1 ? 1 : 0;
    else
      *ARENA_PUSH(arena, &results->runs) = run;
  }
  bool failed = ferror(file) != 0;
  free(line);
  fclose(file);
  errno = EIO;
  return failed ? NULL : results;
}

const struct results_run *results_find(const struct results *r, const char *key,
                                       uint32_t repeat, uint64_t fingerprint) {
  for (uint32_t i = r->runs.n; i-- > 0;) {
    const struct results_run *run = &r->runs.at[i];
    if (run->repeat == repeat && (fingerprint == 0 || run->fingerprint == fingerprint) &&
        strcmp(run->key, key) == 0)
      return run;
  }
  return NULL;
}

struct formula_value results_field(const struct results_run *run, const char *name,
                                   size_t length) {
  for (uint32_t i = 0; i < run->fields.n; i++)
    if (strlen(run->fields.at[i].name) == length &&
        memcmp(run->fields.at[i].name, name, length) == 0)
      return run->fields.at[i].value;
  return (struct formula_value){0};
}

/* ---- writing ---- */

/* Terminates a truncated last line, so that the next one starts on its own line. */
static bool end_last_line(FILE *file) {
  if (fseek(file, -1, SEEK_END) != 0)
    return true;
  int last = fgetc(file);
  return fseek(file, 0, SEEK_END) == 0 && (last == '\n' || fputc('\n', file) != EOF);
}

enum results_status results_append(const char *path, bool fresh, FILE **file) {
  *file = fopen(path, "a+");
  if (*file == NULL)
    return RESULTS_FAILED;
  /* A run that inherited the descriptor would keep the lock while any of its children lives. */
  fcntl(fileno(*file), F_SETFD, FD_CLOEXEC);
  int error = flock(fileno(*file), LOCK_EX | LOCK_NB) == 0 ? 0 : errno;
  if (error == 0 && fresh && ftruncate(fileno(*file), 0) != 0)
    error = errno;
  if (error == 0 && end_last_line(*file))
    return RESULTS_OK;
  fclose(*file);
  errno = error;
  return error == EWOULDBLOCK ? RESULTS_IN_USE : RESULTS_FAILED;
}

enum { RESULTS_FORMAT = 1 }; /* of a line; its statistics have the format of a check's JSON */

/* Opens the object, and writes everything but the statistics, which are already JSON text. */
static void write_head(FILE *out, const struct results_line *l) {
  struct json json;
  char fingerprint[20], date[32] = "";
  time_t now = time(NULL);
  struct tm utc;
  if (gmtime_r(&now, &utc) != NULL)
    strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%SZ", &utc);
  snprintf(fingerprint, sizeof fingerprint, "%016" PRIx64, l->fingerprint);
  json_begin(&json, out);
  json_open_object(&json, NULL, true);
  json_put_unsigned(&json, "format", RESULTS_FORMAT);
  json_put_string(&json, "key", l->key);
  json_put_unsigned(&json, "repeat", l->repeat);
  json_put_string(&json, "fingerprint", fingerprint);
  json_put_string(&json, "date", date);
  json_put_bool(&json, "good", l->good);
  json_put_string(&json, "end", end_name(l->launch.end));
  json_put_signed(&json, "status", l->launch.status);
  json_put_real(&json, "wall", l->launch.wall);
  json_put_real(&json, "cpu", l->launch.cpu);
  json_put_unsigned(&json, "peak", l->launch.peak);
  json_put_real(&json, "load", l->load);
  json_put_string(&json, "message", l->message);
}

/* Copies JSON onto one line, dropping the spaces and newlines outside strings. */
static void write_flat(FILE *out, const char *json) {
  bool quoted = false;
  for (const char *c = json; *c != '\0'; c++) {
    quoted ^= *c == '"';
    if (*c == '\\' && quoted && c[1] != '\0')
      fputc(*c++, out);
    else if (!quoted && (*c == '\n' || *c == ' '))
      continue;
    fputc(*c, out);
  }
}

bool results_write(FILE *file, const struct results_line *l) {
  write_head(file, l);
  fputs(", \"figures\": ", file);
  write_flat(file, l->stats);
  fputs("}\n", file);
  return fflush(file) == 0 && !ferror(file);
}
