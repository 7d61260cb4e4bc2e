/* names.c - the Promela parser's symbol table and scopes.
 *
 * Names are interned. An entry holds the name's meanings as an mtype constant, typedef,
 * proctype and inline, and its innermost variable. Each pair of braces in a proctype is a
 * scope, and the parameters have one around the body. A declaration shadows outer ones from
 * there on. The name of a constant, type, proctype or inline cannot be redeclared, because
 * parsing depends on these meanings.
 *
 * An argument of an inline is read where its parameter stands, but names the variables of the
 * place of the call. Its tokens tell that place by their `call`.
 */
#include "lang/promela/parse/parser.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

/* The table's one entry for this spelling, created on first use. */
struct promela_name *promela_intern(struct promela_parser *p, const char *text,
                                    uint32_t length) {
  const uint64_t hash = XXH3_64bits(text, length);
  for (struct hash_probe at = hash_table_probe(&p->name_index, hash); hash_table_next(&at);) {
    struct promela_name *name = p->names.at[at.number];
    if (name->length == length && memcmp(name->text, text, length) == 0)
      return name;
  }
  struct promela_name *name = ARENA_NEW(p->arena, struct promela_name);
  name->text = arena_text(p->arena, text, length);
  name->length = length;
  *ARENA_PUSH(p->arena, &p->names) = name;
  hash_table_add(p->arena, &p->name_index, hash, p->names.n - 1);
  return name;
}

struct promela_name *promela_intern_text(struct promela_parser *p, const char *text) {
  return promela_intern(p, text, (uint32_t)strlen(text));
}

void promela_open_scope(struct promela_parser *p) {
  struct promela_scope *scope = ARENA_PUSH(p->arena, &p->scopes);
  scope->first = NULL;
  scope->block = p->proctype == NULL ? 0 : p->proctype->n_blocks++;
}

/* Leaves the innermost scope, and restores the bindings that it shadowed. */
void promela_close_scope(struct promela_parser *p) {
  assert(p->scopes.n > 1); /* that of the globals stays */
  struct promela_scope *scope = &p->scopes.at[--p->scopes.n];
  for (struct promela_binding *b = scope->first; b != NULL; b = b->sibling) {
    assert(b->name->binding == b); /* or an inner declaration would stay visible */
    b->name->binding = b->shadowed;
  }
}

static struct promela_binding *add_binding(struct promela_parser *p, struct promela_name *name,
                                           struct promela_variable *variable, uint32_t scope) {
  struct promela_binding *binding = ARENA_NEW(p->arena, struct promela_binding);
  *binding = (struct promela_binding){.variable = variable,
                                      .name = name,
                                      .shadowed = name->binding,
                                      .sibling = p->scopes.at[scope].first,
                                      .depth = scope};
  p->scopes.at[scope].first = binding;
  name->binding = binding;
  return binding;
}

bool promela_bind(struct promela_parser *p, struct promela_name *name,
                  struct promela_variable *variable, struct promela_position position) {
  const uint32_t depth = p->scopes.n - 1;
  const struct promela_binding *old = name->binding;
  /* Depth 0 is global, 1 the parameters and 2 the body. As in C, the body may not redeclare a
   * parameter. The variable's own `depth` counts only braces, so it is 0 for a parameter
   * too. */
  const bool is_same = old != NULL && (old->depth == depth || (depth == 2 && old->depth == 1));
  if (is_same && !old->is_placeholder) {
    if (promela_soft_error(p, position, "'%s' is declared twice", name->text))
      diag_add(p->diag, DIAG_NOTE, old->variable->span, "the first declaration");
    return false;
  }
  variable->depth = depth == 0 ? 0 : depth - 1;
  variable->block = p->scopes.at[depth].block;
  add_binding(p, name, variable, depth);
  return true;
}

const char *promela_other_meaning(const struct promela_name *name) {
  return name->symbol != NULL       ? "a constant of an mtype"
         : name->structure != NULL  ? "a typedef"
         : name->proctype != NULL   ? "a proctype"
         : name->inline_def != NULL ? "an inline"
         : name->let != NULL        ? "a let"
                                    : NULL;
}

