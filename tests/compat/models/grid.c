/* grid.c - a model in C: two counters that wrap around. */
#include <cairn/model.h>

struct state {
  uint8_t a, b;
};

static void initial(uint32_t which, void *state) {
  (void)which;
  *(struct state *)state = (struct state){0, 0};
}

static void successors(const void *state, struct cairn_out *out) {
  const struct state *s = state;
  const struct state right = {(uint8_t)((s->a + 1) % 30), s->b};
  const struct state up = {s->a, (uint8_t)((s->b + 1) % 30)};
  cairn_next(out, 0, &right);
  cairn_next(out, 1, &up);
}

static int corner(const void *state) {
  const struct state *s = state;
  return s->a == 3 && s->b == 2;
}

static const struct cairn_action actions[] = {{.name = "right"}, {.name = "up"}};
static const struct cairn_condition labels[] = {{"corner", corner}};
static const struct cairn_variable variables[] = {CAIRN_VARIABLE(struct state, a),
                                                  CAIRN_VARIABLE(struct state, b)};

const struct cairn_model cairn_model = {.abi = CAIRN_MODEL_ABI,
                                        .state_bytes = sizeof(struct state),
                                        .initial = initial,
                                        .successors = successors,
                                        .variable = variables,
                                        .n_variables = 2,
                                        .action = actions,
                                        .n_actions = 2,
                                        .label = labels,
                                        .n_labels = 1};
