/* profile.c - counts the values of each declaration in a sample of states. See profile.h.
 *
 * A scalar of up to eight bits has a bitmap. Any other row keeps the SKETCH smallest hashes of
 * its values, which count them exactly up to that number, and estimate them beyond it
 * (Bar-Yossef and others, "Counting distinct elements in a data stream", 2002).
 *
 * Trends come from snapshots, which are taken whenever the states have doubled. The older of
 * the last two is from between a quarter and a half of the search. A breadth-first search may
 * have raised a counter only a few times by then. A short random walk, which goes much deeper,
 * tells that from a small variable. The walk also shows that a counter is still growing if a
 * depth-first probe has raised it, and other searches have had all the time since.
 */
#include "ts/describe/profile.h"

#include "ts/describe/explain.h"
#include "ts/events.h"
#include "ts/list.h"
#include "ts/sets.h"

#include "base/bits.h"
#include "base/system/sort.h"

#include <pthread.h>
#include <string.h>
#include <xxhash.h>

enum {
  SKETCH = 256,
  MAX_GAP = 512, /* a sample costs about as much as five states */
  RAMP = 256,    /* the gap grows by one after this many states of up to WIDE slots */
  WIDE = 128,
  DENSE = 1 << 18,  /* on request, all states are sampled until this many slots are read */
  BUDGET_PART = 64, /* the most it takes of the free memory, unless the profile was asked for */
  MAX_WORK = 1 << 22, /* actions that are examined in search of counters */
  WALK_PART = 64, /* the random walk takes a step for this many states, within these bounds: */
  MIN_WALK = 2000,
  MAX_WALK = 1 << 15,
  MAX_WALK_GUARDS = 1 << 26, /* steps times actions, since a step may test each action */
  WALK_ROWS = 32,
  WALK_GAP = 7, /* steps between two states that it looks at */
  MAX_TICKS = 16,
  MANY_VALUES = 100, /* so many, or 1/16 of the span, show a counter and not a set of bits */
  FEW_VALUES = 10,   /* show no trend */
  MANY_RECORDS = 32, /* random values extend the range of a walk less often */
  BYTE_VALUES = 256,
  RESIDUES = 251 /* a prime, so that a counter takes all of them, whatever its step */
};

/* One instance of a row. */
struct part {
  const struct ts_variable *variable;
  const struct ts_channel *channel; /* may be NULL */
  uint32_t row;
};

/* The least and the greatest value, and a gap between them that has none. The gap keeps a
 * marker, such as 255 for "no process", from making the range seem wide. */
struct range {
  int64_t low, high, gap_low, gap_high; /* the gap excludes its ends */
  bool has_values;
};

struct snapshot {
  uint64_t values, span, extent;
};

struct tally {
  uint32_t *hash, n;  /* ascending; NULL: the bitmap counts the values */
  uint64_t bitmap[4]; /* else it has the residues of the elements */
  struct range sampled, walked;
  struct snapshot earlier[2];    /* the older first */
  bool is_walked;                /* the random walk watches it */
  uint32_t records, last_record; /* how often the walk has widened its range; the last step */
};

struct profile {
  const struct ts_shape *shape;
  struct budget *budget;
  size_t bytes, sketch_bytes;
  pthread_mutex_t lock;
  bool is_dense;
  uint64_t samples, states, next_snapshot;
  uint32_t n_parts, n_rows;
  uint32_t steps, ticks; /* count the random walk's progress */
  struct part *part;
  struct tally *tally;
  struct profile_row *row, *ranked;
  uint32_t *sketches;
  struct midway *midway; /* may be NULL */
};

/* ---- ranges ---- */

static uint64_t extent_of(const struct range *r) {
  return r->has_values ? (uint64_t)(r->high - r->low) + 1 : 0;
}

/* The extent without the gap. A gap may also be due to sampling, so this can only rule growth
 * out. */
static uint64_t span_of(const struct range *r) {
  return r->has_values ? extent_of(r) - (uint64_t)(r->gap_high - r->gap_low - 1) : 0;
}

/* A value in the gap leaves the larger part of that. */
static void range_add(struct range *r, int64_t value) {
  if (!r->has_values)
    *r = (struct range){value, value, value, value + 1, true};
  const int64_t from = MIN_OF(value, r->high), to = MAX_OF(value, r->low);
  if (value > r->gap_low && value < r->gap_high) {
    *(value - r->gap_low > r->gap_high - value ? &r->gap_high : &r->gap_low) = value;
  } else if (to - from > r->gap_high - r->gap_low) {
    r->gap_low = from;
    r->gap_high = to;
  }
  r->low = MIN_OF(value, r->low);
  r->high = MAX_OF(value, r->high);
}

