/* pan_names.c - prints putrail(), Nr_Trails and uerror() for embedded C. See pan_names.h.
 *
 * putrail() records a request for a trail, and uerror() saves its message and aborts the call.
 *
 * They are not static, so that linked files can use them. Other internals of pan have names
 * such as `depth` that a model may define itself, so they are recognised only when the compiler
 * reports them as undeclared.
 */
#include "native/pan_names.h"

#include "base/guard.h"
#include "ir/embedded.h"
#include "ir/ir.h"

#include <stdio.h>
#include <string.h>

/* A condition variable is an int with a bit for each waiting process, above one for a pending
 * signal. A wait returns 1 if it has taken the signal, which it may if no other process waits.
 * Otherwise it releases the mutex, and the caller must lock that and try again. */
static const char conditions[] =
    "static void cairn_changes_state(void) {\n"
    "  if (!cairn_pan.in_expression) return;\n"
    "  strcpy(cairn_pan.error, \"c_expr cannot wait or signal: call it in c_code\");\n"
    "  abort();\n}\n"
    "static int spin_cond_wait(int *cairn_c, int *cairn_mutex) {\n"
    "  cairn_changes_state();\n"
    "  assert(cairn_pid < 31);\n"
    "  const unsigned cairn_own = 2u << cairn_pid;\n"
    "  const int cairn_wakes = (*cairn_c & ~cairn_own) == 1;\n"
    "  *cairn_c = cairn_wakes ? 0 : *cairn_c & 1 ? *cairn_c : *cairn_c | cairn_own;\n"
    "  if (!cairn_wakes) *cairn_mutex = 0;\n"
    "  return cairn_wakes;\n}\n"
    "static void spin_cond_signal(int *cairn_c) {\n"
    "  cairn_changes_state();\n"
    "  *cairn_c |= *cairn_c != 0;\n}\n";

/* The definitions report to Cairn through cairn_pan. */
void pan_names_define(unsigned uses, struct text *t) {
  if (uses & IR_PUTRAIL)
    text_puts(t, "long Nr_Trails;\n");
  text_printf(t,
              "static struct { long *next; unsigned n; long number[%u]; char error[%u];\n"
              "  int in_expression; } cairn_pan = {%s};\n",
              TS_MAX_REQUESTS, PAN_NAMES_TEXT, uses & IR_PUTRAIL ? "&Nr_Trails" : "0");
  if (uses & IR_PUTRAIL)
    text_printf(t,
                "void putrail(void) {\n"
                "  if (cairn_pan.n < %u) cairn_pan.number[cairn_pan.n] = Nr_Trails;\n"
                "  cairn_pan.n++;\n  Nr_Trails++;\n}\n",
                TS_MAX_REQUESTS);
  if (uses & IR_UERROR)
    text_puts(t, "void uerror(char *text) {\n"
                 "  snprintf(cairn_pan.error, sizeof cairn_pan.error, \"%s\",\n"
                 "           text != 0 && *text != 0 ? text : \"uerror() was called\");\n"
                 "  abort();\n}\n"
                 "void Uerror(char *text) { uerror(text); }\n");
  if (uses & IR_THREADS) /* a mutex is an int, and a thread the number of its process */
    text_puts(t, "#define spin_join(thread, result) (now._nr_pr <= (thread))\n"
                 "#define spin_mutex_free(m) (*(int *)(m) == 0)\n"
                 "#define spin_mutex_lock(m) (*(int *)(m) = 1)\n"
                 "#define spin_mutex_unlock(m) (*(int *)(m) = 0)\n"
                 "#define spin_mutex_destroy spin_mutex_unlock\n"
                 "#define spin_mutex_init(m, kind) (assert(!(kind)), spin_mutex_unlock(m))\n");
  if (uses & IR_CONDITIONS)
    text_puts(t, conditions);
}

/* Without a uerror() message, gives the standard one for abort(). The result is one line. */
void pan_names_take_error(struct pan_names *pan, char *sentence) {
  snprintf(sentence, PAN_NAMES_TEXT, "%.*s", (int)PAN_NAMES_TEXT - 1,
           pan->error[0] != '\0' ? pan->error : guard_message[GUARD_ABORT]);
  pan->error[0] = '\0';
  for (char *c = sentence; *c != '\0'; c++)
    if ((unsigned char)*c < ' ' || *c == 127)
      *c = ' ';
}

/* True if the compiler's message has the name in quotes, or as its last word. */
static bool is_named(const char *complaint, const char *name) {
  for (const char *at = complaint; (at = strstr(at, name)) != NULL; at++) {
    const char after = at[strlen(name)];
    if (at > complaint && (at[-1] == '\'' ? after == '\'' : at[-1] == ' ' && after == '\0'))
      return true;
  }
  return false;
}

const char *pan_names_explain(struct arena *arena, const char *complaint) {
  static const char *const internal[] = {
      "depth",       "trpt",      "maxdepth",  "mreached", "nstates",     "nlinks",
      "truncs",      "errors",    "vsize",     "wrapup",   "pan_exit",    "q_len",
      "q_full",      "q_zero",    "qptr",      "pptr",     "qsend",       "qrecv",
      "addproc",     "delproc",   "this",      "emalloc",  "spin_malloc", "spin_free",
      "spin_assert", "readtrail", "TrailFile", "procname", "src_all",     "boq",
      "verbose",     "upto",      "c_globals", "c_locals"};
  if (strstr(complaint, "undeclared") == NULL && strstr(complaint, "undefined") == NULL &&
      strstr(complaint, "implicit") == NULL)
    return complaint;
  for (size_t i = 0; i < COUNT_OF(internal); i++)
    if (is_named(complaint, internal[i]))
      return arena_printf(arena,
                          "'%s' is an internal of Spin's verifier pan; of those, Cairn "
                          "provides only putrail, Nr_Trails, uerror, Uerror, _this, spin_join, "
                          "spin_mutex_* and spin_cond_*",
                          internal[i]);
  if (strstr(complaint, "undefined symbol") == NULL)
    return complaint;
  return arena_printf(
      arena,
      "%s; name the file or library that defines it with --link (cairn spin and "
      "pan: -link)",
      complaint);
}
