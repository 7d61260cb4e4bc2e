/* c_uses.c - finds out which variables the embedded C of a Promela model uses.
 *
 * As in Spin, C text sees the globals as members of `now`, and the locals of the executing
 * process as members of *Pname or of *(Pn *)_this; a hidden global is a variable of C. The text
 * is not parsed; only its identifiers are examined. Text that uses `now` or `Pname` in any
 * other way, or includes a user's file, may access all of their members. Variables mentioned
 * outside processes, where functions are defined, count as used by every fragment (c_code or
 * c_expr). So does each variable whose address some fragment may take, since any other may then
 * reach it through a pointer.
 *
 * C code works on a copy of the variables that it accesses, so each fragment needs a list of
 * their *views* (struct ir_view), which describe them as C sees them. A first scan marks the
 * globals that C may assign, before IR variables are created; a second one makes the lists.
 *
 * promela_revised() and lower_revised() record that a revision affects this model, so they are
 * always the last operand of a condition.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

#include <stdlib.h>
#include <string.h>

/* Finds the member name after `w` and `link` ("." or "->"). Returns false if there is none. */
static bool member_after(const struct embedded_word *w, const char *link,
                         struct embedded_word *member) {
  if (strncmp(w->next, link, strlen(link)) != 0)
    return false;
  *member = (struct embedded_word){.at = w->next + strlen(link)};
  return embedded_next_word(member);
}

/* ---- names ---- */

/* Whether the word is Spin's name for the proctype's locals: Pname, or Pinit. */
static bool is_frame(const struct embedded_word *w, const struct lower_frame *f) {
  const char *name = embedded_frame_name(f);
  return w->length == strlen(name) + 1 && w->at[0] == 'P' &&
         memcmp(w->at + 1, name, w->length - 1) == 0;
}

/* If the word is Pn, Spin's name for the type of the locals of proctype n, that frame; else
 * NULL. */
static const struct lower_frame *frame_of_type(const struct promela_lower *l,
                                               const struct embedded_word *w) {
  if (w->length < 2 || w->at[0] != 'P')
    return NULL;
  char *end = NULL;
  const unsigned long n = strtoul(w->at + 1, &end, 10);
  return end == w->at + w->length && n < l->model->proctypes.n ? &l->frame[n] : NULL;
}

const char *embedded_frame_name(const struct lower_frame *f) {
  return f->proctype->kind == PROMELA_INIT ? "init" : f->proctype->name;
}

/* A callback for each variable that C text mentions: a global (process NULL) or a local of the
 * process. If member is NULL, the text may access all of them. */
struct visitor {
  void (*visit)(void *context, const struct ir_process *, const struct embedded_word *member);
  void *context;
  const struct ir_fragment *fragment; /* whose text it is; NULL: any process may run it */
};

/* Whether a macro may make another member of this one: by replacing it, or by ending before it.
 */
static bool may_be_other(struct promela_lower *l, const struct embedded_word *w,
                         const struct embedded_word *member) {
  return l->has_c_macros && (embedded_name_of(l, member)->is_replaced ||
                             memchr(w->at, '\n', (size_t)(member->at - w->at)) != NULL);
}

/* Visits the member that follows `w` and `link`, or all members if there is none. Since
 * revision 3, it also visits all if a macro may change the member, or if the address of _pid is
 * taken. */
static void visit_member(struct promela_lower *l, const struct visitor *n,
                         const struct embedded_word *w, const char *link,
                         const struct ir_process *process) {
  struct embedded_word member;
  if (!member_after(w, link, &member)) {
    n->visit(n->context, process, NULL);
    return;
  }
  const bool may_reach_others =
      may_be_other(l, w, &member) || (w->after_ampersand && embedded_is_word(&member, "_pid"));
  const bool visits_all = may_reach_others && promela_revised(l->model);
  member.after_ampersand = w->after_ampersand;
  n->visit(n->context, process, visits_all ? NULL : &member);
}

/* Whether the first of the opening parentheses before `w` may be that of a call. */
static bool may_be_in_call(const struct embedded_word *w,
                           const struct embedded_word *previous) {
  if (w->outer != '\0')
    return w->outer == ')' || w->outer == ']';
  return previous->length > 0 && !embedded_is_among(previous, "return else");
}

/* A use of `_this`. It is *plain* in `((Pn *)_this)`, perhaps with `struct`, if the outer
 * parentheses are not those of a call. Only then is it certain that no more than the member
 * after it is used, and whether a & applies to that. */
struct this_cast {
  const struct lower_frame *frame; /* of the Pn before it, or NULL */
  struct embedded_word whole;      /* `_this`, with `next` and `after_ampersand` of the cast */
  bool is_plain;
};

