/* mismatch.c - what the model could do at the first line that no run prints.
 *
 * Each line that the monitor has rejected there is an alternative. A print *fits* if other
 * values could make its format the log's line. An obstacle is a statement on a shortest silent
 * path to such a print, which a process arrives at but does not execute. The search is repeated
 * to find those, and a run that leads to the nearest alternative.
 */
#include "cli/conform/conform.h"

#include "base/ascii.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

enum { MAX_TRACED = 200000 }; /* statements and states, in the search for obstacles */

/* How well a state shows the mismatch. */
enum score { NO_SCORE, BEFORE_LINE, AT_LINE, STUCK, HAS_NEAREST };

struct approach {    /* the way from a control location to the nearest print that fits */
  uint32_t distance; /* 1 at the print; 0: there is no silent path */
  uint32_t print;    /* the print's statement */
};

struct expected {    /* the next line of a file */
  const char *text;  /* with the numbers of the binding */
  const char *shape; /* with a number for each unbound match too */
  struct next_line *shown;
  bool lacks_newline;
};

struct explanation {
  struct log_check *c;
  struct line_reader log;
  struct expected *expected;
  uint32_t n_expected; /* 0: the end */
  const char *nearest; /* alternative, or NULL */
  enum score score, best;
  bool seeks_obstacles;
  bool *fits, *is_tried;     /* by statement */
  struct approach *approach; /* by location */
  struct waiting {
    struct ts_blocked blocked; /* without a sentence until the process was seen there */
    bool is_executed;
  } *waiting; /* by action */
  uint32_t max_distance;
  uint64_t traced;
};

/* ---- alternatives ---- */

/* A hyphen within a name, as in worker-1, is no minus sign. */
static size_t token_length(const char *line, const char *text) {
  const bool follows_word = text > line && isalnum((unsigned char)text[-1]);
  size_t n = *text == '-' && ascii_is_digit(text[1]) && !follows_word ? 1 : 0;
  while (ascii_is_name_part(text[n]) || (unsigned char)text[n] > 127)
    n++;
  return n > 0 ? n : 1;
}

/* Lists the words that differ. NULL unless they correspond, and are numbers or the print fits.
 */
static const char *difference(struct arena *arena, const char *own, const char *log,
                              bool is_whole, bool fits) {
  const char *list = NULL, *const own_line = own, *const log_line = log;
  for (size_t n, m; *own != '\0' && *log != '\0'; own += n, log += m) {
    n = token_length(own_line, own);
    m = token_length(log_line, log);
    if (n == m && memcmp(own, log, n) == 0)
      continue;
    if (!fits && (strspn(own, "-0123456789") < n || strspn(log, "-0123456789") < m))
      return NULL;
    list = arena_printf(arena, "%s%smodel %.*s, log %.*s", list == NULL ? "" : list,
                        list == NULL ? "" : "; ", (int)n, own, (int)m, log);
  }
  return *own == '\0' && (*log == '\0' || !is_whole) ? list : NULL;
}

/* Those that differ only in values are nearer than all others. */
static struct alternative compare(const struct explanation *e, const char *text,
                                  struct refusal refusal, const char *expected) {
  const bool fits = refusal.statement != TS_NONE && e->fits[refusal.statement];
  struct alternative a = {.text = text,
                          .is_whole = refusal.is_whole,
                          .difference =
                              difference(e->c->arena, text, expected, refusal.is_whole, fits),
                          .distance = diag_distance(text, expected)};
  a.distance += a.difference == NULL ? DIAG_COMPARED + 1 : 0;
  return a;
}

/* It is compared with the nearest of the next lines. */
static void add_alternative(struct explanation *e, struct conformance *r, const char *text,
                            struct refusal refusal) {
  struct alternative a = compare(e, text, refusal, e->n_expected == 0 ? "" : e->expected->text);
  for (const struct expected *x = e->expected; x < e->expected + e->n_expected; x++) {
    const struct alternative other = compare(e, text, refusal, x->text);
    if (other.distance < a.distance)
      a = other;
    if (x->lacks_newline && strncmp(text, x->text, strlen(x->text)) == 0)
      x->shown->may_be_cut = true;
  }
  if (refusal.statement != TS_NONE) {
    a.position = e->c->runs->notes->statement[refusal.statement].position;
    e->is_tried[refusal.statement] = true;
  }
  uint32_t i = r->n_alternatives;
  r->has_more |= i == CONFORM_LISTED;
  for (; i > 0 && r->alternative[i - 1].distance > a.distance; i--)
    if (i < CONFORM_LISTED)
      r->alternative[i] = r->alternative[i - 1];
  if (i < CONFORM_LISTED)
    r->alternative[i] = a;
  if (!r->has_more)
    r->n_alternatives++;
}

