/* run.c - `cairn spin`: replay of a trail, and simulation, in Spin's format.
 *
 * Spin numbers statements where Cairn numbers events, so the statements of an atomic sequence
 * are listed one by one. Variables are known, and shown, only after the whole event.
 */
#include "cli/command.h"
#include "cli/sim/events.h"
#include "cli/spin/spin.h"
#include "cli/spin/state.h"
#include "cli/spin/verify.h"
#include "cli/trail/display.h"

#include "base/bits.h"
#include "base/exit_status.h"
#include "options/errors.h"
#include "report/trail/details.h"
#include "report/trail/steps.h"
#include "ts/drawn.h"
#include "ts/memory.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

struct run {
  struct spin *s;
  const struct ts *ts;
  const struct search_trail *trail;  /* NULL in a simulation */
  struct steps steps;                /* `previous` is the current state */
  uint64_t step, max_steps, skipped; /* statements so far, and the values of -u and -j */
  uint32_t created, columns;         /* processes created, and those in the heading of -c */
  const struct ts_action *action;    /* the action whose messages and output are being shown */
  bool is_read;                      /* steps.inside holds the event that is shown next */
  bool is_pan;                       /* the format is that of pan -r */
  bool stops_inside;                 /* the last event is shown only up to its failure */
};

/* ---- the dialogue of spin -X -i ---- */

enum { MAX_STATEMENTS = 20 };

/* The paths through an atomic sequence are separate choices, so their statements are listed. */
static void print_choice(struct steps *steps, const struct ts *ts, struct ts_event event) {
  struct inside *inside = steps->inside;
  const bool is_known =
      inside != NULL && inside_read(inside, ts, steps->previous, steps->previous_length, event);
  uint32_t n = 0;
  for (uint32_t i = 0; i < (is_known ? inside->n_steps : 1) && n < MAX_STATEMENTS; i++) {
    const uint32_t number = is_known ? inside_action(inside, i) : event.action;
    const struct ts_mover *m = ts->shape->action[number].mover;
    if (ts->shape->action[number].n_movers == 0 || m->owner == NULL)
      continue;
    if (n++ == 0) {
      spin_print_process(m->owner, ":1", m->position);
      printf(" (state %u) [", number + 1);
    }
    printf("%s%s", n > 1 ? "; " : "", m->text == NULL || *m->text == '\0' ? "-end-" : m->text);
  }
  puts("]");
}

/* spin -X -i: asks which event to take, unless there is only one. TS_NONE: the user quits. */
static uint32_t spin_ask(struct steps *steps, const struct ts *ts,
                         const struct ts_batch *batch) {
  unsigned long choice = batch->n == 1 ? 1 : 0;
  for (char word[32]; choice < 1 || choice > batch->n; choice = strtoul(word, NULL, 10)) {
    puts("Select a statement");
    for (uint32_t i = 0; i < batch->n; i++) {
      printf("\tchoice %u: ", i + 1);
      print_choice(steps, ts, batch->edge[i].event);
    }
    printf("Make Selection %u\n\n", batch->n);
    if (fflush(stdout) != 0 || scanf("%31s", word) != 1 || *word == 'q')
      return TS_NONE;
  }
  return (uint32_t)choice - 1;
}

/* ---- steps ---- */

static bool shows(const struct run *r, enum spin_setting setting) {
  return spin_has(r->s, setting) && r->step >= r->skipped;
}

static struct value_name channel_name(const struct inside_note *note) {
  struct value_name name = inside_channel_name(note);
  if (note->channel != NULL)
    snprintf(name.at, sizeof name.at, "%s",
             value_local_name(&note->channel->scope, note->channel->name));
  return name;
}

static void print_in_column(struct run *r, const struct inside_note *note, const char *text,
                            uint32_t pid) {
  if (r->columns < r->created) {
    fputs("q\\p", stdout);
    for (r->columns = 0; r->columns < r->created; r->columns++)
      printf(" %3u", r->columns);
    fputc('\n', stdout);
  }
  printf("%3u", note->number);
  for (uint32_t i = 0; i < pid; i++)
    fputs("   .", stdout);
  printf("   %s%c%s\n", channel_name(note).at, note->kind == TS_TRACE_SEND ? '!' : '?', text);
}

