/* choose.c - what the loop does where some of a state's events are enough.
 *
 * A reduction that chooses by the state alone may put off an event again and again, until a
 * cycle closes, and what comes after it is never seen. So the choice is kept only if some
 * successor will be looked at after all, and not with this state's cycle closed; else the rest
 * is fired, too. Which successors these are depends on the order:
 *   - depth-first, one that is not on the stack, for it is done before this state is, or one
 *     that is there with a state fired in full on it or after it, for the stack leads there;
 *   - otherwise one that is not expanded yet, for it will be expanded later: it is not in the
 *     store, or is known to be open there; or one that is known to lead on (queue_proviso.h).
 * A partition cannot ask about successors: it takes the first choice, and comes back for
 * another if their owners do not confirm it (parallel/waiting.c). Why that is enough, also
 * where states are forgotten, is said in docs/methods/por.md. Deadlocks are found without it,
 * so a model that can have no other error does without.
 */
#include "search/fire.h"
#include "search/tree/tree.h"

#include "base/bits.h"

static bool is_left(const struct rows *rows, uint32_t i, const uint64_t *leave) {
  return leave != NULL && bits_test(leave, rows->batch.edge[i].event.action);
}

/* What a choice leaves out of the rows from `from` on: those of actions in a set; or, where
 * that is NULL, row from + i for bit i. */
struct left {
  const uint64_t *actions;
  uint64_t rows;
};

static inline bool goes(const struct rows *rows, uint32_t from, uint32_t i,
                        const struct left *left) {
  return left->actions != NULL ? is_left(rows, i, left->actions)
                               : left->rows >> (i - from) % REDUCTION_EVENTS & 1;
}

/* Takes it out. */
static void take_out(struct rows *rows, uint32_t from, const struct left *left) {
  uint32_t kept = from;
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (!goes(rows, from, i, left))
      rows_move(rows, kept++, i);
  rows->batch.n = kept;
}

/* ---- whether a choice leads on --------------------------------------------------------- */

/* Where it takes the store to know: asks about the rows from this one on. */
static void ask_store(struct worker *w, const struct open *open, uint32_t from) {
  struct rows *rows = open->into;
  for (uint32_t i = from; i < rows->batch.n && rows->has_parents; i++)
    rows->parent[i] = tree_name(w->search, open);
  if (w->reducer.asks_to_fire && !w->search->is_partition)
    w->search->store_kind->find(w->store, rows, from, rows->batch.n);
}

/* The number from which on states are open, as the store counts them; STORE_NONE: they are not
 * counted so. */
static uint64_t first_open(const struct worker *w) {
  return w->reducer.asks_to_fire && (w->order->traits & FRONTIER_NUMBERED)
             ? w->order->first_open(w->frontier)
             : STORE_NONE;
}

/* Under a tree of open states, an open state does not come with its name in the store. */
static bool uses_store_marks(const struct worker *w) {
  return w->search->store_has_marks && w->search->tree == NULL;
}

/* A state was tried, and fired in full or not: what later choices have to know of it. */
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

/* Whether some row that is not left out leads to a state that will be looked at later, or that
 * leads onward. The store was asked. */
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
      continue; /* its own mark is not set yet */
    const enum onward_mark mark =
        rows->answer[i] == STORE_NEW ? ONWARD_OPEN : mark_of(w, rows->ref[i], first);
    on |= mark == ONWARD_OPEN;
    w->reducer.leads_onward |= mark == ONWARD_LEADS;
  }
  return on || w->reducer.leads_onward;
}

/* ---- what it brings -------------------------------------------------------------------- */

/* Only of its own states can a partition tell whether they are reached. */
static bool is_own(const struct worker *w, const struct rows *rows, uint32_t i) {
  return w->owns == NULL || w->owns(w, rows_at(rows, i), rows->raw[i]);
}

/* One of the rows from this one on that are left out is noted. They are hashed. */
static void note_left(struct worker *w, const struct open *open, enum search_grade grade,
                      uint32_t from, const struct left *left) {
  struct rows *rows = open->into;
  uint32_t i = from;
  while (i < rows->batch.n && !goes(rows, from, i, left))
    i++;
  if (i == rows->batch.n) { /* a guess that left out nothing saves nothing */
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

/* The same of events that were not even fired: they are now. */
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

/* Takes a few events from a state, picked by hashes among all that there are, and notes where
 * that ends. All is fired behind the rows that are there; the first place is for the state. */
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

/* What a try takes beside the looks at steps, in as many of these. */
enum { LOOKS_GUESS = 40, LOOKS_CHOICE = 60, LOOKS_EVENT = 30 };

/* ---- firing ------------------------------------------------------------------------------ */

/* Whether a grade is tried in this state. In a product, where one is tried, all are: what is
 * left out there must not depend on the claim (docs/methods/por.md). */
static bool tries(const struct worker *w, enum search_grade grade) {
  if (w->reducer.chooses_same)
    return (w->search->options->reduce.without >> grade & 1) == 0;
  return w->reducer.worth.tries >> grade & 1;
}

/* What came of a try. */
enum tried { TRIED_NOTHING, TRIED_BACK, TRIED_FINE };

/* Fires what can be guessed to be enough; *which counts the guesses with events. FINE: it is.
 */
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

/* A state of which all was fired, from this row on. */
struct fired {
  uint32_t from;
  bool hashed, seen, asked; /* its rows are hashed, the reduction has seen its events, and the
                             * store was asked */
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

/* What a grade chooses first, as bits, may come up again. */
static void keep_first(const struct worker *w, const struct rows *rows, uint32_t from,
                       enum search_grade grade, const uint64_t *leave, uint64_t work) {
  struct reduction_choice choice = {leave != NULL, 0, work};
  if (rows->batch.n - from > REDUCTION_EVENTS)
    return;
  for (uint32_t i = from; leave != NULL && i < rows->batch.n; i++)
    choice.leave |= (uint64_t)is_left(rows, i, leave) << (i - from);
  w->reducer.kind->keep(w->reducer.reduction, grade, &choice);
}

/* What may be left out goes. */
static void leave_out(struct worker *w, const struct open *open, struct fired *f,
                      enum search_grade grade, const struct left *left) {
  struct rows *rows = open->into;
  uint32_t out = 0, saved = 0; /* what is spared in any case is not saved */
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

/* Takes out what one grade says may be, by its first choice that leads on: number *which. */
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

/* The same where the first choice is known: where nothing need be asked, what is left out is
 * not even hashed. */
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
  if (is_some && !leads_on(w, open, f->from, &left)) /* counts as if nothing had been known */
    return take_choice(w, open, f, grade, which);
  if (is_some)
    leave_out(w, open, f, grade, &left);
  worth_tried(&w->reducer.worth, grade,
              work + LOOKS_CHOICE + LOOKS_EVENT * (batch->n - f->from));
  return is_some ? TRIED_FINE : TRIED_NOTHING;
}

/* Fires all, and takes out what may be, by the first grade that can. */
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
  if (has_choice && !tries(w, SEARCH_GRADE_ALONE)) /* else it has looked */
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

/* They were chosen. */
static void note_rows(struct ts_batch *batch, uint32_t from, uint32_t note) {
  for (uint32_t i = from; i < batch->n; i++)
    batch->edge[i].note = (uint16_t)(note | OPEN_OF_FEW);
}

/* Takes out what the reduction beside the one that chooses leaves out. Of what was chosen only
 * one does so that goes by the path: the others count on it that all of that is fired. */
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
