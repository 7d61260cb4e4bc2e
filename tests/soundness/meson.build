cheap = ['-Wl,--wrap=budget_map,--wrap=budget_unmap,--wrap=budget_peak_resident'] # see regions.c
wrapping_program = test_program + {'build_by_default': can_wrap}
systems = [static_library('systems', 'combination.c', 'control.c', 'resumed.c', 'seeds.c', 'system.c', 'table.c',
  kwargs: test_program)] + back_end
soundness = executable('soundness', 'judge.c', 'regions.c', 'soundness.c', link_with: systems, link_args: cheap, kwargs: wrapping_program)
reductions = executable('reductions', 'plain.c', 'reductions.c', link_with: systems, kwargs: test_program)
cycles = executable('cycles', 'cycles.c', link_with: systems, kwargs: test_program)
formulas = executable('formulas', 'formulas.c', 'regions.c', '../ltl/naive.c', link_with: systems + front_end,
  link_args: cheap, kwargs: wrapping_program)
pressure = executable('pressure', 'pressure.c', '../toy.c', '../unit/search_graph.c', link_with: systems, kwargs: test_program)
trusting = executable('trusting', 'trusting.c', objects: soundness.extract_all_objects(recursive: false),
  link_args: cheap + ['-Wl,--wrap=worker_mark_of'], link_with: systems, kwargs: wrapping_program)
if can_wrap
  test('a trusting proviso is caught', find_program('sh'), suite: 'full', env: fixed, timeout: hang_seconds,
    args: ['-c', '"$0" -p 5 -w 1 -n 20000 -c bfs/full/none/por | grep "^FAIL: seed.*verified without a reason"', trusting])
endif

por_models = [root / 'models', root / 'tests/models']
foreach name : ['atomic-loop-hides-violation', 'channel-variable-cuts-no-cycle', 'local-goto-loop-small',
    'receiver-loop-hides-violation', 'sorted-send-cuts-no-cycle', 'xr-and-escape-of-sender', 'xs-and-initialiser',
    'xs-and-nempty-inside-atomic']
  por_models += files('../faults/inputs' / name + '.pml')
endforeach
