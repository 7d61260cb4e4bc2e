/* flags.c - `cairn spin`, which emulates Spin's command line: parses the flags of spin, of pan
 * and of pan's compilation, from tables.
 *
 * Arguments before -run are spin's own. After it come pan's and the compiler's, as in Spin. The
 * first matching row applies, and a flag without a row is refused.
 *
 * Each row names a setting, whose value is stored as text in s->set[]; NULL means not given.
 * Two settings instead collect options of Cairn: SPIN_MODEL_OPTION for reading the model, and
 * SPIN_C_MACRO for its embedded C. -pan is internal: the pan.c of `cairn spin -a` passes it
 * when it calls Cairn.
 */
#include "cli/spin/spin.h"

#include "options/errors.h"

#include <string.h>

enum form {
  ALONE,
  NUMBER,       /* attached number: -w24 */
  MAYBE_NUMBER, /* -t or -t2 */
  TEXT,         /* attached text: -DN=3 */
  NEXT,         /* the next word: -N claim */
  MACRO,        /* -DNAME, with any value */
  MACRO_NUMBER  /* -DNAME=NUMBER */
};

struct flag {
  const char *name;
  enum form form;
  enum spin_setting setting;
  const char *value; /* prefix of the stored value; for a refused flag, advice */
};

static const char leave_out[] = "leave it out";

static const struct flag spin_flags[] = {
    {"--", ALONE, SPIN_HELP, ""},
    {"--help", ALONE, SPIN_HELP, ""},
    {"-V", ALONE, SPIN_VERSION, ""},
    {"-a", ALONE, SPIN_GENERATE, ""},
    {"-run", ALONE, SPIN_RUN, ""},
    {"-search", ALONE, SPIN_RUN, ""},
    {"-pan", NEXT, SPIN_PAN, ""},
    {"-replay", ALONE, SPIN_REPLAY, ""},
    {"-t", MAYBE_NUMBER, SPIN_REPLAY, ""},
    {"-k", NEXT, SPIN_TRAIL, ""},
    {"-f", NEXT, SPIN_FORMULA, ""},
    {"-F", NEXT, SPIN_FORMULA_PATH, ""},
    {"-i", ALONE, SPIN_INTERACTIVE, ""},
    {"-M", ALONE, SPIN_CHART, ""},
    {"-D", TEXT, SPIN_MODEL_OPTION, "--define="},
    {"-E-D", TEXT, SPIN_MODEL_OPTION, "--define="},
    {"-E-I", TEXT, SPIN_MODEL_OPTION, "--include="},
    {"-N", NEXT, SPIN_MODEL_OPTION, "--claim-file="},
    {"-m", ALONE, SPIN_MODEL_OPTION, "--send-full=lose"},
    {"-link", NEXT, SPIN_MODEL_OPTION, "--link="},
    {"-p", ALONE, SPIN_STATEMENTS, ""},
    {"-g", ALONE, SPIN_GLOBALS, ""},
    {"-l", ALONE, SPIN_LOCALS, ""},
    {"-s", ALONE, SPIN_SENDS, ""},
    {"-r", ALONE, SPIN_RECEIVES, ""},
    {"-c", ALONE, SPIN_COLUMNS, ""},
    {"-w", ALONE, SPIN_UNCHANGED, ""},
    {"-T", ALONE, SPIN_NO_INDENT, ""},
    {"-B", ALONE, SPIN_NO_FINAL, ""},
    {"-b", ALONE, SPIN_NO_PRINTF, ""},
    {"-X", ALONE, SPIN_FLUSH, ""},
    {"-u", NUMBER, SPIN_STEPS, ""},
    {"-j", NUMBER, SPIN_SKIP, ""},
    {"-n", NUMBER, SPIN_SEED, ""},
    {"-v", ALONE, SPIN_IGNORED, ""},
    {"-o6", ALONE, SPIN_REFUSED, "Cairn has only the current rules for priorities"},
    {"-o7", ALONE, SPIN_REFUSED, "Cairn has only the current rules for semicolons"},
    {"-o", NUMBER, SPIN_IGNORED, ""},
    {"-d", ALONE, SPIN_REFUSED, "cairn info lists the symbols of a model"},
    {"-P", TEXT, SPIN_REFUSED, "Cairn has its own preprocessor"},
    {"-I", TEXT, SPIN_REFUSED, "write -E-IDIR to search DIR for included files"},
    {0}};

