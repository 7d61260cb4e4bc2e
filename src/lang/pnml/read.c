/* read.c - builds a symmetric net from the XML tree of a PNML file: pages, places, transitions
 * and their guards, arcs, and nested units.
 *
 * An arc may be on another page than its ends, and an end may be a chain of references. So the
 * nodes and arcs of all pages are gathered first, and then references are resolved. Arcs are
 * read last, because their inscriptions need the sorts of their places.
 */
#include "lang/pnml/audit.h"
#include "lang/pnml/names.h"
#include "lang/pnml/reader.h"
#include "lang/pnml/symmetric.h"
#include "lang/pnml/xml.h"

#include <string.h>
#include <strings.h>

enum node_kind { NODE_PLACE, NODE_TRANSITION, NODE_REFERENCE };

struct node {
  enum node_kind kind;
  bool is_place; /* a place, or a reference to one */
  bool is_alias; /* a resolved reference: a copy of its target */
  const struct xml_node *element;
  uint32_t index; /* the index of the place or transition */
};

struct net_reader {
  struct reader reader;
  struct names node_id;
  struct {
    struct node *at;
    uint32_t n, capacity;
  } node;
  struct {
    const struct xml_node **at;
    uint32_t n, capacity;
  } arc, finals;
  const struct xml_node *units;
  struct labels labels;
  struct net_arc *final; /* the final marking given by labels of places */
  uint32_t n_final;      /* the places in `final` */
  struct symmetric_net *net;
};

/* ---- nested units (NUPN) ---- */

/* Makes `unit` the owner of the ids in a list. False if one is unknown or has an owner. */
static bool own(const struct names *ids, const struct xml_node *list, uint32_t *owner,
                uint32_t unit) {
  char *text = list == NULL ? NULL : arena_text(ids->arena, list->text, strlen(list->text));
  for (const char *id; (id = strsep(&text, " \t\r\n")) != NULL;) {
    const uint32_t i = names_find(ids, id);
    if (*id != '\0' && (i == NAMES_NONE || owner[i] != 0))
      return false;
    if (*id != '\0')
      owner[i] = unit;
  }
  return true;
}

/* Reads the <toolspecific> element, which may be NULL, once the places are known. Units are
 * only a hint, so the net gets none unless they are disjoint sets of places without colours. */
static void units_read(struct symmetric_net *net, const struct xml_node *tool) {
  const struct xml_node *structure = xml_child(tool, "structure");
  const struct xml_node *first = xml_child(structure, "unit");
  struct names places = {.arena = net->arena};
  uint32_t n = 0;
  const char *safe = first == NULL ? NULL : xml_attribute(structure, "safe");
  if (first == NULL || (safe != NULL && strcmp(safe, "false") == 0))
    return;
  for (uint32_t p = 0; p < net->n_places; p++)
    if (net->place[p].sort->n_cells == 0)
      names_add(&places, net->place[p].id, p);
  uint32_t *of_place = ARENA_ARRAY(net->arena, net->n_places, uint32_t);
  for (const struct xml_node *at = first; at != NULL; at = at->next) {
    n++;
    if (!own(&places, xml_child(at, "places"), of_place, n))
      return;
  }
  net->n_nested_units = n;
  for (uint32_t p = 0; p < net->n_places; p++)
    net->place[p].nested_unit = of_place[p];
}

/* ---- guards ---- */

/* Maximum operands of one "and" or "or", which become a tree of that depth. */
#define MAX_OPERANDS 5000u

static const struct {
  const char *name;
  enum symmetric_condition_kind kind;
} operators[] = {
    {"and", SYMMETRIC_AND},        {"or", SYMMETRIC_OR},
    {"not", SYMMETRIC_NOT},        {"imply", SYMMETRIC_IMPLY},
    {"equality", SYMMETRIC_EQ},    {"inequality", SYMMETRIC_NE},
    {"lessthan", SYMMETRIC_LT},    {"lessthanorequal", SYMMETRIC_LE},
    {"greaterthan", SYMMETRIC_GT}, {"greaterthanorequal", SYMMETRIC_GE},
    {"ltp", SYMMETRIC_LT},         {"gtp", SYMMETRIC_GT},
};

