/* samples.c - markings that searches keep for the audit. See samples.h. */
#include "net/decide/samples.h"

#include <string.h>

enum { MAX_SAMPLES = 2048, MAX_BYTES = 256 << 10 };

struct net_samples *net_samples_open(const struct net *net, const struct net_layout *layout) {
  struct net_samples *s = ARENA_NEW(net->arena, struct net_samples);
  const size_t all = NET_SAMPLED_FIRINGS * (size_t)net->n_transitions;
  s->capacity = (uint32_t)MIN_OF(all, MAX_SAMPLES);
  s->bytes = (size_t)s->capacity * layout->bytes;
  s->bytes = MIN_OF(s->bytes, MAX_BYTES);
  s->firings = ARENA_ARRAY(net->arena, net->n_transitions, uint8_t);
  s->at = ARENA_ARRAY(net->arena, s->capacity, struct net_sample);
  s->states = ARENA_ARRAY(net->arena, s->bytes + 1, uint8_t);
  return s;
}

void net_samples_keep(struct net_samples *s, const struct net_layout *layout,
                      uint32_t transition, const uint8_t *state) {
  s->firings[transition]++;
  if (s->n == s->capacity || layout->bytes > s->bytes - s->used)
    return;
  s->at[s->n++] = (struct net_sample){layout, memcpy(s->states + s->used, state, layout->bytes),
                                      transition};
  s->used += layout->bytes;
}
