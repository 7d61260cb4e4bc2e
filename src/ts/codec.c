/* codec.c - learns which bits of a state vary, and encodes states by them. See codec.h.
 *
 * Here a row is an array of 8-byte words, followed by one more word for the state's length. The
 * encoding is a bit string made of fields. A field holds some bits of one word, after an XOR
 * with the reference row, and lies within one word of the encoding. The instructions pext and
 * pdep move them, or their portable forms (pack.c).
 *
 * pext distributes over XOR. So if a word changes by `difference`, each of its fields changes
 * by the extracted bits of that difference, whatever the word held before.
 */
#include "ts/codec.h"

#include "ts/pack_form.h"

#include "base/bits.h"

#include <assert.h>

enum {
  MIN_BITS = 128,      /* states whose slots have fewer bits are packed faster than encoded */
  MIN_STRIDE = 32,     /* one vector register */
  FIELDS_PER_WORD = 4, /* on average; more would make decoding slow */
  SPARE_FIELDS = 64,
  MAX_WHOLE = 48, /* fields and words together, up to which pext encodes all of a row */
  LISTED = 8      /* field numbers that are copied at once */
};

struct field {
  uint64_t mask;      /* over word `word` of the row */
  uint16_t word, out; /* `out`: its word in the encoding */
  uint8_t shift;      /* its first bit in word `out` */
};

/* The state that was handled last, in both forms. */
struct latest {
  uint64_t *row, *encoding;
};

struct codec {
  struct budget *budget;
  size_t size;    /* the size of this block, with all tables */
  uint32_t words; /* the words of a row, without its length */
  uint32_t bits, max_bits;
  uint32_t n_fields, max_fields;
  enum codec_phase phase;
  bool native;
  /* These have words + 1 items. */
  uint64_t *reference;
  uint64_t *declared;     /* the bits of the slots */
  uint64_t *covered;      /* the bits of the fields */
  uint64_t *ones, *zeros; /* adjacent: the bits that were 1, and 0, in some observed state */
  uint64_t *tops;         /* over the encoding: the last bit of each field */
  uint64_t *difference;   /* by word of the row that is being encoded, where it differs */
  /* The fields of word i are by_word[first_field[i]] up to by_word[first_field[i + 1]]. */
  uint16_t *first_field, *by_word;
  uint16_t *pending; /* the fields of the words with a difference */
  struct field *field;
  struct pack_moves *moves; /* by field */
  uint16_t *field_at;       /* by bit of the encoding */
  struct latest encoder, decoder;
};

static uint32_t declared_bits(const struct ts_shape *shape) {
  uint32_t bits = 0;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    bits += shape->slot[i].bits;
  return bits;
}

bool codec_is_useful(const struct ts_shape *shape) {
  return ts_stride(shape) >= MIN_STRIDE && ts_stride(shape) <= CODEC_MAX_STRIDE &&
         declared_bits(shape) > MIN_BITS;
}

/* Allocates all tables in one block. An encoding is never longer than a row. */
struct codec *codec_open(const struct ts_shape *shape, struct budget *budget) {
  assert(ts_stride(shape) <= CODEC_MAX_STRIDE);
  enum { TABLES = 11 };
  const uint32_t declared = declared_bits(shape);
  const uint32_t bits = MIN_OF(declared, 8 * CODEC_MAX_BYTES);
  const size_t n = ts_stride(shape) / 8 + 1, fields = FIELDS_PER_WORD * n + SPARE_FIELDS;
  const size_t size = sizeof(struct codec) + n * TABLES * sizeof(uint64_t) +
                      fields * (sizeof(struct field) + sizeof(struct pack_moves)) +
                      (n + 1 + bits + 2 * (fields + LISTED)) * sizeof(uint16_t);
  struct codec *c = budget_alloc(budget, BUDGET_MODEL, size);
  if (c == NULL)
    return NULL;
  uint64_t *table = (uint64_t *)(c + 1);
  *c = (struct codec){.budget = budget,
                      .size = size,
                      .words = (uint32_t)n - 1,
                      .max_bits = bits,
                      .max_fields = (uint32_t)fields,
                      .native = pack_has_native(),
                      .reference = table,
                      .declared = table + n,
                      .covered = table + 2 * n,
                      .ones = table + 3 * n,
                      .zeros = table + 4 * n,
                      .encoder = {table + 5 * n, table + 6 * n},
                      .decoder = {table + 7 * n, table + 8 * n},
                      .tops = table + 9 * n,
                      .difference = table + 10 * n,
                      .field = (struct field *)(table + TABLES * n)};
  c->moves = (struct pack_moves *)(c->field + fields);
  c->first_field = (uint16_t *)(c->moves + fields);
  c->by_word = c->first_field + n + 1;
  c->pending = c->by_word + fields + LISTED;
  c->field_at = c->pending + fields + LISTED;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    c->declared[shape->slot[i].offset / 8] |= pack_slot_mask(&shape->slot[i]);
  return c;
}

