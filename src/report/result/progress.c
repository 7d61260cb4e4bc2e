/* progress.c - the progress line of a verification. See progress.h. */
#include "report/result/progress.h"

#include "report/outcome.h"

#include "base/clock.h"
#include "base/system/system.h"
#include "base/terminal.h"

#include <ctype.h>
#include <stdarg.h>
#include <string.h>

/* Seconds before the first line, so that short searches show none, and between two of the
 * thread. */
#define PROGRESS_DELAY     0.3
#define PROGRESS_WIDTH     79 /* if that of the terminal is unknown */
#define PROGRESS_MAX_WIDTH 139

/* Seconds between two comparisons of the open states, which vary within a level. */
#define PROGRESS_TREND 1.0
#define PROGRESS_NAME  20 /* bytes of a property's name */

/* Seconds before the first line of a log. The intervals double up to a limit, since build
 * servers end a job that stays silent. */
#define PROGRESS_LOG_DELAY 10.0
#define PROGRESS_LOG_LIMIT 300.0

static void update_trend(struct progress *progress, const struct search_stats *f) {
  const uint64_t before = progress->trend_open;
  const bool is_first = *progress->trend == '\0';
  if (progress->trend_time > 0 &&
      f->seconds - progress->trend_time < (is_first ? PROGRESS_TREND / 5 : PROGRESS_TREND))
    return;
  if (progress->trend_time > 0)
    progress->trend = f->open > before   ? " (growing)"
                      : f->open < before ? " (shrinking)"
                                         : " (steady)";
  progress->trend_time = f->seconds;
  progress->trend_open = f->open;
}

/* A moving average, since the recent rate is more useful than the overall one. */
static void update_rate(struct progress *progress, const struct search_stats *f) {
  double elapsed = f->seconds - progress->stats.seconds;
  if (elapsed < PROGRESS_TREND / 20)
    return;
  double rate = (double)(f->events - progress->stats.events) / elapsed;
  progress->rate = progress->rate > 0 ? 0.7 * progress->rate + 0.3 * rate : rate;
}

void progress_search(struct progress *p, const char *property, const struct search_stats *f,
                     const struct search_limit_options *limit) {
  if (p->out == NULL)
    return;
  flockfile(p->out);
  if (property != p->property || f->events < p->stats.events) {
    p->stats = (struct search_stats){0};
    p->rate = p->trend_time = 0;
    p->trend = "";
  }
  update_rate(p, f);
  update_trend(p, f);
  if (f->stored == 0 && property != NULL) /* a named preparation is shown at once */
    p->drawn = 0;
  p->property = property;
  p->stats = *f;
  p->limit = *limit;
  p->reported = clock_now();
  funlockfile(p->out);
}

/* The line being built. Parts are added in order of importance, and dropped if too long. */
struct line {
  char text[PROGRESS_MAX_WIDTH + 1];
  size_t length, max_length;
};

