/* labels.c - the labels of a PNML file: the annotations of nodes and arcs. See labels.h.
 *
 * The audit looks up every element and attribute in the dialect table, so that nothing that
 * might affect firing is ignored without a warning.
 */
#include "lang/pnml/labels.h"

#include <string.h>
#include <strings.h>

/* The value of an element: in <text>, in <value>, in the attribute `value`, or its bare
 * text. */
static struct pnml_label value_of(const struct xml_node *node) {
  const struct xml_node *inner = xml_child(node, "text");
  if (inner == NULL)
    inner = xml_child(node, "value");
  if (inner != NULL)
    return (struct pnml_label){inner->text, inner, true};
  const char *value = xml_attribute(node, "value");
  return (struct pnml_label){value != NULL ? value : node->text, node, false};
}

/* TAPAAL writes the age interval of an arc where others have its weight. */
static bool is_interval(const char *text) {
  return (text[0] == '[' || text[0] == '(') && strchr(text, ',') != NULL;
}

/* A label is standard if it has the table's first name for that meaning, and its value is in
 * <text>, in <value> or in an attribute of that name. */
struct pnml_label labels_find(const struct xml_node *element, unsigned where,
                              enum dialect_meaning meaning) {
  for (const struct dialect *row = NULL; (row = dialect_next(row, where, meaning)) != NULL;) {
    const struct xml_node *node = row->name[0] == '@' ? NULL : xml_child(element, row->name);
    struct pnml_label label = {NULL, element, true};
    if (node != NULL)
      label = value_of(node);
    else if (row->name[0] == '@')
      label.text = xml_attribute(element, row->name + 1);
    if (label.text == NULL || label.text[0] == '\0' ||
        (meaning == MEANS_WEIGHT && node == NULL && is_interval(label.text)))
      continue;
    label.is_standard =
        label.is_standard &&
        strcmp(row->name + (node == NULL), dialect_next(NULL, where, meaning)->name) == 0;
    return label;
  }
  return (struct pnml_label){NULL, element, true};
}

/* ---- numbers ---- */

/* Earlier releases read only standard labels, so a different value from another label sets
 * is_revised. That changes the model's hash, so that their trails and checkpoints do not match
 * this net. */
