/* embedded.c - finds out which variables and features the embedded C of a Promela model uses.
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
 * them. A first scan marks the globals that C may assign, before IR variables are created; a
 * second one makes the lists.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/lang.h"
#include "lang/promela/parse/remark.h"

#include "base/system/system.h"

#include <stdlib.h>
#include <string.h>

enum { MAX_INCLUDE_DEPTH = 40 }; /* depth of nested includes */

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
static void visit_member(const struct promela_lower *l, const struct visitor *n,
                         const struct embedded_word *w, const char *link,
                         const struct ir_process *process) {
  struct embedded_word member;
  const bool is_one =
      member_after(w, link, &member) &&
      !(l->has_c_macros && embedded_is_replaced(l, &member) && promela_revised(l->model));
  member.after_ampersand = w->after_ampersand;
  n->visit(n->context, process, is_one ? &member : NULL);
}

/* `_this` stands in a cast to `type`, whose parenthesis closes before the arrow. */
static void visit_this(const struct promela_lower *l, struct embedded_word w,
                       const struct embedded_word *type, const struct visitor *n) {
  if (*w.next == ')')
    w.next += 1 + strspn(w.next + 1, " \t\r\n");
  struct embedded_word member;
  char *end = NULL;
  const unsigned long k = type->at[0] == 'P' ? strtoul(type->at + 1, &end, 10) : 0;
  if (n->fragment != NULL && end == type->at + type->length && type->length > 1 &&
      k < l->model->proctypes.n && l->frame[k].process != n->fragment->process &&
      !(member_after(&w, "->", &member) && embedded_is_word(&member, "_pid")))
    diag_error(l->diag, n->fragment->span,
               "P%lu is the type of '%s'; in another process it has only _pid", k,
               l->frame[k].proctype->name);
  for (const struct lower_frame *f = l->frame; f < l->frame + l->model->proctypes.n; f++)
    if (f->process != NULL && (n->fragment == NULL || n->fragment->process == f->process))
      visit_member(l, n, &w, "->", f->process);
}

/* Calls the visitor for each use of a variable in the text. A quoted #include counts as a
 * use of all globals (i == 0) and of all locals of every proctype. */
static void scan(const struct promela_lower *l, const char *text, const struct visitor *n) {
  struct embedded_word w = {.at = text};
  for (struct embedded_word last = w; embedded_next_word(&w); last = w) {
    if (w.before == '.')
      continue;
    if (embedded_is_word(&w, "now"))
      visit_member(l, n, &w, ".", NULL);
    else if (embedded_is_word(&w, "_this"))
      visit_this(l, w, &last, n);
    else if (w.before == '#' && embedded_is_word(&w, "include") && *w.next == '"')
      for (uint32_t i = 0; i <= l->model->proctypes.n; i++)
        n->visit(n->context, i == 0 ? NULL : l->frame[i - 1].process, NULL);
    for (uint32_t i = 0; i < l->model->globals.n; i++)
      if (l->is_in_c[i] && embedded_is_word(&w, l->model->globals.at[i]->name))
        n->visit(n->context, NULL, &w);
    for (uint32_t i = 0; w.at[0] == 'P' && i < l->model->proctypes.n; i++)
      if (l->frame[i].process != NULL && is_frame(&w, &l->frame[i]))
        visit_member(l, n, &w, "->", l->frame[i].process);
  }
}

/* ---- the scan before variables are created ---- */

/* A visitor that marks the mentioned globals as used and assigned. */
static void note_global(void *context, const struct ir_process *process,
                        const struct embedded_word *member) {
  struct promela_lower *l = context;
  for (uint32_t i = 0; process == NULL && i < l->model->globals.n; i++) {
    const struct promela_variable *v = l->model->globals.at[i];
    if (member == NULL || embedded_is_word(member, v->name))
      l->assigned[i] = l->used[i] = true;
  }
}

/* Whether a parameter list and a function body follow the word. */
static bool is_definition(const struct embedded_word *w) {
  const char *at = w->next;
  if (*at != '(')
    return false;
  at += 1 + strcspn(at + 1, "()");
  return *at == ')' && at[1 + strspn(at + 1, " \t\r\n")] == '{';
}

/* Records whether the text mentions or defines a random number function that
 * native/compile/users.inc can replace. The replacement keeps the generator's state where it
 * can be restored, like the C code's own static variables. */
