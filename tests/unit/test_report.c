/* test_report.c - numbers, JSON, files that appear whole, trail files, verdicts. */
#include "report/format/json.h"
#include "report/format/number.h"
#include "report/format/outfile.h"
#include "report/outcome.h"
#include "report/trail/trailfile.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

static void test_numbers(void **state) {
  (void)state;
  assert_string_equal(number_grouped(0).at, "0");
  assert_string_equal(number_grouped(999).at, "999");
  assert_string_equal(number_grouped(1000).at, "1,000");
  assert_string_equal(number_grouped(UINT64_MAX).at, "18,446,744,073,709,551,615");
  assert_string_equal(number_bytes(1023).at, "1023 bytes");
  assert_string_equal(number_bytes(1536).at, "1.5 KiB");
  assert_string_equal(number_bytes(UINT64_MAX).at, "16.0 EiB");
  assert_string_equal(number_short(12345678).at, "12.3 million");
  assert_string_equal(number_seconds(0.0123).at, "12.3 ms");
  assert_string_equal(number_plural(1), "");
  assert_string_equal(number_plural(0), "s");
}

static char *json_of(const char *text) {
  char *out = NULL;
  size_t length;
  FILE *file = open_memstream(&out, &length);
  struct json json;
  json_begin(&json, file);
  json_put_string(&json, NULL, text);
  json_end(&json);
  fclose(file);
  return out;
}

static void expect_json(const char *text, const char *expected) {
  char *out = json_of(text);
  assert_string_equal(out, expected);
  free(out);
}

static void test_json_strings(void **state) {
  (void)state;
  expect_json("a\"b\\c\n\t\x01\x7f", "\"a\\\"b\\\\c\\n\\t\\u0001\\u007f\"\n");
  expect_json("\xc3\xa9\xf0\x9f\x98\x80", "\"\xc3\xa9\xf0\x9f\x98\x80\"\n");
  /* alone, cut, overlong, surrogate, beyond the last code point */
  expect_json("\x80", "\"\\ufffd\"\n");
  expect_json("\xc3", "\"\\ufffd\"\n");
  expect_json("\xe2\x82", "\"\\ufffd\\ufffd\"\n");
  expect_json("\xc0\x80", "\"\\ufffd\\ufffd\"\n");
  expect_json("\xed\xa0\x80", "\"\\ufffd\\ufffd\\ufffd\"\n");
  expect_json("\xf4\x90\x80\x80", "\"\\ufffd\\ufffd\\ufffd\\ufffd\"\n");
}

static void test_json_groups(void **state) {
  (void)state;
  char *out = NULL;
  size_t length;
  FILE *file = open_memstream(&out, &length);
  struct json json;
  json_begin(&json, file);
  json_open_object(&json, NULL, false);
  json_put_unsigned(&json, "a", UINT64_MAX);
  json_open_array(&json, "b", true);
  json_put_signed(&json, NULL, -1);
  json_put_bool(&json, NULL, true);
  json_put_null(&json, NULL);
  json_close_array(&json);
  json_open_object(&json, "c", false);
  json_close_object(&json);
  json_put_real(&json, "d", 1.0 / 0.0);
  json_close_object(&json);
  json_end(&json);
  fclose(file);
  assert_string_equal(out, "{\n  \"a\": 18446744073709551615,\n  \"b\": [-1, true, null],\n"
                           "  \"c\": {},\n  \"d\": null\n}\n");
  free(out);
}

static void test_outfile(void **state) {
  (void)state;
  char folder[] = "/tmp/cairn-report-XXXXXX", path[64];
  assert_non_null(mkdtemp(folder));
  snprintf(path, sizeof path, "%s/x", folder);
  struct outfile out;
  assert_true(outfile_open(&out, path));
  fputs("half", out.file);
  assert_int_not_equal(access(path, F_OK), 0);
  outfile_abandon(&out);
  assert_true(outfile_open(&out, path));
  fputs("whole", out.file);
  assert_true(outfile_commit(&out));
  struct stat info;
  assert_int_equal(stat(path, &info), 0);
  assert_int_equal(info.st_size, 5);
  assert_false(outfile_open(&out, folder));
  unlink(path);
  /* Nothing else was left behind, or the folder would not go. */
  assert_int_equal(rmdir(folder), 0);
  assert_true(outfile_open(&out, "/dev/full"));
  fputs("lost", out.file);
  assert_false(outfile_commit(&out));
}

static bool read_text(struct arena *arena, const char *text, struct trailfile *trail) {
  struct diag *diag = diag_open(arena);
  return trailfile_read(arena, diag, source_make(arena, "t", text, (uint32_t)strlen(text)),
                        NULL, trail);
}

static void test_trailfile(void **state) {
  (void)state;
  struct budget *budget = budget_open(UINT64_C(1) << 30);
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  struct ts_event event[] = {{0, 0}, {UINT32_MAX, UINT32_MAX}, {7, 1}};
  const char *invariant[] = {"a\\b\n== 1", "c"};
  struct trailfile in = {.model = "odd \x01 name",
                         .model_hash = UINT64_C(0x0123456789abcdef),
                         .n_invariants = 2,
                         .invariant = invariant,
                         .error = {.kind = SEARCH_INVARIANT,
                                   .index = 1,
                                   .trail = {.initial = 0, .n_events = 3, .event = event}}};
  char *text = NULL;
  size_t length;
  FILE *file = open_memstream(&text, &length);
  trailfile_write(file, &in);
  fclose(file);
  struct trailfile back;
  assert_true(read_text(arena, text, &back));
  assert_string_equal(back.model, in.model);
  assert_true(back.model_hash == in.model_hash);
  assert_int_equal(back.n_invariants, 2);
  assert_string_equal(back.invariant[0], invariant[0]);
  assert_int_equal(back.error.kind, SEARCH_INVARIANT);
  assert_memory_equal(back.error.trail.event, event, sizeof event);
  for (size_t n = length; n-- > 0;) {
    text[n] = '\0';
    assert_false(read_text(arena, text, &back));
  }
  free(text);
  arena_close(arena);
  budget_close(budget);
}

