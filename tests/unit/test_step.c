/* test_step.c - the interpreter of the IR, on models without cycles whose results are known.
 * Compiled code gives only the initial state. */
#include "lang/lang.h"
#include "native/native.h"
#include "ts/recorder.h"

#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define R(value)        (UINT64_C(1) << (value)) /* some run ends with this value of `r` */
#define FAULT           R(63)
#define P(body)         " active proctype P() { " body " }"
#define Q(body)         " active proctype Q() { " body " }"
#define DVE(name, rest) " process " name " { state a, b, c; init a; " rest "; }"

static const struct example {
  const char *text;
  uint64_t ends;
} examples[] = {
    {P("short x = -7; r = 20 + x / 2 * 3 + x % 4 + (x -> 1 : 2)"), R(9)},
    {P("byte x = 3; r = (2 < x) + 2 * (3 < x) + 4 * (x <= 3) + 8 * (4 >= x) + 16 * (x != 3)"),
     R(13)},
    {P("byte x = 255, y; bit b; x++; y--; b = y; r = (x == 0) + 2 * (y == 255) + 4 * b"), R(7)},
    {P("byte a[2], i = 2; r = i < 2 && a[i] || i == 2 || a[i]"), R(1)},
    {P("byte a[2], i = 2; r = a[i]"), FAULT},
    {P("r = 1 / r"), FAULT},
    {P("r++") Q("assert(r == 0)"), R(1) | FAULT},
    {P("if :: r == 0 -> r = 1 :: r < 1 -> r = 2 :: else -> r = 3 fi"), R(1) | R(2)},
    {P("{ r++; r++; r++ } unless { r == 2 -> r = r * 5 }"), R(10)},
    {P("d_step { r++; if :: r = r + 2 :: r = 9 fi }") Q("r = r * 2"), R(3) | R(6)},
    {P("d_step { r++; r == 0 }"), FAULT},
    {P("atomic { r++; r++; r > 2; r++ }") Q("r = r * 3"), R(2) | R(7)},
    /* So many choices lead through an inner state. */
    {P("atomic { do :: r < 14 -> r++ :: r < 14 -> r = 14 :: else -> break od }")
         Q("r = r + 20"),
     R(20) | R(34)},
    {P("timeout; r = r * 2") Q("r++; r++"), R(4)},
    {P("r = r * 2") " active proctype H() priority 2 { r++; r++ }", R(4)},
    {P("r = 3") " active proctype H() provided (r == 3) { r++; r++ }", R(4)},
    {"proctype C(byte n) { byte m = n + _pid; r = r + m }" P("run C(4); _nr_pr == 1; run C(r)"),
     R(11)},
    {"chan q = [2] of { byte };" P(
         "q!1; q!258; q?_; q?<r>; q!3; r = r + 5 * len(q); q!4; r = 0"),
     R(12)},
    {"chan q = [3] of { byte, byte };" P(
         "q!!2,7; q!!1,9; q!!2,6; q??2,r; q?1,9; r++; q?1,_; r = 0"),
     R(7)},
    {"chan q = [0] of { bit, byte };" P("q!1,5") Q("if :: q?0,_; r = 9 :: q?1,r fi"), R(5)},
    {"chan q = [1] of { bit };" P("xr q; q!1; false") Q("q?_"), FAULT},
    {DVE("A", "commit b; trans a -> b { effect r = r + 1; }, b -> c { effect r = r + 1; }")
         DVE("B", "trans a -> b { effect r = r * 3; }") " system async;",
     R(2) | R(6)},
    {"channel q;" DVE("A", "trans a -> b { sync q!5; }") DVE(
         "B",
         "trans a -> b { sync q?r; }, a -> c { guard r; sync q?r; effect r = 1; }") " system "
                                                                                    "async;",
     R(5)}};

enum { MAX_CELLS = 64, MAX_CHOICES = 16 };

struct walk { /* lists the paths of a process by counting through their choices */
  struct recorder recorder;
  uint32_t depth, choice[MAX_CHOICES], options[MAX_CHOICES];
};

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  struct walk *w = (struct walk *)path;
  assert_true(w->depth < MAX_CHOICES);
  w->options[w->depth] = n;
  return w->choice[w->depth++];
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t statement) {
  (void)path, (void)action, (void)statement;
}

