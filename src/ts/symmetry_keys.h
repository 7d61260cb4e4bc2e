/* symmetry_keys.h - the keys by which the members of a group are sorted (symmetry.h). */
#ifndef CAIRN_TS_SYMMETRY_KEYS_H
#define CAIRN_TS_SYMMETRY_KEYS_H

#include "ts/symmetry.h"

/* A value that concerns several members: its n roles. */
struct ts_link {
  uint32_t first, n, salt;
};

struct ts_keys {
  uint32_t of[TS_MAX_MEMBERS];
  uint32_t n_links;
  struct ts_link link[TS_MAX_FEATURES + 1]; /* with one for the state of a claim */
};

/* A state whose successors are to be represented. */
struct ts_origin {
  const uint8_t *state; /* NULL if its keys would not pay */
  struct ts_keys keys;  /* before ties are broken */
};

/* The state must be a row, which stays as it is while the origin is used. */
void symmetry_open_origin(struct ts_origin *, const struct ts_group *, const uint8_t *state,
                          uint32_t n_successors);

/* The keys of a state to which renamings apply; the arguments are those of
 * symmetry_represent().
 */
void symmetry_find_keys(const struct ts_group *, const struct ts_origin *, const uint8_t *state,
                        const uint32_t *claim_state, struct ts_keys *);

/* Sets the shortcut of a feature that has a role. `term` has space for n terms. */
void symmetry_tabulate(struct ts_feature *, const struct ts_role *, uint32_t *term, uint32_t n);

#endif
