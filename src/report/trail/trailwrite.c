/* trailwrite.c - writes trail files. See trailfile.h. */
#include "report/trail/trailfile.h"

#include "report/trail/cause.h"
#include "report/trail/cycle.h"

static void write_escaped(FILE *out, const char *text) {
  for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++)
    if (*c < 32 || *c == 127 || *c == '\\')
      fprintf(out, "\\x%02x", *c);
    else
      fputc(*c, out);
}

static void write_texts(FILE *out, const char *word, const char *const *text, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    fputs(word, out);
    write_escaped(out, text[i]);
    fputc('\n', out);
  }
}

static bool has_fairness(const struct trailfile *trail) {
  return trail->fairness != SEARCH_UNFAIR && trail->error.trail.n_cycle > 0;
}

/* The text of the line "cause", which may be in `buffer`; NULL if there is none. */
static const char *cause_of(const struct trailfile *trail, char buffer[CAUSE_TEXT]) {
  if (trail->cause != NULL || trail->shape == NULL)
    return trail->cause;
  return cause_text(trail->shape, &trail->error, buffer) ? buffer : NULL;
}

static int format_of(const struct trailfile *trail) {
  const bool is_new = (trail->merges || trail->is_revised) && trail->merging != TS_MERGE_LEGACY;
  char buffer[CAUSE_TEXT];
  if (trail->statements.first != NULL)
    return trail->purpose != NULL ? 8 : 7;
  if (cause_of(trail, buffer) != NULL)
    return 6;
  if (trail->paths.n > 0)
    return 5;
  return is_new || has_fairness(trail) || trail->acceptance || trail->progress ? 4 : 3;
}

/* The format is the oldest that can hold the trail, so that earlier releases can read it where
 * possible. */
void trailfile_write_head(FILE *out, const struct trailfile *trail) {
  fprintf(out, "cairn trail %d\nmodel %016llx ", format_of(trail),
          (unsigned long long)trail->model_hash);
  write_escaped(out, trail->model);
  fputc('\n', out);
  write_texts(out, "option ", trail->option, trail->n_options);
}

/* An event's choice counts the paths through its atomic sequence. If those are too many to
 * number, the trail names events by their paths: a line lists the actions inside one, after a
 * choice among the events that have these actions. */
static void write_paths(FILE *out, const struct ts_paths *paths) {
  for (uint32_t i = 0; i < paths->n; i++) {
    fprintf(out, "path %u", paths->at[i].choice);
    for (uint32_t k = 0; k < paths->at[i].n; k++)
      fprintf(out, " %u", paths->action[paths->at[i].first + k]);
    fputc('\n', out);
  }
}

static void write_events(FILE *out, const struct trailfile *trail) {
  const struct search_trail *run = &trail->error.trail;
  const struct statements *s = &trail->statements;
  for (uint32_t i = 0; i < s->n; i++) {
    fprintf(out, "statement %u %u ", s->at[i].action, s->at[i].rank);
    write_texts(out, "", &s->at[i].name, 1);
  }
  fprintf(out, "initial %u\nevents %u\n", run->initial, run->n_events);
  for (uint32_t i = 0; i < run->n_events; i++) {
    fprintf(out, "%u %u", run->event[i].action, run->event[i].choice);
    for (uint32_t k = 1; s->first != NULL && s->first[i] + k < s->first[i + 1]; k++)
      fprintf(out, " %u", s->step[s->first[i] + k]);
    fputc('\n', out);
  }
}

void trailfile_write(FILE *out, const struct trailfile *trail) {
  const struct search_error *error = &trail->error;
  char buffer[CAUSE_TEXT];
  const char *cause = cause_of(trail, buffer);
  trailfile_write_head(out, trail);
  write_texts(out, "invariant ", trail->invariant, trail->n_invariants);
  if (trail->places > 0)
    fprintf(out, "places %u\n", trail->places);
  if (trail->merging == TS_MERGE_LEGACY && format_of(trail) >= 4)
    fputs("legacy\n", out);
  if (trail->merges)
    fputs(trail->merging == TS_MERGE_FAIR ? "merge fair\n"
          : trail->merges_selects         ? "merge select\n"
                                          : "merge\n",
          out);
  if (trail->acceptance)
    fputs("labels acceptance\n", out);
  if (trail->progress)
    fputs("labels progress\n", out);
  if (trail->claim != NULL)
    write_texts(out, "claim ", &trail->claim, 1);
  if (trail->is_generalised)
    fputs("general\n", out);
  if (has_fairness(trail))
    fprintf(out, "fairness %s\n", cycle_fairness_name(trail->fairness));
  write_paths(out, &trail->paths);
  write_events(out, trail);
  if (error->trail.n_cycle > 0)
    fprintf(out, "cycle %u\n", error->trail.n_cycle);
  fprintf(out, "error %s ", search_error_name(error->kind));
  if (error->index == TS_NONE)
    fputc('-', out);
  else
    fprintf(out, "%u", error->index);
  fprintf(out, " %s\n", error->in_last_event ? "in" : "after");
  write_texts(out, "cause ", &cause, cause != NULL);
  if (format_of(trail) >= 8) {
    write_texts(out, "purpose ", &trail->purpose, 1);
    for (uint32_t i = 0; i < trail->remarks.n; i++) {
      fprintf(out, "remark %u ", trail->remarks.at[i].step);
      write_texts(out, "", &trail->remarks.at[i].text, 1);
    }
  }
  fputs("end\n", out);
}
