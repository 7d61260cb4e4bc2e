/* value.c - the values in a state, written as in the model's language. See value.h.
 *
 * A buffered channel has a slot `count` for its length, and field f of message i is in slot
 * cells[f] + i.
 */
#include "report/trail/value.h"

#include "ts/describe/wording.h"

#include <stdio.h>
#include <string.h>

void value_number(const struct ts_shape *shape, const struct ts_field *field, int64_t number,
                  const uint8_t *state, char *text, size_t size) {
  uint32_t channel = TS_NONE;
  if (field->is_channel && number > 0)
    channel = ts_find_channel(shape, number, state);
  if (channel != TS_NONE)
    snprintf(text, size, "%s", ts_notes(shape)->channel[channel].name);
  else if (field->values != NULL && number >= 0 && number < (int64_t)field->n_values &&
           field->values[number] != NULL)
    snprintf(text, size, "%s", field->values[number]);
  else
    snprintf(text, size, "%lld", (long long)number);
}

/* ---- channels ---- */

/* Formats message i as "<1, red>", or as "1" if it has one field. */
static void message_text(const struct ts_shape *shape, const struct ts_channel *c, uint32_t i,
                         const uint8_t *state, char *text, size_t size) {
  size_t used = 0;
  bool one = c->n_fields == 1;
  text[0] = '\0';
  for (uint32_t f = 0; f < c->n_fields && used + 1 < size; f++) {
    char number[VALUE_NAME];
    int64_t value = ts_value(&shape->slot[c->cells[f] + i], state);
    value_number(shape, &c->field[f], value, state, number, sizeof number);
    snprintf(text + used, size - used, "%s%s", f > 0 ? ", " : one ? "" : "<", number);
    used += strlen(text + used);
  }
  if (!one && used + 1 < size)
    snprintf(text + used, size - used, c->n_fields == 0 ? "<>" : ">");
}

/* Formats all messages or, if they do not fit, the first ones and the total. */
static void channel_text(const struct ts_shape *shape, const struct ts_channel *c,
                         const uint8_t *state, char *text, size_t size) {
  const size_t rest = sizeof ", … (4294967295 in all)]";
  uint32_t n = (uint32_t)ts_value(&shape->slot[c->count], state);
  size_t used = 1;
  snprintf(text, size, "[");
  for (uint32_t i = 0; i < n && i < c->capacity; i++) {
    char one[VALUE_TEXT];
    message_text(shape, c, i, state, one, sizeof one);
    if (used + strlen(one) + rest > size) {
      snprintf(text + used, size - used, "%s… (%u in all)]", i > 0 ? ", " : "", n);
      return;
    }
    snprintf(text + used, size - used, "%s%s", i > 0 ? ", " : "", one);
    used += strlen(text + used);
  }
  snprintf(text + used, size - used, "]");
}

/* ---- values ---- */

/* `v->channel` is 1 plus the index of the channel whose messages the variable holds, or 0. */
bool value_read(const struct ts_shape *shape, uint32_t slot, const uint8_t *state,
                struct value *out) {
  const struct ts_slot *s = &shape->slot[slot];
  const struct ts_variable *v = &shape->variable[s->variable];
  if (v->is_hidden || !ts_slot_exists(shape, slot, state))
    return false;
  *out = (struct value){.n_slots = 1};
  if (v->channel > 0) {
    const struct ts_channel *c = &ts_notes(shape)->channel[v->channel - 1];
    if (slot != c->first)
      return false;
    out->n_slots = c->n_slots;
    out->is_channel = true;
    out->is_zero = ts_value(&shape->slot[c->count], state) == 0;
    snprintf(out->name, sizeof out->name, "%s", c->name);
    channel_text(shape, c, state, out->text, sizeof out->text);
    return true;
  }
  const struct ts_field field = {
      .n_values = v->n_values, .values = v->values, .is_channel = v->is_channel};
  ts_slot_name(shape, slot, out->name, sizeof out->name);
  if (!wording_value(shape, slot, state, out->text, sizeof out->text))
    value_number(shape, &field, ts_value(s, state), state, out->text, sizeof out->text);
  out->is_zero = ts_value(s, state) == 0;
  out->has_ended = v->is_location && strcmp(out->text, "-end-") == 0;
  const char *counter = strstr(v->name, "]:for");
  out->is_internal =
      ts_notes(shape)->n_statements > 0 && !v->is_location &&
      (v->position.file == NULL ? strncmp(v->name, "process", 7) == 0
                                : counter != NULL && (counter[5] == '\0' || counter[5] == ':'));
  out->is_own_channel = v->is_channel && strcmp(out->name, out->text) == 0;
  return true;
}

