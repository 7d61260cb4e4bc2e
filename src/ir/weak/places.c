/* places.c - lists the places of fences (ts/weak.h), and adds or removes fences there.
 *
 * An added fence is a statement of its own, exactly as if the author had written it. Under TSO
 * it follows its store even inside an atomic sequence. Under the other models it follows the
 * whole sequence: in one event with the store, it would also keep that from overtaking earlier
 * ones, which no real fence does.
 */
#include "ir/weak/places.h"

#include "ir/weak/graph.h"
#include "ir/weak/guesses.h"
#include "ir/weak/loads.h"

#include "base/system/sort.h"

#include <stdlib.h>
#include <string.h>

/* An edge that belongs to a place. */
struct site {
  struct weak_process *process;
  uint32_t edge;
  struct ts_fence_place place;
  const struct ts_call *context; /* the call of an inline in which it stands, or NULL */
  /* The statements of one macro call share their position. `token` gives their order, and
   * `rank` counts them within one context. */
  uint32_t token, rank;
  uint32_t number; /* the place's number */
};

struct sites {
  struct site *at;
  uint32_t n, capacity;
};

/* ---- barriers ---- */

static bool mark_barrier(struct weak *w, const char *name) {
  bool is_called = false;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++) {
      const struct ts_call *call = weak_call_named(w, &e->edge, name);
      if (call == NULL || e->edge.role == TS_IMPLICIT)
        continue;
      e->edge.fence = call;
      e->is_fence = is_called = true;
    }
  if (is_called || w->options->inherited != NULL)
    return true;
  diag_error(w->diag, (struct span){0},
             "--barrier %.80s: the model calls no inline or macro of this name", name);
  diag_hint(w->diag, "it needs a statement as its body, such as skip");
  return false;
}

bool weak_mark_barriers(struct weak *w) {
  for (uint32_t i = 0; i < w->options->barrier.n; i++)
    if (!mark_barrier(w, w->options->barrier.at[i]))
      return false;
  return true;
}

/* ---- listing ---- */

static bool loads_in(struct weak *w, const struct weak_process *p, uint32_t i,
                     enum ts_reading reading) {
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  for (uint32_t k = 0; k < loads.n; k++)
    if (weak_role_in(w, loads.at[k].source, reading) == TS_DELAYED &&
        weak_is_program_load(&loads.at[k]))
      return true;
  return false;
}

/* False if edge i is no place in this reading. A locked store is not delayed. Under TS_RA it is
 * no fence, and loads need fences too, since two processes may see the stores of others in
 * different orders. */
static bool find_kind(struct weak *w, const struct weak_process *p, uint32_t i,
                      enum ts_reading reading, enum ts_place_kind *kind) {
  const struct weak_edge *e = &p->edges.at[i];
  const bool has_views = w->options->model == TS_RA, is_usual = reading == TS_READ_USUAL;
  if (is_usual ? p->is_init : e->is_set_up)
    return false;
  if (e->is_fence)
    *kind = TS_WRITTEN_FENCE;
  else if (weak_stores_in(w, &e->edge, reading) &&
           (has_views || (is_usual ? !e->looks_locked : !e->is_surely_locked)))
    *kind = TS_AFTER_STORE;
  else if (has_views && e->edge.role != TS_IMPLICIT && loads_in(w, p, i, reading))
    *kind = TS_AFTER_LOAD;
  else
    return false;
  return true;
}

static struct site site_of(struct weak *w, struct weak_process *p, uint32_t i,
                           enum ts_place_kind kind) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  struct site s = {.process = p, .edge = i, .token = e->token, .context = e->call};
  s.place = (struct ts_fence_place){.position = ir_position(e->span),
                                    .kind = kind,
                                    .is_in_sequence =
                                        e->sequence != 0 && w->options->model != TS_TSO};
  s.place.text = weak_statement(w, e);
  if (kind == TS_WRITTEN_FENCE) {
    s.context = e->fence->outer;
    s.place = (struct ts_fence_place){
        .text = e->fence->text, .position = e->fence->position, .kind = kind};
  }
  return s;
}

static int compare_numbers(uint64_t a, uint64_t b) {
  return a < b ? -1 : a > b;
}

