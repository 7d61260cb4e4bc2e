/* info.c - `cairn info`: a model's processes, variables, layout and actions.
 *
 * Nothing is compiled: the layout, the actions and their read and write sets come from the IR.
 * The text and the JSON object show the same facts.
 *
 * A group is a set of slots that read and write sets refer to as a whole.
 */
#include "cli/command.h"
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"
#include "cli/info/symmetry_info.h"

#include "base/clean.h"
#include "base/exit_status.h"
#include "driver/load/loader.h"
#include "ir/backward/predecessors.h"
#include "native/native.h"
#include "report/format/json.h"
#include "report/result/weak_memory.h"
#include "report/trail/steps.h"
#include "ts/ts.h"

#include <stdio.h>
#include <string.h>

/* An iterator over the names of slots, of whole arrays ("a[]"), and of groups that span more
 * than one variable ("@3"). The members of such groups are listed once, separately. */
struct set_names {
  const struct ts_shape *shape;
  const uint32_t *item, *end;
  const struct ts_range *range, *range_end;
  struct ts_range rest; /* what remains of the current range */
};

struct backward_info {
  /* --backward was given; all actions are reversed exactly, without a table */
  bool is_requested, all_exact;
  bool has_claims;        /* predecessors are available only while no claim is checked */
  const char *why_not;    /* why predecessors cannot be computed, or NULL */
  struct undo *undo;      /* how each action is reversed; NULL if the model is not compiled */
  uint32_t n_compiled, n; /* actions handled by compiled code, and all actions */
};

struct facts {
  const struct options *o;
  struct loaded loaded;
  const struct ir_model *model; /* an empty model if the language does not use the IR */
  const struct ts_shape *shape;
  struct ts_shape *laid_out; /* `shape`, writable; NULL if the language does not use the IR */
  const struct ir_actions *actions;
  uint64_t packed_bits;
  struct backward_info undone;
  struct symmetry_info renamings;
};

/* ---- the names in a set ---- */

/* `rows` holds the read or write sets of all actions, and `row` is the action. */
static void set_names_of_row(struct set_names *n, const struct ts_shape *shape,
                             const struct ts_rows *rows, uint32_t row) {
  *n = (struct set_names){.shape = shape,
                          .item = rows->item + rows->start[row],
                          .end = rows->item + rows->start[row + 1]};
}

static void set_names_of_group(struct set_names *n, const struct ts_shape *shape,
                               uint32_t group) {
  *n = (struct set_names){.shape = shape,
                          .range = shape->group + shape->group_start[group],
                          .range_end = shape->group + shape->group_start[group + 1]};
}

static const struct ts_variable *variable_at(const struct ts_shape *shape, uint32_t slot) {
  return &shape->variable[shape->slot[slot].variable];
}

/* True if sets refer to the group as "@N" instead of listing its members. A group is a list
 * of slot ranges. It is named "@N" unless it is one range within one variable. */
static bool set_names_group_is_named(const struct ts_shape *shape, uint32_t group) {
  const struct ts_range *r = &shape->group[shape->group_start[group]];
  return shape->group_start[group] + 1 != shape->group_start[group + 1] ||
         variable_at(shape, r->first) != variable_at(shape, r->first + r->n - 1);
}

/* Writes the first name of the remaining range, and removes its slots from the range. */
static void take_name(struct set_names *n, char *name, size_t size) {
  const struct ts_variable *v = variable_at(n->shape, n->rest.first);
  uint32_t taken = 1;
  if (v->is_array && n->rest.first == v->first_slot && n->rest.n >= v->n_slots) {
    taken = v->n_slots;
    snprintf(name, size, "%s[]", v->name);
  } else {
    ts_slot_name(n->shape, n->rest.first, name, size);
  }
  n->rest = (struct ts_range){n->rest.first + taken, n->rest.n - taken};
}

