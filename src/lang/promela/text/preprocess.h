/* preprocess.h - internal interface of the built-in C preprocessor.
 *
 * Preprocessing stops at the first error, since the text after a bad directive is unreliable.
 */
#ifndef CAIRN_LANG_PROMELA_TEXT_PREPROCESS_H
#define CAIRN_LANG_PROMELA_TEXT_PREPROCESS_H

#include "lang/promela/text/token.h"

#include "base/hash_table.h"

#define PROMELA_SIZE_CLASSES 24u /* size classes of token lists */

struct promela_macro {
  const char *name;
  uint32_t length;
  struct span definition;                 /* the name in its #define */
  bool is_function, is_variadic, is_busy; /* busy: being expanded */
  bool is_used;                           /* the text has referred to it */
  bool is_mentioned;                      /* by a directive or by skipped text */
  bool is_fixed;                          /* see promela_pp_options */
  bool is_undefined;   /* by #undef; it stays in the table until it is replaced */
  bool is_overridden;  /* a -D macro that the text has redefined differently */
  struct span removal; /* the #undef that has left this -D without effect, if there is one */
  struct promela_tokens parameters, body;
};

/* A token list that is read before the rest of the file: a macro expansion or an argument. */
struct promela_context {
  const struct promela_token *at;
  uint32_t n, i;
  struct promela_macro *macro; /* busy while this context is on the stack, or NULL */
  struct promela_token *owned; /* released to the pool when the context is popped */
  uint32_t capacity;           /* the capacity of `owned`; 0: the list is borrowed */
  bool is_barrier;             /* reading stops at its end: an argument expanded in isolation */
};

/* An open #if. */
struct promela_condition {
  struct span span;
  bool is_active, was_active; /* the current branch is taken; some branch was taken */
  bool is_outer_active, in_else;
};

struct promela_file {
  struct promela_lexer lexer;
  uint32_t n_conditions; /* #ifs that were open when the file was entered */
};

struct promela_preprocessor {
  struct arena *arena;       /* scratch memory, freed when preprocessing ends */
  struct arena *token_arena; /* output tokens and their spellings, needed until parsing ends */
  struct arena *model_arena; /* source files, to which diagnostics and the model refer */
  struct diag *diag;
  /* promela_pp_raw() and promela_pp_expand(), called indirectly to avoid a dependency cycle. */
  struct promela_token (*raw)(struct promela_preprocessor *);
  void (*expand)(struct promela_preprocessor *, const struct promela_token *, uint32_t n,
                 struct promela_tokens *out);
  struct promela_pp_options options; /* `appended` shrinks as its files are entered */
  bool failed;
  bool args_span_lines;            /* a macro's arguments ended on a later line than its name */
  struct promela_token terminator; /* the token that ended the last argument */
  uint32_t work, depth, n_opened;
  uint32_t counter; /* next value of __COUNTER__ */
  struct {
    struct promela_macro **at; /* the latest of each name */
    uint32_t n, capacity;
  } macros;
  struct hash_table macro_index;
  struct promela_macro *
      *command_line; /* the options.n macros of -D; NULL until all are defined */
  struct promela_token *pool[PROMELA_SIZE_CLASSES]; /* free lists by size class (pool.c) */
  struct {
    struct promela_context *at;
    uint32_t n, capacity;
  } contexts;
  struct {
    struct promela_file *at;
    uint32_t n, capacity;
  } files;
  struct {
    struct promela_condition *at;
    uint32_t n, capacity;
  } conditions;
  struct {
    const char **at;
    uint32_t n, capacity;
  } tested; /* names tested by conditions */
  struct {
    const char **at;
    uint32_t n, capacity;
  } once; /* files that contain #pragma once */
};

/* ---- pool.c ---- */

/* Appends an uninitialised token to the list and returns it. */
struct promela_token *promela_pp_add(struct promela_preprocessor *, struct promela_tokens *);
/* Returns a list's storage to the pool. */
void promela_pp_release(struct promela_preprocessor *, struct promela_token *,
                        uint32_t capacity);

/* ---- macros.c ---- */

/* Reports an error unless one was reported before, and sets `failed`. Returns false. */
bool promela_pp_fail(struct promela_preprocessor *, struct span, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Looks up a macro and marks it as used, since an unused -D macro draws a warning. Returns NULL
 * if it is not defined. */
struct promela_macro *promela_pp_find(const struct promela_preprocessor *, const char *name,
                                      uint32_t length);
/* The test of #ifdef and `defined`. Records the name for spelling suggestions. */
bool promela_pp_is_defined(struct promela_preprocessor *, const struct promela_token *name);
/* The same test, which leaves no record and is no use of the macro. */
bool promela_pp_names_macro(const struct promela_preprocessor *, const struct promela_token *);
/* Sets `is_mentioned` if the token names a macro. */
void promela_pp_mention(const struct promela_preprocessor *, const struct promela_token *);
void promela_pp_define(struct promela_preprocessor *, struct promela_macro *);
void promela_pp_undefine(struct promela_preprocessor *, const struct promela_token *name);

/* ---- definitions.c ---- */

/* A text that defines the current macros, or NULL if there are none. */
const struct source *promela_pp_definitions(struct promela_preprocessor *);

/* ---- macro.c ---- */

/* The next token with macros expanded. */
struct promela_token promela_pp_next(struct promela_preprocessor *);
/* Expands a token list in isolation and appends the result to `out`. */
void promela_pp_expand(struct promela_preprocessor *, const struct promela_token *, uint32_t n,
                       struct promela_tokens *out);

/* ---- directive.c ---- */

/* The next unexpanded token of the file. Executes any directives before it. */
struct promela_token promela_pp_raw(struct promela_preprocessor *);
/* Pushes a file on the include stack. */
bool promela_pp_enter(struct promela_preprocessor *, const struct source *);
/* Defines a macro from the tokens that follow #define. */
void promela_pp_read_define(struct promela_preprocessor *, const struct promela_token *,
                            uint32_t n, struct span where);
/* Reports that the text overrides this -D, as an error if the options need it. */
void promela_pp_report_override(struct promela_preprocessor *, uint32_t index, struct span,
                                const char *how);

/* ---- condition.c ---- */

/* Evaluates the tokens that follow #if. Returns false after an error, too. */
bool promela_pp_condition(struct promela_preprocessor *, const struct promela_token *,
                          uint32_t n, struct span where);

#endif
