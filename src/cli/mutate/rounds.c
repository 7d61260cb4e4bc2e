/* rounds.c - shares the cores, the time and the memory among the mutants. See campaign.h.
 *
 * A mutant may have far more states than the model, so each gets a bounded time, and those that
 * exceed it get more in later rounds. One that runs out of its part of the memory is tried once
 * more, alone. Under --mpi, check i runs in rank i.
 */
#include "cli/mutate/campaign.h"

#include "driver/cluster/cluster.h"
#include "driver/plan/threads.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/terminal.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum {
  GROWTH = 4, /* multiplies the time: from the model to the first round, and for each next */
  MIN_SECONDS = 1, /* for a mutant in the first round */
  /* Without --time, all later rounds get this much more than the first took. */
  RETRY_SECONDS = 20,
  /* For --plan-after: a mutant needs neither exact counts nor a shortest trail. */
  FIRST_STATES = 4000
};

/* A stage of a mutant, while it runs. */
struct mutant_check {
  struct child child;
  struct options options;
  struct mutant *mutant; /* NULL: none is running */
  uint32_t stage;
};

struct rounds {
  struct campaign *c;
  struct mutant_check *check;
  struct child **awaited;         /* room for `cores` */
  uint32_t cores, width, running; /* `width` checks may run at once */
  uint64_t memory;                /* shared by all running checks */
  double factor; /* multiplies the seconds that each check has in the first round */
  bool is_for_memory;
  double spent, allowed; /* sums of the seconds of all checks */
  bool has_failed;
};

static bool has_new_finding(const struct campaign *c) {
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++)
    if (m->result == MUTANT_UNNOTICED && !m->may_be_known)
      return true;
  return false;
}

static double seconds_left(const struct rounds *r) {
  const struct option_value *v = r->c->o->value;
  if (r->has_failed || clock_stop_requested() ||
      (v[OPTION_FAIL_FAST].given && has_new_finding(r->c)))
    return 0;
  if (v[OPTION_TIME].seconds <= 0)
    return r->allowed - r->spent;
  return v[OPTION_TIME].seconds - (clock_counts_work() ? r->spent : clock_now() - r->c->began);
}

static double seconds_for(const struct rounds *r, const struct suite_check *own) {
  const double share = r->c->o->value[OPTION_MUTANT].given
                           ? (double)options_entry(OPTION_TIME)->high
                           : r->factor * fmax(MIN_SECONDS, GROWTH * own->model.head.elapsed);
  return fmin(share, seconds_left(r));
}

static void set_options(const struct rounds *r, struct options *o, double seconds) {
  struct option_value *v = o->value;
  v[OPTION_TRAIL] = v[OPTION_FAIL_VACUOUS] = (struct option_value){0};
  v[OPTION_FAIL_FAST].given = true;
  v[OPTION_WARN].number =
      OPTIONS_WARN_NO_SPIN | OPTIONS_WARN_NO_VACUITY | OPTIONS_WARN_NO_SUSPECT;
  v[OPTION_TIME] = (struct option_value){.given = true, .text = "", .seconds = seconds};
  const struct cluster *cluster = r->c->o->cluster;
  v[OPTION_MEMORY].number =
      cluster != NULL && r->width > 1 ? cluster->memory : r->memory / r->width;
  if (v[OPTION_DISK].given)
    v[OPTION_DISK].number /= r->width;
  if (r->width > 1)
    v[OPTION_THREADS] = (struct option_value){.given = true, .text = "1", .number = 1};
  if (!v[OPTION_PLAN_AFTER].given && !r->c->o->value[OPTION_MUTANT].given)
    v[OPTION_PLAN_AFTER].number = FIRST_STATES;
}

/* Starts the child, with the text of the mutant or of its detector. */
static bool start_child(struct campaign *c, struct mutant_check *k) {
  const uint32_t i = k->stage % c->suite.n;
  struct suite_check *own = &c->suite.at[i];
  const bool detects = k->mutant->is_verified;
  const struct mutation *change = detects ? k->mutant->in_check[i] : k->mutant->change;
  struct arena *files = arena_open_nested(c->loaded.arena);
  mutant_give_files(own->parsed, files, &k->options, detects ? change->detected : change->span,
                    detects ? change->detector : change->text);
  k->options.is_mutant = true;
  k->options.value[OPTION_MUTANT].text =
      mutant_marks(files, own->parsed, k->mutant->in_check[i]);
  k->child.wants_trail = !detects && !loaded_runs_c(&own->parsed->loaded);
  k->child.hint = (const char **)own->trail;
  k->child.n_hints = k->child.wants_trail ? own->n_trails : 0;
  const bool has_started = child_start(&k->child, NULL);
  arena_close(files);
  k->options.n_files = 0;
  k->options.value[OPTION_MUTANT].text = NULL;
  return has_started;
}

