/* resume.h - compares the options given with --resume with those of the checkpoint. */
#ifndef CAIRN_CLI_RESUME_H
#define CAIRN_CLI_RESUME_H

#include "cli/checkpoint.h"
#include "cli/plan.h"

/* Once the plan has begun its first task: returns a sentence about an option that contradicts
 * the checkpoint, or NULL. */
const char *resume_compare(struct checkpoint *, const struct plan *);

#endif
