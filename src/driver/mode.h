/* mode.h - settings that make the driver behave like Spin's verifier, pan. */
#ifndef CAIRN_DRIVER_MODE_H
#define CAIRN_DRIVER_MODE_H

#include <stdbool.h>

struct driver_mode { /* all zero: behave like `cairn check` */
  /* Claims are searched only for errors without a cycle. The outcome does not record this, so
   * the client must report it. */
  bool skips_cycles;
  /* Numbered trails are named STEM.SUFFIX, STEM1.SUFFIX and so on, and replace any file that is
   * not an input. NULL: their names derive from that of the first trail. */
  const char *trail_stem, *trail_suffix;
  void (*trail_written)(const char *path); /* called for each trail; only with a stem */
};

#endif
