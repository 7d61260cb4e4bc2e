/* statistics.c - the statistics of a search as text, printed with the verdict of `cairn check`.
 */
#include "report/format/number.h"
#include "report/outcome.h"
#include "report/result/activities.h"
#include "report/result/plan.h"
#include "report/result/profile.h"
#include "report/result/sets.h"
#include "report/result/symmetry.h"
#include "ts/reductions.h"

#include <math.h>

/* At most this many level widths are printed; the JSON has all. */
#define STATS_MAX_WIDTHS  16u
/* With fewer states, the store's initial allocation dominates the bytes per state. */
#define STATS_MIN_STATES  1000u
/* The rate of a search shorter than this many seconds is meaningless. */
#define STATS_MIN_SECONDS 0.1

static void print_widths(const struct search_stats *f, FILE *out) {
  if (f->level.width == NULL || f->level.n < 2)
    return;
  fputs("widths      ", out);
  for (uint64_t i = 0; i < f->level.n; i++) {
    if (f->level.n > STATS_MAX_WIDTHS && i == STATS_MAX_WIDTHS / 2) {
      i = f->level.n - STATS_MAX_WIDTHS / 2;
      fputs(" …", out);
    }
    fprintf(out, "%s%s", i > 0 ? " " : "", number_grouped(f->level.width[i]).at);
  }
  fputc('\n', out);
}

static void print_levels(const struct search_stats *f, FILE *out) {
  if (f->level.known) {
    fprintf(out, "levels      %s, the widest %s\n", number_grouped(f->level.n).at,
            number_grouped(f->level.widest).at);
    print_widths(f, out);
  }
  if (f->level.back_edges_known) {
    fprintf(out, "back edges  %s back-level edge%s", number_grouped(f->level.back_edges).at,
            f->level.back_edges == 1 ? "" : "s");
    if (f->level.back_edges > 0)
      fprintf(out, ", the longest %s", number_grouped(f->level.longest_back_edge).at);
    fputc('\n', out);
  }
}

/* The benefit and cost of forgetting: peak storage and expansions, relative to the states
 * reached. Their number is estimated if a state may have been visited twice, and they are all
 * states only if the search was complete. */
static void print_shares(const struct search_result *r, FILE *out) {
  const struct search_stats *f = &r->stats;
  const uint64_t reached = outcome_reached(f);
  const bool is_estimated = f->forgetting.states > 0 && !f->forgetting.once;
  if (reached == 0)
    return;
  fprintf(out, "peak        %s state%s stored at a time: ", number_grouped(f->peak.stored).at,
          number_plural(f->peak.stored));
  fprintf(out, "%.1f %% of %s%s%s; %.1f %% visited\n",
          100 * (double)f->peak.stored / (double)reached, is_estimated ? "an estimated " : "",
          number_grouped(reached).at, r->verdict == SEARCH_VERIFIED ? " in all" : " reached",
          100 * (double)f->visited / (double)reached);
}

/* Prints the effect of statement merging, dead variable resets, symmetry and partial order
 * reduction, each if it was used. */
static void print_reductions(const struct outcome *run, FILE *out) {
  const struct search_por_stats *choice = &run->result->stats.por;
  if (run->merged != NULL && !(run->excluded & REDUCE_MERGE))
    fprintf(out, "merged      %s step%s with the next one\n", number_grouped(*run->merged).at,
            number_plural(*run->merged));
  if (run->cleared != NULL)
    fprintf(out, "dead        %s reset%s of dead variables\n", number_grouped(*run->cleared).at,
            number_plural(*run->cleared));
  if (run->symmetry != NULL) {
    fputs("symmetry    ", out);
    symmetry_print(run->symmetry, out);
    fputc('\n', out);
  }
  if (choice->is_used)
    fprintf(out,
            "reduced     %s state%s by local steps, %s by process sets, %s by stubborn sets; "
            "%s fully expanded for the proviso\n",
            number_grouped(choice->reduced[POR_LOCAL]).at,
            number_plural(choice->reduced[POR_LOCAL]),
            number_grouped(choice->reduced[POR_CLUSTER]).at,
            number_grouped(choice->reduced[POR_STUBBORN]).at,
            number_grouped(choice->refused).at);
}

