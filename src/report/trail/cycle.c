/* cycle.c - replays a lasso to find what stays the same in its cycle. See cycle.h. */
#include "report/trail/cycle.h"

#include "report/format/style.h"
#include "report/trail/waiters.h"
#include "ts/describe/value.h"
#include "ts/movers.h"
#include "ts/product/product.h"

#include "base/bits.h"
#include "base/guard.h"

#include <assert.h>
#include <string.h>

/* ---- analysis ---- */

struct process {
  const struct ts_owner *owner;
  bool moves, is_exempt;
  uint32_t enabled; /* the number of states in which it is enabled */
  uint32_t counted; /* the last step counted in `enabled`, so that no state counts twice */
};

struct analysis {
  const struct ts *ts;
  struct cycle *cycle;
  struct movers *movers;
  struct process *process; /* by component */
  uint32_t cycle_start, step;
  uint8_t *state; /* before the step */
  uint32_t length;
  bool has_effect; /* the step changes the model's state */
  uint64_t ticks;  /* the ticks that are left */
  bool is_stopped;
};

/* An idle process may count for minutes in an atomic sequence, in data that the search left
 * out. */
enum { DESCRIPTION_TICKS = 1024 };

static int32_t spend_tick(void *context) {
  struct analysis *f = context;
  if (f->ticks > 0)
    f->ticks--;
  return f->ticks == 0 || guard_tick(NULL);
}

static void note_move(void *context, const struct ts_mover *mover) {
  const struct analysis *f = context;
  f->process[mover->component].moves |= !mover->is_arrival;
  met_conditions_take(&f->cycle->conditions, mover, f->step, f->has_effect);
}

static void note_enabled(void *context, const struct ts_mover *mover) {
  const struct analysis *f = context;
  struct process *p = &f->process[mover->component];
  if (mover->is_arrival)
    return;
  met_conditions_enable(&f->cycle->conditions, mover, f->step);
  p->is_exempt = mover->is_exempt || (mover->is_unfair && (p->is_exempt || p->enabled == 0));
  p->owner = mover->owner;
  if (p->counted != f->step)
    p->enabled++;
  p->counted = f->step;
}

/* Compares the model's parts of two states of a product. */
static bool has_changed(const struct analysis *f, const struct search_walk *walk) {
  const size_t start = (size_t)(ts_product_system(f->state) - f->state);
  return f->length != walk->length ||
         memcmp(f->state + start, walk->state + start, f->length - start) != 0;
}

/* Ignores the steps before the cycle. */
static void note_step(struct analysis *f, const struct search_walk *walk) {
  f->step = walk->n;
  if (walk->n < f->cycle_start)
    return;
  const struct propositions values = propositions_read(f->ts, walk->state, walk->length);
  if (walk->n == f->cycle_start) {
    f->cycle->values = values;
  } else {
    f->cycle->constant &= ~propositions_changed(f->cycle->values, values);
    met_premises_note(&f->cycle->premises, f->ts, walk);
    f->cycle->is_deadlock = steps_is_deadlocked(f->ts, walk->edge, walk->state, walk->length);
    if (ts_assumed_fairness(f->ts->shape) != NULL) {
      f->has_effect = has_changed(f, walk);
      f->cycle->stops = ts_product_has_stopped(f->state);
      ts_product_undo_stop(f->state);
    }
    movers_of_event(f->movers, f->state, f->length, walk->edge->event, note_move, f);
    f->is_stopped = !movers_of_state(f->movers, f->state, f->length, note_enabled, f);
    met_conditions_end_step(&f->cycle->conditions, f->step);
  }
  ts_copy(f->ts->shape, f->state, walk->state, walk->length);
  f->length = walk->length;
}

/* False if the replay fails, or the ticks are used up. */
static bool replay(struct analysis *f, const struct search_trail *trail,
                   struct budget *budget) {
  struct search_walk walk;
  search_walk_open(&walk, f->ts, trail, budget);
  while (!f->is_stopped && search_walk_next(&walk))
    note_step(f, &walk);
  return search_walk_close(&walk) && !f->is_stopped;
}

/* The name of the instance that occupies a process slot in `state`; NULL if the slot is
 * empty. */
