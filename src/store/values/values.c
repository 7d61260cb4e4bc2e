/* values.c - the quotienting hash table behind hash compaction. See values.h.
 *
 * The position of a value determines its high bits, so only the others, the remainder, are
 * stored (Cleary, "Compact hash tables using bidirectional linear probing", 1984). Among a
 * million values, one of 40 bits takes 3 to 4 bytes.
 *
 * A value t, left-aligned in 64 bits, has the home floor(t * homes / 2^64). Its remainder is
 * the highest `width - floor(log2 homes)` bits of the fraction that the floor cuts off. The
 * products of two values differ by at least homes * 2^(64 - width), so values with the same
 * home have different remainders.
 *
 * A line of 64 bytes holds an 8-bit tag per slot, then a "rest" per slot, then the number of
 * used slots. The tag is the remainder's low byte. The rest holds its other bits, and four bits
 * for the entry's distance from home in lines. A full line passes an entry on to the next,
 * keeping the one that is further from home (Celis, "Robin Hood hashing", 1986), so distances
 * stay short at a load of nine tenths. Nothing is removed, so all lines from an entry's home up
 * to its own line are full.
 *
 * Homes are monotone in the value, so the table grows in place: one pass from the last line to
 * the first moves all entries up. Narrowing is a similar pass from the first line to the last,
 * after which lines have more slots.
 */
#include "store/values/values.h"

#include <assert.h>

enum {
  FRONT_LINES = 18 * LINE_REACH, /* the first lines, which are copied aside during growth */
  RELEASE_BYTES = 1 << 14 /* bytes freed at once; small, because the next store needs them */
};

static size_t table_bytes(uint64_t homes) {
  return (homes + LINE_REACH - 1) * LINE + 8; /* 8: rests are read as whole words */
}

/* The table counts as full at a load of 7/8. */
static void use_layout(struct hash_set *s, const struct line_layout *layout) {
  s->layout = *layout;
  s->grow_at = layout->homes * layout->slots / 8 * 7;
  s->kept = UINT64_MAX << (64 - layout->width);
}

bool values_open(struct hash_set *s, struct budget *budget, uint32_t width) {
  assert(width > 0 && width <= VALUES_MAX_WIDTH);
  struct line_layout layout = line_layout(VALUES_MIN_HOMES, width);
  *s = (struct hash_set){.budget = budget, .bytes = table_bytes(layout.homes)};
  use_layout(s, &layout);
  s->lines = budget_map(budget, BUDGET_STORE, s->bytes, false);
  return s->lines != NULL;
}

/* Resizes the memory for this many homes, keeping its contents. */
static bool map_lines(struct hash_set *s, size_t bytes) {
  uint8_t *lines =
      budget_remap(s->budget, BUDGET_STORE, s->lines, s->bytes, bytes, bytes >= BUDGET_HUGE);
  if (lines == NULL)
    return false;
  s->lines = lines;
  s->bytes = bytes;
  return true;
}

void values_close(struct hash_set *s) {
  budget_unmap(s->budget, BUDGET_STORE, s->lines, s->bytes);
}

/* The slot of a full line whose entry is closest to its home. */
static uint32_t nearest(const struct line_layout *l, const uint8_t *line) {
  assert(line[LINE_COUNT] == l->slots);
  uint32_t best = 0, least = LINE_REACH;
  for (uint32_t i = 0; i < l->slots; i++) {
    uint32_t distance = line_distance(l, line, i);
    if (distance < least) {
      least = distance;
      best = i;
    }
  }
  return best;
}

/* Robin Hood insertion. An entry that is pushed out of reach goes to the overflow list; if that
 * is full, it is lost and the set is marked broken. */
static void insert(struct hash_set *s, uint64_t t) {
  const struct line_layout *l = &s->layout;
  struct line_value v = line_value(l, t);
  for (uint64_t at = v.home; at - v.home < LINE_REACH; at++) {
    uint8_t *line = s->lines + at * LINE;
    if (line[LINE_COUNT] < l->slots) {
      line_set(l, line, line[LINE_COUNT]++, v.remainder, at - v.home);
      return;
    }
    if (at == v.home)
      continue;
    uint32_t slot = nearest(l, line), distance = line_distance(l, line, slot);
    if (distance < at - v.home) {
      struct line_value other = {at - distance, line_remainder(l, line, slot)};
      line_set(l, line, slot, v.remainder, at - v.home);
      v = other;
    }
  }
  if (s->n_overflow < VALUES_OVERFLOW)
    s->overflow[s->n_overflow++] = line_decode(l, v);
  else
    s->broken = true;
}

