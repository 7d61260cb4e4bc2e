/* child.c - runs a verification in a child process, which sends its result through a pipe. See
 * child.h. */
#include "cli/check/child.h"

#include "cli/check/remote.h"
#include "driver/driver.h"
#include "driver/job/reporter.h"
#include "driver/load/loader.h"
#include "driver/plan/threads.h"

#include "base/capture.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "base/file.h"
#include "base/process.h"
#include "base/terminal.h"
#include "report/result/asked.h"
#include "report/result/cuts.h"
#include "report/result/expected.h"
#include "report/result/junit.h"
#include "report/result/plan.h"
#include "report/result/profile.h"
#include "report/result/vacuous.h"

#include <assert.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* Passes a request to stop on. A second SIGINT or SIGTERM would kill a child that has had the
 * first one from the terminal. */
enum {
  STOP_SIGNAL = SIGUSR1,
  CORES_SIGNAL = SIGUSR2,
  POLL_MILLISECONDS = 100,
  REMOTE_MILLISECONDS = 1
};

/* ---- in the child ---- */

/* A signal handler can reach nothing else. */
static atomic_bool is_short_of_cores, is_cut_off;

static void on_stop(int number) {
  if (number == CORES_SIGNAL && !atomic_load(&is_short_of_cores))
    return;
  atomic_store(&is_cut_off, number == CORES_SIGNAL);
  clock_request_stop();
}

struct texts {
  struct capture text[CHILD_TEXTS];
  FILE *file[CHILD_TEXTS]; /* their streams */
};

static bool texts_open(struct texts *texts) {
  for (uint32_t i = 0; i < CHILD_TEXTS; i++) {
    if (!capture_open(&texts->text[i]))
      return false;
    texts->file[i] = texts->text[i].out;
  }
  return true;
}

static void send_reply(int to, struct child_head *head, struct texts *texts) {
  FILE *out = fdopen(to, "w");
  for (uint32_t i = 0; i < CHILD_TEXTS; i++) {
    capture_close(&texts->text[i]);
    head->length[i] = texts->text[i].size;
  }
  if (out == NULL)
    return;
  fwrite(head, sizeof *head, 1, out);
  for (uint32_t i = 0; i < CHILD_TEXTS; i++)
    fwrite(texts->text[i].text, 1, texts->text[i].size, out);
  fclose(out);
}

static struct child_head head_of(const struct outcome *outcome) {
  struct child_head head = {.verdict = outcome->verdict,
                            .status = outcome_status(outcome),
                            .searched = outcome->result != NULL,
                            .is_vacuous = outcome->vacuity.n > 0,
                            .is_reduced =
                                outcome->plan != NULL && outcome->plan->reductions != 0,
                            .was_stopped = clock_stop_requested(),
                            .resident = outcome->peak_resident,
                            .seconds = outcome->totals.search_seconds};
  head.skips_deadlocks = outcome_skips_deadlocks(outcome);
  head.stored = head.largest = head.searched ? outcome->result->stats.stored : 0;
  head.states = head.stored == UINT64_MAX ? outcome_states(&outcome->result->stats)
                                          : number_grouped(head.stored);
  for (uint32_t i = 0; i < outcome->n_claims; i++)
    head.largest = MAX_OF(head.largest, outcome->claim[i].stored);
  head.is_abstract = outcome->abstracted != NULL;
  for (uint32_t i = 0; i < outcome->n_claims; i++)
    head.is_abstract |= outcome->claim[i].abstracted != NULL;
  if (head.is_abstract)
    head.largest = head.stored;
  if (outcome->abstracted != NULL)
    head.states = (struct number){"abstract"};
  return head;
}

/* True of the limits that more memory would not have lifted. */
static bool is_set_by_user(enum search_limit limit) {
  return limit == SEARCH_TIME || limit == SEARCH_MAX_STATES || limit == SEARCH_MAX_DEPTH ||
         limit == SEARCH_MAX_VISITS || limit == SEARCH_MAX_ERRORS ||
         limit == SEARCH_FAILED_FAST || limit == SEARCH_SMALL_BUFFERS ||
         limit == SEARCH_INTERRUPTED;
}

