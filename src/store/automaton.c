/* automaton.c - a store that is the minimal automaton accepting exactly the visited states.
 *
 * This follows Holzmann and Puri, "A minimized automaton representation of reachable states"
 * (STTT 1999). The letters are the numbers of a state's components, as with Spin's options MA
 * and COLLAPSE together. With STORE_BYTES each byte counts as a component, as with MA alone.
 * Either way, all words have the same length. Edges are ranges of symbols (automaton_nodes.h).
 * Letters from 128 on are split into digits like UTF-8 characters, with six bits per digit.
 * That keeps nodes narrow, and when only one of many letters is new, the nodes of the others
 * stay shared.
 *
 * A word is added in one pass, as in Daciuk, Mihov, Watson, Watson, "Incremental construction
 * of minimal acyclic finite-state automata" (2000, section 4). The longest existing prefix is
 * followed. Nodes for the rest of the word are then found or created, last first. Finally each
 * node of the prefix, from the bottom up, is replaced by an equal node if there is one, changed
 * in place if only this path leads to it, and otherwise copied. A node changed in place keeps
 * its id, so the pass ends there.
 *
 * Consecutive rows share most components. The walk therefore starts at the first letter that
 * differs from the previous row, and ends when it rejoins that row's path after the last such
 * letter. The order of components affects the size. Those with the most values in a sample come
 * first, because the suffix sets that follow different values then tend to become equal. The
 * store has no ids or handles, so the search keeps the open states itself.
 */
#include "store/automaton_nodes.h"
#include "store/parts/parts.h"
#include "store/store.h"

#include <string.h>

#define AUTOMATON_DIGITS 6u /* the most digits of a letter */

struct store {
  struct budget *budget;
  struct parts parts;
  struct automaton_nodes nodes;
  uint64_t states;
  uint32_t root;
  uint32_t length;  /* letters of a word */
  uint32_t *order;  /* [length]: the component of each letter */
  uint32_t *column; /* [length]: each letter's offset in parts_work.id */
  void *block;
  size_t size;         /* the size of `block` */
  uint64_t work_bytes; /* the memory of all workers, except what the parts count */
};

struct automaton_worker {
  struct store_work base;
  struct parts_work parts;
  uint32_t valid;    /* letters of `word` that the automaton follows; all: it is stored */
  uint32_t known;    /* nodes that exist for the digits of the next letter */
  uint32_t unshared; /* nodes before this index of `path` are used by no other word */
  bool has_previous; /* `word` belongs to the row just before the current batch */
  uint32_t *word;    /* [length] */
  /* [length * AUTOMATON_DIGITS + 1]: the node before each digit, then the end */
  uint32_t *path;
  /* Per row: the first and last letter that differ from the previous row. */
  uint32_t first[PARTS_BATCH], last[PARTS_BATCH];
  uint32_t block[];
};

static inline struct automaton_worker *worker_of(struct store_work *work) {
  return (struct automaton_worker *)(void *)work;
}

#define PLAIN      128u /* letters below this take one digit; a multiple of 8 */
#define DIGIT_BITS 6u   /* of each digit but the first */

/* ---- looking up and adding words ---- */

/* Splits a letter into digits, most significant first, and returns their number. The code is
 * prefix-free and preserves the order of letters. The first digit tells how many follow: one
 * after the 32 values (`leads`) from PLAIN on, two after the next 16, and so on. */
static inline uint32_t split_letter(uint32_t letter, uint32_t *digit) {
  if (letter < PLAIN) {
    digit[0] = letter;
    return 1;
  }
  uint64_t rest = letter - PLAIN, leads = PLAIN / 4;
  uint32_t first = PLAIN, more = 1;
  for (; rest >> (DIGIT_BITS * more) >= leads; more++, leads = PLAIN / 8) {
    rest -= leads << (DIGIT_BITS * more);
    first += (uint32_t)leads;
  }
  digit[0] = first + (uint32_t)(rest >> (DIGIT_BITS * more));
  for (uint32_t k = 1; k <= more; k++)
    digit[k] = (uint32_t)(rest >> (DIGIT_BITS * (more - k))) & ((1u << DIGIT_BITS) - 1);
  return more + 1;
}

