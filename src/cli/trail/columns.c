/* columns.c - the columns that --table names, and their cells in a state.
 *
 * A text is first compared with the names of the values in a state, as a *path*. A path may
 * omit indices and fields, and its indices may be expressions: log, log[leader], node.term,
 * P:x. This works in every language. Each field of a record gets a column, whose cells have
 * brackets for the omitted indices. Any other text is an expression of the model's language.
 */
#include "cli/trail/columns.h"

#include "cli/trail/expression.h"

#include "base/ascii.h"
#include "base/exit_status.h"
#include "ts/describe/value.h"
#include "ts/product/product.h"

#include <stdlib.h>
#include <string.h>

#define MAX_INDICES 16u /* in the name of one value */
#define MIN_REPEATS 8u  /* so many equal elements in a row are written once: 0×8 */
#define MIN_PREFIX  3u  /* of a name in a brief cell */
#define UNDEFINED   "?"

struct indices {
  uint32_t n;
  int32_t at[MAX_INDICES];
};

struct path {
  const char *text;
  const char *pattern; /* the text with "[]" for each index */
  struct indices given;
  const char *index_text[MAX_INDICES]; /* NULL for a number, which is in `given` */
  const struct expression *index[MAX_INDICES];
};

/* A value whose name fits a path. */
struct item {
  struct value_cursor at;
  struct indices given, omitted;
};

struct column {
  const char *heading;
  const struct expression *expression; /* NULL if it has a path */
  const struct path *path;
  bool has_processes; /* the first omitted index is the number of a process */
  bool has_handles;   /* it has channel variables, which stand for the channels */
  struct {
    struct item *at;
    uint32_t n, capacity;
  } items;
};

struct columns {
  struct loaded *loaded;
  bool has_claim, is_brief;
  const struct run_table *table;
  const uint8_t *before; /* the state before the current row's step, or NULL */
  struct column *at;
  uint32_t n, capacity;
  struct {
    char *at;
    uint32_t n, capacity;
  } cell;
};

/* ---- the syntax ---- */

/* The first of the characters `stops` that is outside brackets and quotes, or the end. The
 * places of a coloured net have names such as p<1,2>. */
static const char *find_outside(const struct loaded *l, const char *at, const char *stops) {
  for (uint32_t depth = 0; *at != '\0' && (depth > 0 || strchr(stops, *at) == NULL); at++)
    if (strchr("\"'", *at) != NULL && strchr(at + 1, *at) != NULL)
      at = strchr(at + 1, *at);
    else if (*at == '<' && loaded_net(l) != NULL && at[1 + strcspn(at + 1, " <>")] == '>')
      at = strchr(at, '>');
    else if (strchr("([{", *at) != NULL)
      depth++;
    else if (strchr(")]}", *at) != NULL && depth > 0)
      depth--;
  return at;
}

static const char *trimmed(struct arena *arena, const char *begin, const char *end) {
  begin += strspn(begin, " \t\r\n");
  while (end > begin && strchr(" \t\r\n", end[-1]) != NULL)
    end--;
  return arena_text(arena, begin, (size_t)(end - begin));
}

/* True for a space between the end of one name and the beginning of another. */
static bool separates_names(const char *text, const char *space) {
  return *space == ' ' && space > text && (ascii_is_name_part(space[-1]) || space[-1] == ']') &&
         ascii_is_name_start(space[strspn(space, " ")]);
}

static bool is_operator_word(const char *text) {
  static const char *const words[] = {"and", "or", "not", "imply", "sizeof"};
  for (uint32_t i = 0; i < COUNT_OF(words); i++)
    if (ascii_word_length(text) == strlen(words[i]) &&
        strncmp(text, words[i], strlen(words[i])) == 0)
      return true;
  return false;
}

/* NULL if the text cannot be a path. */
static struct path *read_path(const struct loaded *l, const char *text, const char *at) {
  struct path *p = ARENA_NEW(l->arena, struct path);
  char *pattern = ARENA_ARRAY(l->arena, strlen(at) + 1, char);
  const char *const text_begin = at;
  *p = (struct path){.text = text, .pattern = pattern};
  for (; *at != '\0'; at++) {
    const bool is_arrow = (l->language->traits & LANGUAGE_ARROWS) && strncmp(at, "->", 2) == 0;
    at += is_arrow ? 1 : 0;
    if (*at != ' ' || separates_names(text_begin, at))
      *pattern++ = (char)(is_arrow ? '.' : *at);
    if (*at != '[')
      continue;
    const char *end = find_outside(l, at + 1, "]"), *index = trimmed(l->arena, at + 1, end);
    if (*end == '\0' || *index == '\0' || p->given.n == MAX_INDICES)
      return NULL;
    if (strlen(index) > 9 || index[strspn(index, "0123456789")] != '\0')
      p->index_text[p->given.n] = index;
    p->given.at[p->given.n++] = (int32_t)strtol(index, NULL, 10);
    *pattern++ = *(at = end);
  }
  return p;
}

