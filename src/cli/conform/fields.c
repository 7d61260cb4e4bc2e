/* fields.c - parses the templates, and fills them from records. See fields.h. */
#include "cli/conform/fields.h"

#include "cli/common/json_escapes.h"
#include "driver/lines/patterns.h"

#include "base/diag.h"
#include "base/exit_status.h"
#include "base/text.h"

#include <ctype.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

struct piece {
  const char *literal;
  const char *path; /* the field after `literal`; NULL in the last piece */
  bool was_found;
  bool is_optional;   /* a line of this file was built without it */
  bool is_in_remains; /* see fields_find_remains() */
};

struct template {
  struct piece *at;
  uint32_t n, capacity;
};

struct fields {
  struct arena *arena;
  struct {
    struct template *at;
    uint32_t n, capacity;
  } templates;
  struct template of_key; /* empty unless --split has one */
  struct text closed, quoted, line, key, inner, respelt;
  json_error_t error;
  bool has_record;
  bool lacks_first; /* the latest line was built without its first field */
};

/* ---- templates ---- */

/* template := (character | "{{" | "}}" | "{" path "}")*, with at least one path */
static bool parse(struct loaded *l, enum option option, const char *text, struct template *t) {
  char *literal = arena_alloc(l->arena, strlen(text) + 1);
  char *to = literal;
  for (const char *c = text; *c != '\0';) {
    const size_t n = strcspn(c + 1, "{}");
    if (*c != '{' && *c != '}') {
      *to++ = *c++;
    } else if (c[1] == *c) {
      *to++ = *c;
      c += 2;
    } else if (*c == '{' && n > 0 && c[n + 1] == '}') {
      *ARENA_PUSH(l->arena, t) =
          (struct piece){.literal = literal, .path = arena_text(l->arena, c + 1, n)};
      literal = ++to;
      c += n + 2;
    } else {
      return loaded_fail(l, EXIT_INVALID,
                         "--%s '%.200s': the brace in column %zu encloses no key; write "
                         "{KEY} for a field, and {{ or }} for a brace",
                         options_entry(option)->name, text, (size_t)(c - text) + 1);
    }
  }
  *ARENA_PUSH(l->arena, t) = (struct piece){.literal = literal};
  return t->n > 1 ||
         loaded_fail(l, EXIT_INVALID,
                     "--%s '%.200s' has no field; put each key in braces, as in {event}",
                     options_entry(option)->name, text);
}

/* In a regular expression, a brace begins a count, follows an escape or is within brackets. */
bool fields_have_key(const struct options *o) {
  const struct option_value *split = &o->value[OPTION_SPLIT_LOG];
  const char *brace = split->given ? strpbrk(split->text, "{\\") : NULL;
  return brace != NULL && *brace == '{' && strchr("0123456789,\"]}", brace[1]) == NULL;
}

static void close_fields(void *fields) {
  struct fields *f = fields;
  text_free(&f->quoted);
  text_free(&f->closed);
  text_free(&f->line);
  text_free(&f->key);
  text_free(&f->inner);
  text_free(&f->respelt);
}

struct fields *fields_open(struct loaded *l) {
  struct fields *f = ARENA_NEW(l->arena, struct fields);
  uint32_t cursor = 0;
  f->arena = l->arena;
  text_init(&f->quoted, l->budget, BUDGET_OTHER);
  text_init(&f->closed, l->budget, BUDGET_OTHER);
  text_init(&f->line, l->budget, BUDGET_OTHER);
  text_init(&f->key, l->budget, BUDGET_OTHER);
  text_init(&f->inner, l->budget, BUDGET_OTHER);
  text_init(&f->respelt, l->budget, BUDGET_OTHER);
  arena_at_close(l->arena, close_fields, f);
  for (const char *text; (text = options_next(l->o, OPTION_FIELDS, &cursor)) != NULL;)
    if (!parse(l, OPTION_FIELDS, text, ARENA_PUSH(l->arena, &f->templates)))
      return NULL;
  if (fields_have_key(l->o) &&
      !parse(l, OPTION_SPLIT_LOG, l->o->value[OPTION_SPLIT_LOG].text, &f->of_key))
    return NULL;
  return f;
}

