/* abstraction.c - see abstraction.h. */
#include "search/symbolic/abstraction.h"

#include "ts/describe/value.h"

#include "base/bits.h"

#include <string.h>

enum { NAME_BYTES = 256 };

static struct abstract_buffer *buffers_end(const struct abstraction *a) {
  return a->buffer + ts_notes(a->stepper->shape)->n_channels;
}

/* ---- what the paths find ---- */

/* The new cuts may provide the precision, so they are tried first. */
void abstraction_refine(struct abstraction *a, uint32_t cell) {
  const struct abstract_cell *c = &a->cell[cell];
  a->is_stale = true;
  if (a->has_new_cuts)
    return;
  if (c->buffer == NULL)
    c->counter->needs_values = true;
  else if (c->buffer->needed <= c->buffer->kept)
    c->buffer->needed = c->buffer->kept + 1;
}

bool abstraction_add_cut(struct abstraction *a, uint32_t cell, int64_t bound) {
  struct abstract_counter *c = a->cell[cell].counter;
  if (bound <= INT32_MIN || bound > INT32_MAX)
    return true;
  for (uint32_t i = 0; i < c->n_found; i++)
    if (c->cut[i] == bound)
      return i < c->n_cuts;
  a->is_stale = true;
  a->has_new_cuts = true;
  if (c->n_found == ABSTRACTION_CUTS)
    c->needs_values = true;
  else
    c->cut[c->n_found++] = (int32_t)bound;
  return false;
}

void abstraction_add_message(struct abstraction *a, struct abstract_buffer *b,
                             const int32_t *message) {
  const size_t n = b->channel->n_fields;
  for (uint32_t i = 0; i < b->n_found; i++)
    if (memcmp(abstraction_message(b, i), message, n * sizeof *message) == 0)
      return;
  if (b->n_found == ABSTRACTION_MESSAGES)
    abstraction_refine(a, b->channel->count);
  else
    memcpy(b->message + n * b->n_found++, message, n * sizeof *message);
  a->is_stale = true;
}

/* ---- between two searches ---- */

/* 0, which a variable has while it does not exist, and the initial value are ranges of their
 * own. */
static void open_counter(struct abstraction *a, uint32_t cell) {
  const struct ts_slot *s = &a->stepper->shape->slot[cell];
  const int64_t end = INT64_C(1) << (s->bits - (s->is_signed ? 1 : 0));
  const int64_t cut[] = {
      0, 1, a->initial[cell], a->initial[cell] + INT64_C(1), s->is_signed ? -end : 0, end};
  a->cell[cell].counter = ARENA_NEW(a->arena, struct abstract_counter);
  for (size_t i = 0; i < COUNT_OF(cut); i++)
    abstraction_add_cut(a, cell, cut[i]);
}

static void update_counter(struct abstraction *a, uint32_t cell, bool is_wanted) {
  struct abstract_cell *c = &a->cell[cell];
  if (is_wanted && c->counter == NULL)
    open_counter(a, cell);
  if (c->counter == NULL)
    return;
  is_wanted &= !c->counter->needs_values;
  a->has_new_cuts |= is_wanted != c->is_abstract;
  c->is_abstract = is_wanted;
  if (is_wanted)
    a->n_counters++;
  c->counter->n_cuts = c->counter->n_found;
}

/* True if the buffer now keeps something else. */
static bool update_buffer(struct abstraction *a, struct abstract_buffer *b,
                          enum buffer_kept kept) {
  const struct ts_channel *channel = b->channel;
  kept = MAX_OF(b->needed, kept);
  kept = kept == KEEPS_FRONT && channel->capacity == 1 ? KEEPS_ALL : kept;
  a->n_buffers += kept != KEEPS_ALL ? 1 : 0;
  if (kept == b->kept)
    return false;
  b->kept = kept;
  if (b->message == NULL)
    b->message = ARENA_ARRAY(a->arena, ABSTRACTION_MESSAGES * channel->n_fields + 1u, int32_t);
  for (uint32_t i = channel->first; i < channel->first + channel->n_slots; i++)
    a->cell[i].is_abstract =
        kept == KEEPS_NOTHING || (kept == KEEPS_FRONT && a->cell[i].position > 0);
  return true;
}

/* Under another abstraction, the messages so far may never be sent. */
bool abstraction_update(struct abstraction *a, struct precision p,
                        const struct cell_usage *usage) {
  a->n_counters = 0;
  a->n_buffers = 0;
  for (uint32_t i = 0; i < a->stepper->shape->n_slots; i++)
    if (a->cell[i].buffer == NULL)
      update_counter(a, i, cell_usage_counts(&usage[i], p.values));
  bool differs = a->has_new_cuts;
  for (struct abstract_buffer *b = a->buffer; b < buffers_end(a); b++)
    differs |= update_buffer(a, b, p.kept);
  for (struct abstract_buffer *b = a->buffer; b < buffers_end(a); b++) {
    b->n_found = differs ? 0 : b->n_found;
    b->n_messages = b->n_found;
  }
  differs |= a->is_stale;
  a->is_stale = false;
  a->has_new_cuts = false;
  return differs;
}

/* ---- states and their images ---- */

struct interval abstraction_range(const struct abstract_counter *c, int64_t value) {
  struct interval r = {INT32_MIN, INT32_MAX};
  for (uint32_t i = 0; i < c->n_cuts; i++)
    if (c->cut[i] <= value && c->cut[i] > r.low)
      r.low = c->cut[i];
    else if (c->cut[i] > value && c->cut[i] <= r.high)
      r.high = c->cut[i] - 1;
  return r;
}

