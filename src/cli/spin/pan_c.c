/* pan_c.c - spin -a: writes a pan.c that embeds the model's files and runs Cairn on them.
 *
 * pan copies the files to an unnamed temporary file, each as "NAME\0LENGTH\0TEXT\0", and
 * executes
 *
 *   cairn spin FLAGS-OF-SPIN-A -pan DESCRIPTOR -DMACROS ARGUMENTS-OF-PAN MODEL
 *
 * No shell is involved, and all of the user's text is in escaped string literals. For embedded
 * C, pan.c also finds out which of its names the compiler's command line has defined, as macros
 * or in other files (linked.c).
 *
 * spin -run needs no compiler, so the pan that it leaves is a shell script. The files follow
 * the script's text, after a NUL.
 */
#include "cli/spin/table.h"

#include "cli/spin/files.h"
#include "driver/load/loader.h"
#include "options/errors.h"
#include "options/shell_quote.h"

#include "base/system/object.h"
#include "base/system/system.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char head[] =
    SPIN_MARK_PAN_C "This program runs Cairn on the model below. */\n"
                    "#define cairn_text_of(...) #__VA_ARGS__\n"
                    "#define cairn_value_of(...) cairn_text_of(__VA_ARGS__)\n"
                    "static const char *const cairn_macros[] = {\n";

static const char tail[] =
    "\n#ifndef _POSIX_C_SOURCE\n#define _POSIX_C_SOURCE 200809L\n#endif\n"
    "#include <stdio.h>\n#include <stdlib.h>\n#include <unistd.h>\n\n"
    "#ifdef cairn_has_symbols\n"
    "extern char cairn_start[] __asm__(\"__executable_start\"), cairn_end[] "
    "__asm__(\"_end\");\n"
    "static char cairn_list[sizeof cairn_symbol / sizeof *cairn_symbol * 32 + "
    "cairn_name_bytes];\n"
    "static FILE *cairn_linked(void) {\n"
    "  FILE *self = NULL;\n"
    "  size_t i, n = 0;\n"
    "  for (i = 0; cairn_symbol[i].name != NULL; i++) {\n"
    "    const size_t offset = (size_t)cairn_symbol[i].address - (size_t)cairn_start;\n"
    "    if (offset >= (size_t)cairn_end - (size_t)cairn_start)\n"
    "      continue;\n"
    "    if (self == NULL && (self = fopen(\"" OBJECT_ELF_SELF "\", \"r\")) == NULL)\n"
    "      break;\n"
    "    if (n == 0)\n"
    "      n = (size_t)sprintf(cairn_list, \"%d\", fileno(self));\n"
    "    n += (size_t)sprintf(cairn_list + n, \",%s=%lu\", cairn_symbol[i].name,\n"
    "                         (unsigned long)offset);\n"
    "  }\n"
    "  return self;\n"
    "}\n"
    "#endif\n\n"
    "int main(int argc, char **argv) {\n"
    "  const char **word = (const char **)calloc(\n"
    "      sizeof cairn_words + sizeof cairn_macros + (size_t)argc + 9, sizeof *word);\n"
    "  FILE *files = tmpfile();\n"
    "  char descriptor[16];\n"
    "  int i, n = 0;\n"
    "  if (word == NULL || files == NULL ||\n"
    "      fwrite(cairn_files, 1, sizeof cairn_files - 1, files) != sizeof cairn_files - 1 ||\n"
    "      fflush(files) != 0) {\n"
    "    perror(\"pan: cannot write a temporary file\");\n"
    "    return 1;\n"
    "  }\n"
    "  sprintf(descriptor, \"%d\", fileno(files));\n"
    "  for (i = 0; cairn_words[i] != NULL; i++)\n"
    "    word[n++] = cairn_words[i];\n"
    "  word[n++] = descriptor;\n"
    "  word[n++] = \"-program\";\n"
    "  word[n++] = argc > 0 ? argv[0] : \"pan\";\n"
    "#ifdef cairn_has_symbols\n"
    "  if (cairn_linked() != NULL) {\n"
    "    word[n++] = \"-linked\";\n"
    "    word[n++] = cairn_list;\n"
    "  }\n"
    "#elif defined(cairn_lacks_symbols)\n"
    "  puts(\"warning: embedded C cannot use files that were compiled with pan.c: \"\n"
    "       \"compile with -fPIE -pie, or name them with -link\");\n"
    "  fflush(stdout);\n"
    "#endif\n"
    "  for (i = 0; cairn_macros[i] != NULL; i++)\n"
    "    word[n++] = cairn_macros[i];\n"
    "  for (i = 1; i < argc; i++)\n"
    "    word[n++] = argv[i];\n"
    "  word[n] = cairn_model;\n"
    "  execv(cairn_program, (char *const *)word);\n"
    "  execvp(\"cairn\", (char *const *)word);\n"
    "  perror(\"" SPIN_MARK_PROGRAM "; put it on the PATH, or repeat spin -a\");\n"
    "  return 1;\n"
    "}\n";

