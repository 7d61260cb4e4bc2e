/* reductions.c - the table of exclusions. See reductions.h. */
#include "ts/reductions.h"

#include <stdio.h>
#include <string.h>

/* Both rest on the same analysis of which steps commute. */
enum { OF_STEPS = REDUCE_POR | REDUCE_MERGE };
/* Both change which process has which number. */
enum { OF_NUMBERS = REDUCE_CALLS | REDUCE_SYMMETRY };

const struct ts_exclusion ts_exclusions[MODEL_FEATURES] = {
    /* No analysis sees what C code reads and writes. */
    [FEATURE_EMBEDDED_C] = {"embedded C", "the model has embedded C", REDUCE_ALL, 0},
    [FEATURE_C_MODEL] = {"C code", "a model in C does not describe its processes", REDUCE_ALL,
                         0},
    /* The search must go on as it began. */
    [FEATURE_OLD_PRIORITIES] = {"priorities", "a checkpoint of 0.2.0 or earlier has priorities",
                                OF_STEPS | OF_NUMBERS, 0},
    /* Any step changes what all others read. */
    [FEATURE_LAST] = {"_last", "_last is used", OF_STEPS | OF_NUMBERS, 0},
    /* There is one step, in which two writes to a variable are an error whatever the values. */
    [FEATURE_SYNCHRONOUS] = {"'system sync'", "the system is synchronous",
                             OF_STEPS | REDUCE_SLICE | REDUCE_SYMMETRY, 0},
    [FEATURE_NET_PRIORITIES] = {"priorities", "transitions have priorities", REDUCE_POR, 0},
    [FEATURE_LARGE_NET] = {"the size of the net", "the net has too many transitions",
                           REDUCE_POR, 0},
    /* These observe every step of another process. */
    [FEATURE_FAIR_STATUS] = {"--fairness and enabled() or pc_value()",
                             "enabled() or pc_value() is used with --fairness", 0, OF_STEPS},
    [FEATURE_STATUS] = {"enabled() or pc_value()", "enabled() or pc_value() is used",
                        OF_NUMBERS, REDUCE_MERGE},
    /* All three drop or add steps that change no proposition. */
    [FEATURE_COUNTING_CLAIM] = {"step counting possible in", "a claim may count steps",
                                OF_STEPS | REDUCE_CALLS, 0},
    [FEATURE_LONG_SEQUENCES] = {"atomic sequences too long to analyse",
                                "atomic sequences are too long to analyse", OF_STEPS, 0},
    /* The analysis of renamings does not follow its automaton. */
    [FEATURE_TRACE] = {"a trace assertion", "the model has a trace assertion", REDUCE_SYMMETRY,
                       0},
    /* A removal has the priority of its process. */
    [FEATURE_PRIORITIES] = {"priorities", "processes have priorities", REDUCE_CALLS, 0},
    /* Any stored value may decide a model error, also a process number. */
    [FEATURE_NO_OVERFLOW] = {"no-overflow", "--property no-overflow is given",
                             REDUCE_SLICE | OF_NUMBERS | REDUCE_STAY, 0},
};

enum model_feature ts_excluding(uint32_t features, unsigned reductions) {
  uint32_t i = 0;
  while (i < MODEL_FEATURES &&
         !((features >> i & 1) && (ts_exclusions[i].excluded & reductions)))
    i++;
  return (enum model_feature)i;
}

const struct ts_reduction_name ts_reduction_names[TS_REDUCTIONS] = {
    {REDUCE_POR, "por"},           {REDUCE_MERGE, "merge"}, {REDUCE_DEAD, "dead"},
    {REDUCE_SLICE, "slice"},       {REDUCE_JOIN, "join"},   {REDUCE_CALLS, "calls"},
    {REDUCE_SYMMETRY, "symmetry"}, {REDUCE_STAY, "stay"}};

struct ts_reductions_text ts_reductions_text(unsigned reductions, const char *last) {
  struct ts_reductions_text text = {""};
  for (uint32_t i = 0; i < TS_REDUCTIONS; i++) {
    const size_t n = strlen(text.at);
    if (!(reductions & ts_reduction_names[i].reduction))
      continue;
    reductions &= ~(unsigned)ts_reduction_names[i].reduction;
    snprintf(text.at + n, sizeof text.at - n, "%s%s", ts_reduction_names[i].name,
             reductions == 0                        ? ""
             : (reductions & (reductions - 1)) == 0 ? last
                                                    : ", ");
  }
  return text;
}
