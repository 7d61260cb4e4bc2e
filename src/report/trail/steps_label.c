/* steps_label.c - the processes, positions and statements of an event, as strings. See
 * steps_label.h. */
#include "report/trail/steps_label.h"

#include "ts/describe/value.h"
#include "ts/describe/wording.h"
#include "ts/product/product.h"

#include <string.h>

const char *steps_mover(const struct ts_shape *shape, const struct ts_mover *m) {
  if (m->name != NULL)
    return m->name;
  return m->component == TS_NONE ? "" : shape->component[m->component].name;
}

/* True if control locations are source positions, as in Promela. They then have a name only
 * where the source has a label. */
static bool has_statements(const struct ts_shape *shape) {
  return ts_notes(shape)->n_statements > 0;
}

int steps_position_text(const struct ts_mover *m, char *text, size_t size) {
  if (m->position.file == NULL)
    return snprintf(text, size, "%s", "");
  if (m->owner != NULL && m->owner->kind[m->location] == TS_LABELLED)
    return snprintf(text, size, "%s:%u (%s)", m->position.file, m->position.line, m->from);
  return snprintf(text, size, "%s:%u", m->position.file, m->position.line);
}

struct steps_cycle_text steps_cycle_text(uint32_t n_events, uint32_t n_cycle) {
  struct steps_cycle_text text;
  if (n_cycle == 1)
    snprintf(text.at, sizeof text.at, "step %u repeats forever", n_events);
  else
    snprintf(text.at, sizeof text.at, "steps %u to %u repeat forever", n_events - n_cycle + 1,
             n_events);
  return text;
}

void steps_write_position(struct json *json, const struct ts_position *position) {
  json_put_string(json, "file", position->file);
  if (position->file == NULL)
    json_put_null(json, "line");
  else
    json_put_unsigned(json, "line", position->line);
}

void steps_print_calls(const struct ts_call *call, int indent, FILE *out) {
  for (; call != NULL; call = call->outer)
    fprintf(out, "%*sin %s, called at %s:%u\n", indent, "", call->text, call->position.file,
            call->position.line);
}

void steps_write_calls(struct json *json, const struct ts_call *call) {
  json_open_array(json, "calls", true);
  for (; call != NULL; call = call->outer) {
    json_open_object(json, NULL, true);
    json_put_string(json, "call", call->text);
    steps_write_position(json, &call->position);
    json_close_object(json);
  }
  json_close_array(json);
}

const char *steps_stable_statement(const struct ts_shape *shape, const struct ts_mover *m) {
  const char *text = m->text == NULL ? "" : m->text;
  return *text == '\0' && has_statements(shape) ? "the process ends" : text;
}

/* The last action of a product is the stutter step, or a model error of the claim. That error
 * says nothing about whether processes can move. */
static bool is_of_claim(const struct ts_shape *shape, const struct ts_edge *edge) {
  return shape->product_of != NULL && edge->event.action == shape->n_actions - 1;
}

bool steps_is_deadlocked(const struct ts *ts, const struct ts_edge *edge, const uint8_t *state,
                         uint32_t length) {
  if (!is_of_claim(ts->shape, edge) || edge->kind == TS_MODEL_ERROR ||
      ts_product_has_stopped(state))
    return false;
  const uint8_t *system = ts_product_system(state);
  return !ts_is_valid_end(ts_product_model(ts), system, length - (uint32_t)(system - state));
}

const char *steps_statement(const struct ts_shape *shape, const struct ts_mover *m) {
  if (shape->product_of != NULL && m == shape->action[shape->n_actions - 1].mover)
    return shape->product_of->assumes_fairness ? m->text : "(no process can move)";
  const char *text = m->text == NULL ? "" : m->text;
  return *text == '\0' && has_statements(shape) ? VALUE_ENDED : text;
}

const struct ts_mover *steps_as_written(const struct ts_shape *shape,
                                        const struct ts_mover *m) {
  for (uint32_t a = 0; m->is_select && m->role != TS_STATEMENT && a < shape->n_actions; a++) {
    const struct ts_mover *end = shape->action[a].mover;
    if (shape->action[a].n_movers > 0 && end->is_select && end->role == TS_STATEMENT &&
        end->owner == m->owner && end->call == m->call &&
        end->position.line == m->position.line && end->position.column == m->position.column)
      return end;
  }
  return m;
}

