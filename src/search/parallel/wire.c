/* wire.c - encodes rows and notes in the boxes between partitions.
 *
 * A box holds the sender's newest state number, the number of notes, the notes, and then the
 * rows. A note is a word that combines a value and an enum wire_note. A row consists of its raw
 * hash, its tag, the sender's node if a tree is kept, its ticket if it asks, and the state. The
 * state is packed between ranks and if rows are long. Otherwise it is copied as it is, preceded
 * by its length if lengths vary.
 *
 * Once the partitions have a codec (team.c), the state is encoded instead, after its size in
 * two bytes, and its owner stores these bytes without decoding them. The size 0 precedes a
 * state that the codec does not cover yet. A bit beside the number of notes marks such a box.
 *
 * A box is opened by its first note or row, and the others are not touched.
 */
#include "search/parallel/team.h"

#include "base/prefetch.h"

#include <string.h>

#define WIRE_INLINE static inline __attribute__((always_inline))

/* Rows whose buckets are prefetched together. A longer burst overflows the processor's queue of
 * cache misses, with no other work to cover the wait. */
enum { PREFETCHED = 8 };
/* Bytes of a box that are prefetched: its lines were last in the cache of another core. */
enum { AHEAD = 512 };
/* A rank reads this fraction of a box at once, while the next boxes are still in transit. */
enum { EARLY_PART = 4 };

static const uint64_t IS_ENCODED = UINT64_C(1) << 63;

/* The layout of a row. The two hot loops are specialised for constant values of it. */
struct form {
  bool is_packed, is_fixed, has_node, may_ask, is_encoded;
};

/* Always writes eight bytes, but advances by `bytes`, so that what follows overwrites the
 * rest. */
static inline uint8_t *put(uint8_t *at, uint64_t word, size_t bytes) {
  memcpy(at, &word, sizeof word);
  return at + bytes;
}

/* May read and write 8 bytes more. */
static inline void copy(uint8_t *to, const uint8_t *from, size_t bytes) {
  for (size_t i = 0; i < bytes; i += 16) {
    memcpy(to + i, from + i, 16);
    __asm__ volatile(""); /* keeps the compiler from calling memcpy for a few words */
  }
}

/* An upper bound: 24 bytes of fields before the state, 16 for the overrun of put() and copy(),
 * and the overhead of packing. */
size_t wire_row_bytes(const struct team *t) {
  const size_t stride = ts_stride(t->whole.shape);
  return 40 + stride + (t->is_packed ? stride / 64 + 16 : 0);
}

/* Stores use the finished hash, so the owner comes from another mix of the raw one. Multiplying
 * its upper 32 bits by n maps it to [0, n) without a division. */
static inline uint32_t owner_by(uint64_t key, uint32_t n) {
  key = (key ^ key >> 29) * UINT64_C(0x9E3779B97F4A7C15);
  return (uint32_t)((key >> 32) * n >> 32);
}

uint64_t wire_key(const struct team *t, const uint8_t *row) {
  const uint32_t words = ts_stride(t->whole.shape) / 8;
  uint64_t key = 0;
  for (uint32_t i = 0; i < words; i++)
    if (t->mask[i] != 0)
      key = hash_finish(key + 1 + (bits_load(row + 8 * (size_t)i) & t->mask[i]));
  return key;
}

uint32_t wire_owner(const struct team *t, const uint8_t *row, uint64_t raw) {
  return owner_by(t->mask == NULL ? raw : wire_key(t, row), t->transport.n);
}

/* ---- sending ---- */

/* Forgets the boxes of the last round. */
void wire_begin(struct partition *p) {
  const struct codec *codec = p->search.codec;
  p->at.rows = 0;
  p->at.unrefs = 0;
  p->encodes = codec != NULL && codec_phase(codec) == CODEC_READY;
  while (p->n_opened > 0)
    p->out[p->opened[--p->n_opened]] = (struct outbox){0};
}

static uint8_t *head_of(const struct partition *p, uint32_t to) {
  return transport_outbox(&p->team->transport, p->me, to)->data;
}

