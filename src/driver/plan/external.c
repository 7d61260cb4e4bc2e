/* external.c - see external.h. */
#include "driver/plan/external.h"

#include "ts/memory.h"

#include <sys/stat.h>
#include <unistd.h>

/* A terminal or /dev/null gives a later reader as much as the first. */
static bool input_can_be_used_up(void) {
  struct stat info;
  return fstat(STDIN_FILENO, &info) != 0 || !S_ISCHR(info.st_mode);
}

void external_prepare(const struct plan *p) {
  struct ts_external *external = ts_external(p->loaded->ts);
  if (external == NULL)
    return;
  external->has_later_searches = p->n_tasks > 1 || p->config->limits.keeps_going;
  if (external->reads_input &&
      (p->mode.input == DRIVER_INPUT_MISSING ||
       (p->mode.input == DRIVER_INPUT_SHARED && input_can_be_used_up())))
    external->doubt_of_load = TS_DOUBT_SHARED_INPUT;
}

const char *external_doubt(const struct loaded *l, const struct search_result *r) {
  static const char *const text[] = {
      [TS_DOUBT_TWO_ANSWERS] = "it gave two results in the same state: add what it depends on "
                               "to the state with c_track",
      [TS_DOUBT_LATER_SEARCH] = "an earlier search has run it: check this property alone, with "
                                "--claim NAME or --property safety",
      [TS_DOUBT_EARLIER_RUN] =
          "it has run before in this process: check the model in a new one, "
          "without options for methods",
      [TS_DOUBT_SHARED_INPUT] = "another check may have read its input: run this one alone"};
  const struct ts_external *external = ts_external(l->ts);
  if (r->doubt == TS_DOUBT_UNLISTED)
    return "'initially' has too many outcomes to list, and the symbolic engine has not decided "
           "this property";
  if (external == NULL ||
      (r->doubt == TS_DOUBT_NONE && external->doubt_of_load == TS_DOUBT_NONE))
    return NULL;
  return arena_printf(
      l->arena, "%s, but embedded C that uses %s cannot be reset, and %s",
      r->error.kind == SEARCH_NO_ERROR ? "no error was found" : "an error was found",
      external->name, text[r->doubt != TS_DOUBT_NONE ? r->doubt : external->doubt_of_load]);
}
