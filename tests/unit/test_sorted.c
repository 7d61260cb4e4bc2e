/* test_sorted.c - sorted runs against arrays, and the migration to them at every allocation. */
#include "../toy.h"
#include "search_graph.h"

#include "base/bits.h"
#include "search/frontier/frontier.h"
#include "search/search.h"
#include "store/runs/compression.h"
#include "store/runs/gaps.h"
#include "store/runs/reader.h"
#include "store/runs/runs.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <zstd.h>

#include <cmocka.h>

enum { LONG_ROW = 2048, N_KEYS = 3000 };

/* A shape of single bytes, which is longer than any encoding. */
static const struct ts_shape *long_shape(void) {
  static struct ts_slot slot[LONG_ROW];
  static const struct ts_shape shape = {
      .max_bytes = LONG_ROW, .n_slots = LONG_ROW, .slot = slot};
  for (uint32_t i = 0; i < LONG_ROW; i++)
    slot[i] = (struct ts_slot){.offset = i, .bytes = 1, .bits = 8};
  return &shape;
}

/* State i sets one more byte, so the codec keeps growing until it is abandoned. */
static void test_keys_outlast_the_growth_of_the_codec(void **state) {
  (void)state;
  static uint8_t row[LONG_ROW], back[LONG_ROW];
  static uint64_t hash[LONG_ROW];
  struct budget *budget = budget_open(0);
  struct key_codec keys;
  assert_true(keys_open(&keys, long_shape(), budget));
  for (uint32_t pass = 0; pass < 2; pass++) {
    memset(row, 0, sizeof row);
    for (uint32_t i = 0; i < LONG_ROW; i++) {
      row[i] = (uint8_t)(i | 0x80);
      const struct key key = keys_encode(&keys, row, i + 1);
      assert_true(key.size + KEY_SLACK <= keys_max_bytes(long_shape()));
      assert_true(pass == 0 || hash[i] == key_hash(key));
      hash[i] = key_hash(key);
      assert_int_equal(keys_decode(&keys, key, back), i + 1);
      assert_memory_equal(back, row, sizeof row);
    }
  }
  assert_int_equal(codec_phase(keys.codec), CODEC_ABANDONED);
  keys_close(&keys);
  budget_close(budget);
}

/* Ascending keys of three sizes, whose digits in base 4 are `spacing` bytes apart. */
static struct key nth_key(uint32_t n, uint32_t spacing) {
  static uint8_t bytes[LONG_ROW];
  const uint32_t size = 5 * spacing + n / 1024;
  memset(bytes, 0, sizeof bytes);
  memset(bytes + size, (int)n, KEY_SLACK);
  for (uint32_t digit = 0; digit < 5; digit++)
    bytes[size - 1 - digit * spacing] = (uint8_t)((n >> 2 * digit & 3) * 85);
  return (struct key){bytes, size};
}

static bool is_in_run(uint32_t n, uint32_t seed) {
  return graph_mix(n / (1 + seed % 40), seed, 1) % 3 == 0;
}

static void check_lookups(struct run *run, uint32_t seed, uint32_t spacing) {
  for (uint32_t pass = 0; pass < 8; pass++) {
    reader_rewind(run);
    for (uint32_t n = pass; n < N_KEYS;
         n += 1 + (uint32_t)graph_mix(n, pass, 2) % (1u << (7 - pass))) {
      const struct key key = nth_key(n, spacing);
      const bool has =
          seed % 2 ? gaps_look_up(run, key, 300 * seed) : reader_contains(run, key);
      assert_int_equal(has, is_in_run(n, seed));
    }
  }
}

static void test_a_run_holds_its_keys_in_order(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  for (uint32_t seed = 0; seed < 60; seed++) {
    const uint32_t spacing = (const uint32_t[]){1, 3, 70}[seed % 3];
    struct disk disk = {.folder = disk_default_folder()};
    struct run_set s = {0};
    assert_true(runs_open(
        &s, &(struct store_config){.shape = long_shape(), .budget = budget, .disk = &disk}));
    assert_true(collector_reset(&s.table, s.budget, 1 << 21));
    for (uint32_t i = 0; i < 2 * N_KEYS; i++) {
      const struct key key = nth_key(i * 1009 % N_KEYS, spacing);
      if (is_in_run(i * 1009 % N_KEYS, seed))
        assert_true(collector_add(&s.table, &(struct entry){.key = key},
                                  key_hash(key) & ~UINT64_C(511)));
    }
    s.blocks.body_target = 16u << seed % 11;
    s.blocks.sparseness = seed % 5;
    s.blocks.pages.quota = seed % 7 < 3 ? 0 : UINT32_MAX;
    s.stored = run_open(&s.blocks, 0);
    collector_write(&s.table, &s.filter, &s.writer, s.stored);
    uint64_t ordinal = 0;
    for (uint32_t n = 0; n < N_KEYS; n++)
      if (is_in_run(n, seed))
        assert_int_equal(key_compare(reader_get(s.stored, ordinal++)->key, nth_key(n, spacing)),
                         0);
    assert_null(reader_get(s.stored, ordinal));
    check_lookups(s.stored, seed, spacing);
    assert_false(s.blocks.has_failed);
    runs_close(&s);
  }
  budget_close(budget);
}

