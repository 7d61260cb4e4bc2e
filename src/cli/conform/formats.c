/* formats.c - tells events from other text by the formats of the model's prints. See conform.h.
 *
 * No search is made, so the answer errs towards an event: a conversion or a digit stands for
 * any text, and anything may follow a format that does not end its line.
 */
#include "cli/conform/conform.h"

#include <ctype.h>
#include <fnmatch.h>

static bool fits(struct arena *arena, const char *format, bool ends_line, const char *line) {
  char *glob = arena_alloc(arena, strlen(format) + 2), *to = glob;
  for (const char *c = format; *c != '\0'; c++) {
    const bool is_value = *c == '%' || isdigit((unsigned char)*c);
    if (*c == '%') {
      c += strspn(c + 1, "0123456789+-.#l");
      c += c[1] != '\0' ? 1 : 0;
    }
    *to++ = (char)(is_value ? '*' : *c == '[' ? '?' : *c);
  }
  *to = ends_line ? '\0' : '*';
  return *format != '\0' && fnmatch(glob, line, FNM_NOESCAPE) == 0;
}

bool formats_may_print(const struct log_check *c, const char *line) {
  struct runs *r = c->runs;
  const char *selected = lines_select(&r->lines, line, strlen(line));
  if (selected == NULL)
    return false;
  struct arena *scratch = arena_open_nested(c->arena);
  const char *rest = arena_text(scratch, selected, strlen(selected));
  bool is_found = false;
  for (uint32_t i = 0; i < r->notes->n_statements; i++)
    for (const char *at = r->notes->statement[i].format;
         at != NULL && *at != '\0' && !is_found;) {
      const size_t n = strcspn(at, "\r\n");
      const bool ends_line = at[n] != '\0';
      lines_select(&r->lines, at, n);
      is_found = fits(scratch, r->lines.latest.rest, ends_line, rest) ||
                 fits(scratch, arena_text(scratch, at, n), ends_line, line);
      at += ends_line ? n + 1 : n;
    }
  arena_close(scratch);
  return is_found;
}
