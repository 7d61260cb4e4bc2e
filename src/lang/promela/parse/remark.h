/* remark.h - remarks on where Spin departs from its own language reference.
 *
 * Cairn follows the reference, so its counts and verdicts may differ from Spin's for such
 * constructs; docs/reference/spin-differences.md lists them. A remark is reported once per
 * source position, even in an inline that is called twice. An option turns remarks off.
 */
#ifndef CAIRN_LANG_PROMELA_PARSE_REMARK_H
#define CAIRN_LANG_PROMELA_PARSE_REMARK_H

#include "base/diag.h"
#include "ir/legacy.h"
#include "lang/promela/parse/ast.h"

/* Reports a remark. `text` must live as long as the model; `hint` may be NULL. */
void promela_remark(struct promela_model *, struct diag *, struct span, const char *text,
                    const char *hint);

/* True only the first time for this position and text, so that a warning in an inline is not
 * repeated for each call. */
bool promela_is_new_remark(struct promela_model *, struct span, const char *text);

/* `affects` says whether the revision changes the meaning of the construct at hand. If so,
 * records that in the model, because trails and checkpoints depend on it. Returns true if the
 * construct is affected and gets the revised meaning; under the rules of an older file it keeps
 * the earlier one. Pass the whole condition as `affects`. Do not call this after && or ||,
 * nor any function that calls it. */
bool promela_record_revision(struct promela_model *, enum ir_revision, bool affects);

/* For a construct to which revision 3 gives another meaning than Spin does. Under --spin,
 * returns false. Otherwise reports the remark, and then acts as promela_record_revision(). */
bool promela_record_departure(struct promela_model *, struct diag *, struct span,
                              const char *text);

#endif
