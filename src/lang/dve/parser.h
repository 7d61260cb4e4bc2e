/* parser.h - declarations shared by the files of the DVE parser.
 *
 * The parser uses recursive descent with one token of lookahead. After an error it is in panic
 * mode: functions return false up to the enclosing statement, which skips to a point where
 * parsing can resume. So each statement gets at most one message.
 */
#ifndef CAIRN_LANG_DVE_PARSER_H
#define CAIRN_LANG_DVE_PARSER_H

#include "lang/dve/syntax.h"
#include "lang/dve/token.h"

struct dve_parser {
  struct dve_lexer lexer;
  struct arena *arena;
  struct diag *diag;
  struct dve_token token; /* the lookahead */
  uint32_t last_end;      /* where the last consumed token ends */
  uint32_t depth;         /* nesting of the current expression */
  uint32_t braces;        /* unclosed list braces in the current statement */
  /* For a condition of the command line: its model. "->" is then an implication, unless the
   * name of a process precedes it. */
  const struct ir_model *model;
  bool panic;
  bool end_reported; /* a premature end of the text has been reported */
};

void dve_parser_start(struct dve_parser *, struct arena *, struct diag *,
                      const struct source *);

static inline bool dve_at(const struct dve_parser *p, enum dve_token_kind kind) {
  return p->token.kind == kind;
}

void dve_advance(struct dve_parser *);
bool dve_take(struct dve_parser *, enum dve_token_kind); /* consumes it if it is next */

/* Consumes the token, or reports that it is missing `where` ("after the guard"). */
bool dve_expect(struct dve_parser *, enum dve_token_kind, const char *where);
/* Consumes a name, or reports that `what` ("the name of a state") was expected. */
bool dve_expect_name(struct dve_parser *, const char *what, struct span *name);

/* Reports that `wanted` was expected instead of the lookahead, and returns false. It is silent
 * in panic mode and at a token that the lexer has reported. */
bool dve_unexpected(struct dve_parser *, const char *wanted);

/* Reports an error unless already in panic mode, and enters that mode. True if it reported, so
 * that a hint may follow. */
#define DVE_PARSE_ERROR(p, span, ...)                                                          \
  ((p)->panic ? false : ((p)->panic = true, diag_error((p)->diag, (span), __VA_ARGS__), true))

/* Consume the "{" and "}" of a list inside a statement, and count them for error recovery. */
bool dve_open_list(struct dve_parser *);
bool dve_close_list(struct dve_parser *, const char *where);

struct span dve_token_span(const struct dve_parser *);
struct span dve_span_from(const struct dve_parser *, uint32_t begin);

/* Leaves panic mode. Skips past the next `;`, or up to the `}` of the current block, a keyword
 * that starts a section, or the end of the text. */
void dve_recover(struct dve_parser *);
/* Like dve_recover(), but also stops at `guard`, `sync` and `effect`. */
void dve_recover_part(struct dve_parser *);
bool dve_at_section(const struct dve_parser *); /* a section's keyword is next */

/* ---- expressions (parse_expr.c) ---- */

/* Returns NULL after reporting an error. */
struct dve_expr *dve_parse_expr(struct dve_parser *);
/* Parses x, P.x or P->x, with an optional index. */
struct dve_expr *dve_parse_reference(struct dve_parser *);
/* Parses expr {"," expr} and appends to the list. */
bool dve_parse_exprs(struct dve_parser *, struct dve_exprs *);

/* ---- declarations (parse_decl.c) ---- */

bool dve_at_variables(const struct dve_parser *);
void dve_parse_variables(struct dve_parser *, struct dve_variables *);
void dve_parse_channels(struct dve_parser *, struct dve_channels *);

/* ---- processes (parse_process.c), files (parse_file.c) ---- */

void dve_parse_process(struct dve_parser *, struct dve_processes *);

/* Parses a whole model. The result is valid only if no error was reported. */
struct dve_file *dve_parse_file(struct arena *, struct diag *, const struct source *);

/* Parses a source that is a single expression. Returns NULL after reporting an error. */
struct dve_expr *dve_parse_condition(const struct ir_model *, struct diag *,
                                     const struct source *);

#endif
