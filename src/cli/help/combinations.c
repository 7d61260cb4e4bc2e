/* combinations.c - `cairn --combinations`: which methods can be combined, as Markdown.
 *
 * This file knows no method and no rule. It builds a command line for every combination of one
 * value per dimension (order, store and so on), and passes it to the code that checks the
 * user's.
 *
 * Two values are compatible if some allowed combination has both. Otherwise the reasons given
 * are the rules that are the only one broken by some combination with the pair or, if there is
 * none, the rules that all of them break. Refused combinations that no pair explains are
 * counted separately. tools/combinations.py condenses the output into
 * docs/reference/combinations.md.
 */
#include "cli/help/combinations.h"

#include "base/exit_status.h"
#include "driver/methods/methods.h"
#include "options/method_names.h"
#include "ts/reductions.h"

#include <string.h>

#define DIMENSIONS 6u
#define MAX_VALUES 24u /* values per dimension */
#define MAX_WORDS  24u

struct dimension {
  enum option option;
  const char *title;
  const char *none; /* the name of the value that omits the option, or NULL */
};

static const struct dimension dimensions[DIMENSIONS] = {
    {OPTION_ORDER, "order", NULL},
    {OPTION_STORE, "store", NULL},
    {OPTION_REDUCE, "reduction", NULL},
    {OPTION_FORGET, "forgetting method", NULL},
    {OPTION_CYCLES, "search for cycles", "none"},
    {OPTION_PROPERTY, "property", "assertions, invariants"}};

struct value {
  const char *name;  /* as displayed */
  const char *words; /* for the command line; "": none */
};

struct table {
  struct arena *arena;
  struct value value[DIMENSIONS][MAX_VALUES];
  uint32_t n[DIMENSIONS];
  /* for each pair of values: the rules that are the only one broken by some combination */
  rules_set reasons[DIMENSIONS][MAX_VALUES][DIMENSIONS][MAX_VALUES];
  /* the rules that some combination with the pair satisfies */
  rules_set satisfied[DIMENSIONS][MAX_VALUES][DIMENSIONS][MAX_VALUES];
  bool allowed[DIMENSIONS][MAX_VALUES][DIMENSIONS][MAX_VALUES];
  uint64_t n_all, n_allowed, n_unexplained;
};

/* ---- the values ---- */

static void add_value(struct table *t, uint32_t dim, const char *name, const char *words) {
  if (t->n[dim] < MAX_VALUES)
    t->value[dim][t->n[dim]++] = (struct value){name, words};
}

static void add_values(struct table *t, uint32_t dim) {
  const struct option_entry *e = options_entry(dimensions[dim].option);
  struct method_value v;
  if (dimensions[dim].none != NULL)
    add_value(t, dim, dimensions[dim].none, "");
  for (uint32_t i = 0; method_value(dimensions[dim].option, i, &v); i++) {
    const char *sample = arena_text(t->arena, v.sample, strlen(v.sample));
    const char *name = e->kind == OPTION_SPECS ? sample : v.name;
    add_value(t, dim, name, arena_printf(t->arena, "--%s %s", e->name, sample));
  }
  if (e->kind != OPTION_CHOICES && e->kind != OPTION_CHOICE)
    return;
  for (const char *c = e->argument; *c != '\0';) {
    size_t n = strcspn(c, "|");
    const char *name = arena_text(t->arena, c, n);
    if (strcmp(name, "auto") != 0) /* auto only picks one of the other values */
      add_value(t, dim, name, arena_printf(t->arena, "--%s %s", e->name, name));
    c += n + (c[n] == '|' ? 1 : 0);
  }
}

/* ---- trying every combination ---- */

static void judge_words(struct arena *arena, const char *words, struct methods_judged *judged) {
  char *argv[MAX_WORDS + 1] = {(char *)(uintptr_t)"cairn", (char *)(uintptr_t)"check"};
  char *text = arena_printf(arena, "%s model", words), *rest = NULL;
  int argc = 2;
  for (char *word = strtok_r(text, " ", &rest); word != NULL && argc < (int)MAX_WORDS;
       word = strtok_r(NULL, " ", &rest))
    argv[argc++] = word;
  methods_judge(arena, argc, argv, judged);
}

