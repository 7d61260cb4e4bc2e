/* remark.c - reports each remark once. See remark.h. */
#include "lang/promela/parse/remark.h"

#include <string.h>

bool promela_is_new_remark(struct promela_model *model, struct span span, const char *text) {
  for (uint32_t i = 0; i < model->remarks.n; i++) {
    const struct promela_remark *r = &model->remarks.at[i];
    if (r->span.source == span.source && r->span.begin == span.begin &&
        strcmp(r->text, text) == 0)
      return false;
  }
  *ARENA_PUSH(model->arena, &model->remarks) = (struct promela_remark){span, text};
  return true;
}

void promela_remark(struct promela_model *model, struct diag *diag, struct span span,
                    const char *text, const char *hint) {
  if (model->no_remarks || !promela_is_new_remark(model, span, text))
    return;
  diag_add(diag, DIAG_REMARK, span, "%s", text);
  if (hint != NULL)
    diag_hint(diag, "%s", hint);
  if (promela_is_new_remark(model, (struct span){0}, "no-spin"))
    diag_hint(diag, "--warn no-spin turns off the notes on where Spin differs");
}

bool promela_record_revision(struct promela_model *model, enum ir_revision revision,
                             bool affects) {
  if (!affects)
    return false;
  model->revised |= revision;
  return !(model->unrevised & revision);
}

bool promela_record_departure(struct promela_model *model, struct diag *diag, struct span span,
                              const char *text) {
  if (model->as_spin)
    return false;
  promela_remark(model, diag, span, text, "--spin does the same as Spin");
  return promela_record_revision(model, IR_REVISION_3, true);
}
