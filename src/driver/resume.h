/* resume.h - compares the options given with --resume with those of the checkpoint. */
#ifndef CAIRN_DRIVER_RESUME_H
#define CAIRN_DRIVER_RESUME_H

#include "driver/checkpoint.h"
#include "driver/plan.h"

/* Returns a message if an option contradicts the checkpoint, else NULL. plan_begin() must have
 * been called for the first task. */
const char *resume_compare(struct checkpoint *, const struct plan *);

#endif
