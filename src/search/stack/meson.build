search_sources += files('on_stack.c', 'pile.c', 'stack.c')
