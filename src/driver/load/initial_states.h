/* initial_states.h - decides how the outcomes of `initially` are found, and has that done. */
#ifndef CAIRN_DRIVER_LOAD_INITIAL_STATES_H
#define CAIRN_DRIVER_LOAD_INITIAL_STATES_H

#include "driver/load/loaded.h"

/* Fills l->model->starts, if the model has a setup. If only the symbolic engine can check the
 * model, it selects that. False after an error in l->diag. */
bool initial_states_find(struct loaded *);

#endif
