/* farkas.c - bounds the places of a Petri net by token sums that never grow, found with
 * Farkas's algorithm.
 *
 * A sum with non-negative place weights never grows if no transition adds more to it than it
 * takes. A place of weight w then holds at most the sum's initial value divided by w. Such
 * weight vectors form a cone, cut by one half-space per transition, and one of its extreme rays
 * gives the tightest bound of each place.
 *
 * The rays are found as in Colom and Silva, "Convex geometry and semiflows in P/T nets", 1991,
 * which improves the algorithm for invariants. It starts with one ray per place and takes the
 * transitions in turn. Rays that a transition increases are replaced by their combinations with
 * rays that it decreases, scaled so that its effect cancels. Only adjacent rays are combined
 * (Fukuda and Prodon, "Double description method revisited", 1996): those whose joint support
 * contains the support of no third ray. All other combinations are redundant.
 *
 * There can be exponentially many rays. At the limit of memory or work, rays that some
 * transition still increases are dropped. The rest is incomplete, but sound.
 */
#include "net/farkas.h"

#include "base/bits.h"

#include <stdckdint.h>
#include <string.h>

enum {
  FARKAS_PLACES = 256,
  FARKAS_TRANSITIONS = 1024,
  FARKAS_RAYS = 1024,      /* the most rays at a time */
  FARKAS_WORK = 40000000u, /* words and numbers read: about a twentieth of a second */
  FARKAS_ARENA = 4u << 20  /* bytes of all rays */
};

/* `value` has the weight of each place, then each transition's change of the sum, divided by
 * their common divisor. `support` has a bit for each place of non-zero weight, and for each
 * processed transition that decreases the sum. */
struct ray {
  uint64_t *support;
  int64_t *value;
};

struct farkas {
  const struct net *net;
  struct arena *arena;
  uint32_t width, words;   /* values of a ray, words of a support */
  struct ray *ray;         /* [FARKAS_RAYS] */
  uint32_t n, n_allocated; /* rays in use; rays whose arrays are allocated */
  uint32_t max_rays;       /* rays that fit into the memory limit */
  uint64_t work;
};

bool farkas_is_small(const struct net *net) {
  return net->n_places <= FARKAS_PLACES && net->n_transitions <= FARKAS_TRANSITIONS;
}

/* Appends a ray with an empty support and undefined values. NULL if the limit is reached. */
static struct ray *add_ray(struct farkas *f) {
  if (f->n == f->max_rays)
    return NULL;
  struct ray *ray = &f->ray[f->n++];
  if (f->n > f->n_allocated) {
    ray->value = ARENA_ARRAY(f->arena, f->width, int64_t);
    ray->support = ARENA_ARRAY(f->arena, f->words, uint64_t);
    f->n_allocated = f->n;
  }
  memset(ray->support, 0, f->words * sizeof *ray->support);
  return ray;
}

/* Removes ray i by swapping it with the last one. */
static void drop_ray(struct farkas *f, uint32_t i) {
  struct ray ray = f->ray[i];
  f->ray[i] = f->ray[--f->n];
  f->ray[f->n] = ray;
}

/* Adds the initial rays, each with weight 1 for a single place. */
static void add_unit_rays(struct farkas *f, const struct changes *change) {
  for (uint32_t i = 0; i < f->net->n_places; i++) {
    struct ray *ray = add_ray(f);
    if (ray == NULL)
      return;
    memset(ray->value, 0, f->width * sizeof *ray->value);
    ray->value[i] = 1;
    bits_set(ray->support, i);
    for (uint32_t k = change->place_start[i]; k < change->place_start[i + 1]; k++)
      ray->value[f->net->n_places + change->by_place[k].transition] = change->by_place[k].by;
  }
}

/* ---- sums ---- */

static int64_t gcd(int64_t a, int64_t b) {
  while (b != 0) {
    int64_t rest = a % b;
    a = b;
    b = rest;
  }
  return a < 0 ? -a : a;
}

static void reduce(struct farkas *f, int64_t *value) {
  int64_t common = 0;
  for (uint32_t i = 0; i < f->width && common != 1; i++)
    common = gcd(common, value[i]);
  for (uint32_t i = 0; i < f->width && common > 1; i++)
    value[i] /= common;
}

/* Combines two rays into `value` so that entry `at` becomes 0. False on overflow. */
static bool combine(struct farkas *f, int64_t *value, const struct ray *grows,
                    const struct ray *shrinks, uint32_t at) {
  int64_t common = gcd(grows->value[at], shrinks->value[at]);
  int64_t a = -(shrinks->value[at] / common), b = grows->value[at] / common, x, y;
  bool overflows = false;
  for (uint32_t i = 0; i < f->width; i++) {
    overflows |= ckd_mul(&x, grows->value[i], a);
    overflows |= ckd_mul(&y, shrinks->value[i], b);
    overflows |= ckd_add(&value[i], x, y);
    overflows |= value[i] == INT64_MIN; /* cannot be negated */
  }
  f->work += f->width;
  if (!overflows)
    reduce(f, value);
  return !overflows;
}

/* True if no other of the first n rays has its support within the union of a's and b's. */
static bool are_adjacent(struct farkas *f, uint32_t a, uint32_t b, uint32_t n) {
  const uint64_t *of_a = f->ray[a].support, *of_b = f->ray[b].support;
  for (uint32_t i = 0; i < n; i++) {
    const uint64_t *support = f->ray[i].support;
    uint32_t k = 0;
    while (k < f->words && (support[k] & ~(of_a[k] | of_b[k])) == 0)
      k++;
    f->work += k + 1;
    if (k == f->words && i != a && i != b)
      return false;
  }
  return true;
}

