/* help.c - help texts and the manual page (in troff), all printed from options.def.
 *
 * A command's short help fits a screen of 24 lines and 80 columns. The long help lists all
 * options, and the values that they take. It begins with the command's own options; `check`
 * begins with its common ones, and has the others in groups.
 */
#include "cli/help/help.h"
#include "options/method_names.h"

#include "base/terminal.h"

#include <string.h>

#define HELP_COLUMN      31
#define HELP_WIDTH       79 /* unless the terminal is narrower */
#define NAMES_COLUMN     24
#define VALUES_COLUMN    16
#define HELP_NAMES       400
#define HELP_MAX_OPTIONS 20u

static int width_for(FILE *out) {
  const uint32_t columns = terminal_columns(out);
  return columns > 0 && columns < HELP_WIDTH ? (int)columns : HELP_WIDTH;
}

/* `commands` has one bit per command, and flags such as OPTIONS_RARE. */
static bool takes(enum command command, uint32_t option) {
  return options_entry((enum option)option)->commands >> command & 1;
}

/* Prints "  -o, --output FILE", padded to the column of the descriptions. An argument that does
 * not fit becomes "WHAT", and the result false. */
static bool help_left(const struct option_entry *e, FILE *out) {
  int n = e->letter != '\0' ? fprintf(out, "  -%c, --%s", e->letter, e->name)
                            : fprintf(out, "  --%s", e->name);
  const bool fits = n + 1 + (int)strlen(e->argument) < HELP_COLUMN;
  if (e->kind != OPTION_FLAG)
    n += fprintf(out, " %s", fits ? e->argument : "WHAT");
  fprintf(out, "%*s", n < HELP_COLUMN ? HELP_COLUMN - n : 1, "");
  return fits;
}

/* True if the command has more options than fit; rare ones are then listed by name only. */
static bool is_crowded(enum command command) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < OPTIONS; i++)
    if (takes(command, i))
      n++;
  return n > HELP_MAX_OPTIONS;
}

static void help_rare(enum command command, FILE *out) {
  int column = fprintf(out, "More, see cairn help %s:", options_command(command)->name);
  for (uint32_t i = 0; i < OPTIONS; i++) {
    const struct option_entry *e = options_entry((enum option)i);
    if (!takes(command, i) || !(e->commands & OPTIONS_RARE) ||
        (e->commands & OPTIONS_UNLISTED) || i == OPTION_HELP)
      continue;
    if (column + 3 + (int)strlen(e->name) > width_for(out))
      column = fprintf(out, "\n ") - 1;
    column += fprintf(out, " --%s", e->name);
  }
  fputc('\n', out);
}

/* Prints wrapped text from *column on. Further lines are indented by `left`. */
static void help_wrapped(const char *text, int left, int *column, FILE *out) {
  const int width = width_for(out);
  while (*text != '\0') {
    int n = (int)strcspn(text, " ");
    if (*column > left && *column + 1 + n > width) {
      fprintf(out, "\n%*s", left, "");
      *column = left;
    }
    *column += fprintf(out, "%s%.*s", *column > left ? " " : "", n, text);
    text += n + (text[n] == ' ' ? 1 : 0);
  }
}

static void help_option(const struct option_entry *e, bool all, FILE *out) {
  const bool fits = help_left(e, out);
  fprintf(out, e->fallback[0] != '\0' ? "%s [%s]\n" : "%s%s\n", e->help, e->fallback);
  if (fits || !all)
    return;
  char values[HELP_NAMES];
  snprintf(values, sizeof values, "WHAT: %s", e->argument);
  for (char *bar = values; (bar = strchr(bar, '|')) != NULL;)
    *bar = ' ';
  int column = fprintf(out, "%*s", HELP_COLUMN, "");
  help_wrapped(values, HELP_COLUMN, &column, out);
  fputc('\n', out);
}

/* The rare options of `check`. The last group has those that no other names. */
static const struct {
  const char *title, *names;
} groups[] = {
    {"Properties",
     " claim-file no-deadlock keep-going fail-fast expect max-errors fail-vacuous vary-all "},
    {"Output", " trail all-trails junit stats profile warn diagnostics force color help "},
    {"Limits and long runs",
     " threads mpi disk disk-folder checkpoint resume max-states max-depth max-visits "},
    {"Promela", " include no-xr-xs send-full end-queues allow-c link spin "},
    {"Petri nets", " queries shortcuts token-bits underlying-net "},
    {"Testing Cairn itself", " plan-after move-after check no-audit self-check "},
    {"Search methods", ""}};
