/* pilot.h - `--forget pseudo-root:pilot`: a first search finds invariants for going backward.
 *
 * The pilot keeps hashes of states, and observes their values (ts/observed.h). The model is
 * compiled again with these assumed (a net is wrapped, ts/assuming.h), so that fewer
 * predecessors count that are never reached. The pilot may have missed states, so the search
 * proper tests each state that it stores. If all are allowed, each event that came was counted,
 * and that is all that forgetting needs. At the first one that is not, the search is given up
 * and begins again with nothing assumed.
 */
#ifndef CAIRN_DRIVER_METHODS_PILOT_H
#define CAIRN_DRIVER_METHODS_PILOT_H

#include "search/search.h"
#include "ts/observed.h"

enum pilot_stage {
  PILOT_NONE,    /* none was asked for */
  PILOT_DUE,     /* it comes next */
  PILOT_ASSUMED, /* it is over, and the model is to assume what it observed */
  PILOT_REFUTED  /* that was not all, or there was no memory for it */
};

struct pilot {
  enum pilot_stage stage;
  bool wraps;                /* the model is not compiled */
  uint64_t states;           /* that it stores at most; 0: as many as memory allows */
  struct observed *observed; /* what the model is to be compiled with; or NULL */
  struct search_first cost;
};

/* As search_run(), by the stage. False: the result says nothing; the model is to be compiled
 * again, with more places if the limit is SEARCH_PLACES, and this is to be called once more. */
bool pilot_search(struct pilot *, const struct ts *, const struct search_options *,
                  struct budget *, struct search_result *);
/* Gives back what was observed. */
void pilot_close(struct pilot *);

#endif