void values_add(struct hash_set *s, uint64_t t) {
  assert(!s->draining);
  assert((t & ~s->kept) == 0);
  insert(s, t);
  s->entries++;
}

/* Reinserts the entries of line `at` of the old layout `from`, dropping values that have
 * merged. */
static void move_line(struct hash_set *s, const struct line_layout *from, const uint8_t *line,
                      uint64_t at) {
  for (uint32_t i = 0; i < line[LINE_COUNT]; i++) {
    struct line_value v = {at - line_distance(from, line, i), line_remainder(from, line, i)};
    uint64_t t = line_decode(from, v) & s->kept;
    if (from->width > s->layout.width && values_has(s, t))
      s->entries--;
    else
      insert(s, t);
  }
}

/* Reinserts the overflow list after a change of layout, dropping values that have merged. */
static void move_overflow(struct hash_set *s) {
  uint32_t n = s->n_overflow;
  uint64_t copy[VALUES_OVERFLOW];
  memcpy(copy, s->overflow, n * sizeof *copy);
  s->n_overflow = 0;
  for (uint32_t i = 0; i < n; i++)
    if (values_has(s, copy[i] & s->kept))
      s->entries--;
    else
      insert(s, copy[i] & s->kept);
}

/* Entries beyond the first FRONT_LINES lines never move to a lower line, which is still unread.
 * An entry is at most LINE_REACH - 1 lines from its home, and the home moves up by at least
 * (FRONT_LINES - LINE_REACH + 1) / VALUES_MAX_DIVISOR = 17. Rounding the number of new lines
 * down can reduce the step to a seventeenth, which is still 16 lines. */
bool values_grow(struct hash_set *s, uint32_t part) {
  assert(!s->draining);
  assert(part > 0 && part <= VALUES_MAX_DIVISOR);
  struct line_layout old = s->layout,
                     new = line_layout(old.homes + old.homes / part, old.width);
  uint64_t total = old.homes + LINE_REACH - 1, saved = MIN_OF(total, FRONT_LINES);
  uint8_t first[FRONT_LINES * LINE + 8], line[LINE + 8];
  if (new.homes > UINT64_MAX >> (65 - old.width))
    return false; /* more homes than values */
  if (!map_lines(s, table_bytes(new.homes)))
    return false;
  uint8_t *lines = s->lines;
  memcpy(first, lines, saved * LINE + 8);
  memset(lines, 0, saved * LINE);
  use_layout(s, &new);
  for (uint64_t at = total; at-- > saved;) {
    memcpy(line, lines + at * LINE, sizeof line);
    memset(lines + at * LINE, 0, LINE);
    move_line(s, &old, line, at);
  }
  for (uint64_t at = 0; at < saved; at++)
    move_line(s, &old, first + at * LINE, at);
  move_overflow(s);
  return true;
}

/* A converted line holds more entries than before, so the entries of the first n lines fit
 * among these n, and none is put into a line that still has the old layout. */
bool values_narrow(struct hash_set *s, uint32_t min_width) {
  assert(!s->draining);
  struct line_layout old = s->layout, new = old;
  uint8_t line[LINE + 8];
  while (new.slots < old.slots + (old.slots + 5) / 6) {
    if (new.width <= min_width)
      return false;
    new = line_layout(old.homes, new.width - 1);
  }
  use_layout(s, &new);
  for (uint64_t at = 0; at < old.homes + LINE_REACH - 1; at++) {
    memcpy(line, s->lines + at * LINE, sizeof line);
    memset(s->lines + at * LINE, 0, LINE);
    move_line(s, &old, line, at);
  }
  move_overflow(s);
  return true;
}

bool values_overfill(struct hash_set *s) {
  uint64_t most = s->layout.homes * s->layout.slots / 20 * 19;
  if (s->entries >= most || s->n_overflow == VALUES_OVERFLOW)
    return false;
  s->grow_at = s->entries + s->entries / 64 + 1;
  return true;
}

/* Goes from the last line to the first, so that the values roughly descend and the table can be
 * freed from its end. *cursor counts the lines done, and then the overflow entries. */
uint32_t values_list(const struct hash_set *s, uint64_t *cursor, uint64_t *t, uint32_t max) {
  assert(max >= s->layout.slots);
  const struct line_layout *l = &s->layout;
  uint64_t lines = l->homes + LINE_REACH - 1;
  uint32_t n = 0;
  while (*cursor < lines && n + l->slots <= max) {
    uint64_t at = lines - ++*cursor;
    const uint8_t *line = s->lines + at * LINE;
    for (uint32_t i = 0; i < line[LINE_COUNT]; i++) {
      struct line_value v = {at - line_distance(l, line, i), line_remainder(l, line, i)};
      t[n++] = line_decode(l, v);
    }
  }
  while (n < max && *cursor >= lines && *cursor - lines < s->n_overflow)
    t[n++] = s->overflow[(*cursor)++ - lines];
  return n;
}

