/* Needs -I tests/faults/inputs. */
#include "three-errors.pml"
