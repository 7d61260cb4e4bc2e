/* choose.c - expands a state under partial order reduction, and enforces the proviso.
 *
 * The strategies offer reduced sets, cheapest strategy first. Because they choose by the state
 * alone, they could postpone an event around a cycle forever (the ignoring problem). So a set
 * is accepted only if one of its successors meets a proviso; if no set does, all events are
 * fired.
 *   - Stack proviso, for depth-first search: the successor is not on the stack, and so
 *     finishes before this state, or it or a later stack entry was fully expanded.
 *   - Queue proviso, otherwise: the successor will be expanded later, as it is new or known to
 *     be open, or it is known to lead to a fully expanded state (queue_proviso.h).
 *
 * A partition cannot look successors up. It takes the first set, and returns for another if
 * their owners do not confirm it (parallel/waiting.c). A model whose only possible errors are
 * deadlocks needs no proviso. docs/methods/por.md has the proofs, which also cover searches
 * that delete states.
 */
#include "search/fire.h"
#include "search/tree/tree.h"

#include "base/bits.h"

static bool is_left(const struct rows *rows, uint32_t i, const uint64_t *leave) {
  return leave != NULL && bits_test(leave, rows->batch.edge[i].event.action);
}

/* The rows from `from` on that a choice skips: those whose action is in `actions`, or, if that
 * is NULL, row from + i for each bit i of `rows`. */
struct left {
  const uint64_t *actions;
  uint64_t rows;
};

static inline bool goes(const struct rows *rows, uint32_t from, uint32_t i,
                        const struct left *left) {
  return left->actions != NULL ? is_left(rows, i, left->actions)
                               : left->rows >> (i - from) % REDUCTION_EVENTS & 1;
}

static void take_out(struct rows *rows, uint32_t from, const struct left *left) {
  uint32_t kept = from;
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (!goes(rows, from, i, left))
      rows_move(rows, kept++, i);
  rows->batch.n = kept;
}

/* ---- the proviso ---- */

/* Looks up the rows from `from` on, if the proviso needs the store's answers. */
static void ask_store(struct worker *w, const struct open *open, uint32_t from) {
  struct rows *rows = open->into;
  for (uint32_t i = from; i < rows->batch.n && rows->has_parents; i++)
    rows->parent[i] = tree_name(w->search, open);
  if (w->reducer.asks_to_fire && !w->search->is_partition)
    w->search->store_kind->find(w->store, rows, from, rows->batch.n);
}

/* The store's number of the first open state; all later ones are open too. STORE_NONE if states
 * are not numbered that way. */
static uint64_t first_open(const struct worker *w) {
  return w->reducer.asks_to_fire && (w->order->traits & FRONTIER_NUMBERED)
             ? w->order->first_open(w->frontier)
             : STORE_NONE;
}

/* With a tree of open states, an open state lacks the store reference that is needed to mark
 * it. */
static bool uses_store_marks(const struct worker *w) {
  return w->search->store_has_marks && w->search->tree == NULL;
}

/* After an attempt to reduce a state, records what the proviso needs to know about it later. */
static void note_fired(struct worker *w, const struct open *open, bool in_full) {
  if (w->reducer.asks_to_fire) {
    const bool leads = in_full || w->reducer.leads_onward;
    if (uses_store_marks(w))
      w->search->store_kind->set_bits(w->store, open->name,
                                      leads ? ONWARD_LEADS : ONWARD_UNKNOWN);
    else if (leads && first_open(w) != STORE_NONE)
      onward_add(&w->reducer.onward, open->number, w->search->budget);
  } else if (w->reducer.may_ignore && !in_full &&
             !streaks_add(&w->reducer.streaks, open->depth, open->raw)) {
    search_limit(w->search, SEARCH_MEMORY);
  }
}

/* The mark of a stored state; `first` is first_open(). */
static enum onward_mark mark_of(const struct worker *w, uint64_t ref, uint64_t first) {
  if (first != STORE_NONE)
    return onward_mark(&w->reducer.onward, ref, first);
  if (!uses_store_marks(w))
    return ONWARD_UNKNOWN;
  return (enum onward_mark)w->search->store_kind->bits(w->store, ref);
}

enum onward_mark worker_mark_of(const struct worker *w, uint64_t ref) {
  return mark_of(w, ref, first_open(w));
}

