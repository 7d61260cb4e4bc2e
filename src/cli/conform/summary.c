/* summary.c - the verdicts about all logs, as one line and as a JUnit report. See conform.h. */
#include "cli/conform/conform.h"
#include "options/errors.h"

#include "report/format/number.h"

enum { NAMED_LOGS = 5 };

void summary_print(const struct conformance *log, uint32_t n) {
  uint32_t count[CONFORM_VERDICTS] = {0}, n_named = 0;
  for (uint32_t i = 0; i < n; i++)
    count[log[i].verdict]++;
  conformance_print_counts("log", n, count);
  for (uint32_t i = 0; i < n && n_named < NAMED_LOGS; i++)
    if (log[i].verdict != CONFORM_YES) {
      fputs(n_named++ == 0 ? "; see " : ", ", stdout);
      fail_print_clean(stdout, log[i].log);
    }
  if (n - count[CONFORM_YES] > n_named)
    printf(" and %s more", number_grouped(n - count[CONFORM_YES] - n_named).at);
  putchar('\n');
}

/* ---- JUnit ---- */

static const enum outcome_verdict as_outcome[] = {[CONFORM_YES] = OUTCOME_VERIFIED,
                                                  [CONFORM_INCONCLUSIVE] = OUTCOME_INCONCLUSIVE,
                                                  [CONFORM_VIOLATED] = OUTCOME_VIOLATED,
                                                  [CONFORM_MISMATCH] = OUTCOME_VIOLATED,
                                                  [CONFORM_REJECTED] = OUTCOME_REJECTED};

/* "mismatch: a.log:3: key 7" */
static const char *heading(struct arena *arena, const char *log, struct failed_key at) {
  char line[16] = "";
  if (at.line > 0)
    snprintf(line, sizeof line, ":%u", at.line);
  return arena_printf(arena, "%s: %s%s%s%s", conformance_word(at.verdict), log, line,
                      at.name == NULL ? "" : ": key ", at.name == NULL ? "" : at.name);
}

static struct outcome_claim test_of_log(struct arena *arena, const struct conformance *c) {
  const bool has_line = c->n_next == 1;
  const struct failed_key at = {c->key, c->verdict, has_line ? c->next->number : 0};
  return (struct outcome_claim){
      .description = c->log,
      .sentence = c->is_error ? c->message
                              : arena_printf(arena, "%s: %s%s%s", heading(arena, c->log, at),
                                             c->message, has_line ? ": " : "",
                                             has_line ? c->next->text : ""),
      .trail_file = c->trail,
      .verdict = as_outcome[c->verdict],
      .seconds = c->seconds};
}

struct outcome *summary_tests(const struct runs *r, const struct conformance *log, uint32_t n) {
  struct arena *arena = r->loaded.arena;
  struct outcome *all = ARENA_NEW(arena, struct outcome);
  struct {
    struct outcome_claim *at;
    uint32_t n, capacity;
  } tests = {0};
  for (const struct conformance *c = log; c < log + n; c++) {
    *ARENA_PUSH(arena, &tests) = test_of_log(arena, c);
    all->totals.seconds += c->seconds;
    for (uint32_t i = 0; i < c->keys.failed.n; i++) {
      const struct failed_key key = c->keys.failed.at[i];
      *ARENA_PUSH(arena, &tests) = (struct outcome_claim){
          .description = arena_printf(arena, "%s: key %s", c->log, key.name),
          .sentence = heading(arena, c->log, key),
          .verdict = as_outcome[key.verdict]};
    }
  }
  all->model = r->loaded.path;
  all->claim = tests.at;
  all->n_claims = tests.n;
  return all;
}
