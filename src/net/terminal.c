/* terminal.c - decides soundness, liveness and reversibility. See terminal.h. */
#include "net/terminal.h"

#include "net/disabled.h"
#include "net/final.h"

#include <string.h>

/* Fills the list with all transitions if the check `when` is wanted, and empties it
 * otherwise. */
static void list_all(const struct terminal *t, struct terminal_unseen *unseen, unsigned when) {
  unseen->n = (t->checks & when) != 0 ? t->model->net->n_transition_groups : 0;
  for (uint32_t i = 0; i < unseen->n; i++)
    unseen->group[i] = i;
}

/* Starts an SCC. A check that is not wanted counts as satisfied. */
static void begin_component(struct terminal *t) {
  t->has_final = !(t->checks & TERMINAL_SOUND);
  t->has_initial = !(t->checks & TERMINAL_REVERSIBLE);
  list_all(t, &t->here, TERMINAL_LIVE);
}

void terminal_open(struct terminal *t, const struct net_model *model, unsigned checks) {
  const struct net *net = model->net;
  *t = (struct terminal){.model = model, .checks = checks, .initial = net_initial(model)};
  t->anywhere.group = ARENA_ARRAY(net->arena, net->n_transition_groups, uint32_t);
  t->here.group = ARENA_ARRAY(net->arena, net->n_transition_groups, uint32_t);
  list_all(t, &t->anywhere, TERMINAL_SOUND);
  begin_component(t);
}

void terminal_add(struct terminal *t, const uint8_t *state) {
  const struct net_model *m = t->model;
  t->has_final = t->has_final || final_is_reached(m->net, m->layout, state);
  t->has_initial = t->has_initial || memcmp(state, t->initial, m->layout->bytes) == 0;
  t->here.n = disabled_keep(t->model, t->here.group, t->here.n, state);
}

uint32_t terminal_judge(struct terminal *t) {
  const uint32_t flaw = !t->has_final     ? TS_NO_COMPLETION
                        : t->here.n > 0   ? TS_FLAWS * t->here.group[0] + TS_NOT_LIVE
                        : !t->has_initial ? TS_NOT_REVERSIBLE
                                          : TS_NONE;
  begin_component(t);
  return flaw;
}

bool terminal_visit(struct terminal *t, const uint8_t *state) {
  t->anywhere.n = disabled_keep(t->model, t->anywhere.group, t->anywhere.n, state);
  return t->anywhere.n > 0;
}

uint32_t terminal_judge_all(const struct terminal *t) {
  return t->anywhere.n > 0 ? TS_FLAWS * t->anywhere.group[0] + TS_NEVER_FIRES : TS_NONE;
}
