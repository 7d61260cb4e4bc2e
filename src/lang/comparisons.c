/* comparisons.c - see comparisons.h. */
#include "lang/comparisons.h"

#include <string.h>

static int64_t lowest(const struct comparison *c) {
  return c->is_signed ? -(INT64_C(1) << (c->bits - 1)) : 0;
}

static int64_t highest(const struct comparison *c) {
  return lowest(c) + (INT64_C(1) << c->bits) - 1;
}

static bool holds(const struct comparison *c, int64_t value) {
  const int32_t own = (int32_t)value;
  int32_t result = 0;
  ir_fold(c->op, c->is_constant_first ? c->constant : own,
          c->is_constant_first ? own : c->constant, &result);
  return result != 0;
}

/* A variable of 32 bits is compared as a signed one, whatever its type. */
bool comparison_is_constant(const struct comparison *c) {
  if (c->bits == 0 || c->bits >= 32)
    return false;
  if (!ir_is_order(c->op))
    return c->constant < lowest(c) || c->constant > highest(c);
  return holds(c, lowest(c)) == holds(c, highest(c));
}

void comparison_warn_constant(struct diag *diag, const struct comparison *c) {
  diag_warning(diag, c->span,
               "this comparison with %d is always %s: '%s' ranges from %lld to %lld",
               (int)c->constant, holds(c, lowest(c)) ? "true" : "false", c->variable,
               (long long)lowest(c), (long long)highest(c));
  diag_hint(diag,
            "a value outside that range wraps around when it is stored: use a wider type, "
            "or test the value before");
}

/* Texts that are equal without these differ only in parentheses around the whole. */
static struct span without_end_parentheses(struct span s) {
  s.begin += (uint32_t)strspn(s.source->text + s.begin, "( \t\r\n");
  while (s.end > s.begin && strchr(") \t\r\n", s.source->text[s.end - 1]) != NULL)
    s.end--;
  return s;
}

bool comparison_is_reflexive(struct span a, struct span b) {
  if (a.source == NULL || a.source != b.source || a.end >= b.begin)
    return false;
  const char *text = a.source->text;
  if (a.end + strspn(text + a.end, "<=>!() \t\r\n") < b.begin)
    return false;
  a = without_end_parentheses(a);
  b = without_end_parentheses(b);
  for (uint32_t i = a.begin, k = b.begin;; i++, k++) {
    i += (uint32_t)strspn(text + i, " \t\r\n");
    k += (uint32_t)strspn(text + k, " \t\r\n");
    if (i >= a.end || k >= b.end || text[i] != text[k])
      return i >= a.end && k >= b.end;
  }
}

void comparison_warn_reflexive(struct diag *diag, struct span span, enum ir_expr_kind op) {
  int32_t result = 0;
  ir_fold(op, 0, 0, &result);
  diag_warning(diag, span, "this compares an expression with itself, so it is always %s",
               result != 0 ? "true" : "false");
}

void comparison_report_chain(struct diag *diag, bool is_tolerant, struct span span,
                             enum ir_expr_kind op, const char *conjunction) {
  diag_add(diag, diag_refusal(is_tolerant), span,
           "comparisons do not chain: the second one compares the result of the first, 0 or 1");
  if (ir_is_order(op))
    diag_hint(diag, "for a <= x <= b, write a <= x %s x <= b", conjunction);
  else
    diag_hint(diag, "for a == b == c, write a == b %s b == c, or (a == b) == c", conjunction);
}