static void set_notes(const struct partition *p, uint32_t to, uint64_t n) {
  put(head_of(p, to) + 8, n | (p->encodes ? IS_ENCODED : 0), 8);
}

/* `end` is the first position at which some row may not fit. */
static __attribute__((noinline)) void open_box(struct partition *p, uint32_t to) {
  const size_t end = p->team->transport.capacity - wire_row_bytes(p->team) + 1;
  p->out[to] = (struct outbox){head_of(p, to) + WIRE_HEAD, head_of(p, to) + end, UINT64_MAX};
  p->opened[p->n_opened++] = to;
  set_notes(p, to, 0);
}

/* A row takes at least twice the space of a note, so answers always fit; an unref may not, but
 * can wait. An answer for the proviso that equals the previous note is omitted, while the kinds
 * from WIRE_KEEPS on count references and must all be sent. */
bool wire_note(struct partition *p, uint32_t to, enum wire_note kind, uint64_t value) {
  struct outbox *out = &p->out[to];
  const uint64_t note = value * WIRE_NOTES + kind;
  if (out->at == NULL)
    open_box(p, to);
  if (kind == WIRE_UNREF && out->at + sizeof note >= out->end)
    return false;
  if (note != out->note || kind >= WIRE_KEEPS)
    out->at = put(out->at, note, sizeof note);
  out->note = note;
  return true;
}

/* Writes the number of notes into each box's header. */
void wire_end_notes(struct partition *p) {
  for (uint32_t k = 0; k < p->n_opened; k++) {
    const uint32_t to = p->opened[k];
    set_notes(p, to, (uint64_t)(p->out[to].at - head_of(p, to) - WIRE_HEAD) / 8);
  }
}

/* Writes a row's size and encoding. Returns the size, which is 0 if the codec must first be
 * extended. */
static inline uint32_t put_encoded(struct partition *p, const uint8_t *row, uint32_t length,
                                   uint8_t *at) {
  const uint16_t bytes = (uint16_t)codec_encode(p->search.codec, row, length, at + 2);
  memcpy(at, &bytes, sizeof bytes);
  if (__builtin_expect(bytes == 0, 0)) {
    codec_observe(p->search.codec, row, length);
    p->has_uncovered = true;
  }
  return bytes;
}

/* Writes the rows of `fired` from p->at.sent on into their owners' boxes. False if a box is
 * full.
 *
 * A tag has the low 32 bits of the parent's number in bits 0 to 31, the wire flags in bits 32
 * and 33, and the index of the successor above them. WIRE_ASKS is 1. */
WIRE_INLINE bool send_as(struct partition *p, struct form form) {
  const struct team *t = p->team;
  const struct rows *rows = &p->fired;
  const uint32_t n = rows->batch.n, parts = t->transport.n, me = p->me;
  const size_t stride = rows->batch.stride;
  const uint64_t *mask = t->mask;
  uint32_t i = p->at.sent, crossed = 0;
  for (const uint8_t *row = rows_at(rows, i); i < n; i++, row += stride) {
    const uint64_t raw = rows->raw[i];
    const uint32_t to = mask != NULL ? wire_owner(t, row, raw) : owner_by(raw, parts);
    const uint32_t length = rows->batch.edge[i].length;
    struct outbox *out = &p->out[to];
    if (__builtin_expect(out->at == NULL, 0))
      open_box(p, to);
    if (out->at >= out->end)
      break;
    prefetch_write(out->at + AHEAD);
    uint8_t *at = put(put(out->at, raw, 8), rows->number[i], 8);
    if (form.has_node)
      at = put(at, rows->parent[i], 4);
    if (form.may_ask) /* without a branch */
      at = put(at, rows->ref[i], 4 * (rows->number[i] >> 32 & WIRE_ASKS));
    const uint32_t encoded = form.is_encoded ? put_encoded(p, row, length, at) : 0;
    at += form.is_encoded ? 2 : 0;
    if (encoded > 0) {
      at += encoded;
    } else if (form.is_packed && (to != me || stride >= WIRE_LONG)) {
      at += pack_row(p->pack, row, length, at);
    } else {
      const size_t bytes = form.is_fixed ? stride : (length + 7u) & ~7u;
      at = form.is_fixed ? at : put(at, length, 4);
      copy(at, row, bytes);
      at += bytes;
    }
    out->at = at;
    crossed += to != me ? 1 : 0;
  }
  p->at.rows += i - p->at.sent;
  p->status->crossed += crossed;
  p->at.sent = i < n ? i : 0;
  p->fired.batch.n = i < n ? n : 0;
  return i == n;
}

