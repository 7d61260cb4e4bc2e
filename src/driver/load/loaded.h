/* loaded.h - a model at any stage between its file and runnable code. loader.h has the
 * steps. */
#ifndef CAIRN_DRIVER_LOAD_LOADED_H
#define CAIRN_DRIVER_LOAD_LOADED_H

#include "driver/config/config.h"

#include "base/diag.h"
#include "ir/weak/weak.h"
#include "lang/lang.h"
#include "native/native.h"
#include "net/model.h"

struct loaded;
struct refinement;

/* Against which form of its specification a model is compiled. */
enum loaded_observed { LOADED_UNOBSERVED, LOADED_WHOLE, LOADED_REDUCED };

/* The steps that loaded_compile() adds for an observed model. Both may jump to its guard. */
struct loaded_observer {
  void (*attach)(struct loaded_observer *, struct loaded *); /* changes the IR */
  bool (*wrap)(struct loaded_observer *, struct loaded *);   /* replaces `ts`, or fails */
};

struct loaded {
  const char *path;
  const struct options *o; /* the command as words, and the stream for messages */
  struct config config;
  bool color; /* messages on standard error are coloured */
  struct budget *budget;
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  const struct language *language;
  struct language_options how; /* options for the front end */
  bool names_start; /* its trail gives the initial state by values; set before loaded_parse() */
  /* How the outcomes of `initially` were found, if they are many. Copies share it. */
  const struct initial_states *initial_states;
  const char *measure[16]; /* expressions to evaluate; set before loaded_parse() */
  uint32_t n_measures;
  struct weak_options weak;
  struct ir_model *model; /* NULL if the language builds its own transition system */
  atomic_bool *holds_cc;  /* as in struct native_options; all variants share it */
  struct native *native;  /* NULL until loaded_compile() */
  struct ts *ts;
  bool is_parsed;      /* the text has no errors, so all included files are known */
  bool wants_control;  /* facts for partial order reduction, set before loaded_compile() */
  unsigned reductions; /* enum ts_reduction; set before loaded_compile() */
  const struct ts_monitor *monitor;    /* set before loaded_compile(); or NULL */
  struct refinement *refinement;       /* NULL without --refines; see refine/refinement.h */
  struct loaded_observer *observer[2]; /* for LOADED_WHOLE and LOADED_REDUCED */
  enum loaded_observed observed;       /* set before loaded_compile() */
  enum ts_merging merging;
  unsigned named; /* enum ts_reduction: those that --reduce names, and `auto` does not choose */
  bool names_symmetry; /* --reduce or --check names it, so it is used even if it does not pay */
  bool needs_unreached;       /* the result depends on the exact list of unreached statements */
  bool shares_searches;       /* as in struct ir_model */
  bool merges_unless_counted; /* drop REDUCE_MERGE if a claim may count steps */
  unsigned checked;           /* the reductions whose facts --check tests */
  uint32_t process_slots;     /* set before loaded_compile(); 0: automatic */
  uint32_t reserve_slots;     /* set before loaded_compile(); see struct native_options */
  double parse_seconds, compile_seconds;
  bool ignores_deadline; /* neither --time nor a signal cuts the compilation short */
  bool is_brief;         /* as in struct native_options */
  bool reads_later;      /* expressions will be parsed after loaded_compile() */
  bool is_silent;        /* failures are not printed */
  int status;            /* after a failure: the exit status */
  const char *why;       /* after a failure: the message */
  char message[600];     /* holds `why`, so that failing needs no allocation */
};

/* True if the model is compiled from the IR; false if its language builds the transition system
 * itself. */
static inline bool loaded_is_compiled(const struct loaded *l) {
  return (l->language->traits & LANGUAGE_CHECKED) != 0;
}

/* True if the interpreter has stood in for the compilers so far. */
static inline bool loaded_is_interpreted(const struct loaded *l) {
  struct native_stats stats = {0};
  if (l->native != NULL)
    native_stats(l->native, &stats);
  return stats.is_interpreted && !stats.swapped;
}

/* True if the compiled model runs C code of its author's, which may have side effects. */
static inline bool loaded_runs_c(const struct loaded *l) {
  return (l->model != NULL && l->model->embedded != NULL) ||
         (l->language->traits & LANGUAGE_IS_PROGRAM) != 0;
}

/* True if claims and fairness get only the basic reductions: those of an old checkpoint, and
 * those that `auto` chooses where errors are counted. */
static inline bool loaded_keeps_basic(const struct loaded *l) {
  return l->how.legacy.is_basic || (l->config.methods.reduces_less && l->named == 0);
}

#endif
