/* refinement.c - loads the specification, and tests that the model fits it. See refinement.h.
 */
#include "driver/refine/refinement.h"

#include "driver/refine/observer.h"

#include "base/exit_status.h"
#include "ts/refine/monitored.h"

/* Merging could join a step that is observed to a later one that fails, and lose both. */
enum { SPECIFICATION_REDUCTIONS = REDUCE_DEAD | REDUCE_SLICE | REDUCE_JOIN };

enum { RESERVE_PART = 8, MAX_RESERVE = 256 << 20 };

static void close_refinement(void *refinement) {
  struct refinement *r = refinement;
  native_close(r->specification[0].loaded.native);
  arena_close(r->arena);
  if (r->reserve > 0)
    budget_return(r->share, BUDGET_OTHER, r->reserve);
  budget_close(r->share);
  pthread_mutex_destroy(&r->lock);
}

static void close_code(void *loaded) {
  native_close(((struct loaded *)loaded)->native);
}

static struct refinement *make(struct loaded *model, const struct options *o) {
  struct refinement *r = ARENA_NEW(model->arena, struct refinement);
  pthread_mutexattr_t recursive;
  pthread_mutexattr_init(&recursive);
  pthread_mutexattr_settype(&recursive, PTHREAD_MUTEX_RECURSIVE);
  pthread_mutex_init(&r->lock, &recursive);
  pthread_mutexattr_destroy(&recursive);
  arena_at_close(model->arena, close_refinement, r);
  r->share = budget_share(model->budget, budget_limit(model->budget) / 2);
  r->arena = r->share == NULL ? NULL : arena_open(r->share, BUDGET_OTHER);
  if (r->arena == NULL)
    arena_fail(model->arena);
  r->source = (struct observations_source){model->how.specification, explain_rejection};
  r->rejection =
      arena_printf(model->arena, "%s does not allow this observation", r->source.specification);
  r->options = o;
  r->reserve = MIN_OF(budget_left(model->budget) / RESERVE_PART, MAX_RESERVE);
  r->reserve *= budget_claim(r->share, BUDGET_OTHER, r->reserve);
  r->model.loaded = model;
  r->specified.loaded = &r->specification[0].loaded;
  for (uint32_t i = 0; i < SPECIFICATIONS; i++) {
    observer_init(&r->of_model[i], r, &r->model, &r->specification[i]);
    observer_init(&r->of_specification[i], r, &r->specified, &r->specification[i]);
  }
  return r;
}

/* ---- reading the specification ---- */

/* The options that say how a text is read apply to both files. Those about properties, weak
 * memory and methods are the model's. */
static struct loaded settings_for_specification(const struct loaded *model) {
  static const char *const none = "none";
  static const struct options no_options;
  const struct language_options *how = &model->how;
  struct loaded l = {.path = how->specification,
                     .o = model->o,
                     .config = {.model.compiler = model->config.model.compiler,
                                .properties.exempt.o = &no_options,
                                .output.diagnostics = model->config.output.diagnostics},
                     .color = model->color,
                     .budget = model->budget,
                     .arena = model->arena,
                     .diag = diag_open(model->arena),
                     .source = how->companion,
                     .language = model->language,
                     .holds_cc = model->holds_cc,
                     .is_silent = model->is_silent,
                     .observed = LOADED_WHOLE};
  l.how = (struct language_options){.define = how->define,
                                    .n_defines = how->n_defines,
                                    .n_fixed = how->n_fixed,
                                    .include = how->include,
                                    .n_includes = how->n_includes,
                                    .companion = model->source,
                                    .is_tolerant = how->is_tolerant,
                                    .claim = &none,
                                    .n_claims = 1,
                                    .sends_may_lose = how->sends_may_lose,
                                    .as_spin = how->as_spin,
                                    .allow_c = true, /* it is refused before it is compiled */
                                    .no_remarks = how->no_remarks,
                                    .no_suspects = how->no_suspects};
  return l;
}

static bool fail_like(struct loaded *model, const struct loaded *other) {
  const bool was_silent = model->is_silent;
  model->is_silent = true;
  loaded_fail(model, other->status, "%s",
              other->is_parsed ? other->why : "the specification has errors");
  model->is_silent = was_silent;
  return false;
}

/* Counts the prints, or only those that may leave their line unfinished. */
static uint32_t count_prints(const struct ir_model *m, bool only_open) {
  uint32_t n = 0;
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t k = 0; k < m->process[p]->n_edges; k++) {
      const char *format = ir_edge_format(&m->process[p]->edge[k]);
      n += format != NULL && !(only_open && inside_ends_line(format));
    }
  return n;
}