static int compare_positions(const struct site *a, const struct site *b) {
  const struct ts_position *p = &a->place.position, *q = &b->place.position;
  int order = strcmp(p->file, q->file);
  order = order != 0 ? order : compare_numbers(p->line, q->line);
  return order != 0 ? order : compare_numbers(p->column, q->column);
}

static int by_token(const void *x, const void *y) {
  const struct site *a = x, *b = y;
  const int order = compare_positions(a, b);
  return order != 0 ? order : compare_numbers(a->token, b->token);
}

static int by_rank(const void *x, const void *y) {
  const struct site *a = x, *b = y;
  int order = compare_positions(a, b);
  order = order != 0 ? order : compare_numbers(a->rank, b->rank);
  order = order != 0 ? order : compare_numbers(a->place.is_doubted, b->place.is_doubted);
  return order != 0 ? order : compare_numbers(a->place.kind, b->place.kind);
}

/* The body of a fence may have several statements. */
static bool is_same_statement(const struct site *a, const struct site *b) {
  const struct ts_call *fence = a->process->edges.at[a->edge].edge.fence;
  return fence != NULL ? fence == b->process->edges.at[b->edge].edge.fence
                       : a->token == b->token;
}

static void rank_sites(struct sites *list) {
  sort_items(list->at, list->n, sizeof *list->at, by_token);
  for (uint32_t i = 1; i < list->n; i++) {
    struct site *s = &list->at[i];
    const struct site *before = s - 1;
    if (compare_positions(before, s) == 0 && before->context == s->context &&
        before->process == s->process)
      s->rank = is_same_statement(before, s) ? before->rank : before->rank + 1;
  }
  sort_items(list->at, list->n, sizeof *list->at, by_rank);
}

static bool is_same_line(const struct ts_fence_place *a, const struct ts_fence_place *b) {
  return a->position.line == b->position.line &&
         strcmp(source_base_name(a->position.file), source_base_name(b->position.file)) == 0;
}

/* Doubted places are numbered apart, so that the properties, on which they depend, change no
 * other name. */
static void name_places(struct weak *w) {
  struct ts_fence_place *all = w->notes->places.at;
  for (uint32_t i = 0; i < w->notes->places.n; i++) {
    uint32_t ordinal = 0, alike = 0, on_line = 0;
    for (uint32_t k = 0; k < w->notes->places.n; k++) {
      if (!is_same_line(&all[i], &all[k]))
        continue;
      on_line++;
      alike += all[k].is_doubted == all[i].is_doubted ? 1 : 0;
      ordinal = k == i ? alike : ordinal;
    }
    all[i].name = weak_line_name(w, all[i].position);
    if (all[i].is_doubted && on_line > alike)
      all[i].name = arena_printf(w->arena, "%s.w%u", all[i].name, ordinal);
    else if (alike > 1)
      all[i].name = arena_printf(w->arena, "%s.%u", all[i].name, ordinal);
  }
}

/* The list is the same in all readings. */
static struct sites list_places(struct weak *w) {
  struct sites list = {0};
  enum ts_place_kind kind;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; p->process->max_instances > 0 && i < p->edges.n; i++) {
      const bool is_doubted = !find_kind(w, p, i, TS_READ_USUAL, &kind);
      if (is_doubted && !find_kind(w, p, i, TS_READ_WEAK, &kind))
        continue;
      *ARENA_PUSH(w->arena, &list) = site_of(w, p, i, kind);
      list.at[list.n - 1].place.is_doubted = is_doubted;
    }
  if (list.n > 0)
    rank_sites(&list);
  for (uint32_t i = 0; i < list.n; i++) {
    struct site *s = &list.at[i];
    s->place.is_fenced = s->place.kind == TS_WRITTEN_FENCE;
    if (i == 0 || by_rank(s - 1, s) != 0)
      *ARENA_PUSH(w->arena, &w->notes->places) = s->place;
    s->number = w->notes->places.n - 1;
  }
  name_places(w);
  return list;
}

/* ---- the options ---- */

