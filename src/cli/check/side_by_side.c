/* side_by_side.c - see side_by_side.h.
 *
 *   WAITING --> SHARING --> DONE      checks start in order, while a core is free
 *      |           |         ^
 *      |           v         |
 *      |       REPEATING ----+        these two run alone: when theirs is the next reply, and
 *      +---------------------+        no other check runs
 *
 * No check starts while an earlier one waits to run alone for the first time, nor after a
 * signal. A REPEATING one then keeps the reply that it has.
 *
 * A check that shares gets the cores divided by the number of checks from it to the end. So
 * many checks have one core each, and the last has all, as they become free. Under --mpi the
 * cores are the ranks: a check has one of them, with its memory, and rank 0 runs those that run
 * alone.
 */
#include "cli/check/side_by_side.h"

#include "driver/cluster/cluster.h"
#include "driver/plan/threads.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/source.h"
#include "store/store.h"

#include <assert.h>
#include <math.h>
#include <string.h>
#include <sys/stat.h>

/* A check that could use more cores than it has is cut off if it takes long, and the rest then
 * run alone. Among growing checks the last one takes most of the time, so that comes soon. */
static const double GROWING_SECONDS = 1;
static const double TIME_PART = 0.25;   /* of --time, which is meant for all cores */
static const double WAIT_SECONDS = 0.5; /* at least, with half of the cores idle */

enum check_state { CHECK_WAITING, CHECK_SHARING, CHECK_REPEATING, CHECK_DONE };

struct check {
  enum check_state state;
  double began;
};

struct side_by_side {
  struct arena *arena;
  const struct cluster *cluster; /* may be NULL */
  uint32_t *free_rank;           /* with a cluster: a stack of `free_cores` idle ranks */
  struct children children;
  struct check *check;
  enum side_by_side_end end;
  uint32_t next;    /* the check whose reply is due */
  uint32_t started; /* the checks before this one have begun */
  uint32_t cores, free_cores;
  uint64_t free_memory;
  struct child **running; /* at most one for each core */
  uint32_t n_running;
  bool rest_is_alone; /* a check was cut off, so the others run alone */
  double began;
  double held_since; /* the next check has waited to run alone; 0 if it does not */
  double idle_since; /* since when half of the cores are idle; 0 if they are busy */
};

struct side_by_side *side_by_side_open(const struct options *o, struct children checks,
                                       enum side_by_side_end end, struct arena *arena) {
  const struct option_value *memory = &o->value[OPTION_MEMORY];
  struct side_by_side *s = ARENA_NEW(arena, struct side_by_side);
  *s = (struct side_by_side){.arena = arena,
                             .children = checks,
                             .check = ARENA_ARRAY(arena, checks.n, struct check),
                             .end = end,
                             .free_memory = memory->given ? memory->number
                                                          : budget_limit(arena_budget(arena)),
                             .began = clock_real()};
  s->cluster = o->cluster;
  s->cores = s->free_cores =
      s->cluster != NULL ? s->cluster->ranks->n : threads_automatic(s->free_memory);
  s->free_rank = ARENA_ARRAY(arena, s->cores, uint32_t);
  for (uint32_t i = 0; i < s->cores && s->cluster != NULL; i++)
    s->free_rank[i] = s->cores - 1 - i;
  s->running = ARENA_ARRAY(arena, s->cores, struct child *);
  return s;
}

/* ---- who may share ---- */

static bool takes_all_memory(const struct options *o) {
  const struct option_value *store = &o->value[OPTION_STORE];
  char name[32] = "";
  if (store->given)
    snprintf(name, sizeof name, "%.*s", (int)strcspn(store->text, ","), store->text);
  return (store_by_name(name) != NULL && store_by_name(name)->sized) ||
         o->value[OPTION_FORGET].given;
}

static bool is_regular_file(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISREG(info.st_mode);
}

static bool names_pipe(const struct options *o) {
  uint32_t cursor = 0;
  for (const char *path; (path = options_next(o, OPTION_CLAIM_FILE, &cursor)) != NULL;)
    if (!is_regular_file(path))
      return true;
  return !is_regular_file(o->operand[0]) ||
         (o->value[OPTION_REFINES].given && !is_regular_file(o->value[OPTION_REFINES].text));
}