/* An item below n_slots is a slot; any other is the group numbered item - n_slots. */
static bool set_names_next(struct set_names *n, char *name, size_t size) {
  if (n->rest.n == 0 && n->range == n->range_end) {
    if (n->item == n->end)
      return false;
    uint32_t item = *n->item++, group = item - n->shape->n_slots;
    if (item >= n->shape->n_slots && set_names_group_is_named(n->shape, group)) {
      snprintf(name, size, "@%u", group);
      return true;
    }
    n->rest = item < n->shape->n_slots ? (struct ts_range){item, 1}
                                       : n->shape->group[n->shape->group_start[group]];
  } else if (n->rest.n == 0) {
    n->rest = *n->range++;
  }
  take_name(n, name, size);
  return true;
}

/* ---- predecessors ---- */

/* `cairn info --backward`: how each action of a model is reversed to compute predecessors.
 *
 * Searches need predecessors for --forget pseudo-root and --store comback:backward.
 *
 * An action is undone exactly if its predecessor can be computed directly. Otherwise candidate
 * states are tried, as for an assignment that overwrites a value. `all_exact` is for a model
 * that is not compiled, such as a Petri net, and supplies its own predecessors.
 */

/* Which actions compiled code handles is known only after the code has been generated. */
static void count_compiled(struct backward_info *u, struct loaded *l,
                           const struct ir_actions *actions, struct ts_shape *shape) {
  const struct native_options options = {.undo = u->undo};
  struct text text;
  text_init(&text, l->budget, BUDGET_CODE);
  if (native_emit(l->model, actions, shape, &options, &text))
    u->n_compiled = undo_n_compiled(u->undo);
  u->n = actions->n;
  text_free(&text);
}

/* Analyses the model. Without --backward it does nothing, and the functions below print
 * nothing. `laid_out` is the shape, writable; it and the actions are NULL if the model is not
 * compiled. */
static void backward_info_analyse(struct backward_info *u, struct loaded *l,
                                  const struct ir_actions *actions,
                                  const struct ts_shape *shape, struct ts_shape *laid_out) {
  u->is_requested = l->o->value[OPTION_BACKWARD].given;
  u->has_claims = shape->n_claims > 0;
  if (u->is_requested && actions != NULL) {
    u->undo = undo_prepare(l->model, actions, shape, &u->why_not);
    if (u->undo != NULL)
      count_compiled(u, l, actions, laid_out);
  } else if (u->is_requested) {
    u->all_exact = ts_code(l->ts)->predecessors != NULL;
    u->why_not = u->all_exact ? NULL : loaded_why_no_predecessors(l);
  }
}

static struct undo_cost mode_of(const struct backward_info *u, uint32_t action) {
  return u->all_exact ? (struct undo_cost){UNDO_EXACT, 1} : undo_cost(u->undo, action);
}

static void backward_info_print(const struct backward_info *u) {
  if (u->is_requested && u->why_not == NULL)
    printf("backward    yes%s\n",
           u->has_claims ? ", but not while a claim is checked: --property safety leaves "
                           "claims out"
                         : "");
  else if (u->is_requested)
    printf("backward    no: %s\n", u->why_not);
  if (u->undo != NULL)
    printf("counted     %u of %u actions by compiled code\n", u->n_compiled, u->n);
}

static void backward_info_print_action(const struct backward_info *u, uint32_t action) {
  if (!u->is_requested || u->why_not != NULL)
    return;
  const struct undo_cost mode = mode_of(u, action);
  char number[32] = "very many";
  if (mode.n_candidates < UINT64_MAX)
    snprintf(number, sizeof number, "up to %llu", (unsigned long long)mode.n_candidates);
  if (mode.kind == UNDO_EXACT)
    puts("           undone exactly");
  else if (mode.kind == UNDO_IMPOSSIBLE)
    puts("           not undone: only assignments, run, process termination, and sends and "
         "receives of up to 256 values can be reversed");
  else
    printf("           undone by trying %s states%s\n", number,
           mode.kind == UNDO_LIMITED
               ? "; if that is too many, the predecessors cannot be computed"
               : "");
}