void worker_mark_leading(struct worker *w, uint64_t number, uint64_t name) {
  if (uses_store_marks(w))
    w->search->store_kind->set_bits(w->store, name, ONWARD_LEADS);
  else if (first_open(w) != STORE_NONE)
    onward_add(&w->reducer.onward, number, w->search->budget);
}

/* True if a row that is not skipped meets the proviso. The rows must be hashed and looked up.
 * Under the queue proviso, also records in the reducer whether such a row is marked. */
static bool leads_on(struct worker *w, const struct open *open, uint32_t from,
                     const struct left *left) {
  const struct rows *rows = open->into;
  uint64_t first = first_open(w);
  bool on = false;
  w->reducer.leads_onward = false;
  if (!w->reducer.may_ignore)
    return true;
  for (uint32_t i = from; i < rows->batch.n; i++) {
    if (goes(rows, from, i, left))
      continue;
    if (w->search->is_partition) {
      on |= (w->reducer.refused & reducer_bit(rows->raw[i])) == 0;
      continue;
    }
    if (!w->reducer.asks_to_fire) {
      if (rows->raw[i] != open->raw &&
          !streaks_have(&w->reducer.streaks, open->depth, rows->raw[i]))
        return true;
      continue;
    }
    if (rows->answer[i] != STORE_NEW && first == STORE_NONE && rows->ref[i] == open->name)
      continue; /* a self-loop; this state's mark is not set yet */
    const enum onward_mark mark =
        rows->answer[i] == STORE_NEW ? ONWARD_OPEN : mark_of(w, rows->ref[i], first);
    on |= mark == ONWARD_OPEN;
    w->reducer.leads_onward |= mark == ONWARD_LEADS;
  }
  return on || w->reducer.leads_onward;
}

/* ---- samples for the cost model ---- */

/* A partition can observe only whether its own states are reached. */
static bool is_own(const struct worker *w, const struct rows *rows, uint32_t i) {
  return w->owns == NULL || w->owns(w, rows_at(rows, i), rows->raw[i]);
}

/* Gives the first skipped row to the cost model as a sample. The rows must be hashed. */
static void note_left(struct worker *w, const struct open *open, enum search_grade grade,
                      uint32_t from, const struct left *left) {
  struct rows *rows = open->into;
  uint32_t i = from;
  while (i < rows->batch.n && !goes(rows, from, i, left))
    i++;
  if (i == rows->batch.n) { /* the local steps were all the events, so nothing was saved */
    worth_note_nothing(&w->reducer.worth, grade);
    return;
  }
  if (!is_own(w, rows, i)) {
    worth_note_next(&w->reducer.worth, grade);
    return;
  }
  if (rows->has_parents)
    rows->parent[i] = tree_name(w->search, open);
  w->search->store_kind->find(w->store, rows, i, i + 1);
  worth_note(&w->reducer.worth, grade, rows->raw[i], rows->answer[i] != STORE_NEW);
}

/* Samples a successor that a set of local steps skipped. Those events were never fired, so this
 * fires them and then discards the rows. */
static void note_unfired(struct worker *w, const struct open *open, const uint64_t *leave) {
  struct ts_batch *batch = &open->into->batch;
  struct ts_event cursor = {0, 0};
  uint32_t from = batch->n;
  if (from == batch->capacity)
    return;
  worker_fire(w, open, &cursor, NULL);
  if (worker_faults(batch, from) == TS_FINE) {
    worker_hash(w, open, from);
    note_left(w, open, SEARCH_GRADE_ALONE, from, &(struct left){leave, 0});
  }
  batch->n = from;
}

/* Takes a short unreduced walk from the state, with events picked by its hash, and gives the
 * end to the cost model as a sample. The walk uses the free rows of the batch; the first of
 * them holds its current state. */
