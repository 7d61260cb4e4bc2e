//@ RUNS

/* Atomic sequences in compiled models (native/emit/sequence.inc); follows
 * machine.inc.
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
 * Most held states have one successor. So a step overwrites the state, unless an earlier step
 * was executable in it or a later one may be, and its process continues at once.
 *
 * A sequence may loop. The generator marks the steps that can close a cycle. States after such
 * steps stay on the stack while their successors are explored (the first 16 on a path, then
 * those at powers of two), and each new one is compared with them.
 *
 * Almost all loops end. So a deterministic one (dynamic/loops.h) has *fuel*: a number of
 * iterations that are not tested. It gets more whenever a state is kept, in proportion to the
 * tests so far. The runs of tests in between still double, and so find any cycle. Which step
 * closes it then depends on the fuel, so the call restarts without any, as a replay runs.
 */

enum {
  FIRST_FUEL = 256,
  FUEL_PER_TEST = 4, /* more would delay the report of a long cycle */
  FUEL_PER_CALL = 8192 /* spent by a call of a loop's function, which does not poll */
};

/* Polls periodically during an event of many steps. True if the call is to end. */
#define TICK(run, n) ((++(run)->ticks & 4095) == 0 && ticked(run, n))

/* A replay, or a caller that cannot stop the call, does not wait for an event that it has no
 * row for. */
static NOINLINE int32_t ticked(struct run *run, uint32_t n) {
  if (run->out->tick && run->out->tick(run->out->context))
    run->stopped = run->full = 1;
  if ((!run->out->tick || run->capacity == 1) && run->inside && n == run->capacity && !run->full) {
    run->full = 1;
    run->cursor->action = run->action;
    run->cursor->choice = run->choice > run->from ? run->choice : run->from;
  }
  return run->full;
}

static void add_effort(const struct run *run) {
  struct ts_effort *const effort = run->out->effort;
  if (effort) {
    effort->steps += run->ticks - run->iterations;
    effort->iterations += run->iterations + run->in_place;
  }
}

/* ---- fuel ---- */

static uint32_t fuel_after(const struct run *run, uint32_t tests) {
  if (run->first_fuel == 0)
    return 0;
  return tests < TS_NONE / (2 * FUEL_PER_TEST) ? FIRST_FUEL + tests * FUEL_PER_TEST : TS_NONE;
}

/* Ends the call if it may have left out tests before it found a cycle. */
static void note_cycle(struct run *run) {
  if (run->first_fuel)
    run->must_restart = run->full = 1;
}

/* False if the call was stopped meanwhile. */
static int32_t prepare_restart(struct run *run) {
  run->cursor->action = run->first;
  run->cursor->choice = run->first_choice;
  run->first_fuel = 0;
  return !run->stopped;
}

//@ LOOPS

/* Accounts for iterations in a loop's function, four of which take about as long as one in the
 * ordinary code. After many, the next tick polls. */
static void burn(struct run *run, uint32_t *fuel, uint32_t iterations) {
  *fuel -= iterations;
  if (iterations < FUEL_PER_CALL) {
    run->in_place += (iterations + 3) / 4;
    return;
  }
  run->iterations += ~run->ticks & 4095;
  run->ticks |= 4095;
}

//@ RUNS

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

/* Rows of one sequence mostly differ in a loop's counter, so the word in which the last two
 * differed is compared first. */
static int32_t same_on_path(struct run *run, const uint8_t *a, const uint8_t *b) {
  uint32_t i = run->differs;
  if (*(const uint64_t *)(a + i) != *(const uint64_t *)(b + i))
    return 0;
  for (i = 0; i < STRIDE; i += 8)
    if (*(const uint64_t *)(a + i) != *(const uint64_t *)(b + i)) {
      run->differs = i;
      return 0;
    }
  return 1;
}

/* True if the held state h, whose row is s, equals an expanded state below it. */
static int32_t repeats(struct run *run, const struct held *h, const uint8_t *s) {
  uint32_t i;
  for (i = 0; &run->held[i] < h; i++)
    if (run->held[i].expanded && run->held[i].self == h->self && same_on_path(run, STACK(i), s))
      return 1;
  return 0;
}

/* Records that the path to the held state h, whose row is s, has closed a cycle. */
static void never_ends(struct run *run, const struct held *h, const uint8_t *s) {
  note_endless(run, s, h->self);
//@ RELAYS
  run->stops_joining = MAY_RELAY;
//@ RUNS
  if (run->late_fault == TS_NONE) {
    run->late_fault = h->fault;
    run->late_step = h->step;
  }
}

