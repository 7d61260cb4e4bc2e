driver_lib = static_library('driver', files(
  'checkpoint.c', 'driver.c', 'judge.c', 'plan.c', 'queries.c', 'replay.c', 'resume.c', 'runner.c',
  'system.c',
  'load/claim_names.c', 'load/loader.c', 'load/old_trail.c',
  'methods/comback.c', 'methods/methods.c', 'methods/pilot.c', 'methods/reductions.c',
  'output/outputs.c', 'output/print.c', 'output/rerun.c', 'output/target.c',
), include_directories: include, c_args: [version_flag] + traced, dependencies: external)
