/* rounds.c - shares the cores, the time and the memory among the mutants. See campaign.h.
 *
 * A mutant may have far more states than the model, so each gets a bounded time, and those that
 * exceed it get more in later rounds. One that runs out of its part of the memory is tried once
 * more, alone. Under --mpi, check i runs in rank i.
 */
#include "cli/mutate/campaign.h"

#include "driver/cluster/cluster.h"
#include "driver/plan/threads.h"

#include "base/clock.h"
#include "base/terminal.h"

#include <math.h>
#include <string.h>

enum {
  GROWTH = 4, /* of the time: from the model's to the first round's, and to each next one's */
  MIN_SECONDS = 1, /* for a mutant in the first round */
  /* Without --time, all later rounds get this much more than the first took. */
  RETRY_SECONDS = 20,
  /* For --plan-after: a mutant needs neither exact counts nor a shortest trail. */
  FIRST_STATES = 4000
};

struct rounds {
  struct campaign *c;
  struct mutant_check *check;
  struct child **awaited;         /* room for `cores` */
  uint32_t cores, width, running; /* `width` checks may run at once */
  uint64_t memory;                /* for all of them */
  double share;                   /* seconds for each */
  double spent, allowed;          /* sums of the seconds of all checks */
  bool has_failed;
};

static double seconds_left(const struct rounds *r) {
  const struct option_value *v = r->c->o->value;
  if (r->has_failed || clock_stop_requested() ||
      (v[OPTION_FAIL_FAST].given && campaign_count(r->c, MUTANT_UNNOTICED) > 0))
    return 0;
  if (v[OPTION_TIME].seconds <= 0)
    return r->allowed - r->spent;
  return v[OPTION_TIME].seconds - (clock_counts_work() ? r->spent : clock_now() - r->c->began);
}

static void set_options(const struct rounds *r, struct options *o) {
  struct option_value *v = o->value;
  v[OPTION_TRAIL] = v[OPTION_FAIL_VACUOUS] = (struct option_value){0};
  v[OPTION_FAIL_FAST].given = true;
  v[OPTION_WARN].number =
      OPTIONS_WARN_NO_SPIN | OPTIONS_WARN_NO_VACUITY | OPTIONS_WARN_NO_SUSPECT;
  v[OPTION_TIME] = (struct option_value){true, "", .seconds = fmin(r->share, seconds_left(r))};
  const struct cluster *cluster = r->c->o->cluster;
  v[OPTION_MEMORY].number =
      cluster != NULL && r->width > 1 ? cluster->memory : r->memory / r->width;
  if (v[OPTION_DISK].given)
    v[OPTION_DISK].number /= r->width;
  if (r->width > 1)
    v[OPTION_THREADS] = (struct option_value){true, "1", .number = 1};
  if (!v[OPTION_PLAN_AFTER].given && !r->c->o->value[OPTION_MUTANT].given)
    v[OPTION_PLAN_AFTER].number = FIRST_STATES;
}

/* Starts the child, with the text of the mutant or of its detector. */
static bool start_child(struct campaign *c, struct mutant_check *k) {
  const struct mutation *change = k->mutant->change;
  const bool detects = k->mutant->is_verified;
  struct arena *files = arena_open_nested(c->loaded.arena);
  campaign_give_files(c, files, &k->options, detects ? change->subject : change->span,
                      detects ? change->detector : change->text);
  k->child.hint = c->trail;
  k->child.n_hints = detects || loaded_runs_c(&c->loaded) ? 0 : c->n_trails;
  const bool has_started = child_start(&k->child, NULL);
  arena_close(files);
  k->options.n_files = 0;
  return has_started;
}

/* Leaves the check idle if there is no time for it, or no process. */
static void start(struct rounds *r, struct mutant_check *k, struct mutant *m) {
  const struct cluster *cluster = r->c->o->cluster;
  *k = (struct mutant_check){.mutant = m,
                             .options = m->is_verified ? r->c->detecting : r->c->checking};
  set_options(r, &k->options);
  k->child = (struct child){.o = &k->options,
                            .title = "",
                            .label = "",
                            .hooks = &mutant_hooks,
                            .ranks = cluster == NULL ? NULL : cluster->ranks,
                            .rank = cluster == NULL ? 0 : (uint32_t)(k - r->check),
                            .skips_shortening =
                                m->is_verified || !r->c->o->value[OPTION_MUTANT].given};
  const double seconds = k->options.value[OPTION_TIME].seconds;
  const bool has_time = seconds > (m->lacks_time ? m->seconds : 0);
  m->seconds = seconds;
  m->lacks_time = m->lacks_memory = false;
  r->has_failed |= has_time && !start_child(r->c, k);
  k->mutant = has_time && !r->has_failed ? m : NULL;
  r->running += k->mutant != NULL;
}

static void keep_trail(struct campaign *c, const char *text) {
  c->n_trails += c->n_trails < CAMPAIGN_TRAILS ? 1 : 0;
  memmove(c->trail + 1, c->trail, (c->n_trails - 1) * sizeof *c->trail);
  c->trail[0] = arena_text(c->loaded.arena, text, strlen(text));
}

