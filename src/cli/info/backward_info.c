/* backward_info.c - how each action is reversed. See backward_info.h.
 *
 * Searches need predecessors for --forget pseudo-root and --store comback:backward.
 *
 * An action is undone exactly if its predecessor can be computed directly. Otherwise candidate
 * states are tried, as for an assignment that overwrites a value. `all_exact` is for a model
 * that is not compiled, such as a Petri net, and supplies its own predecessors.
 */
#include "cli/info/backward_info.h"

#include "native/native.h"

/* Which actions compiled code handles is known only after the code has been generated. */
static void count_compiled(struct backward_info *u, struct loaded *l,
                           const struct ir_actions *actions, struct ts_shape *shape) {
  const struct native_options options = {.undo = u->undo};
  struct text text;
  text_init(&text, l->budget, BUDGET_CODE);
  if (native_emit(l->model, actions, shape, &options, &text))
    u->n_compiled = undo_n_compiled(u->undo);
  u->n = actions->n;
  text_free(&text);
}

void backward_info_analyse(struct backward_info *u, struct loaded *l,
                           const struct ir_actions *actions, const struct ts_shape *shape,
                           struct ts_shape *laid_out) {
  u->is_requested = l->o->value[OPTION_BACKWARD].given;
  u->has_claims = shape->n_claims > 0;
  if (u->is_requested && actions != NULL) {
    u->undo = undo_prepare(l->model, actions, shape, &u->why_not);
    if (u->undo != NULL)
      count_compiled(u, l, actions, laid_out);
  } else if (u->is_requested) {
    u->all_exact = ts_code(l->ts)->predecessors != NULL;
    u->why_not = u->all_exact ? NULL : loaded_why_no_predecessors(l);
  }
}

static struct undo_cost mode_of(const struct backward_info *u, uint32_t action) {
  return u->all_exact ? (struct undo_cost){UNDO_EXACT, 1} : undo_cost(u->undo, action);
}

void backward_info_print(const struct backward_info *u) {
  if (u->is_requested && u->why_not == NULL)
    printf("backward    yes%s\n",
           u->has_claims ? ", but not while a claim is checked: --property safety leaves "
                           "claims out"
                         : "");
  else if (u->is_requested)
    printf("backward    no: %s\n", u->why_not);
  if (u->undo != NULL)
    printf("counted     %u of %u actions by compiled code\n", u->n_compiled, u->n);
}

void backward_info_print_action(const struct backward_info *u, uint32_t action) {
  if (!u->is_requested || u->why_not != NULL)
    return;
  const struct undo_cost mode = mode_of(u, action);
  char number[32] = "very many";
  if (mode.n_candidates < UINT64_MAX)
    snprintf(number, sizeof number, "up to %llu", (unsigned long long)mode.n_candidates);
  if (mode.kind == UNDO_EXACT)
    puts("           undone exactly");
  else if (mode.kind == UNDO_IMPOSSIBLE)
    puts("           not undone: only assignments, run, process termination, and sends and "
         "receives of up to 256 values can be reversed");
  else
    printf("           undone by trying %s states%s\n", number,
           mode.kind == UNDO_LIMITED
               ? "; if that is too many, the predecessors cannot be computed"
               : "");
}

void backward_info_json(const struct backward_info *u, struct json *json) {
  if (!u->is_requested)
    return;
  json_open_object(json, "backward", true);
  json_put_bool(json, "can", u->why_not == NULL);
  json_put_bool(json, "only_without_claims", u->why_not == NULL && u->has_claims);
  json_put_string(json, "why_not", u->why_not);
  if (u->undo != NULL)
    json_put_unsigned(json, "counted_by_code", u->n_compiled);
  json_close_object(json);
}

void backward_info_json_action(const struct backward_info *u, struct json *json,
                               uint32_t action) {
  static const char *const names[] = {"exactly", "by-trying", "limited", "not"};
  if (!u->is_requested || u->why_not != NULL)
    return;
  const struct undo_cost mode = mode_of(u, action);
  json_open_object(json, "undone", true);
  json_put_string(json, "how", names[mode.kind]);
  if (mode.kind != UNDO_IMPOSSIBLE && mode.n_candidates < UINT64_MAX)
    json_put_unsigned(json, "states", mode.n_candidates);
  json_close_object(json);
}
