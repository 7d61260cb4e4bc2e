/* graph.c - changes to a template's control graph. See graph.h. */
#include "ir/weak/graph.h"

#include "base/ascii.h"
#include "ir/model/visit.h"
#include "ir/weak/build.h"
#include "ir/weak/loads.h"

#include <string.h>

/* ---- stores that are no assignments ---- */

static bool is_global(const struct ir_expr *x) {
  return weak_global_of(x) != TS_NONE;
}

/* Returns a scratch variable that replaces the target, and adds the effects that copy it. */
static struct ir_expr *redirect(struct weak_builder *b, struct ir_process *p,
                                struct ir_expr *target) {
  const struct ir_expr *reference = target->kind == IR_FOREIGN ? target->b : target;
  struct ir_variable *scratch = weak_new_scratch(b->weak, p, reference->variable);
  weak_keep(b, (struct ir_effect){.kind = IR_ASSIGN,
                                  .span = target->span,
                                  .target = target,
                                  .value = weak_element(b->weak, scratch, 0)});
  weak_set(b, weak_element(b->weak, scratch, 0), 0);
  struct ir_expr *replacement = weak_element(b->weak, scratch, 0);
  replacement->span = target->span;
  return replacement;
}

static bool is_received(const struct ir_expr *x, const void *operation) {
  const struct ir_operation *o = operation;
  for (uint32_t i = 0; !o->is_send && i < o->n_values && weak_is_reference(x); i++)
    if (weak_is_reference(o->value[i]) && o->value[i]->variable == x->variable)
      return true;
  return false;
}

/* Under TS_RA, the effects of q[i]?i need the old index to find the channel's view. */
static bool changes_own_channel(struct weak *w, const struct ir_operation *o) {
  return w->options->model == TS_RA && ir_any_subexpr(o->channel, is_received, o) &&
         weak_revised(w);
}

/* All targets are redirected, since the index of one may read another. */
static void redirect_receive(struct weak_builder *b, struct ir_process *p) {
  const struct ir_operation *o = b->edge.operation;
  bool has_global = false;
  for (uint32_t i = 0; o != NULL && !o->is_send && i < o->n_values; i++)
    has_global |= is_global(o->value[i]);
  if (o == NULL || !(has_global || changes_own_channel(b->weak, o)))
    return;
  struct ir_operation *copy = ARENA_NEW(b->weak->arena, struct ir_operation);
  struct ir_expr **value = ARENA_ARRAY(b->weak->arena, o->n_values, struct ir_expr *);
  for (uint32_t i = 0; i < o->n_values; i++) {
    const enum ir_expr_kind kind = o->value[i]->kind;
    const bool is_target = kind == IR_VARIABLE || kind == IR_ELEMENT || kind == IR_FOREIGN;
    value[i] = is_target ? redirect(b, p, o->value[i]) : o->value[i];
  }
  *copy = *o;
  copy->value = value;
  b->edge.operation = copy;
}

static void copy_edge(struct weak *w, struct weak_process *p, const struct ir_edge *e) {
  struct weak_builder b = {.weak = w, .edge = *e};
  redirect_receive(&b, p->process);
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const uint32_t k = b.effects.n;
    weak_keep(&b, e->effect[i]);
    if (e->effect[i].kind == IR_RUN && is_global(e->effect[i].target)) {
      struct ir_expr *scratch = redirect(&b, p->process, e->effect[i].target);
      b.effects.at[k].target = scratch;
    }
  }
  weak_finish(&b, &p->edges);
  p->edges.at[p->edges.n - 1].is_fence = e->fence != NULL;
}

/* ---- locations and edges ---- */

struct label_search {
  const struct ir_process *process;
  bool *is_tested;
};

static void note_label(void *search, struct ir_expr *x) {
  const struct label_search *s = search;
  if (x->kind == IR_LOCATED && x->process == s->process)
    s->is_tested[x->location] = true;
}

