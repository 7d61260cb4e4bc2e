/* test_comments.c - turns the lines "cairn test: OPTIONS" of a model into checks. See
 * test_comments.h.
 *
 * The marker must be the first text of a comment or of one of its lines. XML comments cannot
 * hold "--", so a net uses a processing instruction. Models come from other people too, so a
 * line may only say what to check and how: it cannot write where it likes, or run anything.
 */
#include "cli/check/test_comments.h"

#include "cli/check/sizes.h"
#include "cli/fences/fences.h"
#include "driver/output/target.h"
#include "options/shell_quote.h"

#include "base/characters.h"
#include "base/clean.h"
#include "base/regex.h"
#include "base/source.h"
#include "lang/lang.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>
#include <strings.h>

static const char marker[] = "cairn test";

#define LOOKALIKE "this line is not run, because of a character that is not ASCII (%s)"

struct words {
  char **at;
  uint32_t n, capacity;
};

static void add_word(struct arena *arena, struct words *words, const char *word) {
  char *copy = arena_text(arena, word, strlen(word));
  *ARENA_PUSH(arena, words) = copy;
}

/* ---- lines ---- */

static bool ends_with(const char *begin, const char *end, const char *text) {
  const size_t n = strlen(text);
  return (size_t)(end - begin) >= n && memcmp(end - n, text, n) == 0;
}

struct marked {
  const char *begin;   /* of the marker; without one, the end of the line */
  const char *options; /* NULL without a marker */
  const char *closer;  /* what ends the comment */
};

/* A line's first check from `at` on. The colon may be missing before an option. */
static struct marked find_marker(const char *line, const char *at, const char *end) {
  for (; at + strlen(marker) <= end; at++) {
    if ((*at | 0x20) != 'c' || strncasecmp(at, marker, strlen(marker)) != 0)
      continue;
    const char *before = at, *after = at + strlen(marker);
    while (before > line && (before[-1] == ' ' || before[-1] == '\t'))
      before--;
    after += strspn(after, " \t");
    const bool is_xml = ends_with(line, before, "<?");
    const bool begins = before == line || is_xml || ends_with(line, before, "*") ||
                        ends_with(line, before, "//");
    if (begins && (*after == ':' || *after == '-'))
      return (struct marked){at, after + (*after == ':' ? 1 : 0), is_xml ? "?>" : "*/"};
  }
  return (struct marked){.begin = end};
}

/* The options from *at to the end of their comment or line, to which *at is moved. */
static char *take_options(struct arena *arena, const char **at, const char *end,
                          const char *closer) {
  const char *begin = *at + strspn(*at, " \t");
  const char *closed = memmem(begin, (size_t)(end - begin), closer, strlen(closer));
  for (*at = end = closed != NULL ? closed : end; end > begin && strchr(" \t", end[-1]);)
    end--;
  return arena_text(arena, begin, (size_t)(end - begin));
}

/* True for the bytes that may look like a blank or like nothing, as a no-break space does. */
static bool is_unusual(char c) {
  return (unsigned char)c >= 127 || ((unsigned char)c < ' ' && strchr("\t\r\n", c) == NULL);
}

/* True if the line after this line end goes on with an option. */
static bool is_continued(const char *end) {
  if (*end == '\0')
    return false;
  if (strncmp(end, "\r\n", 2) == 0)
    end++;
  for (end++; is_unusual(*end) || (*end != '\0' && strchr(" \t*/", *end) != NULL);)
    end++;
  if (strncmp(end, "--", 2) == 0)
    end++;
  return end[0] == '-' && isalpha((unsigned char)end[1]);
}

/* Matches a variant of the marker before a colon, and one that begins a comment and that no
 * prose follows. */
#define NEAR "c(airn|arin|iarn|air|arn)[-_:.[:blank:]]*(tests?|tset|tets|tes|tst)[[:blank:]]*"
static const char near_marker[] = "(?i)" NEAR ":|cairn([-_ ]check)?:[[:blank:]]*--?[a-z]|"
                                  "(^|[*#?!]|//|--)[[:blank:]]*" NEAR "([-=;*?]|expect|$)";
#undef NEAR

/* True if the line may match near_marker, once this has removed the unusual bytes from it. */
static bool is_nearly_check(struct regex *near, char *line) {
  char *to = line;
  for (const char *c = line; *c != '\0'; c++)
    if (!is_unusual(*c))
      *to++ = *c;
  *to = '\0';
  return (strcasestr(line, "cair") != NULL || strcasestr(line, "test") != NULL) &&
         regex_match(near, line, 0, true) != REGEX_NO_MATCH;
}

/* Splits at blanks outside single and double quotes. False if a quote is not closed. */
static bool split(struct arena *arena, const char *text, struct words *words) {
  char *word = arena_alloc(arena, strlen(text) + 1), quote = '\0';
  while (*(text += strspn(text, " \t")) != '\0') {
    size_t n = 0;
    for (; *text != '\0' && (quote != '\0' || (*text != ' ' && *text != '\t')); text++)
      if (quote == '\0' ? *text != '"' && *text != '\'' : *text != quote)
        word[n++] = *text;
      else
        quote = quote == '\0' ? *text : '\0';
    word[n] = '\0';
    add_word(arena, words, word);
  }
  return quote == '\0';
}