/* False if there is no more time for the stage than it has had, or no process. */
static bool start_stage(struct rounds *r, struct mutant_check *k, struct mutant *m,
                        uint32_t stage) {
  const struct cluster *cluster = r->c->o->cluster;
  const struct suite_check *own = &r->c->suite.at[stage % r->c->suite.n];
  const double seconds = seconds_for(r, own);
  if (seconds <= (r->is_for_memory ? 0 : m->stage[stage].seconds))
    return false;
  m->stage[stage].seconds = seconds;
  *k = (struct mutant_check){
      .mutant = m, .stage = stage, .options = m->is_verified ? own->detecting : own->options};
  set_options(r, &k->options, seconds);
  k->child = (struct child){.o = &k->options,
                            .title = "",
                            .label = "",
                            .hooks = &mutant_hooks,
                            .ranks = cluster == NULL ? NULL : cluster->ranks,
                            .rank = cluster == NULL ? 0 : (uint32_t)(k - r->check),
                            .skips_shortening =
                                m->is_verified || !r->c->o->value[OPTION_MUTANT].given};
  r->has_failed |= !start_child(r->c, k);
  return !r->has_failed;
}

/* Starts the mutant's first open stage from this one on, or leaves the check idle. */
static void start(struct rounds *r, struct mutant_check *k, struct mutant *m, uint32_t stage) {
  const uint32_t end = (m->is_verified ? 2 : 1) * r->c->suite.n;
  while (stage < end && (m->stage[stage].is_done || !start_stage(r, k, m, stage)))
    stage++;
  k->mutant = stage < end ? m : NULL;
  if (stage < end)
    r->running++;
}

static void keep_trail(struct suite_check *own, const char *text) {
  char *copy = *text == '\0' ? NULL : strdup(text);
  if (copy == NULL)
    return;
  if (own->n_trails == SUITE_TRAILS)
    free(own->trail[--own->n_trails]);
  memmove(own->trail + 1, own->trail, own->n_trails++ * sizeof *own->trail);
  own->trail[0] = copy;
}

static bool are_done(const struct mutant_stage *stage, uint32_t n) {
  while (n > 0 && stage[n - 1].is_done)
    n--;
  return n == 0;
}

static void end_stages(const struct campaign *c, struct mutant *m) {
  for (uint32_t i = 0; i < 2 * c->suite.n; i++)
    m->stage[i].is_done = true;
}

/* A verified mutant that seems to matter is followed by its detector, in each check whose model
 * has the change. */
static void analyse(const struct campaign *c, struct mutant *m) {
  bool has_detectors = true;
  m->is_verified = true;
  m->impact = MUTATION_NO_EFFECT;
  for (uint32_t i = 0; i < c->suite.n; i++) {
    const struct parsed_model *p = c->suite.at[i].parsed;
    const struct mutation *change = c->suite.at[i].is_for_deadlocks ? NULL : m->in_check[i];
    m->stage[c->suite.n + i].is_done = change == NULL;
    if (change == NULL)
      continue;
    const enum mutation_impact impact = mutation_impact(&p->mutations, change, p->loaded.model);
    m->impact = MIN_OF(impact, m->impact);
    has_detectors &= change->detector != NULL;
  }
  if (m->impact > MUTATION_RESTRICTS || !has_detectors)
    end_stages(c, m);
}

static void record(struct campaign *c, const struct mutant_check *k) {
  const struct child *reply = &k->child;
  const char *property = reply->text[CHILD_PROPERTIES];
  struct mutant *m = k->mutant;
  if (m->report == NULL || reply->head.verdict != OUTCOME_VERIFIED || m->reason != NULL)
    m->report = arena_printf(c->loaded.arena, "%s", reply->text[CHILD_REPORT]);
  if (reply->head.verdict == OUTCOME_VIOLATED) {
    m->result = MUTANT_NOTICED;
    m->property = arena_text(c->loaded.arena, property, strcspn(property, "\n"));
    m->is_replayed = !reply->head.searched;
    keep_trail(&c->suite.at[k->stage], reply->text[CHILD_TRAIL]);
    end_stages(c, m);
  } else if (reply->head.verdict == OUTCOME_VERIFIED) {
    m->stage[k->stage].is_done = true;
    if (are_done(m->stage, c->suite.n))
      analyse(c, m);
  } else if (reply->head.verdict == OUTCOME_REJECTED) {
    m->result = MUTANT_INVALID;
    end_stages(c, m);
  } else {
    m->reason = arena_printf(c->loaded.arena, "%s", reply->text[CHILD_SENTENCE]);
  }
}

/* If all detectors are verified, the change makes no difference in any reachable state. */
static void record_detector(const struct campaign *c, const struct mutant_check *k) {
  struct mutant *m = k->mutant;
  if (k->child.head.verdict == OUTCOME_VERIFIED) {
    m->stage[k->stage].is_done = true;
    m->is_same = are_done(m->stage, 2 * c->suite.n);
    m->impact = m->is_same ? MUTATION_NO_EFFECT : m->impact;
  } else if (k->child.head.verdict != OUTCOME_INCONCLUSIVE) {
    end_stages(c, m);
  }
}

