/* baseline.c - the results that a project has accepted. See campaign.h, and
 * tests/compat/README.md for the file.
 *
 * An entry has no line number, so that edits elsewhere leave it valid. Where several changes
 * have its text, the file and the lines around them tell them apart, as far as those are
 * unchanged.
 */
#include "cli/mutate/entry.h"

#include "base/clean.h"
#include "base/exit_status.h"
#include "report/format/outfile.h"
#include "report/format/style.h"

#include <stdlib.h>
#include <string.h>

#define HEAD_WORDS "cairn mutate baseline "
#define HEAD       HEAD_WORDS "1\n"
#define COPIES     "# Copies of noticed code that no check includes, if any."

enum field { RESULT, FILE_NAME, SCOPE, KIND, CONTEXT, TEXT, FIELDS };
enum { CONTEXT_DIGITS = 8 };

const struct outfile_kind baseline_kind = {"a baseline", .prefix = {HEAD_WORDS}};

static bool is_finding(enum mutant_result result) {
  return result == MUTANT_UNNOTICED || result == MUTANT_UNDECIDED;
}

/* Entry i is that of mutant i. */
static struct baseline own_entries(const struct campaign *c) {
  struct baseline own = {.at = ARENA_ARRAY(c->loaded.arena, c->n + 1, struct baseline_entry),
                         .n = c->n,
                         .capacity = c->n + 1};
  for (uint32_t i = 0; i < c->n; i++)
    own.at[i] = entry_of(c, &c->mutant[i]);
  return own;
}

/* ---- writing ---- */

static void write_entry(const struct baseline_entry *e, FILE *out) {
  fprintf(out, "%s\t%s\t%s\t%s\t%08x\t%s\n", mutant_result_name(e->result), e->file, e->scope,
          mutant_kind_name(e->kind), (unsigned)e->context, e->text);
}

static bool has_noticed_twin(const struct baseline *all, const struct baseline_entry *e) {
  for (uint32_t i = 0; i < all->n; i++)
    if (all->at[i].result == MUTANT_NOTICED && entry_is_alike(&all->at[i], e))
      return true;
  return false;
}

void baseline_write(void *campaign, FILE *out) {
  struct baseline own = own_entries(campaign);
  unchecked_list_twins(campaign, &own);
  fputs(HEAD, out);
  for (uint32_t i = 0; i < own.n; i++)
    if (is_finding(own.at[i].result))
      write_entry(&own.at[i], out);
  fputs("\n# The other changes. Those that are noticed must stay so.\n", out);
  for (uint32_t i = 0; i < own.n; i++)
    if (!is_finding(own.at[i].result) && own.at[i].result != MUTANT_SKIPPED)
      write_entry(&own.at[i], out);
  fputs(COPIES "\n", out);
  for (uint32_t i = 0; i < own.n; i++)
    if (own.at[i].result == MUTANT_SKIPPED && has_noticed_twin(&own, &own.at[i]))
      write_entry(&own.at[i], out);
}

/* ---- reading ---- */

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
  struct baseline_entry e = {.file = field[FILE_NAME],
                             .scope = field[SCOPE],
                             .text = field[TEXT],
                             .context = (uint32_t)strtoul(field[CONTEXT], NULL, 16)};
  while (e.result < MUTANT_RESULTS && strcmp(field[RESULT], mutant_result_name(e.result)) != 0)
    e.result++;
  while (e.kind < MUTATION_KINDS && strcmp(field[KIND], mutant_kind_name(e.kind)) != 0)
    e.kind++;
  *ARENA_PUSH(c->loaded.arena, &c->baseline) = e;
  return e.result < MUTANT_RESULTS && e.kind < MUTATION_KINDS &&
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
    c->baseline.lists_copies |= strncmp(line, COPIES, strlen(COPIES)) == 0;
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

/* The mutant that removes the only statement of the macro whose only call `call` removes; or
 * NULL. Such a call is a mutant of its own only once the macro also prints. */
static const struct mutant *same_removal(const struct campaign *c, const struct mutant *call) {
  const struct mutant *found = NULL;
  for (const struct mutant *m = c->mutant; call->change->is_macro_call && m < c->mutant + c->n;
       m++) {
    const struct mutation *inner = m->change;
    if (m == call || m->parsed != call->parsed || inner->first < call->change->first ||
        inner->end > call->change->end || inner->kind == MUTATION_BOUNDARY ||
        inner->kind == MUTATION_DROP)
      continue;
    if (found != NULL || inner->kind != MUTATION_REMOVE || inner->next_use != NULL)
      return NULL;
    found = m;
  }
  return found;
}

