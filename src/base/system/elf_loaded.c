/* elf_loaded.c - the variables, imports and bindings of a loaded object in ELF. See object.h.
 *
 * The dynamic loader lists objects in the order of loading. So an object's own libraries come
 * after it, and each after one that needs it. Together they are a *group*.
 */
#include "base/system/object.h"

#include <dlfcn.h>
#include <link.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

typedef ElfW(Phdr) elf_segment;
typedef ElfW(Dyn) elf_dynamic;
typedef ElfW(Sym) elf_symbol;
typedef ElfW(Rela) elf_relocation; /* one without an addend begins alike */

enum { GROUP_SIZE = 32 }; /* further libraries count as foreign */

struct object {
  uintptr_t base;
  const elf_segment *segment;
  uint32_t n_segments;
  size_t module; /* the number of its thread-local block */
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

static int add_member(struct dl_phdr_info *info, size_t, void *group) {
  struct group *g = group;
  const struct object o = {info->dlpi_addr, info->dlpi_phdr, info->dlpi_phnum,
                           info->dlpi_tls_modid};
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

void object_thread_blocks(const void *symbol, object_module *report, void *context) {
  const struct group g = group_at(symbol);
  for (const struct object *o = g.at; o < g.at + g.n; o++) {
    const elf_segment *s = segment_of(o, PT_TLS);
    if (s != NULL)
      report(context, o->module, s->p_memsz);
  }
}

/* The function of the ELF ABI takes a module and an offset. Unlike dl_iterate_phdr(), it finds
 * a block that the thread has not used yet, or has reached directly. */
extern void *find_thread_variable(const size_t *index) __asm__("__tls_get_addr");

const uint8_t *object_thread_block(size_t module) {
  return find_thread_variable((const size_t[]){module, 0});
}

/* ---- references ---- */

struct listing {
  struct group group;
  void *handle;
  void (*visit)(struct listing *, const struct object *, const elf_relocation *,
                const elf_symbol *, const char *name);
  object_name *report;
  void *context;
  bool has_failed;
};

static bool is_in_group(const struct group *g, uintptr_t address) {
  for (uint32_t i = 0; i < g->n; i++)
    if (contains(&g->at[i], address))
      return true;
  return false;
}

/* The definition that a program of these objects would use, or its default (object.h). */
static uintptr_t nearest_definition(const struct listing *l, const char *name) {
  char other[64];
  const uintptr_t address = (uintptr_t)dlsym(l->handle, name);
  snprintf(other, sizeof other, "cairn_default_%s", name);
  const void *fallback = is_in_group(&l->group, address) ? NULL : dlsym(l->handle, other);
  return fallback != NULL ? (uintptr_t)fallback : address;
}

static void visit_table(struct listing *l, const struct object *o, long table, long size,
                        bool has_addends) {
  const elf_symbol *symbols = table_of(o, DT_SYMTAB);
  const char *names = table_of(o, DT_STRTAB), *first = table_of(o, table);
  const size_t step = has_addends ? sizeof(elf_relocation) : sizeof(ElfW(Rel));
  for (size_t at = 0, end = value_of(o, size); at < end; at += step) {
    elf_relocation r = {0};
    memcpy(&r, first + at, step);
    const elf_symbol *symbol = &symbols[sizeof r.r_info == 8 ? ELF64_R_SYM((uint64_t)r.r_info)
                                                             : ELF32_R_SYM(r.r_info)];
    if (ELF64_ST_BIND(symbol->st_info) != STB_LOCAL) /* the same in 32 bits */
      l->visit(l, o, &r, symbol, names + symbol->st_name);
  }
}

/* Visits each reference to a name in the group of l->handle. False if that is not found. */
static bool visit_references(struct listing *l) {
  struct link_map *map = NULL;
  if (dlinfo(l->handle, RTLD_DI_LINKMAP, (void *)&map) != 0)
    return false;
  l->group = group_at(map->l_ld);
  for (const struct object *o = l->group.at; o < l->group.at + l->group.n; o++) {
    visit_table(l, o, DT_JMPREL, DT_PLTRELSZ, value_of(o, DT_PLTREL) == DT_RELA);
    visit_table(l, o, DT_RELA, DT_RELASZ, true);
    visit_table(l, o, DT_REL, DT_RELSZ, false);
  }
  return l->group.n > 0;
}

/* ---- bindings ---- */

/* The flag also prefers the C library to the program. So it would bypass an allocator that has
 * replaced the C library's, such as that of a sanitizer. */
int object_own_names_flag(void) {
#ifdef RTLD_DEEPBIND
  Dl_info allocator, library;
  if (dladdr(dlsym(RTLD_DEFAULT, "malloc"), &allocator) != 0 &&
      dladdr(dlsym(RTLD_DEFAULT, "gnu_get_libc_version"), &library) != 0 &&
      allocator.dli_fbase == library.dli_fbase)
    return RTLD_DEEPBIND;
#endif
  return 0;
}

static bool is_writable(const struct object *o, uintptr_t address) {
  for (const elf_segment *s = o->segment; s < o->segment + o->n_segments; s++)
    if (s->p_type == PT_LOAD && address - (o->base + s->p_vaddr) < s->p_memsz)
      return (s->p_flags & PF_W) != 0;
  return false;
}

/* The loader has protected the whole pages of PT_GNU_RELRO. */
static bool overwrite(const struct object *o, uintptr_t at, uintptr_t value) {
  const uintptr_t bytes = (uintptr_t)sysconf(_SC_PAGESIZE), page = at & -bytes;
  const elf_segment *s = segment_of(o, PT_GNU_RELRO);
  const bool is_protected = s != NULL && page >= ((o->base + s->p_vaddr) & -bytes) &&
                            page + bytes <= o->base + s->p_vaddr + s->p_memsz;
  if (is_protected && mprotect((void *)page, bytes, PROT_READ | PROT_WRITE) != 0)
    return false;
  memcpy((void *)at, &value, sizeof value);
  return !is_protected || mprotect((void *)page, bytes, PROT_READ) == 0;
}

/* A name that the group does not define means what it means in the program, which may have its
 * own copy of a variable such as `environ`. A reference into the group stays, as does one that
 * points into no object. */
static void bind_reference(struct listing *l, const struct object *o, const elf_relocation *r,
                           const elf_symbol *symbol, const char *name) {
  const uintptr_t at = o->base + r->r_offset, addend = (uintptr_t)r->r_addend;
  const bool is_copy = symbol->st_shndx != SHN_UNDEF && symbol->st_value == r->r_offset;
  uintptr_t bound, wanted;
  if (is_copy || ELF64_ST_TYPE(symbol->st_info) == STT_TLS || !is_writable(o, at))
    return;
  memcpy(&bound, (const void *)at, sizeof bound);
  bound -= addend;
  const uintptr_t nearest = nearest_definition(l, name);
  const uintptr_t global = (uintptr_t)dlsym(RTLD_DEFAULT, name);
  const uintptr_t substitute = (uintptr_t)object_substitute(name);
  const bool is_own = is_in_group(&l->group, nearest);
  Dl_info info;
  if (!is_own && substitute == 0)
    wanted = bound == nearest && global != 0 ? global : bound;
  else if (!is_in_group(&l->group, bound) && dladdr((const void *)bound, &info) != 0)
    wanted = is_own ? nearest : substitute;
  else
    wanted = bound;
  if (wanted != bound && !overwrite(o, at, wanted + addend))
    l->has_failed = true;
}

bool object_bind(void *handle) {
  struct listing l = {.handle = handle, .visit = bind_reference};
  return visit_references(&l) && !l.has_failed;
}

/* ---- imports ---- */

static void report_import(struct listing *l, const struct object *, const elf_relocation *,
                          const elf_symbol *symbol, const char *name) {
  uintptr_t address = nearest_definition(l, name);
  if (address == 0)
    address = (uintptr_t)dlsym(RTLD_DEFAULT, name);
  if (!is_in_group(&l->group, address) &&
      (address != 0 || ELF64_ST_BIND(symbol->st_info) != STB_WEAK))
    l->report(l->context, name);
}

/* The compiler's start-up file has one constructor. */
bool object_imports(void *handle, object_name *report, void *context,
                    struct object_traits *traits) {
  struct listing l = {
      .handle = handle, .visit = report_import, .report = report, .context = context};
  if (!visit_references(&l))
    return false;
  *traits = (struct object_traits){.has_libraries = l.group.n > 1};
  for (const struct object *o = l.group.at; o < l.group.at + l.group.n; o++) {
    traits->has_constructors |= value_of(o, DT_INIT_ARRAYSZ) > sizeof(void *);
    traits->has_thread_locals |= segment_of(o, PT_TLS) != NULL;
  }
  return true;
}
