/* outfile.c - output files that appear whole or not at all. See outfile.h.
 *
 * rename() within a directory is atomic, so a reader never sees half a file under its final
 * name, even if the disk fills up or the process is killed.
 */
#include "report/format/outfile.h"

#include "base/bits.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Each line of such a trail has three numbers. */
static bool is_trail_of_spin(FILE *file) {
  char end;
  return fscanf(file, "%*[-0-9]:%*[-0-9]:%*[-0-9]%c", &end) == 1 &&
         (end == '\n' || end == '\r');
}

/* In every format, the first two keys are the same. */
static bool is_own_json(FILE *file) {
  char end;
  return fscanf(file, "{%*[\n] \"format\": %*[0-9], \"cairn\"%c", &end) == 1 && end == ':';
}

const struct outfile_kind
    outfile_trail = {"a trail", .prefix = {"cairn trail "}},
    outfile_pan_trail = {"a trail", .prefix = {"cairn trail "}, .recognises = is_trail_of_spin,
                         .is_of_spin = true},
    outfile_json = {"JSON written by Cairn", .recognises = is_own_json},
    outfile_junit = {"a JUnit report of this program",
                     .prefix = {"<?xml version=\"1.0\"?>\n<testsuites name=\"cairn\""}},
    outfile_graph = {"a graph written by Cairn", .prefix = {"digraph /* " OUTFILE_MARK " */ "}},
    outfile_chart = {"a chart written by Cairn", .prefix = {"<svg data-generator=\"Cairn\" "},
                     .suffix = {"\n" OUTFILE_MARK_XML}},
    outfile_html = {"a page written by Cairn",
                    .prefix = {"<!DOCTYPE html>\n" OUTFILE_MARK_XML}},
    outfile_tables = {"a table written by Cairn",
                      .suffix = {OUTFILE_MARK ".\n", OUTFILE_MARK_XML}},
    outfile_unmarked = {.description = NULL},
    outfile_checkpoint = {"a checkpoint", .prefix = {"\x89"
                                                     "cairn\n"}};

bool outfile_is_trail_name(const char *name) {
  const char *ending = strrchr(name, '.');
  return ending != NULL && strcmp(ending, ".trail") == 0;
}

static bool has_at(int file, off_t offset, const char *mark) {
  char found[64];
  const size_t n = strlen(mark);
  assert(n <= sizeof found);
  return pread(file, found, n, offset) == (ssize_t)n && memcmp(found, mark, n) == 0;
}

bool outfile_holds_other(const char *path, const struct outfile_kind *kind) {
  struct stat info;
  if (stat(path, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size == 0)
    return false;
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return true;
  bool is_own = kind->recognises != NULL && kind->recognises(file);
  for (size_t i = 0; i < COUNT_OF(kind->prefix) && kind->prefix[i] != NULL; i++)
    is_own |= has_at(fileno(file), 0, kind->prefix[i]);
  for (size_t i = 0; i < COUNT_OF(kind->suffix) && kind->suffix[i] != NULL; i++)
    is_own |=
        has_at(fileno(file), info.st_size - (off_t)strlen(kind->suffix[i]), kind->suffix[i]);
  fclose(file);
  return !is_own;
}

void outfile_append_mark(const struct outfile *out, const char *mark) {
  if (out->staged.target != NULL)
    fputs(mark, out->file);
}

/* Opens the stream on a copy of the descriptor. */
static bool open_stream(struct outfile *out, int descriptor) {
  const int file = fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
  out->file = file < 0 ? NULL : fdopen(file, "w");
  if (out->file != NULL)
    return true;
  if (file >= 0)
    close(file);
  staged_drop(&out->staged);
  return false;
}

bool outfile_open(struct outfile *out, const char *path) {
  struct stat info;
  *out = (struct outfile){0};
  if (strcmp(path, "-") == 0) {
    out->file = stdout;
    return true;
  }
  const bool exists = stat(path, &info) == 0;
  if (exists && !S_ISREG(info.st_mode)) {
    out->file = fopen(path, "w");
    return out->file != NULL;
  }
  const int descriptor = exists ? staged_descriptor(path) : -1;
  if (descriptor < 0)
    return staged_open(&out->staged, path) && open_stream(out, out->staged.file);
  fflush(stdout);
  return open_stream(out, descriptor);
}

/* If an earlier write failed, its errno is lost. The output is damaged anyway, so one more
 * write finds the cause. */
int outfile_flush(FILE *file) {
  if (fflush(file) != 0)
    return errno;
  if (!ferror(file))
    return 0;
  return fputc('\n', file) == EOF || fflush(file) != 0 ? errno : EIO;
}

bool outfile_commit(struct outfile *out) {
  int error = outfile_flush(out->file);
  bool ok = error == 0;
  if (out->file != stdout && fclose(out->file) != 0 && ok) {
    ok = false;
    error = errno;
  }
  if (ok && out->staged.target != NULL && !staged_commit(&out->staged, false)) {
    ok = false;
    error = errno;
  }
  staged_drop(&out->staged);
  out->file = NULL;
  errno = error;
  return ok;
}

void outfile_abandon(struct outfile *out) {
  if (out->file != NULL && out->file != stdout)
    fclose(out->file);
  staged_drop(&out->staged);
  out->file = NULL;
}
