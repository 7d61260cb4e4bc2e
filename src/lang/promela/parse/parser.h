/* parser.h - internal interface of the Promela parser.
 *
 * The parser works by recursive descent over the preprocessed tokens. It resolves names as it
 * goes, because the parse depends on whether a name is a constant, type, proctype or inline.
 * Gotos, the targets of `run` and remote references are resolved later (resolve.c), and
 * formulas are parsed last.
 *
 * A syntax error puts the parser in panic mode: functions return NULL or false up to the
 * enclosing sequence, which skips to the next statement. A statement thus gets one message. If
 * the structure is broken, as by a missing `fi` or brace, parsing stops (`stopped`), and panic
 * mode is permanent.
 */
#ifndef CAIRN_LANG_PROMELA_PARSE_PARSER_H
#define CAIRN_LANG_PROMELA_PARSE_PARSER_H

#include "lang/promela/parse/ast.h"
#include "lang/promela/parse/evaluate.h"
#include "lang/promela/text/token.h"

#include "base/hash_table.h"

struct promela_name;
struct promela_parser;

struct promela_inline {
  const char *name;
  struct span definition;
  struct promela_tokens parameters;
  const struct promela_token *begin, *end; /* the body, including its braces */
  bool is_busy;
};

/* Binds a name to a variable, from its declaration to the end of its block. */
struct promela_binding {
  struct promela_variable *variable;
  struct promela_name *name;
  struct promela_binding *shadowed; /* the outer binding that this one shadows */
  struct promela_binding *sibling;  /* the next binding of the same block */
  uint32_t depth;
  bool is_placeholder; /* placeholder for a name already reported; suppresses further errors */
};

/* A definition (let.c). */
struct promela_let {
  const char *name;
  struct span span;
  struct promela_tokens parameters, body;
  uint32_t first_token, end_token; /* of the body, as in struct promela_stmt */
  bool is_checked;                 /* its definition has been read */
  bool is_recursive;
  bool is_in_process, is_in_property; /* where it is called */
};

/* The name of a binder as it is written, and the text in which it is visible. */
struct promela_declared_name {
  const char *text;
  struct span span, scope;
};

/* A name of a binder, or a parameter of a `let`, while its scope is being read (bound.c). */
struct promela_bound {
  struct promela_name *name;
  const struct promela_call *call;           /* the call of an inline whose body has it */
  struct promela_bound *previous, *shadowed; /* the next outer one; that of the same name */
  uint32_t let_depth;
  bool has_value; /* false in a dry pass */
  bool is_parameter, is_of_statement;
  bool is_wanted; /* the next statement is to show its value */
  int32_t number;
  const struct promela_expr *argument; /* of a parameter, or the field of a message; or NULL */
  uint32_t
      n_tokens; /* those of an argument that cannot be shared, which each use counts again */
  const char *shown; /* replaces "name = number" in reports; or NULL */
};

/* An interned name with all of its current meanings. */
struct promela_name {
  const char *text;
  uint32_t length;
  struct promela_symbol *symbol;
  struct promela_struct *structure;
  struct promela_proctype *proctype;
  struct promela_inline *inline_def;
  struct promela_let *let;
  struct promela_binding *binding;
  struct promela_bound *bound;
  bool has_pids, is_range; /* the next two members are set; a binder ranges over them */
  int32_t first_pid, n_pids;
  struct promela_label_list labels; /* the labels with this name, in all proctypes */
  /* The block of the last promela_home() for this name, and its proctype. */
  uint32_t home;
  const struct promela_proctype *home_owner;
};

/* A source of tokens: the model, the body of an inline, or an argument of an inline. */
struct promela_frame {
  const struct promela_token *at, *end;
  struct promela_inline *inline_def; /* NULL unless this is the body of an inline */
  struct promela_tokens *arguments;
  struct promela_expr *target; /* in `x = f(…)`: what `return` assigns to */
  const struct promela_call *call;
  const struct promela_parameter *replaces; /* for an argument: the parameter it replaces */
  /* the first token inherits the parameter's spacing */
  bool is_first, first_newline, first_space;
};

