/* arguments.c - parses the command line according to the table in options.def.
 *
 * It does not use getopt, because the table also gives each option's commands, ranges and
 * choices, and because unknown words get a suggestion. Nothing is allocated: values point into
 * argv.
 *
 * OPTIONS, the number of options, also stands for none.
 */
#include "options/options.h"

#include "options/option_values.h"
#include "options/spin_words.h"

#include "base/diag.h"

#include <stddef.h>
#include <string.h>

/* ---- arguments ---- */

/* Reports an unknown option, and suggests a similar one of this command, but never its
 * opposite. */
static bool unknown_option(struct options *o, const char *name, int length) {
  const char *names[OPTIONS], *defaults[OPTIONS];
  uint32_t n = 0, n_defaults = 0;
  char word[64];
  snprintf(word, sizeof word, "%.*s", length, name);
  for (uint32_t i = 0; i < OPTIONS; i++) {
    const struct option_entry *e = options_entry((enum option)i);
    const bool negates = strncmp(e->name, "no-", 3) == 0;
    if (!(e->commands >> o->command & 1))
      continue;
    if (strncmp(word, "no", 2) == 0 &&
        strcmp(word + 2 + (word[2] == '-' ? 1 : 0), e->name) == 0)
      return e->kind == OPTION_FLAG
                 ? options_fail(o, "unknown option '--%.40s'; that is the default", word)
                 : options_fail(o, "unknown option '--%.40s'; did you mean '--%s %s'?", word,
                                e->name,
                                strstr(e->argument, "none") != NULL ? "none" : e->argument);
    if (negates == (strncmp(word, "no", 2) == 0))
      names[n++] = e->name;
    else if (negates)
      defaults[n_defaults++] = e->name + 3;
  }
  const char *closest = diag_closest(word, names, n);
  const char *usual = diag_closest(word, defaults, n_defaults);
  if (usual != NULL && (closest == NULL || strcmp(usual, word) == 0))
    return options_fail(o, "unknown option '--%.40s'; %s", word,
                        strcmp(usual, "deadlock") == 0
                            ? "deadlocks are checked by default in Promela, and otherwise with "
                              "--property deadlock"
                            : "that is the default");
  if (closest != NULL)
    return options_fail(o, "unknown option '--%.40s'; did you mean '--%s'?", word, closest);
  return options_fail(o, "unknown option '--%.40s'", word);
}

/* Options of different commands may share a name. Prefers the one of this command. */
static enum option find_option(enum command command, const char *name, size_t length) {
  enum option found = OPTIONS;
  for (uint32_t i = 0; i < OPTIONS; i++)
    if (strlen(options_entry((enum option)i)->name) == length &&
        memcmp(options_entry((enum option)i)->name, name, length) == 0 &&
        (found == OPTIONS || (options_entry((enum option)i)->commands >> command & 1)))
      found = (enum option)i;
  return found;
}

static enum option find_letter(enum command command, char letter) {
  for (enum option i = 0; letter != '\0' && i < OPTIONS; i++)
    if (options_entry(i)->letter == letter)
      return find_option(command, options_entry(i)->name, strlen(options_entry(i)->name));
  return OPTIONS;
}

/* Parses the option at argv[*at], and advances *at if the next argument is its value. */
static bool take_option(struct options *o, int argc, char **argv, int *at) {
  const char *word = argv[*at];
  const char *equals = NULL;
  enum option option;
  if (word[1] == '-') {
    size_t length = strcspn(word + 2, "=");
    equals = word[2 + length] == '=' ? word + 3 + length : NULL;
    option = find_option(o->command, word + 2, length);
    if (option == OPTIONS)
      return unknown_option(o, word + 2, (int)(length > 60 ? 60 : length));
  } else {
    option = find_letter(o->command, word[1]);
    if (option == OPTIONS)
      return options_fail(o, "unknown option '%.40s'%s", word, spin_words_hint(o, word));
    if (word[2] != '\0' && options_entry(option)->kind == OPTION_FLAG)
      return options_fail(o, "'%.40s': give each short option separately", word);
    equals = word[2] != '\0' ? word + 2 : NULL;
  }
  const struct option_entry *e = options_entry(option);
  if (!(e->commands >> o->command & 1)) {
    const char *where = o->command == COMMAND_NONE ? "here" : "with this command";
    return options_fail(o, "--%s has no effect %s", e->name, where);
  }
  if (e->kind == OPTION_FLAG && equals != NULL)
    return options_fail(o, "--%s takes no value", e->name);
  if (e->kind != OPTION_FLAG && equals == NULL) {
    if (*at + 1 >= argc)
      return options_fail(o, "--%s needs a value: %s", e->name, e->argument);
    equals = argv[++*at];
  }
  o->given[o->n_given++] = (struct option_given){option, equals};
  return option_values_take(o, option, equals);
}