static void note_random(struct ir_embedded *c, const char *text) {
  static const char *const names[] = {"rand",    "srand",   "random",  "srandom",
                                      "drand48", "lrand48", "mrand48", "srand48"};
  struct embedded_word w = {.at = text};
  while (embedded_next_word(&w))
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
      if (embedded_is_word(&w, names[i]) && w.before != '.') {
        c->names_random = c->has_memory = true;
        c->defines_random |= is_definition(&w);
      }
}

static bool is_thread_function(const struct embedded_word *w) {
  return embedded_is_word(w, "spin_join") ||
         strncmp(w->at, "spin_mutex_", strlen("spin_mutex_")) == 0;
}

/* Records which of the pan functions that Cairn provides are used (the mask `uses`), and which
 * the text defines itself (`own`). */
static void note_pan(struct ir_embedded *c, const char *text) {
  struct embedded_word w = {.at = text};
  while (embedded_next_word(&w)) {
    const unsigned name =
        embedded_is_word(&w, "putrail") || embedded_is_word(&w, "Nr_Trails") ? IR_PUTRAIL
        : embedded_is_word(&w, "uerror") || embedded_is_word(&w, "Uerror")   ? IR_UERROR
        : is_thread_function(&w)                                             ? IR_THREADS
                                                                             : 0;
    if (name == 0 || w.before == '.')
      continue;
    c->own |= is_definition(&w) ? name : 0;
    c->uses = (c->uses | name) & ~c->own;
    c->has_memory = true;
  }
}

/* Reads the files that C text includes in quotes, recursively, which makes them part of the
 * model's identity. A file not found relative to `beside` is left to the C compiler. The arena
 * remembers its sources: each is read once, and as exact bytes (`is_exact`) or cleaned, like
 * the others. */
static void read_included(struct promela_lower *l, const char *text, const char *beside,
                          uint32_t depth) {
  struct embedded_word w = {.at = text};
  const char *why, *slash = strrchr(beside, '/');
  const int folder = slash == NULL ? 0 : (int)(slash - beside + 1);
  while (depth < MAX_INCLUDE_DEPTH && embedded_next_word(&w)) {
    if (w.before != '#' || !embedded_is_word(&w, "include") || *w.next != '"')
      continue;
    const char *name = w.next + 1;
    const int length = (int)strcspn(name, "\"\n");
    const char *path =
        arena_printf(l->arena, "%.*s%.*s", *name == '/' ? 0 : folder, beside, length, name);
    if (source_of_name(l->arena, path) != NULL)
      continue;
    const struct source *file = source_read_as(
        l->arena, path,
        (*arena_sources(l->arena)) != NULL && (*arena_sources(l->arena))->is_exact, &why);
    if (file == NULL)
      continue;
    const char *included = arena_text(l->arena, file->text, file->length);
    *ARENA_PUSH(l->arena, &l->c_texts) = included;
    note_random(l->ir.embedded, included);
    note_pan(l->ir.embedded, included);
    read_included(l, included, path, depth + 1);
  }
}

/* Functions that would start threads or processes, or disturb the search's signals or control
 * flow. */
static const char *const refused[] = {
    "pthread_create", "thrd_create", "fork",   "vfork",   "clone",      "posix_spawn",
    "posix_spawnp",   "execl",       "execlp", "execle",  "execv",      "execvp",
    "execvpe",        "execve",      "system", "popen",   "signal",     "sigaction",
    "sigprocmask",    "sigaltstack", "raise",  "kill",    "setitimer",  "timer_create",
    "alarm",          "ualarm",      "atexit", "longjmp", "siglongjmp", "_longjmp"};

/* Reports the first call of a refused function, and returns whether there is one. */
static bool refuse_calls(struct promela_lower *l, const char *text, struct span span) {
  struct embedded_word w = {.at = text};
  while (embedded_next_word(&w))
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++)
      if (embedded_is_word(&w, refused[i]) && *w.next == '(' && w.before != '.' &&
          w.before != '>') {
        diag_error(l->diag, span,
                   "embedded C may not call %s: it runs inside of the search, without threads, "
                   "processes or signals of its own",
                   refused[i]);
        return true;
      }
  return false;
}

/* Whether embedded C is allowed and no error has occurred. Reports a missing --allow-c once. */
static bool may_run(struct promela_lower *l, struct span span) {
  if ((l->allows_c && !SYSTEM_IS_BROWSER) || l->has_failed)
    return !l->has_failed;
  l->has_failed = true;
  if (SYSTEM_IS_BROWSER) {
    diag_error(l->diag, span, "embedded C cannot run in the browser");
    diag_hint(l->diag, SYSTEM_BROWSER_HINT " with --allow-c");
    return false;
  }
  diag_error(l->diag, span, "embedded C is run only with --allow-c");
  diag_hint(l->diag, "it is a program that runs with your rights on this machine: give "
                     "--allow-c if you trust the model");
  return false;
}

