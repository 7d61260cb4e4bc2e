/* language.c - the front end for models written in C, or compiled to a shared object.
 *
 * Such a model defines a successor function as include/cairn/model.h describes; src/foreign
 * compiles and runs it. Conditions and formulas on the command line are C expressions over the
 * names that the model declares.
 *
 * The texts of all conditions are collected first and compiled together once the model is
 * loaded.
 */
#include "lang/defines.h"
#include "lang/lang.h"

#include "base/ascii.h"
#include "base/diag.h"
#include "base/include.h"
#include "base/system/object.h"
#include "base/system/system.h"
#include "foreign/foreign.h"

#include <string.h>
#include <xxhash.h>

struct c_reader {
  struct arena *arena;
  struct diag *diag;
  const struct language_options *options;
  struct {
    const struct source **at;
    uint32_t n, capacity;
  } texts;                       /* invariants, measures, atoms */
  struct language_claims claims; /* its hash covers the model, defines, invariants and claims */
  struct foreign_properties properties;
};

/* ---- warnings of unused -D definitions ---- */

/* Warns of -D definitions that a model in C never uses.
 *
 * To avoid false warnings, a word counts as used anywhere in the text, even in a comment, and
 * nothing is reported if the model includes a header of its own, which might use it.
 */

/* Returns the next word from *at on, and advances *at past it. The span is empty at the end. */
static struct span next_word(const struct source *source, uint32_t *at) {
  const char *text = source->text;
  uint32_t begin = *at, end;
  while (begin < source->length && !ascii_is_name_part(text[begin]))
    begin++;
  for (end = begin; end < source->length && ascii_is_name_part(text[end]);)
    end++;
  *at = end;
  return (struct span){source, begin, end};
}

static bool has_word(const struct source *source, const char *name) {
  const size_t length = strlen(name);
  uint32_t at = 0;
  for (struct span word = next_word(source, &at); word.end > word.begin;
       word = next_word(source, &at))
    if (word.end - word.begin == length && memcmp(source->text + word.begin, name, length) == 0)
      return true;
  return false;
}

static bool has_own_headers(const struct source *source) {
  for (struct include d = {.end = source->text}; include_next(&d);)
    if (!d.is_hidden && d.opening != '<')
      return true;
  return false;
}

/* The name in a preprocessor directive of which `define` is a misspelling, or NULL. */
static const char *intended_macro(struct arena *arena, const struct source *source,
                                  const char *define) {
  struct {
    const char **at;
    uint32_t n, capacity;
  } names = {0};
  uint32_t at = 0;
  for (struct span word = next_word(source, &at); word.end > word.begin;
       word = next_word(source, &at)) {
    const char *line = source->text + source->line[source_line(source, word.begin) - 1];
    while (*line == ' ' || *line == '\t')
      line++;
    const char *directive = line + strspn(line, "# \t");
    if (*line == '#' && source->text + word.begin > directive &&
        strncmp(directive, "include", 7) != 0)
      *ARENA_PUSH(arena, &names) =
          arena_text(arena, source->text + word.begin, word.end - word.begin);
  }
  return defines_intended(define, names.at, names.n);
}

/* The name in a #define that no condition encloses, or an empty span. */
static struct span find_definition(const struct source *source, const char *name) {
  uint32_t depth = 0;
  for (uint32_t i = 0; i < source->n_lines; i++) {
    const char *at = source->text + source->line[i];
    at += strspn(at, " \t");
    if (*at != '#')
      continue;
    at += 1 + strspn(at + 1, " \t");
    depth += strncmp(at, "if", 2) == 0 ? 1 : 0;
    depth -= strncmp(at, "endif", 5) == 0 && depth > 0 ? 1 : 0;
    if (depth > 0 || strncmp(at, "define", 6) != 0)
      continue;
    at += 6 + strspn(at + 6, " \t");
    const uint32_t begin = (uint32_t)(at - source->text), length = (uint32_t)strlen(name);
    if (ascii_word_length(at) == length && memcmp(at, name, length) == 0)
      return (struct span){source, begin, begin + length};
  }
  return (struct span){0};
}

/* True if the line has nothing but the value, and perhaps a comment, from `at` on. */
static bool has_value(const char *at, const char *value) {
  at += strspn(at, " \t");
  if (strncmp(at, value, strlen(value)) != 0)
    return false;
  at += strlen(value) + strspn(at + strlen(value), " \t");
  return strcspn(at, "\r\n") == 0 || strncmp(at, "/*", 2) == 0 || strncmp(at, "//", 2) == 0;
}

/* Reports if `define` ("NAME=VALUE") has no effect: the text redefines the name, or never
 * uses it. */
static void check_define(struct arena *arena, struct diag *diag, const struct source *source,
                         const char *define, enum diag_severity refusal) {
  const size_t length = strcspn(define, "=");
  const char *name = arena_text(arena, define, length);
  const struct span own = find_definition(source, name);
  if (own.source != NULL &&
      !has_value(source->text + own.end, define[length] == '=' ? define + length + 1 : "1")) {
    diag_add(diag, refusal, own, "'%s' is redefined: this overrides -D %.100s", name, define);
    diag_hint(diag, "for a default, put the definition between #ifndef %s and #endif", name);
  }
  if (has_word(source, name) || has_own_headers(source))
    return;
  const char *other = intended_macro(arena, source, define);
  diag_add(diag, other != NULL ? refusal : DIAG_WARNING, (struct span){0},
           "-D %s has no effect: the model never uses the name", name);
  if (other != NULL)
    diag_hint(diag, "did you mean '%s'?", other);
}

