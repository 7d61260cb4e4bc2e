/* shared_cases.c - lets locations share a case if their code differs only in numbers.
 *
 * Macros and inlines yield processes with many locations whose steps differ only in
 * the numbers of actions, targets, faults and variables. The code of each location is removed
 * from the output as soon as it is printed, and is split into a pattern and a list of numbers.
 * Locations with the same pattern become one case, which reads the numbers that differ from a
 * row of a table. This makes the text and its machine code much smaller. It costs a
 * few instructions per step, so small models are left alone.
 *
 * A numeric literal can be replaced by an array element of the same type unless C requires a
 * constant, and the code of a step has no case labels or array sizes. Generated labels must
 * have the form lowercase letters, L, number, so that they are recognised here.
 */
#include "native/emit/common/shared_cases.h"

#include "base/ascii.h"
#include "base/hash_table.h"

#include <stdio.h>
#include <string.h>
#include <xxhash.h>

#define FOLD_EDGES  48u  /* templates with fewer edges are not folded, */
#define FOLD_MODEL  300u /* nor are models with fewer statements */
#define FOLD_WINDOW 64u  /* how many earlier columns are searched for an equal one */

/* Bytes in a pattern that stand for a number, or precede the relative number of a label. */
enum { MARK_SIGNED = 1, MARK_UNSIGNED, MARK_LABEL };

struct pattern {
  uint32_t text, length; /* offset and length in `texts` */
  uint32_t n_numbers, first_label;
  uint32_t first, last; /* its linked list in `sites` */
};

struct site { /* a location with its pattern's numbers, which start at index `numbers` */
  uint32_t location, numbers, next;
};

struct emit_fold {
  struct arena *arena; /* closed at the end */
  const struct ir_process *process;
  const char *name;
  struct {
    char *at;
    uint32_t n, capacity;
  } texts;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } numbers;
  struct {
    struct pattern *at;
    uint32_t n, capacity;
  } patterns;
  struct {
    struct site *at;
    uint32_t n, capacity;
  } sites;
  struct hash_table table; /* finds patterns by their text */
};

struct emit_fold *emit_fold_open(struct emit *e, const struct ir_process *p, const char *name) {
  if ((p->n_edges < FOLD_EDGES || ts_notes(e->shape)->n_statements < FOLD_MODEL) &&
      !e->fold_all)
    return NULL;
  struct arena *arena = arena_open_nested(e->arena);
  struct emit_fold *f = ARENA_NEW(arena, struct emit_fold);
  *f = (struct emit_fold){.arena = arena, .process = p, .name = name};
  e->is_folding = true;
  return f;
}

/* A location's table row starts with the number of its case, from 1, followed by the numbers
 * that this case reads. */
void emit_fold_switch(struct emit *e, const struct emit_fold *f, const char *location) {
  emit_line(e, "const uint32_t *const numbers = rows_%s_%u + row_%s_%u[%s];", f->name,
            f->process->index, f->name, f->process->index, location);
  emit_line(e, "switch (numbers[0]) {");
}

/* ---- splitting code into a pattern and numbers ---- */

static bool is_lowercase(char c) {
  return c >= 'a' && c <= 'z';
}

static void put(struct emit_fold *f, const char *text, size_t length) {
  for (size_t i = 0; i < length; i++)
    *ARENA_PUSH(f->arena, &f->texts) = text[i];
}

static void put_mark(struct emit_fold *f, char mark) {
  put(f, &mark, 1);
}

static uint64_t read_digits(const char *text, size_t length) {
  uint64_t value = 0;
  for (size_t i = 0; i < length && value < UINT32_MAX; i++)
    value = 10 * value + (uint64_t)(text[i] - '0');
  return value;
}

/* Replaces a 32-bit decimal literal by a mark. Other literals stay in the pattern. */
static void put_number(struct emit_fold *f, const char *text, size_t length) {
  bool is_unsigned = text[length - 1] == 'u';
  size_t digits = 0;
  while (digits < length && ascii_is_digit(text[digits]))
    digits++;
  uint64_t value = read_digits(text, digits);
  if (digits + (is_unsigned ? 1 : 0) != length ||
      value > (is_unsigned ? UINT32_MAX - 1 : INT32_MAX)) {
    put(f, text, length);
    return;
  }
  put_mark(f, is_unsigned ? MARK_UNSIGNED : MARK_SIGNED);
  *ARENA_PUSH(f->arena, &f->numbers) = (uint32_t)value;
}