/* A goto, to be resolved at the end of its proctype. */
struct promela_jump {
  struct promela_stmt *stmt, *d_step;
  struct promela_name *name;
  struct promela_position position;
  const uint32_t *block; /* the enclosing blocks, innermost first */
  uint32_t n_blocks, home;
};

/* A run or remote reference to be resolved at the end of the text. */
struct promela_fixup {
  struct promela_expr *expr; /* RUN, REMOTE_LABEL or REMOTE_VAR; NULL for `in PROCTYPE` */
  struct promela_name *name; /* names the proctype, the label or the variable */
  struct promela_position position;
  const struct promela_parameter *replaces; /* the parameter whose argument that is, or NULL */
};

struct promela_scope {
  struct promela_binding *first;
  uint32_t block;
};

/* Mutually recursive grammar rules, called indirectly to avoid cycles between the files. */
struct promela_grammar {
  struct promela_expr *(*primary)(struct promela_parser *);
  bool (*receive)(struct promela_parser *, struct promela_exprs *);
  struct promela_sequence *(*block)(struct promela_parser *, const char *what);
  struct promela_sequence *(*sequence)(struct promela_parser *);
};

/* A position in the stream, with the members of the parser that say so. */
struct promela_mark {
  const struct promela_frame *frame;
  uint32_t n_frames, parentheses, n_logged, n_silent;
  struct promela_token token, held, ahead;
  bool has_held, has_ahead;
  enum promela_token_kind last, last_token, consumed;
  struct span last_span, last_in_text, last_place;
};

struct promela_parser {
  const struct promela_grammar *grammar;
  struct arena *arena, *tree; /* the model's arenas */
  struct diag *diag;
  struct promela_model *model;
  const char *negated; /* the text of the token after the latest unary minus */

  /* stream.c */
  struct promela_tokens text;
  struct {
    struct promela_frame *at;
    uint32_t n, capacity;
  } frames;
  uint32_t n_read;
  struct promela_token held, ahead;
  bool has_held, has_ahead;
  enum promela_token_kind last, last_token; /* for implied semicolons */
  uint32_t parentheses;
  bool in_sequence;

  struct promela_token token; /* the current token, not yet consumed */
  struct span last_span;      /* the span of the last consumed token */
  struct span
      last_in_text; /* like last_span, but widened to a macro call, or an inline's parameter */
  struct span last_place, before_log; /* the last written token, and the one before `log` */
  enum promela_token_kind consumed;
  struct promela_tokens log; /* tokens consumed since the statement began */
  /* For hints: n_consumed at the start and the end of the last channel that '?' or '??'
   * followed without a '['. */
  uint32_t receive_begin, receive_sign;
  struct promela_tokens display; /* scratch space of shown.c */
  bool panic, stopped;
  struct promela_position note; /* position of the last error, for its notes */
  bool has_note;
  uint32_t depth;                           /* nesting of sequences and expressions */
  void (*observe)(struct promela_parser *); /* called before a token is consumed; or NULL */
  void *observer;
  uint32_t n_consumed;
  uint32_t n_silent;     /* the calls of promela_look_ahead() that have not gone back */
  struct arena *origins; /* as in promela_pp_options */

  /* binders and `let` */
  struct promela_token form;   /* the word of the outermost one; without a text if none */
  struct promela_bound *bound; /* the innermost bound name, or NULL */
  uint32_t n_bound_uses;
  uint32_t n_dry;                       /* the dry passes around the current token */
  bool had_no_remarks, had_no_suspects; /* the model's flags outside the dry passes */
  struct {
    struct promela_declared_name *at;
    uint32_t n, capacity;
  } binder_names;                /* only with an observer */
  const struct promela_let *let; /* the innermost one whose body is being read, or NULL */
  uint32_t let_depth;
  uint32_t n_open;         /* the quantifiers and calls of `let` around the current token */
  struct promela_results { /* the calls within the outermost of them */
    struct promela_result *at;
    uint32_t n, capacity;
    struct hash_table index;
  } results;
  struct pair_map copied_calls; /* finds the first of the calls at one place in `first_calls` */
  struct {
    const struct ts_call **at;
    uint32_t n, capacity;
  } first_calls;

  /* names.c */
  struct {
    struct promela_name **at;
    uint32_t n, capacity;
  } names;
  struct hash_table name_index;
  struct {
    struct promela_scope *at;
    uint32_t n, capacity;
  } scopes;