/* ---- rows ---- */

/* The name without its process. */
static const char *own_name(const struct ts_variable *v) {
  const struct ts_owner *owner = v->scope.owner;
  return v->is_location ? "" : v->name + (owner == NULL ? 0 : strlen(owner->name) + 1);
}

/* 0 if both stem from one declaration. Without a position, each is a row of its own. */
static int compare_declarations(const struct part *x, const struct part *y) {
  const struct ts_position *p = &x->variable->position, *q = &y->variable->position;
  if ((p->file == NULL) != (q->file == NULL))
    return p->file == NULL ? -1 : 1;
  if (p->file == NULL)
    return (x->variable > y->variable) - (x->variable < y->variable);
  if (p->line != q->line || p->column != q->column)
    return (p->line != q->line ? p->line < q->line : p->column < q->column) ? -1 : 1;
  if ((x->channel == NULL) != (y->channel == NULL))
    return x->channel == NULL ? -1 : 1;
  if (x->variable->is_location != y->variable->is_location)
    return x->variable->is_location ? -1 : 1;
  const int order = strcmp(p->file, q->file);
  return order != 0 || x->channel != NULL
             ? order
             : strcmp(own_name(x->variable), own_name(y->variable));
}

static int compare_parts(const void *a, const void *b) {
  const struct part *x = a, *y = b;
  const int order = compare_declarations(x, y);
  return order != 0 ? order : (x->variable > y->variable) - (x->variable < y->variable);
}

/* A channel is represented by the variable that counts its messages. A monitor is left out,
 * since it would pass for a counter that keeps growing. */
static void list_parts(struct profile *p) {
  const struct ts_shape *shape = p->shape;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    const struct ts_channel *c =
        v->channel == 0 ? NULL : &ts_notes(shape)->channel[v->channel - 1];
    if (v->n_slots > 0 && shape->slot[v->first_slot].bits > 0 && !v->is_monitor &&
        (c == NULL || c->count == v->first_slot))
      p->part[p->n_parts++] = (struct part){v, c, 0};
  }
  sort_items(p->part, p->n_parts, sizeof *p->part, compare_parts);
}

static struct profile_row row_of(const struct part *part) {
  const struct ts_variable *v = part->variable;
  return (struct profile_row){.variable = v,
                              .name = part->channel != NULL ? part->channel->name : v->name,
                              .kind = part->channel != NULL ? PROFILE_CHANNEL
                                      : v->is_location      ? PROFILE_PROCESS
                                      : v->n_slots > 1      ? PROFILE_ARRAY
                                                            : PROFILE_VARIABLE,
                              .capacity = part->channel != NULL ? part->channel->capacity : 0,
                              .has_names = v->values != NULL && !v->is_location &&
                                           !v->is_unit && part->channel == NULL};
}

static bool needs_sketch(const struct profile *p, const struct part *part) {
  return part->channel != NULL || part->variable->n_slots > 1 ||
         p->shape->slot[part->variable->first_slot].bytes > 1;
}

/* Groups the parts into rows. False if the sketches do not fit in `allowed` bytes. */
static bool open_rows(struct profile *p, uint64_t allowed) {
  size_t n = 0;
  for (uint32_t i = 0; i < p->n_parts; i++) {
    if (i == 0 || compare_declarations(&p->part[i - 1], &p->part[i]) != 0) {
      p->row[p->n_rows++] = row_of(&p->part[i]);
      p->tally[p->n_rows - 1].n = 0;
    }
    p->part[i].row = p->n_rows - 1;
    p->row[p->n_rows - 1].instances++;
    n += needs_sketch(p, &p->part[i]) && p->tally[p->n_rows - 1].n++ == 0 ? 1 : 0;
  }
  p->sketch_bytes = (n * SKETCH + 1) * sizeof *p->sketches;
  if (p->sketch_bytes <= allowed)
    p->sketches = budget_alloc(p->budget, BUDGET_OTHER, p->sketch_bytes);
  n = 0;
  for (uint32_t i = 0; i < p->n_rows && p->sketches != NULL; i++)
    if (p->tally[i].n > 0)
      p->tally[i] = (struct tally){.hash = p->sketches + SKETCH * n++};
  return p->sketches != NULL;
}

