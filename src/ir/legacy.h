/* legacy.h - the ways in which earlier releases read, laid out and reduced a model.
 *
 * A trail names actions by number, and a checkpoint holds states, so both fit only the model as
 * their writer built it. The readers in src/upgrade fill this structure, and the passes consult
 * it. It is all zero in any other run. Several members reproduce mistakes;
 * upgrade/corrections.c restarts the searches that these could have misled.
 *
 * No switch is added any more (src/EXTENDING.md), and tools/legacy.py keeps these from
 * spreading.
 */
#ifndef CAIRN_IR_LEGACY_H
#define CAIRN_IR_LEGACY_H

/* Corrections of Promela's meaning; tests/compat/README.md lists the cases. */
enum ir_revision {
  IR_REVISION_1 = 1,
  IR_REVISION_2 = 2,
  IR_REVISION_3 = 4,
  IR_REVISION_4 = 8,
  IR_REVISION_5 = 16, /* concerns weak memory */
  IR_REVISION_6 = 32,
  IR_REVISION_7 = 64,  /* accept labels are checked by default; concerns only checkpoints */
  IR_REVISION_8 = 128, /* likewise progress labels, and more that a proof had skipped */
  IR_CHECKPOINT_REVISIONS = IR_REVISION_7 | IR_REVISION_8,
  /* Those that the hash of a trail can turn off. Any later one always applies. */
  IR_SWITCHED_REVISIONS =
      IR_REVISION_2 | IR_REVISION_3 | IR_REVISION_4 | IR_REVISION_5 | IR_REVISION_6
};

struct legacy {
  unsigned unrevised;         /* enum ir_revision: those that do not apply */
  bool keeps_formula_numbers; /* as before revision 1, whose other parts apply */
  bool is_verbatim;           /* files are read without cleaning (base/source.h) */
  /* How the number of processes is bounded. Trails of format 1 may need a looser bound. */
  enum ir_live_bound { IR_LIVE_TIGHT, IR_LIVE_BY_LOCALS, IR_LIVE_UNBOUNDED } live_bound;
  /* As up to checkpoint format 19: the layout assumes that priorities never interrupt an atomic
   * sequence, and the automatic reductions are merge, dead, and por without fairness or never
   * claims. */
  bool is_basic;
  /* Checkpoints up to format 21 have no symmetry. Those up to release 2.0.0 rename processes
   * but no data, goals of fairness or states of a claim, and swap only neighbours. */
  enum ir_renamed { IR_RENAMES_ALL, IR_RENAMES_PROCESSES, IR_RENAMES_NOTHING } renamed;
  bool keeps_bfs;          /* the plan searches bit stores breadth-first */
  bool keeps_slots;        /* large templates keep the process slots that they cannot reach */
  bool keeps_selects;      /* the loop of a `select` is not merged */
  bool keeps_priorities;   /* priorities rule out reductions */
  bool overlooks_accesses; /* some accesses of initialisers, `xr` and `xs` are left out */
  bool overlooks_stalls;   /* steps are merged in spite of ir_model.may_stall */
  /* Embedded C computes each local c_state once, does not see a hidden global that it may
   * declare itself, and may name the locals of a process that is not running. */
  bool separates_c;
};

#endif