static void add(struct line *line, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void add(struct line *line, const char *format, ...) {
  char part[200];
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  int n = vsnprintf(part, sizeof part, format, list);
  va_end(list);
  size_t comma = line->length > 0 ? 2 : 0;
  if (n <= 0 || line->length + comma + (size_t)n > line->max_length)
    return;
  line->length += (size_t)snprintf(line->text + line->length, sizeof line->text - line->length,
                                   "%s%s", comma > 0 ? ", " : "", part);
}

static void add_remaining(struct line *line, const char *what, uint64_t limit, uint64_t used) {
  if (limit > 0)
    add(line, "%s %s left", number_grouped(limit > used ? limit - used : 0).at, what);
}

/* The name on one line, cut between two characters if it is long. */
static struct number short_name(const char *name) {
  struct number cut = {""};
  size_t n = strnlen(name, PROGRESS_NAME + 1);
  const bool is_long = n > PROGRESS_NAME;
  for (n = is_long ? PROGRESS_NAME - 3 : n; ((unsigned char)name[n] & 0xC0) == 0x80 && n > 0;)
    n--;
  snprintf(cut.at, sizeof cut.at, "%.*s%s", (int)n, name, is_long ? "..." : "");
  for (size_t i = 0; i < n; i++)
    if (iscntrl((unsigned char)cut.at[i]))
      cut.at[i] = ' ';
  return cut;
}

static void add_running(struct line *line, const struct progress *p) {
  const struct search_stats *f = &p->stats;
  if (f->forgetting.states > 0 && f->forgetting.reached > 0)
    add(line, "%.1f visits per state", (double)f->visited / (double)f->forgetting.reached);
  /* None is open during the passes of a search for cycles. For `sorted`, see add_disk(). */
  if (f->open > 0 && !f->memory.is_sorted)
    add(line, "%s open%s", number_grouped(f->open).at, p->trend);
  add_remaining(line, "states", p->limit.states, f->stored);
  add_remaining(line, "visits", p->limit.visits, f->visited);
  add_remaining(line, "levels", f->level.known ? p->limit.depth : 0, f->depth);
}

/* The open states of the store `sorted` fall to none in each level, so the levels' widths take
 * their place. */
static void add_disk(struct line *line, const struct search_stats *f) {
  const struct search_levels *level = &f->level;
  if (f->memory.disk > 0)
    add(line, "disk %s", number_bytes(f->memory.disk).at);
  if (f->in_doubt > 0)
    add(line, "%s may be on a cycle", number_grouped(f->in_doubt).at);
  else if (f->memory.is_sorted)
    add(line, "levels %s",
        level->current > level->previous   ? "grow"
        : level->current < level->previous ? "shrink"
                                           : "steady");
}

static void add_memory(struct line *line, const struct progress *p) {
  const uint64_t resident = budget_peak_resident();
  const size_t before = line->length;
  if (p->job.memory == 0)
    return;
  add(line, "%s (%.0f %%)", number_bytes(resident).at,
      100 * (double)resident / (double)p->job.memory);
  if (line->length == before)
    add(line, "%s", number_bytes(resident).at);
}

/* As "cores: 9 search+5 sets+2 probes". False if there is nothing to say. */
static bool add_cores(struct line *line, const struct progress_cores *cores) {
  const struct {
    uint32_t n;
    const char *use;
  } uses[] = {{cores->search, "search"},
              {cores->sets, "sets"},
              {cores->turns, "turns"},
              {cores->probes, "probes"}};
  char text[80] = "";
  size_t length = 0;
  for (size_t i = 0; i < COUNT_OF(uses); i++)
    if (uses[i].n > 0)
      length += (size_t)snprintf(text + length, sizeof text - length, "%s%u %s",
                                 length > 0 ? "+" : "", uses[i].n, uses[i].use);
  if (length > 0)
    add(line, "cores: %s", text);
  return length > 0;
}

static void compose(struct line *line, const struct progress *p, double now) {
  const struct search_stats *f = &p->stats;
  const bool runs = f->stored > 0 && now - p->reported < PROGRESS_TREND;
  if (p->deadline == 0 || progress_is_log(p))
    add(line, "%.0f s", now - p->began);
  if (p->deadline > 0)
    add(line, "%.0f s left", p->deadline > now ? p->deadline - now : 0);
  if (p->job.properties > 1)
    add(line, "%u/%u decided", p->job.decided, p->job.properties);
  if (f->stored > 0)
    add(line, "%s: %s states%s", short_name(p->property).at, number_grouped(f->stored).at,
        runs ? "" : " (paused)");
  else if (!p->sets.sets.is_used)
    add(line, "preparing%s%s", p->property ? " " : "",
        p->property ? short_name(p->property).at : "");
  if (f->stored == 0 && !p->sets.sets.is_used && p->job.states > 0 &&
      p->job.states < UINT64_MAX)
    add(line, "%s states so far", number_grouped(p->job.states).at);
  add_disk(line, f);
  if (p->sets.sets.is_used)
    add(line, "sets: %s%s", outcome_states(&p->sets).at, f->stored > 0 ? "" : " states");
  const bool has_cores = add_cores(line, &p->job.cores);
  if (has_cores) /* little room is left */
    add_memory(line, p);
  if (runs)
    add_running(line, p);
  if (!has_cores)
    add_memory(line, p);
  if (runs) {
    add(line, "%s %s", f->level.known ? "level" : "depth",
        number_grouped(f->level.known ? f->level.n : f->depth).at);
    add(line, "%s events/s", number_short(p->rate).at);
  }
  if (p->sets.sets.is_used)
    add(line, "%s nodes", number_grouped(p->sets.sets.nodes).at);
}

/* The first time after `elapsed` seconds at which a log gets a line. */
static double entry_after(double elapsed) {
  double due = PROGRESS_LOG_DELAY;
  while (due <= elapsed)
    due += MIN_OF(due, PROGRESS_LOG_LIMIT);
  return due;
}

static void write_entry(struct progress *p, double now) {
  struct line line = {.max_length = PROGRESS_MAX_WIDTH};
  if (now - p->began < p->next_entry || system_is_pending(p->out))
    return;
  compose(&line, p, now);
  fprintf(p->out, "progress: %s\n", line.text);
  fflush(p->out);
  p->next_entry = entry_after(now - p->began);
}

/* The caller holds the lock. Nothing is drawn into a message that is partly written. */
static void draw(struct progress *p, double pause) {
  const double now = clock_now();
  if (progress_is_log(p)) {
    write_entry(p, now);
    return;
  }
  if (now - p->began < PROGRESS_DELAY || now - p->drawn < pause || system_is_pending(p->out))
    return;
  const uint32_t columns = terminal_columns(p->out);
  struct line line = {.max_length = columns == 0                    ? PROGRESS_WIDTH
                                    : columns <= PROGRESS_MAX_WIDTH ? columns - 1
                                                                    : PROGRESS_MAX_WIDTH};
  compose(&line, p, now);
  /* One write of at most a line's width, so that it never wraps or tears. */
  fprintf(p->out, TERMINAL_ERASE "%s", line.text);
  fflush(p->out);
  p->shown = true;
  p->drawn = now;
}

void progress_show(struct progress *p, struct progress_job job,
                   const struct search_stats *sets) {
  if (p->out == NULL)
    return;
  flockfile(p->out);
  p->job = job;
  p->sets = sets != NULL ? *sets : (struct search_stats){0};
  draw(p, PROGRESS_DELAY / 4);
  funlockfile(p->out);
}

void progress_end(struct progress *p) {
  if (p->out == NULL || progress_is_log(p))
    return;
  flockfile(p->out);
  fputs(p->shown ? TERMINAL_ERASE : "", p->out);
  fflush(p->out);
  p->shown = false;
  p->drawn = clock_now();
  funlockfile(p->out);
}

/* It never waits for the lock, which embedded C keeps if it is stopped within a printf. */
static void *renew(void *progress) {
  struct progress *p = progress;
  while (!thread_latch_wait(&p->closed, 0.2)) {
    if (ftrylockfile(p->out) == 0) {
      draw(p, PROGRESS_DELAY);
      funlockfile(p->out);
    }
  }
  return NULL;
}

/* A thread that read the work clock would advance it. */
void progress_open(struct progress *p, FILE *out, bool is_log, double began, double deadline) {
  *p = (struct progress){
      .out = out, .began = began, .deadline = deadline, .trend = "", .closed = THREAD_LATCH};
  if (out != NULL && is_log) /* a later pass keeps to the times of the first */
    p->next_entry = entry_after(clock_now() - began);
  p->has_thread = out != NULL && !clock_counts_work() &&
                  thread_start(&p->thread, THREAD_STACK_SMALL, THREAD_NO_SIGNALS, renew, p);
}

void progress_close(struct progress *p) {
  if (p->has_thread) {
    thread_latch_set(&p->closed);
    pthread_join(p->thread, NULL);
    thread_latch_free(&p->closed);
  }
  progress_end(p);
  *p = (struct progress){0};
}
