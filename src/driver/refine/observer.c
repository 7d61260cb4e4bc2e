/* observer.c - see observer.h. */
#include "driver/refine/observer.h"

#include "base/characters.h"
#include "ts/refine/monitored.h"

#include <assert.h>
#include <string.h>

bool observer_guard(struct refinement *r, void (*work)(void *context), void *context) {
  jmp_buf at;
  volatile bool is_done = false;
  pthread_mutex_lock(&r->lock);
  jmp_buf *const outer = arena_guard(r->arena, &at);
  if (setjmp(at) == 0) {
    work(context);
    is_done = true;
  }
  arena_guard(r->arena, outer);
  pthread_mutex_unlock(&r->lock);
  return is_done;
}

static bool is_of_model(const struct observer *o) {
  return o->file == &o->refinement->model;
}

/* ---- observations ---- */

/* Moves the set, or extends the word. False if the observation is rejected. */
static bool observe(struct observer *o, int32_t *number, const char *text) {
  struct refinement *r = o->refinement;
  struct subsets *subsets = &o->specification->subsets;
  const uint32_t from = (uint32_t)*number;
  const uint32_t observation = line_set_add(&r->observations, r->arena, text);
  const uint32_t to = is_of_model(o) ? subsets_move(subsets, from, observation)
                                     : subsets_append(subsets, from, observation);
  if (o->log != NULL)
    *ARENA_PUSH(r->arena, o->log) = (struct subsets_move){from, observation, to};
  r->has_observed |= is_of_model(o) && (from != SUBSETS_START || r->shown.n == 0);
  *number = to == TS_NONE ? *number : (int32_t)to;
  return to != TS_NONE;
}

static bool read_line(void *observer, struct line_cursor *cursor, const char *text,
                      bool is_whole, uint32_t statement) {
  struct observer *o = observer;
  if (!is_whole)
    return true;
  if (statement != MONITORED_END_OF_STEP)
    o->file->prints[statement] |= OBSERVER_COUNTED;
  return observe(o, &cursor->count, text);
}

/* The files may number an mtype differently, so its values stand there by name. */
static const char *text_of_values(const struct observer *o, const int32_t *value, uint32_t n) {
  struct arena *arena = o->refinement->arena;
  struct characters text = {0};
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_type *type = o->file->element[i].type;
    if (type != NULL && (uint32_t)value[i] < type->n_values && type->values[value[i]] != NULL)
      characters_printf(arena, &text, "%c%s", OBSERVER_SEPARATOR, type->values[value[i]]);
    else
      characters_printf(arena, &text, "%c%d", OBSERVER_SEPARATOR, value[i]);
  }
  return characters_text(&text);
}

static const char *text_of_print(struct observer *o, const struct answers_question *q) {
  const struct ts_notes *notes = ts_notes(o->file->loaded->ts->shape);
  const struct inside_note print = {
      .n_values = q->n, .value = q->argument, .unknown = q->unknown};
  const char *text = lines_format(&o->lines, notes->statement[q->statement].format, &print);
  if (strchr(text, '\n') != NULL && text[strspn(text, " \t\r\n")] != '\0')
    o->file->prints[q->statement] |= OBSERVER_ENDED_LINE;
  return text;
}

struct answers_answer observer_answer(struct observer *o, const struct answers_question *q) {
  struct line_position at = {q->state[0], q->state[1]};
  bool is_accepted;
  if (q->statement == MONITORED_VALUES)
    is_accepted = observe(o, &at.count, text_of_values(o, q->argument, q->n));
  else
    is_accepted = lines_feed(&o->lines, &at,
                             q->statement == MONITORED_END_OF_STEP ? "\n" : text_of_print(o, q),
                             q->statement);
  if (o->lines.limit != NULL)
    arena_fail(o->refinement->arena);
  assert(at.partial == 0 || o->refinement->has_open_lines || !is_accepted);
  return (struct answers_answer){{at.count, at.partial}, is_accepted};
}

/* ---- the monitor ---- */

enum { MIN_RESERVE = 1 << 16 };

struct call {
  struct observer *observer;
  const struct answers_question *question;
  struct answers_answer answer;
};

/* Records why the latest answer has jumped to the guard. */
static void note_limit(struct observer *o) {
  struct specification *s = o->specification;
  const char *limit = "memory ran out for the sets of the specification's states";
  if (o->lines.limit != NULL)
    limit = "a step prints over 4,096 bytes without a newline";
  else if (o->for_lines.why != NULL)
    limit = o->for_lines.why;
  else if (s->subsets.limit != NULL)
    limit = s->subsets.limit;
  s->limit = s->limit == NULL ? limit : s->limit;
  s->subsets.limit = o->lines.limit = NULL;
}

