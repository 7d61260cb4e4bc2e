/* json_head.h - the keys with which the JSON output of a command begins. */
#ifndef CAIRN_CLI_COMMON_JSON_HEAD_H
#define CAIRN_CLI_COMMON_JSON_HEAD_H

#include "report/format/json.h"

/* Begins the document, opens its object, and writes "format", "cairn" and "model". */
static inline void json_begin_with_head(struct json *json, FILE *out, const char *model) {
  json_begin(json, out);
  json_open_object(json, NULL, false);
  json_put_unsigned(json, "format", JSON_FORMAT);
  json_put_string(json, "cairn", CAIRN_VERSION);
  json_put_string(json, "model", model);
}

#endif
