/* choice_cache.h - choices that were made before, in states that look the same.
 *
 * Which events are enough follows from where the processes are, from the events that there are,
 * and from what else was asked on the way: whether a guard holds, which element an index means
 * (guard_cache.h). So a choice is kept by these three: first by the words of the row that say
 * who is where, then by the list of the events' actions, and from there by the answers to the
 * questions, one after the other, for which one is asked next follows from the answers so far.
 * To find a choice again takes a comparison for each word, event and question, and no set is
 * looked for. Nothing here changes what is chosen.
 *
 * When its room is full it begins anew. Where most of what is asked for was not kept, it is
 * given up. Where the budget is small (some 40 MB), nothing is kept from the start.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_CHOICE_CACHE_H
#define CAIRN_SEARCH_REDUCE_POR_CHOICE_CACHE_H

#include "search/reduce/por/guard_cache.h"
#include "search/reduce/reduce.h"

enum { RECALL_KINDS = SEARCH_GRADES - SEARCH_GRADE_CLUSTER };

/* A word of the row, and its bits that say where processes are. */
struct recall_part {
  uint32_t word;
  uint64_t mask;
};

struct recall_where {
  uint32_t next; /* with the same hash, + 1 */
  uint32_t guess, n_guesses;
};

struct recall_events {
  uint32_t next, where, n;
  uint32_t action;             /* the first of n */
  uint32_t root[RECALL_KINDS]; /* by grade: the first question, + 1 */
};

struct recall_node {
  uint32_t question; /* guard_cache.h; SEEN_NO_QUESTION: the end, and here is the choice */
  uint32_t answer;   /* to the question before */
  uint32_t next;     /* another answer to that one, + 1 */
  uint32_t first;    /* the first answer known, + 1; at the end: the number of the choice */
};

/* How often one was asked for of late, and known. */
struct recall_rate {
  uint32_t asked, known;
  bool off;
};

struct recall {
  const struct ts_shape *shape;
  struct budget *budget;
  struct seen *seen;
  struct recall_part *part;
  uint32_t n_parts;
  uint32_t n_wheres, n_events, n_nodes, n_choices, n_numbers; /* kept */
  uint32_t most_wheres;
  uint64_t *key; /* by where, n_parts each */
  struct recall_where *wheres;
  struct recall_events *events;
  struct recall_node *node;
  struct reduction_choice *choice;
  uint32_t *number; /* actions and processes */
  uint32_t *by_where, *by_events;
  struct recall_rate rate[1 + RECALL_KINDS]; /* of guesses, and by grade */
  /* In a state: */
  uint32_t where, at; /* as kept, + 1 */
  bool has_events;    /* `at` is that of its events */
};

/* Who is where is said by the slots of this control; those of the shape are counted as there.
 * False if the budget is exhausted; then it is to be closed, too. */
bool recall_open(struct recall *, const struct ts_shape *, struct seen *, struct budget *);
void recall_close(struct recall *); /* not opened: nothing happens */

/* A state comes up, of which r->seen has the row. */
void recall_look(struct recall *, uint32_t length);
/* The processes that can be guessed to be enough there; NULL: that is not known. */
const uint32_t *recall_guesses(const struct recall *, uint32_t *n);
void recall_keep_guesses(struct recall *, const uint32_t *guess, uint32_t n);

/* The first choice of a grade among these events, which are all of the state; NULL: it is not
 * known. Then the questions asked from now on are those that it depends on, up to
 * recall_keep(). */
const struct reduction_choice *recall_find(struct recall *, enum search_grade,
                                           const struct ts_edge *, uint32_t n);
void recall_keep(struct recall *, enum search_grade, const struct reduction_choice *);

#endif
