/* wasm.c - memory, the machine, objects and big numbers in WebAssembly. posix.c has the rest.
 *
 * The code is compiled with 64-bit pointers and sizes, as everywhere, and only then lowered to
 * a 32-bit memory. So no size is ever truncated: malloc() refuses those that do not fit.
 */
#include "base/system/big.h"
#include "base/system/object.h"
#include "base/system/system.h"

#include "base/machine.h"

#include <emscripten/em_js.h>
#include <emscripten/heap.h>
#include <stdlib.h>
#include <string.h>

/* The header has the whole library. */
#define XXH_STATIC_LINKING_ONLY
#define XXH_IMPLEMENTATION
#include <xxhash.h>

/* ---- memory ---- */

/* Emscripten's munmap() cannot free a part of a mapping, so pages come from its dlmalloc. */
void *realloc_in_place(void *, size_t);
enum { ALIGNMENT = 4096 };

void *system_map(size_t bytes, bool) {
  void *at = aligned_alloc(ALIGNMENT, bytes);
  return at == NULL ? NULL : memset(at, 0, bytes);
}

void system_unmap(void *at, size_t, size_t kept) {
  if (kept == 0)
    free(at);
  else
    realloc_in_place(at, kept);
}

void *system_grow(void *old, size_t old_bytes, size_t bytes, bool) {
  char *at = realloc_in_place(old, bytes);
  if (at == NULL) {
    at = aligned_alloc(ALIGNMENT, bytes);
    if (at == NULL)
      return NULL;
    memcpy(at, old, old_bytes);
    free(old);
  }
  memset(at + old_bytes, 0, bytes - old_bytes);
  return at;
}

/* ---- the machine ---- */

uint64_t machine_total_memory(const char *) {
  return emscripten_get_heap_max();
}

/* A browser does not tell. Tables that are copied as they grow leave gaps, so a search may take
 * twice its budget, which a small laptop must still have. */
uint64_t machine_system_memory(const char *) {
  return UINT64_C(1) << 30;
}

uint64_t machine_process_memory(void) {
  return UINT64_MAX;
}

/* The code is outside the memory, and the stack is not counted on any system. */
uint64_t machine_program_bytes(void) {
  return 0;
}

uint64_t machine_own_memory(void) {
  return UINT64_C(1) << 20;
}

/* The memory never shrinks. */
uint64_t machine_peak_resident(void) {
  return emscripten_get_heap_size();
}

uint32_t machine_system_cpus(const char *) {
  return 1;
}

struct machine_binding machine_binding(void) {
  return (struct machine_binding){{0}};
}

void machine_bind(const struct machine_binding *) {
}

/* ---- objects: none can be loaded ---- */

bool object_has_magic(const char *) {
  return false;
}

const char *object_link_flag(bool) {
  return "";
}

void *object_open_library(const char *, const char *, int) {
  return NULL;
}

void object_variables(const void *, object_region *, void *) {
}

/* ---- big numbers: GMP has no package for this system, but JavaScript has BigInt ---- */

bool big_add(big_word *sum, size_t n, const big_word *term, size_t m) {
  big_word carry = 0;
  for (size_t i = 0; i < n; i++)
    sum[i] = __builtin_addcl(sum[i], i < m ? term[i] : 0, carry, &carry);
  return carry == 0;
}

/* clang-format off */
/* cppcheck-suppress unknownMacro */
EM_JS(void, print_decimal, (const big_word *word, size_t n, char *digits), {
  const words = new BigUint64Array(HEAPU8.buffer, Number(word), Number(n));
  const text = words.reduceRight((high, low) => high << 64n | low, 0n) + "\0";
  HEAPU8.set(new TextEncoder().encode(text), Number(digits));
})
/* clang-format on */

void big_digits(const big_word *word, size_t n, char *digits) {
  print_decimal(word, n, digits);
}
