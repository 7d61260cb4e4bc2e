/* wording.c - translates slots, events and states of a product for the model's print functions.
 *
 * A product runs the model in step with a claim, such as a never claim. It puts the claim's
 * state in front of the model's, which renumbers the slots (the numbers in the state vector),
 * and repeats each event for each edge of the claim. The model knows only its own.
 *
 * Reports call these functions, for models that print themselves. Each returns false if the
 * model prints nothing. The shape is the constant description of the model or product;
 * `product_of` is set in the latter.
 */
#include "ts/describe/wording.h"

#include "ts/product/product.h"
#include "ts/product/shape.h"

/* Prints the value of a slot. Slot 0 of a product is the claim's state. */
bool wording_value(const struct ts_shape *shape, uint32_t slot, const uint8_t *state,
                   char *text, size_t size) {
  const struct ts_printer *printer = ts_notes(shape)->printer;
  const bool in_product = shape->product_of != NULL;
  if (printer == NULL || printer->value == NULL || (in_product && slot == 0))
    return false;
  printer->value(printer->shape, in_product ? slot - 1 : slot,
                 in_product ? ts_product_system(state) : state, text, size);
  return true;
}

/* Prints what an event (a transition) does in a state. In a product, its choice is the model's
 * choice times product_max_edges(), plus the index of the claim's edge. */
bool wording_event(const struct ts_shape *shape, struct ts_event event, const uint8_t *state,
                   char *text, size_t size) {
  const struct ts_printer *printer = ts_notes(shape)->printer;
  if (printer == NULL || printer->event == NULL || event.action >= printer->shape->n_actions)
    return false;
  if (shape->product_of != NULL) {
    event.choice /= product_max_edges(shape->product_of);
    state = ts_product_system(state);
  }
  printer->event(printer->shape, event, state, text, size);
  return true;
}

/* Prints a state as newline-terminated lines, with other control characters replaced by '?'. */
bool wording_state(const struct ts_shape *shape, const uint8_t *state, char *text,
                   size_t size) {
  const struct ts_printer *printer = ts_notes(shape)->printer;
  if (printer == NULL || printer->state == NULL)
    return false;
  printer->state(printer->shape, shape->product_of != NULL ? ts_product_system(state) : state,
                 text, size - 1);
  size_t n = 0;
  for (; text[n] != '\0'; n++)
    if (((unsigned char)text[n] < 32 && text[n] != '\n') || text[n] == 127)
      text[n] = '?';
  if (n > 0 && text[n - 1] != '\n') {
    text[n] = '\n';
    text[n + 1] = '\0';
  }
  return n > 0;
}
