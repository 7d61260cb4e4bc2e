/* sorts.c - reads the PNML declarations of a coloured Petri net: sorts, variables, enumeration
 * constants and partitions.
 *
 * A sort may use one that is declared later, so declarations are first only registered, and
 * read on demand. A sort that depends on itself is an error.
 */
#include "lang/pnml/reader.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

/* The maximum number of values of a basic sort. */
#define SORTS_MAX_VALUES 1000000u
/* The maximum nesting depth of sorts. */
#define SORTS_MAX_DEPTH  100u

void reader_error(struct reader *r, const struct xml_node *node, const char *format, ...) {
  char message[300];
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(message, sizeof message, format, list);
  va_end(list);
  diag_error(r->diag, xml_span(r->source, node), "%s", message);
}

bool reader_number(const char *text, int64_t *value) {
  char *end = NULL;
  long long number = strtoll(text, &end, 10);
  *value = number;
  return end != text && *end == '\0' && number > -(INT64_C(1) << 62) &&
         number < INT64_C(1) << 62;
}

const struct xml_node *reader_operand(const struct xml_node *node) {
  return xml_is(node, "subterm") ? node->child : node;
}

static const char *name_or_id(const struct xml_node *node) {
  const char *name = xml_attribute(node, "name");
  if (name == NULL || *name == '\0')
    name = xml_attribute(node, "id");
  return name == NULL ? "" : name;
}

/* ---- basic sorts ---- */

/* A basic sort of n values. It is its own only cell. */
static struct symmetric_sort *make_basic(struct reader *r, uint32_t n) {
  struct symmetric_sort *sort = ARENA_NEW(r->arena, struct symmetric_sort);
  const struct symmetric_sort **cell = ARENA_ARRAY(r->arena, 1, const struct symmetric_sort *);
  cell[0] = sort;
  *sort = (struct symmetric_sort){.is_basic = true, .n_values = n, .n_cells = 1, .cell = cell};
  return sort;
}

static uint32_t count(const struct xml_node *node, const char *name) {
  uint32_t n = 0;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (xml_is(at, name))
      n++;
  return n;
}

static bool add_constant(struct reader *r, const struct xml_node *node,
                         const struct symmetric_sort *sort, uint32_t value) {
  const char *id = xml_attribute(node, "id");
  if (id == NULL)
    return reader_fail(r, node, "this value has no id");
  if (!names_add(&r->constant_id, id, r->constant.n))
    return reader_fail(r, node, "the id '%s' is taken by another value", id);
  *ARENA_PUSH(r->arena, &r->constant) = (struct reader_constant){sort, value};
  return true;
}

/* Names the values as in the file if those names are unique, and by their ids otherwise. */
static void name_values(struct reader *r, const struct xml_node *node, const char *element,
                        const char **value) {
  struct names seen = {.arena = r->arena};
  bool differ = true;
  uint32_t n = 0;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (xml_is(at, element)) {
      value[n] = name_or_id(at);
      differ = names_add(&seen, value[n], n) && differ;
      n++;
    }
  n = 0;
  for (const struct xml_node *at = node->child; !differ && at != NULL; at = at->next)
    if (xml_is(at, element)) {
      const char *id = xml_attribute(at, "id");
      value[n++] = id == NULL ? "" : id;
    }
}

/* Reads a sort with one value for each child called `element`, and declares them as
 * constants. */
static const struct symmetric_sort *read_enumeration(struct reader *r,
                                                     const struct xml_node *node,
                                                     const char *element) {
  uint32_t n = count(node, element);
  if (n == 0 || n > SORTS_MAX_VALUES) {
    reader_fail(r, node, "an enumeration has 1 to %u values, this one %u", SORTS_MAX_VALUES, n);
    return NULL;
  }
  struct symmetric_sort *sort = make_basic(r, n);
  const char **value = ARENA_ARRAY(r->arena, n, const char *);
  name_values(r, node, element, value);
  sort->value = value;
  uint32_t i = 0;
  bool fine = true;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (xml_is(at, element))
      fine = add_constant(r, at, sort, i++) && fine;
  return fine ? sort : NULL;
}

/* Reads an integer range, which unlike an enumeration declares no constants. */
static const struct symmetric_sort *range_sort(struct reader *r, const struct xml_node *node) {
  const char *start = xml_attribute(node, "start"), *end = xml_attribute(node, "end");
  int64_t low = 0, high = 0;
  if (start == NULL || end == NULL || !reader_number(start, &low) ||
      !reader_number(end, &high) || low > high || high - low >= SORTS_MAX_VALUES) {
    reader_fail(r, node,
                "a range needs start and end, integers with at most %u values from one to the "
                "other",
                SORTS_MAX_VALUES);
    return NULL;
  }
  struct symmetric_sort *sort = make_basic(r, (uint32_t)(high - low) + 1);
  sort->first = low;
  return sort;
}