static void refuse_place(struct weak *w, const char *name, bool adds) {
  enum { MAX_LENGTH = 160 };
  const char *known = "";
  for (uint32_t i = 0; i < w->notes->places.n; i++) {
    const struct ts_fence_place *place = &w->notes->places.at[i];
    if ((place->kind != TS_WRITTEN_FENCE) != adds || place->is_doubted)
      continue;
    const bool is_full = strlen(known) > MAX_LENGTH;
    known = arena_printf(w->arena, "%s%s%s", known, *known == '\0' ? "" : ", ",
                         is_full ? "..." : place->name);
    if (is_full)
      break;
  }
  diag_error(w->diag, (struct span){0}, "%s %.80s: the model has no %s there",
             adds ? "--fence" : "--no-fence", name, adds ? "delayed store" : "call of fence()");
  if (*known != '\0')
    diag_hint(w->diag, "the places are %s", known);
}

/* The name of a line stands for all its places, whose names add a dot and a number. */
static bool is_named(const struct ts_fence_place *place, const char *name) {
  const size_t length = strlen(name);
  if (strncmp(place->name, name, length) != 0)
    return false;
  const char *rest = place->name + length;
  return *rest == '\0' || (*rest == '.' && rest[1 + strspn(rest + 1, "0123456789")] == '\0');
}

static bool switch_fences(struct weak *w, struct weak_words names, bool adds) {
  for (uint32_t i = 0; i < names.n; i++) {
    const bool is_all = strcmp(names.at[i], "all") == 0;
    if (!is_all && w->options->inherited != NULL)
      continue;
    bool is_known = is_all;
    for (uint32_t k = 0; k < w->notes->places.n; k++) {
      struct ts_fence_place *place = &w->notes->places.at[k];
      if ((is_all || is_named(place, names.at[i])) &&
          (place->kind != TS_WRITTEN_FENCE) == adds &&
          (!place->is_doubted || weak_revised(w))) {
        place->is_fenced = adds;
        is_known = true;
      }
    }
    if (!is_known) {
      refuse_place(w, names.at[i], adds);
      return false;
    }
  }
  return true;
}

/* ---- the edges ---- */

/* Of several places in one sequence, one that is fenced counts, or else one after a store. */
static bool is_preferred(const struct ts_fence_place *a, const struct ts_fence_place *to) {
  return !to->is_fenced &&
         (a->is_fenced || (a->kind == TS_AFTER_STORE && to->kind == TS_AFTER_LOAD));
}

/* True if the fence of the site comes right after edge i. */
static bool leads_to_fence(const struct site *s, uint32_t i) {
  const struct weak_process *p = s->process;
  const struct ir_edge *e = &p->edges.at[i].edge;
  if (!s->place.is_in_sequence)
    return i == s->edge;
  return e->sequence == p->edges.at[s->edge].edge.sequence && !weak_is_held(p, e);
}

/* Sets `fence_place` of those edges, which is 1 + the number of the place. */
static void note_place(const struct weak *w, const struct site *s) {
  const struct ts_fence_place *all = w->notes->places.at;
  for (uint32_t i = 0; i < s->process->edges.n; i++) {
    struct ir_edge *e = &s->process->edges.at[i].edge;
    if (leads_to_fence(s, i) &&
        (e->fence_place == 0 || is_preferred(&all[s->number], &all[e->fence_place - 1])))
      e->fence_place = s->number + 1;
  }
}

/* Adds the fence that follows an edge, and returns its location. The edges of one place that
 * end alike share it. */
static uint32_t fence_after(struct weak *w, struct weak_process *p, struct ir_edge edge,
                            unsigned location_flags) {
  for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
    if (e->added_for == edge.fence_place && e->edge.to == edge.to &&
        e->edge.flags == edge.flags && p->locations.at[e->edge.from].flags == location_flags)
      return e->edge.from;
  const struct ir_edge fence = {.span = edge.span,
                                .from = weak_add_location(w, p, edge.from, location_flags),
                                .to = edge.to,
                                .flags = edge.flags,
                                .token = edge.token,
                                .shown = "fence(), added",
                                .call = edge.call,
                                .is_added = true};
  *ARENA_PUSH(w->arena, &p->edges) =
      (struct weak_edge){.edge = fence, .is_fence = true, .added_for = edge.fence_place};
  return fence.from;
}

static bool is_constant_or_own(const struct weak *w, const struct ir_expr *x) {
  return (x->kind == IR_VARIABLE || x->kind == IR_ELEMENT) &&
         !w->global[x->variable->position].is_shared;
}

/* True if the fence may be in the event of edge i. Under TSO, a store that reads nothing shared
 * might as well run at the moment of its commit, unless a label shows where its process is.
 * That saves the states between the two. */
