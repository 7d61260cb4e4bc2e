/* workspace.h - the documents that the editor has open, and the settings.
 *
 * A document that another one includes is read as a part of that, its *root*. Nothing of a
 * parsed model is kept: each request reads the texts again, within limits of time and memory.
 */
#ifndef CAIRN_CLI_EDITOR_WORKSPACE_H
#define CAIRN_CLI_EDITOR_WORKSPACE_H

#include "cli/editor/rpc.h"

#include "driver/load/loader.h"

struct document {
  struct document *next;
  char *path;
  json_t *uri, *text, *version;
  const struct language *language;
  json_t *includes;     /* the URIs of the files that it reads, as keys */
  json_t *diagnostics;  /* mistakes in its text: arrays by URI */
  json_t *findings;     /* the last check's findings: arrays by URI */
  json_t *violations;   /* the last check's violations: objects of "uri", "range" and "trail" */
  uint64_t hash;        /* covers the settings and all texts that it was read from */
  bool is_stale;        /* it has changed since `diagnostics` were made */
  bool fails;           /* it cannot be read alone */
  bool has_no_includer; /* on disk, so no later typing mistake repeats the search */
  bool is_sought;       /* its includers have been looked for since files last changed */
  bool is_skipped; /* the search for includers has only found an #include that is not reached */
  bool is_on_disk; /* the editor has not opened it (includers.h) */
};

struct workspace {
  struct rpc rpc;
  struct document *documents;
  json_t *arguments; /* the settings' arguments for `cairn check` */
  json_t *published; /* the diagnostics that the editor has, by URI */
  json_t *client;    /* the parameters of `initialize` */
  json_int_t n_requests;
};

void workspace_notify(struct workspace *, const char *method, json_t *params);
/* Sends a request, and returns its id. */
json_int_t workspace_request(struct workspace *, const char *method, json_t *params);
/* These answer the request with this id. They release `result`, for which NULL is null. */
void workspace_reply(struct workspace *, const json_t *id, json_t *result);
void workspace_refuse(struct workspace *, const json_t *id, int code, const char *why);

enum { /* the protocol's error codes */
       WORKSPACE_NOT_JSON = -32700,
       WORKSPACE_INVALID_REQUEST = -32600,
       WORKSPACE_UNKNOWN_METHOD = -32601,
       WORKSPACE_INVALID_PARAMS = -32602,
       WORKSPACE_NOT_INITIALIZED = -32002,
       WORKSPACE_CANCELLED = -32800,
       WORKSPACE_FAILED = -32803
};

/* These take the parameters of the notifications of the same names. */
void workspace_open(struct workspace *, const json_t *params);
void workspace_change(struct workspace *, const json_t *params);
void workspace_close(struct workspace *, const json_t *params);
/* Adds a document that is described as in didOpen; NULL on failure. */
struct document *workspace_add(struct workspace *, const json_t *item);
void workspace_remove(struct workspace *, struct document *);
bool workspace_includes(const struct document *, const struct document *part);
/* Takes the object with "defines" and "arguments". */
void workspace_configure(struct workspace *, const json_t *settings);
/* Makes all documents stale, since files on disk may have changed. */
void workspace_touch(struct workspace *);
void workspace_free(struct workspace *);

/* The open document with this URI, or NULL. */
struct document *workspace_find(const struct workspace *, const char *uri);
struct document *workspace_root(const struct workspace *, struct document *);
/* The URI by which the editor knows a file. The caller owns it. */
json_t *workspace_uri(const struct workspace *, const char *path);

/* The command `cairn check` for a document, with the open texts in place of their files. */
struct workspace_command {
  struct options options;
  struct given_model model;
  struct given_file *file; /* one for each document; their texts may be changed */
};

/* `more` is NULL, or has up to two further arguments. False if the settings are invalid;
 * options.problem then says why. The result lives in the arena. */
bool workspace_command(const struct workspace *, const struct document *, struct arena *,
                       const char *const more[2], struct workspace_command *);

/* Calls `work` with a new arena, and with limits that also hold for models that it loads. False
 * if the arena has jumped out of it. */
bool workspace_limited(void (*work)(void *context, struct arena *), void *context);
/* Within that: makes a command fit for reading alone, which writes no file. */
void workspace_only_read(struct workspace_command *);
/* True if the last call of workspace_limited() has run out of time. */
bool workspace_is_late(void);

#endif
