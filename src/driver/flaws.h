/* flaws.h - what is wrong with a net as a whole (enum ts_flaw): asking a search for it, and
 * confirming it for a trail. */
#ifndef CAIRN_DRIVER_FLAWS_H
#define CAIRN_DRIVER_FLAWS_H

#include "driver/load/loader.h"

#include "net/terminal.h"
#include "search/search.h"

struct flaws {
  struct terminal terminal;
  struct search_terminal asked;
  bool is_query;  /* a flaw answers --queries Liveness, and is no error */
  bool has_found; /* a component had one */
};

/* False, after a failure with status 3, if the file means more than the net that was read from
 * it, and the user has not asked for the underlying net. */
bool flaws_accept_net(struct loaded *);

/* Makes a search of the net judge what the options ask for. Returns that in words. */
const char *flaws_attach(struct flaws *, const struct loaded *, struct search_options *);

/* True if the model has the error, whose trail replays and ends in the state `last`. */
bool flaws_confirm(const struct loaded *, const struct search_error *, const uint8_t *last);

#endif
