/* cache.c - a directory of checked shared objects. See cache.h.
 *
 * Cached code runs inside this process, so it is checked. The directory and each file must
 * belong to the effective user and be writable by no other user. Symbolic links are not
 * followed. Each file ends with a trailer that holds its key, its size and the hash of its
 * content, so a torn or foreign file is never accepted. Files are opened first and checked
 * through their descriptor, and the caller gets the checked bytes, never a file name.
 *
 * A file is staged (base/staged.h), so it appears atomically even if several runs write it at
 * once. Each use updates its modification time, and the oldest files are removed when the
 * directory grows too large.
 */
#include "native/compile/cache.h"

#include "base/file.h"
#include "base/staged.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#define XXH_INLINE_ALL
#include <xxhash.h>

#define CACHE_MAGIC         UINT64_C(0x31306e7269616303)
#define CACHE_OBJECT_BYTES  ((size_t)256 << 20)
#define CACHE_NAME          48
#define CACHE_SUFFIX        ".so"
#define CACHE_STALE_SECONDS 3600

struct cache {
  struct budget *budget;
  int folder;
};

struct trailer { /* the end of every file, after the object */
  uint64_t magic;
  uint64_t key[2];
  uint64_t bytes;
  uint64_t hash[2];
};

static struct cache_key key_of(XXH128_hash_t hash) {
  return (struct cache_key){{hash.low64, hash.high64}};
}

struct cache_key cache_key(const char *text, const struct text *identity) {
  XXH128_hash_t of_identity = XXH3_128bits(identity->at, identity->length);
  XXH64_hash_t seed = of_identity.low64 ^ (of_identity.high64 * UINT64_C(0x9E3779B97F4A7C15));
  return key_of(XXH3_128bits_withSeed(text, strlen(text), seed));
}

static void name_of(struct cache_key key, char name[CACHE_NAME]) {
  snprintf(name, CACHE_NAME, "%016llx%016llx" CACHE_SUFFIX, (unsigned long long)key.half[1],
           (unsigned long long)key.half[0]);
}

/* ---- the folder ---- */

