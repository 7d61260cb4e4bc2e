/* old_checkpoint.c - see old_checkpoint.h. */
#include "upgrade/old_checkpoint.h"

#include "base/record.h"

#include <string.h>

/* From UNNAMED_SET on, the odd formats are those of sets, and each follows its single file. */
enum format {
  OLDEST = 14,         /* it has neither a stage nor a job */
  SEQUENTIAL = 15,     /* the last without partitions */
  UNNAMED_SET = 17,    /* the last with raw structs */
  ASYMMETRIC_SET = 21, /* the last without symmetry reduction */
  UNAUDITED_SET = 23   /* the last without the audit */
};

/* The versions of the automatic plan. The first makes bitstate searches breadth-first. */
enum { NO_PLAN, PLAN_BFS, PLAN };

#define FIELD(...) RECORD_FIELD(struct checkpoint_stage, __VA_ARGS__)
static const struct record_field stage_fields[] = {
    FIELD("merging", merging, 0),
    FIELD("is_automatic", plan, 8),
    FIELD("is_basic", is_basic, RECORD_ADDED),
    FIELD("reduces_less", reduces_less, RECORD_ADDED),
    FIELD("keeps_slots", keeps_slots, RECORD_ADDED),
    FIELD("c_memory", c_memory, RECORD_ADDED),
    FIELD("has_readings", has_readings, RECORD_ADDED),
    FIELD("revisions", revisions, RECORD_ADDED),
    FIELD("chosen", chosen, RECORD_ADDED),
    FIELD("premises", premises, RECORD_ADDED),
};
static const struct record_field symmetry_fields[] = {
    FIELD("is_lacking", lacks_symmetry, 0),
    FIELD("hash", group, 8),
    FIELD("renames_all", renames_all, RECORD_ADDED),
};
#undef FIELD

/* ---- reading ---- */

uint32_t old_checkpoint_open(struct sink *sink, const char *path) {
  uint32_t format = CHECKPOINT_SET_FORMAT;
  if (!sink_read(sink, path, OLDEST, &format))
    return 0;
  if (format <= UNNAMED_SET)
    sink_set_unnamed(sink);
  return format;
}

bool old_checkpoint_is_set(uint32_t format) {
  return format >= UNNAMED_SET && format % 2 == 1;
}

static struct legacy switches_of(const struct checkpoint_stage *stage) {
  const bool is_oldest = stage->merging == TS_MERGE_LEGACY;
  return (struct legacy){.unrevised = is_oldest ? IR_REVISION_1 : 0,
                         .is_verbatim = is_oldest,
                         .is_basic = stage->is_basic != 0,
                         .renamed = stage->lacks_symmetry ? IR_RENAMES_NOTHING
                                    : stage->renames_all  ? IR_RENAMES_ALL
                                                          : IR_RENAMES_PROCESSES,
                         .keeps_bfs = stage->plan == PLAN_BFS,
                         .keeps_slots = stage->keeps_slots != 0,
                         .keeps_selects = stage->reduces_less != 0,
                         .keeps_priorities = stage->reduces_less != 0};
}

/* A field that the file lacks gets the value of the oldest format. */
void old_checkpoint_take_stage(struct sink *sink, struct checkpoint_writer *writer,
                               struct checkpoint_stage *stage, struct language_options *how) {
  *stage = (struct checkpoint_stage){.merging = TS_MERGE_LEGACY,
                                     .chosen = stage->chosen,
                                     .is_basic = true,
                                     .reduces_less = true,
                                     .keeps_slots = true,
                                     .lacks_symmetry = true};
  writer->has_job = writer->format > OLDEST;
  writer->has_partitions = writer->format > SEQUENTIAL;
  writer->has_groups = writer->format > ASYMMETRIC_SET;
  writer->has_audit = writer->format > UNAUDITED_SET;
  if (writer->has_job)
    record_serialize(RECORD(stage_fields, 16), stage, sink);
  if (writer->has_groups)
    record_serialize(RECORD(symmetry_fields, 16), stage, sink);
  writer->revisions = (unsigned)stage->revisions | (stage->has_readings ? IR_REVISION_5 : 0u);
  writer->has_tested_c = stage->c_memory != 0;
  how->legacy = switches_of(stage);
}

void old_checkpoint_restore_labels(const struct checkpoint_writer *writer,
                                   struct language_options *how) {
  how->legacy.unrevised |= IR_CHECKPOINT_REVISIONS & ~writer->revisions;
  how->acceptance &= (writer->revisions & IR_REVISION_7) != 0;
  how->implies_progress &= (writer->revisions & IR_REVISION_8) != 0;
}

