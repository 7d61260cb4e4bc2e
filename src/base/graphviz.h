/* graphviz.h - text inside a quoted string of the DOT language. */
#ifndef CAIRN_BASE_GRAPHVIZ_H
#define CAIRN_BASE_GRAPHVIZ_H

#include <stdio.h>
#include <string.h>

/* Prints the text so that it is drawn as written, with '?' for control characters. Graphviz
 * decodes entities, so an ampersand is escaped where one could begin. */
static inline void graphviz_print(FILE *out, const char *text) {
  for (const char *c = text; *c != '\0'; c++) {
    if (*c == '"' || *c == '\\')
      fputc('\\', out);
    fputc((unsigned char)*c < 32 || *c == 127 ? '?' : *c, out);
    if (*c == '&' && c[1 + strcspn(c + 1, "; &")] == ';')
      fputs("amp;", out);
  }
}

#endif
