/* outfile.c - output files that appear whole or not at all. See outfile.h.
 *
 * rename() within a directory is atomic, so a reader never sees half a file under its final
 * name, even if the disk fills up or the process is killed.
 */
#include "report/format/outfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

const struct outfile_kind
    outfile_trail = {"a trail", {"cairn trail "}},
    outfile_json = {"JSON written by Cairn", {"{\n  \"format\": 1,\n  \"cairn\": "}},
    outfile_junit = {"a JUnit report of this program",
                     {"<?xml version=\"1.0\"?>\n<testsuites name=\"cairn\""}},
    outfile_graph = {"a graph", {"digraph ", "des ("}},
    outfile_chart = {"a chart", {"<?xml", "<svg"}},
    outfile_html = {"a page", {"<!DOCTYPE html>"}},
    outfile_checkpoint = {"a checkpoint",
                          {"\x89"
                           "cairn\n"}};

bool outfile_is_trail_name(const char *name) {
  const char *ending = strrchr(name, '.');
  return ending != NULL && strcmp(ending, ".trail") == 0;
}

bool outfile_holds_other(const char *path, const struct outfile_kind *kind) {
  struct stat info;
  char head[64];
  if (stat(path, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size == 0)
    return false;
  FILE *file = fopen(path, "rb");
  size_t n = file == NULL ? 0 : fread(head, 1, sizeof head, file);
  if (file != NULL)
    fclose(file);
  for (uint32_t i = 0; kind->prefix[i] != NULL; i++)
    if (n >= strlen(kind->prefix[i]) &&
        memcmp(head, kind->prefix[i], strlen(kind->prefix[i])) == 0)
      return false;
  return true;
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
