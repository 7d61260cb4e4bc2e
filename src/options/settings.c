/* settings.c - the options that a checkpoint records. See settings.h.
 *
 * The text lists options in the order of options.def, with unquoted values. A value therefore
 * ends at the next " --NAME" of a recorded option. OPTIONS, the number of options, stands for
 * none.
 */
#include "options/settings.h"

#include "base/characters.h"

#include <string.h>

/* Limits, the engine, threads, ranks and output options are not recorded. */
static bool is_recorded(enum option option) {
  static const enum option omitted[] = {
      OPTION_DISK,           OPTION_DISK_FOLDER, OPTION_CHECKPOINT, OPTION_RESUME,
      OPTION_MEMORY,         OPTION_TIME,        OPTION_MAX_STATES, OPTION_MAX_VISITS,
      OPTION_JSON,           OPTION_TRAIL,       OPTION_FORCE,      OPTION_QUIET,
      OPTION_COLOR,          OPTION_COMPILER,    OPTION_HELP,       OPTION_JUNIT,
      OPTION_THREADS,        OPTION_MPI,         OPTION_PROFILE,    OPTION_FAIL_VACUOUS,
      OPTION_NO_AUDIT,       OPTION_ENGINE,      OPTION_EXPECT,     OPTION_FAIL_FAST,
      OPTION_NO_ABSTRACTION, OPTION_VARY_ALL,    OPTION_VALUES};
  for (uint32_t i = 0; i < COUNT_OF(omitted); i++)
    if (omitted[i] == option)
      return false;
  return options_entry(option)->commands >> COMMAND_CHECK & 1;
}

/* A checkpoint must never grant --allow-c or --link. Of the values of --warn, only "truncation"
 * affects the search; settings_merge() handles it. */
bool settings_has(enum option option) {
  return is_recorded(option) && option != OPTION_STATS && option != OPTION_DIAGNOSTICS &&
         option != OPTION_ALLOW_C && option != OPTION_LINK && option != OPTION_WARN;
}

const char *settings_text(const struct options *o, struct arena *arena) {
  struct characters text = {0};
  for (enum option option = 0; option < OPTIONS; option++)
    for (uint32_t i = 0; i < o->n_given; i++) {
      const char *value = o->given[i].text;
      if (o->given[i].option == option && is_recorded(option))
        characters_printf(arena, &text, "%s--%s%s%s", text.n > 0 ? " " : "",
                          options_entry(option)->name, value == NULL ? "" : " ",
                          value == NULL ? "" : value);
    }
  return characters_text(&text);
}

/* The recorded option that the text begins with, or OPTIONS. */
static enum option option_at(const char *text) {
  if (strncmp(text, "--", 2) != 0)
    return OPTIONS;
  const size_t length = strcspn(text + 2, " ");
  const char *rest = text + 2 + length;
  for (enum option option = 0; option < OPTIONS; option++) {
    const struct option_entry *e = options_entry(option);
    const bool fits =
        e->kind != OPTION_FLAG ? *rest != '\0' : *rest == '\0' || strncmp(rest, " --", 3) == 0;
    if (fits && is_recorded(option) && strlen(e->name) == length &&
        memcmp(e->name, text + 2, length) == 0)
      return option;
  }
  return OPTIONS;
}

/* The argv that settings_merge() builds. */
struct words {
  char **at;
  uint32_t n, capacity;
};

static void add_word(struct words *words, const char *word, struct arena *arena) {
  char *copy = arena_text(arena, word, strlen(word));
  *ARENA_PUSH(arena, words) = copy;
}

static void add_option(struct words *words, enum option option, const char *value,
                       struct arena *arena) {
  add_word(words, arena_printf(arena, "--%s", options_entry(option)->name), arena);
  if (value != NULL)
    add_word(words, value, arena);
}

/* Reads the option at *text and moves on to the next one. */
static struct option_given next_option(const char **text, struct arena *arena) {
  struct option_given given = {option_at(*text), NULL};
  const char *end = *text + strcspn(*text, " ");
  if (given.option != OPTIONS && options_entry(given.option)->kind != OPTION_FLAG) {
    const char *value = ++end;
    while (*end != '\0' && (*end != ' ' || option_at(end + 1) == OPTIONS))
      end++;
    given.text = arena_text(arena, value, (size_t)(end - value));
  }
  *text = end + (*end == ' ' ? 1 : 0);
  return given;
}

const struct options *settings_merge(const struct options *o, const char *text, bool saved_wins,
                                     struct arena *arena) {
  struct options *merged = ARENA_NEW(arena, struct options);
  struct words words = {0};
  add_word(&words, o->program, arena);
  add_word(&words, "check", arena);
  for (uint32_t i = 0; i < o->n_given; i++)
    if (!saved_wins || !settings_has(o->given[i].option))
      add_option(&words, o->given[i].option, o->given[i].text, arena);
  bool truncation = false;
  while (*text != '\0') {
    struct option_given saved = next_option(&text, arena);
    if (saved.option == OPTIONS) {
      options_fail(merged, "this version does not support all of the saved options");
      return merged;
    }
    truncation |= saved.option == OPTION_WARN && saved.text != NULL &&
                  strstr(saved.text, "truncation") != NULL;
    if (settings_has(saved.option) && (saved_wins || !o->value[saved.option].given))
      add_option(&words, saved.option, saved.text, arena);
  }
  const bool asks_truncation = (o->value[OPTION_WARN].number & OPTIONS_TRUNCATION) != 0;
  if (truncation && !asks_truncation)
    add_option(&words, OPTION_WARN, "truncation", arena);
  add_word(&words, "--", arena);
  add_word(&words, o->operand[0], arena);
  options_parse(merged, (int)words.n, words.at,
                ARENA_ARRAY(arena, words.n, struct option_given));
  if (asks_truncation && !truncation)
    options_fail(merged, "--warn truncation differs; leave it out to resume");
  merged->messages = o->messages;
  merged->model = o->model;
  return merged;
}
