/* statistics.c - combines the statistics, summaries and coverage of all partitions. */
#include "search/parallel/team.h"
#include "search/polling.h"

#include "base/array.h"
#include "ts/samples.h"

#include <string.h>

/* What each partition contributes. `store` is the kind of store in use, and `next` the one that
 * it lacked the memory to migrate to. */
struct report {
  struct search_stats stats;
  struct disk disk; /* without its folder */
  uint64_t found, lost;
  uint64_t seems_unbounded;
  uint32_t store, next; /* index + 1 of each kind; 0: the initial store, and none */
};

size_t stats_report_bytes(void) {
  return sizeof(struct report);
}

static void fill(struct partition *p, struct report *report) {
  const struct search_result *r = &p->result;
  search_report(&p->search);
  report->stats = r->stats;
  report->disk = p->search.disk;
  report->disk.folder = NULL;
  report->seems_unbounded = r->seems_unbounded;
  report->found = p->worker.found;
  report->lost = p->worker.lost;
  report->store = r->n_migrations == 0 ? 0 : 1 + store_position(p->search.store_kind);
  const struct store_kind *next = r->limit == SEARCH_MEMORY ? p->search.migration.next : NULL;
  report->next = next == NULL ? 0 : 1 + store_position(next);
}

/* Adds the store of one of n partitions. omission_chance is averaged, because a state goes to
 * only one partition. kept_bits is the least that is not 0. */
static void add_usage(struct store_usage *sum, const struct store_usage *u, uint32_t n) {
  sum->states += u->states;
  sum->bytes += u->bytes;
  sum->reserved += u->reserved;
  sum->index_bytes += u->index_bytes;
  sum->vector_bytes += u->vector_bytes;
  sum->link_bytes += u->link_bytes;
  sum->omissions += u->omissions;
  sum->omission_chance += u->omission_chance / n;
  sum->kept_bits = sum->kept_bits == 0 || (u->kept_bits != 0 && u->kept_bits < sum->kept_bits)
                       ? u->kept_bits
                       : sum->kept_bits;
  sum->set_bits = MAX_OF(sum->set_bits, u->set_bits);
  sum->table_bits += u->table_bits;
}

/* The partitions have equal limits, which one without a file may not know yet. */
static void add_disk(struct team *t, const struct disk *d) {
  struct disk *sum = &t->whole.disk;
  const char *folder = t->whole.options->disk.folder;
  sum->folder = folder != NULL ? folder : "the folder of another rank";
  sum->limit = MAX_OF(sum->limit, d->limit * t->transport.n);
  sum->used += d->used;
  sum->peak += d->peak;
  disk_note_error(sum, d->error);
  sum->has_lost_data |= d->has_lost_data;
}

void stats_gather_disks(struct team *t) {
  for (uint32_t i = 0; t->status != NULL && i < t->transport.n_local; i++)
    if (t->partition[i] != NULL)
      add_disk(t, &t->partition[i]->search.disk);
}

static void add_por_stats(struct search_por_stats *sum, const struct search_por_stats *c) {
  sum->is_used |= c->is_used;
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    sum->reduced[g] += c->reduced[g];
  sum->refused += c->refused;
  sum->untried += c->untried;
  sum->revisits += c->revisits;
  sum->skipped += c->skipped;
}

static void add(struct search_stats *sum, const struct search_stats *f, uint32_t n) {
  sum->stored += f->stored;
  sum->open += f->open;
  sum->visited += f->visited;
  sum->matched += f->matched;
  sum->events += f->events;
  sum->deadlocks += f->deadlocks;
  sum->errors += f->errors;
  sum->hiding_errors += f->hiding_errors;
  sum->expected_omissions += f->expected_omissions;
  sum->forgetting.reached += f->forgetting.reached;
  sum->forgetting.states += f->forgetting.states;
  sum->forgetting.revisited += f->forgetting.revisited;
  sum->level.back_edges_known &= f->level.back_edges_known;
  sum->level.back_edges += f->level.back_edges;
  sum->level.longest_back_edge =
      MAX_OF(sum->level.longest_back_edge, f->level.longest_back_edge);
  add_por_stats(&sum->por, &f->por);
  add_usage(&sum->memory.store, &f->memory.store, n);
}

/* The states found since the last level began count as one more level. Only that can be
 * empty. */
static uint64_t width_of(const struct team *t, uint64_t level) {
  const uint64_t end = level < t->n_ends ? t->level_end[level] : t->worker.found;
  return end - (level == 0 ? 0 : t->level_end[level - 1]);
}

static void count_levels(const struct team *t, struct search_stats *f) {
  uint64_t n = t->n_ends + 1;
  while (n > 0 && width_of(t, n - 1) == 0)
    n--;
  f->depth = n - (n > 0 ? 1 : 0);
  if (t->n_ends >= 2) {
    f->level.current = width_of(t, t->n_ends - 1);
    f->level.previous = width_of(t, t->n_ends - 2);
  }
  f->level.known = !t->keeps_nodes;
  f->level.n = f->level.known ? n : 0;
  for (uint64_t i = 0; i < f->level.n; i++)
    f->level.widest = MAX_OF(f->level.widest, width_of(t, i));
}

static unsigned weakness(const struct store_kind *kind) {
  if (kind->has & STORE_EXACT)
    return store_defers(kind) ? 1 : 0;
  return kind->sized ? 3 : 2;
}

/* The weakest store of any partition stands for the whole. The stores can differ because each
 * partition migrates on its own. In a search that is resumed from a checkpoint of 2.0.0 or
 * earlier, some may be lossy. */