const char *fields_missing(const struct fields *f, uint32_t i) {
  uint32_t n = 0;
  for (uint32_t k = 0; k < f->templates.n && f->has_record; k++)
    for (const struct piece *p = f->templates.at[k].at; p->path != NULL; p++)
      if (!p->was_found && n++ == i)
        return p->path;
  return NULL;
}

/* ---- records ---- */

/* True if the text has a key with which the path begins. Its quotes may be escaped, and an
 * unknown code may come before its colon. */
static bool has_key(const char *text, const char *path) {
  const size_t n = strcspn(path, ".");
  for (const char *quote = text; (quote = strchr(quote, '"')) != NULL; quote++) {
    if (strncmp(quote + 1, path, n) != 0)
      continue;
    const char *end = quote + 1 + n;
    end += *end == '.' ? strcspn(end, "\"") : strspn(end, "\\");
    const int next = *end == '"' ? (unsigned char)end[1 + strspn(end + 1, " \t")] : 0;
    if (next != 0 && (strchr(":\\#<", next) != NULL || !isprint(next)))
      return true;
  }
  return false;
}

static bool mentions(const struct template *t, const char *text) {
  for (const struct piece *p = t->at; p->path != NULL; p++)
    if (has_key(text, p->path))
      return true;
  return false;
}

/* True if the text names most fields of a template, or all that are not optional. NULL stands
 * for the remains. */
static bool resembles_record(const struct fields *f, const char *text) {
  for (uint32_t i = 0; i < f->templates.n; i++) {
    const struct template *t = &f->templates.at[i];
    uint32_t n = 0, n_needed = 0, n_lacking = 0;
    for (const struct piece *p = t->at; p->path != NULL; p++) {
      const bool is_named = text == NULL ? p->is_in_remains : has_key(text, p->path);
      n += is_named ? 1 : 0;
      n_needed += p->is_optional ? 0 : 1;
      n_lacking += is_named || p->is_optional ? 0 : 1;
    }
    if (2 * n >= t->n || (n_needed > 0 && n_lacking == 0))
      return true;
  }
  return false;
}

bool fields_find_record(const struct fields *f, const char *line, struct record_place *at) {
  const char *brace = strchr(line, '{');
  while (brace != NULL && brace > line &&
         strchr("\"", brace[1 + strspn(brace + 1, " \t")]) == NULL)
    brace = strchr(brace + 1, '{');
  if (brace == NULL)
    return false;
  const char *end = brace;
  while (end > line && (end[-1] == ' ' || end[-1] == '\t'))
    end--;
  *at = (struct record_place){(size_t)(brace - line), end > line && end[-1] == '|'};
  if (at->offset == 0 || at->follows_bar)
    return true;
  for (uint32_t i = 0; i < f->templates.n; i++)
    if (mentions(&f->templates.at[i], brace))
      return true;
  return f->templates.n == 0 && mentions(&f->of_key, brace);
}

static size_t string_length(const char *text) {
  size_t n = 1;
  while (text[n] != '\0' && text[n] != '"')
    n += text[n] == '\\' && text[n + 1] != '\0' ? 2 : 1;
  return text[n] == '"' ? n + 1 : n;
}

/* If the line ends before the record's first brace is closed, makes a record of the members
 * that are whole, and returns true. */
