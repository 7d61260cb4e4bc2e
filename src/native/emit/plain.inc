/* Run-time support for models with a fixed set of processes (native/emit/plain.inc). A `struct
 * run` holds the state of one call of successors(). */
struct run {
  struct ts_edge *edges;
  uint8_t *rows;
  uint64_t stride; /* bytes from one row to the next */
  uint32_t limit; /* while n is below this, every enabled event is reported */
  uint32_t capacity, first, first_choice;
  int32_t full, committed;
  const uint64_t *skip;
  struct ts_event *cursor;
  uint64_t *truncated;
  uint32_t sieve; /* while n is below this, every one that is not in `skip` */
};
//@ ADD_ROW

/* Records the event that led to row n, and increments n. */
#define ADD_ROW(a, mask)                               \
  do {                                              \
    struct ts_edge *const edge = run->edges + n++;  \
    edge->event.action = (a);                       \
    edge->event.choice = 0;                         \
    edge->length = LENGTH;                          \
    edge->kind = TS_FINE;                           \
    edge->note = 0;                                 \
    edge->changed = (mask);                         \
  } while (0)
//@ WANTED

/* The slow path: decides whether to report an enabled event. Sets the cursor if the batch is
 * full. */
static NOINLINE int32_t wanted(struct run *run, uint32_t n, uint32_t action) {
  if (run->full || action < run->first || (action == run->first && run->first_choice))
    return 0;
  if (run->skip && ((run->skip[action >> 6] >> (action & 63)) & 1))
    return 0;
  if (n < run->capacity)
    return 1;
  run->full = 1;
  run->cursor->action = action;
  run->cursor->choice = 0;
  return 0;
}
//@ FAILED

/* Reports the event as a model error. Returns the new number of rows. */
static NOINLINE uint32_t failed(struct run *run, uint32_t n, uint32_t action, uint32_t fault) {
  struct ts_edge *const edge = run->edges + n;
  memset(ROW(n), 0, STRIDE);
  edge->event.action = action;
  edge->event.choice = 0;
  edge->length = 0;
  edge->kind = TS_MODEL_ERROR;
  edge->note = 0;
  edge->fault = fault;
  edge->changed = 0;
  return n + 1;
}
//@ CUT

/* Records the first value that assignment i truncated. */
static NOINLINE void cut(struct run *run, uint32_t i, int32_t value) {
  if (run->truncated && run->truncated[i] == 0)
    run->truncated[i] = TS_CUT | (uint32_t)value;
}
//@
