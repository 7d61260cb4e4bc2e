/* audit.c - looks up all content of a PNML file in the dialect table, and judges what the table
 * lacks. See audit.h.
 *
 * What the readers skip gets a warning. If it may affect firing, it is also recorded as an
 * omission. A lost token hides runs and a lost inhibitor adds some, so neither a proof nor a
 * counterexample would then be about the net in the file.
 *
 * In these functions, `where` is the context in which names are looked up, and `owner` that of
 * the enclosing net, node or arc.
 */
#include "lang/pnml/audit.h"

#include "lang/pnml/dialects.h"
#include "lang/pnml/xml.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

enum {
  OWNERS = IN_ROOT | IN_NET | IN_PLACE | IN_TRANSITION | IN_ARC | IN_REFERENCE | IN_MODULE |
           IN_FINALS,
  NO_OWNER = 0 /* within a name, where nothing affects firing */
};

/* ---- unknown content ---- */

/* Decides whether content that the dialect table lacks may affect firing.
 *
 * In a node, an arc or a label, an unknown number, flag or expression matters, unless its name
 * is one of layout or of a remark. The standard lets a reader skip the data of tools, and most
 * other content outside the nodes describes the file. So these matter only if they name
 * something that affects firing, and the latter also if it holds or refers to nodes.
 */

/* In these, `where` (enum dialect_context) is the context of the content. Within a
 * <toolspecific>, it is that of the element which holds the data, plus IN_TOOL. */

/* The last words of names, which also count in the plural. */
static const char *const layout[] = {
    "graphic",    "position",  "pos",      "offset",      "x",          "y",
    "z",          "width",     "height",   "radius",      "angle",      "rotation",
    "zoom",       "font",      "layout",   "orientation", "geometry",   "location",
    "point",      "shape",     "style",    "fill",        "coordinate", "stroke",
    "visible",    "selected",  "curved",   "dimension",   "icon",       "image",
    "anchor",     "spline",    "grid",     "appearance",  "bounds",     "background",
    "foreground", "border",    "center",   "centre",      "coord",      "rect",
    "cx",         "cy",        "dx",       "dy",          "xpos",       "ypos",
    "posx",       "posy",      "x1",       "y1",          "x2",         "y2",
    "w",          "h",         "left",     "top",         "right",      "bottom",
    "opacity",    "scale",     "rotate",   "rotated",     "horizontal", "vertical",
    "visibility", "thickness", "dashed",   "curvature",   "side",       "bend",
    "routing",    "alignment", "gui",      "ui",          "view",       "display",
    "show",       "r",         "fontsize", "arrowhead",   "tokencolor", "tokencolour",
    "tokensize",  "readonly",  NULL};
/* The first words of names such as fontWeight and showTokens. */
static const char *const layout_prefixes[] = {"font",     "line", "stroke", "border",
                                              "bounding", "show", "hide",   "display",
                                              "draw",     "z",    NULL};
static const char *const remarks[] = {
    "name",     "label",      "title",        "comment",     "description", "documentation",
    "note",     "doc",        "remark",       "author",      "creator",     "created",
    "modified", "date",       "id",           "uuid",        "guid",        "version",
    "info",     "annotation", "metadata",     "color",       "colour",      "size",
    "line",     "path",       "url",          "lang",        "rate",        "cost",
    "silent",   "hidden",     "locked",       "probability", "tooltip",     "layer",
    "resource", "role",       "tag",          "editor",      "caption",     "distribution",
    "desc",     "index",      "key",          "uid",         "timestamp",   "group",
    "category", "frequency",  "lambda",       "mean",        "duration",    "server",
    "tau",      "observable", "controllable", "activity",    "event",       NULL};

enum {
  OUTSIDE_NODES = IN_ROOT | IN_NET | IN_MODULE,
  EVERYWHERE = OUTSIDE_NODES | IN_PLACE | IN_TRANSITION | IN_ARC | IN_REFERENCE
};

/* Parts of names that affect firing, and their values without effect. Short ones must be whole
 * words. A list that begins with "||" includes the empty value. */
