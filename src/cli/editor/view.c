/* view.c - threads, frames and variables at a position of a run. See view.h. */
#include "cli/editor/view.h"

#include "cli/editor/rpc.h"

#include "report/trail/value.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* A reference to variables is SCOPES * frame + scope. */
enum scope {
  SCOPE_CHANGED,
  SCOPE_LOCALS,
  SCOPE_GLOBALS,
  SCOPE_CHANNELS,
  SCOPE_PROPOSITIONS,
  SCOPES
};

/* The one thread of a state without processes. */
static const struct ts_waiter whole_run = {.process = "run"};

void view_move(struct view *v, uint32_t position) {
  const struct recording *r = v->recording;
  if (v->arena != NULL)
    arena_close(v->arena);
  v->arena = arena_open_nested(r->run->loaded->arena);
  v->position = position;
  ts_explain_waiters(r->run->ts, recording_state(r, position), v->arena, &v->processes);
  if (v->processes.n == 0 || *v->processes.at->process == '\0')
    v->processes = (struct ts_waiters){1, &whole_run};
}

void view_close(struct view *v) {
  json_decref(v->names);
}

/* ---- threads ---- */

static json_int_t id_of(struct view *v, const char *name) {
  size_t i = 0;
  v->names = v->names != NULL ? v->names : json_array();
  while (i < json_array_size(v->names) &&
         strcmp(json_string_value(json_array_get(v->names, i)), name) != 0)
    i++;
  if (i == json_array_size(v->names))
    json_array_append_new(v->names, json_string_nocheck(name));
  return (json_int_t)i + 1;
}

static const struct ts_waiter *process_named(const struct view *v, const char *name) {
  for (uint32_t i = 0; name != NULL && i < v->processes.n; i++)
    if (strcmp(v->processes.at[i].process, name) == 0)
      return &v->processes.at[i];
  return NULL;
}

static const char *name_of(const struct view *v, json_int_t thread) {
  return json_string_value(json_array_get(v->names, (size_t)(thread - 1)));
}

/* The first statement of a process in the step to a position, or NULL. */
static const struct ts_mover *part_of(struct recording *r, const char *process,
                                      uint32_t position) {
  uint32_t action[STEPS_INNER];
  const uint32_t n = process == NULL ? 0 : recording_actions(r, position, action);
  for (uint32_t i = 0; i < n && action[i] < r->shape->n_actions; i++)
    for (uint32_t k = 0; k < r->shape->action[action[i]].n_movers; k++)
      if (strcmp(steps_mover(r->shape, &r->shape->action[action[i]].mover[k]), process) == 0)
        return &r->shape->action[action[i]].mover[k];
  return NULL;
}

bool view_moves(const struct view *v, json_int_t thread, uint32_t position) {
  return part_of(v->recording, name_of(v, thread), position) != NULL;
}

/* The mover of the next step, or at the end that of a last step that fails; or NULL. */
static const struct ts_mover *focused_mover(const struct view *v) {
  const struct recording *r = v->recording;
  if (v->position < r->n_steps)
    return recording_mover(r, v->position + 1);
  return r->edge[v->position].kind != TS_FINE ? recording_mover(r, v->position) : NULL;
}

json_int_t view_focus(struct view *v) {
  const struct ts_mover *mover = focused_mover(v);
  const struct ts_waiter *p =
      mover == NULL ? NULL : process_named(v, steps_mover(v->recording->shape, mover));
  for (uint32_t i = 0; p == NULL && i < v->processes.n; i++)
    p = v->processes.at[i].is_at_end ? NULL : &v->processes.at[i];
  json_decref(view_threads(v));
  return id_of(v, (p != NULL ? p : v->processes.at)->process);
}

json_t *view_threads(struct view *v) {
  json_t *threads = json_array();
  for (uint32_t i = 0; i < v->processes.n; i++) {
    const char *name = v->processes.at[i].process;
    json_array_append_new(
        threads, json_pack("{sI so}", "id", id_of(v, name), "name", rpc_text("%s", name)));
  }
  return json_pack("{so}", "threads", threads);
}

static struct ts_position position_of(struct view *v, const struct ts_waiter *p) {
  const struct recording *r = v->recording;
  const struct ts_mover *mover = focused_mover(v);
  const struct ts_edge *last = &r->edge[v->position];
  if (mover != NULL)
    mover = part_of(v->recording, p->process, v->position + (v->position < r->n_steps));
  if (mover == NULL)
    return p->position;
  const bool has_failed = v->position == r->n_steps && last->fault < r->shape->n_faults &&
                          r->shape->fault[last->fault].position.file != NULL;
  return has_failed ? r->shape->fault[last->fault].position : mover->position;
}

static json_t *source_of(const char *file) {
  char *real = file == NULL ? NULL : realpath(file, NULL);
  json_t *source = real == NULL
                       ? NULL
                       : json_pack("{so so}", "name", rpc_text("%s", source_base_name(file)),
                                   "path", rpc_text("%s", *file == '/' ? file : real));
  free(real);
  return source;
}

