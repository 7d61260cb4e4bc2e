/* keys.c - chains the lines of each key. See keys.h. */
#include "cli/conform/keys.h"

void keys_add_line(struct keys *k, struct arena *arena, const char *key, uint32_t file,
                   int32_t index) {
  const uint32_t name = line_set_add(&k->names, arena, key), line = k->lines.n;
  *ARENA_PUSH(arena, &k->lines) = (struct key_line){file, index, TS_NONE};
  if (name == k->chains.n)
    ARENA_PUSH(arena, &k->chains)->first = line;
  else
    k->lines.at[k->chains.at[name].last].next = line;
  k->chains.at[name].last = line;
}
