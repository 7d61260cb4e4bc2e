/* exempt.c - see exempt.h. */
#include "driver/load/exempt.h"

#include <string.h>

/* The name as the author writes it. */
static const char *name_of(const struct ir_process *p) {
  return strcmp(p->name, ":init:") == 0 ? "init" : p->name;
}

/* The template of the system with this name, or NULL. */
static struct ir_process *find_template(const struct ir_model *m, const char *name) {
  for (uint32_t i = 0; i < m->n_processes; i++) {
    struct ir_process *p = m->process[i];
    if (!p->is_property && (strcmp(name_of(p), name) == 0 || strcmp(p->name, name) == 0))
      return p;
  }
  return NULL;
}

void exempt_mark(const struct loaded *l) {
  uint32_t cursor = 0;
  for (const char *name; (name = config_next(l->config.properties.exempt, &cursor)) != NULL;) {
    struct ir_process *p = find_template(l->model, name);
    if (p != NULL)
      p->is_exempt = true;
  }
}

static const char *known_names(const struct loaded *l) {
  enum { MAX_LENGTH = 200 };
  const char *names = "";
  for (uint32_t i = 0; i < l->model->n_processes; i++) {
    const struct ir_process *p = l->model->process[i];
    if (strlen(names) > MAX_LENGTH)
      return arena_printf(l->arena, "%s, ...", names);
    if (!p->is_property)
      names = arena_printf(l->arena, "%s%s%s", names, *names == '\0' ? "" : ", ", name_of(p));
  }
  return names;
}

const char *exempt_unknown(const struct loaded *l) {
  uint32_t cursor = 0;
  for (const char *name; (name = config_next(l->config.properties.exempt, &cursor)) != NULL;)
    if (find_template(l->model, name) == NULL)
      return arena_printf(
          l->arena, "the model has no %s '%.80s'; each --unfair takes one of %s",
          l->model->has_instances ? "proctype" : "process", name, known_names(l));
  return NULL;
}
