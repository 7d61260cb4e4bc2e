/* verify.c - `cairn spin` as pan and as spin -run: turns the settings parsed from Spin's flags
 * into a request to the driver, which runs the verification.
 *
 * As in pan, one claim runs, and cycles are errors only with -a or -l. The accept labels of
 * processes count as the claim's own.
 *
 * s->set[] holds the value of each flag, and spin_has() tests whether it was given. SPIN_PAN
 * means that Cairn was called by a compiled pan.c, SPIN_NP is -DNP, and SPIN_PROGRESS is -l.
 * The request is built as the words of a `cairn check` command line. A trace is Promela's trace
 * assertion.
 */
#include "cli/spin/spin.h"

#include "driver/driver.h"
#include "driver/load/loader.h"
#include "options/errors.h"

#include "base/clock.h"
#include "base/machine.h"
#include "ir/embedded.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct verification {
  struct spin *s;
  struct spin_search search;
  /* Facts about the model. It `writes_trails` if its embedded C calls putrail(). */
  bool has_claims, has_trace, has_accept_labels, claim_has_cycles, writes_trails;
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

/* Warns of properties that pan would check and Cairn cannot. Returns how many of them are
 * claims. */
static uint32_t warn_unchecked(struct verification *v, const struct ir_model *model,
                               bool needs_claims) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < model->n_unchecked; i++) {
    const bool is_claim = model->unchecked[i].kind == TS_UNCHECKED_CLAIM;
    n += is_claim;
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
  const struct claim *named = name == NULL ? NULL : named_claim(l->model, name);
  const bool has_none = spin_has(s, SPIN_NO_CLAIM) || spin_has(s, SPIN_NP);
  uint32_t n = warn_unchecked(v, l->model, !has_none && named == NULL);
  for (uint32_t i = 0; i < l->model->claims.n; i++) {
    const struct claim *c = &l->model->claims.at[i];
    v->has_accept_labels |= c->kind == CLAIM_ACCEPTANCE;
    v->any_accepts |= c->kind == CLAIM_ACCEPTANCE || c->kind == CLAIM_FORMULA ||
                      (c->kind == CLAIM_NEVER && c->has_cycles);
    n += !claim_is_label(c);
  }
  v->has_claims = n > 0;
  if (has_none)
    return true;
  if (named != NULL)
    claim = named;
  else if (name != NULL && n > 1)
    return !fail_with(SPIN_FAILED,
                      "cannot find claim '%.200s': cairn spin -a lists the formulas", name);
  else if (name != NULL)
    printf("warning: %s claim defined, -N ignored\n", n == 1 ? "only one" : "no");
  if (claim != NULL) {
    v->search.claim = arena_printf(s->arena, "%s", claim->name);
    v->claim_has_cycles = claim->has_cycles;
    v->claim_is_formula = claim->kind == CLAIM_FORMULA;
  }
  return true;
}

static bool read_model(struct verification *v) {
  struct spin *s = v->s;
  struct loaded l;
  const bool fine = spin_parse(s, &l, false) && choose_claim(v, &l);
  if (fine) {
    const struct ir_embedded *c = l.model->embedded;
    v->has_trace = l.model->trace != NULL;
    v->trace_accepts = v->has_trace && l.model->trace->has_accept_label;
    v->writes_trails = c != NULL && (c->uses & IR_PUTRAIL);
    for (; c == NULL && s->c_macros.n > 0; s->c_macros.n--) {
      fputs("warning: ", stderr);
      fail_print_clean(stderr, strchr(s->c_macros.at[s->c_macros.n - 1], '=') + 1);
      fputs(" has no effect: macros for the model go before -run\n", stderr);
    }
  }
  loaded_close(&l);
  return fine;
}

static bool has_bit_store(const struct spin *s) {
  return spin_has(s, SPIN_STORE) && strcmp(s->set[SPIN_STORE], "bitstate") == 0;
}

/* Why pan would refuse these flags, or NULL. */
static const char *contradiction(const struct spin *s, const struct spin_search *search) {
  const bool cycles = search->acceptance || search->progress;
  if (spin_has(s, SPIN_PROGRESS) && !spin_has(s, SPIN_NP))
    return "-l is not available: compile pan.c with -DNP";
  if (cycles && (spin_has(s, SPIN_SAFETY) || spin_has(s, SPIN_BFS)))
    return "-a and -l are not available with -DSAFETY or -DBFS: leave out one of them";
  if (spin_has(s, SPIN_FAIR) && !cycles)
    return "-f requires the use of -a or -l";
  if (spin_has(s, SPIN_HASHES) && !has_bit_store(s))
    return "-k is not available: compile pan.c with -DBITSTATE";
  return NULL;
}

