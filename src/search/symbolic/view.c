/* view.c - see view.h. */
#include "search/symbolic/view.h"

#include "base/bits.h"

static enum stepper_end run(const struct ts_stepper *s, struct path_request request,
                            struct stepper_path *path) {
  if (request.leaf != NULL && request.leaf->test != NULL)
    return request.leaf->test(request.leaf, path);
  return request.leaf != NULL ? s->test(s, request.leaf, path)
                              : s->follow(s, request.process, request.timeout, path);
}

struct follower *view_follower(struct state_view *view, const struct ts_stepper *stepper,
                               struct arena *arena) {
  if (view != NULL)
    return view->open_follower(view, arena);
  struct follower *f = ARENA_NEW(arena, struct follower);
  f->stepper = stepper;
  return f;
}

enum stepper_end follower_follow(struct follower *f, struct path_request request,
                                 struct recorder *outer) {
  if (f->follow == NULL)
    return run(f->stepper, request, &outer->path);
  f->outer = outer;
  f->has_guessed = false;
  f->path.failed_assertion = outer->path.failed_assertion;
  f->path.wants_inner_state = false;
  return f->follow(f, request);
}

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  struct stepper_path *outer = follower_outer((struct follower *)path);
  return outer->choose(outer, n);
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t statement) {
  struct stepper_path *outer = follower_outer((struct follower *)path);
  outer->execute(outer, action, statement);
}

struct follower follower_make(struct stepper_path path, const struct ts_stepper *stepper,
                              enum stepper_end (*follow)(struct follower *,
                                                         struct path_request)) {
  path.choose = choose;
  path.execute = execute;
  return (struct follower){.path = path, .stepper = stepper, .follow = follow};
}

enum stepper_end follower_run(struct follower *f, struct path_request request) {
  return run(f->stepper, request, &f->path);
}

int32_t view_draw_value(struct interval r, uint64_t *random) {
  const uint64_t x = bits_next_random(random), n = (uint64_t)(r.high - r.low) + 1;
  return (int32_t)(x % 3 == 0 ? r.low : x % 3 == 1 ? r.high : r.low + (int64_t)(x / 3 % n));
}

struct interval view_type_range(const struct ts_slot *s) {
  const bool is_signed = s->is_signed || s->bits == 32;
  const int64_t end = INT64_C(1) << (s->bits - (is_signed ? 1 : 0));
  return (struct interval){is_signed ? -end : 0, end - 1};
}

static const struct ts_channel *channel_of(const struct ts_shape *shape,
                                           const struct ts_variable *v) {
  return v->channel == 0 ? NULL : &ts_notes(shape)->channel[v->channel - 1];
}

bool view_has_cell(const struct ts_shape *shape, const uint8_t *row, uint32_t cell) {
  const struct ts_slot *slot = &shape->slot[cell];
  const struct ts_channel *c = channel_of(shape, &shape->variable[slot->variable]);
  return ts_slot_exists(shape, cell, row) &&
         (c == NULL || slot->index < ts_value(&shape->slot[c->count], row));
}

/* A variable that Promela calls `hidden` has no bits. The stepper knows bounds of priorities,
 * so it would not cover any value. */
bool view_is_data(const struct ts_shape *shape, const struct ts_variable *v) {
  const struct ts_channel *c = channel_of(shape, v);
  return v->n_slots > 0 && !v->is_location && !v->is_internal && !v->is_priority &&
         !v->is_channel && shape->slot[v->first_slot].bits > 0 &&
         (c == NULL || c->count != v->first_slot);
}
