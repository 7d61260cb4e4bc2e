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
 * order reduction", TACAS 1998, section 4). loop_cuts_mark() chooses those. An event may be a
 * whole atomic sequence or several merged steps. Its first step gets the mark, because sets are
 * chosen by first steps. The receive of a rendezvous counts as a first step too.
 *
 * A process is *covered* if each cycle of states in which it moves has a marked event. It needs
 * no marks if each of its control cycles is certain to receive from one channel, and all
 * senders are covered: the channel returns to its contents only if one of them moves. The same
 * holds for sends, and for both sides of a rendezvous.
 */
#include "ts/control.h"
#include "ts/product/shape.h"
#include "ts/users.h"

#include "base/arena.h"
#include "base/cut.h"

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

enum { PAIRS = COUNT_OF(pairs) };

/* ---- cutting loops ---- */

/* Chooses the steps at which the loops of a process are cut.
 *
 * A *cut* step is never in a reduced set, and neither is a step whose atomic or merged sequence
 * may contain one. In a cycle of states, the process follows a closed path of its graph, so it
 * suffices that the uncut steps have none.
 *
 * Each cut costs reduction, unless the step could not be in a reduced set anyway. So visible
 * steps are cut first. The others are kept for as long as they close no cycle: local steps
 * before those that conflict with another process, and forward steps before depth-first back
 * edges.
 *
 * Bounded loops need no cut. A cycle of states in which a counter (ts_step.counts) advances
 * must also reset it. If the strongly connected component of a counting step has no reset, the
 * step is on no such cycle, and leaves the graph without being cut.
 */

struct loop_cuts;

enum { MAX_WORK = 20000000 }; /* steps examined in searches for cycles, in all processes */

/* The graph consists of the KEPT steps. */
enum status { KEPT, CUT, BOUNDED, PENDING };

struct loop_cuts {
  struct arena *arena;
  const struct ts_control *control;
  struct ts_step *step;
  struct ts_users *users;
  uint16_t *visible; /* by item: the kinds of access that properties and atoms make */
  uint64_t work;
  /* The current process: its steps are [first, end), and its locations start at `base`. */
  uint32_t first, end, base, n_locations;
  uint8_t *status;                    /* by step */
  uint32_t *to;                       /* by step - first: the arcs for cut_graph() */
  uint32_t *first_arc, *component;    /* by location - base */
  uint16_t *resets;                   /* by component */
  uint32_t *seen, *order, *next;      /* by location; `order` is the depth-first postorder */
  uint32_t *stack, stamp, n_finished; /* the state of the walks */
};

/* `step` is a writable copy of the control's steps. The result is in the arena. */
static struct loop_cuts *loop_cuts_open(struct arena *arena, const struct ts_control *c,
                                        struct ts_step *step) {
  const size_t locations = c->n_locations + (size_t)1, steps = c->n_steps + (size_t)1;
  struct loop_cuts *g = ARENA_NEW(arena, struct loop_cuts);
  *g = (struct loop_cuts){.arena = arena,
                          .control = c,
                          .step = step,
                          .users = ARENA_ARRAY(arena, c->n_items + (size_t)1, struct ts_users),
                          .visible = ARENA_ARRAY(arena, c->n_items + (size_t)1, uint16_t),
                          .status = ARENA_ARRAY(arena, steps, uint8_t),
                          .to = ARENA_ARRAY(arena, steps, uint32_t),
                          .first_arc = ARENA_ARRAY(arena, locations, uint32_t),
                          .component = ARENA_ARRAY(arena, locations, uint32_t),
                          .resets = ARENA_ARRAY(arena, locations, uint16_t),
                          .seen = ARENA_ARRAY(arena, locations, uint32_t),
                          .order = ARENA_ARRAY(arena, locations, uint32_t),
                          .next = ARENA_ARRAY(arena, locations, uint32_t),
                          .stack = ARENA_ARRAY(arena, locations, uint32_t)};
  ts_users_fill(g->users, c);
  for (uint32_t i = 0; i < c->n_visible; i++)
    g->visible[c->visible[i].item] |= c->visible[i].kinds;
  return g;
}

