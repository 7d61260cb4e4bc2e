/* help.c - help texts, printed from options.def and from pages of the manual.
 *
 * A command's short help fits a screen of 24 lines and 80 columns. The long help lists all
 * options, and the values that they take. It begins with the command's own options; `check`
 * begins with its common ones, and has the others in groups.
 */
#include "cli/help/help.h"
#include "cli/help/groups.h"
#include "cli/help/topics.h"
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
  if (groups_is_borrowed(option))
    return command == COMMAND_CONFORM || command == COMMAND_COVER;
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

static bool is_rare(enum command command, enum option option) {
  return (options_entry(option)->commands & OPTIONS_RARE) != 0 ||
         (groups_is_borrowed(option) && !is_own(command, option));
}

static void help_check_in_groups(FILE *out) {
  for (uint32_t g = 0; groups_title(g) != NULL; g++) {
    if (g > 0)
      fprintf(out, "\n%s\n", groups_title(g));
    for (enum option i = 0; i < OPTIONS; i++)
      if (takes(COMMAND_CHECK, i) && groups_find(i) == g)
        help_option(options_entry(i), true, out);
  }
}

static void help_short(enum command command, FILE *out) {
  const bool crowded = is_crowded(command);
  for (enum option i = 0; i < OPTIONS; i++)
    if (takes(command, i) && !(crowded && is_rare(command, i)))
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
            "Exit: 0 verified, 1 violated, 2 invalid command or model, 3 inconclusive\n",
            out);
    if (command == COMMAND_MUTATE)
      fputs("A comment on its line accepts a change: /* cairn mutate: accept */\n"
            "Exit: 0 none unnoticed, 1 unnoticed, 2 wrong or violated model, 3 undecided\n",
            out);
    if (command == COMMAND_CONFORM)
      fputs("Example: cairn conform lock.pml run.log --ignore '^[0-9:.]+'\n"
            "Exit: 0 conforms, 1 does not, 2 invalid command or model, 3 inconclusive\n",
            out);
    if (command == COMMAND_COVER)
      fputs("Exit: 0 all covered or unreachable, 2 invalid command or model, 3 undecided\n",
            out);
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
  fputs("Start with cairn check MODEL. See cairn help COMMAND|promela|patterns|fairness\n",
        out);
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

bool options_help_topic(const char *name, FILE *out) {
  for (const struct topic *t = topics; t->name != NULL; t++)
    if (strcmp(t->name, name) == 0) {
      fputs(t->text, out);
      return true;
    }
  return false;
}
