/* expand.c - the order of the output. See expand.h. */
#include "lang/promela/expand/expand.h"

#include "lang/promela/expand/writer.h"

static void add_channels(struct expand_writer *w, const struct promela_variables *list) {
  for (uint32_t i = 0; i < list->n; i++)
    if (list->at[i]->channel != NULL)
      *ARENA_PUSH(w->arena, &w->channels) = list->at[i]->channel;
}

static void find_channels(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  add_channels(w, &m->globals);
  for (uint32_t i = 0; i < m->structs.n; i++)
    add_channels(w, &m->structs.at[i]->fields);
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    add_channels(w, &m->proctypes.at[i]->variables);
}

const char *expand_model(const struct promela_model *model, struct diag *diag) {
  const uint32_t errors = diag_errors(diag);
  struct expand_buffer globals = {0}, rest = {0};
  struct expand_writer w = {
      .arena = model->arena, .diag = diag, .model = model, .out = &globals};
  find_channels(&w);
  expand_choose_names(&w);
  w.element = expand_fresh(&w, "at");
  expand_globals(&w);
  w.out = &rest;
  expand_plan_setup(&w);
  expand_find_conditions(&w);
  expand_processes(&w);
  expand_formulas(&w);
  if (diag_errors(diag) > errors)
    return NULL;
  expand_warn_of_fairness(&w);
  return EXPAND_TEXT(&w, "/* Written by cairn expand. */%s%s%s\n",
                     expand_contents(&w, &globals), expand_contents(&w, &w.added_globals),
                     expand_contents(&w, &rest));
}