static void backward_info_json(const struct backward_info *u, struct json *json) {
  if (!u->is_requested)
    return;
  json_open_object(json, "backward", true);
  json_put_bool(json, "can", u->why_not == NULL);
  json_put_bool(json, "only_without_claims", u->why_not == NULL && u->has_claims);
  json_put_string(json, "why_not", u->why_not);
  if (u->undo != NULL)
    json_put_unsigned(json, "counted_by_code", u->n_compiled);
  json_close_object(json);
}

static void backward_info_json_action(const struct backward_info *u, struct json *json,
                                      uint32_t action) {
  static const char *const names[] = {"exactly", "by-trying", "limited", "not"};
  if (!u->is_requested || u->why_not != NULL)
    return;
  const struct undo_cost mode = mode_of(u, action);
  json_open_object(json, "undone", true);
  json_put_string(json, "how", names[mode.kind]);
  if (mode.kind != UNDO_IMPOSSIBLE && mode.n_candidates < UINT64_MAX)
    json_put_unsigned(json, "states", mode.n_candidates);
  json_close_object(json);
}

/* ---- the model ---- */

/* Counts the bits of a packed state. Frames of different proctypes may overlap, so each bit is
 * counted once. */
static void count_bits(struct facts *f) {
  const struct ts_shape *shape = f->shape;
  uint8_t *used = arena_alloc(f->loaded.arena, shape->max_bytes + 8u);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    for (uint32_t b = 0; b < shape->slot[i].bits; b++)
      used[shape->slot[i].offset + b / 8] |= (uint8_t)(1u << b % 8);
  for (uint32_t i = 0; i < shape->max_bytes; i++)
    f->packed_bits += (uint32_t)__builtin_popcount(used[i]);
}

static const struct ir_model *empty_model(const struct facts *f) {
  const struct loaded *l = &f->loaded;
  struct ir_model *model = ARENA_NEW(l->arena, struct ir_model);
  model->arena = l->arena;
  model->name = l->ts->shape->name;
  model->language = l->language->name;
  model->hash = loaded_hash(l);
  return model;
}

/* Computes the layout, the actions and their read and write sets. A model that is not compiled,
 * such as a net, already has them in its shape. */
static bool analyse(struct facts *f) {
  struct loaded *l = &f->loaded;
  const char *why = NULL;
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  if (!loaded_is_compiled(l)) {
    f->model = empty_model(f);
    f->shape = l->ts->shape;
  } else {
    const struct native_options options = {0};
    struct native_failure failure = {0};
    const bool ok = native_prepare(l->model, &options, l->budget, &failure);
    struct ts_shape *shape = ok ? ir_layout(l->model, &why) : NULL;
    why = ok ? why : failure.why;
    f->model = l->model;
    f->shape = f->laid_out = shape;
    f->actions = shape == NULL ? NULL : ir_actions(l->model, &why);
    if (f->actions != NULL)
      ir_access(l->model, f->actions, shape);
  }
  if (f->shape != NULL && (l->model == NULL || f->actions != NULL))
    backward_info_analyse(&f->undone, l, f->actions, f->shape, f->laid_out);
  arena_guard(l->arena, NULL);
  if (f->shape == NULL || (l->model != NULL && f->actions == NULL))
    return loaded_fail(l, EXIT_INVALID, "%s: %s", l->path, why);
  count_bits(f);
  return true;
}

/* ---- text ---- */

static void print_location(const struct ir_process *p, uint32_t i) {
  const struct ir_location *location = &p->location[i];
  printf("%s%s%s%s%s", i > 0 ? ", " : "", location->name, i == p->initial ? " (initial)" : "",
         (location->flags & IR_COMMITTED) != 0 ? " (committed)" : "",
         (location->flags & IR_ACCEPTING) != 0 ? " (accepting)" : "");
}

