/* bad_step.c - see bad_step.h. */
#include "report/trail/bad_step.h"

#include "ts/describe/value.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

enum { MAX_PRINTED = 8 /* changes */ };

/* A model error has no successor in the product, so the model fires the event. NULL if the
 * error is its own. */
static const uint8_t *successor_of(const struct bad_step_end *end, struct arena *arena) {
  const struct ts *model = ts_product_model(end->ts);
  uint8_t *row = arena_alloc(arena, ts_stride(model->shape) + 8u);
  struct ts_event event = end->edge->event;
  struct ts_edge edge;
  event.choice /= product_max_edges(end->ts->shape->product_of);
  return ts_fire_traced(model, ts_product_system(end->before),
                        end->before_length - PRODUCT_BYTES, event, &edge, row, NULL) &&
                 edge.kind != TS_MODEL_ERROR
             ? row
             : NULL;
}

static const char *text_of(struct arena *arena, bool exists, const struct value *v) {
  return exists ? arena_printf(arena, "%s", value_text(v).at) : NULL;
}

static void list_changes(const struct ts_shape *model, const uint8_t *const state[2],
                         const struct ts_reads *reads, struct arena *arena,
                         struct bad_step *out) {
  for (uint32_t i = 0; i < reads->n; i++) {
    struct value old, now;
    const bool had = value_read(model, reads->slot[i], state[0], &old);
    const bool has = value_read(model, reads->slot[i], state[1], &now);
    if (had != has || (has && value_differs(&now, state[0])))
      *ARENA_PUSH(arena, &out->changes) =
          (struct bad_step_change){arena_printf(arena, "%s", value_name(has ? &now : &old).at),
                                   text_of(arena, had, &old), text_of(arena, has, &now)};
  }
}

const char *bad_step_find(const struct bad_step_end *end, struct arena *arena,
                          struct ts_reads *reads, struct bad_step *out) {
  const struct claim *claim = end->ts->shape->product_of;
  if (claim == NULL || !claim->is_of_steps)
    return NULL;
  const struct ts *model = ts_product_model(end->ts);
  const bool has_failed = end->edge != NULL && end->edge->kind == TS_MODEL_ERROR;
  const bool has_moved = end->edge != NULL &&
                         end->edge->event.action < model->shape->n_actions &&
                         (has_failed || claim->is_error[ts_product_state(end->last)]);
  const uint8_t *const state[2] = {ts_product_system(has_moved ? end->before : end->last),
                                   has_moved && has_failed ? successor_of(end, arena)
                                                           : ts_product_system(end->last)};
  uint32_t fault;
  if (state[1] == NULL ||
      ts_code(model)->allows(model, state[0], state[1], claim->first_atom, &fault))
    return NULL;
  *out = (struct bad_step){
      .is_found = true, .stands_still = !has_moved, .is_undefined = fault != TS_NONE};
  const struct ts_explain *e = ts_notes(model->shape)->explain;
  const char *values = e->step(e, claim->first_atom, state, arena, reads);
  list_changes(model->shape, state, reads, arena, out);
  return values;
}

void bad_step_print(const struct bad_step *b, const struct steps *steps) {
  const int indent = steps_note_indent(steps);
  if (b->stands_still && !b->is_undefined)
    fprintf(steps->out,
            "%*sit must also hold for standing still in this state, where old(e) is e\n"
            "%*shint: to allow steps that change nothing, write [] (unchanged(…) || …)\n",
            indent, "", indent, "");
  for (uint32_t i = 0; i < b->changes.n && i < MAX_PRINTED; i++) {
    const struct bad_step_change *c = &b->changes.at[i];
    fprintf(steps->out, "%*s%s%s from %s to %s", i == 0 ? indent : 0, "",
            i == 0 ? "the last step changes " : ", ", c->name,
            c->old != NULL ? c->old : "nothing", c->now != NULL ? c->now : "nothing");
  }
  if (b->changes.n > MAX_PRINTED)
    fprintf(steps->out, " and %u more", b->changes.n - MAX_PRINTED);
  if (b->changes.n > 0)
    fputc('\n', steps->out);
}

void bad_step_write_json(const struct bad_step *b, struct json *json) {
  if (!b->is_found)
    return;
  json_open_object(json, "step", true);
  json_put_bool(json, "stands_still", b->stands_still);
  json_open_array(json, "changes", true);
  for (uint32_t i = 0; i < b->changes.n; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "name", b->changes.at[i].name);
    json_put_string(json, "from", b->changes.at[i].old);
    json_put_string(json, "to", b->changes.at[i].now);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}