/* Letter d of row i of the current batch. */
static inline uint32_t letter_at(const struct automaton_worker *w, uint32_t d, uint32_t i) {
  return w->parts.id[w->base.store->column[d] + i];
}

/* The nodes of the current path before each digit of this letter. Every letter has
 * AUTOMATON_DIGITS entries, used or not. */
static inline uint32_t *nodes_of(const struct automaton_worker *w, uint32_t letter) {
  return w->path + (size_t)letter * AUTOMATON_DIGITS;
}

/* Follows a letter of several digits from node[0], and records the intermediate nodes after it.
 * Returns the target, or AUTOMATON_DEAD; then w->known of the nodes exist. */
static uint32_t follow_digits(struct automaton_worker *w, uint32_t *node, uint32_t letter) {
  struct store *s = w->base.store;
  uint32_t digit[AUTOMATON_DIGITS], n = split_letter(letter, digit), to = node[0];
  for (uint32_t k = 0; k < n; k++) {
    w->known = k;
    if (to == AUTOMATON_DEAD)
      return to;
    node[k] = to;
    to = automaton_follow(automaton_node(&s->nodes, to), digit[k]);
  }
  w->known = n;
  return to;
}

/* For each of the n rows of the current batch, sets w->first and w->last to the first and the
 * last letter that differ from the previous row. parts.differs has a bit per row. */
static void find_differing(struct automaton_worker *w, uint32_t n) {
  struct store *s = w->base.store;
  for (uint32_t i = 0; i < n; i++) {
    w->first[i] = s->length;
    w->last[i] = 0;
  }
  for (uint32_t d = s->length; d-- > 0;) {
    uint64_t rows = w->parts.differs[s->parts.top[s->order[d]]] & UINT64_MAX >> (64 - n);
    for (; rows; rows &= rows - 1) {
      uint32_t i = (uint32_t)__builtin_ctzll(rows);
      if (w->first[i] == s->length)
        w->last[i] = d;
      w->first[i] = d;
    }
  }
  if (!w->has_previous) {
    w->first[0] = 0;
    w->last[0] = s->length;
    w->valid = 0;
  }
  w->has_previous = true;
}

/* Reads the rest of a word that is rejected after `valid` letters. Always returns false. */
static bool read_word(struct automaton_worker *w, uint32_t valid, uint32_t i) {
  struct store *s = w->base.store;
  w->valid = valid;
  for (uint32_t d = valid; d < s->length; d++)
    w->word[d] = letter_at(w, d, i);
  return false;
}

/* Loads the word of row i and follows it as far as possible. True if it is accepted. If the
 * previous word is stored, the walk ends as soon as it rejoins that path and no later letter
 * differs. Afterwards w->valid letters have been followed, and w->known nodes exist for the
 * next one. */
static bool walk(struct automaton_worker *w, uint32_t i) {
  struct store *s = w->base.store;
  uint32_t d = MIN_OF(w->first[i], w->valid), last = w->last[i];
  bool complete = w->valid == s->length;
  w->path[0] = s->root;
  w->known = 0;
  if (s->root == AUTOMATON_DEAD)
    return read_word(w, 0, i);
  for (uint32_t *node = nodes_of(w, d); d < s->length; d++, node += AUTOMATON_DIGITS) {
    uint32_t letter = letter_at(w, d, i), to;
    w->word[d] = letter;
    if (letter < PLAIN)
      to = automaton_follow(automaton_node(&s->nodes, *node), letter);
    else
      to = follow_digits(w, node, letter);
    if (to == AUTOMATON_DEAD) {
      if (letter < PLAIN)
        w->known = 1;
      return read_word(w, d, i);
    }
    if (complete && d >= last && node[AUTOMATON_DIGITS] == to)
      return true;
    node[AUTOMATON_DIGITS] = to;
  }
  w->valid = s->length;
  return true;
}

/* Reserves all memory that adding the word may need. False if memory ran out.
 * automaton_nodes_fit() is a quick test for the worst case. If it fails, the need is counted: a
 * node per digit, with the edges of the node that it replaces and two more, since a range may
 * split in three. */
