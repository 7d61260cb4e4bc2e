/* test_survey.c - the order and the bounds of a survey.
 *
 * A state is a number x. Its event 0 is a model error, and event k leads to (2x + k) % STATES.
 */
#include "ts/survey.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum { STATES = 20, ROWS = 2 };

struct fixture {
  struct ts ts;
  struct ts_shape shape;
  uint32_t n_events;
  int32_t ticks_left;
  struct ts_edge edge[STATES + 1 + ROWS];
  uint64_t row[STATES + 1 + ROWS], slot[64];
  struct ts_batch states;
  struct survey survey;
  struct budget *budget;
  struct hash *hash;
};

static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  (void)ts;
  row[0] = (uint8_t)which;
  return 8;
}

static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  (void)skip;
  for (; cursor->action < ((const struct fixture *)ts)->n_events; cursor->action++) {
    if (out->n == out->capacity)
      return 1;
    uint8_t *row = memset(out->rows + out->n * out->stride, 0, length);
    row[0] =
        (uint8_t)(cursor->action == 0 ? STATES : (2u * state[0] + cursor->action) % STATES);
    out->edge[out->n++] =
        (struct ts_edge){.event = *cursor,
                         .length = length,
                         .kind = cursor->action == 0 ? TS_MODEL_ERROR : TS_FINE};
  }
  return out->tick != NULL && out->tick(out->context) ? 2 : 0;
}

static int32_t tick(void *context) {
  struct fixture *f = context;
  return f->ticks_left-- <= 0;
}

static int set_up(void **state) {
  static const struct ts_code code = {.initial = initial, .successors = successors};
  static struct fixture f;
  f = (struct fixture){.shape = {.n_initial = 1, .max_bytes = 8}, .n_events = 3};
  f.ts.shape = &f.shape;
  f.ts.code = &code;
  f.budget = budget_open(0);
  f.hash = hash_open(&f.shape, 0, f.budget);
  f.states = (struct ts_batch){.edge = f.edge + ROWS,
                               .rows = (uint8_t *)(f.row + ROWS),
                               .stride = 8,
                               .capacity = STATES + 1};
  f.survey = (struct survey){
      .ts = &f.ts,
      .states = &f.states,
      .limit = STATES + 1,
      .fired = {.edge = f.edge, .rows = (uint8_t *)f.row, .stride = 8, .capacity = ROWS},
      .seen = {f.hash, f.slot, 64}};
  *state = &f;
  return 0;
}

static int tear_down(void **state) {
  struct fixture *f = *state;
  hash_close(f->hash);
  budget_close(f->budget);
  return 0;
}

static void finds_each_state_once_by_level(void **state) {
  struct fixture *f = *state;
  survey_search(&f->survey);
  assert_int_equal(f->states.n, STATES);
  for (uint32_t i = 0; i < STATES; i++)
    assert_int_equal(f->states.rows[8 * i], i);
}

static void continues_after_its_limit_is_raised(void **state) {
  struct fixture *f = *state;
  const uint8_t next[8] = {4};
  const struct ts_edge edge = {.length = 8};
  f->survey.limit = 4;
  survey_search(&f->survey);
  assert_false(survey_continues(&f->survey) || survey_add(&f->survey, next, &edge));
  assert_int_equal(f->states.n, 4);
  f->survey.limit = 6;
  assert_true(survey_add(&f->survey, next, &edge));
  assert_false(survey_add(&f->survey, next, &edge));
}

/* The tick stops the second batch of the initial state, whose row is then invalid. */
static void obeys_the_tick(void **state) {
  struct fixture *f = *state;
  f->ticks_left = 1;
  f->survey.fired.tick = tick;
  f->survey.fired.context = f;
  survey_search(&f->survey);
  assert_int_equal(f->states.n, 2);
}

static void bounds_the_events_of_a_state(void **state) {
  struct fixture *f = *state;
  const uint8_t zero[8] = {0};
  struct ts_events e = ts_events_of(&f->ts, zero, 8, &f->survey.fired);
  uint32_t n = 0;
  f->n_events = UINT32_MAX;
  while (survey_next(&e))
    assert_int_equal(e.edge->event.action, ++n);
  assert_int_equal(n, SURVEY_EVENTS - 1);
  assert_int_equal(e.n_fired, SURVEY_EVENTS);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test_setup_teardown(finds_each_state_once_by_level, set_up, tear_down),
      cmocka_unit_test_setup_teardown(continues_after_its_limit_is_raised, set_up, tear_down),
      cmocka_unit_test_setup_teardown(obeys_the_tick, set_up, tear_down),
      cmocka_unit_test_setup_teardown(bounds_the_events_of_a_state, set_up, tear_down)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