/* After a lack of memory, frees a part of the reserve. False if that cannot help. */
static bool use_reserve(struct observer *o) {
  struct refinement *r = o->refinement;
  const uint64_t part = r->reserve > MIN_RESERVE ? r->reserve / 2 : r->reserve;
  if (o->lines.limit != NULL || o->for_lines.why != NULL ||
      o->specification->subsets.limit != NULL)
    return false;
  budget_return(r->share, BUDGET_OTHER, part);
  r->reserve -= part;
  return part > 0;
}

static void compute(void *call) {
  struct call *c = call;
  c->answer = observer_answer(c->observer, c->question);
}

/* A limit rejects too, and is remembered like any answer, so that it is met only once. */
static void answer_and_remember(void *call) {
  struct call *c = call;
  struct observer *o = c->observer;
  const struct answers_answer *known = answers_find(&o->answers, c->question);
  if (known != NULL) {
    c->answer = *known;
    return;
  }
  while (!observer_guard(o->refinement, compute, c))
    if (!use_reserve(o)) {
      note_limit(o);
      break;
    }
  answers_add(&o->answers, o->refinement->arena, c->question, c->answer);
}

static struct answers_answer new_answer(struct observer *o, const struct answers_question *q) {
  struct call call = {o, q, {{q->state[0], q->state[1]}, false}};
  observer_guard(o->refinement, answer_and_remember, &call); /* the cache may be full */
  return call.answer;
}

static int32_t read_print(void *observer, int32_t state[2], uint32_t statement,
                          const int32_t *argument, uint32_t n, uint32_t unknown) {
  struct observer *o = observer;
  const struct answers_question q = {{state[0], state[1]}, statement, unknown, n, argument};
  const struct answers_answer *known = answers_find(&o->answers, &q);
  const struct answers_answer answer = known != NULL ? *known : new_answer(o, &q);
  state[0] = answer.state[0];
  state[1] = answer.state[1];
  return answer.is_accepted;
}

/* ---- the hooks of the loader ---- */

/* Trails identify the model as it was parsed, so its hash stays. */
static void attach(struct loaded_observer *hooks, struct loaded *l) {
  struct observer *o = (struct observer *)hooks;
  const struct refinement *r = o->refinement;
  const uint64_t hash = l->model->hash;
  if (l->model->monitor != NULL) /* it is compiled again */
    return;
  l->how.backward = l->how.lists_predecessors = false;
  ir_drop_properties(l->model, is_of_model(o));
  const struct shown_element *element =
      shown_names_add(l->model, diag_open(l->arena), &r->shown);
  assert(element != NULL); /* refinement_open() has tried that */
  if (o->file->element == NULL)
    o->file->element = element;
  ir_add_monitor(l->model, &o->monitor, r->observes_lines);
  l->model->hash = hash;
}

/* All variants of a file number its statements alike, so they share an observer. */
static void open_lines(void *observer) {
  struct observer *o = observer;
  struct observed_file *file = o->file;
  struct arena *arena = o->refinement->arena;
  if (file->prints == NULL)
    file->prints = arena_alloc(arena, ts_notes(file->loaded->ts->shape)->n_statements + 1);
  o->for_lines = (struct loaded){.o = o->refinement->options,
                                 .budget = file->loaded->budget,
                                 .arena = arena,
                                 .ts = file->loaded->ts,
                                 .is_silent = true};
  if (!lines_open(&o->lines, &o->for_lines))
    return;
  o->lines.inside.shows_nulls = true;
  lines_begin(&o->lines, (struct line_reader){.read = read_line, .context = o, .last = -1});
  o->is_open = true;
}

static bool wrap(struct loaded_observer *hooks, struct loaded *l) {
  struct observer *o = (struct observer *)hooks;
  struct refinement *r = o->refinement;
  if (!o->is_open && !observer_guard(r, open_lines, o) && o->for_lines.why == NULL)
    arena_fail(l->arena);
  if (!o->is_open)
    return loaded_fail(l, o->for_lines.status, "%s", o->for_lines.why);
  const struct monitored_options options = {.first_slot = l->model->monitor->state.first_slot,
                                            .n_values = r->shown.n_elements,
                                            .has_open_lines = r->has_open_lines,
                                            .message = r->rejection,
                                            .observations = &r->source};
  l->ts = monitored_open(l->ts, options, l->arena);
  return true;
}

void observer_init(struct observer *o, struct refinement *r, struct observed_file *file,
                   struct specification *specification) {
  *o = (struct observer){.hooks = {attach, wrap},
                         .refinement = r,
                         .file = file,
                         .specification = specification,
                         .monitor = {read_print, o}};
}
