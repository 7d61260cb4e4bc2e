/* load.c - loads a shared object from bytes in memory.
 *
 * The bytes that are loaded must be those that cache.c checked. A file on disk could change in
 * between, but a sealed anonymous file cannot. It is loaded by the name of its descriptor.
 * The dynamic loader treats two objects with the same name as one, so the descriptor stays open
 * while the code is loaded, which keeps the name unique.
 *
 * Without anonymous files that may be executed, a file in a private directory is loaded and
 * removed at once. A descriptor of it stays open too, so that its symbols can still be read.
 */
#include "native/compile/load.h"

#include "base/file.h"
#include "base/guard.h"
#include "base/system/object.h"
#include "base/system/system.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

static void close_handle(void *handle) {
  guard_set_loading(true);
  dlclose(handle);
  guard_set_loading(false);
}

static void *open_path(const char *path, enum load_kind kind) {
  const int flag = kind == LOAD_USER_CODE ? object_own_names_flag() : 0;
  guard_set_loading(true);
  void *handle = dlopen(path, RTLD_NOW | RTLD_LOCAL | flag);
  guard_set_loading(false);
  if (handle == NULL || kind == LOAD_GENERATED || object_bind(handle))
    return handle;
  close_handle(handle);
  return NULL;
}

static void *open_sealed(const struct text *object, enum load_kind kind, int *fd) {
  *fd = system_memory_file();
  if (*fd < 0)
    return NULL;
  char name[64];
  snprintf(name, sizeof name, "%s/%d", system_descriptors, *fd);
  if (file_write(*fd, object->at, object->length) && system_seal(*fd)) {
    void *handle = open_path(name, kind);
    if (handle != NULL)
      return handle;
  }
  close(*fd);
  *fd = -1;
  return NULL;
}

static void *open_private(const struct text *object, enum load_kind kind, int *fd) {
  void *handle = NULL;
  struct text path;
  text_init(&path, object->budget, object->purpose);
  if (file_make_folder(&path)) {
    size_t folder = path.length;
    text_puts(&path, "/model.so");
    int out = path.failed ? -1 : open(path.at, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (out >= 0) {
      bool written = file_write(out, object->at, object->length);
      if (close(out) == 0 && written)
        handle = open_path(path.at, kind);
    }
    *fd = handle != NULL ? open(path.at, O_RDONLY | O_CLOEXEC) : -1;
    path.at[folder] = '\0';
    file_remove_folder(path.at);
  }
  text_free(&path);
  return handle;
}

void *load_library(const struct text *object, enum load_kind kind, int *fd) {
  void *handle = open_sealed(object, kind, fd);
  return handle != NULL ? handle : open_private(object, kind, fd);
}

bool load_object(const struct text *object, const struct unit *unit, struct budget *budget,
                 struct load_code *out, struct reason *why) {
  /* Budget for the anonymous file and for the loader's copy of it. */
  *out = (struct load_code){.fd = -1, .bytes = 2 * object->length};
  if (!budget_claim(budget, BUDGET_CODE, out->bytes)) {
    out->bytes = 0;
    reason_limit(why, "the memory budget has no room for the compiled model");
    return false;
  }
  out->handle =
      load_library(object, unit->is_user_code ? LOAD_USER_CODE : LOAD_GENERATED, &out->fd);
  if (out->handle == NULL) {
    const char *message = dlerror();
    text_printf(&why->text, "the compiled model cannot be loaded: %.200s",
                message != NULL ? message : "no private file can be made");
  } else {
    void (**divided)(void) = dlsym(out->handle, "cairn_divided"); /* see users.inc */
    if (divided != NULL)
      *divided = guard_fail_division;
    out->symbol = dlsym(out->handle, unit->symbol);
    if (out->symbol != NULL && unit_accepts_version(unit, out->symbol))
      return true;
    if (unit->is_user_code)
      text_printf(&why->text,
                  out->symbol == NULL
                      ? "it does not define %s"
                      : "its %s is of another version: compile it with this cairn/model.h",
                  unit->symbol);
    else
      text_puts(&why->text, "internal error: the compiled model does not fit this program");
    why->is_defect = !unit->is_user_code;
  }
  load_free(out, budget);
  return false;
}

void load_free(struct load_code *code, struct budget *budget) {
  if (code->handle != NULL)
    close_handle(code->handle);
  if (code->fd >= 0)
    close(code->fd);
  if (code->bytes > 0)
    budget_return(budget, BUDGET_CODE, code->bytes);
  *code = LOAD_NONE;
}