static const struct firing_word {
  const char *part;
  unsigned where;
  const char *harmless;
} firing[] = {{"inhib", EVERYWHERE, "|false|0|no|"},
              {"reset", IN_ARC | IN_TRANSITION, "|false|0|no|"},
              {"readarc", EVERYWHERE, "|false|0|no|"},
              {"testarc", EVERYWHERE, "|false|0|no|"},
              {"read", IN_ARC, "|false|0|no|"},
              {"test", IN_ARC, "|false|0|no|"},
              {"bidirect", IN_ARC, "|false|0|no|"},
              {"weight", IN_ARC, "||1|"},
              {"multiplicit", IN_ARC, "||1|"},
              {"mult", IN_ARC, "||1|"},
              {"count", IN_ARC, "||1|"},
              {"cardinalit", IN_ARC, "||1|"},
              {"inscription", IN_ARC, "||1|"},
              {"marking", EVERYWHERE, "||0|"},
              {"token", IN_NET | IN_PLACE | IN_REFERENCE | IN_ARC, "||0|"},
              {"capacit", EVERYWHERE, "||0|-1|inf|infinity|unlimited|"},
              {"bound", IN_PLACE, "||0|-1|inf|infinity|unlimited|"},
              {"limit", IN_PLACE, "||0|-1|inf|infinity|unlimited|"},
              {"max", IN_PLACE, "||0|-1|inf|infinity|unlimited|"},
              {"buffer", IN_PLACE, "||0|-1|inf|infinity|unlimited|"},
              {"init", IN_PLACE, "|false|0|no|"},
              {"initial", IN_PLACE, "|false|0|no|"},
              {"marked", IN_PLACE, "|false|0|no|"},
              {"m0", IN_PLACE, "||0|"},
              {"priorit", EVERYWHERE, "||0|"},
              {"prio", IN_TRANSITION, "||0|"},
              {"disabled", IN_TRANSITION | IN_ARC, "|false|0|no|"},
              {"sync", IN_TRANSITION, "||false|"},
              {"synchron", IN_TRANSITION, "||false|"},
              {"uplink", IN_TRANSITION, "||"},
              {"downlink", IN_TRANSITION, "||"},
              {"eft", IN_TRANSITION, "||0|"},
              {"lft", IN_TRANSITION, "||inf|"},
              {"immediate", IN_TRANSITION, "|false|0|no|"},
              {"urgent", IN_TRANSITION, "|false|0|no|"},
              {"guard", EVERYWHERE, "||true|"},
              {"condition", IN_TRANSITION | IN_ARC, "||true|"},
              {"interval", IN_TRANSITION | IN_ARC, "||[0,inf)|"},
              {"deadline", IN_TRANSITION, "||inf|"},
              {"semantic", IN_ROOT | IN_NET, "||interleaving|"},
              {"firing", IN_ROOT | IN_NET, "||interleaving|"},
              {"fusion", EVERYWHERE, "||false|"},
              {"subnet", EVERYWHERE, "||false|"},
              {0}};

enum { LONG_WORD = 5 }; /* such words also count in compounds such as "tokenposition" */

/* Words end at a capital letter or punctuation. */
static bool is_boundary(const char *name, const char *at) {
  return at == name || !isalpha((unsigned char)at[-1]) || !isalpha((unsigned char)at[0]) ||
         (isupper((unsigned char)at[0]) && islower((unsigned char)at[-1]));
}

static bool ends_with_word(const char *name, size_t length, const char *word) {
  const size_t n = strlen(word);
  return n <= length && strncasecmp(name + length - n, word, n) == 0 &&
         (n >= LONG_WORD || is_boundary(name, name + length - n));
}

static bool has_word(const char *name, const char *word) {
  const size_t n = strlen(word);
  for (const char *at = name; (at = strcasestr(at, word)) != NULL; at++)
    if (n >= LONG_WORD || (is_boundary(name, at) && is_boundary(name, at + n)))
      return true;
  return false;
}

static bool ends_with_one_of(const char *name, const char *const *words) {
  const size_t n = strlen(name);
  const bool is_plural = n > 1 && name[n - 1] == 's';
  for (; *words != NULL; words++)
    if (ends_with_word(name, n, *words) || (is_plural && ends_with_word(name, n - 1, *words)))
      return true;
  return false;
}

static const struct firing_word *firing_word_in(unsigned where, const char *name) {
  for (const struct firing_word *word = firing; word->part != NULL; word++)
    if ((word->where & where) && has_word(name, word->part))
      return word;
  return NULL;
}

/* True if the name is one of layout, such as `position` or `fontWeight`. */
static bool unknown_is_layout(const char *name) {
  for (const char *const *word = layout_prefixes; *word != NULL; word++)
    if (strncasecmp(name, *word, strlen(*word)) == 0 && is_boundary(name, name + strlen(*word)))
      return true;
  return ends_with_one_of(name, layout);
}

