/* corrections.h - the mistakes of earlier releases, and the stored files that they affect.
 *
 * Each correction is a row of the table in corrections.c. If the writer of a checkpoint lacked
 * one that affects the model, its searches start again, since they could end in a false proof.
 * src/EXTENDING.md says how to add a row.
 */
#ifndef CAIRN_UPGRADE_CORRECTIONS_H
#define CAIRN_UPGRADE_CORRECTIONS_H

#include "ir/ir.h"
#include "ts/ts.h"

/* What the writer of a checkpoint had. */
struct checkpoint_writer {
  uint32_t format;
  unsigned revisions; /* enum ir_revision: those that the format does not imply */
  bool has_tested_c;  /* whether the states depend on the memory of embedded C */
  /* Parts that early formats lack: */
  bool has_job;        /* the section of the whole job */
  bool has_partitions; /* each search's number of partitions, and the hash of the headers */
  bool has_groups;     /* the symmetry group of each result */
  bool has_audit;      /* what the audits have found */
};

/* A search that a checkpoint holds, or has the result of. */
struct saved_search {
  const struct checkpoint_writer *writer;
  struct ir_model *model; /* compiled as for that search; NULL for a net or a model in C */
  const struct ts_shape *shape; /* of the model, without the claim */
  bool has_claim, uses_por;
  bool names_reductions;    /* --reduce was given */
  bool has_indirect_header; /* see driver/load/headers.h */
};

/* The feature for which nothing in the checkpoint applies, or NULL. */
const char *corrections_of_model(const struct saved_search *);
/* The feature for which the writer could miss errors in this search, or NULL. */
const char *corrections_of_search(const struct saved_search *);
/* The revisions (enum ir_revision) of all rows. */
unsigned corrections_revisions(void);

#endif
