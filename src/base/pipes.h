/* pipes.h - copies of the inputs that can be read only once: pipes, sockets, terminals and
 * standard input.
 *
 * A command may load its model many times, also in child processes that run side by side. The
 * first to read such an input leaves a copy for the others.
 */
#ifndef CAIRN_BASE_PIPES_H
#define CAIRN_BASE_PIPES_H

#include "base/clean.h"
#include "base/input.h"

/* From now on, this process and those that it forks keep copies. A server or a library must not
 * call it, since a named pipe may have another text for each request. */
void pipes_keep_copies(void);

/* Gets the whole text of such an input from its copy, or else from `read_all`. Both return why
 * they failed, or NULL. */
const char *pipes_read(struct arena *, struct input *, struct clean_text *,
                       const char *(*read_all)(struct arena *, struct input *,
                                               struct clean_text *));

#endif
