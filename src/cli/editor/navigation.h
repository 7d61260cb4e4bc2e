/* navigation.h - answers the requests of the Language Server Protocol about names. */
#ifndef CAIRN_CLI_EDITOR_NAVIGATION_H
#define CAIRN_CLI_EDITOR_NAVIGATION_H

#include "cli/editor/query.h"

query_fn navigation_definition, navigation_references, navigation_hover, navigation_outline,
    navigation_completion;

#endif
