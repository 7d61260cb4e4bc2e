/* loop_code.c - see loop_code.h.
 *
 * The calls of an inline have equal loops, which share one function. So its text has only the
 * differences between the numbers of statements and locations, and no numbers of faults. The
 * parameter `place` points to the rest: the loop's first cut, statement and location, and the
 * offset of each scalar variable. The function returns the location that it has reached, as
 * such a difference.
 */
#include "native/emit/dynamic/loop_code.h"

#include "native/emit/dynamic/loops.h"
#include "native/emit/dynamic/step.h"

#include "base/adjacency.h"
#include "base/hash_table.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

enum { PLACE_STATEMENT = EMIT_PLACE_CUT + 1, PLACE_LOCATION, PLACE_VARIABLES };

struct call {
  uint32_t function, place; /* the latter is an index into the template's table */
  uint32_t first_location;
  bool changes_globals;
};

struct loop_code {
  const struct ir_process *process;
  const struct ir_edge **sorted;
  const uint32_t *first;             /* by location: its first edge in `sorted` */
  const struct numbering_step *step; /* by edge, like the next */
  const uint32_t *loop_of;
  uint32_t *loop_at;        /* by location: that of its edges, or 0 */
  bool *is_head;            /* by location */
  const struct call **call; /* by location; NULL unless it is a head */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } place;
  struct {
    const char **at;
    uint32_t n, capacity;
  } text;                      /* the text of the functions so far */
  struct hash_table functions; /* by text */
};

struct loop { /* the one being printed */
  struct emit *e;
  struct loop_code *code;
  const uint32_t *edge; /* indices into `sorted`, ascending */
  uint32_t n_edges, first_statement, first_location;
  struct emit_registers registers;
};

static const struct ir_edge *edge_of(const struct loop *l, uint32_t i) {
  return l->code->sorted[l->edge[i]];
}

static uint32_t index_of(const struct loop_code *c, const struct ir_edge *edge) {
  return (uint32_t)(edge - c->process->edge);
}

static bool is_last_of_location(const struct loop *l, uint32_t i) {
  return i + 1 == l->n_edges || edge_of(l, i + 1)->from != edge_of(l, i)->from;
}

/* ---- steps ---- */

/* An assertion that fails is treated like a check. */
static void print_effects(struct emit *e, const struct emit_context *in,
                          const struct ir_edge *edge) {
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ir_effect *f = &edge->effect[i];
    const size_t from = e->expr.length;
    if (f->kind == IR_ASSIGN) {
      emit_assign(e, in, f);
    } else if (f->kind == IR_ASSERT) {
      emit_truth(e, in, f->value, false);
      emit_statement(e, "if (!", from, ") goto left;");
    }
  }
}

static void print_step(const struct loop *l, const struct emit_context *in,
                       const struct ir_edge *edge) {
  struct emit *e = l->e;
  const uint32_t k = index_of(l->code, edge), to = edge->to - l->first_location;
  print_effects(e, in, edge);
  emit_line(e, "reached[%u] = 1;", k - l->first_statement);
  if (l->code->step[k].cycle)
    emit_line(e, "if (--rest == 0) { here = %uu; goto left; }", to);
  if (l->code->loop_at[edge->to] == l->code->loop_of[k])
    emit_line(e, "goto at%u;", to);
  else
    emit_line(e, "here = %uu; goto left;", to);
}

/* Prints the edges of a location, up to `last`, which is the last one in the loop. */
static void print_location(struct loop *l, uint32_t last) {
  struct emit *e = l->e;
  const struct loop_code *c = l->code;
  const uint32_t location = c->sorted[last]->from;
  struct emit_context in = emit_context("row", "row");
  in.registers = &l->registers;
  emit_escape(&in, 0, "(void)", "; goto left;");
  in.escape.omits_fault = true;
  emit_line(e, "at%u:", location - l->first_location);
  emit_line(e, "here = %u;", location - l->first_location);
  if (c->process->location[location].flags & IR_IN_DSTEP)
    emit_passed_options(e, &in, c->sorted + c->first[location],
                        c->first[location + 1] - c->first[location]);
  for (uint32_t i = c->first[location]; i <= last; i++) {
    const struct ir_edge *edge = c->sorted[i];
    const size_t from = e->expr.length;
    assert(loops_can_test(edge));
    e->temps = 0;
    emit_line(e, "{");
    e->depth++;
    if (edge->guard == NULL || edge->guard->kind == IR_ELSE)
      text_puts(&e->expr, "1");
    else
      emit_truth(e, &in, edge->guard, true);
    emit_statement(e, "if (", from, ") {");
    e->depth++;
    if (c->loop_of[index_of(c, edge)] != 0)
      print_step(l, &in, edge);
    else
      emit_line(e, "goto left;");
    e->depth -= 2;
    emit_line(e, "}}");
  }
  emit_line(e, "goto left;");
}