void codec_close(struct codec *c) {
  if (c != NULL)
    budget_free(c->budget, BUDGET_MODEL, c, c->size);
}

enum codec_phase codec_phase(const struct codec *c) {
  return c->phase;
}

void codec_abandon(struct codec *c) {
  c->phase = CODEC_ABANDONED;
}

uint32_t codec_bytes(const struct codec *c) {
  return c->bits == 0 ? 1 : (c->bits + 7) / 8;
}

uint32_t codec_max_bytes(const struct codec *c) {
  return (c->max_bits + 7) / 8;
}

void codec_force_portable(struct codec *c) {
  c->native = false;
}

/* ---- learning ---- */

void codec_observe(struct codec *c, const uint8_t *row, uint32_t length) {
  assert(length <= 8 * c->words);
  for (uint32_t i = 0; i <= c->words; i++) {
    const uint64_t word = i < c->words ? bits_load(row + 8 * i) : length;
    c->ones[i] |= word;
    c->zeros[i] |= ~word;
  }
}

uint64_t *codec_observations(struct codec *c, size_t *words) {
  *words = 2 * ((size_t)c->words + 1);
  return c->ones;
}

/* Makes the reference the state that was handled last. */
static void restart(const struct codec *c, struct latest *latest) {
  memcpy(latest->row, c->reference, (c->words + 1) * sizeof *latest->row);
  memset(latest->encoding, 0, (c->bits / 64 + 1) * sizeof *latest->encoding);
}

/* Appends these bits of a word to the encoding. False if there is no room for all. */
static bool append(struct codec *c, uint32_t word, uint64_t bits) {
  assert(word <= c->words);
  while (bits != 0) {
    uint64_t rest = bits; /* what does not fit into the current word of the encoding */
    for (uint32_t room = 64 - c->bits % 64; room > 0 && rest != 0; room--)
      rest &= rest - 1;
    const uint32_t n = (uint32_t)__builtin_popcountll(bits ^ rest);
    if (c->n_fields == c->max_fields || c->bits + n > c->max_bits)
      return false;
    assert(n > 0 && c->bits % 64 + n <= 64);
    c->field[c->n_fields] = (struct field){.mask = bits ^ rest,
                                           .word = (uint16_t)word,
                                           .out = (uint16_t)(c->bits / 64),
                                           .shift = (uint8_t)(c->bits % 64)};
    bits_set(c->tops, c->bits + n - 1);
    for (uint32_t i = 0; i < n; i++)
      c->field_at[c->bits + i] = (uint16_t)c->n_fields;
    c->moves[c->n_fields] = pack_moves_for(bits ^ rest);
    const uint32_t at = c->first_field[word + 1];
    memmove(c->by_word + at + 1, c->by_word + at, (c->n_fields - at) * sizeof *c->by_word);
    c->by_word[at] = (uint16_t)c->n_fields++;
    for (uint32_t i = word; i <= c->words; i++)
      c->first_field[i + 1]++;
    c->covered[word] |= bits ^ rest;
    c->bits += n;
    bits = rest;
  }
  return true;
}

/* The bits that are likely to vary soon if these do: the lower ones of the same bytes, and the
 * next higher one. Taking them at once keeps the number of fields down. */
static uint64_t neighbours(uint64_t bits) {
  const uint64_t bytes = UINT64_C(0x0101010101010101);
  bits |= bits << 1 & bytes * 0xFE;
  bits |= bits >> 1 & bytes * 0x7F;
  bits |= bits >> 2 & bytes * 0x3F;
  return bits | (bits >> 4 & bytes * 0x0F);
}

