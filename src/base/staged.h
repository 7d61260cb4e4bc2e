/* staged.h - a file that replaces its target atomically once it is complete.
 *
 * Symbolic links to the target stay links, the target keeps its permissions, and no other
 * existing file is touched. A write-protected target is never replaced.
 * Until then, a file for NAME is called .NAME.PID-N. Functions that fail set errno.
 */
#ifndef CAIRN_BASE_STAGED_H
#define CAIRN_BASE_STAGED_H

struct staged {
  char *target;    /* with links resolved; NULL if nothing is staged */
  char *temporary; /* the name under which it is written */
  int folder;      /* both names are relative to this descriptor, or AT_FDCWD */
  int file;        /* the descriptor to write to */
};

/* The path at the end of a chain of symbolic links, which need not exist. The caller frees it.
 * NULL on failure. */
char *staged_resolve(const char *path);

/* The descriptor of this process that a path such as /dev/stdout stands for, or -1. */
int staged_descriptor(const char *path);

/* True for a regular file that this user may not write. Root must respect a file that nobody
 * may write. */
bool staged_is_protected(const char *path);

bool staged_open(struct staged *, const char *path);
/* For an open folder that belongs to the program. Unlike above, only the user may access the
 * file, and it replaces whatever has that name, even a link. */
bool staged_open_private(struct staged *, int folder, const char *name);

/* Replaces the target, or leaves it as it was; either way nothing is staged afterwards.
 * `durable`: the contents and the name are flushed to the disk. */
[[nodiscard]] bool staged_commit(struct staged *, bool durable);

/* Discards the file, if one is staged. Keeps errno. */
void staged_drop(struct staged *);

#endif
