/* test_codec.c - encoded states while the codec is being extended, and a store that keeps them.
 */
#include "base/budget.h"
#include "store/arrays/encoded.h"
#include "store/store.h"
#include "ts/codec.h"

#include "shapes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

enum { ROOM = 2048, STATES = 600 };

struct kept {
  _Alignas(8) uint8_t row[ROOM], encoded[ROOM];
  uint32_t length, bytes;
};

/* Changes a few of the first `n` slots to values below `values`, and now and then the length.
 */
static uint32_t walk(const struct shapes *s, uint8_t *row, uint32_t length, uint32_t n,
                     uint32_t values, uint64_t *random) {
  if (!s->shape.fixed_length && bits_next_random(random) % 16 == 0) {
    const struct ts_slot *last = &s->slot[s->shape.n_slots - 1 - bits_next_random(random) % 4];
    length = last->offset + last->bytes;
  }
  for (uint32_t i = 0; i < 3; i++)
    shapes_set(&s->slot[bits_next_random(random) % n], row, bits_next_random(random) % values);
  memset(row + length, 0, ROOM - length);
  return length;
}

/* Both codecs get the same calls, and must give the same bytes. False if they gave up. */
static bool encode_in_both(struct codec **codec, struct kept *k, uint32_t *extensions) {
  uint8_t other[ROOM];
  k->bytes = codec_encode(codec[0], k->row, k->length, k->encoded);
  assert_int_equal(codec_encode(codec[1], k->row, k->length, other), k->bytes);
  if (k->bytes == 0) {
    codec_observe(codec[0], k->row, k->length);
    codec_observe(codec[1], k->row, k->length);
    const bool fine = codec_extend(codec[0]);
    assert_int_equal(codec_extend(codec[1]), fine);
    if (!fine)
      return false;
    ++*extensions;
    k->bytes = codec_encode(codec[0], k->row, k->length, k->encoded);
    assert_int_equal(codec_encode(codec[1], k->row, k->length, other), k->bytes);
  }
  assert_true(k->bytes >= 1 && k->bytes <= codec_max_bytes(codec[0]));
  assert_memory_equal(k->encoded, other, k->bytes);
  memset(k->encoded + k->bytes, 0xFF, 8); /* what follows must not matter */
  return true;
}

static void assert_still_valid(struct codec *codec, const struct kept *kept, uint32_t n,
                               uint32_t stride) {
  _Alignas(8) uint8_t row[ROOM], now[ROOM];
  for (uint32_t i = 0; i < n; i++) {
    const struct kept *k = &kept[i], *other = &kept[i * 7 % n];
    const struct codec_state old = {k->encoded, k->bytes};
    memset(row, 0xAA, sizeof row);
    assert_int_equal(codec_decode(codec, old, row), k->length);
    assert_memory_equal(row, k->row, stride);
    assert_int_equal(row[stride], 0xAA);
    const uint32_t bytes = codec_encode(codec, k->row, k->length, now);
    assert_true(bytes >= k->bytes && encoded_equal(old, (struct codec_state){now, bytes}));
    assert_int_equal(encoded_equal(old, (struct codec_state){other->encoded, other->bytes}),
                     k->length == other->length && memcmp(k->row, other->row, stride) == 0);
  }
}

static void old_encodings_stay_valid(void **state) {
  (void)state;
  struct budget *budget = budget_open(UINT64_C(1) << 30);
  struct kept *kept = calloc(STATES, sizeof *kept);
  uint64_t random = 3;
  uint32_t extensions = 0, completed = 0, abandoned = 0;
  for (uint32_t round = 0; round < 60; round++) {
    struct shapes s;
    shapes_random(&s, 40 + 6 * round, round % 2 == 0, &random);
    assert_true(codec_is_useful(&s.shape));
    struct codec *codec[2] = {codec_open(&s.shape, budget), codec_open(&s.shape, budget)};
    codec_force_portable(codec[1]);
    memset(kept[0].row, 0, ROOM);
    kept[0].length = s.shape.max_bytes;
    for (uint32_t c = 0; c < 2; c++) {
      codec_observe(codec[c], kept[0].row, kept[0].length);
      assert_true(codec_extend(codec[c]));
    }
    uint32_t n = 0;
    for (; n < STATES; n++) {
      kept[n] = kept[n - (n > 0)];
      kept[n].length = walk(&s, kept[n].row, kept[n].length, s.shape.n_slots / (1 + round % 5),
                            round % 3 == 0 ? UINT32_MAX : 2 + n / 100, &random);
      if (!encode_in_both(codec, &kept[n], &extensions))
        break;
    }
    *(n == STATES ? &completed : &abandoned) += 1;
    for (uint32_t c = 0; c < 2; c++) {
      assert_still_valid(codec[c], kept, n, ts_stride(&s.shape));
      codec_close(codec[c]);
    }
  }
  assert_true(extensions > 1000 && completed >= 20 && abandoned > 0);
  free(kept);
  budget_close(budget);
}

/* State i of a sequence without repetitions, in which ever more of the first `spread` bytes
 * vary, although only one of them is set at a time. */