static uint64_t ends_of(const struct ts_stepper *s, const int32_t *cells, uint32_t r,
                        struct arena *arena) {
  struct walk w = {.recorder = {{.choose = choose, .execute = execute}, .cells = cells}};
  uint64_t ends = 0;
  const uint32_t n = s->n_processes;
  w.recorder.is_variable = memset(arena_alloc(arena, MAX_CELLS), true, MAX_CELLS);
  recorder_open(&w.recorder, s, arena);
  for (uint32_t p = 0; p < 2 * n && (p != n || w.depth > 0 || ends == 0); p += w.depth == 0) {
    int32_t next[MAX_CELLS] = {0};
    w.depth = 0;
    recorder_clear(&w.recorder);
    const enum stepper_end end = s->follow(s, p < n ? p : p - n, p >= n, &w.recorder.path);
    for (uint32_t i = 0; i < stepper_cells(s); i++)
      next[i] = w.recorder.path.read(&w.recorder.path, i);
    ends |= end == TS_PASSED ? ends_of(s, next, r, arena) : end == TS_FAILED ? FAULT : 0;
    while (w.depth > 0 && ++w.choice[w.depth - 1] == w.options[w.depth - 1])
      w.choice[--w.depth] = 0;
  }
  assert_true(cells[r] >= 0 && cells[r] <= 62);
  return ends != 0 ? ends : R(cells[r]);
}

static void known_results(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
    struct arena *arena = arena_open(budget, BUDGET_MODEL);
    const char *text = arena_printf(arena, "byte r; %s", examples[i].text);
    const char *name = strstr(text, "system async") != NULL ? "m.dve" : "m.pml";
    const struct language *language = language_of_file(name);
    struct diag *diag = diag_open(arena);
    struct ir_model *model = language->parse(
        arena, diag, source_make(arena, name, text, (uint32_t)strlen(text)), NULL);
    if (model == NULL)
      diag_print(diag, stderr, false);
    assert_non_null(model);
    const struct ir_expr *r = language->read(model, diag, source_make(arena, name, "r", 1));
    const struct native_options options = {.compiler = NATIVE_TCC, .cache = ""};
    struct native *native = native_open(model, &options, budget, &(struct native_failure){0});
    const struct ts *ts = native_ts(native);
    uint8_t *row = arena_alloc(arena, ts_stride(ts->shape));
    int32_t cells[MAX_CELLS];
    ts_code(ts)->initial(ts, 0, row);
    assert_true(stepper_cells(ts->stepper) <= MAX_CELLS);
    assert_true(stepper_encode(ts->stepper, row, cells));
    const uint64_t ends = ends_of(ts->stepper, cells, r->variable->first_slot, arena);
    if (ends != examples[i].ends)
      fail_msg("%s: the ends are %#llx", text, (unsigned long long)ends);
    native_close(native);
    arena_close(arena);
  }
  budget_close(budget);
}

/* The variable is dead where the process starts, so REDUCE_DEAD clears it there. */
static void reopening_undoes_clearing(void **state) {
  (void)state;
  static const char text[] = "active proctype P() { byte x = _pid + 7; x = 1; assert(x) }";
  const struct native_options options = {.compiler = NATIVE_TCC, .cache = ""};
  struct budget *budget = budget_open(0);
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  struct ir_model *model = language_of_file("m.pml")->parse(
      arena, diag_open(arena), source_make(arena, "m.pml", text, sizeof text - 1), NULL);
  assert_non_null(model);
  for (uint32_t i = 0; i < 3; i++) {
    model->reductions = i == 1 ? REDUCE_DEAD : 0;
    struct native *native = native_open(model, &options, budget, &(struct native_failure){0});
    assert_non_null(native);
    const struct ts *ts = native_ts(native);
    uint8_t *row = arena_alloc(arena, ts_stride(ts->shape));
    ts_code(ts)->initial(ts, 0, row);
    const uint32_t x = model->process[0]->variable[0]->first_slot;
    assert_int_equal(ts_value(&ts->shape->slot[x], row), i == 1 ? 0 : 7);
    native_close(native);
  }
  arena_close(arena);
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(known_results),
                                     cmocka_unit_test(reopening_undoes_clearing)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
