/* report.c - `cairn spin`: prints the outcome of a search in pan's format, on which users'
 * scripts depend. The statistics are Cairn's own. */
#include "cli/spin/verify.h"

#include "options/errors.h"

#include "report/result/abstracted.h"
#include "report/result/symmetry.h"
#include "report/result/unreached.h"

#include <string.h>

static const char *fault_text(struct arena *arena, const struct ts_fault *fault,
                              enum search_error_kind kind) {
  if (kind == SEARCH_EXCLUSIVE)
    return arena_printf(arena, "error, partial order reduction invalid: %s", fault->message);
  if (kind == SEARCH_CLAIM)
    return arena_printf(arena, "event_trace error: %s", fault->message);
  if (kind == SEARCH_ASSERTION && fault->spin_text != NULL)
    return arena_printf(arena, "assertion violated %.1000s", fault->spin_text->verifier);
  if (kind == SEARCH_ASSERTION)
    return arena_printf(arena, "assertion violated (%s)", fault->message);
  if (fault->is_index)
    return arena_printf(arena, "assertion violated - invalid array index: %s", fault->message);
  return fault->message;
}

/* True if the cycle is only the stutter step of a system that has ended, which is the last
 * action of a product. */
static bool is_stutter_cycle(const struct ts_shape *shape, const struct search_trail *trail) {
  return trail->n_events > 0 &&
         trail->event[trail->n_events - 1].action == shape->n_actions - 1;
}

const char *spin_error_text(struct arena *arena, const struct ts_shape *shape,
                            const struct search_error *error) {
  const struct claim *claim = shape->product_of;
  if (error->kind == SEARCH_ACCEPTANCE)
    return claim->kind == CLAIM_ACCEPTANCE && is_stutter_cycle(shape, &error->trail)
               ? "accept stutter"
               : "acceptance cycle";
  if (error->kind == SEARCH_NONPROGRESS)
    return "non-progress cycle";
  if (error->kind == SEARCH_INVALID_END || error->kind == SEARCH_DEADLOCK)
    return "invalid end state";
  if (error->in_last_event || error->kind == SEARCH_MODEL_ERROR)
    return fault_text(arena, &shape->fault[error->index], error->kind);
  if (claim != NULL && claim->kind == CLAIM_NEVER && error->kind == SEARCH_CLAIM)
    return "end state in claim reached";
  return arena_printf(arena, "assertion violated (%s)", shape->property[error->index].text);
}

/* ---- unreached statements ---- */

struct listing {
  const struct ts_notes *notes;
  const char *process;
  uint32_t n;
};

/* How many statements of the process come before `end`. */
static uint32_t count_statements(const struct listing *l, const struct ts_statement *end) {
  uint32_t n = 0;
  for (const struct ts_statement *s = l->notes->statement; s < end; s++)
    if (strcmp(s->process, l->process) == 0)
      n++;
  return n;
}

static void list_statement(void *context, const struct ts_statement *s) {
  struct listing *l = context;
  if (strcmp(s->process, l->process) != 0)
    return;
  l->n++;
  fputc('\t', stdout);
  fail_print_clean(stdout, s->position.file);
  printf(":%u, state %u, \"%s\"\n", s->position.line, count_statements(l, s) + 1,
         s->is_end ? "-end-" : s->text);
}

/* Lists the unreached statements of each proctype, when the loop meets its first statement. */
static void print_unreached(const struct outcome *outcome) {
  const struct ts_notes *notes = ts_notes(outcome->shape);
  const struct ts_statement *end = notes->statement + notes->n_statements;
  for (const struct ts_statement *s = notes->statement; s < end; s++) {
    struct listing l = {notes, s->process, 0};
    if ((s > notes->statement && strcmp(s[-1].process, s->process) == 0) ||
        count_statements(&l, s) > 0)
      continue;
    if (strcmp(s->process, ":init:") == 0 || strcmp(s->process, "init") == 0)
      puts("unreached in init");
    else
      printf("unreached in proctype %s\n", s->process);
    if (unreached_each(outcome, UNREACHED, list_statement, &l))
      printf("\t(%u of %u states)\n", l.n, count_statements(&l, end));
    else
      puts("\t(no memory is left to list them)");
  }
}

/* ---- the summary ---- */

/* Prints a limit in the terms of pan's flags. False if it has no such text. */
static bool print_limit(enum search_limit limit) {
  if (limit == SEARCH_MEMORY)
    puts("pan: out of memory: reached -DMEMLIM bound or the memory of the machine\n"
         "hint: -DMA is slower, but often needs less memory");
  else if (limit == SEARCH_MAX_STATES)
    puts("pan: the search beyond the depth of -m became too large; -DSC lifts this limit");
  else if (limit == SEARCH_MAX_DEPTH)
    puts("pan: states beyond the depth of -m were left out");
  else if (limit == SEARCH_INTERRUPTED)
    puts("Interrupted");
  else
    return false;
  return true;
}

/* True if the search was not completed. Prints the reason, unless that is an error. A cycle may
 * end even a search that continues after errors. */