bool codec_extend(struct codec *c) {
  const bool is_first = c->phase == CODEC_LEARNING;
  bool fine = c->phase != CODEC_ABANDONED && !(is_first && (c->ones[0] | c->zeros[0]) == 0);
  for (uint32_t i = 0; i <= c->words && fine; i++) {
    if (is_first)
      c->reference[i] = ~c->zeros[i];
    const uint64_t varied = (c->ones[i] & ~c->reference[i]) | (c->zeros[i] & c->reference[i]);
    const uint64_t missing = varied & ~c->covered[i];
    const uint64_t likely = is_first ? 0 : neighbours(missing) & c->declared[i];
    assert((c->covered[i] == 0) == (c->first_field[i] == c->first_field[i + 1]));
    fine = append(c, i, missing | (likely & ~c->covered[i]));
  }
  memset(c->ones, 0, 2 * (c->words + 1) * sizeof *c->ones);
  restart(c, &c->encoder);
  restart(c, &c->decoder);
  assert(c->first_field[c->words + 1] == c->n_fields);
  c->phase = fine ? CODEC_READY : CODEC_ABANDONED;
  return fine;
}

/* ---- encoding and decoding ---- */

/* Word i of an encoded state, which is 0 beyond its end. */
static inline uint64_t word_of(struct codec_state state, uint32_t i) {
  return 8 * i < state.bytes
             ? bits_load(state.at + 8 * i) & bits_lowest(8 * (state.bytes - 8 * i))
             : 0;
}

/* Sets word i of the last encoded row, and appends its fields to the *n pending ones. A loop
 * over them would end unpredictably. Returns the changed bits that are not covered. */
PACK_INLINE uint64_t change(const struct codec *restrict c, size_t i, uint64_t word,
                            size_t *n) {
  const uint64_t difference = word ^ c->encoder.row[i];
  const size_t first = c->first_field[i], count = c->first_field[i + 1] - first;
  c->encoder.row[i] = word;
  c->difference[i] = difference;
  size_t k = 0;
  do
    memcpy(c->pending + *n + k, c->by_word + first + k, LISTED * sizeof *c->pending);
  while (__builtin_expect((k += LISTED) < count, 0));
  *n += count;
  return difference & ~c->covered[i];
}

PACK_INLINE bool encode_changes(struct codec *restrict c, const uint8_t *row, uint32_t length,
                                uint8_t *encoded, pack_extract_fn *extract,
                                pack_differences_fn *differences) {
  const uint32_t words = c->words;
  size_t n = 0;
  uint64_t lacking = length == c->encoder.row[words] ? 0 : change(c, words, length, &n);
  for (uint32_t from = 0; from < words; from += 64) {
    uint64_t left = differences(row + 8 * from, (const uint8_t *)(c->encoder.row + from),
                                MIN_OF(words - from, 64));
    for (; left != 0; left &= left - 1) {
      const size_t i = from + (uint32_t)__builtin_ctzll(left);
      lacking |= change(c, i, bits_load(row + 8 * i), &n);
    }
  }
  for (size_t k = 0; k < n; k++) {
    const struct field *f = &c->field[c->pending[k]];
    c->encoder.encoding[f->out] ^=
        extract(f->mask, &c->moves[c->pending[k]], c->difference[f->word]) << f->shift;
  }
  for (size_t i = 0, bytes = codec_bytes(c); 8 * i < bytes; i++) {
    pack_store(encoded + 8 * i, c->encoder.encoding[i]);
    __asm__ volatile(""); /* a wider load would wait for the stores above */
  }
  if (lacking != 0)
    restart(c, &c->encoder);
  return lacking == 0;
}

PACK_INLINE uint32_t decode_changes(struct codec *c, struct codec_state state, uint8_t *row,
                                    pack_deposit_fn *deposit) {
  struct latest *d = &c->decoder;
  for (uint32_t i = 0; 64 * i < c->bits; i++) {
    const uint64_t word = word_of(state, i);
    const uint64_t difference = word ^ d->encoding[i], tops = c->tops[i];
    /* The sum carries any difference within a field to its last bit. */
    for (uint64_t left = (((difference & ~tops) + ~tops) | difference) & tops; left != 0;
         left &= left - 1) {
      const uint32_t k = c->field_at[64 * i + (uint32_t)__builtin_ctzll(left)];
      const struct field *f = &c->field[k];
      d->row[f->word] ^= deposit(f->mask, &c->moves[k], difference >> f->shift);
    }
    d->encoding[i] = word;
  }
  memcpy(row, d->row, 8 * (size_t)c->words);
  return (uint32_t)d->row[c->words];
}

