/* c_numbers.c - see c_numbers.h. Any text that is not understood here counts against it. */
#include "upgrade/c_numbers.h"

#include "base/ascii.h"
#include "lang/promela/lower/embedded.h"

#include <assert.h>
#include <string.h>

/* Whether the text has no other signs than these. */
static bool has_only_signs(const char *at, const char *signs) {
  for (; *(at = embedded_skip(at)) != '\0'; at++)
    if (!ascii_is_name_part(*at) && *at != '\n' && strchr(signs, *at) == NULL)
      return false;
  return true;
}

static bool is_same(const struct embedded_word *a, const struct embedded_word *b) {
  return a->length == b->length && memcmp(a->at, b->at, a->length) == 0;
}

/* Whether it is c_track "&NAME" "sizeof(TYPE)", or the same with the size of NAME. */
static bool tracks(const struct promela_c_global *part, const struct embedded_word *type,
                   const struct embedded_word *name) {
  struct embedded_word address = {.at = part->text[0]}, size = {.at = part->text[1]};
  return part->kind == PROMELA_C_TRACK && has_only_signs(address.at, "&") &&
         has_only_signs(size.at, "()") && embedded_next_word(&address) &&
         address.after_ampersand && is_same(&address, name) && embedded_next_word(&size) &&
         embedded_is_word(&size, "sizeof") && embedded_next_word(&size) &&
         (is_same(&size, type) || is_same(&size, name)) && !embedded_next_word(&size);
}

static bool is_tracked(const struct promela_model *model, const struct embedded_word *type,
                       const struct embedded_word *name) {
  for (uint32_t i = 0; i < model->c_globals.n; i++)
    if (tracks(&model->c_globals.at[i], type, name))
      return true;
  return false;
}

/* Whether the text is a list of `TYPE NAME;`, with types too small for a pointer, and each is a
 * member of the state or tracked. */
static bool are_numbers(const struct promela_model *model, const char *text, bool are_members) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const struct embedded_word type = w;
    if (!embedded_is_among(&type, "char float int short uchar unsigned") ||
        !embedded_next_word(&w) || (*w.next != ';' && *w.next != '\0') ||
        !(are_members || is_tracked(model, &type, &w)))
      return false;
  }
  return has_only_signs(text, ";");
}

/* An initial value or a hidden global rules it out too, since those releases treated them
 * differently (`separates_c` in ir/legacy.h). */
bool c_numbers_suffice(struct ir_model *m) {
  assert(m->embedded != NULL);
  const struct promela_model *model = lower_of(m)->model;
  for (uint32_t i = 0; i < model->c_globals.n; i++) {
    const struct promela_c_global *part = &model->c_globals.at[i];
    const bool is_state = part->kind == PROMELA_C_STATE;
    if (is_state && part->text[2] != NULL)
      return false;
    if (part->kind != PROMELA_C_TRACK &&
        !are_numbers(model, part->text[0], is_state && !embedded_is_hidden_state(part)))
      return false;
  }
  return !m->embedded->has_undeclared && m->embedded->hidden.n == 0;
}