/* `last` are the words before `_this`, latest first. */
static struct this_cast parse_this_cast(const struct promela_lower *l, struct embedded_word w,
                                        const struct embedded_word last[static 3]) {
  const struct embedded_word *type = &last[0];
  const bool has_struct = last[1].next == type->at && embedded_is_word(&last[1], "struct");
  const struct embedded_word *first = has_struct ? &last[1] : type;
  const struct embedded_word *previous = has_struct ? &last[2] : &last[1];
  const uint32_t min_opened = may_be_in_call(first, previous) ? 3 : 2;
  const struct lower_frame *frame = frame_of_type(l, type);
  uint32_t closed = 0;
  while (embedded_skip_signs(&w.next, ")"))
    closed++;
  w.after_ampersand = first->after_ampersand;
  const char *after_type = type->next;
  const bool is_plain = frame != NULL && first->opened >= min_opened && closed == 1 &&
                        embedded_skip_signs(&after_type, "*)") && after_type == w.at;
  return (struct this_cast){.frame = frame, .whole = w, .is_plain = is_plain};
}

/* Reports a cast to the type of another process, unless only _pid is used. */
static void check_this_cast(struct promela_lower *l, const struct this_cast *cast,
                            const struct ir_fragment *fragment) {
  if (fragment == NULL || cast->frame == NULL || cast->frame->process == fragment->process)
    return;
  struct embedded_word member;
  if (member_after(&cast->whole, "->", &member) && embedded_is_word(&member, "_pid"))
    return;
  diag_error(l->diag, fragment->span,
             "P%lu is the type of '%s'; in another process it has only _pid",
             (unsigned long)(cast->frame - l->frame), cast->frame->proctype->name);
}

/* `_this` stands for the locals of each proctype that may run the text. */
static void visit_this(struct promela_lower *l, struct embedded_word w,
                       const struct embedded_word last[static 3], const struct visitor *n) {
  const struct this_cast cast = parse_this_cast(l, w, last);
  check_this_cast(l, &cast, n->fragment);
  for (const struct lower_frame *f = l->frame; f < l->frame + l->model->proctypes.n; f++) {
    if (f->process == NULL || (n->fragment != NULL && n->fragment->process != f->process))
      continue;
    if (cast.is_plain)
      visit_member(l, n, &cast.whole, "->", f->process);
    else
      n->visit(n->context, f->process, NULL);
  }
}

/* Visits all globals, and all locals of every proctype. */
static void visit_all(const struct promela_lower *l, const struct visitor *n) {
  n->visit(n->context, NULL, NULL);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    n->visit(n->context, l->frame[i].process, NULL);
}

/* Calls the visitor for each use of a variable in the text. A file of the user counts as a use
 * of all variables, and since revision 3 so does a pasted word. */
static void scan(struct promela_lower *l, const char *text, const struct visitor *n) {
  struct embedded_word w = {.at = text, .next = text}, last[3] = {w, w, w};
  for (; embedded_next_word(&w); last[2] = last[1], last[1] = last[0], last[0] = w) {
    if (w.before == '.')
      continue;
    if (embedded_is_word(&w, "now"))
      visit_member(l, n, &w, ".", NULL);
    else if (embedded_is_word(&w, "_this"))
      visit_this(l, w, last, n);
    if ((embedded_is_include(&w) && embedded_includes_own_file(l, &w)) ||
        (embedded_is_pasted(&w) && promela_revised(l->model)))
      visit_all(l, n);
    const struct promela_variable *global = embedded_name_of(l, &w)->global;
    if (global != NULL && l->is_in_c[global->index])
      n->visit(n->context, NULL, &w);
    for (uint32_t i = 0; w.at[0] == 'P' && i < l->model->proctypes.n; i++)
      if (l->frame[i].process != NULL && is_frame(&w, &l->frame[i]))
        visit_member(l, n, &w, "->", l->frame[i].process);
  }
}

/* ---- text that any process may run ---- */

/* If the word is Pn in `(Pn *)_this)->x`, where x is not _pid, the frame of that type. */
static const struct lower_frame *cast_frame(const struct promela_lower *l,
                                            const struct embedded_word *w) {
  const struct lower_frame *frame = frame_of_type(l, w);
  struct embedded_word self = {.at = w->next}, member;
  if (frame == NULL || !embedded_skip_signs(&self.at, "*)") || !embedded_is_letter(*self.at) ||
      !embedded_next_word(&self) || !embedded_is_word(&self, "_this"))
    return NULL;
  const bool is_local = embedded_skip_signs(&self.next, ")") &&
                        member_after(&self, "->", &member) &&
                        !embedded_is_word(&member, "_pid");
  return is_local && frame->process != NULL ? frame : NULL;
}