/* A model may be rejected for its size. A replay that lacks memory leaves no limit behind. */
static bool may_lack_memory(const struct outcome *outcome) {
  const struct search_result *r = outcome->result;
  if (r == NULL || (outcome->vacuity.lacks_memory && !outcome->vacuity.is_complete))
    return true;
  for (uint32_t i = 0; i < outcome->n_claims; i++) {
    const struct outcome_claim *c = &outcome->claim[i];
    if (c->verdict == OUTCOME_INCONCLUSIVE && !c->is_undecided && !is_set_by_user(c->limit))
      return true;
  }
  const bool is_proof = r->limit == SEARCH_NO_LIMIT && r->verdict == SEARCH_VERIFIED;
  return outcome->verdict == OUTCOME_INCONCLUSIVE && !is_proof && !is_set_by_user(r->limit);
}

static void take_share(const struct child_share *share, struct options *o) {
  struct option_value *memory = &o->value[OPTION_MEMORY], *disk = &o->value[OPTION_DISK];
  if (share->memory == 0)
    return;
  if (!memory->given || memory->number > share->memory)
    memory->number = share->memory;
  *disk = (struct option_value){.given = true, .text = "0"}; /* it would rather run alone */
}

/* Says what a pass does not show. A listed test has chosen its properties on purpose, and
 * `cairn mutate` adds a search for deadlocks. */
static void print_remarks(const struct child *c, const struct outcome *outcome,
                          const struct texts *texts) {
  const bool quiet = c->o->value[OPTION_QUIET].given;
  if (quiet)
    vacuous_print(outcome, "warning: ", false, texts->file[CHILD_MESSAGES]);
  if (c->test_suffix == NULL && c->hooks == NULL) {
    asked_print_goals(outcome, "    ", ASKED_FULL, config_color(c->o, stdout),
                      texts->file[CHILD_REMARKS]);
    cuts_print(outcome, "    ", texts->file[CHILD_REMARKS]);
  }
  asked_print_values(outcome, "    ", ASKED_FULL, texts->file[CHILD_REMARKS]);
  vacuous_print(outcome, "    ", config_color(c->o, stdout), texts->file[CHILD_REMARKS]);
  if (c->test_suffix == NULL && !c->o->value[OPTION_NO_DEADLOCK].given &&
      !(c->hooks != NULL && outcome_skips_deadlocks(outcome)))
    outcome_note_deadlocks(outcome, quiet ? "" : "    ",
                           texts->file[quiet ? CHILD_MESSAGES : CHILD_REMARKS]);
}

static void print_texts(const struct child *c, const struct options *o, struct driver *d,
                        const struct texts *texts) {
  struct outcome outcome = *driver_result(d)->outcome;
  const struct outcome *with_trail = driver_result(d)->with_trail;
  outcome_print_message(with_trail != NULL ? with_trail : &outcome,
                        texts->file[CHILD_SENTENCE]);
  expected_print_unmet(&outcome, "    ", config_color(o, stdout), texts->file[CHILD_UNMET]);
  if (o->problem[0] != '\0')
    fprintf(o->messages, "%s: error: %s\n", c->label, o->problem);
  if (driver_result(d)->trail_command != NULL)
    fputs(driver_result(d)->trail_command, texts->file[CHILD_TRAIL_COMMAND]);
  for (uint32_t i = 0; i < outcome.n_claims; i++)
    if (outcome.claim[i].witness_command != NULL)
      fprintf(texts->file[CHILD_WITNESSES], "    %s\n", outcome.claim[i].witness_command);
  print_remarks(c, &outcome, texts);
  if (c->hooks != NULL)
    return;
  if (o->value[OPTION_VARY].given)
    driver_print_cause(d, texts->file[CHILD_CAUSE]);
  profile_print(&outcome, texts->file[CHILD_PROFILE]);
  profile_print_advice(&outcome, texts->file[CHILD_PROFILE]);
  if (c->wants_json)
    driver_print_json(d, texts->file[CHILD_JSON]);
  outcome.model = c->title;
  junit_write_suite(&outcome, texts->file[CHILD_JUNIT]);
  if (o->value[OPTION_STATS].given)
    driver_print(d, stdout);
  fflush(stdout);
}

