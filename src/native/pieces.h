/* pieces.h - C text of a model, compiled and callable. Private to this folder. */
#ifndef CAIRN_NATIVE_PIECES_H
#define CAIRN_NATIVE_PIECES_H

#include "native/native.h"
#include "native/pan_names.h"

/* Before the model is laid out: compiles the text, unless that is done, and gives length and
 * initial values to the variables of bytes that it keeps in the state. The code lives as long
 * as the model's arena. False: it cannot be compiled, or what begins it crashes. */
bool pieces_open(struct ir_model *, const struct native_options *, struct budget *,
                 struct native_failure *);
/* After it: tells the text where its variables are. */
void pieces_place(struct ir_model *);
/* The ranges of slots that do not tell states apart, in the model's arena; NULL: none. */
const struct ts_range *pieces_unmatched(const struct ir_model *, uint32_t *n);
/* Once the shape has its faults: lets those of uerror() show the text of the latest call. */
void pieces_name_faults(const struct ir_model *, struct ts_shape *);
/* What compiled models call it through. */
const struct ts_pieces *pieces_door(const struct ir_model *);
/* NULL if the text has no memory of its own. */
struct ts_memory *pieces_memory(const struct ir_model *);

/* pieces_text.c: the C text that is compiled. */
struct pieces_table {
  uint32_t version;
  uint32_t *at;        /* offsets: of the views, of what is kept, of the claim count */
  uint32_t *size;      /* of what is kept */
  void (*begin)(void); /* fills in `size` */
  void (*initial)(uint32_t kept, uint8_t *out);
  int (*const *call)(uint8_t *row, uint32_t frame, uint32_t self, uint32_t live,
                     int32_t *value); /* by piece; 0: the precondition is false */
  /* By process number: the offset of its frame, and the index of its type plus 1, or 0 if the
   * frame's first byte has that. */
  uint32_t (*slot)[2];
  /* Ends initialisation. Reports the heap blocks allocated so far (untracked = 1), then the
   * memory that mirrors the state vector or describes its layout (0). */
  void (*regions)(void (*report)(void *context, const void *at, size_t bytes, int untracked),
                  void *context);
  struct pan_names *pan;
};
#define PIECES_VERSION 3u
void pieces_text(const struct ir_model *, struct text *);

#endif
