/* sizes.c - reads --vary, and extrapolates from the sizes that were verified. See sizes.h.
 *
 * The estimate fits a * b^x * x^c to the states of the last three sizes along one macro, or
 * a * b^x to two, or a * x^c if those are far apart. Time and memory are taken as linear in the
 * states.
 */
#include "cli/check/sizes.h"

#include "report/format/json.h"
#include "report/format/number.h"

#include "base/ascii.h"
#include "base/system/sort.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_SIZES = 10000 };

/* ---- the options ---- */

static bool read_number(const char **text, int64_t *value) {
  char *end;
  errno = 0;
  *value = strtoll(*text, &end, 10);
  const char *digits = **text == '-' ? *text + 1 : *text;
  const bool is_number = ascii_is_digit(*digits) && errno == 0;
  *text = end;
  return is_number && *value >= INT32_MIN && *value <= INT32_MAX;
}

static int compare_values(const void *a, const void *b) {
  return (*(const int64_t *)a > *(const int64_t *)b) -
         (*(const int64_t *)a < *(const int64_t *)b);
}

/* Reads numbers and ranges, separated by commas. Returns what is wrong, or NULL. */
static const char *read_values(struct arena *arena, const char *text, struct sizes_macro *m) {
  static const char syntax[] =
      "write a range of integers, as in N=2..6, or a list, as in N=2,4,8";
  do {
    int64_t low, high;
    if (!read_number(&text, &low))
      return syntax;
    high = low;
    if (strncmp(text, "..", 2) == 0 && (text += 2, !read_number(&text, &high)))
      return syntax;
    if (high < low)
      return "the range is empty: write the smaller value first";
    if (m->n + high - low >= MAX_SIZES)
      return "these are more than 10,000 sizes";
    for (; low <= high; low++)
      *ARENA_PUSH(arena, m) = low;
  } while (*text++ == ',');
  if (text[-1] != '\0')
    return syntax;
  sort_items(m->at, m->n, sizeof *m->at, compare_values);
  uint32_t n = 1;
  for (uint32_t i = 1; i < m->n; i++)
    if (m->at[i] != m->at[n - 1])
      m->at[n++] = m->at[i];
  m->n = n;
  return NULL;
}

/* Reads words, separated by commas, and drops repeated ones. Returns what is wrong, or NULL. */
static const char *read_words(struct arena *arena, const char *text, struct sizes_macro *m) {
  m->word = ARENA_ARRAY(arena, strlen(text) + 1, const char *);
  for (char *rest = arena_text(arena, text, strlen(text)), *word;
       (word = strsep(&rest, ",")) != NULL;) {
    uint32_t i = 0;
    if (*word == '\0' || strstr(word, "..") != NULL || strpbrk(word, " \t\r\n;") != NULL)
      return "write a range of integers, as in N=2..6, or a list without blanks, as in "
             "LOCK=ticket,mcs";
    while (i < m->n && strcmp(m->word[i], word) != 0)
      i++;
    m->word[i] = word;
    if (i == m->n)
      m->n++;
  }
  return NULL;
}

static bool is_defined(const struct options *o, const char *name) {
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, OPTION_DEFINE, &cursor)) != NULL;)
    if (strcspn(text, "=(") == strlen(name) && strncmp(text, name, strlen(name)) == 0)
      return true;
  return false;
}

static const char *read_macro(struct sizes *s, const struct options *o, const char *text) {
  const size_t length = ascii_word_length(text);
  if (length == 0 || ascii_is_digit(*text) || text[length] != '=')
    return "write the name of a macro and its values, as in N=2..6";
  if (s->n_macros == SIZES_MAX_MACROS)
    return "at most 8 macros can be varied";
  struct sizes_macro *m = &s->macro[s->n_macros++];
  m->name = arena_text(s->arena, text, length);
  for (const struct sizes_macro *other = s->macro; other < m; other++)
    if (strcmp(other->name, m->name) == 0)
      return "this macro is varied already: give all its values in one list";
  if (is_defined(o, m->name))
    return "-D defines this macro too: leave one out";
  text += length + 1;
  return (text[strspn(text, "0123456789-.,")] == '\0' ? read_values : read_words)(s->arena,
                                                                                  text, m);
}

static int compare_sizes(const void *a, const void *b) {
  const uint32_t *x = ((const struct sizes_size *)a)->rank,
                 *y = ((const struct sizes_size *)b)->rank;
  int sum = 0, first = 0;
  for (uint32_t i = SIZES_MAX_MACROS; i-- > 0;) {
    sum += (int)x[i] - (int)y[i];
    first = x[i] != y[i] ? (int)x[i] - (int)y[i] : first;
  }
  return sum != 0 ? sum : first;
}

