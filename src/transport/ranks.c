/* ranks.c - finds and loads the MPI module, so that the program itself needs no MPI. */
#include "transport/ranks.h"

#include "base/bits.h"
#include "base/system/system.h"

#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Relative to the program: in the build tree, and in an installation. */
static const char *const module_paths[] = {"cairn-mpi.so", "../lib/cairn/cairn-mpi.so"};

static bool find_module(char *path, size_t size) {
  char program[PATH_MAX] = "";
  if (!system_own_path(program))
    return false;
  const char *slash = strrchr(program, '/');
  for (size_t i = 0; slash != NULL && i < COUNT_OF(module_paths); i++) {
    snprintf(path, size, "%.*s/%s", (int)(slash - program), program, module_paths[i]);
    if (access(path, F_OK) == 0)
      return true;
  }
  return false;
}

static struct ranks *start(const struct ranks_module *module, char *why, size_t size) {
  struct ranks *ranks = module->open();
  if (ranks == NULL)
    snprintf(
        why, size,
        "--mpi needs the thread level MPI_THREAD_FUNNELED, which this MPI library does not "
        "grant: use one that was built with thread support");
  return ranks;
}

struct ranks *ranks_open(char *why, size_t size) {
  char path[PATH_MAX + 32];
  if (!find_module(path, sizeof path)) {
    snprintf(why, size,
             "--mpi needs the module cairn-mpi.so, which this installation lacks: install MPI "
             "(on Debian, openmpi-bin and libopenmpi-dev) and build Cairn again");
    return NULL;
  }
  /* MPI's own plug-ins look up its symbols globally. */
  void *library = dlopen(path, RTLD_NOW | RTLD_GLOBAL);
  const struct ranks_module *module = library == NULL ? NULL : dlsym(library, "cairn_ranks");
  if (module == NULL)
    snprintf(why, size, "--mpi cannot load MPI (%.300s): install it (on Debian, openmpi-bin)",
             dlerror());
  else if (module->abi != RANKS_ABI)
    snprintf(why, size, "%.300s belongs to another version of Cairn: install Cairn again",
             path);
  else
    return start(module, why, size);
  return NULL;
}

/* merge() is a bitwise OR, so the value is determined a digit at a time, from the most
 * significant. Each remaining rank sets the bit for its digit, and drops out unless that is the
 * lowest. */
uint64_t ranks_least(struct ranks *ranks, uint64_t value) {
  enum { DIGIT_BITS = 8, DIGITS = 1 << DIGIT_BITS };
  uint64_t least = 0;
  for (int shift = 64 - DIGIT_BITS; shift >= 0; shift -= DIGIT_BITS) {
    uint8_t occurs[DIGITS] = {0};
    if (value >> shift >> DIGIT_BITS == least)
      occurs[(value >> shift) % DIGITS] = 1;
    ranks->merge(ranks, occurs, sizeof occurs);
    const uint8_t *lowest = memchr(occurs, 1, sizeof occurs);
    least = least << DIGIT_BITS | (uint64_t)(lowest - occurs);
  }
  return least;
}

uint32_t ranks_on_host(const struct ranks *ranks, uint32_t rank) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < ranks->n; i++)
    n += ranks->member[i].host == ranks->member[rank].host ? 1 : 0;
  return n;
}