/* Prints the states that a complete search never deleted, because a counted predecessor was not
 * reached or their counter overflowed. */
static void print_kept(const struct search_stats *f, FILE *out) {
  if (!f->forgetting.kept_known)
    return;
  const uint64_t full = f->forgetting.saturated;
  fprintf(out, "kept        %s state%s only for predecessors that were never reached",
          number_grouped(f->stored - full).at, number_plural(f->stored - full));
  if (full > 0)
    fprintf(out, "; %s with a full counter", number_grouped(full).at);
  fputc('\n', out);
}

static void print_forgotten(const struct search_result *r, FILE *out) {
  const struct search_stats *f = &r->stats;
  if (f->peak.tree > 0) {
    fprintf(out, "tree        at most %s state%s, open or with open descendants",
            number_grouped(f->peak.tree).at, number_plural(f->peak.tree));
    if (f->peak.stack > 0)
      fprintf(out, "; at most %s level%s", number_grouped(f->peak.stack).at,
              number_plural(f->peak.stack));
    fputc('\n', out);
  }
  if (f->forgetting.is_used) {
    fprintf(out, "forgotten   %s state%s left memory; ",
            number_grouped(f->forgetting.states).at, number_plural(f->forgetting.states));
    if (f->forgetting.once)
      fprintf(out, "none was expanded again\n");
    else
      fprintf(out, "about %s expanded again\n", number_grouped(f->forgetting.revisited).at);
    print_shares(r, out);
    if (f->forgetting.dropped > 0)
      fprintf(out, "dropped     %s open state%s for want of room, to be reached again\n",
              number_grouped(f->forgetting.dropped).at, number_plural(f->forgetting.dropped));
    print_kept(f, out);
  }
  if (f->first.is_used)
    fprintf(out, "first pass  %s state%s, %s event%s in %s%s; %s of counters\n",
            number_grouped(f->first.visited).at, number_plural(f->first.visited),
            number_grouped(f->first.events).at, number_plural(f->first.events),
            number_seconds(f->first.seconds).at, f->first.is_complete ? "" : ", not all",
            number_bytes(f->first.bytes).at);
  if (f->sweep.is_used)
    fprintf(out,
            "sweep-line  %s persistent state%s, %s round%s; at most %s state%s of one class\n",
            number_grouped(f->sweep.persistent).at, number_plural(f->sweep.persistent),
            number_grouped(f->sweep.rounds).at, number_plural(f->sweep.rounds),
            number_grouped(f->sweep.widest_class).at, number_plural(f->sweep.widest_class));
}

/* Prints a fraction as a percentage, with enough digits that it never rounds up to 100 %. */
static void print_percent(double part, FILE *out) {
  enum { MAX_DIGITS = 9 };
  int digits = 1;
  for (double left = 1 - part; left < 0.05 && digits < MAX_DIGITS; left *= 10)
    digits++;
  if (digits == MAX_DIGITS)
    fputs("more than 99.9999999 %", out);
  else
    fprintf(out, "%.*f %%", digits, 100 * part);
}

/* Prints the hash factor (table bits per state) of a bitstate search. Adds the optimal number
 * of bits to set, ln 2 times the factor, if it differs from the one used. */
static void print_hash_factor(const struct store_usage *store, uint64_t stored, FILE *out) {
  double factor = (double)store->table_bits / (double)(stored > 0 ? stored : 1);
  uint32_t best = store_best_bits(store->table_bits, stored);
  fprintf(out, "kept        %u bit%s per state; hash factor %s (bits of the table per state)",
          store->set_bits, number_plural(store->set_bits), number_rough(factor).at);
  if (best < 64 && best != store->set_bits)
    fprintf(out, ", for which %u would be best", best);
  fputc('\n', out);
}

