/* Run-time support for models with process instances (native/emit/machine.inc).
 *
 * The generated functions report *plain* steps, which lead from one stored state to the next,
 * by themselves. A step after which the process keeps control leads to an unstored state. That
 * state is *held* on a stack of rows until all paths from it have been explored. The paths that
 * begin with one step are the events of that step's action, numbered in the order in which they
 * reach a stored state.
 *
 * The generated functions expand a held state just like a stored one. While a sequence is open
 * (`inside`), arrives() decides what is reported, and end() then assigns action and choice.
 *
 * A sequence may loop. The generator marks the steps that can close a cycle. States after such
 * steps stay on the stack while their successors are explored (the first 16 on a path, then
 * those at powers of two), and each new one is compared with them.
 *
 * The generator defines STRIDE, COPY, HELD (rows of the stack), FIELDS (the most values in a
 * message), STATEMENTS, LIVE(row) (the number of processes), and the functions that are only
 * declared here. Sections are included only if needed; see common/runtime_text.c.
 */
//@ RUNS
struct held { /* an unstored state inside a sequence */
  uint64_t changed;
  uint32_t self, fault, length, step, loops;
  uint8_t expanded, cycle;
};
//@

/* The state of one call of successors(). */
struct run {
  struct ts_edge *edges;
  uint8_t *rows;
  uint64_t stride; /* bytes from one row to the next */
  uint32_t limit; /* while n is below this, every enabled event is reported */
  uint32_t sieve; /* likewise, except those in `skip`; if both are 0, wanted() decides */
  uint32_t capacity, first, first_choice;
  int32_t full;
  const uint64_t *skip;
  struct ts_event *cursor;
  uint64_t *truncated;
  uint8_t *reached, *endless;
  struct ts_trace *trace;
  struct ts_batch *out;
//@ PIECES
  const struct ts_fragments *pieces;
//@
  uint32_t ticks, stopped;
  uint32_t length;  /* of the state being expanded */
  uint32_t any;     /* some step was executable */
  uint32_t timeout; /* the value of Promela's timeout */
  uint32_t base, step; /* trace records of the previous and the latest step */
  /* The open sequence. `muted`: its events are not reported. `from`: the first choice to
   * report. kept_*: values that end() restores. `top`: the number of held states. */
  uint32_t inside, muted, probe, action, choice, from, kept_limit, kept_sieve, kept_any;
  uint32_t kept_length, kept_timeout, top, loops;
  uint32_t late_fault, late_step; /* reported as the last event of the action */
  struct held *held;
  uint8_t *stack;
  uint32_t asked[8]; /* probe: the processes being tested, one bit each */
  uint32_t probe_fault; /* probe: the first model error in a condition, or TS_NONE */
  /* Results of the latest step: changed components, failed assertion (`broken`), new length
   * (`grown`) and model error. */
  uint64_t changed;
  uint32_t broken, grown, fault;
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

/* Whether to report an enabled plain step. These are macros because libtcc does not inline. A
 * skipped step still counts as executable. */
#define PASSES(n, a) ((n) < run->sieve && !(run->skip[(a) >> 6] >> ((a) & 63) & 1))
#define WANTED(n, a)                        \
  ((n) < run->limit || PASSES((n), (a)) ||  \
   ((n) < run->sieve ? (run->any = 1, 0) : wanted(run, (n), (a))))

static uint32_t template_of(const uint8_t *s, int32_t number);
//@ RUNS PROBES
static uint32_t move(struct run *run, const uint8_t *s, uint32_t n, uint32_t number);
//@ HANDSHAKES
static uint32_t receive(struct run *run, const uint8_t *s, uint32_t n, uint32_t number);
//@ RUNS
static void note_endless(struct run *run, const uint8_t *s, uint32_t number);
//@ PROBES
static int32_t can_move(struct run *run, const uint8_t *s, int32_t number);
//@

/* ---- reporting ---- */

static void word(struct ts_trace *trace, uint32_t value) {
  if (trace->n < trace->capacity)
    trace->at[trace->n] = value;
  trace->n++;
}

static NOINLINE void tell_step(struct run *run, uint32_t action) {
  run->step = run->trace->n;
  word(run->trace, TS_TRACE_STEP);
  word(run->trace, 2);
  word(run->trace, run->base);
  word(run->trace, action);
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
  if (run->muted || run->full || choice < run->from)
    return 0;
  if (n < run->capacity) {
    if (run->trace)
      run->trace->last = run->step;
    return 1;
  }
  run->full = 1;
  run->cursor->action = run->action;
  run->cursor->choice = choice;
  return 0;
}

/* The slow path of WANTED. Sets the cursor if the batch is full. */
static NOINLINE int32_t wanted(struct run *run, uint32_t n, uint32_t action) {
  run->any = 1;
  if (run->inside) {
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
    }
    return 1;
  }
  run->full = 1;
  run->cursor->action = action;
  run->cursor->choice = 0;
  return 0;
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
//@ RUNS

/* Polls periodically during an event of many steps. True if a stop was requested. */
#define TICK(run) ((++(run)->ticks & 4095) == 0 && ticked(run))

static NOINLINE int32_t ticked(struct run *run) {
  if (run->out->tick && run->out->tick(run->out->context))
    run->stopped = run->full = 1;
  return (int32_t)run->stopped;
}

/* ---- sequences of steps ---- */

/* Passes a state's changed components and fault on to its successors: the rows from `before` to
 * n, and the held states from `below` up. */
static void inherit(struct run *run, uint64_t changed, uint32_t fault, uint32_t below,
                    uint32_t before, uint32_t n) {
  uint32_t i;
  for (i = before; i < n; i++) {
    run->edges[i].changed |= changed;
    if (fault != TS_NONE && run->edges[i].kind != TS_MODEL_ERROR) {
      run->edges[i].kind = TS_ASSERTION;
      run->edges[i].fault = fault;
    }
  }
  for (i = below; i < run->top; i++) {
    run->held[i].changed |= changed;
    if (fault != TS_NONE)
      run->held[i].fault = fault;
  }
}

static int32_t same_rows(const uint8_t *a, const uint8_t *b) {
  uint32_t i;
  for (i = 0; i < STRIDE; i += 8)
    if (*(const uint64_t *)(a + i) != *(const uint64_t *)(b + i))
      return 0;
  return 1;
}

/* True if the held state h, whose row is s, equals an expanded state below it. */
static int32_t repeats(const struct run *run, const struct held *h, const uint8_t *s) {
  uint32_t i;
  for (i = 0; &run->held[i] < h; i++)
    if (run->held[i].expanded && run->held[i].self == h->self && same_rows(STACK(i), s))
      return 1;
  return 0;
}

/* Opens a sequence with this action, unless one is open. Returns 1 if it did, and the caller
 * must then call end(). */
static NOINLINE int32_t begin(struct run *run, uint32_t action) {
  if (run->inside) {
    if (run->trace && !run->muted)
      tell_step(run, action);
    return 0;
  }
  run->inside = 1;
  run->action = action;
  run->choice = 0;
  run->from = action == run->first ? run->first_choice : 0;
  run->muted = run->full || action < run->first ||
               (run->skip && ((run->skip[action >> 6] >> (action & 63)) & 1));
  run->kept_limit = run->limit;
  run->kept_sieve = run->sieve;
  run->kept_any = run->any;
  run->kept_length = run->length;
  run->kept_timeout = run->timeout;
  run->limit = run->sieve = 0;
  run->any = 0;
  run->top = 0;
  run->loops = 0;
  run->late_fault = TS_NONE;
  run->base = TS_NONE;
  if (run->trace && !run->muted)
    tell_step(run, action);
  return 1;
}

/* Records that a step is executable. Returns whether its successors are needed. */
static int32_t passes(struct run *run) {
  run->any = 1;
  return !run->muted && !run->full;
}

/* Ends a path in a state that will be stored. */
static uint32_t arrive(struct run *run, uint32_t n, const uint8_t *row, uint64_t changed,
                       uint32_t length, uint32_t fault) {
  if (!arrives(run, n))
    return n;
  COPY(ROW(n), row);
  CLEAR(ROW(n));
  ADD_ROW(run->action, changed, length);
  if (fault != TS_NONE)
    broke(run, n, fault);
  return n;
}

/* Expands the topmost held state, or pops it if it is done. If its process is blocked there,
 * the sequence loses atomicity and the state becomes a successor. */
static uint32_t go_on(struct run *run, uint32_t n) {
  struct held *const h = &run->held[run->top - 1];
  const uint32_t below = run->top, before = n;
  uint8_t *const s = STACK(below - 1);
  int32_t stays = 0;
  if (h->expanded) {
    run->top--;
    return n;
  }
  if (h->cycle) {
    if (repeats(run, h, s)) {
      note_endless(run, s, h->self);
      if (run->late_fault == TS_NONE) {
        run->late_fault = h->fault;
        run->late_step = h->step;
      }
      run->top--;
      return n;
    }
    h->loops++;
    stays = h->loops <= 16 || (h->loops & (h->loops - 1)) == 0;
  }
  h->expanded = 1;
  run->length = h->length;
  run->base = run->step = h->step;
  run->loops = h->loops;
  run->any = 0;
  n = move(run, s, n, h->self);
  run->step = h->step;
  if (run->any)
    inherit(run, h->changed, h->fault, below, before, n);
  else
    n = arrive(run, n, s, h->changed, h->length, h->fault);
  if (!stays) {
    run->top--;
    if (run->top >= below) {
      memmove(s, s + STRIDE, (uint64_t)(run->top + 1 - below) * STRIDE);
      memmove(h, h + 1, (run->top + 1 - below) * sizeof *h);
    }
  }
  return n;
}

/* Ends a path in a model error. */
static NOINLINE uint32_t stop(struct run *run, uint32_t n, uint32_t fault) {
  return arrives(run, n) ? failed(run, n, run->action, fault) : n;
}

/* Explores all held states, numbers the events and closes the sequence. A path that never ends
 * is an event only if an assertion fails on it. That event is the action's last one and has no
 * successor. The same holds for a receiver whose `provided` clause raises a model error. */
static NOINLINE uint32_t end(struct run *run, uint32_t n, uint32_t before) {
  const uint32_t any = run->any;
  uint32_t i;
  run->timeout = 0;
  while (run->top && !run->full && !run->muted && !TICK(run))
    n = go_on(run, n);
  if (run->late_fault != TS_NONE) {
    run->step = run->late_step;
    n = stop(run, n, run->late_fault);
  }
  for (i = before; i < n; i++) {
    run->edges[i].event.action = run->action;
    run->edges[i].event.choice = run->from + (i - before);
  }
  run->inside = 0;
  run->top = 0;
  run->limit = run->kept_limit;
  run->sieve = run->kept_sieve;
  run->any = any | run->kept_any;
  run->length = run->kept_length;
  run->timeout = run->kept_timeout;
  run->muted = 0;
  return n;
}

//@ INNER

/* Reports a model error in a d_step. `quick`: it was executed without opening a sequence. */
static NOINLINE uint32_t fails(struct run *run, uint32_t n, uint32_t action, int32_t quick,
                               uint32_t fault) {
  return quick ? failed(run, n, action, fault) : stop(run, n, fault);
}

/* Opens a sequence for a d_step that was executed without one, and copies its row there. */
static NOINLINE int32_t hold(struct run *run, uint32_t action, const uint8_t *row) {
  const int32_t outer = begin(run, action);
  run->any = 1;
  COPY(STACK(run->top), row);
  return outer;
}

//@ RUNS

/* Continues after a step whose result is in STACK(run->top). `how` is 0 if the process gives up
 * control, 1 if it keeps control, and 2 if the step raised a model error. */
static NOINLINE uint32_t proceed(struct run *run, uint32_t n, uint32_t self, uint32_t how,
                                 uint32_t cycle) {
  struct held *const h = &run->held[run->top];
  if (how == 2)
    return stop(run, n, run->fault);
  if (how == 0)
    return arrive(run, n, STACK(run->top), run->changed, run->grown, run->broken);
  h->changed = run->changed;
  h->self = self;
  h->fault = run->broken;
  h->length = run->grown;
  h->step = run->step;
  h->loops = run->loops;
  h->expanded = 0;
  h->cycle = cycle;
  run->top++;
  return n;
}

//@ CYCLES

/* Detects a cycle inside a d_step with Brent's algorithm: the row is compared with a copy that
 * is renewed at each power of two. Also returns 1 if a stop was requested. */
static NOINLINE int32_t cycles(struct run *run, const uint8_t *row, uint32_t *count) {
  uint8_t *const kept = STACK(HELD + 1);
  if ((*count && same_rows(kept, row)) || TICK(run))
    return 1;
  ++*count;
  if ((*count & (*count - 1)) == 0)
    COPY(kept, row);
  return 0;
}
//@
