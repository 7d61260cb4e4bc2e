/* shown_names.c - see shown_names.h. */
#include "lang/promela/shown_names.h"

#include "ir/model/visit.h"

#include "lang/lang.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/parser.h"
#include "lang/promela/promela.h"

#include "base/characters.h"

#include <string.h>

extern const struct language language_promela;

static const struct promela_model *tree_of(struct ir_model *model) {
  return lower_of(model)->model;
}

static const struct promela_variable *find_global(const struct promela_model *m,
                                                  const char *name) {
  for (uint32_t i = 0; i < m->globals.n; i++)
    if (strcmp(m->globals.at[i]->name, name) == 0)
      return m->globals.at[i];
  return NULL;
}

static const struct promela_let *find_let(const struct promela_model *m, const char *name) {
  for (uint32_t i = 0; i < m->lets.n; i++)
    if (strcmp(m->lets.at[i]->name, name) == 0)
      return m->lets.at[i];
  return NULL;
}

static bool is_number(const struct promela_variable *v) {
  return v->type.base != PROMELA_CHAN && v->type.base != PROMELA_STRUCT;
}

/* ---- the specification ---- */

static void add_name(struct arena *arena, const struct promela_variable *v,
                     struct shown_names *names) {
  uint32_t *extent = ARENA_ARRAY(arena, v->n_dimensions + 1, uint32_t);
  for (uint32_t i = 0; i < v->n_dimensions; i++)
    extent[i] = v->extent[i];
  *ARENA_PUSH(arena, names) = (struct shown_name){.name = v->name,
                                                  .span = v->span,
                                                  .n_dimensions = v->n_dimensions,
                                                  .length = v->length,
                                                  .extent = extent,
                                                  .is_mtype = v->type.base == PROMELA_MTYPE};
  names->n_elements += v->length;
}

static void refuse_inner(const struct promela_variables *inner, struct diag *diag) {
  for (uint32_t i = 0; i < inner->n; i++)
    if (inner->at[i]->visibility == PROMELA_SHOW) {
      diag_error(diag, inner->at[i]->span, "a specification can only show whole globals");
      diag_hint(diag, "make '%s' a global array, or leave out 'show'", inner->at[i]->name);
    }
}

bool shown_names_list(struct ir_model *specification, struct diag *diag,
                      struct shown_names *names) {
  const struct promela_model *m = tree_of(specification);
  const uint32_t errors = diag_errors(diag);
  for (uint32_t i = 0; i < m->globals.n; i++) {
    const struct promela_variable *v = m->globals.at[i];
    if (v->visibility == PROMELA_SHOW && is_number(v)) {
      add_name(specification->arena, v, names);
    } else if (v->visibility == PROMELA_SHOW) {
      diag_error(diag, v->span, "a specification cannot show a %s",
                 v->type.base == PROMELA_CHAN ? "channel" : "record");
      diag_hint(diag, "show numbers or arrays of numbers, or print what happens to '%s'",
                v->name);
    }
  }
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    refuse_inner(&m->proctypes.at[i]->variables, diag);
  for (uint32_t i = 0; i < m->structs.n; i++)
    refuse_inner(&m->structs.at[i]->fields, diag);
  return diag_errors(diag) == errors;
}

/* ---- the model ---- */

/* "x[2][3]" */
static const char *with_indices(struct arena *arena, const char *name, const uint32_t *index,
                                uint32_t n) {
  struct characters text = {0};
  characters_printf(arena, &text, "%s", name);
  for (uint32_t i = 0; i < n; i++)
    characters_printf(arena, &text, "[%u]", index[i]);
  return text.at;
}

/* "x(2, 3)", or without indices "x(i, j)" */
static const char *as_call(struct arena *arena, const char *name, const uint32_t *index,
                           uint32_t n) {
  struct characters text = {0};
  characters_printf(arena, &text, "%s", name);
  for (uint32_t i = 0; i < n; i++) {
    characters_printf(arena, &text, "%s", i == 0 ? "(" : ", ");
    if (index != NULL)
      characters_printf(arena, &text, "%u", index[i]);
    else
      characters_printf(arena, &text, "%c", 'i' + (int)(i % 18));
  }
  characters_printf(arena, &text, "%s", n > 0 ? ")" : "");
  return text.at;
}