static void make_state(uint32_t i, uint32_t spread, uint8_t *row, uint32_t stride) {
  memset(row, 0, stride);
  memcpy(row, &i, sizeof i);
  row[4 + i / 1024 % spread] = 0xFF;
}

/* Puts states [from, to) in batches of `size`, and expects them to be new or old. */
static void put_states(struct store_work *work, struct rows *rows, uint32_t spread,
                       uint32_t from, uint32_t to, uint32_t size, enum store_answer expected) {
  for (uint32_t first = from; first < to; first += size) {
    const uint32_t n = to - first < size ? to - first : size;
    for (uint32_t k = 0; k < n; k++) {
      make_state(first + k, spread, rows_at(rows, k), (uint32_t)rows->batch.stride);
      rows->batch.edge[k].length = (uint32_t)rows->batch.stride;
      rows->hash[k] = hash_finish((first + k) % 20011); /* distinct states collide */
    }
    store_kinds[0]->find(work, rows, 0, n);
    for (uint32_t k = 0; k < n; k++)
      assert_int_equal(rows->answer[k], expected);
    assert_int_equal(store_kinds[0]->put(work, rows, 0, n), n);
    for (uint32_t k = 0; k < n; k++) {
      assert_int_equal(rows->answer[k], expected);
      assert_int_equal(rows->ref[k], first + k);
    }
  }
}

struct opened {
  struct codec *codec;
  struct store *store;
  struct store_work *work;
};

/* Opens a store with its codec, and loads both if there is a sink. */
static struct opened open_store(const struct ts_shape *shape, struct budget *budget,
                                struct sink *sink, bool has_codec) {
  struct opened o = {.codec = codec_open(shape, budget)};
  if (has_codec)
    codec_serialize(o.codec, sink);
  o.store = store_kinds[0]->open(
      &(struct store_config){.shape = shape, .budget = budget, .codec = o.codec});
  o.work = store_kinds[0]->begin(o.store);
  assert_true(sink == NULL || (store_kinds[0]->load(o.store, sink) && sink_commit(sink)));
  return o;
}

static void close_store(const struct opened *o) {
  store_kinds[0]->end(o->work);
  store_kinds[0]->close(o->store);
  codec_close(o->codec);
}

/* Replaces the store by a copy that has been through a file. */
static void reload(struct opened *o, const struct ts_shape *shape, struct budget *budget) {
  char path[] = "/tmp/cairn-codec-XXXXXX";
  const bool has_codec = codec_phase(o->codec) != CODEC_LEARNING;
  struct sink *sink = sink_open(budget);
  uint32_t format = 1;
  close(mkstemp(path));
  assert_true(sink_create(sink, path, format));
  if (has_codec)
    codec_serialize(o->codec, sink);
  store_kinds[0]->save(o->store, sink);
  assert_true(sink_commit(sink) && sink_read(sink, path, format, &format));
  close_store(o);
  *o = open_store(shape, budget, sink, has_codec);
  sink_close(sink);
  unlink(path);
}

/* With the wide spread the encoding outgrows the packed form, so there are three ranges of ids.
 */
static void stores_in_both_forms(void **state) {
  (void)state;
  enum { N = 70000, BYTES = 400 };
  static const uint32_t end[] = {1000, 2 * CODEC_SAMPLE + 100, N - 1000, N};
  struct budget *budget = budget_open(UINT64_C(1) << 30);
  struct shapes s;
  struct rows rows;
  _Alignas(8) uint8_t row[BYTES], expected[BYTES];
  shapes_bytes(&s, BYTES, true);
  assert_true(rows_open(&rows, &s.shape, budget, 50));
  for (uint32_t run = 0; run < 4; run++) {
    const uint32_t spread = run < 2 ? 3 : 300, size = run % 2 == 0 ? 1 : 50;
    const enum codec_phase last = spread == 3 ? CODEC_READY : CODEC_ABANDONED;
    const enum codec_phase phase[] = {CODEC_LEARNING, CODEC_READY, last, last};
    struct opened o = open_store(&s.shape, budget, NULL, false);
    for (uint32_t k = 0; k < 4; k++) {
      put_states(o.work, &rows, spread, k == 0 ? 0 : end[k - 1], end[k], size, STORE_NEW);
      reload(&o, &s.shape, budget);
      assert_int_equal(codec_phase(o.codec), phase[k]);
    }
    put_states(o.work, &rows, spread, 0, N, size, STORE_OLD);
    for (uint32_t i = 0; i < N; i++) {
      make_state(i, spread, expected, BYTES);
      assert_int_equal(store_kinds[0]->get(o.work, i, row), BYTES);
      assert_memory_equal(row, expected, BYTES);
    }
    assert_null(store_kinds[0]->check(o.work));
    close_store(&o);
  }
  rows_close(&rows, budget);
  assert_int_equal(budget_used(budget, BUDGET_STORE), 0);
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(old_encodings_stay_valid),
      cmocka_unit_test(stores_in_both_forms),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
