/* guesses.c - see guesses.h. */
#include "ir/weak/guesses.h"

#include "ir/weak/graph.h"

#include <assert.h>
#include <string.h>

const char *weak_line_name(struct weak *w, struct ts_position at) {
  return strcmp(at.file, w->model->source->name) == 0
             ? arena_printf(w->arena, "%u", at.line)
             : arena_printf(w->arena, "%s:%u", source_base_name(at.file), at.line);
}

/* Keeps the list sorted by line. A step in an inline is listed once. */
static void list_step(struct weak *w, const struct ir_edge *e, enum ts_lock_reason reason,
                      bool is_guess) {
  const struct ts_locked_step step = {.position = ir_position(e->span),
                                      .text = weak_statement(w, e),
                                      .reason = reason,
                                      .is_guess = is_guess};
  uint32_t at = w->notes->locked.n;
  for (uint32_t i = 0; i < w->notes->locked.n; i++) {
    const struct ts_locked_step *other = &w->notes->locked.at[i];
    const bool is_in_file = strcmp(other->position.file, step.position.file) == 0;
    if (is_in_file && other->position.line == step.position.line && other->reason == reason &&
        strcmp(other->text, step.text) == 0)
      return;
    if (is_in_file && other->position.line > step.position.line && i < at)
      at = i;
  }
  (void)ARENA_PUSH(w->arena, &w->notes->locked);
  memmove(&w->notes->locked.at[at + 1], &w->notes->locked.at[at],
          (w->notes->locked.n - 1 - at) * sizeof step);
  w->notes->locked.at[at] = step;
}

void weak_list_locked(struct weak *w, const struct ir_edge *e, enum ts_lock_reason reason) {
  list_step(w, e, reason, false);
}

void weak_extend_guess(struct weak *w, const struct ir_edge *e) {
  assert(w->notes->guesses.n > 0);
  struct ts_guess guess = w->notes->guesses.at[w->notes->guesses.n - 1];
  guess.position = ir_position(e->span);
  guess.text = weak_statement(w, e);
  *ARENA_PUSH(w->arena, &w->notes->guesses) = guess;
}

static void add_guess(struct weak *w, const struct ir_edge *e, enum ts_lock_reason reason) {
  const struct ts_position at = ir_position(e->span);
  *ARENA_PUSH(w->arena, &w->notes->guesses) =
      (struct ts_guess){.reading = TS_READ_PLAIN,
                        .reason = reason,
                        .position = at,
                        .text = weak_statement(w, e),
                        .name = reason == TS_LOCK_INIT ? "init" : weak_line_name(w, at)};
}

bool weak_follows_guess(struct weak *w, const struct ir_edge *e, enum ts_lock_reason reason) {
  const bool is_stated = weak_words_have(w->options->locked, "all");
  if (!is_stated)
    add_guess(w, e, reason);
  if (!is_stated && w->options->reading != TS_READ_USUAL)
    return false;
  if (reason == TS_LOCK_CHANNEL)
    w->notes->has_channel_fences = true;
  else if (reason != TS_LOCK_FAILING && weak_stores_in(w, e, TS_READ_PLAIN))
    list_step(w, e, reason, !is_stated);
  return true;
}
