/* value.c - reads, compares and formats the values in a state. See value.h. */
#include "ts/describe/value.h"

#include "ts/describe/wording.h"

#include <stdio.h>
#include <string.h>

bool value_read(const struct ts_shape *shape, uint32_t slot, const uint8_t *state,
                struct value *out) {
  const struct ts_variable *v = &shape->variable[shape->slot[slot].variable];
  const struct ts_channel *all = ts_notes(shape)->channel;
  const struct ts_channel *c = v->channel > 0 ? &all[v->channel - 1] : NULL;
  if (v->is_hidden || !ts_slot_exists(shape, slot, state) || (c != NULL && slot != c->first))
    return false;
  const int64_t number = ts_value(&shape->slot[c != NULL ? c->count : slot], state);
  *out = (struct value){.shape = shape,
                        .state = state,
                        .variable = v,
                        .scope = &v->scope,
                        .channel = c,
                        .number = number,
                        .slot = slot};
  out->has_ended =
      v->is_location && v->scope.owner != NULL && v->scope.owner->kind[number] == TS_ENDED;
  const uint32_t held =
      v->is_channel && v->channel == 0 ? ts_find_channel(shape, number, state) : TS_NONE;
  out->is_own_channel = held != TS_NONE && strcmp(all[held].name, value_name(out).at) == 0;
  return true;
}

void value_advance(const struct ts_shape *shape, struct value_cursor *at) {
  const struct ts_variable *v = &shape->variable[shape->slot[at->slot].variable];
  if (v->is_unit && at->place + 1 != v->n_values)
    at->place++;
  else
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
  if (!value_read(shape, at.slot, state, out))
    return false;
  if (out->variable->is_unit) {
    out->place = at.place + 1;
    out->number = out->number == at.place;
  }
  return true;
}

bool value_differs(const struct value *v, const uint8_t *other) {
  const struct ts_slot *slot = &v->shape->slot[v->slot];
  if (v->place > 0)
    return (ts_value(slot, other) == v->place - 1) != v->number;
  for (uint32_t i = 0; i < (v->channel != NULL ? v->channel->n_slots : 1); i++)
    if (ts_value(&slot[i], other) != ts_value(&slot[i], v->state))
      return true;
  return false;
}

/* ---- texts ---- */

struct value_text value_number(const struct ts_shape *shape, const struct ts_field *field,
                               int64_t number, const uint8_t *state) {
  const uint32_t channel = field->is_channel ? ts_find_channel(shape, number, state) : TS_NONE;
  struct value_text text;
  if (channel != TS_NONE)
    snprintf(text.at, sizeof text.at, "%s", ts_notes(shape)->channel[channel].name);
  else if (field->values != NULL && number >= 0 && number < (int64_t)field->n_values &&
           field->values[number] != NULL)
    snprintf(text.at, sizeof text.at, "%s", field->values[number]);
  else
    snprintf(text.at, sizeof text.at, "%lld", (long long)number);
  return text;
}

static void append(struct value_text *text, const char *more) {
  size_t used = strlen(text->at);
  while (*more != '\0' && used + 1 < VALUE_TEXT)
    text->at[used++] = *more++;
  text->at[used] = '\0';
}

/* Formats message i as "<1, red>", or as "1" if it has one field. */
static struct value_text message_text(const struct value *v, uint32_t i) {
  const struct ts_channel *c = v->channel;
  struct value_text text = {""};
  append(&text, c->n_fields == 1 ? "" : "<");
  for (uint32_t f = 0; f < c->n_fields; f++) {
    const int64_t number = value_field(v->shape, c, i, f, v->state);
    append(&text, f > 0 ? ", " : "");
    append(&text, value_number(v->shape, &c->field[f], number, v->state).at);
  }
  append(&text, c->n_fields == 1 ? "" : ">");
  return text;
}

/* Formats all messages or, if they do not fit, the first ones and the total. */
static struct value_text channel_text(const struct value *v) {
  char end[sizeof ", … (4294967295 in all)]"] = "]";
  struct value_text text = {"["};
  for (uint32_t i = 0; i < v->number && i < v->channel->capacity; i++) {
    const struct value_text one = message_text(v, i);
    if (strlen(text.at) + strlen(one.at) + sizeof end > VALUE_TEXT) {
      snprintf(end, sizeof end, "%s… (%u in all)]", i > 0 ? ", " : "", (uint32_t)v->number);
      break;
    }
    append(&text, i > 0 ? ", " : "");
    append(&text, one.at);
  }
  append(&text, end);
  return text;
}

struct value_text value_text(const struct value *v) {
  const struct ts_field field = {.n_values = v->place > 0 ? 0 : v->variable->n_values,
                                 .values = v->variable->values,
                                 .is_channel = v->variable->is_channel};
  struct value_text text;
  if (v->channel != NULL)
    return channel_text(v);
  if (v->place == 0 && wording_value(v->shape, v->slot, v->state, text.at, sizeof text.at))
    return text;
  return value_number(v->shape, &field, v->number, v->state);
}

/* ---- names ---- */

struct value_name value_name(const struct value *v) {
  struct value_name name;
  if (v->channel == NULL && v->place == 0)
    ts_slot_name(v->shape, v->slot, name.at, sizeof name.at);
  else
    snprintf(name.at, sizeof name.at, "%s",
             v->channel != NULL ? v->channel->name : v->variable->values[v->place - 1]);
  return name;
}

/* A long name may have been cut anywhere. */
static const char *skip(const char *name, size_t n) {
  return name + strnlen(name, n);
}

const char *value_local_name(const struct ts_scope *scope, const char *name) {
  return scope->owner == NULL ? name : skip(name, strlen(scope->owner->name) + 1);
}

struct value_name value_plain_name(const struct ts_scope *scope, const char *name) {
  const char *end = skip(value_local_name(scope, name), scope->length);
  const size_t n = scope->line == 0 ? 0 : (size_t)snprintf(NULL, 0, ":%u", scope->line);
  struct value_name plain;
  snprintf(plain.at, sizeof plain.at, "%.*s%s", (int)(end - name), name, skip(end, n));
  return plain;
}

struct value_name value_label(const struct ts_scope *scope, const char *name) {
  struct value_name label = value_plain_name(scope, name);
  const size_t used = strlen(label.at);
  if (scope->line > 0)
    snprintf(label.at + used, sizeof label.at - used, " (line %u)", scope->line);
  return label;
}
