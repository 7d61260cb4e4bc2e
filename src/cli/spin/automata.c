/* automata.c - `cairn spin`: pan -d and -D, the automata of the proctypes and claims, as tables
 * or for Graphviz.
 *
 * The layout is pan's, and the automata are Cairn's. States are numbered from 1, breadth-first;
 * state 0 is that of a process that has been removed. A claim's edges are labelled with
 * conditions over its atoms.
 */
#include "cli/spin/spin.h"

#include "driver/load/loader.h"
#include "options/errors.h"

#include "base/graphviz.h"

#include <string.h>

struct transition {
  uint32_t from, to;
  unsigned labels; /* enum ir_location_flag of its source state */
  char sequence;   /* 'A' inside atomic, 'D' inside d_step, or '-' */
  bool is_global;
  struct ts_position position;
  const char *text;
};

struct printer {
  struct arena *arena;
  bool is_dot;
  uint32_t n; /* transitions so far */
};

static void begin_automaton(const struct printer *p, bool is_claim, const char *name,
                            uint32_t initial) {
  const bool is_init = !is_claim && (strcmp(name, ":init:") == 0 || strcmp(name, "init") == 0);
  const char *kind = is_init     ? ""
                     : p->is_dot ? (is_claim ? "claim_" : "p_")
                                 : (is_claim ? "claim " : "proctype ");
  name = is_init ? "init" : name;
  if (p->is_dot)
    printf("digraph %s%s {\n  GT [shape=box,style=dotted,label=\"%s\"];\n  GT -> S%u;\n", kind,
           name, name, initial);
  else
    printf("%s%s\n", kind, name);
}

static void print_dot(const struct transition *t) {
  printf("\tS%u -> S%u  [style=%s,label=\"", t->from, t->to, t->is_global ? "bold" : "solid");
  graphviz_print(stdout, t->text);
  puts("\"];");
  if (t->labels & (IR_ACCEPTING | IR_PROGRESS | IR_VALID_END))
    printf("  S%u [color=%s,shape=box];\n", t->from,
           t->labels & IR_ACCEPTING  ? "red"
           : t->labels & IR_PROGRESS ? "green"
                                     : "blue");
}

static void print_transition(struct printer *p, const struct transition *t) {
  p->n++;
  if (p->is_dot) {
    print_dot(t);
    return;
  }
  printf("\tstate %3u -(tr %3u)-> state %3u  [id %3u tp   2] [%c%c%c%c%c] ", t->from, p->n,
         t->to, p->n - 1, t->sequence, t->labels & IR_ACCEPTING ? 'a' : '-',
         t->labels & IR_VALID_END ? 'e' : '-', t->labels & IR_PROGRESS ? 'p' : '-',
         t->is_global ? 'G' : 'L');
  fail_print_clean(stdout, t->position.file == NULL ? "-" : t->position.file);
  printf(":%u => %s\n", t->position.line, t->text);
}

/* ---- proctypes ---- */

static bool is_global(const struct ir_expr *x) {
  if (x == NULL || x->kind == IR_CONST || x->kind == IR_SELF || x->kind == IR_ELSE)
    return false;
  if (x->kind == IR_VARIABLE || x->kind == IR_ELEMENT)
    return x->variable->owner == NULL || is_global(x->a);
  if (x->kind != IR_CHECKED && !ir_is_operator(x->kind))
    return true;
  return is_global(x->a) || is_global(x->b) || (x->kind == IR_COND && is_global(x->c));
}

/* True unless the statement uses only variables of its process. */
static bool edge_is_global(const struct ir_edge *e) {
  bool any = e->operation != NULL || is_global(e->guard);
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *effect = &e->effect[i];
    any |= effect->kind == IR_RUN || effect->kind == IR_C_CODE || is_global(effect->target) ||
           is_global(effect->value);
    for (uint32_t k = 0; k < effect->n_arguments; k++)
      any |= is_global(effect->argument[k]);
  }
  return any;
}

