/* record.c - structs as named fields. See record.h.
 *
 * Sizes are in bytes:
 *
 *   record  count:4 field[count]
 *   field   length:1 name[length] bytes:4 value[bytes]
 */
#include "base/record.h"

#include <stdio.h>
#include <string.h>

struct record_blob record_blob_make(struct budget *budget, uint64_t bytes) {
  void *at =
      bytes == 0 || bytes > UINT32_MAX ? NULL : budget_alloc(budget, BUDGET_STORE, bytes);
  return (struct record_blob){at, at == NULL ? 0 : (uint32_t)bytes, budget};
}

void record_blob_free(struct record_blob *blob) {
  if (blob->at != NULL)
    budget_free(blob->budget, BUDGET_STORE, blob->at, blob->bytes);
  *blob = (struct record_blob){.budget = blob->budget};
}

static void put_value(const void *value, uint32_t bytes, struct sink *sink) {
  sink_put(sink, &bytes, sizeof bytes);
  if (bytes > 0)
    sink_put(sink, value, bytes);
}

static void put_blob(const struct record_blob *blob, struct sink *sink) {
  put_value(blob->at, blob->bytes, sink);
}

static void put_fields(const struct record *record, const uint8_t *object, struct sink *sink) {
  sink_put(sink, &record->n, sizeof record->n);
  for (uint32_t i = 0; i < record->n; i++) {
    const struct record_field *field = &record->field[i];
    const uint8_t length = (uint8_t)strlen(field->name);
    sink_put(sink, &length, sizeof length);
    sink_put(sink, field->name, length);
    if (field->bytes == 0)
      put_blob((const struct record_blob *)(object + field->offset), sink);
    else
      put_value(object + field->offset, field->bytes, sink);
  }
}

static void skip(struct sink *sink, uint32_t bytes) {
  uint8_t ignored[256];
  while (bytes > 0 && sink_is_ok(sink)) {
    const uint32_t some = (uint32_t)MIN_OF(bytes, sizeof ignored);
    sink_take(sink, ignored, some);
    bytes -= some;
  }
}

static void take_blob(struct record_blob *blob, uint32_t bytes, struct sink *sink) {
  record_blob_free(blob);
  *blob = record_blob_make(blob->budget, bytes);
  if (blob->at != NULL)
    sink_take(sink, blob->at, bytes);
  else
    skip(sink, bytes);
}

static void refuse(struct sink *sink, const char *problem, const struct record_field *field) {
  char what[150];
  snprintf(what, sizeof what, "%s '%s': use the version of Cairn that wrote it", problem,
           field->name);
  sink_refuse(sink, what);
}

/* Returns the field's index in the table, or record->n if it was skipped. */
static uint32_t take_field(const struct record *record, uint8_t *object, struct sink *sink) {
  char name[UINT8_MAX + 1] = "";
  uint8_t length;
  uint32_t bytes, i = 0;
  sink_take(sink, &length, sizeof length);
  sink_take(sink, name, length);
  sink_take(sink, &bytes, sizeof bytes);
  while (i < record->n && strcmp(record->field[i].name, name) != 0)
    i++;
  if (i == record->n)
    skip(sink, bytes);
  else if (record->field[i].bytes == 0)
    take_blob((struct record_blob *)(object + record->field[i].offset), bytes, sink);
  else if (bytes == record->field[i].bytes)
    sink_take(sink, object + record->field[i].offset, bytes);
  else
    refuse(sink, "has another size for the field", &record->field[i]);
  return i;
}

/* Fields marked RECORD_ADDED may be missing, since older files predate them. */
static void take_fields(const struct record *record, uint8_t *object, struct sink *sink) {
  bool is_found[RECORD_MOST_FIELDS + 1] = {0};
  uint32_t n;
  sink_take(sink, &n, sizeof n);
  for (uint32_t i = 0; i < n && sink_is_ok(sink); i++)
    is_found[take_field(record, object, sink)] = true;
  for (uint32_t i = 0; i < record->n; i++)
    if (!is_found[i] && record->field[i].old_offset != RECORD_ADDED)
      refuse(sink, "lacks the field", &record->field[i]);
}

/* Reads the older format without names. */
static void take_unnamed(const struct record *record, uint8_t *object, struct sink *sink) {
  uint32_t at = 0;
  for (uint32_t i = 0; i < record->n; i++) {
    const struct record_field *field = &record->field[i];
    if (field->old_offset == RECORD_ADDED)
      continue;
    skip(sink, field->old_offset - at);
    sink_take(sink, object + field->offset, field->bytes);
    at = field->old_offset + field->bytes;
  }
  skip(sink, record->old_bytes - at);
}

void record_serialize(const struct record *record, void *object, struct sink *sink) {
  if (record->n > RECORD_MOST_FIELDS)
    sink_refuse(sink, "needs a larger RECORD_MOST_FIELDS (internal error)");
  else if (!sink_is_reading(sink))
    put_fields(record, object, sink);
  else if (sink_is_unnamed(sink))
    take_unnamed(record, object, sink);
  else
    take_fields(record, object, sink);
}