/* Writes a C string literal. Question marks are escaped because they could begin a trigraph. */
static void put_literal(FILE *out, const char *text, size_t length) {
  fputc('"', out);
  for (size_t i = 0; i < length; i++) {
    const unsigned char c = (unsigned char)text[i];
    if (c == '\n')
      fputs("\\n\"\n  \"", out);
    else if (c == '"' || c == '\\' || c == '?')
      fprintf(out, "\\%c", c);
    else
      fprintf(out, c < ' ' || c > '~' ? "\\%03o" : "%c", c);
  }
  fputc('"', out);
}

/* Writes C text that passes -DNAME=VALUE on to Cairn if the macro is defined when pan.c is
 * compiled. */
static void put_macro(FILE *out, const char *before, const char *name, int length) {
  fprintf(out, "#ifdef %.*s\n  %s\"-D%.*s=\" cairn_value_of(%.*s),\n#endif\n", length, name,
          before, length, name, length, name);
}

static bool is_among(const char *name, const char *list) {
  for (size_t n; (n = spin_next_name(&list)) > 0; list += n)
    if (strncmp(list, name, n) == 0 && name[n] == '\0')
      return true;
  return false;
}

/* Forwards the macros that matter to the search, and those that embedded C may use. A C or C++
 * compiler rejects some words as names of macros, and defines others by itself. */
static void put_macros(FILE *out, struct spin_words names) {
  static const char reserved[] =
      "defined and and_eq bitand bitor compl not not_eq or or_eq xor "
      "xor_eq linux unix _GNU_SOURCE _Pragma";
  size_t n = 0;
  for (const struct spin_flag *f = spin_pan_flags; f->names != NULL; f++)
    for (const char *at = f->names;
         f->form >= FORM_MACRO && f->setting != SPIN_IGNORED && (n = spin_next_name(&at)) > 0;
         at += n)
      put_macro(out, "", at + 2, (int)n - 2);
  for (uint32_t i = 0; i < names.n; i++)
    if (!is_among(names.at[i], reserved))
      put_macro(out, "\"-link\", ", names.at[i], (int)strlen(names.at[i]));
}

/* False of the names that pan.c itself uses, that the linker defines, or that are thread-local
 * in the C library. */
static bool may_be_linked(const char *name) {
  return strncmp(name, "cairn_", 6) != 0 && *name != '_' &&
         !is_among(name, "main calloc tmpfile fopen fwrite fflush perror sprintf fileno execv "
                         "execvp memcpy memset strcpy end etext edata data_start errno h_errno "
                         "stdin stdout stderr environ atexit");
}

/* Writes a weak reference to each name, which is null unless some file defines it. */
static void put_symbols(FILE *out, struct spin_words names) {
  size_t bytes = 0;
  fputs("#if defined(__GNUC__) && defined(__ELF__) && defined(__PIC__)\n", out);
  for (uint32_t i = 0; i < names.n; i++)
    if (may_be_linked(names.at[i]))
      fprintf(out, "extern char cairn_%u[] __asm__(\"%s\") __attribute__((weak));\n", i,
              names.at[i]);
  fputs("static const struct { const char *name, *address; } cairn_symbol[] = {\n", out);
  for (uint32_t i = 0; i < names.n; i++)
    if (may_be_linked(names.at[i])) {
      fprintf(out, "  {\"%s\", cairn_%u},\n", names.at[i], i);
      bytes += strlen(names.at[i]);
    }
  fprintf(out,
          "  {0, 0}};\n#define cairn_has_symbols\n#define cairn_name_bytes %zu\n"
          "#else\n#define cairn_lacks_symbols\n#endif\n",
          bytes);
}

static void put_files(FILE *out, const struct loaded *l) {
  fputs("static const char cairn_files[] =", out);
  for (const struct source *f = *arena_sources(l->arena); f != NULL; f = f->earlier) {
    fputs("\n  ", out);
    put_literal(out, f->name, strlen(f->name) + 1);
    fprintf(out, " \"%u\\0\"\n  ", f->length);
    put_literal(out, f->text, f->length + (size_t)1);
  }
  fputs(";\n", out);
}

static void put_text(FILE *out, const char *before, const char *text, const char *after) {
  fputs(before, out);
  put_literal(out, text, strlen(text));
  fputs(after, out);
}

/* The path of Cairn, or "". */
static const char *own_path(struct spin *s) {
  char *path = arena_alloc(s->arena, PATH_MAX);
  return system_own_path(path) ? path : "";
}

