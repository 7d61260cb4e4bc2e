/* foreign.c - opens a model written in C, and adds the properties of the command line. */
#include "foreign/foreign.h"

#include "base/clock.h"
#include "base/system/object.h"
#include "native/untracked.h"

#include <string.h>

static void close_program(void *foreign) {
  untracked_close(((struct foreign *)foreign)->statics);
  guard_close();
}

/* All initial states are computed in one guarded call, so that the time limit can abort it like
 * any other. */
struct initial_states {
  const struct foreign *f;
  uint8_t *row;
  volatile uint32_t at; /* the current state; volatile, since it is read after a crash */
};

static void compute_initial_states(void *context) {
  struct initial_states *b = context;
  for (; b->at < b->f->shape.n_initial; b->at++) {
    memset(b->row, 0, ts_stride(&b->f->shape));
    b->f->model->initial(b->at, b->row);
  }
}

/* Checks that `initial` does not crash. No search is running yet, so a crash is reported as an
 * error in the input. Hitting the time limit is not: that recurs in the search, which reports
 * it. */
static bool check_initial(const struct foreign *f, struct arena *arena, struct diag *diag,
                          const struct foreign_request *request) {
  struct initial_states b = {f, ARENA_ARRAY(arena, ts_stride(&f->shape), uint8_t), 0};
  const enum guard_crash crash = foreign_call(f, compute_initial_states, &b);
  if (crash == GUARD_OK || (crash == GUARD_STOPPED && !clock_stop_requested()))
    return true;
  diag_error(diag, (struct span){0}, "%s: the function initial: %s%s", request->source->name,
             b.at == 0 ? "" : arena_printf(arena, "of state %u: ", b.at),
             crash == GUARD_STOPPED ? "it was stopped" : guard_message[crash]);
  return false;
}

/* The span of a line without its indentation; empty if the line is 0 or out of range. */
static struct span span_of(const struct source *source, uint32_t line) {
  if (line == 0 || line > source->n_lines)
    return (struct span){0};
  uint32_t begin = source->line[line - 1];
  uint32_t end = line < source->n_lines ? source->line[line] - 1 : source->length;
  while (begin < end && (source->text[begin] == ' ' || source->text[begin] == '\t'))
    begin++;
  return (struct span){source, begin, end};
}

/* Compiles or loads the model, and installs the crash guard until the arena is closed. */
static const struct cairn_model *open_program(struct foreign *f, struct arena *arena,
                                              struct diag *diag,
                                              const struct foreign_request *request) {
  const struct users_code *code = NULL;
  const struct program_request program = {.code = &code,
                                          .path = request->source->name,
                                          .text = request->source->text,
                                          .length = request->source->length,
                                          .is_object = request->is_object,
                                          .symbol = "cairn_model",
                                          .abi = CAIRN_MODEL_ABI,
                                          .flags = CAIRN_THREAD_SAFE,
                                          .define = request->define,
                                          .n_defines = request->n_defines,
                                          .compiler = request->compiler};
  const char *why = NULL;
  uint32_t line = 0;
  const struct cairn_model *model = program_open(arena, &program, &why, &line);
  if (model == NULL) {
    diag_error(diag, span_of(request->source, line), "%s", why);
    return NULL;
  }
  guard_open();
  arena_at_close(arena, close_program, f);
  f->statics = untracked_open_statics(arena, code);
  return model;
}

/* Accepts the callbacks of a client of libcairn. NULL if their version is unsupported. */
static const struct cairn_model *take_functions(struct diag *diag,
                                                const struct foreign_request *request) {
  const struct cairn_model *model = request->functions;
  const uint32_t abi = model->abi & ~CAIRN_THREAD_SAFE;
  if (abi == CAIRN_MODEL_ABI)
    return model;
  diag_error(diag, (struct span){0},
             "%s: the functions are of another version of cairn/model.h (%u, here %u): compile "
             "them again",
             request->source->name, abi, CAIRN_MODEL_ABI);
  return NULL;
}

struct foreign *foreign_open(struct arena *arena, struct diag *diag,
                             const struct foreign_request *request) {
  struct foreign *f = ARENA_NEW(arena, struct foreign);
  f->is_trusted = request->functions != NULL;
  f->model =
      f->is_trusted ? take_functions(diag, request) : open_program(f, arena, diag, request);
  if (f->model == NULL)
    return NULL;
  f->printing_hung = ARENA_NEW(arena, bool);
  const int64_t blocks = object_heap_blocks();
  if (!foreign_shape(f, arena, diag, request) || !check_initial(f, arena, diag, request))
    return NULL;
  if (f->statics != NULL && object_heap_blocks() == blocks)
    untracked_snapshot(f->statics); /* `initial` may have filled tables */
  return f;
}

/* The model's own invariants come before those of the command line. With `is_serial`, only one
 * thread may call the model's functions. */
void foreign_finish(struct foreign *f, struct arena *arena,
                    const struct foreign_properties *properties) {
  struct ts_shape *shape = &f->shape;
  const uint32_t own = f->model->n_invariants, n = own + properties->n_invariants;
  struct ts_property *property = ARENA_ARRAY(arena, n, struct ts_property);
  struct ts_measure *measure = ARENA_ARRAY(arena, properties->n_measures, struct ts_measure);
  struct ts_atom *atom = ARENA_ARRAY(arena, properties->n_atoms, struct ts_atom);
  const char *const *text = properties->text;
  for (uint32_t i = 0; i < n; i++)
    property[i] = (struct ts_property){
        TS_PROPERTY_INVARIANT, i < own ? f->model->invariant[i].name : *text++, {0}};
  for (uint32_t i = 0; i < properties->n_measures; i++)
    measure[i] = (struct ts_measure){*text++, INT32_MIN, INT32_MAX};
  for (uint32_t i = 0; i < properties->n_atoms; i++)
    atom[i].text = *text++;
  shape->n_properties = n;
  shape->property = property;
  shape->n_measures = properties->n_measures;
  shape->measure = measure;
  shape->n_atoms = properties->n_atoms;
  shape->atom = atom;
  shape->claim = properties->claim;
  shape->n_claims = properties->n_claims;
  f->exprs = properties->exprs;
  f->ts.shape = shape;
  f->ts.self = f;
  f->ts.statics = f->statics != NULL ? untracked_interface(f->statics) : NULL;
  f->ts.is_serial = !(f->model->abi & CAIRN_THREAD_SAFE);
  f->code = foreign_code;
  if (f->model->ends == NULL)
    f->code.ends = NULL;
  atomic_store_explicit(&f->ts.code, &f->code, memory_order_release);
}
