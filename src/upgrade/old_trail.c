/* old_trail.c - see old_trail.h. tests/compat/README.md describes the formats. */
#include "upgrade/old_trail.h"

#include "upgrade/corrections.h"

#include <string.h>
#include <xxhash.h>

/* ---- the formats ---- */

/* The kinds of lines are numbered in the order in which they were added. */
#define FROM(kind) (~((kind) - 1u))

static const struct trailfile_format formats[TRAILFILE_FORMAT + 1] = {
    [1] = {.lacks = FROM(TRAILFILE_OPTIONS), .merging = TS_MERGE_LEGACY},
    [2] = {.lacks = FROM(TRAILFILE_CLAIM), .merging = TS_MERGE_LEGACY},
    [3] = {.lacks = FROM(TRAILFILE_RULES), .merging = TS_MERGE_LEGACY},
    [4] = {.lacks = FROM(TRAILFILE_PATHS)},
    [5] = {.lacks = FROM(TRAILFILE_CAUSE), .needs = TRAILFILE_PATHS},
    [6] = {.lacks = FROM(TRAILFILE_STATEMENTS), .needs = TRAILFILE_CAUSE},
    [7] = {.lacks = FROM(TRAILFILE_PURPOSE), .needs = TRAILFILE_STATEMENTS},
    [8] = {.lacks = FROM(TRAILFILE_PREMISES),
           .needs = TRAILFILE_STATEMENTS | TRAILFILE_PURPOSE},
    [9] = {0},  /* was written only with the line "premises" */
    [10] = {0}, /* has no values in the line "initial" */
};

bool old_trail_read(struct arena *arena, struct diag *diag, const struct source *source,
                    struct trailfile *trail) {
  return trailfile_read(arena, diag, source, formats, trail);
}

void old_trail_set_switches(const struct trailfile *trail, struct language_options *how) {
  how->legacy =
      (struct legacy){.unrevised = trail->merging == TS_MERGE_LEGACY ? IR_REVISION_1 : 0,
                      .keeps_selects = !trail->merges_selects};
  /* An endless choice is now the model's only run, so the writer of any other trail dropped it.
   * Only releases up to 2.0.0 say that `initially` blocks, and no more. */
  if (trail->error.kind != SEARCH_MODEL_ERROR || trail->error.trail.n_events > 0)
    how->dead_ends = IR_NEITHER_FAIL;
  else if (trail->cause != NULL && strcmp(trail->cause, "'initially' blocks") == 0)
    how->dead_ends = IR_BOTH_FAIL;
  else
    how->dead_ends = IR_ENDLESS_FAIL;
}

/* Formats 1 and 2 number the actions of a layout with all process slots. */
uint32_t old_trail_slots(const struct trailfile *trail) {
  return trail->format <= 2 && trail->places == 0 ? IR_MAX_LIVE : trail->places;
}

/* ---- the hash ---- */

/* Formats 1 and 2 hash a Promela model without the files that it includes. Format 1 hashes the
 * flag of --spin only if it is set. The computation is part of the formats, so it shares no
 * code with the current hash. `claim` is the value of --claim, or NULL. */
static bool matches(const struct trailfile *trail, const struct source *source,
                    const struct language_options *o, const char *claim) {
  const uint8_t flags[3] = {o->sends_may_lose, o->end_needs_empty, o->as_spin};
  uint64_t hash = XXH3_64bits(source->text, source->length);
  for (uint32_t i = 0; i < o->n_defines; i++)
    hash = XXH3_64bits_withSeed(o->define[i], strlen(o->define[i]) + 1, hash);
  if (claim != NULL)
    hash = XXH3_64bits_withSeed(claim, strlen(claim), hash);
  hash = XXH3_64bits_withSeed(flags, trail->format == 1 && !o->as_spin ? 2 : 3, hash);
  for (uint32_t i = 0; i < trail->n_invariants; i++)
    hash = XXH3_64bits_withSeed(trail->invariant[i], strlen(trail->invariant[i]), hash);
  return hash == trail->model_hash;
}

static bool has_first_hash(const struct trailfile *trail, const struct source *source,
                           const struct ir_model *m, const struct language_options *how) {
  if (how->n_claims > 0)
    return matches(trail, source, how, how->claim[0]);
  /* Format 1 hashes the value of --claim without recording it. */
  for (uint32_t i = 0; i < m->claims.n; i++)
    if (matches(trail, source, how, m->claims.at[i].name))
      return true;
  return matches(trail, source, how, NULL) || matches(trail, source, how, "none");
}

/* Revision 1 shows in the trail's rule of merging, and drops out of the halved mask. */
uint64_t old_trail_hash_offset(const struct ir_model *m) {
  return m == NULL ? 0 : (m->revised & ~m->legacy.unrevised) / 2;
}