static void put_program(FILE *out, struct spin *s, const struct loaded *l) {
  const struct spin_words names = spin_c_names(s, l);
  fputs(head, out);
  put_macros(out, names);
  put_text(out, "  0};\nstatic const char cairn_program[] = ", own_path(s), ";\n");
  put_text(out, "static const char cairn_model[] = ", s->model, ";\n");
  fputs("static const char *const cairn_words[] = {\"cairn\", \"spin\", ", out);
  for (char **word = s->word; *word != s->model; word++)
    put_text(out, "", *word, ", ");
  fputs("\"-pan\", 0};\n", out);
  put_files(out, l);
  if (names.n > 0)
    put_symbols(out, names);
  fputs(tail, out);
}

static bool write_program(struct spin *s, const struct loaded *l) {
  struct outfile out;
  const char *why = spin_file_open(&out, SPIN_FILE_PAN_C, l->arena);
  if (why == NULL) {
    put_program(out.file, s, l);
    why = spin_file_commit(&out, SPIN_FILE_PAN_C, l->arena);
  }
  if (why != NULL)
    fail_with(SPIN_FAILED, "%s", why);
  return why == NULL;
}

int spin_generate(struct spin *s) {
  struct loaded l;
  const bool fine = spin_parse(s, &l, true) && write_program(s, &l);
  if (fine) {
    spin_list_formulas(&l);
    spin_leave_claims(&l);
  }
  loaded_close(&l);
  return fine ? 0 : SPIN_FAILED;
}

/* ---- the pan of spin -run ---- */

static void put_words(FILE *out, struct spin *s, struct spin_words words) {
  for (uint32_t i = 0; i < words.n; i++)
    fprintf(out, " %s", shell_quote(s->arena, words.at[i]));
}

static void put_script(FILE *out, struct spin *s, const struct loaded *l) {
  fprintf(out,
          SPIN_MARK_SCRIPT "This script runs Cairn on the model at its end.\n"
                           "cairn=%s\ntest -x \"$cairn\" || cairn=cairn\nexec \"$cairn\" spin",
          shell_quote(s->arena, own_path(s)));
  put_words(out, s, s->own_words);
  fputs(" -pan 9 -program \"$0\"", out);
  put_words(out, s, s->compiler_words);
  fprintf(out, " \"$@\" %s 9<\"$0\"\nexit 1\n%c", shell_quote(s->arena, s->model), 0);
  for (const struct source *f = *arena_sources(l->arena); f != NULL; f = f->earlier) {
    fprintf(out, "%s%c%u%c", f->name, 0, f->length, 0);
    fwrite(f->text, 1, f->length + (size_t)1, out);
  }
}

/* Only a regular file is replaced. The new one is executable for those who may read it. */
void spin_leave_pan(struct spin *s, const struct loaded *l) {
  struct outfile out;
  struct stat info;
  const char *why = lstat("pan", &info) == 0 && !S_ISREG(info.st_mode)
                        ? "the name is taken"
                        : spin_file_open(&out, SPIN_FILE_PAN, l->arena);
  if (why == NULL) {
    put_script(out.file, s, l);
    if (fstat(fileno(out.file), &info) == 0)
      fchmod(fileno(out.file), info.st_mode | (info.st_mode & 0444) >> 2);
    why = spin_file_commit(&out, SPIN_FILE_PAN, l->arena);
  }
  if (why != NULL)
    printf("warning: pan is not written: %s\n", why);
}

/* ---- in pan ---- */

/* Splits pan's temporary file into s->files. Two NULs must follow `end`. False if it is
 * malformed. */
static bool split_files(struct spin *s, const char *at, const char *end) {
  while (at < end) {
    char *text = NULL;
    const unsigned long length = strtoul(at + strlen(at) + 1, &text, 10);
    if (*text++ != '\0' || text >= end || length >= (size_t)(end - text) ||
        text[length] != '\0')
      return false;
    *ARENA_PUSH(s->arena, &s->files) = (struct given_file){at, text, (uint32_t)length};
    at = text + length + 1;
  }
  return s->files.n > 0;
}

bool spin_take_files(struct spin *s) {
  const uint64_t number = spin_number(s, SPIN_PAN, 0);
  const int file = number > INT_MAX ? -1 : (int)number;
  struct stat info;
  if (fstat(file, &info) == 0 && S_ISREG(info.st_mode) && info.st_size < INT_MAX) {
    char *all = arena_alloc(s->arena, (size_t)info.st_size + 2);
    const bool fine = pread(file, all, (size_t)info.st_size, 0) == info.st_size;
    close(file);
    const size_t skipped =
        strncmp(all, SPIN_MARK_SCRIPT, strlen(SPIN_MARK_SCRIPT)) == 0 ? strlen(all) + 1 : 0;
    if (fine && split_files(s, all + skipped, all + info.st_size))
      return true;
  }
  fail_with(SPIN_FAILED,
            "pan did not hand over its model: repeat spin -a and compile pan.c again");
  return false;
}
