/* reader.h - the state that the parts of the PNML reader share: declarations and their ids.
 *
 * read.c walks the pages and reads the guards; sorts.c and terms.c read declarations and
 * inscriptions. Each function reports its errors and returns false or NULL. The caller
 * continues with the rest, so that one run shows several mistakes.
 */
#ifndef CAIRN_LANG_PNML_READER_H
#define CAIRN_LANG_PNML_READER_H

#include "lang/pnml/names.h"
#include "lang/pnml/symmetric.h"
#include "lang/pnml/xml.h"

struct reader_sort { /* a declared sort, read when it is first used */
  const struct xml_node *node;
  const struct symmetric_sort *sort;
  bool is_open; /* being read, so that another use is a cycle */
};

struct reader_constant {
  const struct symmetric_sort *sort;
  uint32_t value;
};

struct reader {
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  struct names sort_id, variable_id, constant_id;
  struct {
    struct reader_sort *at;
    uint32_t n, capacity;
  } sort;
  struct {
    struct symmetric_variable *at;
    uint32_t n, capacity;
  } variable;
  struct {
    struct reader_constant *at;
    uint32_t n, capacity;
  } constant;
  const struct symmetric_sort *dot;
  uint32_t depth; /* nesting depth of the sorts that are being read */
};

/* Reports an error at an element. */
void reader_error(struct reader *, const struct xml_node *, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* reader_fail() reports an error and yields false. It is a macro so that a static analyser of a
 * single file sees the result. A bare `false` would draw a warning where the value is
 * unused. */
static inline bool reader_false(void) {
  return false;
}
#define reader_fail(...) (reader_error(__VA_ARGS__), reader_false())

/* Parses a whole text as a decimal integer. False, without a message, if it is none or its
 * magnitude is 2^62 or more. */
bool reader_number(const char *text, int64_t *value);

/* Reads the sorts and variables in a <declarations> element. */
void reader_declare(struct reader *, const struct xml_node *declarations);
/* The sort that an element denotes. NULL after an error. */
const struct symmetric_sort *reader_sort(struct reader *, const struct xml_node *);

/* The value that a <useroperator> or <finiteintrangeconstant> names. False after an error. */
bool reader_value(struct reader *, const struct xml_node *, const struct symmetric_sort **,
                  uint32_t *value);

/* The operand in a <subterm>, or the element itself if it is no <subterm>. NULL if empty. */
const struct xml_node *reader_operand(const struct xml_node *);

/* Adds a term to a sum over `sort` (NULL: the term's own sort). Variables are allowed only with
 * a transition. False after an error. */
bool reader_sum(struct reader *, const struct xml_node *term, struct symmetric_transition *,
                const struct symmetric_sort *sort, struct symmetric_sum *);

#endif