static void list_alternatives(struct explanation *e) {
  const struct refusals *refused = &e->c->refused;
  struct conformance r = *e->c->result;
  struct arena *arena = e->c->runs->loaded.arena;
  for (uint32_t i = 0; i < refused->n; i++)
    if (refused->at[i].count == e->c->furthest)
      add_alternative(e, &r, refused->texts.at[i / 2], refused->at[i]);
  e->nearest = r.alternative->text;
  for (struct alternative *a = r.alternative; a < r.alternative + r.n_alternatives; a++) {
    a->text = lines_printable(arena, a->text);
    if (a->difference != NULL)
      a->difference = lines_printable(arena, a->difference);
  }
  *e->c->result = r;
}

/* ---- obstacles ---- */

/* True if a line of the format has a word, and fits a next line or its beginning. Since
 * --ignore may remove parts of the format, the line is also tried as it is in the file. */
static bool fits_line(const struct explanation *e, const char *format) {
  char *pattern = arena_alloc(e->c->arena, 5 * strlen(format) + 3);
  while (*(format += strspn(format, " \t\r\n")) != '\0') {
    char *to = pattern;
    bool has_word = false;
    for (; strchr("\n", format[strspn(format, " \t\r")]) == NULL; format++)
      if (*format == '%' && format[1] != '\0' && *++format != '%') {
        to = stpcpy(to, strchr("duo", *format) != NULL ? "[-0-9]*" : "?*");
      } else {
        has_word |= isalpha((unsigned char)*format) != 0;
        to = stpcpy(to, (char[]){'\\', *format, '\0'});
      }
    stpcpy(to, strchr(format, '\n') == NULL ? "*" : "");
    for (const struct expected *x = e->expected; has_word && x < e->expected + e->n_expected;
         x++)
      if (fnmatch(pattern, x->shape, 0) == 0 || fnmatch(pattern, x->shown->text, 0) == 0)
        return true;
  }
  return false;
}

/* True if the statement's format has no whole line that counts. */
static bool is_silent(const struct explanation *e, const struct ts_statement *s) {
  for (const char *at = s->format, *end; at != NULL && (end = strchr(at, '\n')) != NULL;
       at = end + 1)
    if (lines_select(&e->c->runs->lines, at, (size_t)(end - at)) != NULL)
      return false;
  return true;
}

/* A backward breadth-first search from the prints that fit. */
static void find_approaches(struct explanation *e) {
  const struct ts_notes *notes = e->c->runs->notes;
  for (uint32_t i = 0; i < notes->n_statements && e->n_expected > 0; i++) {
    const struct ts_statement *s = &notes->statement[i];
    if ((e->fits[i] = s->format != NULL && fits_line(e, s->format)))
      e->approach[s->from] = (struct approach){1, i};
    e->seeks_obstacles |= e->fits[i];
  }
  for (uint32_t distance = e->max_distance = 1; distance <= e->max_distance; distance++)
    for (const struct ts_statement *s = notes->statement;
         s < notes->statement + notes->n_statements; s++)
      if (s->from != TS_NONE && e->approach[s->to].distance == distance &&
          e->approach[s->from].distance == 0 && is_silent(e, s))
        e->approach[s->from] =
            (struct approach){e->max_distance = distance + 1, e->approach[s->to].print};
}

/* The approach at an action's location if the action is on that path, or else NULL. */
static const struct approach *approach_of(const struct explanation *e,
                                          const struct ts_mover *m) {
  const struct ts_statement *s = &e->c->runs->notes->statement[m->statement];
  const struct approach *from = &e->approach[s->from];
  return e->fits[m->statement] ||
                 (from->distance > 1 && e->approach[s->to].distance == from->distance - 1)
             ? from
             : NULL;
}

static void note_reason(struct explanation *e, uint32_t action, const uint8_t *state) {
  const struct ts *ts = e->c->runs->reduced.ts;
  const struct ts_mover *m = ts->shape->action[action].mover;
  struct ts_waiters all;
  e->waiting[action].blocked.sentence = "";
  ts_explain_waiters(ts, state, e->c->runs->loaded.arena, &all);
  for (const struct ts_waiter *w = all.at; w < all.at + all.n; w++)
    for (uint32_t i = 0; w->owner == m->owner && i < w->n_blocked; i++)
      if (w->blocked[i].position.line == m->position.line &&
          w->blocked[i].position.column == m->position.column)
        e->waiting[action].blocked = w->blocked[i];
}

