/* fallback.c - a safety search for options that do not suit the claims of a model.
 *
 * `cairn check MODEL --forget cache` can find safety errors whether or not the model has
 * formulas. So a command that is acceptable with --property safety runs that way, with a
 * warning, unless one of its options is about liveness. If claims are left out, it cannot
 * verify.
 */
#include "cli/check.h"

static bool may_fall_back(const struct check *c) {
  static const enum option prevents[] = {OPTION_PROPERTY, OPTION_LTL,     OPTION_CYCLES,
                                         OPTION_FAIRNESS, OPTION_QUERIES, OPTION_CHECKPOINT,
                                         OPTION_RESUME};
  for (uint32_t i = 0; i < sizeof prevents / sizeof *prevents; i++)
    if (check_given(c, prevents[i]))
      return false;
  return !c->loaded.names_reductions;
}

const char *fallback_choose(struct check *c) {
  const unsigned asked = c->methods.judged.asked;
  const char *why = claims_choose(c);
  if (why == NULL || !may_fall_back(c))
    return why;
  const struct options *typed = c->o;
  struct options *safety = ARENA_NEW(c->loaded.arena, struct options);
  *safety = *typed;
  safety->value[OPTION_PROPERTY] =
      (struct option_value){.given = true, .text = "safety", .number = OPTIONS_SAFETY};
  c->methods.judged.asked = asked;
  c->o = safety;
  const bool fine = claims_choose(c) == NULL;
  c->o = typed;
  if (!fine)
    return why;
  c->omits_claims = !check_given(c, OPTION_CLAIM);
  fprintf(typed->messages, "warning: %s: %s\n",
          c->omits_claims ? "the claims of the model are not checked"
                          : "safety is checked as well",
          why);
  return NULL;
}

void fallback_judge(struct check *c) {
  if (!c->omits_claims || c->now.outcome.verdict != OUTCOME_VERIFIED)
    return;
  c->now.outcome.reason =
      "no safety error, but these methods cannot check the claims of the model";
  outcome_judge(&c->now.outcome);
}
