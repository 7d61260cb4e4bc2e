/* switches.h - the environment variables by which tests make runs repeatable and force rare
 * paths. They are read once, when the program is loaded. tests/README.md has their effects. */
#ifndef CAIRN_BASE_SWITCHES_H
#define CAIRN_BASE_SWITCHES_H

#include <stdint.h>

struct switches {
  bool has_work_clock; /* CAIRN_CLOCK=work */
  bool measures_path;  /* CAIRN_PATH is set */
  uint64_t cpus;       /* CAIRN_CPUS; 0 unless it is a positive number */
  uint32_t scale;      /* CAIRN_SCALE; at least 1 */
  /* CAIRN_WINNER, CAIRN_WITHOUT and CAIRN_SYMBOLIC; NULL if unset */
  const char *winner, *without, *symbolic;
};

const struct switches *switches(void);

/* True if `list`, which is NULL or has words between commas, has this word. */
bool switches_has_word(const char *list, const char *word);

#endif
