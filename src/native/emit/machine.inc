/* Run-time support for models with process instances (native/emit/machine.inc).
 *
 * This part has the state of one call of successors(), and reports events. sequence.inc
 * explores atomic sequences, and explains the *held* states and the *open* sequence.
 *
 * The generator defines STRIDE, COPY, HELD (rows of the stack), FIELDS (the most values in a
 * message), STATEMENTS, LIVE(row) (the number of processes), and the functions that are only
 * declared here. Sections are included only if needed; see common/runtime_text.c.
 * native/interpret/instances.c includes all sections, with macros that may use `run`.
 */
//@ RUNS
struct held { /* an unstored state inside a sequence */
  uint64_t changed;
//@ MOVERS
  uint64_t movers; /* the processes that have received in a rendezvous on the path to it */
//@ RUNS
  uint32_t self, fault, length, step, loops;
  uint8_t expanded, checks;
  uint16_t mark; /* see join.inc */
};

/* What to check before a held state is expanded: whether it closes a cycle, was reached on
 * another path, or lies on the path that the trace prescribes. With CHECK_LATER, the first test
 * is left out while there is fuel. */
enum { CHECK_CYCLE = 1, CHECK_JOIN = 2, CHECK_PATH = 4, CHECK_LATER = 8 };
//@

/* The state of one call of successors(). */
struct run {
  struct ts_edge *edges;
  uint8_t *rows;
  uint64_t stride; /* bytes from one row to the next */
  uint32_t limit; /* while n is below this, every enabled event is reported */
  uint32_t sieve; /* like `limit`, for events not in `skip`; if both are 0, wanted() decides */
  uint32_t capacity, first, first_choice;
  int32_t full;
  const uint64_t *skip;
  struct ts_event *cursor;
  uint64_t *truncated;
  uint8_t *reached, *endless;
  struct ts_trace *trace;
  struct ts_batch *out;
  const struct ts_monitor *monitor;
//@ PIECES
  const struct ts_fragments *pieces;
//@
  uint32_t ticks, stopped;
  uint32_t iterations; /* the ticks that loops in d_steps account for */
  uint32_t n_rows;     /* the rows that were filled when the current d_step began */
  uint32_t differs;    /* an offset into a row, for same_on_path() */
  uint32_t length;  /* the length of the state being expanded */
  uint32_t any;     /* some step was executable */
  uint32_t timeout; /* the value of Promela's timeout */
  uint32_t base, step; /* trace records of the previous and the latest step */
  /* The open sequence. `muted`: its events are not reported. `from`: the first choice to
   * report. kept_*: values that end() restores. `top`: the number of held states. */
  uint32_t inside, muted, probe, action, choice, from, kept_limit, kept_sieve, kept_any;
  uint32_t kept_length, kept_timeout, top, loops;
  uint32_t late_fault, late_step; /* reported as the last event of the action */
  /* The fuel of the open sequence, and that with which each sequence and d_step begins. */
  uint32_t fuel, first_fuel, must_restart;
  uint32_t checks;                /* CHECK_PATH if only one path is followed, else 0 */
//@ JOINS
  struct joins *joins;
  uint32_t n_joined; /* entries of `joins` */
//@ MOVERS
  uint64_t movers; /* the movers of the held state being expanded */
//@ RELAYS
  /* A cycle was cut. Control may have passed through further processes on it, so the movers of
   * the events after a state now depend on the path to it, and not on the state alone. */
  uint32_t stops_joining;
//@
  struct held *held;
  uint8_t *stack;
  uint32_t asked[8]; /* probe: the processes being tested, one bit each */
  uint32_t probe_fault; /* probe: the first model error in a condition, or TS_NONE */
  /* Results of the latest step: changed components, failed assertion (`broken`), new length
   * (`grown`) and model error. */
  uint64_t changed;
  uint32_t broken, grown, fault;
  /* The step that enter() has begun: its row, or 0 if it is not needed; whether it opened the
   * sequence; whether the row is in the batch instead. */
  uint8_t *row;
  uint32_t is_outer, is_quick;
  /* `owns`: `row` is the topmost held state, which a step may overwrite. `replaced`: the result
   * of such a step has taken its place on the stack. */
  uint32_t owns, replaced;
  uint64_t in_place; /* steps that needed no copy */
  /* The rendezvous being offered. */
  int32_t channel;
  uint32_t fields, partner, sender, sender_at, sender_bytes, sender_to;
  int32_t value[FIELDS];
//@ ZEROES
  uint32_t n_zeroes; /* the sender's dead variables, to be reset */
  struct {
    uint32_t at, bytes;
  } zero[ZEROES];
//@
};

