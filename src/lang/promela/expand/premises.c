/* premises.c - the never claim of a formula under fairness. See writer.h.
 *
 * Translating the premises with the formula would take exponential space, so the claim keeps
 * them in ghosts. `fair_due` waits for each condition in turn, and the run is fair if it
 * completes infinitely many rounds. A strong condition that is due may be excused for good, and
 * the claim then blocks if that is ever enabled again.
 *
 * Where no condition is enabled, the claim ends if stopping there violates the formula. That
 * covers the states without successors. In those, Spin would repeat an atomic step of the claim
 * without storing a state, so the claim takes none there.
 */
#include "lang/ltl/syntax.h"
#include "lang/promela/expand/writer.h"

enum { MAX_CONDITIONS = 250 }; /* `fair_due` is a byte */
enum { STOP = 1, ROUND = 2 };  /* the first two atoms */

/* ---- definitions ---- */

static const char *define(struct expand_writer *w, const char *wanted, const char *text) {
  const char *name = expand_fresh(w, wanted);
  expand_line(w, "#define %s (%s)", name, text);
  return name;
}

static const char *some_process_moves(struct expand_writer *w) {
  const char *text = "";
  for (uint32_t i = 0, pid = 0; i < w->model->proctypes.n; i++)
    for (uint32_t k = 0; k < w->model->proctypes.at[i]->n_active; k++)
      text = expand_join(w, text, " || ", EXPAND_TEXT(w, "enabled(%u)", pid++));
  return EXPAND_TEXT(w, "(%s)", text);
}

static void define_rounds(struct expand_writer *w) {
  const char *due = expand_helper(w, false, "byte", "fair_due", ""), *excused = NULL;
  const char *idle = "", *goes_on = some_process_moves(w), *met = "", *excuses = "";
  uint32_t n = w->conditions.n;
  for (uint32_t i = 0; i < n; i++) {
    const struct expand_condition *c = &w->conditions.at[i];
    const char *enabled = define(w, EXPAND_TEXT(w, "fair_enabled_%u", i), c->enabled);
    const char *waived = EXPAND_TEXT(w, "!%s", enabled);
    idle = expand_join(w, idle, " && ", waived);
    if (c->is_strong) {
      excused = expand_helper(w, false, "bool", "fair_excused", EXPAND_TEXT(w, "[%u]", n + 2));
      waived = EXPAND_TEXT(w, "%s[%u]", excused, i);
      goes_on = EXPAND_TEXT(w, "%s && !(%s && %s)", goes_on, waived, enabled);
      excuses =
          expand_join(w, excuses, " || ", EXPAND_TEXT(w, "(%s == %u && !%s)", due, i, enabled));
    }
    met = expand_join(w, met, " || ",
                      EXPAND_TEXT(w, "(%s == %u && (%s || %s))", due, i, waived, c->taken));
  }
  if (w->taken_ghost != NULL)
    met = EXPAND_TEXT(w, "%s || (%s == %u && %s == 0)", met, due, n++, w->taken_ghost);
  met = define(w, "fair_met", met);
  w->premises.idle = define(w, "fair_idle", idle);
  w->premises.round = define(w, "fair_round", EXPAND_TEXT(w, "%s == %u", due, n));
  w->premises.goes_on = define(w, "fair_goes_on", goes_on);
  w->premises.advance = expand_fresh(w, "fair_advance");
  expand_line(w, "#define %s %s%s = (%s -> 0 : %s + %s)", w->premises.advance,
              excused == NULL
                  ? ""
                  : EXPAND_TEXT(w, "if :: %s[%s] = (%s) :: true fi; ", excused, due, excuses),
              due, w->premises.round, due, met);
}

void expand_write_premises(struct expand_writer *w) {
  expand_put(w, "\n");
  if (w->conditions.n > MAX_CONDITIONS)
    expand_refuse(w, w->model->first_fairness,
                  EXPAND_TEXT(w, "more than %d conditions of fairness", MAX_CONDITIONS),
                  "put a mark to the left of a binder, or use smaller ranges");
  if (w->conditions.n > 0 && w->conditions.n <= MAX_CONDITIONS) {
    define_rounds(w);
  } else {
    w->premises.idle = define(w, "fair_idle", "true");
    w->premises.round = define(w, "fair_round", "true");
  }
}

/* ---- the claim ---- */

static const char *state_name(struct expand_writer *w, const struct buchi *b, uint32_t state) {
  const uint32_t first = b->first[state];
  const bool accepts =
      first < b->first[state + 1] && b->edge[first].marks == buchi_all_marks(b);
  return EXPAND_TEXT(w, "%s_S%u", accepts ? "accept" : "T0", state);
}

/* The letters with which the run stops, or goes on. A claim need not count each round. */
static struct label part_of(struct arena *arena, struct label label, bool stops) {
  const uint64_t both = STOP | ROUND;
  struct label part = {0};
  for (uint32_t k = 0; k < label.n; k++) {
    const struct label_cube *c = &label.at[k];
    const struct label_cube cube = {stops ? c->yes & ~both : c->yes, c->no & ~both};
    if (((stops ? c->no : c->yes) & STOP) == 0)
      part = label_or(arena, part, label_of_cube(arena, cube));
  }
  return part;
}

static const char *label_text(struct expand_writer *w, struct label label,
                              const char *const *atom) {
  const char *text = "";
  for (uint32_t k = 0; k < label.n; k++) {
    const struct label_cube *c = &label.at[k];
    const char *cube = (c->yes | c->no) == 0 ? "true" : "";
    for (uint32_t i = 0; i < LTL_ATOMS; i++)
      if (((c->yes | c->no) >> i & 1) != 0)
        cube = expand_join(w, cube, " && ",
                           EXPAND_TEXT(w, "%s%s", (c->no >> i & 1) != 0 ? "!" : "", atom[i]));
    text = expand_join(w, text, " || ", cube);
  }
  return text;
}

/* A stop decides the formula, and every state accepts some word. So any edge that permits a
 * stop shows a violation. */
static void write_state(struct expand_writer *w, const struct buchi *b, uint32_t state,
                        const char *const *atom) {
  struct label stops = {0};
  expand_line(w, "%s:", state_name(w, b, state));
  w->depth += 2;
  expand_line(w, "do");
  for (uint32_t i = b->first[state]; i < b->first[state + 1]; i++) {
    const char *guard = label_text(w, part_of(w->arena, b->edge[i].label, false), atom);
    stops = label_or(w->arena, stops, part_of(w->arena, b->edge[i].label, true));
    if (*guard != '\0')
      expand_line(w, ":: %s; goto %s",
                  w->premises.advance == NULL
                      ? EXPAND_TEXT(w, "(%s)", guard)
                      : EXPAND_TEXT(w, "atomic { %s && (%s) -> %s }", w->premises.goes_on,
                                    guard, w->premises.advance),
                  state_name(w, b, b->edge[i].to));
  }
  expand_line(w, ":: %s && (%s) -> goto accept_stop", w->premises.idle,
              stops.n == 0 ? "false" : label_text(w, stops, atom));
  expand_line(w, "od;");
  w->depth -= 2;
}

void expand_fair_claim(struct expand_writer *w, const struct buchi *b,
                       const char *const *atom) {
  for (uint32_t i = 0; i < b->n_states; i++)
    write_state(w, b, (b->initial + i) % b->n_states, atom);
  expand_put(w, "\naccept_stop:\n  skip\n}");
}
