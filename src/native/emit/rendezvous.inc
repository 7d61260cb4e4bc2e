//@ HANDSHAKES

/* Rendezvous in compiled models (native/emit/rendezvous.inc); follows sequence.inc. */

/* Moves the sender to its target location, and resets its dead variables. */
static void move_sender(const struct run *run, uint8_t *row) {
  uint8_t *const at = row + run->sender_at;
//@ ZEROES
  for (uint32_t i = 0; i < run->n_zeroes; i++)
    memset(row + run->zero[i].at, 0, run->zero[i].bytes);
//@ HANDSHAKES
  if (run->sender_bytes == 1)
    *at = (uint8_t)run->sender_to;
  else if (run->sender_bytes == 2)
    *(uint16_t *)at = (uint16_t)run->sender_to;
  else
    *(uint32_t *)at = run->sender_to;
}

/* Offers the message in run->value, which process `self` sends, to each other process whose bit
 * is set in `who`. Sets run->partner if one of them can receive it. */
static NOINLINE uint32_t handshake(struct run *run, const uint8_t *s, uint32_t n, uint32_t self,
                                   uint64_t changed, uint64_t who) {
  const uint32_t below = run->top, before = n, any = run->any, base = run->base;
  uint32_t i = LIVE(s);
  if (run->probe) { /* a probe needs no partner, and has no space for successors */
    run->any = 1;
    run->partner = 0;
    run->channel = 0;
//@ ZEROES
    run->n_zeroes = 0;
//@ HANDSHAKES
    return n;
  }
  run->any = 0;
  run->base = run->step;
//@ WATCHED
  {
    uint8_t *const sent = STACK(HELD);
    COPY(sent, s);
    move_sender(run, sent);
    s = sent;
  }
//@ HANDSHAKES
  while (i-- > 0)
    if (i != self && ((who >> (i & 63)) & 1))
      n = receive(run, s, n, i);
  inherit(run, changed, TS_NONE, below, before, n);
  run->partner = run->any;
  run->any |= any;
  run->base = base;
  run->channel = 0;
//@ ZEROES
  run->n_zeroes = 0;
//@ HANDSHAKES
  return n;
}
//@ RECEIVER_FAILED

/* A model error in the `provided` clause of a receiver. It is reported after the handshakes
 * with other receivers, so their choice numbers, which trails record, do not depend on it. */
static NOINLINE uint32_t receiver_failed(struct run *run, uint32_t n, uint32_t action,
                                         uint32_t fault) {
  run->any = 1;
  if (run->late_fault != TS_NONE)
    return n;
  if (run->trace && !run->muted)
    tell_step(run, action);
  run->late_fault = fault;
  run->late_step = run->step;
  return n;
}
//@
