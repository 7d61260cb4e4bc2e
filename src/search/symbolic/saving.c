/* saving.c - see saving.h. */
#include "search/symbolic/saving.h"

#include "base/bits.h"
#include "base/hash_chain.h"

#include <string.h>

enum {
  /* Raise it with any change to what a snapshot holds, or to the stepper's choices. */
  FORMAT = 3,
  MAX_LAPS = 39
};

/* A snapshot has this, then the cells by level, and the archive of the space. */
struct snapshot_head {
  uint64_t identity, work, sifted_work, sifted_nodes;
  uint32_t n_levels, n_labels, sifting_failures, n_reorderings, n_laps;
  uint16_t has_won, may_have_error;
  double sifted_log2, score[MAX_LAPS];
  uint32_t cell[];
};

static uint64_t words_before_archive(uint32_t n_levels) {
  return sizeof(struct snapshot_head) / sizeof(uint32_t) + (uint64_t)n_levels;
}

static_assert((int)SYMBOLIC_SNAPSHOTS == (int)ORDER_KINDS, "each exact racer has a snapshot");

static struct record_blob *blob_of(const struct racer *x) {
  assert(!racer_is_coarse(x));
  return &x->race->options->snapshots[racer_index(x)];
}

static const struct snapshot_head *head_of(const struct racer *x) {
  return blob_of(x)->at;
}

/* A hash of what gives the cells and their values a meaning. */
static uint64_t identity_of(const struct race *r) {
  const struct ts_shape *shape = r->ts->shape;
  uint64_t hash =
      hash_chain(hash_chain(r->options->identity, shape->model_hash), shape->n_actions);
  hash = hash_chain(hash, FORMAT);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_flag flag = stepper_flag(r->ts->stepper, i);
    hash = hash_chain(hash, (uint64_t)flag.cell << 32 | (uint32_t)flag.value);
    hash = hash_chain(hash, (uint64_t)shape->slot[i].variable << 32 | shape->slot[i].bits);
    hash = hash_chain(hash, (uint32_t)r->supports.initial[i]);
  }
  return hash;
}

/* ---- saving ---- */

static bool has_sets(const struct racer *x) {
  const struct space *s = x->space;
  return s != NULL && !s->d.is_moving && s->graph.complaint == NULL &&
         (!space_is_complete(s) || s->saturation.result != DD_EMPTY);
}

static bool is_worth_saving(const struct racer *x) {
  const struct race *r = x->race;
  return r->options->saves && !racer_is_coarse(x) && r->report.end != SYMBOLIC_STOPPED &&
         (r->winner != NULL ? x == r->winner : racer_is_searching(x));
}

bool saving_can_renew(const struct racer *x) {
  return (x->saves || is_worth_saving(x)) && has_sets(x);
}

bool saving_discard(struct racer *x) {
  const struct race *r = x->race;
  x->resumes = false;
  if (r->options->snapshots == NULL || racer_is_coarse(x) || blob_of(x)->at == NULL ||
      r->report.end == SYMBOLIC_STOPPED)
    return false;
  record_blob_free(blob_of(x));
  return true;
}

void saving_save(const struct racer *x) {
  struct race *r = x->race;
  if (!saving_can_renew(x))
    return;
  struct archive a = {.d = &x->space->d, .pass = space_archive, .context = x->space};
  const struct record_blob blob =
      archive_store(&a, words_before_archive(x->n_levels), r->whole);
  struct snapshot_head *head = blob.at;
  r->report.lacks_snapshot |= head == NULL;
  if (head == NULL)
    return;
  head->identity = identity_of(r);
  head->n_levels = x->n_levels;
  head->n_labels = x->space->learner.n_labels;
  memcpy(head->cell, x->space->learner.cell, x->n_levels * sizeof *head->cell);
  head->work = x->space->d.work;
  head->sifted_work = x->run.sifted.work;
  head->sifted_nodes = x->run.sifted.nodes;
  head->sifted_log2 = x->run.sifted.log2;
  head->sifting_failures = (uint32_t)x->run.sifted.failures;
  head->n_reorderings = x->run.n_reorderings;
  head->has_won = x == r->winner || x->run.had_won;
  head->may_have_error = x->state == RACER_PRESENTING || x->was_presenting || r->error_lap != 0;
  head->n_laps = MIN_OF(x->laps.n, MAX_LAPS);
  memcpy(head->score, x->laps.score, sizeof head->score);
  record_blob_free(blob_of(x));
  *blob_of(x) = blob;
}

