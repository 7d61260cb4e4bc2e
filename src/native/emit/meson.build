native_sources += files(
  'emit.c',
  'backward/array_writes.c', 'backward/channel_ops.c', 'backward/dispatch.c', 'backward/instances.c',
  'backward/inverse.c', 'backward/pairs.c', 'backward/predecessors.c', 'backward/slots.c', 'backward/solve.c',
  'common/c_calls.c', 'common/channel_ops.c', 'common/channels.c', 'common/checks.c', 'common/effect.c',
  'common/expr.c', 'common/frames.c', 'common/process_expr.c', 'common/runtime_text.c',
  'common/shared_cases.c', 'common/shared_values.c', 'common/tables.c', 'common/text.c', 'common/trace.c', 'common/write.c',
  'dynamic/determinism.c', 'dynamic/instances.c', 'dynamic/next_state.c',
  'dynamic/loop_code.c', 'dynamic/loops.c', 'dynamic/meeting.c', 'dynamic/numbering.c', 'dynamic/successor.c',
  'dynamic/process.c', 'dynamic/start.c', 'dynamic/step.c',
  'static/event.c', 'static/sync.c',
)
