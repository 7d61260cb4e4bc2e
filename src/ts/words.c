/* words.c - computes the range of words that each component covers. See words.h. */
#include "ts/words.h"

#include "base/bits.h"

bool words_of_parts(const struct ts_shape *shape, uint32_t words, struct words_range *part) {
  uint32_t reached = 0;
  bool ordered = true;
  for (uint32_t i = 0; i < WORDS_PARTS; i++)
    part[i] = (struct words_range){words, 0};
  for (uint32_t i = 0; i < shape->n_components; i++) {
    const struct ts_component *c = &shape->component[i];
    struct words_range *own = &part[MIN_OF(i, WORDS_PARTS - 1)];
    if (c->bytes == 0)
      continue;
    ordered = ordered && c->offset >= reached;
    reached = c->offset + c->bytes;
    own->from = MIN_OF(own->from, c->offset / 8);
    own->to = MAX_OF(own->to, (reached + 7) / 8);
  }
  return ordered;
}