static struct symmetric_condition *make(struct reader *r, enum symmetric_condition_kind kind) {
  struct symmetric_condition *condition = ARENA_NEW(r->arena, struct symmetric_condition);
  condition->kind = kind;
  return condition;
}

/* The bit set of the transition's variable cells that these cells read. */
static uint64_t cells_used(const struct symmetric_cell *cell, uint32_t n) {
  uint64_t uses = 0;
  for (uint32_t i = 0; i < n; i++)
    if (cell[i].kind == SYMMETRIC_VARIABLE)
      uses |= UINT64_C(1) << cell[i].value;
  return uses;
}

/* True if the sum is a single token of one colour. */
static bool is_value(const struct symmetric_sum *sum) {
  if (sum->n != 1 || sum->at[0].count != 1)
    return false;
  for (uint32_t i = 0; i < sum->sort->n_cells; i++)
    if (sum->at[0].cell[i].kind == SYMMETRIC_ALL)
      return false;
  return true;
}

/* An integer range has no names for its values. */
static bool is_range(const struct symmetric_sort *sort) {
  return sort->value == NULL;
}

/* Two values can be compared if they are of one sort, or are integers. */
static bool are_comparable(const struct symmetric_cell *a, const struct symmetric_cell *b) {
  const struct symmetric_sort *of_a = a->part != NULL ? a->part : a->sort;
  const struct symmetric_sort *of_b = b->part != NULL ? b->part : b->sort;
  return of_a == of_b || (is_range(of_a) && is_range(of_b));
}

/* Reads a comparison of two single colours. Tuples can be tested only for equality. */
static const struct symmetric_condition *read_comparison(
    struct reader *r, const struct xml_node *node, enum symmetric_condition_kind kind,
    struct symmetric_transition *transition) {
  const struct xml_node *a = node->child, *b = a == NULL ? NULL : a->next;
  struct symmetric_sum left = {.n = 0}, right = {.n = 0};
  if (b == NULL || b->next != NULL || reader_operand(a) == NULL || reader_operand(b) == NULL) {
    reader_fail(r, node, "'%s' needs two operands", node->name);
    return NULL;
  }
  if (!reader_sum(r, reader_operand(a), transition, NULL, &left) ||
      !reader_sum(r, reader_operand(b), transition, NULL, &right))
    return NULL;
  bool fine = is_value(&left) && is_value(&right) && left.sort->n_cells == right.sort->n_cells;
  uint32_t n = fine ? left.sort->n_cells : 0;
  bool is_ordering = kind != SYMMETRIC_EQ && kind != SYMMETRIC_NE;
  for (uint32_t i = 0; i < n; i++)
    fine = fine && are_comparable(&left.at[0].cell[i], &right.at[0].cell[i]);
  if (!fine || (is_ordering && n != 1)) {
    reader_fail(r, node, "'%s' cannot compare these: they are not values of the same sort",
                node->name);
    return NULL;
  }
  struct symmetric_condition *condition = make(r, kind);
  condition->n_cells = n;
  condition->left = left.at[0].cell;
  condition->right = right.at[0].cell;
  condition->uses = cells_used(condition->left, n) | cells_used(condition->right, n);
  return condition;
}

static const struct symmetric_condition *reader_condition(
    struct reader *r, const struct xml_node *node, struct symmetric_transition *transition);

/* Reads a Boolean operator. "and" and "or" take any number of operands, and associate to the
 * left. */
static const struct symmetric_condition *read_connective(
    struct reader *r, const struct xml_node *node, enum symmetric_condition_kind kind,
    struct symmetric_transition *transition) {
  const struct symmetric_condition *all = NULL;
  uint32_t n = 0;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next, n++) {
    const struct xml_node *operand = reader_operand(at);
    const struct symmetric_condition *one =
        operand == NULL ? NULL : reader_condition(r, operand, transition);
    if (one == NULL)
      return NULL;
    if (kind == SYMMETRIC_NOT || all != NULL) {
      struct symmetric_condition *both = make(r, kind);
      both->a = all == NULL ? one : all;
      both->b = all == NULL ? NULL : one;
      both->uses = one->uses | (all == NULL ? 0 : all->uses);
      all = both;
    } else {
      all = one;
    }
  }
  bool fine = kind == SYMMETRIC_NOT     ? n == 1
              : kind == SYMMETRIC_IMPLY ? n == 2
                                        : n > 0 && n <= MAX_OPERANDS;
  if (!fine)
    reader_fail(r, node, "'%s' has a wrong number of operands", node->name);
  return fine ? all : NULL;
}

