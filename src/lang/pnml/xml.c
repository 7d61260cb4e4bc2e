/* xml.c - builds the tree of XML elements from libxml2's SAX callbacks. See xml.h.
 *
 * The parser reads the text from memory and calls back at each start and end tag, so neither a
 * copy of the text nor a libxml2 document is made. The text is untrusted. An entity declaration
 * is an error, so nothing expands, and no other file is opened. Nesting is limited to
 * XML_MAX_DEPTH, which bounds every recursion over the tree.
 *
 * The tree lives in the arena, which calls longjmp() when memory runs out. That jump would leak
 * libxml2's memory, so it is caught here and repeated after the cleanup.
 */
#include "lang/pnml/xml.h"

#include "lang/pnml/dialects.h"
#include "lang/pnml/xml_library.h"

#include <ctype.h>
#include <string.h>

#define XML_MAX_DEPTH 200u
#define NUPN_DEPTH    4u   /* toolspecific, structure, unit, places */
#define TOOL_DEPTH    8u   /* levels that are kept of the data of an unknown tool */
#define XML_NAMES     256u /* slots in the table of interned names; a power of two */

/* An element whose end tag has not been read yet. */
struct level {
  struct xml_node *node;
  struct xml_node **end; /* where its next child goes */
};

struct reader {
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  struct xml_library library;
  xmlParserCtxtPtr parser;
  uint32_t read; /* bytes passed to libxml2 */
  bool failed;
  uint32_t skipped; /* depth inside an element that is skipped; 0: not in one */
  uint32_t depth;
  uint32_t tool_depth; /* the depth of an opaque tool's open <toolspecific>; 0: there is none */
  uint32_t tool_end;   /* the depth from which its contents are skipped */
  struct level level[XML_MAX_DEPTH + 1];
  struct xml_node *root;
  char *text; /* collected since the last tag */
  uint32_t n_text, text_capacity;
  struct {
    const xmlChar *key; /* from libxml2's dictionary, where equal names share a pointer */
    const char *name;
  } name[XML_NAMES];
};

/* ---- source positions ---- */

/* The parser's current offset. Inexact, but within the text, if that is not UTF-8. */
static uint32_t offset_now(const struct reader *r) {
  xmlParserInputPtr input = r->parser->input;
  if (input == NULL)
    return 0;
  unsigned long at = input->consumed + (unsigned long)(input->cur - input->base);
  return (uint32_t)MIN_OF(at, r->source->length);
}

/* The offset of the "<" of the tag that was just parsed. */
static uint32_t tag_begin(const struct reader *r) {
  uint32_t at = offset_now(r);
  while (at > 0 && r->source->text[at] != '<')
    at--;
  return at;
}

static void fail_at(struct reader *r, uint32_t at, const char *message) {
  if (!r->failed)
    diag_error(r->diag, (struct span){r->source, at, at}, "%s", message);
  r->failed = true;
  r->library.xmlStopParser(r->parser);
}

/* ---- names and text ---- */

static const char *keep(struct reader *r, const xmlChar *text, size_t length) {
  return arena_text(r->arena, (const char *)text, length);
}

/* Interns a name, so that frequent names are stored once. */
static const char *intern_name(struct reader *r, const xmlChar *key) {
  uint32_t at = (uint32_t)((uintptr_t)key >> 3) & (XML_NAMES - 1);
  for (uint32_t tries = 0; tries < 8; tries++, at = (at + 1) & (XML_NAMES - 1)) {
    if (r->name[at].key == key)
      return r->name[at].name;
    if (r->name[at].key == NULL) {
      r->name[at].key = key;
      r->name[at].name = keep(r, key, strlen((const char *)key));
      return r->name[at].name;
    }
  }
  return keep(r, key, strlen((const char *)key));
}

static void add_text(void *context, const xmlChar *text, int length) {
  struct reader *r = context;
  if (r->failed || r->skipped > 0 || length <= 0)
    return;
  uint32_t n = (uint32_t)length;
  if (n > r->text_capacity - r->n_text) {
    uint32_t capacity = 2 * r->text_capacity + n;
    char *more = arena_alloc(r->arena, capacity);
    if (r->n_text > 0)
      memcpy(more, r->text, r->n_text);
    r->text = more;
    r->text_capacity = capacity;
  }
  memcpy(r->text + r->n_text, text, n);
  r->n_text += n;
}

