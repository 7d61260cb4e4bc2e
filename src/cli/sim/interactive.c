/* interactive.c - `cairn sim --interactive`: the user chooses each event, as with spin -i.
 *
 * The states of the run are kept on a stack, so that steps can be undone.
 */
#include "cli/sim/sim.h"

#include "base/ascii.h"
#include "ts/before.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Further events are not listed, but can still be chosen by number. */
#define MAX_LISTED 100u

enum user_choice { CHOICE_EVENT, CHOICE_UNDO, CHOICE_QUIT };

static void list_events(struct sim *s) {
  const struct ts_batch *b = &s->events.expand.batch;
  const struct steps_label_options how = {
      .inside = s->steps.inside, .length = s->entry[s->n - 1].length, .statements = false};
  char label[400];
  for (uint32_t i = 0; i < b->n && i < MAX_LISTED; i++) {
    steps_label(s->ts, &how, sim_state(s, s->n - 1), b->edge[i].event, label, sizeof label);
    printf("  %3u) %s%s\n", i + 1, label,
           b->edge[i].kind == TS_MODEL_ERROR ? "   (model error)" : "");
  }
  if (b->n > MAX_LISTED)
    printf("       … up to %u\n", b->n);
  if (b->n > 0 && s->events.are_drawn && s->events.input == NULL)
    puts("       (each takes one random path through its atomic sequence)");
  if (b->n == 0)
    sim_report_end(s);
}

/* ---- predecessors ---- */

static void print_predecessors(struct sim *s, const struct list *list,
                               const struct predecessors_totals *numbers,
                               enum predecessors_kind kind) {
  char label[400];
  printf("  %" PRIu64 " event%s lead%s here, from %" PRIu64 " state%s, %s\n", numbers->events,
         numbers->events == 1 ? "" : "s", numbers->events == 1 ? "s" : "", numbers->states,
         numbers->states == 1 ? "" : "s",
         kind == PREDECESSORS_ALL ? "reachable or not"
                                  : "without those known to be unreachable");
  for (uint32_t i = 0; i < list->batch.n && i < MAX_LISTED; i++) {
    const struct ts_edge *edge = &list->batch.edge[i];
    const struct steps_label_options how = {
        .inside = s->steps.inside, .length = edge->length, .statements = false};
    steps_label(s->ts, &how, list_row(list, i), edge->event, label, sizeof label);
    printf("       %s\n", label);
    steps_state(&s->steps, list_row(list, i), false);
  }
  if (numbers->events > MAX_LISTED || (list->batch.n == 0 && numbers->events > 0))
    puts("       …");
}

/* Counts the events that lead to the current state and their source states, and lists the first
 * ones. */
static void list_predecessors(struct sim *s) {
  struct list list;
  struct predecessors_totals numbers;
  const uint8_t *state = sim_state(s, s->n - 1);
  const uint32_t length = s->entry[s->n - 1].length;
  if (ts_code(s->ts)->all_predecessors == NULL) {
    printf("cannot compute predecessors for this model%s%s\n", s->product == NULL ? ": " : "",
           s->product == NULL ? loaded_why_no_predecessors(&s->loaded) : "");
    return;
  }
  if (!list_open(&list, s->ts->shape, MAX_LISTED, s->loaded.budget))
    return;
  /* Overwriting a single Promela int already gives too many predecessors to list them all. */
  const bool all = predecessors_count(&list, s->ts, state, length, PREDECESSORS_ALL,
                                      &numbers) == PREDECESSORS_OK;
  const enum predecessors_kind kind = all ? PREDECESSORS_ALL : PREDECESSORS_FILTERED;
  if (!all &&
      predecessors_count(&list, s->ts, state, length, kind, &numbers) != PREDECESSORS_OK) {
    puts("cannot compute the predecessors of this state: there are too many candidates");
  } else {
    if (!numbers.listed)
      predecessors_list_some(&list, s->ts, state, length, kind);
    print_predecessors(s, &list, &numbers, kind);
  }
  list_free(&list);
}

