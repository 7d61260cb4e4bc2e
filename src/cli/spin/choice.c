/* choice.c - the dialogue of spin -X -i, from which front ends such as iSpin make a menu. */
#include "cli/spin/spin.h"
#include "cli/spin/state.h"

#include "report/trail/steps.h"

#include <stdlib.h>

enum { MAX_STATEMENTS = 20 };

/* The paths through an atomic sequence are separate choices, so their statements are listed. */
static void print_choice(struct steps *steps, const struct ts *ts, struct ts_event event) {
  struct inside *inside = steps->inside;
  const bool is_known =
      inside != NULL && inside_read(inside, ts, steps->previous, steps->previous_length, event);
  uint32_t n = 0;
  for (uint32_t i = 0; i < (is_known ? inside->n_steps : 1) && n < MAX_STATEMENTS; i++) {
    const uint32_t number = is_known ? inside_action(inside, i) : event.action;
    const struct ts_mover *m = ts->shape->action[number].mover;
    if (ts->shape->action[number].n_movers == 0 || m->owner == NULL)
      continue;
    if (n++ == 0) {
      spin_print_process(m->owner, ":1", m->position);
      printf(" (state %u) [", number + 1);
    }
    printf("%s%s", n > 1 ? "; " : "", m->text == NULL || *m->text == '\0' ? "-end-" : m->text);
  }
  puts("]");
}

uint32_t spin_ask(struct steps *steps, const struct ts *ts, const struct ts_batch *batch) {
  unsigned long choice = batch->n == 1;
  for (char word[32]; choice < 1 || choice > batch->n; choice = strtoul(word, NULL, 10)) {
    puts("Select a statement");
    for (uint32_t i = 0; i < batch->n; i++) {
      printf("\tchoice %u: ", i + 1);
      print_choice(steps, ts, batch->edge[i].event);
    }
    printf("Make Selection %u\n\n", batch->n);
    if (fflush(stdout) != 0 || scanf("%31s", word) != 1 || *word == 'q')
      return TS_NONE;
  }
  return (uint32_t)choice - 1;
}