/* Calls `each` for every choice of one value per dimension. */
static void for_all(struct table *t, void (*each)(struct table *, const uint32_t *choice)) {
  uint32_t choice[DIMENSIONS] = {0};
  for (;;) {
    each(t, choice);
    uint32_t dim = DIMENSIONS;
    while (dim > 0 && ++choice[dim - 1] == t->n[dim - 1])
      choice[--dim] = 0;
    if (dim == 0)
      return;
  }
}

/* The rules that the choice breaks, bit i for rules[i]: none if it is allowed, and all if it is
 * refused before the rules are checked. */
static rules_set judge_choice(struct table *t, const uint32_t *choice) {
  const char *words = "";
  struct methods_judged judged;
  for (uint32_t s = 0; s < DIMENSIONS; s++)
    words = arena_printf(t->arena, "%s %s", words, t->value[s][choice[s]].words);
  judge_words(t->arena, words, &judged);
  return judged.why == NULL     ? 0
         : judged.about == NULL ? ~(rules_set)0
                                : rules_all_broken(judged.about);
}

static void try_choice(struct table *t, const uint32_t *choice) {
  rules_set broken = judge_choice(t, choice);
  t->n_all++;
  if (broken == 0)
    t->n_allowed++;
  for (uint32_t a = 0; a < DIMENSIONS; a++)
    for (uint32_t b = 0; b < DIMENSIONS; b++) {
      /* At most one rule is broken. */
      if ((broken & (broken - 1)) == 0)
        t->reasons[a][choice[a]][b][choice[b]] |= broken;
      t->satisfied[a][choice[a]][b][choice[b]] |= ~broken;
      t->allowed[a][choice[a]][b][choice[b]] |= broken == 0;
    }
}

/* Counts a choice that is refused although all pairs of its values are compatible. */
static void count_unexplained(struct table *t, const uint32_t *choice) {
  bool pairs = true;
  for (uint32_t a = 0; a < DIMENSIONS; a++)
    for (uint32_t b = a + 1; b < DIMENSIONS; b++)
      pairs &= t->allowed[a][choice[a]][b][choice[b]];
  if (pairs && judge_choice(t, choice) != 0)
    t->n_unexplained++;
}

/* ---- the page ---- */

/* Prints a dimension's methods. `& ~0x20` capitalises the first letter of the title. */
static void print_values(FILE *out, uint32_t dim) {
  struct method_value v;
  fprintf(out, "\n## %c%s: `--%s`\n\n| value | what it does |\n| --- | --- |\n",
          dimensions[dim].title[0] & ~0x20, dimensions[dim].title + 1,
          options_entry(dimensions[dim].option)->name);
  for (uint32_t i = 0; method_value(dimensions[dim].option, i, &v); i++)
    fprintf(out, "| `%s` | %s%s%s |\n", v.form, v.summary, v.argument[0] != '\0' ? "; " : "",
            v.argument);
}

static bool all_compatible(const struct table *t, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < t->n[a]; i++)
    for (uint32_t k = 0; k < t->n[b]; k++)
      if (!t->allowed[a][i][b][k])
        return false;
  return true;
}

/* "no (9, 13)" */
static void print_cell(FILE *out, bool allowed, rules_set reasons) {
  fputs(allowed ? " yes" : " no", out);
  const char *separator = " (";
  for (uint32_t i = 0; !allowed && rules[i].name != NULL; i++)
    if (reasons >> i & 1) {
      fprintf(out, "%s%u", separator, i + 1);
      separator = ", ";
    }
  fputs(!allowed && reasons != 0 ? ") |" : " |", out);
}

