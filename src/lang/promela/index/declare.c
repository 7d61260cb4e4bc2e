/* declare.c - makes the symbols of the index, with the texts that describe them. See index.h.
 */
#include "lang/promela/index/index.h"

#include "lang/promela/text/preprocess.h"

#include <string.h>
#include <xxhash.h>

enum { TEXT_WIDTH = 400 };

uint64_t index_hash_span(struct span span) {
  return XXH3_64bits(&span.begin, sizeof span.begin);
}

struct hash_probe index_probe(const struct symbol_index *x, const char *name) {
  return hash_table_probe(&x->by_name, XXH3_64bits(name, strlen(name)));
}

struct symbol *index_next(const struct symbol_index *x, struct hash_probe *probe,
                          const char *name) {
  while (hash_table_next(probe))
    if (strcmp(x->out->declared.at[probe->number]->name, name) == 0)
      return x->out->declared.at[probe->number];
  return NULL;
}

static struct symbol *declared_at(const struct symbol_index *x, const char *name,
                                  struct span span) {
  struct hash_probe probe = index_probe(x, name);
  for (struct symbol *s; (s = index_next(x, &probe, name)) != NULL;)
    if (s->span.begin == span.begin && span_same_file(s->span, span))
      return s;
  return NULL;
}

/* Where a declared name is written: in the body of a macro, if the span is a call of that. */
static struct span written_at(const struct symbol_index *x, const char *name,
                              struct span span) {
  const uint32_t length = (uint32_t)strlen(name);
  for (struct hash_probe p = hash_table_probe(&x->in_macros, index_hash_span(span));
       hash_table_next(&p);) {
    const struct index_token *t = &x->consumed.at[p.number];
    if (t->span.source == span.source && t->span.begin == span.begin &&
        strcmp(t->name->text, name) == 0 && t->spelled.end - t->spelled.begin == length &&
        memcmp(t->spelled.source->text + t->spelled.begin, name, length) == 0)
      return t->spelled;
  }
  if (span.end - span.begin > length &&
      memcmp(span.source->text + span.begin, name, length) == 0)
    span.end = span.begin + length;
  return span;
}

struct symbol *index_declare(struct symbol_index *x, struct symbol symbol) {
  struct symbol *s = declared_at(x, symbol.name, symbol.span);
  if (s != NULL)
    return s;
  s = ARENA_NEW(x->arena, struct symbol);
  *s = symbol;
  s->extent = span_contains(symbol.extent, symbol.span) ? symbol.extent : symbol.span;
  hash_table_add(x->arena, &x->by_name, XXH3_64bits(s->name, strlen(s->name)),
                 x->out->declared.n);
  *ARENA_PUSH(x->arena, &x->out->declared) = s;
  return s;
}

/* ---- macros and inlines ---- */

void index_declare_parameters(struct symbol_index *x, const struct promela_tokens *names,
                              const struct symbol *owner) {
  for (const struct promela_token *t = names->at; t != NULL && t < names->at + names->n; t++) {
    const char *name = arena_text(x->arena, t->text, t->length);
    if (t->position.span.source != NULL)
      index_declare(
          x, (struct symbol){.kind = SYMBOL_PARAMETER,
                             .name = name,
                             .span = t->position.span,
                             .declaration = name,
                             .remark = arena_printf(x->arena, "a parameter of %s", owner->name),
                             .owner = owner});
  }
}

void index_declare_macro(void *index, const struct promela_macro *macro) {
  struct symbol_index *x = index;
  struct span extent = macro->definition;
  if (macro->body.n > 0)
    extent.end = macro->body.at[macro->body.n - 1].position.span.end;
  const char *text = source_squeeze(x->arena, extent, TEXT_WIDTH);
  const struct symbol *s = index_declare(
      x, (struct symbol){.kind = SYMBOL_MACRO,
                         .name = arena_text(x->arena, macro->name, macro->length),
                         .span = macro->definition,
                         .extent = extent,
                         .declaration = arena_printf(x->arena, "#define %s", text)});
  index_declare_parameters(x, &macro->parameters, s);
}

/* ---- variables ---- */

static const struct symbol *unit_around(const struct symbol_index *x, struct span span) {
  for (uint32_t i = 0; i < x->units.n; i++)
    if (span_contains(x->units.at[i]->extent, span))
      return x->units.at[i];
  return NULL;
}

static const char *mtype_name(struct arena *arena, const struct promela_mtype *set) {
  return set == NULL || set->name == NULL ? "mtype"
                                          : arena_printf(arena, "mtype:%s", set->name);
}

static const char *type_name(struct arena *arena, const struct promela_type *type) {
  static const char *const name[] = {[PROMELA_BIT] = "bit",  [PROMELA_BYTE] = "byte",
                                     [PROMELA_PID] = "pid",  [PROMELA_SHORT] = "short",
                                     [PROMELA_INT] = "int",  [PROMELA_UNSIGNED] = "unsigned",
                                     [PROMELA_CHAN] = "chan"};
  return type->base == PROMELA_STRUCT  ? type->structure->name
         : type->base == PROMELA_MTYPE ? mtype_name(arena, type->mtype)
         : type->is_bool               ? "bool"
                                       : name[type->base];
}

static const char *declaration_of(struct arena *arena, const struct promela_variable *v) {
  const char *text = arena_printf(arena, "%s %s", type_name(arena, &v->type), v->name);
  for (uint32_t i = 0; i < v->n_dimensions; i++)
    text = arena_printf(arena, "%s[%u]", text, v->extent[i]);
  if (v->type.base == PROMELA_UNSIGNED)
    text = arena_printf(arena, "%s : %u", text, v->type.bits);
  if (v->channel == NULL)
    return text;
  text = arena_printf(arena, "%s = [%u] %sof {", text, v->channel->capacity,
                      v->channel->is_unordered ? "unordered " : "");
  for (uint32_t i = 0; i < v->channel->fields.n && strlen(text) < TEXT_WIDTH; i++)
    text = arena_printf(arena, "%s%s %s", text, i > 0 ? "," : "",
                        type_name(arena, &v->channel->fields.at[i]));
  return arena_printf(arena, "%s }", text);
}

