/* capture.c - see capture.h. */
#include "base/capture.h"

#include <stdlib.h>

bool capture_open(struct capture *c) {
  *c = (struct capture){0};
  c->out = open_memstream(&c->text, &c->size);
  return c->out != NULL;
}

char *capture_close(struct capture *c) {
  const bool has_failed = c->out != NULL && ferror(c->out) != 0;
  if ((c->out != NULL && fclose(c->out) != 0) || has_failed) {
    free(c->text);
    c->text = NULL;
    c->size = 0;
  }
  c->out = NULL;
  return c->text;
}

void capture_free(struct capture *c) {
  free(capture_close(c));
  *c = (struct capture){0};
}
