/* next.c - what can happen after an interactive run, as JSON: the enabled events, and why the
 * other statements block.
 *
 * The model explains every statement at a process's location as if it were blocked. Those with
 * which the process enters an enabled event are therefore removed.
 */
#include "cli/sim/sim.h"

#include "report/trail/waiters.h"

struct entries {
  struct ts_mover *at;
  uint32_t n, capacity;
};

/* Adds the first statement of each process that takes part in the event. */
static void add_entries(const struct sim *s, struct ts_event event, struct entries *list) {
  const struct ts_shape *shape = s->ts->shape;
  uint32_t action[STEPS_INNER];
  const uint32_t first = list->n;
  const uint32_t n = steps_inner(s->ts, s->steps.inside, sim_state(s, s->n - 1),
                                 s->entry[s->n - 1].length, event, action);
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; k < shape->action[action[i]].n_movers; k++) {
      const struct ts_mover *m = &shape->action[action[i]].mover[k];
      uint32_t earlier = first;
      while (earlier < list->n && list->at[earlier].component != m->component)
        earlier++;
      if (earlier == list->n)
        *ARENA_PUSH(s->loaded.arena, list) = *m;
    }
}

static void write_event(const struct sim *s, const struct ts_edge *edge,
                        struct entries *enabled, struct json *json) {
  const struct ts_shape *shape = s->ts->shape;
  const struct steps_label_options how = {
      .inside = s->steps.inside, .length = s->entry[s->n - 1].length, .statements = false};
  const struct ts_position nowhere = {0};
  const uint32_t first = enabled->n;
  const bool fails = edge->kind != TS_FINE && edge->fault < shape->n_faults;
  char label[SIM_TEXT];
  add_entries(s, edge->event, enabled);
  steps_label(s->ts, &how, sim_state(s, s->n - 1), edge->event, label, sizeof label);
  json_open_object(json, NULL, true);
  json_put_string(json, "text", label);
  steps_write_position(json, first < enabled->n ? &enabled->at[first].position : &nowhere);
  json_put_string(json, "fault", fails ? shape->fault[edge->fault].message : NULL);
  json_put_bool(json, "successor", edge->kind != TS_MODEL_ERROR);
  json_close_object(json);
}

/* The statements of a macro share a position, so the texts are compared too. */
static bool is_among(const struct ts_shape *shape, const struct entries *list,
                     const char *process, const struct ts_blocked *b) {
  for (uint32_t i = 0; i < list->n; i++) {
    const struct ts_mover *m = &list->at[i];
    if (m->position.line == b->position.line && m->position.column == b->position.column &&
        strcmp(steps_mover(shape, m), process) == 0 &&
        (m->text == NULL || strcmp(m->text, b->statement) == 0))
      return true;
  }
  return false;
}

static void write_blocked(const struct sim *s, const struct entries *enabled,
                          struct json *json) {
  struct arena *arena = s->loaded.arena;
  struct ts_waiters all = {0};
  uint32_t n = 0;
  if (s->loaded.model != NULL) /* other languages explain only deadlocks */
    ts_explain_waiters(s->ts, sim_state(s, s->n - 1), arena, &all);
  struct ts_waiter *kept = ARENA_ARRAY(arena, all.n + 1, struct ts_waiter);
  for (uint32_t i = 0; i < all.n; i++) {
    const struct ts_waiter *w = &all.at[i];
    struct ts_blocked *blocked = ARENA_ARRAY(arena, w->n_blocked + 1, struct ts_blocked);
    kept[n] = *w;
    kept[n].blocked = blocked;
    kept[n].n_blocked = 0;
    for (uint32_t k = 0; k < w->n_blocked; k++)
      if (!is_among(s->ts->shape, enabled, w->process, &w->blocked[k]))
        blocked[kept[n].n_blocked++] = w->blocked[k];
    if (kept[n].n_blocked > 0 || w->n_blocked == 0 || w->n_more > 0)
      n++;
  }
  waiters_write_json(&(struct ts_waiters){.n = n, .at = kept}, json, "blocked");
}

void sim_write_next(const struct sim *s, struct json *json) {
  const struct ts_batch *batch = &s->events.expand.batch;
  struct entries enabled = {0};
  if (!s->is_interactive) {
    json_put_null(json, "next");
    return;
  }
  json_open_object(json, "next", false);
  json_open_array(json, "enabled", false);
  for (uint32_t i = 0; i < batch->n; i++)
    write_event(s, &batch->edge[i], &enabled, json);
  json_close_array(json);
  write_blocked(s, &enabled, json);
  json_close_object(json);
}
