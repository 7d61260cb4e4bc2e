/* group.h - a group of automorphisms of an encoded network, and the tables that a search needs
 * to apply it (ts/symmetry.h). */
#ifndef CAIRN_IR_SYMMETRY_GROUP_H
#define CAIRN_IR_SYMMETRY_GROUP_H

#include "ir/symmetry/encoding.h"

/* As in struct ts_class. */
struct class {
  bool is_ring;
  uint32_t n;
  uint32_t *member; /* vertices: processes, or else cells, channels or the values of one cell */
  uint32_t **map;   /* n - 1 automorphisms */
};

struct group {
  struct encoding encoding;
  struct {
    struct class *at;
    uint32_t n, capacity;
  } class;
};

/* group.c: finds the classes. The encoding must be complete. */
void group_find(struct group *);
/* The logarithm of its order, roughly; for comparing groups. */
uint32_t group_size(const struct group *);

/* families.c: the sets of data that may be classes. */
struct family {
  uint32_t *vertex;
  uint32_t n;
};
/* Data is renamed only if a process chooses among it, since other symmetries are accidents that
 * rarely pay. True if two such alternatives have one colour, or if the map takes one to
 * another.
 */
bool families_are_chosen(struct encoding *, const struct colouring *);
bool families_changes_choice(const struct encoding *, const uint32_t *map);
/* The best family of values, or else of cells or channels, whose vertices are not `is_tried`.
 * Its n is 0 if there is none. */
struct family families_next(struct group *, const struct colouring *, const bool *is_tried,
                            bool of_values);
/* Says in `out` what the members of a class are, and writes their names. */
void families_name(const struct encoding *, const struct class *, struct ts_class *out,
                   const char **name);

/* tables.c: the result is in the model's arena, and lacks what the next two add. */
struct ts_group *group_tables(struct group *);
/* Where a slot is. */
struct ts_place group_place(const struct network *, uint32_t slot);
/* By location, the values of a tracked cell as in struct ts_move; NULL if none is known. */
const int64_t *group_known(const struct network *, uint32_t cell);

/* keys.c: adds the features. */
void group_keys(struct group *, struct ts_group *);
/* For a group that has its keys (tables.c). */
uint32_t group_min_live(const struct network *, const struct ts_group *);
/* statements.c: adds the orbits of the steps, and the implications between statements. */
void group_statements(struct group *, struct ts_group *);

/* The claims that a group must preserve. */
struct preserved {
  bool *has_claim; /* by claim */
  bool is_own;     /* there is one, as in encoding_add_own_claim() */
};

/* obstacle.c: says why the network has no group. The cause is NULL if no two processes are
 * similar. */
struct ts_obstacle group_obstacle(struct machine *, struct preserved);
/* options.c: likewise for data. The cause is NULL if no option has copies. */
struct ts_obstacle group_data_obstacle(struct machine *, struct preserved);

/* The root of an element in a union-find forest. */
static inline uint32_t group_root(uint32_t *parent, uint32_t i) {
  while (parent[i] != i) {
    parent[i] = parent[parent[i]];
    i = parent[i];
  }
  return i;
}

static inline void group_unite(uint32_t *parent, uint32_t a, uint32_t b) {
  a = group_root(parent, a);
  b = group_root(parent, b);
  parent[MAX_OF(a, b)] = MIN_OF(b, a);
}

#endif
