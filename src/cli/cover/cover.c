/* cover.c - `cairn cover`: writes a few runs that cover the model, and sums them up. */
#include "cli/cover/cover.h"

#include "cli/command.h"
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"

#include "base/clean.h"
#include "base/exit_status.h"
#include "report/format/number.h"
#include "report/result/unreached.h"

static bool has_status(const struct cover *c, uint32_t goal, enum cover_status status) {
  const enum cover_status own = c->goals.at[goal].status;
  if (own == COVER_OPEN && goal >= c->n_statements) /* only excused */
    return status == COVER_OPEN && c->goals.at[goal].is_doubtful;
  return (own == COVER_SEEN ? COVER_OPEN : own) == status &&
         (status != COVER_COVERED || cover_is_wanted(c, goal));
}

static uint32_t count(const struct cover *c, enum cover_status status) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->goals.n; i++)
    if (has_status(c, i, status))
      n++;
  return n;
}

static void print_goals(const struct cover *c, enum cover_status status, const char *title) {
  if (count(c, status) > 0)
    printf("\n%s\n", title);
  for (uint32_t i = 0; i < c->goals.n; i++) {
    const char *line = i < c->n_statements ? NULL : c->lines.at[i - c->n_statements];
    if (has_status(c, i, status) && line != NULL)
      printf("  %s\n", lines_printable(c->arena, line));
    else if (has_status(c, i, status))
      unreached_print_statement(c->goals.at[i].statement, stdout);
  }
}

static void print_summary(const struct cover *c) {
  static const char *const end[] = {"no end was found", "it cannot end", "ends in a deadlock",
                                    "ends in ", "ends properly"};
  const uint32_t covered = count(c, COVER_COVERED);
  printf("%u run%s in %s: %s %s%s covered, %s%s proved unreachable, %s undecided%s%s\n",
         c->found.n, number_plural(c->found.n),
         clean_name(c->runs->o->value[OPTION_FOLDER].text).at, number_grouped(covered).at,
         c->by_lines ? "line" : "statement", number_plural(covered),
         number_grouped(count(c, COVER_UNREACHABLE)).at, c->by_lines ? " printf" : "",
         number_grouped(count(c, COVER_OPEN)).at,
         c->runs->has_met_fault && count(c, COVER_UNREACHABLE) > 0
             ? "; but the model has an error, and runs end there"
             : "",
         audit_summary_caveat(exploration_audit(&c->runs->exploration)));
  if (c->limit != NULL)
    printf("%s: %s\n", c->by_lines ? "there may be further lines" : "incomplete", c->limit);
  if (c->runs->o->value[OPTION_QUIET].given)
    return;
  for (uint32_t i = 0; i < c->found.n; i++) {
    const struct cover_run *run = &c->found.at[i];
    printf("  run-%-3u %6s step%-1s  %s%s\n", i + 1, number_grouped(run->events.n).at,
           number_plural(run->events.n), end[run->end],
           run->end == COVER_ERROR ? runs_fault_text(c->runs, run->events.ts, &run->last) : "");
  }
  print_goals(c, COVER_UNREACHABLE,
              c->runs->has_met_fault ? "unreachable, except perhaps after an error"
                                     : "unreachable");
  print_goals(c, COVER_OPEN, "undecided");
}

static void write_goals(const struct cover *c, enum cover_status status, const char *key,
                        struct json *json) {
  json_open_array(json, key, false);
  for (uint32_t i = 0; i < c->goals.n; i++)
    if (has_status(c, i, status))
      cover_write_goal(c, i, json);
  json_close_array(json);
}

static void write_json(void *cover, FILE *out) {
  const struct cover *c = cover;
  struct json json;
  json_begin_with_head(&json, out, c->runs->loaded.path);
  json_put_unsigned(&json, "seed", c->runs->o->value[OPTION_SEED].number);
  json_put_string(&json, "limit", c->limit);
  json_put_bool(&json, "met_error", c->runs->has_met_fault);
  json_put_unsigned(&json, "random_runs", c->n_random);
  json_put_unsigned(&json, "visited", c->runs->visited);
  json_open_array(&json, "runs", false);
  for (uint32_t i = 0; i < c->found.n; i++) {
    json_open_object(&json, NULL, true);
    cover_write_run(c, i, &json);
    json_close_object(&json);
  }
  json_close_array(&json);
  write_goals(c, COVER_COVERED, "covered", &json);
  write_goals(c, COVER_UNREACHABLE, "unreachable", &json);
  write_goals(c, COVER_OPEN, "undecided", &json);
  audit_summary_write(exploration_audit(&c->runs->exploration), &json);
  json_close_object(&json);
  json_end(&json);
}

static int cover(struct runs *r) {
  struct cover *c = ARENA_NEW(r->loaded.arena, struct cover);
  if (!cover_make_folder(r))
    return r->loaded.status;
  do {
    cover_open(c, r);
    cover_collect(c);
    if (!r->lacks_slots)
      cover_choose(c);
  } while (runs_grow(r));
  if (count(c, COVER_OPEN) == 0 && !c->by_lines)
    c->limit = NULL;
  else if (count(c, COVER_OPEN) > 0 && c->limit == NULL)
    c->limit = "an atomic sequence loops, or has too many paths";
  r->is_replaying = true;
  if (!cover_save(c))
    return r->loaded.status;
  if (!options_to_stdout(r->o, OPTION_JSON))
    print_summary(c);
  if (r->o->value[OPTION_JSON].given)
    write_option_file(&r->loaded, OPTION_JSON, &outfile_json, write_json, c);
  if (r->loaded.status != EXIT_OK)
    return r->loaded.status;
  return c->limit != NULL ? EXIT_INCONCLUSIVE : EXIT_OK;
}

int command_cover(const struct options *o) {
  return runs_main(o, o->value[OPTION_LINES].given, cover);
}
