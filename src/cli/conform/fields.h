/* fields.h - builds lines and keys from JSON records, by the templates of --fields and --split.
 */
#ifndef CAIRN_CLI_CONFORM_FIELDS_H
#define CAIRN_CLI_CONFORM_FIELDS_H

#include "driver/load/loader.h"

/* True if --split is given a template, and not a regular expression. */
bool fields_have_key(const struct options *);

/* NULL after a message. It is closed with the model's arena. */
struct fields *fields_open(struct loaded *);

struct record_place {
  size_t offset;    /* in the line; what comes before is its prefix */
  bool follows_bar; /* as `docker compose` writes it */
};

/* True if a line may hold a record: it begins with a brace, or has an object that follows a bar
 * or names a field of the templates. */
bool fields_find_record(const struct fields *, const char *line, struct record_place *);

/* The line that an object would give which the text has as a JSON string, with escaped quotes;
 * or NULL. It is valid until the next call. */
const char *fields_build_escaped(struct fields *, const char *text);

/* True if the text is a closed object with too few fields to be taken for a record by them
 * alone. Sets `built` to the line that it would give, valid until the next call, or to "". */
bool fields_may_be_quoted(struct fields *, const char *text, const char **built);

/* For a line that was dropped as plain text. True if it has the fields of a record, alone or
 * with the earlier lines of an open object. `depth` counts the open braces, from 0. */
bool fields_find_remains(struct fields *, const char *line, int *depth);

/* True if the latest line was built without its template's first field. */
bool fields_lack_first(const struct fields *);

/* Forgets which fields the records have lacked. */
void fields_begin_file(struct fields *);

struct fields_line {
  const char *text;
  const char *key; /* the line's key for --split, or NULL */
  /* Each may be NULL: */
  const char *misspelt;          /* a missing field for which the record has a similar key */
  const char *wrapper;           /* the key under which Docker or journald has put a record */
  const char *respelt, *wrapped; /* the lines that these would give */
};

enum fields_status {
  FIELDS_FINE,
  FIELDS_FOREIGN, /* the line is plain text, which quotes an object without any field */
  FIELDS_INVALID, /* the text says what is wrong with the JSON */
  FIELDS_CUT_OFF, /* the line ends within the record, before a field that is needed */
  FIELDS_NESTED   /* the text names a field that is an object or an array */
};

/* Replaces the text by the line that --fields builds, and sets the key. Both are valid until
 * the next call. */
enum fields_status fields_build(struct fields *, struct record_place, bool may_be_cut,
                                struct fields_line *);

/* Field number i among those that no record has had, or NULL. There are none before the first
 * record. */
const char *fields_missing(const struct fields *, uint32_t i);

#endif