/* --stats prints from the child, and --threads says how the cores are to be used. A check
 * cannot be repeated if its C code has effects. Another rank cannot read a pipe, and a check
 * that is stopped while it reads one leaves no copy. --find-fences shares the cores among its
 * own checks. */
static bool may_share(const struct side_by_side *s, uint32_t i) {
  const struct options *o = s->children.at[i].o;
  const bool is_the_only = i + 1 == s->children.n && s->n_running == 0;
  return s->cores > 1 && !s->rest_is_alone && !is_the_only && !o->value[OPTION_STATS].given &&
         o->value[OPTION_THREADS].number == 0 && (s->cluster != NULL || !takes_all_memory(o)) &&
         !o->value[OPTION_ALLOW_C].given && !o->value[OPTION_FIND_FENCES].given &&
         !names_pipe(o);
}

/* Trails are named after the part of the model's file name before its first dot, at least. */
static bool may_share_trail_names(const struct child *a, const struct child *b) {
  const char *x = source_base_name(a->o->operand[0]), *y = source_base_name(b->o->operand[0]);
  const bool are_tests_of_one_model =
      a->test_suffix != NULL && strcmp(a->o->operand[0], b->o->operand[0]) == 0;
  return !are_tests_of_one_model && strcspn(x, ".") == strcspn(y, ".") &&
         strncmp(x, y, strcspn(x, ".")) == 0;
}

/* A check must not write a trail if it may prove unwanted, or if an earlier one has yet to. */
static bool must_withhold_trails(const struct side_by_side *s, uint32_t i) {
  for (uint32_t k = s->next; k < i; k++)
    if (s->end != SIDE_BY_SIDE_ALL ||
        may_share_trail_names(&s->children.at[k], &s->children.at[i]))
      return true;
  return false;
}

/* ---- starting and finishing ---- */

/* The free memory is divided among the checks that the free cores will start. */
static struct child_share share_of(const struct side_by_side *s, uint32_t i) {
  const uint32_t left = s->children.n - i;
  if (s->cluster != NULL)
    return (struct child_share){.cores = 1,
                                .memory = s->cluster->memory,
                                .withholds_trails = must_withhold_trails(s, i)};
  return (struct child_share){.cores = s->cores > left ? s->cores / left : 1,
                              .memory = s->free_memory / MIN_OF(left, s->free_cores),
                              .withholds_trails = must_withhold_trails(s, i)};
}

/* Each check occupies one core for the purpose of starting others, whatever its share. */
static bool start_sharing(struct side_by_side *s, uint32_t i) {
  struct child *child = &s->children.at[i];
  assert(s->check[i].state == CHECK_WAITING && s->free_cores > 0);
  child->share = share_of(s, i);
  child->ranks = s->cluster == NULL ? NULL : s->cluster->ranks;
  child->rank = s->free_rank[s->free_cores - 1];
  if (!child_start(child, s->arena))
    return false;
  s->check[i] = (struct check){.state = CHECK_SHARING, .began = clock_real()};
  s->running[s->n_running++] = child;
  s->free_cores--;
  s->free_memory -= s->cluster == NULL ? child->share.memory : 0;
  return true;
}

static void start_others(struct side_by_side *s) {
  while (s->started < s->children.n && s->free_cores > 0 && !clock_stop_requested() &&
         s->check[s->next].state != CHECK_REPEATING && may_share(s, s->started) &&
         start_sharing(s, s->started))
    s->started++;
}

static void finish_running(struct side_by_side *s, uint32_t position) {
  struct child *child = s->running[position];
  struct check *check = &s->check[child - s->children.at];
  assert(check->state == CHECK_SHARING);
  s->running[position] = s->running[--s->n_running];
  s->free_rank[s->free_cores++] = child->rank;
  s->free_memory += s->cluster == NULL ? child->share.memory : 0;
  child_finish(child, s->arena);
  const struct child_head *head = &child->head;
  const bool is_repeated =
      head->was_stopped || head->has_withheld_trail || head->may_lack_memory || head->is_void;
  if (head->was_stopped && s->cluster == NULL)
    s->rest_is_alone = true;
  check->state = is_repeated ? CHECK_REPEATING : CHECK_DONE;
}