static bool is_trusted(const struct stat *status) {
  return status->st_uid == geteuid() && (status->st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

/* Appends the default directory to *path, and creates its parent if that is missing. */
static bool default_folder(struct text *path) {
  const char *base = getenv("XDG_CACHE_HOME");
  const char *home = getenv("HOME");
  if (base != NULL && base[0] == '/') {
    text_puts(path, base);
  } else if (home != NULL && home[0] == '/') {
    text_printf(path, "%s/.cache", home);
  } else {
    return false;
  }
  if (!path->failed)
    mkdir(path->at, 0700);
  text_puts(path, "/cairn");
  return !path->failed;
}

struct cache *cache_open(const char *folder, struct budget *budget, struct text *remark) {
  if (folder != NULL && folder[0] == '\0')
    return NULL;
  struct cache *cache = NULL;
  struct text path;
  text_init(&path, budget, BUDGET_CODE);
  if (folder != NULL)
    text_puts(&path, folder);
  if (folder != NULL ? !path.failed : default_folder(&path)) {
    mkdir(path.at, 0700);
    struct stat status;
    int fd = open(path.at, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd >= 0 && fstat(fd, &status) == 0 && !is_trusted(&status))
      text_printf(remark,
                  "the cache folder %.200s is not used: it belongs to somebody else, or others "
                  "may write to it",
                  path.at);
    else if (fd >= 0)
      cache = budget_alloc(budget, BUDGET_CODE, sizeof *cache);
    if (cache != NULL)
      *cache = (struct cache){.budget = budget, .folder = fd};
    else if (fd >= 0)
      close(fd);
  }
  text_free(&path);
  return cache;
}

void cache_close(struct cache *cache) {
  if (cache == NULL)
    return;
  close(cache->folder);
  budget_free(cache->budget, BUDGET_CODE, cache, sizeof *cache);
}

/* ---- reading ---- */

/* Checks the entry that starts at byte `begin`. If it is valid, removes its trailer. */
static bool verify(struct text *object, size_t begin, struct cache_key key) {
  struct trailer trailer;
  size_t length = object->length - begin;
  if (length <= sizeof trailer)
    return false;
  length -= sizeof trailer;
  const char *at = object->at + begin;
  memcpy(&trailer, at + length, sizeof trailer);
  struct cache_key hash = key_of(XXH3_128bits(at, length));
  if (trailer.magic != CACHE_MAGIC || memcmp(trailer.key, key.half, sizeof key.half) != 0 ||
      trailer.bytes != length || memcmp(trailer.hash, hash.half, sizeof hash.half) != 0)
    return false;
  object->length = begin + length;
  return true;
}

bool cache_get(struct cache *cache, struct cache_key key, struct text *object) {
  char name[CACHE_NAME];
  name_of(key, name);
  /* O_NONBLOCK, because the file may have been replaced by a pipe. */
  int fd = openat(cache->folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (fd < 0)
    return false;
  struct stat status;
  size_t begin = object->length;
  bool good = fstat(fd, &status) == 0 && S_ISREG(status.st_mode) && is_trusted(&status) &&
              file_read(fd, CACHE_OBJECT_BYTES, object) && verify(object, begin, key);
  if (good)
    futimens(fd, NULL);
  else
    object->length = begin;
  close(fd);
  return good;
}

/* ---- writing ---- */

static bool write_file(int fd, struct cache_key key, const struct text *object) {
  struct trailer trailer = {.magic = CACHE_MAGIC, .bytes = object->length};
  struct cache_key hash = key_of(XXH3_128bits(object->at, object->length));
  memcpy(trailer.key, key.half, sizeof trailer.key);
  memcpy(trailer.hash, hash.half, sizeof trailer.hash);
  return file_write(fd, object->at, object->length) &&
         file_write(fd, &trailer, sizeof trailer) && fsync(fd) == 0;
}

struct sweep { /* result of a directory scan: the total size, and the oldest entry */
  uint64_t bytes;
  struct timespec oldest;
  char name[CACHE_NAME];
};

static bool older(const struct timespec *a, const struct timespec *b) {
  return a->tv_sec != b->tv_sec ? a->tv_sec < b->tv_sec : a->tv_nsec < b->tv_nsec;
}

/* True for 32 hexadecimal digits, the suffix, and then the character `next`. */
static bool begins_with_entry(const char *name, char next) {
  const size_t n = strlen(CACHE_SUFFIX);
  return strspn(name, "0123456789abcdef") == 32 && strncmp(name + 32, CACHE_SUFFIX, n) == 0 &&
         name[32 + n] == next;
}

static void scan_entry(const struct cache *cache, const char *name, struct sweep *sweep) {
  struct stat status;
  const bool temporary = name[0] == '.' && begins_with_entry(name + 1, '.');
  if ((!temporary && !begins_with_entry(name, '\0')) ||
      fstatat(cache->folder, name, &status, AT_SYMLINK_NOFOLLOW) != 0)
    return;
  /* Left by a run that was killed. */
  if (temporary && status.st_mtim.tv_sec + CACHE_STALE_SECONDS < time(NULL))
    unlinkat(cache->folder, name, 0);
  if (temporary)
    return;
  sweep->bytes += (uint64_t)status.st_size;
  if (sweep->name[0] == '\0' || older(&status.st_mtim, &sweep->oldest)) {
    sweep->oldest = status.st_mtim;
    strcpy(sweep->name, name);
  }
}

static bool scan_folder(const struct cache *cache, struct sweep *sweep) {
  *sweep = (struct sweep){0};
  int fd = openat(cache->folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  DIR *list = fd >= 0 ? fdopendir(fd) : NULL;
  if (list == NULL) {
    if (fd >= 0)
      close(fd);
    return false;
  }
  for (struct dirent *entry; (entry = readdir(list)) != NULL;)
    scan_entry(cache, entry->d_name, sweep);
  closedir(list);
  return true;
}

/* Scans once per removed file, since the cache grows by only one file at a time. */
static void remove_oldest(const struct cache *cache, uint64_t max_bytes) {
  struct sweep sweep;
  while (scan_folder(cache, &sweep) && sweep.bytes > max_bytes && sweep.name[0] != '\0')
    if (unlinkat(cache->folder, sweep.name, 0) != 0)
      return;
}

bool cache_put(struct cache *cache, struct cache_key key, const struct text *object,
               uint64_t max_bytes) {
  char name[CACHE_NAME];
  name_of(key, name);
  struct staged staged;
  if (!staged_open_private(&staged, cache->folder, name) ||
      !write_file(staged.file, key, object) || !staged_commit(&staged, false)) {
    staged_drop(&staged);
    return false;
  }
  remove_oldest(cache, max_bytes);
  return true;
}
