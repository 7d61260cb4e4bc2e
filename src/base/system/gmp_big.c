/* gmp_big.c - big.h with GMP. */
#include "base/system/big.h"

#include <gmp.h>

bool big_add(big_word *sum, size_t n, const big_word *term, size_t m) {
  return mpn_add(sum, sum, (mp_size_t)n, term, (mp_size_t)m) == 0;
}

void big_digits(const big_word *word, size_t n, char *digits) {
  mpz_t number;
  mpz_get_str(digits, 10, mpz_roinit_n(number, word, (mp_size_t)n));
}
