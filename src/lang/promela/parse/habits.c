/* habits.c - hints for users who write Promela as if it were C or Python.
 *
 * An error says what was expected. If the offending token reveals what was meant, a hint shows
 * how to write that in Promela.
 *
 * p->token is the offending token, p->consumed the kind of the one before it, and `wanted` the
 * text after "expected" in the error.
 */
#include "lang/promela/parse/parser.h"

#include "lang/ltl/mistakes.h"

#include <string.h>

#define CHOICE "a choice is written if :: condition -> … :: else -> … fi"
#define LOOP   "a loop is written do :: condition -> … :: else -> break od"
#define FUNCTION                                                                               \
  "there are no functions: inline is a text with parameters, and run starts a process"
#define BINDER "this word needs a range with two ends, as in (i : 0 .. N-1) { … }"
#define TYPES  "the types are bit, bool, byte, short, int, unsigned, mtype, chan, pid"

const char *promela_foreign_hint(const char *word) {
  static const struct {
    const char *word, *hint;
  } habits[] = {
      {"while", LOOP},
      {"loop", LOOP},
      {"switch", CHOICE},
      {"elif", CHOICE},
      {"wait", "a condition alone is a statement: it waits until it holds"},
      {"sleep", "there is no time: a process may always stay where it is"},
      {"lock", "a lock is taken by atomic { !busy -> busy = true }"},
      {"await", "a condition alone is a statement: it waits until it holds"},
      {"forall", BINDER},
      {"exists", BINDER},
      {"each", BINDER},
      {"any", "a family is written :: any (i : 0 .. N-1) …, directly after '::'"},
      {"let", "a definition stands outside the processes: let NAME(parameters) = expression;"},
      {"continue", "goto a label in front of the loop goes on with it"},
      {"and", "this operator is written &&"},
      {"or", "this operator is written ||"},
      {"not", "this operator is written !"},
      {"True", "this constant is written true"},
      {"TRUE", "this constant is written true"},
      {"False", "this constant is written false"},
      {"FALSE", "this constant is written false"},
      {"NULL", "there are no pointers: an index into an array takes the place of one"},
      {"STDIN", "the channel STDIN exists only while simulating with Spin"},
      {"void", FUNCTION},
      {"def", FUNCTION},
      {"function", FUNCTION},
      {"main", "a model begins with init { … }, or with each active proctype"},
      {"struct", "a type with fields is declared by typedef NAME { byte field; … }"},
      {"enum", "names for values are declared by mtype = { one, other }"},
      {"const", "a constant is a macro: #define N 3"},
      {"process", "a process is declared by active proctype NAME() { … }"},
      {"thread", "a process is declared by active proctype NAME() { … }"},
      {"boolean", TYPES},
      {"char", TYPES},
      {"double", TYPES},
      {"float", TYPES},
      {"long", TYPES},
      {"string", TYPES},
      {"signed", TYPES},
      {"uint8_t", TYPES},
      {"uint16_t", TYPES},
      {"uint32_t", TYPES},
      {"int8_t", TYPES},
      {"int16_t", TYPES},
      {"int32_t", TYPES},
      {"size_t", TYPES},
  };
  for (uint32_t i = 0; i < COUNT_OF(habits); i++)
    if (strcmp(word, habits[i].word) == 0)
      return habits[i].hint;
  return NULL;
}

void promela_hint_temporal(struct promela_parser *p, const char *word) {
  static const char *const words[] = {"G",      "F",          "AG",       "AF",
                                      "always", "eventually", "globally", "finally"};
  for (uint32_t i = 0; i < COUNT_OF(words); i++)
    if (strcmp(word, words[i]) == 0)
      promela_hint(p, p->is_command_line
                          ? "a condition is about one state: give --ltl a formula with [] or <>"
                          : "always is written [], and eventually <>");
}

static bool may_be_in_message(enum promela_token_kind kind) {
  return kind == PROMELA_T_NAME || kind == PROMELA_T_NUMBER || kind == PROMELA_T_CHAR ||
         kind == PROMELA_T_COMMA || kind == PROMELA_T_DOT || kind == PROMELA_T_EVAL ||
         kind == PROMELA_T_TRUE || kind == PROMELA_T_FALSE ||
         (kind >= PROMELA_T_PLUS && kind <= PROMELA_T_PERCENT);
}

