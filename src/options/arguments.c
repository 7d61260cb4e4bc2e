/* arguments.c - parses the command line according to the table in options.def.
 *
 * It does not use getopt, because the table also gives each option's commands, ranges and
 * choices, and because unknown words get a suggestion. Nothing is allocated: values point into
 * argv.
 *
 * OPTIONS, the number of options, also stands for none.
 */
#include "options/options.h"
#include "options/spin_words.h"

#include "base/ascii.h"
#include "base/diag.h"

#include <errno.h>
#include <math.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

/* ---- the values of options ---- */

/* Parses the values of options.
 *
 * Each take_*() function fills in the value, or records a message with options_fail() and
 * returns false.
 */

/* Parses digits and sets *end after them. False if there are none or the number overflows. */
static bool parse_digits(const char *text, uint64_t *number, const char **end) {
  char *after;
  errno = 0;
  *number = strtoull(text, &after, 10);
  *end = after;
  return ascii_is_digit(*text) && errno == 0;
}

/* Parses digits with an optional point, and returns what follows; NULL if that is not the form
 * of the number. The locale is "C": the program sets no other, and the library selects it. */
static const char *parse_decimal(const char *text, double *number) {
  char *end;
  *number = strtod(text, &end);
  return end > text && end == text + strspn(text, "0123456789.") ? end : NULL;
}

/* If the option's argument is "N|auto", "auto" gives 0. */
static bool take_number(struct options *o, const struct option_entry *e, const char *text,
                        struct option_value *value) {
  const bool has_auto = strcmp(e->argument, "N|auto") == 0;
  const char *end;
  if (has_auto && strcmp(text, "auto") == 0)
    return true;
  if (!parse_digits(text, &value->number, &end) || *end != '\0')
    return options_fail(o, "--%s needs a number%s, not '%.60s'", e->name,
                        has_auto ? " or auto" : "", text);
  if (value->number < e->low || value->number > e->high)
    return options_fail(o, "--%s must be from %llu to %llu, not '%.30s'", e->name,
                        (unsigned long long)e->low, (unsigned long long)e->high, text);
  return true;
}

/* Parses a size with an optional unit in either case (clearing bit 0x20 gives the capital
 * letter). Decimals need a unit. Saturates at UINT64_MAX. */
static bool parse_size(const char *text, uint64_t *size) {
  static const char units[] = "KMGT";
  double number;
  const char *end = ascii_is_digit(*text) ? parse_decimal(text, &number) : NULL;
  if (end == NULL || end[-1] == '.')
    return false;
  const char *unit = memchr(units, *end & ~0x20, sizeof units - 1);
  if (unit != NULL)
    number = ldexp(number, 10 * (int)(unit - units + 1));
  *size = number < 0x1p64 ? (uint64_t)number : UINT64_MAX;
  return unit != NULL ? end[1] == '\0' : *end == '\0' && strchr(text, '.') == NULL;
}

static bool take_size(struct options *o, const struct option_entry *e, const char *text,
                      struct option_value *value) {
  if (!parse_size(text, &value->number))
    return options_fail(o, "--%s needs a size such as 512M or 1.5G, not '%.60s'", e->name,
                        text);
  if (value->number < e->low)
    return options_fail(o, "--%s %.40s is too small: at least 1M is needed", e->name, text);
  if (value->number > e->high)
    return options_fail(o, "--%s %.40s is more than any machine has", e->name, text);
  return true;
}

/* NAME, NAME:NUMBER, NAME,SIZE or NAME:NUMBER,SIZE; or NAME:WORDS, which the method parses. */
static bool take_method(struct options *o, const struct option_entry *e, const char *text,
                        struct option_value *value) {
  const char *end = text + strcspn(text, ":,");
  if (end == text)
    return options_fail(o, "--%s needs a name, not '%.60s'", e->name, text);
  if (*end == ':' && end[1] == '\0')
    return options_fail(o, "--%s %.60s ends in a colon: leave it out, or see --%s help",
                        e->name, text, e->name);
  if (*end == ':' && end[1] >= 'a' && end[1] <= 'z')
    return true;
  if (*end == ':' &&
      (!parse_digits(end + 1, &value->number, &end) || (*end != '\0' && *end != ',')))
    return options_fail(o, "--%s %.60s: expected a number after the colon", e->name, text);
  if (text[strcspn(text, ":,")] == ':' && (value->number == 0 || value->number > UINT32_MAX))
    return options_fail(o, "--%s %.60s: the number is out of range", e->name, text);
  if (*end == ',' && (!parse_size(end + 1, &value->size) || value->size == 0))
    return options_fail(o, "--%s %.60s: expected a size such as 512M after the comma", e->name,
                        text);
  return true;
}

