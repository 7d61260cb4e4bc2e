/* table.c - the flags of Spin 6.5.2 and of its verifier pan. See table.h.
 *
 * A flag is translated into a setting, or is SPIN_IGNORED because it cannot change the answer,
 * or is SPIN_REFUSED. Some macros cannot be refused, because any macro may be meant for
 * embedded C; if their effect on pan is missing, they are SPIN_WARNED.
 */
#include "cli/spin/table.h"

#include <string.h>

const struct spin_flag spin_own_flags[] = {
    {"--", FORM_ALONE, SPIN_HELP, "all"},
    {"--help", FORM_ALONE, SPIN_HELP, ""},
    {"-run -search", FORM_ALONE, SPIN_RUN, ""},
    {"-pan", FORM_NEXT, SPIN_PAN, ""},
    {"-replay", FORM_ALONE, SPIN_REPLAY, ""},
    {"-link", FORM_NEXT, SPIN_MODEL_OPTION, "--link="},
    {"-pp", FORM_ALONE, SPIN_REFUSED, "Cairn does not reformat models"},
    {"-V", FORM_LETTER, SPIN_VERSION, ""},
    {"-a", FORM_LETTER, SPIN_GENERATE, ""},
    {"-x", FORM_LETTER, SPIN_AUTOMATA, ""},
    {"-t", FORM_MAYBE_NUMBER, SPIN_REPLAY, ""},
    {"-t", FORM_LETTER, SPIN_REPLAY, ""},
    {"-k", FORM_NEXT, SPIN_TRAIL, ""},
    {"-f", FORM_NEXT, SPIN_FORMULA, ""},
    {"-F", FORM_NEXT, SPIN_FORMULA_PATH, ""},
    {"-i", FORM_LETTER, SPIN_INTERACTIVE, ""},
    {"-M", FORM_LETTER, SPIN_CHART, ""},
    {"-D", FORM_TEXT, SPIN_MODEL_OPTION, "--define="},
    {"-U", FORM_TEXT, SPIN_UNDEFINE, "--define="},
    {"-E -P", FORM_TEXT, SPIN_PREPROCESSOR, ""},
    {"-N", FORM_NEXT, SPIN_MODEL_OPTION, "--claim-file="},
    {"-m", FORM_LETTER, SPIN_MODEL_OPTION, "--send-full=lose"},
    {"-O", FORM_LETTER, SPIN_MODEL_OPTION, "--define=__OLD_SCOPES__"},
    {"-o7", FORM_ALONE, SPIN_MODEL_OPTION, "--define=__EXPLICIT_SEMICOLONS__"},
    {"-p", FORM_LETTER, SPIN_STATEMENTS, ""},
    {"-g", FORM_LETTER, SPIN_GLOBALS, ""},
    {"-l", FORM_LETTER, SPIN_LOCALS, ""},
    {"-s", FORM_LETTER, SPIN_SENDS, ""},
    {"-r", FORM_LETTER, SPIN_RECEIVES, ""},
    {"-c", FORM_LETTER, SPIN_COLUMNS, ""},
    {"-w", FORM_LETTER, SPIN_UNCHANGED, ""},
    {"-T", FORM_LETTER, SPIN_NO_INDENT, ""},
    {"-B", FORM_LETTER, SPIN_NO_FINAL, ""},
    {"-b", FORM_LETTER, SPIN_NO_PRINTF, ""},
    {"-X", FORM_LETTER, SPIN_FRONT_END, ""},
    {"-h", FORM_LETTER, SPIN_SHOW_SEED, ""},
    {"-v", FORM_LETTER, SPIN_VERBOSE, ""},
    {"-q", FORM_NUMBER, SPIN_HIDDEN_QUEUE, ""},
    {"-u", FORM_MAYBE_NUMBER, SPIN_STEPS, ""},
    {"-j", FORM_MAYBE_NUMBER, SPIN_SKIP, ""},
    {"-n", FORM_LOOSE_NUMBER, SPIN_SEED, ""},
    {"-n", FORM_LETTER, SPIN_SEED, "0"},
    {"-o6", FORM_ALONE, SPIN_REFUSED, "Cairn has only the current rules for priorities"},
    {"-o1", FORM_ALONE, SPIN_NO_DATAFLOW, ""},
    {"-o2", FORM_ALONE, SPIN_NO_HIDING, ""},
    {"-o3", FORM_ALONE, SPIN_NO_MERGING, ""},
    {"-o", FORM_NUMBER, SPIN_IGNORED, ""},
    {"-L -Y", FORM_LETTER, SPIN_IGNORED, ""},
    {"-E -P -Z", FORM_LETTER, SPIN_REFUSED, "Cairn has its own preprocessor"},
    {"-I", FORM_TEXT, SPIN_REFUSED, "write -E-IDIR to search DIR for included files"},
    {"-I", FORM_ALONE, SPIN_LISTING, ""},
    {"-A", FORM_LETTER, SPIN_REFUSED, "Cairn slices by itself, and gives no advice on it"},
    {"-C -d", FORM_LETTER, SPIN_REFUSED,
     "cairn info lists the variables and channels of a model"},
    {"-e", FORM_LETTER, SPIN_REFUSED,
     "Cairn builds no product of claims; check them one by one"},
    {"-J", FORM_LETTER, SPIN_REFUSED, "the outer escape of nested unless always comes first"},
    {"-S", FORM_LETTER, SPIN_REFUSED,
     "claims are not compiled separately; use -a with -N FILE"},
    {0}};