static bool reserve(struct automaton_worker *w) {
  struct store *s = w->base.store;
  uint64_t most = (uint64_t)s->length * AUTOMATON_DIGITS, nodes = 0, edges = 0;
  if (automaton_nodes_fit(&s->nodes, most))
    return true;
  for (uint32_t d = 0; d < s->length; d++) {
    uint32_t digit[AUTOMATON_DIGITS], n = split_letter(w->word[d], digit);
    uint32_t known = d < w->valid ? n : d == w->valid ? w->known : 0;
    nodes += n;
    edges += 2 * n;
    for (uint32_t k = 0; k < known; k++)
      edges += automaton_node(&s->nodes, nodes_of(w, d)[k])->n;
  }
  return automaton_nodes_reserve(&s->nodes, nodes, edges);
}

/* Sets w->unshared to the index in w->path of the first shared node; those before it may be
 * changed in place. A node is shared if it or an earlier node of the path has several
 * references or is reached by a range of symbols. */
static void find_unshared(struct automaton_worker *w) {
  struct store *s = w->base.store;
  w->unshared = 0;
  for (uint32_t d = 0; d <= w->valid && d < s->length; d++) {
    uint32_t digit[AUTOMATON_DIGITS], cut = split_letter(w->word[d], digit);
    uint32_t n = d < w->valid ? cut : w->known;
    for (uint32_t k = 0; k < n; k++) {
      const struct automaton_node *node = automaton_node(&s->nodes, nodes_of(w, d)[k]);
      w->unshared = d * AUTOMATON_DIGITS + k;
      if (node->refs > 1)
        return;
      w->unshared++;
      if (!automaton_is_alone(node, digit[k]))
        return;
    }
  }
}

/* Updates the nodes of letter d, of which `known` exist, so that the letter leads to *child,
 * and sets *child to the first of them. True if a node kept its id, so that nothing before it
 * changes. */
static bool add_letter(struct automaton_worker *w, uint32_t d, uint32_t known,
                       uint32_t *child) {
  struct store *s = w->base.store;
  uint32_t digit[AUTOMATON_DIGITS], *node = nodes_of(w, d);
  for (uint32_t k = split_letter(w->word[d], digit); k-- > 0;) {
    uint32_t id = k < known ? node[k] : 0;
    struct automaton_change change;
    automaton_change(&change, k < known ? automaton_node(&s->nodes, id) : NULL, digit[k],
                     *child);
    node[k] = automaton_make(&s->nodes, id, k < known && d * AUTOMATON_DIGITS + k < w->unshared,
                             &change, *child);
    if (k < known && node[k] == id)
      return true;
    *child = node[k];
  }
  return false;
}

/* Adds the word that walk() rejected, and leaves its path in w->path. False, and nothing
 * changes, if memory ran out. */
static bool add_word(struct automaton_worker *w) {
  struct store *s = w->base.store;
  uint32_t child = AUTOMATON_WORD;
  bool done = false;
  if (!reserve(w))
    return false;
  find_unshared(w);
  *nodes_of(w, s->length) = AUTOMATON_WORD;
  for (uint32_t d = s->length; !done && d-- > 0;)
    done = add_letter(w, d,
                      d < w->valid   ? AUTOMATON_DIGITS
                      : d > w->valid ? 0
                                     : w->known,
                      &child);
  if (!done) {
    automaton_drop(&s->nodes, s->root);
    s->root = child;
  }
  w->valid = s->length;
  s->states++;
  return true;
}

/* Computes the letters of up to PARTS_BATCH rows. Returns how many rows were done. */
static uint32_t number_rows(struct automaton_worker *w, const struct ts_batch *batch,
                            uint32_t from, uint32_t to, bool add) {
  uint32_t n = MIN_OF(to - from, PARTS_BATCH);
  parts_cut(&w->parts, batch, from, n);
  n = parts_number(&w->parts, n, add);
  if (n > 0)
    find_differing(w, n);
  return n;
}

static uint32_t automaton_put(struct store_work *work, struct rows *rows, uint32_t from,
                              uint32_t to) {
  struct automaton_worker *w = worker_of(work);
  while (from < to) {
    uint32_t done = number_rows(w, &rows->batch, from, to, true);
    if (done == 0)
      break;
    for (uint32_t i = 0; i < done; i++, from++) {
      bool old = walk(w, i);
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = 0;
      if (!old && !add_word(w)) {
        w->has_previous = false;
        return from;
      }
    }
  }
  return from;
}