/* ---- transitions ---- */

/* The entry of the transition that needs the fewest combinations, or TS_NONE if no transition
 * increases any ray. */
static uint32_t next_transition(struct farkas *f) {
  uint32_t best = TS_NONE;
  uint64_t fewest = UINT64_MAX;
  for (uint32_t t = f->net->n_places; t < f->width; t++) {
    uint64_t grow = 0, shrink = 0;
    for (uint32_t i = 0; i < f->n; i++) {
      if (f->ray[i].value[t] > 0)
        grow++;
      if (f->ray[i].value[t] < 0)
        shrink++;
    }
    if (grow > 0 && grow * shrink < fewest) {
      fewest = grow * shrink;
      best = t;
    }
  }
  f->work += (uint64_t)f->n * f->net->n_transitions;
  return best;
}

/* Adds the combinations of adjacent rays, among the first n, that cancel entry t. False if the
 * limit of memory or work was reached. */
static bool add_sums(struct farkas *f, uint32_t t, uint32_t n) {
  for (uint32_t a = 0; a < n; a++) {
    for (uint32_t b = 0; b < n && f->ray[a].value[t] > 0; b++) {
      if (f->ray[b].value[t] >= 0)
        continue;
      if (f->work > FARKAS_WORK)
        return false;
      if (!are_adjacent(f, a, b, n))
        continue;
      struct ray *sum = add_ray(f);
      if (sum == NULL)
        return false;
      for (uint32_t k = 0; k < f->words; k++)
        sum->support[k] = f->ray[a].support[k] | f->ray[b].support[k];
      if (!combine(f, sum->value, &f->ray[a], &f->ray[b], t))
        f->n--;
    }
  }
  return true;
}

/* Drops the rays whose entry t is positive, and adds t to the support where it is negative. */
static void cut(struct farkas *f, uint32_t t) {
  for (uint32_t i = f->n; i-- > 0;) {
    if (f->ray[i].value[t] > 0)
      drop_ray(f, i);
    else if (f->ray[i].value[t] < 0)
      bits_set(f->ray[i].support, t);
  }
}

/* Cuts the cone by each transition in turn. If a limit ends this early, keeps only the rays
 * that no transition increases. */
static void find_rays(struct farkas *f) {
  bool more = true;
  for (uint32_t t; more && (t = next_transition(f)) != TS_NONE;) {
    more = add_sums(f, t, f->n);
    cut(f, t);
  }
  for (uint32_t t = f->net->n_places; t < f->width && !more; t++)
    cut(f, t);
}

/* ---- bounds ---- */

/* Lowers the bound of each place of the ray to the sum's initial value over the place's
 * weight. */
static void tighten_bounds(const struct farkas *f, const struct ray *ray, uint32_t *bound) {
  uint64_t sum = 0, product;
  for (uint32_t i = 0; i < f->net->n_places; i++) {
    bool overflows =
        ckd_mul(&product, (uint64_t)ray->value[i], (uint64_t)f->net->place[i].initial);
    if (overflows || ckd_add(&sum, sum, product))
      return;
  }
  for (uint32_t i = 0; i < f->net->n_places; i++)
    if (ray->value[i] > 0 && sum / (uint64_t)ray->value[i] < bound[i])
      bound[i] = (uint32_t)(sum / (uint64_t)ray->value[i]);
}

static void find(struct farkas *f, const struct net *net, const struct changes *change) {
  uint32_t width = net->n_places + net->n_transitions;
  struct arena *arena = arena_open_nested(net->arena);
  *f = (struct farkas){.net = net, .arena = arena, .width = width, .words = (width + 63) / 64};
  uint32_t capacity = FARKAS_ARENA / (uint32_t)(8 * (f->width + f->words) + 1);
  f->max_rays = MIN_OF(capacity, FARKAS_RAYS);
  f->ray = ARENA_ARRAY(arena, f->max_rays, struct ray);
  add_unit_rays(f, change);
  find_rays(f);
}

void farkas_bounds(const struct net *net, const struct changes *change, uint32_t *bound) {
  struct farkas f;
  find(&f, net, change);
  for (uint32_t i = 0; i < f.n; i++)
    tighten_bounds(&f, &f.ray[i], bound);
  arena_close(f.arena);
}

/* True if some transition decreases the ray's sum; by now none increases it. */
static bool shrinks(const struct farkas *f, const struct ray *ray) {
  uint32_t t = f->net->n_places;
  while (t < f->width && ray->value[t] == 0)
    t++;
  return t < f->width;
}

uint32_t farkas_sums(const struct net *net, struct farkas_sum *sum, uint32_t max) {
  struct farkas f;
  struct changes change;
  uint32_t n = 0;
  change_make(&change, net);
  find(&f, net, &change);
  for (uint32_t i = 0; i < f.n && n < max; i++) {
    if (!shrinks(&f, &f.ray[i]))
      continue;
    int64_t *value = ARENA_ARRAY(net->arena, f.width, int64_t);
    memcpy(value, f.ray[i].value, f.width * sizeof *value);
    sum[n++] = (struct farkas_sum){value, value + net->n_places};
  }
  arena_close(f.arena);
  return n;
}
