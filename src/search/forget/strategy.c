/* strategy.c - parses replacement strategies and ranks states by them. See strategy.h.
 *
 * Most criteria are from the literature: Holzmann, "Automated protocol validation in Argos"
 * (1987); Jard and Jeron, "Bounded-memory algorithms for verification on-the-fly" (1991);
 * Geldenhuys, "State caching reconsidered" (2004: strata and the time of entering the stack);
 * Pelanek, Rosecky and Sedenka, "Evaluation of state caching and state compression techniques"
 * (2008).
 *
 * The share is Cairn's own. It cuts the tree into parts of N or slightly more states and keeps
 * the root of each. Revisiting any evicted state then costs about N expansions, with as few
 * states kept as possible. Strata (every Nth depth) give that bound only on long paths.
 *
 * Each criterion yields a few bits of a 12-bit rank. Large numbers are rounded to about a
 * sixteenth, so the evicted state is among the lowest but not always the lowest, and no heap is
 * needed.
 */
#include "search/forget/strategy.h"

#include <stdlib.h>
#include <string.h>

enum { RANK_BITS = 12, COUNTER_BITS = 4, STEP_BITS = 8 };

static const struct {
  const char *name;
  enum strategy_criterion what;
  bool reversed;
  uint32_t bits;
} names[] = {
    {"in-degree", STRATEGY_IN_DEGREE, false, COUNTER_BITS},
    {"frequency", STRATEGY_FREQUENCY, false, COUNTER_BITS},
    {"out-degree", STRATEGY_OUT_DEGREE, false, COUNTER_BITS},
    {"near", STRATEGY_NEAR, false, STEP_BITS},
    {"far", STRATEGY_NEAR, true, STEP_BITS},
    {"entry", STRATEGY_ENTRY, false, STEP_BITS},
    {"stratified", STRATEGY_STRATIFIED, false, 1},
    {"share", STRATEGY_SHARE, false, 1},
};

/* Like a small float: exact below 16, and above that the exponent followed by the four bits
 * after the leading one. The exponent is log - 3, so that 16 maps to 16. */
uint32_t strategy_quantize(uint64_t number) {
  if (number < 16)
    return (uint32_t)number;
  uint32_t log = 63u - (uint32_t)__builtin_clzll(number);
  uint32_t step = (log - 3) * 16 + (uint32_t)((number >> (log - 4)) & 15);
  return MIN_OF(step, 255);
}

/* Parses "/PERIOD/OFFSET…". s->offsets is a bit set, which is {0} if no offset is given. */
static bool parse_strata(struct strategy *s, const char *text, const char *end) {
  char *next;
  if (*text != '/')
    return false;
  unsigned long long period = strtoull(text + 1, &next, 10);
  if (next == text + 1 || period < 2 || period > 64)
    return false;
  s->period = (uint32_t)period;
  s->offsets = next == end;
  for (text = next; text < end && *text == '/'; text = next) {
    unsigned long long offset = strtoull(text + 1, &next, 10);
    if (next == text + 1 || offset >= period)
      return false;
    s->offsets |= UINT64_C(1) << offset;
  }
  return next == end;
}

static bool parse_share(struct strategy *s, const char *text, const char *end) {
  char *next;
  unsigned long long share = *text == '/' ? strtoull(text + 1, &next, 10) : 0;
  if (share < 2 || share > 255 || next != end)
    return false;
  s->share = (uint32_t)share;
  return true;
}

/* Sets the tie-break within a rank. False if one was already given. */
static bool set_pick(struct strategy *s, enum candidates_pick pick) {
  if (s->has_pick)
    return false;
  s->has_pick = true;
  s->pick = pick;
  return true;
}

/* True if the criterion is already in use. in-degree and frequency share a counter, so they
 * exclude each other. */
static bool is_used(const struct strategy *s, enum strategy_criterion criterion) {
  uint32_t counted = 1u << STRATEGY_IN_DEGREE | 1u << STRATEGY_FREQUENCY, own = 1u << criterion;
  return s->criteria & (own & counted ? counted : own);
}

