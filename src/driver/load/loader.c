/* loader.c - turns a file name into a runnable model. See loader.h.
 *
 * If the front end runs out of memory or time, it jumps back through the arena's guard to the
 * current step, which fails with status 3. Errors in the model fail with status 2.
 */
#include "driver/load/loader.h"

#include "driver/config/front_end.h"
#include "driver/load/applicable.h"
#include "driver/load/claim_names.h"
#include "driver/load/exempt.h"
#include "driver/load/initial_states.h"

#include "base/clock.h"
#include "base/disk.h"
#include "base/exit_status.h"
#include "base/machine.h"
#include "base/phase.h"
#include "base/system/system.h"
#include "lang/ltl/mistakes.h"
#include "lang/pnml/dialects.h"
#include "net/decide/slice.h"
#include "options/errors.h"
#include "report/format/diagnostics.h"
#include "report/format/number.h"
#include "report/format/style.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

/* ---- the front end ---- */

/* Opens a model whose language builds the transition system itself. For a net, `process_slots`
 * holds the bits per token counter that a trail or checkpoint recorded. */
static bool open_all(struct loaded *l, const char *const *invariant, uint32_t n) {
  uint32_t all = n + l->n_measures;
  struct language_expression *expression =
      ARENA_ARRAY(l->arena, all, struct language_expression);
  for (uint32_t i = 0; i < all; i++) {
    const char *text = i < n ? invariant[i] : l->measure[i - n];
    expression[i].is_measure = i >= n;
    expression[i].source = source_make(l->arena, i < n ? "--invariant" : "expression", text,
                                       (uint32_t)strlen(text));
  }
  if (l->process_slots > 0 && !l->config.nets.has_fixed_bits && l->how.token_bits == 8)
    l->how.widened = l->process_slots > 16 ? 32 : 16;
  l->ts = l->language->open(l->arena, l->diag, l->source, &l->how, expression, all);
  return l->ts != NULL;
}

/* Adds the included files, which are the sources read after the model, to its hash. */
static uint64_t hash_included(const struct loaded *l, uint64_t hash) {
  const struct source *source = *arena_sources(l->arena);
  for (; source != NULL && source != l->source; source = source->earlier)
    hash = XXH3_64bits_withSeed(source->text, source->length, hash);
  return hash;
}

/* Adds the formulas of --ltl, the automaton files that --claim names, and the goals of
 * --reachable. */
static bool add_claims(struct loaded *l, const char **unreadable) {
  const char *why = NULL;
  for (uint32_t i = 0; i < l->how.n_formulas; i++) {
    const char *text = l->how.formula[i];
    if (!language_add_formula(l->language, l->model, l->diag,
                              source_make(l->arena, "--ltl", text, (uint32_t)strlen(text)),
                              l->how.premises)) {
      if (claim_names_has(l->model, text))
        diag_hint(l->diag,
                  "--ltl takes a formula; to check the claim of this name, write --claim %s",
                  text);
      return false;
    }
  }
  for (uint32_t i = 0; i < l->how.n_claims; i++) {
    if (!language_is_automaton(l->how.claim[i]))
      continue;
    const struct source *source =
        source_read_as(l->arena, l->how.claim[i], l->how.legacy.is_verbatim, &why);
    if (source == NULL)
      *unreadable = arena_printf(l->arena, "%s: %s", l->how.claim[i], why);
    if (source == NULL || !language_add_automaton(l->language, l->model, l->diag, source))
      return false;
  }
  if (l->how.listing == LANGUAGE_VALUES) /* the model's own warnings have been shown */
    l->diag = diag_open(l->arena);
  return language_add_goals(l->language, l->model, l->diag, &l->how);
}

static bool has_claim_of(const struct ir_model *m, enum claim_kind kind) {
  for (uint32_t i = 0; i < m->claims.n; i++)
    if (m->claims.at[i].kind == kind)
      return true;
  return false;
}

/* Trails record the checks of labels, so only those remain that may have changed the model. */
static void settle_labels(struct loaded *l) {
  l->how.acceptance &= has_claim_of(l->model, CLAIM_ACCEPTANCE) || l->model->n_unchecked > 0;
  l->how.progress = has_claim_of(l->model, CLAIM_PROGRESS);
}

