/* c_state.c - adds the IR variables of c_state and c_track, which are byte arrays.
 *
 * Each member of a plain declaration is a variable of its own, which a fragment copies if it
 * names it. Other declarations, such as those of bit fields, have members without an address or
 * with names that only the compiler knows. They are put between two markers, and every fragment
 * copies the bytes between these.
 */
#include "base/ascii.h"
#include "lang/promela/lower/embedded.h"
#include "lang/promela/parse/remark.h"

#include <ctype.h>
#include <string.h>

static const struct ir_type c_byte = {.name = "byte", .bits = 8, .is_signed = false};

/* A byte array whose length, and `extent` in its one dimension, are left open: only the C
 * compiler knows the size. `element` is the pattern for the names of its elements. */
static struct ir_variable *new_bytes(struct promela_lower *l, const char *name,
                                     struct span span) {
  struct ir_variable *x = ARENA_NEW(l->arena, struct ir_variable);
  *x = (struct ir_variable){.name = name,
                            .span = span,
                            .type = &c_byte,
                            .is_array = true,
                            .element = arena_printf(l->arena, "%s[]", name)};
  uint32_t *extent = ARENA_ARRAY(l->arena, 1, uint32_t);
  x->extent = extent;
  return x;
}

/* The name in a C declaration: the last identifier before the first bracket or, for a function
 * pointer, the first one after `(*`. */
const char *embedded_declared_name(struct arena *arena, const char *text) {
  const char *pointer = strstr(text, "(*");
  struct embedded_word w = {.at = pointer != NULL ? pointer + 2 : text}, last = {.at = ""};
  const char *end = strchr(text, '[');
  while (embedded_next_word(&w) && (end == NULL || w.at < end)) {
    last = w;
    if (pointer != NULL)
      break;
  }
  return arena_text(arena, last.at, last.length);
}

/* Whether the text begins with `word`, such as "Global" or "Local". *rest is what follows
 * it. */
static bool is_scope(const char *text, const char *word, const char **rest) {
  text += strspn(text, " \t");
  const size_t n = strlen(word);
  if (strncmp(text, word, n) != 0 || isalnum((unsigned char)text[n]))
    return false;
  *rest = text + n + strspn(text + n, " \t");
  return true;
}

/* The frame of the proctype that the first word of `name` denotes, or NULL. */
static const struct lower_frame *frame_of(const struct promela_lower *l, const char *name) {
  const size_t n = strcspn(name, " \t");
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    const char *own = embedded_frame_name(&l->frame[i]);
    const bool same = strncmp(own, name, n) == 0 && own[n] == '\0';
    if (l->frame[i].process != NULL &&
        (same || strncmp(l->frame[i].proctype->name, name, n) == 0))
      if (same || l->frame[i].proctype->name[n] == '\0')
        return &l->frame[i];
  }
  return NULL;
}

/* The end of the first declarator: a comma or semicolon outside brackets, or else the NUL. */
static const char *declarator_end(const char *at) {
  for (int depth = 0; *(at = embedded_skip(at)) != '\0'; at++) {
    if (depth == 0 && (*at == ',' || *at == ';'))
      break;
    if (strchr("([{", *at) != NULL)
      depth++;
    if (strchr(")]}", *at) != NULL)
      depth--;
  }
  return at;
}

/* Whether the text up to `end` certainly declares one member that embedded_declared_name()
 * finds: words and stars, or a structure's body, then a name with dimensions or a pointer in
 * parentheses. With `has_type`, an earlier declarator has given the type. */
static bool is_plain_declarator(struct promela_lower *l, const char *at, const char *end,
                                bool has_type) {
  bool has_name = false;
  for (int depth = 0; (at = embedded_skip(at)) < end; at++) {
    struct embedded_word w = {.at = at};
    if (*at == '[' || *at == '(')
      return depth == 0 && (*at == '[' ? has_name : at[1] == '*');
    if (*at == '{')
      depth++;
    if (*at == '}')
      depth--;
    if (depth == 0 && *at == ':')
      return false;
    if (depth == 0 && *at == '}') {
      has_name = false;
      has_type = true;
    } else if (depth == 0 && ascii_is_name_part(*at) && embedded_next_word(&w)) {
      if (embedded_name_of(l, &w)->is_replaced)
        return false;
      has_name = has_type;
      has_type = true;
      at += w.length - 1;
    }
  }
  return has_name;
}

static bool has_word(const char *text) {
  return embedded_next_word(&(struct embedded_word){.at = text});
}

static bool is_plain(struct promela_lower *l, const char *text) {
  for (const char *at = text, *end; has_word(at); at = end + (*end != '\0' ? 1 : 0)) {
    end = declarator_end(at);
    if (!is_plain_declarator(l, at, end, at > text && at[-1] == ','))
      return false;
  }
  return true;
}

/* The C expression for `now`, or for the locals of the executing instance of a process. */
static const char *base_of(struct promela_lower *l, const struct ir_process *process) {
  return process == NULL ? "now" : arena_printf(l->arena, "cairn_p%u", process->index);
}

/* The view is opaque: its C type is not known here. */
static struct ir_view *add_member(struct promela_lower *l, const char *name, const char *path,
                                  struct span span, struct ir_process *process) {
  struct ir_variable *x = new_bytes(l, name, span);
  ir_add_variable(&l->ir, x, process);
  struct ir_view *view = ARENA_NEW(l->arena, struct ir_view);
  *view =
      (struct ir_view){.variable = x, .n = 1, .is_opaque = true, .path = path, .root = name};
  embedded_list_view(l, view);
  *ARENA_PUSH(l->arena, &l->ir.embedded->c_states) =
      (struct ir_c_state){.variable = x, .span = span, .view = view};
  return view;
}

