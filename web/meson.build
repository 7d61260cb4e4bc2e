# The program in WebAssembly, with the JavaScript that loads it. scripts/web configures this build.
executable('cairn', '../src/cli/main.c', name_suffix: 'mjs', c_args: version_flag, include_directories: include,
  link_with: [cli_lib] + driver_parts,
  link_args: [
    '-O2', '-sDEFAULT_TO_CXX=0', '-sENVIRONMENT=web,worker',
    # The program compresses better if large functions stay out of their only caller.
    '-sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=20',
    # The stack comes first, so that an overflow leaves the memory and traps. That must therefore end before 4 GiB.
    '-sSTACK_SIZE=16MB', '-Wl,--stack-first', '-sINITIAL_MEMORY=24MB', '-sALLOW_MEMORY_GROWTH', '-sMAXIMUM_MEMORY=3840MB',
    '-sINVOKE_RUN=0', '-sEXIT_RUNTIME', '-sEXPORTED_FUNCTIONS=_main,_browser_print_options,_clock_request_stop',
    '-sEXPORTED_RUNTIME_METHODS=callMain,ccall,ENV,FS,TTY', '-sDYNAMIC_EXECUTION=0'])
