/* spin_words.c - Spin's command line outside cli/spin. See spin_words.h. */
#include "options/spin_words.h"

#include "base/source.h"

#include <string.h>

bool spin_words_is_link(int argc, char **argv) {
  return argc >= 1 && strcmp(source_base_name(argv[0]), "spin") == 0;
}

bool spin_words_take(struct options *o, int argc, char **argv) {
  const bool is_link = spin_words_is_link(argc, argv);
  if (!is_link && (argc < 2 || strcmp(argv[1], "spin") != 0))
    return false;
  *o = (struct options){
      .program = argv[0], .command = COMMAND_SPIN, .word = argv + (is_link ? 1 : 2)};
  return true;
}

/* Digits end the flag's name, as in -m10000. */
const char *spin_words_hint(const struct options *o, const char *word) {
  static const char runs[] =
      "; cairn check verifies without it, and cairn spin takes Spin's flags";
  static const char *const hint[][2] = {
      {"-a", "; claims and accept labels are checked by default, alone with --property "
             "acceptance, and "
             "cairn spin -a writes pan.c"},
      {"-f", "; pan's -f is --fairness weak, and Spin's -f is --ltl with the formula that is "
             "to hold"},
      {"-N", "; pan's -N is --claim NAME, and Spin's -N is --claim-file FILE"},
      {"-ltl", "; choose a formula of the model with --claim NAME"},
      {"-run", runs},
      {"-search", runs},
      {"-m", "; pan's -m is not needed (--max-depth N sets a bound), and Spin's -m is "
             "--send-full lose"},
      {"-w", "; the table of states grows by itself, up to --memory SIZE"},
      {"-l", "; pan's -l is --property progress"},
      {"-E", "; pan's -E is --no-deadlock"},
      {"-e", "; pan's -e is --all-trails"},
      {"-c", "; pan's -c0 is --keep-going, and -cN is --max-errors N"}};
  const size_t length = strcspn(word, "0123456789");
  for (size_t i = 0; i < COUNT_OF(hint) && o->command == COMMAND_CHECK; i++)
    if (strlen(hint[i][0]) == length && memcmp(hint[i][0], word, length) == 0)
      return hint[i][1];
  return "";
}