enum { GROUPS = sizeof groups / sizeof *groups };

static uint32_t group_of(const struct option_entry *e) {
  char word[HELP_NAMES];
  uint32_t g = 0;
  snprintf(word, sizeof word, " %s ", e->name);
  while (g + 1 < GROUPS && strstr(groups[g].names, word) == NULL)
    g++;
  return g;
}

static void help_option_of(enum command command, enum option option, bool all, FILE *out) {
  struct option_entry e = *options_entry(option);
  if (option == OPTION_VARY && command != COMMAND_CHECK && command != COMMAND_MUTATE) {
    e.argument = "NAME=VALUE";
    e.help = "replace the model's #define; repeatable";
  }
  help_option(&e, all, out);
}

/* Whether the option is one of the command's own, as opposed to those that it shares with
 * `check` or that describe the model. */
static bool is_own(enum command command, enum option option) {
  return takes(command, option) && !takes(COMMAND_CHECK, option) &&
         !(options_entry(option)->commands & OPTIONS_MODEL);
}

static void help_own_first(enum command command, FILE *out) {
  for (enum option i = 0; i < OPTIONS; i++)
    if (is_own(command, i))
      help_option_of(command, i, true, out);
  for (enum option i = 0; i < OPTIONS; i++)
    if (takes(command, i) && !is_own(command, i))
      help_option_of(command, i, true, out);
}

static bool is_rare(enum option option) {
  return (options_entry(option)->commands & OPTIONS_RARE) != 0;
}

static void help_check_in_groups(FILE *out) {
  for (enum option i = 0; i < OPTIONS; i++)
    if (takes(COMMAND_CHECK, i) && !is_rare(i))
      help_option(options_entry(i), true, out);
  for (uint32_t g = 0; g < GROUPS; g++) {
    fprintf(out, "\n%s\n", groups[g].title);
    for (enum option i = 0; i < OPTIONS; i++)
      if (takes(COMMAND_CHECK, i) && is_rare(i) && group_of(options_entry(i)) == g)
        help_option(options_entry(i), true, out);
  }
}

static void help_short(enum command command, FILE *out) {
  const bool crowded = is_crowded(command);
  for (enum option i = 0; i < OPTIONS; i++)
    if (takes(command, i) && !(crowded && is_rare(i)))
      help_option_of(command, i, false, out);
  if (crowded)
    help_rare(command, out);
}

static void help_options(enum command command, bool all, FILE *out) {
  if (!all)
    help_short(command, out);
  else if (command == COMMAND_CHECK)
    help_check_in_groups(out);
  else
    help_own_first(command, out);
}

/* Lists the methods of each option. `--store help` and the like describe them. */
static void help_values(enum command command, FILE *out) {
  char names[HELP_NAMES], left[HELP_NAMES];
  for (uint32_t i = 0; i < OPTIONS; i++) {
    struct method_value v;
    if (!takes(command, i) || !method_value((enum option)i, 0, &v))
      continue;
    method_names_list((enum option)i, names, sizeof names);
    snprintf(left, sizeof left, "--%s:", options_entry((enum option)i)->name);
    int column = fprintf(out, "%-*s", VALUES_COLUMN, left);
    help_wrapped(names, VALUES_COLUMN, &column, out);
    fputc('\n', out);
  }
}

