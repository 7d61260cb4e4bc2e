/* trail.c - `cairn trail`: replays a counterexample from a file. */
#include "cli/command.h"
#include "cli/trail/display.h"
#include "cli/trail/open_trail.h"

int command_trail_with(const struct options *o, bool (*show)(const struct display *),
                       void *context) {
  struct loaded loaded;
  struct open_trail trail = {0};
  const bool is_text = show == display_print && !o->value[OPTION_QUIET].given &&
                       !o->is_for_spin && !options_to_stdout(o, OPTION_JSON) &&
                       !options_to_stdout(o, OPTION_SVG) && !options_to_stdout(o, OPTION_HTML);
  const bool is_started = loaded_start(&loaded, o);
  loaded.reads_later = o->value[OPTION_COLUMNS].given;
  const bool ok = is_started &&
                  (is_text ? open_trail_or_show : open_trail)(
                      &trail, &loaded, o->n_operands > 1 ? o->operand[1] : NULL) &&
                  show(&(struct display){.loaded = &loaded,
                                         .ts = trail.ts,
                                         .error = &trail.file.error,
                                         .trail = trail.path,
                                         .fairness = trail.file.fairness,
                                         .context = context,
                                         .purpose = trail.file.purpose,
                                         .remarks = trail.file.remarks});
  open_trail_close(&trail);
  loaded_close(&loaded);
  return ok ? 0 : loaded.status;
}

int command_trail(const struct options *o) {
  return command_trail_with(o, display_print, NULL);
}
