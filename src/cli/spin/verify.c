/* verify.c - `cairn spin` as pan and as spin -run: turns the settings parsed from Spin's flags
 * into a request to the driver, which runs the verification.
 *
 * As in pan, one claim runs, and cycles are errors only with -a or -l. The accept labels of
 * processes count as the claim's own.
 *
 * The request is built as the words of a `cairn check` command line. A trace is Promela's trace
 * assertion.
 */
#include "cli/spin/verify.h"

#include "cli/common/supervisor.h"
#include "driver/load/loader.h"
#include "options/errors.h"

#include "base/clock.h"
#include "ir/embedded.h"

#include <string.h>

struct verification {
  struct spin *s;
  struct spin_search search;
  /* Facts about the model. */
  bool has_claims, has_accept_labels, claim_has_cycles;
  bool lacks_claim; /* -N gives a number that no claim has */
  bool any_accepts; /* some process or claim has accept labels in pan */
  bool claim_is_formula, trace_accepts;
};

/* ---- what to search for ---- */

static const struct claim *named_claim(const struct ir_model *model, const char *name) {
  for (uint32_t i = 0; i < model->claims.n; i++) {
    const struct claim *claim = &model->claims.at[i];
    if (!claim_is_label(claim) && claim_has_name(claim, name))
      return claim;
  }
  return NULL;
}

/* pan numbers the formulas from the last one, and then the never claims likewise. */
static const struct claim *numbered_claim(const struct ir_model *model, uint64_t number) {
  for (int is_never = 0; is_never < 2; is_never++)
    for (uint32_t i = model->claims.n; i-- > 0;) {
      const struct claim *claim = &model->claims.at[i];
      if (claim->kind == (is_never ? CLAIM_NEVER : CLAIM_FORMULA) && number-- == 0)
        return claim;
    }
  return NULL;
}

/* Warns of properties that pan would check and Cairn cannot. Returns how many of them are
 * claims. */
static uint32_t warn_unchecked(struct verification *v, const struct ir_model *model,
                               bool needs_claims) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < model->n_unchecked; i++) {
    const bool is_claim = model->unchecked[i].kind == TS_UNCHECKED_CLAIM;
    if (is_claim)
      n++;
    if (is_claim && !needs_claims)
      continue;
    printf("warning: Cairn cannot check %s\n", model->unchecked[i].text);
    v->search.has_unchecked = true;
  }
  return n;
}

/* Selects the claim that pan would run, and notes where the model has accept labels. False
 * after a message. */
static bool choose_claim(struct verification *v, const struct loaded *l) {
  const struct spin *s = v->s;
  const struct claim *claim = spin_default_claim(s, l);
  const char *name = s->set[SPIN_CLAIM];
  const struct claim *named = name == NULL ? NULL
                              : s->has_claim_number
                                  ? numbered_claim(l->model, spin_number(s, SPIN_CLAIM, 0))
                                  : named_claim(l->model, name);
  const bool has_none = spin_has(s, SPIN_NO_CLAIM) || spin_has(s, SPIN_NP);
  uint32_t n = warn_unchecked(v, l->model, !has_none && named == NULL);
  if (n > 0 && s->has_claim_number && !has_none) {
    fail_with(SPIN_FAILED,
              "-N%s: Cairn cannot check every claim of this model, so their "
              "numbers are uncertain: give a name",
              name);
    return false;
  }
  for (uint32_t i = 0; i < l->model->claims.n; i++) {
    const struct claim *c = &l->model->claims.at[i];
    v->has_accept_labels |= c->kind == CLAIM_ACCEPTANCE;
    v->any_accepts |= c->kind == CLAIM_ACCEPTANCE || c->kind == CLAIM_FORMULA ||
                      (c->kind == CLAIM_NEVER && c->has_cycles);
    if (!claim_is_label(c))
      n++;
  }
  v->has_claims = n > 0;
  if (has_none)
    return true;
  if (named != NULL)
    claim = named;
  else if (s->has_claim_number && n > 1)
    v->lacks_claim = true;
  else if (name != NULL && n > 1) {
    fail_with(SPIN_FAILED, "cannot find claim '%.200s': cairn spin -a lists the formulas",
              name);
    return false;
  } else if (name != NULL)
    fprintf(stderr, "warning: %s claim defined, -N ignored\n", n == 1 ? "only one" : "no");
  if (claim != NULL) {
    v->search.claim = arena_printf(s->arena, "%s", claim->name);
    v->claim_has_cycles = claim->has_cycles;
    v->claim_is_formula = claim->kind == CLAIM_FORMULA;
  }
  return true;
}

