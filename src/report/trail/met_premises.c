/* met_premises.c - see met_premises.h. */
#include "report/trail/met_premises.h"

#include "ts/product/claim_steps.h"
#include "ts/product/product.h"

#include "base/source.h"

#include <string.h>

enum { MAX_SHOWN = 4 }; /* premises, without --details */

/* The conjunction of a cube's atoms; "true" if it has none. */
static const char *cube_text(const struct ts_atom *atom, struct claim_cube cube, bool is_alone,
                             struct arena *arena) {
  const uint64_t atoms = cube.positive | cube.negative;
  const char *text = NULL;
  for (uint32_t i = 0; i < 64; i++) {
    if ((atoms >> i & 1) == 0)
      continue;
    const char *own = source_bare(arena, atom[i].text);
    const bool is_negated = (cube.negative >> i & 1) != 0;
    const bool is_grouped = (is_negated || !is_alone || atoms != UINT64_C(1) << i) &&
                            strpbrk(own, " !&|<=>?") != NULL;
    text = arena_printf(arena, "%s%s%s%s%s%s", text == NULL ? "" : text,
                        text == NULL ? "" : " && ", is_negated ? "!" : "",
                        is_grouped ? "(" : "", own, is_grouped ? ")" : "");
  }
  return text == NULL ? "true" : text;
}

static const char *edge_text(const struct ts_atom *atom, const struct claim_edge *e,
                             struct arena *arena) {
  const char *text = "false";
  for (uint32_t i = 0; i < e->n_cubes; i++)
    text = arena_printf(arena, "%s%s%s", i == 0 ? "" : text, i == 0 ? "" : " || ",
                        cube_text(atom, e->cube[i], e->n_cubes == 1, arena));
  return text;
}

struct met_premises met_premises_list(const struct ts *ts, struct arena *arena) {
  const struct claim *claim = ts->shape->product_of;
  const uint32_t n_all = claim == NULL ? 0 : claim->n_premises;
  struct met_premise *at = ARENA_ARRAY(arena, n_all, struct met_premise);
  uint32_t n = 0;
  for (uint32_t i = 0; i < n_all; i++) {
    const struct claim *premise = &claim->premise[i];
    const struct ts_atom *atom = ts_product_model(ts)->shape->atom + premise->first_atom;
    if (!premise->is_assumed)
      continue;
    at[n].premise = premise;
    if (!claim_edge_waits(&premise->edge[CLAIM_TRIGGER]))
      at[n].trigger = edge_text(atom, &premise->edge[CLAIM_TRIGGER], arena);
    at[n++].response = edge_text(atom, &premise->edge[CLAIM_RESPONSE], arena);
  }
  return (struct met_premises){at, n};
}

void met_premises_note(struct met_premises *met, const struct ts *ts,
                       const struct search_walk *walk) {
  for (uint32_t i = 0; i < met->n; i++) {
    const struct claim *premise = met->at[i].premise;
    uint32_t fault;
    if (met->at[i].step == 0 &&
        product_edge_enabled(&premise->edge[CLAIM_RESPONSE],
                             claim_letter(ts, premise, walk->state, walk->length, &fault)))
      met->at[i].step = walk->n;
  }
}

/* Those that the cycle responds to come first, since they explain its steps. */
void met_premises_print(const struct met_premises *met, const struct steps *steps) {
  const int indent = steps_indent(steps);
  const uint32_t most = steps->is_unfolded || met->n <= MAX_SHOWN ? met->n : MAX_SHOWN - 1;
  uint32_t n_shown = 0;
  for (uint32_t i = 0; i < met->n && n_shown < most; i++)
    if (met->at[i].step > 0) {
      fprintf(steps->out, "%*sa premise is met: %s is true after step %u\n", indent, "",
              met->at[i].response, met->at[i].step);
      n_shown++;
    }
  for (uint32_t i = 0; i < met->n && n_shown < most; i++)
    if (met->at[i].step == 0) {
      fprintf(steps->out, "%*sa premise is met: %s is never true, so %s need not be\n", indent,
              "", met->at[i].trigger, met->at[i].response);
      n_shown++;
    }
  if (met->n > n_shown)
    fprintf(steps->out, "%*sand so are %u more, which --details lists\n", indent, "",
            met->n - n_shown);
}

void met_premises_write_json(const struct met_premises *met, struct json *json) {
  if (met->n == 0)
    return;
  json_open_array(json, "premises", false);
  for (uint32_t i = 0; i < met->n; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "trigger", met->at[i].trigger);
    json_put_string(json, "response", met->at[i].response);
    if (met->at[i].step > 0)
      json_put_unsigned(json, "step", met->at[i].step);
    else
      json_put_null(json, "step");
    json_close_object(json);
  }
  json_close_array(json);
}