/* Applies --property no-overflow to the model, or to that of its `initially` block. A trail or
 * checkpoint still opens if its writer has missed a constant that overflows. */
static bool forbid_overflow(struct loaded *l, const struct ir_model *model) {
  if (!l->how.forbids_overflow || model == NULL)
    return true;
  ir_forbid_overflow((struct ir_model *)(uintptr_t)model);
  const bool is_stored = l->how.is_tolerant && !l->o->is_mutant &&
                         (l->o->command != COMMAND_CHECK || l->config.output.resume != NULL);
  if (model->misfit.source != NULL)
    diag_add(l->diag, diag_refusal(is_stored), model->misfit,
             "this constant overflows, which --property no-overflow forbids");
  return model->misfit.source == NULL || is_stored;
}

/* The text is read with the model, whose hash then covers it. */
static bool read_specification(struct loaded *l, const char **unreadable) {
  const char *path = l->how.specification, *why = NULL;
  if (path == NULL)
    return true;
  const struct language *language = language_of_file(path);
  l->how.companion = source_read(l->arena, path, &why);
  if (language != NULL && language != l->language)
    why = "a specification must be written in Promela";
  if (why != NULL)
    *unreadable = arena_printf(l->arena, "--refines %s: %s", path, why);
  return why == NULL;
}

static bool add_refinement(struct loaded *l, const char **unreadable) {
  if (l->how.specification == NULL || l->how.listing != LANGUAGE_CLAIMS)
    return true;
  if (claim_names_has(l->model, CLAIM_REFINEMENT_NAME)) {
    *unreadable = "--refines adds the property '" CLAIM_REFINEMENT_NAME
                  "', but the model has a claim of that name: rename it";
    return false;
  }
  ir_add_refinement(l->model);
  return true;
}

static const struct source *invariant_source(const struct loaded *l, const char *text) {
  return source_make(l->arena, "--invariant", text, (uint32_t)strlen(text));
}

/* Sets l->model, or l->ts if the language builds that itself. False after errors, which are in
 * l->diag, or in *unreadable if they concern a file as a whole. The arena must be guarded. */
static bool parse_model(struct loaded *l, const char *const *invariant, uint32_t n,
                        const char **unreadable) {
  for (uint32_t i = 0; i < n; i++)
    if (ltl_refuse_in_invariant(l->diag, invariant_source(l, invariant[i])))
      return false;
  if (!loaded_is_compiled(l))
    return open_all(l, invariant, n);
  if (n > 0) { /* otherwise keep those that a trail may have set */
    l->how.condition = invariant;
    l->how.n_conditions = n;
  }
  if (!read_specification(l, unreadable))
    return false;
  l->model = l->language->parse(l->arena, l->diag, l->source, &l->how);
  bool fine = l->model != NULL;
  if (fine) {
    l->model->hash = hash_included(l, l->model->hash);
    l->model->legacy = l->how.legacy;
    exempt_mark(l);
    if (l->config.properties.implies_labels)
      settle_labels(l);
  }
  for (uint32_t i = 0; fine && i < n; i++)
    fine = language_add_invariant(l->language, l->model, l->diag,
                                  invariant_source(l, invariant[i]));
  for (uint32_t i = 0; fine && i < l->n_measures; i++) {
    struct source *text =
        source_make(l->arena, "expression", l->measure[i], (uint32_t)strlen(l->measure[i]));
    fine = language_add_measure(l->language, l->model, l->diag, text);
  }
  if (!fine || !add_claims(l, unreadable) || diag_errors(l->diag) > 0 ||
      !forbid_overflow(l, l->model->starts.setup) || !initial_states_find(l))
    return false;
  /* Finds out which claims allow reductions, unless only the basic ones are wanted. */
  language_analyse_claims(l->model, loaded_keeps_basic(l));
  ir_assume_fairness(l->model);
  /* Mutations are judged by the statements as they are written. */
  return (l->weak.model == TS_SC || l->how.mutations != NULL ||
          ir_add_weak_memory(l->model, &l->weak, l->diag)) &&
         forbid_overflow(l, l->model) && add_refinement(l, unreadable);
}

