/* no_icu_data.c - stands in for ICU's 30 MB of tables in the program of `make dist`.
 *
 * libxml2 asks ICU only for encodings that iconv lacks. ICU finds no valid data here, and so
 * libxml2 reports such an encoding as unsupported.
 */
#include <unicode/utypes.h>

const uint64_t U_ICUDATA_ENTRY_POINT[8] = {0};