/* ---- cutting loops: kinds of steps ---- */

static bool is_visible(const struct loop_cuts *g, uint32_t step) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  const struct ts_control *c = g->control;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (ts_access_lookup(c->access[i].kinds, conflicts) & g->visible[c->access[i].item])
      return true;
  return false;
}

static bool is_shared(const struct loop_cuts *g, uint32_t step) {
  const struct ts_control *c = g->control;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (ts_users_conflicts(g->users, &c->access[i], c->access[i].kinds, c->step[step].process))
      return true;
  return false;
}

/* ---- cutting loops: components ---- */

/* Numbers the strongly connected components of the KEPT steps, by cut_graph(). The other steps
 * become self-loops, which connect nothing. */
static void find_components(struct loop_cuts *g) {
  struct arena *scratch = arena_open_nested(g->arena);
  for (uint32_t l = 0; l <= g->n_locations; l++)
    g->first_arc[l] = g->control->first_step[g->base + l] - g->first;
  for (uint32_t s = g->first; s < g->end; s++)
    g->to[s - g->first] = (g->status[s] == KEPT ? g->step[s].to : g->step[s].from) - g->base;
  cut_graph(scratch, &(struct cut_graph){g->n_locations, g->first_arc, g->to}, CUT_NONE,
            g->component);
  arena_close(scratch);
}

static uint32_t component_of(const struct loop_cuts *g, uint32_t step) {
  return g->component[g->step[step].from - g->base];
}

static bool is_on_cycle(const struct loop_cuts *g, uint32_t step) {
  return g->status[step] == KEPT &&
         component_of(g, step) == g->component[g->step[step].to - g->base];
}

/* Takes the counting steps of bounded loops out of the graph, outer loops first. The components
 * are valid afterwards. */
static void drop_bounded(struct loop_cuts *g) {
  for (bool again = true; again;) {
    again = false;
    find_components(g);
    for (uint32_t l = 0; l < g->n_locations; l++)
      g->resets[l] = 0;
    for (uint32_t s = g->first; s < g->end; s++)
      g->resets[component_of(g, s)] |= is_on_cycle(g, s) ? g->step[s].resets : 0;
    for (uint32_t s = g->first; s < g->end; s++)
      if (is_on_cycle(g, s) && (g->step[s].counts & ~g->resets[component_of(g, s)]) != 0) {
        g->status[s] = BOUNDED;
        again = true;
      }
  }
}

/* ---- cutting loops: keeping steps ---- */

/* Searches depth-first from `root`, over the steps with this status, and numbers the locations
 * that it finishes. It skips those that were seen under the current stamp. */
static void walk(struct loop_cuts *g, uint32_t root, enum status status) {
  const uint32_t *first_step = g->control->first_step;
  uint32_t n = 0;
  for (uint32_t to = root;;) {
    if (g->seen[to] != g->stamp) {
      g->seen[to] = g->stamp;
      g->next[to] = first_step[to];
      g->stack[n++] = to;
    }
    for (; n > 0 && g->next[g->stack[n - 1]] == first_step[g->stack[n - 1] + 1]; n--)
      g->order[g->stack[n - 1]] = g->n_finished++;
    if (n == 0)
      return;
    const uint32_t s = g->next[g->stack[n - 1]]++;
    const bool is_inside = component_of(g, s) == g->component[g->step[s].to - g->base];
    to = g->status[s] == status && is_inside ? g->step[s].to : g->step[s].from;
    g->work++;
  }
}

static bool closes_cycle(struct loop_cuts *g, uint32_t step) {
  g->stamp++;
  walk(g, g->step[step].to, KEPT);
  return g->seen[g->step[step].from] == g->stamp;
}

/* Sets to[] of each step to the round in which keep_acyclic() considers it: 2 if it is shared,
 * plus 1 for a back edge. The search enters each component at a location that is entered from
 * outside, if there is one. */
