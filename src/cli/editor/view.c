/* view.c - threads, frames and variables at a position of a run. See view.h. */
#include "cli/editor/view.h"

#include "cli/editor/places.h"
#include "cli/editor/rpc.h"

#include "base/ascii.h"
#include "base/capture.h"
#include "report/trail/waiters.h"
#include "ts/describe/value.h"

#include <stdlib.h>
#include <string.h>

/* The id of a frame is its thread's, plus THREADS for each frame above it. */
enum { THREADS = 1 << 17 };

enum scope {
  SCOPE_CHANGED,
  SCOPE_PARAMETERS,
  SCOPE_LOCALS,
  SCOPE_GLOBALS,
  SCOPE_CHANNELS,
  SCOPE_PROPOSITIONS,
  SCOPES
};

/* A reference to variables is SCOPES * frame + scope. The client may send any number for either
 * a frame or a reference, so the masks keep the product from overflowing, and the remainder
 * from being negative. */
static json_int_t reference_of(json_int_t frame, enum scope scope) {
  return SCOPES * (frame & INT32_MAX) + scope;
}

static enum scope referenced_scope(json_int_t reference) {
  return (enum scope)((reference & INT64_MAX) % SCOPES);
}

static json_int_t referenced_frame(json_int_t reference) {
  return reference / SCOPES;
}

/* The one thread of a state without processes. */
static const struct ts_waiter whole_run = {.process = "run"};

void view_move(struct debug_view *v, uint32_t position) {
  struct recording *r = v->recording;
  if (v->arena != NULL)
    arena_close(v->arena);
  v->arena = arena_open_nested(r->run->loaded->arena);
  v->position = position;
  v->previous = recording_neighbour(r, position, -1);
  ts_explain_waiters(r->run->ts, recording_state(r, position), v->arena, &v->processes);
  if (v->processes.n == 0 || *v->processes.at->process == '\0')
    v->processes = (struct ts_waiters){.n = 1, .at = &whole_run};
}

void view_close(struct debug_view *v) {
  json_decref(v->names);
}

/* ---- threads ---- */

static json_int_t id_of(struct debug_view *v, const char *name) {
  size_t i = 0;
  v->names = v->names != NULL ? v->names : json_array();
  while (i < json_array_size(v->names) &&
         strcmp(json_string_value(json_array_get(v->names, i)), name) != 0)
    i++;
  if (i == json_array_size(v->names))
    json_array_append_new(v->names, json_string_nocheck(name));
  return (json_int_t)i + 1;
}

static const struct ts_waiter *process_named(const struct debug_view *v, const char *name) {
  for (uint32_t i = 0; name != NULL && i < v->processes.n; i++)
    if (strcmp(v->processes.at[i].process, name) == 0)
      return &v->processes.at[i];
  return NULL;
}

static const char *name_of(const struct debug_view *v, json_int_t thread) {
  return json_string_value(json_array_get(v->names, (size_t)(thread % THREADS - 1)));
}

/* The first statement of a process in the step to a position, or NULL. */
static const struct ts_mover *part_of(struct recording *r, const char *process,
                                      uint32_t position) {
  const struct details *d = recording_details(r, position);
  const uint32_t *action = d->action, n = process == NULL ? 0 : d->n_steps;
  for (uint32_t i = 0; i < n && action[i] < r->shape->n_actions; i++)
    for (uint32_t k = 0; k < r->shape->action[action[i]].n_movers; k++)
      if (strcmp(steps_mover(r->shape, &r->shape->action[action[i]].mover[k]), process) == 0)
        return &r->shape->action[action[i]].mover[k];
  return NULL;
}

static bool is_within(const struct ts_call *call, const struct ts_call *outer) {
  while (call != NULL && call != outer)
    call = call->outer;
  return call == outer;
}

bool view_moves(const struct debug_view *v, json_int_t thread, uint32_t position,
                const struct ts_call *outside) {
  const struct ts_mover *m = part_of(v->recording, name_of(v, thread), position);
  return m != NULL && (outside == NULL || !is_within(m->call, outside));
}

