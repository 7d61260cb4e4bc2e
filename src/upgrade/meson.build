upgrade_lib = static_library('upgrade', files(
  'c_numbers.c', 'corrections.c', 'old_checkpoint.c', 'old_trail.c',
), include_directories: include, c_args: traced, dependencies: external, override_options: cold)