/* True if -q hides the messages of this channel. */
static bool is_hidden(const struct run *r, uint32_t queue) {
  for (uint32_t i = 0; i < r->s->hidden_queues.n; i++)
    if (strtoull(r->s->hidden_queues.at[i], NULL, 10) == queue)
      return true;
  return false;
}

/* Prints a send, receive or printf of the current action. In a rendezvous the receiver is the
 * last mover. */
static void print_note(struct run *r, const struct inside_note *note) {
  const char *text = inside_text(r->steps.inside, note, ",");
  const bool sends = note->kind == TS_TRACE_SEND;
  const struct ts_mover *m =
      &r->action->mover[note->kind == TS_TRACE_RECEIVE ? r->action->n_movers - 1 : 0];
  const struct ts_owner *p = m->owner;
  if (note->kind == TS_TRACE_PRINT) {
    if (!spin_has(r->s, SPIN_NO_PRINTF) && r->step >= r->skipped)
      printf("%*s%s", spin_has(r->s, SPIN_NO_INDENT) ? 0 : 6 + 4 * (int)p->pid, "", text);
    return;
  }
  const uint32_t queue = note->number;
  if (is_hidden(r, queue))
    return;
  if (shows(r, SPIN_COLUMNS)) {
    print_in_column(r, note, text, p->pid);
  } else if (shows(r, sends ? SPIN_SENDS : SPIN_RECEIVES)) {
    spin_print_mover(r->step, p, m->position);
    if (spin_has(r->s, SPIN_FRONT_END) && spin_has(r->s, SPIN_STATEMENTS)) {
      printf(" (state -)\t[values: %u%c%s]\n", queue, sends ? '!' : '?', text);
      return;
    }
    const bool is_rendezvous = note->channel != NULL && note->channel->capacity == 0;
    printf(" %s %s\t%s queue %u (%s)\n",
           !sends          ? "Recv"
           : is_rendezvous ? "Sent"
                           : "Send",
           text, sends ? "->" : "<-", queue, channel_name(note).at);
  }
}

static void print_statements(const struct run *r, uint32_t action) {
  for (uint32_t i = 0; i < r->action->n_movers && shows(r, SPIN_STATEMENTS); i++) {
    const struct ts_mover *m = &r->action->mover[i];
    const struct ts_owner *p = m->owner;
    if (p == NULL || p->pid != spin_number(r->s, SPIN_PROCESS, p->pid))
      continue;
    const bool ends = m->text == NULL || *m->text == '\0';
    if (ends && !r->is_pan) {
      printf("%3llu:\tproc %2u (%s:1) terminates\n", (unsigned long long)r->step, p->pid,
             p->type);
      continue;
    }
    printf("%3llu:\t", (unsigned long long)r->step);
    spin_print_process(p, r->is_pan ? "" : ":1", m->position);
    printf(" (state %u)\t[%s]\n", action + 1, ends ? "-end-" : m->text);
  }
}

static void print_failure(const struct run *r, struct ts_position position, const char *text,
                          bool is_assertion) {
  if (r->is_pan)
    return;
  fputs("spin: ", stdout);
  fail_print_clean(stdout, position.file == NULL ? r->s->model : position.file);
  printf(":%u, Error: %s\n", position.line, is_assertion ? "assertion violated" : text);
  if (is_assertion)
    printf("spin: text of failed assertion: assert(%s)\n", text);
}

static bool read_event(struct run *r, struct ts_event event) {
  return r->steps.inside != NULL && inside_read(r->steps.inside, r->ts, r->steps.previous,
                                                r->steps.previous_length, event);
}