/* A copy of the collected text, without white space at its ends. */
static const char *take_text(struct reader *r) {
  uint32_t from = 0, to = r->n_text;
  while (from < to && isspace((unsigned char)r->text[from]))
    from++;
  while (to > from && isspace((unsigned char)r->text[to - 1]))
    to--;
  return from == to ? "" : arena_text(r->arena, r->text + from, to - from);
}

/* Gives the collected text to the open element, unless it has some. Called at every tag,
 * because a bare value may come before or after the graphics of its label. */
static void keep_text(struct reader *r) {
  struct xml_node *node = r->depth == 0 ? NULL : r->level[r->depth - 1].node;
  if (node != NULL && node->text[0] == '\0')
    node->text = take_text(r);
  r->n_text = 0;
}

/* ---- elements ---- */

static bool is_skipped(const xmlChar *name) {
  static const char *const skipped[] = {"graphics", "placeHolder"};
  for (size_t i = 0; i < COUNT_OF(skipped); i++)
    if (strcmp((const char *)name, skipped[i]) == 0)
      return true;
  return false;
}

/* libxml2 resolves all references in an attribute, but passes an ampersand as "&#38;". */
static void copy_value(char *to, const xmlChar *from, size_t length) {
  for (size_t i = 0; i < length; i++) {
    *to++ = (char)from[i];
    if (length - i >= 5 && memcmp(from + i, "&#38;", 5) == 0)
      i += 4;
  }
}

/* Attributes come as five pointers each: name, prefix, namespace, begin and end of the
 * value. One block holds the node, its attributes and their values. */
static struct xml_node *make_node(struct reader *r, int n, const xmlChar **attribute) {
  size_t bytes = sizeof(struct xml_node) + (size_t)n * sizeof(struct xml_attribute);
  size_t values = bytes;
  for (int i = 0; i < n; i++)
    bytes += (size_t)(attribute[5 * i + 4] - attribute[5 * i + 3]) + 1;
  struct xml_node *node = arena_alloc(r->arena, bytes);
  char *value = (char *)node + values;
  node->n_attributes = (uint32_t)n;
  for (int i = 0; i < n; i++) {
    size_t length = (size_t)(attribute[5 * i + 4] - attribute[5 * i + 3]);
    copy_value(value, attribute[5 * i + 3], length);
    node->attribute[i].name = intern_name(r, attribute[5 * i]);
    node->attribute[i].value = value;
    value += length + 1;
  }
  return node;
}

/* Decides how many levels are kept of data that is not read by its names. */
static void enter_tool(struct reader *r, const struct xml_node *node) {
  const char *tool = xml_attribute(node, "tool");
  const bool is_known = tool != NULL && dialect_find(AS_TOOL, tool) != NULL;
  const uint32_t end = r->depth + (xml_is_nupn(node) ? NUPN_DEPTH : is_known ? 1 : TOOL_DEPTH);
  r->tool_depth = r->depth + 1;
  r->tool_end = MIN_OF(end, XML_MAX_DEPTH);
}

static void start_element(void *context, const xmlChar *name, const xmlChar *,
                          const xmlChar *space, int, const xmlChar **, int n, int,
                          const xmlChar **attribute) {
  struct reader *r = context;
  if (r->failed)
    return;
  keep_text(r);
  if (r->skipped > 0 || is_skipped(name) || (r->tool_depth > 0 && r->depth >= r->tool_end)) {
    r->skipped++;
    return;
  }
  if (r->depth == XML_MAX_DEPTH) {
    fail_at(r, tag_begin(r), "elements are nested more than 200 deep");
    return;
  }
  struct xml_node *node = make_node(r, n, attribute);
  node->name = intern_name(r, name);
  node->space = space == NULL ? NULL : intern_name(r, space);
  node->text = "";
  node->begin = tag_begin(r);
  if (r->depth > 0) {
    struct level *parent = &r->level[r->depth - 1];
    *parent->end = node;
    parent->end = &node->next;
  } else {
    r->root = node;
  }
  if (r->tool_depth == 0 && xml_is(node, "toolspecific") &&
      dialect_is_opaque(xml_attribute(node, "tool")))
    enter_tool(r, node);
  r->level[r->depth++] = (struct level){node, &node->child};
}

