/* terminal.h - soundness, liveness and reversibility, from the terminal components.
 *
 * Every run of a bounded net can be continued into a terminal strongly connected component of
 * its markings. So something stays possible forever exactly if it occurs in each of those: a
 * final marking, the initial one, or a marking that enables a given transition.
 */
#ifndef CAIRN_NET_TERMINAL_H
#define CAIRN_NET_TERMINAL_H

#include "net/model.h"

enum { TERMINAL_SOUND = 1, TERMINAL_LIVE = 2, TERMINAL_REVERSIBLE = 4 };

struct terminal_unseen { /* transitions of the text that no marking so far enables, ascending */
  uint32_t *group, n;
};

struct terminal {
  const struct net_model *model;
  unsigned asked;
  const uint8_t *initial;
  struct terminal_unseen anywhere, here; /* in all markings; in the component */
  bool has_final, has_initial;           /* the component */
};

/* In the net's arena. */
void terminal_open(struct terminal *, const struct net_model *, unsigned asked);

/* A marking of the current terminal component. */
void terminal_add(struct terminal *, const uint8_t *state);
/* Ends that component. Returns the index of its flaw (enum ts_flaw), or TS_NONE. */
uint32_t terminal_judge(struct terminal *);

/* Any reachable marking. False: no more are needed. */
bool terminal_survey(struct terminal *, const uint8_t *state);
/* After all of them: the index of a dead transition that makes the net unsound, or TS_NONE. */
uint32_t terminal_judge_all(const struct terminal *);

#endif