static void test_damage_to_any_byte_is_noticed(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  for (uint64_t at = 0, size = 1; at < size; at++) {
    struct disk disk = {0};
    struct run_set s = {0};
    assert_true(runs_open(
        &s, &(struct store_config){
                .shape = long_shape(), .budget = budget, .disk = &disk, .scale = 10}));
    s.stored = run_open(&s.blocks, 0);
    for (uint32_t n = 0; n < 750; n++) /* a compressed block, and a plain one */
      writer_add(&s.writer, s.stored, &(struct entry){.key = nth_key(n, 1)});
    writer_flush(&s.writer);
    size = s.stored->stream.size;
    s.stored->stream.pages.at->memory[at] ^= (uint8_t)(1 << at % 8);
    assert_true(reader_get(s.stored, 0) == NULL || reader_get(s.stored, 749) == NULL);
    assert_int_equal(disk.error, DISK_DAMAGED);
    runs_close(&s);
  }
  budget_close(budget);
}

/* The contexts grow with the body, up to the size of their window. */
static void test_the_budget_covers_zstandard(void **state) {
  (void)state;
  enum { MAX_KEY = 1 << 17 };
  static uint8_t body[MAX_KEY];
  struct blocks b = {.pages.budget = budget_open(0), .max_key = MAX_KEY};
  struct block_header h = {.n = 1, .body_bytes = MAX_KEY};
  assert_true(blocks_open(&b) && compression_open(&b) && block_pack(&b, &h, body));
  assert_true(h.stored_bytes < h.body_bytes && block_unpack(&b, &h, body));
  const size_t buffer = sizeof h + MAX_KEY + ZSTD_compressBound(blocks_max_body(MAX_KEY));
  assert_true(buffer + ZSTD_sizeof_CCtx(b.compressor) + ZSTD_sizeof_DCtx(b.decompressor) <=
              budget_used(b.pages.budget, BUDGET_STORE));
  compression_close(&b);
  blocks_close(&b);
  budget_close(b.pages.budget);
}

/* Makes one allocation fail, once the search has begun. */
struct saboteur {
  struct budget *budget;
  uint64_t request;
  bool is_armed;
};

static bool arm(void *context, const struct search_stats *stats, uint64_t work, uint64_t *due) {
  struct saboteur *s = context;
  (void)stats, (void)work;
  *due = UINT64_MAX;
  if (!s->is_armed)
    budget_fail_once(s->budget, s->request);
  s->is_armed = true;
  return true;
}

/* Returns how often the search has migrated to `sorted`. */
static uint32_t fail_each_allocation(const struct graph *g, uint32_t partitions) {
  struct toy_result toy;
  assert_true(toy_check(&g->ts, false, &toy));
  assert_true(toy.errors > 0);
  uint32_t sorted = 0, lost = 0;
  for (uint64_t request = 1, is_past_all = false; !is_past_all; request++) {
    struct saboteur s = {budget_open(UINT64_C(1) << 30), request, false};
    const uint64_t base = budget_used_all(s.budget);
    const struct search_options options = {.store = {.kind = store_kinds[0],
                                                     .migrates = true,
                                                     .may_sort = true,
                                                     .migrate_after = toy.states * 6 / 10},
                                           .order.kind = frontier_by_name("bfs"),
                                           .parallel.partitions = partitions,
                                           .disk.folder = disk_default_folder(),
                                           .pause = {.call = arm, .context = &s},
                                           .parents = true,
                                           .keep_going = true};
    struct search_result result;
    search_run(&g->ts, &options, s.budget, &result);
    is_past_all = budget_fail_once(s.budget, 0);
    assert_false(result.migration_failed);
    assert_null(result.internal_error);
    if (result.limit == SEARCH_NO_LIMIT && result.error.trail.initial != TS_NONE) {
      assert_int_equal(result.stats.stored, toy.states);
      assert_int_equal(result.stats.events, toy.events);
      assert_int_equal(result.stats.errors, toy.errors);
      assert_int_equal(result.stats.level.n, toy.levels);
      assert_int_equal(result.stats.level.widest, toy.widest_level);
      assert_int_equal(result.error.trail.n_events, toy.shortest);
      sorted += store_defers(result.store);
    } else {
      lost++;
    }
    search_result_free(&result);
    assert_int_equal(budget_used_all(s.budget), base);
    budget_close(s.budget);
  }
  /* Only the coordinator's trail and its list of levels cannot do without their memory. */
  if (partitions == 0)
    assert_int_equal(lost, 0);
  else
    assert_true(lost >= 1 && lost <= 15);
  return sorted;
}

static void test_the_search_survives_any_failed_allocation(void **state) {
  (void)state;
  for (uint32_t i = 0; i < 4; i++) {
    struct graph g;
    graph_make(&g, KIND_RANDOM, i < 2 ? FORM_SHORT : FORM_VARYING, 3, 4000, 6);
    g.shape.n_initial = 3;
    g.bad = 50;
    assert_true(fail_each_allocation(&g, i % 2 * 3) >= 10);
  }
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_keys_outlast_the_growth_of_the_codec),
      cmocka_unit_test(test_a_run_holds_its_keys_in_order),
      cmocka_unit_test(test_damage_to_any_byte_is_noticed),
      cmocka_unit_test(test_the_budget_covers_zstandard),
      cmocka_unit_test(test_the_search_survives_any_failed_allocation),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
