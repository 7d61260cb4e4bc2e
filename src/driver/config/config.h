/* config.h - the options of a command, resolved into typed settings for each part of the
 * driver.
 *
 * The loader resolves them, and does so again if a checkpoint or a trail supplies options. The
 * rest of the driver reads these settings, and not the values of the options. A text is NULL,
 * and a number 0, if its option is not given and has no default.
 */
#ifndef CAIRN_DRIVER_CONFIG_CONFIG_H
#define CAIRN_DRIVER_CONFIG_CONFIG_H

#include "options/options.h"

#include "native/native.h"
#include "search/search.h"
#include "ts/weak.h"

/* The values of a repeatable option. */
struct config_list {
  const struct options *o;
  enum option option;
  bool is_given;
};

/* For the loader. front_end.h has what a language needs. */
struct config_model {
  enum native_compiler compiler;
  enum ts_memory_model memory_model;
  enum ts_reading reading;
  bool merges_values; /* --full-buffer merge */
  bool allows_c, warns_of_truncation;
  bool is_promela; /* whatever the name of its file */
  /* C memory that changes outside the state gets a warning, instead of ruling out a proof. */
  bool trusts_c_memory;
  bool records_cuts; /* for those warnings, or for the notes of a proof */
};

struct config_properties {
  unsigned named; /* enum options_property: those of --property, except no-overflow */
  uint64_t bound; /* of OPTIONS_BOUNDED */
  struct config_list claims, formulas, invariants, goals, claim_files, queries, expected;
  bool selects_claim;    /* --claim names one, and not `none` */
  bool implies_labels;   /* accept and progress labels are checked, unasked */
  bool omits_acceptance; /* --property is given, and leaves out claims and accept labels */
  bool needs_components; /* the safety search judges the terminal components of a net */
  bool no_deadlock;
  bool selects_lines; /* --only or --ignore is given */
  enum search_fairness fairness;
  bool names_fairness;
  struct config_list exempt; /* the processes of --unfair */
  bool prefers_claim_errors; /* a claim that fails on the way to another error replaces that */
  bool skips_vacuity, fails_if_vacuous;
};

/* The texts are parsed by methods/methods.h. */
struct config_methods {
  const char *order, *store, *forget, *progress, *action_order;
  const char *cycles; /* NULL: auto */
  struct config_list reductions;
  bool names_order;
  uint32_t store_parameter;
  uint64_t store_size, move_after, seed;
  uint32_t runs;
  bool no_parents;
  bool may_sort;          /* the store `auto` may migrate to `sorted` */
  bool prefers_dfs_for_c; /* the default order is dfs if embedded C has external state, as in
                             Spin */
  bool reduces_less;      /* `auto` gives claims only the basic reductions, to count errors */
  unsigned asked;         /* the RULES_ flags of search/rules.h that options alone decide */
  const char *explicit_only; /* names an option that the symbolic engine cannot honour */
};

struct config_plan {
  bool is_demanded; /* --plan auto */
  bool is_manual;   /* the options rule out the plan, whatever the model */
  /* Names an option that counts errors, if only such options make the command manual and a
   * note is to say so. */
  const char *displaced_by;
  bool names_property; /* some option says what is to be checked */
  /* What the options leave of the plan: */
  bool chooses_methods, may_use_sets, may_abstract, may_reduce_net;
  bool may_drop_claims;    /* if the methods cannot check them; no option concerns liveness */
  bool is_symbolic;        /* --engine symbolic */
  bool names_first_states; /* --plan-after is given */
  uint64_t first_states;   /* the limit of a first search */
};

struct config_cores {
  bool names_threads;
  uint32_t threads; /* 0: automatic */
  bool uses_ranks;
  /* The parallelism that the methods must support: N for --threads N with N > 1, 1 for --mpi,
   * else 0. With --resume, --threads is not binding. */
  uint32_t required;
};

struct config_limits {
  bool names_memory, names_visits, forbids_disk;
  uint64_t memory, visits, disk;
  const char *disk_folder;
  uint64_t states, depth, errors;
  double seconds;
  bool keeps_going, fails_fast;
};

/* Cairn's tests of itself. */
struct config_checks {
  unsigned named; /* the bit of the enum options_check that --check names */
  bool of_model;  /* --self-check */
  bool audits;
};

struct config_nets {
  bool has_fixed_bits; /* token counters are never widened */
  bool checks_underlying;
  unsigned shortcuts; /* enum options_shortcut: those that are allowed */
};

struct config_output {
  bool is_quiet, has_details, has_stats, has_profile;
  bool shows_progress;  /* in a line, and in a note before a counterexample is shortened */
  bool samples_profile; /* searches keep the samples for a profile and its advice */
  enum options_diagnostics diagnostics;
  const char *trail, *json, *junit;
  bool writes_all_trails, forces;
  const char *checkpoint, *resume;
  bool finds_fences;
};

struct config {
  struct config_model model;
  struct config_properties properties;
  struct config_methods methods;
  struct config_plan plan;
  struct config_cores cores;
  struct config_limits limits;
  struct config_checks checks;
  struct config_nets nets;
  struct config_output output;
};

/* The result points into the options. */
struct config config_resolve(const struct options *);

/* The next value, or NULL. *cursor starts at 0. */
static inline const char *config_next(struct config_list list, uint32_t *cursor) {
  return options_next(list.o, list.option, cursor);
}

static inline bool config_lists(struct config_list list, const char *value) {
  return options_has_value(list.o, list.option, value);
}

/* True if --check names this test. */
static inline bool config_checks(const struct config *c, enum options_check check) {
  return (c->checks.named >> check & 1) != 0;
}

/* True if the search runs inside the decorators of --check or --self-check. */
static inline bool config_is_self_tested(const struct config *c) {
  return c->checks.named != 0 || c->checks.of_model;
}

static inline bool config_has_checkpoint(const struct config *c) {
  return c->output.checkpoint != NULL || c->output.resume != NULL;
}

/* Whether text on this stream is to be coloured. */
bool config_color(const struct options *, FILE *);

#endif
