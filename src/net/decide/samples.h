/* samples.h - markings that searches keep for the audit: those after the first firings of each
 * transition. */
#ifndef CAIRN_NET_DECIDE_SAMPLES_H
#define CAIRN_NET_DECIDE_SAMPLES_H

#include "net/fire.h"

enum { NET_SAMPLED_FIRINGS = 2 }; /* of each transition */

struct net_sample {
  const struct net_layout *layout;
  const uint8_t *state;
  uint32_t transition; /* the transition that led to it */
};

struct net_samples {
  uint8_t *firings; /* [transition]: up to NET_SAMPLED_FIRINGS, even if no marking was kept */
  struct net_sample *at;
  uint32_t n, capacity;
  uint8_t *states;
  size_t used, bytes;
};

struct net_samples *net_samples_open(const struct net *, const struct net_layout *);
void net_samples_keep(struct net_samples *, const struct net_layout *, uint32_t transition,
                      const uint8_t *state);

/* Takes a new marking that the action has reached. */
static inline void net_samples_note(struct net_samples *s, const struct fire *f,
                                    uint32_t action, const uint8_t *state) {
  if (s->firings[f->transition[action]] < NET_SAMPLED_FIRINGS)
    net_samples_keep(s, f->layout, f->transition[action], state);
}

#endif
