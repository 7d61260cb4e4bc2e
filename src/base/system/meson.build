system_layer = get_option('system')
if system_layer == 'auto'
  system_layer = host_machine.system() == 'linux' ? 'linux' : 'posix'
endif
system_sources = files('libc.c', 'sort.c', system_layer + '.c')
if is_browser
  system_sources += files('wasm.c', 'no_symbols.c')
else
  system_sources += files(is_macos ? ['macho.c', 'no_symbols.c'] : ['elf.c', 'elf_endings.c', 'elf_loaded.c'])
  system_sources += files(system_layer + '_machine.c', 'gmp_big.c')
endif

# macOS has another name for st_mtim. Its setjmp() makes system calls, and its longjmp() sets the signal mask.
if is_macos
  add_project_arguments('-Dst_mtim=st_mtimespec', '-Dsetjmp=_setjmp', '-Dlongjmp=_longjmp', language: 'c')
endif
# Enumerations name plain numbers here. A recent Clang's -Wconversion objects to using them with a double.
if cc.get_id() != 'gcc'
  add_project_arguments(cc.get_supported_arguments('-Wno-enum-float-conversion'), language: 'c')
endif
