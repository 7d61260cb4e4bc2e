/* weak_memory.c - the memory model, the roles and the locked steps in a report. See
 * weak_memory.h. */
#include "report/result/weak_memory.h"

#include "report/trail/why.h"

#include <string.h>

static const struct {
  const char *option;
  const char *allows, *omits;
} models[] = {
    [TS_TSO] = {"tso", "a load may overtake earlier stores, as on x86",
                "Arm also reorders stores with stores, and loads with loads"},
    [TS_PSO] = {"pso", "a load or a store may overtake earlier stores",
                "Arm also reorders loads with later loads and stores"},
    [TS_RA] = {"ra", "every store is a release, and every load an acquire",
               "C11 allows more: relaxed accesses, and stores that overtake others to their "
               "variable (2+2W)"},
};

static const char *const role_name[TS_ROLES] = {[TS_DELAYED] = "delayed",
                                                [TS_GHOST] = "ghost",
                                                [TS_STRONG] = "strong",
                                                [TS_PRIVATE] = "private"};

static const struct {
  const char *name; /* the key in JSON */
  const char *remark;
  const char *guess; /* what is guessed of the statement, or NULL */
} locks[] = {
    [TS_LOCK_EXCHANGE] = {"exchange", "in an atomic sequence that loads it first", NULL},
    [TS_LOCK_STATED] = {"stated", "by --locked", NULL},
    [TS_LOCK_SEQUENCE] = {"sequence", "in an atomic sequence that reads shared data",
                          "is part of a locked instruction"},
    [TS_LOCK_UPDATE] = {"update", "others store it too", "is a locked instruction"},
    [TS_LOCK_FENCE] = {"fence", "a fence follows it in its atomic sequence",
                       "is one instruction with the fence or exchange after it"},
    [TS_LOCK_INIT] = {"init", "init acts directly on memory", NULL},
    [TS_LOCK_FAILING] = {"failing", "", "reads the newest value even if no store follows"},
    [TS_LOCK_CHANNEL] = {"channel", "", "is a fence"},
};

/* ---- guesses ---- */

static const char *const stating_option[TS_READINGS] = {[TS_READ_PLAIN] = "--locked",
                                                        [TS_READ_WEAK] = "--ghost"};

/* True if one option states both. */
static bool is_stated_with(const struct ts_guess *a, const struct ts_guess *b) {
  return a->reading == b->reading && strcmp(a->name, b->name) == 0;
}

static bool is_repeated(const struct ts_weak *weak, const struct ts_guess *guess) {
  for (const struct ts_guess *g = weak->guesses.at; g < guess; g++)
    if (is_stated_with(g, guess))
      return true;
  return false;
}

/* The option for a guess that is wrong. No reading is checked after one that the user gives. So
 * that must be the last which differs, unless the report shows that the plain one has no proof.
 */
static const char *denying_option(const struct ts_weak *weak, const struct ts_guess *guess) {
  if (guess->reading == TS_READ_WEAK)
    return "--delayed";
  return weak->reading == TS_READ_PLAIN || ts_next_reading(weak, TS_READ_PLAIN) == TS_READINGS
             ? "--reading plain"
             : "--reading weak";
}

/* A line may have several steps, and --locked states them all. */
static bool is_asked_with(const struct ts_weak *weak, const struct ts_guess *first,
                          const struct ts_guess *guess) {
  if (!is_stated_with(guess, first) || guess->position.line != first->position.line)
    return false;
  for (const struct ts_guess *g = weak->guesses.at; g < guess; g++)
    if (is_stated_with(g, guess) && g->position.line == guess->position.line &&
        strcmp(g->text, guess->text) == 0)
      return false;
  return true;
}

/* The question about the real program that decides a guess, and the option for each answer. */
struct question {
  char text[1000], yes[300], no[300];
  const char *stating; /* one of these two */
};

static void ask(const struct ts_weak *weak, const struct ts_guess *guess, struct question *q) {
  const bool is_variable = guess->reading == TS_READ_WEAK;
  char *stating = is_variable ? q->no : q->yes, *denying = is_variable ? q->yes : q->no;
  q->stating = stating;
  snprintf(stating, sizeof q->yes, "%s %s", stating_option[guess->reading], guess->name);
  snprintf(denying, sizeof q->no, "%s%s%s", denying_option(weak, guess), is_variable ? " " : "",
           is_variable ? guess->name : "");
  if (is_variable) {
    snprintf(q->text, sizeof q->text, "does the real program have the variable '%s' (%s:%u)?",
             guess->text, guess->position.file, guess->position.line);
  } else if (guess->reason == TS_LOCK_INIT) {
    snprintf(q->text, sizeof q->text,
             "is init only a harness, and no thread of the real program?");
  } else {
    size_t n = 0;
    for (const struct ts_guess *g = weak->guesses.at; g < weak->guesses.at + weak->guesses.n;
         g++)
      if (n < sizeof q->text && is_asked_with(weak, guess, g))
        n += (size_t)snprintf(q->text + n, sizeof q->text - n, "%s that '%.200s' (%s:%u) %s",
                              n == 0 ? "is it true of the real program" : " and", g->text,
                              g->position.file, g->position.line, locks[g->reason].guess);
    if (n < sizeof q->text)
      snprintf(q->text + n, sizeof q->text - n, "?");
  }
}