enum { EXPAND, EXPAND_AND_KEEP, DROP };

/* Decides what becomes of the topmost held state. A prescribed path is finite, so it needs no
 * test for cycles. If it stops inside the sequence, it stands for one that never ends. */
static int32_t screen(struct run *run, struct held *h, const uint8_t *s) {
  if (h->checks & CHECK_PATH) {
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): only a guide asks for this check */
    const struct ts_guide *const guide = run->trace->guide;
    if (h->step == guide->tip && guide->taken == guide->n)
      never_ends(run, h, s);
    return h->step == guide->tip ? EXPAND : DROP;
  }
  if ((h->checks & CHECK_LATER) && run->fuel) {
    run->fuel--;
    return EXPAND;
  }
  if ((h->checks & CHECK_CYCLE) && repeats(run, h, s)) {
    if (h->checks & CHECK_LATER)
      note_cycle(run);
    never_ends(run, h, s);
    return DROP;
  }
//@ JOINS
  if ((h->checks & CHECK_JOIN) && (run->top > 1 || run->n_joined) && joins_earlier(run, h, s))
    return DROP;
//@ RUNS
  if (!(h->checks & CHECK_CYCLE))
    return EXPAND;
  h->loops++;
  if (h->loops > 16 && (h->loops & (h->loops - 1)) != 0)
    return EXPAND;
  if (h->checks & CHECK_LATER)
    run->fuel = fuel_after(run, h->loops);
  return EXPAND_AND_KEEP;
}

/* Opens a sequence with this action, unless one is open. Returns 1 if it did, and the caller
 * must then call end(). */