static bool integer_value(struct reader *r, const struct xml_node *node,
                          const struct symmetric_sort **sort, uint32_t *value) {
  const char *text = xml_attribute(node, "value");
  const struct xml_node *range = xml_child(node, "finiteintrange");
  int64_t number = 0;
  if (text == NULL || range == NULL || !reader_number(text, &number))
    return reader_fail(r, node, "an integer of a range needs a value and its range");
  *sort = range_sort(r, range);
  if (*sort == NULL)
    return false;
  if (number < (*sort)->first || number >= (*sort)->first + (*sort)->n_values)
    return reader_fail(r, node, "%lld is not in its range", (long long)number);
  *value = (uint32_t)(number - (*sort)->first);
  return true;
}

bool reader_value(struct reader *r, const struct xml_node *node,
                  const struct symmetric_sort **sort, uint32_t *value) {
  if (xml_is(node, "finiteintrangeconstant"))
    return integer_value(r, node, sort, value);
  const char *id = xml_attribute(node, "declaration");
  uint32_t i = id == NULL ? NAMES_NONE : names_find(&r->constant_id, id);
  if (i == NAMES_NONE)
    return reader_fail(r, node, "there is no value '%s'", id == NULL ? "" : id);
  *sort = r->constant.at[i].sort;
  *value = r->constant.at[i].value;
  return true;
}

/* ---- partitions ---- */

/* Reads the values of one element of a partition of the sort `of`, and sets part[value] to
 * `number` for each. */
static bool read_part(struct reader *r, const struct xml_node *element, uint32_t number,
                      const struct symmetric_sort *of, uint32_t *part) {
  bool fine = true;
  for (const struct xml_node *at = element->child; at != NULL; at = at->next) {
    const struct xml_node *operand = reader_operand(at);
    const struct symmetric_sort *sort = NULL;
    uint32_t value = 0;
    if (operand == NULL || !reader_value(r, operand, &sort, &value))
      return false;
    int64_t index = sort->first + value - of->first; /* its index in the partitioned sort */
    bool fits = sort == of || (sort->value == NULL && of->value == NULL);
    if (!fits || index < 0 || index >= of->n_values)
      return reader_fail(r, at, "this is not a value of the partitioned sort");
    if (part[index] != NAMES_NONE)
      fine = reader_fail(r, at, "this value is in two parts");
    part[index] = number;
  }
  return fine;
}

/* A partition is an enumeration of its parts, with a map from each value of the divided sort to
 * its part. The map starts as all one bits, which is NAMES_NONE: in no part yet. The
 * enumeration is copied to add that map, so its constants are redirected to the copy. */
static const struct symmetric_sort *read_partition(struct reader *r,
                                                   const struct xml_node *node) {
  const struct xml_node *base = node->child;
  const struct symmetric_sort *of =
      base == NULL || xml_is(base, "partitionelement") ? NULL : reader_sort(r, base);
  if (of == NULL || !of->is_basic) {
    if (diag_errors(r->diag) == 0)
      reader_fail(r, node, "a partition must begin with the basic sort that it divides");
    return NULL;
  }
  const struct symmetric_sort *parts = read_enumeration(r, node, "partitionelement");
  if (parts == NULL)
    return NULL;
  struct symmetric_sort *sort = ARENA_NEW(r->arena, struct symmetric_sort);
  uint32_t *part = ARENA_ARRAY(r->arena, of->n_values, uint32_t);
  memset(part, 0xFF, of->n_values * sizeof *part);
  uint32_t number = 0;
  for (const struct xml_node *at = base->next; at != NULL; at = at->next) {
    if (!xml_is(at, "partitionelement"))
      continue;
    if (!read_part(r, at, number, of, part))
      return NULL;
    number++;
  }
  for (uint32_t i = 0; i < of->n_values; i++)
    if (part[i] == NAMES_NONE) {
      reader_fail(r, node, "a value of the sort is in no part: value %u", i + 1);
      return NULL;
    }
  *sort = *parts;
  sort->partitioned = of;
  sort->part = part;
  const struct symmetric_sort **cell = ARENA_ARRAY(r->arena, 1, const struct symmetric_sort *);
  cell[0] = sort;
  sort->cell = cell;
  for (uint32_t i = 0; i < r->constant.n; i++)
    if (r->constant.at[i].sort == parts)
      r->constant.at[i].sort = sort;
  return sort;
}

/* ---- sorts of any kind ---- */

/* Reads a Cartesian product by concatenating the cells of its factors. */
static const struct symmetric_sort *read_product(struct reader *r,
                                                 const struct xml_node *node) {
  const struct symmetric_sort **cell =
      ARENA_ARRAY(r->arena, SYMMETRIC_CELLS, const struct symmetric_sort *);
  uint32_t n = 0;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    const struct symmetric_sort *part = reader_sort(r, at);
    if (part == NULL)
      return NULL;
    if (n + part->n_cells > SYMMETRIC_CELLS) {
      reader_fail(r, node, "a product has at most %u parts", SYMMETRIC_CELLS);
      return NULL;
    }
    for (uint32_t i = 0; i < part->n_cells; i++)
      cell[n++] = part->cell[i];
  }
  struct symmetric_sort *sort = ARENA_NEW(r->arena, struct symmetric_sort);
  *sort = (struct symmetric_sort){.n_cells = n, .cell = cell};
  return sort;
}