static void print_processes(const struct ir_model *model) {
  puts("\nprocesses");
  for (uint32_t i = 0; i < model->n_processes; i++) {
    const struct ir_process *p = model->process[i];
    printf("  %s%s: %u transition%s, locations ", p->name,
           p->is_property ? " (property, not part of the system)" : "", p->n_edges,
           p->n_edges == 1 ? "" : "s");
    for (uint32_t k = 0; k < p->n_locations; k++)
      print_location(p, k);
    fputc('\n', stdout);
  }
}

static void print_channels(const struct ir_model *model) {
  if (model->n_channels == 0)
    return;
  puts("\nchannels");
  for (uint32_t i = 0; i < model->n_channels; i++) {
    const struct ir_channel *c = model->channel[i];
    printf("  %s: ", c->name);
    if (c->capacity == 0)
      fputs("rendezvous", stdout);
    else
      printf("%u message%s", c->capacity, c->capacity == 1 ? "" : "s");
    printf(", %u value%s each\n", c->n_fields, c->n_fields == 1 ? "" : "s");
  }
}

/* The bytes of all of a variable's slots. */
static uint32_t variable_bytes(const struct ts_shape *shape, const struct ts_variable *v) {
  uint32_t bytes = 0;
  for (uint32_t i = 0; i < v->n_slots; i++)
    bytes += shape->slot[v->first_slot + i].bytes;
  return bytes;
}

static int longest_name(const struct ts_shape *shape) {
  size_t longest = 4;
  for (uint32_t i = 0; i < shape->n_variables; i++)
    longest = MAX_OF(longest, strlen(shape->variable[i].name));
  return (int)MIN_OF(longest, 40);
}

/* The elements of a field in an array of structures are counted together. */
static void write_type(const struct ts_variable *v, char *text, size_t size) {
  const char *name = v->type != NULL ? v->type : v->is_location ? "location" : "";
  const char *index =
      v->element == NULL || strchr(v->element, '.') != NULL ? NULL : strstr(v->element, "[]");
  snprintf(text, size, v->is_array && index == NULL ? "%.50s[%u]" : "%.50s", name, v->n_slots);
  for (uint32_t i = 0; v->is_array && index != NULL; index = strstr(index + 1, "[]"))
    snprintf(text + strlen(text), size - strlen(text), "[%u]", v->extent[i++]);
}

static void print_variables(const struct ts_shape *shape) {
  int width = longest_name(shape), type_width = 10;
  char type[80];
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    write_type(&shape->variable[i], type, sizeof type);
    type_width = MAX_OF(type_width, (int)strlen(type));
  }
  printf("\nvariables\n  %-*s  %-*s  %6s  %5s  %4s\n", width, "name", type_width, "type",
         "offset", "bytes", "bits");
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    write_type(v, type, sizeof type);
    if (v->n_slots == 0) {
      printf("  %-*s  %-*s  (no part of the state)\n", width, v->name, type_width, type);
      continue;
    }
    const struct ts_slot *slot = &shape->slot[v->first_slot];
    printf("  %-*s  %-*s  %6u  %5u  %4u\n", width, v->name, type_width, type, slot->offset,
           variable_bytes(shape, v), slot->bits * v->n_slots);
  }
}

static void print_components(const struct ts_shape *shape) {
  puts("\ncomponents of the state vector");
  for (uint32_t i = 0; i < shape->n_components; i++) {
    const struct ts_component *c = &shape->component[i];
    printf("  %2u  %s: bytes %u to %u, %u slot%s\n", i, c->name, c->offset,
           c->offset + c->bytes, c->n_slots, c->n_slots == 1 ? "" : "s");
  }
}

static void print_names(struct set_names *names) {
  char name[200];
  bool any = false;
  for (; set_names_next(names, name, sizeof name); any = true)
    printf("%s%s", any ? ", " : " ", name);
  puts(any ? "" : " nothing");
}

static void print_set(const struct ts_shape *shape, const struct ts_rows *rows, uint32_t a) {
  struct set_names names;
  set_names_of_row(&names, shape, rows, a);
  print_names(&names);
}