static void finish(struct rounds *r, struct mutant_check *k) {
  static const enum mutant_result group[] = {
      [MUTATION_MATTERS] = MUTANT_UNNOTICED,   [MUTATION_UNREAD] = MUTANT_UNNOTICED,
      [MUTATION_RESTRICTS] = MUTANT_RESTRICTS, [MUTATION_BOOKKEEPING] = MUTANT_BOOKKEEPING,
      [MUTATION_PRINTS] = MUTANT_PRINTING,     [MUTATION_NO_EFFECT] = MUTANT_NO_EFFECT};
  struct mutant *m = k->mutant;
  assert(m != NULL);
  struct arena *reply = arena_open_nested(r->c->loaded.arena);
  child_finish(&k->child, reply);
  struct child_head *head = &k->child.head;
  if (head->verdict == OUTCOME_INCONCLUSIVE && *k->child.text[CHILD_PROPERTIES] != '\0')
    head->verdict = OUTCOME_VIOLATED; /* in a weak reading, which the model passes */
  r->running--;
  r->spent += head->elapsed;
  if (head->is_void) /* the round for memory runs in rank 0 */
    m->lacks_memory = true;
  else if (m->is_verified)
    record_detector(r->c, k);
  else
    record(r->c, k);
  if (!head->is_void && head->verdict == OUTCOME_INCONCLUSIVE) {
    const bool is_late = head->elapsed >= m->stage[k->stage].seconds;
    const bool is_excused = !m->is_verified && (m->is_accepted || m->is_known_undecided);
    m->lacks_time |= is_late && !is_excused;
    m->lacks_memory |= !is_late && !is_excused && head->may_lack_memory && r->width > 1;
  }
  arena_close(reply);
  start(r, k, m, k->stage + 1);
  if (m->is_verified && k->mutant == NULL)
    m->result =
        m->is_accepted && m->impact <= MUTATION_RESTRICTS ? MUTANT_ACCEPTED : group[m->impact];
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
  r->is_for_memory = is_for_memory;
  r->width = is_for_memory ? 1 : MIN_OF(n, r->cores);
  for (struct mutant *m = first; m < end; m++) {
    if (!(is_for_memory ? m->lacks_memory : m->lacks_time))
      continue;
    while (r->running == r->width)
      await(r);
    struct mutant_check *k = r->check;
    while (k->mutant != NULL)
      k++;
    m->lacks_time = m->lacks_memory = false;
    start(r, k, m, 0);
  }
  while (r->running > 0)
    await(r);
  return n > 0;
}

/* True if a property that the user has written has noticed a mutant, or still might. */
static bool may_have_strong_property(const struct campaign *c) {
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++)
    if ((m->result == MUTANT_UNDECIDED && m->reason == NULL) ||
        (m->property != NULL && strcmp(m->property, PROPERTY_DEADLOCKS) != 0 &&
         strcmp(m->property, PROPERTY_MODEL_ERRORS) != 0))
      return true;
  return c->o->value[OPTION_MUTANT].given;
}

/* Data that only properties read is no bookkeeping if those notice nothing. */
static void conclude(struct campaign *c) {
  const bool are_weak = !may_have_strong_property(c);
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    if (m->result == MUTANT_BOOKKEEPING && are_weak)
      m->result = m->is_accepted ? MUTANT_ACCEPTED : MUTANT_UNNOTICED;
    if (m->result == MUTANT_UNDECIDED && m->is_accepted)
      m->result = MUTANT_ACCEPTED;
  }
}

/* A child's budget counts the memory that it shares with this process. */
static uint32_t count_cores(const struct campaign *c, uint64_t memory) {
  const uint64_t asked = c->o->value[OPTION_THREADS].number;
  uint64_t cores = asked > 0 ? asked : threads_automatic(memory);
  if (c->o->cluster != NULL)
    return c->o->cluster->ranks->n;
  for (uint32_t i = 0; i < c->suite.n; i++)
    cores = MIN_OF(cores, memory / (c->suite.at[i].model.head.resident + 1));
  return (uint32_t)MAX_OF(cores, 1);
}

bool campaign_run(struct campaign *c) {
  struct arena *arena = c->loaded.arena;
  struct rounds r = {
      .c = c, .memory = budget_limit(c->loaded.budget), .factor = 1, .allowed = INFINITY};
  r.cores = count_cores(c, r.memory);
  r.check = ARENA_ARRAY(arena, r.cores, struct mutant_check);
  r.awaited = ARENA_ARRAY(arena, r.cores, struct child *);
  for (uint32_t i = 0; i < c->suite.n; i++)
    r.spent += c->suite.at[i].model.head.elapsed;
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    m->stage = ARENA_ARRAY(arena, 2 * (size_t)c->suite.n, struct mutant_stage);
    m->lacks_time = m->result == MUTANT_UNDECIDED;
  }
  run_round(&r, false);
  r.allowed = 2 * r.spent + RETRY_SECONDS;
  for (bool has_run = true; has_run;) {
    r.factor *= GROWTH;
    has_run = run_round(&r, false);
    has_run |= run_round(&r, true);
  }
  child_show_progress("");
  conclude(c);
  return !r.has_failed;
}
