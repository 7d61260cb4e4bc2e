/* formula.h - small expressions over the measurements of benchmark runs.
 *
 *   formula = and {"||" and}      and = comparison {"&&" comparison}
 *   comparison = sum [("==" | "!=" | "<" | "<=" | ">" | ">=") sum]
 *   sum = product {("+" | "-") product}     product = factor {("*" | "/") factor}
 *   factor = number | "text" | name | ("-" | "!") factor | "(" formula ")"
 *          | ("min" | "max" | "median" | "base") "(" formula ")"
 *
 * A name is a measurement, a label or a variable, and is looked up in a scope. min, max and
 * median range over the repetitions of a run, and base evaluates in the baseline's scope.
 *
 * An unknown value makes every result that depends on it unknown, even under "!", unless the
 * other side of "&&" or "||" decides. A condition that remains unknown is false.
 *
 * Formulas are evaluated straight from their text. They are one line long and evaluated a few
 * thousand times, so a syntax tree would gain nothing.
 */
#ifndef CAIRN_BENCH_FORMULA_H
#define CAIRN_BENCH_FORMULA_H

#include <stddef.h>
#include <stdint.h>

enum formula_kind { FORMULA_UNKNOWN, FORMULA_NUMBER, FORMULA_TEXT };

struct formula_value {
  enum formula_kind kind;
  double number;
  const char *text; /* for FORMULA_TEXT: `length` bytes owned by the scope or the formula */
  size_t length;
};

struct formula_scope {
  struct formula_value (*lookup)(const struct formula_scope *, const char *name, size_t length);
  const void *data;
  uint32_t repeats;                 /* the number of runs that min, max and median range over */
  uint32_t repeat;                  /* the run that names refer to outside those functions */
  const struct formula_scope *base; /* NULL: there is no baseline */
};

/* Further repetitions are ignored. */
#define FORMULA_MAX_REPEATS 1000u

struct formula_value formula_evaluate(const char *text, const struct formula_scope *);
bool formula_holds(const char *text, const struct formula_scope *);

/* Checks the syntax. Returns NULL, or a message with the error's byte offset in *at. */
const char *formula_check(const char *text, uint32_t *at);

/* The length of the name at the start of the text; 0 if there is none. */
size_t formula_name_length(const char *text);

/* The text as a number if it is one, and otherwise as a string that points into it. */
struct formula_value formula_value_of(const char *text, size_t length);

#endif
