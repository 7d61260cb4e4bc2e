/* option_file.c - writes the output file that an option names. See option_file.h. */
#include "cli/common/option_file.h"

#include "base/exit_status.h"

#include <errno.h>
#include <string.h>

bool write_target(struct loaded *l, const struct target *target,
                  void (*write)(void *context, FILE *), void *context) {
  const char *path = target->path, *name = options_entry(target->option)->name;
  char why[TARGET_MESSAGE_SIZE];
  struct outfile out;
  if (target_refused_by_model(target, l, why))
    return loaded_fail(l, EXIT_INVALID, "%s", why);
  if (!outfile_open(&out, path))
    return loaded_fail(l, EXIT_INVALID, "--%s %s: %s", name, path, strerror(errno));
  if (write == NULL) {
    outfile_abandon(&out);
    return true;
  }
  write(context, out.file);
  if (out.file != stdout && !outfile_commit(&out))
    return loaded_fail(l, EXIT_INCONCLUSIVE, "--%s %s: %s", name, path, strerror(errno));
  return true;
}

bool write_option_file(struct loaded *l, enum option option, const struct outfile_kind *kind,
                       void (*write)(void *context, FILE *), void *context) {
  const struct target target = {option, l->o->value[option].text, kind,
                                l->o->value[OPTION_FORCE].given && l->is_parsed};
  return write_target(l, &target, write, context);
}