/* ---- the function ---- */

/* Appends the cell of register i to `expr`. */
static void put_cell(const struct loop *l, uint32_t i) {
  const struct ir_variable *v = l->registers.at[i];
  const uint32_t bytes = ir_type_bytes(v->type);
  emit_cell(&l->e->expr, "row", bytes, v->type->is_signed);
  text_printf(&l->e->expr, "%splace[%u]%s", v->owner != NULL ? "at + " : "",
              PLACE_VARIABLES + i, emit_cell_end(bytes, v->type->is_signed));
}

static void print_exit(const struct loop *l) {
  struct emit *e = l->e;
  const struct ir_process *p = l->code->process;
  const size_t from = e->expr.length;
  emit_line(e, "left:");
  for (uint32_t i = 0; i < l->registers.n; i++) {
    put_cell(l, i);
    text_printf(&e->expr, " = r%u", i);
    emit_statement(e, "", from, ";");
  }
  emit_cell(&e->expr, "row", p->location_bytes, false);
  text_printf(&e->expr, "at + p%u%s = place[%d] + here", p->index,
              emit_cell_end(p->location_bytes, false), PLACE_LOCATION);
  emit_statement(e, "", from, ";");
  emit_line(e, "burn(run, fuel, most - rest);");
  emit_line(e, "return here;");
}

/* Prints the steps and the end of the function. They decide which variables it needs. */
static void print_body(struct loop *l) {
  struct emit *e = l->e;
  const struct loop_code *c = l->code;
  emit_line(e, "switch (head) {");
  for (uint32_t i = 0; i < l->n_edges; i++) {
    const uint32_t from = edge_of(l, i)->from - l->first_location;
    if (is_last_of_location(l, i) && c->is_head[edge_of(l, i)->from])
      emit_line(e, "case %u: goto at%u;", from, from);
  }
  emit_line(e, "}");
  for (uint32_t i = 0; i < l->n_edges; i++)
    if (is_last_of_location(l, i))
      print_location(l, l->edge[i]);
  print_exit(l);
}

/* Cuts the output from position `from` on, and returns it. */
static const char *cut_output(struct emit *e, size_t from) {
  if (e->out->failed)
    return "";
  const char *text = arena_text(e->arena, e->out->at + from, e->out->length - from);
  e->out->length = from;
  e->out->at[from] = '\0';
  return text;
}

/* The text of the function between its braces. */
static const char *text_of(struct loop *l) {
  struct emit *e = l->e;
  const size_t begin = e->out->length, from = e->expr.length;
  e->depth = 1;
  print_body(l);
  emit_declare(e, begin, "s", "const uint8_t *const s = row;");
  const char *body = cut_output(e, begin);
  emit_line(e, "uint8_t *restrict const reached = run->reached + place[%d];", PLACE_STATEMENT);
  emit_line(e, "const uint32_t most = *fuel < FUEL_PER_CALL ? *fuel : FUEL_PER_CALL;");
  emit_line(e, "uint32_t rest = most, here;");
  for (uint32_t i = 0; i < l->registers.n; i++) {
    text_printf(&e->expr, "r%u = ", i);
    put_cell(l, i);
    emit_statement(e, "int32_t ", from, ";");
  }
  text_puts(e->out, body);
  e->depth = 0;
  return cut_output(e, begin);
}

/* Prints the function unless an equal one exists, and returns its number. */
static uint32_t define_function(struct loop *l) {
  struct emit *e = l->e;
  struct loop_code *c = l->code;
  const char *text = text_of(l);
  const uint64_t hash = XXH3_64bits(text, strlen(text));
  for (struct hash_probe p = hash_table_probe(&c->functions, hash); hash_table_next(&p);)
    if (strcmp(c->text.at[p.number], text) == 0)
      return p.number;
  hash_table_add(e->arena, &c->functions, hash, c->text.n);
  emit_line(
      e,
      "\nstatic NOINLINE uint32_t loop_%u_%u(struct run *run, uint8_t *restrict const row, "
      "uint32_t at,\n    uint32_t self, const uint32_t *place, uint32_t head, "
      "uint32_t *fuel) {",
      c->process->index, c->text.n);
  text_puts(e->out, text);
  emit_line(e, "}");
  *ARENA_PUSH(e->arena, &c->text) = text;
  return c->text.n - 1;
}

