/* symmetry.c - the passes of the symmetry analysis in order, and a group for each property.
 *
 * The steps are found twice: first to learn which values the cells can have, and then with
 * tables over these values. An obstacle or the end of the work budget jumps out of the
 * analysis, and the properties that have no group by then get none.
 */
#include "ir/symmetry/symmetry.h"

#include "ir/embedded.h"
#include "ir/model/priorities.h"
#include "ir/symmetry/group.h"
#include "ir/symmetry/joint.h"
#include "ts/product/invariant.h"

#include <assert.h>
#include <string.h>

/* Work is counted in units of some nanoseconds. */
enum { MODEL_WORK = 12000000, GROUP_WORK = 24000000, OBSTACLE_WORK = 3000000, MAX_PASSES = 4 };
enum { LOOP_WORK = 72000000, DATA_WORK = 24000000 };

enum { MAX_EXCHANGED = 64 /* claims; no more can share one search */ };

static const char no_copies[] = "no two processes are interchangeable";

struct analysis {
  struct network network;
  struct machine machine;
  struct ts_obstacle obstacle; /* what a jump out of the analysis means */
  bool has_copies;             /* of processes */
  struct ts_symmetry *out;
  struct preserved preserved; /* by the group that is being sought */
};

static void refuse_features(struct network *n) {
  const enum model_feature feature = ts_excluding(ir_features(n->model), REDUCE_SYMMETRY);
  if (feature != MODEL_FEATURES)
    network_refuse(n, ts_exclusions[feature].clause, ir_feature_span(n->model, feature));
  if (n->model->uses_priority && !priorities_only_order_setup(n->model))
    network_refuse(n, "priorities do more than order a set-up", n->model->priority_use);
}

static void find_steps(struct analysis *a) {
  struct network *n = &a->network;
  network_find_cells(n);
  machine_open(&a->machine, n);
  for (uint32_t i = 0; i < n->n_actors; i++)
    network_propagate(&a->machine, &n->actor[i]);
  for (uint32_t pass = 0; pass < MAX_PASSES; pass++) {
    n->terms.has_tables = pass > 0;
    for (uint32_t i = 0; i < n->n_actors; i++)
      network_find_steps(&a->machine, &n->actor[i]);
    if (!network_close_values(n) && pass > 0) {
      network_settle_values(n);
      return;
    }
  }
  network_refuse(n, a->obstacle.cause, (struct span){0});
}

/* ---- groups ---- */

/* With `vertex`, the claims are invariants that may be exchanged, and it gets their vertices.
 */
static struct group *find_group(struct analysis *a, uint32_t *vertex) {
  struct group *g = ARENA_NEW(a->network.arena, struct group);
  encoding_open(&g->encoding, &a->machine, false);
  encoding_add_model(&g->encoding);
  for (uint32_t i = 0; i < a->network.model->claims.n; i++) {
    const bool has_claim = a->preserved.has_claim[i];
    if (vertex != NULL) {
      vertex[i] = has_claim ? encoding_add_invariant(&g->encoding, i) : TS_NONE;
    } else if (has_claim && a->preserved.is_own) {
      encoding_add_fairness(&g->encoding, i);
      encoding_add_own_claim(&g->encoding, i);
    } else if (has_claim) {
      encoding_add_claim(&g->encoding, i);
    }
  }
  group_find(g);
  return g;
}

/* Finds the model's own group, and with it the better of the two gates. */
static struct group *find_own_group(struct analysis *a) {
  network_cover(&a->network, false);
  struct group *early = find_group(a, NULL);
  if (!network_cover(&a->network, true))
    return early;
  struct group *late = find_group(a, NULL);
  if (group_size(late) > group_size(early))
    return late;
  network_cover(&a->network, false);
  return early;
}

static struct ts_group *no_group(const struct analysis *a, struct ts_obstacle obstacle) {
  struct ts_group *out = ARENA_NEW(a->network.model->arena, struct ts_group);
  *out = (struct ts_group){.obstacle = obstacle, .has_copies = a->has_copies};
  return out;
}