static bool is_frame_of_pid(const struct promela_lower *l, const struct embedded_word *w) {
  struct embedded_word member;
  for (uint32_t i = 0; !w->after_ampersand && i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL && is_frame(w, &l->frame[i]))
      return member_after(w, "->", &member) && embedded_is_word(&member, "_pid");
  return false;
}

const char *embedded_for_any_process(struct promela_lower *l, const char *text) {
  struct {
    char *at;
    uint32_t n, capacity;
  } out = {0};
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const struct lower_frame *f = cast_frame(l, &w);
    const char *replacement = "(&(struct { uchar _pid; }){cairn_pid})";
    if (f != NULL && embedded_next_word(&w))
      replacement = arena_printf(l->arena, "P%s", embedded_frame_name(f));
    else if (!is_frame_of_pid(l, &w))
      continue;
    for (; text < w.at; text++)
      *ARENA_PUSH(l->arena, &out) = *text;
    for (; *replacement != '\0'; replacement++)
      *ARENA_PUSH(l->arena, &out) = *replacement;
    text += w.length;
  }
  return out.n == 0 ? text : arena_printf(l->arena, "%.*s%s", (int)out.n, out.at, text);
}

/* ---- the scan before variables are created ---- */

/* A visitor that marks the mentioned globals as used and assigned. */
static void note_global(void *context, const struct ir_process *process,
                        const struct embedded_word *member) {
  struct promela_lower *l = context;
  const struct promela_variable *v =
      member == NULL ? NULL : embedded_name_of(l, member)->global;
  if (process == NULL && v != NULL)
    l->assigned[v->index] = l->used[v->index] = true;
  for (uint32_t i = 0; process == NULL && member == NULL && i < l->model->globals.n; i++)
    l->assigned[i] = l->used[i] = true;
}

void embedded_note_globals(struct promela_lower *l, const char *text) {
  scan(l, text, &(struct visitor){note_global, l, NULL});
}

/* ---- the lists of the fragments ---- */

struct views {
  struct ir_view **at;
  uint32_t n, capacity;
};

/* The context of mark_views(). A view escapes if C code may hold its address. */
struct view_marker {
  struct promela_lower *l;
  const struct ir_fragment *fragment;  /* NULL: text outside of processes */
  const struct ir_fragment **named_by; /* by view: the last fragment that has listed it */
  struct views named;                  /* by this fragment */
};

/* Whether this mention of a view may yield its address. A c_state member may be or contain one,
 * and a C macro may hide the &. An array on its path decays to a pointer, unless it is the
 * member itself and has an index. */
static bool may_escape(struct promela_lower *l, const struct ir_view *v,
                       const struct embedded_word *member) {
  if (member == NULL || member->after_ampersand || v->is_opaque || l->has_c_macros ||
      (v->is_array && (v->is_field || *member->next != '[')))
    return true;
  const char *array = strchr(v->path, '[');
  if (array != NULL && *member->next == '[')
    array = strchr(array + 1, '[');
  /* Before revision 3, the view did not escape in these two cases. */
  return (array != NULL || l->hides_c_addresses) && promela_revised(l->model);
}

static void warn_of_namesakes(const struct view_marker *n, const struct ir_view *v) {
  const struct ir_process *process = v->variable->owner;
  const size_t length = strlen(v->root);
  for (uint32_t k = 0; process != NULL && k < process->n_variables; k++)
    if (strncmp(process->variable[k]->name, v->root, length) == 0 &&
        process->variable[k]->name[length] == ':') {
      diag_warning(n->l->diag, n->fragment->span,
                   "several locals are named '%s', and C sees only the first of the outermost",
                   v->root);
      return;
    }
}

/* False if the fragment has listed the view before. */
static bool list_view(struct view_marker *n, struct ir_view *v) {
  if (n->named_by[v->number] == n->fragment)
    return false;
  n->named_by[v->number] = n->fragment;
  *ARENA_PUSH(n->l->arena, &n->named) = v;
  return true;
}

/* Lists a mentioned view, or outside processes sets `always_copied`, and records whether it
 * escapes. Before revision 1, none did. */
static void mark_view(struct view_marker *n, struct ir_view *v,
                      const struct embedded_word *member) {
  const struct ir_process *owner = v->variable->owner;
  if (n->fragment == NULL) {
    v->always_copied = true;
  } else if (owner == NULL || owner == n->fragment->process) {
    const bool is_new = list_view(n, v);
    if (is_new && member != NULL)
      warn_of_namesakes(n, v);
  }
  v->escapes |= may_escape(n->l, v, member) && lower_revised(n->l, IR_REVISION_1);
}

