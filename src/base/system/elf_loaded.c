/* elf_loaded.c - the variables and imports of a loaded shared object in ELF. See object.h.
 *
 * The dynamic loader lists objects in the order of loading. So an object's own libraries come
 * after it, and each after one that needs it. Together they are a *group*.
 */
#include "base/system/object.h"

#include <dlfcn.h>
#include <link.h>
#include <string.h>

typedef ElfW(Phdr) elf_segment;
typedef ElfW(Dyn) elf_dynamic;
typedef ElfW(Sym) elf_symbol;
typedef ElfW(Rel) elf_relocation; /* one with an addend begins alike */

enum { GROUP_SIZE = 32 }; /* further libraries count as foreign */

struct object {
  uintptr_t base;
  const elf_segment *segment;
  uint32_t n_segments;
};

struct group {
  uintptr_t address; /* in its first object */
  struct object at[GROUP_SIZE];
  uint32_t n;
};

static bool contains(const struct object *o, uintptr_t address) {
  for (const elf_segment *s = o->segment; s < o->segment + o->n_segments; s++)
    if (s->p_type == PT_LOAD && address - (o->base + s->p_vaddr) < s->p_memsz)
      return true;
  return false;
}

static const elf_segment *segment_of(const struct object *o, uint32_t type) {
  for (const elf_segment *s = o->segment; s < o->segment + o->n_segments; s++)
    if (s->p_type == type)
      return s;
  return NULL;
}

static const elf_dynamic *entries_of(const struct object *o) {
  static const elf_dynamic none = {.d_tag = DT_NULL};
  const elf_segment *s = segment_of(o, PT_DYNAMIC);
  return s == NULL ? &none : (const elf_dynamic *)(o->base + s->p_vaddr);
}

/* 0 if there is no such entry. */
static uintptr_t value_of(const struct object *o, long tag) {
  for (const elf_dynamic *e = entries_of(o); e->d_tag != DT_NULL; e++)
    if (e->d_tag == tag)
      return e->d_un.d_val;
  return 0;
}

/* glibc relocates the entries that hold addresses, and musl does not. */
static const void *table_of(const struct object *o, long tag) {
  const uintptr_t value = value_of(o, tag);
  return (const void *)(contains(o, value) ? value : o->base + value);
}

/* ---- groups ---- */

static const char *base_name(const char *path) {
  const char *slash = strrchr(path, '/');
  return slash == NULL ? path : slash + 1;
}

static bool is_needed(const struct group *g, const char *path) {
  for (const struct object *o = g->at; o < g->at + g->n; o++) {
    const char *names = table_of(o, DT_STRTAB);
    for (const elf_dynamic *e = entries_of(o); e->d_tag != DT_NULL; e++)
      if (e->d_tag == DT_NEEDED &&
          strcmp(base_name(names + e->d_un.d_val), base_name(path)) == 0)
        return true;
  }
  return false;
}

static int add_member(struct dl_phdr_info *info, size_t size, void *group) {
  struct group *g = group;
  const struct object o = {info->dlpi_addr, info->dlpi_phdr, info->dlpi_phnum};
  (void)size;
  if (g->n == 0 ? contains(&o, g->address) : is_needed(g, info->dlpi_name))
    g->at[g->n++] = o;
  return g->n == GROUP_SIZE;
}

static struct group group_at(const void *address) {
  struct group g = {.address = (uintptr_t)address};
  dl_iterate_phdr(add_member, &g);
  return g;
}

/* Adds the writable segments, except what is read-only after relocation. This assumes that
 * PT_GNU_RELRO is listed after the PT_LOAD that contains it. */
void object_variables(const void *symbol, object_region *report, void *context) {
  const struct group g = group_at(symbol);
  for (const struct object *o = g.at; o < g.at + g.n; o++)
    for (const elf_segment *s = o->segment; s < o->segment + o->n_segments; s++) {
      const void *begin = (const void *)(o->base + s->p_vaddr);
      if (s->p_type == PT_LOAD && (s->p_flags & PF_W))
        report(context, begin, s->p_memsz, 1);
      else if (s->p_type == PT_GNU_RELRO)
        report(context, begin, s->p_memsz, 0);
    }
}

/* ---- imports ---- */

struct listing {
  struct group group;
  void *handle;
  object_name *report;
  void *context;
};

/* Whether the loader has bound the symbol to something outside the group. It prefers the
 * program's definition to a library's own. */
static bool is_imported(const struct listing *l, const elf_symbol *symbol, const char *name) {
  const unsigned binding = ELF64_ST_BIND(symbol->st_info); /* the same in 32 bits */
  if (binding == STB_LOCAL)
    return false;
  const void *address = dlsym(RTLD_DEFAULT, name);
  if (address == NULL)
    address = dlsym(l->handle, name);
  for (uint32_t i = 0; i < l->group.n; i++)
    if (contains(&l->group.at[i], (uintptr_t)address))
      return false;
  return address != NULL || binding != STB_WEAK;
}

static void list_relocations(const struct listing *l, const struct object *o, long table,
                             long size, bool has_addends) {
  const elf_symbol *symbols = table_of(o, DT_SYMTAB);
  const char *names = table_of(o, DT_STRTAB), *first = table_of(o, table);
  const size_t step = has_addends ? sizeof(ElfW(Rela)) : sizeof(elf_relocation);
  for (size_t at = 0, end = value_of(o, size); at < end; at += step) {
    elf_relocation r;
    memcpy(&r, first + at, sizeof r);
    const elf_symbol *symbol = &symbols[sizeof r.r_info == 8 ? ELF64_R_SYM((uint64_t)r.r_info)
                                                             : ELF32_R_SYM(r.r_info)];
    if (is_imported(l, symbol, names + symbol->st_name))
      l->report(l->context, names + symbol->st_name);
  }
}

/* The compiler's start-up file has one constructor. */
bool object_imports(void *handle, object_name *report, void *context,
                    struct object_traits *traits) {
  struct link_map *map = NULL;
  if (dlinfo(handle, RTLD_DI_LINKMAP, (void *)&map) != 0)
    return false;
  const struct listing l = {group_at(map->l_ld), handle, report, context};
  *traits = (struct object_traits){.has_libraries = l.group.n > 1};
  for (const struct object *o = l.group.at; o < l.group.at + l.group.n; o++) {
    list_relocations(&l, o, DT_JMPREL, DT_PLTRELSZ, value_of(o, DT_PLTREL) == DT_RELA);
    list_relocations(&l, o, DT_RELA, DT_RELASZ, true);
    list_relocations(&l, o, DT_REL, DT_RELSZ, false);
    traits->has_constructors |= value_of(o, DT_INIT_ARRAYSZ) > sizeof(void *);
    traits->has_thread_locals |= segment_of(o, PT_TLS) != NULL;
  }
  return l.group.n > 0;
}