/* Resolves a <usersort>, reading its declaration on first use. NULL after an error. */
static const struct symmetric_sort *resolve_sort(struct reader *r,
                                                 const struct xml_node *node) {
  const char *id = xml_attribute(node, "declaration");
  uint32_t i = id == NULL ? NAMES_NONE : names_find(&r->sort_id, id);
  if (i == NAMES_NONE) {
    reader_fail(r, node, "there is no sort '%s'", id == NULL ? "" : id);
    return NULL;
  }
  if (r->sort.at[i].sort != NULL)
    return r->sort.at[i].sort;
  const struct xml_node *declared = r->sort.at[i].node;
  bool is_partition = xml_is(declared, "partition");
  if (r->depth == SORTS_MAX_DEPTH) {
    reader_fail(r, node, "sorts are made of sorts more than %u deep", SORTS_MAX_DEPTH);
    return NULL;
  }
  if (r->sort.at[i].is_open || (!is_partition && declared->child == NULL)) {
    reader_fail(r, declared, "the sort '%s' %s", id,
                declared->child == NULL ? "says nothing" : "is declared by itself");
    return NULL;
  }
  r->sort.at[i].is_open = true;
  r->depth++;
  const struct symmetric_sort *sort =
      is_partition ? read_partition(r, declared) : reader_sort(r, declared->child);
  r->depth--;
  if (sort != NULL && sort->id == NULL && sort != r->dot) {
    /* just created, so it may be changed */
    struct symmetric_sort *mine = (struct symmetric_sort *)sort;
    mine->id = id;
    mine->name = name_or_id(declared);
  }
  r->sort.at[i].sort = sort;
  return sort;
}

const struct symmetric_sort *reader_sort(struct reader *r, const struct xml_node *node) {
  if (xml_is(node, "dot"))
    return r->dot;
  if (xml_is(node, "usersort"))
    return resolve_sort(r, node);
  if (xml_is(node, "cyclicenumeration") || xml_is(node, "finiteenumeration"))
    return read_enumeration(r, node, "feconstant");
  if (xml_is(node, "finiteintrange"))
    return range_sort(r, node);
  if (xml_is(node, "productsort"))
    return read_product(r, node);
  reader_fail(r, node,
              "'%s' is not supported: only the sorts of symmetric nets are (dot, enumerations, "
              "ranges of integers, products, partitions)",
              node->name);
  return NULL;
}

/* ---- declarations ---- */

static void register_sort(struct reader *r, const struct xml_node *node) {
  const char *id = xml_attribute(node, "id");
  if (id == NULL)
    reader_fail(r, node, "this sort has no id");
  else if (!names_add(&r->sort_id, id, r->sort.n))
    reader_fail(r, node, "the id '%s' is taken by another sort", id);
  else
    *ARENA_PUSH(r->arena, &r->sort) = (struct reader_sort){.node = node};
}

static void read_variable(struct reader *r, const struct xml_node *node) {
  const char *id = xml_attribute(node, "id");
  const struct symmetric_sort *sort = node->child == NULL ? NULL : reader_sort(r, node->child);
  if (id == NULL || node->child == NULL)
    reader_fail(r, node, "a variable needs an id and a sort");
  else if (!names_add(&r->variable_id, id, r->variable.n))
    reader_fail(r, node, "the id '%s' is taken by another variable", id);
  else
    *ARENA_PUSH(r->arena, &r->variable) =
        (struct symmetric_variable){.id = id, .name = name_or_id(node), .sort = sort};
}

void reader_declare(struct reader *r, const struct xml_node *declarations) {
  for (const struct xml_node *at = declarations->child; at != NULL; at = at->next)
    if (xml_is(at, "namedsort") || xml_is(at, "partition"))
      register_sort(r, at);
  for (const struct xml_node *at = declarations->child; at != NULL; at = at->next) {
    if (xml_is(at, "variabledecl"))
      read_variable(r, at);
    else if (!xml_is(at, "namedsort") && !xml_is(at, "partition"))
      reader_fail(
          r, at,
          "'%s' is not supported: a declaration must be namedsort, variabledecl or partition",
          at->name);
  }
  /* Read the unused sorts too, since that declares their constants. resolve_sort() takes a
   * reference, so a <usersort> is made up for each. */
  for (uint32_t i = 0; i < r->sort.n; i++)
    if (r->sort.at[i].sort == NULL && !r->sort.at[i].is_open) {
      struct xml_attribute id = {"declaration", xml_attribute(r->sort.at[i].node, "id")};
      struct xml_node *use =
          arena_alloc(r->arena, sizeof(struct xml_node) + sizeof(struct xml_attribute));
      use->name = "usersort";
      use->begin = r->sort.at[i].node->begin;
      use->n_attributes = 1;
      use->attribute[0] = id;
      resolve_sort(r, use);
    }
}
