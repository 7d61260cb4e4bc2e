/* listing.c - `cairn spin`: the listings of a model that Spin prints or leaves in files, which
 * are its formulas, their never claims, and its text after preprocessing and inlining. */
#include "cli/spin/spin.h"

#include "cli/spin/files.h"
#include "driver/load/loader.h"
#include "options/errors.h"

#include "lang/promela/lower/lower.h"

#include <string.h>

/* ---- formulas ---- */

/* A formula is shown as the text between the braces of its block. */
void spin_list_formulas(const struct loaded *l) {
  for (uint32_t i = 0; i < l->model->claims.n; i++) {
    const struct claim *claim = &l->model->claims.at[i];
    if (claim->kind != CLAIM_FORMULA)
      continue;
    const struct source *f =
        claim->position.file == NULL ? NULL : source_of_name(l->arena, claim->position.file);
    struct span span = {0};
    if (f != NULL && claim->position.line - 1 < f->n_lines) {
      const uint32_t line = f->line[claim->position.line - 1];
      const uint32_t from =
          line +
          (claim->position.column - 1 < f->length - line ? claim->position.column - 1 : 0);
      const uint32_t brace = from + (uint32_t)strcspn(f->text + from, "{}");
      const uint32_t begin = f->text[brace] == '{' ? brace + 1 : from;
      span = (struct span){f, begin, begin + (uint32_t)strcspn(f->text + begin, "}")};
    }
    printf("ltl %s: %s\n", claim->name, source_squeeze(l->arena, span, SOURCE_MAX));
  }
}

static void put_condition(FILE *out, const struct claim_edge *e, const struct ir_model *m,
                          uint32_t first_atom) {
  for (uint32_t k = 0; k < e->n_cubes; k++) {
    const struct claim_cube *c = &e->cube[k];
    const char *conjunction = "";
    fputs(k > 0 ? " || (" : "(", out);
    for (uint32_t i = 0; i < 64; i++)
      if ((c->positive | c->negative) >> i & 1) {
        fprintf(out, "%s%s(%s)", conjunction, c->negative >> i & 1 ? "!" : "",
                m->atoms.at[first_atom + i].text);
        conjunction = " && ";
      }
    fputs(*conjunction == '\0' ? "1)" : ")", out);
  }
}

/* Marks are on edges, so each state is written twice, and marked edges lead to the accepting
 * copy. */
static void put_claim(FILE *out, const struct claim *claim, const struct ir_model *m) {
  fprintf(out, "never %s {\n", claim->name);
  for (uint32_t k = 0; k < 2 * claim->n_states; k++) {
    const uint32_t state = (claim->initial + k / 2) % claim->n_states;
    bool is_used = k == 0;
    for (uint32_t i = 0; i < claim->first[claim->n_states]; i++)
      is_used |= claim->edge[i].to == state && (claim->edge[i].marks != 0) == (k % 2 == 1);
    if (!is_used)
      continue;
    fprintf(out, "%sS%u:\n\tif\n", k % 2 == 1 ? "accept_" : "", state);
    for (uint32_t i = claim->first[state]; i < claim->first[state + 1]; i++) {
      fputs("\t:: ", out);
      put_condition(out, &claim->edge[i], m, claim->first_atom);
      fprintf(out, " -> goto %sS%u\n", claim->edge[i].marks != 0 ? "accept_" : "",
              claim->edge[i].to);
    }
    fputs(claim->first[state] == claim->first[state + 1] ? "\t:: false\n\tfi;\n" : "\tfi;\n",
          out);
  }
  fputs("}\n", out);
}