/* The mover of the next step, or at the end that of a last step that fails; or NULL. */
static const struct ts_mover *focused_mover(const struct debug_view *v) {
  const struct recording *r = v->recording;
  if (v->position < r->n_steps)
    return recording_mover(r, v->position + 1);
  if (r->edge[v->position].kind == TS_FINE)
    return NULL;
  const struct ts_mover *culprit =
      details_culprit(recording_details(v->recording, v->position), &r->edge[v->position]);
  return culprit != NULL ? culprit : recording_mover(r, v->position);
}

/* The reasons of the waiters are only valid there. */
static bool is_at_deadlock(const struct debug_view *v) {
  const enum search_error_kind kind = v->recording->run->error->kind;
  return v->position == v->recording->n_steps &&
         (kind == SEARCH_DEADLOCK || kind == SEARCH_INVALID_END);
}

/* Ids follow the order of the processes, whichever is asked for first. */
static void assign_ids(struct debug_view *v) {
  for (uint32_t i = 0; i < v->processes.n; i++)
    id_of(v, v->processes.at[i].process);
}

json_int_t view_focus(struct debug_view *v) {
  const struct ts_mover *mover = focused_mover(v);
  const struct ts_waiter *p =
      mover == NULL ? NULL : process_named(v, steps_mover(v->recording->shape, mover));
  const struct ts_waiter *first = v->processes.at;
  for (uint32_t i = 1; i < v->processes.n; i++)
    if (waiters_rank(&v->processes.at[i]) < waiters_rank(first))
      first = &v->processes.at[i];
  assign_ids(v);
  return id_of(v, (p != NULL ? p : first)->process);
}

json_t *view_threads(struct debug_view *v) {
  json_t *threads = json_array();
  assign_ids(v);
  for (enum waiters_rank rank = 0; rank < WAITERS_RANKS; rank++)
    for (uint32_t i = 0; i < v->processes.n; i++) {
      const struct ts_waiter *p = &v->processes.at[i];
      if (rank == (is_at_deadlock(v) ? waiters_rank(p) : 0))
        json_array_append_new(threads, json_pack("{sI so}", "id", id_of(v, p->process), "name",
                                                 rpc_text("%s", p->process)));
    }
  return json_pack("{so}", "threads", threads);
}

struct frame {
  const char *process; /* NULL if there is no such frame */
  struct ts_position at;
  const struct ts_call *call; /* NULL in the body of the process */
};

/* The frame at the mover's statement, or if it is NULL, where the process waits. */
static struct frame frame_at(const struct ts_waiter *p, const struct ts_mover *mover) {
  if (mover == NULL)
    return (struct frame){p->process, p->position, p->n_blocked > 0 ? p->blocked->call : NULL};
  return (struct frame){p->process, mover->position, mover->call};
}

/* A process is shown at its statement in the step of focused_mover(), if it has one. At the end
 * of the run, the focused process is shown at its fault, unless it is within a call. */
static struct frame top_frame(struct debug_view *v, const struct ts_waiter *p) {
  const struct recording *r = v->recording;
  const struct ts_mover *focused = focused_mover(v);
  if (focused == NULL)
    return frame_at(p, NULL);
  if (strcmp(steps_mover(r->shape, focused), p->process) != 0) {
    const uint32_t step = v->position < r->n_steps ? v->position + 1 : v->position;
    return frame_at(p, part_of(v->recording, p->process, step));
  }
  const uint32_t fault = v->position == r->n_steps ? r->edge[v->position].fault : TS_NONE;
  if (focused->call == NULL && fault < r->shape->n_faults &&
      r->shape->fault[fault].position.file != NULL)
    return (struct frame){p->process, r->shape->fault[fault].position, NULL};
  return frame_at(p, focused);
}