/* Adds a member for each declarator. Before IR_REVISION_3 there was only one for the last. */
static const char *add_declarators(struct promela_lower *l, const struct promela_c_global *part,
                                   struct ir_process *process) {
  for (const char *at = part->text[0]; at != NULL;) {
    const char *end = declarator_end(at);
    const bool is_last = !promela_record_revision(l->model, IR_REVISION_3, has_word(end));
    const char *name = embedded_declared_name(
        l->arena, is_last ? at : arena_text(l->arena, at, (size_t)(end - at)));
    add_member(l, name, arena_printf(l->arena, "%s.%s", base_of(l, process), name), part->span,
               process);
    at = is_last ? NULL : end + 1;
  }
  return part->text[0];
}

/* The name of the last declarator, which gets the initial value; or "". */
static const char *last_name(struct promela_lower *l, const char *at) {
  while (has_word(declarator_end(at)))
    at = declarator_end(at) + 1;
  const char *body = strrchr(at, '}');
  at = body != NULL ? body : at;
  return embedded_declared_name(l->arena, arena_text(l->arena, at, strcspn(at, ":")));
}

/* Adds one member for all bytes of the declaration, and returns that with its markers. */
static const char *add_whole(struct promela_lower *l, const struct promela_c_global *part,
                             struct ir_process *process) {
  const uint32_t k = l->ir.embedded->c_states.n;
  const char *base = base_of(l, process), *text = part->text[0];
  const char *from = arena_printf(l->arena, "offsetof(__typeof__(%s), cairn_from_%u)", base, k);
  const char *path = arena_printf(
      l->arena, "(*(uchar (*)[offsetof(__typeof__(%s), cairn_to_%u) - %s])((uchar *)&%s + %s))",
      base, k, from, base, from);
  const char *last = last_name(l, text);
  const bool has_one_name =
      !has_word(declarator_end(text)) && *last != '\0' && strchr(text, '(') == NULL;
  struct ir_view *view = add_member(l, has_one_name ? last : text, path, part->span, process);
  view->escapes = true;
  return arena_printf(l->arena, "long long cairn_from_%u[0]; %s; char cairn_to_%u", k, text, k);
}

/* Adds the members of a c_state in a process, or in `now` if `frame` is NULL. */
static void add_members(struct promela_lower *l, const struct promela_c_global *part,
                        const struct lower_frame *frame) {
  struct ir_process *process = frame != NULL ? frame->process : NULL;
  const char *declaration = is_plain(l, part->text[0]) ? add_declarators(l, part, process)
                                                       : add_whole(l, part, process);
  struct ir_c_state *last = &l->ir.embedded->c_states.at[l->ir.embedded->c_states.n - 1];
  last->declaration = declaration;
  if (part->text[2] != NULL)
    last->initial = arena_printf(
        l->arena, "%s%s = %s;",
        frame != NULL ? arena_printf(l->arena, "P%s->", embedded_frame_name(frame)) : "now.",
        last_name(l, part->text[0]), part->text[2]);
}

/* The strings of a c_state are its declaration (text[0]), scope (text[1]) and optional initial
 * value (text[2]). A Hidden one is not in the state; members.c declares it. */
static void add_state(struct promela_lower *l, const struct promela_c_global *part) {
  const char *rest;
  if (is_scope(part->text[1], "Global", &rest)) {
    add_members(l, part, NULL);
  } else if (is_scope(part->text[1], "Local", &rest)) {
    const struct lower_frame *f = frame_of(l, rest);
    if (f != NULL)
      add_members(l, part, f);
    else
      diag_error(l->diag, part->span, "c_state: there is no process type '%s'", rest);
  } else if (!is_scope(part->text[1], "Hidden", &rest)) {
    diag_error(l->diag, part->span,
               "c_state: '%s' should be \"Global\", \"Hidden\", or \"Local\" and the name of a "
               "process type",
               part->text[1]);
  }
}

/* The strings of a c_track are the address (text[0]), the size (text[1]) and, optionally,
 * "Matched" or "UnMatched" (text[2]). */
static void add_track(struct promela_lower *l, const struct promela_c_global *part) {
  const char *rest;
  const bool unmatched = part->text[2] != NULL && is_scope(part->text[2], "UnMatched", &rest);
  if (part->text[2] != NULL && !unmatched && !is_scope(part->text[2], "Matched", &rest)) {
    diag_error(l->diag, part->span, "c_track: '%s' should be \"Matched\" or \"UnMatched\"",
               part->text[2]);
    return;
  }
  struct ir_variable *x = new_bytes(l, part->text[0], part->span);
  ir_add_variable(&l->ir, x, NULL);
  *ARENA_PUSH(l->arena, &l->ir.embedded->c_states) =
      (struct ir_c_state){.variable = x,
                          .span = part->span,
                          .address = part->text[0],
                          .bytes = part->text[1],
                          .is_unmatched = unmatched};
}

void embedded_add_states(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (part->kind == PROMELA_C_STATE)
      add_state(l, part);
    else if (part->kind == PROMELA_C_TRACK)
      add_track(l, part);
  }
}

bool embedded_is_hidden_state(const struct promela_c_global *part) {
  const char *rest;
  return part->kind == PROMELA_C_STATE && is_scope(part->text[1], "Hidden", &rest);
}
