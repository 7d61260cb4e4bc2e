/* state.c - processes, variables and channels of a state, as Spin writes them. See state.h.
 *
 * A process appears as a variable named "P[2]" that holds its control location, and its locals
 * as "P[2]:x".
 */
#include "cli/spin/state.h"

#include "options/errors.h"

#include "report/trail/steps.h"
#include "report/trail/value.h"

#include <stdlib.h>
#include <string.h>

bool spin_process_of(const char *name, struct spin_process *p) {
  const char *bracket = strchr(name, '[');
  if (bracket != NULL)
    *p = (struct spin_process){name, (int)(bracket - name),
                               (uint32_t)strtoul(bracket + 1, NULL, 10)};
  return bracket != NULL;
}

bool spin_is_alive(const struct ts_shape *shape, uint32_t i, const uint8_t *state) {
  const struct ts_variable *v = &shape->variable[i];
  return v->is_location && strchr(v->name, '[') != NULL &&
         ts_slot_exists(shape, v->first_slot, state);
}

void spin_print_process(const struct spin_process *p, const char *priority,
                        struct ts_position position) {
  printf("proc %2u (%.*s%s) ", p->pid, p->length, p->type, priority);
  fail_print_clean(stdout, position.file == NULL ? "-" : position.file);
  printf(":%u", position.line);
}

void spin_print_mover(uint64_t step, const struct spin_process *p,
                      struct ts_position position) {
  printf("%3llu:\t", (unsigned long long)step);
  spin_print_process(p, ":1", position);
}

uint32_t spin_channel_number(const struct ts_shape *shape, const char *name,
                             const uint8_t *state) {
  for (uint32_t n = 1, index; (index = ts_find_channel(shape, n, state)) != TS_NONE; n++)
    if (strcmp(ts_notes(shape)->channel[index].name, name) == 0)
      return n;
  return 0;
}

const char *spin_channel_name(const char *name) {
  const char *local = strstr(name, "]:");
  return local == NULL ? name : local + 2;
}

/* Prints all messages of the channel that begins at this slot: "[a,1][b,2]", or for pan
 * " [a,1,], [b,2,],". */
static void print_messages(const struct ts_shape *shape, const uint8_t *state, uint32_t slot,
                           bool as_pan) {
  const struct ts_channel *c =
      &ts_notes(shape)->channel[shape->variable[shape->slot[slot].variable].channel - 1];
  const uint32_t n = (uint32_t)ts_value(&shape->slot[c->count], state);
  const uint32_t number = spin_channel_number(shape, c->name, state);
  if (as_pan)
    printf("\tchan %s (=%u):\tlen %u:\t", spin_channel_name(c->name), number, n);
  else
    printf("\t\tqueue %u (%s): ", number, spin_channel_name(c->name));
  for (uint32_t i = 0; i < n; i++) {
    fputs(as_pan ? " [" : "[", stdout);
    for (uint32_t f = 0; f < c->n_fields; f++) {
      char text[VALUE_TEXT];
      value_number(shape, &c->field[f], ts_value(&shape->slot[c->cells[f] + i], state), state,
                   text, sizeof text);
      printf("%s%s", f > 0 ? "," : "", text);
    }
    fputs(as_pan ? ",]," : "]", stdout);
  }
  fputc('\n', stdout);
}

static void print_value(const struct value *value) {
  const char *name = spin_channel_name(value->name);
  struct spin_process p;
  if (name != value->name && spin_process_of(value->name, &p))
    printf("\t\t%.*s(%u):%s = %s\n", p.length, p.type, p.pid, name, value->text);
  else
    printf("\t\t%s = %s\n", name, value->text);
}

/* pan writes an mtype as its number. */
static void print_pan_value(const struct ts_shape *shape, const uint8_t *state, uint32_t slot,
                            const struct value *value) {
  const char *type = shape->variable[shape->slot[slot].variable].type;
  type = strncmp(type, "bool", 4) == 0 ? "bit" : strncmp(type, "pid", 3) == 0 ? "byte" : type;
  printf("\t%-5.*s  %s:\t%lld\n", (int)strcspn(type, " :["), type,
         spin_channel_name(value->name), (long long)ts_value(&shape->slot[slot], state));
}

