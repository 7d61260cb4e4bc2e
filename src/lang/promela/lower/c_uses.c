/* c_uses.c - decides which variables each fragment of embedded C may access.
 *
 * A fragment (c_code or c_expr) works on a copy of the variables that it accesses, so it needs
 * a list of their *views* (struct ir_view), which describe them as C sees them. It gets
 *  - the views that it mentions (c_mentions.c);
 *  - those that text outside processes mentions, since it may call the functions defined there.
 *    These are `always_copied`;
 *  - those that *escape*: some text may take their address, so that any fragment may reach them
 *    through a pointer.
 *
 * The text is scanned twice. Before IR variables are created, the first scan marks the globals
 * that C may assign. The second one makes the lists.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

#include <string.h>

/* ---- the globals that C may assign ---- */

static void mark_assigned(struct promela_lower *l, uint32_t global) {
  l->assigned[global] = true;
  l->used[global] = true;
}

/* The visitor of the first scan. */
static void note_global(void *context, const struct ir_process *owner,
                        const struct embedded_word *member) {
  struct promela_lower *l = context;
  if (member != NULL) {
    const struct promela_variable *global = embedded_name_of(l, member)->global;
    if (owner == NULL && global != NULL)
      mark_assigned(l, global->index);
  } else if (owner == NULL) {
    for (uint32_t i = 0; i < l->model->globals.n; i++)
      mark_assigned(l, i);
  }
}

void embedded_note_globals(struct promela_lower *l, const char *text) {
  embedded_visit_mentions(l, text, &(struct embedded_visitor){note_global, l, NULL});
}

/* ---- escapes ---- */

/* Whether the mention may yield the view's address, by the rules of revision 1. A c_state
 * member may be or contain an address, and a C macro may hide the &. An array decays to a
 * pointer, unless it is the member itself and has an index. */
static bool may_yield_address(const struct promela_lower *l, const struct ir_view *v,
                              const struct embedded_word *member) {
  if (member == NULL || member->after_ampersand || v->is_opaque || l->has_c_macros)
    return true;
  return v->is_array && (v->is_field || *member->next != '[');
}

/* Whether the view's path has an array other than the one that the mention indexes. */
static bool has_unindexed_array(const struct ir_view *v, const struct embedded_word *member) {
  const char *array = strchr(v->path, '[');
  if (array != NULL && *member->next == '[')
    array = strchr(array + 1, '[');
  return array != NULL;
}

/* Sets `escapes` if this mention may yield the view's address. Before revision 1 no view
 * escaped, and revision 3 added two cases. */
static void note_escape(struct promela_lower *l, struct ir_view *v,
                        const struct embedded_word *member) {
  bool escapes = may_yield_address(l, v, member);
  if (!escapes) {
    const bool is_added_case = has_unindexed_array(v, member) || l->hides_c_addresses;
    escapes = promela_record_revision(l->model, IR_REVISION_3, is_added_case);
  }
  if (lower_record_revision(l, IR_REVISION_1, escapes))
    v->escapes = true;
}

static uint32_t count_escapes(const struct ir_embedded *c) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->views.n; i++)
    if (c->views.at[i]->escapes)
      n++;
  return n;
}

/* ---- the views that a text mentions ---- */

struct view_list {
  struct ir_view **at;
  uint32_t n, capacity;
};

/* The state of the second scan, for one fragment or for the text outside processes. */
struct view_scan {
  struct promela_lower *l;
  const struct ir_fragment *fragment;   /* NULL: text outside processes */
  const struct ir_fragment **listed_by; /* by view: the last fragment that has listed it */
  struct view_list listed;              /* by this fragment */
};

/* Whether the view is of a global, or of a local of the fragment's process. */
static bool is_in_scope(const struct ir_view *v, const struct ir_fragment *fragment) {
  return v->variable->owner == NULL || v->variable->owner == fragment->process;
}

/* Adds the view to the fragment's list. False if it is there already. */
static bool list_view(struct view_scan *scan, struct ir_view *v) {
  if (scan->listed_by[v->number] == scan->fragment)
    return false;
  scan->listed_by[v->number] = scan->fragment;
  *ARENA_PUSH(scan->l->arena, &scan->listed) = v;
  return true;
}

/* Whether the view is of a local whose name another local of its process has too. */
static bool has_namesake(const struct ir_view *v) {
  const struct ir_process *owner = v->variable->owner;
  const size_t length = strlen(v->root);
  for (uint32_t i = 0; owner != NULL && i < owner->n_variables; i++) {
    const char *name = owner->variable[i]->name;
    if (strncmp(name, v->root, length) == 0 && name[length] == ':')
      return true;
  }
  return false;
}