const char *sizes_read(struct sizes *s, const struct options *o, struct arena *arena) {
  uint32_t cursor = 0, n = 1;
  *s = (struct sizes){.arena = arena};
  for (const char *text; (text = options_next(o, OPTION_VARY, &cursor)) != NULL;) {
    const char *why = read_macro(s, o, text);
    if (why == NULL && (n *= s->macro[s->n_macros - 1].n) > MAX_SIZES)
      why = "the combinations are more than 10,000 sizes";
    if (why != NULL)
      return arena_printf(arena, "--vary %.60s: %s", text, why);
  }
  if (s->n_macros == 0)
    return NULL;
  s->size = ARENA_ARRAY(arena, n, struct sizes_size);
  for (; s->n < n; s->n++)
    for (uint32_t i = 0, rest = s->n; i < s->n_macros; rest /= s->macro[i++].n)
      s->size[s->n].rank[i] = rest % s->macro[i].n;
  sort_items(s->size, n, sizeof *s->size, compare_sizes);
  return NULL;
}

/* The value of this rank. The one after the last continues the last step. */
static int64_t value_of(const struct sizes_macro *m, uint32_t rank) {
  if (rank < m->n)
    return m->at[rank];
  const int64_t *last = &m->at[m->n - 1];
  if (m->n > 2 && last[-2] > 0 && last[0] * last[-2] == last[-1] * last[-1])
    return last[0] * last[0] / last[-1];
  return m->n > 1 ? 2 * last[0] - last[-1] : last[0] + 1;
}

static const char *definition(const struct sizes *s, const struct sizes_size *size,
                              uint32_t i) {
  if (s->macro[i].word != NULL)
    return arena_printf(s->arena, "%s=%s", s->macro[i].name, s->macro[i].word[size->rank[i]]);
  return arena_printf(s->arena, "%s=%lld", s->macro[i].name,
                      (long long)value_of(&s->macro[i], size->rank[i]));
}

static const char *label_of(const struct sizes *s, const struct sizes_size *size) {
  const char *label = definition(s, size, 0);
  for (uint32_t i = 1; i < s->n_macros; i++)
    label = arena_printf(s->arena, "%s %s", label, definition(s, size, i));
  return label;
}

const char *sizes_label(const struct sizes *s, uint32_t i) {
  return label_of(s, &s->size[i]);
}

void sizes_apply(const struct sizes *s, uint32_t size, struct options *o) {
  struct option_given *given = ARENA_ARRAY(s->arena, o->n_given, struct option_given);
  for (uint32_t i = 0, macro = 0; i < o->n_given; i++) {
    given[i] = o->given[i];
    if (given[i].option == OPTION_VARY)
      o->value[OPTION_VARY].text = given[i].text = definition(s, &s->size[size], macro++);
  }
  o->given = given;
}

/* ---- the estimate ---- */

struct estimate {
  struct sizes_size size;
  double states, seconds, bytes;
};

struct point {
  double x;
  const struct child_head *head;
};

/* Lists the verified sizes below `size` along one macro, the largest first. */
static uint32_t list_points(const struct sizes *s, const struct child *child, uint32_t n,
                            struct sizes_size size, uint32_t macro, struct point *point) {
  uint32_t found = 0;
  while (n-- > 0 && size.rank[macro] > 0) {
    size.rank[macro]--;
    if (memcmp(&size, &s->size[n], sizeof size) != 0)
      size.rank[macro]++;
    else
      point[found++] =
          (struct point){(double)s->macro[macro].at[size.rank[macro]], &child[n].head};
  }
  return found;
}

static double slope(const struct point *p) {
  return log((double)p[0].head->largest / (double)p[1].head->largest) / (p[0].x - p[1].x);
}

/* The factor from the states at `from` to those at `to`, by the n points, which are 2 or 3. */
static double growth(const struct point *p, uint32_t n, double from, double to) {
  if (n < 3 && p[1].x > 0 && p[0].x > 4 * p[1].x)
    return pow(to / from, slope(p) * (p[0].x - p[1].x) / log(p[0].x / p[1].x));
  if (n < 3 || p[2].x <= 0)
    return exp(slope(p) * (to - from));
  const double late = log(p[0].x / p[1].x) / (p[0].x - p[1].x);
  const double early = log(p[1].x / p[2].x) / (p[1].x - p[2].x);
  const double c = (slope(p) - slope(p + 1)) / (late - early);
  return exp((slope(p) - c * late) * (to - from) + c * log(to / from));
}