static bool is_known(const struct abstract_buffer *b, const int32_t *cells, uint32_t position) {
  const struct ts_channel *c = b->channel;
  for (uint32_t i = 0; i < b->n_messages; i++) {
    uint32_t f = 0;
    while (f < c->n_fields && abstraction_message(b, i)[f] == cells[c->cells[f] + position])
      f++;
    if (f == c->n_fields)
      return true;
  }
  return false;
}

static bool apply(const struct state_view *view, int32_t *cells) {
  const struct abstraction *a = (const struct abstraction *)view;
  for (const struct abstract_buffer *b = a->buffer; b < buffers_end(a); b++)
    for (uint32_t i = 0; b->kept != KEEPS_ALL && i < (uint32_t)cells[b->channel->count]; i++)
      if (!is_known(b, cells, i))
        return false;
  for (uint32_t i = 0; i < stepper_cells(a->stepper); i++) {
    const struct abstract_cell *c = &a->cell[i];
    if (c->is_abstract)
      cells[i] = c->buffer != NULL ? 0 : (int32_t)abstraction_range(c->counter, cells[i]).low;
  }
  return true;
}

static void draw_buffer(const struct abstract_buffer *b, int32_t *cells, uint64_t *random) {
  const struct ts_channel *c = b->channel;
  if (b->kept == KEEPS_NOTHING)
    cells[c->count] = view_draw_value((struct interval){0, c->capacity}, random);
  const uint32_t n_kept = b->kept == KEEPS_FRONT ? 1 : 0;
  for (uint32_t i = n_kept; i < (uint32_t)cells[c->count]; i++) {
    const int32_t *message =
        abstraction_message(b, (uint32_t)(bits_next_random(random) % b->n_messages));
    for (uint32_t f = 0; f < c->n_fields; f++)
      cells[c->cells[f] + i] = message[f];
  }
}

static void draw(const struct state_view *view, const uint8_t *row, int32_t *cells,
                 uint64_t *random) {
  const struct abstraction *a = (const struct abstraction *)view;
  for (const struct abstract_buffer *b = a->buffer; b < buffers_end(a); b++)
    if (b->n_messages > 0 && ts_slot_exists(a->stepper->shape, b->channel->count, row))
      draw_buffer(b, cells, random);
  for (uint32_t i = 0; i < stepper_cells(a->stepper); i++)
    if (a->cell[i].is_abstract && a->cell[i].buffer == NULL)
      cells[i] = view_draw_value(abstraction_range(a->cell[i].counter, cells[i]), random);
}

/* ---- opening and naming ---- */

static void open_buffer(struct abstraction *a, struct abstract_buffer *b,
                        const struct ts_channel *c) {
  const bool is_empty_buffer = c->capacity > 0 && a->initial[c->count] == 0;
  *b = (struct abstract_buffer){
      .channel = c, .kept = KEEPS_ALL, .needed = is_empty_buffer ? KEEPS_NOTHING : KEEPS_ALL};
  if (c->capacity > 0)
    a->cell[c->count] = (struct abstract_cell){.buffer = b, .field = TS_NONE};
  for (uint32_t i = 0; i < c->capacity; i++)
    for (uint32_t f = 0; f < c->n_fields; f++)
      a->cell[c->cells[f] + i] = (struct abstract_cell){.buffer = b, .field = f, .position = i};
}

struct abstraction *abstraction_open(const struct ts_stepper *stepper, const int32_t *initial,
                                     struct arena *arena) {
  const struct ts_notes *notes = ts_notes(stepper->shape);
  struct abstraction *a = ARENA_NEW(arena, struct abstraction);
  *a = (struct abstraction){
      .view = {.apply = apply, .draw = draw},
      .stepper = stepper,
      .initial = initial,
      .arena = arena,
      .cell = ARENA_ARRAY(arena, stepper_cells(stepper), struct abstract_cell),
      .buffer = ARENA_ARRAY(arena, notes->n_channels + 1u, struct abstract_buffer)};
  for (uint32_t i = 0; i < notes->n_channels; i++)
    open_buffer(a, &a->buffer[i], &notes->channel[i]);
  return a;
}

static struct search_name name_of(struct arena *arena, const struct ts_scope *scope,
                                  const char *name) {
  return (struct search_name){arena_printf(arena, "%s", name),
                              arena_printf(arena, "%s", value_label(scope, name).at)};
}

const struct search_abstracted *abstraction_describe(const struct abstraction *a) {
  const struct ts_shape *shape = a->stepper->shape;
  struct search_abstracted *list = arena_alloc(
      a->arena, sizeof *list + (a->n_counters + (size_t)a->n_buffers) * sizeof *list->name);
  char name[NAME_BYTES];
  for (uint32_t i = 0; i < stepper_cells(a->stepper); i++)
    if (a->cell[i].is_abstract && a->cell[i].buffer == NULL) {
      ts_slot_name(shape, i, name, sizeof name);
      list->name[list->n_counters++] =
          name_of(a->arena, &shape->variable[shape->slot[i].variable].scope, name);
    }
  for (const struct abstract_buffer *b = a->buffer; b < buffers_end(a); b++)
    if (b->n_messages > 0)
      list->name[list->n_counters + list->n_buffers++] =
          name_of(a->arena, &b->channel->scope, b->channel->name);
  return list->n_counters + list->n_buffers > 0 ? list : NULL;
}