/* Reads the guard of a transition. NULL after an error. The kinds from SYMMETRIC_EQ on are
 * the comparisons. */
static const struct symmetric_condition *reader_condition(
    struct reader *r, const struct xml_node *node, struct symmetric_transition *transition) {
  if (xml_is(node, "booleanconstant")) {
    const char *value = xml_attribute(node, "value");
    const bool is_true =
        value != NULL && (strcasecmp(value, "true") == 0 || strcmp(value, "1") == 0);
    return make(r, is_true ? SYMMETRIC_TRUE : SYMMETRIC_FALSE);
  }
  for (size_t i = 0; i < COUNT_OF(operators); i++)
    if (xml_is(node, operators[i].name))
      return operators[i].kind >= SYMMETRIC_EQ
                 ? read_comparison(r, node, operators[i].kind, transition)
                 : read_connective(r, node, operators[i].kind, transition);
  reader_fail(
      r, node,
      "'%s' is not supported: a condition may use only comparisons, and, or, not and imply",
      node->name);
  return NULL;
}

/* ---- gathering ---- */

/* Registers a place, transition or reference under its id, and numbers the first two. */
static void gather_node(struct net_reader *p, const struct xml_node *element,
                        enum node_kind kind, bool is_place) {
  const char *id = xml_attribute(element, "id");
  if (id == NULL || *id == '\0') {
    reader_fail(&p->reader, element, "this %s has no id", element->name);
    return;
  }
  if (!names_add(&p->node_id, id, p->node.n)) {
    reader_fail(&p->reader, element, "the id '%s' is taken by another node", id);
    return;
  }
  uint32_t *n = is_place ? &p->net->n_places : &p->net->n_transitions;
  uint32_t index = kind == NODE_REFERENCE ? 0 : (*n)++;
  *ARENA_PUSH(p->reader.arena, &p->node) =
      (struct node){.kind = kind, .is_place = is_place, .element = element, .index = index};
}

static void gather_declarations(struct net_reader *p, const struct xml_node *declaration) {
  const struct xml_node *structure = xml_child(declaration, "structure");
  const struct xml_node *at = xml_child(structure, "declarations");
  if (at != NULL)
    reader_declare(&p->reader, at);
}

/* Collects the nodes, arcs and final markings of a page. Nested pages are read recursively;
 * xml.c bounds the depth. */
static void gather(struct net_reader *p, const struct xml_node *page) {
  for (const struct xml_node *at = page->child; at != NULL; at = at->next) {
    const struct dialect *row = dialect_find(IN_NET, at->name);
    const enum dialect_meaning meaning = row == NULL ? MEANS_NOTHING : row->meaning;
    const enum node_kind kind = meaning == MEANS_PLACE ? NODE_PLACE : NODE_TRANSITION;
    if (meaning == MEANS_PAGE)
      gather(p, at);
    else if (meaning == MEANS_PLACE || meaning == MEANS_TRANSITION)
      gather_node(p, at, row->inside == IN_REFERENCE ? NODE_REFERENCE : kind,
                  kind == NODE_PLACE);
    else if (meaning == MEANS_ARC)
      *ARENA_PUSH(p->reader.arena, &p->arc) = at;
    else if (meaning == MEANS_FINALS)
      *ARENA_PUSH(p->reader.arena, &p->finals) = at;
    else if (xml_is_nupn(at))
      p->units = at;
  }
}

/* Reads the declarations before anything uses them, outer pages first. */
static void gather_all_declarations(struct net_reader *p, const struct xml_node *page) {
  for (const struct xml_node *at = page->child; at != NULL; at = at->next)
    if (xml_is(at, "declaration"))
      gather_declarations(p, at);
  for (const struct xml_node *at = page->child; at != NULL; at = at->next)
    if (xml_is(at, "page"))
      gather_all_declarations(p, at);
}

/* ---- references ---- */

