/* save.h - saves a search in a checkpoint, and loads it. */
#ifndef CAIRN_SEARCH_SAVE_H
#define CAIRN_SEARCH_SAVE_H

#include "search/core.h"

/* Allocates the result's arrays for truncations and statement coverage. False if the budget is
 * exhausted. */
[[nodiscard]] bool search_open_notes(struct search_result *, const struct ts_shape *);
/* Save or load a search. The head decides how the parts are opened; the rest is loaded into
 * freshly opened parts. False if memory ran out or the sink refused. */
[[nodiscard]] bool search_serialize_head(struct search *, struct sink *);
[[nodiscard]] bool search_serialize(struct search *, struct sink *);
/* Called between two expansions. Writes a checkpoint if one is due and the order can be
 * saved. */
void worker_checkpoint(struct worker *);
/* The parts of worker_checkpoint(). One is due by the first, or by both of the next two. The
 * caller of the last ensures that the search can be saved. */
bool worker_checkpoint_is_due(const struct worker *);
bool search_is_short_of_memory(const struct search *);
bool worker_has_outgrown_checkpoint(const struct worker *);
void worker_write_checkpoint(struct worker *);
/* Saves or loads the migrations of a result. */
void search_serialize_migrations(struct search_result *, struct sink *);

#endif
