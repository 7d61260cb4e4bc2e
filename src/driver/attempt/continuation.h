/* continuation.h - completes a witness, the path to a state near an error, to a counterexample.
 */
#ifndef CAIRN_DRIVER_ATTEMPT_CONTINUATION_H
#define CAIRN_DRIVER_ATTEMPT_CONTINUATION_H

#include "driver/attempt/attempt.h"

/* Searches on from the end of the witness, in the attempt's system. Renumbers the witness if
 * that is of the model alone. True if the result then has an error, whose trail is yet to be
 * adopted. The result must be empty, and is to be freed in any case. */
bool continuation_search(const struct attempt *, struct search_trail *witness,
                         bool is_of_product, struct search_result *);
/* Puts the witness in front of the result's trail. False if memory ran out. */
bool continuation_prepend(struct search_result *, const struct search_trail *witness);
/* search_adopt_trail(), with the attempt's system and limits. */
bool continuation_adopt(const struct attempt *, struct search_result *, bool shortens);

#endif
