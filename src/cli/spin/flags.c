/* flags.c - `cairn spin`: parses the flags of spin, of pan and of pan's compilation, by the
 * tables of table.c.
 *
 * Arguments before -run are spin's own. After it come pan's and the compiler's, as in Spin.
 *
 * -pan is internal: a pan that Cairn has written passes it when it calls Cairn.
 */
#include "cli/spin/table.h"

#include "options/errors.h"

#include "base/source.h"

#include <ctype.h>
#include <string.h>

enum { MAX_DIGITS = 18 }; /* any such number fits in an int64_t */

/* The number of digits that begin the text; 0 if they are too many. */
static size_t digits(const char *text) {
  const size_t n = strspn(text, "0123456789");
  return n <= MAX_DIGITS ? n : 0;
}

static bool is_number(const char *text) {
  return digits(text) > 0 && text[digits(text)] == '\0';
}

static bool is_macro(const struct spin_flag *f) {
  return f->form == FORM_MACRO || f->form == FORM_MACRO_TEXT || f->form == FORM_MACRO_NUMBER;
}

/* Given the text after a flag's name, returns its argument, "" if there is none, or NULL if the
 * text does not have this form. */
static const char *argument_of(enum spin_form form, const char *rest) {
  switch (form) {
  case FORM_ALONE:
  case FORM_NEXT:
    return *rest == '\0' ? rest : NULL;
  case FORM_LETTER:
    return "";
  case FORM_PAIR:
    if (digits(rest) > 0 && rest[digits(rest)] == ',')
      return is_number(rest + digits(rest) + 1) ? rest : NULL;
    return is_number(rest) || *rest == '\0' ? rest : NULL;
  case FORM_NUMBER:
  case FORM_MAYBE_NUMBER:
    return is_number(rest) || (*rest == '\0' && form == FORM_MAYBE_NUMBER) ? rest : NULL;
  case FORM_LOOSE_NUMBER:
    return digits(rest) > 0 ? rest : *rest == '\0' ? "0" : NULL;
  case FORM_TEXT:
    return *rest != '\0' ? rest : NULL;
  case FORM_MACRO:
    return *rest == '\0' || *rest == '=' ? "" : NULL;
  case FORM_MACRO_TEXT:
  case FORM_MACRO_NUMBER:
    return *rest == '\0' ? "1" : *rest == '=' ? rest + 1 : NULL;
  }
  return NULL;
}

/* The first row that matches the word, or NULL. */
static const struct spin_flag *find(const struct spin_flag *f, const char *word,
                                    const char **argument) {
  for (size_t n; f->names != NULL; f++)
    for (const char *name = f->names; (n = spin_next_name(&name)) > 0; name += n) {
      if (strncmp(word, name, n) != 0)
        continue;
      *argument = argument_of(f->form, word + n);
      if (*argument != NULL)
        return f;
    }
  return NULL;
}

/* -U removes the earlier definitions of a macro. True if there were any. strchr() also
 * finds the terminator, and so accepts a definition without a value. */
static bool undefine(struct spin_words *list, const char *option) {
  const size_t length = strlen(option);
  const uint32_t before = list->n;
  list->n = 0;
  for (uint32_t i = 0; i < before; i++)
    if (strncmp(list->at[i], option, length) != 0 || strchr("=(", list->at[i][length]) == NULL)
      list->at[list->n++] = list->at[i];
  return list->n < before;
}

/* -U after -run is for the compiler, and so also for the macros of pan. */
static void undefine_in_c(struct spin *s, const char *name) {
  const char *argument = NULL;
  undefine(&s->c_macros, arena_printf(s->arena, "--link=-D%s", name));
  const struct spin_flag *f =
      find(spin_pan_flags, arena_printf(s->arena, "-D%s", name), &argument);
  if (undefine(&s->pan_macros, name) && f != NULL)
    s->set[f->setting] = NULL;
}

/* The last flag for a store counts, except that the automaton includes collapse compression. */
static bool keeps_automaton(const struct spin *s, const struct spin_flag *f) {
  return f->setting == SPIN_STORE && strcmp(f->value, "collapse") == 0 &&
         spin_has(s, SPIN_STORE) && strcmp(s->set[SPIN_STORE], "automaton") == 0;
}

