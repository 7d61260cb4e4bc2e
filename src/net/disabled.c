/* disabled.c - removes the enabled transitions from a list. See disabled.h.
 *
 * A short list is tested entry by entry. For a long one it is cheaper to look up the few
 * actions that the marking enables.
 */
#include "net/disabled.h"

#include "net/fire.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

enum { SHORT_LIST = 64 };
static const uint32_t ENABLED = UINT32_C(1) << 31; /* marks an entry */

struct marking_pass {
  const struct fire *fire;
  uint32_t *group, n;
  uint32_t first, end; /* all marked entries are in this range */
};

static void mark(void *context, uint32_t action) {
  struct marking_pass *p = context;
  const uint32_t group = p->fire->net->transition[p->fire->transition[action]].group;
  uint32_t low = 0;
  assert(group < ENABLED);
  for (uint32_t high = p->n; low < high;) {
    const uint32_t middle = low + (high - low) / 2;
    if ((p->group[middle] & ~ENABLED) < group)
      low = middle + 1;
    else
      high = middle;
  }
  if (low == p->n || p->group[low] != group)
    return;
  p->group[low] |= ENABLED;
  p->first = MIN_OF(p->first, low);
  p->end = MAX_OF(p->end, low + 1);
}

uint32_t disabled_keep(const struct net_model *model, uint32_t *group, uint32_t n,
                       const uint8_t *state) {
  uint32_t kept = 0;
  if (n <= SHORT_LIST) {
    for (uint32_t i = 0; i < n; i++)
      if (!net_group_enabled(model, group[i], state))
        group[kept++] = group[i];
    return kept;
  }
  struct marking_pass p = {.fire = model->fire, .group = group, .n = n, .first = n};
  fire_visit(model->fire, state, (struct fire_visitor){mark, &p});
  if (p.end == 0)
    return n;
  kept = p.first;
  for (uint32_t i = p.first; i < p.end; i++)
    if ((group[i] & ENABLED) == 0)
      group[kept++] = group[i];
  memmove(group + kept, group + p.end, (n - p.end) * sizeof *group);
  return kept + (n - p.end);
}