/* Notes the obstacles at a location of a process, after the first steps of the traced event. */
static void visit_location(struct explanation *e, const struct ts_owner *owner,
                           uint32_t location, uint32_t n_steps) {
  const struct runs_view *v = &e->c->runs->reduced;
  for (uint32_t a = 0; a < v->ts->shape->n_actions; a++) {
    const struct ts_mover *m = v->ts->shape->action[a].mover;
    if (m->owner != owner || m->location != location ||
        e->waiting[a].blocked.sentence != NULL || e->waiting[a].is_executed ||
        approach_of(e, m) == NULL)
      continue;
    uint32_t *step = ARENA_ARRAY(e->c->arena, n_steps + 1, uint32_t);
    const struct ts_event_prefix steps = {
        .action = step,
        .n = n_steps,
        .after = arena_alloc(e->c->arena, ts_stride(v->ts->shape))};
    for (uint32_t i = 0; i < n_steps; i++)
      step[i] = inside_action(&v->inside, i);
    if (n_steps == 0 || ts_explain_event(v->ts, v->state, &steps, NULL, v->inside.budget))
      note_reason(e, a, n_steps == 0 ? v->state : steps.after);
  }
}

static bool is_furthest(const struct explanation *e, struct line_position at) {
  return log_is_furthest(e->c, lines_cursor(&e->c->runs->lines, at));
}

/* Only the steps after the last explained line count. */
static void trace_event(struct explanation *e, struct ts_event event, struct line_position at) {
  struct runs *r = e->c->runs;
  struct inside *in = &r->reduced.inside;
  runs_output(r, &r->reduced, event);
  for (uint32_t k = 0; k < in->n_steps; k++, e->traced++) {
    const uint32_t action = inside_action(in, k);
    const struct ts_mover *m = in->shape->action[action].mover;
    if (is_furthest(e, at) && !e->waiting[action].is_executed) {
      e->waiting[action].is_executed = e->is_tried[m->statement] = true;
      visit_location(e, m->owner, m->location, k);
    }
    for (struct inside_note note = {0}; at.count < e->c->furthest && inside_next(in, k, &note);)
      if (note.kind == TS_TRACE_PRINT)
        lines_feed(&r->lines, &at, inside_text(in, &note, ""), TS_NONE);
  }
  if (is_furthest(e, at) && e->c->result->error == NULL && in->edge.kind == TS_MODEL_ERROR &&
      !in->shape->fault[in->edge.fault].is_rejection)
    e->c->result->error = runs_fault_text(r, r->reduced.ts, &in->edge);
}

static void trace_state(struct explanation *e, struct line_position at) {
  struct runs_view *v = &e->c->runs->reduced;
  const struct ts_shape *shape = v->ts->shape;
  const struct ts_batch *events = runs_list(e->c->runs, v, RUNS_LISTED);
  for (uint32_t i = 0; i < events->n; i++)
    trace_event(e, events->edge[i].event, at);
  for (const struct ts_variable *x = shape->variable; x < shape->variable + shape->n_variables;
       x++)
    if (x->is_location && is_furthest(e, at) &&
        ts_slot_exists(shape, x->first_slot, v->state)) {
      visit_location(e, x->scope.owner,
                     (uint32_t)ts_value(&shape->slot[x->first_slot], v->state), 0);
      e->traced += shape->n_actions / 64;
    }
}

/* Prints of one inline count as one. */
static void add_obstacle(struct conformance *r, struct obstacle o) {
  for (uint32_t i = 0; i < r->n_obstacles && o.process == NULL; i++)
    if (r->obstacle[i].print.line == o.print.line)
      return;
  for (uint32_t i = 0; i < r->n_alternatives && o.process == NULL; i++)
    if (r->alternative[i].position.line == o.print.line)
      return;
  if (r->n_obstacles < CONFORM_LISTED)
    r->obstacle[r->n_obstacles++] = o;
}

/* True if the action's process gets nearer to the print in another way. */
static bool is_bypassed(const struct explanation *e, const struct ts_shape *shape,
                        const struct ts_mover *m, const struct approach *own) {
  for (uint32_t a = 0; a < shape->n_actions; a++) {
    const struct approach *other = approach_of(e, shape->action[a].mover);
    if (shape->action[a].mover->owner == m->owner && other != NULL &&
        other->print == own->print &&
        (e->waiting[a].is_executed
             ? other->distance <= own->distance
             : other->distance < own->distance && e->waiting[a].blocked.sentence != NULL))
      return true;
  }
  return false;
}

/* Those nearest to their print come first. */
static void list_obstacles(const struct explanation *e) {
  const struct ts_shape *shape = e->c->runs->reduced.ts->shape;
  const struct ts_notes *notes = e->c->runs->notes;
  for (uint32_t distance = 1; distance <= e->max_distance; distance++)
    for (uint32_t a = shape->n_actions; a-- > 0;) {
      const struct ts_mover *m = shape->action[a].mover;
      const struct approach *own =
          e->waiting[a].blocked.statement == NULL ? NULL : approach_of(e, m);
      if (own != NULL && own->distance == distance && !is_bypassed(e, shape, m, own))
        add_obstacle(e->c->result, (struct obstacle){notes->statement[own->print].position,
                                                     m->name, e->waiting[a].blocked});
    }
  for (uint32_t i = 0; i < notes->n_statements; i++)
    if (e->fits[i] && !e->is_tried[i])
      add_obstacle(e->c->result, (struct obstacle){.print = notes->statement[i].position});
}

