/* sift.c - see sift.h.
 *
 * It moves *blocks*: single levels, and the runs of levels between two local minima of the
 * diagram's width. A scratch copy of a block is swapped upwards, and another downwards, until
 * the cost has grown too much. The block then moves to the best position seen.
 *
 * The cost of a level is its part of the diagram's size times its *load*, a weighted count of
 * the transitions (supports.h) that span it. A transition on levels 2 and 5 adds to the loads
 * of levels 2 to 5, since its relational product visits the nodes of all four.
 */
#include "search/symbolic/sift.h"

#include "base/bits.h"
#include "base/system/sort.h"

#include <assert.h>
#include <math.h>
#include <string.h>

enum {
  MAX_BLOCK = 32,
  MAX_EXTENSION = 6, /* the work is multiplied by the gain so far, up to this factor */
  /* A block turns back once the cost exceeds the least by this part, or by that of so many
   * average levels for each of its own. */
  SLACK_PART = 5,
  SLACK_LEVELS = 20,
  BASE_PART = 9, /* this part of the mean load is added to each load */
  ITEMS_PER_WORK = 32
};
/* A block moves only to save this much of its own cost: a partial set says too little for less.
 */
static const double MIN_SAVING = 0.5;
static const double MIN_ROUND_GAIN = 1.05;

struct load {
  double over, under; /* a level's load once the block has passed it downwards, and upwards */
  double gap;         /* the block's load, if the block is just above the level */
};

struct candidate {
  double promise;
  uint32_t first, last; /* cells */
};

struct sifter {
  struct sifting *job;
  struct arena *arena;
  struct layer *layer;
  uint32_t n, n_movable;
  uint32_t *level; /* by cell */
  struct load *load;
  double base_load, cost;
  uint32_t top, height; /* the block's first level, and its number of levels */
  uint64_t until;
};

/* ---- costs ---- */

/* Each load is first kept as its difference from that of the level above. */
static void add_support(struct sifter *s, const struct support *e) {
  const double weight = (double)e->weight;
  uint32_t top = s->n, end = 0, inside = 0;
  for (uint32_t i = 0; i < e->n; i++) {
    const uint32_t level = s->level[e->cell[i]];
    if (level - s->top < s->height) {
      inside++;
    } else {
      top = MIN_OF(level, top);
      end = level >= end ? level + 1 : end;
    }
  }
  s->load[top].over += weight;
  s->load[end].under -= weight;
  s->load[inside > 0 ? 0 : top].under += weight;
  s->load[inside > 0 ? 0 : top + 1].gap += weight;
  if (inside == 0) {
    s->load[end].over -= weight;
    s->load[end].gap -= weight;
  }
}

/* Selects a block, which may be empty, and returns the cost of the other levels. */
static double select_block(struct sifter *s, uint32_t top, uint32_t height) {
  assert(height <= MAX_BLOCK && top + height <= s->n_movable);
  const struct supports *supports = s->job->supports;
  uint64_t items = s->n;
  double cost = 1;
  s->top = top;
  s->height = height;
  memset(s->load, 0, (s->n + (size_t)2) * sizeof *s->load);
  s->load[0] = (struct load){s->base_load, s->base_load, s->base_load};
  for (uint32_t i = 0; i < s->n; i++)
    s->level[s->layer[i].cell] = i;
  for (uint32_t i = 0; i < supports->n; items += 2 + supports->at[i++].n)
    add_support(s, &supports->at[i]);
  for (uint32_t i = 0; i < s->n; i++) {
    struct load *l = &s->load[i];
    l[1] = (struct load){l[1].over + l->over, l[1].under + l->under, l[1].gap + l->gap};
    cost += s->layer[i].size * (i < top ? l->over : i >= top + height ? l->under : 0);
  }
  dd_spend(s->job->d, items / ITEMS_PER_WORK);
  return cost;
}

static double cost_of_block(const struct sifter *s, const struct layer *block, uint32_t gap) {
  double size = 0;
  for (uint32_t i = 0; i < s->height; i++)
    size += block[i].size;
  return size * s->load[gap].gap;
}

/* ---- one block ---- */

/* The spare layers hold a copy of the block, and after it the level that it has passed last. */
static struct layer *copy_block(struct sifter *s) {
  for (uint32_t i = 0; i < s->height; i++)
    layer_assign(s->job->d, &s->layer[s->n + i], &s->layer[s->top + i]);
  return s->layer + s->n;
}

static bool pass(struct sifter *s, uint32_t level, uint64_t until) {
  assert(level < s->top || level >= s->top + s->height);
  struct sifting *job = s->job;
  struct layer *block = s->layer + s->n, *other = block + s->height;
  layer_assign(job->d, other, &s->layer[level]);
  for (uint32_t i = 0; i < s->height; i++)
    if (level < s->top ? !layers_swap(&job->layers, job->d, other, block + i, until)
                       : !layers_swap(&job->layers, job->d, other - 1 - i, other, until))
      return false;
  return true;
}

static void move_block(struct sifter *s, uint32_t to) {
  assert(to + s->height <= s->n_movable);
  const struct layer *block = copy_block(s);
  for (uint32_t top = s->top; top != to; top = to < top ? top - 1 : top + 1) {
    pass(s, to < top ? top - 1 : top + s->height, UINT64_MAX);
    layer_assign(s->job->d, &s->layer[to < top ? top - 1 + s->height : top], block + s->height);
  }
  for (uint32_t i = 0; i < s->height; i++)
    layer_assign(s->job->d, &s->layer[to + i], block + i);
  s->cost = select_block(s, 0, 0);
}

