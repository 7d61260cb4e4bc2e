/* fingerprint.h - hashes that tell whether a stored result still belongs to a row. */
#ifndef CAIRN_BENCH_FINGERPRINT_H
#define CAIRN_BENCH_FINGERPRINT_H

#include "bench/plan.h"

/* Hashes the contents of a file. False if it cannot be read. */
bool fingerprint_file(const char *path, uint64_t *hash);

/* A hash of what a run depends on, except included files; 0 if its model cannot be read.
 * `program_hash` is that of the executable being measured. */
uint64_t fingerprint_row(const struct suite *, const struct plan_row *, uint64_t program_hash);

#endif