/* The options that would state all guesses. */
static const char *stating_options(const struct ts_weak *weak, struct arena *arena) {
  const char *text = "";
  for (enum ts_reading reading = TS_READ_PLAIN; reading < TS_READINGS; reading++)
    for (uint32_t i = 0, n = 0; i < weak->guesses.n; i++) {
      const struct ts_guess *g = &weak->guesses.at[i];
      if (g->reading == reading && !is_repeated(weak, g))
        text = n++ > 0 ? arena_printf(arena, "%s,%s", text, g->name)
                       : arena_printf(arena, "%s%s%s %s", text, *text == '\0' ? "" : " ",
                                      stating_option[reading], g->name);
    }
  return text;
}

const char *weak_memory_advice(const struct ts_weak *weak, struct arena *arena) {
  const bool has_steps = ts_next_reading(weak, TS_READ_USUAL) == TS_READ_PLAIN;
  const bool has_variables = ts_next_reading(weak, TS_READ_PLAIN) == TS_READ_WEAK;
  return arena_printf(arena,
                      "%s would state them, but is right only if the real program %s%s%s; "
                      "--reading weak checks without them",
                      stating_options(weak, arena),
                      has_steps ? "has locked instructions or fences there" : "",
                      has_steps && has_variables ? ", and " : "",
                      has_variables ? "has none of these variables" : "");
}

void weak_memory_blame(struct outcome *run, const struct ts_guess *guess, struct arena *arena) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  char error[600] = "the goal is reached";
  struct question q;
  if (!outcome_has_witness(run))
    outcome_error_text(run, error, sizeof error);
  if (guess == NULL) {
    run->guess_option = stating_options(weak, arena);
    run->reason = arena_printf(arena, "%s, unless the guesses are right; %s", error,
                               weak_memory_advice(weak, arena));
    return;
  }
  ask(weak, guess, &q);
  run->guess_option = arena_printf(arena, "%s", q.stating);
  run->reason =
      arena_printf(arena, "%s, unless a guess is right: %s If so, add %s; if not, add %s",
                   error, q.text, q.yes, q.no);
}

/* The option of the first guess on which a result rests, or NULL. */
static const char *guess_option_of(const struct outcome *run) {
  const char *option = run->guess_option;
  for (uint32_t i = 0; i < run->n_claims && option == NULL; i++)
    option = run->claim[i].guess_option;
  return option;
}

/* ---- text ---- */

static bool is_alike(const struct ts_locked_step *a, const struct ts_locked_step *b) {
  return a->reason == b->reason && strcmp(a->text, b->text) == 0;
}

/* Prints step i with the positions of all that are like it, unless an earlier one is. */
static void print_locked(const struct ts_weak *weak, uint32_t i, FILE *out) {
  const struct ts_locked_step *all = weak->locked.at;
  const char *file = NULL;
  for (uint32_t k = 0; k < i; k++)
    if (is_alike(&all[k], &all[i]))
      return;
  fprintf(out, "%-12s%s (", i == 0 ? "locked" : "", all[i].text);
  for (uint32_t k = i; k < weak->locked.n; k++) {
    if (!is_alike(&all[k], &all[i]))
      continue;
    fputs(k > i ? ", " : "", out);
    if (file == NULL || strcmp(file, all[k].position.file) != 0)
      fprintf(out, "%s:", all[k].position.file);
    file = all[k].position.file;
    fprintf(out, "%u", all[k].position.line);
  }
  fprintf(out, "), %s%s\n", all[i].is_guess ? "guessed: " : "", locks[all[i].reason].remark);
}

static void print_fences(const struct ts_weak *weak, FILE *out) {
  uint32_t written = 0, added = 0, ignored = 0;
  for (uint32_t i = 0; i < weak->places.n; i++) {
    const struct ts_fence_place *place = &weak->places.at[i];
    if (place->kind == TS_WRITTEN_FENCE && place->is_fenced)
      written++;
    else if (place->kind == TS_WRITTEN_FENCE)
      ignored++;
    else if (place->is_fenced)
      added++;
  }
  fprintf(out, "fences      %u call%s of the inline fence()", written, number_plural(written));
  if (ignored > 0)
    fprintf(out, ", %u more ignored", ignored);
  if (added > 0)
    fprintf(out, ", %u added", added);
  fputs(weak->has_channel_fences ? "; and every send and receive\n" : "\n", out);
}