struct profile *profile_open(const struct ts_shape *shape, struct budget *budget,
                             bool is_dense) {
  const size_t n = shape->n_variables;
  const size_t bytes =
      sizeof(struct profile) +
      n * (sizeof(struct part) + sizeof(struct tally) + 2 * sizeof(struct profile_row));
  const uint64_t allowed = budget_left_nominal(budget) / (is_dense ? 2 : BUDGET_PART);
  struct profile *p = bytes > allowed ? NULL : budget_alloc(budget, BUDGET_OTHER, bytes);
  if (p == NULL)
    return NULL;
  *p = (struct profile){.shape = shape, .budget = budget, .bytes = bytes, .is_dense = is_dense};
  p->part = (struct part *)(void *)(p + 1);
  p->tally = (struct tally *)(void *)(p->part + n);
  p->row = (struct profile_row *)(void *)(p->tally + n);
  p->ranked = p->row + n;
  pthread_mutex_init(&p->lock, NULL);
  list_parts(p);
  if (!open_rows(p, allowed - bytes)) {
    profile_close(p);
    return NULL;
  }
  p->midway = midway_open(shape, budget, allowed - bytes - p->sketch_bytes);
  return p;
}

void profile_close(struct profile *p) {
  if (p == NULL)
    return;
  pthread_mutex_destroy(&p->lock);
  midway_close(p->midway);
  if (p->sketches != NULL)
    budget_free(p->budget, BUDGET_OTHER, p->sketches, p->sketch_bytes);
  budget_free(p->budget, BUDGET_OTHER, p, p->bytes);
}

/* ---- samples ---- */

uint64_t profile_states(struct profile *p) {
  pthread_mutex_lock(&p->lock);
  const uint64_t states = p->states;
  pthread_mutex_unlock(&p->lock);
  return states;
}

/* The gap varies with the number of states, so that it cannot match a period of the model. */
uint64_t profile_gap(const struct profile *p, uint64_t states) {
  const uint64_t dense = p->is_dense ? DENSE / (p->shape->n_slots + 8) : 0;
  const uint64_t ramp = states < dense ? 0 : states * (1 + p->shape->n_slots / WIDE) / RAMP;
  const uint64_t mean = MIN_OF(ramp, MAX_GAP);
  return 1 + mean / 2 + (states * UINT64_C(0x9E3779B97F4A7C15) >> 40) % (mean + 1);
}

static void insert(struct tally *t, uint32_t hash) {
  uint32_t low = 0, high = t->n;
  if (t->n == SKETCH && hash >= t->hash[SKETCH - 1])
    return;
  while (low < high) {
    const uint32_t middle = (low + high) / 2;
    if (t->hash[middle] < hash)
      low = middle + 1;
    else
      high = middle;
  }
  if (low < t->n && t->hash[low] == hash)
    return;
  t->n += t->n < SKETCH ? 1 : 0;
  memmove(t->hash + low + 1, t->hash + low, (t->n - 1 - low) * sizeof *t->hash);
  t->hash[low] = hash;
}

/* A lower bound on the values of a scalar, or of the elements of an array. */
static uint64_t count_elements(const struct tally *t) {
  uint64_t n = 0;
  for (uint32_t i = 0; i < 4; i++)
    n += (uint64_t)__builtin_popcountll(t->bitmap[i]);
  return n;
}

static uint64_t count_values(const struct tally *t) {
  if (t->hash == NULL)
    return count_elements(t);
  uint64_t n = t->n;
  if (t->n == SKETCH)
    n = ((uint64_t)(SKETCH - 1) << 32) / (t->hash[SKETCH - 1] + UINT64_C(1));
  return t->n == SKETCH && n < SKETCH ? SKETCH : n;
}

static struct snapshot snapshot_of(const struct profile *p, uint32_t i) {
  const struct range *r = &p->tally[i].sampled;
  return (struct snapshot){count_values(&p->tally[i]), span_of(r), extent_of(r)};
}