/* True of a value that makes an arc special, or a transition immediate. */
static bool is_special_type(unsigned where, const char *value) {
  const struct dialect *type = dialect_find(AS_ARC_TYPE, value);
  if (!(where & IN_ARC))
    return (where & IN_TRANSITION) && strcasecmp(value, "immediate") == 0;
  if (type != NULL)
    return type->meaning != MEANS_ARC;
  return strcasestr(value, "inhib") != NULL ||
         dialect_lists(
             "|both|double|bidirectional|clear|flush|equal|modifier|transfer|transport|",
             value);
}

/* True if the value may give the kind or the weight of an arc, although the name is vague. */
static bool describes_arc(const char *name, const char *value) {
  static const char *const kinds[] = {"style", "shape", "role", NULL};
  if (ends_with_one_of(name, kinds))
    return is_special_type(IN_ARC, value) && strcasecmp(value, "double") != 0;
  return dialect_lists("|label|annotation|text|value|", name) &&
         value[strspn(value, "0123456789")] == '\0' && !dialect_lists("||1|", value);
}

/* True of a value such as "Sales" in a place or transition: it is no number, flag or
 * expression, and its name does not announce a kind of node. */
static bool is_prose(unsigned where, const char *name, const char *value) {
  static const char *const kinds[] = {"type",   "kind",   "mode", "state",
                                      "status", "policy", NULL};
  if (!(where & (IN_PLACE | IN_TRANSITION)) || ends_with_one_of(name, kinds) ||
      dialect_lists("||true|false|yes|no|on|off|", value))
    return false;
  while (isalpha((unsigned char)*value) || *value == ' ' || *value == '_')
    value++;
  return *value == '\0';
}

enum judgement { HARMLESS, MATTERS, IS_REMARK, DEPENDS_ON_CONTENTS };

/* The first rule that applies decides: a value that describes an arc, a name of layout, a name
 * in `firing`, a remark, a special type, an ordinary type or prose. `value` is NULL for an
 * element that has more than a plain value. */
static enum judgement judge(unsigned where, const char *name, const char *value) {
  if (value != NULL && (where & IN_ARC) && describes_arc(name, value))
    return MATTERS;
  if (unknown_is_layout(name))
    return HARMLESS;
  const struct firing_word *word = firing_word_in(where, name);
  if (word != NULL)
    return value != NULL && dialect_lists(word->harmless, value) ? HARMLESS : MATTERS;
  if (ends_with_one_of(name, remarks))
    return IS_REMARK;
  if (value != NULL && is_special_type(where, value))
    return MATTERS;
  if (value != NULL &&
      (dialect_lists(
           "|normal|ordinary|place|transition|arc|none|ptnet:place|ptnet:transition|ptnet:arc|",
           value) ||
       is_prose(where, name, value)))
    return HARMLESS;
  return DEPENDS_ON_CONTENTS;
}

static bool is_skippable(unsigned where) {
  return (where & (IN_TOOL | OUTSIDE_NODES)) != 0;
}

/* True if a net may behave differently without this attribute, or without this element and all
 * that it contains. */
static bool unknown_attribute_matters(unsigned where, const char *name, const char *value) {
  const enum judgement judgement = *value == '\0' ? HARMLESS : judge(where, name, value);
  return judgement == MATTERS || (judgement == DEPENDS_ON_CONTENTS && !is_skippable(where));
}

/* The text of an element, or that of its only attribute `value` or child <text> or <value>. */
static const char *simple_content(const struct xml_node *node) {
  const struct xml_node *child = node->child;
  if (child == NULL && node->n_attributes <= 1 && node->text[0] == '\0')
    return node->n_attributes == 0 ? "" : xml_attribute(node, "value");
  if (child == NULL)
    return node->text[0] != '\0' ? node->text : xml_attribute(node, "value");
  return child->next == NULL && (xml_is(child, "text") || xml_is(child, "value"))
             ? simple_content(child)
             : NULL;
}

/* The name of a pair such as <property key="capacity">3</property> is its key. */
static const char *name_of(const struct xml_node *node) {
  const char *key = xml_attribute(node, "key");
  if (key == NULL && dialect_lists("|property|attribute|param|parameter|entry|", node->name))
    key = xml_attribute(node, "name");
  return key != NULL ? key : node->name;
}

