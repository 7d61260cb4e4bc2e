/* labels.c - the labels of a PNML file: the annotations of nodes and arcs. See labels.h. */
#include "lang/pnml/labels.h"

#include <string.h>
#include <strings.h>

struct pnml_label labels_value(const struct xml_node *node) {
  const struct xml_node *text = xml_child(node, "text"), *value = xml_child(node, "value");
  const char *attribute = xml_attribute(node, "value");
  if (text != NULL && text->text[0] != '\0')
    return (struct pnml_label){text->text, text, true};
  if (value != NULL && value->text[0] != '\0')
    return (struct pnml_label){value->text, value, text == NULL};
  return (struct pnml_label){attribute != NULL && *attribute != '\0' ? attribute : node->text,
                             node, false};
}

bool labels_is_interval(const char *text) {
  return (text[0] == '[' || text[0] == '(') && strchr(text, ',') != NULL;
}

struct pnml_label labels_spelled(const struct xml_node *element, const struct dialect *row) {
  const bool is_attribute = row->name[0] == '@';
  const struct xml_node *node = is_attribute ? NULL : xml_child(element, row->name);
  struct pnml_label label = {NULL, element, true};
  if (node != NULL)
    label = labels_value(node);
  else if (is_attribute)
    label.text = xml_attribute(element, row->name + 1);
  if (node != NULL && label.text[0] == '\0' && (row->inside & IN_COUNT) &&
      xml_child(node, "token") != NULL)
    return label;
  if (label.text == NULL || label.text[0] == '\0' ||
      (row->meaning == MEANS_WEIGHT && is_attribute && labels_is_interval(label.text)))
    return (struct pnml_label){NULL, element, true};
  return label;
}

/* A label is standard if it has the table's first name for that meaning, and its value is in
 * <text>, in <value> or in an attribute of that name. */
struct pnml_label labels_find(const struct xml_node *element, unsigned where,
                              enum dialect_meaning meaning) {
  for (const struct dialect *row = NULL; (row = dialect_next(row, where, meaning)) != NULL;) {
    struct pnml_label label = labels_spelled(element, row);
    if (label.text == NULL)
      continue;
    label.is_standard =
        label.is_standard && strcmp(row->name + (row->name[0] == '@' ? 1 : 0),
                                    dialect_next(NULL, where, meaning)->name) == 0;
    return label;
  }
  return (struct pnml_label){NULL, element, true};
}

/* ---- numbers ---- */

static bool is_count(const char *text, uint32_t *count) {
  int64_t value = 0;
  const bool fits = reader_number(text, &value) && value >= 0 && value <= INT32_MAX;
  *count = fits ? (uint32_t)value : 0;
  return fits;
}

/* Earlier releases read only standard labels, so a different value from another label sets
 * is_revised. That changes the model's hash, so that their trails and checkpoints do not match
 * this net. */
uint32_t labels_number(struct labels *l, struct pnml_label label, uint32_t fallback) {
  uint32_t value = 0;
  if (label.text == NULL)
    return fallback;
  if (is_count(label.text, &value)) {
    l->net->is_revised |= !label.is_standard && value != fallback;
    return value;
  }
  reader_fail(l->reader, label.node,
              "'%.40s' is not a number of tokens: expected an integer from 0 to %d", label.text,
              INT32_MAX);
  return fallback;
}

/* True for "Default,1", but not for "1,000". */
static bool is_list(const char *text) {
  return text != NULL && strchr(text, ',') != NULL && strchr("0123456789-[(", text[0]) == NULL;
}

/* Returns the list item at *text, and advances *text past its comma. */
static const char *next_item(struct labels *l, const char **text) {
  const char *from = *text + strspn(*text, " ");
  const size_t length = strcspn(from, ",");
  *text = from + length + (from[length] == ',' ? 1 : 0);
  return arena_text(l->reader->arena, from, length);
}

/* Records a token class, unless its count is 0. l->colour_name lists the classes, and l->colour
 * maps each name to its index there. */
static void use_colour(struct labels *l, const char *name, const char *count) {
  if (strcmp(count, "0") != 0 && names_add(&l->colour, name, l->colour_name.n))
    *ARENA_PUSH(l->reader->arena, &l->colour_name) = name;
}

void labels_note_colours(struct labels *l, const char *text) {
  if (!is_list(text))
    return;
  while (*text != '\0') {
    const char *name = next_item(l, &text);
    use_colour(l, name, next_item(l, &text));
  }
}

static void add_tokens(struct labels *l, struct pnml_label label, const char *colour,
                       uint32_t count, struct symmetric_sum *sum) {
  struct symmetric_cell *cell = NULL;
  if (count == 0)
    return;
  if (sum->sort->n_cells > 0) {
    cell = ARENA_NEW(l->reader->arena, struct symmetric_cell);
    *cell = (struct symmetric_cell){
        .kind = SYMMETRIC_CONST, .sort = sum->sort, .value = names_find(&l->colour, colour)};
    if (cell->value == NAMES_NONE) {
      reader_fail(l->reader, label.node,
                  "the net has several classes of tokens: name one here, as in '%.40s,1'",
                  l->colour_name.at[0]);
      return;
    }
  }
  *ARENA_PUSH(l->reader->arena, sum) = (struct symmetric_row){count, cell};
}