static void note_store(struct team *t, const struct report *report) {
  const struct store_kind *kind = report->store == 0 ? NULL : store_kinds[report->store - 1];
  if (kind != NULL && weakness(kind) >= weakness(t->whole.store_kind))
    t->whole.store_kind = kind;
  if (report->next != 0)
    t->whole.migration.next = store_kinds[report->next - 1];
}

/* Each rank fills in the reports of its own partitions and leaves the others zero, so the
 * bitwise OR of transport_merge() gathers them. */
void stats_gather(struct team *t) {
  const struct transport *transport = &t->transport;
  struct report *report = t->reports;
  struct worker *w = &t->worker;
  memset(report, 0, transport->n * sizeof *report);
  for (uint32_t i = 0; i < transport->n_local; i++)
    fill(t->partition[i], &report[transport->first + i]);
  transport_merge(transport, report, transport->n * sizeof *report);
  struct search_stats sum = {.errors = t->cycles,
                             .peak = {t->at.peak_stored, t->at.peak_open, 0, t->at.peak_nodes},
                             .forgetting.is_used = t->keeps_nodes,
                             .level.back_edges_known = true,
                             .memory = {.open = w->stats.memory.open,
                                        .parents = w->stats.memory.parents,
                                        .is_sorted = t->sum.is_sorted}};
  w->found = 0;
  w->lost = 0;
  t->whole.disk = (struct disk){0};
  t->at.stats.largest = 0;
  for (uint32_t i = 0; i < transport->n; i++) {
    add(&sum, &report[i].stats, transport->n);
    w->found += report[i].found;
    w->lost += report[i].lost;
    t->at.stats.largest = MAX_OF(t->at.stats.largest, report[i].stats.stored);
    note_store(t, &report[i]);
    add_disk(t, &report[i].disk);
    t->whole.result->seems_unbounded |= report[i].seems_unbounded != 0;
  }
  /* equal hashes always meet in one partition: n states have about n^2 / 2 pairs, each with a
   * chance of 2^-64 */
  if (!(t->whole.store_kind->has & STORE_EXACT))
    sum.expected_omissions += (double)sum.stored * (double)sum.stored * 0x1p-65;
  count_levels(t, &sum);
  w->stats = sum;
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    w->reducer.cost_model.strategy[g].stopped = t->sum.stopped >> g & 1;
}

void stats_merge_summaries(struct team *t) {
  const struct search_options *options = t->whole.options;
  const struct transport *transport = &t->transport;
  const size_t bytes = team_summary_bytes(t);
  bool continues = true;
  for (uint32_t i = 0; i < transport->n; i++)
    if (transport_is_local(transport, i))
      team_partition(t, i)->has_news = false;
    else
      memset(t->summaries + i * bytes, 0, bytes);
  transport_merge(transport, t->summaries, transport->n * bytes);
  for (uint32_t i = 0; i < transport->n; i++)
    continues &= options->summary->merge(options->visitor, t->summaries + i * bytes);
  if (!transport_all(transport, continues)) {
    search_limit(&t->whole, SEARCH_ANSWERED);
    t->stop = true;
  }
}

/* For each assignment that truncated a value, the lowest partition's value is reported. */
static void merge_truncations(struct team *t) {
  const struct transport *transport = &t->transport;
  const struct search_result *result = t->whole.result;
  const uint32_t n = t->whole.shape->n_truncations;
  for (uint32_t i = 0; i < transport->n && n > 0; i++) {
    const struct partition *p = team_partition(t, i);
    for (uint32_t k = 0; k < n && p != NULL; k++)
      if (result->truncated[k] == 0)
        result->truncated[k] = p->result.truncated[k];
    transport_merge(transport, result->truncated, result->truncated_bytes);
  }
}

/* Merges the statement coverage: a flag is set if any partition has set it. */
static void merge_statements(struct team *t) {
  const struct search_result *result = t->whole.result;
  for (uint32_t i = 0; i < t->transport.n_local; i++)
    for (uint32_t k = 0; k < result->n_statements; k++) {
      result->reached[k] |= t->partition[i]->result.reached[k];
      result->endless[k] |= t->partition[i]->result.endless[k];
    }
  transport_merge(&t->transport, result->reached, result->n_statements);
  transport_merge(&t->transport, result->endless, result->n_statements);
}

/* The samples of other ranks stay there. */
static void merge_samples(struct team *t) {
  struct search_result *result = t->whole.result;
  if (t->whole.options->reduce.is_audited)
    result->samples = samples_open(t->whole.shape, t->whole.budget);
  for (uint32_t i = 0; i < t->transport.n && result->samples != NULL; i++) {
    const struct partition *p = team_partition(t, i);
    samples_merge(result->samples, p == NULL ? NULL : p->result.samples);
  }
}

/* Converts the ends of the levels to widths, and transfers the array to the result. */
static void hand_over_widths(struct team *t) {
  if (!t->worker.stats.level.known || t->level_end == NULL)
    return;
  for (uint64_t i = t->n_ends + 1; i-- > 0;)
    t->level_end[i] = width_of(t, i);
  t->worker.stats.level.width = t->level_end;
  t->whole.result->level_bytes = t->ends_capacity * sizeof *t->level_end;
  t->level_end = NULL;
  t->n_ends = 0;
  t->ends_capacity = 0;
}

void stats_finish(struct team *t) {
  struct search_result *result = t->whole.result;
  stats_gather(t);
  merge_truncations(t);
  merge_statements(t);
  merge_samples(t);
  hand_over_widths(t);
  for (uint32_t i = 0; i < t->transport.n_local; i++) {
    const struct search_result *own = &t->partition[i]->result;
    result->has_drained |= own->has_drained;
    result->migration_failed |= own->migration_failed;
    if (own->migration_failed)
      result->next_kind = own->next_kind;
  }
}
