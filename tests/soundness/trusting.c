/* trusting.c - a wrong proviso for partitions, which the harness has to catch.
 *
 * The linker puts this in the place of the real function (--wrap). The owner of a successor
 * then confirms every reduced set, as if that successor were new.
 */
#include "search/core.h"

enum queue_proviso_mark __wrap_worker_mark_of(const struct worker *, uint64_t ref);

enum queue_proviso_mark __wrap_worker_mark_of(const struct worker *w, uint64_t ref) {
  (void)w;
  (void)ref;
  return PROVISO_OPEN;
}
