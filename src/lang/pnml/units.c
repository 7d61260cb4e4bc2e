/* units.c - reads the nested units (NUPN) that a net declares. See units.h. */
#include "lang/pnml/units.h"

#include "lang/pnml/names.h"

#include <string.h>

/* Makes `unit` the owner of the ids in a list. False if one is unknown or has an owner. */
static bool own(const struct names *ids, const struct xml_node *list, uint32_t *owner,
                uint32_t unit) {
  char *text = list == NULL ? NULL : arena_text(ids->arena, list->text, strlen(list->text));
  for (const char *id; (id = strsep(&text, " \t\r\n")) != NULL;) {
    const uint32_t i = names_find(ids, id);
    if (*id != '\0' && (i == NAMES_NONE || owner[i] != 0))
      return false;
    if (*id != '\0')
      owner[i] = unit;
  }
  return true;
}

void units_read(struct symmetric_net *net, const struct xml_node *tool) {
  const struct xml_node *structure = xml_child(tool, "structure");
  const struct xml_node *first = xml_child(structure, "unit");
  struct names places = {.arena = net->arena};
  uint32_t n = 0;
  const char *safe = first == NULL ? NULL : xml_attribute(structure, "safe");
  if (first == NULL || (safe != NULL && strcmp(safe, "false") == 0))
    return;
  for (uint32_t p = 0; p < net->n_places; p++)
    if (net->place[p].sort->n_cells == 0)
      names_add(&places, net->place[p].id, p);
  uint32_t *of_place = ARENA_ARRAY(net->arena, net->n_places, uint32_t);
  for (const struct xml_node *at = first; at != NULL; at = at->next)
    if (!own(&places, xml_child(at, "places"), of_place, ++n))
      return;
  net->n_nested_units = n;
  for (uint32_t p = 0; p < net->n_places; p++)
    net->place[p].nested_unit = of_place[p];
}