static const char *remark_on(struct arena *arena, const struct promela_variable *v,
                             const struct symbol *owner) {
  const struct promela_type *t = &v->type;
  const char *role = owner == NULL ? "global"
                                   : arena_printf(arena, "%s of %s",
                                                  v->structure != NULL ? "a field"
                                                  : v->is_parameter    ? "a parameter"
                                                                       : "a local",
                                                  owner->name);
  if (t->base == PROMELA_STRUCT || t->base == PROMELA_CHAN || t->base == PROMELA_MTYPE ||
      t->bits == 0 || t->bits > 32)
    return role;
  const long long values = 1LL << t->bits, low = t->is_signed ? -values / 2 : 0;
  return arena_printf(arena, "%s, from %lld to %lld", role, low, low + values - 1);
}

static void declare_variables(struct symbol_index *x, const struct promela_variables *list) {
  for (uint32_t i = 0; i < list->n; i++) {
    const struct promela_variable *v = list->at[i];
    const struct promela_struct *type = v->type.structure;
    const struct symbol *owner =
        v->owner != NULL || v->structure != NULL ? unit_around(x, v->span) : NULL;
    index_declare(x,
                  (struct symbol){.kind = v->structure != NULL ? SYMBOL_FIELD : SYMBOL_VARIABLE,
                                  .name = v->name,
                                  .span = written_at(x, v->name, v->span),
                                  .declaration = declaration_of(x->arena, v),
                                  .remark = remark_on(x->arena, v, owner),
                                  .owner = owner,
                                  .type = type == NULL ? NULL : unit_around(x, type->span)});
  }
}

const struct symbol *index_variable(const struct symbol_index *x,
                                    const struct promela_variable *v) {
  return declared_at(x, v->name, written_at(x, v->name, v->span));
}

static void declare_constants(struct symbol_index *x, const struct promela_mtype *set) {
  for (uint32_t i = 0; i < set->symbols.n; i++) {
    const struct promela_symbol *c = set->symbols.at[i];
    index_declare(
        x, (struct symbol){.kind = SYMBOL_CONSTANT,
                           .name = c->name,
                           .span = written_at(x, c->name, c->span),
                           .declaration = arena_printf(x->arena, "%s %s",
                                                       mtype_name(x->arena, set), c->name),
                           .remark = arena_printf(x->arena, "the value %d", c->value)});
  }
}

static void declare_labels(struct symbol_index *x, const struct promela_label_list *list) {
  for (uint32_t i = 0; i < list->n; i++) {
    const struct promela_label *l = list->at[i];
    index_declare(x, (struct symbol){.kind = SYMBOL_LABEL,
                                     .name = l->name,
                                     .span = written_at(x, l->name, l->span),
                                     .declaration = arena_printf(x->arena, "%s:", l->name),
                                     .remark = l->is_end        ? "a valid end state"
                                               : l->is_accept   ? "an accepting state"
                                               : l->is_progress ? "a progress state"
                                                                : NULL,
                                     .owner = unit_around(x, l->span)});
  }
}

/* ---- binders and `let` ---- */

static void declare_let(struct symbol_index *x, const struct promela_let *let) {
  struct span extent = let->span;
  const struct span last = let->body.at[let->body.n - 1].position.span;
  extent.end = last.source == extent.source ? MAX_OF(last.end, extent.end) : extent.end;
  const char *text = source_squeeze(x->arena, extent, TEXT_WIDTH);
  const struct symbol *s =
      index_declare(x, (struct symbol){.kind = SYMBOL_LET,
                                       .name = let->name,
                                       .span = written_at(x, let->name, let->span),
                                       .extent = extent,
                                       .declaration = arena_printf(x->arena, "let %s", text)});
  index_declare_parameters(x, &let->parameters, s);
}

/* Its owner stands only for its scope, and is not declared. */
static void declare_binder(struct symbol_index *x, const struct promela_declared_name *name) {
  struct symbol *owner = ARENA_NEW(x->arena, struct symbol);
  *owner = (struct symbol){
      .kind = SYMBOL_LET, .name = name->text, .span = name->span, .extent = name->scope};
  index_declare(x, (struct symbol){.kind = SYMBOL_PARAMETER,
                                   .name = name->text,
                                   .span = written_at(x, name->text, name->span),
                                   .declaration = name->text,
                                   .remark = "takes each value of its range",
                                   .owner = owner});
}

void index_declare_members(struct symbol_index *x) {
  const struct promela_model *m = x->parser->model;
  for (uint32_t i = 0; i < m->mtypes.n; i++)
    declare_constants(x, m->mtypes.at[i]);
  for (uint32_t i = 0; i < m->structs.n; i++)
    declare_variables(x, &m->structs.at[i]->fields);
  declare_variables(x, &m->globals);
  for (uint32_t i = 0; i < m->lets.n; i++)
    declare_let(x, m->lets.at[i]);
  for (uint32_t i = 0; i < x->parser->binder_names.n; i++)
    declare_binder(x, &x->parser->binder_names.at[i]);
  if (m->initially != NULL)
    declare_variables(x, &m->initially->variables);
  for (uint32_t i = 0; i < m->proctypes.n; i++) {
    declare_variables(x, &m->proctypes.at[i]->variables);
    declare_labels(x, &m->proctypes.at[i]->labels);
  }
}
