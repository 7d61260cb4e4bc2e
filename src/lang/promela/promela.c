/* promela.c - runs the passes that turn Promela text into a checked syntax tree.
 *
 * An error in the preprocessor or the parser ends the work, which avoids follow-on errors.
 */
#include "lang/promela/promela.h"

#include "lang/lang.h"
#include "lang/promela/index/index.h"
#include "lang/promela/mutate.h"
#include "lang/promela/text/token.h"

#include "base/characters.h"

#include <string.h>

static const struct promela_grammar grammar = {promela_parse_primary, promela_parse_receive,
                                               promela_parse_block, promela_parse_sequence};

/* ---- macros of --vary ---- */

/* Warns of a macro of --vary whose value cannot matter.
 *
 * It reads the raw tokens, so text that this value excludes counts too: another may include it.
 */

struct uses {
  struct arena *arena;
  const char *name;
  struct span test; /* the first one of whether it is defined */
  bool needs_value;
};

static void scan(struct uses *u, const struct source *source) {
  struct promela_lexer lexer = {
      .source = source, .diag = diag_open(u->arena), .arena = u->arena, .skipping = true};
  struct promela_token before = {.text = ""}, last = before;
  for (struct promela_token t; (t = promela_lex(&lexer)).kind != PROMELA_T_END;
       before = last, last = t) {
    u->needs_value |= t.kind == PROMELA_T_PASTE; /* which may form the name */
    if (!promela_token_is(&t, u->name))
      continue;
    const bool is_directive = before.kind == PROMELA_T_HASH;
    if ((is_directive &&
         (promela_token_is(&last, "ifdef") || promela_token_is(&last, "ifndef"))) ||
        promela_token_is(last.kind == PROMELA_T_LPAREN ? &before : &last, "defined"))
      u->test = u->test.source == NULL ? t.position.span : u->test;
    else if (!is_directive ||
             !(promela_token_is(&last, "define") || promela_token_is(&last, "undef")))
      u->needs_value = true;
  }
}

static void scan_text(struct uses *u, const char *text) {
  scan(u, source_make(u->arena, "", text, (uint32_t)strlen(text)));
}

/* False after reporting that the files that were read only test whether the macro of `define`,
 * "NAME=VALUE", is defined. */
static bool check_varied(struct arena *arena, struct diag *diag, const struct source *model,
                         const struct promela_pp_options *options, const char *define) {
  struct uses u = {
      arena_open_nested(arena), arena_text(arena, define, strcspn(define, "=")), {0}, false};
  scan(&u, model);
  for (const struct source *s = *arena_sources(arena); s != NULL && s != model; s = s->earlier)
    scan(&u, s);
  const struct span test = u.test;
  scan_text(&u, options->later);
  for (uint32_t i = 0; i < options->n_defines; i++)
    scan_text(&u, options->define[i] + strcspn(options->define[i], "="));
  arena_close(u.arena);
  if (u.needs_value || test.source == NULL)
    return true;
  diag_error(diag, test,
             "the model only tests whether %s is defined, so every value of --vary, also 0, "
             "gives the same model",
             u.name);
  diag_hint(diag, "write #if %s, or check the model with and without -D %s", u.name, u.name);
  return false;
}

/* ---- parsing ---- */

static struct promela_parser *new_parser(struct arena *arena, struct diag *diag,
                                         struct promela_model *model) {
  struct promela_parser *p = ARENA_NEW(arena, struct promela_parser);
  p->grammar = &grammar;
  p->arena = arena;
  p->tree = model->tree;
  p->diag = diag;
  p->model = model;
  promela_open_scope(p);
  return p;
}

/* Enters the globals, lets, mtype constants, proctypes and labels of an existing model into the
 * symbol table of a new parser. */
static void declare_all(struct promela_parser *p, const struct promela_model *model) {
  for (uint32_t i = 0; i < model->globals.n; i++) {
    struct promela_variable *variable = model->globals.at[i];
    promela_bind(p, promela_intern_text(p, variable->name), variable,
                 (struct promela_position){.span = variable->span});
  }
  for (uint32_t i = 0; i < model->lets.n; i++)
    promela_intern_text(p, model->lets.at[i]->name)->let = model->lets.at[i];
  for (uint32_t i = 0; i < model->mtypes.n; i++)
    for (uint32_t k = 0; k < model->mtypes.at[i]->symbols.n; k++) {
      struct promela_symbol *symbol = model->mtypes.at[i]->symbols.at[k];
      promela_intern_text(p, symbol->name)->symbol = symbol;
    }
  for (uint32_t i = 0; i < model->proctypes.n; i++) {
    struct promela_proctype *proctype = model->proctypes.at[i];
    if (proctype->kind == PROMELA_PROCTYPE)
      promela_intern_text(p, proctype->name)->proctype = proctype;
    for (uint32_t k = 0; k < proctype->labels.n; k++) {
      struct promela_label *label = proctype->labels.at[k];
      *ARENA_PUSH(p->arena, &promela_intern_text(p, label->name)->labels) = label;
    }
  }
}