void weak_open_process(struct weak *w, struct weak_process *p, struct ir_process *process) {
  const bool is_init = strcmp(process->name, ":init:") == 0;
  *p = (struct weak_process){.process = process, .is_init = is_init, .is_direct = is_init};
  for (uint32_t i = 0; i < process->n_locations; i++)
    *ARENA_PUSH(w->arena, &p->locations) = process->location[i];
  for (uint32_t i = 0; i < process->n_edges; i++) {
    copy_edge(w, p, &process->edge[i]);
    p->has_escapes |= process->edge[i].escape != 0;
  }
  struct label_search s = {process, ARENA_ARRAY(w->arena, process->n_locations, bool)};
  ir_visit_model(w->model, &(struct ir_visitor){note_label, &s});
  p->is_tested = s.is_tested;
}

/* Sorts the edges by location, and keeps the order of those at one location. */
static void sort_edges(struct weak *w, struct weak_process *p) {
  uint32_t *next = ARENA_ARRAY(w->arena, p->locations.n + 1, uint32_t);
  struct weak_edge *sorted = ARENA_ARRAY(w->arena, p->edges.n + 1, struct weak_edge);
  for (uint32_t i = 0; i < p->edges.n; i++)
    next[p->edges.at[i].edge.from + 1]++;
  for (uint32_t i = 0; i < p->locations.n; i++)
    next[i + 1] += next[i];
  for (uint32_t i = 0; i < p->edges.n; i++)
    sorted[next[p->edges.at[i].edge.from]++] = p->edges.at[i];
  p->edges = (struct weak_edges){sorted, p->edges.n, p->edges.n + 1};
}

void weak_close_process(struct weak *w, struct weak_process *p) {
  struct ir_edge *edge = ARENA_ARRAY(w->arena, p->edges.n + 1, struct ir_edge);
  sort_edges(w, p);
  for (uint32_t i = 0; i < p->edges.n; i++)
    edge[i] = p->edges.at[i].edge;
  p->process->edge = edge;
  p->process->n_edges = p->edges.n;
  p->process->location = p->locations.at;
  p->process->n_locations = p->locations.n;
}

uint32_t weak_add_location(struct weak *w, struct weak_process *p, uint32_t beside,
                           unsigned flags) {
  const struct span span = p->locations.at[beside].span;
  const char *name = arena_printf(w->arena, "line %u (added %u)", ir_position(span).line,
                                  p->locations.n - p->process->n_locations + 1);
  *ARENA_PUSH(w->arena, &p->locations) =
      (struct ir_location){.name = name, .span = span, .flags = flags, .kind = TS_UNLABELLED};
  return p->locations.n - 1;
}

bool weak_is_end(const struct weak_process *p, uint32_t location) {
  for (uint32_t i = 0; i < p->edges.n && p->locations.at[location].kind == TS_ENDED; i++)
    if (p->edges.at[i].edge.from == location && (p->edges.at[i].edge.flags & IR_ENDS))
      return true;
  return false;
}

static bool is_observed(const struct weak_process *p, uint32_t location) {
  return p->locations.at[location].kind == TS_LABELLED ||
         (location < p->process->n_locations && p->is_tested[location]);
}

bool weak_is_observed(const struct weak_process *p, const struct ir_edge *e) {
  return is_observed(p, e->from) || is_observed(p, e->to);
}

const char *weak_statement(struct weak *w, const struct ir_edge *e) {
  if (e->shown != NULL && !e->has_arguments)
    return e->shown;
  return source_squeeze(w->arena, e->span, IR_TEXT_WIDTH);
}

static bool begins_with_word(const char *text, const char *word) {
  const size_t n = strlen(word);
  return n > 0 && strncmp(text, word, n) == 0 && !ascii_is_name_part(text[n]);
}

/* The statements of a macro have the span of its call, which is the name alone or with
 * arguments. */
const struct ts_call *weak_call_named(struct weak *w, const struct ir_edge *e,
                                      const char *name) {
  const struct ts_call *found = NULL;
  for (const struct ts_call *call = e->call; call != NULL; call = call->outer)
    found = begins_with_word(call->text, name) ? call : found;
  if (found != NULL || e->span.source == NULL ||
      !begins_with_word(e->span.source->text + e->span.begin, name))
    return found;
  const char *text = source_squeeze(w->arena, e->span, IR_TEXT_WIDTH);
  if (!begins_with_word(text, name) || strchr("(", text[strlen(name)]) == NULL)
    return NULL;
  struct ts_call *macro = ARENA_NEW(w->arena, struct ts_call);
  *macro = (struct ts_call){
      .text = text, .first = macro, .position = ir_position(e->span), .outer = e->call};
  return macro;
}

