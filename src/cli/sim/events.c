/* events.c - lists the events among which a simulation chooses. See events.h.
 *
 * Usually these are all events of the state. If its atomic sequences have too many paths, are
 * too long or may never end, each executable statement gets one *drawn* event instead, which
 * takes a random path (ts/drawn.h). Such an event may stop inside its sequence; its process,
 * the *holder*, then moves next if it can.
 *
 * The channel STDIN receives a character of the standard input whenever it is empty and some
 * process is about to use it. That may be inside a sequence, so in such a model every statement
 * is a drawn event of its own.
 */
#include "cli/sim/events.h"

#include "base/bits.h"
#include "ts/drawn.h"
#include "ts/events.h"
#include "ts/memory.h"
#include "ts/product/product.h"
#include "ts/sets.h"

#include <string.h>

/* The bounds on listing all events. A tick is 4,096 statements. */
enum { MAX_EVENTS = 1024, MAX_TICKS = 256 };

struct sim_reader { /* a control location whose statements may use STDIN */
  uint32_t slot, value;
};

/* ---- STDIN ---- */

static void add_reader(struct sim_events *e, struct arena *arena, const struct ts_mover *m) {
  const struct ts_shape *shape = e->model->shape;
  for (const struct ts_variable *v = shape->variable; v < shape->variable + shape->n_variables;
       v++)
    if (v->is_location && v->scope.owner == m->owner)
      *ARENA_PUSH(arena, &e->readers) = (struct sim_reader){v->first_slot, m->location};
}

static void find_input(struct sim_events *e, const struct loaded *l) {
  const struct ts_shape *shape = e->model->shape;
  const struct ts_notes *notes = ts_notes(shape);
  if (source_of_name(l->arena, "<STDIN>") == NULL) /* the model has no plain `chan STDIN` */
    return;
  for (uint32_t i = 0; i < notes->n_channels; i++)
    if (strcmp(notes->channel[i].name, "STDIN") == 0 && notes->channel[i].capacity > 0)
      e->input = &notes->channel[i];
  for (uint32_t a = 0; a < shape->n_actions && e->input != NULL; a++)
    if (shape->action[a].n_movers > 0 && sets_contain(shape, &shape->reads, a, e->input->count))
      add_reader(e, l->arena, &shape->action[a].mover[0]);
}

/* The next character, if a process needs one now. Negative otherwise, and at the end of the
 * input, where a receive blocks. */
static int read_input(const struct sim_events *e, const uint8_t *state) {
  const struct ts_shape *shape = e->model->shape;
  state = e->expand.ts != e->model ? ts_product_system(state) : state;
  if (e->input == NULL || ts_value(&shape->slot[e->input->count], state) > 0)
    return EOF;
  for (uint32_t i = 0; i < e->readers.n; i++) {
    const struct sim_reader *r = &e->readers.at[i];
    if (ts_slot_exists(shape, r->slot, state) &&
        ts_value(&shape->slot[r->slot], state) == r->value) {
      fflush(stdout);
      return getchar();
    }
  }
  return EOF;
}

/* ---- opening ---- */

static void prepare(struct sim_events *e, struct loaded *l, struct sim_events_config config) {
  e->endless = arena_alloc(l->arena, ts_notes(e->model->shape)->n_statements + (size_t)1);
  find_input(e, l);
  const struct drawn_config drawn = {.first_choice =
                                         1 + MAX_OF(config.max_choice, 2 * MAX_EVENTS),
                                     .max_steps = config.has_claim ? SIM_DRAWN_STEPS_WITH_CLAIM
                                                  : e->input != NULL ? 1
                                                                     : SIM_DRAWN_STEPS,
                                     .seed = config.seed,
                                     .input = e->input};
  e->model = e->drawn = drawn_open(e->model, drawn, l->budget);
}

