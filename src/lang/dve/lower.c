/* lower.c - runs the passes that lower a DVE syntax tree to the IR. See lower.h. */
#include "lang/dve/lower.h"

static struct ir_process *find_property(struct dve_lower *l, const struct dve_file *file) {
  if (!dve_present(file->property))
    return NULL;
  const struct dve_symbol *s = dve_names_find(l->names, NULL, false, file->property);
  return s != NULL && s->kind == DVE_SYMBOL_PROCESS ? s->process : NULL;
}

static void report_property(struct dve_lower *l, const struct dve_file *file) {
  l->failed = false;
  if (DVE_LOWER_ERROR(l, file->property, "unknown process '%.*s'", DVE_NAME(file->property)))
    dve_suggest(l, DVE_SYMBOL_PROCESS, NULL, file->property);
}

/* Both rounds. Between them, each untyped channel learns from its uses how many values it
 * carries. */
static void lower_processes(struct dve_lower *l, const struct dve_file *file) {
  struct ir_model *model = l->model;
  const struct dve_processes *list = &file->processes;
  model->process = ARENA_ARRAY(l->arena, list->n, struct ir_process *);
  model->n_processes = list->n;
  for (uint32_t i = 0; i < list->n; i++) {
    model->process[i] = dve_lower_process_names(l, list->at[i]);
    model->process[i]->index = i;
  }
  struct ir_process *property = find_property(l, file);
  if (property != NULL)
    property->is_property = true;
  dve_lower_arity(l, file);
  for (uint32_t i = 0; i < list->n; i++)
    dve_lower_process_body(l, list->at[i], model->process[i]);
  if (property == NULL && dve_present(file->property))
    report_property(l, file);
}

/* Adds the claim of a property process. Returns NULL, or its entry for the list of unchecked
 * properties. */
static const char *lower_property(struct dve_lower *l, struct ir_process *p,
                                  const struct dve_process *d) {
  const char *why = dve_lower_claim(l, p, d);
  return why == NULL ? NULL : arena_printf(l->arena, "property %s (%s)", p->name, why);
}

/* Adds the claims for the property process and, if requested, for the other processes' accept
 * sections. Those that cannot be checked are listed in model->unchecked. */
static void lower_claims(struct dve_lower *l, const struct dve_file *file, bool acceptance) {
  struct ir_model *model = l->model;
  model->unchecked = ARENA_ARRAY(l->arena, model->n_processes + 1u, struct ts_unchecked);
  for (uint32_t i = 0; i < model->n_processes; i++) {
    const char *text = NULL;
    if (model->process[i]->is_property)
      text = lower_property(l, model->process[i], file->processes.at[i]);
    if (text != NULL)
      model->unchecked[model->n_unchecked++] = (struct ts_unchecked){
          .kind = TS_UNCHECKED_CLAIM, .text = text, .claim = model->process[i]->name};
  }
  const char *why = acceptance ? dve_lower_acceptance(l, file) : NULL;
  if (why != NULL)
    model->unchecked[model->n_unchecked++] = (struct ts_unchecked){
        .kind = TS_UNCHECKED_ACCEPTANCE,
        .text = arena_printf(l->arena, "what processes accept (%s)", why)};
}

/* In a synchronous system all processes move at once, and channel operations have no effect. */
static void check_syncs(struct dve_lower *l, const struct dve_file *file) {
  for (uint32_t i = 0; i < file->processes.n; i++) {
    struct dve_transitions *list = &file->processes.at[i]->transitions;
    for (uint32_t j = 0; j < list->n; j++) {
      if (list->at[j].sync == IR_NO_SYNC)
        continue;
      diag_add(l->diag, diag_refusal(l->model->is_tolerant), list->at[j].sync_span,
               "channel operations have no effect in a synchronous system");
      diag_hint(l->diag, "leave them out, or write 'system async;'");
      return;
    }
  }
}

static void check_has_process(struct dve_lower *l) {
  for (uint32_t i = 0; i < l->model->n_processes; i++)
    if (!l->model->process[i]->is_property)
      return;
  const struct source *source = l->model->source;
  diag_error(l->diag, ((struct span){source, source->length, source->length}),
             "the model has no process that could run");
}

struct ir_model *dve_lower_file(struct arena *arena, struct diag *diag,
                                const struct source *source, const struct dve_file *file,
                                const struct language_options *options) {
  uint32_t errors = diag_errors(diag);
  struct ir_model *model = ARENA_NEW(arena, struct ir_model);
  struct dve_lower l = {.arena = arena,
                        .diag = diag,
                        .model = model,
                        .names = dve_names_open(arena),
                        .channels = &file->channels};
  model->arena = arena;
  model->name = source->name;
  model->language = "dve";
  model->no_suspects = options != NULL && options->no_suspects;
  model->is_tolerant = options != NULL && options->is_tolerant;
  model->source = source;
  model->synchronous = file->synchronous;
  model->global = dve_lower_variables(&l, &file->variables, NULL, &model->n_globals);
  dve_lower_channels(&l, &file->channels);
  lower_processes(&l, file);
  check_has_process(&l);
  model->property = l.properties.at;
  model->n_properties = l.properties.n;
  if (diag_errors(diag) > errors)
    return NULL;
  lower_claims(&l, file, options != NULL && options->acceptance);
  if (file->synchronous)
    check_syncs(&l, file);
  else
    dve_check_handshakes(&l);
  return diag_errors(diag) > errors ? NULL : model;
}