/* Decimal seconds, as 10 or 0.5. */
static bool take_seconds(struct options *o, const struct option_entry *e, const char *text,
                         struct option_value *value) {
  double seconds;
  const char *end = parse_decimal(text, &seconds);
  if (end == NULL || *end != '\0')
    return options_fail(o, "--%s needs seconds such as 60 or 0.5, not '%.60s'", e->name, text);
  if (!(seconds > (double)e->low) || seconds > (double)e->high)
    return options_fail(o, "--%s must be above 0 and at most 1000000000 seconds, not '%.30s'",
                        e->name, text);
  value->seconds = seconds;
  return true;
}

/* The index of a word among choices separated by "|", or -1. */
static int choice_index(const char *choices, const char *word, size_t length) {
  int index = 0;
  for (const char *c = choices;; index++) {
    size_t n = strcspn(c, "|");
    if (n == length && memcmp(c, word, n) == 0)
      return index;
    if (c[n] == '\0')
      return -1;
    c += n + 1;
  }
}

/* Like choice_index(), for a word that begins with a positive number. The table writes that
 * number as "2". */
static int choice_with_number(const char *choices, const char *word, size_t length,
                              uint64_t *number) {
  char with_two[32];
  const char *end;
  if (!parse_digits(word, number, &end) || *number == 0)
    return -1;
  const int n =
      snprintf(with_two, sizeof with_two, "2%.*s", (int)(length - (size_t)(end - word)), end);
  return n >= (int)sizeof with_two ? -1 : choice_index(choices, with_two, (size_t)n);
}

static bool take_choice(struct options *o, const struct option_entry *e, const char *text,
                        struct option_value *value) {
  int index = choice_index(e->argument, text, strlen(text));
  if (index < 0 && o->command == COMMAND_GRAPH && e == options_entry(OPTION_FORMAT))
    return options_fail(
        o, "--format must be dot or aut, not '%.60s'; dot -Tsvg makes a picture of the first",
        text);
  if (index < 0)
    return options_fail(o, "--%s must be %s, not '%.60s'", e->name, e->argument, text);
  value->number = (uint64_t)index;
  return true;
}

/* Parses a comma-separated list of choices, and sets bit i of `number` for choice i. If choices
 * begin with a number, `size` keeps the smallest one. */
static bool take_choices(struct options *o, const struct option_entry *e, const char *text,
                         struct option_value *value) {
  for (const char *c = text;;) {
    size_t n = strcspn(c, ",");
    uint64_t number;
    int index = choice_with_number(e->argument, c, n, &number);
    if (index >= 0)
      value->size = value->size == 0 || number < value->size ? number : value->size;
    else
      index = choice_index(e->argument, c, n);
    if (index < 0)
      return options_fail(o, "--%s must be %s, not '%.*s'", e->name, e->argument,
                          (int)MIN_OF(n, 60), c);
    value->number |= UINT64_C(1) << index;
    if (c[n] == '\0')
      return true;
    c += n + 1;
  }
}

/* Parses `text`, which is NULL for a flag, into the option's value. On failure, returns
 * false and sets `problem`. Only the kinds that take several values may be repeated. */
static bool take_value(struct options *o, const struct option_entry *e, const char *text,
                       struct option_value *value) {
  if (value->given && e->kind != OPTION_TEXTS && e->kind != OPTION_CHOICES &&
      e->kind != OPTION_SPECS)
    return options_fail(o, "--%s is given twice", e->name);
  value->given = true;
  value->text = text;
  switch (e->kind) {
  case OPTION_FLAG:
    return true;
  case OPTION_TEXT:
  case OPTION_SPEC:
  case OPTION_SPECS:
  case OPTION_TEXTS:
    return *text != '\0' || options_fail(o, "--%s needs a non-empty value", e->name);
  case OPTION_NUMBER:
    return take_number(o, e, text, value);
  case OPTION_SIZE:
    return take_size(o, e, text, value);
  case OPTION_SECONDS:
    return take_seconds(o, e, text, value);
  case OPTION_CHOICE:
    return take_choice(o, e, text, value);
  case OPTION_METHOD:
    return take_method(o, e, text, value);
  case OPTION_CHOICES:
    return take_choices(o, e, text, value);
  }
  return false;
}

/* Fills in the defaults of choices, numbers and methods that were not given. `given` stays
 * false. */
static void set_defaults(struct options *o) {
  for (uint32_t i = 0; i < OPTIONS; i++) {
    const struct option_entry *e = options_entry((enum option)i);
    struct option_value *value = &o->value[i];
    if (value->given || e->fallback[0] == '\0')
      continue;
    if (e->kind == OPTION_CHOICE)
      value->number = (uint64_t)choice_index(e->argument, e->fallback, strlen(e->fallback));
    else if (e->kind == OPTION_NUMBER) {
      const char *end;
      parse_digits(e->fallback, &value->number, &end);
    }
    if (e->kind == OPTION_CHOICE || e->kind == OPTION_METHOD || e->kind == OPTION_SPEC)
      value->text = e->fallback;
  }
}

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
      return unknown_option(o, word + 2, (int)MIN_OF(length, 60));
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
  return take_value(o, e, equals, &o->value[option]);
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
  if (o->n_operands < COUNT_OF(o->operand))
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
  set_defaults(o);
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