/* ---- atomic sequences ---- */

bool weak_stores(const struct weak *w, const struct ir_edge *e,
                 const struct ir_expr *reference) {
  return reference == NULL ? weak_stores_in(w, e, w->reading) : weak_assigns(e, reference);
}

struct store_search {
  const struct weak *weak;
  const struct weak_process *process;
  const struct ir_expr *reference;    /* as for weak_stores() */
  const struct ir_variable *variable; /* if not NULL, any of its elements counts instead */
  bool *is_seen;                      /* by location */
};

static bool is_wanted_store(const struct store_search *s, const struct ir_edge *e) {
  if (s->variable == NULL)
    return weak_stores(s->weak, e, s->reference);
  for (uint32_t k = 0; k < e->n_effects; k++) {
    const struct ir_expr *target = e->effect[k].target;
    if (weak_is_reference(target) && target->variable == s->variable && weak_assigns(e, target))
      return true;
  }
  return false;
}

static bool has_store_before(const struct store_search *s, uint32_t location) {
  const struct weak_process *p = s->process;
  if (s->is_seen[location])
    return false;
  s->is_seen[location] = true;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    if (e->to == location && weak_is_held(p, e) &&
        (is_wanted_store(s, e) || has_store_before(s, e->from)))
      return true;
  }
  return false;
}

static bool search_store(struct store_search s, uint32_t location) {
  struct arena *scratch = arena_open_nested(s.weak->arena);
  s.is_seen = ARENA_ARRAY(scratch, s.process->locations.n, bool);
  const bool has_store = has_store_before(&s, location);
  arena_close(scratch);
  return has_store;
}

bool weak_may_have_stored(struct weak *w, const struct weak_process *p, uint32_t location,
                          const struct ir_expr *reference) {
  return search_store((struct store_search){.weak = w, .process = p, .reference = reference},
                      location);
}

bool weak_may_have_stored_variable(struct weak *w, const struct weak_process *p,
                                   uint32_t location, const struct ir_variable *v) {
  return search_store((struct store_search){.weak = w, .process = p, .variable = v}, location);
}

struct channel_choice {
  bool may_be_rendezvous, may_be_buffered;
};

static struct channel_choice channels_of(const struct ir_model *m, const struct ir_edge *e) {
  struct channel_choice choice = {false, false};
  const struct ir_expr *x = e->operation->channel;
  const int32_t fixed = ir_fixed_channel(m, x); /* channels count from 1; 0: unknown */
  const struct ir_variable *table =
      x->kind == IR_ELEMENT && x->variable->is_const ? x->variable : NULL;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    bool may_be = table == NULL && (fixed == 0 || (uint32_t)fixed == i + 1);
    for (uint32_t k = 0; table != NULL && k < table->length; k++)
      may_be |= (uint32_t)table->initial[k] == i + 1;
    choice.may_be_rendezvous |= may_be && m->channel[i]->capacity == 0;
    choice.may_be_buffered |= may_be && m->channel[i]->capacity > 0;
  }
  return choice;
}

static struct channel_choice channels_of_send(const struct ir_model *m,
                                              const struct ir_edge *e) {
  if (e->operation == NULL || !e->operation->is_send)
    return (struct channel_choice){false, false};
  return channels_of(m, e);
}

bool weak_may_be_buffered(const struct weak *w, const struct ir_edge *e) {
  return channels_of(w->model, e).may_be_buffered;
}

bool weak_may_hand_over(const struct weak *w, const struct ir_edge *e) {
  return channels_of_send(w->model, e).may_be_rendezvous;
}

/* Clears IR_KEEPS_CONTROL where it does not keep the process from being stored: the sender of a
 * rendezvous passes control on, and an ended process may have to wait. */
