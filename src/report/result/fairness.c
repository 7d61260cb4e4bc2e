/* fairness.c - see fairness.h. */
#include "report/result/fairness.h"

#include "report/trail/met_conditions.h"

#include <string.h>

/* Those that some search has assumed, or NULL. */
static const struct ts_fairness *stated_of(const struct outcome *run) {
  return outcome_any_fairness(run) == SEARCH_STATED ? run->shape->fairness : NULL;
}

/* True if the line need not tell the conditions apart. */
static bool are_alike(const struct ts_fair_condition *a, const struct ts_fair_condition *b) {
  return a->is_strong == b->is_strong && a->is_of_process == b->is_of_process &&
         a->position.line == b->position.line &&
         strcmp(a->position.file, b->position.file) == 0 &&
         strcmp(a->owner->type, b->owner->type) == 0 &&
         (a->position.column == b->position.column || (a->action == NULL && b->action == NULL));
}

static void print_marks(const struct outcome *run, const struct ts_fairness *stated,
                        bool is_strong, FILE *out) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < stated->n_conditions; i++) {
    const struct ts_fair_condition *c = &stated->condition[i], *first = stated->condition;
    while (!are_alike(first, c))
      first++;
    if (first != c || c->is_strong != is_strong)
      continue;
    fputs(n++ > 0 ? ", " : is_strong ? "strong: " : "weak: ", out);
    fputs(ts_written_type(c->owner), out);
    if (c->action != NULL)
      fprintf(out, " in %.*s", (int)strcspn(c->action, "("), c->action);
    else if (!c->is_of_process && strcmp(c->position.file, run->model) == 0)
      fprintf(out, " at line %u", c->position.line);
    else if (!c->is_of_process)
      fprintf(out, " at %s:%u", c->position.file, c->position.line);
  }
  fputs(n > 0 ? "; " : "", out);
}

static bool has_unconditional_proof(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].verdict == OUTCOME_VERIFIED && run->claim[i].is_liveness &&
        run->claim[i].fairness == SEARCH_UNFAIR)
      return true;
  return false;
}

void fairness_print(const struct outcome *run, const char *label, FILE *out) {
  const struct ts_fairness *stated = stated_of(run);
  if (stated != NULL) {
    fputs(label, out);
    print_marks(run, stated, false, out);
    print_marks(run, stated, true, out);
    fputs(stated->n_conditions > 0 ? "nothing else need move\n"
                                   : "none, so a run may stop anywhere\n",
          out);
  } else if (ts_may_state_fairness(run->shape) && has_unconditional_proof(run)) {
    fprintf(out, "%snone is stated, but a run never stops while a process can move\n", label);
  }
}

void fairness_write(const struct outcome *run, struct json *json) {
  const struct ts_fairness *stated = stated_of(run);
  json_open_array(json, "conditions", false);
  for (uint32_t i = 0; stated != NULL && i < stated->n_conditions; i++) {
    json_open_object(json, NULL, true);
    met_conditions_write_condition(&stated->condition[i], json);
    json_close_object(json);
  }
  json_close_array(json);
}