/* Leaves the obstacle as it is if the work runs out. It has a limit of its own, since the lack
 * of a group is certain by now. False if no two processes have turned out to be similar. */
static bool find_obstacle(struct analysis *a, struct ts_obstacle *obstacle) {
  struct terms *t = &a->network.terms;
  jmp_buf *const outer = t->exhausted;
  const int64_t work = t->work;
  volatile bool has_copies = true;
  jmp_buf at;
  t->exhausted = &at;
  t->work = OBSTACLE_WORK;
  if (setjmp(at) == 0) {
    const struct ts_obstacle found = group_obstacle(&a->machine, a->preserved);
    has_copies = found.cause != NULL;
    *obstacle = has_copies ? found : (struct ts_obstacle){no_copies, {0}};
    if (!has_copies) {
      const struct ts_obstacle of_data = group_data_obstacle(&a->machine, a->preserved);
      *obstacle = of_data.cause != NULL ? of_data : *obstacle;
    }
  }
  t->exhausted = outer;
  t->work = work;
  t->stack.n = 0;
  return has_copies;
}

static struct ts_group *explain(struct analysis *a) {
  if (a->network.model->weak != NULL) /* whose code has no statement to blame */
    return no_group(
        a, (struct ts_obstacle){
               .cause = "the processes differ, or the code for their delayed stores does"});
  struct ts_group *out = no_group(
      a, (struct ts_obstacle){"the processes differ, and are too large to say where", {0}});
  out->has_copies &= find_obstacle(a, &out->obstacle);
  return out;
}

static struct ts_group *tables_of(struct group *g) {
  struct ts_group *out = group_tables(g);
  group_keys(g, out);
  out->min_live = group_min_live(g->encoding.network, out);
  group_statements(g, out);
  return out;
}

/* The classes of processes come first. */
static struct ts_group *complete(struct analysis *a, struct group *g) {
  if (g->class.n == 0)
    return explain(a);
  network_check_removals(&a->network);
  network_check_handshakes(&a->network);
  struct ts_group *out = tables_of(g);
  const uint32_t n_classes = g->class.n;
  while (g->class.n > 0 && out->class[g->class.n - 1].is_data)
    g->class.n--;
  if (g->class.n > 0 && g->class.n < n_classes)
    out->without_data = tables_of(g);
  g->class.n = n_classes;
  return out;
}

/* True if a claim may share the search for safety (driver/job/sharing.h). */
static bool may_share(const struct analysis *a, uint32_t claim) {
  const struct ir_model *m = a->network.model;
  return m->shares_searches && invariant_is(a->network.shape, &m->claims.at[claim]) &&
         !(m->claims.at[claim].is_of_steps && a->out->parts_steps);
}

/* True if a claim has the group of safety. */
static bool shares_group(const struct analysis *a, uint32_t claim) {
  return may_share(a, claim) && a->out->is_exchanged == NULL;
}

static const bool *find_exchanged(struct analysis *a, const struct group *g,
                                  const uint32_t *vertex) {
  const struct ir_model *m = a->network.model;
  bool *is_exchanged = ARENA_ARRAY(m->arena, m->claims.n, bool);
  for (const struct class *c = g->class.at; c < g->class.at + g->class.n; c++)
    for (uint32_t k = 0; k + 1 < c->n; k++)
      for (uint32_t i = 0; i < m->claims.n; i++)
        is_exchanged[i] |= vertex[i] != TS_NONE && c->map[k][vertex[i]] != vertex[i];
  return is_exchanged;
}

/* Selects the claims that may share the search for safety, and returns their number. */
static uint32_t select_shared(struct analysis *a, const struct group *own) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < a->network.model->claims.n; i++) {
    a->preserved.has_claim[i] = own->class.n > 0 && may_share(a, i);
    n += a->preserved.has_claim[i] ? 1 : 0;
  }
  return n;
}

/* Lets the properties of steps share the group of safety, if that stays as large. They come
 * last, so that it keeps its group if the work runs out. */
