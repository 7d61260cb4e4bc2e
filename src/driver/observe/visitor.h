/* visitor.h - observes each marking of a net, to count its tokens and to answer queries. */
#ifndef CAIRN_DRIVER_OBSERVE_VISITOR_H
#define CAIRN_DRIVER_OBSERVE_VISITOR_H

#include "net/decide/samples.h"
#include "net/query.h"
#include "net/survey.h"
#include "search/search.h"

struct visitor {
  struct net_survey *survey;
  struct net_queries *queries; /* NULL: none are answered by this search */
  bool is_of_product;          /* the states have a claim's part before the marking */
  struct net_samples *samples; /* may be NULL */
  struct search_summary summary;
};

/* Installs the visitor in a sequential or parallel search. The caller must have set the members
 * before `summary`. */
void visitor_attach(struct visitor *, struct search_options *);
/* True if one block of its summary answers every query. */
bool visitor_is_done(const struct visitor *, const void *block);

#endif
