/* arm.c - see arm.h.
 *
 * Arm's division returns a value for a divisor of 0 and for INT_MIN / -1, and libtcc has no
 * option to test for them. So each such instruction is replaced by a call of a stub that does.
 * Equal instructions share a stub. This relies on libtcc's code holding no data, and keeping
 * nothing in the flags or in the link register x30, except the quotient for a remainder.
 */
#include "native/compile/arm.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define NOP 0xD503201Fu
enum { STUB_WORDS = 9, DIVIDES_AT = 5 };

static void write_stub(uint32_t *at, uint32_t divide, uint32_t then, const uint32_t *fail) {
  const uint32_t wide = divide & 1u << 31, a = divide >> 5 & 31, b = divide >> 16 & 31;
  const uint32_t to_fail = (uint32_t)(fail - at);
  const bool is_signed = (divide & 1u << 10) != 0;
  at[0] = 0x34000000 | wide | to_fail << 5 | b;              /* cbz b, fail */
  at[1] = 0x3100041F | wide | b << 5;                        /* cmn b, #1 */
  at[2] = 0x7A410800 | wide | a << 5;                        /* ccmp a, #1, #0, eq */
  at[3] = is_signed ? 0x54000006 | (to_fail - 3) << 5 : NOP; /* b.vs fail */
  at[4] = 0xF81F0FFE;                                        /* str x30, [sp, #-16]! */
  at[DIVIDES_AT] = divide;
  at[DIVIDES_AT + 1] = then;
  at[7] = 0xF84107FE; /* ldr x30, [sp], #16 */
  at[8] = 0xD65F03C0; /* ret */
}

bool arm_check_divisions(uint32_t *code, uint32_t *stubs, const uint32_t *fail) {
  const uintptr_t page = (uintptr_t)code & -(uintptr_t)sysconf(_SC_PAGESIZE);
  if (code == NULL || stubs <= code || fail <= stubs || fail - code >= 1 << 25 ||
      mprotect((void *)page, (uintptr_t)fail - page, PROT_READ | PROT_WRITE | PROT_EXEC) != 0)
    return false;
  uint32_t *unused = stubs;
  for (uint32_t *at = code; at < stubs; at++) {
    if ((*at & 0x7FE0F800) != 0x1AC00800) /* neither sdiv nor udiv */
      continue;
    const bool is_remainder = (*at & 31) == 30;
    const uint32_t then = is_remainder ? at[1] : NOP;
    uint32_t *stub = stubs;
    while (stub < unused && (stub[DIVIDES_AT] != *at || stub[DIVIDES_AT + 1] != then))
      stub += STUB_WORDS;
    if (fail - stub < STUB_WORDS)
      return false;
    unused += stub == unused ? STUB_WORDS : 0;
    write_stub(stub, *at, then, fail);
    at[0] = 0x94000000 | (uint32_t)(stub - at); /* bl stub */
    at[1] = is_remainder ? NOP : at[1];
  }
  __builtin___clear_cache((char *)code, (char *)unused);
  return true;
}

/* The end of the comment, string or constant that begins here, or else of this character. */
static char *skip(char *at) {
  char *end = at + 1;
  if (at[0] == '/' && (at[1] == '*' || at[1] == '/')) {
    end = strstr(at + 2, at[1] == '*' ? "*/" : "\n");
    if (end == NULL)
      return at + strlen(at);
    return end + (*end == '*' ? 2 : 1);
  }
  if (*at != '"' && *at != '\'')
    return end;
  while (*end != '\0' && *end != '\n' && *end != *at)
    end += *end == '\\' && end[1] != '\0' ? 2 : 1;
  return end + (*end == *at ? 1 : 0);
}

void arm_sign_constants(char *text) {
  for (char *at = text, *end; *at != '\0'; at = skip(at)) {
    if (at[0] != '\'' || at[1] != '\\' || (at > text && at[-1] == 'L'))
      continue;
    const long value = at[2] == 'x' ? strtol(at + 3, &end, 16) : strtol(at + 2, &end, 8);
    if (*end == '\'' && value >= 128 && value < 256) {
      snprintf(at, (size_t)(end - at) + 1, "(%*ld", (int)(end - at) - 1, value - 256);
      *end = ')';
    }
  }
}
