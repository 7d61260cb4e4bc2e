/* automaton.c - `cairn automaton`: prints the Büchi automaton of a formula, or one from a file.
 *
 * There is no model, so the formula's expressions are not parsed; equal texts count as one
 * proposition. The operand may instead name a file in the Hanoi Omega-Automata (HOA) format.
 */
#include "cli/command.h"
#include "driver/load/loader.h"

#include "base/exit_status.h"
#include "lang/ltl/format.h"
#include "lang/ltl/hoa.h"
#include "lang/ltl/parse.h"
#include "lang/ltl/stutter.h"
#include "lang/ltl/translate.h"

#include <string.h>
#include <sys/stat.h>

struct translation {
  const struct options *o;
  struct loaded loaded;
  struct translate_options how;
  struct format_automaton automaton;
};

static bool fail_with_messages(struct translation *w) {
  loaded_print_diag(&w->loaded, w->loaded.diag);
  w->loaded.status = EXIT_INVALID;
  return false;
}

/* The options of the translation. A never claim needs accepting states; --degeneralise asks for
 * a single acceptance set of edges, and the default allows several. */
static struct translate_options how(const struct options *o) {
  struct translate_options how = {.steps = TRANSLATE_ALL,
                                  .negated = o->value[OPTION_NEGATE].given};
  if (o->value[OPTION_FORMAT].given && o->value[OPTION_FORMAT].number == OPTIONS_NEVER)
    how.acceptance = TRANSLATE_STATES;
  else if (o->value[OPTION_DEGENERALISE].given)
    how.acceptance = TRANSLATE_EDGES;
  return how;
}

/* True if the formula is stutter-invariant. Unless its syntax shows that, the test needs the
 * automaton of its negation. */
static bool is_stutter_invariant(struct translation *w, const struct ltl_node *root) {
  struct translate_options other = w->how;
  const char *why;
  if (stutter_is_obvious(root))
    return true;
  other.negated = !other.negated;
  const struct buchi *negation = translate(w->loaded.arena, root, &other, &why);
  return negation != NULL && stutter_is_invariant(w->automaton.buchi, negation);
}

static void print(struct translation *w) {
  struct format_automaton *a = &w->automaton;
  const struct option_value *format = &w->o->value[OPTION_FORMAT];
  a->kind = kind_of(a->buchi);
  if (!format->given)
    format_text(stdout, a);
  else if (format->number == OPTIONS_NEVER)
    format_never(stdout, a);
  else if (format->number == OPTIONS_HOA)
    format_hoa(stdout, a);
  else
    format_dot(stdout, a);
}

/* A never claim is Promela, which accepts no braces around an expression. */
static enum ltl_mode mode_of(const struct options *o) {
  const struct option_value *format = &o->value[OPTION_FORMAT];
  if (o->is_for_spin)
    return LTL_AS_SPIN;
  return format->given && format->number == OPTIONS_NEVER ? LTL_BRACES : LTL_USUAL;
}

static bool from_formula(struct translation *w) {
  struct loaded *l = &w->loaded;
  struct format_automaton *a = &w->automaton;
  const char *text = w->o->operand[0];
  const char *why = NULL;
  if (strlen(text) > SOURCE_MAX)
    return loaded_fail(l, EXIT_INVALID, "the formula is too long");
  const struct source *source = source_make(l->arena, "formula", text, (uint32_t)strlen(text));
  const struct ltl_formula *f = ltl_parse_as(mode_of(w->o), l->arena, l->diag, source, NULL);
  if (f == NULL)
    return fail_with_messages(w);
  loaded_print_diag(l, l->diag);
  a->buchi = translate(l->arena, f->root, &w->how, &why);
  if (a->buchi == NULL)
    return loaded_fail(l, EXIT_INVALID, "the automaton of this formula is too large: %s", why);
  a->formula = source_squeeze(l->arena, (struct span){source, 0, source->length}, UINT32_MAX);
  if (w->how.negated)
    a->formula = arena_printf(l->arena, "!(%s)", a->formula);
  a->n_atoms = f->n_atoms;
  a->atom = f->atom;
  a->stutter_invariant = is_stutter_invariant(w, f->root);
  print(w);
  return true;
}

/* Prints each automaton of the file, after the simplifications and the conversion of acceptance
 * that a translated formula gets. */
static bool from_file(struct translation *w) {
  struct loaded *l = &w->loaded;
  const char *why = NULL;
  if (w->how.negated)
    return loaded_fail(l, EXIT_INVALID,
                       "--negate needs a formula: automata cannot be complemented");
  const struct source *source = source_read(l->arena, w->o->operand[0], &why);
  if (source == NULL)
    return loaded_fail(l, EXIT_INVALID, "%s: %s", w->o->operand[0], why);
  const struct hoa *hoa = hoa_read(l->arena, l->diag, source);
  if (hoa == NULL)
    return fail_with_messages(w);
  loaded_print_diag(l, l->diag);
  for (; hoa != NULL; hoa = hoa->next) {
    w->automaton.buchi = translate_reduce(hoa->buchi, &w->how);
    w->automaton.formula = hoa->name[0] != '\0' ? hoa->name : w->o->operand[0];
    w->automaton.n_atoms = hoa->n_atoms;
    w->automaton.atom = hoa->atom;
    w->automaton.stutter_invariant = hoa->stutter_invariant;
    print(w);
  }
  return true;
}

/* True if the operand names a HOA file, judged by extension or content. The name of any other
 * file is read as a formula, with a warning. */
static bool names_automaton(struct translation *w) {
  const char *word = w->o->operand[0], *why = NULL;
  struct stat info;
  if (language_is_automaton(word))
    return true;
  if (w->o->is_for_spin || strcmp(word, "-") == 0 || stat(word, &info) != 0 ||
      !S_ISREG(info.st_mode))
    return false;
  const struct source *source = source_read(w->loaded.arena, word, &why);
  if (source != NULL && language_find_word(source, "HOA", 0) != 0 &&
      strstr(source->text, "--BODY--") != NULL)
    return true;
  diag_warning(w->loaded.diag, (struct span){0},
               "'%.200s' is read as a formula: the file of this name holds no HOA automaton",
               word);
  diag_hint(w->loaded.diag, "to translate a formula in a file, write \"$(cat FILE)\"");
  return false;
}

static bool run(struct translation *w) {
  jmp_buf at;
  if (setjmp(at) != 0) {
    arena_guard(w->loaded.arena, NULL);
    return loaded_fail(&w->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
  }
  arena_guard(w->loaded.arena, &at);
  w->how = how(w->o);
  const bool ok = names_automaton(w) ? from_file(w) : from_formula(w);
  arena_guard(w->loaded.arena, NULL);
  return ok;
}

/* With `asserts`, a never claim fails an assertion instead of ending, as Spin's claims do. */
int command_automaton(const struct options *o) {
  struct translation w = {.o = o, .automaton.asserts = o->is_for_spin};
  const bool ok = loaded_start(&w.loaded, o) && run(&w);
  loaded_close(&w.loaded);
  return ok ? 0 : w.loaded.status;
}