const char *value_label(const struct ts_shape *shape, const char *name,
                        char label[VALUE_NAME]) {
  const char *colon = ts_notes(shape)->n_statements > 0 ? strrchr(name, ':') : NULL;
  const int n = colon == NULL ? 0 : (int)strspn(colon + 1, "0123456789");
  if (n == 0)
    return name;
  snprintf(label, VALUE_NAME, "%.*s%s (line %.*s)", (int)(colon - name), name, colon + 1 + n, n,
           colon + 1);
  return label;
}

void value_advance(const struct ts_shape *shape, struct value_cursor *at) {
  const struct ts_variable *v = &shape->variable[shape->slot[at->slot].variable];
  if (!v->is_unit || ++at->place == v->n_values)
    *at = (struct value_cursor){at->slot + 1, 0};
}

/* For slots of one variable or channel, whose offsets ascend. */
static bool are_unchanged(const struct ts_shape *shape, uint32_t first, uint32_t n,
                          const uint8_t *before, const uint8_t *after) {
  const struct ts_slot *last = &shape->slot[first + n - 1];
  const uint32_t from = shape->slot[first].offset;
  const bool exists = ts_slot_exists(shape, first, after);
  return exists == ts_slot_exists(shape, first, before) &&
         (!exists ||
          memcmp(before + from, after + from, last->offset + last->bytes - from) == 0);
}

/* An array is halved until a part is unchanged, or a single element is left. */
bool value_find_change(const struct ts_shape *shape, struct value_cursor *at,
                       const uint8_t *before, const uint8_t *after) {
  while (at->slot < shape->n_slots) {
    const struct ts_slot *s = &shape->slot[at->slot];
    const struct ts_variable *v = &shape->variable[s->variable];
    const struct ts_channel *c =
        v->channel > 0 ? &ts_notes(shape)->channel[v->channel - 1] : NULL;
    uint32_t n =
        c != NULL ? c->first + c->n_slots - at->slot : v->first_slot + v->n_slots - at->slot;
    for (; !are_unchanged(shape, at->slot, n, before, after); n /= 2) {
      if (c != NULL && at->slot != c->first)
        break;
      if (c != NULL || n == 1)
        return true;
    }
    *at = (struct value_cursor){at->slot + n, 0};
  }
  return false;
}

bool value_read_at(const struct ts_shape *shape, struct value_cursor at, const uint8_t *state,
                   struct value *out) {
  const struct ts_variable *v = &shape->variable[shape->slot[at.slot].variable];
  if (!v->is_unit)
    return value_read(shape, at.slot, state, out);
  *out = (struct value){.place = at.place + 1, .n_slots = 1};
  out->is_zero = ts_value(&shape->slot[at.slot], state) != at.place;
  out->text[0] = out->is_zero ? '0' : '1';
  snprintf(out->name, sizeof out->name, "%s", v->values[at.place]);
  return true;
}

bool value_differs(const struct ts_shape *shape, const struct value *value, uint32_t slot,
                   const uint8_t *before, const uint8_t *after) {
  if (value->place > 0)
    return (ts_value(&shape->slot[slot], before) == value->place - 1) !=
           (ts_value(&shape->slot[slot], after) == value->place - 1);
  for (uint32_t i = slot; i < slot + value->n_slots; i++)
    if (ts_value(&shape->slot[i], before) != ts_value(&shape->slot[i], after))
      return true;
  return false;
}