static struct form form_of(const struct partition *p, bool is_encoded) {
  const struct team *t = p->team;
  return (struct form){t->is_packed, t->whole.shape->fixed_length, t->keeps_nodes,
                       p->worker.reducer.proviso_uses_store, is_encoded};
}

bool wire_send(struct partition *p) {
  const struct form form = form_of(p, p->encodes);
  if (form.is_packed || form.has_node || form.may_ask || form.is_encoded)
    return send_as(p, form);
  return form.is_fixed ? send_as(p, (struct form){.is_fixed = true})
                       : send_as(p, (struct form){.is_fixed = false});
}

void wire_end(struct partition *p, uint64_t newest) {
  for (uint32_t k = 0; k < p->n_opened; k++) {
    const uint32_t to = p->opened[k];
    const uint64_t used = (uint64_t)(p->out[to].at - head_of(p, to));
    put(head_of(p, to), newest, 8);
    transport_post(&p->team->transport, p->me, to, used);
    p->status->bytes += to == p->me ? 0 : used;
  }
  p->status->load += p->at.rows;
}

/* ---- receiving ---- */

/* Reads a state that is not encoded into a row, and returns its length. */
WIRE_INLINE uint32_t read_state(const struct partition *p, const uint8_t **at, uint8_t *row,
                                size_t stride, struct form form) {
  if (form.is_packed) {
    const uint8_t *packed = *at;
    *at += pack_size(p->pack, packed);
    return pack_unrow(p->pack, packed, row);
  }
  if (form.is_fixed) {
    copy(row, *at, stride);
    *at += stride;
    return p->search.shape->max_bytes;
  }
  const uint32_t length = (uint32_t)bits_load(*at);
  const size_t bytes = (length + 7u) & ~7u;
  copy(row, *at + 4, bytes);
  memset(row + bytes, 0, stride - bytes);
  *at += 4 + bytes;
  return length;
}

/* Appends up to PREFETCHED rows to `arrived`. Its last row stays free, because copy() overruns.
 * The parent's full number is the largest one up to `newest` that has the tag's low 32 bits. An
 * encoded state stays in the box, and its edge has the length 0. */
WIRE_INLINE void receive_as(struct partition *p, struct inbox *in, struct form form) {
  struct rows *rows = &p->arrived;
  const size_t stride = rows->batch.stride;
  const uint32_t full = rows->batch.capacity - 1, soon = rows->batch.n + PREFETCHED;
  const uint32_t max = MIN_OF(soon, full);
  const uint8_t *at = in->at, *const end = in->end;
  const uint64_t newest = in->newest;
  uint32_t i = rows->batch.n;
  for (uint8_t *row = rows_at(rows, i); i < max && at < end; i++, row += stride) {
    const uint64_t raw = bits_load(at), tag = bits_load(at + 8);
    prefetch_read(at + AHEAD);
    at += 16;
    uint32_t node = 0, ticket = 0;
    if (form.has_node) {
      node = (uint32_t)bits_load(at);
      rows->parent[i] = in->from == p->me ? node : STORE_NONE;
      at += 4;
    }
    if (form.may_ask) {
      ticket = (uint32_t)bits_load(at);
      at += 4 * (tag >> 32 & WIRE_ASKS);
    }
    const uint32_t encoded = form.is_encoded ? (uint16_t)bits_load(at) : 0;
    at += form.is_encoded ? 2 : 0;
    if (encoded > 0)
      rows->encoded[i] = (struct codec_state){at, encoded};
    const uint32_t length = encoded > 0 ? 0 : read_state(p, &at, row, stride, form);
    at += encoded;
    rows->raw[i] = raw;
    rows->hash[i] = hash_finish(raw);
    rows->pred[i] = newest - (uint32_t)(newest - tag);
    rows->batch.edge[i] = (struct ts_edge){.event = {in->from, (uint32_t)(tag >> 34)},
                                           .length = length,
                                           .note = tag >> 32 & 3,
                                           .fault = node,
                                           .source = ticket};
  }
  rows->batch.n = i;
  in->at = at;
}