static void automaton_find(struct store_work *work, struct rows *rows, uint32_t from,
                           uint32_t to) {
  struct automaton_worker *w = worker_of(work);
  while (from < to) {
    uint32_t n = number_rows(w, &rows->batch, from, to, false);
    for (uint32_t i = 0; i < n; i++, from++) {
      bool old = walk(w, i);
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = old ? 0 : STORE_NONE;
    }
  }
}

/* This store does not use the hashes. */
static void automaton_prefetch(const struct store_work *, const uint64_t *, uint32_t) {
}

/* Checks that w->path is the path of the valid prefix of the last word. */
static const char *check_path(const struct automaton_worker *w) {
  const struct store *s = w->base.store;
  uint32_t to = s->root;
  for (uint32_t d = 0; w->has_previous && d < w->valid; d++) {
    uint32_t digit[AUTOMATON_DIGITS], n = split_letter(w->word[d], digit);
    for (uint32_t k = 0; k < n; k++) {
      if (nodes_of(w, d)[k] != to || to <= AUTOMATON_WORD)
        return "automaton: the last path is not that of the last word";
      to = automaton_follow(automaton_node(&s->nodes, to), digit[k]);
    }
  }
  return w->has_previous && w->valid == s->length && to != AUTOMATON_WORD
             ? "automaton: the last word is not accepted"
             : NULL;
}

static const char *automaton_check(struct store_work *work) {
  const struct store *s = work->store;
  uint64_t words = s->states;
  const char *broken = parts_check(&s->parts);
  if (!broken)
    broken = automaton_nodes_check(&s->nodes, s->root, &words);
  if (!broken && words != s->states)
    broken = "automaton: it accepts another number of words than were stored";
  return broken ? broken : check_path(worker_of(work));
}

/* ---- opening, measuring, saving and loading ---- */

/* A worker is followed by its `word` and `path`. */
static size_t worker_bytes(const struct store *s) {
  return sizeof(struct automaton_worker) +
         ((1 + AUTOMATON_DIGITS) * (size_t)s->length + 1) * sizeof(uint32_t);
}