/* Rejects a fragment's mention of another proctype's locals. If it mentions now._nr_pr, creates
 * the variable that adds a running claim to that. */
static void note_mention(const struct view_marker *n, const struct ir_process *process,
                         const struct embedded_word *member) {
  if (process != NULL && process != n->fragment->process)
    diag_error(n->l->diag, n->fragment->span,
               "P%s is only known in steps of the process type %s", process->name,
               process->name);
  if (process == NULL && member != NULL && embedded_is_word(member, "_nr_pr"))
    n->l->ir.embedded->claim_count = lower_claim_count(n->l, n->fragment->span);
}

/* A visitor that marks the mentioned views. */
static void mark_views(void *context, const struct ir_process *process,
                       const struct embedded_word *member) {
  struct view_marker *n = context;
  const struct ir_embedded *c = n->l->ir.embedded;
  if (n->fragment != NULL)
    note_mention(n, process, member);
  const struct embedded_name *name = member == NULL ? NULL : embedded_name_of(n->l, member);
  for (uint32_t i = 0; i < (name == NULL ? c->views.n : name->views.n); i++) {
    struct ir_view *v = name == NULL ? c->views.at[i] : name->views.at[i];
    if (v->variable->owner == process)
      mark_view(n, v, member);
  }
}

static uint32_t count_escapes(const struct ir_embedded *c) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->views.n; i++)
    if (c->views.at[i]->escapes)
      n++;
  return n;
}

/* Lists the views that each fragment from `first` on may access: all that escape, and those of
 * the globals and its own process that it mentions or that text outside processes does
 * (always_copied). Returns whether more have escaped meanwhile. */
static bool resolve_fragments(struct promela_lower *l, uint32_t first) {
  const struct ir_embedded *c = l->ir.embedded;
  const struct ir_fragment **named_by =
      ARENA_ARRAY(l->arena, c->views.n, const struct ir_fragment *);
  struct views common = {0};
  const uint32_t escapes_before = count_escapes(c);
  for (uint32_t i = 0; i < c->views.n; i++)
    if (c->views.at[i]->escapes || c->views.at[i]->always_copied)
      *ARENA_PUSH(l->arena, &common) = c->views.at[i];
  for (uint32_t k = first; k < c->fragments.n; k++) {
    struct ir_fragment *fragment = c->fragments.at[k];
    struct view_marker marker = {l, fragment, named_by, {0}};
    const struct visitor names = {mark_views, &marker, fragment};
    scan(l, fragment->text, &names);
    if (fragment->precondition != NULL)
      scan(l, fragment->precondition, &names);
    for (uint32_t i = 0; i < common.n; i++) {
      const struct ir_process *owner = common.at[i]->variable->owner;
      if (common.at[i]->escapes || owner == NULL || owner == fragment->process)
        list_view(&marker, common.at[i]);
    }
    fragment->view = marker.named.at;
    fragment->n_views = marker.named.n;
  }
  return count_escapes(c) != escapes_before;
}

/* An address taken in a later fragment affects the earlier ones, so they are resolved again. */
void lower_resolve_c(struct promela_lower *l) {
  struct ir_embedded *c = l->ir.embedded;
  if (c == NULL || l->n_resolved == c->fragments.n)
    return;
  if (l->model->as_spin && embedded_name(l, "_nr_pr")->is_member) /* perhaps in a function */
    c->claim_count = lower_claim_count(l, c->fragments.at[0]->span);
  if (resolve_fragments(l, l->n_resolved) && diag_errors(l->diag) == 0)
    resolve_fragments(l, 0);
  l->n_resolved = c->fragments.n;
}

/* A linked file can name a hidden global too. */
void embedded_mark_global_uses(struct promela_lower *l) {
  struct view_marker marker = {.l = l};
  const struct visitor names = {mark_views, &marker, NULL};
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const size_t n_texts = sizeof l->model->c_globals.at->text / sizeof(const char *);
    for (size_t k = 0; k < n_texts; k++)
      if (l->model->c_globals.at[i].text[k] != NULL)
        scan(l, l->model->c_globals.at[i].text[k], &names);
  }
  if (l->c_options != NULL)
    scan(l, l->c_options, &names);
  for (uint32_t i = 0; l->ir.embedded->needs_cc && i < l->model->globals.n; i++) {
    const char *name = l->model->globals.at[i]->name;
    if (l->is_in_c[i])
      scan(l, arena_printf(l->arena, "&%s", name), &names);
  }
}