json_t *view_stack(struct view *v, json_int_t thread) {
  const struct recording *r = v->recording;
  const struct ts_waiter *p = process_named(v, name_of(v, thread));
  if (p == NULL)
    return json_pack("{s[] si}", "stackFrames", "totalFrames", 0);
  const struct ts_position at = position_of(v, p);
  json_t *source = source_of(at.file);
  const char *cycle = v->position == r->cycle_start  ? ", where the cycle begins"
                      : v->position > r->cycle_start ? ", in the cycle"
                                                     : "";
  return json_pack(
      "{s[{sI so so* sI sI}] si}", "stackFrames", "id", thread, "name",
      rpc_text("%s after step %u of %u%s", p->process, v->position, r->n_steps, cycle),
      "source", source, "line", source == NULL ? 0 : at.line - 1 + v->first_line, "column",
      source == NULL ? 0 : v->first_column, "totalFrames", 1);
}

/* ---- variables ---- */

json_t *view_scopes(struct view *v, json_int_t frame) {
  static const char *const name[] = {"Changed by the last step", "Locals", "Globals",
                                     "Channels", "Propositions"};
  const struct recording *r = v->recording;
  json_t *scopes = json_array();
  for (int i = 0; i < SCOPES; i++)
    if ((i != SCOPE_CHANNELS || ts_notes(r->shape)->n_channels > 0) &&
        (i != SCOPE_PROPOSITIONS || propositions_count(r->run->ts) > 0))
      json_array_append_new(scopes,
                            json_pack("{ss sI sb}", "name", name[i], "variablesReference",
                                      SCOPES * (frame & INT32_MAX) + i, "expensive", 0));
  return json_pack("{so}", "scopes", scopes);
}

/* What follows the qualifier of a local of this process, "P[0]:" or "P."; or NULL. */
static const char *local_name(const char *name, const char *process) {
  const size_t n = process == NULL ? 0 : strlen(process);
  return n > 0 && strncmp(name, process, n) == 0 && (name[n] == ':' || name[n] == '.')
             ? name + n + 1
             : NULL;
}

static bool is_local(const struct view *v, const char *name) {
  for (uint32_t i = 0; i < v->processes.n; i++)
    if (local_name(name, v->processes.at[i].process) != NULL)
      return true;
  return false;
}

/* False for the control locations of processes, and for what reports leave out. */
static bool read_value(const struct view *v, uint32_t position, struct value_cursor at,
                       struct value *out) {
  const struct ts_shape *shape = v->recording->shape;
  return value_read_at(shape, at, recording_state(v->recording, position), out) &&
         !out->is_own_channel &&
         !(shape->variable[shape->slot[at.slot].variable].is_location &&
           process_named(v, out->name) != NULL);
}

static void add_variable(json_t *list, const char *name, json_t *value) {
  json_array_append_new(list, json_pack("{so so si}", "name", rpc_text("%s", name), "value",
                                        value, "variablesReference", 0));
}

static void add_change(const struct view *v, struct value_cursor at, const struct value *now,
                       json_t *list) {
  struct value old;
  if (v->position > 0 && read_value(v, v->position - 1, at, &old) &&
      strcmp(old.text, now->text) != 0)
    add_variable(list, now->name, rpc_text("%s -> %s", old.text, now->text));
}

static void add_propositions(const struct view *v, json_t *list) {
  const struct recording *r = v->recording;
  const struct propositions p = propositions_read(r->run->ts, recording_state(r, v->position),
                                                  r->edge[v->position].length);
  for (uint32_t i = 0; i < propositions_count(r->run->ts); i++)
    add_variable(list, propositions_text(r->run->ts, i),
                 json_string(p.undefined >> i & 1 ? "undefined"
                             : p.holds >> i & 1   ? "true"
                                                  : "false"));
}

/* The reasons are only valid in a deadlock. */
static void add_waits(const struct view *v, const struct ts_waiter *p, json_t *list) {
  const enum search_error_kind kind = v->recording->run->error->kind;
  if (v->position < v->recording->n_steps ||
      (kind != SEARCH_DEADLOCK && kind != SEARCH_INVALID_END))
    return;
  for (uint32_t i = 0; i < p->n_blocked; i++)
    if (*p->blocked[i].reason != '\0')
      add_variable(list, "(waits for)", rpc_text("%s", p->blocked[i].reason));
}

json_t *view_variables(struct view *v, json_int_t reference) {
  const enum scope scope = (enum scope)((reference & INT64_MAX) % SCOPES);
  const char *process = name_of(v, reference / SCOPES);
  json_t *list = json_array();
  struct value value;
  for (struct value_cursor i = {0}; i.slot < v->recording->shape->n_slots;
       value_advance(v->recording->shape, &i)) {
    if (!read_value(v, v->position, i, &value))
      continue;
    const char *local = local_name(value.name, process);
    if (scope == SCOPE_CHANGED)
      add_change(v, i, &value, list);
    else if (scope == SCOPE_LOCALS ? local != NULL
             : value.is_channel    ? scope == SCOPE_CHANNELS
                                   : scope == SCOPE_GLOBALS && !is_local(v, value.name))
      add_variable(list, scope == SCOPE_LOCALS ? local : value.name,
                   rpc_text("%s", value.text));
  }
  if (scope == SCOPE_LOCALS && process_named(v, process) != NULL)
    add_waits(v, process_named(v, process), list);
  if (scope == SCOPE_PROPOSITIONS)
    add_propositions(v, list);
  return json_pack("{so}", "variables", list);
}

