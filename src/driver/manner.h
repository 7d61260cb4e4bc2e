/* manner.h - where a client of the driver can ask it to behave like Spin's verifier. */
#ifndef CAIRN_DRIVER_MANNER_H
#define CAIRN_DRIVER_MANNER_H

#include <stdbool.h>

struct driver_manner { /* all zero: as `cairn check` */
  /* Claims are searched only for errors without a cycle. The outcome does not show this, so
   * the client has to say it. */
  bool skips_cycles;
  /* Numbered trails are called STEM.SUFFIX, STEM1.SUFFIX and so on, and replace any file that
   * was not read. NULL: they are called after the first trail. */
  const char *trail_stem, *trail_suffix;
  void (*trail_written)(const char *path); /* with a stem */
};

#endif
