/* unknown.c - judges unknown elements and attributes by their names. See unknown.h.
 *
 * In a node, an arc or a label, an unknown number, flag or expression matters, unless its name
 * is one of layout or of a remark. The standard lets a reader skip the data of tools, and most
 * other content outside the nodes describes the file. So these matter only if they name
 * something that affects firing, and the latter also if it holds or refers to nodes.
 */
#include "lang/pnml/unknown.h"

#include "lang/pnml/dialects.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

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
 * words. */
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

bool unknown_is_layout(const char *name) {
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

/* `value` is NULL for an element that has more than a plain value. */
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

bool unknown_attribute_matters(unsigned where, const char *name, const char *value) {
  const enum judgement judgement = *value == '\0' ? HARMLESS : judge(where, name, value);
  return judgement == MATTERS || (judgement == DEPENDS_ON_CONTENTS && !is_skippable(where));
}

/* The text of an element, or that of its only attribute `value` or child <text> or <value>. */
static const char *plain_value(const struct xml_node *node) {
  const struct xml_node *child = node->child;
  if (child == NULL && node->n_attributes <= 1 && node->text[0] == '\0')
    return node->n_attributes == 0 ? "" : xml_attribute(node, "value");
  if (child == NULL)
    return node->text[0] != '\0' ? node->text : xml_attribute(node, "value");
  return child->next == NULL && (xml_is(child, "text") || xml_is(child, "value"))
             ? plain_value(child)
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
bool unknown_element_matters(unsigned where, const struct xml_node *node) {
  const bool holds_nodes = xml_child(node, "place") != NULL ||
                           xml_child(node, "transition") != NULL ||
                           xml_child(node, "arc") != NULL;
  if ((holds_nodes && !(where & IN_TOOL) && !unknown_is_layout(node->name)) ||
      (where == IN_PLACE && xml_is(node, "token") && node->text[0] == '\0'))
    return true;
  const enum judgement judgement = judge(where, name_of(node), plain_value(node));
  if (judgement == IS_REMARK)
    return plain_value(node) == NULL && contents_matter(where | IN_TOOL, node);
  if (judgement != DEPENDS_ON_CONTENTS)
    return judgement == MATTERS;
  if (!is_skippable(where))
    return is_container(node) ? contents_matter(where, node) : !holds_only_layout(node);
  return (!(where & IN_TOOL) && concerns_nodes(node)) || contents_matter(where, node);
}