static void note_walk(struct worker *w, const struct open *open) {
  enum { LEAST = 4, MORE = 8 };
  struct rows *rows = open->into;
  struct ts_batch *batch = &rows->batch;
  uint32_t at = batch->n, steps = 0;
  struct open here;
  open_copy(&here, open);
  uint64_t picks = here.hashed ? here.raw : hash_raw(w->search->hash, here.row, here.length);
  uint32_t most = LEAST + (uint32_t)(picks >> 20) % MORE;
  for (; steps < most && at + 1 < batch->capacity; steps++) {
    struct ts_event cursor = {0, 0};
    uint32_t from = batch->n = at + 1;
    if (worker_fire(w, &here, &cursor, NULL) || batch->n == from ||
        worker_faults(batch, from) != TS_FINE)
      break;
    worker_hash(w, &here, from);
    rows_move(rows, at,
              from + (uint32_t)((bits_next_random(&picks) >> 32) % (batch->n - from)));
    here.row = rows_at(rows, at);
    here.length = batch->edge[at].length;
    here.raw = rows->raw[at];
    here.hashed = true;
  }
  if (steps > 0 && is_own(w, rows, at)) {
    w->search->store_kind->find(w->store, rows, at, at + 1);
    worth_note_walk(&w->reducer.worth, rows->raw[at], rows->answer[at] != STORE_NEW);
  }
  batch->n = at;
}

/* The overhead of an attempt to reduce, in units of one step examined. */
enum { LOOKS_GUESS = 40, LOOKS_CHOICE = 60, LOOKS_EVENT = 30 };

/* ---- firing ---- */

/* True if a strategy is to be tried in this state. In a product, either all strategies are
 * tried or none, because the chosen set must not depend on the claim (docs/methods/por.md). */
static bool tries(const struct worker *w, enum search_grade grade) {
  if (w->reducer.chooses_same)
    return (w->search->options->reduce.without >> grade & 1) == 0;
  return w->reducer.worth.tries >> grade & 1;
}

/* The result of an attempt: no reduced set, only sets that fail the proviso, or an accepted
 * set. */
enum tried { TRIED_NOTHING, TRIED_BACK, TRIED_FINE };

/* Fires only the local steps of one process after another, until a set is accepted. Otherwise
 * it leaves no rows. *which counts the processes tried that had an event. */
static enum tried fire_guess(struct worker *w, const struct open *open, uint32_t from,
                             uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  static const struct left nothing = {NULL, 0};
  enum tried tried = TRIED_NOTHING;
  const uint64_t *skip;
  while (*which < CHOOSE_EACH &&
         (skip = w->reducer.kind->guess(w->reducer.reduction)) != NULL) {
    struct ts_event cursor = {0, 0};
    bool more = worker_fire(w, open, &cursor, skip);
    if (batch->n == from && !more)
      continue;
    ++*which;
    if (!more && worker_faults(batch, from) == TS_FINE) {
      worker_hash(w, open, from);
      ask_store(w, open, from);
      if (leads_on(w, open, from, &nothing)) {
        if (worth_won(&w->reducer.worth, SEARCH_GRADE_ALONE,
                      worth_rest(&w->reducer.worth, batch->n - from)))
          note_unfired(w, open, skip);
        return TRIED_FINE;
      }
      tried = TRIED_BACK;
    }
    batch->n = from;
  }
  return tried;
}

/* A state whose events were all fired, into the rows from `from` on. */
struct fired {
  uint32_t from;
  /* what was done already, so that it is not repeated for each strategy */
  bool hashed, seen, asked;
};

static void hash_fired(const struct worker *w, const struct open *open, struct fired *f) {
  if (!f->hashed)
    worker_hash(w, open, f->from);
  f->hashed = true;
}

static void ask_fired(struct worker *w, const struct open *open, struct fired *f) {
  if (!f->asked)
    ask_store(w, open, f->from);
  f->asked = true;
}

/* Caches a strategy's first choice, as a mask over the events. `skip` may be NULL. */
static void keep_first(const struct worker *w, const struct rows *rows, uint32_t from,
                       enum search_grade grade, const uint64_t *leave, uint64_t work) {
  struct reduction_choice choice = {leave != NULL, 0, work};
  if (rows->batch.n - from > REDUCTION_EVENTS)
    return;
  for (uint32_t i = from; leave != NULL && i < rows->batch.n; i++)
    choice.leave |= (uint64_t)is_left(rows, i, leave) << (i - from);
  w->reducer.kind->keep(w->reducer.reduction, grade, &choice);
}

