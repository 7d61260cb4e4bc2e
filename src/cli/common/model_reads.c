/* model_reads.c - see model_reads.h. */
#include "cli/common/model_reads.h"

#include "driver/load/headers.h"
#include "driver/load/loader.h"

#include <stdlib.h>

static bool may_include(const char *model) {
  const struct language *language = language_of_file(model);
  return language == NULL || (language->supports & LANGUAGE_DEFINES) ||
         (language->traits & LANGUAGE_IS_PROGRAM);
}

static enum model_reads parse(struct loaded *l, const char *path) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return MODEL_READS_PERHAPS;
  arena_guard_fallback(l->arena, &on_exhausted);
  if (loaded_parse(l, NULL, 0))
    headers_read(l);
  if (source_was_read(l->arena, path))
    return MODEL_READS_FILE;
  return l->is_parsed ? MODEL_READS_NOT : MODEL_READS_PERHAPS;
}

enum model_reads model_reads(const struct options *check, const char *path) {
  struct options muted = *check;
  struct loaded l;
  char *messages = NULL;
  size_t size = 0;
  if (!may_include(check->operand[0]))
    return MODEL_READS_NOT;
  muted.messages = open_memstream(&messages, &size);
  if (muted.messages == NULL)
    return MODEL_READS_PERHAPS;
  const enum model_reads reads =
      loaded_start(&l, &muted) ? parse(&l, path) : MODEL_READS_PERHAPS;
  loaded_close(&l);
  fclose(muted.messages);
  free(messages);
  return reads;
}