/* Decides whether cycles are errors. spin -run implies -a if the model may have an acceptance
 * cycle. With -a and any accept label, pan does not report invalid end states (skips_ends). */
static bool choose_cycles(struct verification *v) {
  const struct spin *s = v->s;
  const bool is_implied = !spin_has(s, SPIN_PAN) && !spin_has(s, SPIN_SAFETY) &&
                          !spin_has(s, SPIN_BFS) && !spin_has(s, SPIN_NO_CLAIM) &&
                          (v->search.claim != NULL || v->has_accept_labels || v->trace_accepts);
  v->search.progress = spin_has(s, SPIN_PROGRESS);
  v->search.acceptance = !spin_has(s, SPIN_NP) && (spin_has(s, SPIN_ACCEPTANCE) || is_implied);
  v->search.skips_ends = v->search.acceptance && v->any_accepts;
  const char *why = contradiction(s, &v->search);
  if (why != NULL)
    return !fail_with(SPIN_FAILED, "%s", why);
  if (spin_has(s, SPIN_NP) && spin_has(s, SPIN_ACCEPTANCE))
    puts("warning: -a is disabled by -DNP, ignored");
  if (spin_has(s, SPIN_NP) && !v->search.progress)
    puts("warning: non-progress claim requires -l flag to fully verify");
  if (v->trace_accepts && v->search.acceptance) {
    puts("warning: Cairn cannot check accept labels in a trace");
    v->search.has_unchecked = true;
  }
  if (v->claim_has_cycles && !v->search.acceptance)
    puts("warning: never claim + accept labels requires -a flag to fully verify");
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
    spin_add(s, words, v->has_trace ? "--claim=acceptance" : "--claim=none");
  else if (v->has_claims && !v->has_trace && spin_has(s, SPIN_NO_CLAIM))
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

static void add_limits(struct spin *s, struct spin_words *words) {
  const unsigned long long errors = spin_number(s, SPIN_ERRORS, 1);
  const unsigned long long megabytes = spin_number(s, SPIN_MEGABYTES, 0);
  if (spin_has(s, SPIN_ALL_TRAILS))
    spin_add(s, words, "--all-trails");
  if (errors == 0)
    spin_add(s, words, "--keep-going");
  else if (errors > 1 || spin_has(s, SPIN_ALL_TRAILS))
    spin_add(s, words, "--max-errors=%llu", errors);
  if (megabytes > 0 && megabytes < machine_free_memory("") >> 20)
    spin_add(s, words, "--memory=%lluM", megabytes);
  if (spin_number(s, SPIN_MINUTES, 0) > 0)
    spin_add(s, words, "--time=%.0f", 60.0 * (double)spin_number(s, SPIN_MINUTES, 0));
  if (spin_has(s, SPIN_CORES))
    spin_add(s, words, "--threads=%s", s->set[SPIN_CORES]);
  if (spin_has(s, SPIN_SEED))
    spin_add(s, words, "--seed=%s", s->set[SPIN_SEED]);
}

/* Numbered trails come from one depth-first search, so that they are the runs that pan finds.
 * Breadth-first search would fill a bit table before it gets deep, so -i does not ask for it
 * there. */
static void add_order(struct verification *v, struct spin_words *words) {
  struct spin *s = v->s;
  const bool numbers = spin_has(s, SPIN_ALL_TRAILS) || v->writes_trails;
  const bool cycles = v->search.acceptance || v->search.progress;
  if (!numbers)
    spin_add(s, words, "--plan=auto");
  if (!numbers && spin_has(s, SPIN_NO_REDUCE))
    spin_add(s, words, "--reduce=none");
  if ((spin_has(s, SPIN_BFS) || (spin_has(s, SPIN_SHORTEST) && !has_bit_store(s))) && !cycles)
    spin_add(s, words, "--order=bfs");
  else if (numbers)
    spin_add(s, words, "--order=dfs");
}

/* pan has 3 hash functions unless -k says otherwise. */
static void add_store(struct spin *s, struct spin_words *words) {
  if (!has_bit_store(s))
    spin_add(s, words, "--store=%s", s->set[SPIN_STORE]);
  else
    spin_add(s, words, "--store=bitstate:%llu,%llu",
             (unsigned long long)spin_number(s, SPIN_HASHES, 3),
             (unsigned long long)spin_table_bytes(s));
}

/* ---- searching ---- */

static void print_written(const char *path) {
  fputs("pan: wrote ", stdout);
  fail_print_clean(stdout, path);
  fputc('\n', stdout);
}

/* Builds the command line and runs the driver. NULL after a message. */
static struct driver *search_with(struct verification *v, FILE *messages) {
  struct spin *s = v->s;
  struct spin_words words = spin_command(s, "check");
  add_property(v, &words);
  add_limits(s, &words);
  add_order(v, &words);
  if (spin_has(s, SPIN_STORE))
    add_store(s, &words);
  struct options *o = spin_options(s, words, NULL);
  if (o == NULL)
    return NULL;
  o->messages = messages;
  const struct driver_request request = {
      .options = o,
      .host.terminal = isatty(STDERR_FILENO) ? stderr : NULL,
      .mode = {.skips_cycles = !v->search.acceptance && !v->search.progress,
               .trail_stem = source_base_name(s->model),
               .trail_suffix = spin_has(s, SPIN_SUFFIX) ? s->set[SPIN_SUFFIX] : "trail",
               .trail_written = print_written}};
  struct driver *d = driver_run(&request);
  o->messages = stderr;
  if (d == NULL)
    fail_with(SPIN_FAILED, "out of memory");
  return d;
}

/* If the storage flag cannot be combined with the other flags, the search is repeated with the
 * exact default store. */
static struct driver *search(struct verification *v) {
  struct spin *s = v->s;
  char *messages = NULL;
  size_t size = 0;
  FILE *buffer = spin_has(s, SPIN_STORE) ? open_memstream(&messages, &size) : NULL;
  struct driver *d = search_with(v, buffer != NULL ? buffer : stderr);
  if (buffer == NULL)
    return d;
  const bool is_refused = d != NULL && driver_result(d)->outcome->verdict == OUTCOME_REJECTED;
  if (fclose(buffer) == 0 && !is_refused)
    fputs(messages, stderr);
  free(messages);
  if (!is_refused)
    return d;
  driver_close(d);
  s->set[SPIN_STORE] = NULL;
  d = search_with(v, stderr);
  if (d != NULL && driver_result(d)->outcome->verdict != OUTCOME_REJECTED)
    fputs("note: the storage flag cannot be combined with this search, so the exact default "
          "store was used\n",
          stderr);
  return d;
}

/* pan exits with 0 whatever it has found. Without -e it writes a trail at the last error that
 * -c allows, and with -i at any error. */
static int report(const struct verification *v, struct driver *d) {
  const struct outcome *outcome = driver_result(d)->outcome;
  const uint64_t errors = spin_has(v->s, SPIN_SHORTEST) ? 1 : spin_number(v->s, SPIN_ERRORS, 1);
  if (outcome->result == NULL || outcome->verdict == OUTCOME_REJECTED)
    return SPIN_FAILED;
  spin_print_error(outcome);
  if (!spin_has(v->s, SPIN_ALL_TRAILS) && errors > 0 && outcome->result->stats.errors >= errors)
    driver_write_trail(d);
  spin_print_summary(v->s, &v->search, outcome);
  return 0;
}

/* Verifies as pan would, and returns the exit status. Under spin -run, which stands for the
 * compilation too, -l implies -DNP, and -DNP implies -l unless another search was requested. */
int spin_verify(struct spin *s) {
  struct verification v = {.s = s};
  if (spin_has(s, SPIN_PROGRESS) && !spin_has(s, SPIN_PAN))
    s->set[SPIN_NP] = "";
  if (spin_has(s, SPIN_NP) && !spin_has(s, SPIN_PAN) && !spin_has(s, SPIN_ACCEPTANCE) &&
      !spin_has(s, SPIN_SAFETY) && !spin_has(s, SPIN_BFS))
    s->set[SPIN_PROGRESS] = "";
  if (!read_model(&v) || !choose_cycles(&v))
    return SPIN_FAILED;
  if (spin_has(s, SPIN_ALL_TRAILS) || spin_number(s, SPIN_ERRORS, 1) > 1 || v.writes_trails)
    s->set[SPIN_CORES] = NULL; /* errors and trails are numbered by one thread */
  clock_watch_signals();
  struct driver *d = search(&v);
  const int status = d == NULL ? SPIN_FAILED : report(&v, d);
  driver_close(d);
  return status;
}