/* ---- options ---- */

/* True if the value is the path of a file or directory to read. */
static bool is_input(const struct option_given *given) {
  return given->option == OPTION_CLAIM_FILE || given->option == OPTION_INCLUDE ||
         given->option == OPTION_REFINES ||
         (given->option == OPTION_CLAIM && language_is_automaton(given->text));
}

/* Any option whose argument is a path is refused, unless it is known to be an input. */
static bool is_forbidden(enum option option) {
  static const enum option others[] = {
      OPTION_ALLOW_C, OPTION_FORCE, OPTION_ALL_TRAILS, OPTION_MPI,   OPTION_HELP,
      OPTION_QUIET,   OPTION_STATS, OPTION_QUERIES,    OPTION_COLOR, OPTION_DIAGNOSTICS};
  const char *argument = options_entry(option)->argument;
  for (size_t i = 0; i < COUNT_OF(others); i++)
    if (option == others[i])
      return true;
  return option != OPTION_CLAIM_FILE && option != OPTION_REFINES &&
         (strstr(argument, "FILE") != NULL || strstr(argument, "FOLDER") != NULL);
}

/* Parses "cairn check WORDS -- PATH". */
static struct options *parse(struct arena *arena, const char *program, struct words words,
                             const char *path) {
  struct options *o = ARENA_NEW(arena, struct options);
  struct words all = {0};
  add_word(arena, &all, program);
  add_word(arena, &all, "check");
  for (uint32_t i = 0; i < words.n; i++)
    add_word(arena, &all, words.at[i]);
  add_word(arena, &all,
           *path == '-' && path[1] != '\0' ? arena_printf(arena, "./%s", path) : path);
  target_parse_options(o, (int)all.n, all.at,
                       ARENA_ARRAY(arena, all.n + 1, struct option_given));
  return o;
}

/* Sets o->problem if the line has more than options that it may have. */
static void check_line(struct options *o) {
  for (uint32_t i = 0; i < o->n_given; i++)
    if (is_forbidden(o->given[i].option)) {
      const struct option_entry *e = options_entry(o->given[i].option);
      o->problem[0] = '\0';
      options_fail(o, "a model cannot ask for --%s: %s", e->name,
                   e->commands >> COMMAND_TEST & 1 ? "give it on the command line of cairn test"
                                                   : "leave it out");
      return;
    }
  if (o->wants_help)
    options_fail(o, "a model cannot ask for help: name a method");
  if (o->n_operands > 1)
    options_fail(o, "unexpected '%.60s': the line takes only options of cairn check",
                 o->operand[0]);
  if (o->n_operands == 0) { /* the last option has taken the model as its value */
    o->problem[0] = '\0';
    options_fail(o, "the last option needs a value");
  }
}

static void add_option(struct arena *arena, struct words *words, enum option option,
                       const char *value) {
  add_word(arena, words, arena_printf(arena, "--%s", options_entry(option)->name));
  if (value != NULL)
    add_word(arena, words, value);
}

/* The line's options, with its paths taken from the model's directory, and those of the command
 * that concern a single check. */
static struct words complete(struct arena *arena, const struct options *line,
                             const struct options *command) {
  static const enum option own[] = {OPTION_JSON, OPTION_JUNIT, OPTION_FAIL_FAST};
  const char *path = line->operand[0];
  const int folder = (int)(source_base_name(path) - path);
  struct words words = {0};
  for (const struct option_given *g = line->given; g < line->given + line->n_given; g++)
    add_option(arena, &words, g->option,
               is_input(g) && *g->text != '/'
                   ? arena_printf(arena, "%.*s%s", folder, path, g->text)
                   : g->text);
  for (const struct option_given *g = command->given; g < command->given + command->n_given;
       g++) {
    bool applies = !line->value[g->option].given;
    for (size_t i = 0; i < COUNT_OF(own); i++)
      applies &= g->option != own[i];
    if (g->option == OPTION_FAIL_VACUOUS) /* these lines do not look for vacuous passes */
      applies &= !(line->value[OPTION_WARN].number & OPTIONS_WARN_NO_VACUITY);
    if (g->option == OPTION_STATS || g->option == OPTION_MPI)
      applies &= !line->value[OPTION_FIND_FENCES].given;
    if (applies)
      add_option(arena, &words, g->option, g->text);
  }
  if (!line->value[OPTION_EXPECT].given)
    add_option(arena, &words, OPTION_EXPECT, "verified");
  return words;
}

/* ---- checks ---- */

static const char *printable(char *text) {
  for (char *c = text; *c != '\0'; c++)
    *c = *c == '\t' ? ' ' : (unsigned char)*c < 32 || *c == 127 ? '?' : *c;
  return text;
}

