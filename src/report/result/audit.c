/* audit.c - the report of the audits. See audit.h. */
#include "report/result/audit.h"

#include "report/format/number.h"

void audit_summary_warn(const char *complaint, const char *methods, FILE *out) {
  fprintf(out, "warning: the audit has found a fault in Cairn: %s\nnote: ", complaint);
  if (methods != NULL)
    fprintf(out, "the search is repeated without %s, so the verdict does not rest on it. ",
            methods);
  fputs("Please report this message, the model, the command and the output of `cairn "
        "--version`\n",
        out);
  fflush(out);
}

static bool is_empty(const struct audit_summary *s) {
  return s->audits == 0 && s->failure == NULL;
}

static bool has_passed(const struct audit_summary *s) {
  return s->failure == NULL && s->missed == 0 && s->sampled + s->walked > 0;
}

const char *audit_summary_caveat(const struct audit_summary *s) {
  if (s->missed == 0)
    return "";
  return s->sampled + s->walked > 0 ? "; the audit could not run in full"
                                    : "; the audit could not run";
}

void audit_summary_print(const struct audit_summary *s, FILE *out) {
  static const char alone[] = "only the interpreter ran, with no compiled model to compare";
  if (is_empty(s) && s->lacks_compiled)
    fprintf(out, "audit       %s\n", alone);
  if (is_empty(s))
    return;
  fputs("audit       ", out);
  if (s->has_disagreement)
    fputs("failed, so nothing is verified; tested ", out);
  else if (s->has_withdrawn)
    fprintf(out, "failed, so no proof with %s counts; tested ", s->switched_off);
  else if (s->failure != NULL)
    fprintf(out, "failed, so %s went unused; tested ", s->switched_off);
  else
    fputs(has_passed(s) ? "passed in " : "incomplete; could test ", out);
  fprintf(out, "%s%s %sstate%s", s->partial == 0 && s->sampled > 1 ? "all " : "",
          number_grouped(s->sampled).at, s->partial > 0 ? "sampled " : "",
          number_plural(s->sampled));
  if (s->walked > 0)
    fprintf(out, " and %s more on walks", number_grouped(s->walked).at);
  if (s->lacks_compiled)
    fprintf(out, ";\n            %s", alone);
  fputc('\n', out);
}

void audit_summary_write(const struct audit_summary *s, struct json *json) {
  json_put_bool(json, "interpreter_only", s->lacks_compiled);
  if (is_empty(s)) {
    json_put_null(json, "audit");
    return;
  }
  json_open_object(json, "audit", true);
  json_put_bool(json, "passed", has_passed(s));
  json_put_bool(json, "whole", s->audits > 0 && s->partial == 0);
  json_put_unsigned(json, "sampled", s->sampled);
  json_put_unsigned(json, "walked", s->walked);
  json_put_string(json, "failed", s->failure);
  json_put_string(json, "switched_off", s->switched_off);
  json_close_object(json);
}
