/* loaded.h - a model on its way from a file to runnable code; loader.h has the steps. */
#ifndef CAIRN_DRIVER_LOAD_LOADED_H
#define CAIRN_DRIVER_LOAD_LOADED_H

#include "options/options.h"

#include "base/diag.h"
#include "lang/lang.h"
#include "native/native.h"
#include "net/model.h"

struct loaded {
  const char *path;
  const struct options *o;
  bool color; /* of messages on standard error */
  struct budget *budget;
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  const struct language *language;
  struct language_options how; /* to read the model */
  const char *measure[16];     /* expressions whose values are asked for, set before */
  uint32_t n_measures;         /* loaded_parse() */
  struct ir_model *model;      /* NULL: of a language that makes its models run itself */
  struct native *native;       /* NULL until loaded_compile() */
  struct ts *ts;
  bool wants_control;  /* facts for partial order reduction, set before loaded_compile() */
  unsigned reductions; /* of the model (enum ir_reduction), set before loaded_compile() */
  enum ts_merging merging;
  bool names_reductions;      /* the user did */
  bool names_choosing;        /* the same of partial order reduction */
  bool merges_unless_counted; /* IR_MERGE goes where a claim may count steps */
  unsigned checked;           /* the same: whose facts are to be tested */
  uint32_t places; /* for processes, set before loaded_compile(); 0: as it seems best */
  double parse_seconds, compile_seconds;
  bool ignores_deadline; /* neither --time nor a signal cuts the compilation short */
  bool is_silent;        /* failures are not printed */
  int status;            /* after a failure: what the program ends with */
  const char *why;       /* and one sentence */
  char said[600];        /* room for it, so that saying it needs no memory */
};

#endif
