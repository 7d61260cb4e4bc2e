/* cause.c - identifies an error by its text. See cause.h.
 *
 * The number of an error is not enough: after an edit, it may be that of another assertion.
 */
#include "report/trail/cause.h"

#include "ts/claim.h"

#include <stdio.h>
#include <string.h>

#define CAUSE_CUT     "…"
/* Front ends cut the messages of faults without a mark, but only after this many bytes. */
#define CAUSE_MESSAGE 150

static void append(char text[CAUSE_TEXT], const char *separator, const char *more) {
  const size_t used = strlen(text);
  if (snprintf(text + used, CAUSE_TEXT - used, "%s%s", separator, more) >=
      (int)(CAUSE_TEXT - used))
    memcpy(text + CAUSE_TEXT - sizeof CAUSE_CUT, CAUSE_CUT, sizeof CAUSE_CUT);
}

static void append_message(char text[CAUSE_TEXT], const struct ts_fault *fault) {
  const char *message = fault->key != NULL ? fault->key : fault->message;
  size_t n = strnlen(message, CAUSE_MESSAGE);
  while (n > 0 && (message[n] & 0xC0) == 0x80)
    n--;
  snprintf(text, CAUSE_TEXT, "%.*s%s", (int)n, message, message[n] == '\0' ? "" : CAUSE_CUT);
}

static void append_claim(char text[CAUSE_TEXT], const struct ts_shape *shape) {
  const struct claim *claim = shape->product_of;
  if (claim == NULL || claim->is_requested ||
      (claim->kind != CLAIM_FORMULA && claim->kind != CLAIM_NEVER))
    return;
  append(text, "", claim->name);
  for (uint32_t i = 0; i < claim->n_atoms; i++)
    append(text, i == 0 ? ": " : "; ", shape->atom[claim->first_atom + i].text);
}

bool cause_text(const struct ts_shape *shape, const struct search_error *error,
                char text[CAUSE_TEXT]) {
  *text = '\0';
  if (error->kind == SEARCH_NO_ERROR || error->kind >= SEARCH_UNBOUNDED)
    return false;
  if (error->in_last_event || error->kind == SEARCH_MODEL_ERROR) {
    if (error->index < shape->n_faults)
      append_message(text, &shape->fault[error->index]);
  } else if (error->kind == SEARCH_ASSERTION) {
    if (error->index < shape->n_properties)
      append(text, "", shape->property[error->index].text);
  } else if (error->kind == SEARCH_CLAIM || error->kind == SEARCH_ACCEPTANCE) {
    append_claim(text, shape);
  }
  return *text != '\0';
}

static bool is_cut(const char *text) {
  return strncmp(text, CAUSE_CUT, strlen(CAUSE_CUT)) == 0;
}

/* Where a long text is cut depends on its layout, so the comparison ends there. */
bool cause_is_same(const char *a, const char *b) {
  for (;; a++, b++) {
    a += strspn(a, " ");
    b += strspn(b, " ");
    if (is_cut(a) || is_cut(b))
      return true;
    if (*a != *b || *a == '\0')
      return *a == *b;
  }
}
