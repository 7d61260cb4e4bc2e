/* remark.h - remarks on where Spin departs from its own language reference.
 *
 * Cairn follows the reference, so its counts and verdicts may differ from Spin's for such
 * constructs; docs/reference/promela.md lists them. A remark is reported once per source
 * position, even in an inline that is called twice. An option turns remarks off.
 */
#ifndef CAIRN_LANG_PROMELA_PARSE_REMARK_H
#define CAIRN_LANG_PROMELA_PARSE_REMARK_H

#include "base/diag.h"
#include "lang/promela/parse/ast.h"

/* Reports a remark. `text` must live as long as the model; `hint` may be NULL. */
void promela_remark(struct promela_model *, struct diag *, struct span, const char *text,
                    const char *hint);

/* True only the first time for this position and text, so that a warning in an inline is not
 * repeated for each call. */
bool promela_is_new_remark(struct promela_model *, struct span, const char *text);

/* Called where a revision (enum ir_revision) changes the meaning of this model. Returns whether
 * it applies. */
bool promela_revised_by(struct promela_model *, unsigned revision);
/* The same for IR_REVISION_3. */
bool promela_revised(struct promela_model *);
/* The same where the earlier meaning is Spin's: false under --spin, and else with a remark. */
bool promela_departs(struct promela_model *, struct diag *, struct span, const char *text);

#endif
