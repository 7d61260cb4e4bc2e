/* baseline.c - the results that a project has accepted. See campaign.h, and
 * docs/internals/formats.md for the file.
 *
 * An entry has no line number, so that edits elsewhere leave it valid. Where several changes
 * have its text, the lines around them tell them apart, as far as those are unchanged.
 */
#include "cli/mutate/campaign.h"

#include "base/exit_status.h"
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
  enum mutant_result result;
  bool is_paired; /* an entry of the file with that of a mutant */
};

/* Blanks do not count. */
static uint64_t hash_text(uint64_t hash, const char *text) {
  for (; *text != '\0'; text++)
    if (*text != ' ' && *text != '\t')
      hash = XXH3_64bits_withSeed(text, 1, hash);
  return XXH3_64bits_withSeed(text, 1, hash);
}

/* Its result is MUTANT_RESULTS if the field names none. */
static struct baseline_entry entry_of(const char *const *field) {
  struct baseline_entry e = {.context = (uint32_t)strtoul(field[CONTEXT], NULL, 16)};
  for (enum field f = FILE_NAME; f < FIELDS; f++)
    e.key = f == CONTEXT ? e.key : hash_text(e.key, field[f]);
  while (e.result < MUTANT_RESULTS && strcmp(field[RESULT], mutant_result_name(e.result)) != 0)
    e.result++;
  return e;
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
  if (change->kind == MUTATION_SPLIT && change->other.source != NULL)
    text = mutant_quote(arena, change->other, TEXT_WIDTH);
  field[RESULT] = mutant_result_name(m->result);
  field[FILE_NAME] = on_one_line(arena, source_base_name(change->span.source->name));
  field[SCOPE] = scope == NULL ? "-" : scope->name;
  field[KIND] = mutant_kind_name(change->kind);
  field[CONTEXT] = context_of(arena, change->subject);
  field[TEXT] = on_one_line(arena, text);
}

static bool is_finding(enum mutant_result result) {
  return result == MUTANT_UNNOTICED || result == MUTANT_UNDECIDED;
}

static void write_entries(const struct campaign *c, bool findings, FILE *out) {
  const char *field[FIELDS];
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    if (is_finding(m->result) != findings || m->result == MUTANT_SKIPPED)
      continue;
    describe(c->loaded.arena, m, field);
    for (enum field f = 0; f < FIELDS; f++)
      fprintf(out, "%s%c", field[f], f + 1 < FIELDS ? '\t' : '\n');
  }
}

void baseline_write(void *campaign, FILE *out) {
  fputs(HEAD, out);
  write_entries(campaign, true, out);
  fputs("\n# The other changes. Those that are noticed must stay so.\n", out);
  write_entries(campaign, false, out);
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
  const struct baseline_entry e = entry_of(field);
  *ARENA_PUSH(c->loaded.arena, &c->baseline) = e;
  return e.result < MUTANT_RESULTS && is_kind(field[KIND]) &&
         strlen(field[CONTEXT]) == CONTEXT_DIGITS &&
         strspn(field[CONTEXT], "0123456789abcdef") == CONTEXT_DIGITS;
}

bool baseline_read(struct campaign *c) {
  struct loaded *l = &c->loaded;
  const char *path = c->o->value[OPTION_KNOWN].text, *why = NULL;
  if (!c->o->value[OPTION_KNOWN].given)
    return true;
  const struct source *s = source_read(l->arena, path, &why);
  if (s == NULL)
    return loaded_fail(l, EXIT_INVALID, "--baseline %s: %s; --write-baseline makes such a file",
                       path, why);
  for (uint32_t i = 0; i == 0 || i < s->n_lines; i++) {
    const char *start = s->text + (i == 0 ? 0 : s->line[i]);
    char *line = arena_text(l->arena, start, strcspn(start, "\r\n"));
    if (i == 0 && strcmp(arena_printf(l->arena, "%s\n", line), HEAD) != 0)
      return loaded_fail(l, EXIT_INVALID, "--baseline %s is %s", path,
                         strncmp(line, HEAD_WORDS, strlen(HEAD_WORDS)) == 0
                             ? "from a later version of Cairn: upgrade, or write it again"
                             : "no baseline: --write-baseline makes one");
    line += strspn(line, " \t");
    if (i > 0 && *line != '\0' && *line != '#' && !read_entry(c, line))
      return loaded_fail(
          l, EXIT_INVALID,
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
      c->mutant[i].may_be_known |= e->key == own[i].key && is_finding(e->result);
      c->mutant[i].is_known_undecided |=
          e->key == own[i].key && e->context == own[i].context && e->result == MUTANT_UNDECIDED;
    }
}

/* A property has got weaker if it has noticed a change that now seems harmless. */
static void compare(struct mutant *m, enum mutant_result before) {
  if (is_finding(m->result) && is_finding(before)) {
    m->result = MUTANT_KNOWN;
  } else if (before == MUTANT_NOTICED) {
    m->was_noticed = true;
    if (m->result >= MUTANT_RESTRICTS && m->result <= MUTANT_PRINTING)
      m->result = m->is_accepted ? MUTANT_ACCEPTED : MUTANT_UNNOTICED;
  }
}

/* Pairs mutants with entries that have their text and these bits of their context. */
static void pair(struct campaign *c, struct baseline_entry *own, uint32_t mask,
                 bool needs_result) {
  for (uint32_t i = 0; i < c->n; i++)
    for (uint32_t k = 0; k < c->baseline.n && !own[i].is_paired; k++) {
      struct baseline_entry *e = &c->baseline.at[k];
      const bool has_result =
          e->result == own[i].result || (is_finding(e->result) && is_finding(own[i].result));
      if (e->is_paired || e->key != own[i].key || ((e->context ^ own[i].context) & mask) != 0 ||
          (needs_result && !has_result))
        continue;
      e->is_paired = own[i].is_paired = true;
      compare(&c->mutant[i], e->result);
    }
}

/* All mutants are paired, so that the entry of one excuses no other with the same text. */
void baseline_match(struct campaign *c) {
  static const uint32_t closest_first[] = {0xffffffff, 0xffff0000, 0};
  if (c->baseline.n == 0)
    return;
  struct baseline_entry *own = own_entries(c);
  for (size_t i = 0; i < sizeof closest_first / sizeof *closest_first; i++) {
    pair(c, own, closest_first[i], true);
    pair(c, own, closest_first[i], false);
  }
  uint32_t n_findings = 0;
  for (uint32_t k = 0; k < c->baseline.n; k++)
    n_findings += is_finding(c->baseline.at[k].result) ? 1 : 0;
  const uint32_t stale = n_findings - campaign_count(c, MUTANT_KNOWN);
  if (stale > 0 && !c->o->value[OPTION_MUTANT].given)
    fprintf(c->o->messages,
            "note: %s has %u finding%s that this run does not; --write-baseline renews it\n",
            c->o->value[OPTION_KNOWN].text, stale, number_plural(stale));
}
