# These run during the search. The interpreter reserves megabytes of stack in each call, and uses little of it.
native_hot = static_library('native_hot', files('native.c', 'fragments.c', 'journal.c', 'untracked.c', 'untracked_chunks.c', 'untracked_names.c',
  'untracked_ranges.c', 'interpret/fixed.c',
  'interpret/instances.c', 'interpret/interpret.c', 'interpret/view.c'), include_directories: include,
  c_args: cc.get_supported_arguments('-fno-stack-clash-protection', '-fno-stack-check', '-fno-strict-aliasing'),
  dependencies: external, build_by_default: false)
native_sources = [files('imports.c', 'pan_names.c', 'fragments_text.c', 'starts.c')]
subdir('compile')
subdir('emit')
native_lib = static_library('native', native_sources, objects: native_hot.extract_all_objects(recursive: false),
  c_args: tcc.found() ? [] : ['-DCAIRN_WITHOUT_TCC'],
  include_directories: include, dependencies: external, override_options: cold)
