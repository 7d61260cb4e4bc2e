/* browser.c - what the program in WebAssembly has in place of some commands, and for web/. */
#include "cli/check/test_comments.h"
#include "cli/command.h"
#include "cli/mutate/campaign.h"
#include "options/errors.h"

#include "base/exit_status.h"
#include "base/system/system.h"

#include <stdlib.h>
#include <string.h>

static int refuse(const struct options *o) {
  return fail_with(EXIT_INVALID, "the browser has no 'cairn %s': " SYSTEM_BROWSER_HINT,
                   options_command(o->command)->name);
}

int command_bench(const struct options *o) {
  return refuse(o);
}

int command_conform(const struct options *o) {
  return refuse(o);
}

int command_cover(const struct options *o) {
  return refuse(o);
}

int command_dap(const struct options *o) {
  return refuse(o);
}

int command_find_fences(const struct options *) {
  return fail_with(EXIT_INVALID, "the browser has no --find-fences: " SYSTEM_BROWSER_HINT);
}

int command_lsp(const struct options *o) {
  return refuse(o);
}

const struct child_hooks mutant_hooks = {0}; /* main() names them */

int command_mutate(const struct options *o) {
  return refuse(o);
}

int command_spin(const struct options *o) {
  return refuse(o);
}

const char *test_comments_read(struct arena *, const struct options *, const char *,
                               struct children *) {
  return "the browser has no 'cairn test': " SYSTEM_BROWSER_HINT;
}

/* The page has one field for the options of all commands. Given the words of a command line of
 * `check`, one to a line, this prints likewise those options that another command takes too.
 * Returns an exit status. */
int browser_print_options(const char *command, char *lines);
int browser_print_options(const char *command, char *lines) {
  const size_t most = strlen(lines) + 1;
  char **word = calloc(most, sizeof *word);
  struct option_given *buffer = calloc(most, sizeof *buffer);
  struct options o;
  enum command other = COMMANDS - 1;
  int n = 0;
  while (other > COMMAND_NONE && strcmp(options_command(other)->name, command) != 0)
    other--;
  while (word != NULL && buffer != NULL && lines != NULL)
    word[n++] = strsep(&lines, "\n");
  const bool is_read = n > 0 && options_read(&o, n, word, buffer);
  for (uint32_t i = 0; is_read && i < o.n_given; i++) {
    const struct option_entry *entry = options_entry(o.given[i].option);
    if ((entry->commands >> other & 1) && o.given[i].option != OPTION_HELP)
      printf(entry->kind == OPTION_FLAG ? "--%s\n" : "--%s\n%s\n", entry->name,
             o.given[i].text);
  }
  free(buffer);
  free(word);
  return is_read ? EXIT_OK : fail_with(EXIT_INVALID, "%s", n > 0 ? o.problem : "out of memory");
}
