/* open_trail.c - reads a trail file, loads the model as its search did, and confirms the run.
 *
 * The file is trusted only as far as the model confirms it: every event must be enabled, and
 * the recorded error must occur at the end. That holds for any true counterexample, so a hash
 * that differs only causes a note, unless the file name or the error's text differs too.
 * Comments, layout and the texts of prints leave the numbers of actions and faults as they
 * were, so trails of every format survive such edits. After other edits, the run is sought by
 * the names of its statements (follow.h), if the trail has them.
 *
 * Actions are numbered by the compilation, so the model is compiled as it was then, with the
 * same statement merging and number of process slots.
 */
#include "cli/trail/open_trail.h"

#include "ts/starts.h"

#include "cli/common/expand.h"
#include "cli/trail/follow_print.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "driver/attempt/system.h"
#include "driver/observe/flaws.h"
#include "driver/output/rerun.h"
#include "driver/refine/refinement.h"
#include "report/trail/cause.h"
#include "report/trail/cycle.h"
#include "ts/memory.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"
#include "upgrade/old_trail.h"

#include <string.h>
#include <unistd.h>

/* ---- the replay ---- */

/* Keeps the last edge and the last state. False if a step cannot be taken. */
static bool replay(struct open_trail *s) {
  struct search_walk walk;
  for (search_walk_open(&walk, s->ts, &s->file.error.trail, s->loaded->budget);
       search_walk_next(&walk);) {
    s->n_events = walk.n;
    if (walk.edge != NULL)
      s->edge = *walk.edge;
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) {
      ts_copy(s->ts->shape, s->state, walk.state, walk.length);
      s->length = walk.length;
    }
  }
  return search_walk_close(&walk);
}

static bool is_deadlock(struct open_trail *s) {
  struct expand expand;
  bool ok = expand_open(&expand, s->ts, s->loaded->budget) &&
            expand_state(&expand, s->state, s->length);
  bool none = expand.batch.n == 0;
  expand_close(&expand);
  return ok && none && !ts_is_valid_end(s->ts, s->state, s->length);
}

/* True if property `index` is violated in the last state, as an error of this kind. */
static bool property_fails(struct open_trail *s, enum search_error_kind kind, uint32_t index) {
  const struct ts *ts = s->ts;
  uint32_t fault = TS_NONE;
  return index < ts->shape->n_properties &&
         search_property_error(&ts->shape->property[index]) == kind &&
         ts_code(ts)->violated(ts, s->state, s->length, index, &fault) == index &&
         fault == TS_NONE;
}

/* The first fault raised by evaluating the properties in the last state, or TS_NONE. */
static uint32_t evaluation_fault(struct open_trail *s) {
  const struct ts *ts = s->ts;
  uint32_t i = 0;
  while (i < ts->shape->n_properties) {
    uint32_t fault = TS_NONE;
    i = ts_code(ts)->violated(ts, s->state, s->length, i, &fault);
    if (fault != TS_NONE)
      return fault;
    i++;
  }
  return TS_NONE;
}

/* True if the recorded error occurs at the end of the run. */
static bool error_holds(struct open_trail *s) {
  const struct search_error *error = &s->file.error;
  if (error->kind >= SEARCH_UNBOUNDED)
    return s->product == NULL && flaws_confirm(s->loaded, error, s->state);
  if (error->in_last_event)
    return s->edge.kind != TS_FINE && s->edge.fault == error->index &&
           search_fault_error(s->ts->shape, &s->edge) == error->kind;
  if (error->trail.n_cycle > 0)
    return error->index == TS_NONE &&
           (error->kind == SEARCH_ACCEPTANCE || error->kind == SEARCH_NONPROGRESS) &&
           search_trail_cycles(s->ts, &error->trail, s->loaded->budget);
  switch (error->kind) {
  case SEARCH_DEADLOCK:
  case SEARCH_INVALID_END:
    return error->index == TS_NONE && is_deadlock(s);
  case SEARCH_ASSERTION:
  case SEARCH_INVARIANT:
    return property_fails(s, error->kind, error->index);
  case SEARCH_CLAIM: /* older trails go one step further; see claim_end.h */
    return property_fails(s, error->kind, error->index) ||
           (s->product != NULL && error->index + 1 == s->ts->shape->n_properties &&
            ts_product_fails_next(s->ts, s->state, s->length));
  case SEARCH_MODEL_ERROR:
    return error->index != TS_NONE && evaluation_fault(s) == error->index;
  case SEARCH_NO_ERROR: /* without a purpose, it is from putrail() or a query about a net */
    return error->index == TS_NONE &&
           (s->file.purpose != NULL || ts_trail_requests(s->ts) || loaded_net(s->loaded));
  default:
    break;
  }
  return false;
}