/* Records whether the text defines macros, and whether it may keep data outside the state
 * (has_memory). Backtracking does not undo changes to such data, so the search must watch
 * it. */
static void note_features(struct promela_lower *l, const char *text) {
  static const char *const storage[] = {"static", "malloc", "calloc", "realloc", "include"};
  struct embedded_word w = {.at = text};
  l->ir.embedded->has_memory |= l->model->c_globals.n > 0;
  while (embedded_next_word(&w)) {
    l->has_c_macros |= w.before == '#' && embedded_is_word(&w, "define");
    for (size_t i = 0; i < sizeof storage / sizeof *storage; i++)
      l->ir.embedded->has_memory |= embedded_is_word(&w, storage[i]);
  }
}

void lower_note_c(struct promela_lower *l, const char *text, struct span span) {
  const struct visitor names = {note_global, l, NULL};
  if (text == NULL || !may_run(l, span))
    return;
  l->has_failed |= refuse_calls(l, text, span);
  *ARENA_PUSH(l->arena, &l->c_texts) = arena_printf(l->arena, "%s", text);
  note_features(l, text);
  note_random(l->ir.embedded, text);
  note_pan(l->ir.embedded, text);
  read_included(l, text, l->model->source->name, 0);
  scan(l, text, &names);
}

void lower_note_c_hidden(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->globals.n; i++) {
    const struct promela_variable *v = l->model->globals.at[i];
    if (v->visibility != PROMELA_HIDDEN || embedded_is_keyword(v->name) ||
        !embedded_mentions(l, v->name, false))
      continue;
    if (embedded_declares(l, v->name))
      diag_warning(l->diag, v->span,
                   "embedded C has its own '%s', and so does not see this variable", v->name);
    else if (promela_revised(l->model))
      l->is_in_c[i] = l->assigned[i] = l->used[i] = true;
  }
}

/* Linked files are no part of the model's hash, since a trail does not name them. */
static void read_linked(struct promela_lower *l, const char *path) {
  struct arena *scratch = arena_open_nested(l->arena);
  const char *why = NULL;
  const struct source *file = source_read(scratch, path, &why);
  if (file == NULL)
    diag_error(l->diag, (struct span){0}, "cannot read '%.200s' to link it: %s", path, why);
  else
    note_pan(l->ir.embedded, file->text);
  l->ir.embedded->has_memory = true;
  arena_close(scratch);
}

/* Linking needs the system's compiler (`needs_cc`). */
void lower_note_links(struct promela_lower *l, const struct language_options *o) {
  struct ir_embedded *c = l->ir.embedded;
  if (c == NULL || l->has_failed)
    return;
  c->needs_cc = o->n_links > 0;
  for (uint32_t i = 0; i < o->n_includes; i++) {
    const char *word = arena_printf(l->arena, "-I%s", o->include[i]);
    *ARENA_PUSH(l->arena, &c->arguments) = word;
  }
  for (uint32_t i = 0; i < o->n_links; i++) {
    if (o->link[i][0] != '-')
      read_linked(l, o->link[i]);
    *ARENA_PUSH(l->arena, &c->arguments) = o->link[i];
  }
}

void lower_note_c_globals(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++)
    for (uint32_t k = 0; k < 3; k++)
      lower_note_c(l, l->model->c_globals.at[i].text[k], l->model->c_globals.at[i].span);
}

/* ---- fragments ---- */

const struct ir_fragment *lower_fragment(struct promela_lower *l, const char *text,
                                         const char *precondition, struct span span,
                                         bool is_expression) {
  struct ir_embedded *c = l->ir.embedded;
  struct ir_fragment *fragment = ARENA_NEW(l->arena, struct ir_fragment);
  *fragment = (struct ir_fragment){.number = c->fragments.n,
                                   .span = span,
                                   .text = text,
                                   .precondition = precondition,
                                   .is_expression = is_expression,
                                   .process = l->process};
  *ARENA_PUSH(l->arena, &c->fragments) = fragment;
  return fragment;
}

/* The context of mark_views(). A view escapes if C code may hold its address. */
struct view_marker {
  struct promela_lower *l;
  const struct ir_fragment *fragment; /* NULL: text outside of processes */
  bool *named;                        /* by view */
};