/* ---- expressions ---- */

static size_t word_length(const char *at) {
  size_t n = 0;
  while (isalnum((unsigned char)at[n]) || at[n] == '_')
    n++;
  return n;
}

/* Finds a local of the process that begins with this word. Returns how many declarations have
 * that name, up to 2: those of inner blocks are listed as NAME:LINE. */
static uint32_t find_local(const struct view *v, const char *process, const char *word,
                           struct value *out) {
  const size_t n = word_length(word);
  uint32_t found = 0;
  struct value value;
  for (struct value_cursor i = {0}; i.slot < v->recording->shape->n_slots && found < 2;
       value_advance(v->recording->shape, &i)) {
    const char *local =
        read_value(v, v->position, i, &value) ? local_name(value.name, process) : NULL;
    if (local == NULL || word_length(local) != n || memcmp(local, word, n) != 0)
      continue;
    found = local[n] == ':' ? 2 : 1;
    *out = value;
  }
  return found;
}

/* True if the word at `at` is a field, or follows the name of a process. */
static bool is_selected(const struct view *v, const char *begin, const char *at) {
  if (at == begin || at[-1] != ':')
    return at > begin && (at[-1] == '.' || at[-1] == '@');
  at--;
  for (uint32_t depth = 0; at > begin && (depth > 0 || at[-1] == ']'); at--)
    depth = depth + (at[-1] == ']') - (at[-1] == '[');
  while (at > begin && word_length(at - 1) > 0)
    at--;
  const size_t n = word_length(at);
  for (uint32_t i = 0; n > 0 && i < v->processes.n; i++)
    if (word_length(v->processes.at[i].process) == n &&
        memcmp(v->processes.at[i].process, at, n) == 0)
      return true;
  return false;
}

/* Writes the expression with its locals qualified, and with the number for `_pid`. No
 * expression can refer to `init`, so in one its scalars are replaced by their values. False if
 * a name is ambiguous. */
static bool qualify(const struct view *v, const char *process, const char *text, FILE *out) {
  const char *pid = process == NULL ? NULL : strrchr(process, '[');
  struct value local;
  for (const char *at = text; *at != '\0';) {
    const size_t n = word_length(at);
    const uint32_t found =
        n > 0 && !is_selected(v, text, at) ? find_local(v, process, at, &local) : 0;
    const char *own = found > 0 ? local_name(local.name, process) : NULL;
    if (found > 1)
      return false;
    if (own != NULL && *process == ':' && own[n] == '\0')
      fprintf(out, text[n] == '\0' ? "%s" : "(%s)", text[n] == '\0' ? local.name : local.text);
    else if (own != NULL)
      fprintf(out, "%.*s", (int)(own + n - local.name), local.name);
    else if (pid != NULL && n == 4 && memcmp(at, "_pid", n) == 0)
      fprintf(out, "%.*s", (int)word_length(pid + 1), pid + 1);
    else
      fwrite(at, 1, n > 0 ? n : 1, out);
    at += n > 0 ? n : 1;
  }
  return true;
}

/* The text of the value with this name, or the list of the elements and fields of a variable;
 * NULL if there is none. */
static json_t *value_named(const struct view *v, const char *name) {
  enum { MAX_PARTS = 64 };
  const size_t n = strlen(name);
  const char *parts = "";
  struct value value;
  uint32_t count = 0;
  for (struct value_cursor i = {0};
       n > 0 && i.slot < v->recording->shape->n_slots && count <= MAX_PARTS;
       value_advance(v->recording->shape, &i)) {
    if (!read_value(v, v->position, i, &value) || strncmp(value.name, name, n) != 0)
      continue;
    if (value.name[n] == '\0')
      return rpc_text("%s", value.text);
    if ((value.name[n] == '[' || value.name[n] == '.') && count++ < MAX_PARTS)
      parts = arena_printf(v->arena, "%s, %s = %s", parts, value.name + n, value.text);
    else if (count > MAX_PARTS)
      parts = arena_printf(v->arena, "%s, …", parts);
  }
  return *parts == '\0' ? NULL : rpc_text("%s", parts + 2);
}

bool view_evaluate(struct view *v, json_int_t frame, const char *expression, json_t **text) {
  char *qualified = NULL;
  size_t size = 0;
  FILE *out = open_memstream(&qualified, &size);
  *text = NULL;
  if (out == NULL)
    return false;
  const bool is_clear = qualify(v, name_of(v, frame), expression, out);
  fclose(out);
  *text = is_clear ? value_named(v, qualified)
                   : json_string("several blocks declare this name; see the locals");
  const bool ok = is_clear && (*text != NULL ||
                               recording_evaluate(v->recording, v->position, qualified, text));
  free(qualified);
  return ok;
}
