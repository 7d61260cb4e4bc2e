/* survey.c - token statistics of a Petri net, computed mostly by summing one-byte counters.
 *
 * Every new marking is recorded, so this must be fast. The first successor of a marking is
 * scanned in full, 128 places at a time with AVX2. For its siblings, only the event's changes
 * are examined.
 */
#include "net/survey.h"

#include "net/fire.h"

#include <string.h>

#if defined(__x86_64__)
#include <immintrin.h>
#define SURVEY_SIMD __attribute__((target("avx2")))
#endif

struct tally { /* the sum and the maximum of some bytes */
  uint64_t sum;
  uint32_t max;
};

/* The sum and maximum of bytes [from, to), without vector instructions. */
static struct tally tally_bytes(const uint8_t *state, uint32_t from, uint32_t to) {
  struct tally tally = {0, 0};
  for (uint32_t i = from; i < to; i++) {
    tally.sum += state[i];
    tally.max = MAX_OF(state[i], tally.max);
  }
  return tally;
}

#ifdef SURVEY_SIMD
static bool has_simd(void) {
  return __builtin_cpu_supports("avx2");
}

/* Takes four vectors per round while possible, since the loop overhead equals that of one. */
SURVEY_SIMD static struct tally tally_simd(const uint8_t *state, uint32_t from, uint32_t to) {
  enum { BYTES = 32, STEP = 4 * BYTES };
  const __m256i zero = _mm256_setzero_si256();
  __m256i sum = zero, most = zero;
  uint64_t word[4];
  uint8_t byte[16];
  while (from + BYTES <= to) {
    uint32_t end = from + (from + STEP <= to ? STEP : BYTES);
    for (; from < end; from += BYTES) {
      __m256i some = _mm256_loadu_si256((const __m256i *)(const void *)(state + from));
      sum = _mm256_add_epi64(sum, _mm256_sad_epu8(some, zero));
      most = _mm256_max_epu8(most, some);
    }
  }
  _mm256_storeu_si256((__m256i *)(void *)word, sum);
  _mm_storeu_si128((__m128i *)(void *)byte, _mm_max_epu8(_mm256_castsi256_si128(most),
                                                         _mm256_extracti128_si256(most, 1)));
  struct tally tally = tally_bytes(state, from, to);
  uint32_t largest = tally_bytes(byte, 0, sizeof byte).max;
  tally.sum += word[0] + word[1] + word[2] + word[3];
  tally.max = MAX_OF(largest, tally.max);
  return tally;
}
#else
static bool has_simd(void) {
  return false;
}
#define tally_simd tally_bytes
#endif

/* The maxima start as those that the constant places give. */
void net_survey_begin(struct net_survey *s, const struct net_model *model) {
  const struct net *net = model->net;
  *s = (struct net_survey){.model = model, .has_simd = has_simd(), .from = UINT64_MAX};
  for (uint32_t i = 0; i < net->n_place_groups; i++) {
    s->constant += net->place_group[i].constant;
    s->max.in_place = MAX_OF(s->max.in_place, net->place_group[i].max_constant);
  }
  s->max.in_marking = s->constant;
}

/* Sums the tokens in slots of more than one byte, which come first, and updates *max. */
static uint64_t count_wide(const struct net_survey *s, const uint8_t *state, uint32_t *max) {
  const struct net_layout *layout = s->model->layout;
  uint64_t sum = 0;
  for (uint32_t i = 0; i < layout->n_slots && layout->slot[i].bytes > 1; i++) {
    const struct net_slot *slot = &layout->slot[i];
    uint32_t tokens = slot->is_unit ? 1 : net_tokens(layout, slot->place[0], state);
    sum += tokens;
    *max = MAX_OF(tokens, *max);
  }
  return sum;
}

/* Returns the token count of a marking, and updates seen->in_place. Each of the one-byte units,
 * which precede the counters, counts 1. */
static uint64_t survey_all(const struct net_survey *s, struct net_maxima *seen,
                           const uint8_t *state) {
  enum { FEW = 64 };
  const struct net_layout *layout = s->model->layout;
  uint32_t from = layout->counter_begin, to = layout->counter_end;
  uint32_t units = from - layout->unit_begin, max = units > 0 ? 1 : 0;
  bool wide = s->has_simd && to - from >= FEW;
  struct tally bytes = (wide ? tally_simd : tally_bytes)(state, from, to);
  max = MAX_OF(bytes.max, max);
  uint64_t tokens = s->constant + units + bytes.sum + count_wide(s, state, &max);
  seen->in_place = MAX_OF(max, seen->in_place);
  return tokens;
}

static void note_tokens(struct net_maxima *max, uint64_t tokens) {
  max->in_marking = MAX_OF(tokens, max->in_marking);
}

void net_survey_state(const struct net_survey *s, struct net_maxima *max,
                      const uint8_t *state) {
  note_tokens(max, survey_all(s, max, state));
}

void net_survey_merge(struct net_survey *s, const struct net_maxima *max) {
  note_tokens(&s->max, max->in_marking);
  s->max.in_place = MAX_OF(max->in_place, s->max.in_place);
}

/* Places that gained no tokens were already recorded with the source marking. */
void net_survey_event(struct net_survey *s, const uint8_t *state, uint32_t action,
                      uint64_t from) {
  const struct net_model *model = s->model;
  uint32_t t = model->fire->transition[action];
  const struct net_arcs *out = &model->net->out;
  /* a reset's effect depends on the marking */
  if (net_count_arcs(model->net, &model->net->reset) > 0) {
    net_survey_state(s, &s->max, state);
    return;
  }
  if (from != s->from) {
    s->tokens = survey_all(s, &s->max, state) - (uint64_t)s->model->fire->growth[action];
    s->from = from;
  }
  note_tokens(&s->max, s->tokens + (uint64_t)s->model->fire->growth[action]);
  for (uint32_t k = out->start[t]; k < out->start[t + 1]; k++) {
    uint32_t tokens = net_tokens(model->layout, out->at[k].place, state);
    s->max.in_place = MAX_OF(tokens, s->max.in_place);
  }
}