/* Only a check that runs alone shows its progress. */
static struct progress_client progress_client_of(const struct child *c) {
  struct progress_client client = {0};
  if ((c->hooks != NULL && c->hooks->prepare != NULL) || c->share.cores > 0)
    return client;
  client.terminal = isatty(STDERR_FILENO) ? stderr : NULL;
  client.log = c->is_served ? NULL : reporter_log_for(c->o, &client);
  return client;
}

/* Checks the model and sends the reply to `to`. */
static void check_one(struct child *c, int to) {
  const double began = clock_now();
  struct texts texts = {0};
  if (!texts_open(&texts))
    return;
  const struct child_hooks hooks = c->hooks != NULL ? *c->hooks : (struct child_hooks){0};
  if (hooks.prepare != NULL && hooks.prepare(c, texts.file)) {
    send_reply(to, &c->head, &texts);
    return;
  }
  struct options o = *c->o;
  o.messages = texts.file[CHILD_MESSAGES];
  o.value[OPTION_JSON] = o.value[OPTION_JUNIT] = (struct option_value){0};
  take_share(&c->share, &o);
  bool has_withheld_trail = false;
  const struct driver_request request = {
      .options = &o,
      .client = progress_client_of(c),
      .mode.input = c->is_served  ? DRIVER_INPUT_MISSING
                    : c->is_first ? DRIVER_INPUT_OWN
                                  : DRIVER_INPUT_SHARED,
      .mode.max_cores = c->share.cores,
      .mode.is_short_of_cores = &is_short_of_cores,
      .mode.withheld_trail = c->share.withholds_trails ? &has_withheld_trail : NULL,
      .writes_trail = hooks.prepare == NULL && c->test_suffix == NULL && !c->is_trial,
      .mode.skips_plain_check = c->is_trial || c->skips_shortening,
      .mode.skips_shortening = c->skips_shortening,
      .mode.test_suffix = c->test_suffix};
  clock_watch_signals();
  struct driver *d = driver_run(&request);
  if (d == NULL)
    return;
  const struct outcome *outcome = driver_result(d)->outcome;
  struct child_head head = head_of(outcome);
  head.may_lack_memory = may_lack_memory(outcome);
  head.has_withheld_trail = has_withheld_trail;
  head.was_cut_off = atomic_load(&is_cut_off);
  print_texts(c, &o, d, &texts);
  if (hooks.describe != NULL)
    hooks.describe(c, d, texts.file);
  struct arena *inputs = c->lists_inputs ? driver_inputs(d) : NULL;
  if (inputs != NULL)
    remote_list_inputs(inputs, texts.file[CHILD_INPUTS]);
  head.is_void = c->lists_inputs && inputs == NULL;
  head.elapsed = clock_now() - began;
  send_reply(to, &head, &texts);
  driver_close(d);
}

/* ---- replies ---- */

void child_stop(struct child *c) {
  const bool was_stopped = c->is_stopped;
  c->is_stopped = true;
  if (c->rank == 0)
    kill(c->pid, STOP_SIGNAL);
  else if (!was_stopped)
    remote_send(c->ranks, c->rank, REMOTE_STOP);
}

void child_stop_if_short_of_cores(const struct child *c) {
  assert(c->rank == 0);
  kill(c->pid, CORES_SIGNAL);
}

