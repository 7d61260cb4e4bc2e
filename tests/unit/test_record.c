/* test_record.c - named fields survive changes of a struct, and the tables cover their structs.
 */
#include "base/record.h"
#include "search/reduce/por/cost_model.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

struct before {
  uint8_t flag;
  uint64_t states;
  uint32_t depth;
};

struct after { /* reordered, and with a new member */
  uint64_t added[40];
  uint32_t depth;
  uint64_t states;
  uint8_t flag;
};

static const struct record_field before_fields[] = {
    RECORD_FIELD(struct before, "flag", flag, 0),
    RECORD_FIELD(struct before, "states", states, 8),
    RECORD_FIELD(struct before, "depth", depth, 16)};
static const struct record_field after_fields[] = {
    RECORD_FIELD(struct after, "flag", flag, 0),
    RECORD_FIELD(struct after, "added", added, RECORD_ADDED),
    RECORD_FIELD(struct after, "states", states, 8),
    RECORD_FIELD(struct after, "depth", depth, 16)};

struct world {
  char path[32];
  struct budget *budget;
  struct sink *sink;
};

static int set_up(void **state) {
  struct world *w = *state = calloc(1, sizeof *w);
  strcpy(w->path, "/tmp/test_record.XXXXXX");
  w->budget = budget_open(0);
  w->sink = sink_open(w->budget);
  return close(mkstemp(w->path)) != 0 || !sink_create(w->sink, w->path, 1);
}

static int tear_down(void **state) {
  struct world *w = *state;
  sink_close(w->sink);
  budget_close(w->budget);
  unlink(w->path);
  free(w);
  return 0;
}

/* Ends the file that is being written, and opens it for reading. */
static struct sink *reopen(struct world *w) {
  assert_true(sink_commit(w->sink) && sink_read(w->sink, w->path, 1, &(uint32_t){1}));
  return w->sink;
}

static void assert_upgraded(struct sink *sink) {
  struct after read = {.added = {7}};
  record_serialize(RECORD(after_fields, 24), &read, sink);
  assert_true(sink_commit(sink));
  assert_true(read.flag == 1 && read.states == 2 && read.depth == 3 && read.added[0] == 7);
}

static void test_an_added_member_keeps_its_value(void **state) {
  struct world *w = *state;
  record_serialize(RECORD(before_fields, 24), &(struct before){1, 2, 3}, w->sink);
  assert_upgraded(reopen(w));
}

static void test_a_raw_struct_is_read_by_its_old_layout(void **state) {
  struct world *w = *state;
  const struct before raw = {1, 2, 3};
  sink_put(w->sink, &raw, sizeof raw);
  sink_set_unnamed(reopen(w));
  assert_upgraded(w->sink);
}

static void test_an_unknown_field_is_skipped(void **state) {
  struct world *w = *state;
  struct before read = {0};
  record_serialize(RECORD(after_fields, 24), &(struct after){{9}, 3, 2, 1}, w->sink);
  record_serialize(RECORD(before_fields, 24), &read, reopen(w));
  assert_true(sink_commit(w->sink));
  assert_true(read.flag == 1 && read.states == 2 && read.depth == 3);
}

static void assert_refused(struct world *w, const char *why) {
  record_serialize(RECORD(before_fields, 24), &(struct before){0}, reopen(w));
  assert_false(sink_commit(w->sink));
  assert_non_null(strstr(sink_why(w->sink), why));
}

static void test_a_missing_field_is_refused(void **state) {
  struct world *w = *state;
  record_serialize(&(struct record){before_fields, 2, 24}, &(struct before){0}, w->sink);
  assert_refused(w, "lacks the field 'depth'");
}

static void test_a_field_of_another_size_is_refused(void **state) {
  static const struct record_field wide[] = {RECORD_FIELD(struct after, "states", added, 0)};
  struct world *w = *state;
  record_serialize(RECORD(wide, 0), &(struct after){0}, w->sink);
  assert_refused(w, "another size for the field 'states'");
}

static void test_a_count_beyond_the_file_is_refused(void **state) {
  struct world *w = *state;
  sink_put(w->sink, &(uint32_t){UINT32_MAX}, sizeof(uint32_t));
  assert_refused(w, "is damaged");
}

/* Padding never fills an aligned word. */
static void assert_no_word_is_zero(const void *object, size_t bytes) {
  static const uint8_t zero[8];
  for (size_t at = 0; at < bytes; at += 8)
    if (memcmp((const uint8_t *)object + at, zero, 8) == 0)
      fail_msg("the member at offset %zu has no row in its table", at);
}

static void test_every_counter_is_saved(void **state) {
  struct world *w = *state;
  struct {
    struct search_stats figures;
    struct search_parallel parallel;
    struct cost_model worth;
  } all;
  for (int is_read = 0; is_read < 2; is_read++) {
    struct sink *sink = is_read ? reopen(w) : w->sink;
    memset(&all, !is_read, sizeof all);
    search_stats_serialize(&all.figures, sink);
    search_parallel_serialize(&all.parallel, sink);
    cost_model_serialize(&all.worth, sink);
  }
  assert_true(sink_commit(w->sink));
  assert_true(all.figures.level.width == NULL);
  all.figures.level.width = &all.figures.stored;
  assert_no_word_is_zero(&all, sizeof all);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
  const struct CMUnitTest tests[] = {TEST(test_an_added_member_keeps_its_value),
                                     TEST(test_a_raw_struct_is_read_by_its_old_layout),
                                     TEST(test_an_unknown_field_is_skipped),
                                     TEST(test_a_missing_field_is_refused),
                                     TEST(test_a_field_of_another_size_is_refused),
                                     TEST(test_a_count_beyond_the_file_is_refused),
                                     TEST(test_every_counter_is_saved)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