/* Prints the statements of an event up to number `last`, and its fault if it has one. */
static void show_event(struct run *r, const struct ts_edge *edge, uint32_t last) {
  const struct ts_shape *shape = r->ts->shape;
  struct inside *inside = r->steps.inside;
  const bool is_known = r->is_read || read_event(r, edge->event);
  for (uint32_t i = 0;
       i < (is_known ? inside->n_steps : 1) && i <= last && r->step < r->max_steps; i++) {
    const uint32_t action = is_known ? inside_action(inside, i) : edge->event.action;
    r->action = &shape->action[action];
    r->step++;
    for (struct inside_note note = {0}; is_known && inside_next(inside, i, &note);)
      print_note(r, &note);
    print_statements(r, action);
  }
  if (edge->kind == TS_FINE || edge->fault >= shape->n_faults)
    return;
  const struct ts_fault *fault = &shape->fault[edge->fault];
  print_failure(r, fault->position,
                fault->spin_text != NULL ? fault->spin_text->simulator : fault->message,
                search_fault_error(shape, edge) == SEARCH_ASSERTION);
}

/* True, after a message, if the current state is a model error, as failed initial values are.
 */
static bool state_fails(const struct run *r) {
  uint32_t fault = TS_NONE;
  ts_code(r->ts)->violated(r->ts, r->steps.previous, r->steps.previous_length, 0, &fault);
  if (fault != TS_NONE)
    print_failure(r, r->ts->shape->fault[fault].position, r->ts->shape->fault[fault].message,
                  false);
  return fault != TS_NONE;
}

/* Makes `state` the current state, and prints new processes and values. `before` is NULL for
 * the initial state. */
static void enter(struct run *r, const uint8_t *before, const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = r->ts->shape;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_owner *p = shape->variable[i].scope.owner;
    if (!spin_is_alive(shape, i, state) || (before != NULL && spin_is_alive(shape, i, before)))
      continue;
    r->created++;
    if (spin_has(r->s, SPIN_COLUMNS))
      printf("proc %u = %s\n", p->pid, p->type);
    else if (shows(r, SPIN_STATEMENTS) && before != NULL && !r->is_pan)
      printf("Starting %s with pid %u\n", p->type, p->pid);
    else if (shows(r, SPIN_STATEMENTS) && r->trail == NULL)
      printf("  0:\tproc  - (:root:) creates proc %2u (%s)\n", p->pid, p->type);
  }
  if (before != NULL)
    spin_print_values(
        shape, state,
        (struct spin_values){.globals = shows(r, SPIN_GLOBALS),
                             .locals = shows(r, SPIN_LOCALS),
                             .before = spin_has(r->s, SPIN_UNCHANGED) ? NULL : before});
  ts_copy(shape, r->steps.previous, state, length);
  r->steps.previous_length = length;
}

/* pan stops at the statement that fails, even within an atomic sequence. */
static void show_until_failure(struct run *r, const struct ts_edge *edge,
                               const uint8_t *after) {
  struct details *d = r->steps.details;
  uint8_t *state = arena_alloc(r->s->arena, ts_stride(r->ts->shape));
  const bool ends = edge->kind != TS_MODEL_ERROR;
  memcpy(state, ends ? after : r->steps.previous,
         ends ? edge->length : r->steps.previous_length);
  details_read(d, r->steps.inside, r->steps.previous, r->steps.previous_length, edge->event);
  if (d->failed != TS_NONE && !d->is_obscure)
    details_failing_state(d, state);
  show_event(r, edge, d->failed);
  memcpy(r->steps.previous, state, ts_stride(r->ts->shape));
}

/* Shows the state after n events, and the last of these. False if the run is to end here. */
static bool show_step(struct run *r, uint32_t n, const struct ts_edge *edge,
                      const uint8_t *state, uint32_t length) {

  if (edge != NULL && r->stops_inside && r->trail != NULL && n == r->trail->n_events) {
    show_until_failure(r, edge, state);
    return true;
  }
  if (edge != NULL)
    show_event(r, edge, TS_NONE);
  if (edge == NULL || edge->kind != TS_MODEL_ERROR)
    enter(r, edge == NULL ? NULL : r->steps.previous, state, length);
  if (r->trail != NULL && r->trail->n_cycle > 0 &&
      n == r->trail->n_events - r->trail->n_cycle && !spin_has(r->s, SPIN_ONLY_PRINTF))
    printf("%s<<<<<START OF CYCLE>>>>>\n", r->is_pan ? "" : "  ");
  if (spin_has(r->s, SPIN_FRONT_END) && shows(r, SPIN_STATEMENTS) && edge != NULL)
    fputc('\n', stdout);
  return r->step < r->max_steps && !ferror(stdout);
}