static bool close_record(struct text *to, const char *record) {
  const char *end = record + 1;
  int depth = 0, n_arrays = 0, end_depth = 1;
  char before = '\0'; /* the last character outside strings that is no blank */
  for (const char *c = record, *next; *c != '\0'; c = next) {
    next = c + (*c == '"' ? string_length(c) : 1);
    if (*c == '{' || *c == '}')
      depth += *c == '{' ? 1 : -1;
    if (*c == '[' || *c == ']')
      n_arrays += *c == '[' ? 1 : -1;
    if (depth == 0)
      return false;
    const bool is_value =
        *c == '"' && before == ':' && next - c > 1 && next[-1] == '"' && next[-2] != '\\';
    if (n_arrays == 0 && (is_value || strchr(",]}", *c) != NULL)) {
      end = *c == ',' ? c : next;
      end_depth = depth;
    }
    if (*c != ' ')
      before = *c;
  }
  to->length = 0;
  text_add(to, record, (size_t)(end - record));
  for (; end_depth > 0; end_depth--)
    text_puts(to, "}");
  return true;
}

/* Makes a string of each number, and 3 of 3.0. Jansson would refuse or round an id of 64 bits,
 * and refuse the NaN and Infinity that some loggers write. */
static void quote_numbers(struct text *to, const char *record) {
  to->length = 0;
  for (size_t n; *record != '\0'; record += n) {
    n = *record == '"' ? string_length(record) : strcspn(record, "\"-0123456789NI");
    if (n > 0) {
      text_add(to, record, n);
      continue;
    }
    n = strspn(record, "+-.0123456789EeNaInfity");
    const size_t whole = strspn(record, "-0123456789");
    const bool is_whole =
        record[whole] == '.' && whole + 1 + strspn(record + whole + 1, "0") == n;
    text_puts(to, "\"");
    text_add(to, record, is_whole ? whole : n);
    text_puts(to, "\"");
  }
}

static json_t *member(json_t *value, const char *key, size_t length) {
  if (json_is_array(value) && length > 0 && strspn(key, "0123456789") == length)
    return json_array_get(value, strtoul(key, NULL, 10));
  return json_object_getn(value, key, length);
}

/* A dot may also be part of a key, as in "log.level". NULL if the field is missing or null. */
static json_t *look_up(json_t *value, const char *path) {
  json_t *found = member(value, path, strlen(path));
  for (const char *dot = strchr(path, '.'); dot != NULL && found == NULL;
       dot = strchr(dot + 1, '.')) {
    json_t *inner = member(value, path, (size_t)(dot - path));
    found = inner == NULL ? NULL : look_up(inner, dot + 1);
  }
  return json_is_null(found) ? NULL : found;
}

/* The first template whose fields the record has, or else the last. */
static const struct template *choose(struct fields *f, json_t *record) {
  const struct template *chosen = NULL;
  f->has_record = true;
  for (struct template *t = f->templates.at; t < f->templates.at + f->templates.n; t++) {
    bool has_all = true;
    for (struct piece *p = t->at; p->path != NULL; p++)
      if (look_up(record, p->path) != NULL)
        p->was_found = true;
      else
        has_all = false;
    if (has_all && chosen == NULL)
      chosen = t;
  }
  const struct template *last = &f->templates.at[f->templates.n - 1];
  for (struct piece *p = last->at; chosen == NULL && p->path != NULL; p++)
    p->is_optional |= look_up(record, p->path) == NULL;
  f->lacks_first = chosen == NULL && look_up(record, last->at->path) == NULL;
  return chosen != NULL ? chosen : last;
}

/* A missing field between two blanks takes one with it. Returns the path of a nested field, or
 * NULL. */
static const char *fill(struct text *line, const struct template *t, json_t *record,
                        bool is_key) {
  line->length = 0;
  for (const struct piece *p = t->at; p < t->at + t->n; p++) {
    text_puts(line, p->literal);
    json_t *value = p->path == NULL ? NULL : look_up(record, p->path);
    if (json_is_string(value) && is_key && p[1].path != NULL)
      pattern_add_part(line, json_string_value(value), json_string_length(value),
                       *p[1].literal);
    else if (json_is_string(value))
      text_puts(line, json_string_value(value));
    else if (json_is_boolean(value))
      text_puts(line, json_is_true(value) ? "true" : "false");
    else if (value != NULL)
      return p->path;
    else if (p->path != NULL && *p[1].literal == ' ' && line->length > 0 &&
             line->at[line->length - 1] == ' ')
      line->length--;
  }
  text_add(line, "", 1);
  return NULL;
}

