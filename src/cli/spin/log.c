/* log.c - `cairn spin`: pan's lines about errors and trail files, collected during a search.
 *
 * They are not printed at once, because a search may be abandoned and begun again. Its lines
 * and its files are then withdrawn. The threads of a parallel search report errors
 * concurrently.
 */
#include "cli/spin/verify.h"

#include "options/errors.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

void spin_log_reset(void *log_) {
  struct spin_log *log = log_;
  for (uint32_t i = 0; i < log->lines.n; i++)
    if (log->lines.at[i].path != NULL)
      unlink(log->lines.at[i].path);
  log->lines.n = log->distinct.n = 0;
  log->number = 0;
}

static const char *aside_path(const struct spin_log *log, const char *path) {
  return arena_printf(log->s->arena, "%s.%ld", path, (long)getpid());
}

void spin_log_set_aside(struct spin_log *log, struct spin_log *aside) {
  const struct spin_log empty = {.s = log->s};
  *aside = (struct spin_log){.s = log->s, .number = log->number};
  aside->lines = log->lines;
  log->lines = empty.lines;
  for (uint32_t i = 0; i < aside->lines.n; i++)
    if (aside->lines.at[i].path != NULL)
      rename(aside->lines.at[i].path, aside_path(log, aside->lines.at[i].path));
}

void spin_log_end_aside(struct spin_log *log, struct spin_log *aside, bool restores) {
  if (restores) {
    spin_log_reset(log);
    log->lines = aside->lines;
    log->number = aside->number;
  }
  for (uint32_t i = 0; i < aside->lines.n; i++) {
    const char *path = aside->lines.at[i].path;
    if (path != NULL && restores)
      rename(aside_path(log, path), path);
    else if (path != NULL)
      unlink(aside_path(log, path));
  }
}

static bool is_known(const struct spin_log *log, const struct search_error *error) {
  for (uint32_t i = 0; i < log->distinct.n; i++) {
    const struct search_error *known = &log->distinct.at[i];
    if (known->kind == error->kind && known->index == error->index &&
        known->in_last_event == error->in_last_event)
      return true;
  }
  return false;
}

/* Adds a line unless the same error has one. Like pan, it numbers all errors. */
void spin_log_error(void *log_, const struct ts_shape *shape, const struct search_error *error,
                    uint64_t depth) {
  struct spin_log *log = log_;
  struct arena *arena = log->s->arena;
  pthread_mutex_lock(&log->lock);
  log->number++;
  if (!is_known(log, error)) {
    *ARENA_PUSH(arena, &log->distinct) = *error;
    const char *text =
        arena_printf(arena, "pan:%llu: %s (at depth %llu)", (unsigned long long)log->number,
                     spin_error_text(arena, shape, error), (unsigned long long)depth);
    *ARENA_PUSH(arena, &log->lines) = (struct spin_line){.text = text};
  }
  pthread_mutex_unlock(&log->lock);
}

void spin_log_trail(void *log_, const char *path) {
  struct spin_log *log = log_;
  struct stat info;
  if (spin_has(log->s, SPIN_READ_ONLY) && stat(path, &info) == 0 && S_ISREG(info.st_mode))
    chmod(path, info.st_mode & 0444);
  const char *copy = arena_printf(log->s->arena, "%s", path);
  *ARENA_PUSH(log->s->arena, &log->lines) = (struct spin_line){.path = copy};
}

void spin_log_print(const struct spin_log *log) {
  for (uint32_t i = 0; i < log->lines.n; i++) {
    const struct spin_line *line = &log->lines.at[i];
    fputs(line->path != NULL ? "pan: wrote " : line->text, stdout);
    if (line->path != NULL)
      fail_print_clean(stdout, line->path);
    fputc('\n', stdout);
  }
}
