/* single_claim.h - the one claim that `cairn sim` and `cairn graph` run with a model. */
#ifndef CAIRN_DRIVER_SINGLE_CLAIM_H
#define CAIRN_DRIVER_SINGLE_CLAIM_H

#include "driver/load/loader.h"

#include "search/search.h"

/* Opens the product of the model with the one claim or formula that the options name. *product
 * is NULL if they name none; otherwise close it with ts_product_close(). False after an error
 * message. */
bool single_claim_open(struct loaded *, struct ts **product);

/* Searches for a run that the product's claim accepts: a path to an error, or a lasso. Free the
 * result with search_result_free(). */
void single_claim_search(struct loaded *, const struct ts *product, struct search_result *);

#endif