/* Returns the position of a child of this process that is over, or else n. */
static uint32_t await_own(struct child *const *running, uint32_t n, int milliseconds) {
  struct pollfd reply[THREADS_MAX];
  uint32_t position[THREADS_MAX], n_own = 0;
  for (uint32_t i = 0; i < n; i++)
    if (running[i]->rank == 0) {
      assert(n_own < THREADS_MAX);
      position[n_own] = i;
      reply[n_own++] = (struct pollfd){.fd = running[i]->reply, .events = POLLIN};
    }
  poll(reply, n_own, milliseconds);
  for (uint32_t k = 0; k < n_own; k++)
    if (reply[k].revents != 0)
      return position[k];
  return n;
}

/* Likewise for the checks of other ranks. */
static uint32_t await_remote(struct ranks *ranks, struct child *const *running, uint32_t n) {
  struct ranks_message message;
  if (!ranks->fetch(ranks, RANKS_WORK, 0, &message))
    return n;
  uint32_t i = 0;
  while (running[i]->rank != message.from)
    i++;
  running[i]->message = message;
  return i;
}

uint32_t child_await_any(struct child *const *running, uint32_t n) {
  struct ranks *ranks = NULL;
  for (uint32_t i = 0; i < n; i++) {
    if (running[i]->message.bytes != NULL)
      return i;
    if (clock_stop_requested())
      child_stop(running[i]);
    ranks = running[i]->rank > 0 ? running[i]->ranks : ranks;
  }
  if (ranks == NULL)
    return await_own(running, n, POLL_MILLISECONDS);
  uint32_t over = n;
  for (int waited = 0; over == n && waited < POLL_MILLISECONDS; waited += REMOTE_MILLISECONDS) {
    over = await_remote(ranks, running, n);
    over = over < n ? over : await_own(running, n, REMOTE_MILLISECONDS);
  }
  return over;
}

void child_show_progress(const char *line) {
  if (!terminal_is(stderr))
    return;
  fprintf(stderr, "\r%.*s\033[K", (int)terminal_columns(stderr) - 1, line);
  fflush(stderr);
}

static bool read_all(int from, void *to, uint64_t bytes) {
  return file_read_bytes(from, to, bytes) == (int64_t)bytes;
}

static bool receive(struct arena *arena, int from, struct child *reply) {
  if (!read_all(from, &reply->head, sizeof reply->head))
    return false;
  for (uint32_t i = 0; i < CHILD_TEXTS; i++) {
    char *text = arena_alloc(arena, reply->head.length[i] + 1);
    if (!read_all(from, text, reply->head.length[i]))
      return false;
    text[reply->head.length[i]] = '\0';
    reply->text[i] = text;
  }
  return true;
}

/* Fills in the reply of a child that ended without sending one. */
static void set_missing_reply(struct arena *arena, struct child *reply, int status) {
  reply->head = (struct child_head){
      .verdict = OUTCOME_INCONCLUSIVE, .status = EXIT_INCONCLUSIVE, .may_lack_memory = true};
  for (uint32_t i = 0; i < CHILD_TEXTS; i++)
    reply->text[i] = "";
  reply->text[CHILD_SENTENCE] =
      WIFSIGNALED(status)
          ? arena_printf(arena, "the check was killed by signal %d: check this model alone",
                         WTERMSIG(status))
          : "the check ended unexpectedly: check this model alone";
  const struct outcome lost = {.version = CAIRN_VERSION,
                               .model = reply->o->operand[0],
                               .verdict = OUTCOME_INCONCLUSIVE,
                               .reason = reply->text[CHILD_SENTENCE]};
  char *json = outcome_text(&lost, outcome_write_json);
  if (json == NULL)
    arena_fail(arena);
  reply->text[CHILD_JSON] = arena_printf(arena, "%s", json);
  free(json);
}

