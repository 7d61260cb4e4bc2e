//@ INNER

/* The start of a d_step, and its test for cycles (native/emit/d_step.inc); follows
 * sequence.inc. */

/* Like enter(), for a d_step. Usually no sequence is open, the event is wanted, and the d_step
 * ends in a stored state. Its row is then built in the batch. */
static OPTIONAL uint32_t enter_dstep(struct run *run, const uint8_t *s, uint32_t n,
                                     uint32_t action, uint32_t fault) {
  if (n >= run->limit && !PASSES(n, action))
    return enter(run, s, n, action, fault);
  run->is_quick = 1;
  run->action = action;
  START_ROW(ROW(n));
  return n;
}

//@ CYCLES

struct watch { /* watches one d_step */
  uint32_t tests, fuel;
};

/* Detects a cycle inside a d_step with Brent's algorithm: the row is compared with a copy that
 * is renewed at each power of two. Also returns 1 if the call is to end. */
static NOINLINE int32_t cycles(struct run *run, const uint8_t *row, struct watch *watch) {
  uint8_t *const kept = STACK(HELD + 1);
  if (!watch->fuel && watch->tests && same_on_path(run, kept, row)) {
    note_cycle(run);
    return 1;
  }
  run->iterations++;
  if (TICK(run, run->n_rows))
    return 1;
  if (watch->fuel) {
    watch->fuel--;
    return 0;
  }
  watch->tests++;
  if ((watch->tests & (watch->tests - 1)) == 0) {
    COPY(kept, row);
    watch->fuel = fuel_after(run, watch->tests);
  }
  return 0;
}
//@
