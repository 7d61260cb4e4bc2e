ir_sources = [
  'backward/boxes.c', 'backward/channel_ops.c', 'backward/classify.c',
  'backward/conditions.c', 'backward/confirm.c', 'backward/count.c', 'backward/event_start.c',
  'backward/instances.c', 'backward/lifecycle.c', 'backward/paths.c', 'backward/predecessors.c',
  'backward/prepare.c', 'backward/sync.c',
  'deps/access.c', 'deps/channel_alias.c', 'deps/dynamic_access.c', 'deps/exclusive.c', 'deps/footprint.c',
  'deps/channel_access.c', 'deps/counters.c',
  'deps/guards.c', 'deps/instance_sets.c', 'deps/sequence_access.c', 'deps/slot_set.c',
  'deps/static_access.c', 'deps/step_accesses.c', 'deps/steps.c',
  'explain/channel_wait.c', 'explain/evaluate.c', 'explain/execute.c', 'explain/explain.c',
  'explain/deciding.c', 'explain/edge_index.c', 'explain/growth.c', 'explain/handlers.c',
  'explain/failing.c', 'explain/marks.c', 'explain/query.c',
  'explain/reason.c', 'explain/sentence.c',
  'layout/channels.c', 'layout/frames.c', 'layout/globals.c', 'layout/instance_constants.c',
  'layout/largest.c', 'layout/layout.c', 'layout/process_slots.c', 'layout/spawn_bounds.c', 'layout/spawn_walk.c',
  'model/actions.c', 'model/atomic.c', 'model/expr_text.c', 'model/features.c', 'model/operators.c', 'model/overflow.c',
  'model/atomic_loops.c', 'model/channel_kinds.c', 'model/fault_sites.c', 'model/fault_order.c',
  'model/hidden.c', 'model/invariants.c', 'model/monitor.c', 'model/priorities.c', 'model/shape_notes.c',
  'model/positions.c', 'model/properties.c', 'model/range.c', 'model/static_value.c', 'model/subexpr.c',
  'model/channel_family.c', 'model/conditions.c', 'model/starts.c', 'model/variable_uses.c', 'model/visit.c',
  'opt/calls.c', 'opt/clear.c', 'opt/dead.c', 'opt/merge.c',
  'opt/relevance.c', 'opt/slice.c', 'opt/stall.c', 'opt/stay.c', 'opt/unreduce.c',
  'step/dve.c', 'step/effects.c', 'step/expr.c', 'step/options.c', 'step/processes.c', 'step/promela.c', 'step/stepper.c',
  'step/changes.c', 'step/data.c', 'step/log.c',
  'symmetry/arithmetic.c', 'symmetry/edges.c', 'symmetry/encoding.c', 'symmetry/encoding_properties.c',
  'symmetry/encoding_fairness.c', 'symmetry/families.c', 'symmetry/joint.c', 'symmetry/options.c',
  'symmetry/gate.c', 'symmetry/graph.c',
  'symmetry/group.c', 'symmetry/keys.c', 'symmetry/logic.c', 'symmetry/machine.c', 'symmetry/network.c',
  'symmetry/obstacle.c', 'symmetry/propagate.c', 'symmetry/removals.c',
  'symmetry/statements.c', 'symmetry/steps.c',
  'symmetry/symmetry.c', 'symmetry/tables.c', 'symmetry/term.c', 'symmetry/values.c',
  'values/bounds.c', 'values/flatten.c',
  'values/instance_steps.c', 'values/pairs.c',
  'values/partial_state.c', 'values/result_cache.c', 'values/small_steps.c', 'values/value_set.c',

  'weak/buffers.c', 'weak/build.c', 'weak/claims.c', 'weak/fairness.c', 'weak/graph.c', 'weak/loads.c',
  'weak/dropped.c', 'weak/failing.c', 'weak/guesses.c', 'weak/init.c', 'weak/late_fences.c', 'weak/needs.c', 'weak/steps.c',
  'weak/locks.c', 'weak/places.c', 'weak/roles.c', 'weak/views.c', 'weak/weak.c', 'weak/write_backs.c',
]
# backward/, step/ and values/ run during the search, the other folders only before it.
ir_hot_sources = []
ir_cold_sources = []
foreach source : ir_sources
  if source.startswith('backward/') or source.startswith('step/') or source.startswith('values/')
    ir_hot_sources += source
  else
    ir_cold_sources += source
  endif
endforeach
ir_hot = static_library('ir_hot', ir_hot_sources, include_directories: include, c_args: traced, dependencies: external, build_by_default: false)
ir_lib = static_library('ir', ir_cold_sources, objects: ir_hot.extract_all_objects(recursive: false),
  include_directories: include, c_args: traced, dependencies: external, override_options: cold)