/* Removes the rows that an accepted set skips, and credits them to the strategy. */
static void leave_out(struct worker *w, const struct open *open, struct fired *f,
                      enum search_grade grade, const struct left *left) {
  struct rows *rows = open->into;
  uint32_t out = 0, saved = 0; /* rows that edge-lean or sleep sets skip anyway are no saving */
  for (uint32_t i = f->from; i < rows->batch.n; i++) {
    bool out_too = goes(rows, f->from, i, left);
    out += out_too;
    saved += out_too && !is_left(rows, i, w->reducer.spared);
  }
  if (worth_won(&w->reducer.worth, grade, saved)) {
    hash_fired(w, open, f);
    note_left(w, open, grade, f->from, left);
  }
  take_out(rows, f->from, left);
  w->figures.choice.left_out += out;
}

/* Applies the first of a strategy's sets that meets the proviso, and stores its number in
 * *which. */
static enum tried take_choice(struct worker *w, const struct open *open, struct fired *f,
                              enum search_grade grade, uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  enum tried tried = TRIED_NOTHING;
  struct left left = {NULL, 0};
  uint64_t work = 0;
  hash_fired(w, open, f);
  if (!f->seen)
    w->reducer.kind->sees(w->reducer.reduction, batch->edge + f->from, batch->n - f->from);
  f->seen = true;
  for (uint32_t i = 0; i < CHOOSE_EACH; i++) {
    left.actions = w->reducer.kind->choose(w->reducer.reduction, grade, i, &work);
    if (i == 0)
      keep_first(w, open->into, f->from, grade, left.actions, work);
    if (left.actions == NULL)
      break;
    ask_fired(w, open, f);
    tried = TRIED_BACK;
    if (!leads_on(w, open, f->from, &left))
      continue;
    leave_out(w, open, f, grade, &left);
    *which = i;
    tried = TRIED_FINE;
    break;
  }
  worth_tried(&w->reducer.worth, grade,
              work + LOOKS_CHOICE + LOOKS_EVENT * (batch->n - f->from));
  return tried;
}

/* Like try_strategy(), but starts from the cached first choice. If no proviso is needed, the
 * skipped rows are not even hashed. The original cost is charged, so the cache does not affect
 * the cost model. */
static enum tried take_known(struct worker *w, const struct open *open, struct fired *f,
                             enum search_grade grade, const struct reduction_choice *choice,
                             uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  const struct left left = {NULL, choice->leave};
  const uint64_t work = choice->work;
  bool is_some = choice->is_some;
  if (is_some && w->reducer.may_ignore) {
    hash_fired(w, open, f);
    ask_fired(w, open, f);
  }
  if (is_some && !leads_on(w, open, f->from, &left)) /* then proceed as after a cache miss */
    return take_choice(w, open, f, grade, which);
  if (is_some)
    leave_out(w, open, f, grade, &left);
  worth_tried(&w->reducer.worth, grade,
              work + LOOKS_CHOICE + LOOKS_EVENT * (batch->n - f->from));
  return is_some ? TRIED_FINE : TRIED_NOTHING;
}

/* Fires all events, then tries process sets and stubborn sets until one is accepted. A state
 * with a fault or with more than one batch of events is not reduced. *note identifies the
 * accepted set. */
static enum tried fire_choice(struct worker *w, const struct open *open, uint32_t from,
                              struct ts_event *cursor, bool *more, uint32_t *note) {
  struct ts_batch *batch = &open->into->batch;
  enum tried tried = TRIED_NOTHING;
  struct fired fired = {.from = from};
  *cursor = (struct ts_event){0, 0};
  *more = worker_fire(w, open, cursor, NULL);
  if (worker_faults(batch, from) != TS_FINE)
    return TRIED_NOTHING;
  const bool has_choice = !*more && batch->n - from > 1;
  if (has_choice && !tries(w, SEARCH_GRADE_ALONE)) /* otherwise look() was called already */
    w->reducer.kind->look(w->reducer.reduction, open->row, open->length);
  for (uint32_t g = SEARCH_GRADE_CLUSTER; g < SEARCH_GRADES && has_choice; g++) {
    enum search_grade grade = (enum search_grade)g;
    uint32_t which = 0;
    if (!tries(w, grade))
      continue;
    const struct reduction_choice *known = w->reducer.kind->recall(
        w->reducer.reduction, grade, batch->edge + from, batch->n - from);
    enum tried one = known == NULL ? take_choice(w, open, &fired, grade, &which)
                                   : take_known(w, open, &fired, grade, known, &which);
    tried = one > tried ? one : tried;
    *note = 1 + g * CHOOSE_EACH + which;
    if (one == TRIED_FINE)
      break;
  }
  hash_fired(w, open, &fired);
  return tried;
}

