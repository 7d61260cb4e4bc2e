/* mpi.c - ranks.h over MPI, as a module that ranks.c loads on demand. It needs nothing else of
 * Cairn, so that a site can compile it for its own MPI library.
 *
 * Operations are non-blocking, and are polled: the blocking calls of most libraries spin, and a
 * rank may wait for hours while rank 0 searches alone. MPI's default error handler ends all
 * ranks, so no result is tested.
 */
#include "ranks.h"

#include <limits.h>
#include <mpi.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum {
  MERGE_BYTES = 1 << 20, /* at once, which bounds the library's temporary buffers */
  SLEEP_PART = 32, /* a sleep is this part of the time waited so far, which bounds the delay */
  POLLS = 16,      /* between two sleeps; a collective takes one step in each */
  SWAP_TAG = 0,
  FIRST_CHANNEL_TAG = 1
};

static const double SPIN_SECONDS = 0.002, LONGEST_SLEEP = 0.005;

struct posted { /* a message that is being sent */
  struct posted *next;
  MPI_Request request;
  char bytes[];
};

struct group {
  struct ranks ranks; /* must be first */
  MPI_Comm comm;
  struct ranks_member *member;
  struct posted *posted;
  MPI_Request request[]; /* a receive and a send for each rank */
};

/* Held during each call of MPI, and during fork(), so that a child inherits no lock of the
 * library's. */
static pthread_mutex_t mpi_lock = PTHREAD_MUTEX_INITIALIZER;

static void lock(void) {
  pthread_mutex_lock(&mpi_lock);
}

static void unlock(void) {
  pthread_mutex_unlock(&mpi_lock);
}

static struct group *group_of(struct ranks *ranks) {
  return (struct group *)ranks;
}

static _Noreturn void give_up(const char *why) {
  fprintf(stderr, "error: %s\n", why);
  MPI_Abort(MPI_COMM_WORLD, 3);
  _Exit(3);
}

static void *allocate(size_t bytes) {
  void *block = malloc(bytes > 0 ? bytes : 1);
  if (block == NULL)
    give_up("a rank has no memory for its messages");
  return block;
}

static int count_of(size_t bytes) {
  if (bytes > INT_MAX)
    give_up("a message between two ranks exceeds 2 GiB");
  return (int)bytes;
}

/* ---- waiting ---- */

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (double)time.tv_sec + 1e-9 * (double)time.tv_nsec;
}

static void rest(double waited) {
  const double part = waited / SLEEP_PART,
               seconds = part < LONGEST_SLEEP ? part : LONGEST_SLEEP;
  if (waited > SPIN_SECONDS)
    nanosleep(&(struct timespec){.tv_nsec = (long)(seconds * 1e9)}, NULL);
}

/* NOLINTBEGIN(clang-analyzer-optin.mpi.MPI-Checker): it does not know MPI_Test() */

/* Testing one request advances them all. */
static void wait_for(MPI_Request *request, int n) {
  const double began = now();
  for (int n_done = 0;; rest(now() - began)) {
    lock();
    for (int polls = 0; polls < POLLS && n_done < n;) {
      int is_done = 0;
      MPI_Test(&request[n_done], &is_done, MPI_STATUS_IGNORE);
      if (is_done)
        n_done++;
      else
        polls++;
    }
    unlock();
    if (n_done == n)
      return;
  }
}

/* ---- rounds ---- */

static MPI_Request *requests(struct ranks *ranks, uint32_t other) {
  return group_of(ranks)->request + 2 * (size_t)other;
}

static void swap(struct ranks *ranks, uint32_t other, const void *out, size_t bytes, void *in,
                 size_t capacity) {
  MPI_Request *request = requests(ranks, other);
  MPI_Comm comm = group_of(ranks)->comm;
  lock();
  MPI_Irecv(in, count_of(capacity), MPI_BYTE, (int)other, SWAP_TAG, comm, &request[0]);
  MPI_Isend(out, count_of(bytes), MPI_BYTE, (int)other, SWAP_TAG, comm, &request[1]);
  unlock();
}

/* Waits for the send as well: a long message advances only while its sender is in MPI, so the
 * other rank would otherwise wait until this one has expanded its states. */
static void await(struct ranks *ranks, uint32_t other) {
  wait_for(requests(ranks, other), 2);
}