static void take(struct spin *s, const struct spin_flag *f, const char *argument) {
  const char *value = arena_printf(s->arena, "%s%s", f->value, argument);
  if (f->setting == SPIN_MODEL_OPTION)
    spin_add(s, &s->model_options, "%s", value);
  else if (f->setting == SPIN_C_MACRO)
    spin_add(s, &s->c_macros, "%s", value);
  else if (f->setting == SPIN_HIDDEN_QUEUE)
    spin_add(s, &s->hidden_queues, "%s", value);
  else if (f->setting == SPIN_UNDEFINE)
    undefine(&s->model_options, value);
  else if (f->setting == SPIN_C_UNDEFINE)
    undefine_in_c(s, value);
  else if (!keeps_automaton(s, f))
    s->set[f->setting] = value;
  if (f->setting == SPIN_ALL_TRAILS) /* in pan, -e undoes an earlier -c */
    s->set[SPIN_ERRORS] = "0";
  if (f->setting == SPIN_CLAIM)
    s->has_claim_number = f->form == FORM_NUMBER;
}

/* ---- the preprocessor ---- */

/* True for the ordinary C preprocessors, also with a folder, a target or a version in their
 * names, as in /usr/bin/x86_64-linux-gnu-cpp-12. */
static bool is_c_preprocessor(const char *program) {
  const char *name = source_base_name(program);
  size_t end = strlen(name);
  while (end > 0 && strchr("0123456789.-", name[end - 1]) != NULL)
    end--;
  const char *known = "cpp cc gcc clang g++ clang++ tcc mcpp";
  for (size_t n; (n = spin_next_name(&known)) > 0; known += n)
    if (end >= n && strncmp(name + end - n, known, n) == 0 &&
        (end == n || name[end - n - 1] == '-'))
      return true;
  return false;
}

/* Cuts the text up to the next flag off *rest. A space after a flag's letter is dropped, so
 * that "-x c" becomes "-xc". */
static const char *cut_argument(struct spin *s, const char **rest) {
  const char *first = *rest + strspn(*rest, " "), *next = strstr(first, " -");
  while (next != NULL && !isalpha((unsigned char)next[2]))
    next = strstr(next + 1, " -");
  size_t length = next != NULL ? (size_t)(next - first) : strlen(first);
  *rest = first + length;
  while (length > 0 && first[length - 1] == ' ')
    length--;
  const size_t gap = first[0] == '-' && length > 2 ? strspn(first + 2, " ") : 0;
  return gap == 0 ? arena_text(s->arena, first, length)
                  : arena_printf(s->arena, "%.2s%.*s", first, (int)(length - 2 - gap),
                                 first + 2 + gap);
}

/* Reads -PCOMMAND or -EARGUMENTS. Cairn's preprocessor stands in for the ordinary one, so only
 * arguments that it can follow are accepted. False after a message. */
static bool read_preprocessor(struct spin *s, const char *word) {
  const char *rest = word + 2, *argument = NULL;
  if (word[1] == 'P' && !is_c_preprocessor(cut_argument(s, &rest))) {
    fail_with(SPIN_FAILED,
              "Cairn does not support spin's flag '%.60s': Cairn has its own "
              "preprocessor, which stands in for cpp, cc, gcc and clang",
              word);
    return false;
  }
  for (const char *next = cut_argument(s, &rest); *next != '\0';
       next = cut_argument(s, &rest)) {
    const struct spin_flag *f = find(spin_preprocessor_flags, next, &argument);
    if (f == NULL) {
      fail_with(SPIN_FAILED,
                "Cairn does not support spin's flag '%.60s': Cairn has its own "
                "preprocessor, which does not take '%.60s'",
                word, next);
      return false;
    }
    take(s, f, argument);
  }
  return true;
}

/* ---- the command line ---- */

