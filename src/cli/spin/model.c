/* model.c - `cairn spin`: parses the model ahead of the search, to check its syntax and to find
 * its claims and files. */
#include "cli/spin/spin.h"

#include "cli/spin/files.h"
#include "driver/load/loader.h"
#include "options/errors.h"

#include <string.h>

/* The formula of -f describes the erroneous runs, so it is negated. It is written to a file,
 * which a replay reads again. */
static bool write_formula(struct spin *s) {
  const struct ltl_node *formula = spin_parse_formula(s);
  struct outfile out;
  if (formula == NULL)
    return false;
  const char *why = spin_file_open(&out, SPIN_FILE_CLAIMS, s->arena);
  if (why == NULL) {
    fputs("ltl " SPIN_FORMULA_NAME " { !(", out.file);
    spin_write_formula(formula, out.file);
    fputs("\n) }\n", out.file);
    why = spin_file_commit(&out, SPIN_FILE_CLAIMS, s->arena);
  }
  if (why != NULL)
    fail_with(SPIN_FAILED, "%s", why);
  return why == NULL;
}

/* The formula of -f or -F is one more claim. Under pan, `spin -a` has already written its file.
 */
bool spin_parse(struct spin *s, struct loaded *l, bool warns) {
  *l = (struct loaded){0};
  if (spin_has_formula(s) && !spin_has(s, SPIN_PAN) && !write_formula(s))
    return false;
  if (spin_has_formula(s))
    spin_add(s, &s->model_options, "--claim-file=" SPIN_FORMULA_FILE);
  struct spin_words words = spin_command(s, "check");
  spin_add(s, &words, "--property=acceptance");
  struct options *o = spin_options(s, words, NULL);
  if (o == NULL)
    return false;
  struct spin_messages messages;
  spin_messages_hold(&messages, o);
  bool fine = loaded_start(l, o);
  l->how.keeps_text = spin_has(s, SPIN_LISTING);
  fine = fine && loaded_parse(l, NULL, 0);
  spin_messages_release(&messages, fine, warns);
  return fine;
}

/* Spin reads never claims before formulas, and runs the first that it read. */
const struct claim *spin_default_claim(const struct spin *s, const struct loaded *l) {
  const struct claim *first = NULL;
  for (uint32_t i = 0; i < l->model->claims.n; i++) {
    const struct claim *claim = &l->model->claims.at[i];
    if (claim->kind == CLAIM_NEVER ||
        (spin_has_formula(s) && strcmp(claim->name, SPIN_FORMULA_NAME) == 0))
      return claim;
    if (first == NULL && claim->kind == CLAIM_FORMULA)
      first = claim;
  }
  return first;
}