static void finish(struct ranks *ranks) {
  wait_for(requests(ranks, 0), 2 * (int)ranks->n);
}

static void merge(struct ranks *ranks, void *bytes, size_t n) {
  for (size_t at = 0; at < n; at += MERGE_BYTES) {
    MPI_Request request;
    lock();
    MPI_Iallreduce(MPI_IN_PLACE, (char *)bytes + at,
                   count_of(n - at < MERGE_BYTES ? n - at : MERGE_BYTES), MPI_BYTE, MPI_BOR,
                   group_of(ranks)->comm, &request);
    unlock();
    wait_for(&request, 1);
  }
}

/* ---- single messages ---- */

/* Frees the messages that have left. The caller has the lock. */
static void sweep_posted(struct group *g) {
  for (struct posted **link = &g->posted; *link != NULL;) {
    struct posted *message = *link;
    int has_left = 0;
    MPI_Test(&message->request, &has_left, MPI_STATUS_IGNORE);
    if (has_left) {
      *link = message->next;
      free(message);
    } else {
      link = &message->next;
    }
  }
}

static void post(struct ranks *ranks, uint32_t to, enum ranks_channel channel,
                 const void *bytes, size_t n) {
  struct group *g = group_of(ranks);
  struct posted *message = allocate(sizeof *message + n);
  memcpy(message->bytes, bytes, n);
  lock();
  MPI_Isend(message->bytes, count_of(n), MPI_BYTE, (int)to, FIRST_CHANNEL_TAG + (int)channel,
            g->comm, &message->request);
  message->next = g->posted;
  g->posted = message;
  unlock();
}

/* Starts to receive a message, if one has come. */
static bool probe(struct group *g, int tag, struct ranks_message *message,
                  MPI_Request *request) {
  MPI_Status status;
  int has_come = 0, size = 0;
  lock();
  sweep_posted(g);
  for (int i = 0; i < POLLS && !has_come; i++)
    MPI_Iprobe(MPI_ANY_SOURCE, tag, g->comm, &has_come, &status);
  if (has_come) {
    MPI_Get_count(&status, MPI_BYTE, &size);
    *message = (struct ranks_message){.from = (uint32_t)status.MPI_SOURCE,
                                      .size = (size_t)size,
                                      .bytes = allocate((size_t)size)};
    MPI_Irecv(message->bytes, size, MPI_BYTE, status.MPI_SOURCE, tag, g->comm, request);
  }
  unlock();
  return has_come != 0;
}

static bool fetch(struct ranks *ranks, enum ranks_channel channel, double seconds,
                  struct ranks_message *message) {
  const double began = now();
  MPI_Request request;
  while (!probe(group_of(ranks), FIRST_CHANNEL_TAG + (int)channel, message, &request)) {
    const double waited = now() - began;
    if (waited >= seconds)
      return false;
    rest(waited);
  }
  wait_for(&request, 1);
  return true;
}

/* ---- groups ---- */

#if defined(MPICH_NUMVERSION) && MPICH_NUMVERSION < 40200000
enum { FINALIZE_PAUSE_NANOSECONDS = 100000000, FINALIZE_SECONDS = 30 };

static void *end_stuck_rank(void *unused) {
  (void)unused;
  for (const double began = now(); now() - began < FINALIZE_SECONDS;)
    nanosleep(&(struct timespec){.tv_sec = 1}, NULL);
  fputs("error: MPI_Finalize() hangs; the report stands, but use MPICH 4.2 or later\n", stderr);
  _Exit(3);
}

/* In MPI_Finalize() over UCX, a rank flushes its connections, and then stops answering. Another
 * rank whose own flush comes later waits forever. So none may answer before it has begun to
 * finalise: they meet twice, which ends at nearly the same time, and then pause. */
static void prepare_to_finalize(struct ranks *world) {
  bool has_other_host = false;
  for (uint32_t i = 0; i < world->n; i++)
    has_other_host |= world->member[i].host != 0;
  if (!has_other_host)
    return;
  uint8_t nothing = 0;
  merge(world, &nothing, sizeof nothing);
  merge(world, &nothing, sizeof nothing);
  nanosleep(&(struct timespec){.tv_nsec = FINALIZE_PAUSE_NANOSECONDS}, NULL);
  pthread_t watchdog;
  if (pthread_create(&watchdog, NULL, end_stuck_rank, NULL) == 0)
    pthread_detach(watchdog);
}
#else
static void prepare_to_finalize(struct ranks *world) {
  (void)world;
}
#endif

