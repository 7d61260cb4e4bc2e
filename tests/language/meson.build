# cairn with another list of languages: one of them, in the test, has no ir.
counters = executable('cairn-counters', 'counters.c', '../../src/cli/main.c', c_args: version_flag,
  include_directories: include, dependencies: external,
  link_with: program_parts)