/* ---- loading ---- */

void loaded_print_diag(const struct loaded *l, const struct diag *diag) {
  const enum options_diagnostics how = l->config.output.diagnostics;
  if (how == OPTIONS_DIAGNOSTICS_GCC)
    diag_print_lines(diag, l->o->messages);
  else if (how == OPTIONS_DIAGNOSTICS_JSON)
    diagnostics_print(diag, l->o->messages);
  else
    diag_print(diag, l->o->messages, l->color);
}

bool loaded_fail(struct loaded *l, int status, const char *format, ...) {
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(l->message, sizeof l->message, format, list);
  va_end(list);
  l->status = status;
  l->why = l->message;
  if (l->is_silent)
    return false;
  fprintf(l->o->messages, "%serror:%s ", style_on(l->color, STYLE_BAD), style_off(l->color));
  fail_print_clean(l->o->messages, l->message);
  fputc('\n', l->o->messages);
  return false;
}

/* A step is never cut short within this many seconds, so that a small model always reaches its
 * search. */
#define LOADED_GRACE 0.5

static bool fail_cut(struct loaded *l) {
  return loaded_fail(l, EXIT_INCONCLUSIVE, "%s before the model could run",
                     clock_stop_requested() ? "interrupted" : "the time limit was reached");
}

/* The step's jump buffer is about to go out of scope, so the arena's guard is removed. */
bool loaded_exhausted(struct loaded *l) {
  if (l->arena != NULL)
    arena_guard(l->arena, NULL);
  return phase_end() ? fail_cut(l) : loaded_fail(l, EXIT_INCONCLUSIVE, LOADED_NO_MEMORY);
}

/* Checks --memory, since exceeding the machine's memory gets the process killed without a
 * verdict. More than the total is an error. More than is free only causes a warning, because
 * that may change. */
static bool check_memory(struct loaded *l, uint64_t wanted) {
  uint64_t available = machine_free_memory(""), all = machine_total_memory("");
  if (wanted > all)
    return loaded_fail(l, EXIT_INVALID, "--memory is %s, but this machine has %s",
                       number_bytes(wanted).at, number_bytes(all).at);
  if (wanted > available && !SYSTEM_IS_BROWSER) /* which does not tell */
    fprintf(l->o->messages, "warning: --memory is %s, but only %s are free\n",
            number_bytes(wanted).at, number_bytes(available).at);
  return true;
}

/* The memory, besides the program's own, needed to compile and search a small Promela model. */
#define LOADED_MIN_BYTES ((uint64_t)1 << 20)

/* Fails if --memory is too small for any model. */
static bool open_budget(struct loaded *l) {
  l->budget = budget_open(l->config.limits.memory);
  if (l->budget == NULL)
    return loaded_exhausted(l);
  const uint64_t own = budget_used_all(l->budget), limit = budget_limit(l->budget);
  return !l->config.limits.names_memory || own + LOADED_MIN_BYTES <= limit ||
         loaded_fail(
             l, EXIT_INCONCLUSIVE,
             "--memory %s is too small: the program itself needs %s; give at least %lluM",
             number_bytes(limit).at, number_bytes(own).at,
             (unsigned long long)((own + LOADED_MIN_BYTES) >> 20) + 2);
}

static void read_front_end(struct loaded *l, const struct options *o) {
  l->weak = front_end_weak(o, l->arena);
  front_end_language(o, &l->config, l->arena, &l->how);
}

void loaded_read_options(struct loaded *l, const struct options *o) {
  l->config = config_resolve(o);
  read_front_end(l, o);
}

/* Registers the in-memory files of the options. source_read() prefers a source in an outer
 * arena to the file of the same name. */
static void register_files(struct loaded *l) {
  for (uint32_t i = 0; i < l->o->n_files; i++) {
    const struct given_file *file = &l->o->file[i];
    struct source *source = source_make(l->arena, file->name, file->text, file->length);
    source->earlier = *arena_sources(l->arena);
    *arena_sources(l->arena) = source;
  }
  struct arena *inner = arena_open_nested(l->arena);
  arena_guard(inner, arena_guard(l->arena, NULL));
  l->arena = inner;
}