/* True of an element such as <macroPlace> or <entry idref="p">. */
static bool concerns_nodes(const struct xml_node *node) {
  static const char *const words[] = {"place",  "transition", "arc",     "edge",   "node",
                                      "net",    "page",       "ref",     "idref",  "source",
                                      "target", "href",       "include", "import", NULL};
  for (uint32_t i = 0; i < node->n_attributes; i++)
    if (ends_with_one_of(node->attribute[i].name, words))
      return true;
  return ends_with_one_of(node->name, words);
}

/* True of an element such as <vertex x="1" y="2"/>, or a list of those. */
static bool holds_only_layout(const struct xml_node *node) {
  for (uint32_t i = 0; i < node->n_attributes; i++)
    if (!unknown_is_layout(node->attribute[i].name))
      return false;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (!unknown_is_layout(at->name) && !holds_only_layout(at))
      return false;
  return node->text[0] == '\0' && (node->n_attributes > 0 || node->child != NULL);
}

static bool is_container(const struct xml_node *node) {
  return node->text[0] == '\0' &&
         dialect_lists("|attributes|properties|extension|extensions|", node->name);
}

static bool unknown_element_matters(unsigned where, const struct xml_node *node);

static bool contents_matter(unsigned where, const struct xml_node *node) {
  for (uint32_t i = 0; i < node->n_attributes; i++)
    if (unknown_attribute_matters(where, node->attribute[i].name, node->attribute[i].value))
      return true;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (unknown_element_matters(where, at))
      return true;
  return false;
}

/* The contents of a remark are judged like the data of a tool. A <token> in a place may be one,
 * even if it is empty. */
static bool unknown_element_matters(unsigned where, const struct xml_node *node) {
  const bool holds_nodes = xml_child(node, "place") != NULL ||
                           xml_child(node, "transition") != NULL ||
                           xml_child(node, "arc") != NULL;
  if ((holds_nodes && !(where & IN_TOOL) && !unknown_is_layout(node->name)) ||
      (where == IN_PLACE && xml_is(node, "token") && node->text[0] == '\0'))
    return true;
  const enum judgement judgement = judge(where, name_of(node), simple_content(node));
  if (judgement == IS_REMARK)
    return simple_content(node) == NULL && contents_matter(where | IN_TOOL, node);
  if (judgement != DEPENDS_ON_CONTENTS)
    return judgement == MATTERS;
  if (!is_skippable(where))
    return is_container(node) ? contents_matter(where, node) : !holds_only_layout(node);
  return (!(where & IN_TOOL) && concerns_nodes(node)) || contents_matter(where, node);
}

/* ---- reports ---- */

struct ignored {
  const struct xml_node *node;
  const char *kind, *name, *parent;
};

static void report_unknown(struct labels *l, struct ignored it, bool matters) {
  struct arena *arena = l->reader->arena;
  const char *what =
      arena_printf(arena, "unknown %s '%.60s' in <%.60s>", it.kind, it.name, it.parent);
  labels_warn(l, it.node,
              arena_printf(arena, "%s is ignored; it %s", what,
                           matters ? "may affect firing" : "is taken to have no effect"));
  if (matters)
    labels_omit(l, it.node, arena_printf(arena, "the %s", what));
}

/* Reports a feature as not modelled, unless its value is empty or harmless. */
static void check_harmless(struct labels *l, const struct xml_node *node,
                           const struct dialect *row, const char *value) {
  if (row->harmless == NULL || value == NULL ||
      (*value != '\0' && !dialect_lists(row->harmless, value)))
    labels_unmodelled(l, node, row->what);
}

/* ---- values ---- */

/* True if the element has a child other than an empty <text> or <value>. */
static bool has_structure(const struct xml_node *node) {
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (at->child != NULL || (!xml_is(at, "text") && !xml_is(at, "value")))
      return true;
  return false;
}

/* The value of an element that is not modelled, with MathML's interval from 0 to infinity as
 * "[0,inf)"; NULL if it has any other structure. */
static const char *plain_value(const struct xml_node *node) {
  const struct xml_node *interval = xml_child(node, "interval");
  const struct pnml_label label = labels_value(node);
  if (interval == NULL)
    return label.node == node && has_structure(node) ? NULL : label.text;
  const struct xml_node *low = interval->child, *high = low == NULL ? NULL : low->next;
  const char *closure = xml_attribute(interval, "closure");
  return high != NULL && strcmp(low->text, "0") == 0 && strncmp(high->text, "inf", 3) == 0 &&
                 (closure == NULL || strncmp(closure, "closed", 6) == 0)
             ? "[0,inf)"
             : NULL;
}