const struct spin_flag spin_preprocessor_flags[] = {
    {"-D", FORM_TEXT, SPIN_MODEL_OPTION, "--define="},
    {"-U", FORM_TEXT, SPIN_UNDEFINE, "--define="},
    {"-I", FORM_TEXT, SPIN_MODEL_OPTION, "--include="},
    {"-E -P -C -w -xc -undef -nostdinc -pipe -std=c99 -std=c11 -std=c17 -std=gnu89 -std=gnu99 "
     "-std=gnu11 -std=gnu17 -Wall -Wextra",
     FORM_ALONE, SPIN_IGNORED, ""},
    {"-Wno-", FORM_TEXT, SPIN_IGNORED, ""},
    {0}};

static const char no_context_bound[] = "Cairn does not bound context switches";
static const char no_dump[] = "Cairn writes no dump of states; see cairn graph";

const struct spin_flag spin_pan_flags[] = {
    {"--", FORM_ALONE, SPIN_HELP, "all"},
    {"-V", FORM_ALONE, SPIN_VERSION, ""},
    {"-program", FORM_NEXT, SPIN_PROGRAM, ""},
    {"-linked", FORM_NEXT, SPIN_LINKED, ""},
    {"-link", FORM_NEXT, SPIN_MODEL_OPTION, "--link="},
    {"-d", FORM_ALONE, SPIN_AUTOMATA, ""},
    {"-D", FORM_ALONE, SPIN_AUTOMATA, "dot"},
    {"-X", FORM_ALONE, SPIN_ONE_STREAM, ""},
    /* What to verify. */
    {"-a", FORM_MAYBE_NUMBER, SPIN_ACCEPTANCE, ""},
    {"-l -np", FORM_ALONE, SPIN_PROGRESS, ""},
    {"-f", FORM_ALONE, SPIN_FAIR, ""},
    {"-N -ltl", FORM_NEXT, SPIN_CLAIM, ""},
    {"-N", FORM_NUMBER, SPIN_CLAIM, ""},
    {"-N", FORM_TEXT, SPIN_CLAIM, ""},
    {"-A", FORM_ALONE, SPIN_NO_ASSERTIONS, ""},
    {"-E", FORM_ALONE, SPIN_NO_ENDS, ""},
    {"-q", FORM_ALONE, SPIN_EMPTY_ENDS, ""},
    {"-safety", FORM_ALONE, SPIN_SAFETY, ""},
    {"-noclaim", FORM_ALONE, SPIN_NO_CLAIM, ""},
    {"-DSAFETY", FORM_MACRO, SPIN_SAFETY, ""},
    {"-DNP", FORM_MACRO, SPIN_NP, ""},
    {"-DNOCLAIM", FORM_MACRO, SPIN_NO_CLAIM, ""},
    {"-DNOBOUNDCHECK", FORM_MACRO, SPIN_NO_BOUNDS, ""},
    {"-DXUSAFE", FORM_MACRO, SPIN_NO_XR_XS, ""},
    /* Errors and trails. */
    {"-c", FORM_LOOSE_NUMBER, SPIN_ERRORS, ""},
    {"-e", FORM_ALONE, SPIN_ALL_TRAILS, ""},
    {"-n", FORM_ALONE, SPIN_NO_UNREACHED, ""},
    {"-i -I", FORM_ALONE, SPIN_SHORTEST, ""},
    {"-x", FORM_ALONE, SPIN_KEEP_TRAILS, ""},
    {"-T", FORM_ALONE, SPIN_READ_ONLY, ""},
    {"-DPUTPID", FORM_MACRO, SPIN_PUT_PID, ""},
    {"-r", FORM_MAYBE_NUMBER, SPIN_REPLAY, ""},
    {"-g", FORM_ALONE, SPIN_REPLAY, ""},
    {"-S", FORM_ALONE, SPIN_ONLY_PRINTF, ""},
    {"-C", FORM_ALONE, SPIN_REPLAY_COLUMNS, ""},
    {"-P", FORM_NUMBER, SPIN_PROCESS, ""},
    /* Limits. */
    {"-m", FORM_LOOSE_NUMBER, SPIN_DEPTH, ""},
    {"-b", FORM_ALONE, SPIN_DEPTH_IS_ERROR, ""},
    {"-DSC", FORM_MACRO, SPIN_ANY_DEPTH, ""},
    {"-Q", FORM_NUMBER, SPIN_MINUTES, ""},
    {"-DMEMLIM", FORM_MACRO_NUMBER, SPIN_MEGABYTES, ""},
    /* Methods. */
    {"-noreduce", FORM_ALONE, SPIN_NO_REDUCE, ""},
    {"-DNOREDUCE", FORM_MACRO, SPIN_NO_REDUCE, ""},
    {"-bfs", FORM_ALONE, SPIN_BFS, ""},
    {"-DBFS", FORM_MACRO, SPIN_BFS, ""},
    {"-bfspar", FORM_ALONE, SPIN_BFS, "parallel"},
    {"-DBFS_PAR", FORM_MACRO, SPIN_BFS, "parallel"},
    {"-DL_BOUND", FORM_MACRO, SPIN_BFS_CYCLES, ""},
    {"-dfspar", FORM_ALONE, SPIN_CORES, "4"},
    {"-DNCORE", FORM_MACRO_NUMBER, SPIN_CORES, ""},
    {"-collapse", FORM_ALONE, SPIN_STORE, "collapse"},
    {"-DCOLLAPSE", FORM_MACRO, SPIN_STORE, "collapse"},
    {"-DMA", FORM_MACRO, SPIN_STORE, "automaton"},
    {"-hc", FORM_ALONE, SPIN_STORE, "compact"},
    {"-DHC -DHC0 -DHC1 -DHC2 -DHC3 -DHC4", FORM_MACRO, SPIN_STORE, "compact"},
    {"-bit -bitstate", FORM_ALONE, SPIN_STORE, "bitstate"},
    {"-DBITSTATE", FORM_MACRO, SPIN_STORE, "bitstate"},
    {"-w", FORM_NUMBER, SPIN_TABLE_BITS, ""},
    {"-M", FORM_NUMBER, SPIN_TABLE_MEGABYTES, ""},
    {"-G", FORM_NUMBER, SPIN_TABLE_GIGABYTES, ""},
    {"-k", FORM_NUMBER, SPIN_HASHES, ""},
    /* Swarms and orders. */
    {"-swarm -biterate", FORM_PAIR, SPIN_SWARM, ""},
    {"-RS", FORM_NUMBER, SPIN_SEED, ""},
    {"-RS", FORM_NEXT, SPIN_SEED, ""},
    {"-h", FORM_NUMBER, SPIN_HASH_SEED, ""},
    {"-R", FORM_NUMBER, SPIN_RUNS, ""},
    {"-p_permute -p_randrot -rhash", FORM_ALONE, SPIN_RANDOM_ORDER, ""},
    {"-p_rotate", FORM_MAYBE_NUMBER, SPIN_RANDOM_ORDER, ""},
    {"-DP_RAND -DT_RAND -DRANDOMIZE -DRHASH", FORM_MACRO_TEXT, SPIN_RANDOM_ORDER, ""},
    {"-p_reverse -t_reverse -T1", FORM_ALONE, SPIN_REVERSE_ORDER, ""},
    {"-DREVERSE -DP_REVERSE -DT_REVERSE", FORM_MACRO, SPIN_REVERSE_ORDER, ""},
    {"-t", FORM_TEXT, SPIN_SUFFIX, ""},
    /* These tune pan's own data structures, or its compilation. */
    {"-hash -p_normal -T0 -v -w -W -Y", FORM_ALONE, SPIN_IGNORED, ""},
    {"-O", FORM_LETTER, SPIN_IGNORED, ""},
    {"-u -z", FORM_LOOSE_NUMBER, SPIN_IGNORED, ""},
    {"-F", FORM_TEXT, SPIN_IGNORED, ""},
    {"-DVECTORSZ -DMEMCNT -DNFAIR -DNOFAIR -DREACH -DNIBIS -DPERMUTED "
     "-DNOCOMP -DNOVSZ -DNOFIX -DJOINPROCS -DSEPQS -DCOLLAPSE2 -DCOLLAPSE3 -DCOLLAPSE4 -DTRIX "
     "-DSPACE -DSHO -DLC -DSFH -DMURMUR -DHASH32 -DHASH64 -DZAPH -DAUTO_RESIZE -DNO_RESIZE "
     "-DCTL -DGLOB_ALPHA -DFREQ -DNO_FAST_C -DNO_CTX -DNO_HC -DBCS_NOFIX -DCYGWIN -DWIN32 "
     "-DWIN64 -DPC -DSOLARIS -DNXT -DCONSERVATIVE",
     FORM_MACRO, SPIN_IGNORED, ""},
    {"-DBFS_FIFO -DBFS_HC -DBFS_QSZ -DBFS_W -DBFS_CHECK "
     "-DBFS_GREEDY -DBFS_LOGMEM -DBFS_MAXPROCS -DBFS_NORECYCLE -DBFS_NOTRAIL -DBFS_RESERVE "
     "-DBFS_SEP_HASH -DBFS_SEP_HEAP -DBFS_STAGGER -DQ_PROVISO -DNO_V_PROVISO -DNO_TDH "
     "-DUSE_TDH "
     "-DNO_CAS -DSTOP_ON_FULL",
     FORM_MACRO, SPIN_IGNORED, ""},
    {"-DDUAL_CORE -DQUAD_CORE -DVMAX -DPMAX -DQMAX -DSEP_STATE -DSEP_HEAP -DGLOB_HEAP -DNGQ "
     "-DFULL_TRAIL -DNUSE_DISK -DSET_WQ_SIZE -DSET_SEG_SIZE -DLWQ_FIXED "
     "-DSHORT_T -DLONG_T -DONESECOND -DT_ALERT",
     FORM_MACRO, SPIN_IGNORED, ""},
    /* What Cairn lacks. */
    {"-bcs", FORM_ALONE, SPIN_REFUSED, no_context_bound},
    {"-L", FORM_NUMBER, SPIN_REFUSED, no_context_bound},
    {"-DBCS", FORM_MACRO, SPIN_REFUSED, no_context_bound},
    {"-p", FORM_NUMBER, SPIN_REFUSED, no_dump},
    {"-DSVDUMP", FORM_MACRO, SPIN_REFUSED, no_dump},
    {"-J", FORM_ALONE, SPIN_REFUSED, "the outer escape of nested unless always comes first"},
    {"-i_reverse", FORM_ALONE, SPIN_REFUSED, "processes start in the order of the text"},
    {"-B -Z", FORM_LETTER, SPIN_REFUSED, "it is for the workers that pan itself starts"},
    {"-s", FORM_ALONE, SPIN_REFUSED, "write -k1"},
    {"-DNOSTUTTER", FORM_MACRO, SPIN_REFUSED, "a run that ends always repeats its last state"},
    {"-DPRINTF", FORM_MACRO, SPIN_REFUSED, "replay a trail to see what the model prints"},
    {"-DRANDSTOR", FORM_MACRO, SPIN_REFUSED, "a bit table stores every state"},
    {"-DRANDSTORE", FORM_MACRO, SPIN_WARNED, "a bit table stores every state"},
    {"-DSCHED", FORM_MACRO, SPIN_WARNED, no_context_bound},
    {"-DSDUMP", FORM_MACRO, SPIN_WARNED, no_dump},
    {"-DCHECK -DDEBUG -DVERBOSE", FORM_MACRO, SPIN_WARNED, "Cairn prints no log of its search"},
    {"-DPEG -DVAR_RANGES", FORM_MACRO, SPIN_WARNED, "see cairn check --profile and --stats"},
    {"-DR_XPT -DW_XPT", FORM_MACRO, SPIN_WARNED, "see cairn check --checkpoint and --resume"},
    {"-DBFS_DISK -DBFS_LIMIT -DBFS_DSK_LIMIT -DUSE_DISK -DMAX_DSK_FILE", FORM_MACRO,
     SPIN_WARNED, "only cairn check goes on on disk when memory is full"},
    {"-DC_INIT -DPROV", FORM_MACRO, SPIN_C_SET_UP, "run that code in the model's first c_code"},
    {"-DC_EXIT -DON_EXIT", FORM_MACRO, SPIN_WARNED, "no C code runs after the search"},
    {"-D", FORM_TEXT, SPIN_C_MACRO, "--link=-D"},
    {"-U", FORM_TEXT, SPIN_C_UNDEFINE, ""},
    {0}};

