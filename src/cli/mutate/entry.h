/* entry.h - the entries of a baseline, and when two of them are about the same change. */
#ifndef CAIRN_CLI_MUTATE_ENTRY_H
#define CAIRN_CLI_MUTATE_ENTRY_H

#include "cli/mutate/campaign.h"

/* The parts of a context: hashes of the entry's own line, and of those beside it. */
#define ENTRY_OWN_LINE 0xffff0000u
#define ENTRY_BESIDE   0x0000ffffu

struct baseline_entry {
  enum mutant_result result;
  enum mutation_kind kind;
  const char *file, *scope, *text;
  uint32_t context;
  const char *code; /* entry_code() of the text */
  bool is_cut;      /* `code` is only the beginning */
  bool is_paired;   /* an entry of the file with that of a mutant */
  bool has_moved;   /* the paired mutant is in a file of another name */
};

struct baseline_entry entry_of(const struct campaign *, const struct mutant *);
/* Sets `code` and `is_cut`. */
void entry_set_code(const struct campaign *, struct baseline_entry *);
/* The text without blanks, separators and statements that only print. */
char *entry_code(const struct campaign *, struct arena *, const char *text);
/* Lines count from 0. */
uint32_t entry_context(struct arena *, const struct source *, uint32_t line);
/* True if they have the same scope, kind and code. */
bool entry_is_alike(const struct baseline_entry *, const struct baseline_entry *);

/* ---- unchecked.c ---- */

/* Adds to the campaign the code of unpaired, noticed entries that is still in the text. */
void unchecked_find(struct campaign *);
/* Appends a skipped entry for each line that unchecked_find() might later take for that of a
 * noticed one. */
void unchecked_list_twins(const struct campaign *, struct baseline *);

#endif