/* True if two elements have the same contents. */
static bool is_copy(const struct xml_node *a, const struct xml_node *b) {
  if (!xml_is(a, b->name) || strcmp(a->text, b->text) != 0 ||
      a->n_attributes != b->n_attributes)
    return false;
  for (uint32_t i = 0; i < a->n_attributes; i++) {
    const char *value = xml_attribute(b, a->attribute[i].name);
    if (value == NULL || strcmp(value, a->attribute[i].value) != 0)
      return false;
  }
  for (a = a->child, b = b->child; a != NULL && b != NULL; a = a->next, b = b->next)
    if (!is_copy(a, b))
      return false;
  return a == b;
}

static bool contradicts(const char *other, const char *value) {
  return other != NULL && *other != '\0' && strcmp(other, value) != 0;
}

/* A label can hold its value in several ways, of which one is read. */
static void audit_value(struct labels *l, const struct xml_node *node, unsigned where) {
  const char *value = labels_value(node).text;
  const struct xml_node *inner = xml_child(node, "value");
  if (contradicts(inner == NULL ? NULL : inner->text, value) ||
      contradicts(xml_attribute(node, "value"), value) || contradicts(node->text, value) ||
      ((where & IN_COUNT) && *value != '\0' && xml_child(node, "token") != NULL))
    labels_unmodelled(l, node,
                      arena_printf(l->reader->arena, "a second value in <%s>", node->name));
}

/* True if two spellings of a label say the same. */
static bool agree(enum dialect_meaning meaning, const char *a, const char *b) {
  const struct dialect *x = dialect_find(AS_ARC_TYPE, a), *y = dialect_find(AS_ARC_TYPE, b);
  return meaning == MEANS_TYPE && x != NULL && y != NULL ? x->meaning == y->meaning
                                                         : *a != '\0' && strcmp(a, b) == 0;
}

/* True for the labels whose value affects the behaviour of a net. */
static bool is_firing_label(enum dialect_meaning meaning) {
  return meaning == MEANS_TOKENS || meaning == MEANS_FINAL_TOKENS ||
         meaning == MEANS_CAPACITY || meaning == MEANS_WEIGHT || meaning == MEANS_TYPE ||
         meaning == MEANS_TIMED || meaning == MEANS_PRIORITY;
}

/* Of the spellings of a label in a node or arc, the first is read. */
static void audit_spellings(struct labels *l, const struct xml_node *node, unsigned where,
                            const struct dialect *row) {
  if (!is_firing_label(row->meaning) || row == dialect_next(NULL, where, row->meaning))
    return;
  const struct pnml_label own = labels_spelled(node, row),
                          read = labels_find(node, where, row->meaning);
  if (own.text != NULL && (own.text != read.text || own.node != read.node) &&
      !agree(row->meaning, own.text, read.text) &&
      (row->harmless == NULL || !dialect_lists(row->harmless, own.text)))
    labels_unmodelled(l, own.node,
                      arena_printf(l->reader->arena, "a second value for '%s' in <%s>",
                                   dialect_next(NULL, where, row->meaning)->name, node->name));
}

/* ---- attributes, tools and terms ---- */

/* True of a label, or the text of one, in which no value is found. */
static bool lacks_value(const struct xml_node *node, unsigned where) {
  return (where & (IN_LABEL | IN_TEXT)) && !(where & IN_HIGH) &&
         labels_value(node).text[0] == '\0' && xml_child(node, "token") == NULL;
}

/* An unknown attribute may be the colour of a <token>, or the value of a label that lacks one.
 */