/* Adds the one criterion in [text, end). False if it is unknown, malformed or repeated. */
static bool parse_part(struct strategy *s, const char *text, const char *end) {
  bool reversed = *text == '-';
  text += reversed ? 1 : 0;
  size_t length = strcspn(text, "+,/");
  if (text + length > end || s->n == COUNT_OF(s->part))
    return false;
  if (length == 3 && memcmp(text, "age", 3) == 0 && text + length == end)
    return set_pick(s, reversed ? CANDIDATES_YOUNGEST : CANDIDATES_OLDEST);
  if (length == 6 && memcmp(text, "random", 6) == 0 && text + length == end && !reversed)
    return set_pick(s, CANDIDATES_RANDOM);
  for (size_t i = 0; i < COUNT_OF(names); i++) {
    if (strlen(names[i].name) != length || memcmp(names[i].name, text, length) != 0)
      continue;
    bool strata = names[i].what == STRATEGY_STRATIFIED, share = names[i].what == STRATEGY_SHARE;
    if (is_used(s, names[i].what))
      return false;
    if (strata  ? !parse_strata(s, text + length, end)
        : share ? !parse_share(s, text + length, end)
                : text + length != end)
      return false;
    s->part[s->n++] = (struct strategy_part){.criterion = names[i].what,
                                             .reversed = reversed != names[i].reversed,
                                             .bits = names[i].bits};
    if (names[i].what == STRATEGY_IN_DEGREE || names[i].what == STRATEGY_FREQUENCY)
      s->counter_bits = COUNTER_BITS;
    s->criteria |= 1u << names[i].what;
    s->from_closing |= names[i].what == STRATEGY_FREQUENCY;
    return true;
  }
  return false;
}

bool strategy_parse(struct strategy *s, const char *text, const char **why) {
  *s = (struct strategy){0};
  if (*text == '\0' || *text == ',')
    text = STRATEGY_DEFAULT;
  for (const char *end; *text != '\0' && *text != ','; text = end) {
    end = text + strcspn(text, "+,");
    bool fine = parse_part(s, text, end);
    end += *end == '+' ? 1 : 0;
    if (!fine || (end[-1] == '+' && (*end == '\0' || *end == ','))) {
      *why = "a strategy is a list of criteria joined by +: in-degree, frequency, out-degree, "
             "near, far, entry, stratified/PERIOD/OFFSET, share/N, age and random. A - in "
             "front reverses any but random. Use each once, and only one of in-degree and "
             "frequency, of near and far, and of age and random";
      return false;
    }
  }
  uint32_t left = RANK_BITS;
  for (uint32_t i = 0; i < s->n; i++) {
    uint32_t bits = MIN_OF(s->part[i].bits, left);
    s->part[i].shift = left -= bits;
    s->part[i].bits = bits;
    if (bits == 0) {
      *why = "these criteria do not fit together: near, far and entry take two thirds of a "
             "rank, degrees and frequency one third";
      return false;
    }
  }
  return true;
}

/* Puts a value of `wide` bits into its part's field, dropping low bits if that is narrower. */
static uint32_t fit(const struct strategy_part *part, uint32_t value, uint32_t wide) {
  uint32_t most = (1u << part->bits) - 1;
  value = wide > part->bits ? value >> (wide - part->bits) : value;
  value = MIN_OF(most, value);
  return (part->reversed ? most - value : value) << part->shift;
}

static uint32_t clamp_count(uint32_t number) {
  return MIN_OF(number, 15);
}

static uint32_t part_rank(const struct strategy *s, const struct strategy_part *part,
                          const struct strategy_facts *facts) {
  switch (part->criterion) {
  case STRATEGY_IN_DEGREE:
  case STRATEGY_FREQUENCY:
    return fit(part, clamp_count(facts->count), COUNTER_BITS);
  case STRATEGY_OUT_DEGREE:
    return fit(part, clamp_count(facts->out_degree), COUNTER_BITS);
  case STRATEGY_NEAR:
    return fit(part, strategy_quantize(facts->depth), STEP_BITS);
  case STRATEGY_ENTRY:
    return fit(part, facts->entry, STEP_BITS);
  case STRATEGY_STRATIFIED:
    return fit(part, (uint32_t)(s->offsets >> facts->depth % s->period & 1), 1);
  case STRATEGY_SHARE:
    return fit(part, facts->share >= s->share, 1);
  }
  return 0;
}

uint32_t strategy_rank(const struct strategy *s, const struct strategy_facts *facts) {
  uint32_t rank = 0;
  for (uint32_t i = 0; i < s->n; i++)
    rank |= part_rank(s, &s->part[i], facts);
  return rank;
}

void strategy_count(const struct strategy *s, const struct store_kind *kind,
                    struct store_work *work, uint64_t ref) {
  uint64_t count = kind->bits(work, ref);
  if (count + 1 < UINT64_C(1) << s->counter_bits)
    kind->set_bits(work, ref, count + 1);
}

uint32_t strategy_recount(const struct strategy *s, uint32_t rank, uint32_t count) {
  for (uint32_t i = 0; i < s->n; i++) {
    const struct strategy_part *part = &s->part[i];
    if (part->criterion != STRATEGY_IN_DEGREE && part->criterion != STRATEGY_FREQUENCY)
      continue;
    rank &= ~(((1u << part->bits) - 1) << part->shift);
    rank |= fit(part, clamp_count(count), COUNTER_BITS);
  }
  return rank;
}
