/* embedded.c - finds out which features the embedded C of a Promela model uses, and which
 * hidden globals it names, before IR variables are created. It also makes the fragments.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/lang.h"
#include "lang/promela/parse/remark.h"

#include "base/system/system.h"

#include <string.h>

/* Whether a parameter list and a function body follow the word. */
static bool is_definition(const struct embedded_word *w) {
  const char *at = w->next;
  if (*at != '(')
    return false;
  at += 1 + strcspn(at + 1, "()");
  return *at == ')' && at[1 + strspn(at + 1, " \t\r\n")] == '{';
}

/* native/compile/users.inc can replace these functions. The replacement keeps the generator's
 * state where it can be restored, like the C code's own static variables. */
static bool is_random(const struct embedded_word *w) {
  return embedded_is_among(w, "rand srand random srandom drand48 lrand48 mrand48 srand48");
}

static void note_random(struct ir_embedded *c, const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);)
    if (is_random(&w) && w.before != '.') {
      c->names_random = c->has_memory = true;
      c->defines_random |= is_definition(&w);
    }
}

/* The enum ir_pan_names of a word, or 0. */
static unsigned pan_name(const struct embedded_word *w) {
  if (embedded_is_word(w, "spin_join") ||
      strncmp(w->at, "spin_mutex_", strlen("spin_mutex_")) == 0)
    return IR_THREADS;
  return embedded_is_among(w, "putrail Nr_Trails")                 ? IR_PUTRAIL
         : embedded_is_among(w, "uerror Uerror")                   ? IR_UERROR
         : embedded_is_among(w, "spin_cond_wait spin_cond_signal") ? IR_CONDITIONS
                                                                   : 0;
}

/* Records which of the pan functions that Cairn provides are used (the mask `uses`), and which
 * the text defines itself (`own`). */
static void note_pan(struct ir_embedded *c, const char *text) {
  struct embedded_word w = {.at = text};
  while (embedded_next_word(&w)) {
    const unsigned name = pan_name(&w);
    if (name == 0 || w.before == '.')
      continue;
    c->own |= is_definition(&w) ? name : 0;
    c->uses = (c->uses | name) & ~c->own;
    c->has_memory = true;
  }
}

static void note_input_file(struct ir_embedded *c, const char *text) {
  c->names_input_file |= strstr(text, "/dev/stdin") != NULL || strstr(text, "/fd/") != NULL;
}

static void list_word(struct promela_lower *l, const struct embedded_word *w) {
  struct ir_embedded *c = l->ir.embedded;
  struct embedded_name *name = embedded_name_of(l, w);
  const bool is_only_member = !name->is_declared && !name->is_free && !name->is_own;
  if (name->is_listed || is_only_member || (is_random(w) && !c->defines_random))
    return;
  name->is_listed = true;
  *ARENA_PUSH(l->arena, &c->words) = name->text;
}

static void note_words(struct promela_lower *l, const char *text, bool is_global) {
  embedded_note_names(l, text, is_global);
  note_random(l->ir.embedded, text);
  note_pan(l->ir.embedded, text);
  note_input_file(l->ir.embedded, text);
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    l->has_unread_c |= embedded_is_pasted(&w);
    list_word(l, &w);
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
    for (size_t i = 0; i < COUNT_OF(refused); i++)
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
  struct embedded_word w = {.at = text};
  while (embedded_next_word(&w)) {
    l->has_c_macros |= w.before == '#' && embedded_is_word(&w, "define");
    l->hides_c_addresses |= embedded_is_among(
        &w, "_Generic __builtin_choose_expr __extension__ __real__ asm __asm __asm__");
    l->ir.embedded->has_memory |=
        embedded_is_among(&w, "static extern malloc calloc realloc strdup strndup");
  }
}

static void note_text(struct promela_lower *l, const char *text, struct span span,
                      bool is_global) {
  if (text == NULL || !may_run(l, span))
    return;
  l->has_failed |= refuse_calls(l, text, span);
  note_words(l, text, is_global);
  note_features(l, text);
  embedded_read_headers(l, text, is_global, note_words);
  embedded_note_globals(l, text);
  l->ir.embedded->has_other_words = l->has_unread_c;
}

void lower_note_c(struct promela_lower *l, const char *text, struct span span) {
  note_text(l, text, span, false);
}

void lower_note_c_names(struct promela_lower *l, const char *text) {
  embedded_note_names(l, text, false);
}

/* Every hidden global that C may name becomes a variable of C. */
void lower_note_c_hidden(struct promela_lower *l) {
  for (uint32_t i = 0; l->c_names != NULL && i < l->model->globals.n; i++) {
    const struct promela_variable *v = l->model->globals.at[i];
    if (v->visibility != PROMELA_HIDDEN || embedded_is_keyword(v->name))
      continue;
    const struct embedded_name *name = embedded_name(l, v->name);
    const bool may_be_named =
        name->is_free || name->is_declared || name->is_own || l->has_unread_c;
    if (promela_record_revision(l->model, IR_REVISION_3, may_be_named))
      l->is_in_c[i] = l->assigned[i] = l->used[i] = true;
  }
}