uint32_t labels_number(struct labels *l, struct pnml_label label, uint32_t fallback) {
  int64_t value = 0;
  if (label.text == NULL)
    return fallback;
  if (reader_number(label.text, &value) && value >= 0 && value <= INT32_MAX) {
    l->net->is_revised |= !label.is_standard && value != fallback;
    return (uint32_t)value;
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
  *text = from + length + (from[length] == ',');
  return arena_text(l->reader->arena, from, length);
}

/* Records a token class, unless its count is 0. l->colour_name lists the classes, and l->colour
 * maps each name to its index there. */
static void use_colour(struct labels *l, const char *name, const char *count) {
  if (strcmp(count, "0") != 0 && names_add(&l->colour, name, l->colour_name.n))
    *ARENA_PUSH(l->reader->arena, &l->colour_name) = name;
}

/* PIPE writes tokens as a list of classes and counts, such as "Default,1,Red,2". Records the
 * classes with a non-zero count as colours. */
static void note_colours(struct labels *l, const char *text) {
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

void labels_tokens(struct labels *l, struct pnml_label label, uint32_t fallback,
                   const struct symmetric_sort *sort, struct symmetric_sum *sum) {
  sum->sort = sort;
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

/* ---- the audit ---- */

/* Gives each distinct warning once. */
static void warn(struct labels *l, const struct xml_node *node, const char *message) {
  if (names_add(&l->warned, message, 0))
    diag_warning(l->reader->diag, xml_span(l->reader->source, node), "%s", message);
}

static void warn_unknown(struct labels *l, const struct xml_node *node, const char *kind,
                         const char *name, const char *parent) {
  warn(l, node,
       arena_printf(l->reader->arena,
                    "unknown %s '%.60s' in <%.60s> is ignored; if it affects firing, the "
                    "results do not apply to this net",
                    kind, name, parent));
}

void labels_unmodelled(struct labels *l, const struct xml_node *node, const char *what) {
  warn(l, node, arena_printf(l->reader->arena, "%s is not modelled", what));
  if (l->net->unmodelled != NULL)
    return;
  l->net->unmodelled = what;
  l->net->unmodelled_at = xml_span(l->reader->source, node);
}

/* Reports a feature as not modelled, unless its value is empty or harmless. */
static void check_harmless(struct labels *l, const struct xml_node *node,
                           const struct dialect *row, const char *value) {
  if (row->harmless == NULL || value == NULL ||
      (*value != '\0' &&
       strcasestr(row->harmless, arena_printf(l->reader->arena, "|%s|", value)) == NULL))
    labels_unmodelled(l, node, row->what);
}

/* The value of an element that is not modelled, with MathML's interval from 0 to infinity as
 * "[0,inf)"; NULL if it has any other structure. */
static const char *plain_value(const struct xml_node *node) {
  const struct xml_node *interval = xml_child(node, "interval");
  const struct pnml_label label = value_of(node);
  if (interval == NULL)
    return label.node == node && node->child != NULL ? NULL : label.text;
  const struct xml_node *low = interval->child, *high = low == NULL ? NULL : low->next;
  const char *closure = xml_attribute(interval, "closure");
  return high != NULL && strcmp(low->text, "0") == 0 && strncmp(high->text, "inf", 3) == 0 &&
                 (closure == NULL || strncmp(closure, "closed", 6) == 0)
             ? "[0,inf)"
             : NULL;
}

static void audit_attributes(struct labels *l, const struct xml_node *node, unsigned where) {
  for (uint32_t i = 0; i < node->n_attributes; i++) {
    const struct xml_attribute *a = &node->attribute[i];
    const struct dialect *row = dialect_find_attribute(where, a->name);
    if (row == NULL)
      warn_unknown(l, node, "attribute", a->name, node->name);
    else if (row->meaning == MEANS_UNMODELLED)
      check_harmless(l, node, row, a->value);
    else if (row->meaning == MEANS_WEIGHT && is_interval(a->value) &&
             strcmp(a->value, "[0,inf)") != 0)
      labels_unmodelled(l, node, "a time interval");
    else if (row->meaning == MEANS_WEIGHT || row->meaning == MEANS_TOKENS)
      note_colours(l, a->value);
  }
}

static void audit_tool(struct labels *l, const struct xml_node *node, const char *parent) {
  const char *tool = xml_attribute(node, "tool");
  if (tool == NULL || dialect_find(AS_TOOL, tool) == NULL)
    warn_unknown(l, node, "data of the tool", tool == NULL ? "" : tool, parent);
  if (dialect_is_opaque(tool))
    return;
  audit_attributes(l, node, IN_TOOL);
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    const char *key = xml_attribute(at, "key");
    const struct dialect *row = dialect_find(IN_TOOL, key == NULL ? at->name : key);
    if (key != NULL && row == NULL)
      warn_unknown(l, at, "property", key, node->name);
    else if (key == NULL && (row == NULL || row->meaning != MEANS_NOTHING))
      warn_unknown(l, at, "element", at->name, node->name);
  }
}

/* The readers of sorts and terms report the elements that they do not know. */
static void audit_term(struct labels *l, const struct xml_node *node) {
  audit_attributes(l, node, IN_TERM);
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    audit_term(l, at);
}

static void audit(struct labels *l, const struct xml_node *node, unsigned where);

/* Audits an element and its contents. An unknown one with a `source` is some kind of arc, and
 * so is an error. */
static void audit_child(struct labels *l, const struct xml_node *parent,
                        const struct xml_node *node, unsigned where) {
  const struct dialect *row = dialect_find(where, node->name);
  if (row == NULL ? xml_attribute(node, "source") != NULL : row->meaning == MEANS_REFUSED)
    reader_fail(l->reader, node, "'%s' is not supported in a net", node->name);
  else if (row == NULL)
    warn_unknown(l, node, "element", node->name, parent->name);
  else if (row->meaning == MEANS_UNMODELLED)
    check_harmless(l, node, row, plain_value(node));
  else if (row->meaning == MEANS_TOOL)
    audit_tool(l, node, parent->name);
  else if (where == IN_ROOT && row->inside == IN_NET && node != xml_child(parent, "net"))
    warn(l, node, "only the first net is read");
  else if (!(where & (IN_NET | IN_FINALS | IN_PORTS)) && row->meaning != MEANS_NOTHING &&
           node != xml_child(parent, node->name))
    warn(l, node,
         arena_printf(l->reader->arena, "only the first <%s> in <%s> is read", node->name,
                      parent->name));
  else if (row->inside == IN_TERM)
    audit_term(l, node);
  else if (row->inside != 0)
    audit(l, node, row->inside);
  if (row != NULL && (row->meaning == MEANS_WEIGHT || row->meaning == MEANS_TOKENS))
    note_colours(l, value_of(node).text);
}

static void audit(struct labels *l, const struct xml_node *node, unsigned where) {
  audit_attributes(l, node, where);
  if (!(where & (IN_LABEL | IN_FINALS | IN_TEXT)) && node->text[0] != '\0')
    warn_unknown(l, node, "text", node->text, node->name);
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    audit_child(l, node, at, where);
}

/* Places that declare no sort get plain tokens, or an enumeration of PIPE's token classes if
 * several are in use. */
void labels_audit(struct labels *l, const struct xml_node *root) {
  struct arena *arena = l->warned.arena = l->colour.arena = l->reader->arena;
  audit(l, root, IN_ROOT);
  l->sort = l->reader->dot;
  if (l->colour_name.n < 2)
    return;
  struct symmetric_sort *sort = ARENA_NEW(arena, struct symmetric_sort);
  const struct symmetric_sort **cell = ARENA_ARRAY(arena, 1, const struct symmetric_sort *);
  *sort = (struct symmetric_sort){.id = "token",
                                  .name = "token",
                                  .is_basic = true,
                                  .n_values = l->colour_name.n,
                                  .value = l->colour_name.at,
                                  .n_cells = 1,
                                  .cell = cell};
  l->sort = cell[0] = sort;
}
