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
tcc_path = run_command(cc.cmd_array(), '-print-file-name=libtcc.a', check: false).stdout().strip()
if tcc.found() and tcc_path.startswith('/') and not is_macos
  tcc_shared = custom_target('tcc_shared', output: 'libtcc_shared.a',
    command: [find_program('objcopy'), '--redefine-sym', 'stdout=cairn_tcc_stdout', '--redefine-sym',
      'stderr=cairn_tcc_stderr', '--redefine-sym', 'environ=cairn_tcc_environ', tcc_path, '@OUTPUT@'])
  shared_needs = {'sources': 'libtcc.c', 'link_with': tcc_shared, 'dependencies': [xxhash, gmp, jansson, pcre2, zstd] + c_library}
else
  shared_needs = {'dependencies': external}
endif
# It stays loaded: threads that are still there have a timer and a destructor of it (base/guard.c).
# Apple's linker has neither option. There, -fvisibility hides the names, and thread-local variables keep it loaded.
map = meson.current_source_dir() / 'cairn.map'
library = shared_library('cairn', soversion: abi, include_directories: include, link_whole: parts,
  link_args: is_macos ? [] : ['-Wl,--version-script=' + map, '-Wl,-z,nodelete'], link_depends: map,
  install: true, install_dir: 'lib', kwargs: shared_needs)
archive = custom_target('libcairn.a', output: 'libcairn.a',
  command: [files('archive'), host_machine.system(), '@OUTPUT@', parts], depends: parts, install: true, install_dir: 'lib')

private_libraries = []
foreach name, is_linked : {'tcc': tcc.found(), 'xxhash': true, 'gmp': true, 'jansson': true, 'pcre2-8': true, 'zstd': true,
    'dl': dl.found(), 'm': math.found(), 'rt': rt.found(), 'iconv': iconv.type_name() != 'builtin'}
  private_libraries += is_linked ? ['-l' + name] : []
endforeach
# pkg-config splits flags as a shell does.
escaped_prefix = get_option('prefix')
foreach special : ['\\', ' ', '\'', '"', '#']
  escaped_prefix = escaped_prefix.replace(special, '\\' + special)
endforeach
configure_file(input: 'cairn.pc.in', output: 'cairn.pc', install_dir: 'lib/pkgconfig',
  configuration: {'prefix': escaped_prefix, 'version': meson.project_version(), 'private': ' '.join(private_libraries)})