static const struct flag pan_flags[] = {
    {"--", ALONE, SPIN_HELP, ""},
    {"-V", ALONE, SPIN_VERSION, ""},
    {"-a", ALONE, SPIN_ACCEPTANCE, ""},
    {"-l", ALONE, SPIN_PROGRESS, ""},
    {"-f", ALONE, SPIN_FAIR, ""},
    {"-N", NEXT, SPIN_CLAIM, ""},
    {"-N", TEXT, SPIN_CLAIM, ""},
    {"-ltl", NEXT, SPIN_CLAIM, ""},
    {"-E", ALONE, SPIN_NO_ENDS, ""},
    {"-q", ALONE, SPIN_EMPTY_ENDS, ""},
    {"-c", NUMBER, SPIN_ERRORS, ""},
    {"-e", ALONE, SPIN_ALL_TRAILS, ""},
    {"-n", ALONE, SPIN_NO_UNREACHED, ""},
    {"-i", ALONE, SPIN_SHORTEST, ""},
    {"-I", ALONE, SPIN_SHORTEST, ""},
    {"-w", NUMBER, SPIN_TABLE_BITS, ""},
    {"-k", NUMBER, SPIN_HASHES, ""},
    {"-RS", NUMBER, SPIN_SEED, ""},
    {"-RS", NEXT, SPIN_SEED, ""},
    {"-h", NUMBER, SPIN_SEED, ""},
    {"-Q", NUMBER, SPIN_MINUTES, ""},
    {"-r", MAYBE_NUMBER, SPIN_REPLAY, ""},
    {"-S", ALONE, SPIN_ONLY_PRINTF, ""},
    {"-C", ALONE, SPIN_COLUMNS, ""},
    {"-link", NEXT, SPIN_MODEL_OPTION, "--link="},
    {"-safety", ALONE, SPIN_SAFETY, ""},
    {"-np", ALONE, SPIN_PROGRESS, ""},
    {"-noclaim", ALONE, SPIN_NO_CLAIM, ""},
    {"-noreduce", ALONE, SPIN_NO_REDUCE, ""},
    {"-bfs", ALONE, SPIN_BFS, ""},
    {"-bfspar", ALONE, SPIN_BFS, ""},
    {"-dfspar", ALONE, SPIN_CORES, "4"},
    {"-collapse", ALONE, SPIN_STORE, "collapse"},
    {"-hc", ALONE, SPIN_STORE, "compact"},
    {"-bit", ALONE, SPIN_STORE, "bitstate"},
    {"-bitstate", ALONE, SPIN_STORE, "bitstate"},
    {"-m", NUMBER, SPIN_IGNORED, ""},
    {"-O", MAYBE_NUMBER, SPIN_IGNORED, ""},
    {"-v", ALONE, SPIN_IGNORED, ""},
    {"-t_reverse", ALONE, SPIN_IGNORED, ""},
    {"-t", TEXT, SPIN_SUFFIX, ""},
    {"-A", ALONE, SPIN_REFUSED, "assertions are always checked; -c0 goes on after them"},
    {"-b", ALONE, SPIN_REFUSED,
     "there is no depth limit to exceed; cairn check has --max-depth"},
    {"-DSAFETY", MACRO, SPIN_SAFETY, ""},
    {"-DNP", MACRO, SPIN_NP, ""},
    {"-DNOCLAIM", MACRO, SPIN_NO_CLAIM, ""},
    {"-DNOREDUCE", MACRO, SPIN_NO_REDUCE, ""},
    {"-DXUSAFE", MACRO, SPIN_NO_XR_XS, ""},
    {"-DBFS", MACRO, SPIN_BFS, ""},
    {"-DBFS_PAR", MACRO, SPIN_BFS, ""},
    {"-DCOLLAPSE", MACRO, SPIN_STORE, "collapse"},
    {"-DMA", MACRO, SPIN_STORE, "automaton"},
    {"-DHC", MACRO, SPIN_STORE, "compact"},
    {"-DHC0", MACRO, SPIN_STORE, "compact"},
    {"-DHC1", MACRO, SPIN_STORE, "compact"},
    {"-DHC2", MACRO, SPIN_STORE, "compact"},
    {"-DHC3", MACRO, SPIN_STORE, "compact"},
    {"-DHC4", MACRO, SPIN_STORE, "compact"},
    {"-DBITSTATE", MACRO, SPIN_STORE, "bitstate"},
    {"-DNCORE", MACRO_NUMBER, SPIN_CORES, ""},
    {"-DMEMLIM", MACRO_NUMBER, SPIN_MEGABYTES, ""},
    {"-DMEMCNT", MACRO, SPIN_IGNORED, ""},
    {"-DVECTORSZ", MACRO, SPIN_IGNORED, ""},
    {"-DVMAX", MACRO, SPIN_IGNORED, ""},
    {"-DPMAX", MACRO, SPIN_IGNORED, ""},
    {"-DQMAX", MACRO, SPIN_IGNORED, ""},
    {"-DNFAIR", MACRO, SPIN_IGNORED, ""},
    {"-DNOFAIR", MACRO, SPIN_IGNORED, ""},
    {"-DNOBOUNDCHECK", MACRO, SPIN_IGNORED, ""},
    {"-DREACH", MACRO, SPIN_IGNORED, ""},
    {"-DSC", MACRO, SPIN_IGNORED, ""},
    {"-DP_RAND", MACRO, SPIN_IGNORED, ""},
    {"-DT_RAND", MACRO, SPIN_IGNORED, ""},
    {"-DBCS", MACRO, SPIN_REFUSED, "Cairn does not bound context switches"},
    {"-DNOSTUTTER", MACRO, SPIN_REFUSED, leave_out},
    {"-DNIBIS", MACRO, SPIN_REFUSED, leave_out},
    {"-DPRINTF", MACRO, SPIN_REFUSED, "replay a trail to see what the model prints"},
    {"-DRANDSTOR", MACRO, SPIN_REFUSED, leave_out},
    {"-DSVDUMP", MACRO, SPIN_REFUSED, leave_out},
    {"-D", TEXT, SPIN_C_MACRO, "--link=-D"},
    {0}};

