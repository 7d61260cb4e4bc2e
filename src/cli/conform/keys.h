/* keys.h - which lines of a log belong to each key of --split. The lines themselves stay in the
 * spools of their files. */
#ifndef CAIRN_CLI_CONFORM_KEYS_H
#define CAIRN_CLI_CONFORM_KEYS_H

#include "driver/lines/lines.h"

struct keys {            /* all zero at first */
  struct line_set names; /* in the order of their appearance */
  struct {
    struct key_chain {
      uint32_t first, last; /* indices into `lines` */
    } *at;
    uint32_t n, capacity;
  } chains; /* by name */
  struct {
    struct key_line {
      uint32_t file;
      int32_t index; /* its index in the file's spool */
      uint32_t next; /* line of the same key, or TS_NONE */
    } *at;
    uint32_t n, capacity;
  } lines;
};

void keys_add_line(struct keys *, struct arena *, const char *key, uint32_t file,
                   int32_t index);

#endif
