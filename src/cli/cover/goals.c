/* goals.c - the goals of `cairn cover`, and which of them a run meets. See cover.h. */
#include "cli/cover/cover.h"

#include "base/system/sort.h"
#include "report/result/unreached.h"

void cover_meet(struct cover *c, uint32_t goal) {
  if (goal == TS_NONE)
    return;
  struct cover_goal *g = &c->goals.at[goal];
  if (c->active != NULL && g->stamp != c->stamp) {
    g->stamp = c->stamp;
    *ARENA_PUSH(c->arena, &c->active->hits) = (struct cover_hit){goal, c->active->events.n};
  } else if (c->active == NULL && g->status == COVER_OPEN) {
    g->status = COVER_SEEN;
    c->has_news = true;
  }
}

void cover_meet_steps(struct cover *c, const struct inside *in) {
  for (uint32_t i = 0; i < in->n_steps; i++)
    cover_meet(c, c->goal_of[in->shape->action[inside_action(in, i)].mover->statement]);
}

static void meet_line(struct cover *c, const char *text) {
  if (c->lines.n == COVER_MAX_LINES && line_set_find(&c->lines, text) == TS_NONE) {
    c->limit = "the model prints more than 10,000 distinct lines; --ignore can remove counters";
    return;
  }
  const uint32_t goal = c->n_statements + line_set_add(&c->lines, c->arena, text);
  while (c->goals.n <= goal)
    ARENA_PUSH(c->arena, &c->goals)->status = COVER_OPEN;
  if (c->line_use == COVER_SKIP_LINES) {
    c->goals.at[goal].stamp = c->stamp;
    c->goals.at[goal].is_doubtful |= c->runs->reduced.is_cut;
  }
  if (c->goals.at[goal].stamp != c->stamp)
    cover_meet(c, goal);
  else
    c->runs->lines.is_uncached = true;
}

void cover_meet_unfinished(struct cover *c, struct line_position at) {
  const char *text = lines_unfinished(&c->runs->lines, at);
  if (text != NULL)
    meet_line(c, text);
}

static bool read_line(void *cover, struct line_cursor *, const char *text, bool is_whole,
                      uint32_t) {
  struct cover *c = cover;
  if (is_whole && (c->active != NULL || c->line_use != COVER_IGNORE_LINES))
    meet_line(c, text);
  else
    c->runs->lines.is_uncached |= is_whole;
  return true;
}

static int by_position(const void *a, const void *b) {
  return unreached_compare(((const struct cover_goal *)a)->statement,
                           ((const struct cover_goal *)b)->statement);
}

/* A statement may have several edges, which share a goal. */
void cover_open(struct cover *c, struct runs *r) {
  const struct ts_shape *shape = r->model->shape;
  const struct ts_statement *all = r->notes->statement;
  *c = (struct cover){.runs = r,
                      .arena = r->loaded.arena,
                      .by_lines = r->o->value[OPTION_LINES].given,
                      .random = r->o->value[OPTION_SEED].number};
  c->goal_of = ARENA_ARRAY(c->arena, r->notes->n_statements, uint32_t);
  for (uint32_t a = 0; a < shape->n_actions; a++)
    if (shape->action[a].mover->role != TS_STATEMENT)
      c->goal_of[shape->action[a].mover->statement] = TS_NONE;
  for (uint32_t i = 0; i < r->notes->n_statements; i++)
    if (all[i].is_end || all[i].position.file == NULL || (c->by_lines && all[i].format == NULL))
      c->goal_of[i] = TS_NONE;
    else if (c->goal_of[i] != TS_NONE)
      *ARENA_PUSH(c->arena, &c->goals) = (struct cover_goal){
          .statement = &all[i],
          .status = all[i].from == TS_NONE ? COVER_UNREACHABLE : COVER_OPEN};
  if (c->goals.n > 0)
    sort_items(c->goals.at, c->goals.n, sizeof *c->goals.at, by_position);
  for (uint32_t i = 0; i < c->goals.n; i++) {
    const struct cover_goal g = c->goals.at[i];
    c->goals.at[i] = (struct cover_goal){0};
    if (i == 0 || by_position(&g, &c->goals.at[c->n_statements - 1]) != 0)
      c->goals.at[c->n_statements++] = g;
    else if (g.status == COVER_OPEN)
      c->goals.at[c->n_statements - 1].status = COVER_OPEN;
    c->goal_of[g.statement - all] = c->n_statements - 1;
  }
  c->goals.n = c->n_statements;
  lines_begin(&r->lines, (struct line_reader){.read = read_line, .context = c, .last = -1});
}

/* ---- runs ---- */

void cover_append(struct cover *c, struct ts_event event) {
  struct runs *r = c->runs;
  const struct inside *in = &r->plain.inside;
  const char *text = runs_output(r, &r->plain, event);
  *ARENA_PUSH(c->arena, &c->active->events) = event;
  c->active->last = in->edge;
  cover_meet_steps(c, in);
  if (c->by_lines && in->edge.kind == TS_FINE &&
      !lines_feed(&r->lines, &c->active->position, text, TS_NONE))
    c->limit = r->lines.limit;
}

void cover_follow(struct cover *c, struct cover_run *run) {
  const uint32_t n = run->events.n;
  *run = (struct cover_run){.events = run->events, .hits = run->hits};
  run->events.n = run->hits.n = 0;
  c->active = run;
  c->line_use = COVER_IGNORE_LINES;
  c->stamp++;
  runs_begin(c->runs, &c->runs->plain, run->events.ts);
  for (uint32_t i = 0; i < n; i++) {
    cover_append(c, run->events.at[i]);
    runs_advance(&c->runs->plain);
  }
}

const struct ts_batch *cover_next(struct cover *c) {
  struct runs_view *v = &c->runs->plain;
  if (c->active->last.kind != TS_FINE) {
    c->active->end = COVER_ERROR;
  } else if (runs_list(c->runs, v, RUNS_LISTED)->n > 0) {
    return &v->events.batch;
  } else if (!runs_fire_all(v, NULL)) {
    c->active->end =
        ts_is_valid_end(v->ts, v->state, v->length) ? COVER_VALID_END : COVER_DEADLOCK;
    cover_meet_unfinished(c, c->active->position);
  }
  return NULL;
}

bool cover_credit(struct cover *c) {
  bool is_new = false;
  for (uint32_t i = 0; i < c->active->hits.n; i++) {
    struct cover_goal *g = &c->goals.at[c->active->hits.at[i].goal];
    is_new |= g->status != COVER_COVERED;
    g->status = COVER_COVERED;
  }
  c->active = NULL;
  return is_new;
}