/* A full disk is no mistake in the command, and the search may not need it. */
static bool check_folder(struct loaded *l, const char *folder) {
  struct disk disk = {.folder = folder};
  return disk_probe(&disk) || disk.error == ENOSPC || disk.error == EDQUOT ||
         loaded_fail(l, EXIT_INVALID,
                     "--disk-folder %s: %s; name a folder in which files can be made", folder,
                     strerror(disk.error));
}

bool loaded_start(struct loaded *l, const struct options *o) {
  *l = (struct loaded){.path = o->operand[0],
                       .o = o,
                       .config = config_resolve(o),
                       .color = config_color(o, o->messages)};
  const struct config_limits *limits = &l->config.limits;
  if (limits->disk_folder != NULL && !check_folder(l, limits->disk_folder))
    return false;
  if (limits->names_memory && !check_memory(l, limits->memory))
    return false;
  if (!open_budget(l))
    return false;
  /* The one allocation without a guard: there is no arena to guard yet. */
  l->arena = arena_open(l->budget, BUDGET_MODEL);
  if (l->arena == NULL)
    return loaded_exhausted(l);
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  if (o->n_files > 0)
    register_files(l);
  l->diag = diag_open(l->arena);
  l->holds_cc = ARENA_NEW(l->arena, atomic_bool);
  read_front_end(l, o);
  arena_guard(l->arena, NULL);
  return true;
}

/* Reads the model's text, from a library client or a file, and determines its language. */
static bool read_source(struct loaded *l) {
  const struct given_model *given = l->o->model;
  const char *why = NULL;
  if (l->source != NULL) /* it is parsed a second time */
    return true;
  if (given != NULL) {
    l->how.functions = given->functions;
    l->language = given->language;
    const char *text = given->text == NULL ? "" : given->text;
    l->source = l->how.legacy.is_verbatim
                    ? source_make(l->arena, l->path, text, given->length)
                    : source_make_clean(l->arena, l->path, text, given->length, &why);
    return l->source != NULL || loaded_fail(l, EXIT_INVALID, "%s: %s", l->path, why);
  }
  l->source = source_read_as(l->arena, l->path, l->how.legacy.is_verbatim, &why);
  if (l->source == NULL)
    return loaded_fail(l, clock_stop_requested() ? EXIT_INCONCLUSIVE : EXIT_INVALID, "%s: %s",
                       l->path, why);
  l->language = language_of_file(l->config.model.is_promela ? "model.pml" : l->path);
  const char *format = l->language == NULL ? dialect_other_format(l->source) : NULL;
  if (format != NULL)
    return loaded_fail(
        l, EXIT_INVALID,
        "%s is a net in the format of %s, which Cairn does not read: export it as PNML",
        l->path, format);
  if (l->language == NULL)
    l->language = language_of_text(l->source);
  if (l->language == NULL && strcmp(l->path, "-") == 0)
    l->language = languages[0];
  if (l->language != NULL)
    return true;
  char known[200] = "";
  for (uint32_t i = 0; languages[i] != NULL; i++)
    snprintf(known + strlen(known), sizeof known - strlen(known), "%s%s", i > 0 ? ", " : "",
             languages[i]->extensions);
  return loaded_fail(l, EXIT_INVALID,
                     "%s: unknown file extension; the known extensions are: %s", l->path,
                     known);
}

static bool parse_all(struct loaded *l, const char *const *invariant, uint32_t n) {
  const char *unreadable = NULL;
  return parse_model(l, invariant, n, &unreadable) ||
         (unreadable != NULL && loaded_fail(l, EXIT_INVALID, "%s", unreadable));
}

bool loaded_reopen(struct loaded *l, const char *const *invariant, uint32_t n) {
  struct diag *saved_diag = l->diag;
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  l->diag = diag_open(l->arena);
  bool fine = parse_all(l, invariant, n);
  l->diag = saved_diag;
  arena_guard(l->arena, NULL);
  return fine;
}

static bool accepts(struct loaded *l, const char *refusal) {
  return refusal == NULL || loaded_fail(l, EXIT_INVALID, "%s", refusal);
}