/* Moves past an index of a name. False if there is none. */
static bool take_index(const char **name, struct indices *to) {
  char *end = NULL;
  if (**name != '[' || !ascii_is_digit((*name)[1]) || to->n == MAX_INDICES)
    return false;
  const long index = strtol(*name + 1, &end, 10);
  if (*end != ']')
    return false;
  to->at[to->n++] = (int32_t)index;
  *name = end + 1;
  return true;
}

/* True if the name fits the path. It then has the fields that the path omits in `fields`. */
static bool fits(const struct path *p, const char *name, struct item *item,
                 char fields[VALUE_NAME]) {
  for (const char *at = p->pattern; *at != '\0';)
    if (take_index(&name, *at == '[' ? &item->given : &item->omitted))
      at += *at == '[' ? 2 : 0;
    else if (*at == '[' || *name++ != *at++)
      return false;
  size_t n = 0;
  while (*name != '\0')
    if (!take_index(&name, &item->omitted))
      fields[n++] = *name++;
  fields[n] = '\0';
  return n == 0 || *fields == '.';
}

/* False if an index that the path gives as a number rules the item out. */
static bool has_numbers(const struct path *p, const struct item *item) {
  for (uint32_t i = 0; i < p->given.n; i++)
    if (p->index_text[i] == NULL && item->given.at[i] != p->given.at[i])
      return false;
  return true;
}

/* ---- from texts to columns ---- */

/* Adds the item to the column with this heading among those of its path. */
static void add_item(struct columns *c, const struct path *p, const char *heading,
                     const struct item *item, const struct ts_variable *v) {
  struct arena *arena = c->loaded->arena;
  uint32_t i = 0;
  while (i < c->n && (c->at[i].path != p || strcmp(c->at[i].heading, heading) != 0 ||
                      c->at[i].items.at->omitted.n != item->omitted.n))
    i++;
  if (i == c->n)
    *ARENA_PUSH(arena, c) =
        (struct column){.heading = arena_printf(arena, "%s", heading),
                        .path = p,
                        .has_processes = v->scope.owner != NULL && item->omitted.n > 0 &&
                                         p->pattern[strcspn(p->pattern, "[:")] != '['};
  c->at[i].has_handles |= v->is_channel && v->channel == 0;
  *ARENA_PUSH(arena, &c->at[i].items) = *item;
}

/* False if the cursor is at nothing that reports show. */
static bool name_at(const struct ts_shape *shape, struct value_cursor at,
                    struct value_name *name) {
  const struct ts_variable *v = &shape->variable[shape->slot[at.slot].variable];
  const struct value value = {
      .shape = shape,
      .variable = v,
      .channel = v->channel > 0 ? &ts_notes(shape)->channel[v->channel - 1] : NULL,
      .place = v->is_unit ? at.place + 1 : 0,
      .slot = at.slot};
  if (v->is_hidden || (value.channel != NULL && value.channel->first != at.slot))
    return false;
  *name = value_plain_name(&v->scope, value_name(&value).at);
  return true;
}

/* Adds the columns of the values that fit the path or, if it has no pattern, that have its text
 * as their name. False after a message. */
static bool add_values(struct columns *c, const struct path *p) {
  const struct ts_shape *shape = c->loaded->ts->shape;
  const uint32_t n = c->n;
  bool is_global = false;
  for (struct value_cursor at = {0}; at.slot < shape->n_slots; value_advance(shape, &at)) {
    const struct ts_variable *v = &shape->variable[shape->slot[at.slot].variable];
    struct item item = {.at = at};
    struct value_name name;
    char fields[VALUE_NAME] = "", heading[3 * VALUE_NAME];
    if (!name_at(shape, at, &name) || !(*p->pattern == '\0' ? strcmp(name.at, p->text) == 0
                                                            : fits(p, name.at, &item, fields)))
      continue;
    is_global |= v->scope.owner == NULL;
    if (!has_numbers(p, &item))
      continue;
    if (!expression_may_read(c->loaded, shape->slot[at.slot].variable))
      return false;
    if (v->scope.line > 0)
      snprintf(heading, sizeof heading, "%.200s%s (line %u)", p->text, fields, v->scope.line);
    else
      snprintf(heading, sizeof heading, "%.200s%s", p->text, fields);
    add_item(c, p, heading, &item, v);
  }
  return c->n > n || !is_global ||
         loaded_fail(c->loaded, EXIT_INVALID, "--table: an index of '%.200s' is out of range",
                     p->text);
}

static const struct source *source_of(const struct columns *c, const char *text) {
  return source_make(c->loaded->arena, "--table", text, (uint32_t)strlen(text));
}