static void print_edge(struct printer *p, const struct ir_process *process,
                       const struct ir_edge *e, const uint32_t *number) {
  const bool ends = (e->flags & IR_ENDS) != 0;
  const bool in_dstep = !ends && (process->location[e->to].flags & IR_IN_DSTEP);
  print_transition(
      p, &(struct transition){
             .from = number[e->from],
             .to = ends ? 0 : number[e->to],
             .labels = process->location[e->from].flags | (ends ? IR_VALID_END : 0u),
             .sequence = (char)(in_dstep                      ? 'D'
                                : e->flags & IR_KEEPS_CONTROL ? 'A'
                                                              : '-'),
             .is_global = edge_is_global(e),
             .position = ir_position(e->span),
             .text = ends               ? "-end-"
                     : e->shown != NULL ? e->shown
                                        : source_squeeze(p->arena, e->span, SOURCE_MAX)});
}

static void print_process(struct printer *p, const struct ir_process *process) {
  uint32_t *number = ARENA_ARRAY(p->arena, process->n_locations, uint32_t);
  uint32_t *queue = ARENA_ARRAY(p->arena, process->n_locations, uint32_t), n = 1;
  begin_automaton(p, false, process->name, 1);
  queue[0] = process->initial;
  number[process->initial] = 1;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; k < process->n_edges; k++) {
      const struct ir_edge *e = &process->edge[k];
      if (e->from != queue[i])
        continue;
      if (!(e->flags & IR_ENDS) && number[e->to] == 0) {
        queue[n++] = e->to;
        number[e->to] = n;
      }
      print_edge(p, process, e, number);
    }
  fputs(p->is_dot ? "}\n" : "", stdout);
}

/* ---- claims ---- */

static const char *cube_text(struct arena *arena, const struct ts_shape *shape,
                             const struct claim *c, struct claim_cube cube) {
  const char *text = "";
  for (uint32_t i = 0; i < c->n_atoms; i++)
    if ((cube.positive | cube.negative) >> i & 1)
      text =
          arena_printf(arena, "%s%s%s(%s)", text, *text == '\0' ? "" : " && ",
                       cube.negative >> i & 1 ? "!" : "", shape->atom[c->first_atom + i].text);
  return *text == '\0' ? "(1)" : text;
}

static void print_claim(struct printer *p, const struct ts_shape *shape,
                        const struct claim *c) {
  begin_automaton(p, true, c->name, c->initial + 1);
  for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++) {
    const char *text = e->n_cubes == 0 ? "(0)" : "";
    for (uint32_t k = 0; k < e->n_cubes; k++)
      text = arena_printf(p->arena, "%s%s%s", text, k == 0 ? "" : " || ",
                          cube_text(p->arena, shape, c, e->cube[k]));
    print_transition(p, &(struct transition){.from = e->from + 1,
                                             .to = e->to + 1,
                                             .labels = e->marks != 0 ? IR_ACCEPTING : 0,
                                             .sequence = '-',
                                             .is_global = true,
                                             .position = c->position,
                                             .text = text});
  }
  fputs(p->is_dot ? "}\n" : "", stdout);
}

/* The model is compiled for the texts of the atoms. */
int spin_print_automata(struct spin *s) {
  struct loaded l;
  struct printer p = {s->arena, *s->set[SPIN_AUTOMATA] != '\0', 0};
  bool fine = spin_parse(s, &l, false);
  if (fine && spin_has(s, SPIN_RUN))
    spin_leave_pan(s, &l);
  for (uint32_t i = 0; fine && i < l.model->n_processes; i++)
    print_process(&p, l.model->process[i]);
  fine = fine && loaded_compile(&l, false);
  for (uint32_t i = 0; fine && i < l.ts->shape->n_claims; i++) {
    const struct claim *claim = &l.ts->shape->claim[i];
    struct claim whole;
    if (!premises_translate(l.arena, claim, &whole))
      fprintf(stderr, "note: %s is too large for an automaton\n", claim->description);
    else if (!claim_is_label(claim))
      print_claim(&p, l.ts->shape, &whole);
  }
  if (fine && !p.is_dot)
    puts("\nTransitions: A in atomic, D in d_step, L local, G global\n"
         "Labels of their source states: a accept, e end, p progress");
  loaded_close(&l);
  return fine ? 0 : SPIN_FAILED;
}