static void admit_steps(struct analysis *a, const struct group *own,
                        const struct group *shared) {
  const struct ir_claims *claims = &a->network.model->claims;
  if (!a->out->parts_steps || a->out->is_exchanged != NULL)
    return;
  for (uint32_t i = 0; i < claims->n; i++)
    a->preserved.has_claim[i] |= claims->at[i].is_of_steps && own->class.n > 0;
  struct group *all = shared->class.n > 0 ? find_group(a, NULL) : NULL;
  if (all != NULL && group_size(all) < group_size(shared))
    return;
  if (all != NULL)
    a->out->group[claims->n] = complete(a, all);
  a->out->parts_steps = false;
}

/* The group of safety preserves each claim that may share its search or, if that makes it
 * larger, only the set of them. */
static const struct group *find_shared_group(struct analysis *a, struct group *own) {
  const uint32_t n_claims = a->network.model->claims.n;
  struct ts_group **out = &a->out->group[n_claims];
  const uint32_t n_shared = select_shared(a, own);
  struct group *fixing = n_shared > 0 ? find_group(a, NULL) : own;
  *out = complete(a, fixing); /* in case the work runs out below */
  if (n_shared < 2 || n_claims > MAX_EXCHANGED || group_size(fixing) >= group_size(own))
    return fixing;
  uint32_t *vertex = ARENA_ARRAY(a->network.arena, n_claims, uint32_t);
  struct group *exchanging = find_group(a, vertex);
  if (group_size(exchanging) <= group_size(fixing))
    return fixing;
  struct ts_group *larger = complete(a, exchanging);
  a->out->is_exchanged = find_exchanged(a, exchanging, vertex);
  *out = larger;
  return exchanging;
}

/* A joint claim is kept only if a renaming exchanges some of its copies. */
static void find_joint_group(struct analysis *a, uint32_t first) {
  const struct claim *claim = joint_claim(a->network.model, first);
  if (claim == NULL)
    return;
  struct group *g = ARENA_NEW(a->network.arena, struct group);
  encoding_open(&g->encoding, &a->machine, false);
  encoding_add_model(&g->encoding);
  encoding_add_fairness(&g->encoding, first);
  encoding_add_joint_claim(&g->encoding, claim, first);
  group_find(g);
  if (g->class.n == 0)
    return;
  struct ts_joint *joint = ARENA_NEW(a->network.model->arena, struct ts_joint);
  *joint = (struct ts_joint){*claim, complete(a, g)};
  a->out->joint[first] = joint->group->parts.move_state ? joint : NULL;
}

static void find_groups(struct analysis *a) {
  const uint32_t n_claims = a->network.model->claims.n;
  struct ts_group **out = a->out->group;
  struct group *own = find_own_group(a);
  a->out->parts_steps =
      a->network.model->shares_searches && ir_has_step_atoms(a->network.model);
  admit_steps(a, own, find_shared_group(a, own));
  a->preserved.is_own = a->network.model->renamed == IR_RENAMES_ALL;
  for (uint32_t i = 0; i < n_claims && a->preserved.is_own && own->class.n > 0; i++)
    find_joint_group(a, i);
  for (uint32_t task = n_claims; task-- > 0;) {
    for (uint32_t i = 0; i < n_claims; i++)
      a->preserved.has_claim[i] = i == task;
    out[task] = own->class.n == 0 || shares_group(a, task) ? out[n_claims]
                                                           : complete(a, find_group(a, NULL));
  }
}

/* ---- removals ---- */

static void keep_ended_processes(struct analysis *a) {
  struct network *n = &a->network;
  bool has_group = false;
  for (uint32_t i = 0; i < a->out->n_groups; i++)
    has_group |= a->out->group[i]->n_classes > 0 || a->out->joint[i] != NULL;
  a->out->keeps_from = has_group ? network_disable_removals(n) : TS_NONE;
  a->out->joined = has_group ? n->joined : TS_NONE;
  if (a->out->keeps_from == TS_NONE)
    return;
  struct ts_removals *removals = ARENA_ARRAY(n->model->arena, n->n_actors, struct ts_removals);
  for (uint32_t i = 0; i < n->n_actors; i++)
    removals[i] = network_removals(n, i);
  a->out->removals = removals;
  a->out->precede_timeouts = n->waits_for_removals;
  a->out->live = group_place(n, n->model->live_slot);
}

