/* defines.c - see defines.h. */
#include "lang/defines.h"

#include "base/diag.h"

#include <string.h>
#include <strings.h>

/* True of ALGO1 and ALGO2: the first may select the #else of the second. */
static bool are_alternatives(const char *a, const char *b) {
  static const char digits[] = "0123456789";
  const size_t stem = strcspn(a, digits);
  return a[stem] != '\0' && strncmp(a, b, stem) == 0 && strspn(b + stem, digits) > 0 &&
         strcmp(a + stem + strspn(a + stem, digits), b + stem + strspn(b + stem, digits)) == 0;
}

/* True of NDEBUG and DEBUG, or UNSAFE and SAFE. */
static bool negates(const char *a, const char *b) {
  static const char *const prefix[] = {"N", "NO", "NON", "NOT", "UN", "IN", "DIS"};
  for (size_t i = 0; i < COUNT_OF(prefix); i++) {
    const size_t n = strlen(prefix[i]);
    if (strncasecmp(a, prefix[i], n) == 0 && strcmp(a + n + (a[n] == '_' ? 1 : 0), b) == 0)
      return true;
  }
  return false;
}

const char *defines_intended(const char *define, const char *const *macro, uint32_t n) {
  const size_t length = strcspn(define, "=");
  char name[DIAG_COMPARED];
  snprintf(name, sizeof name, "%.*s", (int)length, define);
  for (uint32_t i = 0; i < n; i++)
    if (strcasecmp(macro[i], name) == 0)
      return macro[i];
  const char *closest = diag_closest(name, macro, n);
  const bool is_switch = define[length] == '\0';
  if (closest != NULL && is_switch &&
      (are_alternatives(name, closest) || negates(name, closest) || negates(closest, name)))
    return NULL;
  return closest;
}