/* Under spin -run, the macros that pan knows reach embedded C too, if that names them. A
 * compiled pan.c passes them on by itself. */
static void pass_macros(struct spin *s, const struct loaded *l) {
  const struct spin_words names = spin_c_names(s, l);
  for (uint32_t i = 0; i < s->pan_macros.n; i++) {
    const char *macro = s->pan_macros.at[i];
    const size_t length = strcspn(macro, "=");
    for (uint32_t k = 0; k < names.n; k++)
      if (strncmp(names.at[k], macro, length) == 0 && names.at[k][length] == '\0')
        spin_add(s, &s->c_macros, "--link=-D%s", macro);
  }
  for (; l->model->embedded == NULL && s->c_macros.n > 0; s->c_macros.n--) {
    fputs("warning: ", stdout);
    fail_print_clean(stdout, strchr(s->c_macros.at[s->c_macros.n - 1], '=') + 1);
    fputs(" has no effect: macros for the model go before -run\n", stdout);
  }
}

static bool read_model(struct verification *v) {
  struct spin *s = v->s;
  struct loaded l;
  bool fine = spin_parse(s, &l, false);
  if (fine && !spin_has(s, SPIN_PAN))
    spin_leave_pan(s, &l);
  fine = fine && choose_claim(v, &l);
  if (fine) {
    const struct ir_embedded *c = l.model->embedded;
    v->search.has_trace = l.model->trace != NULL;
    v->trace_accepts = v->search.has_trace && l.model->trace->has_accept_label;
    v->search.writes_trails = c != NULL && (c->uses & IR_PUTRAIL);
    v->search.has_unchecked |= c != NULL && spin_has(s, SPIN_C_SET_UP);
    pass_macros(s, &l);
    if (c != NULL)
      supervisor_begin();
  }
  loaded_close(&l);
  return fine;
}

/* Why pan would refuse these flags, or NULL. */
static const char *contradiction(const struct spin *s, const struct spin_search *search) {
  const bool cycles = search->acceptance || search->progress;
  if (spin_number(s, SPIN_PROCESS, 0) != 0)
    return "Cairn supports pan's flag -P only in a replay: processes start in the order of the "
           "text";
  if (spin_has(s, SPIN_PROGRESS) && !spin_has(s, SPIN_NP))
    return "-l is not available: compile pan.c with -DNP";
  if (cycles && (spin_has(s, SPIN_SAFETY) || spin_has(s, SPIN_BFS)))
    return "-a and -l are not available with -DSAFETY or -DBFS: leave out one of them";
  if (spin_has(s, SPIN_FAIR) && !cycles)
    return "-f requires the use of -a or -l";
  if (spin_has(s, SPIN_HASHES) && !spin_has_bit_store(s))
    return "-k is not available: compile pan.c with -DBITSTATE";
  if (spin_has(s, SPIN_RUNS) && !spin_has_bit_store(s))
    return "-R is not available: compile pan.c with -DBITSTATE";
  return NULL;
}

/* With -DL_BOUND, pan's parallel breadth-first search finds short acceptance cycles even
 * without -a. Cairn searches depth-first for all of them. A model without a claim keeps its
 * check for invalid end states, unless -a is given. */
