/* remote.c - see remote.h. One function both writes and reads each kind of message. */
#include "cli/check/remote.h"

#include "base/capture.h"
#include "base/source.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <xxhash.h>

struct stream {
  struct capture written; /* its stream is NULL while reading */
  const char *at;         /* the rest of the message that is read, which ends at `end` */
  const char *end;
  struct arena *arena;
};

static bool begin_writing(struct stream *s) {
  *s = (struct stream){0};
  return capture_open(&s->written);
}

static bool post(struct stream *s, struct ranks *ranks, uint32_t rank) {
  const bool fine = capture_close(&s->written) != NULL;
  if (fine)
    ranks->post(ranks, rank, RANKS_WORK, s->written.text, s->written.size);
  capture_free(&s->written);
  return fine;
}

static struct stream begin_reading(const struct ranks_message *message, struct arena *arena) {
  const char *bytes = message->bytes;
  return (struct stream){.at = bytes, .end = bytes + message->size, .arena = arena};
}

static void pass(struct stream *s, void *bytes, size_t n) {
  if (s->written.out != NULL) {
    fwrite(bytes, 1, n, s->written.out);
    return;
  }
  assert(n <= (size_t)(s->end - s->at));
  memcpy(bytes, s->at, n);
  s->at += n;
}

/* Returns the n bytes, or their copy with a NUL after it. */
static void *pass_block(struct stream *s, const void *bytes, size_t n) {
  void *block =
      s->written.out != NULL ? (void *)(uintptr_t)bytes : arena_alloc(s->arena, n + 1);
  if (n > 0)
    pass(s, block, n);
  if (s->written.out == NULL)
    ((char *)block)[n] = '\0';
  return block;
}

/* The text may be NULL. */
static void pass_text(struct stream *s, const char **text) {
  size_t size = s->written.out == NULL || *text == NULL ? 0 : strlen(*text) + 1;
  pass(s, &size, sizeof size);
  const char *passed = size == 0 ? NULL : pass_block(s, *text, size - 1);
  if (s->written.out == NULL)
    *text = passed;
}

/* ---- requests ---- */

static void pass_files(struct stream *s, struct options *o) {
  struct given_file *file = pass_block(s, o->file, o->n_files * sizeof *file);
  for (uint32_t i = 0; i < o->n_files; i++) {
    struct given_file one = file[i];
    pass_text(s, &one.name);
    one.text = pass_block(s, one.text, one.length);
    if (s->written.out == NULL)
      file[i] = one;
  }
  o->file = file;
}

/* The options of a check have one operand, and no model in memory. */
static void pass_options(struct stream *s, struct options *o) {
  pass(s, o, sizeof *o);
  assert(o->n_operands == 1 && o->model == NULL);
  pass_text(s, &o->program);
  pass_text(s, &o->operand[0]);
  for (enum option option = 0; option < OPTIONS; option++)
    pass_text(s, &o->value[option].text);
  o->given = pass_block(s, o->given, o->n_given * sizeof *o->given);
  for (uint32_t i = 0; i < o->n_given; i++)
    pass_text(s, &o->given[i].text);
  pass_files(s, o);
  if (s->written.out != NULL)
    return;
  o->operand[1] = NULL;
  o->last_operand = ARENA_NEW(s->arena, struct option_given);
  o->last_operand->text = o->operand[0];
  o->messages = stderr;
  o->word = NULL;
  o->cluster = NULL;
}

static void pass_request(struct stream *s, struct child *c, struct options *o) {
  pass_options(s, o);
  pass_text(s, &c->title);
  pass_text(s, &c->label);
  pass_text(s, &c->test_suffix);
  pass(s, &c->wants_json, sizeof c->wants_json);
  pass(s, &c->skips_shortening, sizeof c->skips_shortening);
  pass(s, &c->wants_trail, sizeof c->wants_trail);
  pass(s, &c->share, sizeof c->share);
  pass(s, &c->n_hints, sizeof c->n_hints);
  const char **hint = pass_block(s, c->hint, c->n_hints * sizeof *hint);
  for (uint32_t i = 0; i < c->n_hints; i++)
    pass_text(s, &hint[i]);
  c->hint = hint;
}

bool remote_request(const struct child *child) {
  struct child c = *child;
  struct options o = *c.o;
  enum remote_verb verb = c.hooks != NULL ? REMOTE_CHECK_WITH_HOOKS : REMOTE_CHECK;
  struct stream s;
  if (!begin_writing(&s))
    return false;
  pass(&s, &verb, sizeof verb);
  pass_request(&s, &c, &o);
  return post(&s, c.ranks, c.rank);
}

void remote_send(struct ranks *ranks, uint32_t rank, enum remote_verb verb) {
  ranks->post(ranks, rank, RANKS_WORK, &verb, sizeof verb);
}

enum remote_verb remote_read(const struct ranks_message *message, struct child *c,
                             struct arena *arena) {
  struct stream s = begin_reading(message, arena);
  enum remote_verb verb;
  pass(&s, &verb, sizeof verb);
  if (verb == REMOTE_STOP || verb == REMOTE_DISMISS)
    return verb;
  struct options *o = ARENA_NEW(arena, struct options);
  *c = (struct child){.o = o};
  pass_request(&s, c, o);
  return verb;
}

/* ---- replies ---- */

static void pass_reply(struct stream *s, struct child *c) {
  pass(s, &c->head, sizeof c->head);
  for (uint32_t i = 0; i < CHILD_TEXTS; i++)
    pass_text(s, &c->text[i]);
}

bool remote_reply(struct ranks *ranks, const struct child *child) {
  struct child c = *child;
  struct stream s;
  if (!begin_writing(&s))
    return false;
  pass_reply(&s, &c);
  return post(&s, ranks, 0);
}

void remote_read_reply(const struct ranks_message *message, struct child *c,
                       struct arena *arena) {
  struct stream s = begin_reading(message, arena);
  pass_reply(&s, c);
}

/* ---- inputs: each is "HASH LENGTH NAME", where LENGTH is that of the name ---- */

/* Texts from the command line, and those that came with the request, have no inode. */
void remote_list_inputs(struct arena *arena, FILE *out) {
  for (const struct source *s = *arena_sources(arena); s != NULL; s = s->earlier)
    if (s->inode != 0)
      fprintf(out, "%" PRIx64 " %zu %s\n", (uint64_t)XXH3_64bits(s->text, s->length),
              strlen(s->name), s->name);
}

bool remote_has_same_inputs(const char *list, struct arena *outer) {
  struct arena *arena = arena_open_nested(outer);
  bool are_same = true;
  while (are_same && *list != '\0') {
    char *end = NULL;
    const uint64_t hash = strtoull(list, &end, 16);
    const size_t length = strtoull(end, &end, 10);
    const char *why = NULL;
    const struct source *own = source_read(arena, arena_text(arena, end + 1, length), &why);
    are_same = own != NULL && XXH3_64bits(own->text, own->length) == hash;
    list = end + 1 + length + 1;
  }
  arena_close(arena);
  return are_same;
}