void baseline_mark(struct campaign *c) {
  if (c->baseline.n == 0)
    return;
  const struct baseline_entry *own = own_entries(c).at;
  for (struct baseline_entry *e = c->baseline.at; e < c->baseline.at + c->baseline.n; e++) {
    entry_set_code(c, e);
    for (uint32_t i = 0; i < c->n && is_finding(e->result); i++)
      if (entry_is_alike(e, &own[i])) {
        c->mutant[i].may_be_known = true;
        c->mutant[i].is_known_undecided |=
            e->context == own[i].context && e->result == MUTANT_UNDECIDED;
      }
  }
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    const struct mutant *same = same_removal(c, m);
    m->may_be_known |= same != NULL && same->may_be_known;
  }
}

/* A check has got weaker if it has noticed a change that now seems harmless, or is not made. */
static void compare(struct campaign *c, struct mutant *m, const struct baseline_entry *before) {
  if (is_finding(m->result) && is_finding(before->result))
    m->result = MUTANT_KNOWN;
  if (before->result != MUTANT_NOTICED)
    return;
  m->was_noticed = true;
  if (m->result >= MUTANT_RESTRICTS && m->result <= MUTANT_NO_EFFECT)
    m->result = m->is_accepted ? MUTANT_ACCEPTED : MUTANT_UNNOTICED;
  if (m->result == MUTANT_SKIPPED || m->result == MUTANT_INVALID)
    *ARENA_PUSH(c->loaded.arena, &c->unchecked) = (struct unchecked_change){
        m->change->subject, before->kind, before->text,
        m->result == MUTANT_SKIPPED ? "it is skipped" : "the changed text is refused"};
}

/* What a mutant and an entry must share beside their scope, kind and code. */
struct closeness {
  uint32_t context; /* the bits of the context that must agree */
  bool file, result;
  bool is_last; /* until then, a skipped mutant leaves a doubtful entry to the others */
};

static bool is_close(const struct baseline_entry *own, const struct baseline_entry *e,
                     struct closeness how) {
  const bool has_result =
      e->result == own->result || (is_finding(e->result) && is_finding(own->result));
  const bool waits =
      own->result == MUTANT_SKIPPED && own->context != e->context && !how.is_last;
  return ((e->context ^ own->context) & how.context) == 0 &&
         (has_result || !(how.result || waits)) && entry_is_alike(own, e) &&
         (!how.file || strcmp(own->file, e->file) == 0);
}

static void pair(struct campaign *c, struct baseline_entry *own, struct closeness how) {
  for (uint32_t i = 0; i < c->n; i++)
    for (uint32_t k = 0; k < c->baseline.n && !own[i].is_paired; k++) {
      struct baseline_entry *e = &c->baseline.at[k];
      if (e->is_paired || !is_close(&own[i], e, how))
        continue;
      e->is_paired = own[i].is_paired = true;
      e->has_moved = strcmp(own[i].file, e->file) != 0;
      compare(c, &c->mutant[i], e);
    }
}

/* All mutants are paired, so that the entry of one excuses no other with the same text. */
static void pair_all(struct campaign *c, struct baseline_entry *own) {
  static const uint32_t closest_first[] = {ENTRY_OWN_LINE | ENTRY_BESIDE, ENTRY_OWN_LINE, 0};
  for (uint32_t pass = 0; pass < 2; pass++)
    for (size_t i = 0; i < COUNT_OF(closest_first); i++) {
      pair(c, own,
           (struct closeness){.context = closest_first[i], .file = pass == 0, .result = true});
      pair(c, own, (struct closeness){.context = closest_first[i], .file = pass == 0});
    }
  pair(c, own, (struct closeness){.is_last = true});
}

void baseline_match(struct campaign *c) {
  if (c->baseline.n == 0)
    return;
  struct baseline_entry *own = own_entries(c).at;
  pair_all(c, own);
  uint32_t n_findings = 0;
  for (uint32_t k = 0; k < c->baseline.n; k++)
    n_findings += is_finding(c->baseline.at[k].result) ? 1 : 0;
  const uint32_t stale = n_findings - campaign_count(c, MUTANT_KNOWN);
  for (uint32_t i = 0; i < c->n; i++) {
    const struct mutant *same = own[i].is_paired ? NULL : same_removal(c, &c->mutant[i]);
    if (same != NULL && same->result == MUTANT_KNOWN && is_finding(own[i].result))
      c->mutant[i].result = MUTANT_KNOWN;
  }
  if (c->o->value[OPTION_MUTANT].given)
    return;
  unchecked_find(c);
  if (stale > 0)
    fprintf(c->o->messages,
            "note: %s has %u finding%s that this run does not; --write-baseline renews it\n",
            clean_name(c->o->value[OPTION_KNOWN].text).at, stale, number_plural(stale));
}
