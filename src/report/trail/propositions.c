/* propositions.c - the values of a claim's atomic propositions. See propositions.h. */
#include "report/trail/propositions.h"

#include "ts/product/product.h"

#include <string.h>

/* The atom of a property of steps has no value in a single state. */
uint32_t propositions_count(const struct ts *ts) {
  const struct claim *claim = ts->shape->product_of;
  return claim == NULL || claim->is_of_steps ? 0 : claim->n_atoms - claim->n_added_atoms;
}

/* The model lists the atoms of all its claims together. */
const char *propositions_text(const struct ts *ts, uint32_t i) {
  return ts_product_model(ts)->shape->atom[ts->shape->product_of->first_atom + i].text;
}

const char *propositions_label(const struct ts *ts, uint32_t i) {
  const char *text = propositions_text(ts, i);
  return strcmp(text, "np_") == 0 ? "np_ (no process is at a progress label)" : text;
}

struct propositions propositions_read(const struct ts *ts, const uint8_t *state,
                                      uint32_t length) {
  struct propositions values = {0, 0};
  for (uint32_t i = 0; i < propositions_count(ts); i++) {
    uint32_t fault = TS_NONE;
    values.holds |= (uint64_t)ts_product_atom(ts, state, length, i, &fault) << i;
    values.undefined |= (uint64_t)(fault != TS_NONE) << i;
  }
  return values;
}

void propositions_write(struct json *json, const char *key, const struct ts *ts,
                        struct propositions values) {
  json_open_array(json, key, true);
  for (uint32_t i = 0; i < propositions_count(ts); i++)
    if ((values.undefined >> i & 1) != 0)
      json_put_null(json, NULL);
    else
      json_put_bool(json, NULL, (values.holds >> i & 1) != 0);
  json_close_array(json);
}
