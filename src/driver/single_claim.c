/* single_claim.c - the claim of `cairn sim` and `cairn graph`. See single_claim.h. */
#include "driver/single_claim.h"

#include "driver/attempt/system.h"
#include "driver/load/claim_names.h"

#include "base/exit_status.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "store/store.h"
#include "ts/product/product.h"

/* A claim `is_requested` if an option such as --ltl created it. */
bool single_claim_open(struct loaded *l, struct ts **product) {
  const struct config_properties *asked = &l->config.properties;
  const struct ts_shape *shape = l->ts->shape;
  const struct claim *claim = NULL;
  const char *why = NULL;
  *product = NULL;
  why = claim_names_unknown(l->arena, shape, asked->claims);
  if (why != NULL)
    return loaded_fail(l, EXIT_INVALID, "%s", why);
  for (uint32_t i = 0; i < shape->n_claims; i++) {
    if (!shape->claim[i].is_requested && !claim_names_given(asked->claims, &shape->claim[i]))
      continue;
    if (shape->claim[i].continues_file) {
      fprintf(l->o->messages, "warning: %s is ignored: this command runs only one claim\n",
              shape->claim[i].description);
      continue;
    }
    if (claim != NULL)
      return loaded_fail(l, EXIT_INVALID,
                         "only one claim at a time can run with the model: leave out --%s",
                         shape->claim[i].is_requested ? "ltl" : "claim");
    claim = &shape->claim[i];
  }
  if (claim == NULL)
    return !(asked->selects_claim || asked->formulas.is_given) ||
           loaded_fail(l, EXIT_INVALID, "the model has no such claim");
  *product = ts_product_open(l->ts, claim, l->budget, &why);
  return *product != NULL ||
         loaded_fail(l, EXIT_INCONCLUSIVE, "%s", system_why_no_product(l, claim, why));
}

/* Uses strongly connected components if the claim can accept cycles, and otherwise
 * breadth-first search. */
void single_claim_search(struct loaded *l, const struct ts *product,
                         struct search_result *result) {
  const bool cycles = product->shape->product_of->has_cycles;
  const struct search_options options = {.engine = cycles ? engine_by_name("scc") : NULL,
                                         .order.kind = frontier_by_name(cycles ? "dfs" : "bfs"),
                                         .store.kind = store_by_name("full"),
                                         .parents = true};
  search_run(product, &options, l->budget, result);
}