/* For a lossy store: the expected omissions and the coverage. */
static void print_estimate(const struct outcome *run, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  const struct store_usage *store = &f->memory.store;
  if (run->result->guarantee == SEARCH_EXACT || (store->kept_bits == 0 && store->set_bits == 0))
    return;
  if (store->kept_bits > 0)
    fprintf(out, "kept        %u bits of each state's hash\n", store->kept_bits);
  else
    print_hash_factor(store, f->stored, out);
  fprintf(out, "omitted     %s states expected, by hash collisions; probability of none: ",
          number_rough(f->expected_omissions).at);
  print_percent(exp(-f->expected_omissions), out);
  fputc('\n', out);
  fputs("coverage    ", out);
  print_percent(outcome_coverage(f->stored, f->expected_omissions), out);
  fputs(" of the states reached, estimated; states behind an omitted one are not counted\n",
        out);
  if (store->omission_chance > OUTCOME_ROUGH) {
    fputs("too small   a new state would now be omitted with a probability of ", out);
    print_percent(store->omission_chance, out);
    fputs(": the estimate is rough\n", out);
  }
}

/* Prints the repetitions of a lossy search with different hash functions (--runs), and their
 * joint coverage. */
static void print_runs(const struct outcome *run, FILE *out) {
  if (run->n_runs < 2)
    return;
  for (uint32_t i = 0; i < run->n_runs; i++) {
    const struct outcome_run *r = &run->run[i];
    if (r->is_stopped)
      fprintf(out, "run %-8uat least %s states with seed %llu (stopped by another run)\n",
              i + 1, number_grouped(r->stored).at, (unsigned long long)r->seed);
    else
      fprintf(out, "run %-8u%s states with seed %llu, %s expected omitted%s\n", i + 1,
              number_grouped(r->stored).at, (unsigned long long)r->seed,
              number_rough(r->wrong_matches).at, r->complete ? "" : " (cut short)");
  }
  fputs("all runs    ", out);
  print_percent(outcome_union_coverage(run), out);
  fputs(" of the states reached were stored in at least one run, estimated for independent "
        "hashes\n",
        out);
}

/* The store requested, and each migration. */
static void print_stores(const struct outcome *run, FILE *out) {
  const struct search_result *r = run->result;
  fputs(run->store, out);
  for (uint32_t i = 0; i < r->n_migrations; i++)
    fprintf(out, "%s %s from %s states on", i == 0 ? ":" : ",", r->migration[i].to->name,
            number_grouped(r->migration[i].states).at);
}

static void print_store_memory(const struct outcome *run, bool all, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  if (all)
    fprintf(out, "open        at most %s state%s, %s\n", number_grouped(f->peak.open).at,
            f->peak.open == 1 ? "" : "s", number_bytes(f->memory.open).at);
  fputs("store       ", out);
  print_stores(run, out);
  fprintf(out, ", %s", number_bytes(f->memory.store.bytes).at);
  if (f->memory.store.states >= STATS_MIN_STATES)
    fprintf(out, ", %.1f bytes per state",
            (double)f->memory.store.bytes / (double)f->memory.store.states);
  if (all)
    fprintf(out, "; at most %s state%s", number_grouped(f->peak.stored).at,
            f->peak.stored == 1 ? "" : "s");
  fputc('\n', out);
  if (all && f->memory.parents > 0)
    fprintf(out, "parents     %s\n", number_bytes(f->memory.parents).at);
  if (run->result->disk.peak > 0)
    fprintf(out, "disk        %s at most, of %s in %s\n",
            number_bytes(run->result->disk.peak).at, number_bytes(run->result->disk.limit).at,
            run->result->disk.folder);
}

static void print_states(const struct outcome *run, bool all, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  const char *unit =
      symmetry_is_applied(run->symmetry) ? " (representatives under symmetry)" : "";
  if (all || f->forgetting.is_used)
    fprintf(out, "states      %s stored, %s visited, %s matched%s\n",
            number_grouped(f->stored).at, number_grouped(f->visited).at,
            number_grouped(f->matched).at, unit);
  else
    fprintf(out, "states      %s%s\n", number_grouped(f->stored).at, unit);
  fprintf(out, "events      %s\n", number_grouped(f->events).at);
  if (f->events > 0 && f->seconds > (all ? 0 : STATS_MIN_SECONDS))
    fprintf(out, "rate        %s events per second\n",
            number_short((double)f->events / f->seconds).at);
  uint64_t deadlocks;
  if (outcome_deadlocks(run, &deadlocks) && (all || deadlocks > 0))
    fprintf(out, "deadlocks   %s%s%s\n", number_grouped(deadlocks).at,
            deadlocks > 0 && f->forgetting.revisited > 0
                ? " reached, some perhaps several times"
                : "",
            deadlocks > 0 ? unit : "");
}

