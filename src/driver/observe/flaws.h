/* flaws.h - global defects of a Petri net (enum ts_flaw), such as a transition that is not
 * live. Makes a search look for them, and confirms them when a trail is replayed. */
#ifndef CAIRN_DRIVER_OBSERVE_FLAWS_H
#define CAIRN_DRIVER_OBSERVE_FLAWS_H

#include "driver/load/loader.h"

#include "net/terminal.h"
#include "report/outcome.h"

struct flaws {
  struct terminal terminal;
  struct search_terminal callbacks;
  bool is_query;  /* a flaw answers --queries Liveness, and is no error */
  bool has_found; /* some terminal component has a flaw */
};

/* Fails with status 3 if the net's file uses features that Cairn does not model, unless
 * --underlying-net is given. */
bool flaws_accept_net(struct loaded *);

/* Makes the search check the net's terminal components for the requested properties. Returns
 * the names of these properties. */
const char *flaws_attach(struct flaws *, const struct loaded *, struct search_options *);

/* If the outcome's error is a dead transition, the first in the list, records all their names.
 */
void flaws_name_dead(const struct terminal_unseen *, const struct loaded *, struct outcome *);

/* True if the model really has this error. Its trail must replay and end in the state
 * `last`. */
bool flaws_confirm(const struct loaded *, const struct search_error *, const uint8_t *last);
/* Replays the trail of a flaw, and tests that in the first markings after it. Returns why that
 * has failed, or NULL. */
const char *flaws_replay(const struct loaded *, struct search_result *);

#endif
