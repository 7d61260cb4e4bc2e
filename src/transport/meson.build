transport_lib = static_library('transport', files('pool.c', 'transport.c'), include_directories: include,
  dependencies: external)
