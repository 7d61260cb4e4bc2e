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
    [TS_RA] =
        {"ra", "every store is a release, and every load an acquire",
         "relaxed accesses, and stores that overtake others to their variable, are left out"},
};

static const char *const role_name[TS_ROLES] = {[TS_DELAYED] = "delayed",
                                                [TS_GHOST] = "ghost",
                                                [TS_STRONG] = "strong",
                                                [TS_PRIVATE] = "private"};

static const struct {
  const char *name; /* in JSON */
  const char *remark;
  const char *remedy; /* if it is a guess */
} locks[] = {
    [TS_LOCK_EXCHANGE] = {"exchange", "in an atomic sequence that tests it", NULL},
    [TS_LOCK_SEQUENCE] =
        {"sequence", "guessed: in an atomic sequence that reads shared data",
         "name bookkeeping with --ghost, and take plain accesses out of 'atomic'"},
    [TS_LOCK_UPDATE] =
        {"update", "guessed: others store it too",
         "name bookkeeping with --ghost, and split a plain update into a load and a store"},
    [TS_LOCK_FENCE] = {"fence", "guessed: a fence follows it in its atomic sequence",
                       "if it is a plain store, put the fence after the atomic sequence"},
    [TS_LOCK_INIT] = {"init", "guessed: init acts directly on memory",
                      "if init is a thread of the program, make it a proctype"},
};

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
  fprintf(out, "), %s\n", locks[all[i].reason].remark);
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
}

void weak_memory_print_plain(const struct outcome *run, FILE *out) {
  if (run->plain.sentence != NULL)
    fprintf(out, "without it  %s: %s\n", outcome_verdict_name(run->plain.verdict),
            run->plain.sentence);
}

static bool finds_no_error(const struct outcome *run) {
  bool passes = (run->verdict == OUTCOME_VERIFIED && !outcome_has_witness(run)) ||
                run->is_bounded || outcome_is_unreachable(run);
  for (uint32_t i = 0; i < run->n_claims; i++)
    passes |=
        run->claim[i].verdict == OUTCOME_VERIFIED && run->claim[i].witness_command == NULL;
  return passes;
}

/* The number of guessed steps on which a result without an error may rest, and the first of
 * them. */
static uint32_t count_guesses(const struct outcome *run, const struct ts_locked_step **first) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  uint32_t n = 0;
  for (uint32_t i = 0; weak != NULL && finds_no_error(run) && i < weak->locked.n; i++)
    if (ts_lock_is_guess(&weak->locked.at[i])) {
      if (n == 0)
        *first = &weak->locked.at[i];
      n++;
    }
  return n;
}

void weak_memory_warn(const struct outcome *run, const char *prefix, FILE *out) {
  const struct ts_locked_step *first = NULL;
  const uint32_t n = count_guesses(run, &first);
  if (first == NULL)
    return;
  fprintf(out, "%sthe result may rest on '%s' (%s:%u)", prefix, first->text,
          first->position.file, first->position.line);
  if (n > 1)
    fprintf(out, " and %u more step%s", n - 1, number_plural(n - 1));
  fprintf(out, ", only guessed to be locked; %s\n", locks[first->reason].remedy);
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
    json_put_bool(json, "guessed", ts_lock_is_guess(step));
    json_close_object(json);
  }
  json_close_array(json);
}

void weak_memory_write(const struct outcome *run, struct json *json) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  const struct ts_locked_step *guess = NULL;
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
  json_put_bool(json, "rests_on_guess", count_guesses(run, &guess) > 0);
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
