/* test_inside.c - what an event prints and sends, on models with a single run. */
#include "lang/lang.h"
#include "native/native.h"
#include "ts/describe/inside.h"
#include "ts/list.h"

#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define P(body) " active proctype P() { " body "; false }"
#define Q(body) " active proctype Q() { " body "; false }"

/* An event is written as its messages, then any output in brackets, and ";". */
static const struct example {
  const char *text, *run;
} examples[] = {
    {P("skip; printf(\"a\\n\"); skip"), ";[a\n];;"},
    {"mtype = { red };" P("printf(\"%d %u %x %o %c %e %e %%\", -1, -1, 255, 8, 65, red, 9)"),
     "[-1 4294967295 ff 10 A red 9 %];"},
    {P("byte z; printf(\"%d %d\", 1 / z, 2)"), "[? 2];"},
    {P("atomic { printf(\"a%cb\", 0); printf(\"c\") }"), "[ac];"},
    {P("byte i; d_step { do :: i < 3 -> printf(\"%d\", i); i++ :: else -> break od; i = 0 }"),
     "[012];"},
    {P("byte i; atomic { i++; if :: i == 0 -> printf(\"no\") :: else fi }"), ";"},
    {"chan c = [0] of { byte };" P("c!7") Q("byte x; atomic { c?x; printf(\"%d\", x) }"),
     "c! 7c? 7[7];"},
    {"chan c = [1] of { byte, short };" P("c!1,-2; c?_,_"), "c! 1 -2;c? 1 -2;"}};

static const char *messages(struct arena *arena, const struct inside *in) {
  const char *text = "";
  for (uint32_t i = 0; i < in->n_steps; i++)
    for (struct inside_note note = {0}; inside_next(in, i, &note);) {
      if (note.kind == TS_TRACE_PRINT)
        continue;
      text = arena_printf(arena, "%s%s%c", text, note.channel->name,
                          note.kind == TS_TRACE_SEND ? '!' : '?');
      for (uint32_t k = 0; k < note.n_values; k++)
        text = arena_printf(arena, "%s %d", text, note.value[k]);
    }
  return text;
}

static const char *run_of(const struct ts *ts, struct arena *arena) {
  struct inside in;
  struct list list;
  const char *run = "";
  uint8_t *row = arena_alloc(arena, ts_stride(ts->shape) + 8);
  uint32_t length = ts_code(ts)->initial(ts, 0, row);
  assert_true(inside_open(&in, ts, arena_budget(arena)));
  assert_true(list_open(&list, ts->shape, 4, arena_budget(arena)));
  while (list_fill(&list, ts, ts_code(ts), row, length, NULL) && list.batch.n == 1) {
    const struct ts_edge *edge = list.batch.edge;
    const char *output = inside_output(&in, ts, row, length, edge->event);
    assert_non_null(output);
    run = arena_printf(arena, *output != '\0' ? "%s%s[%s];" : "%s%s%s;", run,
                       messages(arena, &in), output);
    if (edge->kind != TS_FINE)
      break;
    length = edge->length;
    ts_copy(ts->shape, row, list_row(&list, 0), length);
    assert_null(inside_output(&in, ts, row, length, edge->event));
  }
  list_free(&list);
  inside_close(&in);
  return run;
}

static void check_examples(struct native_options options) {
  for (const struct example *e = examples; e < examples + sizeof examples / sizeof *e; e++) {
    struct budget *budget = budget_open(0);
    struct arena *arena = arena_open(budget, BUDGET_MODEL);
    const struct source *source =
        source_make(arena, "m.pml", e->text, (uint32_t)strlen(e->text));
    struct ir_model *model =
        language_of_file("m.pml")->parse(arena, diag_open(arena), source, NULL);
    struct native_failure failure;
    assert_non_null(model);
    struct native *native = native_open(model, &options, budget, &failure);
    assert_non_null(native);
    assert_string_equal(run_of(native_ts(native), arena), e->run);
    native_close(native);
    arena_close(arena);
    budget_close(budget);
  }
}

static void known_runs(void **state) {
  (void)state;
  check_examples((struct native_options){.compiler = NATIVE_TCC, .cache = ""});
  check_examples((struct native_options){.compiler = NATIVE_NONE, .cache = ""});
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(known_runs)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
