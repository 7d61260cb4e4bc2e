header_text = custom_target('model_header_text', input: ['../native/embed.py', '../../include/cairn/model.h'],
  output: 'model_header_text.c',
  command: [python, '@INPUT0@', 'foreign_header_text', '@INPUT1@', '@OUTPUT@', 'foreign/header.h'])
foreign_lib = static_library('foreign', ['expressions.c', 'explain.c', 'foreign.c', 'program.c', 'shape.c', 'step.c', 'words.c', header_text],
  include_directories: include, dependencies: external, link_with: [native_lib, ts_lib])