//@ RUNS
#define STACK(i) (run->stack + (uint64_t)(i) * STRIDE)
//@

/* Records the event that led to row n, and increments n. */
#define ADD_ROW(a, mask, bytes)                        \
  do {                                              \
    struct ts_edge *const edge = run->edges + n++;  \
    edge->event.action = (a);                       \
    edge->event.choice = 0;                         \
    edge->length = (bytes);                         \
    edge->kind = TS_FINE;                           \
    edge->note = 0;                                 \
    edge->changed = (mask);                         \
  } while (0)

#define BIT(component) (1ull << ((component) < 63 ? (component) : 63))

/* Whether to report an enabled plain step. These are macros because libtcc does not inline. */
#define PASSES(n, a) ((n) < run->sieve && !(run->skip[(a) >> 6] >> ((a) & 63) & 1))
#define WANTED(n, a) ((n) < run->limit || sifted(run, (n), (a)))

static uint32_t template_of(const uint8_t *s, int32_t number);
//@ RUNS PROBES
static uint32_t move(struct run *run, const uint8_t *s, uint32_t n, uint32_t number);
//@ HANDSHAKES
static uint32_t receive(struct run *run, const uint8_t *s, uint32_t n, uint32_t number);
//@ RUNS
static void note_endless(struct run *run, const uint8_t *s, uint32_t number);
//@ JOINS
static int32_t joins_earlier(struct run *run, const struct held *h, const uint8_t *s);
//@ PROBES
static int32_t can_move(struct run *run, const uint8_t *s, int32_t number);
//@

//@ RUNS
/* Ends the execution in place, and brings the topmost held state up to date. */
static void disown(struct run *run) {
  struct held *const h = &run->held[run->top - 1];
  h->changed = run->changed;
  h->fault = run->broken;
  h->length = run->length = run->grown;
  run->owns = 0;
}
//@

/* ---- reporting ---- */

static void word(struct ts_trace *trace, uint32_t value) {
  if (trace->n < trace->capacity)
    trace->at[trace->n] = value;
  trace->n++;
}

static NOINLINE void tell_step(struct run *run, uint32_t action) {
  struct ts_trace *const trace = run->trace;
  struct ts_guide *const guide = trace->guide;
  run->step = trace->n;
  word(trace, TS_TRACE_STEP);
  word(trace, 2);
  word(trace, run->base);
  word(trace, action);
  if (guide && run->base == TS_NONE && guide->action[0] == action) {
    guide->tip = TS_NONE; /* a send that found no partner is tried again under `timeout` */
    guide->taken = 0;
  }
  if (guide && run->base == guide->tip && guide->taken < guide->n &&
      guide->action[guide->taken] == action) {
    guide->tip = run->step;
    guide->taken++;
  }
}

/* True if a guide rejects the path that has just ended. */
static int32_t strays(const struct run *run) {
  const struct ts_guide *const guide = run->trace->guide;
  return guide && (guide->tip != run->step || guide->taken < guide->n);
}

//@ INNER

/* Records a step inside a d_step, linked to the latest step. */
static NOINLINE void tell_inner(struct run *run, uint32_t action) {
  const uint32_t base = run->base;
  run->base = run->step;
  tell_step(run, action);
  run->base = base;
}

//@ VALUES

static NOINLINE void tell_values(struct run *run, uint32_t kind) {
  uint32_t i;
  word(run->trace, kind);
  word(run->trace, run->fields + 1);
  word(run->trace, (uint32_t)run->channel);
  for (i = 0; i < run->fields; i++)
    word(run->trace, (uint32_t)run->value[i]);
}

//@

