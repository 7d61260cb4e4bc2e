/* display.c - displays a counterexample from a trail file: step by step, as a table, as a
 * message sequence chart, as JSON or as an HTML page.
 *
 * The printers are those of `cairn check`, and take an outcome, so one is made up for the run.
 */
#include "cli/trail/display.h"

#include "cli/common/option_file.h"
#include "cli/trail/columns.h"

#include "base/exit_status.h"
#include "report/result/page.h"
#include "report/trail/sequence.h"
#include "report/trail/sequence_pen.h"
#include "report/trail/steps.h"
#include "report/trail/why.h"

#include <stdlib.h>

struct printer {
  const struct display *run;
  const struct options *o;
  struct outcome outcome;
  struct search_options search;
  struct search_result result;
  struct why why;
  const struct filter *filter; /* may be NULL */
};

/* Of a run without an error. */
static const char *origin_of(const struct printer *s) {
  if (s->run->purpose != NULL)
    return s->run->purpose;
  return loaded_net(s->run->loaded) != NULL ? "saved as the witness of a query"
                                            : "saved by putrail()";
}

static void print_verdict(const struct printer *s) {
  const uint32_t n = s->run->error->trail.n_events;
  if (s->run->error->kind == SEARCH_NO_ERROR)
    printf("a run of %u step%s, %s\n", n, n == 1 ? "" : "s", origin_of(s));
  else
    outcome_print_verdict(&s->outcome, stdout, config_color(s->o, stdout));
}

/* Shows only what the model prints. */
static void replay_quietly(struct steps *steps, const struct search_trail *trail,
                           struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, steps->ts, trail, budget); search_walk_next(&walk);) {
    if (walk.edge != NULL)
      steps_output(steps, walk.edge->event, walk.before, walk.before_length);
    if (ferror(steps->out))
      break;
  }
  search_walk_close(&walk);
}

/* The observations of a counterexample to refinement, or else those of the trail. */
static struct remarks remarks_of(const struct printer *s) {
  return s->why.observations.specification != NULL ? s->why.observations.numbered
                                                   : s->run->remarks;
}

/* The verdict follows the table, where the failing step is. */
static void print_table(const struct printer *s, struct steps *steps) {
  const struct search_error *error = s->run->error;
  steps->filter = NULL;
  steps->omits_last_fault = error->in_last_event;
  run_table_print(s->outcome.table, steps, &error->trail, s->run->loaded->budget);
  fputc('\n', stdout);
  print_verdict(s);
  steps->number_width = 0;
  why_print_cause(s->outcome.why, steps);
}

