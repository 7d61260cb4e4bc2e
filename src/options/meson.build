options_lib = static_library('options', files(
  'conflicts.c', 'errors.c', 'method_names.c', 'options.c', 'settings.c', 'shell_quote.c', 'spin_words.c',
  'arguments.c',
), include_directories: include, c_args: traced, dependencies: external, override_options: cold)