static void add_loop(struct emit *e, struct loop_code *c, const uint32_t *edge, uint32_t n) {
  struct loop l = {.e = e,
                   .code = c,
                   .edge = edge,
                   .n_edges = n,
                   .first_statement = UINT32_MAX,
                   .first_location = c->sorted[edge[0]]->from};
  struct call *call = ARENA_NEW(e->arena, struct call);
  for (uint32_t i = 0; i < n; i++) {
    const uint32_t k = index_of(c, edge_of(&l, i));
    l.first_statement = MIN_OF(k, l.first_statement);
    call->changes_globals |= emit_changes_globals(e, edge_of(&l, i));
    if (c->is_head[edge_of(&l, i)->from])
      c->call[edge_of(&l, i)->from] = call;
  }
  call->function = define_function(&l);
  call->place = c->place.n;
  call->first_location = l.first_location;
  *ARENA_PUSH(e->arena, &c->place) = l.registers.first_cut;
  *ARENA_PUSH(e->arena, &c->place) =
      e->numbering.statement[c->process->index] + l.first_statement;
  *ARENA_PUSH(e->arena, &c->place) = l.first_location;
  for (uint32_t i = 0; i < l.registers.n; i++)
    *ARENA_PUSH(e->arena, &c->place) = l.registers.at[i]->offset;
}

static void print_places(struct emit *e, const struct loop_code *c) {
  e->helpers |= EMIT_LOOPS;
  text_printf(&e->tables, "static const uint32_t places_%u[] = {", c->process->index);
  for (uint32_t i = 0; i < c->place.n; i++)
    text_printf(&e->tables, i % 16 ? "%u," : "\n  %u,", c->place.at[i]);
  text_puts(&e->tables, "\n};\n");
}

static void find_heads(struct arena *arena, struct loop_code *c) {
  const struct ir_process *p = c->process;
  c->loop_at = ARENA_ARRAY(arena, p->n_locations, uint32_t);
  c->is_head = ARENA_ARRAY(arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (c->loop_of[k] != 0)
      c->loop_at[p->edge[k].from] = c->loop_of[k];
  for (uint32_t k = 0; k < p->n_edges; k++)
    c->is_head[p->edge[k].to] |= c->step[k].cycle || c->loop_of[k] != c->loop_at[p->edge[k].to];
}

const struct loop_code *loop_code_print(struct emit *e, const struct ir_process *p) {
  struct loop_code *c = ARENA_NEW(e->arena, struct loop_code);
  c->process = p;
  c->sorted = ir_edges_in_order(e->arena, p);
  c->first = ir_edges_first(e->arena, p);
  c->step = e->numbering.step + e->numbering.statement[p->index];
  c->loop_of = loops_find_simple(e->model, p, c->step);
  find_heads(e->arena, c);
  c->call = ARENA_ARRAY(e->arena, p->n_locations, const struct call *);
  uint32_t *first = ARENA_ARRAY(e->arena, p->n_locations + (size_t)3, uint32_t);
  uint32_t *edge = ARENA_ARRAY(e->arena, p->n_edges, uint32_t);
  for (uint32_t k = 0; k < p->n_edges; k++)
    adjacency_count(first, c->loop_of[k]);
  adjacency_sum(first, p->n_locations + (size_t)1);
  for (uint32_t i = 0; i < p->n_edges; i++)
    edge[adjacency_place(first, c->loop_of[index_of(c, c->sorted[i])])] = i;
  for (uint32_t loop = 1; loop <= p->n_locations; loop++)
    if (first[loop] < first[loop + 1])
      add_loop(e, c, edge + first[loop], first[loop + 1] - first[loop]);
  if (c->place.n > 0)
    print_places(e, c);
  return c;
}

/* Outside a d_step, the loop runs only on a state that may be changed in place. */
void loop_code_print_call(struct emit *e, const struct loop_code *c, uint32_t location) {
  const struct call *call = c->call[location];
  const uint32_t p = c->process->index;
  if (call == NULL)
    return;
  const bool is_inner = (c->process->location[location].flags & IR_IN_DSTEP) != 0;
  emit_line(e, is_inner ? "if (watch.fuel) {" : "if (run->owns && run->fuel) {");
  if (call->changes_globals)
    emit_line(e, is_inner ? "  changed |= 1;" : "  run->changed |= 1;");
  emit_line(e, "  here = %uu + loop_%u_%u(run, %s, at, self, places_%u + %uu, %uu, %s);",
            call->first_location, p, call->function, is_inner ? "row" : "run->row", p,
            call->place, location - call->first_location,
            is_inner ? "&watch.fuel" : "&run->fuel");
  emit_line(e, "  if (here != %uu) %s;", location, is_inner ? "continue" : "goto moved");
  emit_line(e, "}");
}
