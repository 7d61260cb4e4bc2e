library_lib = static_library('library', files(
  'errors.c', 'library.c', 'results.c', 'steps.c',
), include_directories: include, c_args: version_flag, dependencies: external, override_options: cold)
if not has_library
  subdir_done()
endif

# libcairn.so and libcairn.a: the driver and the layers below it, and nothing can be seen of them but what
# include/cairn/cairn.h promises. ABI: as in that header and in cairn.map.
abi = '1'
parts = [library_lib] + driver_parts
# The archive of libtcc is made for programs: see libtcc.c.
tcc_path = run_command(cc.cmd_array(), '-print-file-name=libtcc.a', check: true).stdout().strip()
if tcc_path.startswith('/')
  tcc_shared = custom_target('tcc_shared', output: 'libtcc_shared.a',
    command: [find_program('objcopy'), '--redefine-sym', 'stdout=cairn_tcc_stdout', '--redefine-sym',
      'stderr=cairn_tcc_stderr', '--redefine-sym', 'environ=cairn_tcc_environ', tcc_path, '@OUTPUT@'])
  shared_needs = [xxhash, gmp, jansson, threads, dl, math]
else
  tcc_shared = []
  shared_needs = [tcc, xxhash, gmp, jansson, threads, dl, math]
endif
# It stays loaded: threads that are still there have a timer and a destructor of it (base/guard.c).
map = meson.current_source_dir() / 'cairn.map'
library = shared_library('cairn', 'libtcc.c', soversion: abi, include_directories: include, link_whole: parts,
  link_with: tcc_shared, link_args: ['-Wl,--version-script=' + map, '-Wl,-z,nodelete'], link_depends: map, dependencies: shared_needs,
  install: true, install_dir: 'lib')
archive = custom_target('libcairn.a', output: 'libcairn.a', command: [files('archive'), '@OUTPUT@', parts],
  depends: parts, install: true, install_dir: 'lib')
configure_file(input: 'cairn.pc.in', output: 'cairn.pc', install_dir: 'lib/pkgconfig',
  configuration: {'prefix': get_option('prefix'), 'version': meson.project_version()})