static void close_group(struct ranks *ranks) {
  struct group *g = group_of(ranks);
  for (struct posted *message = g->posted, *next; message != NULL; message = next) {
    next = message->next;
    wait_for(&message->request, 1);
    free(message);
  }
  if (g->comm == MPI_COMM_WORLD)
    prepare_to_finalize(ranks);
  lock();
  if (g->comm == MPI_COMM_WORLD)
    MPI_Finalize();
  else
    MPI_Comm_free(&g->comm);
  unlock();
  free(g->member);
  free(g);
}

/* NOLINTEND(clang-analyzer-optin.mpi.MPI-Checker) */

static void abort_job(struct ranks *ranks, int status) {
  (void)ranks;
  lock();
  MPI_Abort(MPI_COMM_WORLD, status);
  unlock();
}

/* `model` has the functions. */
static struct ranks *open_group(MPI_Comm comm, const struct ranks *model,
                                const struct ranks_member *own) {
  int me = 0, n = 1;
  MPI_Comm_rank(comm, &me);
  MPI_Comm_size(comm, &n);
  struct group *g = allocate(sizeof *g + 2 * (size_t)n * sizeof(MPI_Request));
  *g = (struct group){
      .ranks = *model, .comm = comm, .member = allocate((size_t)n * sizeof *own)};
  g->ranks.me = (uint32_t)me;
  g->ranks.n = (uint32_t)n;
  g->ranks.member = g->member;
  MPI_Allgather(own, sizeof *own, MPI_BYTE, g->member, sizeof *own, MPI_BYTE, comm);
  for (int i = 0; i < 2 * n; i++)
    g->request[i] = MPI_REQUEST_NULL;
  return &g->ranks;
}

/* MPI_Comm_split() blocks, so all ranks meet first. */
static struct ranks *subset(struct ranks *ranks, bool is_member) {
  MPI_Comm comm = MPI_COMM_NULL;
  uint8_t nothing = 0;
  merge(ranks, &nothing, sizeof nothing);
  lock();
  MPI_Comm_split(group_of(ranks)->comm, is_member ? 0 : MPI_UNDEFINED, (int)ranks->me, &comm);
  struct ranks *members = is_member ? open_group(comm, ranks, &ranks->member[ranks->me]) : NULL;
  unlock();
  return members;
}

static struct ranks_member describe_self(void) {
  struct ranks_member self = {0};
  char name[MPI_MAX_PROCESSOR_NAME] = "";
  MPI_Comm host;
  int me = 0, lowest = 0, length = 0;
  MPI_Comm_rank(MPI_COMM_WORLD, &me);
  MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, 0, MPI_INFO_NULL, &host);
  MPI_Allreduce(&me, &lowest, 1, MPI_INT, MPI_MIN, host);
  MPI_Comm_free(&host);
  MPI_Get_processor_name(name, &length);
  self.number = (uint32_t)me;
  self.host = (uint32_t)lowest;
  snprintf(self.host_name, sizeof self.host_name, "%.*s", (int)sizeof self.host_name - 1, name);
  return self;
}

static struct ranks *open_world(void) {
  int level = MPI_THREAD_SINGLE;
  /* Without a launcher, Open MPI would start a daemon for processes that we never spawn. */
  setenv("OMPI_MCA_ess_singleton_isolated", "1", 0);
  MPI_Init_thread(NULL, NULL, MPI_THREAD_SERIALIZED, &level);
  if (level < MPI_THREAD_FUNNELED) { /* threads exist, such as one for the compiler */
    MPI_Finalize();
    return NULL;
  }
  pthread_atfork(lock, unlock, unlock);
  const struct ranks model = {.allows_threads = level >= MPI_THREAD_SERIALIZED,
                              .swap = swap,
                              .await = await,
                              .finish = finish,
                              .merge = merge,
                              .post = post,
                              .fetch = fetch,
                              .subset = subset,
                              .close = close_group,
                              .abort = abort_job};
  const struct ranks_member self = describe_self();
  return open_group(MPI_COMM_WORLD, &model, &self);
}

__attribute__((visibility("default")))
const struct ranks_module cairn_ranks = {RANKS_ABI, open_world};