bool promela_is_predefined(const char *name) {
  return strcmp(name, "_") == 0 || strcmp(name, "_pid") == 0 || strcmp(name, "_nr_pr") == 0 ||
         strcmp(name, "_last") == 0;
}

struct promela_name *promela_new_name(struct promela_parser *p, const char *what,
                                      struct promela_position *position) {
  *position = p->token.position;
  if (!promela_at(p, PROMELA_T_NAME)) {
    promela_unexpected(p, what);
    /* Skip an `if` or `do` that was used as a name, or recovery would look for its end. */
    if (promela_at(p, PROMELA_T_IF) || promela_at(p, PROMELA_T_DO))
      promela_advance(p);
    return NULL;
  }
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  const char *meaning = promela_other_meaning(name);
  if (meaning != NULL) {
    promela_error(p, *position, "'%s' is already the name of %s", name->text, meaning);
    return NULL;
  }
  promela_advance(p);
  return name;
}

/* The most similar known name, or NULL. */
static const char *closest(struct promela_parser *p, const struct promela_name *wrong) {
  struct {
    const char **at;
    uint32_t n, capacity;
  } names = {0};
  for (uint32_t i = 0; i < p->names.n && names.n < 10000; i++) {
    const struct promela_name *name = p->names.at[i];
    if ((name->binding != NULL && !name->binding->is_placeholder) || name->symbol != NULL ||
        name->inline_def != NULL || name->let != NULL || name->bound != NULL)
      *ARENA_PUSH(p->arena, &names) = name->text;
  }
  return diag_closest(wrong->text, names.at, names.n);
}

void promela_bind_placeholder(struct promela_parser *p, struct promela_name *name) {
  struct promela_variable *variable = ARENA_NEW(p->arena, struct promela_variable);
  variable->name = name->text;
  variable->length = 1;
  variable->type = (struct promela_type){.base = PROMELA_INT, .bits = 32, .is_signed = true};
  add_binding(p, name, variable, p->scopes.n - 1)->is_placeholder = true;
}

/* Another proctype, already parsed, that has a local of this name; or NULL. */
static const struct promela_proctype *owner_of(const struct promela_parser *p,
                                               const char *name) {
  for (uint32_t i = 0; i < p->model->proctypes.n; i++) {
    const struct promela_proctype *owner = p->model->proctypes.at[i];
    for (uint32_t k = 0; k < owner->variables.n && owner != p->proctype; k++)
      if (strcmp(owner->variables.at[k]->name, name) == 0)
        return owner;
  }
  return NULL;
}

static bool token_is(const struct promela_token *token, const char *name) {
  return token->length == strlen(name) && memcmp(token->text, name, token->length) == 0;
}

/* Tokens that may occur between a type and a later name of a simple declaration. */
static bool is_in_declaration(enum promela_token_kind kind) {
  return kind == PROMELA_T_NAME || kind == PROMELA_T_NUMBER || kind == PROMELA_T_COMMA ||
         kind == PROMELA_T_ASSIGN || kind == PROMELA_T_LBRACKET || kind == PROMELA_T_RBRACKET;
}

/* The name of a proctype later in the text that seems to declare a local of this name, or NULL.
 * This is a heuristic scan of the unparsed tokens (frames.at[0]), used only for a hint. It
 * looks for the name after a type keyword, or after a comma of the same declaration. */
static const char *later_owner(const struct promela_parser *p, const char *name) {
  const struct promela_token *at = p->frames.at[0].at, *end = p->frames.at[0].end;
  const struct promela_token *owner = NULL;
  enum promela_token_kind last = PROMELA_T_END;
  bool declares = false;
  uint32_t depth = 0;
  if (diag_errors(p->diag) > DIAG_MAX)
    return NULL; /* the hint would not be printed */
  for (; at < end; at++) {
    const enum promela_token_kind kind =
        at->kind == PROMELA_T_NAME ? promela_keyword(at->text, at->length) : at->kind;
    const bool type = last >= PROMELA_T_TYPE_BIT;
    if (last == PROMELA_T_PROCTYPE || last == PROMELA_T_D_PROCTYPE)
      owner = at;
    declares = type || (declares && is_in_declaration(kind));
    if (owner != NULL && declares && (type || last == PROMELA_T_COMMA) && token_is(at, name))
      return arena_text(p->arena, owner->text, owner->length);
    if (kind == PROMELA_T_LBRACE)
      depth++;
    if (kind == PROMELA_T_RBRACE && depth > 0)
      depth--;
    if (kind == PROMELA_T_RBRACE && depth == 0)
      owner = NULL;
    last = kind;
  }
  return NULL;
}