/* True if the run satisfies the fairness that the file records, or the model states. */
static bool fairness_holds(struct open_trail *s) {
  struct cycle cycle;
  if ((s->file.fairness == SEARCH_UNFAIR && ts_assumed_fairness(s->ts->shape) == NULL) ||
      s->file.error.trail.n_cycle == 0)
    return true;
  if (!cycle_analyse(s->ts, &s->file.error.trail, s->loaded->budget, s->loaded->arena, false,
                     &cycle))
    arena_fail(s->loaded->arena); /* the run replays, so memory is short */
  return cycle_is_fair(&cycle, s->file.fairness);
}

/* A search with predecessors has further faults before the late ones and the claim's. */
static bool may_be_shifted(const struct open_trail *s) {
  const struct ts_shape *model = s->loaded->ts->shape;
  return s->file.error.in_last_event && s->edge.fault < s->file.error.index &&
         (s->edge.fault >= model->n_faults || model->fault[s->edge.fault].is_late);
}

/* Takes the number of the fault that the replay has met, if the search may have numbered that
 * fault as the trail does. */
static void adopt_fault(struct open_trail *s) {
  struct search_error found = s->file.error;
  char text[CAUSE_TEXT];
  if (found.in_last_event && s->edge.kind != TS_FINE)
    found.index = s->edge.fault;
  else if (!found.in_last_event && found.kind == SEARCH_MODEL_ERROR)
    found.index = evaluation_fault(s);
  if (found.index == s->file.error.index || found.index >= s->ts->shape->n_faults)
    return;
  const bool has_cause = s->file.cause != NULL && cause_text(s->ts->shape, &found, text) &&
                         cause_is_same(text, s->file.cause);
  const struct old_trail_end end = {s->loaded->model, s->loaded->ts->shape, s->ts->shape,
                                    &s->edge,
                                    !s->is_edited && (has_cause || s->file.cause == NULL)};
  if ((has_cause && may_be_shifted(s)) || old_trail_has_renumbered(&s->file, &end))
    s->file.error = found;
}

/* True if the trail shows what --reachable has asked for. */
static bool open_trail_is_witness(const struct open_trail *s) {
  return s->product != NULL && outcome_is_witness(&s->claim, &s->file.error);
}

/* In an unchanged model the number suffices, and a later version may word the error anew. */
static bool cause_holds(const struct open_trail *s) {
  char text[CAUSE_TEXT];
  return !s->is_edited || s->file.cause == NULL ||
         (cause_text(s->ts->shape, &s->file.error, text) && cause_is_same(text, s->file.cause));
}

/* Numbers the initial state that the trail gives by its values. */
static bool find_start(struct open_trail *s) {
  struct ts_starts *set = s->ts->shape->starts;
  if (set == NULL || set->n_cells != s->file.start.n)
    return false;
  const uint32_t which = starts_find_number(
      set, s->file.start.at, NULL,
      ARENA_ARRAY(s->loaded->arena, set->first_node[set->n_cells] + 1, bool));
  s->file.error.trail.initial = which != TS_NONE ? which : s->file.error.trail.initial;
  s->file.start.n = 0;
  return which != TS_NONE;
}