/* Preprocesses a text of the command line, after the definitions of `macros` unless that is
 * NULL. */
static bool preprocess_after(struct promela_model *model, struct diag *diag,
                             const struct source *macros, const struct source *source,
                             struct promela_tokens *out, struct arena **tokens) {
  const struct promela_pp_options options = {.appended = &source, .n_appended = macros != NULL};
  return promela_preprocess(model->arena, diag, macros != NULL ? macros : source, options, out,
                            tokens);
}

const struct source *promela_expand(struct promela_model *model, const struct source *source) {
  struct promela_tokens out = {0};
  struct arena *tokens;
  const char *text = NULL;
  if (model->macros == NULL)
    return NULL;
  if (preprocess_after(model, diag_open(model->arena), model->macros, source, &out, &tokens))
    text = promela_join(model->arena, out.at, out.n - 1, false);
  arena_close(tokens);
  return text == NULL ? NULL
                      : source_make(model->arena, source->name, text, (uint32_t)strlen(text));
}

/* Consumes tokens up to a quantifier, `old`, `unchanged` or the name of a `let`. False if there
 * is none. */
static bool finds_form(struct promela_parser *p) {
  enum ir_form_kind kind;
  for (promela_stream_start(p); !promela_at(p, PROMELA_T_END); promela_advance(p))
    if (promela_at_quantifier(p, &kind) || promela_at_step_word(p) ||
        (promela_at(p, PROMELA_T_NAME) &&
         promela_intern(p, p->token.text, p->token.length)->let != NULL))
      return true;
  return false;
}

bool promela_has_forms(struct promela_model *model, const struct source *source) {
  struct promela_parser *p = new_parser(model->arena, diag_open(model->arena), model);
  struct arena *tokens;
  declare_all(p, model);
  const bool has_forms =
      preprocess_after(model, p->diag, model->macros, source, &p->text, &tokens) &&
      finds_form(p);
  arena_close(tokens);
  return has_forms;
}

/* A condition with forms is read like a formula, so that it may have implications. */
enum reading { AS_EXPRESSION, AS_CONDITION, AS_STEP, AS_FORMULA };

static struct promela_expr *read_condition(struct promela_model *model, struct diag *diag,
                                           const struct source *macros,
                                           const struct source *source, enum reading reading) {
  const uint32_t before = diag_errors(diag);
  struct promela_parser *p = new_parser(model->arena, diag, model);
  struct arena *tokens;
  if (!preprocess_after(model, diag, macros, source, &p->text, &tokens))
    return NULL;
  declare_all(p, model);
  p->is_command_line = true;
  p->in_formula = reading != AS_EXPRESSION;
  p->is_of_state = reading != AS_FORMULA;
  p->is_of_step = reading == AS_STEP;
  promela_stream_start(p);
  struct promela_expr *e = promela_parse_condition(p);
  if (e != NULL && promela_check_value(p, e, false) && promela_check_steps(p, e) &&
      !promela_at(p, PROMELA_T_END)) {
    promela_unexpected(p, "nothing more after the condition");
    if (promela_at(p, PROMELA_T_COLON))
      promela_hint(p, "write the values of a choice in parentheses: (c -> (a) : b)");
  }
  promela_finish_notes(p);
  if (diag_errors(diag) > before)
    return NULL;
  promela_resolve_fixups(p);
  promela_finish_notes(p);
  arena_close(tokens);
  return diag_errors(diag) > before ? NULL : e;
}

/* Macros apply only if the text means nothing without them, since one may have the name of a
 * variable that was declared before it. */
static struct promela_expr *read_text(struct promela_model *model, struct diag *diag,
                                      const struct source *source, enum reading reading) {
  const uint32_t n_remarks = model->remarks.n, n_suspects = model->suspects.n;
  const bool is_plain = model->macros == NULL || read_condition(model, diag_open(model->arena),
                                                                NULL, source, reading) != NULL;
  model->remarks.n = n_remarks;
  model->suspects.n = n_suspects;
  return read_condition(model, diag, is_plain ? NULL : model->macros, source, reading);
}

