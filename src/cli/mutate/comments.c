/* comments.c - the comments in a model that accept or skip mutants. See campaign.h. */
#include "cli/mutate/campaign.h"

#include <string.h>

static const char marker[] = "cairn mutate:";

/* Reads the words after "accept", as a bit for each kind. 0 after an error. */
static unsigned read_kinds(const struct source *s, const char *at, struct diag *diag) {
  unsigned kinds = 0;
  for (size_t n; at += strspn(at, " \t,"), (n = strcspn(at, " \t,:*\n")) > 0; at += n) {
    enum mutation_kind k = 0;
    while (k < MUTATION_KINDS &&
           (strlen(mutant_kind_name(k)) != n || strncmp(at, mutant_kind_name(k), n) != 0))
      k++;
    if (k == MUTATION_KINDS) {
      const struct span word = {s, (uint32_t)(at - s->text), (uint32_t)(at + n - s->text)};
      diag_error(diag, word, "expected remove, weaken, boundary, split, swap or drop");
      diag_hint(diag,
                "a reason goes after a colon, as in /* %s accept swap: either order works */",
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

const char *comments_code_end(const char *at) {
  const char quote = *at++;
  if (quote != '"' && quote != '\'')
    return at;
  while (*at != quote && *at != '\n' && *at != '\0')
    at += *at == '\\' && at[1] != '\0' ? 2 : 1;
  return at + (*at == quote ? 1 : 0);
}

const char *comments_blank(struct arena *arena, const struct source *s) {
  char *text = arena_text(arena, s->text, s->length);
  for (const char *at = s->text; *at != '\0';) {
    const char *end = comment_end(at);
    if (end != NULL)
      memset(text + (at - s->text), ' ', (size_t)(end - at));
    at = end != NULL ? end : comments_code_end(at);
  }
  return text;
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

static void skip_span(struct campaign *c, struct span span) {
  for (struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    const struct span own = m->change->subject;
    if (span_contains(span, (struct span){own.source, own.begin, own.begin}))
      m->result = MUTANT_SKIPPED;
  }
}

struct reader {
  struct campaign *c;
  const struct source *source;
  struct diag *diag;
  unsigned kinds;  /* the kinds of mutant that are accepted in the next code */
  struct span off; /* from "off" to the end of the file; or no source */
};

static bool begins_with(const char *at, const char *word) {
  return strncmp(at, word, strlen(word)) == 0 && strchr(" \t\r\n:,*", at[strlen(word)]) != NULL;
}

/* `at` follows the marker. */
static void read_request(struct reader *r, const char *at) {
  const struct source *s = r->source;
  at += strspn(at, " \t");
  const uint32_t offset = (uint32_t)(at - s->text);
  if (strncmp(at, "accept", strlen("accept")) == 0) {
    r->kinds |= read_kinds(s, at + strlen("accept"), r->diag);
  } else if (begins_with(at, "off")) {
    r->off = r->off.source != NULL ? r->off : (struct span){s, offset, s->length};
  } else if (begins_with(at, "on") && r->off.source != NULL) {
    skip_span(r->c, (struct span){s, r->off.begin, offset});
    r->off = (struct span){0};
  } else {
    diag_add(r->diag, DIAG_WARNING,
             (struct span){s, offset, offset + (uint32_t)strcspn(at, " \t:*\n")},
             "this comment has no effect: expected accept, off, or on after off");
  }
}

/* "accept" with no code before it on its line applies to the code that follows. */
static void read_file(struct reader r) {
  bool has_code = false;
  for (const char *at = r.source->text; *at != '\0';) {
    const char *end = comment_end(at);
    const char *mark =
        end == NULL ? NULL : memmem(at, (size_t)(end - at), marker, strlen(marker));
    if (mark != NULL)
      read_request(&r, mark + strlen(marker));
    has_code = *at != '\n' && (has_code || (end == NULL && strchr(" \t\\", *at) == NULL));
    if (has_code && r.kinds != 0) {
      accept_line(r.c, r.source, at, r.kinds);
      r.kinds = 0;
    }
    at = end != NULL ? end : comments_code_end(at);
  }
  if (r.off.source != NULL)
    skip_span(r.c, r.off);
}

/* True if a check before the n-th has read a file of this name. */
static bool is_repeated(const struct check_suite *suite, uint32_t n, const char *name) {
  for (uint32_t i = 0; i < n; i++)
    if (source_of_name(suite->at[i].parsed->loaded.arena, name) != NULL)
      return true;
  return false;
}

bool comments_read(struct campaign *c, bool warns) {
  struct diag *diag = diag_open(c->loaded.arena);
  for (uint32_t i = 0; i < c->suite.n; i++)
    for (const struct source *s = *arena_sources(c->suite.at[i].parsed->loaded.arena);
         s != NULL; s = s->earlier)
      if (!is_repeated(&c->suite, i, s->name))
        read_file((struct reader){.c = c, .source = s, .diag = diag});
  if (warns || diag_errors(diag) > 0)
    loaded_print_diag(&c->loaded, diag);
  return diag_errors(diag) == 0;
}