static struct frame caller_of(struct frame f) {
  if (f.call == NULL)
    return (struct frame){0};
  return (struct frame){f.process, f.call->position, f.call->outer};
}

static struct frame frame_of(struct debug_view *v, json_int_t id) {
  const struct ts_waiter *p = process_named(v, name_of(v, id));
  if (p == NULL)
    return (struct frame){0};
  struct frame f = top_frame(v, p);
  for (; id >= THREADS && f.process != NULL; id -= THREADS)
    f = caller_of(f);
  return f;
}

const struct ts_call *view_call(struct debug_view *v, json_int_t thread) {
  return frame_of(v, thread).call;
}

static json_t *source_of(const struct debug_view *v, const char *file) {
  char *real = file == NULL ? NULL : realpath(file, NULL);
  json_t *source =
      real == NULL
          ? NULL
          : json_pack("{so so}", "name", rpc_text("%s", source_base_name(file)), "path",
                      v->has_uris ? places_uri(*file == '/' ? file : real)
                                  : rpc_text("%s", *file == '/' ? file : real));
  free(real);
  return source;
}

json_t *view_stack(struct debug_view *v, json_int_t thread, json_int_t first,
                   json_int_t levels) {
  const struct recording *r = v->recording;
  const char *cycle = v->position == r->cycle_start  ? ", where the cycle begins"
                      : v->position > r->cycle_start ? ", in the cycle"
                                                     : "";
  json_t *frames = json_array();
  json_int_t n = 0;
  for (struct frame f = frame_of(v, thread); f.process != NULL; f = caller_of(f), n++) {
    if (n < first || (levels > 0 && json_array_size(frames) == (size_t)levels))
      continue;
    json_t *source = source_of(v, f.at.file);
    json_t *name = f.call != NULL ? rpc_text("%s", f.call->text)
                                  : rpc_text("%s after step %u of %u%s", f.process, v->position,
                                             r->n_steps, cycle);
    json_array_append_new(frames, json_pack("{sI so so* sI sI}", "id", thread + n * THREADS,
                                            "name", name, "source", source, "line",
                                            source == NULL ? 0 : f.at.line - 1 + v->first_line,
                                            "column", source == NULL ? 0 : v->first_column));
  }
  return json_pack("{so sI}", "stackFrames", frames, "totalFrames", n);
}

/* ---- variables ---- */

json_t *view_scopes(struct debug_view *v, json_int_t frame) {
  static const char *const name[SCOPES] = {[SCOPE_CHANGED] = "Changed by the last step",
                                           [SCOPE_PARAMETERS] = "Parameters",
                                           [SCOPE_LOCALS] = "Locals",
                                           [SCOPE_GLOBALS] = "Globals",
                                           [SCOPE_CHANNELS] = "Channels",
                                           [SCOPE_PROPOSITIONS] = "Propositions"};
  const struct recording *r = v->recording;
  const char *caveat = v->position == r->n_steps && r->caveat != NULL ? r->caveat : "";
  json_t *scopes = json_array();
  const struct ts_call *call = frame_of(v, frame).call;
  for (int i = 0; i < SCOPES; i++)
    if ((i != SCOPE_PARAMETERS || (call != NULL && call->n_parameters > 0)) &&
        (i != SCOPE_CHANNELS || ts_notes(r->shape)->n_channels > 0) &&
        (i != SCOPE_PROPOSITIONS || propositions_count(r->run->ts) > 0))
      json_array_append_new(scopes,
                            json_pack("{ss+ sI sb}", "name", name[i],
                                      i == SCOPE_CHANGED ? "" : caveat, "variablesReference",
                                      reference_of(frame, (enum scope)i), "expensive", 0));
  return json_pack("{so}", "scopes", scopes);
}

/* What follows the qualifier of a local of this process, "P[0]:" or "P."; or NULL. Only the
 * name ties a variable to a process in a model in C. */