static void audit_attributes(struct labels *l, const struct xml_node *node, unsigned where,
                             unsigned owner) {
  for (uint32_t i = 0; i < node->n_attributes; i++) {
    const struct xml_attribute *a = &node->attribute[i];
    const struct dialect *row = dialect_find_attribute(where, a->name);
    if (row == NULL) {
      const bool is_suspect = (xml_is(node, "token") || lacks_value(node, where)) &&
                              *a->value != '\0' && !unknown_is_layout(a->name);
      report_unknown(l, (struct ignored){node, "attribute", a->name, node->name},
                     owner != NO_OWNER &&
                         (is_suspect || unknown_attribute_matters(owner | (where & IN_TOOL),
                                                                  a->name, a->value)));
      continue;
    }
    if (row->meaning == MEANS_UNMODELLED)
      check_harmless(l, node, row, a->value);
    else if (row->meaning == MEANS_WEIGHT && labels_is_interval(a->value) &&
             strcmp(a->value, "[0,inf)") != 0)
      labels_unmodelled(l, node, "a time interval");
    else if (row->meaning == MEANS_WEIGHT || row->meaning == MEANS_TOKENS)
      labels_note_colours(l, a->value);
    audit_spellings(l, node, where, row);
  }
}

/* A name that the table knows from the data of transitions, such as `weight`, may mean
 * something else in an arc. */
static void audit_tool(struct labels *l, const struct xml_node *node, const char *parent,
                       unsigned owner) {
  const char *tool = xml_attribute(node, "tool");
  const bool has_owner = owner != NO_OWNER;
  if (tool == NULL || dialect_find(AS_TOOL, tool) == NULL)
    report_unknown(l,
                   (struct ignored){node, "data of the tool", tool == NULL ? "" : tool, parent},
                   has_owner && unknown_element_matters(owner | IN_TOOL, node));
  if (dialect_is_opaque(tool))
    return;
  audit_attributes(l, node, IN_TOOL, owner);
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    const char *key = xml_attribute(at, "key");
    const struct dialect *row = dialect_find(IN_TOOL, key == NULL ? at->name : key);
    const bool matters = has_owner && unknown_element_matters(owner | IN_TOOL, at);
    const bool is_known = row != NULL && (key != NULL || row->meaning == MEANS_NOTHING);
    if (!is_known || (matters && owner == IN_ARC))
      report_unknown(l,
                     (struct ignored){at, key == NULL ? "element" : "property",
                                      key == NULL ? at->name : key, node->name},
                     matters);
  }
}

/* True if the readers of sorts and terms would skip a child of this element, or a missing
 * operand. */
static bool is_malformed(const struct xml_node *node) {
  const struct xml_node *first = node->child;
  uint32_t n_numbers = 0;
  if (dialect_lists("|structure|subterm|namedsort|variabledecl|all|empty|", node->name))
    return first == NULL ? xml_is(node, "subterm") : first->next != NULL;
  if (xml_is(node, "booleanconstant"))
    return xml_attribute(node, "value") == NULL ||
           !dialect_lists("|true|false|0|1|", xml_attribute(node, "value"));
  if (dialect_lists("|variable|useroperator|usersort|dotconstant|dot|", node->name))
    return first != NULL;
  for (const struct xml_node *at = first; at != NULL; at = at->next) {
    const struct xml_node *operand = reader_operand(at);
    if (operand != NULL && xml_is(operand, "numberconstant"))
      n_numbers++;
    if (dialect_lists("|cyclicenumeration|finiteenumeration|", node->name) &&
        !xml_is(at, "feconstant"))
      return true;
  }
  return n_numbers > 1;
}

/* The readers of sorts and terms report the elements that they do not know. */
static void audit_term(struct labels *l, const struct xml_node *node) {
  audit_attributes(l, node, IN_TERM, IN_TERM);
  if (is_malformed(node))
    labels_unmodelled(l, node,
                      arena_printf(l->reader->arena, "a malformed <%.60s>", node->name));
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    audit_term(l, at);
}

/* ---- elements ---- */

static bool has_node(const struct xml_node *page) {
  for (const struct xml_node *at = page->child; at != NULL; at = at->next)
    if (xml_is(at, "place") || xml_is(at, "transition") || has_node(at))
      return true;
  return false;
}

/* True, after a warning, if the element is skipped because an earlier one has its name. */
static bool is_repeated(struct labels *l, const struct xml_node *parent,
                        const struct xml_node *node, const struct dialect *row,
                        unsigned owner) {
  const struct xml_node *first = xml_child(parent, node->name);
  struct arena *arena = l->reader->arena;
  if (node == first)
    return false;
  const bool is_net = row->inside == IN_NET;
  labels_warn(l, node,
              is_net ? "only the first net is read"
                     : arena_printf(arena, "only the first <%s> in <%s> is read", node->name,
                                    parent->name));
  const bool matters = is_net ? has_node(node) : owner != NO_OWNER && !is_copy(first, node);
  if (matters)
    labels_omit(l, node, arena_printf(arena, "a second <%s>", node->name));
  return true;
}