/* The place or transition with this id, following references. NULL after an error. */
static const struct node *resolve(struct net_reader *p, const struct xml_node *from,
                                  const char *id) {
  for (uint32_t steps = 0; steps <= p->node.n; steps++) {
    uint32_t i = id == NULL ? NAMES_NONE : names_find(&p->node_id, id);
    if (i == NAMES_NONE) {
      reader_fail(&p->reader, from, "there is no place or transition '%s'",
                  id == NULL ? "" : id);
      return NULL;
    }
    const struct node *node = &p->node.at[i];
    if (node->kind != NODE_REFERENCE)
      return node;
    id = xml_attribute(node->element, "ref");
  }
  reader_fail(&p->reader, from, "the references that begin at '%s' lead round in a cycle", id);
  return NULL;
}

/* Checks that each reference leads to a node of its kind, and replaces it by its target, so
 * that chains are not followed repeatedly. */
static void check_references(struct net_reader *p) {
  for (uint32_t i = 0; i < p->node.n && diag_errors(p->reader.diag) < DIAG_MAX; i++) {
    struct node *node = &p->node.at[i];
    if (node->kind != NODE_REFERENCE)
      continue;
    const struct node *end = resolve(p, node->element, xml_attribute(node->element, "id"));
    if (end == NULL)
      continue;
    if (end->is_place != node->is_place)
      reader_fail(&p->reader, node->element, "this %s leads to a %s", node->element->name,
                  end->is_place ? "place" : "transition");
    *node = *end;
    node->is_alias = true;
  }
}

/* ---- places and transitions ---- */

/* Replaces control characters by spaces, so that a name prints on one line. */
static const char *without_control(struct net_reader *p, const char *name) {
  char *clean = arena_text(p->reader.arena, name, strlen(name));
  for (char *c = clean; *c != '\0'; c++)
    if ((unsigned char)*c < 32 || *c == 127)
      *c = ' ';
  return clean;
}

static const char *name_of(struct net_reader *p, const struct xml_node *element) {
  const char *name = labels_find(element, IN_PLACE, MEANS_NAME).text;
  return without_control(p, name == NULL ? xml_attribute(element, "id") : name);
}

/* The first element in the <structure> of a label. NULL if the label is absent, or after an
 * error. */
static const struct xml_node *structure(struct net_reader *p, const struct xml_node *element,
                                        const char *label) {
  const struct xml_node *node = xml_child(element, label);
  if (node == NULL)
    return NULL;
  const struct xml_node *inside = xml_child(node, "structure");
  if (inside == NULL || inside->child == NULL)
    reader_fail(&p->reader, node, "this %s has no structure, and text alone is not read",
                label);
  return inside == NULL ? NULL : inside->child;
}

/* True if the node has one of Yasper's types, which are plain words and not sorts. */
static bool read_node_type(struct net_reader *p, const struct xml_node *element) {
  const struct pnml_label type = labels_find(element, IN_PLACE, MEANS_TYPE);
  const struct dialect *row = type.text == NULL ? NULL : dialect_find(AS_NODE_TYPE, type.text);
  if (row == NULL || xml_child(xml_child(element, "type"), "structure") != NULL)
    return false;
  if (row->meaning == MEANS_UNMODELLED)
    labels_unmodelled(&p->labels, type.node, row->what);
  return true;
}

/* The token count of a sum without colours. */
static int64_t count_of(const struct symmetric_sum *sum) {
  int64_t count = 0;
  for (uint32_t i = 0; i < sum->n; i++)
    count += sum->at[i].count;
  return MAX_OF(count, 0);
}

/* Reads the capacity of a place, and its tokens in the final marking. Here and below,
 * is_revised records that the net uses a feature that earlier releases ignored, so that its
 * hash differs. */
static void read_limits(struct net_reader *p, const struct node *node) {
  struct symmetric_place *place = &p->net->place[node->index];
  const struct pnml_label capacity = labels_find(node->element, IN_PLACE, MEANS_CAPACITY);
  const uint32_t final =
      labels_number(&p->labels, labels_find(node->element, IN_PLACE, MEANS_FINAL_TOKENS), 0);
  if (final > 0)
    p->final[p->n_final++] = (struct net_arc){node->index, final};
  place->capacity = labels_number(&p->labels, capacity, 0);
  p->net->is_revised |= place->capacity > 0;
  if (place->capacity > 0 && place->sort->n_cells > 0)
    reader_fail(&p->reader, capacity.node,
                "capacities are supported only for places without colours");
  else if (place->capacity > 0 && count_of(&place->initial) > place->capacity)
    reader_fail(&p->reader, capacity.node,
                "this place starts with more tokens than its capacity of %u", place->capacity);
}