/* Extends the line through a cost of the last two sizes to this many states. If that line would
 * not rise, or not begin at a fixed cost, the cost is taken as proportional. */
static double cost(const struct point *p, double last, double before, double states) {
  const double own = (double)p[0].head->largest, earlier = (double)p[1].head->largest;
  const double each =
      own > earlier && last > before ? (last - before) / (own - earlier) : INFINITY;
  return last + fmin(each, last / own) * (states - own);
}

/* Reduced and plain searches are not comparable, so the growth is that of the latest run of
 * sizes that were searched alike. False if there is none. */
static bool extrapolate(const struct point *p, uint32_t n, double x, struct estimate *e) {
  uint32_t first = 0, alike = 2;
  while (first + 1 < n && p[first].head->is_reduced != p[first + 1].head->is_reduced)
    first++;
  if (first + 1 >= n)
    return false;
  if (first + 2 < n && p[first + 2].head->is_reduced == p[first].head->is_reduced)
    alike++;
  const double factor = fmax(1, growth(p + first, alike, p->x, x));
  const struct child_head *last = p[0].head, *before = first == 0 ? p[1].head : NULL;
  e->states = factor * (double)last->largest;
  e->seconds = cost(p, last->seconds, before == NULL ? 0 : before->seconds, e->states);
  e->bytes = cost(p, (double)last->resident, (double)p[1].head->resident, e->states);
  if (last->resident <= p[1].head->resident)
    e->bytes = (double)last->resident;
  return e->states < 1e18 && e->bytes < 1e18;
}

/* The next size is the one that reached a limit, or else one beyond the last. */
static bool estimate(const struct sizes *s, const struct child *child, uint32_t n,
                     struct estimate *e) {
  const enum outcome_verdict last = n == 0 ? OUTCOME_REJECTED : child[n - 1].head.verdict;
  if (last == OUTCOME_VIOLATED || last == OUTCOME_REJECTED)
    return false;
  for (uint32_t i = 0; i < n; i++) /* --expect may allow other verdicts before the last */
    if (child[i].head.is_abstract || (i + 1 < n && child[i].head.verdict != OUTCOME_VERIFIED))
      return false;
  struct point *point = ARENA_ARRAY(s->arena, n, struct point);
  if (last != OUTCOME_VERIFIED)
    n--;
  for (uint32_t i = 0; i < s->n_macros; i++) {
    e->size = s->size[n < s->n ? n : n - 1];
    if (n == s->n)
      e->size.rank[i]++;
    if (s->macro[i].word == NULL &&
        extrapolate(point, list_points(s, child, n, e->size, i, point),
                    (double)value_of(&s->macro[i], e->size.rank[i]), e))
      return true;
  }
  return false;
}

/* Keeps two digits. */
static double rounded(double x) {
  const double unit = x < 100 ? 1 : pow(10, floor(log10(x)) - 1);
  return round(x / unit) * unit;
}

void sizes_print_estimate(const struct sizes *s, const struct child *child, uint32_t n) {
  struct estimate e;
  if (!estimate(s, child, n, &e))
    return;
  printf("\nestimate for %s: about %s states, %s and %s", label_of(s, &e.size),
         number_grouped((uint64_t)rounded(e.states)).at, number_seconds(e.seconds).at,
         number_bytes((uint64_t)e.bytes).at);
  puts(!child[n - 1].head.is_reduced && e.states > 1e5 ? ", unless reductions help" : "");
}

void sizes_write(const struct sizes *s, const struct child *child, uint32_t n, FILE *out) {
  struct estimate e;
  struct json json;
  fputs("  \"sizes\": ", out);
  json_begin(&json, out);
  json_open_array(&json, NULL, true);
  for (uint32_t i = 0; i < n; i++)
    json_put_string(&json, NULL, sizes_label(s, i));
  json_close_array(&json);
  fputs(",\n  \"next\": ", out);
  if (!estimate(s, child, n, &e)) {
    fputs("null,\n", out);
    return;
  }
  fputs("{\"size\": ", out);
  json_begin(&json, out);
  json_put_string(&json, NULL, label_of(s, &e.size));
  fprintf(out, ", \"states\": %.0f, \"seconds\": %.3f, \"memory\": %.0f},\n", e.states,
          e.seconds, e.bytes);
}