/* Numbers a path that has just ended, and decides whether to report it. */
static NOINLINE int32_t arrives(struct run *run, uint32_t n) {
  const uint32_t choice = run->choice++;
  run->any = 1;
  if (run->muted || run->full)
    return 0;
  if (run->trace && n < run->capacity) {
    if (strays(run)) {
      run->choice -= run->checks != 0;
      return 0;
    }
    if (choice < run->from)
      return 0;
    if (run->trace->guide)
      run->from = choice;
    run->trace->last = run->step;
    if (run->trace->draw)
      run->edges[n].source = run->step;
  }
  if (choice < run->from)
    return 0;
  if (n < run->capacity)
    return 1;
  run->full = 1;
  run->cursor->action = run->action;
  run->cursor->choice = choice;
  return 0;
}

/* The slow path of sifted(). Sets the cursor if the batch is full. */
static NOINLINE int32_t wanted(struct run *run, uint32_t n, uint32_t action) {
  run->any = 1;
  if (run->inside) {
//@ RUNS
    if (run->owns)
      disown(run);
//@
    if (run->trace && !run->muted && n < run->capacity)
      tell_step(run, action);
    return arrives(run, n);
  }
  if (run->full || action < run->first || (action == run->first && run->first_choice))
    return 0;
  if (run->skip && ((run->skip[action >> 6] >> (action & 63)) & 1))
    return 0;
  if (n < run->capacity) {
    if (run->trace) {
      run->base = TS_NONE;
      tell_step(run, action);
      run->trace->last = run->step;
      if (run->trace->draw)
        run->edges[n].source = run->step;
    }
    return 1;
  }
  run->full = 1;
  run->cursor->action = action;
  run->cursor->choice = 0;
  return 0;
}

/* The slow path of WANTED. A skipped step still counts as executable. */
static NOINLINE int32_t sifted(struct run *run, uint32_t n, uint32_t action) {
  if (n >= run->sieve)
    return wanted(run, n, action);
  if (PASSES(n, action))
    return 1;
  run->any = 1;
  return 0;
}

/* Begins a plain step: makes row n a copy of s, and records its event. Returns the row, or 0 if
 * the event is not wanted. */
static OPTIONAL uint8_t *new_row(struct run *run, const uint8_t *s, uint32_t n, uint32_t action,
                                 uint64_t changed) {
  if (!WANTED(n, action))
    return 0;
  uint8_t *const row = ROW(n);
  ADD_ROW(action, changed, LENGTH_NOW);
  COPY(row, s);
  return row;
}

//@ FAILED RUNS CONDITIONS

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

//@ CONDITIONS

/* A model error in the condition of a step. The step counts as executable. */
static NOINLINE uint32_t condition_failed(struct run *run, uint32_t n, uint32_t action,
                                          uint32_t fault) {
  if (run->probe && run->probe_fault == TS_NONE)
    run->probe_fault = fault;
  return WANTED(n, action) ? failed(run, n, action, fault) : n;
}

//@ BROKE RUNS

/* Marks the latest row as a failed assertion. */
static NOINLINE void broke(struct run *run, uint32_t n, uint32_t fault) {
  run->edges[n - 1].kind = TS_ASSERTION;
  run->edges[n - 1].fault = fault;
}

//@ PIECES

#define PIECES(ts) (*(const struct ts_fragments *const *)(const void *)(ts))

/* Calls a fragment of embedded C. Returns 0, or an error code of ts_fragments.call. */
static NOINLINE uint32_t piece(struct run *run, uint32_t number, const uint8_t *row,
                               uint32_t frame, uint32_t self, int32_t *value) {
  const uint32_t how = run->pieces->call(run->pieces, number, (uint8_t *)row, frame, self,
                                         LIVE(row), value);
  if (how == TS_FRAGMENT_STOPPED)
    run->stopped = run->full = 1;
  return how;
}
//@ CUT

/* Records the first value that assignment i truncated. */
static NOINLINE void cut(struct run *run, uint32_t i, int32_t value) {
  if (run->truncated && run->truncated[i] == 0)
    run->truncated[i] = TS_CUT | (uint32_t)value;
}
//@