void values_release(struct hash_set *s, uint64_t cursor) {
  uint64_t lines = s->layout.homes + LINE_REACH - 1;
  uint64_t left = cursor < lines ? lines - cursor : 0;
  size_t needs = (left * LINE + 8 + 4095) & ~(size_t)4095;
  s->draining = true;
  if (needs + RELEASE_BYTES > s->bytes)
    return;
  s->lines = budget_remap(s->budget, BUDGET_STORE, s->lines, s->bytes, needs, false);
  s->bytes = needs;
}

/* The position (line * LINE + slot) at which a lookup finds the value, or UINT64_MAX. */
static uint64_t find_slot(const struct hash_set *s, uint64_t t) {
  const struct line_layout *l = &s->layout;
  struct line_value v = line_value(l, t);
  for (uint64_t at = v.home; at < v.home + LINE_REACH; at++) {
    const uint8_t *line = s->lines + at * LINE;
    for (uint32_t i = 0; i < line[LINE_COUNT]; i++)
      if (line_remainder(l, line, i) == v.remainder && line_distance(l, line, i) == at - v.home)
        return at * LINE + i;
    if (line[LINE_COUNT] < l->slots)
      break;
  }
  return UINT64_MAX;
}

const char *values_check(const struct hash_set *s) {
  const struct line_layout *l = &s->layout;
  if (s->draining)
    return NULL;
  uint64_t n = s->n_overflow;
  for (uint64_t at = 0; at < l->homes + LINE_REACH - 1; at++) {
    const uint8_t *line = s->lines + at * LINE;
    if (line[LINE_COUNT] > l->slots)
      return "values: a line has more entries than slots";
    for (uint32_t i = 0; i < line[LINE_COUNT]; i++) {
      struct line_value v = {at - line_distance(l, line, i), line_remainder(l, line, i)};
      if (v.home >= l->homes)
        return "values: an entry has no home";
      uint64_t t = line_decode(l, v);
      if ((t & ~s->kept) != 0 || line_value(l, t).home != v.home ||
          line_value(l, t).remainder != v.remainder)
        return "values: a remainder belongs to no value";
      if (find_slot(s, t) != at * LINE + i)
        return "values: an entry is stored twice, or cannot be found";
    }
    n += line[LINE_COUNT];
  }
  if (n != s->entries && !s->broken)
    return "values: the lines and the number of entries differ";
  return NULL;
}

void values_save(const struct hash_set *s, struct sink *sink) {
  sink_section(sink, "values");
  sink_put_number(sink, s->layout.homes);
  sink_put_number(sink, s->layout.width);
  if (s->draining)
    sink_put_number(sink, s->bytes);
  sink_put_number(sink, s->entries);
  sink_put_number(sink, s->grow_at);
  sink_put_number(sink, s->broken);
  sink_put_number(sink, s->n_overflow);
  sink_put(sink, s->overflow, s->n_overflow * sizeof *s->overflow);
  sink_put(sink, s->lines, s->bytes);
}

bool values_load(struct hash_set *s, struct sink *sink, bool fixed) {
  assert(s->entries == 0);
  sink_section(sink, "values");
  uint64_t homes = sink_take_count(sink, UINT64_C(1) << 48);
  uint32_t width = (uint32_t)sink_take_count(sink, VALUES_MAX_WIDTH);
  if (homes < VALUES_MIN_HOMES || width < 16 || (fixed && width != s->layout.width))
    sink_refuse(sink, "has a table of another form");
  const size_t bytes =
      s->draining ? sink_take_count(sink, table_bytes(homes)) : table_bytes(homes);
  if (!sink_is_ok(sink))
    return false;
  struct line_layout layout = line_layout(homes, width);
  if (!map_lines(s, bytes))
    return false;
  use_layout(s, &layout);
  s->entries = sink_take_number(sink);
  s->grow_at = sink_take_number(sink);
  s->broken = sink_take_count(sink, 1) != 0;
  s->n_overflow = (uint32_t)sink_take_count(sink, VALUES_OVERFLOW);
  sink_take(sink, s->overflow, s->n_overflow * sizeof *s->overflow);
  sink_take(sink, s->lines, s->bytes);
  return sink_is_ok(sink);
}
