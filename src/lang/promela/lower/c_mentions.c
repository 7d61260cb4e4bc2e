/* c_mentions.c - finds the variables of the model that a text in C mentions.
 *
 * As in Spin, C sees the globals as members of `now`, and the locals as members of *Pname or of
 * *(Pn *)_this (c_frames.c). A hidden global is a variable of C.
 *
 * The text is not parsed; only its identifiers are examined. The result therefore errs on the
 * safe side. Text that uses `now`, Pname or `_this` other than to select a member may access
 * all of their members. Text that includes a user's file, or pastes words with ##, may access
 * all variables.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

#include <string.h>

/* ---- members ---- */

/* Whether a macro may make another member of this one: by replacing it, or by ending before it.
 */
static bool macro_may_change(struct promela_lower *l, const struct embedded_word *base,
                             const struct embedded_word *member) {
  if (!l->has_c_macros)
    return false;
  return embedded_name_of(l, member)->is_replaced ||
         memchr(base->at, '\n', (size_t)(member->at - base->at)) != NULL;
}

/* Visits the member that follows `base` and `link`, or all members if there is none. Since
 * revision 3, it also visits all if a macro may change the member, or if the address of _pid is
 * taken. */
static void visit_member(struct promela_lower *l, const struct embedded_visitor *visitor,
                         const struct embedded_word *base, const char *link,
                         const struct ir_process *owner) {
  struct embedded_word member;
  if (!embedded_member_after(base, link, &member)) {
    visitor->visit(visitor->context, owner, NULL);
    return;
  }
  member.after_ampersand = base->after_ampersand;
  const bool is_address_of_pid = member.after_ampersand && embedded_is_word(&member, "_pid");
  const bool may_reach_others = macro_may_change(l, base, &member) || is_address_of_pid;
  const bool visits_all = promela_record_revision(l->model, IR_REVISION_3, may_reach_others);
  visitor->visit(visitor->context, owner, visits_all ? NULL : &member);
}

/* ---- _this ---- */

/* A word of the text, and the three before it. */
struct window {
  struct embedded_word word;
  struct embedded_word before[3]; /* latest first; empty at the start of the text */
};

/* A use of `_this`. It is *plain* in `((Pn *)_this)`, perhaps with `struct`, if the outer
 * parentheses are not those of a call. Only then is it certain that no more than the member
 * after it is used, and whether a & applies to that. */
struct this_cast {
  const struct lower_frame *frame; /* the frame of the Pn before it, or NULL */
  struct embedded_word whole;      /* `_this`, with `next` and `after_ampersand` of the cast */
  bool is_plain;
};

/* Whether the first of the opening parentheses before `w` may be that of a call. */
static bool may_be_in_call(const struct embedded_word *w,
                           const struct embedded_word *previous) {
  if (w->outer != '\0')
    return w->outer == ')' || w->outer == ']';
  return previous->length > 0 && !embedded_is_among(previous, "return else");
}

/* Whether exactly `*)` stands between the two words. */
static bool is_pointer_cast(const struct embedded_word *type,
                            const struct embedded_word *operand) {
  const char *at = type->next;
  return embedded_skip_signs(&at, "*)") && at == operand->at;
}

/* Moves *at past closing parentheses, and returns their number. */
static uint32_t skip_closing(const char **at) {
  uint32_t n = 0;
  while (embedded_skip_signs(at, ")"))
    n++;
  return n;
}

/* The window's word is `_this`. */
static struct this_cast parse_this_cast(const struct promela_lower *l,
                                        const struct window *window) {
  struct embedded_word w = window->word;
  const struct embedded_word *before = window->before, *type = &before[0];
  const bool has_struct = before[1].next == type->at && embedded_is_word(&before[1], "struct");
  const struct embedded_word *first = has_struct ? &before[1] : type;
  const struct embedded_word *previous = has_struct ? &before[2] : &before[1];
  const uint32_t min_opened = may_be_in_call(first, previous) ? 3 : 2;
  const uint32_t closed = skip_closing(&w.next);
  const bool is_enclosed = first->opened >= min_opened && closed == 1;
  const struct lower_frame *frame = embedded_frame_of_type(l, type);
  w.after_ampersand = first->after_ampersand;
  return (struct this_cast){.frame = frame,
                            .whole = w,
                            .is_plain =
                                frame != NULL && is_enclosed && is_pointer_cast(type, &w)};
}

/* Reports a cast to the type of another process, unless only _pid is used. */
static void check_this_cast(struct promela_lower *l, const struct this_cast *cast,
                            const struct ir_fragment *fragment) {
  if (cast->frame == NULL || cast->frame->process == fragment->process ||
      embedded_selects_pid(&cast->whole))
    return;
  diag_error(l->diag, fragment->span,
             "P%lu is the type of '%s'; in another process it has only _pid",
             (unsigned long)(cast->frame - l->frame), cast->frame->proctype->name);
}

/* `_this` stands for the locals of each proctype that may run the text. */
static void visit_this(struct promela_lower *l, const struct embedded_visitor *visitor,
                       const struct window *window) {
  const struct ir_fragment *fragment = visitor->fragment;
  const struct this_cast cast = parse_this_cast(l, window);
  if (fragment != NULL)
    check_this_cast(l, &cast, fragment);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    const struct ir_process *process = l->frame[i].process;
    if (process == NULL || (fragment != NULL && fragment->process != process))
      continue;
    if (cast.is_plain)
      visit_member(l, visitor, &cast.whole, "->", process);
    else
      visitor->visit(visitor->context, process, NULL);
  }
}

/* ---- words ---- */

/* Whether the word brings in text that cannot be examined: a file of the user or, since
 * revision 3, a pasted word. */
static bool hides_text(struct promela_lower *l, const struct embedded_word *w) {
  if (embedded_includes_own_file(l, w))
    return true;
  return promela_record_revision(l->model, IR_REVISION_3, embedded_is_pasted(w));
}

/* Visits all globals, and all locals of every process. */
static void visit_all(const struct promela_lower *l, const struct embedded_visitor *visitor) {
  visitor->visit(visitor->context, NULL, NULL);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      visitor->visit(visitor->context, l->frame[i].process, NULL);
}

static void visit_word(struct promela_lower *l, const struct embedded_visitor *visitor,
                       const struct window *window) {
  const struct embedded_word *w = &window->word;
  if (embedded_is_word(w, "now"))
    visit_member(l, visitor, w, ".", NULL);
  else if (embedded_is_word(w, "_this"))
    visit_this(l, visitor, window);
  if (hides_text(l, w))
    visit_all(l, visitor);
  const struct promela_variable *global = embedded_name_of(l, w)->global;
  if (global != NULL && l->is_in_c[global->index])
    visitor->visit(visitor->context, NULL, w);
  for (uint32_t i = 0; w->at[0] == 'P' && i < l->model->proctypes.n; i++)
    if (embedded_names_frame(w, &l->frame[i]))
      visit_member(l, visitor, w, "->", l->frame[i].process);
}

void embedded_visit_mentions(struct promela_lower *l, const char *text,
                             const struct embedded_visitor *visitor) {
  const struct embedded_word start = {.at = text, .next = text};
  struct window window = {start, {start, start, start}};
  while (embedded_next_word(&window.word)) {
    const bool is_member = window.word.before == '.';
    if (!is_member)
      visit_word(l, visitor, &window);
    window.before[2] = window.before[1];
    window.before[1] = window.before[0];
    window.before[0] = window.word;
  }
}