struct promela_expr *promela_read_condition(struct promela_model *model, struct diag *diag,
                                            const struct source *source) {
  return read_text(model, diag, source,
                   promela_has_forms(model, source) ? AS_CONDITION : AS_EXPRESSION);
}

struct promela_expr *promela_read_step(struct promela_model *model, struct diag *diag,
                                       const struct source *source) {
  return read_text(model, diag, source,
                   promela_has_forms(model, source) ? AS_STEP : AS_EXPRESSION);
}

struct promela_expr *promela_read_formula(struct promela_model *model, struct diag *diag,
                                          const struct source *source) {
  return read_text(model, diag, source, AS_FORMULA);
}

/* Parses, resolves and checks the tokens in p->text. Returns false after an error. */
static bool parse_model(struct promela_parser *p) {
  const uint32_t before = diag_errors(p->diag);
  promela_stream_start(p);
  promela_parse_units(p);
  if (!p->stopped && diag_errors(p->diag) == before)
    promela_parse_formulas(p);
  promela_finish_notes(p);
  if (diag_errors(p->diag) > before)
    return false;
  promela_resolve_fixups(p);
  promela_check_model(p);
  promela_finish_notes(p);
  return diag_errors(p->diag) == before;
}

/* Reads a claim file. One without braces or directives is a bare formula and is wrapped in `ltl
 * { }`. Returns NULL after reporting an error. */
static const struct source *read_claim(struct arena *arena, struct diag *diag,
                                       const char *path) {
  const char *why = NULL;
  const struct source *file = source_read(arena, path, &why);
  if (file == NULL) {
    diag_error(diag, (struct span){0}, "cannot read the claim in '%.200s': %s", path, why);
    return NULL;
  }
  if (strcspn(file->text, "{#") < file->length)
    return file;
  const char *text = arena_printf(arena, "ltl { %s\n}", file->text);
  return source_make(arena, file->name, text, (uint32_t)strlen(text));
}

static void add_texts(struct arena *arena, struct characters *all, const char *const *text,
                      uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    characters_printf(arena, all, " %s", text[i]);
}

/* The other texts that may use the macros of the command line, as one. */
static const char *later_texts(struct arena *arena, const struct language_options *o) {
  struct characters all = {0};
  add_texts(arena, &all, o->condition, o->n_conditions);
  add_texts(arena, &all, o->formula, o->n_formulas);
  add_texts(arena, &all, o->value, o->n_values);
  add_texts(arena, &all, o->goal, o->n_goals);
  if (o->companion != NULL)
    add_texts(arena, &all, &o->companion->text, 1);
  return characters_text(&all);
}

/* The command line is expanded behind the model, to see which macros its properties use.
 * Those in an #if count too, since it may decide which properties there are. */
static void list_mutations(struct promela_parser *p, struct promela_pp_options options,
                           struct mutations *out) {
  const struct source *later =
      source_make(p->arena, "", options.later, (uint32_t)strlen(options.later));
  struct promela_tokens all = {0}, fixed = {0};
  struct arena *tokens;
  options.conditions = &fixed;
  options.appended = &later;
  options.n_appended = 1;
  options.macros = NULL;
  promela_preprocess(p->tree, diag_open(p->tree), p->model->source, options, &all, &tokens);
  for (; all.n > 0 && all.at->position.span.source != later; all.n--)
    all.at++;
  for (uint32_t i = 0; i < all.n; i++)
    *ARENA_PUSH(p->tree, &fixed) = all.at[i];
  promela_mutate(p, &fixed, out);
  arena_close(tokens);
}

/* The claim files of the options are read after the model. Statements and expressions go into
 * an arena of their own (`tree`), which can be freed early. */