/* Why the loaded model does not confirm the trail, or NULL if it does. */
static const char *validate(struct open_trail *s) {
  const struct search_trail *trail = &s->file.error.trail;
  const struct ts_shape *shape = s->ts->shape;
  struct arena *arena = s->loaded->arena;
  if (s->file.start.n > 0 && !find_start(s))
    return "'initially' does not have the trail's initial state";
  if (!starts_has_number(shape, trail->initial))
    return arena_printf(arena, "the model has no initial state %u", trail->initial);
  for (uint32_t i = 0; i < trail->n_events; i++)
    if (trail->event[i].action >= shape->n_actions)
      return arena_printf(arena, "step %u: the model has no action %u", i + 1,
                          trail->event[i].action);
  s->state = arena_alloc(arena, ts_stride(shape) + 8u);
  if (!replay(s))
    return arena_printf(arena, "step %u cannot be taken in this model", s->n_events + 1);
  adopt_fault(s);
  if (!error_holds(s))
    return open_trail_is_witness(s)
               ? "the run does not reach its goal"
               : "the run does not end in the error that the trail records";
  if (!cause_holds(s))
    return arena_printf(arena, "the run ends in another error than '%s'", s->file.cause);
  return fairness_holds(s) ? NULL
         : s->file.fairness == SEARCH_UNFAIR
             ? "the cycle does not satisfy the fairness that the model states"
             : "the cycle does not satisfy the fairness that the trail records";
}

static const char *open_trail_validate(struct open_trail *s) {
  ts_memory_request(s->ts, TS_MEMORY_BEGIN);
  const char *why = validate(s);
  ts_memory_request(s->ts, TS_MEMORY_END);
  return why;
}

/* The first number from `from` on that the recorded error may have now, or TS_NONE. Errors
 * without a cause can be told apart only by their numbers, unless they are the only one of
 * their kind. */
static uint32_t next_index(const struct open_trail *s, uint32_t from) {
  const struct ts_shape *shape = s->ts->shape;
  const struct search_error *error = &s->file.error;
  if (error->in_last_event || error->index == TS_NONE || s->n_events != error->trail.n_events)
    return TS_NONE;
  if (error->kind == SEARCH_MODEL_ERROR)
    return from < shape->n_faults ? from : TS_NONE;
  if (error->kind == SEARCH_INVARIANT && s->file.n_invariants > 1)
    return TS_NONE;
  while (from < shape->n_properties &&
         search_property_error(&shape->property[from]) != error->kind)
    from++;
  return from < shape->n_properties ? from : TS_NONE;
}

/* Likewise for a run of an edited model, in which the error may have another number.
 * `last` is the edge of its last event. If the result is NULL, the run replaces the trail's. */
static const char *open_trail_adopt(struct open_trail *s, const struct search_trail *run,
                                    const struct ts_edge *last) {
  struct search_error *error = &s->file.error;
  const struct search_error recorded = *error;
  error->trail = *run;
  error->index = error->in_last_event && last->kind != TS_FINE ? last->fault : error->index;
  const char *why = open_trail_validate(s);
  for (uint32_t i = 0; why != NULL && (i = next_index(s, i)) != TS_NONE; i++) {
    error->index = i;
    why = error_holds(s) && cause_holds(s) ? NULL : why;
  }
  if (why != NULL)
    *error = recorded;
  else if (run->n_events != recorded.trail.n_events) /* they would be beside other steps */
    s->file.remarks.n = 0;
  return why;
}

/* ---- the file ---- */

/* If no trail was named, looks for the one that `cairn check` writes, then for that of `cairn
 * spin`. */
static bool find_file(struct open_trail *s) {
  struct loaded *l = s->loaded;
  if (s->path != NULL)
    return true;
  const char *own = rerun_default_name(l, "");
  const char *spin_name = arena_printf(l->arena, "%s.trail", source_base_name(l->path));
  s->path = access(own, F_OK) == 0 ? own : spin_name;
  return access(s->path, F_OK) == 0 ||
         loaded_fail(l, EXIT_INVALID,
                     "FILE is missing, and there is no %s in this directory: name the trail, "
                     "or run cairn check first",
                     own);
}

static bool read_file(struct open_trail *s) {
  struct loaded *l = s->loaded;
  const char *path = s->path, *why = NULL;
  const struct source *source = source_read(l->arena, path, &why);
  if (source == NULL)
    return loaded_fail(l, clock_stop_requested() ? EXIT_INCONCLUSIVE : EXIT_INVALID, "%s: %s",
                       path, why);
  struct diag *diag = diag_open(l->arena);
  if (old_trail_read(l->arena, diag, source, &s->file))
    return true;
  loaded_print_diag(l, diag);
  l->status = EXIT_INVALID;
  return false;
}

