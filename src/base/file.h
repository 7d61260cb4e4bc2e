/* file.h - reads and writes that do not stop halfway, and temporary folders. */
#ifndef CAIRN_BASE_FILE_H
#define CAIRN_BASE_FILE_H

#include "base/text.h"

/* Writes all bytes. False with errno set if the disk is full, a limit on file
 * sizes is reached (no signal is raised then), or anything else goes wrong. */
[[nodiscard]] bool file_write(int fd, const void *bytes, size_t n);

/* Reads n bytes, or fewer at the end of the file. Returns their number, or -1 with errno set.
 */
int64_t file_read_bytes(int fd, void *to, size_t n);

/* Appends the file to the text. False if it cannot be read, is longer than `max_bytes`, or
 * memory runs out. */
[[nodiscard]] bool file_read(int fd, size_t max_bytes, struct text *out);

/* Creates a private temporary directory under $TMPDIR or /tmp, and appends its path to *path.
 * False, with errno set, if that fails. */
[[nodiscard]] bool file_make_folder(struct text *path);

/* Removes such a directory and its contents, without following symbolic links. */
void file_remove_folder(const char *path);

#endif
