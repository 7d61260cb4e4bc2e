/* topics.h - the pages of the manual that `cairn help TOPIC` prints. tools/topics.py generates
 * their definition. */
#ifndef CAIRN_CLI_HELP_TOPICS_H
#define CAIRN_CLI_HELP_TOPICS_H

struct topic {
  const char *name, *text;
};

/* The last has no name. */
extern const struct topic topics[];

#endif