const char *steps_statement_in(const struct ts_shape *shape, const struct ts_edge *edge,
                               const struct ts_mover *m) {
  if (edge != NULL && edge->kind == TS_MODEL_ERROR && is_of_claim(shape, edge))
    return "(cannot be evaluated)";
  return steps_statement(shape, m);
}

const char *steps_fault_kind(const struct ts_fault *fault, const struct ts_edge *edge) {
  if (fault->is_rejection)
    return CLAIM_REFINEMENT_NAME;
  if (fault->is_exclusive)
    return "exclusive use";
  if ((edge->kind != TS_ASSERTION || fault->has_successor) && !fault->is_assertion)
    return "model error";
  return fault->is_trace ? "trace" : "assertion";
}

/* Appends as much as fits. A graph has a label on every edge, and snprintf() is slow. */
static void append(char *text, size_t size, const char *part) {
  const size_t used = strlen(text), n = strnlen(part, size - 1 - used);
  memcpy(text + used, part, n);
  text[used + n] = '\0';
}

void steps_mover_text(const struct ts_shape *shape, const struct ts_mover *m,
                      const char *statement, char *text, size_t size) {
  *text = '\0';
  if (!has_statements(shape) && m->from != NULL && m->to != NULL) {
    append(text, size, m->from);
    append(text, size, " -> ");
    append(text, size, m->to);
    append(text, size, *statement == '\0' ? "" : "  ");
  }
  append(text, size, statement);
}

/* The actions come from a trace of the event (`inside`), else from the model, else the event is
 * a single action. */
uint32_t steps_inner(const struct ts *ts, struct inside *inside, const uint8_t *before,
                     uint32_t length, struct ts_event event, uint32_t *action) {
  const struct ts_code *code = ts_code(ts);
  if (inside != NULL && inside_read(inside, ts, before, length, event)) {
    uint32_t most = MIN_OF(inside->n_steps, STEPS_INNER);
    for (uint32_t i = 0; i < most; i++)
      action[i] = inside_action(inside, i);
    return most;
  }
  if (code->steps == NULL) {
    action[0] = event.action;
    return 1;
  }
  uint32_t n = code->steps(ts, before, length, event, action, STEPS_INNER);
  return MIN_OF(n, STEPS_INNER);
}

bool steps_is_implicit(const struct ts_shape *shape, uint32_t action) {
  return shape->action[action].n_movers > 0 && shape->action[action].mover->role == TS_IMPLICIT;
}

/* Appends the movers of one action, separated by bars. With `statements`, locations appear only
 * for a mover that has no statement. */
static void label_action(const struct ts_shape *shape, const struct ts_action *action,
                         const struct steps_label_options *how, char *text, size_t size) {
  for (uint32_t m = 0; m < action->n_movers; m++) {
    const struct ts_mover *mover = &action->mover[m];
    const char *name = steps_mover(shape, mover);
    const char *statement = steps_statement_in(shape, how->edge, mover);
    char one[600];
    *one = '\0';
    if (how->statements && *statement != '\0')
      append(one, sizeof one, statement);
    else
      steps_mover_text(shape, mover, statement, one, sizeof one);
    append(text, size, *text != '\0' ? " | " : "");
    append(text, size, name);
    append(text, size, *name != '\0' ? ": " : "");
    append(text, size, one);
  }
}

/* The label is the model's own text for the event, or else its actions, without the middle ones
 * of a long sequence. */
void steps_label(const struct ts *ts, const struct steps_label_options *how,
                 const uint8_t *before, struct ts_event event, char *text, size_t size) {
  enum { HEAD = 3, TAIL = 2 };
  const struct ts_shape *shape = ts->shape;
  uint32_t action[STEPS_INNER];
  bool own = wording_event(shape, event, before, text, size);
  uint32_t n = own ? 0 : steps_inner(ts, how->inside, before, how->length, event, action);
  if (!own)
    text[0] = '\0';
  for (uint32_t i = 0; i < n; i++) {
    if (i == HEAD && n > HEAD + TAIL + 1) {
      const size_t used = strlen(text);
      i = n - TAIL;
      snprintf(text + used, size - used, " | ... %u more ...", n - HEAD - TAIL);
    }
    if ((i + 1 == n && *text == '\0') || !steps_is_implicit(shape, action[i]))
      label_action(shape, &shape->action[action[i]], how, text, size);
  }
  for (char *c = text; *c != '\0'; c++)
    if ((unsigned char)*c < 32 || *c == 127)
      *c = '?';
}
