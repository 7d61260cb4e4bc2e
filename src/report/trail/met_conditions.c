/* met_conditions.c - see met_conditions.h. */
#include "report/trail/met_conditions.h"

enum { MAX_SHOWN = 4 }; /* conditions, without --details */

struct met_conditions met_conditions_list(const struct ts *ts, struct arena *arena) {
  const struct ts_fairness *stated = ts_assumed_fairness(ts->shape);
  if (stated == NULL)
    return (struct met_conditions){0};
  return (struct met_conditions){stated->condition,
                                 ARENA_ARRAY(arena, stated->n_conditions, struct met_condition),
                                 stated->n_conditions};
}

void met_conditions_take(struct met_conditions *met, const struct ts_mover *mover,
                         uint32_t step, bool has_effect) {
  for (uint32_t i = 0; i < mover->n_taken && met->n > 0; i++) {
    struct met_condition *c = &met->at[mover->condition[i]];
    if (c->taken == 0 || (has_effect && !c->has_effect)) {
      c->taken = step;
      c->has_effect = has_effect;
    }
  }
}

void met_conditions_enable(struct met_conditions *met, const struct ts_mover *mover,
                           uint32_t step) {
  for (uint32_t i = 0; i < mover->n_enabled && met->n > 0; i++) {
    struct met_condition *c = &met->at[mover->condition[i]];
    c->enabled += c->counted != step ? 1 : 0;
    c->counted = step;
  }
}

void met_conditions_end_step(struct met_conditions *met, uint32_t step) {
  for (uint32_t i = 0; i < met->n; i++)
    if (met->at[i].counted != step && met->at[i].disabled == 0)
      met->at[i].disabled = step;
}

/* The ways to meet a condition, the most telling first. */
enum way { WITHOUT_EFFECT, INTERRUPTED, TAKEN, NEVER_ENABLED, NOT_MET };

static enum way way_of(const struct met_conditions *met, uint32_t i) {
  const struct met_condition *c = &met->at[i];
  const bool is_excused = c->disabled != 0 && !met->condition[i].is_strong;
  if (c->enabled == 0)
    return NEVER_ENABLED;
  if (c->taken != 0)
    return c->has_effect || is_excused ? TAKEN : WITHOUT_EFFECT;
  return is_excused ? INTERRUPTED : NOT_MET;
}

bool met_conditions_are_met(const struct met_conditions *met) {
  for (uint32_t i = 0; i < met->n; i++)
    if (way_of(met, i) == NOT_MET)
      return false;
  return true;
}

static void print_condition(const struct met_conditions *met, uint32_t i,
                            const struct steps *steps) {
  const struct ts_fair_condition *c = &met->condition[i];
  const enum way way = way_of(met, i);
  FILE *out = steps->out;
  fprintf(out, "%*s%sfair ", steps_indent(steps), "", c->is_strong ? "strongly " : "");
  if (!c->is_of_process)
    fprintf(out, "%s of ", c->action != NULL ? c->action : "option");
  fputs(c->owner->name, out);
  if (!c->is_of_process)
    fprintf(out, " at %s:%u", steps_file(steps, c->position.file), c->position.line);
  if (c->values != NULL)
    fprintf(out, " (with %s)", c->values);
  if (way == NEVER_ENABLED)
    fputs(": never enabled\n", out);
  else if (way == INTERRUPTED)
    fprintf(out, ": not taken, but disabled before step %u\n", met->at[i].disabled);
  else if (way == TAKEN)
    fprintf(out, ": taken in step %u\n", met->at[i].taken);
  else
    fprintf(out, ": taken in step %u, which changes nothing; give that a guard\n",
            met->at[i].taken);
}

void met_conditions_print(const struct met_conditions *met, const struct steps *steps) {
  uint32_t n_enabled = 0, n_shown = 0;
  for (uint32_t i = 0; i < met->n; i++)
    n_enabled += met->at[i].enabled > 0 ? 1 : 0;
  const uint32_t most = steps->is_unfolded || met->n <= MAX_SHOWN ? met->n
                        : n_enabled < MAX_SHOWN                   ? n_enabled
                                                                  : MAX_SHOWN - 1;
  for (enum way way = WITHOUT_EFFECT; way < NOT_MET; way++)
    for (uint32_t i = 0; i < met->n && n_shown < most; i++)
      if (way_of(met, i) == way) {
        print_condition(met, i, steps);
        n_shown++;
      }
  if (n_shown < n_enabled)
    fprintf(steps->out, "%*sthe other %u conditions are met too; --details says how\n",
            steps_indent(steps), "", met->n - n_shown);
  else if (n_shown < met->n)
    fprintf(steps->out, "%*sno %scondition of fairness is ever enabled\n", steps_indent(steps),
            "", n_shown > 0 ? "other " : "");
}

void met_conditions_write_condition(const struct ts_fair_condition *c, struct json *json) {
  json_put_string(json, "process", c->owner->name);
  json_put_string(json, "strength", c->is_strong ? "strong" : "weak");
  json_put_bool(json, "option", !c->is_of_process);
  steps_write_position(json, &c->position);
  json_put_string(json, "values", c->values);
}

void met_conditions_write_json(const struct met_conditions *met, struct json *json) {
  if (met->n == 0)
    return;
  json_open_array(json, "conditions", false);
  for (uint32_t i = 0; i < met->n; i++) {
    json_open_object(json, NULL, true);
    met_conditions_write_condition(&met->condition[i], json);
    json_put_unsigned(json, "enabled", met->at[i].enabled);
    if (met->at[i].taken > 0)
      json_put_unsigned(json, "step", met->at[i].taken);
    else
      json_put_null(json, "step");
    json_close_object(json);
  }
  json_close_array(json);
}