/* "P[0]:n:43[1]", of an inner block, becomes "P[0]:n[1]". */
static void drop_line(char *name) {
  char *colon = strrchr(name, ':');
  const size_t n = colon == NULL ? 0 : strspn(colon + 1, "0123456789");
  if (n > 0)
    memmove(colon, colon + 1 + n, strlen(colon + n));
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
    const uint32_t i = at.slot;
    const struct ts_variable *v = &shape->variable[shape->slot[i].variable];
    struct value value;
    if (v->is_location || !value_read(shape, i, state, &value) || value.is_own_channel ||
        (v->position.file == NULL && !value.is_channel))
      continue;
    drop_line(value.name);
    const bool is_local = spin_channel_name(value.name) != value.name;
    if (!(is_local ? which.locals : which.globals) ||
        (which.process != NULL &&
         strncmp(value.name, which.process, strlen(which.process)) != 0))
      continue;
    if (which.before != NULL && !value_differs(shape, &value, i, which.before, state))
      continue;
    if (value.is_channel)
      print_messages(shape, state, i, which.as_pan);
    else if (which.as_pan)
      print_pan_value(shape, state, i, &value);
    else
      print_value(&value);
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
  const char *name = at < v->n_values && v->values[at] != NULL ? v->values[at] : "";
  bool may_end = false;
  for (uint32_t i = 0; i < all.n; i++)
    may_end |=
        strcmp(all.at[i].process, v->name) == 0 && (all.at[i].is_at_end || all.at[i].has_ended);
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t i = 0; i < shape->action[a].n_movers; i++) {
      const struct ts_mover *m = &shape->action[a].mover[i];
      if (m->from != NULL && strcmp(m->from, name) == 0 &&
          strcmp(steps_mover(shape, m), v->name) == 0)
        return (struct location){at + 1, may_end, m->position,
                                 m->text == NULL || *m->text == '\0' ? name : m->text};
    }
  return (struct location){at + 1, may_end, v->position, name};
}

static uint32_t count_alive(const struct ts_shape *shape, const uint8_t *state) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < shape->n_variables; i++)
    n += spin_is_alive(shape, i, state);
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
    struct spin_process p;
    if (!spin_is_alive(shape, i, state) || !spin_process_of(v->name, &p))
      continue;
    const struct location at = location_of(shape, v, state, all);
    spin_print_mover(step, &p, at.position);
    printf(" (state %u)%s\n", at.number, at.may_end ? " <valid end state>" : "");
    spin_print_values(shape, state, (struct spin_values){.locals = locals, .process = v->name});
  }
}

void spin_print_pan_final(const struct ts_shape *shape, const uint8_t *state, uint64_t step,
                          struct ts_waiters all) {
  struct spin_process p;
  printf("#processes %u:\n", count_alive(shape, state));
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (spin_is_alive(shape, i, state) && spin_process_of(shape->variable[i].name, &p)) {
      const struct location at = location_of(shape, &shape->variable[i], state, all);
      printf("%3llu:\tproc %u (%.*s)  ", (unsigned long long)step, p.pid, p.length, p.type);
      fail_print_clean(stdout, at.position.file == NULL ? "-" : at.position.file);
      printf(":%u (state %2u)%s\n\t\t%s\n", at.position.line, at.number,
             at.may_end ? "" : " (invalid end state)", at.text);
    }
  puts("global vars:");
  spin_print_values(shape, state, (struct spin_values){.globals = true, .as_pan = true});
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (spin_is_alive(shape, i, state) && spin_process_of(shape->variable[i].name, &p)) {
      printf("local vars proc %u (%.*s):\n", p.pid, p.length, p.type);
      spin_print_values(shape, state,
                        (struct spin_values){.locals = true,
                                             .as_pan = true,
                                             .process = shape->variable[i].name});
    }
}
