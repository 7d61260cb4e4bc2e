/* abstracted.c - see abstracted.h. */
#include "report/result/abstracted.h"

enum { MAX_NAMES = 8 }; /* of each kind, in text */

static void print_names(const char *head, const struct search_name *name, uint32_t n,
                        FILE *out) {
  for (uint32_t i = 0; i < n && i < MAX_NAMES; i++)
    fprintf(out, "%s%s", i == 0 ? head : i + 1 < n ? ", " : " and ", name[i].label);
  if (n > MAX_NAMES)
    fprintf(out, " and %u more", n - MAX_NAMES);
}

static const struct search_name *hidden_of(const struct search_abstracted *a) {
  return a->name + a->n_counters + a->n_buffers;
}

void abstracted_print(const struct search_abstracted *a, FILE *out) {
  if (a == NULL)
    return;
  print_names(" with ranges for ", a->name, a->n_counters, out);
  print_names(a->n_counters > 0 ? ", and sets of messages for " : " with sets of messages for ",
              a->name + a->n_counters, a->n_buffers, out);
  print_names(" whatever the values of ", hidden_of(a), a->n_hidden, out);
}

static void write_names(struct json *json, const char *key, const struct search_name *name,
                        uint32_t n) {
  json_open_array(json, key, true);
  for (uint32_t i = 0; i < n; i++)
    json_put_string(json, NULL, name[i].exact);
  json_close_array(json);
}

void abstracted_write(const struct search_abstracted *abstracted,
                      const struct search_abstracted *faultless, struct json *json) {
  const struct search_abstracted *a = abstracted != NULL ? abstracted : faultless;
  if (a == NULL) {
    json_put_null(json, "abstraction");
    return;
  }
  json_open_object(json, "abstraction", true);
  write_names(json, "counters", a->name, a->n_counters);
  write_names(json, "buffers", a->name + a->n_counters, a->n_buffers);
  write_names(json, "hidden", hidden_of(a), a->n_hidden);
  json_put_bool(json, "deadlocks_undecided", abstracted == NULL);
  json_close_object(json);
}