/* ---- writing ---- */

void old_checkpoint_set_stage(struct checkpoint_stage *stage,
                              const struct language_options *how, bool is_automatic) {
  const struct legacy *old = &how->legacy;
  stage->plan = !is_automatic ? NO_PLAN : old->keeps_bfs ? PLAN_BFS : PLAN;
  stage->is_basic = old->is_basic;
  stage->reduces_less = old->keeps_selects;
  stage->keeps_slots = old->keeps_slots;
  stage->lacks_symmetry = old->renamed == IR_RENAMES_NOTHING;
  stage->renames_all = old->renamed == IR_RENAMES_ALL;
  stage->has_readings = true;
  stage->revisions = corrections_revisions() & ~(IR_REVISION_6 - 1u) & ~old->unrevised;
}

void old_checkpoint_put_stage(struct checkpoint_stage *stage, struct sink *sink) {
  record_serialize(RECORD(stage_fields, 16), stage, sink);
  record_serialize(RECORD(symmetry_fields, 16), stage, sink);
}

/* ---- searches that go on under old rules ---- */

/* A constant that overflows is accepted only from a checkpoint whose writer has missed it. */
bool old_checkpoint_has_old_rules(const struct ir_model *model, const struct ts_shape *shape) {
  const unsigned labels = ts_notes(shape)->has_accepting ? IR_REVISION_7 : 0;
  return model != NULL && (((model->revised | labels) & model->legacy.unrevised) != 0 ||
                           (model->forbids_overflow && model->misfit.source != NULL));
}

void old_checkpoint_keep_names(struct language_options *fresh,
                               const struct language_options *resumed) {
  fresh->legacy.keeps_formula_numbers = (resumed->legacy.unrevised & IR_REVISION_1) != 0;
}

void old_checkpoint_warn(const struct ir_model *model, struct diag *diag) {
  if (model != NULL && (model->revised & model->legacy.unrevised))
    diag_warning(diag, (struct span){0},
                 "the search was resumed under the rules of the version that began it, which "
                 "have been corrected for this model (docs/reference/checkpoints.md): "
                 "check it afresh to apply them");
}

/* ---- options ---- */

/* The words of a list that are not yet in *seen, which gets them; "" if there are none. */
static const char *new_words(const char *list, const char **seen, struct arena *arena) {
  const size_t before = strlen(*seen);
  for (char *rest = arena_printf(arena, "%s", list), *word;
       (word = strtok_r(rest, ",", &rest));)
    if (strstr(*seen, arena_printf(arena, ",%s,", word)) == NULL)
      *seen = arena_printf(arena, "%s%s,", *seen, word);
  return arena_text(arena, *seen + before, MAX_OF(strlen(*seen) - before, 1) - 1);
}

/* Releases up to 1.2.0 accepted a reduction that was named twice. */
static const char *without_repeated_reductions(const char *text, struct arena *arena) {
  static const char option[] = "--reduce ";
  const char *done = "", *seen = ",";
  for (const char *at; (at = strstr(text, option)) != NULL;) {
    const char *list = at + strlen(option), *end = list + strcspn(list, " ");
    const char *words = new_words(arena_text(arena, list, (size_t)(end - list)), &seen, arena);
    done = arena_printf(arena, "%s%.*s%s%s", done, (int)(at - text), text,
                        *words != '\0' ? option : "", words);
    text = end + (*words == '\0' && *end == ' ' ? 1 : 0);
  }
  char *all = arena_printf(arena, "%s%s", done, text);
  if (*done != '\0' && *text == '\0' && all[strlen(all) - 1] == ' ')
    all[strlen(all) - 1] = '\0';
  return all;
}

/* Releases up to 2.0.0 had --allow-lossy. The saved search names its own store, so it stays
 * lossy if it has become so. */
static const char *without_allow_lossy(const char *text, struct arena *arena) {
  static const char option[] = " --allow-lossy ";
  const char *padded = arena_printf(arena, " %s ", text), *at = strstr(padded, option);
  if (at == NULL)
    return text;
  const char *rest =
      arena_printf(arena, "%.*s %s", (int)(at - padded), padded, at + strlen(option));
  return arena_text(arena, rest + 1, MAX_OF(strlen(rest), 2) - 2);
}

const char *old_checkpoint_options(const char *text, struct arena *arena) {
  return without_repeated_reductions(without_allow_lossy(text, arena), arena);
}