/* Copies a word. If it is a label, its number is made relative to `label`. */
static void put_word(struct emit_fold *f, const char *text, size_t length, uint32_t label) {
  size_t stem = 0;
  while (stem < length && is_lowercase(text[stem]))
    stem++;
  size_t end = stem + 1;
  while (end < length && ascii_is_digit(text[end]))
    end++;
  if (stem == 0 || stem + 1 >= length || text[stem] != 'L' || end != length) {
    put(f, text, length);
    return;
  }
  char digits[16];
  uint64_t number = read_digits(text + stem + 1, length - stem - 1) - label;
  put(f, text, stem + 1);
  put_mark(f, MARK_LABEL);
  put(f, digits, (size_t)snprintf(digits, sizeof digits, "%u", (uint32_t)number));
}

/* Skips comments, spaces and newlines. */
static const char *skip_blank(const char *at, const char *end) {
  for (;;) {
    const char *close = at + 2 < end && memcmp(at, "/*", 2) == 0 ? strstr(at, "*/") : NULL;
    if (close != NULL)
      at = close + 2;
    else if (at < end && (*at == ' ' || *at == '\n'))
      at++;
    else
      return at;
  }
}

/* Appends the pattern of the code to f->texts, and its numbers to f->numbers. */
static void split_code(struct emit_fold *f, const char *at, const char *end, uint32_t label) {
  at = skip_blank(at, end);
  while (at < end) {
    const char *next = at + 1;
    while (ascii_is_name_part(*at) && next < end && ascii_is_name_part(*next))
      next++;
    if (ascii_is_digit(*at))
      put_number(f, at, (size_t)(next - at));
    else
      put_word(f, at, (size_t)(next - at), label);
    at = *at == '\n' ? skip_blank(next, end) : next;
  }
}

/* ---- locations ---- */

/* The pattern with the same text as `made`, or NULL. */
static struct pattern *find(const struct emit_fold *f, const struct pattern *made,
                            uint64_t hash) {
  for (struct hash_probe p = hash_table_probe(&f->table, hash); hash_table_next(&p);) {
    struct pattern *other = &f->patterns.at[p.number];
    if (other->length == made->length &&
        memcmp(f->texts.at + other->text, f->texts.at + made->text, made->length) == 0)
      return other;
  }
  return NULL;
}

void emit_fold_case(struct emit *e, struct emit_fold *f, uint32_t location, size_t from,
                    uint32_t label) {
  if (e->out->failed)
    return;
  const uint32_t text = f->texts.n, numbers = f->numbers.n, site = f->sites.n;
  split_code(f, e->out->at + from, e->out->at + e->out->length, label);
  e->out->length = from;
  e->out->at[from] = '\0';
  struct pattern made = {.text = text,
                         .length = f->texts.n - text,
                         .n_numbers = f->numbers.n - numbers,
                         .first_label = label,
                         .first = site,
                         .last = site};
  *ARENA_PUSH(f->arena, &f->sites) = (struct site){location, numbers, TS_NONE};
  const uint64_t hash = XXH3_64bits(f->texts.at + text, made.length);
  struct pattern *p = find(f, &made, hash);
  if (p == NULL) {
    hash_table_add(f->arena, &f->table, hash, f->patterns.n);
    *ARENA_PUSH(f->arena, &f->patterns) = made;
    return;
  }
  f->texts.n = text;
  f->sites.at[p->last].next = site;
  p->last = site;
}

/* ---- printing ---- */

/* Maps the numbers of a pattern to table columns. A number that is the same at all sites needs
 * none. */
struct columns {
  uint32_t *of, n;  /* by number: its column, counted from 1, or 0 */
  uint32_t *number; /* by column: the first number that uses it */
};

/* True if numbers a and b are equal at each site of the pattern. */
static bool are_equal(const struct emit_fold *f, const struct pattern *p, uint32_t a,
                      uint32_t b) {
  for (uint32_t i = p->first; i != TS_NONE; i = f->sites.at[i].next) {
    const uint32_t *number = f->numbers.at + f->sites.at[i].numbers;
    if (number[a] != number[b])
      return false;
  }
  return true;
}

static bool is_constant(const struct emit_fold *f, const struct pattern *p, uint32_t a) {
  const uint32_t value = f->numbers.at[f->sites.at[p->first].numbers + a];
  for (uint32_t i = p->first; i != TS_NONE; i = f->sites.at[i].next)
    if (f->numbers.at[f->sites.at[i].numbers + a] != value)
      return false;
  return true;
}