/* ---- the language ---- */

/* Only a shared object is recognised by its contents. C text needs its extension. */
static bool c_recognises(const struct source *source) {
  return source->length > 4 && object_has_magic(source->text);
}

static bool has_object_suffix(const char *name) {
  const char *suffix = strrchr(name, '.');
  return suffix != NULL && strcasecmp(suffix, ".so") == 0;
}

static void add_hash(struct c_reader *r, const struct source *source) {
  r->claims.hash = XXH3_64bits_withSeed(source->text, source->length, r->claims.hash);
}

static bool add_atom(void *context, struct diag *, const struct source *text, struct span) {
  struct c_reader *r = context;
  *ARENA_PUSH(r->arena, &r->texts) = text;
  r->properties.n_atoms++;
  return true;
}

/* Collects the invariants (side 0), then the measures (side 1). Only invariants enter the hash.
 */
static void add_expressions(struct c_reader *r, const struct language_expression *expression,
                            uint32_t n) {
  for (uint32_t side = 0; side < 2; side++)
    for (uint32_t i = 0; i < n; i++) {
      if (expression[i].is_measure != (side == 1))
        continue;
      *ARENA_PUSH(r->arena, &r->texts) = expression[i].source;
      if (side == 0)
        add_hash(r, expression[i].source);
      if (side == 0)
        r->properties.n_invariants++;
      if (side == 1)
        r->properties.n_measures++;
    }
}

/* Compiles the collected texts against the model. A compiler error is reported at the text that
 * caused it, if that is known. */
static bool compile_expressions(struct c_reader *r, const struct cairn_model *model) {
  const char **text = ARENA_ARRAY(r->arena, r->texts.n, const char *), *why = NULL;
  for (uint32_t i = 0; i < r->texts.n; i++)
    text[i] = r->texts.at[i]->text;
  uint32_t number = TS_NONE;
  r->properties.exprs =
      foreign_exprs_open(r->arena, model, text, r->texts.n,
                         (enum native_compiler)r->options->compiler, &why, &number);
  if (r->properties.exprs == NULL) {
    const struct source *at = number < r->texts.n ? r->texts.at[number] : NULL;
    diag_error(r->diag, (struct span){at, 0, at == NULL ? 0 : at->length}, "%s", why);
  }
  r->properties.text = text;
  r->properties.claim = r->claims.at;
  r->properties.n_claims = r->claims.n;
  return r->properties.exprs != NULL;
}

static struct ts *c_open(struct arena *arena, struct diag *diag, const struct source *source,
                         const struct language_options *options,
                         const struct language_expression *expression, uint32_t n) {
  static const struct language_options defaults;
  struct c_reader r = {
      .arena = arena, .diag = diag, .options = options == NULL ? &defaults : options};
  if (SYSTEM_IS_BROWSER) {
    diag_error(diag, (struct span){source, 0, 0},
               "the browser cannot run C: " SYSTEM_BROWSER_HINT);
    return NULL;
  }
  const bool is_disguised = c_recognises(source) && !has_object_suffix(source->name);
  if (r.options->allow_c && !is_disguised)
    diag_add(diag, DIAG_WARNING, (struct span){0},
             "--allow-c has no effect: a model in C always runs");
  if (is_disguised && !r.options->allow_c) {
    diag_error(diag, (struct span){0},
               "%s holds machine code, but its name does not end in .so", source->name);
    diag_hint(diag, "it is a program that runs with your rights on this machine: give "
                    "--allow-c if you trust it");
    return NULL;
  }
  add_hash(&r, source);
  for (uint32_t i = 0; i < r.options->n_defines; i++)
    r.claims.hash =
        XXH3_64bits_withSeed(r.options->define[i], strlen(r.options->define[i]), r.claims.hash);
  add_expressions(&r, expression, n);
  const struct language_atoms atoms = {.context = &r,
                                       .add = add_atom,
                                       .premises = r.options->premises,
                                       .is_tolerant = r.options->is_tolerant};
  if (!language_read_claims(arena, diag, r.options, &atoms, &r.claims))
    return NULL;
  const struct foreign_request request = {.source = source,
                                          .is_object = c_recognises(source),
                                          .compiler = (enum native_compiler)r.options->compiler,
                                          .functions =
                                              options == NULL ? NULL : options->functions,
                                          .define = r.options->define,
                                          .n_defines = r.options->n_defines,
                                          .hash = r.claims.hash};
  struct foreign *f = foreign_open(arena, diag, &request);
  for (uint32_t i = 0; i < r.options->n_defines && !request.is_object; i++)
    check_define(arena, diag, source, r.options->define[i],
                 diag_refusal(r.options->is_tolerant));
  if (f == NULL || diag_errors(diag) > 0 || !compile_expressions(&r, f->model))
    return NULL;
  foreign_finish(f, arena, &r.properties);
  return &f->ts;
}

const struct language language_c = {
    .name = "c",
    .extensions = ".c .so",
    .summary = "models written in C, and shared objects of them",
    .traits = LANGUAGE_RUNS | LANGUAGE_IS_PROGRAM,
    .supports = LANGUAGE_DEFINES | LANGUAGE_ENDS | LANGUAGE_COMPILED,
    .recognises = c_recognises,
    .open = c_open,
};