/* True if an unknown element may be the value of its label or the colour of its token, whatever
 * its name. */
static bool may_be_value(const struct xml_node *parent, const struct xml_node *node,
                         unsigned where) {
  return (lacks_value(parent, where) || xml_is(parent, "token")) &&
         (labels_value(node).text[0] != '\0' || !unknown_is_layout(node->name));
}

static void audit(struct labels *l, const struct xml_node *node, unsigned where,
                  unsigned owner);

static void audit_known(struct labels *l, const struct xml_node *parent,
                        const struct xml_node *node, const struct dialect *row,
                        unsigned owner) {
  const bool is_count = row->meaning == MEANS_WEIGHT || row->meaning == MEANS_TOKENS ||
                        row->meaning == MEANS_TOKEN;
  if (row->meaning == MEANS_UNMODELLED)
    check_harmless(l, node, row, plain_value(node));
  else if (row->meaning == MEANS_TOOL)
    audit_tool(l, node, parent->name, owner);
  else if (row->inside == IN_TERM)
    audit_term(l, node);
  else if (row->inside != 0)
    audit(l, node, row->inside, row->inside & OWNERS ? row->inside : owner);
  if (is_count)
    labels_note_colours(l, labels_value(node).text);
}

/* Audits an element and its contents. An unknown one with a `source` is some kind of arc, and
 * so is an error. */
static void audit_child(struct labels *l, const struct xml_node *parent,
                        const struct xml_node *node, unsigned where, unsigned owner) {
  const struct dialect *row = dialect_find(where, node->name);
  const bool is_unknown_arc = row == NULL && xml_attribute(node, "source") != NULL;
  if (is_unknown_arc || (row != NULL && row->meaning == MEANS_REFUSED)) {
    reader_fail(l->reader, node, "'%s' is not supported in a net", node->name);
    return;
  }
  if (row == NULL) {
    report_unknown(l, (struct ignored){node, "element", node->name, parent->name},
                   owner != NO_OWNER && (may_be_value(parent, node, where) ||
                                         unknown_element_matters(owner, node)));
    return;
  }
  if (row->meaning == MEANS_NAME)
    owner = NO_OWNER;
  const bool may_repeat = (where & (IN_NET | IN_FINALS | IN_PORTS)) ||
                          row->meaning == MEANS_NOTHING || row->meaning == MEANS_UNMODELLED ||
                          row->meaning == MEANS_TOOL || row->meaning == MEANS_TOKEN;
  if (!may_repeat && is_repeated(l, parent, node, row, owner))
    return;
  audit_known(l, parent, node, row, owner);
  audit_spellings(l, parent, where, row);
}

static void audit(struct labels *l, const struct xml_node *node, unsigned where,
                  unsigned owner) {
  audit_attributes(l, node, where, owner);
  if (!(where & (IN_LABEL | IN_FINALS | IN_TEXT)) && node->text[0] != '\0')
    report_unknown(l, (struct ignored){node, "text", node->text, node->name},
                   (where & (IN_PLACE | IN_TRANSITION | IN_ARC)) != 0);
  if ((where & IN_LABEL) && !(where & IN_HIGH) && owner != NO_OWNER)
    audit_value(l, node, where);
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    audit_child(l, node, at, where, owner);
}

/* Places that declare no sort get plain tokens, or an enumeration of PIPE's token classes if
 * several are in use. */
static const struct symmetric_sort *choose_sort(const struct labels *l) {
  struct arena *arena = l->reader->arena;
  if (l->colour_name.n < 2)
    return l->reader->dot;
  struct symmetric_sort *sort = ARENA_NEW(arena, struct symmetric_sort);
  const struct symmetric_sort **cell = ARENA_ARRAY(arena, 1, const struct symmetric_sort *);
  *sort = (struct symmetric_sort){.id = "token",
                                  .name = "token",
                                  .is_basic = true,
                                  .n_values = l->colour_name.n,
                                  .value = l->colour_name.at,
                                  .n_cells = 1,
                                  .cell = cell};
  cell[0] = sort;
  return sort;
}

void audit_net(struct labels *l, const struct xml_node *root) {
  l->warned.arena = l->reader->arena;
  l->colour.arena = l->reader->arena;
  audit(l, root, IN_ROOT, IN_ROOT);
  l->sort = choose_sort(l);
}
