/* cycle_proviso.c - marks steps so that every cycle of states has an event that begins with
 * one.
 *
 * This is the static cycle proviso of partial order reduction with a claim. The mark is
 * TS_STEP_CLOSES_CYCLE.
 *
 * A reduced set never contains a marked step, so every cycle has a fully expanded state. In a
 * cycle of states, each process that moves either returns to its location, or ends and is
 * started again. So it suffices to mark the events that start a process, and enough others to
 * cut the loops of each process (Kurshan, Levin, Minea, Peled and Yenigün, "Static partial
 * order reduction", TACAS 1998, section 4). loop_cuts.c chooses those. An event may be a whole
 * atomic sequence or several merged steps. Its first step gets the mark, because sets are
 * chosen by first steps. The receive of a rendezvous counts as a first step too.
 *
 * A process is *covered* if each cycle of states in which it moves has a marked event. It needs
 * no marks if each of its control cycles is certain to receive from one channel, and all
 * senders are covered: the channel returns to its contents only if one of them moves. The same
 * holds for sends, and for both sides of a rendezvous.
 */
#include "ts/product/shape.h"

#include "ts/product/loop_cuts.h"

#include <string.h>

struct cycle_search {
  const struct ts_control *control;
  uint32_t *visit; /* by location: NEW, OPEN or DONE */
  uint32_t *stack, *next;
  bool *covered;
  uint16_t *uncovered; /* by item: the kinds of access by processes that are not covered */
  uint32_t *tried;     /* by item and pair: the last call of is_covered() that has tried it */
  uint32_t calls;
};

enum { NEW, OPEN, DONE };

/* If a step in a cycle of states is certain to make the access `does`, the cycle must also
 * contain one of the accesses `needs`. */
static const struct {
  unsigned does, needs;
} pairs[] = {{TS_RECEIVE, TS_SEND | TS_WRITE},
             {TS_SEND, TS_RECEIVE | TS_WRITE},
             {TS_RV_SEND, TS_RV_RECEIVE | TS_WRITE},
             {TS_RV_RECEIVE, TS_RV_SEND | TS_WRITE}};

enum { PAIRS = sizeof pairs / sizeof *pairs };

/* The item that a step is certain to access with this kind, or TS_NONE if none is known. */
static uint32_t certain_item(const struct ts_control *c, uint32_t step, unsigned kind) {
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (c->access[i].certain & kind)
      return c->access[i].item;
  return TS_NONE;
}

/* True if the step is certain to make the access pairs[pair].does to the item. has_cycle()
 * ignores such steps. */
static bool is_cut(const struct ts_control *c, uint32_t step, uint32_t item, uint32_t pair) {
  return item != TS_NONE && certain_item(c, step, pairs[pair].does) == item;
}

/* True if the process has a control cycle in which no step is certain to make the access
 * pairs[pair].does to the item. With TS_NONE as the item, any cycle counts. This is a
 * depth-first search, in which next[l] is the next step to try from location l. */
static bool has_cycle(struct cycle_search *d, uint32_t process, uint32_t item, uint32_t pair) {
  const struct ts_control *c = d->control;
  const struct ts_process *p = &c->process[process];
  for (uint32_t l = p->first; l < p->first + p->n_locations; l++)
    d->visit[l] = NEW;
  for (uint32_t root = p->first; root < p->first + p->n_locations; root++) {
    uint32_t depth = 0;
    if (d->visit[root] != NEW)
      continue;
    d->stack[depth++] = root;
    d->visit[root] = OPEN;
    d->next[root] = c->first_step[root];
    while (depth > 0) {
      uint32_t at = d->stack[depth - 1], step = d->next[at]++;
      if (step == c->first_step[at + 1]) {
        d->visit[at] = DONE;
        depth--;
        continue;
      }
      uint32_t to = c->step[step].to;
      bool ends = (c->step[step].flags & TS_STEP_ENDS) != 0;
      if (ends || is_cut(c, step, item, pair) || d->visit[to] == DONE)
        continue;
      if (d->visit[to] == OPEN)
        return true;
      d->stack[depth++] = to;
      d->visit[to] = OPEN;
      d->next[to] = c->first_step[to];
    }
  }
  return false;
}

