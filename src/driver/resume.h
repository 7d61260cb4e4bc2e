/* resume.h - compares the options given with --resume with those of the checkpoint. */
#ifndef CAIRN_DRIVER_RESUME_H
#define CAIRN_DRIVER_RESUME_H

#include "driver/checkpoint.h"
#include "driver/plan.h"

/* Once the plan has begun its first task: returns a sentence about an option that
 * contradicts the checkpoint, or NULL. */
const char *resume_compare(struct checkpoint *, const struct plan *);

#endif