static bool release_control(struct weak *w, struct weak_process *p) {
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct ir_edge *e = &p->edges.at[i].edge;
    const struct channel_choice choice = channels_of_send(w->model, e);
    if (!(e->flags & IR_KEEPS_CONTROL) || (p->locations.at[e->to].flags & IR_IN_DSTEP))
      continue;
    if (choice.may_be_rendezvous && choice.may_be_buffered) {
      diag_error(w->diag, e->span,
                 "--memory-model needs to know whether a send inside an atomic sequence is a "
                 "rendezvous");
      diag_hint(w->diag, "name a global channel, or end the sequence with this send");
      return false;
    }
    if (choice.may_be_rendezvous || weak_is_end(p, e->to))
      e->flags &= ~(unsigned)IR_KEEPS_CONTROL;
  }
  return true;
}

bool weak_never_blocks(const struct ir_edge *e) {
  return e->operation == NULL && (e->guard == NULL || e->guard->kind == IR_ELSE);
}

/* Gives a location a twin for the process that has control. If that blocks, it goes on to the
 * original, which keeps its labels and is the one to be stored. */
static uint32_t add_twin(struct weak *w, struct weak_process *p, uint32_t location,
                         bool may_block) {
  const uint32_t twin = weak_add_location(w, p, location, 0), n = p->edges.n;
  for (uint32_t i = 0; i < n; i++) {
    struct weak_edge copy = p->edges.at[i];
    if (copy.edge.from != location)
      continue;
    copy.edge.from = twin;
    *ARENA_PUSH(w->arena, &p->edges) = copy;
  }
  if (may_block) {
    struct ir_edge *e = &ARENA_PUSH(w->arena, &p->edges)->edge;
    *e = weak_implicit_edge(twin, location, "the atomic sequence blocks");
    e->guard = weak_node(w, (struct ir_expr){.kind = IR_ELSE});
  }
  return twin;
}

static const bool *find_stored(struct weak *w, const struct weak_process *p) {
  bool *is_stored = ARENA_ARRAY(w->arena, p->locations.n, bool);
  is_stored[p->process->initial] = true;
  for (uint32_t i = 0; i < p->edges.n; i++)
    is_stored[p->edges.at[i].edge.to] |= !weak_is_held(p, &p->edges.at[i].edge);
  return is_stored;
}

bool weak_separate_sequences(struct weak *w, struct weak_process *p) {
  if (!release_control(w, p))
    return false;
  const uint32_t n = p->locations.n;
  const bool *is_stored = find_stored(w, p);
  bool *has_control = ARENA_ARRAY(w->arena, n, bool); /* on some way there */
  bool *can_go_on = ARENA_ARRAY(w->arena, n, bool);   /* in every state */
  uint32_t *twin = ARENA_ARRAY(w->arena, n, uint32_t);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    has_control[e->to] |= weak_is_held(p, e) && !(p->locations.at[e->to].flags & IR_IN_DSTEP);
    can_go_on[e->from] |= weak_never_blocks(e);
  }
  for (uint32_t i = 0; i < n; i++) {
    const bool may_be_stored = is_stored[i] || !can_go_on[i];
    twin[i] = i;
    if (has_control[i] && may_be_stored)
      twin[i] = add_twin(w, p, i, !can_go_on[i]);
  }
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct ir_edge *e = &p->edges.at[i].edge;
    if (weak_is_held(p, e))
      e->to = twin[e->to];
  }
  p->is_stored = find_stored(w, p);
  sort_edges(w, p);
  return true;
}

/* ---- arrivals ---- */

/* An executable escape would disable the arrival. */
bool weak_begin_arrival(struct weak *w, const struct weak_process *p, uint32_t location,
                        struct ir_edge *arrival) {
  *arrival =
      (struct ir_edge){.from = location, .to = location, .is_added = true, .is_arrival = true};
  for (uint32_t i = 0; p->has_escapes && i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    if (e->from == location && e->escape != 0) {
      diag_error(w->diag, e->span,
                 "--memory-model cannot treat 'unless' where a store may be on its way");
      diag_hint(w->diag, "test the condition in an option of 'if' or 'do' instead");
      return false;
    }
  }
  return true;
}