static bool joins_fence(struct weak *w, const struct weak_process *p, uint32_t i) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  if (w->options->model != TS_TSO)
    return false;
  if (e->sequence != 0)
    return true;
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  for (uint32_t k = 0; k < loads.n; k++)
    if (!is_constant_or_own(w, loads.at[k].source))
      return false;
  return e->operation == NULL && !weak_is_observed(p, e);
}

static void add_fences(struct weak *w, struct weak_process *p) {
  for (uint32_t i = 0, n = p->edges.n; i < n; i++) {
    const struct ir_edge e = p->edges.at[i].edge;
    if (e.fence_place == 0 || !w->notes->places.at[e.fence_place - 1].is_fenced)
      continue;
    const bool is_joined = joins_fence(w, p, i);
    const uint32_t location = fence_after(w, p, e, is_joined ? IR_IN_DSTEP : 0);
    p->edges.at[i].edge.to = location;
    p->edges.at[i].edge.flags |= is_joined ? IR_KEEPS_CONTROL : 0;
  }
}

/* ---- marks ---- */

enum { WEAK_FENCED = 1, WEAK_UNFENCED = 2, WEAK_LOCKED = 4 };

/* Whether a jump has an edge depends on the code around it. */
static bool is_statement(struct weak *w, const struct ir_edge *e) {
  if (e->role == TS_IMPLICIT || (e->flags & IR_ENDS) != 0)
    return false;
  const char *text = weak_statement(w, e);
  return strcmp(text, "break") != 0 && strncmp(text, "goto ", strlen("goto ")) != 0;
}

static int compare_marks(const void *x, const void *y) {
  const struct weak_mark *a = x, *b = y;
  return compare_numbers(a->token, b->token);
}

static struct weak_mark empty_mark(const struct ir_edge *e) {
  struct weak_mark mark = {.token = e->token, .line = ir_position(e->span).line};
  for (const struct ts_call *call = e->call; call != NULL; call = call->outer)
    mark.line = call->position.line;
  return mark;
}

static struct weak_marks list_unmarked(struct weak *w) {
  struct weak_marks all = {ARENA_NEW(w->arena, struct weak_mark), 0, 1};
  uint32_t n = 0;
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; i < p->edges.n; i++)
      if (is_statement(w, &p->edges.at[i].edge))
        *ARENA_PUSH(w->arena, &all) = empty_mark(&p->edges.at[i].edge);
  sort_items(all.at, all.n, sizeof *all.at, compare_marks);
  for (uint32_t i = 0; i < all.n; i++)
    if (n == 0 || all.at[i].token != all.at[n - 1].token)
      all.at[n++] = all.at[i];
  all.n = n;
  return all;
}

/* NULL if the edge is no statement. */
static struct weak_mark *mark_of(const struct weak_marks *all, const struct ir_edge *e) {
  const struct weak_mark key = {.token = e->token};
  if (e->role == TS_IMPLICIT || (e->flags & IR_ENDS) != 0)
    return NULL;
  return bsearch(&key, all->at, all->n, sizeof key, compare_marks);
}

static bool has_mark(const struct weak_marks *all, const struct ir_edge *e, unsigned bit) {
  const struct weak_mark *mark = mark_of(all, e);
  return mark != NULL && (mark->bits & bit) != 0;
}

static void note_mark(struct weak *w, const struct ir_edge *e, unsigned bit) {
  struct weak_marks *all = w->options->noted;
  if (all->n == 0)
    *all = list_unmarked(w);
  struct weak_mark *mark = mark_of(all, e);
  if (mark != NULL)
    mark->bits |= bit;
}

static struct weak_marks read_marks(struct weak *w, const char *text) {
  struct weak_marks all = {0};
  for (char *end = NULL; *text != '\0'; text = end) {
    struct weak_mark *mark = ARENA_PUSH(w->arena, &all);
    mark->line = (uint32_t)strtoul(text, &end, 10);
    mark->bits = (unsigned)strtoul(end, &end, 10);
  }
  return all;
}

static bool is_on_line(const struct weak_mark *mark, uint32_t line) {
  return line == 0 || mark->line == line;
}