size_t spin_next_name(const char **at) {
  *at += strspn(*at, " ");
  return strcspn(*at, " ");
}

/* ---- the list in the help ---- */

enum { LINE_WIDTH = 78 };

static bool is_listed(const struct spin_flag *f, enum spin_setting kind) {
  if (f->setting == SPIN_PAN || f->setting == SPIN_PROGRAM || f->setting == SPIN_LINKED)
    return false; /* only pan itself passes them */
  if (f->setting == SPIN_C_SET_UP || f->setting == SPIN_NO_BOUNDS)
    return kind == SPIN_WARNED;
  return f->setting == kind || (kind == SPIN_SETTINGS && f->setting > SPIN_WARNED);
}

/* Prints the flags with the setting `kind`; SPIN_SETTINGS stands for the translated ones. */
static void print_group(FILE *out, const char *program, const struct spin_flag *table,
                        enum spin_setting kind, const char *title) {
  static const char *const argument[] = {[FORM_NUMBER] = "N",         [FORM_LOOSE_NUMBER] = "N",
                                         [FORM_MAYBE_NUMBER] = "[N]", [FORM_PAIR] = "[N,M]",
                                         [FORM_TEXT] = "TEXT",        [FORM_NEXT] = " WORD",
                                         [FORM_MACRO_NUMBER] = "=N"};
  size_t column = 0;
  for (const struct spin_flag *f = table; f->names != NULL; f++) {
    const char *suffix = argument[f->form] == NULL ? "" : argument[f->form];
    size_t n = 0;
    for (const char *at = f->names; is_listed(f, kind) && (n = spin_next_name(&at)) > 0;
         at += n) {
      if (column == 0)
        fprintf(out, "%s, %s:", program, title);
      if (column == 0 || column + 1 + n + strlen(suffix) > LINE_WIDTH) {
        fputs("\n ", out);
        column = 1;
      }
      fprintf(out, " %.*s%s", (int)n, at, suffix);
      column += 1 + n + strlen(suffix);
    }
  }
  if (column > 0)
    fputc('\n', out);
}

void spin_print_flags(FILE *out) {
  for (int is_pan = 0; is_pan < 2; is_pan++) {
    const char *program = is_pan ? "pan" : "spin";
    const struct spin_flag *table = is_pan ? spin_pan_flags : spin_own_flags;
    print_group(out, program, table, SPIN_SETTINGS, "translated");
    print_group(out, program, table, SPIN_IGNORED, "accepted and not needed");
    print_group(out, program, table, SPIN_WARNED, "without effect, which a warning says");
    print_group(out, program, table, SPIN_REFUSED, "refused");
  }
}