struct promela_model *promela_read(struct arena *arena, struct diag *diag,
                                   const struct source *source,
                                   const struct language_options *options) {
  struct promela_model *model = ARENA_NEW(arena, struct promela_model);
  model->arena = arena;
  model->tree = arena_open_nested(arena);
  model->source = source;
  model->as_spin = options->as_spin;
  model->is_plain = options->is_plain;
  model->is_tolerant = options->is_tolerant;
  model->unrevised = options->legacy.unrevised;
  model->no_remarks = options->no_remarks;
  model->no_suspects = options->no_suspects;
  struct promela_parser *p = new_parser(arena, diag, model);
  const struct source **appended =
      ARENA_ARRAY(arena, options->n_claim_files + 1, const struct source *);
  for (uint32_t i = 0; i < options->n_claim_files; i++) {
    appended[i] = read_claim(arena, diag, options->claim_file[i]);
    if (appended[i] == NULL)
      return NULL;
  }
  if (options->mutations != NULL)
    promela_mutate_prepare(p);
  const struct promela_pp_options pp_options = {.define = options->define,
                                                .n_defines = options->n_defines,
                                                .n_fixed = options->n_fixed,
                                                .origins = p->origins,
                                                .has_old_scopes = &p->has_old_scopes,
                                                .needs_defines = !options->is_tolerant,
                                                .later = later_texts(model->tree, options),
                                                .macros = &model->macros,
                                                .folder = options->include,
                                                .n_folders = options->n_includes,
                                                .appended = appended,
                                                .n_appended = options->n_claim_files,
                                                .reads_input = options->reads_input};
  struct arena *tokens;
  bool ok =
      promela_preprocess(arena, diag, source, pp_options, &p->text, &tokens) && parse_model(p);
  if (ok && options->mutations != NULL)
    list_mutations(p, pp_options, options->mutations);
  if (ok && options->keeps_text)
    model->preprocessed = promela_join(arena, p->text.at, p->text.n - 1, true);
  arena_close(tokens);
  for (uint32_t i = options->n_defines - options->n_fixed;
       ok && !options->is_tolerant && i < options->n_defines; i++)
    ok = check_varied(arena, diag, source, &pp_options, options->define[i]);
  return ok ? model : NULL;
}

/* ---- the index ---- */

/* Tokens before an error of the preprocessor. More come from a macro that grows out of bounds.
 */
enum { MAX_PARTIAL = 100000 };

/* Reads the name as a condition of a model that has nothing but the macros. */
static const char *macro_value(const struct symbols *symbols, const struct symbol *macro) {
  const struct promela_model *whole = symbols->context;
  struct promela_model model = {
      .arena = whole->arena, .tree = whole->tree, .macros = whole->macros};
  const char *body = macro->declaration + strlen("#define ") + strlen(macro->name);
  if (*body != ' ')
    return NULL;
  const struct source *text =
      source_make(model.arena, "", body + 1, (uint32_t)strlen(body + 1));
  const struct promela_expr *e = promela_read_condition(&model, diag_open(model.arena), text);
  const struct source *expanded = promela_expand(&model, text);
  int32_t value;
  const char *result = e != NULL && promela_fold(e, &value)
                           ? arena_printf(model.arena, "%d", value)
                       : expanded != NULL ? expanded->text
                                          : text->text;
  return strcmp(result, text->text) != 0 ? result : NULL;
}

static void note_broken(void *context, const struct diag_item *item) {
  struct span *broken = context;
  if (broken->source == NULL && strcmp(item->severity, "error") == 0)
    *broken = item->span;
}

void promela_index(struct arena *arena, const struct source *source,
                   const struct language_options *options, struct symbols *out) {
  struct promela_model *model = ARENA_NEW(arena, struct promela_model);
  *model = (struct promela_model){.arena = arena, .tree = arena, .source = source};
  *out = (struct symbols){.value = macro_value, .context = model};
  struct promela_parser *p = new_parser(arena, diag_open(arena), model);
  struct symbol_index x = {.arena = arena, .out = out, .parser = p};
  const struct promela_pp_options pp_options = {.define = options->define,
                                                .n_defines = options->n_defines,
                                                .n_fixed = options->n_fixed,
                                                .macros = &model->macros,
                                                .folder = options->include,
                                                .n_folders = options->n_includes,
                                                .defined = index_declare_macro,
                                                .context = &x};
  struct arena *tokens;
  if (!promela_preprocess(arena, p->diag, source, pp_options, &p->text, &tokens)) {
    diag_each(p->diag, note_broken, &out->broken);
    p->text.n = MIN_OF(p->text.n, MAX_PARTIAL);
    *ARENA_PUSH(tokens, &p->text) =
        (struct promela_token){.position.span = {source, source->length, source->length}};
  }
  index_parse(&x);
  index_declare_members(&x);
  index_find_uses(&x, source);
  for (enum promela_token_kind k = PROMELA_T_ACTIVE; k < PROMELA_TOKENS; k++)
    *ARENA_PUSH(arena, &out->keywords) = promela_keyword_name(k);
}
