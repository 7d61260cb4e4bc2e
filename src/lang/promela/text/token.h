/* token.h - Promela tokens and their source positions.
 *
 * One token type serves all stages: the lexer (lexer.c), the preprocessor (preprocess.h),
 * semicolon insertion and inline expansion (stream.c), and the parser. The preprocessor runs
 * over the whole text first and produces an array of tokens.
 */
#ifndef CAIRN_LANG_PROMELA_TEXT_TOKEN_H
#define CAIRN_LANG_PROMELA_TEXT_TOKEN_H

#include "base/diag.h"
#include "ir/operators.h"
#include "lang/promela/parse/ast.h"

/* Limits. Exceeding one is an error. */
#define PROMELA_MAX_NAME    1000u      /* bytes of a name */
#define PROMELA_MAX_TOKENS  (2u << 20) /* after preprocessing, and after inlining */
#define PROMELA_MAX_WORK    (4u << 20) /* tokens copied during macro expansion */
#define PROMELA_MAX_NESTING 200u       /* depth of macro or inline calls */
#define PROMELA_MAX_FILES   50u        /* depth of #include */
#define PROMELA_MAX_OPENED  2000u      /* total number of includes */

enum promela_token_kind {
  PROMELA_T_END,
  PROMELA_T_NAME,
  PROMELA_T_NUMBER,
  PROMELA_T_CHAR,
  PROMELA_T_STRING,
  PROMELA_T_OTHER, /* bytes that form no Promela token */
  /* punctuators, spelled in lexer.c */
  PROMELA_T_LPAREN,
  PROMELA_T_RPAREN,
  PROMELA_T_LBRACKET,
  PROMELA_T_RBRACKET,
  PROMELA_T_LBRACE,
  PROMELA_T_RBRACE,
  PROMELA_T_COMMA,
  PROMELA_T_SEMICOLON,
  PROMELA_T_ARROW, /* -> */
  PROMELA_T_COLON,
  PROMELA_T_OPTION, /* :: */
  PROMELA_T_DOT,
  PROMELA_T_DOTS, /* .. */
  PROMELA_T_AT,
  PROMELA_T_HASH,
  PROMELA_T_PASTE, /* ## */
  PROMELA_T_ASSIGN,
  PROMELA_T_INCREMENT,
  PROMELA_T_DECREMENT,
  PROMELA_T_SEND, /* !, also logical negation */
  PROMELA_T_SORTED_SEND,
  PROMELA_T_RECEIVE,
  PROMELA_T_RANDOM_RECEIVE,
  PROMELA_T_TILDE,
  PROMELA_T_PLUS,
  PROMELA_T_MINUS,
  PROMELA_T_STAR,
  PROMELA_T_SLASH,
  PROMELA_T_PERCENT,
  PROMELA_T_SHL,
  PROMELA_T_SHR,
  PROMELA_T_LT,
  PROMELA_T_LE,
  PROMELA_T_GT,
  PROMELA_T_GE,
  PROMELA_T_EQ,
  PROMELA_T_NE,
  PROMELA_T_BAND,
  PROMELA_T_BXOR,
  PROMELA_T_BOR,
  PROMELA_T_AND,
  PROMELA_T_OR,
  /* keywords, spelled in words.c; they are names until stream.c classifies them */
  PROMELA_T_ACTIVE,
  PROMELA_T_ASSERT,
  PROMELA_T_ATOMIC,
  PROMELA_T_BREAK,
  PROMELA_T_C_CODE,
  PROMELA_T_C_DECL,
  PROMELA_T_C_EXPR,
  PROMELA_T_C_STATE,
  PROMELA_T_C_TRACK,
  PROMELA_T_D_PROCTYPE,
  PROMELA_T_D_STEP,
  PROMELA_T_DO,
  PROMELA_T_ELSE,
  PROMELA_T_EMPTY,
  PROMELA_T_ENABLED,
  PROMELA_T_EVAL,
  PROMELA_T_FALSE,
  PROMELA_T_FI,
  PROMELA_T_FOR,
  PROMELA_T_FULL,
  PROMELA_T_GET_PRIORITY,
  PROMELA_T_GOTO,
  PROMELA_T_HIDDEN,
  PROMELA_T_IF,
  PROMELA_T_INIT,
  PROMELA_T_INLINE,
  PROMELA_T_LEN,
  PROMELA_T_LOCAL,
  PROMELA_T_LTL,
  PROMELA_T_NEMPTY,
  PROMELA_T_NEVER,
  PROMELA_T_NFULL,
  PROMELA_T_NOTRACE,
  PROMELA_T_NP,
  PROMELA_T_OD,
  PROMELA_T_OF,
  PROMELA_T_PC_VALUE,
  PROMELA_T_PRINTF,
  PROMELA_T_PRINTM,
  PROMELA_T_PRIORITY,
  PROMELA_T_PROCTYPE,
  PROMELA_T_PROVIDED,
  PROMELA_T_RETURN,
  PROMELA_T_RUN,
  PROMELA_T_SELECT,
  PROMELA_T_SET_PRIORITY,
  PROMELA_T_SHOW,
  PROMELA_T_SKIP,
  PROMELA_T_TIMEOUT,
  PROMELA_T_TRACE,
  PROMELA_T_TRUE,
  PROMELA_T_TYPEDEF,
  PROMELA_T_UNLESS,
  PROMELA_T_XR,
  PROMELA_T_XS,
  PROMELA_T_TYPE_BIT, /* types from here to the end */
  PROMELA_T_TYPE_BOOL,
  PROMELA_T_TYPE_BYTE,
  PROMELA_T_TYPE_CHAN,
  PROMELA_T_TYPE_INT,
  PROMELA_T_TYPE_MTYPE,
  PROMELA_T_TYPE_PID,
  PROMELA_T_TYPE_SHORT,
  PROMELA_T_TYPE_UNSIGNED,
  PROMELA_TOKENS
};