static void read_place(struct net_reader *p, const struct node *node) {
  struct symmetric_place *place = &p->net->place[node->index];
  const struct xml_node *element = node->element;
  place->id = without_control(p, xml_attribute(element, "id"));
  place->name = name_of(p, element);
  place->span = xml_span(p->reader.source, element);
  place->sort = p->labels.sort;
  const struct pnml_label tokens = labels_find(element, IN_PLACE, MEANS_TOKENS);
  const struct xml_node *type =
      read_node_type(p, element) ? NULL : structure(p, element, "type");
  if (type != NULL)
    place->sort = reader_sort(&p->reader, type);
  const struct xml_node *marking = structure(p, element, "hlinitialMarking");
  if (place->sort == NULL)
    place->sort = p->reader.dot; /* the error has been reported */
  else if (marking != NULL)
    reader_sum(&p->reader, marking, NULL, place->sort, &place->initial);
  else if (place->sort->n_cells == 0 || place->sort == p->labels.sort)
    labels_tokens(&p->labels, tokens, 0, place->sort, &place->initial);
  else if (tokens.text != NULL && strcmp(tokens.text, "0") != 0)
    labels_unmodelled(&p->labels, tokens.node,
                      "a number of tokens in a place with colours and no hlinitialMarking");
  read_limits(p, node);
}

static void read_transition(struct net_reader *p, const struct node *node) {
  struct symmetric_transition *transition = &p->net->transition[node->index];
  transition->id = without_control(p, xml_attribute(node->element, "id"));
  transition->name = name_of(p, node->element);
  transition->span = xml_span(p->reader.source, node->element);
  transition->priority = labels_priority(&p->labels, node->element);
  p->net->is_revised |= transition->priority != p->net->transition[0].priority;
  if (xml_child(node->element, "type") != NULL && !read_node_type(p, node->element))
    labels_unmodelled(&p->labels, node->element, "a transition of an unknown type");
  const struct xml_node *condition = structure(p, node->element, "condition");
  if (condition != NULL)
    transition->condition = reader_condition(&p->reader, condition, transition);
}

/* ---- arcs ---- */

/* The dialect entry for the arc's type. NULL after an error. */
static const struct dialect *type_of(struct net_reader *p, const struct xml_node *element) {
  const char *word = labels_find(element, IN_ARC, MEANS_TYPE).text;
  const struct dialect *row = dialect_find(AS_ARC_TYPE, element->name);
  if (row == NULL)
    row = dialect_find(AS_ARC_TYPE, word == NULL ? "normal" : word);
  if (row == NULL)
    reader_fail(&p->reader, element,
                "arcs of the type '%.60s' are not supported, only normal, inhibitor, read and "
                "reset arcs",
                word);
  return row;
}

/* Reads the tokens that an arc moves: a term over colours, or else a weight, which is 1 by
 * default. False after an error. */
static bool read_inscription(struct net_reader *p, const struct xml_node *element,
                             struct symmetric_transition *transition,
                             struct symmetric_arc *arc) {
  const struct symmetric_sort *sort = p->net->place[arc->place].sort;
  const struct xml_node *term = structure(p, element, "hlinscription");
  if (term != NULL)
    return reader_sum(&p->reader, term, transition, sort, &arc->sum);
  if (sort->n_cells > 0 && sort != p->labels.sort)
    return reader_fail(&p->reader, element,
                       "this arc has no hlinscription, and its place has colours");
  labels_tokens(&p->labels, labels_find(element, IN_ARC, MEANS_WEIGHT), 1, sort, &arc->sum);
  return true;
}