/* ---- the prompt ---- */

static void help(const struct sim *s) {
  const uint32_t n = s->events.expand.batch.n;
  if (n > 0)
    printf("  1 to %-4u take that event\n", n);
  if (s->table != NULL)
    puts("  t         show the table of the whole run");
  puts("  s         show the whole state\n"
       "  l         list the events again\n"
       "  b         list the events that lead here, and from where\n"
       "  u         take back one step\n"
       "  ?         this help\n"
       "  q         end the run; so does the end of the input");
}

/* Reads a line and drops what does not fit. False at the end of the input. */
static bool read_line(char *line, int size) {
  if (fgets(line, size, stdin) == NULL)
    return false;
  size_t length = strlen(line);
  if (length > 0 && line[length - 1] == '\n') {
    line[length - 1] = '\0';
    return true;
  }
  for (int c = getchar(); c != '\n' && c != EOF;)
    c = getchar();
  return true;
}

/* The first word on the line. */
static char *trim(char *line) {
  line += strspn(line, " \t\r");
  line[strcspn(line, " \t\r")] = '\0';
  return line;
}

/* Executes a command that only displays something. False if the word is not one. */
static bool show(struct sim *s, const char *word) {
  if (strcmp(word, "s") == 0)
    steps_state(&s->steps, sim_state(s, s->n - 1), true);
  else if (strcmp(word, "t") == 0 && s->table != NULL)
    sim_print_table(s);
  else if (strcmp(word, "l") == 0)
    list_events(s);
  else if (strcmp(word, "b") == 0)
    list_predecessors(s);
  else if (strcmp(word, "?") == 0)
    help(s);
  else
    return false;
  return true;
}

static enum user_choice prompt(struct sim *s, uint32_t *event) {
  char line[40];
  uint32_t n = s->events.expand.batch.n;
  while (!ferror(stdout)) {
    if (n > 0)
      printf("event 1 to %u, ", n);
    printf("%ss state, u undo, q quit, ? help: ", s->table != NULL ? "t table, " : "");
    fflush(stdout);
    if (!read_line(line, sizeof line)) {
      fputc('\n', stdout);
      return CHOICE_QUIT;
    }
    char *word = trim(line), *end;
    if (strcmp(word, "q") == 0)
      return CHOICE_QUIT;
    if (strcmp(word, "u") == 0 && s->n > 1)
      return CHOICE_UNDO;
    unsigned long number = strtoul(word, &end, 10);
    if (ascii_is_digit(*word) && *end == '\0' && number >= 1 && number <= n) {
      *event = (uint32_t)number - 1;
      return CHOICE_EVENT;
    }
    if (strcmp(word, "u") == 0)
      puts("this is the initial state");
    else if (!show(s, word))
      puts("that is not one of the choices");
  }
  return CHOICE_QUIT;
}

/* Discards the event and any error of a step that is no longer part of the run. */
static void discard_step(struct sim *s) {
  if (s->keeps_events)
    s->n_events--;
  if (s->error_step > s->n_steps)
    s->error[0] = '\0';
}

bool sim_run_interactive(struct sim *s) {
  for (;;) {
    uint32_t event;
    bool failed;
    if (!sim_list(s))
      return false;
    s->end = SIM_QUIT;
    s->why = (struct why){0};
    list_events(s);
    switch (prompt(s, &event)) {
    case CHOICE_QUIT:
      return true;
    case CHOICE_UNDO:
      s->n--;
      s->n_steps--;
      discard_step(s);
      printf("back after step %llu\n", (unsigned long long)s->n_steps);
      break;
    case CHOICE_EVENT:
      if (!sim_take(s, event, &failed))
        return false;
      if (failed) {
        discard_step(s);
        puts("      (no state follows; still before this event)");
      }
      break;
    }
  }
}