static const char *command_of(struct arena *arena, const struct options *o) {
  struct characters text = {0};
  characters_printf(arena, &text, "%s check %s", shell_quote(arena, o->program),
                    shell_quote(arena, o->operand[0]));
  for (const struct option_given *g = o->given; g < o->given + o->n_given; g++)
    characters_printf(arena, &text, " --%s%s%s", options_entry(g->option)->name,
                      g->text == NULL ? "" : " ",
                      g->text == NULL ? "" : shell_quote(arena, g->text));
  return printable(text.at);
}

/* `check` has the line's options, position and text. */
static void add_check(struct arena *arena, struct child check, const char *size,
                      struct children *all) {
  check.words = printable(size == NULL ? arena_printf(arena, "%s", check.words)
                                       : arena_printf(arena, "%s (%s)", check.words, size));
  check.title = printable(arena_printf(arena, "%s%s%s", check.o->operand[0],
                                       *check.words == '\0' ? "" : " ", check.words));
  check.command = check.o->problem[0] == '\0' ? command_of(arena, check.o) : NULL;
  if (check.o->problem[0] == '\0' && check.o->value[OPTION_FIND_FENCES].given)
    check.hooks = &fences_hooks;
  check.test_suffix = arena_printf(arena, ".test-%u", all->n + 1);
  *ARENA_PUSH(arena, all) = check;
}

static void add_line(struct arena *arena, const struct options *command, const char *path,
                     struct child check, bool goes_on, struct children *all) {
  struct words words = {0};
  struct sizes sizes = {0};
  const bool is_closed = split(arena, check.words, &words);
  struct options *o = parse(arena, command->program, words, path);
  const char *lookalike = clean_lookalike(check.words, strlen(check.words));
  if (!is_closed || goes_on) {
    o->problem[0] = '\0';
    options_fail(o, "%s: a check must be on one line",
                 is_closed ? "the next line has more options" : "a quote is not closed");
  } else if (lookalike != NULL) {
    o->problem[0] = '\0';
    options_fail(o, LOOKALIKE, lookalike);
  } else {
    check_line(o);
  }
  if (o->problem[0] == '\0')
    o = parse(arena, command->program, complete(arena, o, command), path);
  const char *why = o->problem[0] == '\0' ? sizes_read(&sizes, o, arena) : NULL;
  if (why != NULL)
    options_fail(o, "%s", why);
  if (o->problem[0] != '\0') { /* the line may have added operands, or taken the model's */
    o->operand[0] = path;
    o->n_operands = 1;
  }
  check.o = o;
  if (sizes.n <= 1)
    add_check(arena, check, NULL, all);
  for (uint32_t i = 0; sizes.n > 1 && i < sizes.n; i++) {
    struct options *own = ARENA_NEW(arena, struct options);
    *own = *o;
    sizes_apply(&sizes, i, own);
    check.o = own;
    add_check(arena, check, sizes_label(&sizes, i), all);
  }
}

/* A check that is not run must not pass, so it counts as an invalid one. */
static void add_near_miss(struct arena *arena, const struct options *command, const char *path,
                          const char *label, const char *lookalike, struct children *all) {
  struct options *o = parse(arena, command->program, (struct words){0}, path);
  o->problem[0] = '\0';
  if (lookalike != NULL)
    options_fail(o, LOOKALIKE, lookalike);
  else
    options_fail(o,
                 "this line is not run: begin a comment, or a line of one, with '%s:', or "
                 "reword it if it is no check",
                 marker);
  o->operand[0] = path;
  add_check(arena, (struct child){.o = o, .label = label, .words = ""}, NULL, all);
}

static const char *label_of(struct arena *arena, const char *path, uint32_t index) {
  return printable(arena_printf(arena, "%s:%u", path, index + 1));
}

const char *test_comments_read(struct arena *arena, const struct options *command,
                               const char *path, struct children *all) {
  struct arena *scratch = arena_open_nested(arena);
  const char *why = NULL;
  struct regex *near = regex_compile(scratch, near_marker, &why);
  assert(near != NULL);
  const struct source *source = source_read(scratch, path, &why);
  for (uint32_t i = 0; source != NULL && i < source->n_lines; i++) {
    const char *line = source->text + source->line[i], *at = line;
    const char *end = line + strcspn(line, "\r\n");
    bool has_near_miss = false;
    for (;;) {
      const struct marked next = find_marker(line, at, end);
      has_near_miss |=
          is_nearly_check(near, arena_text(scratch, at, (size_t)(next.begin - at)));
      if ((at = next.options) == NULL)
        break;
      const struct child check = {.label = label_of(arena, path, i),
                                  .words = take_options(arena, &at, end, next.closer)};
      add_line(arena, command, path, check, at == end && is_continued(end), all);
    }
    if (has_near_miss)
      add_near_miss(arena, command, path, label_of(arena, path, i),
                    clean_lookalike(line, (size_t)(end - line)), all);
  }
  why = source != NULL ? NULL : arena_text(arena, why, strlen(why));
  arena_close(scratch);
  return why;
}