static bool is_incomplete(const struct outcome *outcome, bool has_unchecked) {
  const struct search_result *r = outcome->result;
  const bool is_cut = r->limit != SEARCH_NO_LIMIT && r->limit != SEARCH_MAX_ERRORS;
  const bool is_unchecked =
      r->verdict == SEARCH_VERIFIED && (has_unchecked || outcome->verdict != OUTCOME_VERIFIED);
  if (print_limit(r->limit))
    return true;
  if (is_cut && outcome->reason == NULL)
    printf("pan: %s\n", search_limit_text(r->limit));
  else if (outcome->reason != NULL || is_unchecked)
    printf("pan: %s\n", outcome->reason != NULL ? outcome->reason
                                                : "a property of the model was not checked");
  return r->limit != SEARCH_NO_LIMIT || outcome->reason != NULL || is_unchecked ||
         (r->error.kind != SEARCH_NO_ERROR &&
          (!outcome->counted_all || outcome->search->engine != NULL));
}

static void print_properties(const struct spin *s, const struct spin_search *search) {
  const bool is_np = spin_has(s, SPIN_NP), has_claim = search->claim != NULL || is_np;
  if (has_claim)
    printf("\tnever claim         \t+ (%s)\n", is_np ? ":np_:" : search->claim);
  else
    printf("\tnever claim         \t- (%s)\n",
           spin_has(s, SPIN_NO_CLAIM) ? "not selected" : "none specified");
  printf("\tassertion violations\t%s\n", spin_has(s, SPIN_NO_ASSERTIONS)
                                             ? "- (disabled by -A flag)"
                                         : has_claim ? "+ (if within scope of claim)"
                                                     : "+");
  if (spin_has(s, SPIN_SAFETY) || spin_has(s, SPIN_BFS))
    puts("\tcycle checks       \t- (disabled by -DSAFETY)");
  else
    printf("\t%s cycles \t%s\n", is_np ? "non-progress" : "acceptance  ",
           !search->acceptance && !search->progress ? "- (not selected)"
           : spin_has(s, SPIN_FAIR)                 ? "+ (fairness enabled)"
                                                    : "+ (fairness disabled)");
  printf("\tinvalid end states\t%s\n", has_claim ? "- (disabled by never claim)"
                                       : spin_has(s, SPIN_NO_ENDS) ? "- (disabled by -E flag)"
                                       : search->skips_ends        ? "- (disabled by -a flag)"
                                                                   : "+");
}

/* With -b, the depth limit counts as an error. */
static void print_stats(const struct spin *s, const struct spin_result *result) {
  const struct outcome *outcome = driver_result(result->driver)->outcome;
  const struct search_stats *f = &outcome->result->stats;
  printf("\nState-vector %u byte, depth reached %llu, errors: %llu\n",
         outcome->shape->max_bytes, (unsigned long long)f->depth,
         (unsigned long long)f->errors +
             (result->is_too_deep && spin_has(s, SPIN_DEPTH_IS_ERROR) ? 1 : 0));
  if (f->sets.is_used && outcome->digits != NULL)
    printf("%9s states, stored\n%9d states, matched\n%9s transitions (= stored+matched)\n",
           outcome->digits, 0, outcome->digits);
  else
    printf(
        "%9llu states, stored\n%9llu states, matched\n%9llu transitions (= stored+matched)\n",
        (unsigned long long)f->stored, (unsigned long long)f->matched,
        (unsigned long long)f->stored + f->matched);
  if (f->sets.is_used)
    puts("\nsymbolic engine: transitions and depth were not measured");
  if (outcome->abstracted != NULL) {
    fputs("\nabstraction: the states were counted", stdout);
    abstracted_print(outcome->abstracted, stdout);
    puts("; further statements may be unreached");
  }
  if (symmetry_is_applied(outcome->symmetry))
    puts("\nsymmetry: each stored state stands for all that differ only in the ids of "
         "processes");
  if (outcome->may_omit_unreached && outcome->abstracted == NULL)
    puts("further statements may be unreached");
  if (!(outcome->result->store->has & STORE_EXACT))
    printf("\nlossy store: states may have been missed (%.3g wrong matches are expected)\n",
           f->expected_omissions);
  if (result->table_bytes > 0 && f->stored > 0)
    printf("hash factor: %g (best if > 100.)\n",
           8.0 * (double)result->table_bytes / (double)f->stored);
  printf("\nStats on memory usage (in Megabytes):\n%9.3f\ttotal actual memory usage\n\n",
         (double)outcome->peak_resident / (1 << 20));
}

void spin_print_summary(const struct spin *s, const struct spin_search *search,
                        const struct spin_result *result) {
  const struct outcome *outcome = driver_result(result->driver)->outcome;
  const struct search_result *r = outcome->result;
  if (result->is_too_deep) {
    print_limit(result->first_limit);
    print_limit(r->ended_by);
  }
  const bool is_cut = is_incomplete(outcome, search->has_unchecked);
  if (r->limit == SEARCH_MEMORY ||
      (result->is_too_deep && result->first_limit == SEARCH_MEMORY))
    puts("hint: cairn check can go on on disk when memory is full");
  printf("\n(Cairn %s, with the command line of Spin Version 6.5.2)\n", outcome->version);
  if (is_cut)
    puts("Warning: Search not completed");
  if (r->stats.por.is_used)
    puts("\t+ Partial Order Reduction");
  printf("\n%s search for:\n", r->store->has & STORE_EXACT              ? "Full statespace"
                               : strcmp(r->store->name, "compact") == 0 ? "Hash-Compact"
                                                                        : "Bit statespace");
  print_properties(s, search);
  print_stats(s, result);
  if (!is_cut && r->reached != NULL && !spin_has(s, SPIN_NO_UNREACHED))
    print_unreached(outcome);
  printf("\npan: elapsed time %.3g seconds\n", outcome->totals.seconds);
}