static bool begin(struct run *r, const struct ts *ts, struct loaded *l) {
  r->ts = ts;
  r->max_steps = spin_number(r->s, SPIN_STEPS, 0);
  r->max_steps = r->max_steps == 0 ? UINT64_MAX : r->max_steps;
  r->skipped = spin_number(r->s, SPIN_SKIP, 0);
  return steps_open(&r->steps, ts, stdout, l->budget);
}

static void print_end(const struct run *r) {
  if (r->step >= r->max_steps)
    printf("-------------\ndepth-limit (-u%llu steps) reached\n",
           (unsigned long long)r->max_steps);
  else if (r->trail != NULL)
    printf("spin: trail ends after %llu steps\n", (unsigned long long)r->step);
  struct ts_waiters all;
  ts_explain_waiters(r->ts, r->steps.previous, r->s->arena, &all);
  if (r->is_pan)
    spin_print_pan_final(r->ts->shape, r->steps.previous, r->step, all);
  if (r->is_pan || spin_has(r->s, SPIN_NO_FINAL))
    return;
  if (spin_has(r->s, SPIN_COLUMNS))
    puts("-------------\nfinal state:\n-------------");
  spin_print_final(r->ts->shape, r->steps.previous, r->step, all, spin_has(r->s, SPIN_LOCALS));
  printf("%u process%s created\n", r->created, r->created == 1 && r->trail == NULL ? "" : "es");
}

/* -M draws the chart as a picture, for which Spin would start Tcl/Tk. */
static void add_chart(struct spin *s, struct spin_words *words) {
  if (!spin_has(s, SPIN_CHART))
    return;
  spin_add(s, words, "--svg=%s.svg", source_base_name(s->model));
  fputs("spin: the chart goes to ", stdout);
  fail_print_clean(stdout, source_base_name(s->model));
  puts(".svg");
}

/* ---- replay ---- */

/* False if the replay fails. */
static bool show_steps(struct run *r, struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, r->ts, r->trail, budget); search_walk_next(&walk);)
    if (!show_step(r, walk.n, walk.edge, walk.state, walk.length))
      break;
  return search_walk_close(&walk);
}