static void add_part(struct profile *p, const struct part *part, const uint8_t *state) {
  const struct ts_variable *v = part->variable;
  const struct ts_slot *slot = p->shape->slot;
  struct profile_row *row = &p->row[part->row];
  struct tally *t = &p->tally[part->row];
  for (uint32_t i = v->first_slot; i < v->first_slot + v->n_slots; i++) {
    const int64_t value = ts_value(&slot[i], state);
    range_add(&t->sampled, value);
    if (t->hash != NULL)
      bits_set(t->bitmap, (uint64_t)value % RESIDUES);
    row->has_names &= value >= 0 && value <= UINT8_MAX;
    if (row->has_names)
      bits_set(row->named, (uint64_t)value);
  }
  const uint32_t first = part->channel != NULL ? part->channel->first : v->first_slot;
  const uint32_t n = part->channel != NULL ? part->channel->n_slots : v->n_slots;
  const uint8_t *at = state + slot[first].offset;
  uint64_t hash = 0;
  if (t->hash == NULL) {
    t->bitmap[*at / 64] |= UINT64_C(1) << *at % 64;
    return;
  }
  for (uint32_t i = first, k; i < first + n; i = k) { /* each run of adjacent slots */
    for (k = i + 1; k < first + n && slot[k].offset == slot[k - 1].offset + slot[k - 1].bytes;)
      k++;
    hash = XXH3_64bits_withSeed(state + slot[i].offset,
                                slot[k - 1].offset + slot[k - 1].bytes - slot[i].offset, hash);
  }
  insert(t, (uint32_t)(hash >> 32));
}

void profile_add(struct profile *p, const uint8_t *state, uint64_t weight) {
  pthread_mutex_lock(&p->lock);
  for (const struct part *part = p->part; part < p->part + p->n_parts; part++)
    if (part->variable->exists_max == 0 ||
        ts_slot_exists(p->shape, part->variable->first_slot, state))
      add_part(p, part, state);
  midway_add(p->midway, state, weight);
  p->samples++;
  p->states += weight;
  for (uint32_t i = 0; i < p->n_rows && p->states >= p->next_snapshot; i++) {
    p->tally[i].earlier[0] = p->tally[i].earlier[1];
    p->tally[i].earlier[1] = snapshot_of(p, i);
  }
  if (p->states >= p->next_snapshot)
    p->next_snapshot = 2 * p->states;
  pthread_mutex_unlock(&p->lock);
}

/* ---- the random walk ---- */

static void note_step(struct profile *p, const uint8_t *state) {
  for (const struct part *part = p->part; part < p->part + p->n_parts; part++) {
    const struct ts_variable *v = part->variable;
    struct tally *t = &p->tally[part->row];
    for (uint32_t i = v->first_slot; i < v->first_slot + v->n_slots && t->is_walked; i++) {
      const uint64_t before = extent_of(&t->walked);
      if (ts_slot_exists(p->shape, i, state))
        range_add(&t->walked, ts_value(&p->shape->slot[i], state));
      if (extent_of(&t->walked) == before)
        continue;
      t->records++;
      t->last_record = p->steps;
    }
  }
}

static int32_t tick(void *ticks) {
  return ++*(uint32_t *)ticks > MAX_TICKS;
}

/* Starts again where a run ends, and gives up in very long events. */
static void walk(struct profile *p, const struct ts *ts, struct list *next, uint8_t *state) {
  const uint64_t share = p->states / WALK_PART;
  const uint64_t affordable = MAX_WALK_GUARDS / (p->shape->n_actions + UINT64_C(1));
  const uint64_t most = MIN_OF(affordable, MAX_WALK);
  if (most < MIN_WALK)
    return;
  struct ts_batch *batch = &next->batch;
  uint64_t random = 1;
  uint32_t length = 0;
  batch->tick = tick;
  batch->context = &p->ticks;
  p->ticks = 0;
  for (struct tally *t = p->tally; t < p->tally + p->n_rows; t++) {
    t->records = t->last_record = 0;
    t->walked.has_values = false;
  }
  for (p->steps = 0; p->steps < most && (p->steps < MIN_WALK || p->steps < share); p->steps++) {
    if (length == 0)
      length = ts_code(ts)->initial(ts, 0, memset(state, 0, batch->stride));
    struct ts_events events = ts_events_of(ts, state, length, batch);
    if (!ts_events_next_batch(&events))
      return;
    const uint32_t k = batch->n == 0 ? 0 : (uint32_t)(bits_next_random(&random) % batch->n);
    length = batch->n == 0 || batch->edge[k].kind != TS_FINE ? 0 : batch->edge[k].length;
    if (length > 0)
      memcpy(state, list_row(next, k), batch->stride);
    if (length > 0 && p->steps % WALK_GAP == 0)
      note_step(p, state);
  }
}