/* Reads a read, inhibitor or reset arc. Editors draw these in either direction. */
static void read_special(struct net_reader *p, const struct xml_node *element,
                         const struct dialect *type, struct symmetric_transition *transition,
                         uint32_t place) {
  struct symmetric_arc arc = {.place = place};
  const enum symmetric_special_kind kind = type->meaning == MEANS_READ    ? SYMMETRIC_READ
                                           : type->meaning == MEANS_RESET ? SYMMETRIC_RESET
                                                                          : SYMMETRIC_INHIBITOR;
  if (p->net->place[place].sort->n_cells > 0) {
    reader_fail(&p->reader, element,
                "arcs of the type '%s' are supported only at places without colours",
                type->name);
    return;
  }
  if (!read_inscription(p, element, transition, &arc))
    return;
  const int64_t weight = count_of(&arc.sum);
  if (weight > INT32_MAX || (weight == 0 && kind == SYMMETRIC_INHIBITOR))
    reader_fail(&p->reader, element, "the weight of this arc must be from 1 to %d", INT32_MAX);
  *ARENA_PUSH(p->reader.arena, &transition->special) =
      (struct symmetric_special){kind, place, (uint32_t)weight};
  p->net->is_revised = true;
}

/* Adds an arc to the inputs, outputs or special arcs of its transition. */
static void read_arc(struct net_reader *p, const struct xml_node *element) {
  const struct node *from = resolve(p, element, xml_attribute(element, "source"));
  const struct node *to =
      from == NULL ? NULL : resolve(p, element, xml_attribute(element, "target"));
  const struct dialect *type = to == NULL ? NULL : type_of(p, element);
  if (type == NULL)
    return;
  if (from->is_place == to->is_place) {
    reader_fail(&p->reader, element, "this arc leads from a %s to another one",
                from->is_place ? "place" : "transition");
    return;
  }
  const struct node *place = from->is_place ? from : to;
  struct symmetric_transition *transition =
      &p->net->transition[from->is_place ? to->index : from->index];
  if (type->meaning == MEANS_UNMODELLED) {
    labels_unmodelled(&p->labels, element, type->what);
  } else if (type->meaning != MEANS_ARC) {
    read_special(p, element, type, transition, place->index);
  } else {
    struct symmetric_arc *arc =
        ARENA_PUSH(p->reader.arena, from->is_place ? &transition->in : &transition->out);
    *arc = (struct symmetric_arc){.place = place->index};
    read_inscription(p, element, transition, arc);
  }
}

/* ---- final markings ---- */

/* Editors write an empty marking where there is no final one. */
static void add_final(struct net_reader *p, const struct net_arc *at, uint32_t n) {
  if (n > 0)
    *ARENA_PUSH(p->reader.arena, &p->net->final) = (struct net_final){n, at};
}

/* Reads a <marking>, a list of places with their tokens (1 by default), as a final marking. */
static void read_final(struct net_reader *p, const struct xml_node *marking) {
  struct names seen = {.arena = p->reader.arena};
  struct {
    struct net_arc *at;
    uint32_t n, capacity;
  } list = {0};
  for (const struct xml_node *at = marking->child; at != NULL; at = at->next) {
    const struct node *node =
        xml_is(at, "place") ? resolve(p, at, xml_attribute(at, "idref")) : NULL;
    if (node == NULL)
      continue;
    const struct xml_node *text = xml_child(at, "text");
    const char *digits = (text == NULL ? at : text)->text;
    const uint32_t tokens = labels_number(
        &p->labels, (struct pnml_label){*digits == '\0' ? NULL : digits, at, true}, 1);
    if (!node->is_place || !names_add(&seen, xml_attribute(node->element, "id"), 0))
      reader_fail(&p->reader, at, "a final marking must name places, each at most once");
    else if (tokens > 0)
      *ARENA_PUSH(p->reader.arena, &list) = (struct net_arc){node->index, tokens};
  }
  add_final(p, list.at, list.n);
}

static void read_finals(struct net_reader *p) {
  add_final(p, p->final, p->n_final);
  for (uint32_t i = 0; i < p->finals.n; i++)
    for (const struct xml_node *at = p->finals.at[i]->child; at != NULL; at = at->next)
      if (xml_is(at, "marking"))
        read_final(p, at);
      else if (xml_is(at, "place"))
        reader_fail(&p->reader, at, "this place must be inside a <marking>");
}

/* ---- the net ---- */

/* NULL if the net's type is absent or supported, and otherwise the type. A URL is also looked
 * up by its last part. */