/* The child's title goes before the messages that lack a position. */
void child_show_messages(const struct child *reply) {
  static const char *const kind[] = {"error: ", "warning: ", "note: "};
  for (const char *line = reply->text[CHILD_MESSAGES]; *line != '\0';) {
    const size_t n = strcspn(line, "\n");
    for (uint32_t i = 0; i < COUNT_OF(kind); i++)
      if (strncmp(line, kind[i], strlen(kind[i])) == 0 &&
          strncmp(line + strlen(kind[i]), reply->title, strlen(reply->title)) != 0)
        fprintf(stderr, "%s: ", reply->title);
    fprintf(stderr, "%.*s\n", (int)n, line);
    line += n + (line[n] == '\n' ? 1 : 0);
  }
}

/* The two signals are blocked until the child has its handler. */
static pid_t start_child(void) {
  const struct sigaction action = {.sa_handler = on_stop, .sa_flags = SA_RESTART};
  sigset_t stop, before;
  sigemptyset(&stop);
  sigaddset(&stop, STOP_SIGNAL);
  sigaddset(&stop, CORES_SIGNAL);
  sigprocmask(SIG_BLOCK, &stop, &before);
  const pid_t child = process_fork();
  if (child == 0) {
    sigaction(STOP_SIGNAL, &action, NULL);
    sigaction(CORES_SIGNAL, &action, NULL);
  }
  sigprocmask(child == 0 ? SIG_UNBLOCK : SIG_SETMASK, child == 0 ? &stop : &before, NULL);
  return child;
}

/* Copies what the check needs, and frees the arena of the whole batch. */
static struct child *detach(const struct child *c, struct arena *batch) {
  struct arena *own = arena_open(arena_budget(batch), BUDGET_OTHER);
  if (own == NULL)
    _exit(EXIT_INCONCLUSIVE);
  struct child *copy = ARENA_NEW(own, struct child);
  *copy = *c;
  copy->o = options_copy(c->o, own);
  copy->title = arena_printf(own, "%s", c->title);
  copy->label = arena_printf(own, "%s", c->label);
  copy->words = copy->command = NULL;
  if (c->test_suffix != NULL)
    copy->test_suffix = arena_printf(own, "%s", c->test_suffix);
  arena_close(batch);
  budget_trim();
  return copy;
}

bool child_start(struct child *c, struct arena *batch) {
  int ends[2];
  c->is_stopped = false;
  if (c->rank > 0)
    return remote_request(c);
  if (pipe(ends) != 0)
    return false;
  fflush(NULL);
  c->pid = start_child();
  c->reply = ends[0];
  if (c->pid <= 0)
    close(ends[0]);
  if (c->pid == 0) {
    check_one(batch != NULL ? detach(c, batch) : c, ends[1]);
    _exit(0);
  }
  close(ends[1]);
  return c->pid > 0;
}

static void finish_own(struct child *c, struct arena *arena) {
  const bool received = receive(arena, c->reply, c);
  close(c->reply);
  const int status = process_wait(c->pid, NULL);
  if (!received)
    set_missing_reply(arena, c, status);
}

/* A model may have been rejected for a file that its rank lacks. The files of a check with
 * hooks come with the request, except for the headers of C code. */
static void finish_remote(struct child *c, struct arena *arena) {
  const struct ranks_message message = c->message;
  c->message = (struct ranks_message){0};
  remote_read_reply(&message, c, arena);
  free(message.bytes);
  const bool reads_files = c->hooks == NULL || c->o->value[OPTION_ALLOW_C].given;
  c->head.is_void |= (reads_files && c->head.verdict == OUTCOME_REJECTED) ||
                     !remote_has_same_inputs(c->text[CHILD_INPUTS], arena);
}

void child_finish(struct child *c, struct arena *arena) {
  while (child_await_any(&c, 1) != 0)
    continue;
  if (c->rank == 0)
    finish_own(c, arena);
  else
    finish_remote(c, arena);
  if (c->head.was_stopped && !c->head.was_cut_off && !c->is_stopped)
    clock_request_stop();
}
