/* codec.h - encodes states by the bits that have been seen to vary.
 *
 * Types say little about values: an int may count to three, and most of an array or a channel
 * may never change. A codec learns from a sample which bits of a row vary, and keeps the others
 * once, in a reference row. When a later state differs in another bit, the codec is extended by
 * appending that bit. So an encoded state stays valid for ever: it is the state's present
 * encoding without some trailing zeros.
 *
 * A state is decoded, and a long one is encoded, by updating the previous one where they
 * differ, which in a search is where a few events have changed it. A codec therefore serves one
 * thread.
 */
#ifndef CAIRN_TS_CODEC_H
#define CAIRN_TS_CODEC_H

#include "ts/ts.h"

#include "base/budget.h"
#include "base/sink.h"

enum {
  CODEC_MAX_BYTES = 1024,  /* the longest encoded state */
  CODEC_MAX_STRIDE = 8192, /* the longest row; bounds the tables, which each search allocates */
  CODEC_SAMPLE = 8192      /* states to learn from */
};

struct codec;

/* An encoded state. Eight more bytes must be readable after it. */
struct codec_state {
  const uint8_t *at;
  uint32_t bytes;
};

enum codec_phase {
  CODEC_LEARNING, /* nothing can be encoded yet */
  CODEC_READY,
  CODEC_ABANDONED /* it still encodes and decodes, but saves nothing and is not extended */
};

/* True if the states of this shape are wide enough to gain from a codec. */
bool codec_is_useful(const struct ts_shape *);
/* NULL if the budget is exhausted. Nothing is allocated afterwards. */
struct codec *codec_open(const struct ts_shape *, struct budget *);
void codec_close(struct codec *);

enum codec_phase codec_phase(const struct codec *);
void codec_abandon(struct codec *);
/* The present size of an encoded state, and the size that it cannot exceed. The latter is at
 * most that of a packed state (pack.h). */
uint32_t codec_bytes(const struct codec *);
uint32_t codec_max_bytes(const struct codec *);

/* Notes a state that the next extension must cover. */
void codec_observe(struct codec *, const uint8_t *row, uint32_t length);
/* The notes since the last extension. Codecs stay equal if each gets the bitwise OR of all
 * their notes before it is extended. */
uint64_t *codec_observations(struct codec *, size_t *words);
/* Covers the observed states, which ends the learning. False if that would exceed a limit, or
 * there was nothing to learn from; the codec is then abandoned. */
bool codec_extend(struct codec *);

/* Writes the encoding of a row, and up to 7 bytes more. Returns its size, or 0 if the row
 * differs in a bit that the codec does not cover. */
uint32_t codec_encode(struct codec *, const uint8_t *row, uint32_t length, uint8_t *encoded);
/* Restores a whole row, and returns the state's length. */
uint32_t codec_decode(struct codec *, struct codec_state, uint8_t *row);

/* Saves a codec that has stopped learning, or loads it into a new one. */
void codec_serialize(struct codec *, struct sink *);

/* For tests: disables the use of special processor instructions. */
void codec_force_portable(struct codec *);

#endif