/* The source position of a token. `span` is the text shown to the user (see ast.h). `spelled`
 * lies in the macro definition that the token came from; its source is NULL if there is
 * none. */
struct promela_position {
  struct span span, spelled;
  const struct promela_call *call;
};

/* One occurrence of a parameter in the body of an inline. */
struct promela_parameter {
  struct span own, span; /* `span` is widened to a macro call around it */
  const struct promela_call *call;
  const char *argument;
};

struct promela_token {
  enum promela_token_kind kind;
  uint32_t length;
  const char *text; /* the spelling, without a NUL */
  struct promela_position position;
  /* in a macro argument: the whole macro call, if in the same file; else empty */
  struct span use;
  /* In an argument of an inline: the parameter that it replaces. */
  const struct promela_parameter *replaces;
  const struct promela_origin *origin; /* see origin.h; or NULL */
  const char *macro;   /* a parenthesis that encloses a macro's whole expansion: that call */
  bool space, newline; /* preceded by white space; by a line end */
  bool on_later_line;  /* like `newline`, but counts line ends in comments and splices too */
  bool no_expand;      /* a macro name that must not be expanded again */
  bool joins_line;     /* a line end before it implies no semicolon */
  bool implied;        /* an inserted semicolon */
};

/* Where a token stands in the body that is being read. */
static inline struct span promela_place(const struct promela_token *token) {
  return token->replaces != NULL ? token->replaces->own : token->position.span;
}

struct promela_tokens {
  struct promela_token *at;
  uint32_t n, capacity;
};

/* ---- lexer.c ---- */

struct promela_lexer {
  const struct source *source;
  struct diag *diag;
  struct arena *arena;
  uint32_t at, last_end;
  bool skipping; /* in text that #if excludes: nothing is reported */
  bool failed;   /* an error was reported; further ones are suppressed */
};

/* The next raw token, or PROMELA_T_END with `newline` set. Keywords are returned as names. */
struct promela_token promela_lex(struct promela_lexer *);

/* The spelling of a token kind, or a description such as "a number". */
const char *promela_token_name(enum promela_token_kind);

/* ---- words.c ---- */

/* The kind of the keyword with this spelling, or PROMELA_T_NAME. */
enum promela_token_kind promela_keyword(const char *text, uint32_t length);
const char *promela_keyword_name(enum promela_token_kind);

static inline bool promela_is_keyword(enum promela_token_kind kind) {
  return kind >= PROMELA_T_ACTIVE && kind < PROMELA_TOKENS;
}

bool promela_token_is(const struct promela_token *, const char *text);

/* Joins tokens into text. White space becomes one blank; line ends are kept only if `lines` is
 * set. */
const char *promela_join(struct arena *, const struct promela_token *, uint32_t n, bool lines);

/* ---- preprocess.c ---- */

struct promela_macro;

struct promela_pp_options {  /* what the command line adds to the text */
  const char *const *define; /* "NAME" or "NAME=VALUE" */
  uint32_t n_defines;
  uint32_t n_fixed;  /* the last defines, whose #define and #undef in the text are ignored */
  const char *later; /* expressions that will be read with the macros, or NULL */
  const struct source **macros;         /* receives their definitions; or NULL */
  const char *const *folder;            /* directories of -I */
  const struct source *const *appended; /* files read after the model */
  uint32_t n_folders, n_appended;
  bool *has_old_scopes; /* is set if the command line asks for those; or NULL */
  bool needs_defines;   /* a -D that cannot take effect as written is an error */
  bool reads_input;     /* `chan STDIN` gets a buffer, which the simulator fills */
  void (*defined)(void *context, const struct promela_macro *); /* may be NULL */
  void *context;
  struct arena *origins; /* for those of the tokens (origin.h); NULL: they are not kept */
  struct promela_tokens *conditions; /* gets those of each #if, in that arena; or NULL */
};

/* Runs the preprocessor; returns false after an error. The last token is PROMELA_T_END. The
 * tokens live in *tokens, a new child of the given arena, which the caller may close after
 * parsing. */
bool promela_preprocess(struct arena *, struct diag *, const struct source *,
                        struct promela_pp_options, struct promela_tokens *,
                        struct arena **tokens);

/* The binary operator that a token stands for, or IR_CONST. */
enum ir_expr_kind promela_binary_operator(enum promela_token_kind);

#endif