static NOINLINE int32_t begin(struct run *run, uint32_t action) {
  if (run->inside) {
    if (run->owns)
      disown(run);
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
  run->fuel = run->first_fuel;
//@ JOINS
  run->n_joined = 0;
//@ MOVERS
  run->movers = 0;
//@ RELAYS
  run->stops_joining = 0;
//@ RUNS
  run->late_fault = TS_NONE;
  run->base = TS_NONE;
  if (run->trace && !run->muted)
    tell_step(run, action);
  return 1;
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
  int32_t fate = EXPAND;
  if (h->expanded || (h->checks && (fate = screen(run, h, s)) == DROP)) {
    run->top--;
    return n;
  }
//@ MOVERS
  run->movers = h->movers;
//@ RUNS
  h->expanded = 1;
  run->length = h->length;
  run->base = run->step = h->step;
  run->loops = h->loops;
  run->any = 0;
  run->owns = fate == EXPAND && !run->trace && below < HELD;
  run->replaced = 0;
  run->row = s;
  run->changed = h->changed;
  run->broken = h->fault;
  run->grown = h->length;
  n = move(run, s, n, h->self);
  if (run->replaced)
    return n;
  if (run->owns)
    disown(run);
  run->step = h->step;
  if (run->any)
    inherit(run, h->changed, h->fault, below, before, n);
  else
    n = arrive(run, n, s, h->changed, h->length, h->fault);
  if (fate == EXPAND) {
    run->top--;
    if (run->top == below) { /* one successor takes the state's place */
      COPY(s, s + STRIDE);
      *h = h[1];
    } else if (run->top > below) {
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

/* A number below n, from the generator SplitMix64. */
static uint32_t random_below(uint64_t *state, uint32_t n) {
  uint64_t z = *state += 0x9E3779B97F4A7C15ull;
  z = (z ^ z >> 30) * 0xBF58476D1CE4E5B9ull;
  z = (z ^ z >> 27) * 0x94D049BB133111EBull;
  return (uint32_t)((z ^ z >> 31) % n);
}

/* Follows one random path (struct ts_draw). The alternatives of each step are the held states
 * and the rows from `before` on, and all but one of them are dropped. Like its limit, a failed
 * assertion ends the path. */
static NOINLINE uint32_t draw(struct run *run, uint32_t n, uint32_t before) {
  uint64_t random = run->trace->draw->seed * 0xD1342543DE82EF95ull + run->action;
  struct held *const h = run->held;
  uint32_t steps, i;
  for (steps = 1; !run->full && run->top + n > before; steps++) {
    i = random_below(&random, run->top + n - before);
    if (i >= run->top) {
      i += before - run->top;
      memmove(ROW(before), ROW(i), STRIDE);
      run->edges[before] = run->edges[i];
      run->top = 0;
      return before + 1;
    }
    memmove(STACK(0), STACK(i), STRIDE);
    *h = h[i];
    h->checks = 0;
    run->top = 1;
    if (steps >= run->trace->draw->max_steps || h->fault != TS_NONE) {
      run->top = 0;
      run->step = h->step;
      n = arrive(run, before, STACK(0), h->changed, h->length, h->fault);
      if (n > before) {
        COPY(ROW(before), STACK(0)); /* the rest of the sequence needs the hidden variables */
        run->edges[before].note = (uint16_t)(1 + FIRST_SLOT + h->self);
      }
      return n;
    }
    n = go_on(run, before);
  }
  return n;
}

/* Explores all held states, numbers the events and closes the sequence. A path that never ends
 * is an event only if an assertion fails on it. That event is the action's last one and has no
 * successor. The same holds for a receiver whose `provided` clause raises a model error. */
static NOINLINE uint32_t end(struct run *run, uint32_t n, uint32_t before) {
  const uint32_t any = run->any;
  uint32_t i;
  run->timeout = 0;
  if (run->trace && run->trace->draw && !run->muted)
    n = draw(run, n, before);
  while (run->top && !run->full && !run->muted && !TICK(run, n))
    n = go_on(run, n);
  if (run->late_fault != TS_NONE) {
    run->step = run->late_step;
    if (run->trace && run->trace->guide) { /* it has many paths, and any of them will do */
      run->trace->guide->tip = run->step;
      run->trace->guide->taken = run->trace->guide->n;
    }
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

/* Continues after a step whose result is in STACK(run->top). `how` is 0 if the process gives up
 * control, 1 if it keeps control, and 2 if the step raised a model error. `checks` are
 * those that the state needs. */
static uint32_t proceed(struct run *run, uint32_t n, uint32_t self, uint32_t how,
                        uint32_t checks) {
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
  h->checks = checks | run->checks;
//@ JOINS
  h->mark = 0;
//@ MOVERS
  h->movers = run->movers | (run->channel ? BIT(self) : 0);
//@ RUNS
  run->top++;
  return n;
}

/* ---- the two ends of a step that is not plain ---- */

#define START_ROW(to)         \
  do {                        \
    uint8_t *const row = to;  \
    run->row = row;           \
    run->changed = 0;         \
    run->broken = TS_NONE;    \
    run->grown = LENGTH_NOW;  \
    COPY(row, s);             \
  } while (0)

/* Records that a step is executable. If its successors are needed, run->row becomes a copy of
 * s, and the caller must change it and call leave(). `fault` is raised if the stack is full. */
static NOINLINE OPTIONAL uint32_t enter(struct run *run, const uint8_t *s, uint32_t n,
                                        uint32_t action, uint32_t fault) {
  run->row = 0;
  if (n < run->sieve && !PASSES(n, action)) {
    run->any = 1;
    return n;
  }
  run->is_outer = begin(run, action);
  run->any = 1;
  if (run->muted || run->full)
    return run->is_outer ? end(run, n, n) : n;
  if (run->top >= HELD)
    return stop(run, n, fault);
  START_ROW(STACK(run->top));
  return n;
}

/* Completes a step, and explores the sequence if the step opened it. */
static NOINLINE uint32_t leave(struct run *run, uint32_t n, uint32_t self, uint32_t how,
                               uint32_t checks) {
  const uint32_t before = n;
  run->changed |= BIT(FIRST_SLOT + self);
  if (run->owns) {
    run->owns = run->is_outer = 0;
    run->replaced = 1;
    run->top--;
  }
//@ INNER
  if (run->is_quick) {
    run->is_quick = 0;
    if (how == 2)
      return failed(run, n, run->action, run->fault);
    if (how == 0) {
      CLEAR(run->row);
      ADD_ROW(run->action, run->changed, run->grown);
      if (run->broken != TS_NONE)
        broke(run, n, run->broken);
      return n;
    }
    run->any = run->is_outer = begin(run, run->action);
    COPY(run->stack, run->row);
  }
//@ RUNS
  n = proceed(run, n, self, how, checks);
  return run->is_outer ? end(run, n, before) : n;
}

/* Completes a step that has raised a model error. */
static NOINLINE OPTIONAL uint32_t abandon(struct run *run, uint32_t n, uint32_t fault) {
  run->fault = fault;
  return leave(run, n, 0, 2, 0);
}

//@