static const char *local_name(const char *name, const char *process) {
  const size_t n = process == NULL ? 0 : strlen(process);
  return n > 0 && strncmp(name, process, n) == 0 && (name[n] == ':' || name[n] == '.')
             ? name + n + 1
             : NULL;
}

static bool is_local(const struct debug_view *v, const char *name) {
  for (uint32_t i = 0; i < v->processes.n; i++)
    if (local_name(name, v->processes.at[i].process) != NULL)
      return true;
  return false;
}

/* False for the control locations of processes, and for what reports leave out. */
static bool read_value(const struct debug_view *v, uint32_t position, struct value_cursor at,
                       struct value *out) {
  return value_read_at(v->recording->shape, at, recording_values(v->recording, position),
                       out) &&
         !out->is_own_channel && !out->variable->is_internal &&
         !(out->variable->is_location && process_named(v, value_name(out).at) != NULL);
}

static void add_variable(json_t *list, const char *name, json_t *value) {
  json_array_append_new(list, json_pack("{so so si}", "name", rpc_text("%s", name), "value",
                                        value, "variablesReference", 0));
}

static void add_change(const struct debug_view *v, struct value_cursor at,
                       const struct value *now, json_t *list) {
  struct value old;
  if (v->position > 0 && read_value(v, v->previous, at, &old) && value_differs(now, old.state))
    add_variable(list, value_label(now->scope, value_name(now).at).at,
                 rpc_text("%s -> %s", value_text(&old).at, value_text(now).at));
}

static void add_propositions(const struct debug_view *v, json_t *list) {
  const struct recording *r = v->recording;
  const struct propositions p = propositions_read(r->run->ts, recording_values(r, v->position),
                                                  r->edge[v->position].length);
  for (uint32_t i = 0; i < propositions_count(r->run->ts); i++)
    add_variable(list, propositions_label(r->run->ts, i),
                 json_string(p.undefined >> i & 1 ? "undefined"
                             : p.holds >> i & 1   ? "true"
                                                  : "false"));
}

static void add_waits(const struct debug_view *v, const struct ts_waiter *p, json_t *list) {
  if (!is_at_deadlock(v) || p->has_ended)
    return;
  for (uint32_t i = 0; i < p->n_blocked; i++)
    if (*p->blocked[i].sentence != '\0')
      add_variable(list, "(waits because)", rpc_text("%s", p->blocked[i].sentence));
}

static void add_parameters(struct debug_view *v, json_int_t frame, json_t *list) {
  const struct ts_call *call = frame_of(v, frame).call;
  for (uint32_t i = 0; call != NULL && i < call->n_parameters; i++) {
    json_t *text;
    view_evaluate(v, frame, call->parameter[i], &text);
    add_variable(list, call->parameter[i], text);
  }
}

/* True if the scope lists this value of the state as it is. */
static bool belongs_to(const struct debug_view *v, enum scope scope, const struct frame *f,
                       const struct value *value, const char *label) {
  switch (scope) {
  case SCOPE_LOCALS:
    return local_name(label, f->process) != NULL && is_within(f->call, value->variable->call);
  case SCOPE_GLOBALS:
    return value->channel == NULL && !is_local(v, label);
  case SCOPE_CHANNELS:
    return value->channel != NULL;
  case SCOPE_CHANGED:
  case SCOPE_PARAMETERS:
  case SCOPE_PROPOSITIONS:
  case SCOPES:
    break;
  }
  return false;
}