bool loaded_parse(struct loaded *l, const char *const *invariant, uint32_t n) {
  double begin = clock_now();
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  bool fine = read_source(l) && accepts(l, applicable_to_language(l));
  if (fine) {
    phase_begin(LOADED_GRACE);
    fine = l->is_parsed = parse_all(l, invariant, n);
    phase_end();
    const char *refusal = applicable_to_model(l);
    fine = fine && accepts(l, refusal);
    loaded_print_diag(l, l->diag);
    if (!fine && l->why == NULL) {
      l->status = EXIT_INVALID;
      l->why = "the model has errors";
    }
  }
  arena_guard(l->arena, NULL);
  l->parse_seconds = clock_now() - begin;
  return fine;
}

bool loaded_copy(struct loaded *l, const struct loaded *original, bool ignores_deadline) {
  const double begin = clock_now();
  jmp_buf at;
  *l = *original;
  l->native = NULL;
  l->ts = NULL;
  l->compile_seconds = 0;
  l->is_silent = true;
  l->ignores_deadline = ignores_deadline;
  l->arena = NULL; /* the next call may leave by the original's guard */
  l->arena = arena_open_nested(original->arena);
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  l->diag = diag_open(l->arena);
  if (!ignores_deadline)
    phase_begin(LOADED_GRACE);
  const bool fine = parse_all(l, l->how.condition, l->how.n_conditions);
  phase_end();
  arena_guard(l->arena, NULL);
  l->parse_seconds = clock_now() - begin;
  return fine || loaded_fail(l, EXIT_INCONCLUSIVE,
                             "%s: a file that it includes no longer exists", l->path);
}

bool loaded_widen(struct loaded *l, const struct loaded *original, uint32_t bits,
                  const struct net_query *slice) {
  const char *why = NULL;
  jmp_buf at;
  *l = *original;
  l->is_silent = true;
  l->parse_seconds = 0;
  l->arena = NULL;
  jmp_buf *const before = arena_guard(original->arena, &at);
  if (setjmp(at) != 0) {
    arena_guard(original->arena, before);
    return loaded_exhausted(l);
  }
  l->arena = arena_open_nested(original->arena);
  struct net_model *wide = slice != NULL ? slice_model(loaded_net(original), slice, bits, &why)
                                         : net_widen(loaded_net(original), bits, &why);
  arena_guard(original->arena, before);
  l->ts = wide == NULL ? NULL : &wide->ts;
  return wide != NULL ||
         loaded_fail(l, EXIT_INCONCLUSIVE, "with counters of %u bits, %s", bits, why);
}

void loaded_close_copy(struct loaded *l) {
  native_close(l->native);
  arena_close(l->arena);
}

const char *loaded_why_no_predecessors(const struct loaded *l) {
  if (loaded_net(l) != NULL && net_why_no_predecessors(loaded_net(l)->net) != NULL)
    return net_why_no_predecessors(loaded_net(l)->net);
  return l->native != NULL ? native_no_predecessors(l->native)
                           : "its language has no backward steps";
}

const struct net_model *loaded_net(const struct loaded *l) {
  return l->ts == NULL ? NULL : net_model_or_null(l->ts);
}

uint64_t loaded_hash(const struct loaded *l) {
  return l->model != NULL ? l->model->hash : l->ts->shape->model_hash;
}

/* The automatic plan leaves a model without reductions after its first search, which is over
 * before the system's compiler could help. */
static double cc_delay_of(const struct loaded *l) {
  const bool is_first = l->model->has_instances && !l->wants_control &&
                        !(l->reductions & REDUCE_DEAD) && !l->config.plan.is_manual &&
                        !ir_excludes(l->model, REDUCE_DEAD);
  const bool is_specification = l->observed && l->refinement == NULL; /* it seldom runs */
  return is_first || is_specification ? 3 : 0.2;
}