static bool print_steps(struct printer *s) {
  struct budget *budget = s->run->loaded->budget;
  const struct search_trail *trail = &s->run->error->trail;
  struct steps steps;
  if (!steps_open(&steps, s->run->ts, stdout, budget))
    return loaded_fail(s->run->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
  steps.color = config_color(s->o, stdout);
  steps.full = s->o->value[OPTION_FULL].given;
  steps.is_unfolded = steps.full || s->o->value[OPTION_DETAILS].given;
  steps.filter = s->filter;
  steps.remarks = remarks_of(s);
  steps.unblamed = s->why.unblamed;
  steps.n_events = trail->n_events;
  steps.n_cycle = trail->n_cycle;
  steps.grows = s->run->error->kind == SEARCH_UNBOUNDED;
  if (s->o->value[OPTION_QUIET].given) {
    replay_quietly(&steps, trail, budget);
  } else if (s->outcome.table != NULL) {
    print_table(s, &steps);
  } else {
    print_verdict(s);
    fputc('\n', stdout);
    steps_replay(&steps, trail, budget);
    why_print(s->outcome.why, &steps);
  }
  steps_close(&steps, budget);
  return true;
}

static bool print_chart(struct printer *s) {
  print_verdict(s);
  fputc('\n', stdout);
  struct sequence_pen pen = sequence_text(stdout);
  pen.filter = s->filter;
  page_mark_ending(&s->outcome, s->run->loaded->arena, &pen);
  sequence_draw(s->run->ts, &s->run->error->trail, s->run->loaded->budget,
                s->run->loaded->arena, &pen);
  return true;
}

static void write_json(void *context, FILE *out) {
  struct printer *s = context;
  outcome_write_run_json(&s->outcome, out);
}

static void write_page(void *context, FILE *out) {
  struct printer *s = context;
  const struct page page = {
      &s->outcome,       s->run->loaded->source,        s->filter,       s->run->ending,
      s->run->has_error, s->run->loaded->model != NULL, s->run->purpose, remarks_of(s)};
  page_write(&page, s->run->loaded->arena, out);
}

/* The chart's title is like "model.pml: assertion: x < 3 (model.pml:7) after 4 steps". */
static void write_svg(void *context, FILE *out) {
  struct printer *s = context;
  struct arena *arena = s->run->loaded->arena;
  char *message = s->run->error->kind == SEARCH_NO_ERROR
                      ? NULL
                      : outcome_text(&s->outcome, outcome_print_message);
  const char *title =
      message != NULL
          ? arena_printf(arena, "%s: %s", s->run->loaded->path, message)
          : arena_printf(arena, "%s: a run, %s", s->run->loaded->path, origin_of(s));
  free(message);
  struct sequence_pen pen = sequence_svg(out, title);
  pen.filter = s->filter;
  page_mark_ending(&s->outcome, arena, &pen);
  sequence_draw(s->run->ts, &s->run->error->trail, s->run->loaded->budget, arena, &pen);
}

/* Sets s->filter if an option asks for one. False after a message. */
static bool read_filter(struct printer *s) {
  static const enum option option[] = {[FILTER_PROCESS] = OPTION_PROCESS,
                                       [FILTER_VARIABLE] = OPTION_VARIABLE};
  struct loaded *l = s->run->loaded;
  const struct option_value *v = s->o->value;
  struct filter *filter = ARENA_NEW(l->arena, struct filter);
  const char *given = v[OPTION_MESSAGES].given ? options_entry(OPTION_MESSAGES)->name : NULL;
  filter->only_messages = given != NULL;
  for (enum filter_kind kind = 0; kind < FILTER_KINDS; kind++) {
    const char **name = ARENA_ARRAY(l->arena, s->o->n_given + 1, const char *);
    uint32_t cursor = 0, n = 0;
    while ((name[n] = options_next(s->o, option[kind], &cursor)) != NULL)
      n++;
    filter->names[kind].at = name;
    filter->names[kind].n = n;
    given = n > 0 ? options_entry(option[kind])->name : given;
  }
  if (given == NULL)
    return true;
  const bool has_picture = v[OPTION_HTML].given || v[OPTION_SVG].given;
  if (!has_picture && v[OPTION_QUIET].given)
    return loaded_fail(l, EXIT_INVALID,
                       "--%s has no effect with --quiet: only the model's own output is shown",
                       given);
  if (!has_picture && options_to_stdout(s->o, OPTION_JSON))
    return loaded_fail(l, EXIT_INVALID,
                       "--%s has no effect with --json -: it always has the whole run", given);
  const char *refusal = filter_refusal(filter, s->run->ts->shape, l->arena);
  s->filter = filter;
  return refusal == NULL || loaded_fail(l, EXIT_INVALID, "%s", refusal);
}

/* Makes the table if --table asks for one. False after a message. */
static bool read_columns(struct printer *s) {
  if (!s->o->value[OPTION_COLUMNS].given)
    return true;
  struct run_table *table = s->outcome.table = columns_open(s->run->loaded, s->o, s->run->ts);
  if (table == NULL)
    return false;
  table->filter = s->filter;
  table->remarks = remarks_of(s);
  table->grows = s->run->error->kind == SEARCH_UNBOUNDED;
  return true;
}

static bool print_all(struct printer *s) {
  const bool json = s->o->value[OPTION_JSON].given, page = s->o->value[OPTION_HTML].given;
  const bool svg = s->o->value[OPTION_SVG].given;
  bool ok = true;
  if (s->run->error->kind == SEARCH_NO_ERROR && s->run->purpose == NULL &&
      (json || page || svg))
    return loaded_fail(s->run->loaded, EXIT_INVALID,
                       "%s was %s and has no error to report: leave out "
                       "--json, --html and --svg",
                       s->run->trail, origin_of(s));
  if (s->o->value[OPTION_SEQUENCE].given)
    ok = print_chart(s);
  else if (s->o->value[OPTION_QUIET].given || (s->outcome.table != NULL && svg && !page) ||
           (!page && !svg && !options_to_stdout(s->o, OPTION_JSON)))
    ok = print_steps(s);
  if (ok && svg)
    ok = write_option_file(s->run->loaded, OPTION_SVG, &outfile_chart, write_svg, s);
  if (ok && json)
    ok = write_option_file(s->run->loaded, OPTION_JSON, &outfile_json, write_json, s);
  if (ok && page)
    ok = write_option_file(s->run->loaded, OPTION_HTML, &outfile_html, write_page, s);
  return ok;
}

bool display_print(const struct display *run) {
  struct loaded *l = run->loaded;
  struct printer *s = ARENA_NEW(l->arena, struct printer);
  jmp_buf on_exhausted;
  *s = (struct printer){.run = run, .o = l->o, .search.fairness = run->fairness};
  s->result = (struct search_result){.verdict = SEARCH_VIOLATED, .error = *run->error};
  s->outcome = (struct outcome){.version = CAIRN_VERSION,
                                .model = l->path,
                                .shape = run->ts->shape,
                                .result = &s->result,
                                .search = &s->search,
                                .evidence = GATE_REPLAYED,
                                .trail_file = run->trail,
                                .replayed = run->ts,
                                .table = run->table,
                                .budget = l->budget};
  outcome_judge(&s->outcome);
  if (setjmp(on_exhausted) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &on_exhausted);
  if (run->error->kind != SEARCH_NO_ERROR &&
      why_find(run->ts, run->error, run->fairness, l->budget, l->arena, &s->why))
    s->outcome.why = &s->why;
  const bool ok = run->ending != NULL
                      ? write_option_file(l, OPTION_HTML, &outfile_html, write_page, s)
                      : read_filter(s) && read_columns(s) && print_all(s);
  arena_guard(l->arena, NULL);
  return ok;
}
