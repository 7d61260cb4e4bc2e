/* net_answers.h - what the symbolic engine has found out about a net (net_questions.h). */
#ifndef CAIRN_DRIVER_SYMBOLIC_NET_ANSWERS_H
#define CAIRN_DRIVER_SYMBOLIC_NET_ANSWERS_H

#include "driver/symbolic/session.h"

/* Takes the answers to queries, and the flaws that have been found, after the audit. */
void nets_take_answers(struct job *);

#endif
