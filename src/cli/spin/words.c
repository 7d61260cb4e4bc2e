/* words.c - `cairn spin`: builds Cairn command lines, word by word, from the settings that
 * Spin's flags gave, and parses them into options like a user's. */
#include "cli/spin/spin.h"

#include "driver/output/target.h"
#include "options/errors.h"

#include <stdlib.h>
#include <string.h>

void spin_add(struct spin *s, struct spin_words *words, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const char *word = arena_vprintf(s->arena, format, list);
  va_end(list);
  *ARENA_PUSH(s->arena, words) = word;
}

/* `cairn trail` needs no --spin, because the trail records it. */
struct spin_words spin_command(struct spin *s, const char *command) {
  struct spin_words words = {0};
  spin_add(s, &words, "cairn");
  spin_add(s, &words, "%s", command);
  if (strcmp(command, "trail") != 0)
    spin_add(s, &words, "--spin");
  for (uint32_t i = 0; i < s->model_options.n; i++)
    spin_add(s, &words, "%s", s->model_options.at[i]);
  for (uint32_t i = 0; i < s->linked.n; i++)
    spin_add(s, &words, "%s", s->linked.at[i]);
  for (uint32_t i = 0; i < s->c_macros.n; i++)
    spin_add(s, &words, "%s", s->c_macros.at[i]);
  return words;
}

struct options *spin_options(struct spin *s, struct spin_words words, const char *trail) {
  struct options *o = ARENA_NEW(s->arena, struct options);
  const char *const operand[] = {"--", s->model, trail};
  const uint32_t n = words.n + (trail == NULL ? 2 : 3);
  char **argv = ARENA_ARRAY(s->arena, n + 1, char *);
  for (uint32_t i = 0; i < n; i++)
    argv[i] = arena_printf(s->arena, "%s", i < words.n ? words.at[i] : operand[i - words.n]);
  if (!target_parse_options(o, (int)n, argv, ARENA_ARRAY(s->arena, n, struct option_given))) {
    fail_with(SPIN_FAILED, "%s", o->problem);
    return NULL;
  }
  o->is_for_spin = true;
  o->file = s->files.at;
  o->n_files = s->files.n;
  return o;
}

uint64_t spin_number(const struct spin *s, enum spin_setting setting, uint64_t otherwise) {
  return spin_has(s, setting) ? strtoull(s->set[setting], NULL, 10) : otherwise;
}

/* ---- messages ---- */

/* If there is no memory to hold them, they go to standard error at once. */
void spin_messages_hold(struct spin_messages *m, struct options *o) {
  *m = (struct spin_messages){.o = o};
  o->messages = capture_open(&m->held) ? m->held.out : stderr;
}

char *spin_messages_take(struct spin_messages *m) {
  m->o->messages = stderr;
  return capture_close(&m->held);
}

void spin_messages_release(struct spin_messages *m, bool fine, bool warns) {
  char *text = spin_messages_take(m);
  if (text != NULL && (warns || !fine))
    fputs(text, fine ? stdout : stderr);
  free(text);
}