/* A rendezvous channel has no value, and an expression would give its number. */
static bool check_rendezvous(struct loaded *l, const struct path *p) {
  const struct ts_notes *notes = ts_notes(l->ts->shape);
  char fields[VALUE_NAME];
  for (const struct ts_channel *c = notes->channel;
       c != NULL && c < notes->channel + notes->n_channels; c++)
    if (c->capacity == 0 &&
        fits(p, value_plain_name(&c->scope, c->name).at, &(struct item){0}, fields))
      return loaded_fail(l, EXIT_INVALID,
                         "--table: '%.200s' is a rendezvous channel, and so holds no messages; "
                         "--chart shows those that pass",
                         p->text);
  return true;
}

/* Adds the columns of a path, if there are any. False after a message. */
static bool add_path(struct columns *c, struct path *p) {
  const uint32_t n = c->n;
  if (p == NULL || *p->pattern == '\0')
    return true;
  if (!add_values(c, p))
    return false;
  for (uint32_t i = 0; c->n > n && i < p->given.n; i++)
    if (p->index_text[i] != NULL &&
        (p->index[i] = expression_read(c->loaded, source_of(c, p->index_text[i]))) == NULL)
      return false;
  return c->n > n || check_rendezvous(c->loaded, p);
}

/* Tries the text as a whole name, a path, a macro for a path, and an expression. False after a
 * message. */
static bool add_text(struct columns *c, const char *text) {
  struct loaded *l = c->loaded;
  const uint32_t n = c->n;
  if (*text == '\0')
    return loaded_fail(l, EXIT_INVALID,
                       "--table: a column is empty; name variables or expressions, as in "
                       "--table 'x,y,x + y'");
  if (!add_values(c, read_path(l, text, "")) ||
      (c->n == n && !add_path(c, read_path(l, text, text))))
    return false;
  const struct source *expanded = c->n == n && l->language->expand != NULL
                                      ? l->language->expand(l->model, source_of(c, text))
                                      : NULL;
  if (expanded != NULL && !add_path(c, read_path(l, text, expanded->text)))
    return false;
  if (c->n > n)
    return true;
  const char *space = find_outside(l, text, " "), *next = space + strspn(space, " ");
  if (separates_names(text, space) && !is_operator_word(text) && !is_operator_word(next))
    return loaded_fail(l, EXIT_INVALID, "--table: a comma is missing before '%.200s'", next);
  const struct expression *e = expression_read(l, source_of(c, text));
  *ARENA_PUSH(l->arena, c) = (struct column){.heading = text, .expression = e};
  return e != NULL;
}

/* ---- cells ---- */

/* Leaves out the space after a comma. */
static void put(struct columns *c, const char *text) {
  for (const char *at = text; *at != '\0'; at++)
    if (*at != ' ' || at == text || at[-1] != ',')
      *ARENA_PUSH(c->loaded->arena, &c->cell) = *at;
}

static void put_times(struct columns *c, const char *text, uint32_t n) {
  for (; n > 0; n--)
    put(c, text);
}

/* Cuts the name of a value to a prefix that no other name of its type has. */
static void abbreviate(const struct ts_variable *v, char *name) {
  size_t n = MIN_PREFIX;
  for (uint32_t i = 0; i < v->n_values; i++)
    while (v->values[i] != NULL && strcmp(v->values[i], name) != 0 &&
           strncmp(v->values[i], name, n) == 0)
      n++;
  if (n < strlen(name) && ascii_is_name_start(*name))
    name[n] = '\0';
}

/* A channel variable shows what its channel holds. An array of truth values has letters. */
static struct value_text text_of(struct value v, bool is_element, bool is_brief) {
  static const struct value_text truth[2][2] = {{{"false"}, {"true"}}, {{"F"}, {"T"}}};
  const struct ts_channel *all = ts_notes(v.shape)->channel;
  const uint32_t held = v.channel == NULL && v.variable->is_channel
                            ? ts_find_channel(v.shape, v.number, v.state)
                            : TS_NONE;
  if (held != TS_NONE && all[held].capacity > 0)
    value_read(v.shape, all[held].first, v.state, &v);
  if (v.has_ended)
    return (struct value_text){"ended"};
  if (v.channel == NULL && v.variable->type != NULL && strcmp(v.variable->type, "bool") == 0)
    return truth[is_element][v.number != 0];
  struct value_text text = value_text(&v);
  if (is_brief && is_element && v.variable->n_values > 0 && !v.variable->is_location)
    abbreviate(v.variable, text.at);
  return text;
}

/* Equal elements that follow each other within the innermost brackets. */
struct repeats {
  struct value_text text;
  uint32_t n;
};

