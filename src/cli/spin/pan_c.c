/* pan_c.c - spin -a: writes a pan.c that embeds the model's files and runs Cairn on them.
 *
 * pan copies the files to an unnamed temporary file, each as "NAME\0LENGTH\0TEXT\0", and
 * executes
 *
 *   cairn spin FLAGS-OF-SPIN-A -pan DESCRIPTOR -DMACROS ARGUMENTS-OF-PAN MODEL
 *
 * No shell is involved, and all of the user's text is in escaped string literals.
 */
#include "cli/spin/spin.h"

#include "driver/load/loader.h"
#include "options/errors.h"

#include "report/format/outfile.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char head[] =
    "/* Written by cairn spin -a. This program runs Cairn on the model below. */\n"
    "#define cairn_text_of(...) #__VA_ARGS__\n"
    "#define cairn_value_of(...) cairn_text_of(__VA_ARGS__)\n"
    "static const char *const cairn_macros[] = {\n";

static const char tail[] =
    "\n#ifndef _POSIX_C_SOURCE\n#define _POSIX_C_SOURCE 200809L\n#endif\n"
    "#include <stdio.h>\n#include <stdlib.h>\n#include <unistd.h>\n\n"
    "int main(int argc, char **argv) {\n"
    "  const char **word = (const char **)calloc(\n"
    "      sizeof cairn_words + sizeof cairn_macros + (size_t)argc + 5, sizeof *word);\n"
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
    "  for (i = 0; cairn_macros[i] != NULL; i++)\n"
    "    word[n++] = cairn_macros[i];\n"
    "  for (i = 1; i < argc; i++)\n"
    "    word[n++] = argv[i];\n"
    "  word[n] = cairn_model;\n"
    "  execv(cairn_program, (char *const *)word);\n"
    "  execvp(\"cairn\", (char *const *)word);\n"
    "  perror(\"pan: cannot run cairn; put it on the PATH, or repeat spin -a\");\n"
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

/* Forwards the macros that embedded C tests in "\#if…" lines, since they may be defined when
 * pan.c is compiled. They may be pan's own, such as SAFETY. Names that begin with "__" belong
 * to the compiler and are skipped. */
static void put_tested_macros(FILE *out, const char *text) {
  for (const char *at = text; (at = strstr(at, "\\#")) != NULL;) {
    at += 2 + strspn(at + 2, " \t");
    if (strncmp(at, "if", 2) != 0 && strncmp(at, "elif", 4) != 0)
      continue;
    for (at += strcspn(at, " \t(!\n"); *at != '\0' && *at != '\n';) {
      int n = 0;
      while (isalnum((unsigned char)at[n]) || at[n] == '_')
        n++;
      if (isalpha((unsigned char)at[*at == '_']) && (n != 7 || strncmp(at, "defined", 7) != 0))
        put_macro(out, "\"-link\", ", at, n);
      at += n > 0 ? n : 1;
    }
  }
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

static void put_program(FILE *out, const struct spin *s, const struct loaded *l) {
  char program[PATH_MAX] = "";
  if (readlink("/proc/self/exe", program, sizeof program - 1) < 0)
    program[0] = '\0';
  fputs(head, out);
  for (uint32_t i = 0; spin_macro(i) != NULL; i++)
    put_macro(out, "", spin_macro(i), (int)strlen(spin_macro(i)));
  for (const struct source *f = *arena_sources(l->arena); f != NULL; f = f->earlier)
    if (l->model->embedded != NULL)
      put_tested_macros(out, f->text);
  put_text(out, "  0};\nstatic const char cairn_program[] = ", program, ";\n");
  put_text(out, "static const char cairn_model[] = ", s->model, ";\n");
  fputs("static const char *const cairn_words[] = {\"cairn\", \"spin\", ", out);
  for (char **word = s->word; *word != s->model; word++)
    put_text(out, "", *word, ", ");
  fputs("\"-pan\", 0};\n", out);
  put_files(out, l);
  fputs(tail, out);
}

/* Prints "ltl NAME: FORMULA" for each formula, with the text between the braces of its block.
 * Scripts read the names of the formulas from these lines. */
static void list_formulas(const struct loaded *l) {
  for (uint32_t i = 0; i < l->model->claims.n; i++) {
    const struct claim *claim = &l->model->claims.at[i];
    if (claim->kind != CLAIM_FORMULA)
      continue;
    const struct source *f =
        claim->position.file == NULL ? NULL : source_of_name(l->arena, claim->position.file);
    struct span span = {0};
    if (f != NULL && claim->position.line - 1 < f->n_lines) {
      const uint32_t line = f->line[claim->position.line - 1];
      const uint32_t from =
          line +
          (claim->position.column - 1 < f->length - line ? claim->position.column - 1 : 0);
      const uint32_t brace = from + (uint32_t)strcspn(f->text + from, "{}");
      const uint32_t begin = f->text[brace] == '{' ? brace + 1 : from;
      span = (struct span){f, begin, begin + (uint32_t)strcspn(f->text + begin, "}")};
    }
    printf("ltl %s: %s\n", claim->name, source_squeeze(l->arena, span, SOURCE_MAX));
  }
}

static bool write_program(const struct spin *s, const struct loaded *l) {
  struct outfile out;
  if (source_was_read(l->arena, "pan.c"))
    return !fail_with(SPIN_FAILED, "pan.c is a part of the model: rename that file");
  if (outfile_open(&out, "pan.c")) {
    put_program(out.file, s, l);
    if (outfile_commit(&out))
      return true;
  }
  return !fail_with(SPIN_FAILED, "cannot write pan.c: %s", strerror(errno));
}

/* spin -a. Returns the exit status. */
int spin_generate(struct spin *s) {
  struct loaded l;
  const bool fine = spin_parse(s, &l, true) && write_program(s, &l);
  if (fine)
    list_formulas(&l);
  loaded_close(&l);
  return fine ? 0 : SPIN_FAILED;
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

/* Reads the model's files from the descriptor that follows -pan. False after a message. */
bool spin_take_files(struct spin *s) {
  const uint64_t number = spin_number(s, SPIN_PAN, 0);
  const int file = number > INT_MAX ? -1 : (int)number;
  struct stat info;
  if (fstat(file, &info) == 0 && S_ISREG(info.st_mode) && info.st_size < INT_MAX) {
    char *all = arena_alloc(s->arena, (size_t)info.st_size + 2);
    const bool fine = pread(file, all, (size_t)info.st_size, 0) == info.st_size;
    close(file);
    if (fine && split_files(s, all, all + info.st_size))
      return true;
  }
  return !fail_with(SPIN_FAILED,
                    "pan did not hand over its model: repeat spin -a and compile pan.c again");
}
