transport_lib = static_library('transport', files('heartbeat.c', 'pool.c', 'ranks.c', 'transport.c'), include_directories: include,
  dependencies: external)