static void print_groups(const struct ts_shape *shape) {
  bool any = false;
  for (uint32_t g = 0; g < shape->n_groups; g++) {
    struct set_names names;
    if (!set_names_group_is_named(shape, g))
      continue;
    if (!any)
      puts("\ngroups of variables in these sets");
    any = true;
    printf("  @%u", g);
    set_names_of_group(&names, shape, g);
    print_names(&names);
  }
}

static void print_actions(const struct facts *f) {
  const struct ts_shape *shape = f->shape;
  puts("\nactions");
  for (uint32_t a = 0; a < shape->n_actions; a++) {
    const struct ts_action *action = &shape->action[a];
    for (uint32_t m = 0; m < action->n_movers; m++) {
      const struct ts_mover *mover = &action->mover[m];
      char number[16] = "";
      if (m == 0)
        snprintf(number, sizeof number, "%u", a);
      printf("  %5s  %s, line %u: %s -> %s  %s\n", number,
             mover->component == TS_NONE ? "" : shape->component[mover->component].name,
             mover->position.line, mover->from == NULL ? "" : mover->from,
             mover->to == NULL ? "" : mover->to, mover->text == NULL ? "" : mover->text);
    }
    if (action->n_movers == 0)
      printf("  %5u  all processes at once\n", a);
    fputs("           reads", stdout);
    print_set(shape, &shape->reads, a);
    fputs("           writes", stdout);
    print_set(shape, &shape->writes, a);
    backward_info_print_action(&f->undone, a);
  }
}

static void print_text(const struct facts *f) {
  const struct ir_model *model = f->model;
  const struct ts_shape *shape = f->shape;
  printf("model       %s (%s), %s\n", clean_name(model->name).at, model->language,
         !loaded_is_compiled(&f->loaded) ? f->loaded.language->summary
         : model->synchronous            ? "all processes move at once"
                                         : "one process moves at a time");
  printf("hash        %016llx\n", (unsigned long long)model->hash);
  printf("state       %u bytes as it is computed with, %llu packed (%llu bits)\n",
         shape->max_bytes, (unsigned long long)(f->packed_bits + 7) / 8,
         (unsigned long long)f->packed_bits);
  const struct net_model *net = loaded_net(&f->loaded);
  if (net != NULL)
    printf("net         %u places, %u transitions (%u and %u in the text)\n",
           net->net->n_places, net->net->n_transitions, net->net->n_place_groups,
           net->net->n_transition_groups);
  if (net != NULL && net->net->n_nested_units > 0)
    printf("units       %u in the text (NUPN)\n", net->net->n_nested_units);
  const uint32_t n = model->has_instances ? model->n_active : model->n_processes;
  printf("size        %u process%s%s, %u variable%s, %u channel%s, %u action%s\n", n,
         n == 1 ? "" : "es", model->has_instances ? " at the start" : "", shape->n_variables,
         shape->n_variables == 1 ? "" : "s", model->n_channels,
         model->n_channels == 1 ? "" : "s", shape->n_actions, shape->n_actions == 1 ? "" : "s");
  backward_info_print(&f->undone);
  symmetry_info_print(&f->renamings);
  for (uint32_t i = 0; i < model->n_unchecked; i++)
    printf("unchecked   %s\n", model->unchecked[i].text);
  weak_memory_print(model->weak, stdout);
  print_processes(model);
  print_channels(model);
  print_components(shape);
  print_variables(shape);
  print_actions(f);
  print_groups(shape);
}

/* ---- JSON ---- */

static void json_edges(struct json *json, const struct facts *f, const struct ir_process *p) {
  json_open_array(json, "edges", true);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *edge = &p->edge[i];
    const struct ts_position position = ir_position(edge->span);
    if (edge->flags & IR_ENDS)
      continue;
    json_open_object(json, NULL, true);
    json_put_unsigned(json, "from", edge->from);
    json_put_unsigned(json, "to", edge->to);
    json_put_string(json, "text", ir_edge_text(f->loaded.arena, f->model, edge));
    steps_write_position(json, &position);
    json_put_bool(json, "atomic",
                  (edge->flags & IR_KEEPS_CONTROL) != 0 ||
                      (p->location[edge->to].flags & IR_IN_DSTEP) != 0);
    json_close_object(json);
  }
  json_close_array(json);
}