static void print_threads(const struct outcome *run, bool all, FILE *out) {
  const struct search_parallel *p = &run->result->parallel;
  if (run->runs_at_once > 1)
    fprintf(out, "%-12s%u, each with a run of its own\n",
            run->runs_on_ranks ? "ranks" : "threads", run->runs_at_once);
  if (p->partitions == 0)
    return;
  if (p->ranks > 0)
    fprintf(out, "ranks       %u", p->ranks);
  else
    fprintf(out, "threads     %u", p->threads);
  if (p->partitions != (p->ranks > 0 ? p->ranks : p->threads))
    fprintf(out, ", for %u partitions", p->partitions);
  if (run->exhausted.host != NULL)
    fprintf(out, "; rank %u (host %s) has used up its budget of %s", run->exhausted.number,
            run->exhausted.host, number_bytes(run->exhausted.memory).at);
  fputc('\n', out);
  if (!all)
    return;
  fprintf(out, "exchange    %s event%s crossed partitions; %s in %s round%s\n",
          number_grouped(p->crossed).at, number_plural(p->crossed), number_bytes(p->bytes).at,
          number_grouped(p->rounds).at, number_plural(p->rounds));
  fprintf(out,
          "balance     %s state%s in the largest partition; %s of %s units of work on the "
          "critical path\n",
          number_grouped(p->largest).at, number_plural(p->largest),
          number_grouped(p->critical).at, number_grouped(p->work).at);
}

static void print_time(const struct outcome *run, bool all, FILE *out) {
  if (!all) {
    fprintf(out, "time        %s\n", number_seconds(run->totals.seconds).at);
    return;
  }
  fprintf(out, "time        parse %s", number_seconds(run->parse_seconds).at);
  if (run->compiler != NULL)
    fprintf(out, ", compile %s (%s)", number_seconds(run->compile_seconds).at, run->compiler);
  fprintf(out, ", search %s\n", number_seconds(run->totals.search_seconds).at);
  activities_print(run->cpu, out);
}

static void print_explicit(const struct outcome *run, bool all, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  sets_print_initial(run, out);
  print_states(run, all, out);
  if (run->marking != NULL)
    fprintf(out, "marking     at most %s token%s, %s in a place\n",
            number_grouped(run->marking->most).at, run->marking->most == 1 ? "" : "s",
            number_grouped(run->marking->most_in_place).at);
  if (all)
    print_levels(f, out);
  fprintf(out, "depth       %s\n", number_grouped(f->depth).at);
  if (all || run->plan == NULL)
    print_reductions(run, out);
  print_forgotten(run->result, out);
  print_estimate(run, out);
  print_runs(run, out);
  print_store_memory(run, all, out);
}

struct outcome outcome_for_stats(const struct outcome *whole) {
  if (whole->unfinished == NULL)
    return *whole;
  struct outcome run = *whole->unfinished;
  run.peak_resident = whole->peak_resident;
  run.memory_limit = whole->memory_limit;
  run.checkpoints = whole->checkpoints;
  run.totals = whole->totals;
  run.audit = whole->audit;
  run.profile = whole->profile;
  return run;
}

void outcome_print_stats(const struct outcome *run, bool all, FILE *out) {
  if (run->result == NULL)
    return;
  const bool is_symbolic = run->result->stats.sets.is_used;
  if (run->technique != NULL) {
    fprintf(out, "technique   %s\n", run->technique);
    print_time(run, all, out);
    audit_summary_print(&run->audit, out);
    return;
  }
  if (is_symbolic)
    sets_print(run, out);
  else
    print_explicit(run, all, out);
  fprintf(out, "memory      %s at most resident, of a budget of %s\n",
          number_bytes(run->peak_resident).at, number_bytes(run->memory_limit).at);
  print_threads(run, all, out);
  print_time(run, all, out);
  if (is_symbolic && run->plan == NULL)
    fputs("engine      symbolic\n", out);
  if (run->plan != NULL)
    plan_report_print(run->plan, out);
  audit_summary_print(&run->audit, out);
  profile_print(run, out);
  outcome_print_advice(run, out);
}
