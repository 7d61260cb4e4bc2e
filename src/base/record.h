/* record.h - structs in a sink, stored as named fields so that they can gain members.
 *
 * A table lists the members that are stored. A reader skips a field that its table lacks, and
 * leaves a member as it is if the file predates it. So a new member needs only a new row. A
 * change that older readers must not ignore needs a new file format as well.
 *
 * Older files hold the bytes of the struct as it was then (sink_set_unnamed()). The table keeps
 * that layout as plain numbers, which never change. Neither do the names.
 */
#ifndef CAIRN_BASE_RECORD_H
#define CAIRN_BASE_RECORD_H

#include "base/sink.h"

#include <stddef.h>

/* The old offset of a member that files may lack. Every other member is required. */
#define RECORD_ADDED UINT32_MAX

enum { RECORD_MOST_FIELDS = 1024 };

struct record_field {
  const char *name;       /* at most 255 characters */
  uint32_t offset, bytes; /* the latter is 0 for a struct record_blob */
  uint32_t old_offset;    /* in files without names; ascending within a table */
};

/* The member must be a number, or an array of numbers. Its size is part of the format. */
#define RECORD_FIELD(type, name, member, old_offset)                                           \
  {name, offsetof(type, member), sizeof(((type *)0)->member), old_offset}

/* A member of any length. All zero: empty. A reader
 * that lacks the memory for it leaves it empty, so it suits only what can be computed again. */
struct record_blob {
  void *at;
  uint32_t bytes;
  struct budget *budget; /* charged for `at`, as BUDGET_STORE; set it before reading */
};

#define RECORD_BLOB(type, name, member) {name, offsetof(type, member), 0, RECORD_ADDED}

/* Zeroed bytes; empty if memory ran out, or they are too many. */
struct record_blob record_blob_make(struct budget *, uint64_t bytes);
/* Leaves it empty. */
void record_blob_free(struct record_blob *);

struct record {
  const struct record_field *field;
  uint32_t n;
  uint32_t old_bytes; /* the struct's size in files without names */
};

#define RECORD(fields, old_bytes) (&(const struct record){fields, COUNT_OF(fields), old_bytes})

/* Writes or reads the listed members. Refuses a file in which a field has another size, or a
 * required one is missing. */
void record_serialize(const struct record *, void *object, struct sink *);

#endif
