/* outfile.h - output files that appear whole or not at all.
 *
 * Output goes to a temporary file in the target's directory, which is renamed when it is
 * complete. A target that is not a regular file (a pipe, a terminal, /dev/null) or that names
 * an open descriptor (/dev/stdout) is written directly. "-" means standard output.
 */
#ifndef CAIRN_REPORT_OUTFILE_H
#define CAIRN_REPORT_OUTFILE_H

#include "base/staged.h"

#include <stdio.h>

struct outfile {
  FILE *file;
  struct staged staged; /* has no target if the file is written directly */
};

/* How Cairn recognises its own output of one kind, which it may overwrite. */
struct outfile_kind {
  const char *description; /* "a trail"; NULL if the format has no mark */
  /* Such a file has one of these beginnings or endings, or passes the test. Any may be NULL. */
  const char *prefix[2], *suffix[2];
  bool (*recognises)(FILE *);
  bool is_of_spin; /* `cairn spin` writes it under a fixed name, and has no --force */
};

/* The marks of formats that other programs write too. */
#define OUTFILE_MARK     "Written by Cairn"
#define OUTFILE_MARK_XML "<!-- " OUTFILE_MARK " -->\n"

extern const struct outfile_kind outfile_trail, outfile_json, outfile_junit, outfile_graph,
    outfile_chart, outfile_html, outfile_tables,
    outfile_unmarked,   /* a format without comments, such as TSV */
    outfile_pan_trail,  /* a trail of Cairn or of Spin */
    outfile_checkpoint; /* which base/sink.h writes */

/* True if `path` is a nonempty regular file that is not of this kind. */
bool outfile_holds_other(const char *path, const struct outfile_kind *);

/* True if the name ends as that of a trail does by default. */
bool outfile_is_trail_name(const char *name);

/* False, with errno set, if the file cannot be created. */
bool outfile_open(struct outfile *, const char *path);
/* Appends a mark, unless the output goes to a stream, which nothing replaces. */
void outfile_append_mark(const struct outfile *, const char *mark);
/* Flushes any stream. Returns 0, or the error number if something could not be written. */
int outfile_flush(FILE *);
/* Closes the file and gives it its name. False, with errno set and the temporary file removed,
 * if anything since outfile_open() could not be written. */
bool outfile_commit(struct outfile *);
/* Closes the file and removes the temporary one. */
void outfile_abandon(struct outfile *);

#endif
