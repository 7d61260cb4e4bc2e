# One target per parser, fuzz_NAME.c with the usual LLVMFuzzerTestOneInput, and
# its inputs in corpus/NAME. The target is run once over its corpus, as a test; with
# -Dfuzz=true (clang) libFuzzer can drive it, too.
fuzz_targets = [ # [name, libraries (topmost first), further files]
  ['dve', [lang_lib, base_lib], 'fuzz_model.c'],
  ['promela', [lang_lib, base_lib], 'fuzz_model.c'],
  ['pnml', [lang_lib, net_lib, ir_lib, ts_lib, base_lib], 'fuzz_model.c'],
  ['options', [options_lib, base_lib]],
  ['trail', driver_parts],
  ['diag', [base_lib]],
  ['ltl', [lang_lib, base_lib], 'fuzz_model.c'],
  ['hoa', [lang_lib, base_lib], 'fuzz_model.c'],
]
foreach t : fuzz_targets
  source = 'fuzz_' + t[0] + '.c'
  if fuzzing
    executable('fuzz_' + t[0], source, t.get(2, []), include_directories: include, link_with: t[1],
      dependencies: external, link_args: '-fsanitize=fuzzer')
  endif
  test('corpus ' + t[0],
    executable('replay_' + t[0], source, t.get(2, []), 'replay.c', include_directories: include,
      link_with: t[1], dependencies: external),
    args: [meson.current_source_dir() / 'corpus' / t[0]], suite: ['sanitize', 'fuzz'], timeout: hang_seconds)
endforeach