void weak_memory_print(const struct ts_weak *weak, FILE *out) {
  if (weak == NULL)
    return;
  fprintf(out, "ordering    %s: %s\n%12s%s\n", ts_memory_model_name(weak->model),
          models[weak->model].allows, "", models[weak->model].omits);
  for (enum ts_weak_role role = 0; role < TS_ROLES; role++) {
    const struct ts_weak_names *members = &weak->role[role];
    if (members->n == 0 && role != TS_DELAYED)
      continue;
    fprintf(out, "%-12s%s", role_name[role], members->n == 0 ? "no variable" : "");
    for (uint32_t i = 0; i < members->n; i++)
      fprintf(out, "%s%s", i > 0 ? ", " : "", members->at[i]);
    fputc('\n', out);
  }
  if (weak->locked.n == 0)
    fputs("locked      no step\n", out);
  for (uint32_t i = 0; i < weak->locked.n; i++)
    print_locked(weak, i, out);
  print_fences(weak, out);
  for (uint32_t i = 0; i < weak->guesses.n; i++) {
    struct question q;
    if (is_repeated(weak, &weak->guesses.at[i]))
      continue;
    ask(weak, &weak->guesses.at[i], &q);
    fprintf(out, "%-12s%s yes: %s; no: %s\n", i == 0 ? "guesses" : "", q.text, q.yes, q.no);
  }
}

bool weak_memory_has_question(const struct outcome *run) {
  return outcome_weak_memory(run) != NULL && guess_option_of(run) != NULL;
}

void weak_memory_print_question(const struct outcome *run, const char *command, FILE *out) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  const char *option = guess_option_of(run);
  for (uint32_t i = 0; weak != NULL && option != NULL && i < weak->guesses.n; i++) {
    struct question q;
    ask(weak, &weak->guesses.at[i], &q);
    if (strcmp(q.stating, option) == 0) {
      fprintf(out, "\n%s\nif so:  %s%s\nif not: %s%s\n", q.text, command, q.yes, command, q.no);
      return;
    }
  }
}

void weak_memory_print_plain(const struct outcome *run, FILE *out) {
  if (run->plain.sentence != NULL)
    fprintf(out, "without it  %s: %s\n", outcome_verdict_name(run->plain.verdict),
            run->plain.sentence);
}

/* ---- JSON ---- */

void weak_memory_write_place(const struct ts_fence_place *place, struct json *json) {
  static const char *const kind[] = {
      [TS_AFTER_STORE] = "store", [TS_AFTER_LOAD] = "load", [TS_WRITTEN_FENCE] = "fence"};
  json_open_object(json, NULL, true);
  json_put_string(json, "place", place->name);
  json_put_string(json, "kind", kind[place->kind]);
  json_put_string(json, "statement", place->text);
  steps_write_position(json, &place->position);
  json_put_bool(json, "fenced", place->is_fenced);
  json_close_object(json);
}

static void write_locked(const struct ts_weak *weak, struct json *json) {
  json_open_array(json, "locked", false);
  for (uint32_t i = 0; i < weak->locked.n; i++) {
    const struct ts_locked_step *step = &weak->locked.at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "statement", step->text);
    steps_write_position(json, &step->position);
    json_put_string(json, "reason", locks[step->reason].name);
    json_put_bool(json, "guessed", step->is_guess);
    json_close_object(json);
  }
  json_close_array(json);
}

static void write_guesses(const struct outcome *run, struct json *json) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  const char *option = guess_option_of(run);
  json_put_bool(json, "rests_on_guess", option != NULL);
  json_put_string(json, "guess_option", option);
  json_open_array(json, "guesses", false);
  for (uint32_t i = 0; i < weak->guesses.n; i++) {
    struct question q;
    if (is_repeated(weak, &weak->guesses.at[i]))
      continue;
    ask(weak, &weak->guesses.at[i], &q);
    json_open_object(json, NULL, true);
    json_put_string(json, "question", q.text);
    json_put_string(json, "yes", q.yes);
    json_put_string(json, "no", q.no);
    json_close_object(json);
  }
  json_close_array(json);
}

void weak_memory_write(const struct outcome *run, struct json *json) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  if (weak == NULL) {
    json_put_null(json, "memory_model");
    return;
  }
  json_open_object(json, "memory_model", false);
  json_put_string(json, "name", models[weak->model].option);
  json_put_unsigned(json, "buffer", weak->bound);
  json_put_bool(json, "bounded", run->is_bounded);
  for (enum ts_weak_role role = 0; role < TS_ROLES; role++) {
    json_open_array(json, role_name[role], true);
    for (uint32_t i = 0; i < weak->role[role].n; i++)
      json_put_string(json, NULL, weak->role[role].at[i]);
    json_close_array(json);
  }
  write_locked(weak, json);
  json_put_string(json, "reading", ts_reading_name(weak->reading));
  write_guesses(run, json);
  json_open_array(json, "places", false);
  for (uint32_t i = 0; i < weak->places.n; i++)
    weak_memory_write_place(&weak->places.at[i], json);
  json_close_array(json);
  json_put_string(json, "reordering", run->why == NULL ? NULL : run->why->reordering.sentence);
  json_put_string(json, "without",
                  run->plain.sentence == NULL ? NULL
                                              : outcome_verdict_name(run->plain.verdict));
  json_close_object(json);
}
