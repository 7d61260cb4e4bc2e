/* activities.c - see activities.h. */
#include "report/result/activities.h"

#include "report/format/number.h"

/* Leaves out the activities that have had less than a thousandth of the time. */
void activities_print(const struct outcome_cpu *cpu, FILE *out) {
  if (cpu == NULL)
    return;
  double all = 0;
  for (uint32_t i = 0; i < cpu->n; i++)
    all += cpu->activity[i].seconds;
  fprintf(out, "cpu         %s on %u core%s", number_seconds(all).at, cpu->cores,
          number_plural(cpu->cores));
  const char *separator = ": ";
  for (uint32_t i = 0; i < cpu->n; i++) {
    if (cpu->activity[i].seconds < all / 1000)
      continue;
    fputs(separator, out);
    for (const char *c = cpu->activity[i].name; *c != '\0'; c++)
      fputc(*c == '_' ? ' ' : *c, out);
    fprintf(out, " %s", number_seconds(cpu->activity[i].seconds).at);
    separator = ", ";
  }
  fputc('\n', out);
}

void activities_write(const struct outcome_cpu *cpu, struct json *json) {
  if (cpu == NULL) {
    json_put_null(json, "cpu");
    return;
  }
  json_open_object(json, "cpu", true);
  json_put_unsigned(json, "cores", cpu->cores);
  json_open_object(json, "seconds", true);
  for (uint32_t i = 0; i < cpu->n; i++)
    json_put_real(json, cpu->activity[i].name, cpu->activity[i].seconds);
  json_close_object(json);
  if (cpu->path > 0)
    json_put_real(json, "critical_path", cpu->path);
  else
    json_put_null(json, "critical_path");
  json_close_object(json);
}