/* In a deadlock after the last line. */
static void list_unfinished(const struct explanation *e) {
  const struct runs *r = e->c->runs;
  struct ts_waiters all;
  ts_explain_waiters(r->reduced.ts, r->reduced.state, r->loaded.arena, &all);
  for (const struct ts_waiter *w = all.at; w < all.at + all.n; w++)
    if (!w->is_at_end && !w->has_ended && w->n_blocked > 0)
      add_obstacle(e->c->result,
                   (struct obstacle){.process = w->process, .blocked = *w->blocked});
}

/* ---- the search ---- */

static void raise_score(struct explanation *e, enum score score) {
  e->score = MAX_OF(score, e->score);
}

static bool read_line(void *explanation, struct line_cursor *at, const char *text,
                      bool is_whole, uint32_t statement) {
  struct explanation *e = explanation;
  const bool fits = e->log.read(e->c, at, text, is_whole, statement);
  if (log_is_furthest(e->c, *at)) {
    e->c->runs->lines.is_uncached = true;
    raise_score(e, !fits && e->nearest != NULL && strcmp(text, e->nearest) == 0 ? HAS_NEAREST
                                                                                : BEFORE_LINE);
  }
  return fits;
}

static bool is_enough(const struct explanation *e) {
  return e->nearest == NULL
             ? e->traced >= MAX_TRACED
             : e->best == HAS_NEAREST && (e->traced >= MAX_TRACED || !e->seeks_obstacles);
}

static bool wants(void *explanation) {
  struct explanation *e = explanation;
  struct runs *r = e->c->runs;
  const struct line_position at = runs_position(r);
  struct line_position after = at;
  e->score = is_furthest(e, at) ? AT_LINE : NO_SCORE;
  log_is_done(e->c, &r->reduced, &after);
  if (!runs_fire_all(&r->reduced, NULL) && is_furthest(e, after)) {
    raise_score(e, STUCK);
    if (e->n_expected == 0 && e->c->result->n_obstacles == 0)
      list_unfinished(e);
  }
  if (e->score != NO_SCORE && e->traced++ < MAX_TRACED && e->seeks_obstacles)
    trace_state(e, at);
  return e->score > e->best || is_enough(e);
}

static bool take(void *explanation, const struct search_trail *path) {
  struct explanation *e = explanation;
  if (e->score > e->best) {
    e->best = NO_SCORE; /* in case memory runs out */
    log_keep_path(e->c, path);
    e->best = e->score;
  }
  return !is_enough(e);
}

static void list_expected(struct explanation *e) {
  struct log_check *c = e->c;
  const struct log_cut cut = cuts_chosen(c->cuts);
  for (uint32_t i = 0; i < c->n_files; i++) {
    const struct log_file *file = &c->file[i];
    if (cut.next[i] == file->n)
      continue;
    const char *pattern = spool_get(file->spool, cut.next[i]).text;
    struct expected *x = &e->expected[e->n_expected++];
    x->text =
        arena_printf(c->arena, "%s", bindings_expand(c->bindings, cut.binding, pattern, NULL));
    x->shape =
        arena_printf(c->arena, "%s", bindings_expand(c->bindings, cut.binding, pattern, "0"));
    x->shown = &c->result->next[i];
    x->lacks_newline = file->lacks_newline && cut.next[i] == file->n - 1;
  }
}

bool mismatch_explain(struct log_check *c) {
  struct runs *r = c->runs;
  struct explanation e = {
      .c = c,
      .log = log_reader(c),
      .expected = ARENA_ARRAY(c->arena, c->n_files, struct expected),
      .seeks_obstacles = c->furthest == c->n || r->has_met_fault,
      .fits = ARENA_ARRAY(c->arena, r->notes->n_statements, bool),
      .is_tried = ARENA_ARRAY(c->arena, r->notes->n_statements, bool),
      .approach = ARENA_ARRAY(c->arena, r->notes->n_locations, struct approach),
      .waiting = ARENA_ARRAY(c->arena, r->model->shape->n_actions, struct waiting)};
  list_expected(&e);
  find_approaches(&e);
  list_alternatives(&e);
  const enum exploration_outcome outcome = log_search(
      c, (struct line_reader){read_line, &e, .last = e.log.last, .longest = e.log.longest},
      (struct runs_query){.wants = wants, .take = take, .context = &e});
  lines_begin(&r->lines, e.log);
  c->result->is_explained = outcome == EXPLORATION_COMPLETE && e.traced < MAX_TRACED;
  list_obstacles(&e);
  return e.best != NO_SCORE;
}
