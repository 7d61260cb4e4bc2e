/* rebuild.h - reconstructs states by firing the events on their paths from known states.
 *
 * States can be reconstructed singly or together. In the second case the requested paths are
 * gathered into a tree, a part of the search's spanning tree, which is walked depth-first so
 * that shared prefixes are fired only once. Westergaard et al. leave this variant of ComBack
 * open.
 */
#ifndef CAIRN_STORE_BACK_REBUILD_H
#define CAIRN_STORE_BACK_REBUILD_H

#include "store/back/back.h"

#define REBUILD_NONE UINT32_MAX

struct rebuild_node {
  uint64_t state;
  uint32_t parent;       /* a node; REBUILD_NONE: the state is known */
  uint32_t heavy, light; /* the child with the most requested nodes; a list of the others */
  uint32_t next;         /* the next node in its parent's `light` list */
  uint32_t requested;    /* requested nodes in this subtree */
  uint32_t request;      /* the list of requests for this state */
  uint32_t event;        /* the event that leads here from the parent */
};

/* A request to compare a state with a row of the caller's batch. */
struct rebuild_request {
  uint32_t row, next;
};

enum { REBUILD_ROWS = 34 }; /* those in use during a walk, and one to fire into */

/* A cache of recently used states (section 6.5 of the paper), direct-mapped by id. */
struct rebuild_cache {
  uint64_t slots;
  uint32_t slot_bytes; /* bytes per slot */
  uint64_t *state;     /* id + 1; 0: free */
  uint8_t *packed;
};

struct rebuild {
  struct back *back;
  struct rebuild_node *node;
  uint64_t n, capacity; /* nodes */
  uint32_t *slot;       /* hash table from state to node + 1, of 2 * capacity slots */
  struct rebuild_request *request;
  uint64_t n_requests, request_capacity;
  uint32_t *first; /* [request_capacity]: the first node of each path that was added */
  uint64_t n_paths;
  uint64_t *path; /* [capacity]: the states on the path of rebuild_state() */
  uint8_t *rows;  /* REBUILD_ROWS rows */
  uint8_t *row[REBUILD_ROWS];
  uint32_t length[REBUILD_ROWS];
  struct rebuild_cache cache;
  bool was_full; /* a request did not fit, so the arrays should grow */
};

/* `cached` is the size of the cache, in states. False if the budget is exhausted; it can still
 * be closed. */
[[nodiscard]] bool rebuild_open(struct rebuild *, struct back *, uint64_t cached);
void rebuild_close(struct rebuild *);

/* Reconstructs a state into a row of the shape's stride, and returns its length. */
uint32_t rebuild_state(struct rebuild *, uint64_t state, uint8_t *row);

/* rebuild_compare() tests whether a row equals a state that is not known, by undoing the events
 * of the state's path, starting from the row (variant 3 of the paper). The answer is
 * REBUILD_OTHER as soon as an event cannot have led there, and REBUILD_UNDECIDED if one cannot
 * be undone. It requires rebuild_can_undo(). */
enum rebuild_answer { REBUILD_OTHER, REBUILD_SAME, REBUILD_UNDECIDED };
enum rebuild_answer rebuild_compare(struct rebuild *, uint64_t state, const uint8_t *row,
                                    uint32_t length);
bool rebuild_can_undo(const struct rebuild *);

/* Requests a state that is not known, for this row. False if the arrays are full and
 * rebuild_all() must be called first. If it fails with no requests pending, the path is too
 * long. */
bool rebuild_add(struct rebuild *, uint64_t state, uint32_t row);
/* Reconstructs all requested states and clears the requests. `found` is called with each state
 * and the head of its list in r->request. */
void rebuild_all(struct rebuild *,
                 void (*found)(void *context, uint64_t state, uint32_t request,
                               const uint8_t *row, uint32_t length),
                 void *context);

/* The packed form of a cached state, or NULL. */
static inline const uint8_t *rebuild_cached(const struct rebuild *r, uint64_t state) {
  const struct rebuild_cache *c = &r->cache;
  if (c->slots == 0 || c->state[state % c->slots] != state + 1)
    return NULL;
  return c->packed + state % c->slots * c->slot_bytes;
}
/* Puts a packed state into the cache. */
void rebuild_keep(struct rebuild *, uint64_t state, const uint8_t *packed, uint32_t bytes);

#endif