static bool out_of_memory(struct open_trail *s) {
  return loaded_fail(s->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
}

/* The option that a word "NAME" or "NAME=VALUE" of the trail sets, or OPTIONS. */
static enum option option_of(const char *word) {
  const size_t length = strcspn(word, "=");
  enum option i = 0;
  while (i < OPTIONS && (strlen(options_entry(i)->name) != length ||
                         memcmp(options_entry(i)->name, word, length) != 0))
    i++;
  return i;
}

static bool is_model_option(enum option option) {
  return option < OPTIONS && (options_entry(option)->commands & OPTIONS_MODEL) != 0;
}

static bool is_given(const struct options *o, enum option option) {
  for (uint32_t i = 0; i < o->n_given; i++)
    if (o->given[i].option == option)
      return true;
  return false;
}

/* Adds the trail's options to the command line, except those that the user gave. */
static bool take_options(struct open_trail *s) {
  const struct options *o = s->loaded->o;
  struct arena *arena = s->loaded->arena;
  s->merged = *o;
  s->merged.given =
      ARENA_ARRAY(arena, o->n_given + (size_t)s->file.n_options + 1, struct option_given);
  memcpy(s->merged.given, o->given, o->n_given * sizeof *o->given);
  for (uint32_t i = 0; i < s->file.n_options; i++) {
    const char *word = s->file.option[i];
    const enum option option = option_of(word);
    if (strcmp(word, RERUN_NO_OVERFLOW) == 0)
      s->merged.value[OPTION_PROPERTY].number |= OPTIONS_NO_OVERFLOW;
    else if (option == OPTION_REFINES && o->command == COMMAND_SIM)
      return loaded_fail(s->loaded, EXIT_INVALID,
                         "%s is from a check with --refines, which cairn sim does not support: "
                         "use cairn trail",
                         s->path);
    else if (!is_model_option(option) ||
             (!is_given(o, option) &&
              !options_add(&s->merged, arena_printf(arena, "--%s", word))))
      return loaded_fail(s->loaded, EXIT_INVALID,
                         "%s: this version has no option '%.60s' for a model", s->path, word);
  }
  loaded_read_options(s->loaded, &s->merged);
  const char *claim = s->file.claim == NULL ? "" : s->file.claim;
  s->loaded->how.is_tolerant = true;
  s->loaded->how.acceptance = s->file.acceptance || strcmp(claim, "acceptance") == 0;
  s->loaded->how.progress = s->file.progress || strcmp(claim, "progress") == 0;
  return true;
}

static bool is_recorded(const struct open_trail *s, const struct option_given *given) {
  for (uint32_t i = 0; i < s->file.n_options; i++) {
    const char *value = strchr(s->file.option[i], '=');
    if (option_of(s->file.option[i]) == given->option &&
        (value == NULL || (given->text != NULL && strcmp(value + 1, given->text) == 0)))
      return true;
  }
  return false;
}

/* The name of a model option that the user gave although the search did not have it, or NULL.
 * A path may be spelled differently. */
static const char *foreign_option(const struct open_trail *s) {
  const struct options *o = s->loaded->o;
  for (uint32_t i = 0; i < o->n_given && old_trail_lacks_options(&s->file) == NULL; i++)
    if (is_model_option(o->given[i].option) && o->given[i].option != OPTION_INCLUDE &&
        o->given[i].option != OPTION_CLAIM_FILE && o->given[i].option != OPTION_REFINES &&
        !is_recorded(s, &o->given[i]))
      return options_entry(o->given[i].option)->name;
  return NULL;
}

/* Refuses a trail whose hash differs. `why` says where it fails, or is NULL. */
static bool fail_wrong_model(struct open_trail *s, const char *why) {
  struct loaded *l = s->loaded;
  const char *own = foreign_option(s), *remedy = old_trail_lacks_options(&s->file);
  if (own != NULL)
    remedy = arena_printf(l->arena,
                          "; or leave out --%s, since the trail records its own options", own);
  return loaded_fail(l, EXIT_INVALID,
                     "%s is not a trail of %s: it belongs to another model, or to another "
                     "version of '%s'%s%s%s%s",
                     s->path, l->path, s->file.model, why == NULL ? "" : " (",
                     why == NULL ? "" : why, why == NULL ? "" : ")",
                     remedy == NULL ? "" : remedy);
}

/* How a model relates to the trail. FIT_NONE: the trail's invariants do not parse in it. */
enum fit { FIT_NONE, FIT_EDITED, FIT_SAME };

/* Parses the model, and compares its hash with the trail's. An invariant that does not parse
 * means that the trail belongs to another model, so it is not reported as an error. With
 * formulas, automata or weak memory, however, the invariants are parsed with the model, as in
 * the search, because the hash covers them first. `places` is the trail's number of process
 * slots. */
static bool parse_model(struct open_trail *s, enum fit *fit) {
  struct loaded *l = s->loaded;
  l->process_slots = s->file.places;
  const bool has_claims = l->how.n_formulas + l->how.n_claims + l->how.n_goals > 0;
  const uint32_t n_read = has_claims || l->weak.model != TS_SC ? s->file.n_invariants : 0;
  *fit = FIT_NONE;
  if (!loaded_parse(l, s->file.invariant, n_read))
    return false;
  if (!loaded_is_compiled(l)) {
    if (loaded_reopen(l, s->file.invariant, s->file.n_invariants))
      *fit = loaded_hash(l) == s->file.model_hash ? FIT_SAME : FIT_EDITED;
    return true;
  }
  struct diag *quiet = diag_open(l->arena);
  for (uint32_t i = n_read; i < s->file.n_invariants; i++) {
    const char *text = s->file.invariant[i];
    if (!language_add_invariant(
            l->language, l->model, quiet,
            source_make(l->arena, "--invariant", text, (uint32_t)strlen(text))))
      return true;
  }
  const enum old_trail_fit found =
      old_trail_fit(&s->file, l->language, l->source, l->model, &l->how);
  *fit = found == OLD_TRAIL_EDITED ? FIT_EDITED : FIT_SAME;
  if (found != OLD_TRAIL_UNREVISED)
    return true;
  const uint64_t hash = l->model->hash;
  const bool was_silent = l->is_silent;
  l->diag = quiet;
  l->is_silent = true;
  const bool fine = parse_model(s, fit);
  l->is_silent = was_silent;
  if (fine) /* the second hash would cover the included files twice */
    l->model->hash = hash;
  *fit = FIT_SAME;
  return fine;
}

/* If the files have the trail's hash as they are, without normalisation, they replace the
 * model. */
static bool take_exact_text(struct open_trail *s) {
  struct loaded *l = s->loaded;
  const struct loaded clean = *l;
  enum fit fit;
  if (!old_trail_keep_bytes(l->arena, l->source, &l->how))
    return false;
  l->source = NULL;
  l->diag = diag_open(l->arena);
  l->is_silent = true;
  const bool is_same = parse_model(s, &fit) && fit == FIT_SAME;
  l->is_silent = false;
  if (!is_same)
    *l = clean;
  return is_same;
}

static bool is_of_refinement(const struct open_trail *s) {
  return s->loaded->how.specification != NULL && s->file.claim != NULL &&
         strcmp(s->file.claim, CLAIM_REFINEMENT_NAME) == 0;
}

/* Loads the model as the trail's search did. */
static bool load_model(struct open_trail *s) {
  struct loaded *l = s->loaded;
  enum fit fit;
  old_trail_set_switches(&s->file, &l->how);
  l->names_start |= s->file.start.n > 0;
  /* A trail without a claim can do without the translation, which may take seconds. */
  const bool takes_pairs =
      s->file.has_pairs || (s->file.claim == NULL && l->weak.model == TS_SC);
  l->how.premises = takes_pairs ? PREMISES_AS_PAIRS : PREMISES_TRANSLATED;
  l->how.condition = s->file.invariant;
  l->how.n_conditions = s->file.n_invariants;
  if (!parse_model(s, &fit))
    return false;
  if (fit != FIT_SAME && take_exact_text(s))
    fit = FIT_SAME;
  s->is_edited = fit == FIT_EDITED;
  const bool is_renamed =
      strcmp(source_base_name(l->path), source_base_name(s->file.model)) != 0;
  if (fit == FIT_NONE || (s->is_edited && (is_renamed || foreign_option(s) != NULL)))
    return fail_wrong_model(s, NULL);
  if (!loaded_is_compiled(l))
    return true;
  l->process_slots = old_trail_slots(&s->file);
  l->reductions = s->file.merges ? REDUCE_MERGE : 0;
  /* REDUCE_JOIN joins the paths through an atomic sequence where they meet. The trail's own
   * events do not depend on this, but a report may list all events of a state. */
  l->reductions |= s->file.paths.n > 0 ? REDUCE_JOIN : 0u;
  l->merging = s->file.merging;
  if (is_of_refinement(s) && !refinement_open(l, &s->merged, 0))
    return false;
  l->observed = is_of_refinement(s) ? LOADED_WHOLE : LOADED_UNOBSERVED;
  return loaded_compile(l, false);
}

/* The claim that the trail names, after `skip` others that fit; or NULL. A formula may have the
 * name that an unnamed never claim is given. */
static const struct claim *find_claim(const struct open_trail *s, uint32_t skip) {
  const struct ts_shape *shape = s->loaded->ts->shape;
  for (uint32_t i = 0; s->file.claim != NULL && i < shape->n_claims; i++)
    if (strcmp(shape->claim[i].name, s->file.claim) == 0 &&
        (!s->file.is_generalised || shape->claim[i].generalised != NULL) && skip-- == 0)
      return &shape->claim[i];
  return NULL;
}

/* Builds the product with the trail's claim, if it has one. A trail from a reduced model may
 * name an atomic event by its statements (a path), because its number in the full model is too
 * large to reach; paths_open() wraps the model so that it fires these. */
static bool open_product(struct open_trail *s) {
  const char *why = NULL;
  s->ts = s->loaded->ts;
  if (s->file.paths.n > 0)
    s->ts = s->guided = paths_open(s->ts, &s->file.paths, s->loaded->budget);
  if (s->ts == NULL)
    return out_of_memory(s);
  if (s->file.claim == NULL || is_of_refinement(s))
    return true;
  const struct claim *claim = find_claim(s, s->n_claims_tried);
  if (claim == NULL)
    return loaded_fail(s->loaded, EXIT_INVALID, "%s: the model has no claim '%.60s'%s", s->path,
                       s->file.claim, s->file.is_generalised ? " with several marks" : "");
  s->claim = s->file.is_generalised ? claim_generalised(claim) : *claim;
  s->ts = s->product = ts_product_open(s->ts, &s->claim, s->loaded->budget, &why);
  return s->product != NULL || loaded_fail(s->loaded, EXIT_INCONCLUSIVE, "%s: %s", s->path,
                                           system_why_no_product(s->loaded, &s->claim, why));
}

/* ---- confirmation ---- */

struct adoption {
  struct open_trail *s;
  const char *why; /* the first run with all statements was refused; or NULL */
};

static bool adopt(void *context, const struct search_trail *run, const struct ts_edge *last) {
  struct adoption *a = context;
  const char *why = open_trail_adopt(a->s, run, last);
  a->why = a->why == NULL ? why : a->why;
  return why == NULL;
}

/* True if the model, with one of the claims of the trail's name, has a run with the trail's
 * statements and error. */
static bool follow_claims(struct open_trail *s, struct adoption *a) {
  const struct trailfile recorded = s->file;
  s->n_claims_tried = 0;
  do {
    open_trail_close(s);
    if (!open_product(s))
      arena_fail(s->loaded->arena); /* it has been opened before, so memory is short */
    const struct follow_request own = {s->ts, &recorded, 1, adopt, a};
    if (follow_trail(&own, s->loaded->arena).is_accepted)
      return true;
  } while (find_claim(s, ++s->n_claims_tried) != NULL);
  return false;
}

/* Refuses the trail. A claim may block a run that the model allows, so the model alone decides
 * how far the run gets. */
static bool fail_edited(struct open_trail *s, const char *why) {
  struct loaded *l = s->loaded;
  const struct follow_request request = {
      l->ts, &s->file, s->product == NULL ? 1 : product_max_edges(&s->claim), NULL, NULL};
  struct follow_result part = follow_trail(&request, l->arena);
  part.run.n_cycle = 0;
  if (part.wanted != NULL)
    why =
        arena_printf(l->arena, "step %u cannot be taken in this model", part.run.n_events + 1);
  else if (why == NULL)
    why = s->file.error.trail.n_cycle > 0
              ? "the run is no longer a cycle that violates the property"
              : "the run does not end in the error that the trail records";
  if (s->shows_part)
    follow_print(l, &part, why);
  return loaded_fail(
      l, EXIT_INVALID,
      "%s is not a trail of %s since the model%s has changed: %s; run cairn check to "
      "look for other counterexamples",
      s->path, l->path, is_of_refinement(s) ? " or its specification" : "", why);
}

/* Seeks the run by its statements. An edit may let more of them be merged than the run allows,
 * so it is also sought without merging. False after a message. */
static bool follow_names(struct open_trail *s) {
  struct loaded *l = s->loaded;
  struct adoption adoption = {s, NULL};
  s->file.paths.n = 0;
  if (follow_claims(s, &adoption))
    return true;
  if (l->model != NULL && (l->reductions & REDUCE_MERGE)) {
    open_trail_close(s);
    l->reductions &= ~(unsigned)REDUCE_MERGE;
    if (!loaded_recompile(l, false))
      return false;
    if (follow_claims(s, &adoption))
      return true;
  }
  return fail_edited(s, adoption.why);
}

/* Validates the trail, if need be by the names of its statements, with another claim of the
 * same name, or with the layouts of earlier releases. False after a message. */
static bool trail_holds(struct open_trail *s) {
  const struct search_error recorded = s->file.error;
  const char *why = open_trail_validate(s);
  if (why == NULL)
    return true;
  if (s->is_edited && s->file.statements.first != NULL && recorded.trail.initial != TS_NONE) {
    s->file.error = recorded;
    return follow_names(s);
  }
  for (;;) {
    const bool has_namesake = find_claim(s, s->n_claims_tried + 1) != NULL;
    if (!has_namesake && !old_trail_loosen(&s->file, s->loaded->model, &s->loaded->how))
      break;
    s->n_claims_tried = has_namesake ? s->n_claims_tried + 1 : 0;
    open_trail_close(s);
    if ((!has_namesake && !loaded_recompile(s->loaded, false)) || !open_product(s))
      return false;
    if (open_trail_validate(s) == NULL)
      return true;
  }
  if (s->is_edited)
    return fail_wrong_model(s, why);
  const char *remedy = old_trail_may_misread(&s->file);
  return loaded_fail(s->loaded, EXIT_INVALID, "%s: %s%s", s->path, why,
                     remedy == NULL ? "" : remedy);
}

/* What is known of the run in an edited model. */
static const char *result_text(const struct open_trail *s) {
  char text[CAUSE_TEXT];
  if (s->file.error.kind == SEARCH_NO_ERROR)
    return "still replays";
  if (open_trail_is_witness(s))
    return "still reaches its goal";
  if (s->file.cause == NULL && cause_text(s->ts->shape, &s->file.error, text))
    return "still leads to an error of the same kind, but the trail does not say which it was";
  return "still leads to its error";
}

static void print_notes(const struct open_trail *s) {
  struct diag *diag = diag_open(s->loaded->arena);
  old_trail_note(&s->loaded->how, s->path, diag);
  if (s->is_edited)
    diag_add(diag, DIAG_REMARK, (struct span){0},
             "%s%s has changed since %s was written; the run %s", s->loaded->path,
             is_of_refinement(s) ? " or its specification" : "", s->path, result_text(s));
  loaded_print_diag(s->loaded, diag);
}

static bool confirm(struct open_trail *s) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return out_of_memory(s);
  arena_guard_fallback(s->loaded->arena, &on_exhausted);
  const bool holds = trail_holds(s);
  if (holds)
    print_notes(s);
  arena_guard_fallback(s->loaded->arena, NULL);
  return holds;
}

static bool open_all(struct open_trail *s) {
  return find_file(s) && read_file(s) && take_options(s) && load_model(s) && open_product(s) &&
         confirm(s);
}

bool open_trail(struct open_trail *s, struct loaded *loaded, const char *path) {
  *s = (struct open_trail){.loaded = loaded, .path = path};
  return open_all(s);
}

bool open_trail_or_show(struct open_trail *s, struct loaded *loaded, const char *path) {
  *s = (struct open_trail){.loaded = loaded, .path = path, .shows_part = true};
  return open_all(s);
}

bool open_trail_follow(struct open_trail *s, struct loaded *loaded,
                       const struct trailfile *file) {
  *s = (struct open_trail){
      .loaded = loaded, .path = file->model, .file = *file, .is_edited = true};
  return follow_claims(s, &(struct adoption){s, NULL});
}

void open_trail_close(struct open_trail *s) {
  ts_product_close(s->product);
  paths_close(s->guided);
  s->product = s->guided = NULL;
}
