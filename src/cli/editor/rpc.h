/* rpc.h - JSON messages in the framing that the Language Server Protocol and the Debug Adapter
 * Protocol share: header lines, among them Content-Length, an empty line, and the body. */
#ifndef CAIRN_CLI_EDITOR_RPC_H
#define CAIRN_CLI_EDITOR_RPC_H

#include "base/capture.h"

#include <jansson.h>
#include <stddef.h>
#include <stdio.h>

struct rpc {
  int in, out; /* descriptors */
  char *buffer;
  size_t begin, end, capacity; /* the bytes that were read and not yet taken */
  size_t to_skip;              /* the unread rest of an oversized body */
  bool is_lost;                /* after a faulty header, until the next good one */
  char problem[200];
};

enum rpc_result { RPC_MESSAGE, RPC_PROBLEM, RPC_INCOMPLETE };

/* Takes over standard input and output. Other code then reads nothing from the former, and what
 * it prints goes to standard error. False after a message. */
bool rpc_open_standard(struct rpc *);
void rpc_close(struct rpc *);

/* Waits for more input. False at its end. */
bool rpc_fill(struct rpc *);
/* Takes the next message from what was read. The caller owns *message. A malformed or oversized
 * one is dropped, and described in `problem`. */
enum rpc_result rpc_take(struct rpc *, json_t **message);
/* Sends the message and releases it. NULL is ignored. */
void rpc_send(const struct rpc *, json_t *message);

/* A JSON string, in which invalid UTF-8 is replaced. */
json_t *rpc_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The same for what was captured, which is then discarded. */
json_t *rpc_take_text(struct capture *);
/* The value at a path of keys like "position.line", or NULL. */
json_t *rpc_get(const json_t *, const char *path);
/* The same for a string, or else `fallback`. */
const char *rpc_string(const json_t *, const char *path, const char *fallback);
json_int_t rpc_integer(const json_t *, const char *path, json_int_t fallback);

#endif
