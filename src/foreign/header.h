/* header.h - the text of include/cairn/model.h, embedded at build time. */
#ifndef CAIRN_FOREIGN_HEADER_H
#define CAIRN_FOREIGN_HEADER_H

extern const char foreign_header_text[];

#endif
