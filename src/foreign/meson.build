foreign_lib = static_library('foreign', ['expressions.c', 'explain.c', 'foreign.c', 'program.c', 'shape.c', 'step.c', 'words.c'],
  include_directories: include, dependencies: external, link_with: [native_lib, ts_lib])
