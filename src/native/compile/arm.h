/* arm.h - makes a user's C mean the same under libtcc on Arm as on x86-64. */
#ifndef CAIRN_NATIVE_COMPILE_ARM_H
#define CAIRN_NATIVE_COMPILE_ARM_H

#include <stdint.h>

#ifdef __aarch64__
#define ARM_IS_HOST true
#else
#define ARM_IS_HOST false
#endif

/* To be compiled before and after the user's text. The caller provides cairn_divided(). */
#define ARM_BEFORE "void cairn_code(void) {}"
#define ARM_AFTER                                                                              \
  "__attribute__((section(\".text\"))) unsigned cairn_stubs[2048] = {1};"                      \
  "void cairn_divided(void); void cairn_fail(void) { cairn_divided(); }"

/* Takes the addresses of these three symbols. False if the code cannot be changed. */
bool arm_check_divisions(uint32_t *code, uint32_t *stubs, const uint32_t *fail);

/* Replaces constants such as '\xFF' by negative numbers: libtcc ignores -fsigned-char there. */
void arm_sign_constants(char *text);

#endif