/* ---- cutting off ---- */

static void note_idle_cores(struct side_by_side *s, double now) {
  uint32_t busy = 0;
  for (uint32_t k = 0; k < s->n_running; k++)
    busy += s->running[k]->share.cores;
  if (2 * busy > s->cores)
    s->idle_since = 0;
  else if (s->idle_since == 0)
    s->idle_since = now;
}

/* Starting again loses what a check has done, so it is first waited for as long again. */
static bool has_had_its_time(double began, double awaited_since, double now) {
  return awaited_since > 0 && now - awaited_since > fmax(WAIT_SECONDS, awaited_since - began);
}

static bool is_slow(const struct side_by_side *s, const struct child *child, double now) {
  const double began = s->check[child - s->children.at].began;
  const double limit = child->o->value[OPTION_TIME].seconds;
  if (s->end == SIDE_BY_SIDE_GROWING && now - began > GROWING_SECONDS)
    return true;
  return (limit > 0 && now - began > TIME_PART * limit) ||
         has_had_its_time(began, s->idle_since, now);
}

/* A check that is to be repeated does not wait for later ones that may prove unwanted, and not
 * for ever for others. */
static void cut_off(struct side_by_side *s) {
  const double now = clock_real();
  note_idle_cores(s, now);
  if (s->check[s->next].state != CHECK_REPEATING)
    s->held_since = 0;
  else if (s->held_since == 0)
    s->held_since = now;
  for (uint32_t k = 0; k < s->n_running; k++) {
    struct child *child = s->running[k];
    const double began = s->check[child - s->children.at].began;
    const bool shares_host = s->cluster == NULL;
    if ((s->held_since > 0 && s->end != SIDE_BY_SIDE_ALL) ||
        (shares_host && has_had_its_time(began, s->held_since, now)))
      child_stop(child);
    else if (shares_host && is_slow(s, child, now))
      child_stop_if_short_of_cores(child);
  }
}

static void await_some(struct side_by_side *s) {
  char line[80];
  snprintf(line, sizeof line, "%.0f s, %u of %u checks done, %u running",
           clock_real() - s->began, s->started - s->n_running, s->children.n, s->n_running);
  child_show_progress(line);
  cut_off(s);
  const uint32_t position = child_await_any(s->running, s->n_running);
  if (position < s->n_running)
    finish_running(s, position);
}

/* ---- the replies ---- */

static bool run_alone(struct side_by_side *s) {
  struct child *child = &s->children.at[s->next];
  assert(s->n_running == 0);
  child->share = (struct child_share){0};
  child->rank = 0;
  child->is_first = s->next == 0;
  if (!child_start(child, s->arena))
    return false;
  child_finish(child, s->arena);
  return true;
}

bool side_by_side_next(struct side_by_side *s) {
  assert(s->next < s->children.n);
  const struct check *check = &s->check[s->next];
  bool has_shown_progress = false;
  start_others(s);
  while (check->state == CHECK_SHARING ||
         (check->state == CHECK_REPEATING && s->n_running > 0)) {
    await_some(s);
    has_shown_progress = true;
    if (check->state != CHECK_DONE)
      start_others(s);
  }
  if (has_shown_progress)
    child_show_progress("");
  const bool has_reply = check->state == CHECK_DONE ||
                         (check->state == CHECK_REPEATING && clock_stop_requested() &&
                          !s->children.at[s->next].head.is_void);
  if (!has_reply && !run_alone(s))
    return false;
  s->next++;
  s->started = MAX_OF(s->started, s->next);
  return true;
}

bool side_by_side_has_begun(const struct side_by_side *s) {
  return s->next < s->started;
}

void side_by_side_close(struct side_by_side *s) {
  for (uint32_t k = 0; k < s->n_running; k++)
    child_stop(s->running[k]);
  while (s->n_running > 0) {
    const uint32_t position = child_await_any(s->running, s->n_running);
    if (position < s->n_running)
      finish_running(s, position);
  }
}