/* False if the line has another number of statements, unless none is left. */
static bool inherit_line(struct weak_marks own, struct weak_marks given, uint32_t line) {
  for (uint32_t i = 0, k = 0, n = 0;; n++) {
    while (i < own.n && !is_on_line(&own.at[i], line))
      i++;
    while (k < given.n && !is_on_line(&given.at[k], line))
      k++;
    if (i == own.n || k == given.n)
      return i == own.n && (k == given.n || n == 0);
    own.at[i++].bits = given.at[k++].bits;
  }
}

static bool inherit_marks(struct weak *w, struct weak_marks *own) {
  const struct weak_marks given = read_marks(w, w->options->inherited);
  *own = list_unmarked(w);
  for (uint32_t i = 0; i < given.n; i++)
    if (given.at[i].bits != 0 && !inherit_line(*own, given, given.at[i].line)) {
      diag_error(w->diag, (struct span){0},
                 "the statements that the options name cannot be found in this mutant");
      return false;
    }
  return true;
}

void weak_note_locks(struct weak *w, struct weak_steps all) {
  for (uint32_t i = 0; w->options->noted != NULL && i < all.n; i++)
    for (uint32_t k = 0; all.at[i].is_stated && k < all.at[i].edges.n; k++)
      note_mark(w, &weak_step_edge(&all.at[i], k)->edge, WEAK_LOCKED);
}

bool weak_inherit_locks(struct weak *w, struct weak_steps all) {
  struct weak_marks marks;
  if (!inherit_marks(w, &marks))
    return false;
  for (uint32_t i = 0; i < all.n; i++)
    all.at[i].is_stated =
        all.at[i].shown != NULL && has_mark(&marks, all.at[i].shown, WEAK_LOCKED);
  return true;
}

/* The fence after a sequence marks its last statements, and so stays there if that is split. */
static void note_fence(struct weak *w, const struct site *s) {
  const bool is_fenced = w->notes->places.at[s->number].is_fenced;
  const struct ir_edge *own = &s->process->edges.at[s->edge].edge;
  if (s->place.kind == TS_WRITTEN_FENCE) {
    if (!is_fenced)
      note_mark(w, own, WEAK_UNFENCED);
    return;
  }
  for (uint32_t i = 0; is_fenced && i < s->process->edges.n; i++) {
    const struct ir_edge *e = &s->process->edges.at[i].edge;
    if (leads_to_fence(s, i))
      note_mark(w, is_statement(w, e) ? e : own, WEAK_FENCED);
  }
}

/* A fenced statement gets a place of its own, since it may no longer store anything. */
static void inherit_fence(struct weak *w, struct weak_process *p, uint32_t i) {
  struct site s = site_of(w, p, i, TS_AFTER_STORE);
  const uint32_t known = p->edges.at[i].edge.fence_place;
  if (known != 0 && w->notes->places.at[known - 1].is_fenced)
    return;
  s.place.name = weak_line_name(w, s.place.position);
  s.place.is_fenced = true;
  s.number = w->notes->places.n;
  *ARENA_PUSH(w->arena, &w->notes->places) = s.place;
  note_place(w, &s);
}

static bool inherit_fences(struct weak *w) {
  struct weak_marks marks;
  if (!inherit_marks(w, &marks))
    return false;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; p->process->max_instances > 0 && i < p->edges.n; i++) {
      if (has_mark(&marks, &p->edges.at[i].edge, WEAK_UNFENCED))
        p->edges.at[i].is_fence = false;
      if (has_mark(&marks, &p->edges.at[i].edge, WEAK_FENCED))
        inherit_fence(w, p, i);
    }
  return true;
}

/* ---- all places ---- */

bool weak_place_fences(struct weak *w) {
  const struct sites list = list_places(w);
  if (!switch_fences(w, w->options->fence, true) ||
      !switch_fences(w, w->options->no_fence, false))
    return false;
  for (uint32_t i = 0; i < list.n; i++) {
    const struct site *s = &list.at[i];
    if (s->place.kind == TS_WRITTEN_FENCE)
      s->process->edges.at[s->edge].is_fence = w->notes->places.at[s->number].is_fenced;
    else
      note_place(w, s);
    if (w->options->noted != NULL)
      note_fence(w, s);
  }
  if (w->options->inherited != NULL && !inherit_fences(w))
    return false;
  for (uint32_t i = 0; i < w->model->n_processes; i++)
    add_fences(w, &w->process[i]);
  return true;
}