static void automaton_close(struct store *s) {
  if (!s)
    return;
  automaton_nodes_close(&s->nodes);
  budget_free(s->budget, BUDGET_STORE, s->block, s->size);
  if (s->parts.block)
    parts_close(&s->parts);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

/* Enters the component values of the sample states into the tables (`parts`), so that the size
 * of each component's table shows how much it varies. */
static bool number_sample(struct store *s, const struct ts_batch *sample) {
  struct parts_work parts;
  bool ok = parts_begin(&parts, &s->parts);
  if (!ok)
    return false;
  for (uint32_t from = 0, n; ok && from < sample->n; from += n) {
    n = MIN_OF(sample->n - from, PARTS_BATCH);
    parts_cut(&parts, sample, from, n);
    ok = parts_number(&parts, n, true) == n;
  }
  parts_end(&parts);
  return true; /* if memory ran out, part of the sample will do */
}

/* The number of values seen for a component. */
static uint64_t values_of(const struct store *s, uint32_t top) {
  return s->parts.position[s->parts.top[top]].nodes.n;
}

/* The + 1 skips the entry for the row before the batch. */
static void find_columns(struct store *s) {
  for (uint32_t d = 0; d < s->length; d++)
    s->column[d] = s->parts.top[s->order[d]] * PARTS_COLUMN + 1;
}

/* Sorts the components by their number of values, descending and stably. */
static void choose_order(struct store *s) {
  for (uint32_t i = 0; i < s->length; i++) {
    uint32_t at = i;
    for (; at > 0 && values_of(s, s->order[at - 1]) < values_of(s, i); at--)
      s->order[at] = s->order[at - 1];
    s->order[at] = i;
  }
  find_columns(s);
}

static bool allocate_block(struct store *s) {
  size_t n = s->length;
  s->size = 2 * n * sizeof(uint32_t);
  s->block = budget_alloc(s->budget, BUDGET_STORE, s->size);
  if (!s->block)
    return false;
  s->order = s->block;
  s->column = s->order + n;
  return true;
}

static struct store *automaton_open(const struct store_config *config) {
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  const bool is_bytes = (config->rebuild.variants & STORE_BYTES) != 0;
  uint32_t bits = config->hash_bits;
  if (!s)
    return NULL;
  s->budget = config->budget;
  if (!parts_open(&s->parts, config, is_bytes ? PARTS_BYTES : PARTS_COMPONENTS)) {
    automaton_close(s);
    return NULL;
  }
  s->length = s->parts.tops;
  if (!allocate_block(s) ||
      !automaton_nodes_open(&s->nodes, s->budget,
                            bits > 0 && bits < 32 ? (1u << bits) - 1 : UINT32_MAX)) {
    automaton_close(s);
    return NULL;
  }
  /* Without a sample, bytes keep their order, in which those of a component are adjacent. */
  if (config->sample && !is_bytes && !number_sample(s, config->sample)) {
    automaton_close(s);
    return NULL;
  }
  choose_order(s);
  return s;
}

static struct store_work *automaton_begin(struct store *s) {
  struct automaton_worker *worker = budget_alloc(s->budget, BUDGET_STORE, worker_bytes(s));
  if (worker && !parts_begin(&worker->parts, &s->parts)) {
    budget_free(s->budget, BUDGET_STORE, worker, worker_bytes(s));
    worker = NULL;
  }
  if (!worker)
    return NULL;
  worker->base.store = s;
  worker->word = worker->block;
  worker->path = worker->word + s->length;
  s->work_bytes += worker_bytes(s);
  return &worker->base;
}

static void automaton_end(struct store_work *work) {
  struct store *s = work->store;
  parts_end(&worker_of(work)->parts);
  s->work_bytes -= worker_bytes(s);
  budget_free(s->budget, BUDGET_STORE, work, worker_bytes(s));
}

static void automaton_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->size + s->work_bytes;
  *usage = (struct store_usage){.states = s->states};
  usage->index_bytes = automaton_nodes_reserved(&s->nodes);
  usage->vector_bytes = parts_reserved(&s->parts);
  usage->reserved = usage->index_bytes + usage->vector_bytes + rest;
  usage->bytes = automaton_nodes_used(&s->nodes) + parts_used(&s->parts) + rest;
}

static void automaton_save(const struct store *s, struct sink *sink) {
  sink_put_number(sink, s->states);
  sink_put_number(sink, s->root);
  for (uint32_t d = 0; d < s->length; d++)
    sink_put_number(sink, s->order[d]);
  parts_save(&s->parts, sink);
  automaton_nodes_save(&s->nodes, sink);
}

/* The saved order may differ from the chosen one, since a store that is short of memory uses
 * less of the sample, or none. */
static void load_order(struct store *s, struct sink *sink) {
  uint32_t *uses = s->column; /* by component, until the columns are computed anew */
  memset(uses, 0, s->length * sizeof *uses);
  for (uint32_t d = 0; d < s->length; d++) {
    s->order[d] = (uint32_t)sink_take_count(sink, s->length - 1);
    if (++uses[s->order[d]] > 1)
      sink_refuse(sink, "has a component of states twice");
  }
  find_columns(s);
}

static bool automaton_load(struct store *s, struct sink *sink) {
  s->states = sink_take_number(sink);
  s->root = (uint32_t)sink_take_count(sink, UINT32_MAX);
  load_order(s, sink);
  return parts_load(&s->parts, sink) && automaton_nodes_load(&s->nodes, sink);
}

const struct store_kind store_automaton = {
    .name = "automaton",
    .summary = "a minimised automaton that accepts the visited states; exact",
    .has = STORE_EXACT | STORE_SAVES | STORE_SPELLS,
    .samples = 1 << 9,
    .open = automaton_open,
    .close = automaton_close,
    .begin = automaton_begin,
    .end = automaton_end,
    .put = automaton_put,
    .find = automaton_find,
    .prefetch = automaton_prefetch,
    .usage = automaton_usage,
    .check = automaton_check,
    .save = automaton_save,
    .load = automaton_load,
};