static void end_element(void *context, const xmlChar *, const xmlChar *, const xmlChar *) {
  struct reader *r = context;
  if (r->failed)
    return;
  keep_text(r);
  if (r->skipped > 0)
    r->skipped--;
  else if (r->depth > 0)
    r->depth--;
  if (r->depth < r->tool_depth)
    r->tool_depth = 0;
}

/* ---- errors ---- */

static void refuse_entity(void *context, const xmlChar *, int, const xmlChar *, const xmlChar *,
                          xmlChar *) {
  struct reader *r = context;
  fail_at(r, offset_now(r),
          "the text declares an entity, which is not supported: replace it with its value");
}

/* XML's predefined entities are resolved without this callback. */
static xmlEntityPtr no_entity(void *, const xmlChar *) {
  return NULL;
}

#if LIBXML_VERSION >= 21200
#define XML_REPORTED const xmlError
#else
#define XML_REPORTED xmlError
#endif

/* Reports libxml2's first error, without its line end. Its prefix "internal error" is dropped,
 * since that only means unexpected text. */
static void note_error(void *context, XML_REPORTED *error) {
  struct reader *r = context;
  if (r->failed || error->level < XML_ERR_ERROR)
    return;
  static const char own[] = "internal error: ";
  char message[200] = "the text is not well-formed XML";
  if (error->message != NULL) {
    size_t skip = strncmp(error->message, own, strlen(own)) == 0 ? strlen(own) : 0;
    snprintf(message, sizeof message, "the text is not well-formed XML: %s",
             error->message + skip);
  }
  size_t n = strlen(message);
  while (n > 0 && (message[n - 1] == '\n' || message[n - 1] == ' '))
    message[--n] = '\0';
  uint32_t at = 0, line = error->line > 0 ? (uint32_t)error->line : 1;
  if (r->parser->input != NULL && line == (uint32_t)r->parser->input->line)
    at = offset_now(r);
  else if (line <= r->source->n_lines)
    at = r->source->line[line - 1];
  fail_at(r, at, message);
}

/* ---- running the parser ---- */

static int read_input(void *context, char *buffer, int length) {
  struct reader *r = context;
  uint32_t left = r->source->length - r->read;
  uint32_t n = MIN_OF((uint32_t)length, left);
  memcpy(buffer, r->source->text + r->read, n);
  r->read += n;
  return (int)n;
}

static int close_input(void *) {
  return 0;
}

static void read_all(struct reader *r) {
  xmlSAXHandler sax = {.initialized = XML_SAX2_MAGIC,
                       .startElementNs = start_element,
                       .endElementNs = end_element,
                       .characters = add_text,
                       .ignorableWhitespace = add_text,
                       .cdataBlock = add_text,
                       .entityDecl = refuse_entity,
                       .getEntity = no_entity,
                       .serror = note_error};
  r->parser = r->library.xmlCreateIOParserCtxt(&sax, r, read_input, close_input, r,
                                               XML_CHAR_ENCODING_NONE);
  if (r->parser == NULL) {
    r->failed = true;
    diag_error(r->diag, (struct span){r->source, 0, 0}, "libxml2 could not begin: no memory");
    return;
  }
  r->library.xmlCtxtUseOptions(r->parser, XML_PARSE_NONET | XML_PARSE_HUGE);
  r->library.xmlParseDocument(r->parser);
  if (r->root == NULL || r->depth > 0)
    fail_at(r, r->source->length, "the text is not well-formed XML: it ends too early");
}

struct xml_node *xml_read(struct arena *arena, struct diag *diag, const struct source *source) {
  struct reader *r = ARENA_NEW(arena, struct reader);
  *r = (struct reader){.arena = arena, .diag = diag, .source = source};
  const char *why = xml_library_load(&r->library, arena);
  if (why != NULL) {
    diag_error(diag, (struct span){source, 0, 0},
               "this text is XML, and the library that reads it cannot be loaded (%s): install "
               "libxml2 (Debian: libxml2)",
               why);
    return NULL;
  }
  jmp_buf at, *outer = arena_guard(arena, &at);
  bool out_of_memory = setjmp(at) != 0;
  if (!out_of_memory)
    read_all(r);
  if (r->parser != NULL) /* libxml2 creates a document if entities are declared */
    r->library.xmlFreeDoc(r->parser->myDoc);
  r->library.xmlFreeParserCtxt(r->parser);
  arena_guard(arena, outer);
  if (out_of_memory)
    arena_fail(arena);
  return r->failed ? NULL : r->root;
}
