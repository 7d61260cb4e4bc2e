/* flatten.h - converts a model with instances to one with fixed processes. Each possible
 * instance, that is, each template in each process slot, becomes a process of its own. Private
 * to src/ir. */
#ifndef CAIRN_IR_VALUES_FLATTEN_H
#define CAIRN_IR_VALUES_FLATTEN_H

#include "ir/deps/channel_alias.h"

struct flat_instance {
  const struct ir_instance *instance;
  uint32_t number;                   /* its process slot */
  bool is_sole_template;             /* no other template can occupy that slot */
  struct ir_channel *const *channel; /* its own channels, in the model's order */
  const bool *has_fixed_handle;      /* [own channel]: its variable always holds its number */
  const struct ir_effect *start;     /* the effects that run when it is created */
  /* [edge]: an index check or an xr/xs check was dropped from it */
  const bool *check_dropped;
};

struct flat_model {
  /* both have the same slots; offsets in `plain` count from the start of the state */
  const struct ir_model *original, *plain;
  const struct flat_instance *instance; /* [process of `plain`] */
  const uint32_t *first; /* [process slot]: its first instance; n_slots + 1 entries */
  const struct ir_actions *actions; /* numbered as before, with the processes of `plain` */
  /* [action]: the channel of its operation if that is constant, or NULL */
  const struct ir_channel *const *constant;
  const struct alias *which; /* [action]: its possible channels, in the original model */
  uint32_t n_global_channels;
  struct ir_channel *const *global_channel; /* [channel number - 1] */
};

/* Flattens a model after ir_layout(), in its arena. Expressions about the existence or location
 * of other processes, or about channels whose number is unknown, are left as they are. With
 * `reachable_only`, the result need hold only in reachable states, where a variable that is
 * never assigned keeps its initial value. */
const struct flat_model *flatten_model(const struct ir_model *, const struct ir_actions *,
                                       bool reachable_only);

/* True if the expression cannot be evaluated from the slots of a partial state. */
bool flatten_is_opaque(const struct ir_expr *);

#endif
