/* serve.c - see serve.h. */
#include "cli/check/serve.h"

#include "cli/check/remote.h"

#include <stdlib.h>

static const double IDLE_SECONDS = 1;

/* Rank 0 sends only stops while the check runs. */
static void await_check(struct ranks *ranks, struct child *c) {
  struct ranks_message message;
  while (child_await_any(&c, 1) != 0)
    if (ranks->fetch(ranks, RANKS_WORK, 0, &message)) {
      free(message.bytes);
      child_stop(c);
    }
}

/* A trail in another folder than that of rank 0 would be lost to the user. */
static bool run_check(const struct cluster *cluster, struct child *c, struct arena *arena) {
  c->share.cores = 1;
  c->share.memory = cluster->memory;
  c->share.withholds_trails |= !cluster->sees_folder;
  c->lists_inputs = c->is_served = true;
  if (!child_start(c, NULL))
    return false;
  await_check(cluster->ranks, c);
  child_finish(c, arena);
  return remote_reply(cluster->ranks, c);
}

static bool serve_all(const struct cluster *cluster, const struct child_hooks *hooks,
                      struct arena *outer) {
  bool fine = true;
  for (enum remote_verb verb = REMOTE_STOP; fine && verb != REMOTE_DISMISS;) {
    struct ranks_message message;
    if (!cluster->ranks->fetch(cluster->ranks, RANKS_WORK, IDLE_SECONDS, &message))
      continue;
    struct arena *arena = arena_open_nested(outer);
    struct child c;
    verb = remote_read(&message, &c, arena);
    free(message.bytes);
    if (verb == REMOTE_CHECK || verb == REMOTE_CHECK_WITH_HOOKS) {
      c.hooks = verb == REMOTE_CHECK_WITH_HOOKS ? hooks : NULL;
      fine = run_check(cluster, &c, arena);
    }
    arena_close(arena);
  }
  return fine;
}

static bool serve_guarded(const struct cluster *cluster, const struct child_hooks *hooks,
                          struct arena *arena) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return false;
  arena_guard(arena, &on_exhausted);
  return serve_all(cluster, hooks, arena);
}

bool serve_checks(const struct cluster *cluster, const struct child_hooks *hooks) {
  struct budget *budget = budget_open(0);
  struct arena *arena = budget == NULL ? NULL : arena_open(budget, BUDGET_OTHER);
  const bool fine = arena != NULL && serve_guarded(cluster, hooks, arena);
  if (arena != NULL)
    arena_close(arena);
  budget_close(budget);
  return fine;
}