void options_help(enum command command, bool all, FILE *out) {
  const struct command_entry *c = options_command(command);
  if (command != COMMAND_NONE) {
    fprintf(out, "cairn %s%s%s: %s\n", c->name, c->most > 0 ? " " : "", c->operands,
            c->summary);
    help_options(command, all, out);
    if (all)
      help_values(command, out);
    if (command == COMMAND_CHECK)
      fputs("Example: cairn check models/lock.pml -D FIXED --ltl '[] (inside <= 1)'\n"
            "Exit: 0 verified, 1 violated, 2 usage or model error, 3 inconclusive\n",
            out);
    if (command == COMMAND_MUTATE)
      fputs("A comment on its line accepts a change: /* cairn mutate: accept */\n"
            "Exit: 0 none unnoticed, 1 unnoticed, 2 wrong or violated model, 3 undecided\n",
            out);
    if (command == COMMAND_CONFORM)
      fputs("Example: cairn conform lock.pml run.log --ignore '^[0-9:.]+'\n"
            "Exit: 0 conforms, 1 does not, 2 usage or model error, 3 inconclusive\n",
            out);
    if (command == COMMAND_COVER)
      fputs("Exit: 0 all covered or unreachable, 2 usage or model error, 3 undecided\n", out);
    if (command == COMMAND_TEST)
      fputs("A check is a comment such as /* cairn test: -D BROKEN --expect violated */\n"
            "Exit: 0 all passed, 1 unexpected verdict, 2 invalid check, 3 inconclusive\n",
            out);
    return;
  }
  fprintf(out, "cairn: %s\n", c->summary);
  for (uint32_t i = 1; i < COMMANDS; i++) {
    c = options_command((enum command)i);
    int n = fprintf(out, "  cairn %s %s", c->name, c->operands);
    fprintf(out, "%*s%s\n", HELP_COLUMN - n, "", c->summary);
  }
  fputs("\n", out);
  help_options(COMMAND_NONE, all, out);
  fputs("\ncairn help COMMAND lists a command's options; start with cairn check MODEL\n", out);
}

void options_help_names(enum option option, FILE *out) {
  const struct option_entry *e = options_entry(option);
  struct method_value v;
  int column = 0;
  fprintf(out, "--%s: %s\n", e->name, e->help);
  for (uint32_t i = 0; method_value(option, i, &v); i++) {
    int n =
        fprintf(out, "  %s%s", v.form, strcmp(v.form, e->fallback) == 0 ? " (default)" : "");
    if (n >= NAMES_COLUMN)
      n = fprintf(out, "\n") - 1;
    fprintf(out, "%*s", NAMES_COLUMN - n, "");
    column = NAMES_COLUMN;
    help_wrapped(v.summary, NAMES_COLUMN, &column, out);
    if (v.argument[0] != '\0')
      column += fprintf(out, ";");
    help_wrapped(v.argument, NAMES_COLUMN, &column, out);
    fputc('\n', out);
  }
  column = 0;
  help_wrapped(e->more, 0, &column, out);
  fputs(column > 0 ? "\n" : "", out);
}

/* ---- manual page ---- */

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

void options_man(FILE *out, const char *version) {
  fprintf(out, ".TH CAIRN 1 \"\" \"cairn %s\" \"User Commands\"\n.SH NAME\n", version);
  fprintf(out, "cairn \\- ");
  man_text(options_command(COMMAND_NONE)->summary, out);
  fputs("\n.SH SYNOPSIS\n", out);
  for (uint32_t i = 1; i < COMMANDS; i++) {
    const struct command_entry *c = options_command((enum command)i);
    fprintf(out, ".B cairn %s\n[\\fIoptions\\fR] \\fI%s\\fR\n.br\n", c->name, c->operands);
  }
  fputs(".SH DESCRIPTION\n"
        "Cairn reads a model, visits every reachable state, and either proves the model's\n"
        "properties or shows a counterexample. A search that stops at a limit is reported\n"
        "as inconclusive, never as verified.\n.SH COMMANDS\n",
        out);
  for (uint32_t i = 1; i < COMMANDS; i++) {
    const struct command_entry *c = options_command((enum command)i);
    fprintf(out, ".TP\n.B %s \\fI%s\\fR\n", c->name, c->operands);
    man_text(c->summary, out);
    fputs(".\n", out);
  }
  fputs(".SH OPTIONS\n", out);
  for (uint32_t i = 0; i < OPTIONS; i++)
    if (options_entry((enum option)i)->commands != 1u << COMMAND_NONE)
      man_option((enum option)i, out);
  fputs(".SH EXIT STATUS\n"
        ".TP\n.B 0\nThe search was exact and found no error. For other commands, success.\n"
        ".TP\n.B 1\nA property is violated, or a random simulation reached an error.\n"
        ".TP\n.B 2\nThe command line or the model has an error.\n"
        ".TP\n.B 3\nInconclusive: a limit was reached, the search was interrupted, a property\n"
        "of the model was not checked, a lossy store found no error, or the\n"
        "output could not be written.\n"
        ".SH EXAMPLES\n"
        ".nf\ncairn check model.dve\n"
        "cairn check \\-\\-invariant 'P_0.CS + P_1.CS <= 1' \\-\\-json \\- model.dve\n"
        "cairn trail model.dve model.trail\n.fi\n",
        out);
}
