/* program.c - compiles a user's C text, or loads a shared object. See program.h.
 *
 * The text includes cairn/model.h. That header is embedded in Cairn, so that the two always
 * match, and is written to a private folder while the compiler runs.
 */
#include "foreign/program.h"

#include "native/compile/users.h"

#include "base/file.h"
#include "base/include.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char header_text[] = {
#embed "../../include/cairn/model.h" suffix(, 0)
};

struct program {
  struct budget *budget;
  /* in `tcc` if libtcc compiled it, in `cc` if it is a loaded shared object */
  struct users_code code;
};

static void program_close(void *context) {
  struct program *program = context;
  users_free(&program->code, program->budget);
}

static bool write_header(const char *folder) {
  char path[4200];
  snprintf(path, sizeof path, "%s/cairn", folder);
  if (mkdir(path, 0700) != 0)
    return false;
  snprintf(path, sizeof path, "%s/cairn/model.h", folder);
  int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  bool done = file_write(fd, header_text, strlen(header_text));
  return close(fd) == 0 && done;
}

/* ---- compiling ---- */

/* Appends the user's text, with cairn/model.h in place of each line that includes it. */
static void paste_header(struct text *text, const struct program_request *request) {
  const char *rest = request->text;
  uint32_t line = 1;
  for (struct include d = {.end = rest}; include_next(&d);) {
    if (d.is_hidden || strcmp(d.name, "cairn/model.h") != 0)
      continue;
    text_add(text, rest, (size_t)(d.begin - rest));
    for (; rest < d.end; rest++)
      line += *rest == '\n';
    text_puts(text, header_text);
    users_put_line(text, request->path, line);
  }
  text_add(text, rest, request->length - (size_t)(rest - request->text));
}

/* Prepends the defines and the prologue, which sends the code's output to standard error, turns
 * exit() into abort() and checks heap blocks. The text keeps its line numbers and file name. */
static void write_text(struct text *text, const struct program_request *request,
                       bool has_header) {
  text_puts(text, users_prologue);
  for (uint32_t i = 0; i < request->n_defines; i++) {
    const char *define = request->define[i], *value = strchr(define, '=');
    const int name = (int)(value == NULL ? strlen(define) : (size_t)(value - define));
    text_printf(text, "#define %.*s %s\n", name, define, value == NULL ? "1" : value + 1);
  }
  users_put_line(text, request->path, 1);
  if (has_header)
    text_add(text, request->text, request->length);
  else
    paste_header(text, request);
  text_puts(text, "\n");
}

static bool compile_text(struct program *program, struct arena *arena,
                         const struct program_request *request, struct reason *why) {
  struct text text, folder;
  text_init(&text, program->budget, BUDGET_CODE);
  text_init(&folder, program->budget, BUDGET_CODE);
  const bool has_folder = file_make_folder(&folder);
  write_text(&text, request, has_folder && write_header(folder.at));
  bool done = false;
  if (text.failed) {
    reason_limit(why, "the memory budget has no room for the text");
  } else {
    const char *model_folder = users_folder(arena, request->path);
    const struct unit unit = {.text = text.at,
                              .symbol = request->symbol,
                              .abi = request->abi,
                              .flags = request->flags,
                              .is_user_code = true,
                              .folder = {has_folder ? folder.at : model_folder, model_folder}};
    done = users_build(&program->code, &unit, request->compiler, program->budget, why);
  }
  if (has_folder)
    file_remove_folder(folder.at);
  text_free(&folder);
  text_free(&text);
  return done;
}

static bool load(struct program *program, const struct program_request *request,
                 struct reason *why) {
  const struct unit unit = {.symbol = request->symbol,
                            .abi = request->abi,
                            .flags = request->flags,
                            .is_user_code = true};
  struct text object;
  text_init(&object, program->budget, BUDGET_CODE);
  text_add(&object, request->text, request->length);
  bool done =
      !object.failed && load_object(&object, &unit, program->budget, &program->code.cc, why);
  if (object.failed)
    reason_limit(why, "the memory budget has no room for the model");
  text_free(&object);
  return done;
}

/* ---- opening ---- */

const void *program_open(struct arena *arena, const struct program_request *request,
                         const char **why, uint32_t *line) {
  struct program *program = ARENA_NEW(arena, struct program);
  *program = (struct program){.budget = arena_budget(arena), .code.cc = LOAD_NONE};
  struct reason reason;
  reason_init(&reason, program->budget);
  arena_at_close(arena, program_close, program);
  bool done = request->is_object ? load(program, request, &reason)
                                 : compile_text(program, arena, request, &reason);
  *why = done ? NULL : users_sentence(arena, &reason, line);
  reason_free(&reason);
  if (request->code != NULL)
    *request->code = &program->code;
  if (done)
    return users_symbol(&program->code);
  arena_poll(arena); /* a compilation that was stopped is no error in the model */
  return NULL;
}