/* True if the unparsed text seems to declare this name: as an inline, a type, a variable or a
 * constant of mtype. Fields, parameters, locals of later bodies and functions of C do not
 * count. */
static bool is_declared_later(const struct promela_parser *p, const char *name) {
  enum promela_token_kind last = PROMELA_T_END;
  bool declares = false, in_other = false, in_parentheses = false;
  uint32_t depth = 0; /* of braces in that other scope */
  if (diag_errors(p->diag) > DIAG_MAX)
    return false; /* the hint would not be printed */
  for (const struct promela_token *at = p->frames.at[0].at; at < p->frames.at[0].end; at++) {
    const enum promela_token_kind kind =
        at->kind == PROMELA_T_NAME ? promela_keyword(at->text, at->length) : at->kind;
    const bool begins =
        last >= PROMELA_T_TYPE_BIT || last == PROMELA_T_INLINE || last == PROMELA_T_TYPEDEF;
    if (last == PROMELA_T_NAME && token_is(at - 1, "let") && token_is(at, name))
      return true;
    declares = (begins || declares) && (is_in_declaration(kind) ||
                                        (kind == PROMELA_T_LBRACE && last != PROMELA_T_NAME));
    const bool is_function = last != PROMELA_T_INLINE && at + 1 < p->frames.at[0].end &&
                             at[1].kind == PROMELA_T_LPAREN;
    if (declares && (begins || last == PROMELA_T_COMMA || last == PROMELA_T_LBRACE) &&
        !in_other && !in_parentheses && !is_function && token_is(at, name))
      return true;
    in_other |= last == PROMELA_T_TYPEDEF || last == PROMELA_T_INLINE ||
                kind == PROMELA_T_INIT || kind == PROMELA_T_NEVER;
    if (in_other && kind == PROMELA_T_LBRACE)
      depth++;
    if (depth > 0 && kind == PROMELA_T_RBRACE)
      in_other = --depth > 0;
    in_parentheses = kind == PROMELA_T_LPAREN || (in_parentheses && kind != PROMELA_T_RPAREN);
    last = kind;
  }
  return false;
}

static void hint_for_unknown(struct promela_parser *p, const struct promela_name *name) {
  const char *known = promela_foreign_hint(name->text), *other = closest(p, name);
  const struct promela_proctype *read = owner_of(p, name->text);
  const char *owner = read != NULL ? read->name : later_owner(p, name->text);
  if (p->let != NULL && strcmp(p->let->name, name->text) == 0)
    promela_hint(p, "a 'let' cannot use itself");
  else if (owner == NULL && is_declared_later(p, name->text))
    promela_hint(p, "'%s' is declared further down, but must be declared before it is used",
                 name->text);
  else if (known != NULL)
    promela_hint(p, "%s", known);
  else if (owner != NULL && (p->in_formula || p->is_command_line))
    promela_hint(p,
                 "'%s' is local to '%s': write %s:%s, or declare it outside of the processes",
                 name->text, owner, owner, name->text);
  else if (owner != NULL)
    promela_hint(p,
                 "'%s' of '%s' is seen by that process alone; what processes share is "
                 "declared outside of them",
                 name->text, owner);
  else if (other != NULL)
    promela_hint(p, "did you mean '%s'?", other);
  else if (p->in_formula || p->is_command_line)
    promela_hint_temporal(p, name->text);
  else if (promela_at(p, PROMELA_T_LPAREN) || promela_peek(p)->kind == PROMELA_T_LPAREN)
    promela_hint(p, "%s", promela_foreign_hint("function"));
}

