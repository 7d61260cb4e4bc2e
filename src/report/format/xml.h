/* xml.h - escapes text for XML, in elements and in attributes. */
#ifndef CAIRN_REPORT_XML_H
#define CAIRN_REPORT_XML_H

#include "base/utf8.h"

#include <stdio.h>
#include <string.h>

/* Writes the text, shortened with an ellipsis to `max_chars` characters. Invalid UTF-8 and what
 * XML 1.0 forbids (control characters, and U+FFFE and U+FFFF, whose UTF-8 is EF BF BE and
 * EF BF BF) become the replacement character. */
static inline void xml_put(FILE *out, const char *text, uint32_t max_chars) {
  uint32_t n = 0;
  for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; n++) {
    const uint32_t length = utf8_length(c), taken = length == 0 ? 1 : length;
    if (n + 1 == max_chars && c[taken] != '\0') {
      fputs("…", out);
      return;
    }
    if (strchr("&<>\"\t\n\r", *c) != NULL)
      fprintf(out, "&#%u;", *c);
    else if (length == 0 || *c < ' ' || *c == 127 ||
             (*c == 0xEF && c[1] == 0xBF && c[2] >= 0xBE))
      fputs("\xEF\xBF\xBD", out);
    else
      fwrite(c, 1, length, out);
    c += taken;
  }
}

#endif
