/* roster.c - a list of processes as text. See roster.h. */
#include "report/trail/roster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char digits[] = "0123456789";

bool roster_are_alike(const char *a, const char *b) {
  for (;;) {
    const size_t n = strcspn(a, digits);
    if (n != strcspn(b, digits) || memcmp(a, b, n) != 0 || (a[n] == '\0') != (b[n] == '\0'))
      return false;
    if (a[n] == '\0')
      return true;
    a += n + strspn(a + n, digits);
    b += n + strspn(b + n, digits);
  }
}

/* True if the names differ only in their last number, and that of `b` is the next one. */
static bool follows(const char *a, const char *b) {
  size_t at = strlen(a);
  while (at > 0 && strchr(digits, a[at - 1]) == NULL)
    at--;
  while (at > 0 && strchr(digits, a[at - 1]) != NULL)
    at--;
  return roster_are_alike(a, b) && strncmp(a, b, at) == 0 &&
         strtoull(a + at, NULL, 10) + 1 == strtoull(b + at, NULL, 10);
}

void roster_add(struct roster *list, const char *name) {
  list->n++;
  const bool extends = list->n_more == 0 && list->n_ranges > 0 &&
                       follows(list->range[list->n_ranges - 1].last, name);
  if (!extends && list->n_ranges == ROSTER_RANGES) {
    list->n_more++;
    return;
  }
  if (!extends)
    list->range[list->n_ranges++].first = name;
  list->range[list->n_ranges - 1].last = name;
  list->range[list->n_ranges - 1].n++;
}

static void append(struct roster_text *text, const char *separator, const char *name) {
  const size_t used = strlen(text->at);
  snprintf(text->at + used, sizeof text->at - used, "%s%s", used == 0 ? "" : separator, name);
}

struct roster_text roster_text(const struct roster *list) {
  struct roster_text text = {""};
  for (uint32_t i = 0; i < list->n_ranges; i++) {
    const uint32_t n = list->range[i].n;
    const bool is_last = i + 1 == list->n_ranges && list->n_more == 0;
    append(&text, is_last && n != 2 ? " and " : ", ", list->range[i].first);
    if (n > 1)
      append(&text, n > 2 ? " to " : is_last ? " and " : ", ", list->range[i].last);
  }
  if (list->n_more > 0) {
    char more[32];
    snprintf(more, sizeof more, "%u more", list->n_more);
    append(&text, " and ", more);
  }
  return text;
}
