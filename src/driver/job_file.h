/* job_file.h - the section of a checkpoint that records the progress of the whole job. */
#ifndef CAIRN_DRIVER_JOB_FILE_H
#define CAIRN_DRIVER_JOB_FILE_H

#include "driver/symbolic/state.h"

/* The `put_job` callback of struct checkpoint. The leader is saved after this section. */
void job_file_put(void *job_sets, struct sink *);
/* Restores the job from the resumed checkpoint, and returns the task and stage of the saved
 * search; the task is TS_NONE if there is none. False after a refusal, or if memory ran out. */
bool job_file_take(struct job *, struct job_sets *, uint32_t *task, enum plan_stage *stage);
/* True if checkpoints are written, but without the last task. */
bool job_file_omits_last(const struct job *);

#endif