/* Walks if some row needs that. The last row of the list holds the current state. */
static void settle_doubts(struct profile *p, const struct ts *ts) {
  struct list next;
  bool has_doubts = false;
  for (uint32_t i = 0; i < p->n_rows; i++) {
    struct tally *t = &p->tally[i];
    t->is_walked = span_of(&t->sampled) > 1 && p->row[i].kind != PROFILE_PROCESS &&
                   p->row[i].kind != PROFILE_CHANNEL &&
                   p->shape->slot[p->row[i].variable->first_slot].bits >= 4;
    has_doubts |= t->is_walked;
  }
  if (!has_doubts || ts == NULL)
    return;
  if (list_open(&next, p->shape, WALK_ROWS + 1, p->budget)) {
    next.batch.capacity--;
    walk(p, ts, &next, next.batch.rows + WALK_ROWS * next.batch.stride);
    next.batch.capacity++;
  }
  list_free(&next);
}

/* ---- the table ---- */

static bool is_counter(const struct ts_shape *shape, uint32_t slot) {
  for (uint32_t i = 0; i < shape->n_actions && shape->writes.start != NULL; i++)
    if (sets_contain(shape, &shape->writes, i, slot) &&
        sets_contain(shape, &shape->reads, i, slot))
      return true;
  return false;
}

static bool has_only_names(const struct profile *p, uint32_t i) {
  return p->row[i].has_names && p->tally[i].sampled.high < p->row[i].variable->n_values;
}

static bool fills_type(uint64_t span, uint32_t bits) {
  return bits >= 8 && 10 * span >= UINT64_C(9) << bits;
}

/* The range of a set of bits also grows for a long time, but few values fill it. If the walk
 * has gone as far as the search and has then levelled off, the row has a bound. */
static enum profile_trend trend_of(const struct profile *p, uint32_t i) {
  const struct profile_row *row = &p->row[i];
  const struct snapshot now = snapshot_of(p, i), then = p->tally[i].earlier[0];
  const uint32_t bits = p->shape->slot[row->variable->first_slot].bits;
  const bool spreads = 20 * now.values > 21 * then.values;
  const bool is_dense = now.values >= MANY_VALUES || 16 * now.values >= now.extent;
  const struct tally *t = &p->tally[i];
  const uint64_t walked = span_of(&t->walked);
  const bool climbs = 4 * t->last_record > 3 * p->steps || fills_type(walked, bits);
  const bool is_bounded = extent_of(&t->walked) >= now.extent && !climbs;
  if (climbs && is_dense && t->records >= FEW_VALUES && walked >= now.extent + FEW_VALUES)
    return PROFILE_GROWING;
  if (now.values < FEW_VALUES || row->kind == PROFILE_PROCESS)
    return PROFILE_STEADY;
  if (spreads && is_dense && !is_bounded && now.span >= FEW_VALUES &&
      20 * now.span > 21 * then.span && 20 * now.extent > 21 * then.extent)
    return PROFILE_GROWING;
  if (row->kind != PROFILE_CHANNEL && count_elements(t) >= 200 && fills_type(now.span, bits))
    return PROFILE_EXHAUSTED;
  if (climbs && t->records >= MANY_RECORDS && now.span > BYTE_VALUES)
    return PROFILE_GROWING;
  return 4 * now.values > 5 * then.values ? PROFILE_SPREADING : PROFILE_STEADY;
}

/* True if the row may have many more values than the sample can show. */
static bool outruns_sample(const struct profile *p, uint32_t i) {
  return count_elements(&p->tally[i]) >= 200 && span_of(&p->tally[i].sampled) > p->samples;
}

static bool is_suspect(const struct profile *p, uint32_t i) {
  return p->row[i].kind != PROFILE_CHANNEL && !has_only_names(p, i) &&
         (trend_of(p, i) >= PROFILE_EXHAUSTED || outruns_sample(p, i));
}

/* Asks the front end about the first suspect rows, whose numbers go into `row`. Returns how
 * many it has answered for. */
static uint32_t explain_growth(const struct profile *p, struct ts_growth *growth,
                               uint32_t *row) {
  const struct ts_explain *explain = ts_notes(p->shape)->explain;
  *growth = (struct ts_growth){0};
  for (uint32_t i = 0; i < p->n_rows && growth->n < TS_MAX_GROWING; i++)
    if (is_suspect(p, i)) {
      row[growth->n] = i;
      growth->variable[growth->n++] = (uint32_t)(p->row[i].variable - p->shape->variable);
    }
  return growth->n > 0 && explain != NULL && explain->counters != NULL &&
                 explain->counters(explain, growth, p->budget)
             ? growth->n
             : 0;
}

