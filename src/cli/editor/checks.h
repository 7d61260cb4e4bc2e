/* checks.h - checks a model for the editor, in a child process and one at a time. */
#ifndef CAIRN_CLI_EDITOR_CHECKS_H
#define CAIRN_CLI_EDITOR_CHECKS_H

#include "cli/editor/query.h"

#include <sys/types.h>

/* The server's command. Its arguments are a URI and, optionally, the name of a claim. */
#define CHECKS_COMMAND "cairn.check"

struct checks {
  struct workspace *workspace;
  pid_t child; /* 0: none runs */
  struct rpc from;
  json_t *id, *uri;    /* the request's id, and the model's URI */
  uint64_t hash;       /* the model's, when the check began */
  json_t *token;       /* the token for progress reports, or NULL */
  json_int_t creation; /* the request for the token, until it is answered; or 0 */
  json_t *report;      /* the last check's report, for its findings */
  bool is_cancelled;
};

/* Answers the request for lenses. */
query_fn checks_lenses;
/* Begins to answer workspace/executeCommand. */
void checks_start(struct checks *, json_t *id, const json_t *params);
/* Call this when from.in can be read. */
void checks_receive(struct checks *);
/* These take a response of the editor, and the parameters of either kind of cancellation. */
void checks_take_response(struct checks *, const json_t *response);
void checks_cancel(struct checks *, const json_t *params);
/* Ends a running check at once. */
void checks_close(struct checks *);

#endif
