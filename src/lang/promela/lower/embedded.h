/* embedded.h - embedded C: what the files c_*.c, embedded.c and members.c share. Read lower.h
 * first. */
#ifndef CAIRN_LANG_PROMELA_LOWER_EMBEDDED_H
#define CAIRN_LANG_PROMELA_LOWER_EMBEDDED_H

#include "ir/embedded.h"
#include "lang/promela/lower/lower.h"

/* ---- c_words.c ---- */

/* A cursor over the identifiers of C text. Start with only `at` set, to the text. */
struct embedded_word {
  const char *at;
  size_t length;
  const char *next;     /* what follows it, after white space */
  char before;          /* the last punctuation character since the previous identifier */
  char outer;           /* like `before`, but skips opening parentheses */
  uint32_t opened;      /* the opening parentheses directly before it */
  bool after_ampersand; /* a single & precedes it, apart from opening parentheses */
};
bool embedded_next_word(struct embedded_word *); /* false at the end of the text */
/* Finds the name of the member that follows the word and `link` ("." or "->"). False if there
 * is none. */
bool embedded_member_after(const struct embedded_word *, const char *link,
                           struct embedded_word *member);
bool embedded_is_word(const struct embedded_word *, const char *name);
/* `names` are separated by single spaces. */
bool embedded_is_among(const struct embedded_word *, const char *names);
bool embedded_is_pasted(const struct embedded_word *); /* ## follows it */
/* Skips white space, comments, strings and character literals, but not the end of a line. */
const char *embedded_skip(const char *);
/* Whether the text begins with these signs, apart from white space. Moves *at past them. */
bool embedded_skip_signs(const char **at, const char *signs);
/* Whether the text has a word other than a number, a basic type or sizeof. */
bool embedded_has_name(const char *text);
/* Whether C reserves this name, which Promela does not. */
bool embedded_is_keyword(const char *name);

/* ---- c_names.c ---- */

/* The initial values of global c_state, and those of the initial processes. */
enum embedded_side { EMBEDDED_GLOBALS, EMBEDDED_LOCALS };

/* What the C text does with an identifier, and what has this name in the model. */
struct embedded_name {
  const char *text;
  bool is_member;   /* it follows . or > somewhere */
  bool is_replaced; /* it is a macro, or a parameter of one */
  bool is_declared; /* it is declared in some scope, or as a member */
  bool is_free;     /* it is used outside the scope of every local declaration */
  bool is_extern;   /* some declaration says `extern` */
  bool is_own;      /* C has a macro, or something at file scope that is not extern */
  bool is_static;   /* some declaration at file scope says so */
  bool is_external; /* some does not */
  bool is_listed;   /* it is in ir_embedded.words */
  struct {
    uint32_t depth, time; /* time 0: none */
    bool is_parameter;    /* it ends with its statement, and not with its block */
  } local;                /* the outermost local declaration that was last in scope */
  const struct promela_variable *global; /* may be NULL */
  struct {
    struct ir_view **at;
    uint32_t n, capacity;
  } views; /* the views whose path of members begins with this name */
  struct {
    const char *definition; /* its initialiser, body or replacement; or NULL */
    bool is_type, is_c_state;
    bool is_read[2]; /* by enum embedded_side: the definition has been examined */
    bool is_named[2], is_written[2];
  } start; /* for c_order.c */
};

/* The one entry for this identifier, created on first use. */
struct embedded_name *embedded_name_of(struct promela_lower *, const struct embedded_word *);
struct embedded_name *embedded_name(struct promela_lower *, const char *);
/* Numbers a view, and enters it in the model and under the first member of its path. */
void embedded_list_view(struct promela_lower *, struct ir_view *);
/* Records the identifiers of a text, which stands outside functions if `is_global`. */
void embedded_note_names(struct promela_lower *, const char *text, bool is_global);

/* ---- c_headers.c ---- */

/* Whether the word begins a directive that may include a file of the user, and not a header of
 * the system. Records revision 3 if the answer depends on it. */
bool embedded_includes_own_file(struct promela_lower *, const struct embedded_word *);
/* Calls `note` with the text of each file of the user that the text includes, recursively and
 * once for the model. Sets `has_unread_c` if there may be others, and `has_memory` if the text
 * includes any file. */
void embedded_read_headers(struct promela_lower *, const char *text, bool is_global,
                           void (*note)(struct promela_lower *, const char *, bool is_global));

/* ---- c_frames.c ---- */

/* The NAME in PNAME, by which C text refers to a proctype's locals. */
const char *embedded_frame_name(const struct lower_frame *);
/* Whether the word is that PNAME. False for a claim or trace, which is no process. */
bool embedded_names_frame(const struct embedded_word *, const struct lower_frame *);
/* If the word is Pn, the type of the locals of proctype n, their frame; otherwise NULL. */
const struct lower_frame *embedded_frame_of_type(const struct promela_lower *,
                                                 const struct embedded_word *);
/* Whether ->_pid follows the word. */
bool embedded_selects_pid(const struct embedded_word *);
/* Prepares text outside processes for any process to run it: Pname->_pid gives that of the
 * running process, and other members of `_this` are checked like those of Pname. */
const char *embedded_for_any_process(struct promela_lower *, const char *text);

/* ---- c_mentions.c ---- */

struct embedded_visitor {
  /* `member` names a local of `owner`, or a global if that is NULL. If `member` is NULL, the
   * text may access all of these locals or globals. */
  void (*visit)(void *context, const struct ir_process *owner,
                const struct embedded_word *member);
  void *context;
  const struct ir_fragment *fragment; /* contains the text; NULL: any process may run it */
};
/* Calls the visitor for each mention of the model's variables in the text. Reports an error if
 * a fragment casts `_this` to the type of another process. */
void embedded_visit_mentions(struct promela_lower *, const char *text,
                             const struct embedded_visitor *);

/* ---- c_uses.c ---- */

/* Marks the globals that the text mentions as used and assigned. */
void embedded_note_globals(struct promela_lower *, const char *text);
/* Sets `always_copied` for the views that C text outside processes mentions. */
void embedded_mark_global_uses(struct promela_lower *);

/* ---- c_state.c ---- */

/* Adds the IR variables of c_state and c_track. */
void embedded_add_states(struct promela_lower *);
/* Whether it is a c_state that is no part of the state. */
bool embedded_is_hidden_state(const struct promela_c_global *);
/* The last name in a C declaration. */
const char *embedded_declared_name(struct arena *, const char *text);

/* ---- c_initial.c ---- */

/* Gives a member the initial value of its variable before any of the user's C runs. */
void embedded_preset(struct promela_lower *, const struct ir_view *);
/* Lets the initial values of c_state see the model's variables. Requires `always_copied`. */
void embedded_initialise(struct promela_lower *);

#endif