static void put_repeats(struct columns *c, const struct repeats *r) {
  char count[16];
  put(c, r->text.at);
  snprintf(count, sizeof count, "×%u", r->n);
  put_times(c, count, r->n >= MIN_REPEATS);
  for (uint32_t i = 1; r->n < MIN_REPEATS && i < r->n; i++) {
    put(c, ",");
    put(c, r->text.at);
  }
}

/* True if the values have the same text, as far as that is known without formatting them. */
static bool is_alike(const struct value *a, const struct value *b) {
  return a->variable == b->variable && a->number == b->number && a->channel == NULL &&
         ts_notes(a->shape)->printer == NULL;
}

/* Writes the values of the items that exist and have these indices. False if there are none.
 * The only process of its type gets no brackets. */
static bool put_items(struct columns *c, const struct column *column,
                      const struct indices *wanted, const uint8_t *state) {
  const struct item *first = NULL, *last = NULL;
  const uint32_t depth = column->items.at->omitted.n;
  struct repeats repeats = {0};
  struct value repeated = {0};
  put_times(c, "[", depth);
  for (const struct item *it = column->items.at; it < column->items.at + column->items.n;
       it++) {
    struct value value;
    if (memcmp(it->given.at, wanted->at, wanted->n * sizeof *wanted->at) != 0 ||
        !value_read_at(c->loaded->ts->shape, it->at, state, &value) ||
        (column->has_handles && value.channel != NULL))
      continue;
    uint32_t same = 0;
    while (last != NULL && same + 1 < depth && it->omitted.at[same] == last->omitted.at[same])
      same++;
    const uint32_t n_ended = depth > 0 ? depth - 1 - same : 0;
    if (last != NULL && n_ended == 0 && is_alike(&value, &repeated)) {
      repeats.n++;
      last = it;
      continue;
    }
    const struct value_text text = text_of(value, depth > column->has_processes, c->is_brief);
    repeated = value;
    if (last != NULL && (n_ended > 0 || strcmp(text.at, repeats.text.at) != 0)) {
      put_repeats(c, &repeats);
      put_times(c, "]", n_ended);
      put(c, ",");
      put_times(c, "[", n_ended);
      repeats.n = 0;
    }
    repeats = (struct repeats){text, repeats.n + 1};
    first = first == NULL ? it : first;
    last = it;
  }
  if (last == NULL)
    return false;
  const bool is_alone = column->has_processes && first->omitted.at[0] == last->omitted.at[0];
  put_repeats(c, &repeats);
  put_times(c, "]", depth - is_alone);
  if (is_alone)
    memmove(c->cell.at, c->cell.at + 1, --c->cell.n);
  return true;
}

static bool put_cell(struct columns *c, const struct column *column, const uint8_t *state,
                     uint32_t length) {
  const struct expression *e = column->expression;
  int32_t value = 0;
  if (e != NULL) {
    const bool is_defined = expression_value(e, state, length, c->before, &value);
    put(c, value_number(e->ts->shape, &e->field, value, state).at);
    return is_defined;
  }
  struct indices wanted = column->path->given;
  for (uint32_t i = 0; i < wanted.n; i++)
    if (column->path->index[i] != NULL &&
        !expression_value(column->path->index[i], state, length, c->before, &wanted.at[i]))
      return false;
  return put_items(c, column, &wanted, state);
}

static const char *cell(void *context, uint32_t i, const uint8_t *whole, uint32_t length,
                        bool is_brief) {
  struct columns *c = context;
  const uint8_t *state = c->has_claim ? ts_product_system(whole) : whole;
  c->cell.n = 0;
  c->is_brief = is_brief;
  c->before = c->has_claim && c->table->before != NULL ? ts_product_system(c->table->before)
                                                       : c->table->before;
  if (!put_cell(c, &c->at[i], state, length - (uint32_t)(state - whole)))
    return UNDEFINED;
  *ARENA_PUSH(c->loaded->arena, &c->cell) = '\0';
  return c->cell.at;
}

struct run_table *columns_open(struct loaded *l, const struct options *o, const struct ts *ts) {
  struct columns *c = ARENA_NEW(l->arena, struct columns);
  *c = (struct columns){.loaded = l, .has_claim = ts->shape->product_of != NULL};
  uint32_t cursor = 0;
  for (const char *at; (at = options_next(o, OPTION_COLUMNS, &cursor)) != NULL;)
    for (const char *end = NULL; end == NULL || *end != '\0'; at = end + 1) {
      end = find_outside(l, at, ",");
      if (!add_text(c, trimmed(l->arena, at, end)))
        return NULL;
    }
  struct run_table *table = run_table_open(l->arena, c->n, cell, c);
  c->table = table;
  for (uint32_t i = 0; i < c->n; i++)
    table->column[i].heading = c->at[i].heading;
  return table;
}
