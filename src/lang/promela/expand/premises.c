/* premises.c - the never claim of a formula under fairness. See writer.h.
 *
 * Translating the premises with the formula would take exponential space, so the claim keeps
 * them in ghosts. `fair_due` waits for each condition in turn, and the run is fair if it
 * completes infinitely many rounds. A strong condition that is due may be excused for good, and
 * the claim then blocks if that is ever enabled again.
 */
#include "lang/ltl/syntax.h"
#include "lang/promela/expand/writer.h"

enum { MAX_CONDITIONS = 250 }; /* `fair_due` is a byte */

static const char *define(struct expand_writer *w, const char *wanted, const char *text) {
  const char *name = expand_fresh(w, wanted);
  expand_line(w, "#define %s (%s)", name, *text == '\0' ? "true" : text);
  return name;
}

/* `excused` is NULL if no condition is strong. `met` has the tests of all turns, and `last` is
 * the value of `due` at the end of a round. */
static void write_advance(struct expand_writer *w, const char *due, const char *excused,
                          const char *met, uint32_t last) {
  w->premises.advance = expand_fresh(w, "fair_advance");
  expand_begin(w, EXPAND_TEXT(w, "inline %s()", w->premises.advance));
  if (excused != NULL) {
    expand_line(w, "if");
    for (uint32_t i = 0; i < w->conditions.n; i++)
      if (w->conditions.at[i].is_strong)
        expand_line(w, ":: %s == %u -> %s[%u] = true", due, i, excused, i);
    expand_line(w, ":: true");
    expand_line(w, "fi;");
  }
  expand_line(w, "%s = (%s == %u -> 0 : %s + (%s))", due, due, last, due, met);
  expand_end(w);
}

void expand_write_premises(struct expand_writer *w) {
  const char *due = expand_helper(w, false, "byte", "fair_due", ""), *excused = NULL;
  const char *idle = "", *kept = "", *met = "";
  uint32_t n = w->conditions.n;
  if (n > MAX_CONDITIONS) {
    expand_refuse(w, w->model->first_fairness,
                  EXPAND_TEXT(w, "more than %d conditions of fairness", MAX_CONDITIONS),
                  "put a mark to the left of a binder, or use smaller ranges");
    n = 0;
  }
  expand_put(w, "\n");
  for (uint32_t i = 0; i < n; i++) {
    const struct expand_condition *c = &w->conditions.at[i];
    const char *enabled = define(w, EXPAND_TEXT(w, "fair_enabled_%u", i), c->enabled);
    const char *waived = EXPAND_TEXT(w, "!%s", enabled);
    idle = expand_join(w, idle, " && ", waived);
    if (c->is_strong) {
      excused = expand_helper(w, false, "bool", "fair_excused", EXPAND_TEXT(w, "[%u]", n));
      waived = EXPAND_TEXT(w, "%s[%u]", excused, i);
      kept = expand_join(w, kept, " && ", EXPAND_TEXT(w, "!(%s && %s)", waived, enabled));
    }
    met = expand_join(w, met, " || ",
                      EXPAND_TEXT(w, "(%s == %u && (%s || %s))", due, i, waived, c->taken));
  }
  if (w->taken_ghost != NULL)
    met = expand_join(w, met, " || ",
                      EXPAND_TEXT(w, "(%s == %u && %s == 0)", due, n++, w->taken_ghost));
  w->premises.idle = define(w, "fair_idle", idle);
  w->premises.kept = define(w, "fair_kept", kept);
  w->premises.round = define(w, "fair_round", EXPAND_TEXT(w, "%s == %u", due, n));
  write_advance(w, due, excused, define(w, "fair_met", met), n);
}

/* ---- the claim ---- */

static const char *state_name(struct expand_writer *w, const struct buchi *b, uint32_t state) {
  const uint32_t first = b->first[state];
  const bool accepts =
      first < b->first[state + 1] && b->edge[first].marks == buchi_all_marks(b);
  return EXPAND_TEXT(w, "%s_S%u", accepts ? "accept" : "T0", state);
}

static const char *cube_text(struct expand_writer *w, struct label_cube cube,
                             const char *const *atom) {
  const char *text = w->premises.kept;
  for (uint32_t i = 0; i < LTL_ATOMS; i++)
    if (((cube.yes | cube.no) >> i & 1) != 0)
      text = EXPAND_TEXT(w, "%s && %s%s", text, (cube.no >> i & 1) != 0 ? "!" : "", atom[i]);
  return text;
}

void expand_fair_claim(struct expand_writer *w, const struct buchi *b,
                       const char *const *atom) {
  for (uint32_t i = 0; i < b->n_states; i++) {
    const uint32_t state = (b->initial + i) % b->n_states;
    const bool has_edges = b->first[state] < b->first[state + 1];
    expand_line(w, "%s:", state_name(w, b, state));
    expand_line(w, has_edges ? "  do" : "  false;");
    for (const struct buchi_edge *e = b->edge + b->first[state];
         e < b->edge + b->first[state + 1]; e++)
      for (uint32_t k = 0; k < e->label.n; k++) {
        struct label_cube cube = e->label.at[k];
        cube.no &= ~UINT64_C(1); /* a run need not stop where it may */
        expand_line(w, "  :: atomic { %s -> %s() }; goto %s", cube_text(w, cube, atom),
                    w->premises.advance, state_name(w, b, e->to));
      }
    expand_put(w, has_edges ? "\n  od;" : "");
  }
  expand_line(w, "}");
}
