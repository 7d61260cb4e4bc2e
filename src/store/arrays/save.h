/* save.h - saving and loading the building blocks of stores.
 *
 * Each X_save(x, sink) has an X_load(x, sink) for an x that was just opened with the same
 * config. Loading returns false if memory ran out or the file was refused. Tables are copied
 * verbatim, so that the loaded store answers, grows and assigns refs exactly as the saved one
 * would.
 */
#ifndef CAIRN_STORE_ARRAYS_SAVE_H
#define CAIRN_STORE_ARRAYS_SAVE_H

#include "store/arrays/segments.h"
#include "store/arrays/vacant.h"
#include "store/arrays/vectors.h"

#include "base/sink.h"

/* The limit on counts in a file, so that sizes computed from them cannot overflow. */
#define SAVE_MAX_COUNT (UINT64_C(1) << 48)

/* Saves the capacity and the first n items of an array (base/array.h). Loading resizes *array
 * to the saved capacity. */
void array_save(struct sink *, const void *array, uint64_t capacity, uint64_t n, uint32_t item);
[[nodiscard]] bool array_load(struct sink *, struct budget *, enum budget_purpose, void **array,
                              uint64_t *capacity, uint64_t n, uint32_t item);

/* Saves the first n items. Segments that are not allocated stay so after loading. */
void segments_save(const struct segments *, struct sink *, uint64_t n);
[[nodiscard]] bool segments_load(struct segments *, struct sink *, uint64_t n);

void vectors_save(const struct vectors *, struct sink *);
bool vectors_load(struct vectors *, struct sink *);

/* The vectors that it refers to must have been saved or loaded first. */
void vacant_save(const struct vacant *, struct sink *);
[[nodiscard]] bool vacant_load(struct vacant *, struct sink *);

/* Saves the number of items and the items, or loads them into an empty array. False if memory
 * ran out or the sink failed. */
[[nodiscard]] bool array_serialize(struct sink *, struct budget *, enum budget_purpose,
                                   void **array, uint64_t *capacity, uint64_t *n,
                                   uint32_t item);

#endif
