/* fragments.h - compiles and calls the fragments of embedded C. Private to this folder. */
#ifndef CAIRN_NATIVE_FRAGMENTS_H
#define CAIRN_NATIVE_FRAGMENTS_H

#include "native/native.h"
#include "native/pan_names.h"
#include "native/untracked.h"

/* Call before the layout. Compiles the embedded C, unless that was done before, and sets the
 * length and initial values of the byte arrays that c_state and c_track add to the state. The
 * code lives as long as the model's arena. False if compilation or initialisation fails. */
bool fragments_open(struct ir_model *, const struct native_options *, struct budget *,
                    struct native_failure *);
/* Call after the layout. Passes the offsets of variables and frames to the compiled code. */
void fragments_set_offsets(struct ir_model *);
/* Call once the model is compiled. Starts the initial processes, whose C runs only this once:
 * searches begin with the state and the untracked memory that it leaves. Returns the fault in
 * their initial values, or TS_NONE. */
uint32_t fragments_start(const struct ir_model *, const struct ts *);
/* The slot ranges that state matching ignores, in the model's arena. NULL if there are none. */
const struct ts_range *fragments_unmatched(const struct ir_model *, uint32_t *n);
/* Call once the shape has its faults. Makes aborts show the latest uerror() message. */
void fragments_name_faults(const struct ir_model *, struct ts_shape *);
/* The entry point through which generated code calls the fragments. */
const struct ts_fragments *fragments_entry(const struct ir_model *);
/* NULL if the embedded C has no memory of its own. */
struct ts_memory *fragments_memory(const struct ir_model *);

/* What the compiled embedded C exports, as `cairn_pieces`. */
struct fragments_table {
  uint32_t version;
  uint32_t *offset;    /* offsets of the views, then of the C states, then of the claim count */
  uint32_t *size;      /* bytes of each C state (c_state or c_track) */
  void (*begin)(void); /* runs the initialisers and fills in `size` */
  /* Writes the initial bytes of a C state to `out`. */
  void (*initial)(uint32_t kept, uint8_t *out);
  /* Writes the elements of a view that has `declared`, as `begin` has left them. */
  void (*elements)(uint32_t view, int32_t *out);
  int (*const *call)(uint8_t *row, uint32_t frame, uint32_t self, uint32_t live,
                     int32_t *value); /* by fragment; 0: the precondition is false */
  /* By process number: the offset of its frame, and the index of its type plus 1. The latter is
   * 0 if the type is stored in the frame's first byte. */
  uint32_t (*slot)[2];
  /* Ends initialisation. Reports the heap blocks allocated in it (untracked = 1), then the
   * memory that mirrors the state vector or describes its layout (0). */
  untracked_regions *regions;
  volatile long *is_running; /* 0 during initialisation */
  struct pan_names *pan;
};
#define FRAGMENTS_VERSION 4u
/* Prints the translation unit for the embedded C (fragments_text.c). */
void fragments_text(const struct ir_model *, struct text *);
/* Its first lines, which may be left out: the headers of Spin's verifier that it does not need.
 */
extern const char fragments_pan_headers[];

#endif
