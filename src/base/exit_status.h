/* exit_status.h - the exit statuses of all commands (docs/start/reports.md). */
#ifndef CAIRN_BASE_EXIT_STATUS_H
#define CAIRN_BASE_EXIT_STATUS_H

enum exit_status {
  EXIT_OK = 0,          /* success; for a check, the model is verified */
  EXIT_VIOLATED = 1,    /* a property, a run or an expectation fails */
  EXIT_INVALID = 2,     /* the command or its input is wrong */
  EXIT_INCONCLUSIVE = 3 /* a limit, an interrupt, or output that could not be written */
};

#endif