static const char *instance_name(const struct ts_shape *shape, uint32_t component,
                                 const uint8_t *state) {
  const char *name = shape->component[component].name;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    if (!v->is_location || v->component != component)
      continue;
    if (ts_slot_exists(shape, v->first_slot, state))
      return v->name;
    name = NULL;
  }
  return name;
}

/* The weakest fairness that excludes a cycle in which this process never moves: weak if it is
 * always enabled, strong if it sometimes is, and otherwise none. */
static enum search_fairness excluded_by(const struct cycle *cycle,
                                        const struct cycle_idler *idler) {
  return idler->enabled == cycle->length ? SEARCH_WEAK
         : idler->enabled > 0            ? SEARCH_STRONG
                                         : SEARCH_UNFAIR;
}

/* Lists the idlers, names the other processes, and finds the weakest fairness that excludes
 * the cycle. */
static void list_idlers(const struct analysis *f, struct cycle_idler *idle) {
  const struct ts_shape *shape = f->ts->shape;
  struct cycle *cycle = f->cycle;
  for (uint32_t c = 0; c < shape->n_components; c++) {
    if (!movers_is_process(shape, c))
      continue;
    const struct cycle_idler idler = {.name = instance_name(shape, c, f->state),
                                      .owner = f->process[c].owner,
                                      .enabled = f->process[c].enabled,
                                      .is_exempt = f->process[c].is_exempt};
    if (f->process[c].moves)
      roster_add(&cycle->moving, idler.name != NULL ? idler.name : shape->component[c].name);
    if (f->process[c].moves || idler.name == NULL)
      continue;
    idle[cycle->n_idle++] = idler;
    if (idler.enabled > 0 && !idler.is_exempt && cycle->excluded_by != SEARCH_WEAK)
      cycle->excluded_by = excluded_by(cycle, &idler);
  }
}

/* Finds what the blocked idlers wait for. The last state of the cycle is also its first. */
static void explain_blocked(const struct analysis *f, struct cycle_idler *idle,
                            struct arena *arena) {
  struct cycle *cycle = f->cycle;
  struct ts_waiters all = {0};
  if (cycle->n_idle > 0)
    ts_explain_waiters(f->ts, f->state, arena, &all);
  struct ts_waiter *blocked = ARENA_ARRAY(arena, all.n, struct ts_waiter);
  struct ts_waiter *resting = ARENA_ARRAY(arena, all.n, struct ts_waiter);
  for (uint32_t i = 0; i < all.n; i++)
    for (uint32_t k = 0; k < cycle->n_idle; k++) {
      if (idle[k].enabled > 0 || strcmp(idle[k].name, all.at[i].process) != 0)
        continue;
      idle[k].has_ended = all.at[i].has_ended;
      idle[k].is_waiter = true;
      resting[cycle->resting.n++] = all.at[i];
      if (!idle[k].has_ended)
        blocked[cycle->blocked.n++] = all.at[i];
    }
  cycle->blocked.at = blocked;
  cycle->resting.at = resting;
}

bool cycle_analyse(const struct ts *ts, const struct search_trail *trail, struct budget *budget,
                   struct arena *arena, bool may_give_up, struct cycle *cycle) {
  const uint32_t n = ts->shape->n_components;
  *cycle = (struct cycle){0};
  if (trail->n_cycle == 0)
    return false;
  struct cycle_idler *idle = ARENA_ARRAY(arena, n, struct cycle_idler);
  struct analysis f = {.ts = ts,
                       .cycle = cycle,
                       .ticks = may_give_up ? DESCRIPTION_TICKS : UINT64_MAX,
                       .process = ARENA_ARRAY(arena, n, struct process),
                       .cycle_start = trail->n_events - trail->n_cycle,
                       .state = arena_alloc(arena, ts_stride(ts->shape) + 8u)};
  cycle->constant = bits_lowest(propositions_count(ts));
  cycle->premises = met_premises_list(ts, arena);
  cycle->conditions = met_conditions_list(ts, arena);
  f.movers = movers_open(ts, budget);
  if (f.movers != NULL)
    movers_allow_stop(f.movers, spend_tick, &f);
  const bool ok = f.movers != NULL && replay(&f, trail, budget);
  movers_close(f.movers);
  if (!ok)
    return false;
  cycle->length = trail->n_cycle;
  cycle->idle = idle;
  cycle->start = f.cycle_start;
  list_idlers(&f, idle);
  explain_blocked(&f, idle, arena);
  return true;
}