static bool encode_portable(struct codec *c, const uint8_t *row, uint32_t length,
                            uint8_t *encoded) {
  return encode_changes(c, row, length, encoded, pack_extract_portable,
                        pack_differences_portable);
}

static uint32_t decode_portable(struct codec *c, struct codec_state state, uint8_t *row) {
  return decode_changes(c, state, row, pack_deposit_portable);
}

#ifdef PACK_BMI2
/* Encodes all fields. If they are few, that is faster than finding the changed ones, because
 * no branch depends on the row. It leaves c->encoder as it is, which an extension resets. */
PACK_BMI2 static bool encode_whole(struct codec *restrict c, const uint8_t *restrict row,
                                   uint32_t length, uint8_t *restrict encoded) {
  const size_t words = c->words;
  uint64_t *restrict const difference = c->difference;
  difference[words] = length ^ c->reference[words];
  uint64_t lacking = difference[words] & ~c->covered[words];
  for (size_t i = 0; i < words; i++) {
    __asm__ volatile(""); /* vector code does not pay for so few words */
    difference[i] = bits_load(row + 8 * i) ^ c->reference[i];
    lacking |= difference[i] & ~c->covered[i];
  }
  const struct field *f = c->field;
  for (uint32_t bit = 0; bit == 0 || bit < c->bits; bit += 64) {
    const struct field *end =
        c->field + (bit + 64 < c->bits ? c->field_at[bit + 64] : c->n_fields);
    uint64_t word = 0;
    for (; f < end; f++)
      word |= _pext_u64(difference[f->word], f->mask) << f->shift;
    pack_store(encoded + bit / 8, word);
  }
  return lacking == 0;
}

PACK_BMI2 static bool encode_native(struct codec *c, const uint8_t *row, uint32_t length,
                                    uint8_t *encoded) {
  if (c->n_fields + c->words <= MAX_WHOLE)
    return encode_whole(c, row, length, encoded);
  return encode_changes(c, row, length, encoded, pack_extract_native, pack_differences_native);
}

PACK_BMI2 static uint32_t decode_native(struct codec *c, struct codec_state state,
                                        uint8_t *row) {
  return decode_changes(c, state, row, pack_deposit_native);
}
#else
#define encode_native encode_portable
#define decode_native decode_portable
#endif

uint32_t codec_encode(struct codec *c, const uint8_t *row, uint32_t length, uint8_t *encoded) {
  assert(c->phase != CODEC_LEARNING);
  assert(length <= 8 * c->words);
  return (c->native ? encode_native : encode_portable)(c, row, length, encoded) ? codec_bytes(c)
                                                                                : 0;
}

uint32_t codec_decode(struct codec *c, struct codec_state state, uint8_t *row) {
  assert(c->phase != CODEC_LEARNING);
  assert(state.bytes <= codec_bytes(c));
  return (c->native ? decode_native : decode_portable)(c, state, row);
}

/* ---- checkpoints ---- */

/* A field is saved as its word and its mask; appending them again gives the rest. */
void codec_serialize(struct codec *c, struct sink *sink) {
  assert(sink_is_reading(sink) ? c->n_fields == 0 : c->phase != CODEC_LEARNING);
  uint64_t n = c->n_fields, is_abandoned = c->phase == CODEC_ABANDONED;
  sink_section(sink, "codec");
  sink_pass_count(sink, &is_abandoned, 1);
  sink_pass(sink, c->reference, (c->words + 1) * sizeof *c->reference);
  sink_pass_count(sink, &n, c->max_fields);
  for (uint32_t k = 0; k < n && sink_is_ok(sink); k++) {
    uint64_t word = c->field[k].word, mask = c->field[k].mask;
    sink_pass_count(sink, &word, c->words);
    sink_pass(sink, &mask, sizeof mask);
    if (sink_is_reading(sink) && sink_is_ok(sink) && !append(c, (uint32_t)word, mask))
      sink_refuse(sink, "has states of another length");
  }
  c->phase = is_abandoned ? CODEC_ABANDONED : CODEC_READY;
  restart(c, &c->encoder);
  restart(c, &c->decoder);
}