static bool take_command(struct options *o, const char *word) {
  const char *names[COMMANDS];
  for (uint32_t i = 1; i < COMMANDS; i++) {
    names[i - 1] = options_command((enum command)i)->name;
    if (strcmp(word, options_command((enum command)i)->name) == 0) {
      o->command = (enum command)i;
      return true;
    }
  }
  const char *closest = diag_closest(word, names, COMMANDS - 1);
  if (closest != NULL)
    return options_fail(o, "unknown command '%.60s'; did you mean '%s'?", word, closest);
  if (strchr(word, '.') != NULL || strchr(word, '/') != NULL)
    return options_fail(o, "unknown command '%.60s'; did you mean 'cairn check %.60s'?", word,
                        word);
  return options_fail(o, "unknown command '%.60s'; see cairn --help", word);
}

static bool take_operand(struct options *o, const char *word) {
  const struct command_entry *command = options_command(o->command);
  if (o->n_operands >= command->most) {
    if (o->command == COMMAND_NONE)
      return options_fail(o, "unexpected '%.60s'", word);
    return options_fail(o, "unexpected '%.60s': cairn %s takes %s", word, command->name,
                        command->most > 0 ? command->operands : "no arguments");
  }
  if (*word == '\0')
    return options_fail(o, o->command == COMMAND_AUTOMATON
                               ? "the formula is empty: write one such as '[] p'"
                               : "a file name is empty");
  /* Options and operands together are at most argc, so the two ends of the buffer never
   * meet. */
  if (o->n_operands < sizeof o->operand / sizeof *o->operand)
    o->operand[o->n_operands] = word;
  o->last_operand[-(ptrdiff_t)o->n_operands++].text = word;
  return true;
}

/* ---- the command line ---- */

static bool take_words(struct options *o, int argc, char **argv, int at) {
  bool only_operands = false, ok = true;
  for (; at < argc; at++) {
    const char *word = argv[at];
    if (!only_operands && strcmp(word, "--") == 0)
      only_operands = true;
    else if (!only_operands && word[0] == '-' && word[1] != '\0')
      ok &= take_option(o, argc, argv, &at);
    else
      ok &= take_operand(o, word);
  }
  return ok;
}

/* The option that was given "help" in place of a method, or OPTIONS. */
static enum option find_help_topic(const struct options *o) {
  for (uint32_t i = 0; i < o->n_given; i++) {
    const enum option option = o->given[i].option;
    const enum option_kind kind = options_entry(option)->kind;
    const bool names = kind == OPTION_SPEC || kind == OPTION_SPECS || kind == OPTION_METHOD ||
                       option == OPTION_STORES || option == OPTION_ORDERS ||
                       option == OPTION_REDUCTIONS;
    if (names && strcmp(o->given[i].text, "help") == 0)
      return o->given[i].option;
  }
  return OPTIONS;
}

/* Options fill `buffer` from the front, and operands from the back. */
bool options_read(struct options *o, int argc, char **argv, struct option_given *buffer) {
  memset(o, 0, sizeof *o);
  o->messages = stderr;
  o->given = buffer;
  o->last_operand = &buffer[argc > 0 ? argc - 1 : 0];
  o->program = argc > 0 && argv[0][0] != '\0' ? argv[0] : "cairn";
  int at = 1;
  if (at >= argc)
    return options_fail(o, "a command is missing");
  if (argv[at][0] != '-' && !take_command(o, argv[at++]))
    return false;
  bool ok = take_words(o, argc, argv, at);
  o->help_about = find_help_topic(o);
  o->wants_help = o->value[OPTION_HELP].given || o->help_about != OPTIONS;
  if (o->wants_help)
    return true;
  if (!ok)
    return false;
  if (o->command == COMMAND_NONE && o->n_given == 0)
    return options_fail(o, "a command is missing");
  option_values_set_defaults(o);
  const struct command_entry *command = options_command(o->command);
  if (o->n_operands < command->least) {
    const char *missing = command->operands;
    for (uint32_t i = 0; i < o->n_operands; i++)
      missing += strcspn(missing, " ") + 1;
    return options_fail(o, "%.*s is missing: cairn %s %s", (int)strcspn(missing, " ."), missing,
                        command->name, command->operands);
  }
  return true;
}

bool options_add(struct options *o, const char *word) {
  char *argv[] = {(char *)(uintptr_t)word};
  int at = 0;
  return take_option(o, 1, argv, &at);
}
