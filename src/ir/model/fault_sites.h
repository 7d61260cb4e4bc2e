/* fault_sites.h - the visits of expressions, effects and messages, for fault_order.c. */
#ifndef CAIRN_IR_MODEL_FAULT_SITES_H
#define CAIRN_IR_MODEL_FAULT_SITES_H

#include "ir/model/faults.h"

/* These become the flags of struct ts_fault. */
enum site_kind {
  SITE_ERROR,
  SITE_INDEX,
  SITE_CHANNEL,
  SITE_INDEX_OR_CHANNEL,
  SITE_EXCLUSIVE,
  SITE_ASSERTION,
  SITE_TRACE,
  SITE_REJECTION,
  SITE_ABORT,
  SITE_CAPACITY,
  SITE_LIMIT,
  SITE_OVERFLOW
};

struct fault_site {
  const void *construct;
  struct span span;
  enum site_kind kind;
  enum ir_numbered which;
  bool is_safe; /* it gets IR_NO_CHECK */
  const struct ts_spin_text *spin_text;
  const char *shown; /* the message, if the formatted text is only the key; or NULL */
};
#define SITE(...) (&(const struct fault_site){.construct = __VA_ARGS__})

/* Lists a fault with its message, unless it has a number already. */
void sites_add(struct ir_faults *, const struct fault_site *, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

void sites_expr(struct ir_faults *, const struct ir_expr *); /* accepts NULL */
void sites_effects(struct ir_faults *, const struct ir_effect *, uint32_t n);

/* A value on its way into a variable or a field. */
struct site_value {
  struct span span;
  struct ir_range range;
  const struct ir_expr *expr; /* NULL if it is no expression */
  bool is_offered;            /* in a rendezvous, which may not take place */
};
/* Its conversion for a variable, and for field i of a channel; its assignment to a target. */
void sites_fit(struct ir_faults *, const void *construct, struct site_value,
               const struct ir_variable *);
void sites_field(struct ir_faults *, struct site_value, const struct ir_operation *,
                 const struct ir_channel *, uint32_t i);
void sites_store(struct ir_faults *, const struct ir_expr *target, struct site_value);
/* An option that its d_step may pass over. */
void sites_option(struct ir_faults *, const struct ir_edge *);

/* The `xr` and `xs` claims that a use of the channel may violate. */
void sites_exclusive(struct ir_faults *, const struct ir_expr *channel);
/* Those, and the lookup. Returns the channel if it is constant, and else one of each kind. */
struct site_channels {
  const struct ir_channel *const *at;
  uint32_t n;
};
struct site_channels sites_channel(struct ir_faults *, const struct ir_expr *channel);
/* Those of the first n values that a receive compares. */
void sites_matches(struct ir_faults *, const struct ir_operation *, uint32_t n);

#endif
