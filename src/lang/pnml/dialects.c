/* dialects.c - the table of the names that net editors use. See dialects.h.
 *
 * A name without a row is reported to the user and judged by audit.c, so a row with
 * MEANS_NOTHING asserts that the name has no influence on which transitions can fire. Rates and
 * probabilities have none.
 *
 * The reader finds labels by their meaning, so it accepts every spelling. MEANS_REFUSED marks
 * names that are errors.
 */
#include "lang/pnml/dialects.h"

#include <string.h>
#include <strings.h>

enum {
  NODES = IN_PLACE | IN_TRANSITION,
  ANYWHERE = IN_ROOT | IN_NET | NODES | IN_ARC | IN_LABEL | IN_FINALS | IN_REFERENCE,
  HIGH_LABEL = IN_LABEL | IN_HIGH,
  COUNT_LABEL = IN_LABEL | IN_COUNT,
  HEAD_BYTES = 1000 /* the root element must begin within these */
};

/* The columns are where, name, meaning, inside, what and harmless. */
static const struct dialect table[] = {
    /* ISO/IEC 15909-2; the most frequent names come first. */
    {ANYWHERE | IN_TERM, "@id", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ARC, "@source", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_ARC, "@target", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_LABEL | IN_FINALS, "text", MEANS_STRUCTURE, IN_TEXT, NULL, NULL},
    {IN_NET, "arc", MEANS_ARC, IN_ARC, NULL, NULL},
    {IN_NET, "place", MEANS_PLACE, IN_PLACE, NULL, NULL},
    {IN_NET, "transition", MEANS_TRANSITION, IN_TRANSITION, NULL, NULL},
    {NODES, "name", MEANS_NAME, IN_LABEL, NULL, NULL},
    {IN_ARC, "inscription", MEANS_WEIGHT, COUNT_LABEL, NULL, NULL},
    {IN_PLACE, "initialMarking", MEANS_TOKENS, COUNT_LABEL, NULL, NULL},
    {IN_HIGH, "structure", MEANS_STRUCTURE, IN_TERM, NULL, NULL},
    {IN_LABEL, "value", MEANS_STRUCTURE, IN_TEXT, NULL, NULL},
    {IN_LABEL | IN_TERM, "@value", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@refvariable", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@declaration", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@name", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@start", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@end", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TERM, "@refpartition", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_ARC, "hlinscription", MEANS_PART, HIGH_LABEL, NULL, NULL},
    {IN_PLACE, "hlinitialMarking", MEANS_PART, HIGH_LABEL, NULL, NULL},
    {IN_TRANSITION, "condition", MEANS_PART, HIGH_LABEL, NULL, NULL},
    {NODES, "type", MEANS_TYPE, HIGH_LABEL, NULL, NULL},
    {IN_ARC, "type", MEANS_TYPE, IN_LABEL, NULL, NULL},
    {ANYWHERE, "toolspecific", MEANS_TOOL, 0, NULL, NULL},
    {IN_ROOT, "net", MEANS_PART, IN_NET, NULL, NULL},
    {IN_NET, "page", MEANS_PAGE, IN_NET, NULL, NULL},
    {IN_NET, "declaration", MEANS_PART, HIGH_LABEL, NULL, NULL},
    {IN_NET, "referencePlace", MEANS_PLACE, IN_REFERENCE, NULL, NULL},
    {IN_NET, "referenceTransition", MEANS_TRANSITION, IN_REFERENCE, NULL, NULL},
    {IN_REFERENCE, "@ref", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_NET, "@type", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_ROOT | IN_NET | IN_ARC | IN_REFERENCE, "name", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "type", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "text", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TEXT, "@space", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TEXT, "@lang", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "@tool", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "@version", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "@schemaLocation", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "@noNamespaceSchemaLocation", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "@version", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET | IN_MODULE, "module", MEANS_REFUSED, 0, NULL, NULL},
    {IN_ROOT, "module", MEANS_PART, IN_MODULE, NULL, NULL},
    {IN_MODULE, "net", MEANS_PART, IN_NET, NULL, NULL},
    {IN_MODULE, "ports", MEANS_PART, IN_PORTS, NULL, NULL},
    {IN_PORTS, "port", MEANS_PART, IN_PORTS, NULL, NULL},
    {IN_PORTS, "input", MEANS_REFUSED, 0, NULL, NULL},
    {IN_PORTS, "output", MEANS_REFUSED, 0, NULL, NULL},
    {IN_PORTS, "synchronous", MEANS_REFUSED, 0, NULL, NULL},
    {IN_MODULE | IN_PORTS, "@id", MEANS_NOTHING, 0, NULL, NULL},
    {IN_MODULE | IN_PORTS, "name", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "instance", MEANS_REFUSED, 0, NULL, NULL},
    {IN_NET, "inhibitor", MEANS_REFUSED, 0, NULL, NULL},
    {IN_NET, "transportArc", MEANS_REFUSED, 0, NULL, NULL},
    {AS_SPACE, "http://www.pnml.org/", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "ptnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "symmetricnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "highlevelnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "pt-hlpng", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "pnmlcoremodel", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "inhibitorptnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "resetptnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "resetinhibitorptnet", MEANS_NOTHING, 0, NULL, NULL},
    {AS_ARC_TYPE, "normal", MEANS_ARC, 0, NULL, NULL},
    {AS_ARC_TYPE, "inhibitor", MEANS_INHIBITOR, 0, NULL, NULL},
    {AS_ARC_TYPE, "reset", MEANS_RESET, 0, NULL, NULL},
    {AS_ARC_TYPE, "read", MEANS_READ, 0, NULL, NULL},
    {AS_TOOL, "nupn", MEANS_NOTHING, 0, NULL, NULL},
    {AS_TOOL, "org.pnml.tool", MEANS_NOTHING, 0, NULL, NULL},
    /* Earlier drafts of PNML, and the Petri Net API */
    {AS_SPACE, "http://www.informatik.hu-berlin.de/top/", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "ptNetb", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "basicPNML.rng", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "PTNet", MEANS_NOTHING, 0, NULL, NULL},
    {IN_PLACE, "marking", MEANS_TOKENS, COUNT_LABEL, NULL, NULL},
    {AS_ARC_TYPE, "input", MEANS_ARC, 0, NULL, NULL},
    {AS_ARC_TYPE, "output", MEANS_ARC, 0, NULL, NULL},
    {AS_ARC_TYPE, "ordinary", MEANS_ARC, 0, NULL, NULL},
    {AS_ARC_TYPE, "regular", MEANS_ARC, 0, NULL, NULL},
    /* VipTool */
    {AS_NET_TYPE, "VIPschema.xsd", MEANS_NOTHING, 0, NULL, NULL},
    {IN_COUNT, "token", MEANS_TOKEN, IN_LABEL, NULL, NULL},
    {ANYWHERE, "@provider", MEANS_NOTHING, 0, NULL, NULL},
    /* PIPE */
    {AS_NET_TYPE, "P/T net", MEANS_NOTHING, 0, NULL, NULL},
    {IN_PLACE, "capacity", MEANS_CAPACITY, IN_LABEL, NULL, NULL},
    {IN_TRANSITION, "timed", MEANS_TIMED, IN_LABEL, NULL, NULL},
    {IN_TRANSITION, "priority", MEANS_PRIORITY, IN_LABEL, NULL, NULL},
    {IN_TRANSITION, "orientation", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "rate", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "infiniteServer", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ARC, "arcpath", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "token", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "tokenclass", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "labels", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "definition", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "rateparameter", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "stategroup", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "tagged", MEANS_UNMODELLED, 0, "a tagged token", "|false|"},
    {AS_TOOL, "PIPE", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "@markingDefinition", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "@rateDefinition", MEANS_NOTHING, 0, NULL, NULL},
    /* ProM and pm4py */
    {IN_ARC, "arctype", MEANS_TYPE, IN_LABEL, NULL, NULL},
    {IN_NET | IN_MODULE, "finalmarkings", MEANS_FINALS, IN_FINALS, NULL, NULL},
    {IN_FINALS, "@idref", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_FINALS, "marking", MEANS_PART, IN_FINALS, NULL, NULL},
    {IN_FINALS, "place", MEANS_PART, IN_FINALS, NULL, NULL},
    {IN_PLACE, "finalMarking", MEANS_FINAL_TOKENS, IN_LABEL, NULL, NULL},
    {IN_TRANSITION, "@guard", MEANS_UNMODELLED, 0, "a data guard", "|true|"},
    {IN_TRANSITION, "guard", MEANS_UNMODELLED, 0, "a data guard", "|true|"},
    {IN_TRANSITION, "@invisible", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "readVariable", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "writeVariable", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "variables", MEANS_NOTHING, 0, NULL, NULL},
    {AS_TOOL, "ProM", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "@activity", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "@localNodeID", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "logevent", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "spline", MEANS_NOTHING, 0, NULL, NULL},
    {AS_TOOL, "StochasticPetriNet", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "priority", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TOOL, "@priority", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TOOL, "distributionType", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TOOL, "@distributionType", MEANS_STRUCTURE, 0, NULL, NULL},
    {IN_TOOL, "@invisible", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "@weight", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "distributionParameters", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "trainingData", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "invisible", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "weight", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "timeUnit", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "executionPolicy", MEANS_NOTHING, 0, NULL, NULL},
    /* WoPeD: its operators are saved as ordinary transitions */
    {AS_TOOL, "WoPeD", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "bounds", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "scale", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "treeWidth", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "treeWidthRight", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "treeHeightOverview", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "treePanelVisible", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "overviewPanelVisible", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "verticalLayout", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "resources", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "simulations", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "partnerLinks", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "variables", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "time", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "orientation", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "trigger", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "operator", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "transitionResource", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "probability", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "displayProbabilityOn", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "displayProbabilityPosition", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "subprocess", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "net", MEANS_UNMODELLED, 0, "a subprocess", NULL},
    /* Yasper */
    {AS_NET_TYPE, "epnml-1.1", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NET_TYPE, "epnml11", MEANS_NOTHING, 0, NULL, NULL},
    {AS_SPACE, "http://www.yasper.org/", MEANS_NOTHING, 0, NULL, NULL},
    {AS_TOOL, "Yasper", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "roles", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "role", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "tokenCaseSensitive", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "emitor", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "collector", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "processingTime", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "cost", MEANS_NOTHING, 0, NULL, NULL},
    {ANYWHERE, "description", MEANS_NOTHING, 0, NULL, NULL},
    {AS_ARC_TYPE, "biflow", MEANS_READ, 0, NULL, NULL},
    {AS_NODE_TYPE, "AND", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NODE_TYPE, "channel", MEANS_NOTHING, 0, NULL, NULL},
    {AS_NODE_TYPE, "XOR", MEANS_UNMODELLED, 0, "an XOR transition", NULL},
    {AS_NODE_TYPE, "store", MEANS_UNMODELLED, 0, "a data store", NULL},
    /* Tina */
    {AS_NET_TYPE, "tpn", MEANS_NOTHING, 0, NULL, NULL},
    {AS_TOOL, "Tina", MEANS_TOOL, 0, NULL, NULL},
    {IN_TOOL, "color", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TOOL, "size", MEANS_NOTHING, 0, NULL, NULL},
    {NODES, "label", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "delay", MEANS_UNMODELLED, 0, "a time interval", "|[0,inf)|"},
    {AS_ARC_TYPE, "test", MEANS_READ, 0, NULL, NULL},
    {AS_ARC_TYPE, "stopwatch", MEANS_UNMODELLED, 0, "a stopwatch arc", NULL},
    {AS_ARC_TYPE, "stopwatch-inhibitor", MEANS_UNMODELLED, 0, "a stopwatch arc", NULL},
    /* TAPAAL */
    {NODES, "@name", MEANS_NAME, 0, NULL, NULL},
    {IN_PLACE, "@initialMarking", MEANS_TOKENS, 0, NULL, NULL},
    {IN_ARC, "@weight", MEANS_WEIGHT, 0, NULL, NULL},
    {IN_ARC, "@inscription", MEANS_WEIGHT, 0, NULL, "|1|"},
    {IN_ARC, "@type", MEANS_TYPE, 0, NULL, NULL},
    {IN_TRANSITION, "@priority", MEANS_PRIORITY, 0, NULL, NULL},
    {IN_PLACE, "@capacity", MEANS_CAPACITY, 0, NULL, NULL},
    {IN_NET, "inputArc", MEANS_ARC, IN_ARC, NULL, NULL},
    {IN_NET, "outputArc", MEANS_ARC, IN_ARC, NULL, NULL},
    {IN_NET, "inhibitorArc", MEANS_ARC, IN_ARC, NULL, NULL},
    {AS_ARC_TYPE, "timed", MEANS_ARC, 0, NULL, NULL},
    {AS_ARC_TYPE, "tapnInhibitor", MEANS_INHIBITOR, 0, NULL, NULL},
    {AS_ARC_TYPE, "inhibitorArc", MEANS_INHIBITOR, 0, NULL, NULL},
    {IN_PLACE, "@invariant", MEANS_UNMODELLED, 0, "an age invariant", "|< inf|<inf|"},
    {IN_TRANSITION, "@urgent", MEANS_UNMODELLED, 0, "an urgent transition", "|false|"},
    {IN_ROOT, "shared-place", MEANS_UNMODELLED, 0, "a node that several nets share", NULL},
    {IN_ROOT, "shared-transition", MEANS_UNMODELLED, 0, "a node that several nets share", NULL},
    {IN_ROOT, "query", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "constant", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "k-bound", MEANS_NOTHING, 0, NULL, NULL},
    {IN_ROOT, "feature", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "@active", MEANS_NOTHING, 0, NULL, NULL},
    {IN_NET, "@name", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@positionX", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@positionY", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@nameOffsetX", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@nameOffsetY", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@markingOffsetX", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@markingOffsetY", MEANS_NOTHING, 0, NULL, NULL},
    {NODES | IN_ARC, "@displayName", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@angle", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@infiniteServer", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@player", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@distribution", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@value", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@weight", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "weight", MEANS_NOTHING, 0, NULL, NULL},
    {IN_TRANSITION, "@firingMode", MEANS_NOTHING, 0, NULL, NULL},
    {IN_PLACE, "invariant", MEANS_UNMODELLED, 0, "an age invariant", "|< inf|<inf|"},
    /* GreatSPN */
    {AS_TOOL, "GreatSPN", MEANS_TOOL, 0, NULL, NULL},
    {AS_TOOL, "GreatSPN-tags", MEANS_NOTHING, 0, NULL, NULL},
    /* Other formats */
    {AS_FORMAT, ".cpn", MEANS_REFUSED, 0, "CPN Tools", NULL},
    {AS_FORMAT, "<workspaceElements", MEANS_REFUSED, 0, "CPN Tools", NULL},
    {AS_FORMAT, ".lola", MEANS_REFUSED, 0, "LoLA", NULL},
    {AS_FORMAT, ".net", MEANS_REFUSED, 0, "Tina or GreatSPN", NULL},
    {AS_FORMAT, ".ndr", MEANS_REFUSED, 0, "Tina", NULL},
    {AS_FORMAT, ".tapn", MEANS_REFUSED, 0, "TAPAAL", NULL},
    {AS_FORMAT, ".pnpro", MEANS_REFUSED, 0, "GreatSPN", NULL},
    {AS_FORMAT, "<Snoopy", MEANS_REFUSED, 0, "Snoopy", NULL},
    {0}};

/* Namespaces match by prefix. The other AS_ contexts, which are numbered from AS_TOOL on,
 * ignore case. */
static bool matches(const struct dialect *row, const char *name) {
  if (row->where == AS_SPACE)
    return strncmp(name, row->name, strlen(row->name)) == 0;
  return (row->where >= AS_TOOL ? strcasecmp : strcmp)(row->name, name) == 0;
}

const struct dialect *dialect_find(unsigned where, const char *name) {
  for (const struct dialect *row = table; row->name != NULL; row++)
    if ((row->where & where) && matches(row, name))
      return row;
  return NULL;
}

const struct dialect *dialect_find_attribute(unsigned where, const char *name) {
  for (const struct dialect *row = table; row->name != NULL; row++)
    if ((row->where & where) && row->name[0] == '@' && strcmp(row->name + 1, name) == 0)
      return row;
  return NULL;
}

const struct dialect *dialect_next(const struct dialect *row, unsigned where,
                                   enum dialect_meaning meaning) {
  for (row = row == NULL ? table : row + 1; row->name != NULL; row++)
    if (row->meaning == meaning && (row->where & where))
      return row;
  return NULL;
}

bool dialect_lists(const char *list, const char *value) {
  const size_t n = strlen(value);
  for (const char *bar = list; bar != NULL; bar = strchr(bar + 1, '|'))
    if (strncasecmp(bar + 1, value, n) == 0 && bar[n + 1] == '|')
      return true;
  return false;
}

bool dialect_is_opaque(const char *tool) {
  const struct dialect *row = tool == NULL ? NULL : dialect_find(AS_TOOL, tool);
  return row == NULL || row->meaning != MEANS_TOOL;
}

static bool head_contains(const struct source *source, const char *root) {
  const size_t head = MIN_OF(source->length, HEAD_BYTES);
  return memmem(source->text, head, root, strlen(root)) != NULL;
}

/* A <pnml> root overrides the extension, except for TAPAAL, whose own format has that root. */
const char *dialect_other_format(const struct source *source) {
  const char *dot = strrchr(source->name, '.');
  const struct dialect *row = dot == NULL ? NULL : dialect_find(AS_FORMAT, dot);
  if (row != NULL && (strcasecmp(dot, ".tapn") == 0 || !head_contains(source, "<pnml")))
    return row->what;
  for (row = NULL; (row = dialect_next(row, AS_FORMAT, MEANS_REFUSED)) != NULL;)
    if (row->name[0] == '<' && source->text[0] == '<' && head_contains(source, row->name))
      return row->what;
  return NULL;
}