/* Why the two files cannot be compared, or NULL. */
static const char *refusal(const struct refinement *r) {
  const struct loaded *model = r->model.loaded, *spec = r->specified.loaded;
  struct arena *arena = model->arena;
  if (model->model->embedded != NULL || spec->model->embedded != NULL)
    return arena_printf(arena, "%s has embedded C, which --refines does not support",
                        model->model->embedded != NULL ? model->path : spec->path);
  if (!r->observes_lines && r->shown.n == 0)
    return arena_printf(arena,
                        "%s observes nothing: give it a printf for each event, or declare the "
                        "globals to compare with 'show'",
                        spec->path);
  if (!r->observes_lines && model->config.properties.selects_lines)
    return arena_printf(arena,
                        "--only and --ignore have no effect, since %s has no printf: leave "
                        "them out",
                        spec->path);
  if (r->shown.n > 0 && model->weak.model != TS_SC)
    return arena_printf(arena,
                        "%s shows '%s', which under weak memory has no single value: print "
                        "what each process reads instead",
                        spec->path, r->shown.at[0].name);
  if (r->shown.n_elements > MONITORED_MAX_VALUES)
    return arena_printf(arena, "%s shows %u values, but at most 4,096 can be compared",
                        spec->path, r->shown.n_elements);
  return NULL;
}

static bool has_no_errors(struct loaded *model, struct diag *diag) {
  loaded_print_diag(model, diag);
  diag_append(model->diag, diag);
  if (diag_errors(model->diag) == 0)
    return true;
  model->status = EXIT_INVALID;
  model->why = "the model and the specification cannot be compared";
  return false;
}

/* The names are tried on a copy of the model, whose other searches must not read them. */
static bool fits(struct refinement *r) {
  struct loaded *model = r->model.loaded, copy;
  struct ir_model *spec = r->specified.loaded->model;
  struct diag *diag = diag_open(model->arena);
  r->observes_lines = count_prints(spec, false) > 0;
  if (!shown_names_list(spec, diag, &r->shown) || !shown_names_check_prints(spec, diag) ||
      (r->observes_lines && !shown_names_check_prints(model->model, diag)))
    return has_no_errors(model, diag);
  r->has_open_lines =
      r->observes_lines && count_prints(spec, true) + count_prints(model->model, true) > 0;
  if (refusal(r) != NULL)
    return loaded_fail(model, EXIT_INVALID, "%s", refusal(r));
  r->hidden = shown_names_hidden(spec, model->model);
  shown_names_compare_macros(spec, model->model, diag);
  if (r->shown.n > 0) {
    if (!loaded_copy(&copy, model, false))
      return loaded_fail(model, copy.status, "%s", copy.why);
    r->model.element = shown_names_add(copy.model, diag, &r->shown);
    copy.language->finish(copy.model);
  }
  return has_no_errors(model, diag);
}

/* ---- compiling it ---- */

static void open_subsets(struct refinement *r, struct specification *s) {
  s->subsets.arena = r->arena;
  s->subsets.specification = s->loaded.ts;
  s->subsets.word_offset = s->loaded.model->monitor->state.offset;
  s->subsets.max_states = r->model.loaded->config.limits.states;
}

static bool compile(struct refinement *r) {
  struct loaded *model = r->model.loaded, *whole = &r->specification[0].loaded,
                *reduced = &r->specification[1].loaded;
  if (!loaded_copy(reduced, whole, false))
    return loaded_fail(model, reduced->status, "%s", reduced->why);
  arena_at_close(reduced->arena, close_code, reduced);
  whole->observer[0] = &r->of_specification[0].hooks;
  reduced->observer[0] = &r->of_specification[1].hooks;
  reduced->reductions = SPECIFICATION_REDUCTIONS;
  if (!loaded_compile(whole, false))
    return fail_like(model, whole);
  if (!loaded_compile(reduced, false))
    return loaded_fail(model, reduced->status, "%s", reduced->why);
  for (uint32_t i = 0; i < SPECIFICATIONS; i++) {
    open_subsets(r, &r->specification[i]);
    model->observer[i] = &r->of_model[i].hooks;
  }
  model->refinement = r;
  return true;
}

static bool open_guarded(struct loaded *model, const struct options *o, jmp_buf *guard) {
  arena_guard(model->arena, guard);
  struct refinement *r = make(model, o);
  struct loaded *spec = r->specified.loaded;
  *spec = settings_for_specification(model);
  const bool is_parsed = loaded_parse(spec, NULL, 0);
  diag_append(model->diag, spec->diag);
  if (!is_parsed)
    return fail_like(model, spec);
  arena_guard(model->arena, guard);
  return fits(r) && compile(r);
}

bool refinement_open(struct loaded *model, const struct options *o, double deadline) {
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(model);
  const bool is_open = open_guarded(model, o, &at);
  arena_guard(model->arena, NULL);
  for (uint32_t i = 0; i < SPECIFICATIONS && is_open; i++)
    model->refinement->specification[i].subsets.deadline = deadline;
  return is_open;
}

bool refinement_shows_values(const struct refinement *r) {
  return r->shown.n > 0;
}

bool refinement_reads_lines_only(const struct refinement *r) {
  return r->shown.n == 0 && !r->has_open_lines;
}