/* Linked files are no part of the model's hash, since a trail does not name them. */
static void read_linked(struct promela_lower *l, const char *path) {
  struct arena *scratch = arena_open_nested(l->arena);
  const char *why = NULL;
  const struct source *file = source_read(scratch, path, &why);
  if (file == NULL) {
    diag_error(l->diag, (struct span){0}, "cannot read '%.200s' to link it: %s", path, why);
  } else {
    note_pan(l->ir.embedded, file->text);
    note_input_file(l->ir.embedded, file->text);
  }
  l->ir.embedded->has_memory = l->has_unread_c = true;
  arena_close(scratch);
}

/* A macro or a header may also come from an option of the compiler. */
static void note_option(struct promela_lower *l, const char *option) {
  const char *value = strchr(option, '='), *line = NULL;
  if (strncmp(option, "-D", 2) == 0 && value != NULL && embedded_has_name(value))
    line = arena_printf(l->arena, "#define %.*s %s", (int)(value - option - 2), option + 2,
                        value + 1);
  else if (strncmp(option, "-i", 2) == 0 || strncmp(option, "-Wp,", 4) == 0)
    line = "#include OPTION";
  if (line != NULL)
    l->c_options =
        arena_printf(l->arena, "%s%s\n", l->c_options != NULL ? l->c_options : "", line);
}

/* Linking needs the system's compiler (`needs_cc`). */
void lower_note_links(struct promela_lower *l, const struct language_options *o) {
  struct ir_embedded *c = l->ir.embedded;
  if (c == NULL || !l->allows_c)
    return;
  c->needs_cc = o->n_links > 0;
  for (uint32_t i = 0; i < o->n_includes; i++) {
    const char *word = arena_printf(l->arena, "-I%s", o->include[i]);
    *ARENA_PUSH(l->arena, &c->arguments) = word;
  }
  for (uint32_t i = 0; i < o->n_links; i++) {
    if (o->link[i][0] != '-')
      read_linked(l, o->link[i]);
    else
      note_option(l, o->link[i]);
    *ARENA_PUSH(l->arena, &c->arguments) = o->link[i];
  }
}

/* A macro may hide a call, and so may an expression that ends in a bracket. */
static bool may_call(struct promela_lower *l, const char *text) {
  for (struct embedded_word w = {.at = text}; text != NULL && embedded_next_word(&w);)
    if ((!embedded_is_word(&w, "sizeof") && w.next[strspn(w.next, ")[]0123456789 ")] == '(') ||
        embedded_name_of(l, &w)->is_replaced)
      return true;
  return false;
}

/* Of a c_state, only a Hidden one is declared at file scope. */
void lower_note_c_globals(struct promela_lower *l) {
  note_text(l, l->c_options, (struct span){0}, true);
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    const bool is_global = part->kind == PROMELA_C_STATE ? embedded_is_hidden_state(part)
                                                         : part->kind != PROMELA_C_TRACK;
    for (uint32_t k = 0; k < 3; k++)
      note_text(l, part->text[k], part->span, is_global && k == 0);
  }
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (part->kind == PROMELA_C_STATE)
      l->ir.embedded->calls_at_start |= may_call(l, part->text[2]);
    else if (part->kind == PROMELA_C_TRACK)
      l->ir.embedded->calls_at_start |=
          may_call(l, part->text[0]) || may_call(l, part->text[1]);
  }
}

/* ---- fragments ---- */

struct ir_fragment *lower_fragment(struct promela_lower *l, const char *text,
                                   const char *precondition, struct span span,
                                   bool is_expression) {
  struct ir_embedded *c = l->ir.embedded;
  for (struct embedded_word w = {.at = text};
       is_expression && (c->uses & IR_CONDITIONS) && embedded_next_word(&w);)
    if (pan_name(&w) == IR_CONDITIONS) { /* the process would wait without being registered */
      diag_error(l->diag, span, "%.*s changes the state, which c_expr cannot do", (int)w.length,
                 w.at);
      diag_hint(l->diag, "call it in c_code, and keep its result in a variable");
    }
  struct ir_fragment *fragment = ARENA_NEW(l->arena, struct ir_fragment);
  *fragment = (struct ir_fragment){.number = c->fragments.n,
                                   .span = span,
                                   .text = text,
                                   .precondition = precondition,
                                   .is_expression = is_expression,
                                   .process = l->process};
  c->calls_at_start |= l->created != NULL && (may_call(l, text) || may_call(l, precondition));
  if (promela_record_revision(l->model, IR_REVISION_3, l->created != NULL))
    fragment->process = l->created;
  *ARENA_PUSH(l->arena, &c->fragments) = fragment;
  return fragment;
}
