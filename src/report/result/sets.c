/* sets.c - see sets.h. */
#include "report/result/sets.h"

#include "report/format/number.h"
#include "report/result/abstracted.h"
#include "ts/describe/value.h"

#include <string.h>

static void print_digits(const char *digits, FILE *out) {
  for (size_t left = strlen(digits); left > 0; left--)
    fprintf(out, left % 3 == 1 && left > 1 ? "%c," : "%c", *digits++);
}

/* A level from a checkpoint may name no slot. */
static bool name_widest(const struct outcome *run, uint32_t i, char name[VALUE_NAME]) {
  const struct search_wide *widest = run->result->stats.sets.widest;
  if (i == SEARCH_WIDEST || widest[i].nodes == 0 || widest[i].slot >= run->system->n_slots)
    return false;
  ts_slot_name(run->system, widest[i].slot, name, VALUE_NAME);
  return true;
}

static void print_widest(const struct outcome *run, FILE *out) {
  const struct search_wide *widest = run->result->stats.sets.widest;
  char name[VALUE_NAME];
  for (uint32_t i = 0; name_widest(run, i, name); i++) {
    const uint32_t variable = run->system->slot[widest[i].slot].variable;
    fprintf(out, "%s%s (%s node%s)", i == 0 ? "widest      " : ", ",
            value_label(&run->system->variable[variable].scope, name).at,
            number_grouped(widest[i].nodes).at, number_plural(widest[i].nodes));
  }
  if (widest->nodes > 0)
    fputc('\n', out);
}

void sets_print_initial(const struct outcome *run, FILE *out) {
  if (run->shape == NULL || run->shape->n_chosen == NULL)
    return;
  const char *digits = run->shape->n_chosen;
  fputs("initial     ", out);
  for (size_t n = strlen(digits); n > 0; n--)
    fprintf(out, "%c%s", *digits++, n % 3 == 1 && n > 1 ? "," : "");
  fputs(strcmp(run->shape->n_chosen, "1") == 0 ? " state\n" : " states\n", out);
}

void sets_print(const struct outcome *run, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  uint64_t deadlocks;
  sets_print_initial(run, out);
  fputs("states      ", out);
  if (f->stored == UINT64_MAX && run->digits != NULL)
    print_digits(run->digits, out);
  else
    fputs(outcome_states(f).at, out);
  fputs(run->abstracted != NULL ? " abstract; those of the model were not counted\n" : "\n",
        out);
  if (outcome_deadlocks(run, &deadlocks) && deadlocks > 0)
    fprintf(out, "deadlocks   %s\n", number_count(deadlocks).at);
  fprintf(out, "diagram     %s node%s on %s level%s, from %s learned path%s; %s at most\n",
          number_grouped(f->sets.nodes).at, number_plural(f->sets.nodes),
          number_grouped(f->sets.levels).at, number_plural(f->sets.levels),
          number_grouped(f->sets.paths).at, number_plural(f->sets.paths),
          number_bytes(f->sets.bytes).at);
  if (run->profile.is_requested || run->result->limit != SEARCH_NO_LIMIT)
    print_widest(run, out);
}

void sets_write(const struct outcome *run, struct json *json) {
  const struct search_sets *sets = run->result == NULL ? NULL : &run->result->stats.sets;
  char name[VALUE_NAME];
  json_put_string(json, "engine",
                  sets == NULL    ? NULL
                  : sets->is_used ? "symbolic"
                                  : "explicit");
  abstracted_write(run->abstracted, run->faultless, json);
  if (sets == NULL || !sets->is_used) {
    json_put_null(json, "sets");
    return;
  }
  json_open_object(json, "sets", true);
  json_put_unsigned(json, "nodes", sets->nodes);
  json_put_unsigned(json, "nodes_made", sets->made);
  json_put_unsigned(json, "levels", sets->levels);
  json_put_unsigned(json, "paths", sets->paths);
  json_put_unsigned(json, "collections", sets->collections);
  json_put_unsigned(json, "reorderings", sets->reorderings);
  json_put_unsigned(json, "coarse_runs", sets->coarse_runs);
  json_put_unsigned(json, "work", sets->work);
  json_put_unsigned(json, "bytes", sets->bytes);
  json_open_array(json, "widest", true);
  for (uint32_t i = 0; name_widest(run, i, name); i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "name", name);
    json_put_unsigned(json, "nodes", sets->widest[i].nodes);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}