bool sim_events_open(struct sim_events *e, struct loaded *l, struct sim_events_config config) {
  jmp_buf on_exhausted;
  *e = (struct sim_events){.model = config.model};
  if (l->model == NULL || !l->model->has_instances)
    return true;
  if (setjmp(on_exhausted) == 0) {
    arena_guard(l->arena, &on_exhausted);
    prepare(e, l, config);
  }
  arena_guard(l->arena, NULL);
  return e->drawn != NULL;
}

void sim_events_close(struct sim_events *e) {
  if (e->expand.budget != NULL)
    expand_close(&e->expand);
  drawn_close(e->drawn);
  e->drawn = NULL;
}

/* ---- listing ---- */

static int32_t count_tick(void *events) {
  return ++((struct sim_events *)events)->ticks > MAX_TICKS;
}

/* The number of events, or TS_NONE if they are to be drawn. The batch holds them if they fit.
 */
static uint32_t count_events(struct sim_events *e, const uint8_t *state, uint32_t length) {
  const uint32_t n_statements = ts_notes(e->model->shape)->n_statements;
  struct ts_batch batch = e->expand.batch;
  batch.endless = memset(e->endless, 0, n_statements);
  batch.tick = count_tick;
  batch.context = e;
  e->ticks = 0;
  struct ts_events events = ts_events_of(e->expand.ts, state, length, &batch);
  while (events.n_fired <= MAX_EVENTS && ts_events_next_batch(&events))
    continue;
  e->expand.batch.n = batch.n;
  const bool are_all = events.status == TS_DONE && events.n_fired <= MAX_EVENTS;
  return are_all && memchr(e->endless, 1, n_statements) == NULL ? (uint32_t)events.n_fired
                                                                : TS_NONE;
}

/* Leaves only the holder's events in the batch, unless it has none. */
static void keep_holder(struct sim_events *e, uint32_t holder) {
  struct ts_batch *b = &e->expand.batch;
  const struct ts_shape *shape = e->model->shape;
  uint32_t n = 0;
  for (uint32_t i = 0; i < b->n; i++) {
    const uint32_t action = b->edge[i].event.action;
    if (action >= shape->n_actions || shape->action[action].mover[0].component != holder)
      continue;
    memmove(b->rows + n * b->stride, b->rows + i * b->stride, b->stride);
    b->edge[n++] = b->edge[i];
  }
  b->n = n > 0 ? n : b->n;
}

/* TS_MEMORY_MARK saves the model's data outside the state vector, so that an event can be fired
 * again, here or for display. */
bool sim_events_list(struct sim_events *e, const uint8_t *state, uint32_t length,
                     uint32_t holder, uint64_t *random) {
  ts_memory_request(e->model, TS_MEMORY_MARK);
  e->are_drawn = false;
  if (e->drawn == NULL)
    return expand_state(&e->expand, state, length);
  const uint32_t n =
      holder == TS_NONE && e->input == NULL ? count_events(e, state, length) : TS_NONE;
  if (n == e->expand.batch.n)
    return true;
  if (n == TS_NONE)
    return sim_events_draw(e, state, length, holder, random);
  ts_memory_request(e->model, TS_MEMORY_REWIND);
  return expand_state(&e->expand, state, length);
}

bool sim_events_draw(struct sim_events *e, const uint8_t *state, uint32_t length,
                     uint32_t holder, uint64_t *random) {
  ts_memory_request(e->model, TS_MEMORY_REWIND);
  e->are_drawn = true;
  drawn_begin(e->drawn, bits_next_random(random), read_input(e, state));
  const bool fine = expand_state(&e->expand, state, length);
  if (holder != TS_NONE)
    keep_holder(e, holder);
  return drawn_end(e->drawn) && fine;
}

uint32_t sim_events_holder(const struct sim_events *e, uint32_t i) {
  return e->are_drawn ? drawn_holder(e->drawn, e->expand.batch.edge[i].event.action) : TS_NONE;
}