static void json_processes(struct json *json, const struct facts *f) {
  const struct ir_model *model = f->model;
  json_open_array(json, "processes", false);
  for (uint32_t i = 0; i < model->n_processes; i++) {
    const struct ir_process *p = model->process[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "name", p->name);
    json_put_bool(json, "property", p->is_property);
    json_put_unsigned(json, "transitions", p->n_edges);
    json_put_string(json, "initial", p->location[p->initial].name);
    json_open_array(json, "locations", true);
    for (uint32_t k = 0; k < p->n_locations; k++) {
      json_open_object(json, NULL, true);
      json_put_string(json, "name", p->location[k].name);
      json_put_bool(json, "committed", (p->location[k].flags & IR_COMMITTED) != 0);
      json_put_bool(json, "accepting", (p->location[k].flags & IR_ACCEPTING) != 0);
      json_put_bool(json, "valid_end", (p->location[k].flags & IR_VALID_END) != 0);
      json_close_object(json);
    }
    json_close_array(json);
    json_edges(json, f, p);
    json_close_object(json);
  }
  json_close_array(json);
}

static void json_channels(struct json *json, const struct ir_model *model) {
  json_open_array(json, "channels", false);
  for (uint32_t i = 0; i < model->n_channels; i++) {
    const struct ir_channel *c = model->channel[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "name", c->name);
    json_put_unsigned(json, "capacity", c->capacity);
    json_put_unsigned(json, "fields", c->n_fields);
    json_close_object(json);
  }
  json_close_array(json);
}

static void json_variables(struct json *json, const struct ts_shape *shape) {
  json_open_array(json, "variables", false);
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    const struct ts_slot *slot = v->n_slots > 0 ? &shape->slot[v->first_slot] : NULL;
    json_open_object(json, NULL, true);
    json_put_string(json, "name", v->name);
    json_put_string(json, "type", v->type);
    json_put_bool(json, "location", v->is_location);
    json_put_bool(json, "array", v->is_array);
    json_put_unsigned(json, "elements", v->n_slots);
    json_put_unsigned(json, "component", v->component);
    if (slot != NULL) {
      json_put_unsigned(json, "offset", slot->offset);
      json_put_unsigned(json, "bytes", slot->bytes);
      json_put_unsigned(json, "bits", slot->bits);
      json_put_bool(json, "signed", slot->is_signed);
    }
    json_put_unsigned(json, "line", v->position.line);
    json_close_object(json);
  }
  json_close_array(json);
}

static void json_components(struct json *json, const struct ts_shape *shape) {
  json_open_array(json, "components", false);
  for (uint32_t i = 0; i < shape->n_components; i++) {
    const struct ts_component *c = &shape->component[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "name", c->name);
    json_put_unsigned(json, "offset", c->offset);
    json_put_unsigned(json, "bytes", c->bytes);
    json_put_unsigned(json, "slots", c->n_slots);
    json_close_object(json);
  }
  json_close_array(json);
}

static void json_names(struct json *json, const char *key, struct set_names *names) {
  char name[200];
  json_open_array(json, key, true);
  while (set_names_next(names, name, sizeof name))
    json_put_string(json, NULL, name);
  json_close_array(json);
}

static void json_set(struct json *json, const char *key, const struct ts_shape *shape,
                     const struct ts_rows *rows, uint32_t a) {
  struct set_names names;
  set_names_of_row(&names, shape, rows, a);
  json_names(json, key, &names);
}

static void json_groups(struct json *json, const struct ts_shape *shape) {
  json_open_object(json, "groups", false);
  for (uint32_t g = 0; g < shape->n_groups; g++) {
    struct set_names names;
    char key[16];
    if (!set_names_group_is_named(shape, g))
      continue;
    snprintf(key, sizeof key, "@%u", g);
    set_names_of_group(&names, shape, g);
    json_names(json, key, &names);
  }
  json_close_object(json);
}