static uint32_t count_found(const struct template *t, json_t *record) {
  uint32_t n = 0;
  for (uint32_t i = 0; i + 1 < t->n; i++)
    if (look_up(record, t->at[i].path) != NULL)
      n++;
  return n;
}

static bool has_all_fields(const struct template *t, json_t *record) {
  return count_found(t, record) + 1 >= t->n;
}

static bool is_foreign(const struct fields *f, json_t *record) {
  for (uint32_t i = 0; i < f->templates.n; i++)
    if (count_found(&f->templates.at[i], record) > 0)
      return false;
  return f->templates.n > 0;
}

/* True if further members could change neither the line nor the key. */
static bool is_sufficient(const struct fields *f, json_t *record) {
  return f->templates.n > 0 && has_all_fields(f->templates.at, record) &&
         has_all_fields(&f->of_key, record);
}

/* NULL, with `error` set, if it is no JSON. */
static json_t *load(struct fields *f, const char *record, size_t flags) {
  quote_numbers(&f->quoted, record);
  if (f->quoted.failed)
    arena_fail(f->arena);
  json_repair_escapes(f->quoted.at, f->quoted.length, false);
  json_t *value = json_loadb(f->quoted.at, f->quoted.length, flags, &f->error);
  if (value == NULL && json_error_code(&f->error) == json_error_out_of_memory)
    arena_fail(f->arena);
  return value;
}

/* A short word that differs in one letter is another word, and so is a longer form. */
static bool is_misspelling(const char *key, const char *path) {
  enum { SHORTEST = 5 };
  const size_t n = strlen(path);
  return strcasecmp(key, path) == 0 ||
         (n >= SHORTEST && strncmp(key, path, n) != 0 && diag_distance(key, path) == 1);
}

static json_t *find_misspelt(json_t *record, const char *path) {
  for (void *i = json_object_iter(record); i != NULL; i = json_object_iter_next(record, i))
    if (is_misspelling(json_object_iter_key(i), path))
      return json_object_iter_value(i);
  return NULL;
}

/* The line of a record that is not in the log as it is; NULL if a field is nested. */
static const char *build_aside(const struct fields *f, struct text *to, json_t *record) {
  uint32_t i = 0;
  while (i + 1 < f->templates.n && !has_all_fields(&f->templates.at[i], record))
    i++;
  return fill(to, &f->templates.at[i], record, false) == NULL ? to->at : NULL;
}

/* Adds the misspelt fields to the record, for the templates up to the chosen one. */
static void respell(struct fields *f, const struct template *chosen, json_t *record,
                    struct fields_line *line) {
  for (const struct template *t = f->templates.at; t <= chosen; t++)
    for (const struct piece *p = t->at; p->path != NULL; p++) {
      json_t *value = look_up(record, p->path) == NULL ? find_misspelt(record, p->path) : NULL;
      if (json_is_string(value) && json_object_set(record, p->path, value) == 0)
        line->misspelt = p->path;
    }
  if (line->misspelt != NULL)
    line->respelt = build_aside(f, &f->respelt, record);
}

/* Sets `wrapper` and `wrapped` if the record wraps another that has fields. */
static void unwrap(struct fields *f, json_t *record, struct fields_line *line) {
  const char *key = json_object_get(record, "__CURSOR") != NULL ? "MESSAGE"
                    : json_object_get(record, "stream") != NULL ? "log"
                                                                : NULL;
  const char *text = key == NULL ? NULL : json_string_value(json_object_get(record, key));
  struct record_place at;
  if (text == NULL || !fields_find_record(f, text, &at))
    return;
  json_t *inner = load(f, text + at.offset, JSON_DISABLE_EOF_CHECK);
  const bool is_read = inner != NULL && !is_foreign(f, inner);
  if (is_read || resembles_record(f, text) ||
      (inner == NULL && has_key(text, f->templates.at->at->path)))
    line->wrapper = key;
  if (is_read && json_object_update_missing(inner, record) == 0)
    line->wrapped = build_aside(f, &f->inner, inner);
  json_decref(inner);
}