static void note_view(struct view_scan *scan, struct ir_view *v,
                      const struct embedded_word *member) {
  if (scan->fragment == NULL) {
    v->always_copied = true;
  } else if (is_in_scope(v, scan->fragment)) {
    const bool is_new = list_view(scan, v);
    if (is_new && member != NULL && has_namesake(v))
      diag_warning(scan->l->diag, scan->fragment->span,
                   "several locals are named '%s', and C sees only the first of the outermost",
                   v->root);
  }
  note_escape(scan->l, v, member);
}

/* Rejects a fragment's mention of another proctype's locals. If it mentions now._nr_pr, creates
 * the variable that adds a running claim to that. */
static void note_in_fragment(const struct view_scan *scan, const struct ir_process *owner,
                             const struct embedded_word *member) {
  struct promela_lower *l = scan->l;
  if (owner != NULL && owner != scan->fragment->process)
    diag_error(l->diag, scan->fragment->span,
               "P%s is only known in steps of the process type %s", owner->name, owner->name);
  if (owner == NULL && member != NULL && embedded_is_word(member, "_nr_pr"))
    l->ir.embedded->claim_count = lower_claim_count(l, scan->fragment->span);
}

/* The views whose path begins with this member, or all views if it is NULL. */
static struct view_list views_named(struct promela_lower *l,
                                    const struct embedded_word *member) {
  if (member == NULL)
    return (struct view_list){.at = l->ir.embedded->views.at, .n = l->ir.embedded->views.n};
  const struct embedded_name *name = embedded_name_of(l, member);
  return (struct view_list){.at = name->views.at, .n = name->views.n};
}

/* The visitor of the second scan. */
static void note_views(void *context, const struct ir_process *owner,
                       const struct embedded_word *member) {
  struct view_scan *scan = context;
  if (scan->fragment != NULL)
    note_in_fragment(scan, owner, member);
  const struct view_list views = views_named(scan->l, member);
  for (uint32_t i = 0; i < views.n; i++)
    if (views.at[i]->variable->owner == owner)
      note_view(scan, views.at[i], member);
}

/* `text` may be NULL. */
static void scan_views(struct view_scan *scan, const char *text) {
  if (text != NULL)
    embedded_visit_mentions(scan->l, text,
                            &(struct embedded_visitor){note_views, scan, scan->fragment});
}

void embedded_mark_global_uses(struct promela_lower *l) {
  struct view_scan scan = {.l = l};
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    for (size_t k = 0; k < COUNT_OF(part->text); k++)
      scan_views(&scan, part->text[k]);
  }
  scan_views(&scan, l->c_options);
  if (!l->ir.embedded->needs_cc)
    return;
  /* A linked file can name a hidden global too, and take its address. */
  for (uint32_t i = 0; i < l->model->globals.n; i++)
    if (l->is_in_c[i])
      scan_views(&scan, arena_printf(l->arena, "&%s", l->model->globals.at[i]->name));
}

/* ---- the lists of the fragments ---- */

/* The views that a fragment may access without mentioning them. */
static struct view_list implicit_views(struct promela_lower *l) {
  const struct ir_embedded *c = l->ir.embedded;
  struct view_list views = {0};
  for (uint32_t i = 0; i < c->views.n; i++)
    if (c->views.at[i]->escapes || c->views.at[i]->always_copied)
      *ARENA_PUSH(l->arena, &views) = c->views.at[i];
  return views;
}

/* Makes the lists of the fragments from `first` on, with the views that have escaped so far. */
static void list_fragments(struct promela_lower *l, uint32_t first) {
  const struct ir_embedded *c = l->ir.embedded;
  const struct ir_fragment **listed_by =
      ARENA_ARRAY(l->arena, c->views.n, const struct ir_fragment *);
  const struct view_list implicit = implicit_views(l);
  for (uint32_t k = first; k < c->fragments.n; k++) {
    struct ir_fragment *fragment = c->fragments.at[k];
    struct view_scan scan = {.l = l, .fragment = fragment, .listed_by = listed_by};
    scan_views(&scan, fragment->text);
    scan_views(&scan, fragment->precondition);
    for (uint32_t i = 0; i < implicit.n; i++)
      if (implicit.at[i]->escapes || is_in_scope(implicit.at[i], fragment))
        list_view(&scan, implicit.at[i]);
    fragment->view = scan.listed.at;
    fragment->n_views = scan.listed.n;
  }
}

/* An address that a new fragment takes affects all others, so their lists are made again. */
void lower_resolve_c(struct promela_lower *l) {
  struct ir_embedded *c = l->ir.embedded;
  if (c == NULL || l->n_resolved == c->fragments.n)
    return;
  if (l->model->as_spin && embedded_name(l, "_nr_pr")->is_member) /* perhaps in a function */
    c->claim_count = lower_claim_count(l, c->fragments.at[0]->span);
  const uint32_t escapes_before = count_escapes(c);
  list_fragments(l, l->n_resolved);
  if (count_escapes(c) != escapes_before && diag_errors(l->diag) == 0)
    list_fragments(l, 0);
  l->n_resolved = c->fragments.n;
}
