/* baseline.c - the findings that a project has put up with. See campaign.h, and
 * docs/internals/formats.md for the file.
 *
 * An entry has no line number, so that edits elsewhere leave it valid. Where several changes
 * have its text, the lines around them tell them apart, as far as those are unchanged.
 */
#include "cli/mutate/campaign.h"

#include "report/format/outfile.h"
#include "report/format/style.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define HEAD_WORDS "cairn mutate baseline "
#define HEAD       HEAD_WORDS "1\n"

enum field { RESULT, FILE_NAME, SCOPE, KIND, CONTEXT, TEXT, FIELDS };
enum { TEXT_WIDTH = 1000, CONTEXT_DIGITS = 8 };

const struct outfile_kind baseline_kind = {"a baseline", {HEAD_WORDS}};

struct baseline_entry {
  uint64_t key;     /* a hash of the file, scope, kind and text */
  uint32_t context; /* 16 bits each of the hashes of its own line, and of those beside it */
  bool is_undecided;
  bool is_taken; /* by a mutant */
};

/* Blanks do not count. */
static uint64_t hash_text(uint64_t hash, const char *text) {
  for (; *text != '\0'; text++)
    if (*text != ' ' && *text != '\t')
      hash = XXH3_64bits_withSeed(text, 1, hash);
  return XXH3_64bits_withSeed(text, 1, hash);
}

static struct baseline_entry entry_of(const char *const *field) {
  uint64_t key = 0;
  for (enum field f = FILE_NAME; f < FIELDS; f++)
    key = f == CONTEXT ? key : hash_text(key, field[f]);
  return (struct baseline_entry){key, (uint32_t)strtoul(field[CONTEXT], NULL, 16),
                                 strcmp(field[RESULT], "undecided") == 0, false};
}

/* ---- the entry of a mutant ---- */

/* The first code from this line on, going up or down; or "". Lines count from 0. */
static const char *code_from(struct arena *arena, const struct source *s, uint32_t line,
                             int step) {
  const char *code = "";
  for (; line < s->n_lines && *code == '\0'; line += (uint32_t)step)
    code = mutant_quote(arena, mutant_lines((struct span){s, s->line[line], s->line[line]}),
                        TEXT_WIDTH);
  return code;
}

static const char *context_of(struct arena *arena, struct span at) {
  const uint32_t line = source_line(at.source, at.begin) - 1;
  const uint64_t own = hash_text(0, code_from(arena, at.source, line, 1)),
                 beside = hash_text(hash_text(0, code_from(arena, at.source, line - 1, -1)),
                                    code_from(arena, at.source, line + 1, 1));
  return arena_printf(arena, "%04x%04x", (unsigned)(own & 0xffff), (unsigned)(beside & 0xffff));
}

static const char *on_one_line(struct arena *arena, const char *text) {
  char *copy = arena_printf(arena, "%s", text);
  for (char *c = copy; *c != '\0'; c++)
    *c = (unsigned char)*c < ' ' ? ' ' : *c;
  return copy;
}

static void describe(struct arena *arena, const struct mutant *m, const char **field) {
  const struct mutation *change = m->change;
  const struct symbol *scope = mutant_scope(m);
  const char *text = mutant_quote(arena, mutant_quoted_span(change), TEXT_WIDTH);
  if (change->kind == MUTATION_SWAP)
    text = arena_printf(arena, "%s; %s", text, mutant_quote(arena, change->other, TEXT_WIDTH));
  if (change->kind == MUTATION_DROP)
    text = arena_printf(arena, "%s %s", mutation_text(arena, change->other), text);
  field[RESULT] = m->result == MUTANT_UNDECIDED ? "undecided" : "unnoticed";
  field[FILE_NAME] = on_one_line(arena, source_base_name(change->span.source->name));
  field[SCOPE] = scope == NULL ? "-" : scope->name;
  field[KIND] = mutant_kind_name(change->kind);
  field[CONTEXT] = context_of(arena, change->subject);
  field[TEXT] = on_one_line(arena, text);
}

static bool is_finding(const struct mutant *m) {
  return m->result == MUTANT_UNNOTICED || m->result == MUTANT_UNDECIDED;
}

void baseline_write(void *campaign, FILE *out) {
  const struct campaign *c = campaign;
  const char *field[FIELDS];
  fputs(HEAD, out);
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    if (!is_finding(m))
      continue;
    describe(c->loaded.arena, m, field);
    for (enum field f = 0; f < FIELDS; f++)
      fprintf(out, "%s%c", field[f], f + 1 < FIELDS ? '\t' : '\n');
  }
}

/* ---- reading ---- */

static bool is_kind(const char *name) {
  enum mutation_kind k = 0;
  while (k < MUTATION_KINDS && strcmp(name, mutant_kind_name(k)) != 0)
    k++;
  return k < MUTATION_KINDS;
}

