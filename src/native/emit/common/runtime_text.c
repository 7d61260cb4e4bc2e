/* runtime_text.c - copies the run-time support into a model's C text.
 *
 * The support code is kept as C in the .inc files. A line with "//@" and some names begins a
 * section that is printed only if the model uses one of those names, and "//@" alone ends it.
 * The text therefore has no unused functions.
 */
#include "native/emit/emit.h"

#include <string.h>

/* The section names, each with the bit that the generator sets when it prints a use of it. */
static const struct {
  const char *name;
  unsigned bit;
} names[] = {
    {"WANTED", EMIT_WANTED},
    {"FAILED", EMIT_FAILED},
    {"CUT", EMIT_CUT},
    {"DIVIDE", EMIT_DIVIDE},
    {"MODULO", EMIT_MODULO},
    {"ADD_ROW", EMIT_ADD_ROW},
    {"BROKE", EMIT_BROKE},
    {"RUNS", EMIT_RUNS},
    {"CYCLES", EMIT_CYCLES},
    {"INNER", EMIT_INNER},
    {"HANDSHAKES", EMIT_HANDSHAKES},
    {"WATCHED", EMIT_WATCHED},
    {"VALUES", EMIT_VALUES},
    {"PROBES", EMIT_PROBES},
    {"PIECES", EMIT_PIECES},
    {"ZEROES", EMIT_ZEROES},
    {"BEFORE", EMIT_BEFORE},
    {"CONDITIONS", EMIT_CONDITIONS},
    {"RECEIVER_FAILED", EMIT_RECEIVER_FAILED},
    {"JOINS", EMIT_JOINS},
    {"MOVERS", EMIT_MOVERS},
    {"RELAYS", EMIT_RELAYS},
    {"LOOPS", EMIT_LOOPS},
};

/* True if one of the names on the line is used, or if the line has no names. */
static bool is_used(const char *line, const char *end, unsigned used) {
  bool any = false;
  for (size_t i = 0; i < COUNT_OF(names); i++) {
    size_t n = strlen(names[i].name);
    for (const char *at = line; at + n <= end; at++) {
      if (memcmp(at, names[i].name, n) != 0 || at[-1] != ' ' || (at + n < end && at[n] != ' '))
        continue;
      any = true;
      if (used & names[i].bit)
        return true;
    }
  }
  return !any;
}

void emit_runtime_text(struct text *out, const char *text, unsigned used) {
  bool prints = true;
  for (const char *end; *text != '\0'; text = end) {
    end = strchr(text, '\n');
    end = end == NULL ? text + strlen(text) : end + 1;
    if (strncmp(text, "//@", 3) == 0)
      prints = is_used(text + 3, end - 1, used);
    else if (prints)
      text_add(out, text, (size_t)(end - text));
  }
}