static const char *type_refused(const char *type) {
  if (type == NULL || *type == '\0' || dialect_find(AS_NET_TYPE, type) != NULL)
    return NULL;
  const char *last = strrchr(type, '/');
  return last != NULL && dialect_find(AS_NET_TYPE, last + 1) != NULL ? NULL : type;
}

/* The Petri Net API writes the net and its final markings into a <module>. NULL if there is
 * none.
 */
static const struct xml_node *only_module(struct net_reader *p, const struct xml_node *root) {
  const struct xml_node *module = xml_child(root, "module");
  if (module == NULL)
    return NULL;
  for (const struct xml_node *at = root->child; at != NULL; at = at->next)
    if (at != module && (xml_is(at, "module") || xml_is(at, "net")))
      reader_fail(&p->reader, at,
                  "a 'module' is not supported beside other modules or nets: flatten them into "
                  "one net");
  if (xml_child(module, "finalmarkings") != NULL)
    *ARENA_PUSH(p->reader.arena, &p->finals) = xml_child(module, "finalmarkings");
  return module;
}

/* The first <net> of the file. NULL after an error, such as an unsupported type of net. */
static const struct xml_node *find_net(struct net_reader *p, const struct xml_node *root) {
  struct reader *r = &p->reader;
  if (!xml_is(root, "pnml") ||
      (root->space != NULL && dialect_find(AS_SPACE, root->space) == NULL)) {
    reader_fail(r, root, "this is not PNML: the outermost element is '%s'%s%s", root->name,
                root->space == NULL ? "" : " of ", root->space == NULL ? "" : root->space);
    return NULL;
  }
  const struct xml_node *module = only_module(p, root);
  const struct xml_node *net = xml_child(module != NULL ? module : root, "net");
  if (net == NULL) {
    reader_fail(r, root, "there is no net in it");
    return NULL;
  }
  const char *refused = type_refused(xml_attribute(net, "type"));
  if (refused != NULL) {
    reader_fail(r, net,
                "nets of the type '%.100s' are not supported, only place/transition nets and "
                "symmetric nets",
                refused);
    return NULL;
  }
  return net;
}

static void read_net(struct net_reader *p, const struct xml_node *net) {
  gather_all_declarations(p, net);
  gather(p, net);
  check_references(p);
  p->net->place = ARENA_ARRAY(p->reader.arena, p->net->n_places, struct symmetric_place);
  p->final = ARENA_ARRAY(p->reader.arena, p->net->n_places, struct net_arc);
  p->net->transition =
      ARENA_ARRAY(p->reader.arena, p->net->n_transitions, struct symmetric_transition);
  for (uint32_t i = 0; i < p->node.n; i++) {
    const struct node *node = &p->node.at[i];
    if (node->kind == NODE_REFERENCE || node->is_alias)
      continue;
    if (node->is_place)
      read_place(p, node);
    else
      read_transition(p, node);
  }
  for (uint32_t i = 0; i < p->arc.n; i++)
    read_arc(p, p->arc.at[i]);
  read_finals(p);
  units_read(p->net, p->units);
}

struct symmetric_net *symmetric_read(struct arena *arena, struct diag *diag,
                                     const struct source *source) {
  const struct xml_node *root = xml_read(arena, diag, source);
  if (root == NULL)
    return NULL;
  struct symmetric_sort *dot = ARENA_NEW(arena, struct symmetric_sort);
  *dot = (struct symmetric_sort){
      .id = "dot", .name = "dot", .cell = ARENA_ARRAY(arena, 0, const struct symmetric_sort *)};
  struct net_reader *p = ARENA_NEW(arena, struct net_reader);
  p->reader = (struct reader){.arena = arena, .diag = diag, .source = source, .dot = dot};
  p->reader.sort_id.arena = arena;
  p->reader.variable_id.arena = arena;
  p->reader.constant_id.arena = arena;
  p->node_id.arena = arena;
  p->net = ARENA_NEW(arena, struct symmetric_net);
  *p->net = (struct symmetric_net){.arena = arena, .name = source->name, .source = source};
  const struct xml_node *net = find_net(p, root);
  p->labels = (struct labels){.reader = &p->reader, .net = p->net};
  if (net != NULL) {
    audit_net(&p->labels, root);
    read_net(p, net);
  }
  return diag_errors(diag) == 0 ? p->net : NULL;
}