/* Updates `uncovered` after a process has become covered. */
static void find_uncovered(struct cycle_search *d) {
  const struct ts_control *c = d->control;
  memset(d->uncovered, 0, c->n_items * sizeof *d->uncovered);
  for (uint32_t s = 0; s < c->n_steps; s++)
    if (!d->covered[c->step[s].process])
      for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
        d->uncovered[c->access[i].item] |= c->access[i].kinds;
}

/* True if the process needs no marks: it has no control cycle, or each one needs a move of a
 * covered process. */
static bool is_covered(struct cycle_search *d, uint32_t process) {
  const struct ts_control *c = d->control;
  const struct ts_process *p = &c->process[process];
  if (!has_cycle(d, process, TS_NONE, 0))
    return true;
  d->calls++;
  for (uint32_t s = c->first_step[p->first]; s < c->first_step[p->first + p->n_locations]; s++)
    for (uint32_t k = 0; k < PAIRS; k++) {
      uint32_t item = certain_item(c, s, pairs[k].does);
      if (item == TS_NONE || (d->uncovered[item] & pairs[k].needs) ||
          d->tried[(size_t)item * PAIRS + k] == d->calls)
        continue;
      d->tried[(size_t)item * PAIRS + k] = d->calls;
      if (!has_cycle(d, process, item, k))
        return true;
    }
  return false;
}

/* The basic way to cut the loops of a process: marks the events that may end at a location
 * numbered no higher than where they began. Checkpoints up to format 19 were written with these
 * marks, and a resumed search must keep them. */
static void mark_backward_steps(struct ts_step *step, const struct ts_control *c,
                                uint32_t process) {
  for (uint32_t i = 0; i < c->n_steps; i++)
    if (step[i].process == process &&
        (step[i].to <= step[i].from || step[i].sequence_goes_back))
      step[i].flags |= TS_STEP_CLOSES_CYCLE;
}

/* Covers as many processes as possible through those that are already covered. Whenever that
 * makes no progress, it cuts the loops of one more process: by loop_cuts.c, or with `is_basic`
 * by mark_backward_steps(). */
void product_cut_cycles(struct arena *arena, const struct ts_control *c, struct ts_step *step,
                        bool is_basic) {
  struct loop_cuts *cuts = is_basic ? NULL : loop_cuts_open(arena, c, step);
  struct cycle_search d = {.control = c,
                           .visit = ARENA_ARRAY(arena, c->n_locations + (size_t)1, uint32_t),
                           .stack = ARENA_ARRAY(arena, c->n_locations + (size_t)1, uint32_t),
                           .next = ARENA_ARRAY(arena, c->n_locations + (size_t)1, uint32_t),
                           .covered = ARENA_ARRAY(arena, c->n_processes + (size_t)1, bool),
                           .uncovered = ARENA_ARRAY(arena, c->n_items + (size_t)1, uint16_t),
                           .tried =
                               ARENA_ARRAY(arena, (c->n_items + (size_t)1) * PAIRS, uint32_t)};
  find_uncovered(&d);
  for (uint32_t i = 0; i < c->n_steps; i++)
    if (c->starts.start[i] < c->starts.start[i + 1])
      step[i].flags |= TS_STEP_CLOSES_CYCLE;
  for (uint32_t left = c->n_processes; left > 0;) {
    uint32_t before = left, last = TS_NONE;
    for (uint32_t p = 0; p < c->n_processes; p++) {
      if (d.covered[p])
        continue;
      d.covered[p] = is_covered(&d, p);
      if (d.covered[p])
        find_uncovered(&d);
      left -= d.covered[p];
      last = d.covered[p] ? last : p;
    }
    if (left < before || last == TS_NONE)
      continue;
    if (is_basic)
      mark_backward_steps(step, c, last);
    else
      loop_cuts_mark(cuts, last);
    d.covered[last] = true;
    find_uncovered(&d);
    left--;
  }
}
