/* outputs.h - the JSON and trail files of a verification: checked before it, written after it.
 */
#ifndef CAIRN_DRIVER_OUTPUT_OUTPUTS_H
#define CAIRN_DRIVER_OUTPUT_OUTPUTS_H

#include "driver/output/rerun.h"
#include "driver/plan.h"

#include "report/outcome.h"

/* False, after a message, if the JSON file could not be written. */
bool outputs_probe_json(const struct options *, struct outcome *);
/* Once the model is parsed: why an output would overwrite another file, or NULL. */
const char *outputs_refusal(const struct loaded *, const char *checkpoint);
/* Sets outcome->trail_file, or warns. */
void outputs_write_trail(const struct plan *, struct rerun *, struct outcome *);
/* Writes the JSON if it was asked for. False after a message. */
bool outputs_write_json(const struct loaded *, const struct outcome *);

#endif
