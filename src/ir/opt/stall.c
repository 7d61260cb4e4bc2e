/* stall.c - whether priorities can stop all processes, even one at a local step.
 *
 * A process holds up lower ones while it has an executable statement. That gives no event if it
 * is a rendezvous send without a receiver.
 */
#include "ir/model/priorities.h"
#include "ir/opt/opt.h"

#include "ts/control.h"

bool ir_may_stall(const struct priorities *b, const struct ts_control *c) {
  bool stalls = false;
  for (uint32_t s = 0; s < c->n_steps; s++)
    if (b->of[c->process[c->step[s].process].tag - 1].high > b->all.low)
      for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
        stalls |= (c->access[i].kinds & TS_RV_SEND) != 0;
  return stalls;
}