static void record(struct campaign *c, struct mutant *m, const struct child *reply) {
  const char *property = reply->text[CHILD_PROPERTIES];
  m->report = arena_printf(c->loaded.arena, "%s", reply->text[CHILD_REPORT]);
  if (reply->head.verdict == OUTCOME_VIOLATED) {
    m->result = MUTANT_NOTICED;
    m->property = arena_text(c->loaded.arena, property, strcspn(property, "\n"));
    m->is_replayed = !reply->head.searched;
    if (*reply->text[CHILD_TRAIL] != '\0')
      keep_trail(c, reply->text[CHILD_TRAIL]);
  } else if (reply->head.verdict == OUTCOME_VERIFIED) {
    m->is_verified = true;
    m->impact = mutation_impact(&c->mutations, m->change, c->loaded.model);
  } else if (reply->head.verdict == OUTCOME_REJECTED) {
    m->result = MUTANT_INVALID;
  } else {
    m->reason = arena_printf(c->loaded.arena, "%s", reply->text[CHILD_SENTENCE]);
  }
}

/* A verified mutant that seems to matter is followed by its detector. If that is verified too,
 * the change makes no difference in any reachable state. */
static void finish(struct rounds *r, struct mutant_check *k) {
  static const enum mutant_result group[] = {[MUTATION_MATTERS] = MUTANT_UNNOTICED,
                                             [MUTATION_UNREAD] = MUTANT_UNNOTICED,
                                             [MUTATION_RESTRICTS] = MUTANT_RESTRICTS,
                                             [MUTATION_BOOKKEEPING] = MUTANT_BOOKKEEPING,
                                             [MUTATION_NO_EFFECT] = MUTANT_NO_EFFECT};
  struct mutant *m = k->mutant;
  struct arena *reply = arena_open_nested(r->c->loaded.arena);
  child_finish(&k->child, reply);
  const struct child_head *head = &k->child.head;
  const bool was_detector = m->is_verified;
  k->mutant = NULL;
  r->running--;
  r->spent += head->elapsed;
  if (head->is_void) { /* the round for memory runs in rank 0 */
    m->lacks_memory = true;
    arena_close(reply);
    return;
  }
  m->lacks_time = head->verdict == OUTCOME_INCONCLUSIVE && head->elapsed >= m->seconds;
  m->lacks_memory = head->verdict == OUTCOME_INCONCLUSIVE && !m->lacks_time && r->width > 1;
  if (!was_detector)
    record(r->c, m, &k->child);
  else if (head->verdict == OUTCOME_VERIFIED)
    m->impact = MUTATION_NO_EFFECT;
  arena_close(reply);
  const bool is_finding = m->impact <= MUTATION_RESTRICTS;
  if (m->is_verified && !was_detector && is_finding && m->change->detector != NULL)
    start(r, k, m);
  if (m->is_verified && k->mutant == NULL)
    m->result = m->is_accepted && is_finding ? MUTANT_ACCEPTED : group[m->impact];
}

static void show_progress(const struct campaign *c) {
  char line[100];
  snprintf(line, sizeof line, "%u of %u mutants decided, %u unnoticed; %.0f s",
           c->n - campaign_count(c, MUTANT_UNDECIDED), c->n,
           campaign_count(c, MUTANT_UNNOTICED), clock_now() - c->began);
  child_show_progress(line);
}

static void await(struct rounds *r) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < r->width; i++)
    if (r->check[i].mutant != NULL)
      r->awaited[n++] = &r->check[i].child;
  if (terminal_is(stderr))
    show_progress(r->c);
  const uint32_t over = child_await_any(r->awaited, n);
  for (uint32_t i = 0; i < r->width && over < n; i++)
    if (&r->check[i].child == r->awaited[over])
      finish(r, &r->check[i]);
}

/* Checks the mutants that lack time, or those that lack memory. False if there are none. */
static bool run_round(struct rounds *r, bool is_for_memory) {
  struct mutant *const first = r->c->mutant, *const end = first + r->c->n;
  uint32_t n = 0;
  for (const struct mutant *m = first; m < end; m++)
    n += is_for_memory ? m->lacks_memory : m->lacks_time;
  r->width = is_for_memory ? 1 : n < r->cores ? n : r->cores;
  for (struct mutant *m = first; m < end; m++) {
    if (!(is_for_memory ? m->lacks_memory : m->lacks_time))
      continue;
    while (r->running == r->width)
      await(r);
    struct mutant_check *k = r->check;
    while (k->mutant != NULL)
      k++;
    start(r, k, m);
  }
  while (r->running > 0)
    await(r);
  return n > 0;
}

bool campaign_run(struct campaign *c) {
  const uint64_t asked = c->o->value[OPTION_THREADS].number;
  struct rounds r = {c,
                     .cores = asked > 0 ? (uint32_t)asked
                                        : threads_automatic(budget_limit(c->loaded.budget)),
                     .memory = budget_limit(c->loaded.budget),
                     .share = fmax(MIN_SECONDS, GROWTH * c->model.head.elapsed),
                     .spent = c->model.head.elapsed,
                     .allowed = INFINITY};
  /* A child's budget counts the memory that it shares with this process. */
  const uint64_t fitting = r.memory / (c->model.head.resident + 1);
  r.cores = fitting < 1 ? 1 : fitting < r.cores ? (uint32_t)fitting : r.cores;
  if (c->o->cluster != NULL)
    r.cores = c->o->cluster->ranks->n;
  r.check = ARENA_ARRAY(c->loaded.arena, r.cores, struct mutant_check);
  r.awaited = ARENA_ARRAY(c->loaded.arena, r.cores, struct child *);
  if (c->o->value[OPTION_MUTANT].given)
    r.share = (double)options_entry(OPTION_TIME)->high;
  run_round(&r, false);
  r.allowed = 2 * r.spent + RETRY_SECONDS;
  for (bool has_run = true; has_run;) {
    r.share *= GROWTH;
    has_run = run_round(&r, false);
    has_run |= run_round(&r, true);
  }
  child_show_progress("");
  return !r.has_failed;
}
