/* figure1.c - the state space of Figure 1 of Bosnacki, Elkind, Genest and Peled, "On
 * commutativity based edge lean search". A search in trace normal form misses one of its seven
 * states: place 2 on side 0 is reached by bcab and by bcazba, and neither is in normal form.
 *
 *   cairn check bench/papers/figure1.c --order dfs --reduce tnf:force
 *
 * The figure makes b independent of a and of c. Both a and b clear `returned`, and they commute
 * all the same. Read and write sets cannot express that, so the flag is not declared as a
 * variable. `--self-check` objects to that, and `--check independence` confirms the relation.
 */
#include <cairn/model.h>

struct state {
  uint8_t place, side, returned;
};

enum { A, B, C, Z };

static void initial(uint32_t which, void *state) {
  (void)which;
  (void)state;
}

static void successors(const void *state, struct cairn_out *out) {
  const struct state *s = state;
  if (s->place == 1)
    cairn_next(out, A, &(struct state){2, s->side, 0});
  cairn_next(out, B, &(struct state){s->place, (uint8_t)(1 - s->side), 0});
  if (s->place == 0)
    cairn_next(out, C, &(struct state){1, s->side, 0});
  if (s->place == 2 && s->side == 1)
    cairn_next(out, Z, &(struct state){1, 1, 1});
}

static const struct cairn_variable variables[] = {CAIRN_VARIABLE(struct state, place),
                                                  CAIRN_VARIABLE(struct state, side)};
static const uint32_t place[] = {0}, side[] = {1};
static const struct cairn_action actions[] = {
    {.name = "a", .knows = 1, .n_reads = 1, .n_writes = 1, .reads = place, .writes = place},
    {.name = "b", .knows = 1, .n_reads = 1, .n_writes = 1, .reads = side, .writes = side},
    {.name = "c", .knows = 1, .n_reads = 1, .n_writes = 1, .reads = place, .writes = place},
    {.name = "z"}};

const struct cairn_model cairn_model = {.abi = CAIRN_MODEL_ABI,
                                        .state_bytes = sizeof(struct state),
                                        .initial = initial,
                                        .successors = successors,
                                        .variable = variables,
                                        .n_variables = 2,
                                        .action = actions,
                                        .n_actions = 4};
