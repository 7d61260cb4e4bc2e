/* unknown.c - judges unknown elements and attributes by their names. See unknown.h.
 *
 * In a node, an arc or a label, all that is unknown matters, unless its name is one of layout
 * or of a remark. The standard lets a reader skip the data of tools, and most other content
 * outside the nodes describes the file. So these matter only if they name something that
 * affects firing, and the latter also if it holds or refers to nodes.
 */
#include "lang/pnml/unknown.h"

#include "lang/pnml/dialects.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

/* The last words of names, which also count in the plural. */
static const char *const layout[] = {
    "graphic", "position", "pos",    "offset",      "x",          "y",
    "z",       "width",    "height", "radius",      "angle",      "rotation",
    "zoom",    "font",     "layout", "orientation", "geometry",   "location",
    "point",   "shape",    "style",  "fill",        "coordinate", "stroke",
    "visible", "selected", "curved", "dimension",   "icon",       "image",
    "anchor",  "spline",   "grid",   "appearance",  "bounds",     NULL};
static const char *const remarks[] = {
    "name",  "label",    "title",  "comment", "description", "documentation", "note",
    "doc",   "remark",   "author", "creator", "created",     "modified",      "date",
    "id",    "uuid",     "guid",   "version", "info",        "annotation",    "metadata",
    "color", "colour",   "size",   "line",    "path",        "url",           "lang",
    "rate",  "cost",     "silent", "hidden",  "locked",      "probability",   "tooltip",
    "layer", "resource", "role",   "tag",     "editor",      "caption",       "distribution",
    NULL};

enum {
  OUTSIDE_NODES = IN_ROOT | IN_NET | IN_MODULE,
  EVERYWHERE = OUTSIDE_NODES | IN_PLACE | IN_TRANSITION | IN_ARC | IN_REFERENCE
};

/* Parts of names that affect firing, and their values without effect. */
static const struct firing_word {
  const char *part;
  unsigned where;
  const char *harmless;
} firing[] = {{"inhib", EVERYWHERE, "|false|0|no|"},
              {"reset", IN_ARC | IN_TRANSITION, "|false|0|no|"},
              {"readarc", EVERYWHERE, "|false|0|no|"},
              {"testarc", EVERYWHERE, "|false|0|no|"},
              {"bidirect", IN_ARC, "|false|0|no|"},
              {"weight", IN_ARC, "||1|"},
              {"multiplicit", IN_ARC, "||1|"},
              {"cardinalit", IN_ARC, "||1|"},
              {"inscription", IN_ARC, "||1|"},
              {"marking", EVERYWHERE, "||0|"},
              {"token", IN_NET | IN_PLACE | IN_REFERENCE | IN_ARC, "||0|"},
              {"capacit", EVERYWHERE, "||0|-1|inf|infinity|unlimited|"},
              {"bound", IN_PLACE, "||0|-1|inf|infinity|unlimited|"},
              {"priorit", EVERYWHERE, "||0|"},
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

/* Words end at a capital letter or punctuation. Long ones also count in compounds such as
 * "tokenposition". */
static bool ends_with_word(const char *name, size_t length, const char *word) {
  enum { LONG_WORD = 5 };
  const size_t n = strlen(word);
  if (n > length || strncasecmp(name + length - n, word, n) != 0)
    return false;
  const char *first = name + length - n;
  return n >= LONG_WORD || first == name || !isalpha((unsigned char)first[-1]) ||
         (isupper((unsigned char)first[0]) && islower((unsigned char)first[-1]));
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
    if ((word->where & where) && strcasestr(name, word->part) != NULL)
      return word;
  return NULL;
}

/* True of a value that makes an arc special, or a transition immediate. */
static bool is_special_type(unsigned where, const char *value) {
  const struct dialect *type = dialect_find(AS_ARC_TYPE, value);
  if (where & IN_ARC)
    return type == NULL ? strcasestr(value, "inhib") != NULL : type->meaning != MEANS_ARC;
  return (where & IN_TRANSITION) && strcasecmp(value, "immediate") == 0;
}

enum judgement { HARMLESS, MATTERS, DEPENDS_ON_CONTENTS };

/* `value` is NULL for an element that has more than a plain value. */
static enum judgement judge(unsigned where, const char *name, const char *value) {
  if (ends_with_one_of(name, layout))
    return HARMLESS;
  const struct firing_word *word = firing_word_in(where, name);
  if (word != NULL)
    return value != NULL && dialect_lists(word->harmless, value) ? HARMLESS : MATTERS;
  if (ends_with_one_of(name, remarks))
    return HARMLESS;
  if (value != NULL && is_special_type(where, value))
    return MATTERS;
  if (value != NULL && dialect_lists("|normal|ordinary|place|transition|arc|none|", value))
    return HARMLESS;
  return where & (IN_TOOL | OUTSIDE_NODES) ? DEPENDS_ON_CONTENTS : MATTERS;
}

bool unknown_attribute_matters(unsigned where, const char *name, const char *value) {
  return *value != '\0' && judge(where, name, value) == MATTERS;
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

bool unknown_element_matters(unsigned where, const struct xml_node *node) {
  const bool holds_nodes = xml_child(node, "place") != NULL ||
                           xml_child(node, "transition") != NULL ||
                           xml_child(node, "arc") != NULL;
  if (holds_nodes && !(where & IN_TOOL) && !ends_with_one_of(node->name, layout))
    return true;
  const enum judgement judgement = judge(where, name_of(node), plain_value(node));
  if (judgement != DEPENDS_ON_CONTENTS)
    return judgement == MATTERS;
  if (!(where & IN_TOOL) && concerns_nodes(node))
    return true;
  for (uint32_t i = 0; i < node->n_attributes; i++)
    if (unknown_attribute_matters(where, node->attribute[i].name, node->attribute[i].value))
      return true;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (unknown_element_matters(where, at))
      return true;
  return false;
}
