/* texts.c - the texts of mutants, and the comments that accept them. See campaign.h. */
#include "cli/mutate/campaign.h"

#include <string.h>

static const char marker[] = "cairn mutate: accept";

const char *mutant_kind_name(enum mutation_kind kind) {
  static const char *const name[MUTATION_KINDS] = {"remove", "weaken", "boundary", "split",
                                                   "swap"};
  return name[kind];
}

/* Within a macro, the line ends keep their backslashes. */
const char *mutant_edit(struct arena *arena, struct span whole, struct span part,
                        const char *text) {
  const char *old = whole.source->text;
  const bool has_lines = strchr(text, '\n') != NULL;
  for (uint32_t i = part.begin; i < part.end && !has_lines; i++)
    if (old[i] == '\n')
      text = arena_printf(arena, "%s%s\n", text, old[i - 1] == '\\' ? " \\" : "");
  return arena_printf(arena, "%.*s%s%.*s", (int)(part.begin - whole.begin), old + whole.begin,
                      text, (int)(whole.end - part.end), old + part.end);
}

struct span mutant_lines(struct span span) {
  span.begin = span.source->line[source_line(span.source, span.begin) - 1];
  span.end += (uint32_t)strcspn(span.source->text + span.end, "\n");
  return span;
}

void campaign_give_files(const struct campaign *c, struct arena *arena, struct options *o,
                         struct span span, const char *text) {
  struct {
    struct given_file *at;
    uint32_t n, capacity;
  } files = {0};
  for (const struct source *s = *arena_sources(c->loaded.arena); s != NULL; s = s->earlier) {
    struct given_file *file = ARENA_PUSH(arena, &files);
    *file = (struct given_file){s->name, s->text, s->length};
    if (span.source != NULL && source_same_file(s->name, span.source->name)) {
      file->text = mutant_edit(arena, (struct span){s, 0, s->length}, span, text);
      file->length = (uint32_t)strlen(file->text);
    }
  }
  o->file = files.at;
  o->n_files = files.n;
}

/* Reads the words after the marker, as a bit for each kind. 0 after an error. */
static unsigned read_kinds(const struct source *s, const char *at, struct diag *diag) {
  unsigned kinds = 0;
  for (size_t n; at += strspn(at, " \t,"), (n = strcspn(at, " \t,:*\n")) > 0; at += n) {
    enum mutation_kind k = 0;
    while (k < MUTATION_KINDS &&
           (strlen(mutant_kind_name(k)) != n || strncmp(at, mutant_kind_name(k), n) != 0))
      k++;
    if (k == MUTATION_KINDS) {
      const struct span word = {s, (uint32_t)(at - s->text), (uint32_t)(at + n - s->text)};
      diag_error(diag, word, "expected remove, weaken, boundary, split or swap");
      diag_hint(diag, "a reason goes after a colon, as in /* %s swap: either order works */",
                marker);
      return 0;
    }
    kinds |= 1u << k;
  }
  return kinds == 0 ? ~0u : kinds;
}

/* The end of the comment that begins here, or NULL if none does. */
static const char *comment_end(const char *at) {
  if (at[0] != '/' || (at[1] != '/' && at[1] != '*'))
    return NULL;
  const char *end = at[1] == '*' ? strstr(at + 2, "*/") : NULL;
  return end != NULL ? end + 2 : at + strcspn(at, "\n");
}

/* The end of a character of code, or of the literal that it begins. */
static const char *code_end(const char *at) {
  const char quote = *at++;
  if (quote != '"' && quote != '\'')
    return at;
  while (*at != quote && *at != '\n' && *at != '\0')
    at += *at == '\\' && at[1] != '\0' ? 2 : 1;
  return at + (*at == quote);
}

static void accept_line(struct campaign *c, const struct source *s, const char *at,
                        unsigned kinds) {
  const struct span line =
      mutant_lines((struct span){s, (uint32_t)(at - s->text), (uint32_t)(at - s->text)});
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    const struct span own = m->change->subject;
    m->is_accepted |= (kinds >> m->change->kind & 1) &&
                      span_contains(line, (struct span){own.source, own.begin, own.begin});
  }
}

/* A comment with no code before it on its line applies to the code that follows. */
static void read_comments(struct campaign *c, const struct source *s, struct diag *diag) {
  unsigned kinds = 0;
  bool has_code = false;
  for (const char *at = s->text; *at != '\0';) {
    const char *end = comment_end(at);
    const char *mark =
        end == NULL ? NULL : memmem(at, (size_t)(end - at), marker, strlen(marker));
    if (mark != NULL)
      kinds |= read_kinds(s, mark + strlen(marker), diag);
    has_code = *at != '\n' && (has_code || (end == NULL && strchr(" \t\\", *at) == NULL));
    if (has_code && kinds != 0) {
      accept_line(c, s, at, kinds);
      kinds = 0;
    }
    at = end != NULL ? end : code_end(at);
  }
}

bool campaign_read_comments(struct campaign *c) {
  struct diag *diag = diag_open(c->loaded.arena);
  for (const struct source *s = *arena_sources(c->loaded.arena); s != NULL; s = s->earlier)
    read_comments(c, s, diag);
  loaded_print_diag(&c->loaded, diag);
  return diag_errors(diag) == 0;
}