/* ---- the pass ---- */

static void analyse(struct analysis *a, const char *obstacle) {
  struct network *n = &a->network;
  const bool has_choice = n->data_work > 0 && network_has_choice(n->model);
  a->has_copies = network_may_have_copies(n->model);
  if (!a->has_copies && !has_choice)
    network_refuse(n, no_copies, (struct span){0});
  if (obstacle != NULL)
    network_refuse(n, obstacle, (struct span){0});
  refuse_features(n);
  a->has_copies &= network_find_actors(n);
  if (!a->has_copies && !has_choice)
    network_refuse(n, no_copies, (struct span){0});
  network_find_removals(n);
  terms_open(&n->terms);
  find_steps(a);
  n->terms.work = GROUP_WORK;
  find_groups(a);
}

/* A lack of memory is an obstacle too, unless another rank might find a group. The arena also
 * jumps when the time for preparing the model is over. */
static void analyse_within_memory(struct analysis *a, const char *obstacle) {
  jmp_buf at;
  if (!a->network.model->is_distributed)
    arena_guard(a->network.arena, &at);
  if (setjmp(at) == 0) {
    analyse(a, obstacle);
    return;
  }
  arena_poll(a->network.model->arena);
  a->obstacle = (struct ts_obstacle){"the analysis needs more memory", {0}};
  a->out->is_exchanged = NULL;
  a->out->parts_steps = false;
  memset(a->out->joint, 0, a->out->n_groups * sizeof(struct ts_joint *));
  memset(a->out->group, 0, a->out->n_groups * sizeof(struct ts_group *));
}

void ir_find_symmetry(struct ir_model *m, const struct ir_actions *actions,
                      struct ts_shape *shape, const char *obstacle) {
  struct arena *arena = arena_open_nested(m->arena);
  struct analysis *a = ARENA_NEW(arena, struct analysis);
  jmp_buf at;
  a->obstacle.cause = "the model is too large to analyse";
  a->network = (struct network){.model = m,
                                .actions = actions,
                                .shape = shape,
                                .arena = arena,
                                .terms = {.arena = arena, .work = MODEL_WORK, .exhausted = &at},
                                .loop_work = LOOP_WORK,
                                .data_work = m->renamed == IR_RENAMES_ALL ? DATA_WORK : 0,
                                .obstacle = &a->obstacle};
  a->preserved.has_claim = ARENA_ARRAY(arena, m->claims.n + (size_t)1, bool);
  a->out = ARENA_NEW(m->arena, struct ts_symmetry);
  a->out->n_groups = m->claims.n + 1;
  a->out->group = ARENA_ARRAY(m->arena, a->out->n_groups, struct ts_group *);
  a->out->joint = ARENA_ARRAY(m->arena, a->out->n_groups, const struct ts_joint *);
  if (setjmp(at) == 0)
    analyse_within_memory(a, obstacle);
  arena_guard(arena, NULL);
  /* The group of safety comes first, so those that must equal it have it or lack it too. */
  for (uint32_t i = a->out->n_groups; i-- > 0;)
    if (a->out->group[i] == NULL)
      a->out->group[i] = i < m->claims.n && shares_group(a, i) ? a->out->group[m->claims.n]
                                                               : no_group(a, a->obstacle);
  /* Tasks that share a search must have the same representatives. */
  for (uint32_t i = 0; i < m->claims.n; i++)
    assert(!shares_group(a, i) || a->out->group[i] == a->out->group[m->claims.n]);
  keep_ended_processes(a);
  shape->symmetry = a->out;
  arena_close(arena);
}
