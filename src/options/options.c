/* options.c - the table of commands and options from options.def, and look-ups in a parsed
 * command line. */
#include "options/options.h"

#include "base/arena.h"
#include "base/source.h"

#include <assert.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#define IN_EDITOR    (1u << COMMAND_LSP | 1u << COMMAND_DAP)
#define IN_LSP       (1u << COMMAND_LSP)
#define IN_NONE      (1u << COMMAND_NONE)
#define ONLY_CHECK   (1u << COMMAND_CHECK)
#define IN_MUTATE    (1u << COMMAND_MUTATE)
#define IN_CHECK     (ONLY_CHECK | IN_MUTATE)
#define IN_CONFORM   (1u << COMMAND_CONFORM)
#define IN_COVER     (1u << COMMAND_COVER)
#define IN_RUNS      (IN_CONFORM | IN_COVER)
#define IN_TEST      (1u << COMMAND_TEST)
#define IN_SIM       (1u << COMMAND_SIM)
#define IN_TRAIL     (1u << COMMAND_TRAIL)
#define IN_INFO      (1u << COMMAND_INFO)
#define IN_GRAPH     (1u << COMMAND_GRAPH)
#define IN_EXPAND    (1u << COMMAND_EXPAND)
#define IN_AUTOMATON (1u << COMMAND_AUTOMATON)
#define IN_BENCH     (1u << COMMAND_BENCH)
#define RARE         OPTIONS_RARE
#define UNLISTED     (OPTIONS_RARE | OPTIONS_UNLISTED)
#define MODEL        OPTIONS_MODEL

static const struct option_entry option_table[OPTIONS] = {
#define COMMAND(...)
#define OPTION(id, name, letter, kind, argument, commands, fallback, low, high, help, more)    \
  [OPTION_##id] = {name,     letter, OPTION_##kind, argument, commands,                        \
                   fallback, low,    high,          help,     more},
#include "options/options.def"
#undef COMMAND
#undef OPTION
};

static const struct command_entry command_table[COMMANDS] = {
    [COMMAND_NONE] = {"", "COMMAND", 0, 0, "an explicit-state and symbolic model checker"},
#define COMMAND(id, name, operands, least, most, summary)                                      \
  [COMMAND_##id] = {#name, operands, least, most, summary},
#define OPTION(...)
#include "options/options.def"
#undef COMMAND
#undef OPTION
};

const struct option_entry *options_entry(enum option option) {
  return &option_table[option];
}

const struct command_entry *options_command(enum command command) {
  return &command_table[command];
}

/* ---- errors ---- */

/* Bytes that could disturb a terminal become "?". */
bool options_fail(struct options *o, const char *format, ...) {
  if (o->problem[0] != '\0')
    return false;
  va_list list;
  va_start(list, format);
  vsnprintf(o->problem, sizeof o->problem, format, list);
  va_end(list);
  for (char *c = o->problem; *c != '\0'; c++)
    if ((unsigned char)*c < 32 || *c == 127)
      *c = '?';
  return false;
}

static const char *copy_text(struct arena *arena, const char *text) {
  return text == NULL ? NULL : arena_text(arena, text, strlen(text));
}

struct options *options_copy(const struct options *o, struct arena *arena) {
  assert(o->n_operands == 1);
  struct options *copy = ARENA_NEW(arena, struct options);
  *copy = *o;
  copy->program = copy_text(arena, o->program);
  copy->given = ARENA_ARRAY(arena, o->n_given + 1, struct option_given);
  for (uint32_t i = 0; i < o->n_given; i++)
    copy->given[i] =
        (struct option_given){o->given[i].option, copy_text(arena, o->given[i].text)};
  copy->last_operand = &copy->given[o->n_given];
  copy->operand[0] = copy->last_operand->text = copy_text(arena, o->operand[0]);
  copy->operand[1] = NULL;
  for (enum option option = 0; option < OPTIONS; option++)
    copy->value[option].text = copy_text(arena, o->value[option].text);
  return copy;
}

void options_remove(struct options *o, enum option option) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < o->n_given; i++)
    if (o->given[i].option != option)
      o->given[n++] = o->given[i];
  o->n_given = n;
  o->value[option] = (struct option_value){0};
}

/* ---- look-ups ---- */

const char *options_operand(const struct options *o, uint32_t i) {
  return o->last_operand[-(ptrdiff_t)i].text;
}

const char *options_next(const struct options *o, enum option option, uint32_t *cursor) {
  while (*cursor < o->n_given) {
    const struct option_given *given = &o->given[(*cursor)++];
    if (given->option == option)
      return given->text;
  }
  return NULL;
}

bool options_to_stdout(const struct options *o, enum option option) {
  return o->value[option].given && strcmp(o->value[option].text, "-") == 0;
}

bool options_has_value(const struct options *o, enum option option, const char *text) {
  uint32_t cursor = 0;
  for (const char *given; (given = options_next(o, option, &cursor)) != NULL;)
    if (strcmp(given, text) == 0)
      return true;
  return false;
}

const char *options_expected_verdict(const char *value) {
  const char *equals = strrchr(value, '=');
  return equals == NULL ? value : equals + 1;
}

struct given_file *options_give_sources(struct options *o, struct arena *arena,
                                        const struct source *latest) {
  struct {
    struct given_file *at;
    uint32_t n, capacity;
  } files = {0};
  for (const struct source *s = latest; s != NULL; s = s->earlier)
    *ARENA_PUSH(arena, &files) = (struct given_file){s->name, s->text, s->length};
  o->file = files.at;
  o->n_files = files.n;
  return files.at;
}