static void receive_rows(struct partition *p, struct inbox *in) {
  struct form form = form_of(p, in->is_encoded);
  form.is_packed &= in->from != p->me || p->arrived.batch.stride >= WIRE_LONG;
  const uint32_t from = p->arrived.batch.n;
  if (form.is_packed || form.has_node || form.may_ask || form.is_encoded)
    receive_as(p, in, form);
  else if (form.is_fixed)
    receive_as(p, in, (struct form){.is_fixed = true});
  else
    receive_as(p, in, (struct form){.is_fixed = false});
  p->search.store_kind->prefetch(p->worker.store, p->arrived.hash + from,
                                 p->arrived.batch.n - from);
  p->status->load += p->arrived.batch.n - from;
  if (form.is_encoded && !(p->search.store_kind->has & STORE_ENCODES))
    for (uint32_t i = from; i < p->arrived.batch.n; i++)
      rows_decode(&p->arrived, i, p->search.codec);
}

static void hand_over(struct partition *p, void (*take)(struct partition *)) {
  if (p->arrived.batch.n > 0 && !p->search.stop)
    take(p);
  p->arrived.batch.n = 0;
}

/* Reads from one box until `arrived` is full. False: the box is finished. */
static bool read_batch(struct partition *p, struct inbox *in,
                       void (*take)(struct partition *)) {
  while (in->at < in->end && p->arrived.batch.n + 1 < p->arrived.batch.capacity)
    receive_rows(p, in);
  if (p->arrived.batch.n + 1 == p->arrived.batch.capacity)
    hand_over(p, take);
  return in->at < in->end;
}

/* Boxes are read round-robin. That roughly keeps the order of a sequential search, in which
 * most events to one state come close together, while its entry is still in the processor's
 * cache. */
void wire_receive(struct partition *p,
                  void (*noted)(struct partition *, enum wire_note, uint64_t),
                  void (*take)(struct partition *)) {
  const struct transport *transport = &p->team->transport;
  uint32_t n = 0;
  for (uint32_t k = transport_next_sender(transport, p->me, 0);
       k < transport->n && !p->search.stop;
       k = transport_next_sender(transport, p->me, k + 1)) {
    const uint32_t from = (p->me + k) % transport->n;
    const struct box *box = transport_inbox(transport, from, p->me);
    if (box->used == 0)
      continue;
    struct inbox *in = &p->in[n];
    *in = (struct inbox){box->data + WIRE_HEAD, box->data + box->used, bits_load(box->data),
                         from, (bits_load(box->data + 8) & IS_ENCODED) != 0};
    for (uint64_t notes = bits_load(box->data + 8) & ~IS_ENCODED; notes > 0;
         notes--, in->at += 8)
      noted(p, (enum wire_note)(bits_load(in->at) % WIRE_NOTES),
            bits_load(in->at) / WIRE_NOTES);
    const uint8_t *early =
        in->at + (transport->ranks == NULL ? 0 : (in->end - in->at) / EARLY_PART);
    while (in->at < early && !p->search.stop)
      read_batch(p, in, take);
    n += in->at < in->end ? 1 : 0;
  }
  while (n > 0 && !p->search.stop) {
    uint32_t kept = 0;
    for (uint32_t k = 0; k < n; k++)
      if (read_batch(p, &p->in[k], take))
        p->in[kept++] = p->in[k];
    n = kept;
  }
  hand_over(p, take);
}
