/* manual.c - the manual page as plain text, for a terminal.
 *
 * It is rendered from the troff that `man` reads, so the two cannot differ. Only the requests
 * that options_man() uses are supported.
 */
#include "cli/help/help.h"
#include "options/options.h"

#include "base/capture.h"
#include "base/terminal.h"

#include <stdlib.h>
#include <string.h>

#define MANUAL_COLUMNS 78 /* if there is no terminal */
#define MANUAL_INDENT  7

struct manual {
  FILE *out;
  int width, column;
  bool expects_tag; /* the next line is the tag of a .TP paragraph */
  int indent;
};

static void end_line(struct manual *m) {
  if (m->column > 0)
    fputc('\n', m->out);
  m->column = 0;
}

static void put_word(struct manual *m, const char *word, size_t n) {
  if (m->column > 0 && m->column + 1 + (int)n > m->width)
    end_line(m);
  m->column += fprintf(m->out, "%*s%.*s", m->column == 0 ? m->indent : 1, "", (int)n, word);
}

/* Removes font changes and decodes escapes, in place. */
static void strip(char *line) {
  char *to = line;
  for (const char *c = line; *c != '\0'; c++) {
    if (c[0] != '\\') {
      *to++ = *c;
    } else if (c[1] == 'f' && c[2] != '\0') {
      c += 2;
    } else if (c[1] == '&') {
      c++;
    } else if (c[1] != '\0') {
      c++;
      *to++ = *c == 'e' ? '\\' : *c;
    }
  }
  *to = '\0';
}

static void put_text(struct manual *m, char *line) {
  strip(line);
  for (const char *c = line; *c != '\0';) {
    const size_t n = strcspn(c, " ");
    if (n > 0)
      put_word(m, c, n);
    c += n;
    c += strspn(c, " ");
  }
  if (m->expects_tag) {
    end_line(m);
    m->indent = 2 * MANUAL_INDENT;
  }
  m->expects_tag = false;
}

static void put_line(struct manual *m, char *line) {
  if (strncmp(line, ".SH ", 4) == 0) {
    end_line(m);
    fprintf(m->out, "\n%s\n", line + 4);
    m->indent = MANUAL_INDENT;
  } else if (strncmp(line, ".SS ", 4) == 0 || strcmp(line, ".PP") == 0) {
    end_line(m);
    fprintf(m->out, line[1] == 'S' ? "\n   %s\n" : "%s\n", line[1] == 'S' ? line + 4 : "");
    m->indent = MANUAL_INDENT;
  } else if (strcmp(line, ".TP") == 0) {
    end_line(m);
    m->indent = MANUAL_INDENT;
    m->expects_tag = true;
  } else if (strcmp(line, ".br") == 0) {
    end_line(m);
  } else if (strncmp(line, ".B ", 3) == 0) {
    put_text(m, line + 3);
  } else if (strncmp(line, ".TH", 3) != 0) {
    put_text(m, line);
  }
}

void options_man_plain(FILE *out, const char *version) {
  const uint32_t columns = terminal_columns(out);
  struct manual m = {.out = out,
                     .width = columns == 0 ? MANUAL_COLUMNS : (int)columns,
                     .indent = MANUAL_INDENT};
  struct capture page;
  if (capture_open(&page))
    options_man(page.out, version);
  char *text = capture_close(&page);
  if (text != NULL) {
    char *rest = NULL;
    for (char *line = strtok_r(text, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest))
      put_line(&m, line);
    end_line(&m);
  }
  free(text);
}