bool cycle_is_fair(const struct cycle *cycle, enum search_fairness fairness) {
  assert(fairness != SEARCH_STATED);
  return (cycle->excluded_by == SEARCH_UNFAIR || cycle->excluded_by > fairness) &&
         met_conditions_are_met(&cycle->conditions);
}

/* ---- output ---- */

const char *cycle_fairness_name(enum search_fairness fairness) {
  static const char *const name[] = {NULL, "weak", "strong", "stated"};
  return name[fairness];
}

static void print_enabled(const struct cycle *cycle, uint32_t enabled, const char *subject,
                          FILE *out) {
  if (enabled >= cycle->length)
    fprintf(out, ", although %s could in every state", subject);
  else
    fprintf(out, ", although %s could in %u of the %u states", subject, enabled, cycle->length);
}

static void print_untaken(const struct cycle *cycle, const struct steps *steps) {
  enum { MAX_SHOWN = 3 };
  const int indent = steps_indent(steps);
  const uint32_t n = cycle->untaken.n,
                 n_shown = steps->is_unfolded || n < MAX_SHOWN ? n : MAX_SHOWN;
  for (uint32_t i = 0; i < n_shown; i++) {
    const struct untaken_option *o = &cycle->untaken.at[i];
    fprintf(steps->out, "%*s%s%s%s never takes %s at %s:%u", indent, "",
            style_on(steps->color, STYLE_NAME), o->process, style_off(steps->color),
            o->is_alone                                                 ? "the step"
            : o->choice != NULL && o->choice->kind == TS_CHOICE_MESSAGE ? "some message"
                                                                        : "the option",
            steps_file(steps, o->position.file), o->position.line);
    for (const struct ts_call *c = o->call; c != NULL; c = c->outer)
      fprintf(steps->out, " in the call %s at %s:%u:%u", c->text,
              steps_file(steps, c->position.file), c->position.line, c->position.column);
    if (cycle->stops)
      fputs(", although it could", steps->out);
    else if (!o->is_value)
      print_enabled(cycle, o->enabled, "it", steps->out);
    fprintf(steps->out, ":\n%*s%s\n", indent + 2, "", o->statement);
  }
  if (n > n_shown)
    fprintf(steps->out, "%*sand %u more, which --details lists\n", indent, "", n - n_shown);
}

static bool idle_alike(const struct cycle_idler *a, const struct cycle_idler *b) {
  return a->enabled == b->enabled && a->is_exempt == b->is_exempt &&
         a->is_waiter == b->is_waiter;
}

/* Prints a line about the idlers that are like this one, if it is the first of them. */
static void print_idlers(const struct cycle *cycle, const struct cycle_idler *first,
                         const struct steps *steps) {
  struct roster names = {0};
  for (uint32_t j = 0; j < cycle->n_idle; j++) {
    const struct cycle_idler *i = &cycle->idle[j];
    if (idle_alike(i, first) && i < first)
      return;
    else if (idle_alike(i, first))
      roster_add(&names, i->name);
  }
  fprintf(steps->out, "%*s%s%s%s never move%s", steps_indent(steps), "",
          style_on(steps->color, STYLE_NAME), roster_text(&names).at, style_off(steps->color),
          names.n == 1 ? "s" : "");
  if (first->enabled > 0 && cycle->stops)
    fprintf(steps->out, ", although %s could", names.n == 1 ? "it" : "they");
  else if (first->enabled > 0)
    print_enabled(cycle, first->enabled, names.n == 1 ? "it" : "they", steps->out);
  else
    fprintf(steps->out, ", and cannot: %s blocked in every state",
            names.n == 1 ? "it is" : "they are");
  if (first->is_exempt)
    fputs(steps->ts->shape->fairness != NULL ? "; 'unfair' permits that"
                                             : "; --unfair permits that",
          steps->out);
  fputc('\n', steps->out);
}

/* Its first words stand out. */
static void print_advice(const char *advice, const struct steps *steps) {
  const int head = advice == NULL ? 0 : (int)strcspn(advice, ":.");
  if (advice != NULL)
    fprintf(steps->out, "%*s%s%.*s%s%s\n", steps->number_width + 2, "",
            style_on(steps->color, STYLE_WARN), head, advice, style_off(steps->color),
            advice + head);
}