enum old_trail_fit old_trail_fit(const struct trailfile *trail, const struct language *language,
                                 const struct source *source, const struct ir_model *m,
                                 struct language_options *how) {
  const bool is_first = trail->format <= 2 && (language->supports & LANGUAGE_SPIN) &&
                        has_first_hash(trail, source, m, how);
  const uint64_t offset = is_first ? 0 : trail->model_hash - m->hash;
  const uint64_t lacking = 2 * (old_trail_hash_offset(m) & ~offset);
  const uint64_t possible = (corrections_revisions() & ~(unsigned)IR_CHECKPOINT_REVISIONS) / 2;
  if ((offset & ~possible) || (lacking & ~(uint64_t)IR_SWITCHED_REVISIONS))
    return OLD_TRAIL_EDITED;
  if (lacking == 0)
    return OLD_TRAIL_SAME;
  how->legacy.unrevised |= IR_SWITCHED_REVISIONS & ~(2 * (unsigned)offset);
  return OLD_TRAIL_UNREVISED;
}

/* ---- further attempts ---- */

/* The model's files are those from its own text on. */
bool old_trail_keep_bytes(struct arena *arena, const struct source *own,
                          struct language_options *how) {
  const struct source *source = *arena_sources(arena);
  while (source != NULL && source != own && !source->was_cleaned)
    source = source->earlier;
  how->legacy.is_verbatim = source != NULL && source->was_cleaned;
  return how->legacy.is_verbatim;
}

bool old_trail_loosen(const struct trailfile *trail, const struct ir_model *m,
                      struct language_options *how) {
  struct legacy *old = &how->legacy;
  if (m == NULL)
    return false;
  if (m->has_narrowed)
    old->keeps_slots = true;
  else if (m->may_stall && !old->overlooks_stalls)
    old->overlooks_stalls = true;
  else if (m->uses_priority && trail->merges && !old->keeps_priorities)
    old->keeps_priorities = true;
  else if (m->uses_priority && !old->is_basic)
    old->is_basic = true;
  else if (trail->merges && !old->overlooks_accesses)
    old->overlooks_accesses = true;
  else if (trail->format == 1 && m->has_instances && old->live_bound != IR_LIVE_UNBOUNDED)
    old->live_bound++;
  else if (m->embedded != NULL && !old->separates_c)
    old->separates_c = true;
  else
    return false;
  return true;
}

/* ---- the numbers of faults ---- */

/* The model's faults are numbered before the claim's. Release 0.2.0 lacked the model's last
 * ones, which are marked `is_late`. */
static bool omits_late_faults(const struct search_error *error,
                              const struct old_trail_end *end) {
  uint32_t late = 0;
  for (uint32_t i = 0; i < end->shape->n_faults; i++)
    late += end->shape->fault[i].is_late;
  return end->edge->fault >= end->base->n_faults && error->index + late == end->edge->fault;
}

/* If several atoms of a formula raise model errors in one state, early releases named the last
 * one, which short-circuit evaluation may skip. The product raises them in an action of its
 * own. */
static bool names_other_atom(const struct search_error *error,
                             const struct old_trail_end *end) {
  return end->shape->product_of != NULL && end->shape->product_of->guarded != 0 &&
         error->kind == SEARCH_MODEL_ERROR && end->edge->kind == TS_MODEL_ERROR &&
         end->edge->event.action >= end->base->n_actions;
}

/* Earlier releases also had fewer fragments of embedded C, and so fewer faults. */
bool old_trail_has_renumbered(const struct trailfile *trail, const struct old_trail_end *end) {
  const struct search_error *error = &trail->error;
  return (end->may_be_same && end->model != NULL && end->model->embedded != NULL) ||
         (error->in_last_event &&
          (omits_late_faults(error, end) || names_other_atom(error, end)));
}

/* ---- messages ---- */

const char *old_trail_lacks_options(const struct trailfile *trail) {
  return trail->format == 1 ? "; a trail of format 1 also needs the -D, --send-full and "
                              "--end-queues options of its search"
                            : NULL;
}

const char *old_trail_may_misread(const struct trailfile *trail) {
  return trail->format <= 2
             ? "; the version that wrote it may have misread the model: run cairn check again"
             : NULL;
}

void old_trail_note(const struct language_options *how, const char *path, struct diag *diag) {
  if ((how->legacy.unrevised & IR_SWITCHED_REVISIONS) || how->legacy.separates_c)
    diag_add(diag, DIAG_REMARK, (struct span){0},
             "%s is replayed under the rules of the version that wrote it, which have been "
             "corrected for this model: run cairn check again",
             path);
}