/* The name, without "-D", of the i-th macro that pan knows; NULL after the last. */
const char *spin_macro(uint32_t i) {
  for (const struct flag *f = pan_flags; f->name != NULL; f++)
    if (f->form >= MACRO && i-- == 0)
      return f->name + 2;
  return NULL;
}

static bool is_number(const char *text) {
  const size_t n = strspn(text, "0123456789");
  return n > 0 && n < 19 && text[n] == '\0';
}

/* Returns the argument attached to the flag, "" if there is none, or NULL if the row does not
 * match. */
static const char *match(const struct flag *f, const char *word) {
  if (strncmp(word, f->name, strlen(f->name)) != 0)
    return NULL;
  const char *rest = word + strlen(f->name);
  switch (f->form) {
  case ALONE:
  case NEXT:
    return *rest == '\0' ? rest : NULL;
  case NUMBER:
  case MAYBE_NUMBER:
    return is_number(rest) || (*rest == '\0' && f->form == MAYBE_NUMBER) ? rest : NULL;
  case TEXT:
    return *rest != '\0' ? rest : NULL;
  case MACRO:
    return *rest == '\0' || *rest == '=' ? "" : NULL;
  case MACRO_NUMBER:
    return *rest == '\0' ? "1" : *rest == '=' ? rest + 1 : NULL;
  }
  return NULL;
}

static void take(struct spin *s, const struct flag *f, const char *argument) {
  if (f->setting == SPIN_MODEL_OPTION || f->setting == SPIN_C_MACRO)
    spin_add(s, f->setting == SPIN_MODEL_OPTION ? &s->model_options : &s->c_macros, "%s%s",
             f->value, argument);
  else
    s->set[f->setting] = arena_printf(s->arena, "%s%s", f->value, argument);
  if (f->setting == SPIN_ALL_TRAILS) /* in pan, -e undoes an earlier -c */
    s->set[SPIN_ERRORS] = "0";
}

/* Reads the flag at **at, and advances *at if it takes the next word. False after a message. */
static bool read_flag(struct spin *s, char ***at) {
  const bool is_pan = spin_has(s, SPIN_RUN) || spin_has(s, SPIN_PAN);
  const struct flag *f = is_pan ? pan_flags : spin_flags;
  const char *word = **at, *argument = NULL;
  while (f->name != NULL && (argument = match(f, word)) == NULL)
    f++;
  if (argument == NULL || f->setting == SPIN_REFUSED)
    return !fail_with(SPIN_FAILED, "Cairn does not support %s's flag '%.60s': %s",
                      is_pan ? "pan" : "spin", word,
                      argument == NULL ? "cairn help spin lists those it does" : f->value);
  if (f->form == NEXT && (*at)[1] == NULL)
    return !fail_with(SPIN_FAILED, "%s needs an argument", word);
  if (f->form == NEXT)
    argument = *++*at;
  if ((f->form == MACRO_NUMBER || f->setting == SPIN_SEED || f->setting == SPIN_PAN) &&
      !is_number(argument))
    return !fail_with(SPIN_FAILED, "%s needs a number, not '%.60s'", f->name, argument);
  take(s, f, argument);
  return true;
}

static void warn_of_ignored(const char *word) {
  fputs("warning: as in Spin, '", stderr);
  fail_print_clean(stderr, word);
  fputs("' after the model is ignored: put flags before the model\n", stderr);
}

/* A compiled pan passes the model as the last word (pan_c.c), and may name a trail before it.
 * For spin, the model is the first word that is not a flag. */
bool spin_read_flags(struct spin *s) {
  for (char **at = s->word; *at != NULL; at++) {
    const bool replays =
        spin_has(s, SPIN_REPLAY) || spin_has(s, SPIN_ONLY_PRINTF) || spin_has(s, SPIN_COLUMNS);
    if (s->model != NULL)
      warn_of_ignored(*at);
    else if (spin_has(s, SPIN_PAN) ? at[1] == NULL : **at != '-')
      s->model = *at;
    else if (**at != '-' && replays && spin_has(s, SPIN_PAN))
      s->set[SPIN_TRAIL] = *at;
    else if (**at != '-')
      return !fail_with(SPIN_FAILED, "unexpected '%.60s': pan takes only flags", *at);
    else if (!read_flag(s, &at))
      return false;
  }
  return true;
}