static void print_pairs(const struct table *t, FILE *out, uint32_t a, uint32_t b) {
  if (all_compatible(t, a, b)) {
    fprintf(out, "\nEvery %s goes with every %s.\n", dimensions[a].title, dimensions[b].title);
    return;
  }
  fprintf(out, "\n| %s, %s |", dimensions[a].title, dimensions[b].title);
  for (uint32_t k = 0; k < t->n[b]; k++)
    fprintf(out, " %s |", t->value[b][k].name);
  fputs("\n| --- |", out);
  for (uint32_t k = 0; k < t->n[b]; k++)
    fputs(" --- |", out);
  fputc('\n', out);
  for (uint32_t i = 0; i < t->n[a]; i++) {
    fprintf(out, "| %s |", t->value[a][i].name);
    for (uint32_t k = 0; k < t->n[b]; k++)
      print_cell(out, t->allowed[a][i][b][k],
                 t->reasons[a][i][b][k] != 0 ? t->reasons[a][i][b][k]
                                             : ~t->satisfied[a][i][b][k]);
    fputc('\n', out);
  }
}

/* "- 7. **name**: sentence. Refused: `…`. Instead: `…`." */
static void print_rules(struct table *t, FILE *out) {
  for (uint32_t i = 0; rules[i].name != NULL; i++) {
    char sentence[METHODS_MESSAGE_SIZE] = "";
    struct methods_judged judged;
    if (rules[i].example == NULL)
      continue;
    judge_words(t->arena, rules[i].example, &judged);
    if (judged.about != NULL)
      rules_print(&rules[i], judged.about, sentence, sizeof sentence);
    const char *alternative = rules[i].remedy;
    fprintf(out, "- %u. **%s**: %s.\n  Refused: `%s`. Instead: %s.\n", i + 1, rules[i].name,
            sentence, rules[i].example,
            alternative[0] == '\0' ? "no option" : arena_printf(t->arena, "`%s`", alternative));
  }
}

static void print_features(FILE *out) {
  fputs("\n## Features\n\n| If | These have no effect | The plan also avoids |\n| --- | --- | "
        "--- |\n",
        out);
  for (const struct ts_exclusion *row = ts_exclusions; row < ts_exclusions + MODEL_FEATURES;
       row++)
    fprintf(out, "| %s | %s | %s |\n", row->clause, ts_reductions_text(row->excluded, ", ").at,
            ts_reductions_text(row->avoided, ", ").at);
}

static void print_page(struct table *t, FILE *out) {
  struct method_value v;
  fputs("# Which methods go together\n\n"
        "This page is printed by `cairn --combinations`, which tries every combination.\n"
        "The manual explains the methods in background/search.md and background/memory.md.\n"
        "`--cycles` chooses how a liveness check finds cycles. In its rows and columns,\n"
        "`none` stands for a check that needs no cycles, such as that of safety.\n",
        out);
  for (uint32_t s = 0; s < DIMENSIONS; s++)
    if (method_value(dimensions[s].option, 0, &v))
      print_values(out, s);
  fprintf(
      out,
      "\n## Pairs\n\nOf %llu combinations %llu are allowed. Each of the others is refused "
      "before the search, with the\nsentence of a rule. The number in a cell is that of the "
      "rule, in the list below.\n",
      (unsigned long long)t->n_all, (unsigned long long)t->n_allowed);
  if (t->n_unexplained > 0)
    fprintf(out, "%llu are refused although every two of their values go together.\n",
            (unsigned long long)t->n_unexplained);
  else
    fputs("A combination is refused only if two of its values do not go together.\n", out);
  for (uint32_t a = 0; a < DIMENSIONS; a++)
    for (uint32_t b = a + 1; b < DIMENSIONS; b++)
      print_pairs(t, out, a, b);
  fputs("\n## Rules\n\n", out);
  print_rules(t, out);
  print_features(out);
}

int combinations_print(FILE *out) {
  struct budget *budget = budget_open(0);
  struct arena *arena = budget == NULL ? NULL : arena_open(budget, BUDGET_OTHER);
  if (arena != NULL) {
    struct table *t = ARENA_NEW(arena, struct table);
    t->arena = arena;
    for (uint32_t s = 0; s < DIMENSIONS; s++)
      add_values(t, s);
    for_all(t, try_choice);
    for_all(t, count_unexplained);
    print_page(t, out);
    arena_close(arena);
  }
  if (budget != NULL)
    budget_close(budget);
  return arena == NULL ? EXIT_INCONCLUSIVE : EXIT_OK;
}
