/* shortcuts.h - what the automatic plan tries on a net that has outgrown its first search:
 * random walks, place invariants, the state equation and, for soundness, reduction rules. */
#ifndef CAIRN_DRIVER_NETS_SHORTCUTS_H
#define CAIRN_DRIVER_NETS_SHORTCUTS_H

/* The argument of their rows in the table of activities: what they work on. */
enum shortcuts_subject {
  SHORTCUTS_OF_QUERIES = 1, /* those that single markings decide */
  SHORTCUTS_OF_VERDICT = 2,
  SHORTCUTS_OF_FORMULAS = 4 /* the CTL and LTL queries */
};

#endif