/* True if spin -run would pass the flag to the compiler, so that it stays in force in pan. */
static bool is_compiled_in(const struct spin_flag *f) {
  static const enum spin_setting settings[] = {
      SPIN_MODEL_OPTION, SPIN_C_MACRO, SPIN_SAFETY, SPIN_NO_CLAIM,  SPIN_BFS,
      SPIN_NO_REDUCE,    SPIN_STORE,   SPIN_CORES,  SPIN_C_UNDEFINE};
  for (size_t i = 0; i < COUNT_OF(settings); i++)
    if (f->setting == settings[i])
      return true;
  return is_macro(f);
}

static bool needs_number(const struct spin_flag *f, bool is_pan) {
  return f->form == FORM_MACRO_NUMBER || (f->setting == SPIN_SEED && is_pan) ||
         f->setting == SPIN_PAN;
}

/* Adds the words of a flag, from `first` to `last`, to the lists that keep them. */
static void record_words(struct spin *s, const struct spin_flag *f, bool is_pan,
                         char *const *first, char *const *last) {
  if (is_macro(f))
    spin_add(s, &s->pan_macros, "%s", *first + strlen("-D"));
  const bool is_kept = is_pan ? is_compiled_in(f) : f->setting != SPIN_RUN;
  if (!is_kept)
    return;
  for (char *const *w = first; w <= last; w++)
    spin_add(s, is_pan ? &s->compiler_words : &s->own_words, "%s", *w);
}

/* Reads the flag at **at, and advances *at if it takes the next word. False after a message. */
static bool read_flag(struct spin *s, char ***at) {
  const bool is_pan = spin_has(s, SPIN_RUN) || spin_has(s, SPIN_PAN);
  char **const first = *at;
  const char *word = *first, *argument = NULL;
  const struct spin_flag *f = find(is_pan ? spin_pan_flags : spin_own_flags, word, &argument);
  if (f == NULL || f->setting == SPIN_REFUSED) {
    fail_with(SPIN_FAILED, "Cairn does not support %s's flag '%.60s': %s",
              is_pan ? "pan" : "spin", word,
              f == NULL ? "cairn spin -- lists those it does" : f->value);
    return false;
  }
  if (f->form == FORM_NEXT) {
    argument = first[1];
    if (argument == NULL) {
      fail_with(SPIN_FAILED, "%s needs an argument", word);
      return false;
    }
    *at = first + 1;
  }
  if (needs_number(f, is_pan) && !is_number(argument)) {
    fail_with(SPIN_FAILED, "%s needs a number, not '%.60s'", f->names, argument);
    return false;
  }
  if (f->setting == SPIN_WARNED || f->setting == SPIN_C_SET_UP)
    printf("warning: %.*s has no effect on the search: %s\n", (int)strcspn(word, "="), word,
           f->value);
  if (f->setting == SPIN_PREPROCESSOR && !read_preprocessor(s, word))
    return false;
  take(s, f, argument);
  record_words(s, f, is_pan, first, *at);
  return true;
}

/* Spin is silent about these words, so the warning must not look like a failure. */
static void warn_of_ignored(const char *word, const char *why) {
  fputs("warning: as in Spin, '", stdout);
  fail_print_clean(stdout, word);
  printf("' %s\n", why);
}

/* A pan passes the model as the last word (pan_c.c), and may name a trail before it. Any other
 * word ends pan's flags. For spin, the model is the first word that is not a flag. */
bool spin_read_flags(struct spin *s) {
  bool have_ended = false;
  for (char **at = s->word; *at != NULL; at++) {
    if (s->model != NULL)
      warn_of_ignored(*at, "after the model is ignored: put flags before the model");
    else if (spin_has(s, SPIN_PAN) ? at[1] == NULL : **at != '-')
      s->model = *at;
    else if (have_ended)
      warn_of_ignored(*at, "is ignored: put flags before any other word");
    else if (**at != '-' && (spin_replays(s) || spin_has(s, SPIN_PROCESS)))
      s->set[SPIN_TRAIL] = *at;
    else if (**at != '-') {
      have_ended = true;
      warn_of_ignored(*at, "is ignored: pan takes only flags");
    } else if (!read_flag(s, &at))
      return false;
  }
  return true;
}
