/* spin.c - the entry point of `cairn spin`, which dispatches on the flags. See spin.h. */
#include "cli/spin/spin.h"

#include "cli/command.h"
#include "options/errors.h"

#include "base/source.h"

#include <unistd.h>

static const char help[] =
    "cairn spin ARGS...: take the command line of Spin\n"
    "  spin [FLAGS] -a MODEL            write a pan.c that runs Cairn\n"
    "  spin [FLAGS] -run [PAN] MODEL    verify; also -search\n"
    "  spin [FLAGS] [SHOW] MODEL        simulate; -nSEED, -i\n"
    "  spin [FLAGS] [SHOW] -t[N] MODEL  replay a trail; also -k FILE\n"
    "  spin [FLAGS] -I MODEL            list it with macros and inlines expanded\n"
    "  spin -f FORMULA                  print a never claim; also -F FILE\n"
    "  spin -V                          print the version\n"
    "  spin --                          print this, and all flags of spin and pan\n"
    "FLAGS  -DNAME -UNAME -E-IDIR -N FILE -f FORMULA -F FILE -m -link FILE\n"
    "SHOW   -p -g -l -s -r -c -M -w -T -B -b -X -v -h -qN -uN -jN\n"
    "PAN    -a -l -f -N NAME -A -E -q -cN -e -n -i -mN -wN -kN -RSN -QN -r[N] -d\n"
    "       -ltl NAME -safety -np -noclaim -noreduce -bfs -collapse -hc -bitstate\n"
    "       -swarmN,M -biterateN,M -p_permute -link FILE -DNAME\n"
    "Embedded C runs without --allow-c. See \"Coming from Spin\" in the manual.\n"
    "Exit: 0 done, whether or not errors were found; 1 failed\n";

/* spin -f without a model: prints the never claim through `cairn automaton`, whose operand is
 * the formula. */
static int print_claim(struct spin *s) {
  struct spin_words words = {0};
  spin_add(s, &words, "cairn");
  spin_add(s, &words, "automaton");
  spin_add(s, &words, "--format=never");
  const struct source *formula = spin_read_formula(s);
  s->model = formula == NULL ? NULL : formula->text;
  const struct options *o = s->model == NULL ? NULL : spin_options(s, words, NULL);
  return o != NULL && command_automaton(o) == 0 ? 0 : SPIN_FAILED;
}

static int dispatch(struct spin *s) {
  const bool is_pan = spin_has(s, SPIN_PAN) || spin_has(s, SPIN_RUN);
  if (is_pan || spin_has(s, SPIN_FRONT_END))
    s->set[SPIN_NO_INDENT] = "";
  if (spin_has(s, SPIN_ONE_STREAM) || spin_has(s, SPIN_FRONT_END)) {
    setvbuf(stdout, NULL, _IOLBF, 0);
    dup2(STDOUT_FILENO, STDERR_FILENO);
  }
  if (spin_has(s, SPIN_HELP)) {
    fputs(help, stdout);
    if (*s->set[SPIN_HELP] != '\0')
      spin_print_flags(stdout);
    return 0;
  }
  if (spin_has(s, SPIN_VERSION))
    return puts("Spin Version 6.5.2 -- not Spin, but its command line in "
                "Cairn " CAIRN_VERSION) == EOF;
  if (s->model == NULL && spin_has_formula(s))
    return print_claim(s);
  if (s->model == NULL)
    return fail_with(SPIN_FAILED,
                     "the model is missing: it is the last argument; see cairn help spin");
  if (spin_has(s, SPIN_PAN) && !spin_take_files(s))
    return SPIN_FAILED;
  if (!spin_take_linked(s))
    return SPIN_FAILED;
  if (spin_has(s, SPIN_LISTING) && !is_pan)
    return spin_list_model(s);
  if (spin_has(s, SPIN_AUTOMATA))
    return spin_print_automata(s);
  if (spin_replays(s))
    return spin_replay(s);
  if (is_pan)
    return spin_verify(s);
  return spin_has(s, SPIN_GENERATE) ? spin_generate(s) : spin_simulate(s);
}

int command_spin(const struct options *o) {
  struct budget *budget = budget_open(0);
  struct spin s = {.arena = budget == NULL ? NULL : arena_open(budget, BUDGET_OTHER),
                   .word = o->word};
  int status = SPIN_FAILED;
  if (s.arena == NULL)
    fail_with(SPIN_FAILED, "out of memory");
  else if (spin_read_flags(&s))
    status = dispatch(&s);
  arena_close(s.arena);
  if (budget != NULL)
    budget_close(budget);
  return status;
}
