/* headers.h - the user's own headers that a model in C, or its embedded C, includes.
 *
 * Only the C compiler reads them, so they are not part of the model's hash.
 */
#ifndef CAIRN_DRIVER_LOAD_HEADERS_H
#define CAIRN_DRIVER_LOAD_HEADERS_H

#include "driver/load/loaded.h"

struct headers_hash {
  uint64_t value;    /* a hash of the headers' contents; 0 if there are none */
  bool has_indirect; /* some header is found only through a macro, a comment or the like */
};

/* The model must be parsed. */
struct headers_hash headers_hash(const struct loaded *);

/* Makes them sources of the model's arena, so that no output replaces one (output/target.h). */
static inline void headers_read(const struct loaded *l) {
  (void)headers_hash(l);
}

#endif