static void imply_cycles(struct verification *v) {
  struct spin *s = v->s;
  if (!spin_has(s, SPIN_BFS_CYCLES) || !spin_has(s, SPIN_BFS) || *s->set[SPIN_BFS] == '\0')
    return;
  if (v->search.claim != NULL)
    s->set[SPIN_ACCEPTANCE] = "";
  if (spin_has(s, SPIN_ACCEPTANCE)) {
    s->set[SPIN_BFS] = s->set[SPIN_SAFETY] = NULL;
  } else if (v->has_accept_labels) {
    puts("warning: with -DL_BOUND and no claim, Cairn checks accept labels only with -a");
    v->search.has_unchecked = true;
  }
}

/* Decides whether cycles are errors. spin -run implies -a if the model may have an acceptance
 * cycle. With -a and any accept label, pan does not report invalid end states (skips_ends).
 * pan's own warnings about cycles go to standard error. */
static bool choose_cycles(struct verification *v) {
  const struct spin *s = v->s;
  imply_cycles(v);
  const bool is_implied = !spin_has(s, SPIN_PAN) && !spin_has(s, SPIN_SAFETY) &&
                          !spin_has(s, SPIN_BFS) && !spin_has(s, SPIN_NO_CLAIM) &&
                          (v->search.claim != NULL || v->has_accept_labels || v->trace_accepts);
  v->search.progress = spin_has(s, SPIN_PROGRESS);
  v->search.acceptance = !spin_has(s, SPIN_NP) && (spin_has(s, SPIN_ACCEPTANCE) || is_implied);
  v->search.skips_ends = v->search.acceptance && v->any_accepts;
  v->search.ignores_cycles = !v->search.acceptance && !v->search.progress &&
                             (v->claim_has_cycles || spin_has(s, SPIN_NP) ||
                              (v->search.claim != NULL && v->has_accept_labels));
  const char *why = contradiction(s, &v->search);
  if (why != NULL) {
    fail_with(SPIN_FAILED, "%s", why);
    return false;
  }
  if (spin_has(s, SPIN_NP) && spin_has(s, SPIN_ACCEPTANCE))
    fputs("warning: -a is disabled by -DNP, ignored\n", stderr);
  if (spin_has(s, SPIN_NP) && !v->search.progress)
    fputs("warning: non-progress claim requires -l flag to fully verify\n", stderr);
  if (v->trace_accepts && v->search.acceptance) {
    puts("warning: Cairn cannot check accept labels in a trace");
    v->search.has_unchecked = true;
  }
  if (v->claim_has_cycles && !v->search.acceptance)
    fputs("warning: never claim + accept labels requires -a flag to fully verify\n", stderr);
  return true;
}

/* ---- the options of a search ---- */

/* Adds the options that say what to check. --claim none would also switch off a trace. The
 * suffix CLAIM_AS_SPIN selects a translation of the formula that follows the same runs as
 * Spin's claim. */
static void add_property(struct verification *v, struct spin_words *words) {
  struct spin *s = v->s;
  const bool is_np = spin_has(s, SPIN_NP), has_claim = v->search.claim != NULL;
  const bool of_labels = v->search.acceptance && v->has_accept_labels;
  if (has_claim)
    spin_add(s, words, "--claim=%s%s", v->search.claim,
             v->claim_is_formula ? CLAIM_AS_SPIN : "");
  else if (of_labels)
    spin_add(s, words, v->search.has_trace ? "--claim=acceptance" : "--claim=none");
  else if (v->has_claims && !v->search.has_trace && spin_has(s, SPIN_NO_CLAIM))
    spin_add(s, words, "--claim=none");
  else if (spin_has(s, SPIN_NO_CLAIM) && !is_np)
    spin_add(s, words, "--property=safety");
  if ((of_labels && !has_claim) || is_np)
    spin_add(s, words, is_np ? "--property=progress" : "--property=acceptance");
  if (spin_has(s, SPIN_FAIR) && (of_labels || is_np || v->claim_has_cycles))
    spin_add(s, words, "--fairness=weak");
  if (spin_has(s, SPIN_NO_XR_XS) || spin_has(s, SPIN_NO_REDUCE))
    spin_add(s, words, "--no-xr-xs");
  if (has_claim || of_labels || is_np)
    return;
  if (spin_has(s, SPIN_NO_ENDS) || v->search.skips_ends)
    spin_add(s, words, "--no-deadlock");
  else if (spin_has(s, SPIN_EMPTY_ENDS))
    spin_add(s, words, "--end-queues=empty");
}