struct place {
  uint32_t top;
  double cost;
};

static void explore(struct sifter *s, bool is_upward, double rest, struct place *best) {
  const struct layer *block = copy_block(s), *passed = block + s->height;
  const double slack = 1 + fmin(1.0 / SLACK_PART, (double)SLACK_LEVELS * s->height / s->n);
  struct place now = {s->top, rest + cost_of_block(s, block, s->top)};
  double least = now.cost;
  while (now.cost < slack * least &&
         (is_upward ? now.top > 0 : now.top + s->height < s->n_movable)) {
    const uint32_t level = is_upward ? --now.top : now.top++ + s->height;
    const struct load *l = &s->load[level];
    if (!pass(s, level, s->until))
      return;
    rest += is_upward ? passed->size * l->under - s->layer[level].size * l->over
                      : passed->size * l->over - s->layer[level].size * l->under;
    now.cost = rest + cost_of_block(s, block, level + (is_upward ? 0 : 1));
    least = fmin(least, now.cost);
    *best = now.cost < best->cost ? now : *best;
  }
}

static void sift_block(struct sifter *s, struct candidate c) {
  const uint32_t top = s->level[c.first];
  if (s->level[c.last] - top >= MAX_BLOCK)
    return;
  const double rest = select_block(s, top, s->level[c.last] - top + 1);
  struct place best = {top,
                       rest + (1 - MIN_SAVING) * cost_of_block(s, s->layer + top, top) - 1};
  explore(s, true, rest, &best);
  explore(s, false, rest, &best);
  if (best.top != top)
    move_block(s, best.top);
}

/* ---- all blocks ---- */

static bool has_varied(const struct layer *l) {
  for (uint32_t i = 1; i < l->first.at[l->n]; i++)
    if (l->edge[i].value != l->edge->value)
      return true;
  return false;
}

static int by_promise(const void *left, const void *right) {
  const struct candidate *a = left, *b = right;
  if (a->promise != b->promise)
    return a->promise < b->promise ? 1 : -1;
  return (a->first > b->first) - (a->first < b->first);
}

/* Single levels come first, by how much their paths part or meet. */
static uint32_t list_candidates(const struct sifter *s, struct candidate *list) {
  uint32_t n = 0;
  for (const struct layer *l = s->layer, *top = l, *end = l + s->n_movable; l < end; l++) {
    const double edges = l->first.at[l->n], children = l + 1 < end ? l[1].n : 1;
    if (has_varied(l))
      list[n++] =
          (struct candidate){(2 * edges - l->n - children) / sqrt(edges), l->cell, l->cell};
    if (l + 1 == end || (l + 2 < end && l[1].n <= l->n && l[1].n < l[2].n)) {
      if (top < l)
        list[n++] = (struct candidate){-1.0 / top->n, top->cell, l->cell};
      top = l + 1;
    }
  }
  sort_items(list, n, sizeof *list, by_promise);
  return n;
}

static void sift_all(struct sifter *s) {
  struct sifting *job = s->job;
  struct candidate *list = ARENA_ARRAY(s->arena, 2 * (size_t)s->n, struct candidate);
  const uint64_t began = job->d->work;
  const double before = select_block(s, 0, 0);
  s->cost = before;
  double last = INFINITY;
  s->until = began + job->work;
  while (s->cost * MIN_ROUND_GAIN < last && job->d->work < s->until) {
    last = s->cost;
    for (uint32_t i = 0, n = list_candidates(s, list); i < n && job->d->work < s->until; i++) {
      sift_block(s, list[i]);
      s->until = began + (uint64_t)((double)job->work * fmin(MAX_EXTENSION, before / s->cost));
    }
  }
  if (job->shuffles) {
    uint64_t random = began;
    select_block(s, (uint32_t)(bits_next_random(&random) % s->n_movable), 1);
    move_block(s, (uint32_t)(bits_next_random(&random) % s->n_movable));
  }
  job->gain = before / s->cost;
}

static void run(void *sifter) {
  struct sifter *s = sifter;
  struct sifting *job = s->job;
  const struct ts_stepper *stepper = job->supports->stepper;
  s->n = job->d->n_levels;
  s->n_movable = s->n - (job->cell[s->n - 1] == stepper_control_cell(stepper) ? 1 : 0);
  if (s->n_movable < 2 || !layers_copy(&job->layers, job->d, job->set, job->cell, MAX_BLOCK + 1,
                                       job->d->work + job->work))
    return;
  s->layer = job->layers.at;
  s->arena = arena_open_nested(job->d->arena);
  s->level = ARENA_ARRAY(s->arena, stepper_cells(stepper), uint32_t);
  s->load = ARENA_ARRAY(s->arena, s->n + (size_t)2, struct load);
  select_block(s, 0, 0);
  for (uint32_t i = 0; i < s->n; i++)
    s->base_load += (1 + s->load[i].under) / s->n / BASE_PART;
  sift_all(s);
}

enum dd_status sift_set(struct sifting *job) {
  struct sifter s = {.job = job};
  const enum dd_status status = dd_run(job->d, run, &s);
  if (s.arena != NULL)
    arena_close(s.arena);
  return status == DD_NO_MEMORY ? DD_FINE : status;
}