  /* the proctype being read */
  struct promela_proctype *proctype;
  struct promela_stmt *loop, *d_step; /* innermost loop, outermost d_step */
  bool has_statements;                /* a statement has been parsed in this proctype */
  bool has_labels;                    /* a label has been parsed in this proctype */
  bool is_at_guard; /* the next step has a label, or opens an option, an escape or a d_step */
  bool in_formula, in_assertion;
  bool is_of_state; /* the text is a condition on one state, though it may be read as a formula
                     */
  bool is_of_step;  /* but `old` may refer to the state before it */
  bool has_old_scopes;                 /* spin -O: a local is also known after its block */
  bool is_command_line;                /* the text is a command-line condition */
  const struct promela_tokens *c_text; /* collected while embedded C is read; else NULL */
  bool allow_struct; /* a whole struct is allowed: in messages and arguments */
  bool at_operand;   /* the current token is a name that begins an argument of `unchanged` */
  bool allows_row;   /* a whole array may have its first indices */
  struct {
    struct promela_jump *at;
    uint32_t n, capacity;
  } jumps;
  struct {
    struct promela_fixup *at;
    uint32_t n, capacity;
  } fixups;
  struct {
    struct promela_tokens *at;
    uint32_t n, capacity;
  } formulas; /* the tokens after each `ltl`, parsed last */
};

/* ---- stream.c ---- */

void promela_stream_start(struct promela_parser *);
void promela_advance(struct promela_parser *);
/* The token after the current one. */
const struct promela_token *promela_peek(struct promela_parser *);
/* Continues reading in the body of an inline. The current token must be the call's closing
 * parenthesis. Returns false after an error: recursion, or too deep a nesting. */
bool promela_enter_inline(struct promela_parser *, struct promela_inline *,
                          struct promela_tokens *arguments, struct promela_expr *target,
                          struct promela_position call);
/* Consumes `keyword [precondition] { … }` of embedded C, starting at the keyword, and returns
 * the text in the braces. Returns NULL after an error. */
const char *promela_raw_block(struct promela_parser *, const char **precondition);
/* Skips the block in braces that follows the current token and returns its token range, braces
 * included. Works only outside inlines. Returns false after an error. */
bool promela_skip_block(struct promela_parser *, const struct promela_token **begin,
                        const struct promela_token **end);
/* Restarts the stream on the given tokens. */
void promela_read_tokens(struct promela_parser *, const struct promela_token *begin,
                         const struct promela_token *end);
struct promela_mark promela_mark(struct promela_parser *);
/* Goes back, or forward, to a mark, unless parsing has been abandoned. The log stays as it is.
 */
void promela_rewind(struct promela_parser *, const struct promela_mark *);
/* Around looking ahead: the tokens in between are neither observed nor counted as consumed, and
 * promela_go_back() rewinds and takes them off the log. It also accepts a plain mark. */
struct promela_mark promela_look_ahead(struct promela_parser *);
void promela_go_back(struct promela_parser *, const struct promela_mark *);
/* Reports that the model expands to too many tokens, and abandons parsing. Returns false. */
bool promela_refuse_size(struct promela_parser *);

/* ---- report.c, parser.c ---- */

static inline bool promela_at(const struct promela_parser *p, enum promela_token_kind kind) {
  return p->token.kind == kind;
}

/* For the words that are keywords only in some places. */
static inline bool promela_at_word(const struct promela_parser *p, const char *word) {
  return promela_at(p, PROMELA_T_NAME) && promela_token_is(&p->token, word);
}

/* Consumes the current token if it has this kind. promela_expect() otherwise reports an error,
 * in which `where` describes the context. */
bool promela_take(struct promela_parser *, enum promela_token_kind);
bool promela_expect(struct promela_parser *, enum promela_token_kind, const char *where);
/* Reports that `wanted` was expected at the current token. Returns false. */
bool promela_unexpected(struct promela_parser *, const char *wanted);

/* Reports an error and enters panic mode, unless already in it. Returns whether it reported;
 * only then may a hint follow. */