static void report_missing(struct ir_model *model, const struct shown_name *s,
                           struct diag *diag) {
  const struct promela_model *m = tree_of(model);
  struct ir_names known = {0};
  for (uint32_t i = 0; i < m->globals.n; i++)
    *ARENA_PUSH(model->arena, &known) = m->globals.at[i]->name;
  for (uint32_t i = 0; i < m->lets.n; i++)
    *ARENA_PUSH(model->arena, &known) = m->lets.at[i]->name;
  const char *closest = diag_closest(s->name, known.at, known.n);
  diag_error(diag, s->span, "'%s' is shown, but %s has no global or 'let' of that name",
             s->name, model->name);
  if (closest != NULL)
    diag_hint(diag, "it has '%s'", closest);
  else
    diag_hint(diag, "define it there: let %s = ...;",
              as_call(model->arena, s->name, NULL, s->n_dimensions));
}

/* False after reporting that the model does not define the name with its extents. */
static bool is_defined(struct ir_model *model, const struct shown_name *s, struct diag *diag) {
  const struct promela_variable *v = find_global(tree_of(model), s->name);
  const struct promela_let *let = find_let(tree_of(model), s->name);
  const char *wanted = with_indices(model->arena, s->name, s->extent, s->n_dimensions);
  if (v == NULL && let == NULL) {
    report_missing(model, s, diag);
  } else if (v == NULL && let->parameters.n != s->n_dimensions) {
    diag_error(diag, let->span, "the specification shows %s, so this must be 'let %s'", wanted,
               as_call(model->arena, s->name, NULL, s->n_dimensions));
  } else if (v != NULL &&
             (!is_number(v) || strcmp(wanted, with_indices(model->arena, s->name, v->extent,
                                                           v->n_dimensions)) != 0)) {
    diag_error(diag, v->span, "the specification shows the %s %s, but this is %s",
               s->n_dimensions > 0 ? "array" : "number", wanted,
               is_number(v) ? with_indices(model->arena, s->name, v->extent, v->n_dimensions)
                            : "a channel or a record");
    diag_hint(diag, "rename it, and define what is to be compared: let %s = ...;",
              as_call(model->arena, s->name, NULL, s->n_dimensions));
  } else {
    return true;
  }
  return false;
}

/* Collects the mtype of each value that an expression may choose. False if two differ. */
static bool find_mtype(const struct promela_expr *e, const struct promela_mtype **set) {
  if (e->kind == PROMELA_COND)
    return find_mtype(e->b, set) && find_mtype(e->c, set);
  const struct promela_mtype *own = e->symbol != NULL               ? e->symbol->mtype
                                    : e->type.base == PROMELA_MTYPE ? e->type.mtype
                                                                    : NULL;
  const bool agrees = own == NULL || *set == NULL || own == *set;
  *set = own != NULL ? own : *set;
  return agrees;
}

/* The model's names for the values of an element. NULL if it has several mtypes, and the
 * expression does not tell which one it is, or if it has none. */
static const struct ir_type *type_of(struct ir_model *model, const struct source *text) {
  struct promela_model *m = lower_of(model)->model;
  const struct promela_mtype *set = m->mtypes.n == 1 ? m->mtypes.at[0] : NULL;
  if (set == NULL &&
      !find_mtype(promela_read_condition(m, diag_open(model->arena), text), &set))
    return NULL;
  for (uint32_t i = 0; i < m->mtypes.n; i++)
    if (m->mtypes.at[i] == set)
      return &lower_of(model)->mtype[i];
  return NULL;
}

/* Model errors are reported at the definition, since the text is in no file. */
struct relocation {
  const struct source *text;
  struct span to;
};

static void relocate_node(void *context, struct ir_expr *e) {
  const struct relocation *r = context;
  e->span = e->span.source == r->text ? r->to : e->span;
}

static struct ir_expr *relocate(struct ir_expr *e, const struct source *text, struct span to) {
  ir_visit_expr(e, &(struct ir_visitor){relocate_node, &(struct relocation){text, to}});
  return e;
}

/* False after an error. */
static bool read_element(struct ir_model *model, const struct shown_name *s,
                         const uint32_t *index, struct diag *diag,
                         struct shown_element *element, struct ir_shown *shown) {
  struct arena *arena = model->arena;
  const struct promela_variable *v = find_global(tree_of(model), s->name);
  const struct span definition = v != NULL ? v->span : find_let(tree_of(model), s->name)->span;
  element->text = with_indices(arena, s->name, index, s->n_dimensions);
  const char *call =
      v != NULL ? element->text : as_call(arena, s->name, index, s->n_dimensions);
  const struct source *text = source_make(arena, "--refines", call, (uint32_t)strlen(call));
  shown->value = relocate(language_promela.read(model, diag, text), text, definition);
  diag_relocate(diag, text, s->span);
  if (shown->value == NULL)
    return false;
  shown->copy = relocate(language_promela.read(model, diag, text), text, definition);
  element->type = s->is_mtype ? type_of(model, text) : NULL;
  if (element->type != NULL || !s->is_mtype)
    return true;
  diag_error(diag, definition,
             "the specification shows '%s' as an mtype, but this has no single mtype", s->name);
  diag_hint(diag, "an mtype is compared by name, so give it the values of one mtype");
  return false;
}