void saving_save_all(struct race *r) {
  r->report.lacks_snapshot &= r->report.end == SYMBOLIC_STOPPED;
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    saving_save(x);
}

void saving_request_all(struct race *r) {
  r->report.lacks_snapshot = false;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++) {
    x->saves = is_worth_saving(x);
    x->was_presenting = x->state == RACER_PRESENTING;
  }
}

/* ---- resuming ---- */

/* By cell: the order has it. NULL unless it has all that are known to change, each once, with
 * the control cell last. */
static bool *list_cells(const struct supports *s, const struct snapshot_head *head,
                        struct arena *arena) {
  const uint32_t n = stepper_cells(s->stepper), *cell = head->cell;
  bool *has_level = ARENA_ARRAY(arena, n, bool);
  for (uint32_t level = 0; level < head->n_levels; level++) {
    if (cell[level] >= n || has_level[cell[level]] ||
        has_level[stepper_control_cell(s->stepper)])
      return NULL;
    has_level[cell[level]] = true;
  }
  for (uint32_t i = 0; i < n; i++)
    if (s->is_variable[i] && !has_level[i])
      return NULL;
  return has_level;
}

static bool fits(const struct racer *x) {
  const struct race *r = x->race;
  const struct snapshot_head *head = head_of(x);
  const uint32_t labels = space_count_labels(r->ts->stepper, r->options);
  const uint64_t words = blob_of(x)->bytes / sizeof(uint32_t);
  return words > words_before_archive(0) && head->identity == identity_of(r) &&
         head->n_levels > 0 && words > words_before_archive(head->n_levels) &&
         head->n_laps <= MAX_LAPS && (labels == 0 || labels == head->n_labels);
}

/* The saved race may have found more cells that change than the guess has. */
static void adopt(struct racer *x, struct arena *arena) {
  struct supports *supports = &x->race->supports;
  const struct snapshot_head *head = head_of(x);
  const bool *has_level = fits(x) ? list_cells(supports, head, arena) : NULL;
  x->resumes = has_level != NULL;
  if (x->resumes)
    memcpy(supports->is_variable, has_level, stepper_cells(supports->stepper));
  else
    record_blob_free(blob_of(x));
}

/* The second pass discards the snapshots that lack a cell which a later one has added. */
void saving_adopt(struct race *r, struct arena *arena) {
  const struct racer *winner = NULL;
  if (r->options->snapshots == NULL)
    return;
  for (uint32_t i = 0; i < 2 * ORDER_KINDS; i++)
    adopt(&r->racer[i % ORDER_KINDS], arena);
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    winner = x->resumes && head_of(x)->has_won ? x : winner;
  for (struct racer *x = r->racer; x < r->racer + RACERS && winner != NULL; x++)
    if (x != winner) {
      *(x->state == RACER_LEAVING ? &x->next_state : &x->state) = RACER_OUT;
      saving_discard(x);
    }
}

void saving_restore_order(struct racer *x) {
  const struct snapshot_head *head = head_of(x);
  x->n_levels = head->n_levels;
  x->n_labels = head->n_labels;
  x->cell = memcpy(ARENA_ARRAY(x->arena, x->n_levels, uint32_t), head->cell,
                   x->n_levels * sizeof *x->cell);
}

enum dd_status saving_restore_sets(const struct racer *x) {
  struct archive a = {.d = &x->space->d, .pass = space_archive, .context = x->space};
  return archive_load(&a, words_before_archive(x->n_levels), blob_of(x));
}

/* The earlier work counts for its laps and its audit, but not for this race's time. */
void saving_restore_standing(struct racer *x) {
  const struct snapshot_head *head = head_of(x);
  x->space->d.work += head->work;
  x->run.charged += head->work;
  x->run.sifted.work = head->sifted_work;
  x->run.sifted.nodes = head->sifted_nodes;
  x->run.sifted.failures = head->sifting_failures;
  x->run.sifted.log2 = head->sifted_log2;
  x->run.n_reorderings = head->n_reorderings;
  x->space->learner.has_new_fault |= head->may_have_error != 0; /* so it is examined at once */
  x->laps.n = head->n_laps;
  memcpy(x->laps.score, head->score, sizeof head->score);
  x->run.had_won = head->has_won != 0;
  x->resumes = false;
  if (!x->race->options->saves)
    saving_discard(x);
}