json_t *view_variables(struct debug_view *v, json_int_t reference) {
  const enum scope scope = referenced_scope(reference);
  const struct frame frame = frame_of(v, referenced_frame(reference));
  const char *process = frame.process;
  json_t *list = json_array();
  struct value value;
  for (struct value_cursor i = {0}; i.slot < v->recording->shape->n_slots;
       value_advance(v->recording->shape, &i)) {
    if (!read_value(v, v->position, i, &value))
      continue;
    const struct value_name label = value_label(value.scope, value_name(&value).at);
    if (scope == SCOPE_CHANGED)
      add_change(v, i, &value, list);
    else if (belongs_to(v, scope, &frame, &value, label.at))
      add_variable(list, scope == SCOPE_LOCALS ? local_name(label.at, process) : label.at,
                   rpc_text("%s", value_text(&value).at));
  }
  if (scope == SCOPE_LOCALS && process_named(v, process) != NULL)
    add_waits(v, process_named(v, process), list);
  if (scope == SCOPE_PARAMETERS)
    add_parameters(v, referenced_frame(reference), list);
  if (scope == SCOPE_PROPOSITIONS)
    add_propositions(v, list);
  return json_pack("{so}", "variables", list);
}

/* ---- expressions ---- */

enum match { MATCH_NONE, MATCH_UNIQUE, MATCH_AMBIGUOUS };

/* Finds the local of this name that the frame sees, preferring that of the innermost call.
 * Declarations that repeat a name are listed as NAME:LINE. Such a name is ambiguous if another
 * declaration is equally near, or if it is an array or a structure, which print_local() cannot
 * replace by one value. */
static enum match find_local(const struct debug_view *v, const struct frame *f,
                             const char *word, struct value *out) {
  const struct ts_shape *shape = v->recording->shape;
  const struct ts_call *nearest = NULL;
  const size_t n = ascii_word_length(word);
  enum match found = MATCH_NONE;
  struct value value;
  for (struct value_cursor i = {0}; i.slot < shape->n_slots; value_advance(shape, &i)) {
    if (!read_value(v, v->position, i, &value))
      continue;
    const struct ts_call *call = value.variable->call;
    const struct value_name name = value_name(&value);
    const char *local = local_name(name.at, f->process);
    if (local == NULL || ascii_word_length(local) != n || memcmp(local, word, n) != 0 ||
        !is_within(f->call, call) || !is_within(call, nearest))
      continue;
    const bool is_repeated = value.scope->line > 0;
    const bool has_rival = found != MATCH_NONE && call == nearest;
    const bool has_parts = strpbrk(local, "[.") != NULL;
    found = is_repeated && (has_rival || has_parts) ? MATCH_AMBIGUOUS : MATCH_UNIQUE;
    nearest = call;
    *out = value;
  }
  return found;
}

static const char *argument_for(const struct ts_call *call, const char *word, size_t n) {
  for (uint32_t i = 0; call != NULL && i < call->n_parameters; i++)
    if (strlen(call->parameter[i]) == n && memcmp(call->parameter[i], word, n) == 0)
      return call->argument[i];
  return NULL;
}

/* True if the word at `at` is a field, or follows the name of a process. */
static bool is_selected(const struct debug_view *v, const char *begin, const char *at) {
  if (at == begin || at[-1] != ':')
    return at > begin && (at[-1] == '.' || at[-1] == '@');
  at--;
  for (uint32_t depth = 0; at > begin && (depth > 0 || at[-1] == ']'); at--) {
    if (at[-1] == ']')
      depth++;
    else if (at[-1] == '[')
      depth--;
  }
  while (at > begin && ascii_word_length(at - 1) > 0)
    at--;
  const size_t n = ascii_word_length(at);
  for (uint32_t i = 0; n > 0 && i < v->processes.n; i++)
    if (ascii_word_length(v->processes.at[i].process) == n &&
        memcmp(v->processes.at[i].process, at, n) == 0)
      return true;
  return false;
}

/* The expression with the arguments of the call, which replace its parameters as text. */
static const char *with_arguments(const struct debug_view *v, const struct ts_call *call,
                                  const char *text, struct capture *buffer) {
  FILE *out = capture_open(buffer) ? buffer->out : NULL;
  for (const char *at = text; out != NULL && *at != '\0';) {
    const size_t n = ascii_word_length(at) > 0 ? ascii_word_length(at) : 1;
    const char *argument = is_selected(v, text, at) ? NULL : argument_for(call, at, n);
    fwrite(argument != NULL ? argument : at, 1, argument != NULL ? strlen(argument) : n, out);
    at += n;
  }
  return capture_close(buffer) != NULL ? buffer->text : text;
}