/* Adds a number, or a list of classes and numbers. */
static void add_value(struct labels *l, struct pnml_label label, uint32_t fallback,
                      struct symmetric_sum *sum) {
  if (!is_list(label.text)) {
    add_tokens(l, label, "Default", labels_number(l, label, fallback), sum);
    return;
  }
  for (const char *text = label.text; *text != '\0';) {
    const char *colour = next_item(l, &text);
    label.text = next_item(l, &text);
    add_tokens(l, label, colour, labels_number(l, label, 0), sum);
  }
}

/* True if add_value() can read the text into this sum. */
static bool is_readable(struct labels *l, const char *text, const struct symmetric_sum *sum) {
  uint32_t count = 0;
  if (!is_list(text))
    return is_count(text, &count) && (count == 0 || sum->sort->n_cells == 0 ||
                                      names_find(&l->colour, "Default") != NAMES_NONE);
  while (*text != '\0') {
    next_item(l, &text);
    if (!is_count(next_item(l, &text), &count))
      return false;
  }
  return true;
}

/* Adds the <token> elements of a label. Each holds a number, or else is one token. */
static void add_token_elements(struct labels *l, const struct xml_node *label,
                               struct symmetric_sum *sum) {
  for (const struct xml_node *at = label->child; at != NULL; at = at->next) {
    if (!xml_is(at, "token"))
      continue;
    struct pnml_label value = labels_value(at);
    if (value.text[0] == '\0' && at->child == NULL)
      value.text = "1";
    if (is_readable(l, value.text, sum))
      add_value(l, value, 0, sum);
    else
      labels_unmodelled(l, at, "a <token> whose value is no number");
  }
}

void labels_tokens(struct labels *l, struct pnml_label label, uint32_t fallback,
                   const struct symmetric_sort *sort, struct symmetric_sum *sum) {
  sum->sort = sort;
  if (label.text == NULL || label.text[0] != '\0') {
    add_value(l, label, fallback, sum);
    return;
  }
  add_token_elements(l, label.node, sum);
  int64_t total = 0;
  for (uint32_t i = 0; i < sum->n; i++)
    total += sum->at[i].count;
  l->net->is_revised |= total != fallback;
}

/* Finds a <property> or an attribute in the transition's tool-specific data. */
static struct pnml_label property_of(const struct xml_node *transition, const char *name) {
  for (const struct xml_node *tool = transition->child; tool != NULL; tool = tool->next) {
    if (!xml_is(tool, "toolspecific") || dialect_is_opaque(xml_attribute(tool, "tool")))
      continue;
    if (xml_attribute(tool, name) != NULL)
      return (struct pnml_label){xml_attribute(tool, name), tool, true};
    for (const struct xml_node *at = tool->child; at != NULL; at = at->next) {
      const char *key = xml_attribute(at, "key");
      if (key != NULL && strcmp(key, name) == 0)
        return (struct pnml_label){at->text, at, true};
    }
  }
  return (struct pnml_label){NULL, transition, true};
}

/* ProM counts priorities from 0 and PIPE from 1. PIPE's default of 1 applies to all editors. */
static uint32_t priority_of(struct labels *l, const struct xml_node *transition) {
  const struct pnml_label priority = property_of(transition, "priority");
  const char *distribution = property_of(transition, "distributionType").text;
  if (priority.text != NULL)
    return 1 + labels_number(l, priority, 0);
  if (distribution != NULL && strcasecmp(distribution, "IMMEDIATE") == 0)
    return 2;
  struct pnml_label label = labels_find(transition, IN_TRANSITION, MEANS_PRIORITY);
  label.is_standard = true; /* only a difference between priorities changes the net */
  return labels_number(l, label, 1);
}

/* As in PIPE, timed transitions come last, and their priorities do not count. */
uint32_t labels_priority(struct labels *l, const struct xml_node *transition) {
  const struct pnml_label timed = labels_find(transition, IN_TRANSITION, MEANS_TIMED);
  if (timed.text != NULL && strcasecmp(timed.text, "true") == 0)
    return 0;
  if (timed.text != NULL && strcasecmp(timed.text, "false") != 0)
    reader_fail(l->reader, timed.node, "'timed' must be true or false, not '%.40s'",
                timed.text);
  return 1 + priority_of(l, transition);
}

/* ---- what is ignored ---- */

void labels_warn(struct labels *l, const struct xml_node *node, const char *message) {
  if (names_add(&l->warned, message, 0))
    diag_warning(l->reader->diag, xml_span(l->reader->source, node), "%s", message);
}

void labels_omit(struct labels *l, const struct xml_node *node, const char *what) {
  if (l->net->unmodelled != NULL)
    return;
  l->net->unmodelled = what;
  l->net->unmodelled_at = xml_span(l->reader->source, node);
}

void labels_unmodelled(struct labels *l, const struct xml_node *node, const char *what) {
  labels_warn(l, node, arena_printf(l->reader->arena, "%s is not modelled", what));
  labels_omit(l, node, what);
}
