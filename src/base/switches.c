/* switches.c - the tests' environment variables. See switches.h. */
#include "base/switches.h"

#include "base/bits.h"

#include <stdlib.h>
#include <string.h>

static struct switches values;

/* Runs before any thread or signal handler can read the values. */
__attribute__((constructor)) static void read_switches(void) {
  const char *clock = getenv("CAIRN_CLOCK"), *cpus = getenv("CAIRN_CPUS");
  const char *scale = getenv("CAIRN_SCALE");
  char *end = NULL;
  const long long n_cpus = cpus == NULL ? 0 : strtoll(cpus, &end, 10);
  const long long factor = scale == NULL ? 1 : strtoll(scale, NULL, 10);
  values = (struct switches){.has_work_clock = clock != NULL && strcmp(clock, "work") == 0,
                             .measures_path = getenv("CAIRN_PATH") != NULL,
                             .cpus = n_cpus > 0 && *end == '\0' ? (uint64_t)n_cpus : 0,
                             .scale = (uint32_t)MAX_OF(1, MIN_OF(factor, UINT32_MAX)),
                             .winner = getenv("CAIRN_WINNER"),
                             .without = getenv("CAIRN_WITHOUT"),
                             .symbolic = getenv("CAIRN_SYMBOLIC")};
}

const struct switches *switches(void) {
  return &values;
}

bool switches_has_word(const char *list, const char *word) {
  for (const char *at = list; at != NULL && *at != '\0'; at += strspn(at, ",")) {
    const size_t length = strcspn(at, ",");
    if (length == strlen(word) && strncmp(at, word, length) == 0)
      return true;
    at += length;
  }
  return false;
}