static void print_blocked(const struct cycle *cycle, const struct steps *steps) {
  bool has_stuck = false;
  for (uint32_t i = 0; i < cycle->resting.n; i++)
    has_stuck |= waiters_is_stuck(&cycle->resting.at[i]);
  const int indent = steps->number_width + 2;
  if (has_stuck && cycle->moving.n > 0)
    fprintf(steps->out, "%*sblocked throughout (with the values after step %u)\n", indent, "",
            cycle->start);
  waiters_print_stuck(&cycle->resting, steps, cycle->moving.n > 0 ? indent + 2 : indent);
  waiters_print_idle(&cycle->resting, NULL, steps, indent);
}

/* A screen may have room only for the first lines. So the conditions of stated fairness and the
 * blocked processes, which may be many, follow the advice. */
void cycle_print(const struct cycle *cycle, const struct steps *steps) {
  const int indent = steps->number_width + 2;
  const uint32_t n_moving = cycle->moving.n;
  if (cycle->length == 0 ||
      (cycle->constant == 0 && n_moving + cycle->n_idle + cycle->premises.n == 0))
    return;
  fprintf(steps->out, "%*sin the cycle%s:\n", indent, "",
          cycle->is_deadlock ? ", which stays in a deadlock"
          : cycle->stops     ? ", which stays where no fair step is enabled"
                             : "");
  steps_propositions(steps, "throughout: ", cycle->values, cycle->constant);
  met_premises_print(&cycle->premises, steps);
  if (cycle->n_idle == 0 && n_moving > 0)
    fprintf(steps->out, "%*severy process moves\n", indent + 2, "");
  else if (n_moving > 0)
    fprintf(steps->out, "%*sonly %s move%s\n", indent + 2, "", roster_text(&cycle->moving).at,
            n_moving == 1 ? "s" : "");
  const bool is_stated = steps->ts->shape->fairness != NULL;
  if (is_stated && cycle->advice != NULL) {
    print_advice(cycle->advice, steps);
    fprintf(steps->out, "%*sthe stated fairness permits this run:\n", indent, "");
  }
  if (n_moving > 0)
    met_conditions_print(&cycle->conditions, steps);
  for (uint32_t i = 0; i < cycle->n_idle; i++)
    if (!cycle->idle[i].is_waiter)
      print_idlers(cycle, &cycle->idle[i], steps);
  print_untaken(cycle, steps);
  if (!is_stated)
    print_advice(cycle->advice, steps);
  print_blocked(cycle, steps);
}

static void write_untaken(const struct untaken *untaken, struct json *json) {
  json_open_array(json, "untaken", false);
  for (uint32_t i = 0; i < untaken->n; i++) {
    const struct untaken_option *o = &untaken->at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "process", o->process);
    steps_write_position(json, &o->position);
    json_put_string(json, "statement", o->statement);
    json_put_unsigned(json, "enabled", o->enabled);
    steps_write_calls(json, o->call);
    json_close_object(json);
  }
  json_close_array(json);
}

void cycle_write_json(const struct cycle *cycle, struct json *json) {
  if (cycle == NULL || cycle->length == 0) {
    json_put_null(json, "cycle");
    return;
  }
  json_open_object(json, "cycle", false);
  json_put_unsigned(json, "length", cycle->length);
  json_open_array(json, "idle", false);
  for (uint32_t i = 0; i < cycle->n_idle; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "process", cycle->idle[i].name);
    json_put_unsigned(json, "enabled", cycle->idle[i].enabled);
    json_put_bool(json, "ended", cycle->idle[i].has_ended);
    if (cycle->idle[i].is_exempt)
      json_put_bool(json, "unfair", true);
    json_close_object(json);
  }
  json_close_array(json);
  waiters_write_json(&cycle->blocked, json, "blocked");
  if (cycle->untaken.n > 0)
    write_untaken(&cycle->untaken, json);
  met_premises_write_json(&cycle->premises, json);
  met_conditions_write_json(&cycle->conditions, json);
  json_put_string(json, "advice", cycle->advice);
  json_put_bool(json, "stops", cycle->stops);
  json_put_string(json, "excluded_by", cycle_fairness_name(cycle->excluded_by));
  json_close_object(json);
}
