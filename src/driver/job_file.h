/* job_file.h - the part of a checkpoint that says how far the whole job has come. */
#ifndef CAIRN_DRIVER_JOB_FILE_H
#define CAIRN_DRIVER_JOB_FILE_H

#include "driver/job.h"

/* For struct checkpoint: writes the job, whose outer search is saved after it. */
void job_file_put(void *job, struct sink *);
/* Restores the job from the checkpoint that is resumed, and says which search that holds. False
 * after a refusal, or if memory ran out. */
bool job_file_take(struct job *, uint32_t *task, enum plan_stage *stage);

#endif