/* Steps to the next element of an array. */
static void advance(uint32_t *index, const struct shown_name *s) {
  for (uint32_t i = s->n_dimensions; i-- > 0 && ++index[i] == s->extent[i];)
    index[i] = 0;
}

const struct shown_element *shown_names_add(struct ir_model *model, struct diag *diag,
                                            const struct shown_names *names) {
  struct arena *arena = model->arena;
  struct shown_element *element =
      ARENA_ARRAY(arena, names->n_elements + 1, struct shown_element);
  struct ir_shown *shown = ARENA_ARRAY(arena, names->n_elements + 1, struct ir_shown);
  uint32_t n = 0;
  for (const struct shown_name *s = names->at; s != NULL && s < names->at + names->n; s++) {
    if (!is_defined(model, s, diag))
      continue;
    uint32_t *index = ARENA_ARRAY(arena, s->n_dimensions + 1, uint32_t);
    for (uint32_t i = 0; i < s->length; i++, n++, advance(index, s))
      if (!read_element(model, s, index, diag, &element[n], &shown[n]))
        return NULL;
  }
  if (n < names->n_elements)
    return NULL;
  ir_add_shown(model, shown, n);
  return element;
}

/* ---- both ---- */

bool shown_names_check_prints(struct ir_model *model, struct diag *diag) {
  const struct span span = lower_of(model)->initial_print;
  if (span.source == NULL)
    return true;
  diag_error(diag, span, "'initially' prints nothing, so --refines cannot observe this");
  diag_hint(diag, "print it in a process, or leave it out");
  return false;
}

struct ir_names shown_names_hidden(struct ir_model *specification, struct ir_model *model) {
  const struct promela_variables *globals = &tree_of(specification)->globals;
  struct ir_names hidden = {0};
  for (uint32_t i = 0; i < globals->n; i++) {
    const char *name = globals->at[i]->name;
    if (globals->at[i]->visibility != PROMELA_SHOW &&
        (find_global(tree_of(model), name) != NULL || find_let(tree_of(model), name) != NULL))
      *ARENA_PUSH(specification->arena, &hidden) = name;
  }
  return hidden;
}

/* A line of promela_model.macros: "#define NAME", the rest of the definition, and a comment. */
struct definition {
  const char *name, *rest, *next;
  int name_length, rest_length;
};

static struct definition definition_at(const char *line) {
  struct definition d = {.name = line + strlen("#define ")};
  d.name_length = (int)strcspn(d.name, " (");
  d.rest = d.name + d.name_length + (d.name[d.name_length] == ' ');
  d.next = strchr(d.name, '\n') + 1;
  d.rest_length = MAX_OF(0, (int)(d.next - strlen(" /**/\n") - d.rest));
  return d;
}

static bool differ_beyond_blanks(const struct definition *a, const struct definition *b) {
  const char *x = a->rest, *y = b->rest;
  for (; *x == *y || *x == ' ' || *y == ' '; x++, y++) {
    x += strspn(x, " ");
    y += strspn(y, " ");
    if (*x != *y || *x == '\n')
      break;
  }
  return *x != *y;
}

void shown_names_compare_macros(struct ir_model *specification, struct ir_model *model,
                                struct diag *diag) {
  const struct source *own = tree_of(specification)->macros, *other = tree_of(model)->macros;
  for (const char *a = own == NULL || other == NULL ? "" : own->text; *a != '\0';) {
    const struct definition x = definition_at(a);
    for (const char *b = other->text; *b != '\0';) {
      const struct definition y = definition_at(b);
      if (x.name_length == y.name_length &&
          memcmp(x.name, y.name, (size_t)x.name_length) == 0 && differ_beyond_blanks(&x, &y))
        diag_warning(diag, (struct span){0}, "%.*s is '%.*s' in %s, but '%.*s' in %s",
                     x.name_length, x.name, y.rest_length, y.rest, model->name, x.rest_length,
                     x.rest, specification->name);
      b = y.next;
    }
    a = x.next;
  }
}