static void json_actions(struct json *json, const struct facts *f) {
  const struct ts_shape *shape = f->shape;
  json_open_array(json, "actions", false);
  for (uint32_t a = 0; a < shape->n_actions; a++) {
    json_open_object(json, NULL, true);
    json_open_array(json, "movers", true);
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const struct ts_mover *mover = &shape->action[a].mover[m];
      json_open_object(json, NULL, true);
      json_put_string(json, "process",
                      mover->component == TS_NONE ? mover->name
                                                  : shape->component[mover->component].name);
      json_put_string(json, "from", mover->from);
      json_put_string(json, "to", mover->to);
      json_put_string(json, "text", mover->text);
      json_put_unsigned(json, "line", mover->position.line);
      json_close_object(json);
    }
    json_close_array(json);
    json_set(json, "reads", shape, &shape->reads, a);
    json_set(json, "writes", shape, &shape->writes, a);
    backward_info_json_action(&f->undone, json, a);
    json_close_object(json);
  }
  json_close_array(json);
}

static void write_object(void *context, FILE *file) {
  const struct facts *f = context;
  const struct ir_model *model = f->model;
  struct json json;
  char hash[24];
  snprintf(hash, sizeof hash, "%016llx", (unsigned long long)model->hash);
  json_begin_with_head(&json, file, f->o->operand[0]);
  json_put_string(&json, "language", model->language);
  json_put_string(&json, "hash", hash);
  json_put_bool(&json, "synchronous", model->synchronous);
  json_put_unsigned(&json, "state_bytes", f->shape->max_bytes);
  json_put_unsigned(&json, "packed_bits", f->packed_bits);
  backward_info_json(&f->undone, &json);
  symmetry_info_json(&f->renamings, &json);
  json_open_array(&json, "unchecked", true);
  for (uint32_t i = 0; i < model->n_unchecked; i++)
    json_put_string(&json, NULL, model->unchecked[i].text);
  json_close_array(&json);
  json_processes(&json, f);
  json_channels(&json, model);
  json_components(&json, f->shape);
  json_variables(&json, f->shape);
  json_actions(&json, f);
  json_groups(&json, f->shape);
  json_close_object(&json);
  json_end(&json);
}

/* ---- the C text ---- */

/* --code: prints the C code that would be compiled for the model. */
static bool print_code(struct facts *f) {
  if (f->actions == NULL)
    return loaded_fail(
        &f->loaded, EXIT_INVALID,
        "%s: models of this language are not compiled, so there is no code to show",
        f->loaded.path);
  struct text text;
  text_init(&text, f->loaded.budget, BUDGET_CODE);
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(&f->loaded);
  arena_guard(f->loaded.arena, &at);
  const struct native_options options = {.undo = f->undone.undo};
  bool ok = native_emit(f->model, f->actions, f->laid_out, &options, &text);
  arena_guard(f->loaded.arena, NULL);
  if (ok)
    fwrite(text.at, 1, text.length, stdout);
  text_free(&text);
  return ok || loaded_exhausted(&f->loaded);
}

int command_info(const struct options *o) {
  struct facts f = {.o = o};
  const char *json = o->value[OPTION_JSON].text;
  bool ok = loaded_start(&f.loaded, o);
  f.loaded.how.backward = o->value[OPTION_BACKWARD].given;
  ok = ok && loaded_parse(&f.loaded, NULL, 0) && analyse(&f) &&
       (o->value[OPTION_CODE].given || symmetry_info_analyse(&f.renamings, &f.loaded));
  if (ok && o->value[OPTION_CODE].given) {
    ok = print_code(&f);
  } else if (ok) {
    if (json == NULL || strcmp(json, "-") != 0)
      print_text(&f);
    ok = json == NULL ||
         write_option_file(&f.loaded, OPTION_JSON, &outfile_json, write_object, &f);
  }
  loaded_close(&f.loaded);
  return ok ? 0 : f.loaded.status;
}