/* ---- the result ---- */

/* pan exits with 0 whatever it has found. Without -e it writes a trail at the last error that
 * -c allows, and with -i at any error. */
static int report(const struct verification *v, const struct spin_result *result,
                  struct spin_log *log) {
  const struct spin *s = v->s;
  const struct outcome *outcome = driver_result(result->driver)->outcome;
  const struct search_result *r = outcome->result;
  const uint64_t errors = spin_has(s, SPIN_SHORTEST) ? 1 : spin_number(s, SPIN_ERRORS, 1);
  const bool has_failed = r == NULL || outcome->verdict == OUTCOME_REJECTED;
  if (result->messages != NULL)
    fputs(result->messages, has_failed ? stderr : stdout);
  if (has_failed)
    return SPIN_FAILED;
  if (v->claim_is_formula)
    printf("pan: ltl formula %s\n", v->search.claim);
  if (result->is_too_deep)
    puts("error: max search depth too small");
  if (r->error.kind != SEARCH_NO_ERROR && log->number == 0)
    spin_log_error(log, outcome->shape, &r->error,
                   r->error.trail.n_events - r->error.trail.n_cycle);
  if (!spin_has(s, SPIN_ALL_TRAILS) && errors > 0 && r->stats.errors >= errors)
    driver_write_trail(result->driver);
  spin_log_print(log);
  if (spin_has(s, SPIN_NO_BOUNDS) && r->error.kind == SEARCH_MODEL_ERROR &&
      outcome->shape->fault[r->error.index].is_index)
    puts("warning: -DNOBOUNDCHECK has no effect: an index out of range is always an error");
  if (result->is_too_deep && spin_has(s, SPIN_DEPTH_IS_ERROR))
    printf("pan:%llu: depth limit reached (at depth %llu)\n",
           (unsigned long long)r->stats.errors + 1, (unsigned long long)r->stats.depth);
  spin_print_summary(s, &v->search, result);
  return 0;
}

/* spin -run stands for the compilation too. There -l implies -DNP, -DNP implies -l unless
 * another search was requested, and a swarm has bit tables and a trail for each process. */
static void imply_flags(struct spin *s) {
  if (spin_has(s, SPIN_SWARM)) {
    s->set[SPIN_STORE] = "bitstate";
    s->set[SPIN_PUT_PID] = "";
    spin_add(s, &s->compiler_words, "-DBITSTATE");
    spin_add(s, &s->compiler_words, "-DPUTPID");
  }
  if (spin_has(s, SPIN_PAN))
    return;
  if (spin_has(s, SPIN_PROGRESS)) {
    s->set[SPIN_NP] = "";
    spin_add(s, &s->compiler_words, "-DNP");
  }
  if (spin_has(s, SPIN_NP) && !spin_has(s, SPIN_ACCEPTANCE) && !spin_has(s, SPIN_SAFETY) &&
      !spin_has(s, SPIN_BFS))
    s->set[SPIN_PROGRESS] = "";
}

/* Scripts count the claims by trying numbers until pan reports one as an error. */
int spin_verify(struct spin *s) {
  struct verification v = {.s = s};
  struct spin_log log = {.s = s, .lock = PTHREAD_MUTEX_INITIALIZER};
  imply_flags(s);
  if (!read_model(&v) || !choose_cycles(&v))
    return SPIN_FAILED;
  if (v.lacks_claim)
    return puts("pan:1: non-existing claim (at depth 0)\n\nWarning: Search not completed\n\n"
                "State-vector 0 byte, depth reached 0, errors: 1") == EOF;
  add_property(&v, &v.search.property);
  clock_watch_signals();
  struct spin_result result = spin_search(s, &v.search, &log);
  const int status = result.driver == NULL ? SPIN_FAILED : report(&v, &result, &log);
  spin_result_close(&result);
  return status;
}