/* Whether this mention of a view may yield its address. Arrays decay to pointers, a c_state
 * member may be or contain one, and a C macro may hide the &. */
static bool may_escape(const struct promela_lower *l, const struct ir_view *v,
                       const struct embedded_word *member) {
  if (member == NULL || member->after_ampersand || v->is_opaque || l->has_c_macros)
    return true;
  return v->is_array && (v->is_field || *member->next != '[');
}

/* A visitor that marks the mentioned views in `named`, and records which of them escape.
 * `claim_count` is the variable that adds a running claim to now._nr_pr, or NULL. */
static void mark_views(void *context, const struct ir_process *process,
                       const struct embedded_word *member) {
  const struct view_marker *n = context;
  const struct ir_embedded *c = n->l->ir.embedded;
  if (n->fragment != NULL && process != NULL && process != n->fragment->process)
    diag_error(n->l->diag, n->fragment->span,
               "P%s is only known in steps of the process type %s", process->name,
               process->name);
  if (process == NULL && member != NULL && embedded_is_word(member, "_nr_pr") &&
      n->fragment != NULL)
    n->l->ir.embedded->claim_count = lower_claim_count(n->l, n->fragment->span);
  for (uint32_t i = 0; i < c->views.n; i++) {
    struct ir_view *v = c->views.at[i];
    if (v->variable->owner != process || (member != NULL && !embedded_is_word(member, v->root)))
      continue;
    for (uint32_t k = 0; n->fragment != NULL && process != NULL && member != NULL &&
                         !n->named[i] && k < process->n_variables;
         k++)
      if (strncmp(process->variable[k]->name, v->root, strlen(v->root)) == 0 &&
          process->variable[k]->name[strlen(v->root)] == ':') {
        diag_warning(
            n->l->diag, n->fragment->span,
            "several locals are named '%s', and C sees only the first of the outermost",
            v->root);
        break;
      }
    n->named[i] = true;
    v->escapes |= may_escape(n->l, v, member) && lower_revised(n->l, IR_REVISION_1);
  }
}

/* Lists the views that a fragment may access: all that escape, and those of the globals and its
 * own process that it mentions or that text outside processes does (always_copied). */
static void resolve_fragment(struct promela_lower *l, struct ir_fragment *fragment) {
  const struct ir_embedded *c = l->ir.embedded;
  bool *named = ARENA_ARRAY(l->arena, c->views.n, bool);
  struct view_marker marker = {l, fragment, named};
  const struct visitor names = {mark_views, &marker, fragment};
  struct ir_view **view = ARENA_ARRAY(l->arena, c->views.n, struct ir_view *);
  fragment->n_views = 0;
  scan(l, fragment->text, &names);
  if (fragment->precondition != NULL)
    scan(l, fragment->precondition, &names);
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_process *owner = c->views.at[i]->variable->owner;
    if (c->views.at[i]->escapes || ((named[i] || c->views.at[i]->always_copied) &&
                                    (owner == NULL || owner == fragment->process)))
      view[fragment->n_views++] = c->views.at[i];
  }
  fragment->view = view;
}

static uint32_t count_escapes(const struct ir_embedded *c) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->views.n; i++)
    n += c->views.at[i]->escapes;
  return n;
}

/* An address taken in a later fragment affects the earlier ones, so they are resolved again. */
void lower_resolve_c(struct promela_lower *l) {
  struct ir_embedded *c = l->ir.embedded;
  if (c == NULL)
    return;
  const uint32_t before = count_escapes(c);
  for (; l->n_resolved < c->fragments.n; l->n_resolved++)
    resolve_fragment(l, c->fragments.at[l->n_resolved]);
  if (count_escapes(c) > before && diag_errors(l->diag) == 0)
    for (uint32_t i = 0; i < c->fragments.n; i++)
      resolve_fragment(l, c->fragments.at[i]);
}

void embedded_mark_global_uses(struct promela_lower *l) {
  struct ir_embedded *c = l->ir.embedded;
  bool *named = ARENA_ARRAY(l->arena, c->views.n, bool);
  struct view_marker marker = {l, NULL, named};
  const struct visitor names = {mark_views, &marker, NULL};
  for (uint32_t i = 0; i < l->model->c_globals.n; i++)
    for (uint32_t k = 0; k < 3; k++)
      if (l->model->c_globals.at[i].text[k] != NULL)
        scan(l, l->model->c_globals.at[i].text[k], &names);
  for (uint32_t i = 0; i < c->views.n; i++)
    c->views.at[i]->always_copied |= named[i];
}