/* Prints a trail that `cairn trail` has confirmed, then its error and the final state. */
static bool show_trail(const struct display *shown) {
  const struct search_error *error = shown->error;
  struct run r = {.s = shown->context, .trail = &error->trail};
  r.is_pan = spin_has(r.s, SPIN_PAN) || spin_has(r.s, SPIN_ONLY_PRINTF);
  r.stops_inside = r.is_pan && error->in_last_event;
  struct budget *budget = shown->loaded->budget;
  const bool fine = begin(&r, shown->ts, shown->loaded) && show_steps(&r, budget);
  if (fine && r.step < r.max_steps && !error->in_last_event && error->kind == SEARCH_CLAIM) {
    const struct ts_property *p = &r.ts->shape->property[error->index];
    const bool is_formula = p->kind == TS_PROPERTY_FORMULA;
    const struct claim *claim = r.ts->shape->product_of;
    print_failure(&r, claim != NULL && p->position.line == 0 ? claim->position : p->position,
                  is_formula ? p->text : "end state in claim reached", is_formula);
  }
  if (fine && r.step < r.max_steps && !error->in_last_event &&
      error->kind == SEARCH_MODEL_ERROR)
    state_fails(&r);
  if (fine && r.is_pan &&
      (error->in_last_event || error->kind == SEARCH_CLAIM ||
       error->kind == SEARCH_MODEL_ERROR))
    printf("pan:1: %s (at depth %llu)\n", spin_error_text(r.s->arena, r.ts->shape, error),
           (unsigned long long)r.step);
  if (fine)
    print_end(&r);
  steps_close(&r.steps, budget);
  return fine || loaded_fail(shown->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
}

/* pan writes to the current directory, and Spin looks beside the model. */
static const char *find_trail(const struct spin *s) {
  if (spin_has(s, SPIN_TRAIL))
    return s->set[SPIN_TRAIL];
  const uint64_t n = spin_number(s, SPIN_REPLAY, 0);
  const char *number = n == 0 ? "" : s->set[SPIN_REPLAY];
  const char *suffix = spin_has(s, SPIN_SUFFIX) ? s->set[SPIN_SUFFIX] : "trail";
  const char *here =
      arena_printf(s->arena, "%s%s.%s", source_base_name(s->model), number, suffix);
  const char *beside = arena_printf(s->arena, "%s%s.%s", s->model, number, suffix);
  if (access(here, F_OK) == 0 || access(beside, F_OK) == 0)
    return access(here, F_OK) == 0 ? here : beside;
  fail_with(SPIN_FAILED,
            "cannot find trail file %s: verify the model first, or name the file with -k",
            here);
  return NULL;
}

static void warn_if_newer(const struct spin *s, const char *trail) {
  struct stat model, written;
  if (spin_has(s, SPIN_PAN) || stat(s->model, &model) != 0 || stat(trail, &written) != 0 ||
      model.st_mtime <= written.st_mtime)
    return;
  fputs("spin: warning, \"", stdout);
  fail_print_clean(stdout, s->model);
  fputs("\" is newer than ", stdout);
  fail_print_clean(stdout, trail);
  fputc('\n', stdout);
}

/* spin -t and pan -r: replays a trail through `cairn trail`. */
int spin_replay(struct spin *s) {
  const char *trail = find_trail(s);
  if (trail == NULL)
    return SPIN_FAILED;
  warn_if_newer(s, trail);
  if (spin_has(s, SPIN_REPLAY_COLUMNS))
    s->set[SPIN_COLUMNS] = "";
  if (spin_has(s, SPIN_ONLY_PRINTF))
    s->set[SPIN_NO_INDENT] = "";
  else if (spin_has(s, SPIN_PAN) && !spin_has(s, SPIN_COLUMNS))
    s->set[SPIN_STATEMENTS] = "";
  struct spin_words words = spin_command(s, "trail");
  spin_add(s, &words, "--warn=no-spin");
  add_chart(s, &words);
  struct options *o = spin_options(s, words, trail);
  struct spin_messages messages;
  if (o == NULL)
    return SPIN_FAILED;
  spin_messages_hold(&messages, o);
  const int status =
      spin_has(s, SPIN_CHART) ? command_trail(o) : command_trail_with(o, show_trail, s);
  spin_messages_release(&messages, status == 0, spin_has(s, SPIN_VERBOSE));
  return status == 0 ? 0 : SPIN_FAILED;
}

/* ---- simulation ---- */

/* Lists the events of the current state, and chooses one if there are any. An event that would
 * go beyond -u is replaced by a drawn one, which ends there. False if memory ran out. */
static bool choose_event(struct run *r, struct sim_events *events, uint32_t holder,
                         uint64_t *random, uint32_t *i) {
  const struct ts_batch *batch = &events->expand.batch;
  const uint64_t left = r->max_steps - r->step;
  if (events->drawn != NULL)
    drawn_limit(events->drawn, left);
  if (!sim_events_list(events, r->steps.previous, r->steps.previous_length, holder, random))
    return false;
  if (batch->n > 0 && spin_has(r->s, SPIN_INTERACTIVE)) {
    *i = spin_ask(&r->steps, r->ts, batch);
    return true;
  }
  while (batch->n > 0) {
    *i = (uint32_t)(bits_next_random(random) % batch->n);
    r->is_read = read_event(r, batch->edge[*i].event);
    if (!r->is_read || r->steps.inside->n_steps <= left || events->are_drawn ||
        events->drawn == NULL)
      break;
    if (!sim_events_draw(events, r->steps.previous, r->steps.previous_length, holder, random))
      return false;
  }
  return true;
}

/* Takes random steps until no process can move, an error occurs or -u is reached. False if
 * memory ran out. */
static bool walk(struct run *r, struct sim_events *events, uint64_t random, bool *has_failed) {
  const struct expand *expand = &events->expand;
  uint32_t holder = TS_NONE;
  uint8_t *row = expand->batch.rows;
  memset(row, 0, expand->batch.stride);
  ts_memory_request(r->ts, TS_MEMORY_RESET);
  const uint32_t length = ts_code(r->ts)->initial(r->ts, 0, row);
  bool continues = show_step(r, 0, NULL, row, length);
  *has_failed = state_fails(r);
  while (continues && !*has_failed) {
    uint32_t i = 0;
    if (!choose_event(r, events, holder, &random, &i))
      return false;
    if (expand->batch.n == 0 || i == TS_NONE)
      break;
    const struct ts_edge *edge = &expand->batch.edge[i];
    holder = sim_events_holder(events, i);
    continues = show_step(r, 0, edge, expand_row(expand, i), edge->length);
    *has_failed = edge->kind != TS_FINE;
  }
  for (uint32_t i = 0; i < r->ts->shape->n_variables && expand->batch.n == 0 && !*has_failed;
       i++)
    if (spin_is_alive(r->ts->shape, i, r->steps.previous)) {
      printf("%*stimeout\n", spin_has(r->s, SPIN_NO_INDENT) ? 0 : 6, "");
      break;
    }
  print_end(r);
  return true;
}

/* Returns the exit status; *fine is false after a message. */
static int simulate(struct spin *s, const struct options *o, uint64_t seed, bool *fine) {
  struct loaded l;
  struct run r = {.s = s};
  struct sim_events events = {0};
  bool has_failed = false;
  *fine = loaded_start(&l, o);
  l.process_slots = IR_MAX_LIVE;
  l.how.reads_input = true;
  *fine = *fine && loaded_parse(&l, NULL, 0) && loaded_compile(&l, false);
  if (*fine) {
    *fine = (sim_events_open(&events, &l, (struct sim_events_config){l.ts, seed, 0, false}) &&
             begin(&r, events.model, &l) && expand_open(&events.expand, r.ts, l.budget) &&
             walk(&r, &events, seed, &has_failed)) ||
            loaded_fail(&l, EXIT_INCONCLUSIVE, "the memory budget was reached");
    steps_close(&r.steps, l.budget);
    sim_events_close(&events);
  }
  loaded_close(&l);
  return *fine && !has_failed ? 0 : SPIN_FAILED;
}

/* -M, and -i without -X, are left to `cairn sim`. As in Spin, claims play no part. */
int spin_simulate(struct spin *s) {
  struct spin_words words = spin_command(s, "sim");
  const bool is_interactive = spin_has(s, SPIN_INTERACTIVE) && !spin_has(s, SPIN_FRONT_END);
  const bool draws = spin_has(s, SPIN_CHART);
  spin_add(s, &words, "--claim=none");
  add_chart(s, &words);
  if (is_interactive)
    spin_add(s, &words, "--interactive");
  if (draws && !is_interactive && spin_number(s, SPIN_STEPS, 0) > 0)
    spin_add(s, &words, "--steps=%s", s->set[SPIN_STEPS]);
  const unsigned long long seed = spin_number(
      s, SPIN_SEED, ((uint64_t)time(NULL) * 4194319 + (uint64_t)getpid()) % INT32_MAX);
  if (draws && !is_interactive)
    spin_add(s, &words, "--seed=%llu", seed);
  struct options *o = spin_options(s, words, NULL);
  struct spin_messages messages;
  if (o == NULL)
    return SPIN_FAILED;
  spin_messages_hold(&messages, o);
  bool fine = !(is_interactive || draws) || command_sim(o) <= EXIT_VIOLATED;
  const int status = is_interactive || draws ? !fine : simulate(s, o, seed, &fine);
  spin_messages_release(&messages, fine, spin_has(s, SPIN_VERBOSE));
  if (fine && spin_has(s, SPIN_SHOW_SEED))
    printf("seed used: %llu\n", seed);
  return status;
}
