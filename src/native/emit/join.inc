//@ JOINS

/* Joins the paths through an atomic sequence (native/emit/join.inc); follows sequence.inc. See
 * src/ir/PROOFS.md.
 *
 * A table records the held states that were expanded at locations where paths can meet. Its key
 * is all that the rest of a path and its event depend on: the row, the process in control, the
 * first failed assertion, and the processes that have moved. A state that is found there is not
 * expanded again. The table is emptied for each sequence, and whenever it is full.
 *
 * A state that is found may also be its own ancestor, so that the sequence never ends. To see
 * that, an entry refers to its *waiting* state: the nearest unexpanded one below it on the
 * stack. The exploration is depth-first, so the entry is an ancestor of the current state until
 * the waiting state is expanded. That state's `mark` is 1 + the first entry made above it, which
 * tells it from a later state at the same height. If nothing waits, no other path is left to
 * reach a state, and it is not recorded.
 *
 * The generator defines JOINED, the table's capacity, a power of two, and JOINS_NOW, which is
 * false while --check join wants all paths. Sections MOVERS are printed if a path may contain a
 * rendezvous, and RELAYS if its receiver may pass control on (common/runtime_text.c).
 */
struct joined {
//@ MOVERS
  uint64_t movers;
//@ JOINS
  uint32_t hash, fault;
  uint16_t self, waiting; /* the process in control; the waiting state's index in `held` */
  uint16_t next;          /* 1 + the next entry of its bucket, or 0 */
};

struct joins {
  uint32_t mask; /* the number of buckets in use, minus 1 */
  uint16_t *bucket; /* [JOINED]: 1 + the bucket's first entry, or 0 */
  struct joined *entry; /* [JOINED]; run->n_joined are in use */
  uint8_t *rows; /* by entry: its state */
};

/* Hashes a row. The words are multiplied independently, so the CPU can overlap them. */
static uint32_t hash_held(const struct run *run, const uint8_t *s) {
  uint64_t hash = 0;
  uint32_t i;
  for (i = 0; i < STRIDE; i += 8) {
    const uint64_t mixed = *(const uint64_t *)(s + i) * 0x9E3779B97F4A7C15ull;
    hash = (hash << 5 | hash >> 59) + (mixed ^ mixed >> 32);
  }
  return (uint32_t)((hash ^ hash >> 29) * 0x9E3779B97F4A7C15ull >> 32);
}

static void link_joined(struct joins *t, uint32_t i) {
  uint16_t *const bucket = &t->bucket[t->entry[i].hash & t->mask];
  t->entry[i].next = *bucket;
  *bucket = (uint16_t)(i + 1);
}

/* Makes space for one more entry, if need be by emptying the table. The buckets grow with the
 * entries, so that a short sequence has few to clear. */
static void reserve_joined(struct run *run) {
  struct joins *const t = run->joins;
  uint32_t i;
  if (run->n_joined == JOINED) {
    run->n_joined = 0;
    for (i = 0; i < run->top; i++)
      run->held[i].mark = 0;
  }
  if (run->n_joined > 0 && run->n_joined <= t->mask)
    return;
  t->mask = (run->n_joined > 0 ? 4 * t->mask + 3 : 15) & (JOINED - 1);
  memset(t->bucket, 0, (t->mask + 1) * sizeof *t->bucket);
  for (i = 0; i < run->n_joined; i++)
    link_joined(t, i);
}

static int32_t same_rows(const struct run *run, const uint8_t *a, const uint8_t *b) {
  uint32_t i;
  for (i = 0; i < STRIDE; i += 8)
    if (*(const uint64_t *)(a + i) != *(const uint64_t *)(b + i))
      return 0;
  return 1;
}

/* 1 + the entry for the held state h, or 0. */
static uint32_t find_joined(const struct run *run, const struct held *h, const uint8_t *s,
                            uint32_t hash) {
  const struct joins *const t = run->joins;
  uint32_t i;
  for (i = t->bucket[hash & t->mask]; i > 0; i = t->entry[i - 1].next) {
    const struct joined *const j = &t->entry[i - 1];
//@ MOVERS
    if (j->movers != h->movers)
      continue;
//@ JOINS
    if (j->hash == hash && j->self == h->self && j->fault == h->fault &&
        same_rows(run, t->rows + (uint64_t)(i - 1) * STRIDE, s))
      break;
  }
  return i;
}

/* True if the topmost held state h, whose row is s, has been expanded before. Otherwise it is
 * recorded, and the caller must expand it. */
static NOINLINE int32_t joins_earlier(struct run *run, const struct held *h, const uint8_t *s) {
  struct joins *const t = run->joins;
  struct joined *j;
  uint32_t below = run->top - 1, hash, i; /* below: 1 + the waiting state's index, or 0 */
  while (below > 0 && run->held[below - 1].expanded)
    below--;
  if ((below == 0 && run->n_joined == 0) || !JOINS_NOW || (run->trace && run->trace->guide))
    return 0;
//@ RELAYS
  if (run->stops_joining)
    return 0;
//@ MOVERS
  if (h->movers >> 63) /* bit 63 stands for several processes */
    return 0;
//@ JOINS
  hash = hash_held(run, s);
  i = run->n_joined > 0 ? find_joined(run, h, s, hash) : 0;
  if (i > 0) {
    const struct held *const waiting = &run->held[t->entry[i - 1].waiting];
    if (waiting < h && !waiting->expanded && waiting->mark > 0 && waiting->mark <= i)
      never_ends(run, h, s); /* the entry is an ancestor of h; may set stops_joining */
//@ RELAYS
    if (run->stops_joining)
      return 0;
//@ JOINS
    return 1;
  }
  if (below-- == 0)
    return 0;
  reserve_joined(run);
  i = run->n_joined++;
  j = &t->entry[i];
  j->hash = hash;
  j->fault = h->fault;
  j->self = (uint16_t)h->self;
  j->waiting = (uint16_t)below;
//@ MOVERS
  j->movers = h->movers;
//@ JOINS
  COPY(t->rows + (uint64_t)i * STRIDE, s);
  link_joined(t, i);
  if (run->held[below].mark == 0)
    run->held[below].mark = (uint16_t)(i + 1);
  return 0;
}
//@