/* Tags the rows with the reduced set that they came from, so that a trail can repeat the
 * choice. */
static void note_rows(struct ts_batch *batch, uint32_t from, uint32_t note) {
  for (uint32_t i = from; i < batch->n; i++)
    batch->edge[i].note = (uint16_t)(note | OPEN_OF_FEW);
}

/* Removes the rows that edge-lean search or sleep sets skip on top of partial order reduction.
 * Only a reduction with REDUCTION_PATH may remove rows from a reduced set; the others rely on
 * all of it being fired. */
static void take_out_beside(const struct worker *w, const struct open *open, uint32_t from,
                            bool chosen) {
  struct rows *rows = open->into;
  if (w->reducer.spared == NULL ||
      (chosen && !(w->reducer.beside_kind->traits & REDUCTION_PATH)))
    return;
  bool faults = worker_faults(&rows->batch, from) != TS_FINE;
  take_out(rows, from, &(struct left){w->reducer.spared, 0});
  if (!chosen)
    worker_note_beside(w, &rows->batch, from);
  if (faults && worker_faults(&rows->batch, from) == TS_FINE)
    worker_hash(w, open, from);
}

bool worker_fire_enough(struct worker *w, const struct open *open, struct ts_event *cursor) {
  struct ts_batch *batch = &open->into->batch;
  uint32_t from = batch->n, note = 0;
  bool more = false, back = false;
  enum tried tried = TRIED_NOTHING;
  w->reducer.spared = worker_skip(w, open);
  if (first_open(w) != STORE_NONE && w->reducer.refused == 0)
    onward_come_to(&w->reducer.onward, open->number, w->search->budget);
  if (worth_walks(&w->reducer.worth) && !open->into->has_parents)
    note_walk(w, open);
  if (tries(w, SEARCH_GRADE_ALONE)) {
    uint64_t work = w->reducer.kind->look(w->reducer.reduction, open->row, open->length);
    tried = fire_guess(w, open, from, &note);
    worth_tried(&w->reducer.worth, SEARCH_GRADE_ALONE, work + LOOKS_GUESS);
    back = tried == TRIED_BACK;
  }
  w->reducer.how = CHOOSE_LEFT + SEARCH_GRADE_ALONE;
  if (tried != TRIED_FINE) {
    tried = fire_choice(w, open, from, cursor, &more, &note);
    back |= tried == TRIED_BACK;
    w->reducer.how = back ? CHOOSE_REST : CHOOSE_ALL;
    if (tried == TRIED_FINE)
      w->reducer.how = CHOOSE_LEFT + (note - 1) / CHOOSE_EACH;
  }
  note_fired(w, open, tried != TRIED_FINE);
  if (tried == TRIED_FINE)
    note_rows(batch, from, note);
  take_out_beside(w, open, from, tried == TRIED_FINE);
  return more;
}

void worker_see_reached(struct worker *w, const struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_NEW && worth_may_know(&w->reducer.worth, rows->raw[i]))
      worth_reached(&w->reducer.worth, rows->raw[i]);
}

const uint64_t *worker_choose_again(struct worker *w, const uint8_t *row, uint32_t length,
                                    uint32_t note) {
  const struct reduction_kind *kind = w->reducer.kind;
  const struct ts *ts = w->search->ts;
  struct ts_batch *walk = &w->walk;
  struct ts_event cursor = {0, 0};
  kind->look(w->reducer.reduction, row, length);
  for (bool more = true; more;) {
    walk->n = 0;
    more = ts_code(ts)->successors(ts, row, length, &cursor, NULL, walk) != 0;
    kind->sees(w->reducer.reduction, walk->edge, walk->n);
  }
  walk->n = 0;
  uint64_t work = 0;
  /* cppcheck-suppress returnDanglingLifetime; what comes back is the reduction's own */
  return kind->choose(w->reducer.reduction, (enum search_grade)((note - 1) / CHOOSE_EACH),
                      (note - 1) % CHOOSE_EACH, &work);
}
