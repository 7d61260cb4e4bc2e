wraps = []
foreach name : ['ir_control', 'ir_access', 'dead_begin', 'dead_read_starts', 'ir_may_remove_ended', 'network_check_handshakes',
    'ir_may_stall', 'variants_take_brief', 'checkpoint_begin', 'ir_stepper', 'symbolic_open', 'symbolic_close',
    'search_result_serialize', 'fair_steps_mark', 'walk_begin', 'ir_clear_dead', 'vacuity_test', 'runs_fire_all',
    'changes_find', 'changes_drop_one_way', 'ranking_should_give_up', 'space_continue', 'cycles_find',
    'invariants_refute', 'net_audit_unreachable']
  wraps += '-Wl,--wrap=' + name
endforeach
faulty = executable('faulty', 'faulty.c', objects: cairn.extract_all_objects(recursive: false), include_directories: include,
  link_args: wraps, link_with: program_parts, dependencies: external, build_by_default: can_wrap)
