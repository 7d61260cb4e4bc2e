/* remote.h - the messages by which rank 0 has another rank run a check (child.h).
 *
 * Rank 0 sends a request, and perhaps a stop. The other rank answers each request with one
 * reply. All ranks have the same build, so structs travel as they are, followed by their texts.
 */
#ifndef CAIRN_CLI_CHECK_REMOTE_H
#define CAIRN_CLI_CHECK_REMOTE_H

#include "cli/check/child_types.h"

enum remote_verb { REMOTE_CHECK, REMOTE_CHECK_WITH_HOOKS, REMOTE_STOP, REMOTE_DISMISS };

/* In rank 0. The first is false if memory ran out. */
bool remote_request(const struct child *);
void remote_send(struct ranks *, uint32_t rank, enum remote_verb);
/* Fills in `head` and `text`. */
void remote_read_reply(const struct ranks_message *, struct child *, struct arena *);

/* In the other ranks. A request fills in the child, apart from its hooks. */
enum remote_verb remote_read(const struct ranks_message *, struct child *, struct arena *);
/* False if memory ran out. */
bool remote_reply(struct ranks *, const struct child *);

/* Lists the files that were read into the arena, with a hash of each. */
void remote_list_inputs(struct arena *, FILE *);
/* True if this process finds the same texts in the listed files. */
bool remote_has_same_inputs(const char *list, struct arena *);

#endif