/* Read and write sets cannot tell a counter from a copy that is also tested, so the front end
 * has the last word. The ranked rows must still be in the order of all rows. */
static void find_copies(struct profile *p) {
  struct ts_growth growth;
  uint32_t row[TS_MAX_GROWING];
  const uint32_t n = explain_growth(p, &growth, row);
  for (uint32_t i = 0; i < n; i++)
    if (growth.counter[i] < n) {
      p->ranked[row[i]].is_bounded = (growth.bounded >> i & 1) != 0;
      p->ranked[row[i]].is_counter = growth.counter[i] == i;
      p->ranked[row[i]].follows =
          growth.counter[i] == i ? NULL : &p->row[row[growth.counter[i]]];
    }
}

/* Counters come first, since all that copies them follows. */
static int suspicion(const struct profile_row *row) {
  if (row->is_counter)
    return row->kind == PROFILE_CHANNEL ? 2 : 3;
  return row->trend >= PROFILE_EXHAUSTED ? 1 : 0;
}

/* A counter ranks by its span, and above all bytes if it can outgrow them. */
static uint64_t weight_of(const struct profile_row *row) {
  return suspicion(row) < 3 ? row->values
                            : row->span + (row->is_wide && !row->is_bounded ? BYTE_VALUES : 0);
}

static int compare_rows(const void *a, const void *b) {
  const struct profile_row *x = a, *y = b;
  const uint64_t own = weight_of(x), other = weight_of(y);
  if (suspicion(x) != suspicion(y))
    return suspicion(y) - suspicion(x);
  if (own != other)
    return own > other ? -1 : 1;
  return (x->variable > y->variable) - (x->variable < y->variable);
}

struct profile_table profile_rank(struct profile *p, const struct ts *ts) {
  uint32_t n = 0;
  settle_doubts(p, ts);
  uint64_t work = 0;
  for (uint32_t i = 0; i < p->n_rows; i++) {
    struct profile_row row = p->row[i];
    row.low = p->tally[i].sampled.low;
    row.high = p->tally[i].sampled.high;
    row.span = span_of(&p->tally[i].sampled);
    row.is_wide = p->shape->slot[row.variable->first_slot].bits > 8;
    const uint64_t most = row.kind == PROFILE_VARIABLE ? row.span : p->samples * row.instances;
    row.values = count_values(&p->tally[i]);
    row.values = MIN_OF(row.values, most);
    row.is_estimate = p->tally[i].n == SKETCH;
    row.trend = trend_of(p, i);
    row.has_names = has_only_names(p, i);
    if (row.has_names && row.trend > PROFILE_SPREADING)
      row.trend = PROFILE_SPREADING;
    work += row.trend >= PROFILE_EXHAUSTED ? p->shape->n_actions : 0;
    row.is_counter = row.trend >= PROFILE_EXHAUSTED && work < MAX_WORK &&
                     is_counter(p->shape, row.variable->first_slot);
    row.is_bounded = row.kind == PROFILE_CHANNEL && row.trend == PROFILE_GROWING;
    p->ranked[i] = row;
  }
  find_copies(p);
  for (uint32_t i = 0; i < p->n_rows; i++)
    if (p->ranked[i].values > 1)
      p->ranked[n++] = p->ranked[i];
  sort_items(p->ranked, n, sizeof *p->ranked, compare_rows);
  for (uint32_t i = 0; i < n; i++)
    if (p->ranked[i].is_bounded && p->ranked[i].trend >= PROFILE_EXHAUSTED)
      p->ranked[i].trend = PROFILE_SPREADING;
  return (struct profile_table){p->ranked, n, p->samples, p->states, midway_rank(p->midway)};
}

bool profile_is_growing(struct profile *p, const struct ts *ts) {
  struct ts_growth growth;
  uint32_t row[TS_MAX_GROWING];
  bool is_growing = false;
  pthread_mutex_lock(&p->lock);
  settle_doubts(p, ts);
  const uint32_t n = explain_growth(p, &growth, row);
  for (uint32_t i = 0, k = 0; i < p->n_rows && !is_growing; i++) {
    const bool is_bounded = k < n && row[k] == i && (growth.bounded >> k & 1) != 0;
    k += k < n && row[k] == i ? 1 : 0;
    is_growing = !is_bounded && is_suspect(p, i) && trend_of(p, i) == PROFILE_GROWING;
  }
  pthread_mutex_unlock(&p->lock);
  return is_growing;
}