/* Consumes the sign of a receive, and its arguments. */
static void skip_receive(struct promela_parser *p) {
  promela_advance(p);
  for (uint32_t depth = 0;; promela_advance(p))
    if (promela_at(p, PROMELA_T_LPAREN) || promela_at(p, PROMELA_T_LBRACKET))
      depth++;
    else if (depth > 0 &&
             (promela_at(p, PROMELA_T_RPAREN) || promela_at(p, PROMELA_T_RBRACKET)))
      depth--;
    else if (!may_be_in_message(p->token.kind))
      return;
}

/* The log must end with the receive. */
static void hint_poll(struct promela_parser *p) {
  const uint32_t begin = p->log.n - (p->n_consumed - p->receive_begin);
  const uint32_t rest = p->log.n - (p->n_consumed - p->receive_sign) + 1;
  const char *head = promela_join(p->arena, p->log.at + begin, rest - begin, false);
  const char *fields =
      rest < p->log.n ? promela_join(p->arena, p->log.at + rest, p->log.n - rest, false) : "…";
  if (promela_in_claim(p))
    promela_hint(p, "a receive is no condition; test for the message with the poll %s[%s]",
                 head, fields);
  else if (promela_at(p, PROMELA_T_OR) ||
           (begin > 0 && p->log.at[begin - 1].kind == PROMELA_T_OR))
    promela_hint(p,
                 "a receive is no condition; give it an option of its own: if :: %s%s :: … fi",
                 head, fields);
  else
    promela_hint(
        p,
        "a receive is no condition; on a buffered channel, poll first and then receive: "
        "atomic { … && %s[%s] -> %s%s }; on a rendezvous channel, write … -> %s%s",
        head, fields, head, fields, head, fields);
}

bool promela_hint_on_question(struct promela_parser *p) {
  const bool has_receive = p->receive_sign > 0 && p->n_consumed - p->receive_begin <= p->log.n;
  const bool is_question = promela_at(p, PROMELA_T_RECEIVE);
  const bool is_at_sign = has_receive && p->receive_sign == p->n_consumed;
  if (is_at_sign)
    skip_receive(p);
  if (is_at_sign ? !promela_at(p, PROMELA_T_COLON)
                 : has_receive && (promela_at(p, PROMELA_T_AND) || promela_at(p, PROMELA_T_OR)))
    hint_poll(p);
  else if (is_question)
    promela_hint(p, "a choice between two values is written (condition -> a : b)");
  else
    return false;
  return true;
}

/* Hints for an unexpected '='. */
static void hint_for_assign(struct promela_parser *p, const char *wanted) {
  const enum promela_token_kind before = p->consumed;
  if ((before >= PROMELA_T_PLUS && before <= PROMELA_T_SHR) ||
      (before >= PROMELA_T_BAND && before <= PROMELA_T_BOR))
    promela_hint(p, "there is no '%s='; write x = x %s …", promela_token_name(before),
                 promela_token_name(before));
  else if (promela_peek(p)->kind == PROMELA_T_LT)
    promela_hint(p, "'at most' is written '<='");
  else if (before == PROMELA_T_COLON)
    promela_hint(p, "an initial value is written with '=' alone");
  else if (strstr(wanted, "range") != NULL)
    promela_hint(p, "a loop over numbers is written for (i : first .. last) { … }");
  else
    promela_hint(p, "'=' assigns; to compare, write '=='");
}