/* The column for number a: 0 if it is constant, else a recent equal column or a new one. */
static uint32_t column_of(const struct emit_fold *f, const struct pattern *p, struct columns *c,
                          uint32_t a) {
  if (is_constant(f, p, a))
    return 0;
  for (uint32_t k = c->n; k > 0 && k + FOLD_WINDOW > c->n; k--)
    if (are_equal(f, p, a, c->number[k]))
      return k;
  c->number[++c->n] = a;
  return c->n;
}

static void print_number(struct text *out, const struct columns *c, uint32_t i, uint32_t value,
                         bool is_unsigned) {
  if (c->of[i] == 0)
    text_printf(out, is_unsigned ? "%uu" : "%u", value);
  else
    text_printf(out, is_unsigned ? "numbers[%u]" : "(int32_t)numbers[%u]", c->of[i]);
}

/* Prints a pattern as C again, with each mark replaced by a literal or a table read. */
static void print_pattern(struct text *out, const struct emit_fold *f, const struct pattern *p,
                          const struct columns *c) {
  const char *at = f->texts.at + p->text, *end = at + p->length;
  const uint32_t *value = f->numbers.at + f->sites.at[p->first].numbers;
  for (uint32_t i = 0; at < end; at++) {
    if (*at == MARK_SIGNED || *at == MARK_UNSIGNED) {
      print_number(out, c, i, value[i], *at == MARK_UNSIGNED);
      i++;
    } else if (*at == MARK_LABEL) {
      size_t n = 1;
      while (at + n < end && ascii_is_digit(at[n]))
        n++;
      text_printf(out, "%u", p->first_label + (uint32_t)read_digits(at + 1, n - 1));
      at += n - 1;
    } else {
      text_add(out, at, 1);
    }
  }
}

/* Prints a table row for each site of a pattern, starting at index n, and records these indices
 * in row[]. Returns the next free index. */
static uint32_t print_rows(struct text *out, const struct emit_fold *f, uint32_t pattern,
                           const struct columns *c, uint32_t *row, uint32_t n) {
  for (uint32_t i = f->patterns.at[pattern].first; i != TS_NONE; i = f->sites.at[i].next) {
    const struct site *site = &f->sites.at[i];
    row[site->location] = n;
    text_printf(out, "%u,", pattern + 1);
    for (uint32_t k = 1; k <= c->n; k++)
      text_printf(out, "%uu,", f->numbers.at[site->numbers + c->number[k]]);
    text_puts(out, "\n");
    n += 1 + c->n;
  }
  return n;
}

/* Prints one case per pattern, the table rows_* of all rows, and row_*, which gives each
 * location's row. Row 0 selects no case. */
void emit_fold_close(struct emit *e, struct emit_fold *f) {
  const uint32_t n_locations = f->process->n_locations;
  uint32_t *row = ARENA_ARRAY(f->arena, n_locations, uint32_t), n_rows = 1, max_numbers = 0;
  for (uint32_t i = 0; i < f->patterns.n; i++)
    max_numbers = MAX_OF(f->patterns.at[i].n_numbers, max_numbers);
  struct columns c = {.of = ARENA_ARRAY(f->arena, max_numbers, uint32_t),
                      .number = ARENA_ARRAY(f->arena, max_numbers + (size_t)1, uint32_t)};
  text_printf(&e->tables, "static const uint32_t rows_%s_%u[] = {0,\n", f->name,
              f->process->index);
  for (uint32_t i = 0; i < f->patterns.n; i++) {
    const struct pattern *p = &f->patterns.at[i];
    c.n = 0;
    for (uint32_t k = 0; k < p->n_numbers; k++)
      c.of[k] = column_of(f, p, &c, k);
    n_rows = print_rows(&e->tables, f, i, &c, row, n_rows);
    emit_line(e, "case %u: {", i + 1);
    print_pattern(e->out, f, p, &c);
    emit_line(e, "}");
  }
  text_printf(&e->tables, "};\nstatic const uint32_t row_%s_%u[%u] = {\n", f->name,
              f->process->index, n_locations);
  for (uint32_t i = 0; i < n_locations; i++)
    text_printf(&e->tables, i % 16 == 15 ? "%u,\n" : "%u,", row[i]);
  text_puts(&e->tables, "\n};\n");
  e->is_folding = false;
  arena_close(f->arena);
}
