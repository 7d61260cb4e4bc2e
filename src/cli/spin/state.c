/* state.c - processes, variables and channels of a state, as Spin writes them. See state.h. */
#include "cli/spin/state.h"

#include "options/errors.h"

#include "ts/describe/value.h"

#include <string.h>

bool spin_is_alive(const struct ts_shape *shape, uint32_t i, const uint8_t *state) {
  const struct ts_variable *v = &shape->variable[i];
  return v->is_location && v->scope.owner != NULL &&
         ts_slot_exists(shape, v->first_slot, state);
}

void spin_print_process(const struct ts_owner *p, const char *priority,
                        struct ts_position position) {
  printf("proc %2u (%s%s) ", p->pid, p->type, priority);
  fail_print_clean(stdout, position.file == NULL ? "-" : position.file);
  printf(":%u", position.line);
}

void spin_print_mover(uint64_t step, const struct ts_owner *p, struct ts_position position) {
  printf("%3llu:\t", (unsigned long long)step);
  spin_print_process(p, ":1", position);
}

/* Prints all messages of a channel: "[a,1][b,2]", or for pan " [a,1,], [b,2,],". */
static void print_messages(const struct value *v, bool as_pan) {
  const struct ts_channel *c = v->channel;
  const char *name = value_local_name(v->scope, c->name);
  uint32_t number = 1;
  while (ts_find_channel(v->shape, number, v->state) < v->variable->channel - 1)
    number++;
  if (as_pan)
    printf("\tchan %s (=%u):\tlen %lld:\t", name, number, (long long)v->number);
  else
    printf("\t\tqueue %u (%s): ", number, name);
  for (uint32_t i = 0; i < v->number; i++) {
    fputs(as_pan ? " [" : "[", stdout);
    for (uint32_t f = 0; f < c->n_fields; f++) {
      const int64_t field = value_field(v->shape, c, i, f, v->state);
      printf("%s%s", f > 0 ? "," : "",
             value_number(v->shape, &c->field[f], field, v->state).at);
    }
    fputs(as_pan ? ",]," : "]", stdout);
  }
  fputc('\n', stdout);
}

/* pan has fewer types, and writes an mtype as its number. */
static void print_value(const struct value *v, bool as_pan) {
  const struct value_name plain = value_plain_name(v->scope, value_name(v).at);
  const struct ts_owner *p = v->scope->owner;
  const char *name = value_local_name(v->scope, plain.at), *type = v->variable->type;
  type = strncmp(type, "bool", 4) == 0 ? "bit" : strncmp(type, "pid", 3) == 0 ? "byte" : type;
  if (as_pan)
    printf("\t%-5.*s  %s:\t%lld\n", (int)strcspn(type, " :["), type, name,
           (long long)v->number);
  else if (p != NULL)
    printf("\t\t%s(%u):%s = %s\n", p->type, p->pid, name, value_text(v).at);
  else
    printf("\t\t%s = %s\n", name, value_text(v).at);
}

/* Variables without a source position are Cairn's own, such as the number of processes, and are
 * skipped. So is a variable whose value is the channel of the same name (is_own_channel). */
void spin_print_values(const struct ts_shape *shape, const uint8_t *state,
                       struct spin_values which) {
  for (struct value_cursor at = {0, 0};
       (which.globals || which.locals) &&
       (which.before == NULL ? at.slot < shape->n_slots
                             : value_find_change(shape, &at, which.before, state));
       at.slot++) {
    struct value value;
    if (!value_read(shape, at.slot, state, &value) || value.variable->is_location ||
        value.is_own_channel ||
        (value.variable->position.file == NULL && value.channel == NULL))
      continue;
    if ((value.scope->owner != NULL ? which.locals : which.globals) &&
        (which.process == NULL || which.process == value.scope->owner) &&
        (which.before == NULL || value_differs(&value, which.before)))
      (value.channel != NULL ? print_messages : print_value)(&value, which.as_pan);
  }
}

struct location {
  uint32_t number;
  bool may_end;
  /* of a statement that leaves it, or else of the process */
  struct ts_position position;
  const char *text;
};

static struct location location_of(const struct ts_shape *shape, const struct ts_variable *v,
                                   const uint8_t *state, struct ts_waiters all) {
  const uint32_t at = (uint32_t)ts_value(&shape->slot[v->first_slot], state);
  const char *name = v->values[at];
  bool may_end = false;
  for (uint32_t i = 0; i < all.n; i++)
    may_end |=
        all.at[i].owner == v->scope.owner && (all.at[i].is_at_end || all.at[i].has_ended);
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t i = 0; i < shape->action[a].n_movers; i++) {
      const struct ts_mover *m = &shape->action[a].mover[i];
      if (m->owner == v->scope.owner && m->location == at)
        return (struct location){at + 1, may_end, m->position,
                                 m->text == NULL || *m->text == '\0' ? name : m->text};
    }
  return (struct location){at + 1, may_end, v->position, name};
}

static uint32_t count_alive(const struct ts_shape *shape, const uint8_t *state) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (spin_is_alive(shape, i, state))
      n++;
  return n;
}

/* The highest pid comes first. */
void spin_print_final(const struct ts_shape *shape, const uint8_t *state, uint64_t step,
                      struct ts_waiters all, bool locals) {
  const uint32_t n = count_alive(shape, state);
  if (n == 0)
    return;
  printf("#processes: %u\n", n);
  spin_print_values(shape, state, (struct spin_values){.globals = true});
  for (uint32_t i = shape->n_variables; i-- > 0;) {
    const struct ts_variable *v = &shape->variable[i];
    const struct ts_owner *p = v->scope.owner;
    if (!spin_is_alive(shape, i, state))
      continue;
    const struct location at = location_of(shape, v, state, all);
    spin_print_mover(step, p, at.position);
    printf(" (state %u)%s\n", at.number, at.may_end ? " <valid end state>" : "");
    spin_print_values(shape, state, (struct spin_values){.locals = locals, .process = p});
  }
}

void spin_print_pan_final(const struct ts_shape *shape, const uint8_t *state, uint64_t step,
                          struct ts_waiters all) {
  printf("#processes %u:\n", count_alive(shape, state));
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (spin_is_alive(shape, i, state)) {
      const struct ts_owner *p = shape->variable[i].scope.owner;
      const struct location at = location_of(shape, &shape->variable[i], state, all);
      printf("%3llu:\tproc %u (%s)  ", (unsigned long long)step, p->pid, p->type);
      fail_print_clean(stdout, at.position.file == NULL ? "-" : at.position.file);
      printf(":%u (state %2u)%s\n\t\t%s\n", at.position.line, at.number,
             at.may_end ? "" : " (invalid end state)", at.text);
    }
  puts("global vars:");
  spin_print_values(shape, state, (struct spin_values){.globals = true, .as_pan = true});
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (spin_is_alive(shape, i, state)) {
      const struct ts_owner *p = shape->variable[i].scope.owner;
      printf("local vars proc %u (%s):\n", p->pid, p->type);
      spin_print_values(shape, state,
                        (struct spin_values){.locals = true, .as_pan = true, .process = p});
    }
}