/* Tells the passes over the IR what to do. */
static void configure_model(struct loaded *l) {
  for (uint32_t i = 0; i < l->model->claims.n; i++)
    if (l->merges_unless_counted ? !l->model->claims.at[i].stutter_invariant
                                 : (l->named & ~(unsigned)REDUCE_POR) &&
                                       claim_counts_only_errors(&l->model->claims.at[i]))
      l->reductions &= ~(unsigned)REDUCE_MERGE;
  l->model->legacy = l->how.legacy;
  l->model->wants_control = l->wants_control;
  l->model->wants_backward = l->how.backward;
  l->model->wants_lists = l->how.lists_predecessors;
  l->model->renamed = l->how.legacy.renamed;
  l->model->reductions =
      l->reductions &
      ~(l->model->renamed == IR_RENAMES_NOTHING ? (unsigned)REDUCE_SYMMETRY : 0u);
  l->model->shares_searches = l->shares_searches;
  l->model->is_distributed = l->config.cores.uses_ranks;
  l->model->merging = l->model->assumes_fairness ? TS_MERGE_FAIR : l->merging;
  l->model->checked = l->checked;
}

/* Under --compiler auto, the system's compiler starts after cc_delay seconds. */
bool loaded_compile(struct loaded *l, bool report_truncation) {
  if (!loaded_is_compiled(l))
    return true;
  double begin = clock_now();
  struct native_options options = {.compiler = l->config.model.compiler,
                                   .is_brief = l->is_brief,
                                   .is_self_checked = l->config.checks.of_model,
                                   .cc_delay = cc_delay_of(l),
                                   .holds_cc = l->holds_cc,
                                   .process_slots = l->process_slots,
                                   .reserve_slots = l->reserve_slots,
                                   .report_truncation = report_truncation,
                                   .needs_all_cuts = report_truncation &&
                                                     l->config.model.warns_of_truncation};
  struct native_failure failure;
  const unsigned wanted = l->reductions;
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  if (!l->ignores_deadline)
    phase_begin(LOADED_GRACE);
  struct loaded_observer *observer = l->observed ? l->observer[l->observed - 1] : NULL;
  if (observer != NULL)
    observer->attach(observer, l);
  if (l->language->finish != NULL && !l->reads_later)
    l->language->finish(l->model);
  if (l->monitor != NULL)
    ir_add_monitor(l->model, l->monitor, true);
  configure_model(l);
  l->native = native_open(l->model, &options, l->budget, &failure);
  const bool was_cut = phase_end();
  if (l->native == NULL && was_cut)
    fail_cut(l);
  else if (l->native == NULL)
    loaded_fail(l, failure.is_limit ? EXIT_INCONCLUSIVE : EXIT_INVALID, "%s: %s", l->path,
                failure.why);
  else
    l->ts = native_ts(l->native);
  const bool fine = l->native != NULL && (observer == NULL || observer->wrap(observer, l));
  arena_guard(l->arena, NULL);
  l->compile_seconds += clock_now() - begin;
  if (!fine)
    return false;
  applicable_to_code(l, l->reductions != wanted);
  return true;
}

bool loaded_recompile(struct loaded *l, bool report_truncation) {
  native_close(l->native);
  l->native = NULL;
  return loaded_compile(l, report_truncation);
}

void loaded_close(struct loaded *l) {
  if (l->native != NULL)
    native_close(l->native);
  if (l->arena != NULL)
    arena_close(arena_outer(l->arena) != NULL ? arena_outer(l->arena) : l->arena);
  if (l->budget != NULL)
    budget_close(l->budget);
}

/* The bounds and proper completion of a net become invariants, so that trails record them. */
const char *const *loaded_invariants(struct loaded *l, uint32_t *n) {
  const struct config_properties *asked = &l->config.properties;
  const char **list = ARENA_ARRAY(l->arena, asked->invariants.o->n_given + 3, const char *);
  uint32_t cursor = 0;
  *n = 0;
  for (const char *text; (text = config_next(asked->invariants, &cursor)) != NULL;)
    list[(*n)++] = text;
  if (asked->named & OPTIONS_ONE_SAFE)
    list[(*n)++] = "bounded(1)";
  if (asked->named & OPTIONS_BOUNDED)
    list[(*n)++] = arena_printf(l->arena, "bounded(%llu)", (unsigned long long)asked->bound);
  if (asked->named & OPTIONS_SOUND)
    list[(*n)++] = LANGUAGE_PROPER;
  return list;
}
