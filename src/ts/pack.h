/* pack.h - packed states, which omit the bits that no value needs.
 *
 * The compiled model works on rows, whose slots are aligned whole bytes. Stored states keep
 * only the bits of the declared types. Packing extracts the bits under a mask from each 8-byte
 * word of a row, with the pext instruction or a portable loop, and concatenates them. Unpacking
 * is the reverse: pdep, followed by sign extension of the signed slots that are narrower than
 * their bytes. If lengths vary, a packed state begins with the length in two or four bytes, and
 * holds only the words up to that length.
 *
 * Long rows are mostly zero, because of empty channels and unwritten arrays. The *sparse* form
 * has a bitmap of the nonzero words, followed by only those words, each padded to whole bytes.
 * It is as easy to read as the dense form, and leaves less to compare and less fresh memory to
 * touch.
 */
#ifndef CAIRN_TS_PACK_H
#define CAIRN_TS_PACK_H

#include "ts/ts.h"

#include "base/budget.h"

struct pack;

/* NULL if the budget is exhausted. */
struct pack *pack_open(const struct ts_shape *, struct budget *);
/* Like pack_open(), but uses the sparse form if rows are long. */
struct pack *pack_open_sparse(const struct ts_shape *, struct budget *);
void pack_close(struct pack *);

/* The maximum size of a packed state. If pack_header() is 0, all have exactly this size.
 * pack_row() may write up to 8 bytes beyond it, and pack_unrow() may read up to 8 bytes beyond
 * the end of a packed state. */
uint32_t pack_bytes(const struct pack *);
bool pack_is_sparse(const struct pack *);
/* True if the processor's pext and 32-byte vector instructions are used. */
bool pack_is_native(const struct pack *);

/* The size of a row: ts_stride() of the shape. */
uint32_t pack_stride(const struct pack *);

/* Packs a row and returns the packed size. */
uint32_t pack_row(const struct pack *, const uint8_t *row, uint32_t length, uint8_t *packed);

/* The distance in bytes between packed states in the output of pack_rows(). */
uint32_t pack_spacing(const struct pack *);
/* Packs rows [from, to) of a batch. Row from + k goes to packed + k * pack_spacing(), and its
 * size to bytes[k]. */
void pack_rows(const struct pack *, const struct ts_batch *, uint32_t from, uint32_t to,
               uint8_t *packed, uint32_t *bytes);

/* The size of the header that determines a packed state's size: the length in 2 or 4 bytes, and
 * the bitmap of the sparse form. It is 0 if all packed states have the same size. */
uint32_t pack_header(const struct pack *);

/* The size of this packed state in bytes. */
uint32_t pack_size(const struct pack *, const uint8_t *packed);

/* Unpacks a state into a row, which is padded with zeros. Returns the state's length. */
uint32_t pack_unrow(const struct pack *, const uint8_t *packed, uint8_t *row);

/* The last part of pack_unrow(), for a row whose bits are already in place: sign-extends the
 * narrow slots. Only the length is read from `packed`. */
uint32_t pack_finish(const struct pack *, const uint8_t *packed, uint8_t *row);

/* For tests: disables the use of special processor instructions. */
void pack_force_portable(struct pack *);

#endif
