/* read.c - reads a Promela model and prints the messages: exit 0 if it was accepted.
 *
 *     read [-E] [-D NAME[=VALUE]] … FILE
 *
 * With -E it only preprocesses, and prints one token per line.
 */
#include "lang/lang.h"
#include "lang/promela/promela.h"
#include "lang/promela/text/token.h"

#include <string.h>

#define MAX_DEFINES 64

static bool print_tokens(struct arena *arena, struct diag *diag, const struct source *source,
                         struct promela_pp_options defines) {
  struct promela_tokens tokens = {0};
  struct arena *texts;
  if (!promela_preprocess(arena, diag, source, defines, &tokens, &texts))
    return false;
  for (uint32_t i = 0; i + 1 < tokens.n; i++)
    printf("%.*s\n", (int)tokens.at[i].length, tokens.at[i].text);
  return true;
}

int main(int argc, char **argv) {
  const char *defines[MAX_DEFINES];
  uint32_t n = 0;
  const char *path = NULL;
  bool only_tokens = false;
  for (int i = 1; i < argc; i++) {
    if (strcmp(argv[i], "-E") == 0)
      only_tokens = true;
    else if (strncmp(argv[i], "-D", 2) != 0)
      path = argv[i];
    else if (n < MAX_DEFINES)
      defines[n++] = argv[i] + 2;
  }
  if (path == NULL)
    return 2;
  struct budget *budget = budget_open((uint64_t)2 << 30);
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  struct diag *diag = diag_open(arena);
  const char *why = NULL;
  const struct source *source = source_read(arena, path, &why);
  int status = 2;
  if (source == NULL)
    fprintf(stderr, "%s: %s\n", path, why);
  else if (only_tokens)
    status = !print_tokens(arena, diag, source,
                           (struct promela_pp_options){.define = defines, .n_defines = n});
  else
    status =
        promela_read(arena, diag, source,
                     &(struct language_options){.define = defines, .n_defines = n}) == NULL;
  diag_print(diag, only_tokens ? stderr : stdout, false);
  arena_close(arena);
  budget_close(budget);
  return status;
}
