/* man_page.c - the man page in troff, printed from options.def.
 *
 * It has a section for each command. An option is described under the first command that takes
 * it, and only named under the others. tools/options.py makes the manual's page of options from
 * it.
 */
#include "cli/help/groups.h"
#include "cli/help/help.h"
#include "options/method_names.h"

#include <ctype.h>

/* Escapes text for troff: hyphens, backslashes, and a leading dot or quote. */
static void man_text(const char *text, FILE *out) {
  for (const char *c = text; *c != '\0'; c++) {
    if (*c == '-')
      fputs("\\-", out);
    else if (*c == '\\')
      fputs("\\e", out);
    else if (c == text && (*c == '.' || *c == '\''))
      fprintf(out, "\\&%c", *c);
    else
      fputc(*c, out);
  }
}

static void man_option(enum option option, FILE *out) {
  const struct option_entry *e = options_entry(option);
  struct method_value v;
  fputs(".TP\n.B ", out);
  if (e->letter != '\0')
    fprintf(out, "\\-%c, ", e->letter);
  fputs("\\-\\-", out);
  man_text(e->name, out);
  if (e->kind != OPTION_FLAG)
    fprintf(out, " \\fI%s\\fR", e->argument);
  fputs("\n", out);
  man_text(e->help, out);
  fputs(".\n", out);
  if (e->more[0] != '\0') {
    man_text(e->more, out);
    fputs("\n", out);
  }
  for (uint32_t i = 0; method_value(option, i, &v); i++) {
    fputs(".br\n\\fB", out);
    man_text(v.form, out);
    fputs("\\fR: ", out);
    man_text(v.summary, out);
    fputs(v.argument[0] != '\0' ? "; " : "", out);
    man_text(v.argument, out);
    fputs(".\n", out);
  }
  if (e->fallback[0] != '\0') {
    fputs(".br\nDefault: ", out);
    man_text(e->fallback, out);
    fputs(".\n", out);
  }
  fputs("Commands:", out);
  const char *comma = "";
  for (uint32_t i = 1; i < COMMANDS; i++)
    if (e->commands >> i & 1) {
      fprintf(out, "%s %s", comma, options_command((enum command)i)->name);
      comma = ",";
    }
  fputs(".\n", out);
}

static bool takes(enum command command, enum option option) {
  return options_entry(option)->commands >> command & 1;
}

/* The first command that takes the option. */
static enum command owner_of(enum option option) {
  for (enum command c = COMMAND_NONE + 1; c < COMMANDS; c++)
    if (takes(c, option))
      return c;
  return COMMAND_NONE;
}

static void man_groups_of_check(FILE *out) {
  for (uint32_t g = 0; groups_title(g) != NULL; g++) {
    fprintf(out, ".SS %s\n", groups_title(g));
    for (enum option i = 0; i < OPTIONS; i++)
      if (takes(COMMAND_CHECK, i) && groups_find(i) == g)
        man_option(i, out);
  }
}

static void man_shared_options(enum command command, FILE *out) {
  uint32_t n = 0;
  if (command == COMMAND_MUTATE) {
    fputs(".PP\nIt also takes most options of cairn check.\n", out);
    return;
  }
  for (enum option i = 0; i < OPTIONS; i++)
    if (takes(command, i) && owner_of(i) != command && i != OPTION_HELP) {
      fputs(n++ == 0 ? ".PP\nIt also takes these options, which are described above: \\-\\-"
                     : ", \\-\\-",
            out);
      man_text(options_entry(i)->name, out);
    }
  fputs(n > 0 ? ".\n" : "", out);
}

static void man_command(enum command command, FILE *out) {
  const struct command_entry *c = options_command(command);
  fputs(".SH CAIRN ", out);
  for (const char *at = c->name; *at != '\0'; at++)
    fputc(toupper((unsigned char)*at), out);
  fprintf(out, "\n.B cairn %s\n[\\fIoptions\\fR] \\fI%s\\fR\n.PP\n%c", c->name, c->operands,
          toupper((unsigned char)*c->summary));
  man_text(c->summary + 1, out);
  fputs(".\n", out);
  if (command == COMMAND_CHECK) {
    man_groups_of_check(out);
    return;
  }
  for (enum option i = 0; i < OPTIONS; i++)
    if (owner_of(i) == command)
      man_option(i, out);
  man_shared_options(command, out);
}

static const char description[] =
    ".SH DESCRIPTION\n"
    "Cairn reads a model in Promela, DVE, PNML or C, and either proves the model's properties\n"
    "or shows a run that breaks one. A search that stops at a limit is reported as\n"
    "inconclusive, never as verified. This page lists the options of each command.\n"
    ".SH EXAMPLES\n"
    ".TP\ncairn check lock.pml\nCheck the assertions, deadlocks and formulas of a model.\n"
    ".TP\ncairn trail lock.pml lock.trail \\-\\-chart\nShow the counterexample as a chart.\n"
    ".TP\ncairn check lock.pml \\-D FIXED \\-\\-ltl '[]<> !busy'\nDefine a macro, and check a "
    "formula.\n"
    ".TP\ncairn check telephone.pml \\-\\-vary PHONES=2..3\nCheck a model at several sizes.\n"
    ".PP\nThese models are in the folder models of the manual.\n";

static const char ending[] =
    ".SH EXIT STATUS\n"
    ".TP\n.B 0\nThe search was exact and found no error. For other commands, success.\n"
    ".TP\n.B 1\nA property is violated, or a random simulation reached an error.\n"
    ".TP\n.B 2\nThe command line or the model has an error.\n"
    ".TP\n.B 3\nInconclusive: a limit was reached, the search was interrupted, a property\n"
    "of the model was not checked, a lossy store found no error, or the\n"
    "output could not be written.\n"
    ".SH SEE ALSO\n"
    "The manual begins at share/doc/cairn/docs/README.md below the prefix of the "
    "installation,\n"
    "and at docs/README.md in the source. It has a tutorial.\n"
    ".PP\ncairn help promela, cairn help patterns and cairn help fairness print three of its "
    "pages.\n";

void options_man(FILE *out, const char *version) {
  fprintf(out, ".TH CAIRN 1 \"\" \"cairn %s\" \"User Commands\"\n.SH NAME\n", version);
  fprintf(out, "cairn \\- ");
  man_text(options_command(COMMAND_NONE)->summary, out);
  fputs("\n.SH SYNOPSIS\n.B cairn\n\\fIcommand\\fR [\\fIoptions\\fR] \\fIoperands\\fR\n", out);
  for (enum command i = COMMAND_NONE + 1; i < COMMANDS; i++) {
    fprintf(out, ".TP\n.B %s\n", options_command(i)->name);
    man_text(options_command(i)->summary, out);
    fputc('\n', out);
  }
  fputs(description, out);
  for (enum command i = COMMAND_NONE + 1; i < COMMANDS; i++)
    man_command(i, out);
  fputs(ending, out);
}