/* With -f or -F, the file is one of the model's, and stays as it is. */
void spin_leave_claims(const struct loaded *l) {
  const struct ir_model *m = l->model;
  struct outfile out;
  if (lower_of(l->model)->model->formulas.n == 0 ||
      source_was_read(l->arena, SPIN_FORMULA_FILE))
    return;
  const char *why = spin_file_open(&out, SPIN_FILE_CLAIMS, l->arena);
  if (why == NULL) {
    for (uint32_t i = 0; i < m->claims.n; i++) {
      const struct claim *claim = &m->claims.at[i];
      struct claim whole;
      if (claim->kind == CLAIM_FORMULA && premises_translate(l->arena, claim, &whole))
        put_claim(out.file, &whole, m);
      else if (claim->kind == CLAIM_FORMULA)
        fprintf(out.file, "/* %s" SPIN_MARK_TOO_LARGE "\n", claim->name);
    }
    why = spin_file_commit(&out, SPIN_FILE_CLAIMS, l->arena);
  }
  if (why != NULL)
    printf("warning: the claims are not saved: %s\n", why);
}

/* ---- spin -I ---- */

static void print_sequence(const struct promela_sequence *, int indent);

static void print_block(const char *head, const struct promela_sequence *body, int indent) {
  printf("%s%s{\n", head, *head == '\0' ? "" : " ");
  print_sequence(body, indent + 2);
  printf("%*s}", indent, "");
}

static void print_options(const struct promela_stmt *stmt, int indent) {
  puts(stmt->kind == PROMELA_IF ? "if" : "do");
  for (uint32_t i = 0; i < stmt->options.n; i++) {
    printf("%*s::\n", indent, "");
    print_sequence(stmt->options.at[i], indent + 3);
  }
  printf("%*s%s", indent, "", stmt->kind == PROMELA_IF ? "fi" : "od");
}

static void print_statement(const struct promela_stmt *stmt, int indent) {
  for (uint32_t i = 0; i < stmt->labels.n; i++)
    printf("%s:\n", stmt->labels.at[i]->name);
  printf("%*s", indent, "");
  if (stmt->kind == PROMELA_IF || stmt->kind == PROMELA_DO)
    print_options(stmt, indent);
  else if (stmt->kind == PROMELA_BLOCK || stmt->kind == PROMELA_UNLESS)
    print_block("", stmt->body, indent);
  else if (stmt->kind == PROMELA_ATOMIC || stmt->kind == PROMELA_D_STEP)
    print_block(stmt->kind == PROMELA_ATOMIC ? "atomic" : "d_step", stmt->body, indent);
  else if (stmt->kind == PROMELA_FOR || stmt->kind == PROMELA_FOR_IN)
    print_block(stmt->code, stmt->body, indent);
  else
    fputs(stmt->code == NULL ? "skip" : stmt->code, stdout);
  if (stmt->kind == PROMELA_UNLESS)
    print_block(" unless", stmt->escape, indent);
  puts(";");
}

static void print_sequence(const struct promela_sequence *sequence, int indent) {
  for (uint32_t i = 0; sequence != NULL && i < sequence->n; i++)
    print_statement(sequence->at[i], indent);
}

static bool write_preprocessed(const struct loaded *l, const char *text) {
  struct outfile out;
  const char *why = spin_file_open(&out, SPIN_FILE_PREPROCESSED, l->arena);
  if (why == NULL) {
    fprintf(out.file, "%s\n" SPIN_MARK_PREPROCESSED, text + (*text == '\n' ? 1 : 0));
    why = spin_file_commit(&out, SPIN_FILE_PREPROCESSED, l->arena);
  }
  if (why != NULL)
    fail_with(SPIN_FAILED, "%s", why);
  return why == NULL;
}

/* As in Spin, the listing has neither globals nor parameters. */
int spin_list_model(struct spin *s) {
  struct loaded l;
  const struct promela_model *tree = spin_parse(s, &l, false) ? lower_of(l.model)->model : NULL;
  const bool fine = tree != NULL && write_preprocessed(&l, tree->preprocessed);
  if (fine)
    spin_list_formulas(&l);
  for (uint32_t i = 0; fine && i < tree->proctypes.n; i++) {
    printf("proctype %s()\n", tree->proctypes.at[i]->name);
    print_block("", &tree->proctypes.at[i]->body, 0);
    putchar('\n');
  }
  loaded_close(&l);
  return fine ? 0 : SPIN_FAILED;
}