static void expect_verdict(struct outcome *run, int status, const char *begin) {
  char *out = NULL;
  size_t length;
  outcome_judge(run);
  assert_int_equal(outcome_status(run), status);
  FILE *file = open_memstream(&out, &length);
  outcome_print_verdict(run, file, false);
  fclose(file);
  assert_int_equal(strncmp(out, begin, strlen(begin)), 0);
  free(out);
}

static void test_verdicts(void **state) {
  (void)state;
  const struct ts_unchecked unchecked[] = {{TS_UNCHECKED_CLAIM, "ltl p", "p"}};
  struct ts_shape shape = {.name = "m"};
  struct search_result result = {.verdict = SEARCH_VERIFIED, .guarantee = SEARCH_EXACT};
  struct outcome run = {.shape = &shape, .result = &result, .evidence = GATE_AUDITED};
  expect_verdict(&run, 0, "verified: no error in 0 states (exact)");
  shape.unchecked = unchecked;
  shape.n_unchecked = 1;
  expect_verdict(&run, 3, "inconclusive: not checked in this version: ltl p");
  run.ignores_unchecked = true;
  expect_verdict(&run, 0, "verified:");
  /* What is not exact is never verified, whatever the search may say. */
  result.guarantee = SEARCH_PROBABLE;
  expect_verdict(&run, 3, "inconclusive:");
  result.guarantee = SEARCH_EXACT;
  result.internal_error = "broken";
  expect_verdict(&run, 3, "inconclusive: broken");
  /* Why a search that changes its store ended all the same. */
  struct store_kind tree = {.name = "tree"}, compact = {.name = "compact"};
  struct search_result spent = {.verdict = SEARCH_INCONCLUSIVE,
                                .guarantee = SEARCH_PARTIAL,
                                .limit = SEARCH_MEMORY,
                                .store = &tree,
                                .next_kind = &compact};
  struct outcome ended = {.shape = &shape, .result = &spent, .ignores_unchecked = true};
  expect_verdict(&ended, 3,
                 "inconclusive: the memory budget was reached after 0 states; no error "
                 "so far; there was no room to move the states to the store compact");
  spent.migration_failed = true;
  spent.ended_by = SEARCH_MEMORY;
  spent.next_kind = &tree;
  expect_verdict(&ended, 3,
                 "inconclusive: the memory budget was reached after 0 states; no error "
                 "so far; states were on their way to the store tree, and not all");
  struct outcome none = {.verdict = OUTCOME_REJECTED, .reason = "wrong"};
  expect_verdict(&none, 2, "rejected: wrong");
}

static void test_gate(void **state) {
  (void)state;
  for (unsigned e = 0; e < 2 * GATE_DOUBTED; e++) {
    const unsigned proof = GATE_COMPLETE | GATE_EXACT | GATE_AUDITED;
    assert_int_equal(gate_verdict(e) == SEARCH_VERIFIED,
                     e == proof || e == (proof | GATE_REPLAYED));
    assert_int_equal(gate_verdict(e) == SEARCH_VIOLATED,
                     (e & ~proof) == (GATE_ERROR | GATE_REPLAYED));
  }
}

/* Every combination of the ways in which a result can differ from a proof. */
static void test_evidence_of_results(void **state) {
  enum {
    UNFINISHED = 1,
    CUT = 2,
    LOSSY = 4,
    UNAUDITED = 8,
    ERROR = 16,
    COUNTED = 32,
    STUCK = 64,
    REASON = 128,
    BROKEN = 256,
    REPLAYED = 512
  };
  (void)state;
  for (unsigned e = 0; e < 2 * REPLAYED; e++) {
    struct search_result result = {.verdict =
                                       e & UNFINISHED ? SEARCH_INCONCLUSIVE : SEARCH_VERIFIED,
                                   .limit = e & CUT ? SEARCH_TIME : SEARCH_NO_LIMIT,
                                   .guarantee = e & LOSSY ? SEARCH_PROBABLE : SEARCH_EXACT,
                                   .error.kind = e & ERROR ? SEARCH_ASSERTION : SEARCH_NO_ERROR,
                                   .stats = {.errors = e & COUNTED, .deadlocks = e & STUCK},
                                   .internal_error = e & BROKEN ? "broken" : NULL};
    struct outcome run = {.result = &result,
                          .search = &(struct search_options){.deadlock_is_error = true},
                          .reason = e & REASON ? "doubt" : NULL,
                          .evidence = (e & UNAUDITED ? 0u : GATE_AUDITED) |
                                      (e & REPLAYED ? GATE_REPLAYED : 0u)};
    outcome_judge(&run);
    assert_int_equal(run.verdict == OUTCOME_VERIFIED, e == 0 || e == REPLAYED);
    assert_int_equal(run.verdict == OUTCOME_VIOLATED, (e & (ERROR | COUNTED | STUCK)) &&
                                                          (e & REPLAYED) &&
                                                          !(e & (REASON | BROKEN)));
  }
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_numbers),     cmocka_unit_test(test_json_strings),
      cmocka_unit_test(test_json_groups), cmocka_unit_test(test_outfile),
      cmocka_unit_test(test_trailfile),   cmocka_unit_test(test_verdicts),
      cmocka_unit_test(test_gate),        cmocka_unit_test(test_evidence_of_results),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