bool promela_error(struct promela_parser *, struct promela_position, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Like promela_error(), but does not enter panic mode. */
bool promela_soft_error(struct promela_parser *, struct promela_position, const char *format,
                        ...) __attribute__((format(printf, 3, 4)));
void promela_hint(struct promela_parser *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Adds the macro and inline backtrace of the last error, which follows its hints. */
void promela_finish_notes(struct promela_parser *);
/* Abandons parsing. Returns false. */
bool promela_stop(struct promela_parser *);

/* Hints for users of other languages (habits.c): the Promela equivalent of a foreign keyword,
 * or NULL; a hint on the name of a temporal operator; and a hint after the error "expected
 * `wanted`". */
const char *promela_foreign_hint(const char *word);
void promela_hint_temporal(struct promela_parser *, const char *word);
void promela_hint_for(struct promela_parser *, const char *wanted);
/* After an error at or behind a '?': a hint on a receive within a condition, or on C's `?:`. It
 * may consume the rest of that receive. Returns whether one was given. */
bool promela_hint_on_question(struct promela_parser *);

/* Increments `depth`, which the caller decrements later. Returns false after reporting that the
 * nesting is too deep. */
bool promela_nest(struct promela_parser *);

/* The span from `begin` to the last consumed token. */
struct span promela_span_from(const struct promela_parser *, struct promela_position begin);
/* The text of the logged tokens from index `begin` on. */
const char *promela_logged_text(const struct promela_parser *, uint32_t begin);
/* Whether text in the call `at` (NULL: in no inline) lies within `call`. */
bool promela_is_within(const struct promela_call *at, const struct promela_call *call);
/* Records the texts of a call's arguments, for display. */
void promela_note_arguments(struct promela_parser *, struct promela_call *,
                            const struct promela_tokens *parameters,
                            const struct promela_tokens *arguments);
/* Sets the texts of the statement that the log holds, and narrows its span to its tokens. */
void promela_show_stmt(struct promela_parser *, struct promela_stmt *);
/* The texts of the expression, or NULL, that the log holds from `begin` on. */
struct promela_text promela_show_part(struct promela_parser *, uint32_t begin,
                                      const struct promela_expr *);
static inline struct promela_position promela_position_of(const struct promela_expr *e) {
  return (struct promela_position){.span = e->span, .call = e->call};
}

/* Whether the keyword can only begin a top-level unit, and so ends whatever precedes it. */
bool promela_starts_unit(enum promela_token_kind);

/* Leaves panic mode in a sequence: skips to the next separator or the end of the sequence. */
void promela_recover(struct promela_parser *);
/* Leaves panic mode at the top level. */
void promela_recover_unit(struct promela_parser *);
/* For the statement that has just been read: the values of the `any` and `each` around it that
 * it uses, or that no statement has shown yet. NULL if there are none. */
const char *promela_bound_values(struct promela_parser *);

/* ---- names.c ---- */

struct promela_name *promela_intern(struct promela_parser *, const char *text, uint32_t length);
struct promela_name *promela_intern_text(struct promela_parser *, const char *text);
void promela_open_scope(struct promela_parser *);
void promela_close_scope(struct promela_parser *);
/* Declares the variable in the innermost scope. Returns false after reporting a duplicate. */
bool promela_bind(struct promela_parser *, struct promela_name *, struct promela_variable *,
                  struct promela_position);
/* Consumes a name that is being declared, which must not be a constant, type, proctype or
 * inline. Returns NULL after an error; `what` describes the expected name. */
struct promela_name *promela_new_name(struct promela_parser *, const char *what,
                                      struct promela_position *);
/* Describes the name's meaning if it is something other than a variable; else NULL. */
const char *promela_other_meaning(const struct promela_name *);
/* True for _pid and the other names that cannot be declared. */
bool promela_is_predefined(const char *name);
/* The variable of that name, or NULL after an error. An undeclared name is reported once; later
 * uses get its placeholder and enter panic mode silently. */
struct promela_variable *promela_find_variable(struct promela_parser *, struct promela_name *,
                                               struct promela_position);
/* The binding that the name has for text in this call of an inline, or NULL. It skips those of
 * the inlines to which that text was passed, unless there is no other. */
const struct promela_binding *promela_binding_at(const struct promela_name *,
                                                 const struct promela_call *);
/* Two declarations that a name fits. */
struct promela_namesakes {
  struct span meant, other;
  bool is_both; /* the name means `other` too */
};
/* Warns of them, once for each `use`. */
void promela_warn_of_ambiguity(struct promela_parser *, struct span use, const char *text,
                               struct promela_namesakes);
/* Binds the name to a placeholder, which suppresses further errors about it. */
void promela_bind_placeholder(struct promela_parser *, struct promela_name *);
struct promela_variable *promela_field_named(const struct promela_struct *, const char *name);
/* The number of scalars in a type: 1, or the total of a struct's fields. It saturates. */
uint32_t promela_count_scalars(const struct promela_type *);

/* ---- expr.c, primary.c, lvalue.c ---- */

/* Whether the text is part of a never claim, a formula or a command-line condition. */
static inline bool promela_in_claim(const struct promela_parser *p) {
  return p->in_formula || p->is_command_line ||
         (p->proctype != NULL && p->proctype->kind == PROMELA_NEVER);
}

/* An expression in which empty, nempty, full and nfull are not allowed. */
struct promela_expr *promela_parse_expr(struct promela_parser *);
/* An expression that may also have those four as operands of && and ||, or as the whole. */
struct promela_expr *promela_parse_condition(struct promela_parser *);
bool promela_parse_exprs(struct promela_parser *, struct promela_exprs *);
/* A constant expression, or a scalar variable, which stands for its constant initial value (0
 * without one) and sets *is_name. `what` names the constant in errors. */
bool promela_parse_const(struct promela_parser *, const char *what, int32_t *value,
                         bool *is_name);
struct promela_expr *promela_parse_primary(struct promela_parser *);
/* A variable, array element or field. `whole` also allows a whole array or struct. */
struct promela_expr *promela_parse_lvalue(struct promela_parser *, bool whole);
/* The arguments of a receive or poll. */
bool promela_parse_receive(struct promela_parser *, struct promela_exprs *);
struct promela_expr *promela_new_expr(struct promela_parser *, enum promela_expr_kind,
                                      struct promela_position begin);
/* The number from 1 to 255 after the keyword `priority`. Returns NULL after an error. */
struct promela_expr *promela_parse_priority(struct promela_parser *);
struct promela_expr *promela_number(struct promela_parser *, int32_t, struct promela_position);
/* Evaluates a constant expression. Returns false if it cannot be evaluated. */
static inline bool promela_fold(const struct promela_expr *e, int32_t *value) {
  return promela_evaluate(e, PROMELA_NO_PID, value);
}
/* Likewise, but Spin takes only arithmetic and bit operations for a constant. That decides its
 * steps for a `select`. */
bool promela_fold_as_spin(const struct promela_expr *, int32_t *value);
/* One of these two, for a place that needs a constant. */
bool promela_is_constant(const struct promela_parser *, const struct promela_expr *,
                         int32_t *value);
/* True if constants alone show that the operand has this truth value, wherever it is defined.
 */
bool promela_is_always(const struct promela_parser *, const struct promela_expr *, bool truth);
/* Reads an operand that is never evaluated, without unrolling it, and returns 0 in its place.
 */
struct promela_expr *promela_skip_operand(struct promela_parser *, int precedence);
/* An operator that unrolling adds, with the span of its last operand. `b` may be NULL. */
struct promela_expr *promela_joint(struct promela_parser *, enum promela_expr_kind,
                                   struct promela_expr *a, struct promela_expr *b);
/* True if this binary operator continues a chain of comparisons, such as a <= x <= b. */
bool promela_is_chain(const struct promela_expr *);
/* Returns false after reporting that the expression is too high. */
bool promela_check_height(struct promela_parser *, const struct promela_expr *);
/* In a dry pass: a variable that stands for a value which is not known. */
struct promela_expr *promela_unknown(struct promela_parser *, struct promela_position,
                                     const char *name);
/* Parses {[ expr ]} into e->a and e->arguments. */
bool promela_parse_indices(struct promela_parser *, struct promela_expr *e);
/* Checks that an array with an index has one for each dimension. */
bool promela_check_indices(struct promela_parser *, const struct promela_expr *);

/* ---- bound.c ---- */

/* The caller keeps the entry until it pops it. */
void promela_push_bound(struct promela_parser *, struct promela_bound *);
void promela_pop_bound(struct promela_parser *);
/* The bound name that the current token is, or NULL. */
struct promela_bound *promela_find_bound(struct promela_parser *);
/* Says that the expression, which must not be shared, stands for a form. Returns it. */
struct promela_expr *promela_with_form(struct promela_parser *, struct promela_expr *,
                                       enum ir_form_kind, const char *text);
/* A shallow copy of an expression. */
struct promela_expr *promela_copy_expr(struct promela_parser *, const struct promela_expr *);
/* A copy whose own copies are uses of one shared value, if it can be one. */
struct promela_expr *promela_share(struct promela_parser *, const struct promela_expr *);
/* Around a quantifier or the call of a `let`. Calls are shared within the outermost one. */
void promela_begin_value(struct promela_parser *);
void promela_end_value(struct promela_parser *);
/* Around a *dry pass*, which reads text only to find its end and its errors. Bound names are
 * placeholders in it, and must draw no remarks. Passes nest. */
void promela_begin_dry(struct promela_parser *);
void promela_end_dry(struct promela_parser *);
static inline bool promela_is_dry(const struct promela_parser *p) {
  return p->n_dry > 0;
}
/* Records one reading of an assertion, or of a quantifier in one. It is vacuous if its binders
 * have no values in any reading. */
void promela_note_asserted(struct promela_model *, struct span, bool has_values);
/* Called at the word of a binder or `let`, and at its end with the first one's result. */
bool promela_begin_form(struct promela_parser *);
void promela_end_form(struct promela_parser *, bool is_outermost);

/* ---- binder.c, quantifier.c, let.c, family.c ---- */

/* Returns false after reporting that Spin lacks `what`, if only plain Promela is allowed. */
bool promela_allow_form(struct promela_parser *, const char *what);
/* True if the current token is this word, and a binder follows. */
bool promela_at_binder(struct promela_parser *, const char *word);
/* For any range. The first is true, after an error, if a type stands in its place. The second
 * consumes the `..` after its first end, or is false after an error. */
bool promela_refuse_type_as_range(struct promela_parser *);
bool promela_expect_dots(struct promela_parser *, const struct promela_expr *first,
                         bool needs_constant);

/* One choice of values. The result of a dry one is to be dropped. */
struct promela_copy {
  bool is_dry;
  const char *values;         /* "a = 1, b = 2" */
  struct promela_expr *where; /* NULL if there is none, or it is constant */
  const char *where_text;     /* only for statements */
};

struct promela_binder {
  const char *word;
  bool is_statement;
  /* Parses what follows the binder. Returns false after an error. */
  bool (*parse_body)(struct promela_parser *, const struct promela_copy *, void *context);
  void *context;
  /* NULL unless it may range over messages. It joins the copies from number `first` on into
   * one, and returns the number of copies. With a capacity, they are those of all its
   * positions. */
  uint32_t (*join)(struct promela_parser *, void *context, uint32_t first, uint32_t capacity);
};

/* Parses the word at the current token, its binder, and the body for each choice of values. An
 * error abandons parsing, so that it is reported once. */
bool promela_unroll(struct promela_parser *, const struct promela_binder *);

bool promela_at_quantifier(struct promela_parser *, enum ir_form_kind *);
struct promela_expr *promela_parse_quantifier(struct promela_parser *, enum ir_form_kind);
void promela_parse_let(struct promela_parser *);
struct promela_expr *promela_parse_let_call(struct promela_parser *, struct promela_let *);
/* True at the `any` or the mark of fairness that may follow `::`. */
bool promela_at_prefix(struct promela_parser *);
/* The places of what precedes the sequence of an option, as by promela_place(). */
struct promela_option_head {
  struct span sign, spelled; /* the `::`, and that in the macro that it comes from, if any */
  struct span mark;          /* with the space after it */
  struct span body;          /* the first token of the sequence */
  uint32_t prefix_end;
  bool has_prefix;
};
/* Parses an option that begins with these, and appends the members of its family. */
bool promela_parse_prefixed(struct promela_parser *, struct promela_options *,
                            struct promela_option_head);
/* Parses the sequence of an option. Its mark may be NULL. */
struct promela_sequence *promela_parse_option(struct promela_parser *,
                                              struct promela_option_head,
                                              const struct ir_fairness *mark);
/* Parses an `each` into a node fresh from promela_new_stmt(). */
bool promela_parse_each(struct promela_parser *, struct promela_stmt *);
/* True of a block without a step, which only an empty `each` makes. */
bool promela_is_empty_block(const struct promela_stmt *);
/* Makes a block or call that holds only empty `each`s one itself, so that it takes no step. */
void promela_clear_if_empty(struct promela_stmt *);
/* Prepares a sequence for sharing its first location with others. An `each` there skips its
 * first copy by a negated test, since an `else` would also wait for them. */
void promela_open_option(struct promela_parser *, struct promela_sequence *);

/* ---- fairness.c ---- */

/* True at a mark in front of a unit, and at the start of an option. */
bool promela_at_marked_proctype(struct promela_parser *);
bool promela_at_marked_option(struct promela_parser *);
/* Both return NULL after an error. `earlier` is the mark that the option has so far, or NULL.
 */
struct ir_fairness *promela_parse_fairness(struct promela_parser *);
struct ir_fairness *promela_parse_option_mark(struct promela_parser *,
                                              const struct ir_fairness *earlier);
/* For the option, or the range of a select, that has just been read. NULL in a dry pass. */
struct ts_choice *promela_option_choice(struct promela_parser *, struct promela_option_head,
                                        const struct ir_fairness *mark);
struct ts_choice *promela_select_choice(struct promela_parser *, const struct promela_stmt *,
                                        struct promela_position keyword);

/* ---- steps.c ---- */

/* True at `old (` or `unchanged (`, unless the word has another meaning here. */
bool promela_at_step_word(struct promela_parser *);
struct promela_expr *promela_parse_step_word(struct promela_parser *);
/* True if the formula has one of these words. */
bool promela_is_of_steps(const struct promela_expr *formula);
/* Returns false after reporting that such a formula breaks a rule. */
bool promela_check_steps(struct promela_parser *, const struct promela_expr *formula);

/* ---- type.c ---- */

bool promela_at_declaration(struct promela_parser *);
static inline bool promela_at_type(const struct promela_parser *p) {
  return p->token.kind >= PROMELA_T_TYPE_BIT && p->token.kind <= PROMELA_T_TYPE_UNSIGNED;
}
bool promela_at_typedef_name(struct promela_parser *);
struct promela_type promela_basic_type(enum promela_token_kind);
/* Parses the optional `: NAME` after mtype and sets type->mtype. */
bool promela_parse_subtype(struct promela_parser *, struct promela_type *);
/* Finds or creates the mtype set of that name (NULL: plain mtype). */
struct promela_mtype *promela_mtype_named(struct promela_parser *, const char *name);
/* Parses the constants of an mtype declaration, after its opening brace. */
bool promela_parse_symbols(struct promela_parser *, struct promela_mtype *);
/* [ capacity ] of { types }. Returns NULL after an error. */
struct promela_channel *promela_parse_channel(struct promela_parser *);

/* ---- decl.c ---- */

enum promela_decl_where {
  PROMELA_DECL_GLOBAL,
  PROMELA_DECL_LOCAL,
  PROMELA_DECL_PARAMETER,
  PROMELA_DECL_FIELD
};
/* A declaration without the separator after it. The variables are added to `into`. */
bool promela_parse_declaration(struct promela_parser *, enum promela_decl_where,
                               struct promela_struct *, struct promela_variables *into);
void promela_parse_typedef(struct promela_parser *);

/* ---- stmt.c, simple.c, message.c ---- */

/* Parses a sequence up to, but excluding, `}`, `fi`, `od` or `::`. */
struct promela_sequence *promela_parse_sequence(struct promela_parser *);
/* { sequence } with a scope of its own. */
struct promela_sequence *promela_parse_block(struct promela_parser *, const char *what);
/* Parses a simple statement into a node fresh from promela_new_stmt(). */
bool promela_parse_simple(struct promela_parser *, struct promela_stmt *);
bool promela_parse_message(struct promela_parser *, struct promela_stmt *);
struct promela_stmt *promela_new_stmt(struct promela_parser *, enum promela_stmt_kind);
/* Records the current token in *first, unless that is set, as the first use of a feature that
 * rules out reductions. */
static inline void promela_note_use(const struct promela_parser *p, struct span *first) {
  if (first->source == NULL)
    *first = p->token.position.span;
}
/* Completes a statement's span and texts. */
void promela_end_stmt(struct promela_parser *, struct promela_stmt *);
/* The action (struct ts_call) that is all of the sequence, or NULL. If that is the body of an
 * atomic sequence or d_step, any call becomes one. */
const char *promela_action_of(const struct promela_sequence *, bool is_atomic);
/* Parses a call of an inline and returns its body as a BLOCK, or NULL after an error. */
struct promela_stmt *promela_parse_call(struct promela_parser *, struct promela_inline *,
                                        struct promela_expr *target);

/* ---- file.c ---- */

void promela_parse_units(struct promela_parser *);
void promela_parse_formulas(struct promela_parser *);

/* ---- resolve.c, check.c ---- */

/* Called as a label's name is read, in a goto or before a statement. Spin gives the name to the
 * open block that has mentioned it, or else to the innermost one. Returns that block. */
uint32_t promela_home(struct promela_parser *, struct promela_name *);
struct promela_label *promela_declare_label(struct promela_parser *, struct promela_name *,
                                            struct promela_position, struct promela_stmt *);
void promela_resolve_jumps(struct promela_parser *);
void promela_resolve_fixups(struct promela_parser *);
/* Checks the operands of a simple statement. Returns false after an error. */
bool promela_check_stmt(struct promela_parser *, const struct promela_stmt *);
/* Checks an expression whose value is read: it may not contain `_`, and may be a `run` only as
 * a whole and if `may_run`. Returns false after an error. */
bool promela_check_value(struct promela_parser *, const struct promela_expr *, bool may_run);
void promela_check_model(struct promela_parser *);

/* ---- suspect.c ---- */

/* False if the ends of a range are names of an mtype in the wrong order, which it reports. */
bool promela_check_names_range(struct promela_parser *, const struct promela_expr *first,
                               const struct promela_expr *last);
/* If they are, adds the hint on their order to the last message. */
void promela_hint_at_names_range(struct promela_parser *, const struct promela_expr *first,
                                 const struct promela_expr *last);
/* Warns of a `for` over constants that never runs. */
void promela_warn_of_empty_range(struct promela_parser *, const struct promela_stmt *);
/* Reports if `outer`, which the declaration of `local` shadows, is a global. */
void promela_warn_of_hiding(struct promela_parser *, const struct promela_variable *local,
                            const struct promela_variable *outer);
/* Called for each use of a variable. If a property reads a global, reports the locals of that
 * name, which may be declared before it. */
void promela_warn_of_namesakes(struct promela_parser *, const struct promela_variable *);
/* Warns if the type of its variable decides a comparison, or if its sides are the same. */
void promela_warn_of_constant(struct promela_parser *, const struct promela_expr *);
/* Report an mtype name where another type is declared: as the value of a variable (either may
 * be NULL), in == or !=, in a send, receive or poll, and as an argument of a resolved run. */
void promela_warn_of_value(struct promela_parser *, const struct promela_variable *,
                           const struct promela_expr *);
void promela_warn_of_comparison(struct promela_parser *, const struct promela_expr *);
void promela_warn_of_message(struct promela_parser *, const struct promela_expr *channel,
                             const struct promela_exprs *);
void promela_warn_of_arguments(struct promela_parser *, const struct promela_expr *run);

/* ---- differs.c ---- */

/* Report where Spin departs from its language reference in a statement, an option, a local
 * declaration, an operator or an initial value that was just parsed. */
void promela_note_expr(struct promela_parser *, const struct promela_expr *);
void promela_note_initial(struct promela_parser *, const struct promela_variable *);
void promela_note_stmt(struct promela_parser *, const struct promela_stmt *);
void promela_note_option(struct promela_parser *, const struct promela_sequence *);
void promela_note_declaration(struct promela_parser *, const struct promela_stmt *);

#endif