const struct promela_binding *promela_binding_at(const struct promela_name *name,
                                                 const struct promela_call *call) {
  for (const struct promela_binding *b = name->binding; b != NULL; b = b->shadowed)
    if (b->is_placeholder || promela_is_within(call, b->variable->call))
      return b;
  return name->binding;
}

void promela_warn_of_ambiguity(struct promela_parser *p, struct span use, const char *text,
                               struct promela_namesakes two) {
  if (!promela_is_new_remark(p->model, use, text))
    return;
  diag_warning(p->diag, use, "%s", text);
  diag_hint(p->diag, "rename one of them");
  diag_add(p->diag, DIAG_NOTE, two.meant, "it means this one");
  diag_add(p->diag, DIAG_NOTE, two.other,
           two.is_both ? "and this one too" : "and not this one");
}

/* The variable that a declared name means at this position. */
static struct promela_variable *visible_variable(struct promela_parser *p,
                                                 const struct promela_name *name,
                                                 struct promela_position position) {
  const struct promela_binding *b = promela_binding_at(name, position.call);
  const struct promela_call *owner = b->variable->call;
  if (b->is_placeholder)
    p->panic = true;
  else if (b != name->binding)
    promela_warn_of_ambiguity(
        p, position.span,
        arena_printf(p->arena, "the inline that gets this argument has its own '%s'",
                     name->text),
        (struct promela_namesakes){.meant = b->variable->span,
                                   .other = name->binding->variable->span});
  else if (b->shadowed != NULL && owner != NULL && owner != position.call &&
           !b->shadowed->is_placeholder)
    promela_warn_of_ambiguity(p, position.span,
                              arena_printf(p->arena,
                                           "'%s' is also a variable of the calling inline '%s'",
                                           name->text, owner->name),
                              (struct promela_namesakes){.meant = b->variable->span,
                                                         .other = b->shadowed->variable->span});
  const bool is_revised = promela_record_revision(p->model, IR_REVISION_3, b != name->binding);
  return (is_revised ? b : name->binding)->variable;
}

/* The current proctype's only local of this name, or NULL. Under its old rules, Spin refuses a
 * second declaration. */
static struct promela_variable *only_local(const struct promela_parser *p, const char *name) {
  struct promela_variable *found = NULL;
  for (uint32_t i = 0; p->proctype != NULL && i < p->proctype->variables.n; i++) {
    if (strcmp(p->proctype->variables.at[i]->name, name) != 0)
      continue;
    if (found != NULL)
      return NULL;
    found = p->proctype->variables.at[i];
  }
  return found;
}

struct promela_variable *promela_find_variable(struct promela_parser *p,
                                               struct promela_name *name,
                                               struct promela_position position) {
  for (const struct promela_binding *b = name->binding; p->let != NULL && b != NULL;
       b = b->shadowed)
    if (b->depth == 0 && !b->is_placeholder) /* a `let` sees no locals */
      return b->variable;
  if (name->binding != NULL)
    return visible_variable(p, name, position);
  struct promela_variable *local = p->has_old_scopes ? only_local(p, name->text) : NULL;
  if (local != NULL)
    return local;
  const char *meaning = promela_other_meaning(name);
  const bool reported =
      meaning != NULL
          ? promela_error(p, position, "'%s' is %s, not a variable", name->text, meaning)
          : promela_error(p, position, "undeclared name '%s'", name->text);
  if (reported && meaning == NULL) {
    hint_for_unknown(p, name);
    promela_bind_placeholder(p, name);
  }
  return NULL;
}

struct promela_variable *promela_field_named(const struct promela_struct *structure,
                                             const char *name) {
  for (uint32_t i = 0; i < structure->fields.n; i++)
    if (strcmp(structure->fields.at[i]->name, name) == 0)
      return structure->fields.at[i];
  return NULL;
}

uint32_t promela_count_scalars(const struct promela_type *type) {
  if (type->base != PROMELA_STRUCT)
    return 1;
  uint64_t n = 0;
  for (uint32_t i = 0; i < type->structure->fields.n; i++) {
    const struct promela_variable *field = type->structure->fields.at[i];
    n += (uint64_t)field->length * promela_count_scalars(&field->type);
  }
  return (uint32_t)MIN_OF(UINT32_MAX / 2, n);
}