/* Splits the line in place. */
static bool read_entry(struct campaign *c, char *line) {
  const char *field[FIELDS];
  for (enum field f = 0; f < TEXT; f++) {
    field[f] = line;
    line = strchr(line, '\t');
    if (line == NULL)
      return false;
    *line++ = '\0';
  }
  field[TEXT] = line;
  *ARENA_PUSH(c->loaded.arena, &c->baseline) = entry_of(field);
  return (strcmp(field[RESULT], "unnoticed") == 0 || strcmp(field[RESULT], "undecided") == 0) &&
         is_kind(field[KIND]) && strlen(field[CONTEXT]) == CONTEXT_DIGITS &&
         strspn(field[CONTEXT], "0123456789abcdef") == CONTEXT_DIGITS;
}

bool baseline_read(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const char *path = c->o->value[OPTION_KNOWN].text, *why = NULL;
  if (!c->o->value[OPTION_KNOWN].given)
    return true;
  const struct source *s = source_read(l->arena, path, &why);
  if (s == NULL)
    return loaded_fail(l, 2, "--baseline %s: %s; --write-baseline makes such a file", path,
                       why);
  for (uint32_t i = 0; i == 0 || i < s->n_lines; i++) {
    const char *start = s->text + (i == 0 ? 0 : s->line[i]);
    char *line = arena_text(l->arena, start, strcspn(start, "\r\n"));
    if (i == 0 && strcmp(arena_printf(l->arena, "%s\n", line), HEAD) != 0)
      return loaded_fail(l, 2, "--baseline %s is %s", path,
                         strncmp(line, HEAD_WORDS, strlen(HEAD_WORDS)) == 0
                             ? "from a later version of Cairn: upgrade, or write it again"
                             : "no baseline: --write-baseline makes one");
    line += strspn(line, " \t");
    if (i > 0 && *line != '\0' && *line != '#' && !read_entry(c, line))
      return loaded_fail(
          l, 2,
          "%s:%u: this is no entry of a baseline, which has %d fields with tabs between "
          "them: delete the line, or write the file again",
          path, i + 1, FIELDS);
  }
  return true;
}

/* ---- matching ---- */

static struct baseline_entry *own_entries(struct campaign *c) {
  struct baseline_entry *own = ARENA_ARRAY(c->loaded.arena, c->n + 1, struct baseline_entry);
  for (uint32_t i = 0; i < c->n; i++) {
    struct arena *scratch = arena_open_nested(c->loaded.arena);
    const char *field[FIELDS];
    describe(scratch, &c->mutant[i], field);
    own[i] = entry_of(field);
    arena_close(scratch);
  }
  return own;
}

void baseline_mark(struct campaign *c) {
  if (c->baseline.n == 0)
    return;
  const struct baseline_entry *own = own_entries(c);
  for (uint32_t i = 0; i < c->n; i++)
    for (uint32_t k = 0; k < c->baseline.n; k++) {
      const struct baseline_entry *e = &c->baseline.at[k];
      c->mutant[i].may_be_known |= e->key == own[i].key;
      c->mutant[i].is_known_undecided |=
          e->key == own[i].key && e->context == own[i].context && e->is_undecided;
    }
}

/* Gives each of the findings, or of the other mutants, at most one entry with its text and with
 * these bits of its context. */
static void pair(struct campaign *c, struct baseline_entry *own, uint32_t mask, bool findings) {
  for (uint32_t i = 0; i < c->n; i++) {
    struct mutant *m = &c->mutant[i];
    for (uint32_t k = 0; k < c->baseline.n && !own[i].is_taken && is_finding(m) == findings;
         k++) {
      struct baseline_entry *e = &c->baseline.at[k];
      if (e->is_taken || e->key != own[i].key || ((e->context ^ own[i].context) & mask) != 0)
        continue;
      e->is_taken = own[i].is_taken = true;
      m->result = findings ? MUTANT_KNOWN : m->result;
    }
  }
}

/* An entry whose change is no longer a finding must not excuse another with the same text. */
void baseline_match(struct campaign *c) {
  static const uint32_t closest_first[] = {0xffffffff, 0xffff0000, 0};
  if (c->baseline.n == 0)
    return;
  struct baseline_entry *own = own_entries(c);
  for (size_t i = 0; i < sizeof closest_first / sizeof *closest_first; i++) {
    pair(c, own, closest_first[i], true);
    pair(c, own, closest_first[i], false);
  }
  const uint32_t stale = c->baseline.n - campaign_count(c, MUTANT_KNOWN);
  if (stale > 0 && !c->o->value[OPTION_MUTANT].given)
    fprintf(c->o->messages,
            "note: %s has %u finding%s that this run does not; --write-baseline renews it\n",
            c->o->value[OPTION_KNOWN].text, stale, number_plural(stale));
}
