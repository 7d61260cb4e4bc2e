/* users.inc - the text that precedes all user code.
 *
 * Output goes to standard error, and exit() becomes abort(), which is a model error. Each heap
 * block has a red zone that free() checks, and a mark that detects a double free. The C library
 * would detect some of these errors too, but it aborts while holding a lock that is then never
 * released.
 */
#include <stdio.h>
#include <stdlib.h>
#ifdef __linux__
#include <malloc.h>
#endif

/* The handlers of the checks that cc.c asks for. Only a division fails; other results wrap.
 * load.c sets the pointer. */
#ifndef __TINYC__
void (*cairn_divided)(void) = abort;
#pragma GCC visibility push(hidden)
void __ubsan_handle_divrem_overflow(void *_At, void *_A, void *_B) { cairn_divided(); }
void __ubsan_handle_add_overflow(void *_At, void *_A, void *_B) {}
void __ubsan_handle_sub_overflow(void *_At, void *_A, void *_B) {}
void __ubsan_handle_mul_overflow(void *_At, void *_A, void *_B) {}
void __ubsan_handle_negate_overflow(void *_At, void *_A) {}
#pragma GCC visibility pop
#endif

/* The constructors of linked code run before Cairn can replace these two. They have no handlers,
 * but quick_exit() has (base/guard.c). */
#if defined __linux__ && !defined __TINYC__
__attribute__((weak)) void _exit(int _Status) { quick_exit(_Status); }
__attribute__((weak)) void _Exit(int _Status) { quick_exit(_Status); }
#endif

/* The header of a block. It starts with space for what the C library writes into free memory.
 * The mark is volatile because a compiler may otherwise drop a store just before free(). */
struct cairn_block {
  void *of_library[4];
  size_t size;
  volatile unsigned long long mark;
};
#define CAIRN_IN_USE 0xA5C3F10E96B27D48ull
#define CAIRN_GIVEN_BACK 0x5E8D27A1C40B93F6ull
#define CAIRN_EDGE 16 /* bytes of the red zone */

/* For embedded C, whose memory is restored before each search. Blocks allocated during
 * initialisation are listed and never released, so they keep their addresses. Later ones are
 * counted: a block that outlives its step then shows as a change of static memory. */
#ifdef CAIRN_RESTORES_HEAP
static struct cairn_block *cairn_pinned;
static volatile long cairn_is_running, cairn_blocks;

static void cairn_allocated(struct cairn_block *block) {
  block->of_library[0] = cairn_pinned;
  block->of_library[1] = cairn_is_running ? NULL : block;
  if (!cairn_is_running)
    cairn_pinned = block;
  cairn_blocks++;
}

static void cairn_release(struct cairn_block *block) {
  cairn_blocks--;
  if (block->of_library[1] == NULL)
    free(block);
}
#else
#define cairn_allocated(block) (void)0
#define cairn_release free
#endif

static void *cairn_malloc(size_t size) {
  struct cairn_block *block = NULL;
  if (size < (size_t)-1 / 2)
    block = malloc(sizeof *block + size + CAIRN_EDGE);
  if (block == NULL)
    return NULL;
  cairn_allocated(block);
  block->size = size;
  block->mark = CAIRN_IN_USE;
  for (int i = 0; i < CAIRN_EDGE; i++)
    ((unsigned char *)(block + 1))[size + i] = 0xE5;
  return block + 1;
}

/* Checks a block and returns its header, or NULL if a library function allocated it. */
static struct cairn_block *cairn_block(void *memory) {
  struct cairn_block *block = (struct cairn_block *)memory - 1;
  if (block->mark == CAIRN_GIVEN_BACK)
    abort();
  if (block->mark != CAIRN_IN_USE)
    return NULL;
  for (int i = 0; i < CAIRN_EDGE; i++)
    if (((unsigned char *)memory)[block->size + i] != 0xE5)
      abort();
  return block;
}

static void cairn_free(void *memory) {
  struct cairn_block *block = memory == NULL ? NULL : cairn_block(memory);
  if (block == NULL) {
    free(memory);
  } else {
    block->mark = CAIRN_GIVEN_BACK;
    cairn_release(block);
  }
}

