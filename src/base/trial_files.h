/* trial_files.h - lets user code run on trial, without an effect on the user's files.
 *
 * User code calls the last two functions in place of fopen() and fclose() (system/object.h).
 * During a trial on the calling thread, what it writes is discarded, and it can read only
 * regular files that it does not open for writing too. Otherwise they behave as the C
 * library's.
 */
#ifndef CAIRN_BASE_TRIAL_FILES_H
#define CAIRN_BASE_TRIAL_FILES_H

#include <stdbool.h>
#include <stdio.h>

void trial_files_begin(void);
/* Whether this trial has refused to open a file, as a real run would not. */
bool trial_files_have_failed(void);
/* Closes the files that the code has left open. */
void trial_files_end(void);

FILE *trial_files_open(const char *path, const char *mode);
int trial_files_close(FILE *);

#endif
