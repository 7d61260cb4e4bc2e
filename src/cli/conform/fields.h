/* fields.h - builds lines from JSON records, by the templates of --fields. */
#ifndef CAIRN_CLI_CONFORM_FIELDS_H
#define CAIRN_CLI_CONFORM_FIELDS_H

#include "driver/load/loader.h"

/* NULL after a message. It is closed with the model's arena. */
struct fields *fields_open(struct loaded *);

/* True if the line begins like a record. */
bool fields_is_record(const char *line);

enum fields_status {
  FIELDS_FINE,       /* *text is the line that was built */
  FIELDS_INVALID,    /* it says what is wrong with the JSON */
  FIELDS_UNFINISHED, /* likewise, and the line ends within the record */
  FIELDS_NESTED      /* it names a field that is an object or an array */
};

/* The text is valid until the next call. */
enum fields_status fields_build(struct fields *, const char *record, const char **text);

/* Field number i among those that no record has had, or NULL. There are none before the first
 * record. */
const char *fields_missing(const struct fields *, uint32_t i);

#endif