static void rank_steps(struct loop_cuts *g, uint32_t initial) {
  g->stamp++;
  walk(g, initial, PENDING);
  for (uint32_t s = g->first; s < g->end; s++)
    if (g->status[s] != PENDING)
      walk(g, g->step[s].to, PENDING);
  for (uint32_t l = g->base; l < g->base + g->n_locations; l++)
    walk(g, l, PENDING);
  for (uint32_t s = g->first; s < g->end; s++)
    g->to[s - g->first] = (is_shared(g, s) ? 2u : 0u) +
                          (g->order[g->step[s].to] >= g->order[g->step[s].from] ? 1u : 0u);
}

/* Cuts steps until only counting ones close cycles; drop_bounded() may yet remove those. If
 * that would take too much work, it cuts just the back edges. */
static void keep_acyclic(struct loop_cuts *g, uint32_t initial) {
  uint64_t n = 0;
  for (uint32_t s = g->first; s < g->end; s++)
    if (is_on_cycle(g, s)) {
      g->status[s] = PENDING;
      n++;
    }
  rank_steps(g, initial);
  const bool is_greedy = g->work + n * (g->end - g->first) <= MAX_WORK;
  for (uint32_t round = 0; round < 4; round++)
    for (uint32_t s = g->first; s < g->end; s++)
      if (g->status[s] == PENDING && g->to[s - g->first] == round && g->step[s].counts == 0)
        g->status[s] = (is_greedy ? round > 0 && closes_cycle(g, s) : round % 2) ? CUT : KEPT;
  for (uint32_t s = g->first; s < g->end; s++)
    g->status[s] = g->status[s] == PENDING ? KEPT : g->status[s];
}

/* ---- cutting loops: marking ---- */

/* Marks the cut steps, and those that keep control (in an atomic or merged sequence) and so may
 * go on to one. A location is seen if it has a marked step. Sequences mostly run against the
 * order of the steps, or with it, so the passes alternate. */
static void mark_cuts(struct loop_cuts *g) {
  g->stamp++;
  for (bool again = true, is_up = true; again; is_up = !is_up) {
    again = false;
    for (uint32_t i = g->first; i < g->end; i++) {
      const uint32_t s = is_up ? i : g->end - 1 - (i - g->first);
      struct ts_step *step = &g->step[s];
      if (g->status[s] != CUT && !(step->keeps_control && g->seen[step->to] == g->stamp))
        continue;
      step->flags |= TS_STEP_CLOSES_CYCLE;
      again |= g->seen[step->from] != g->stamp;
      g->seen[step->from] = g->stamp;
    }
  }
}

/* Sets TS_STEP_CLOSES_CYCLE in steps of the process, so that each cycle of states in which it
 * moves has an event with such a step as the process's first. */
static void loop_cuts_mark(struct loop_cuts *g, uint32_t process) {
  const struct ts_process *p = &g->control->process[process];
  g->base = p->first;
  g->n_locations = p->n_locations;
  g->first = g->control->first_step[p->first];
  g->end = g->control->first_step[p->first + p->n_locations];
  /* A process that ends is on a cycle only if it is started again, and `run` is marked. */
  for (uint32_t s = g->first; s < g->end; s++)
    g->status[s] = g->step[s].flags & TS_STEP_ENDS ? BOUNDED : is_visible(g, s) ? CUT : KEPT;
  drop_bounded(g);
  keep_acyclic(g, p->initial);
  drop_bounded(g);
  for (uint32_t s = g->first; s < g->end; s++)
    if (is_on_cycle(g, s) && g->step[s].counts != 0)
      g->status[s] = CUT;
  mark_cuts(g);
}

/* ---- cycles of states ---- */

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
 * makes no progress, it cuts the loops of one more process: by loop_cuts_mark(), or with
 * `is_basic` by mark_backward_steps(). */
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
      left -= d.covered[p] ? 1 : 0;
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
