/* interface.h - checks implementations of an interface against their traits, and matches their
 * names.
 *
 * An interface is a constant struct of functions. Which of them an implementation (a "kind")
 * provides follows from the traits that it declares, never from testing for NULL. Each
 * interface lists its functions with the traits that require them, and a unit test checks every
 * kind against that list.
 */
#ifndef CAIRN_BASE_INTERFACE_H
#define CAIRN_BASE_INTERFACE_H

#include <stddef.h>
#include <string.h>

/* A function of an interface: its name, the offset of its pointer, and the traits of which any
 * one requires it. With no traits, every kind must provide it. */
struct interface_function {
  const char *name;
  size_t at;
  unsigned traits;
};

#define INTERFACE(kind, function, with) {#function, offsetof(struct kind, function), with}

/* The name of the first function that is missing, or present although no trait requires it.
 * NULL if all match the traits. */
static inline const char *interface_mismatch(const void *kind, unsigned traits,
                                             const struct interface_function *list, size_t n) {
  for (size_t i = 0; i < n; i++) {
    void (*function)(void);
    memcpy(&function, (const char *)kind + list[i].at, sizeof function);
    if ((function != NULL) != (list[i].traits == 0 || (traits & list[i].traits) != 0))
      return list[i].name;
  }
  return NULL;
}

/* True if `text`, up to the first of the characters in `ends`, equals `name`. */
static inline bool interface_has_name(const char *name, const char *text, const char *ends) {
  size_t n = strcspn(text, ends);
  return strncmp(name, text, n) == 0 && name[n] == '\0';
}

#endif
