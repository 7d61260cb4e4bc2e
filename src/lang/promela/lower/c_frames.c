/* c_frames.c - the names by which embedded C refers to the locals of a process.
 *
 * As in Spin, the locals of the running process are the members of *Pname, where `name` is its
 * proctype, and of *(Pn *)_this, where n is the number of that proctype.
 */
#include "lang/promela/lower/embedded.h"

#include "base/ascii.h"
#include "base/characters.h"

#include <stdlib.h>
#include <string.h>

const char *embedded_frame_name(const struct lower_frame *f) {
  return f->proctype->kind == PROMELA_INIT ? "init" : f->proctype->name;
}

bool embedded_names_frame(const struct embedded_word *w, const struct lower_frame *f) {
  if (f->process == NULL || w->at[0] != 'P')
    return false;
  const char *name = embedded_frame_name(f);
  return w->length == strlen(name) + 1 && memcmp(w->at + 1, name, w->length - 1) == 0;
}

const struct lower_frame *embedded_frame_of_type(const struct promela_lower *l,
                                                 const struct embedded_word *w) {
  if (w->length < 2 || w->at[0] != 'P')
    return NULL;
  char *end = NULL;
  const unsigned long n = strtoul(w->at + 1, &end, 10);
  return end == w->at + w->length && n < l->model->proctypes.n ? &l->frame[n] : NULL;
}

bool embedded_selects_pid(const struct embedded_word *w) {
  struct embedded_word member;
  return embedded_member_after(w, "->", &member) && embedded_is_word(&member, "_pid");
}

/* ---- text that any process may run ---- */

/* Whether `*)_this)->x` follows the word, where x is not _pid. */
static bool casts_this_for_local(const struct embedded_word *type) {
  struct embedded_word self = {.at = type->next}, member;
  if (!embedded_skip_signs(&self.at, "*)") || !ascii_is_name_part(*self.at))
    return false;
  if (!embedded_next_word(&self) || !embedded_is_word(&self, "_this"))
    return false;
  if (!embedded_skip_signs(&self.next, ")"))
    return false;
  return embedded_member_after(&self, "->", &member) && !embedded_is_word(&member, "_pid");
}

/* Whether the word is Pname in Pname->_pid, and no & precedes it. */
static bool reads_pid(const struct promela_lower *l, const struct embedded_word *w) {
  if (w->after_ampersand)
    return false;
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (embedded_names_frame(w, &l->frame[i]))
      return embedded_selects_pid(w);
  return false;
}

/* Returns the text that replaces *w, or NULL if it stays. At the type in `(Pn *)_this)->x`, it
 * first advances *w to `_this`, which is the word to replace. */
static const char *take_replacement(struct promela_lower *l, struct embedded_word *w) {
  if (reads_pid(l, w))
    return "(&(struct { uchar _pid; }){cairn_pid})";
  const struct lower_frame *frame = embedded_frame_of_type(l, w);
  if (frame == NULL || frame->process == NULL || !casts_this_for_local(w))
    return NULL;
  (void)embedded_next_word(w);
  return arena_printf(l->arena, "P%s", embedded_frame_name(frame));
}

const char *embedded_for_any_process(struct promela_lower *l, const char *text) {
  struct characters out = {0};
  const char *rest = text; /* what has not been copied yet */
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const char *replacement = take_replacement(l, &w);
    if (replacement == NULL)
      continue;
    characters_add(l->arena, &out, rest, (size_t)(w.at - rest));
    characters_add(l->arena, &out, replacement, strlen(replacement));
    rest = w.at + w.length;
  }
  return out.n == 0 ? text : arena_printf(l->arena, "%.*s%s", (int)out.n, out.at, rest);
}