/* The caller must check that the texts have not failed. */
static enum fields_status build(struct fields *f, json_t *record, struct fields_line *line) {
  if (f->of_key.n > 0 && has_all_fields(&f->of_key, record) &&
      fill(&f->key, &f->of_key, record, true) == NULL && f->key.length > 1)
    line->key = f->key.at;
  if (f->templates.n == 0)
    return FIELDS_FINE;
  const struct template *t = choose(f, record);
  line->text = fill(&f->line, t, record, false);
  if (line->text != NULL)
    return FIELDS_NESTED;
  unwrap(f, record, line);
  respell(f, t, record, line);
  for (char *c = f->line.at; !f->line.failed && (c = strpbrk(c, "\r\n")) != NULL;)
    *c = ' ';
  line->text = f->line.at;
  return FIELDS_FINE;
}

enum fields_status fields_build(struct fields *f, struct record_place at, bool may_be_cut,
                                struct fields_line *line) {
  const char *text = line->text + at.offset;
  f->lacks_first = false;
  const bool is_cut = may_be_cut && close_record(&f->closed, text);
  if (f->closed.failed)
    arena_fail(f->arena);
  json_t *record = load(f, is_cut ? f->closed.at : text, 0);
  enum fields_status status = FIELDS_INVALID;
  if (record == NULL)
    line->text = f->error.text;
  else if (is_cut && !is_sufficient(f, record))
    status = FIELDS_CUT_OFF;
  else if (at.offset > 0 && !at.follows_bar && is_foreign(f, record))
    status = FIELDS_FOREIGN;
  else
    status = build(f, record, line);
  json_decref(record);
  if (f->line.failed || f->key.failed || f->inner.failed || f->respelt.failed)
    arena_fail(f->arena);
  return status;
}

/* ---- doubtful lines ---- */

const char *fields_build_escaped(struct fields *f, const char *text) {
  const char *quote = strstr(text, "\"{\\\"");
  if (quote == NULL)
    return NULL;
  json_t *string = load(f, quote, JSON_DECODE_ANY | JSON_DISABLE_EOF_CHECK);
  json_t *record = string == NULL ? NULL : load(f, json_string_value(string), 0);
  const char *built =
      record == NULL || is_foreign(f, record) ? NULL : build_aside(f, &f->inner, record);
  json_decref(record);
  json_decref(string);
  if (f->inner.failed)
    arena_fail(f->arena);
  return built;
}

bool fields_may_be_quoted(struct fields *f, const char *text, const char **built) {
  if (f->templates.n == 0 || resembles_record(f, text) || close_record(&f->closed, text))
    return false;
  json_t *object = load(f, text, JSON_DISABLE_EOF_CHECK);
  const struct template *last = &f->templates.at[f->templates.n - 1];
  const bool is_built =
      object != NULL && !is_foreign(f, object) && fill(&f->line, last, object, false) == NULL;
  json_decref(object);
  if (f->line.failed)
    arena_fail(f->arena);
  *built = is_built ? f->line.at : "";
  return true;
}

bool fields_find_remains(struct fields *f, const char *line, int *depth) {
  for (uint32_t i = 0; i < f->templates.n; i++)
    for (struct piece *p = f->templates.at[i].at; p->path != NULL; p++)
      p->is_in_remains = (*depth > 0 && p->is_in_remains) || has_key(line, p->path);
  for (const char *c = line; *c != '\0'; c += *c == '"' ? string_length(c) : 1)
    *depth += *c == '{' ? 1 : *c == '}' && *depth > 0 ? -1 : 0;
  return resembles_record(f, NULL);
}

bool fields_lack_first(const struct fields *f) {
  return f->lacks_first;
}

void fields_begin_file(struct fields *f) {
  for (uint32_t i = 0; i < f->templates.n; i++)
    for (struct piece *p = f->templates.at[i].at; p->path != NULL; p++)
      p->is_optional = false;
}
