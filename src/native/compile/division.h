/* division.h - makes integer division fail in libtcc's code for Arm, as it does on x86-64. */
#ifndef CAIRN_NATIVE_COMPILE_DIVISION_H
#define CAIRN_NATIVE_COMPILE_DIVISION_H

#include <stdbool.h>
#include <stdint.h>

#ifdef __aarch64__
#define DIVISION_IS_SILENT true
#else
#define DIVISION_IS_SILENT false
#endif

/* To be compiled before and after the user's text. The caller provides cairn_divided(). */
#define DIVISION_BEFORE "void cairn_code(void) {}"
#define DIVISION_AFTER                                                                         \
  "__attribute__((section(\".text\"))) unsigned cairn_stubs[2048] = {1};"                      \
  "void cairn_divided(void); void cairn_fail(void) { cairn_divided(); }"

/* Takes the addresses of these three symbols. False if the code cannot be changed. */
bool division_check_all(uint32_t *code, uint32_t *stubs, const uint32_t *fail);

#endif
