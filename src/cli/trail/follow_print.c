/* follow_print.c - the part of a trail that an edited model still allows. See follow_print.h.
 */
#include "cli/trail/follow_print.h"

#include "options/errors.h"

#include "report/format/style.h"
#include "report/trail/steps.h"
#include "ts/describe/explain.h"

#include <string.h>

static const char *at_position(struct arena *arena, struct ts_position p) {
  return p.file == NULL ? "" : arena_printf(arena, " (%s:%u)", p.file, p.line);
}

/* The waiter of a net has no name, and stands for all transitions. */
static const struct ts_waiter *find_waiter(const struct ts_waiters *all, const char *process) {
  for (uint32_t i = 0; i < all->n; i++)
    if (*all->at[i].process == '\0' || strcmp(all->at[i].process, process) == 0)
      return &all->at[i];
  return NULL;
}

static bool is_statement_of(const struct ts_waiter *w, const struct ts_blocked *b,
                            const struct ts_mover *m) {
  if (*w->process == '\0')
    return m->text != NULL && strcmp(b->statement, m->text) == 0;
  return b->position.line == m->position.line &&
         (b->position.column == m->position.column ||
          (m->text != NULL && strcmp(b->statement, m->text) == 0));
}

/* Why the process cannot execute the mover's statement in the last state. */
static const char *why_not_executable(const struct steps *steps, const struct ts_mover *m,
                                      struct arena *arena) {
  const char *process = steps_mover(steps->ts->shape, m);
  struct ts_waiters all;
  ts_explain_waiters(steps->ts, steps->previous, arena, &all);
  const struct ts_waiter *w = find_waiter(&all, process);
  if (w == NULL && all.n > 0)
    return arena_printf(arena, "%s is not running", process);
  for (uint32_t i = 0; w != NULL && i < w->n_blocked; i++) {
    const struct ts_blocked *b = &w->blocked[i];
    if (is_statement_of(w, b, m))
      return arena_printf(arena, "it is blocked%s%s%s", at_position(arena, b->position),
                          *b->sentence == '\0' ? "" : ": ", b->sentence);
  }
  if (w == NULL || *w->process == '\0' || w->n_more > 0 || w->n_blocked == 0)
    return "it is not enabled";
  return arena_printf(arena, "%s is at another statement: %s%s", process,
                      *w->blocked->statement == '\0' ? "its end" : w->blocked->statement,
                      at_position(arena, w->position));
}

static const char *why_impossible(const struct steps *steps, const struct follow_result *r,
                                  struct arena *arena) {
  const struct ts_shape *shape = steps->ts->shape;
  if (r->is_cut)
    return "the search for it among the model's choices has reached its limit";
  if (r->instead != TS_NONE && shape->action[r->instead].n_movers > 0) {
    const struct ts_mover *m = shape->action[r->instead].mover;
    return arena_printf(arena, "the same step now continues with %s%s",
                        steps_statement(shape, m), at_position(arena, m->position));
  }
  if (r->fault < shape->n_faults && shape->fault[r->fault].is_rejection)
    return shape->fault[r->fault].message;
  if (r->fault < shape->n_faults)
    return arena_printf(arena, "it is now a model error: %s%s", shape->fault[r->fault].message,
                        at_position(arena, shape->fault[r->fault].position));
  if (r->action == TS_NONE || shape->action[r->action].n_movers == 0)
    return "the model no longer has this statement";
  return why_not_executable(steps, shape->action[r->action].mover, arena);
}

struct printing {
  struct steps steps;
  struct budget *budget;
};

static void close_printing(void *context) {
  struct printing *p = context;
  steps_close(&p->steps, p->budget);
}

void follow_print(struct loaded *l, const struct follow_result *r, const char *why) {
  struct arena *arena = arena_open_nested(l->arena);
  struct printing *p = ARENA_NEW(arena, struct printing);
  struct steps *steps = &p->steps;
  p->budget = l->budget;
  arena_at_close(arena, close_printing, p);
  if (!steps_open(steps, l->ts, stdout, l->budget))
    arena_fail(arena);
  const bool color = steps->color = config_color(l->o, stdout);
  steps->full = l->o->value[OPTION_FULL].given;
  steps->n_events = r->run.n_events;
  steps_replay(steps, &r->run, l->budget);
  printf("\n%s", style_on(color, STYLE_WARN));
  if (r->wanted == NULL) {
    printf("every step is still possible%s, but ", style_off(color));
  } else {
    printf("step %u is no longer possible%s: ", r->run.n_events + 1, style_off(color));
    fail_print_clean(stdout, r->wanted);
    fputs("\n    ", stdout);
  }
  fail_print_clean(stdout, r->wanted == NULL ? why : why_impossible(steps, r, arena));
  fputc('\n', stdout);
  fflush(stdout);
  arena_close(arena);
}