static void *cairn_calloc(size_t n, size_t size) {
  unsigned char *memory = size > 0 && n > (size_t)-1 / size ? NULL : cairn_malloc(n * size);
  for (size_t i = 0; memory != NULL && i < n * size; i++)
    memory[i] = 0;
  return memory;
}

static void *cairn_realloc(void *memory, size_t size) {
  const struct cairn_block *block = memory == NULL ? NULL : cairn_block(memory);
  if (memory != NULL && block == NULL)
    return realloc(memory, size);
  unsigned char *larger = cairn_malloc(size);
  if (larger == NULL || block == NULL)
    return larger;
  for (size_t i = 0; i < size && i < block->size; i++)
    larger[i] = ((unsigned char *)memory)[i];
  cairn_free(memory);
  return larger;
}

/* The library's random number generators, with their state in static memory, where it is
 * restored and watched like any other. With glibc the sequences are the library's. */
#ifdef CAIRN_RESTORES_RANDOM
#ifdef __GLIBC__
static struct {
  struct random_data data;
  int table[32];
  struct drand48_data data48;
} cairn_generator;

static void cairn_srandom(unsigned seed) {
  initstate_r(seed, (char *)cairn_generator.table, sizeof cairn_generator.table,
              &cairn_generator.data);
}

static long cairn_random(void) {
  int value;
  if (cairn_generator.data.state == NULL)
    cairn_srandom(1);
  random_r(&cairn_generator.data, &value);
  return value;
}

static void cairn_srand48(long seed) {
  srand48_r(seed, &cairn_generator.data48);
}

static double cairn_drand48(void) {
  double value;
  drand48_r(&cairn_generator.data48, &value);
  return value;
}

static long cairn_lrand48(void) {
  long value;
  lrand48_r(&cairn_generator.data48, &value);
  return value;
}

static long cairn_mrand48(void) {
  long value;
  mrand48_r(&cairn_generator.data48, &value);
  return value;
}
#else
/* POSIX lets the caller hold the state only for the 48-bit generator, so random() uses one
 * too. */
static unsigned short cairn_state48[3], cairn_state[3] = {0x330E, 1, 0};

static void cairn_seed(unsigned short *state, unsigned long seed) {
  state[0] = 0x330E;
  state[1] = (unsigned short)seed;
  state[2] = (unsigned short)(seed >> 16);
}

static void cairn_srandom(unsigned seed) {
  cairn_seed(cairn_state, seed);
}

static long cairn_random(void) {
  return nrand48(cairn_state);
}

static void cairn_srand48(long seed) {
  cairn_seed(cairn_state48, (unsigned long)seed);
}

static double cairn_drand48(void) {
  return erand48(cairn_state48);
}

static long cairn_lrand48(void) {
  return nrand48(cairn_state48);
}

static long cairn_mrand48(void) {
  return jrand48(cairn_state48);
}
#endif

static int cairn_rand(void) {
  return (int)cairn_random();
}

static void cairn_srand(unsigned seed) {
  cairn_srandom(seed);
}

/* Linked files may have their own. Otherwise object_bind() gives them and the text these. */
#ifdef CAIRN_LINKS
int cairn_default_rand(void) { return cairn_rand(); }
void cairn_default_srand(unsigned seed) { cairn_srand(seed); }
long cairn_default_random(void) { return cairn_random(); }
void cairn_default_srandom(unsigned seed) { cairn_srandom(seed); }
void cairn_default_srand48(long seed) { cairn_srand48(seed); }
double cairn_default_drand48(void) { return cairn_drand48(); }
long cairn_default_lrand48(void) { return cairn_lrand48(); }
long cairn_default_mrand48(void) { return cairn_mrand48(); }
#else
#define rand cairn_rand
#define srand cairn_srand
#define random cairn_random
#define srandom cairn_srandom
#define srand48 cairn_srand48
#define drand48 cairn_drand48
#define lrand48 cairn_lrand48
#define mrand48 cairn_mrand48
#endif
#endif

#define malloc cairn_malloc
#define calloc cairn_calloc
#define realloc cairn_realloc
#define free cairn_free
#define printf(...) fprintf(stderr, __VA_ARGS__)
#define puts(text) fprintf(stderr, "%s\n", text)
#define putchar(c) fputc(c, stderr)
#define exit(status) abort()
#define _exit(status) abort()
#define _Exit(status) abort()
#define quick_exit(status) abort()
