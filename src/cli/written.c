/* written.c - writes the output file that an option names, whole or not at all.
 *
 * Commands use this for --json, --svg and --html. `write` produces the contents, which replace
 * the old file only when they are complete; "-" is standard output. An input of this run is
 * never overwritten, nor, without --force, an existing file that is not of this `kind`.
 */
#include "cli/written.h"

#include "driver/output/target.h"

#include <errno.h>
#include <string.h>

/* False after a message, with an exit status in `l` (the loaded model): 2 if the file is
 * refused or cannot be opened, 3 if writing it failed. */
bool write_option_file(struct loaded *l, enum option option, const struct outfile_kind *kind,
                       void (*write)(void *context, FILE *), void *context) {
  const char *path = l->o->value[option].text, *name = options_entry(option)->name;
  const struct target target = {option, path, kind, l->o->value[OPTION_FORCE].given};
  char why[TARGET_MESSAGE_SIZE];
  struct outfile out;
  if (target_refused(&target, l->arena, why))
    return loaded_fail(l, 2, "%s", why);
  if (!outfile_open(&out, path))
    return loaded_fail(l, 2, "--%s %s: %s", name, path, strerror(errno));
  write(context, out.file);
  if (out.file != stdout && !outfile_commit(&out))
    return loaded_fail(l, 3, "--%s %s: %s", name, path, strerror(errno));
  return true;
}
