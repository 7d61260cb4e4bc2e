/* trailhead.c - decides whether an existing trail file belongs to another model.
 *
 * A trail of another model, or of the same one with other options, must not be overwritten,
 * since the user may still need it. The comparison ignores the hash, because the model may have
 * been edited, and the properties (invariants, claims, formulas and their fairness).
 */
#include "report/trail/trailfile.h"

#include "base/source.h"

#include <stdlib.h>
#include <string.h>

/* A reader of a trail's head: the lines before "initial", such as "model HASH FILE" and "option
 * NAME=VALUE". */
struct head {
  FILE *file;
  char *line;
  size_t capacity;
};

static bool starts_with(const char *line, const char *word) {
  return strncmp(line, word, strlen(word)) == 0;
}

/* The size of the buffers is chosen by the check. */
static bool is_ignored(const char *option) {
  static const char *const name[] = {"claim=", "ltl=", "unfair=", "buffer=", "full-buffer="};
  for (uint32_t i = 0; i < sizeof name / sizeof *name; i++)
    if (starts_with(option, name[i]))
      return true;
  return false;
}

/* The next line that identifies the model or its options, or NULL. */
static const char *next_line(struct head *head) {
  while (getline(&head->line, &head->capacity, head->file) > 0) {
    char *line = head->line;
    line[strcspn(line, "\n")] = '\0';
    if (starts_with(line, "initial "))
      return NULL;
    if (starts_with(line, "model ") ||
        (starts_with(line, "option ") && !is_ignored(line + strlen("option "))))
      return line;
  }
  return NULL;
}

/* Compares two "model" lines by file. Models from standard input are compared by hash. */
static bool is_same_model(const char *a, const char *b) {
  const size_t hash = strlen("model 0123456789abcdef ");
  if (strlen(a) < hash || strlen(b) < hash || strcmp(a + hash, "<stdin>") == 0)
    return strcmp(a, b) == 0;
  return source_same_file(a + hash, b + hash);
}

static bool differ(struct head *a, struct head *b) {
  for (;;) {
    const char *one = next_line(a), *other = next_line(b);
    if (one == NULL || other == NULL)
      return one != other;
    if (starts_with(one, "model ") ? !is_same_model(one, other) : strcmp(one, other) != 0)
      return true;
  }
}

bool trailfile_is_other(const char *path, const struct trailfile *trail) {
  struct head existing = {.file = fopen(path, "r")}, own = {0};
  char *text = NULL;
  size_t size = 0;
  FILE *to = existing.file == NULL ? NULL : open_memstream(&text, &size);
  bool other = false;
  if (to != NULL) {
    trailfile_write_head(to, trail);
    if (fclose(to) == 0)
      own.file = fmemopen(text, size, "r");
  }
  if (own.file != NULL && getline(&existing.line, &existing.capacity, existing.file) > 0)
    other = starts_with(existing.line, "cairn trail ") && differ(&existing, &own);
  if (own.file != NULL)
    fclose(own.file);
  if (existing.file != NULL)
    fclose(existing.file);
  free(own.line);
  free(existing.line);
  free(text);
  return other;
}
