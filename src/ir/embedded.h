/* embedded.h - embedded C in a model (c_code, c_expr, c_decl, c_state, c_track).
 *
 * The user's C is compiled separately from the generated code (native/fragments.c), with the
 * system's headers and library. It sees model variables as members of C structs. Those that a
 * fragment names are copied from the state before it is called, and copied back afterwards,
 * truncated to their types. Its own memory is shared by all states, unless it is tracked.
 * Tracked memory is copied in the same way, for every fragment.
 *
 * Data that C keeps in the state (a c_state member, or a copy of tracked memory) is a byte
 * array. Its length and initial value are known only once the text is compiled.
 */
#ifndef CAIRN_IR_EMBEDDED_H
#define CAIRN_IR_EMBEDDED_H

#include "ir/types.h"

/* C text at the top level, outside all processes. */
struct ir_c_global {
  const char *text;
  struct span span; /* has no source if Cairn generated the text */
};

/* A scalar, or consecutive elements of a variable, seen as a member of a C struct. */
struct ir_view {
  struct ir_variable *variable;
  uint32_t number; /* index in ir_embedded.views */
  uint32_t first, n;
  bool is_array;      /* the member is an array of n */
  bool is_field;      /* it is a field of a struct of the model */
  bool is_opaque;     /* declared by C; n is its whole length, once that is known */
  bool always_copied; /* even if not named, since the user's functions may use it */
  bool escapes;       /* C may keep a pointer to it: copied for every fragment and instance */
  /* The initial values of its variable as declared, if those of c_state may change them; or
   * NULL. */
  const int32_t *declared;
  const char *path; /* now.a[1].b */
  const char *root; /* the first member of the path */
};

/* Bytes that C keeps in the state. */
struct ir_c_state {
  struct ir_variable *variable;
  struct span span;
  const struct ir_view *view;  /* c_state: the member */
  const char *declaration;     /* NULL if that of a later member includes it */
  const char *initial;         /* the statement that assigns its initial value, or NULL */
  bool is_per_instance;        /* a start effect runs that; otherwise it runs once */
  const char *address, *bytes; /* c_track: the memory and its size */
  bool is_unmatched;           /* ignored when states are compared */
};

/* A hidden global that C may name. The generated text calls it cairn_hidden_NAME. That is a
 * macro for NAME, so the compiler identifies it with any declaration in the user's text. */
struct ir_c_hidden {
  const char *name;
  bool is_doubtful; /* C may have something else of that name; the compiler decides */
  bool is_apart;    /* C has something else of that name, so the macro is left out */
};

/* A c_code statement or a c_expr. */
struct ir_fragment {
  uint32_t number;
  struct span span;
  const char *text;
  const char *precondition; /* a model error if it is 0; or NULL */
  bool is_expression;
  bool is_start;                    /* a start effect, which initialises a c_state */
  const struct ir_process *process; /* the process whose variables it may name; NULL: none */
  uint32_t n_views;
  struct ir_view *const *view; /* what it may read and, unless it is an expression, write */
};

/* Names of Spin's verifier that Cairn provides. */
enum ir_pan_names {
  IR_PUTRAIL = 1 /* and Nr_Trails */,
  IR_UERROR = 2 /* and Uerror */,
  IR_THREADS = 4 /* spin_join and spin_mutex_… */,
  IR_CONDITIONS = 8 /* spin_cond_wait and spin_cond_signal */
};

struct ir_embedded {
  struct {
    struct ir_c_global *at;
    uint32_t n, capacity;
  } globals;
  struct {
    struct ir_view **at;
    uint32_t n, capacity;
  } views;
  struct {
    struct ir_c_state *at;
    uint32_t n, capacity;
  } c_states;
  struct {
    struct ir_c_hidden *at;
    uint32_t n, capacity;
  } hidden;
  struct {
    struct ir_fragment **at;
    uint32_t n, capacity;
  } fragments;
  struct {
    const char **at;
    uint32_t n, capacity;
  } starts,   /* statements that run once, before everything else */
      copies; /* C variables beside `now` that are set for each fragment */
  struct {
    const char **at;
    uint32_t n, capacity;
  } words; /* words that may name something outside the text */
  struct {
    const char **at;
    uint32_t n, capacity;
  } arguments;        /* for the system's compiler */
  bool needs_cc;      /* some arguments name code to link */
  unsigned uses, own; /* enum ir_pan_names: those to be provided; those that the text defines */
  bool has_this;      /* `_this` must point to the locals of the executing process */
  bool has_memory;    /* the text may have static variables or allocate memory */
  bool has_undeclared;   /* even apart from what it declares outside processes */
  bool has_other_words;  /* some names may be in an unread file, or pasted together */
  bool calls_at_start;   /* an initial value or a c_track may call a function */
  bool names_input_file; /* it has a path that may stand for the standard input */
  bool names_random;     /* it names a random number function of the C library */
  bool defines_random;   /* it defines a random number function itself */
  const struct ir_variable *claim_count; /* added to now._nr_pr, or NULL */
  void *loaded; /* the compiled text (native/fragments.c), or NULL until then */
};

/* True if the template has exactly one instance, which exists from the start (globals.c). */
struct ir_model;
bool ir_is_single(const struct ir_model *, const struct ir_process *);

#endif