/* Writes the qualified form of a local whose declared name has n bytes. No expression can refer
 * to `init` or to a repeated name, so these scalars are replaced by their values. */
static void print_local(const struct value *local, const char *process, size_t n,
                        bool is_whole_expression, FILE *out) {
  const struct value_name name = value_name(local);
  const char *end = name.at + strlen(process) + 1 + n;
  const bool is_repeated = local->scope->line > 0;
  const bool is_scalar_of_init = *process == ':' && *end == '\0'; /* its name is :init: */
  if (is_repeated || (is_scalar_of_init && !is_whole_expression))
    fprintf(out, "(%s)", value_text(local).at);
  else
    fprintf(out, "%.*s", (int)(end - name.at), name.at);
}

/* Writes the expression with its locals qualified, and with the number for `_pid`. False if a
 * name is ambiguous. */
static bool qualify(const struct debug_view *v, const struct frame *f, const char *text,
                    FILE *out) {
  const struct ts_waiter *p = process_named(v, f->process);
  struct value local;
  for (const char *at = text; *at != '\0';) {
    const size_t n = ascii_word_length(at);
    const bool is_whole_expression = text[n] == '\0'; /* the text is no longer than the word */
    const bool may_be_local = n > 0 && f->process != NULL && !is_selected(v, text, at);
    const enum match found = may_be_local ? find_local(v, f, at, &local) : MATCH_NONE;
    if (found == MATCH_AMBIGUOUS)
      return false;
    if (found == MATCH_UNIQUE)
      print_local(&local, f->process, n, is_whole_expression, out);
    else if (p != NULL && p->owner != NULL && n == 4 && memcmp(at, "_pid", n) == 0)
      fprintf(out, "%u", p->owner->pid);
    else
      fwrite(at, 1, n > 0 ? n : 1, out);
    at += n > 0 ? n : 1;
  }
  return true;
}

/* The text of the value with this name, or the list of the elements and fields of a variable;
 * NULL if there is none. */
static json_t *value_named(const struct debug_view *v, const char *name) {
  enum { MAX_PARTS = 64 };
  const size_t n = strlen(name);
  const char *parts = "";
  struct value value;
  uint32_t count = 0;
  for (struct value_cursor i = {0};
       n > 0 && i.slot < v->recording->shape->n_slots && count <= MAX_PARTS;
       value_advance(v->recording->shape, &i)) {
    if (!read_value(v, v->position, i, &value) || strncmp(value_name(&value).at, name, n) != 0)
      continue;
    const struct value_name own = value_name(&value);
    if (own.at[n] == '\0')
      return rpc_text("%s", value_text(&value).at);
    if (own.at[n] != '[' && own.at[n] != '.')
      continue;
    count++;
    if (count <= MAX_PARTS)
      parts = arena_printf(v->arena, "%s, %s = %s", parts, own.at + n, value_text(&value).at);
    else
      parts = arena_printf(v->arena, "%s, …", parts);
  }
  return *parts == '\0' ? NULL : rpc_text("%s", parts + 2);
}

bool view_evaluate(struct debug_view *v, json_int_t frame, const char *expression,
                   json_t **text) {
  const struct frame f = frame_of(v, frame);
  struct capture name, expanded;
  *text = NULL;
  if (!capture_open(&name))
    return false;
  const bool is_clear =
      qualify(v, &f, with_arguments(v, f.call, expression, &expanded), name.out);
  capture_free(&expanded);
  char *qualified = capture_close(&name);
  if (qualified == NULL)
    return false;
  *text = is_clear ? value_named(v, qualified)
                   : json_string("several blocks declare this name; see the locals");
  const bool ok = is_clear && (*text != NULL ||
                               recording_evaluate(v->recording, v->position, qualified, text));
  free(qualified);
  return ok;
}
