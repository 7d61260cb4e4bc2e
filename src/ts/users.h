/* users.h - for each item and kind of access (control.h), the processes that make it. The table
 * tells only whether there is another one besides a given process. */
#ifndef CAIRN_TS_USERS_H
#define CAIRN_TS_USERS_H

#include "ts/control.h"

/* A table is an array of these, by item. All zero: nothing accesses the item. */
struct ts_users {
  uint32_t process[TS_ACCESS_KINDS]; /* 1 + the only one, or TS_NONE for several */
};

static inline void ts_users_add(struct ts_users *u, unsigned kinds, uint32_t process) {
  for (uint32_t k = 0; k < TS_ACCESS_KINDS; k++)
    if (kinds >> k & 1)
      u->process[k] =
          u->process[k] == 0 || u->process[k] == process + 1 ? process + 1 : TS_NONE;
}

/* The kinds of access by processes other than this one. */
static inline unsigned ts_users_others(const struct ts_users *u, uint32_t process) {
  unsigned kinds = 0;
  for (uint32_t k = 0; k < TS_ACCESS_KINDS; k++)
    kinds |= (unsigned)(u->process[k] != 0 && u->process[k] != process + 1) << k;
  return kinds;
}

/* Enters the accesses of all steps into a zeroed table. */
static inline void ts_users_fill(struct ts_users *table, const struct ts_control *c) {
  for (uint32_t s = 0; s < c->n_steps; s++)
    for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
      ts_users_add(&table[c->access[i].item], c->access[i].kinds, c->step[s].process);
}

/* The kinds of access by other processes that conflict with `kinds` of this access. */
static inline unsigned ts_users_conflicts(const struct ts_users *table,
                                          const struct ts_access *t, unsigned kinds,
                                          uint32_t process) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  return ts_access_lookup(kinds, conflicts) & ~(unsigned)t->exclusive &
         ts_users_others(&table[t->item], process);
}

#endif