/* Hints for C-style declarations, operators and calls. Returns whether one was given. */
static bool hint_for_c(struct promela_parser *p, const char *wanted) {
  const bool at_top = strstr(wanted, "another part of a model") != NULL;
  const bool after = strstr(wanted, "after this statement") != NULL;
  const enum promela_token_kind kind = p->token.kind;
  const char *hint = NULL;
  if (kind == PROMELA_T_LPAREN && (at_top || after))
    hint = FUNCTION;
  else if (kind == PROMELA_T_LBRACE && after)
    hint = "in front of a block there is ';' or '->' as well: :: condition -> { … }";
  else if (kind == PROMELA_T_STAR && strstr(wanted, "the name of a variable") != NULL)
    hint = "there are no pointers: an index into an array takes the place of one";
  else if (kind == PROMELA_T_INCREMENT || kind == PROMELA_T_DECREMENT)
    hint = "these are statements, written after the variable: x++ and x--";
  else if (p->consumed == PROMELA_T_TYPE_UNSIGNED && promela_is_keyword(kind))
    hint = "unsigned is a type with a number of bits: unsigned x : 5";
  else if (strcmp(wanted, "a variable") == 0 && kind >= PROMELA_T_TYPE_BIT)
    hint = "declare it before: byte i; for (i : first .. last) { … }";
  else if (kind == PROMELA_T_COMMA && strstr(wanted, "close the parenthesis") != NULL)
    hint = "only one value can be here";
  else if (kind == PROMELA_T_GT && p->consumed == PROMELA_T_LT)
    hint = "unequal is written !=";
  else if (kind == PROMELA_T_NUMBER && strcmp(wanted, "a variable") == 0)
    hint = "a loop over numbers is written for (i : first .. last) { … }";
  else if (strstr(wanted, "a string in double quotes") != NULL)
    hint = "a value is written after a format: printf(\"%d\\n\", x)";
  if (hint != NULL)
    promela_hint(p, "%s", hint);
  return hint != NULL;
}

/* True for a '=' that begins the body of a macro, and for a ';' that ends it. */
static bool is_stray_in_macro(struct span spelled) {
  if (spelled.source == NULL || spelled.end != spelled.begin + 1)
    return false;
  const struct source *source = spelled.source;
  const char *sign = source->text + spelled.begin;
  if (*sign == ';') /* before a comment, or the end of the line or text */
    return strchr("/\r\n", sign[1 + strspn(sign + 1, " \t")]) != NULL;
  const char *at = source->text + source->line[source_line(source, spelled.begin) - 1];
  at += strspn(at, "# \t");
  if (*sign != '=' || strncmp(at, "define", 6) != 0)
    return false;
  at += 6 + strspn(at + 6, " \t");
  at += strcspn(at, "=( \t");
  if (*at == '(')
    at += strcspn(at, ")");
  return at + strspn(at, ") \t") == sign;
}

/* Adds at most one hint to a syntax error. The context is recognised by phrases in `wanted`, so
 * these must match the callers' texts. */
void promela_hint_for(struct promela_parser *p, const char *wanted) {
  const char *spelled = arena_text(p->arena, p->token.text, p->token.length);
  if (ltl_hint_at_arrow(p->diag, p->token.position.span))
    return;
  if (is_stray_in_macro(p->token.position.spelled))
    promela_hint(p, "a macro is defined without '=' and ';', as in #define N 2");
  else if (promela_at(p, PROMELA_T_ASSIGN))
    hint_for_assign(p, wanted);
  else if (strstr(wanted, "first option of 'if'") != NULL)
    promela_hint(p, CHOICE);
  else if (strstr(wanted, "first option of 'do'") != NULL)
    promela_hint(p, LOOP);
  else if (promela_at(p, PROMELA_T_ARROW) && p->consumed == PROMELA_T_OPTION)
    promela_hint(p, "'::' is followed by the first statement of an option, not by '->'");
  else if (promela_at(p, PROMELA_T_FULL) || promela_at(p, PROMELA_T_EMPTY) ||
           promela_at(p, PROMELA_T_NFULL) || promela_at(p, PROMELA_T_NEMPTY))
    promela_hint(p, "full and empty may only be combined by && and ||; instead of !full write "
                    "nfull, instead of !empty write nempty");
  else if (promela_at(p, PROMELA_T_COLON) && p->proctype != NULL &&
           strstr(wanted, "variable") == NULL)
    promela_hint(p, "a choice between two values needs parentheses: (condition -> a : b)");
  else if (promela_at(p, PROMELA_T_NAME) && promela_foreign_hint(spelled) != NULL)
    promela_hint(p, "%s", promela_foreign_hint(spelled));
  else if (promela_hint_on_question(p) || hint_for_c(p, wanted))
    return;
  else if (promela_is_keyword(p->token.kind) && strstr(wanted, "name") != NULL)
    promela_hint(p, "'%s' is a reserved word", promela_token_name(p->token.kind));
}
