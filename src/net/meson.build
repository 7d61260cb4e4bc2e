net_lib = static_library('net',
  files('backward.c', 'change.c', 'conditions.c', 'conserve.c', 'control.c', 'disabled.c', 'explain.c', 'farkas.c', 'final.c', 'fire.c', 'layout.c', 'marking.c', 'model.c', 'pump.c', 'query.c', 'stepper.c', 'survey.c', 'tables.c', 'terminal.c', 'trim.c',
    'decide/audit.c', 'decide/ctl.c', 'decide/distance.c', 'decide/equation.c', 'decide/facts.c', 'decide/goals.c',
    'decide/invariants.c', 'decide/local.c', 'decide/near.c', 'decide/samples.c', 'decide/simplify.c',
    'decide/slice.c', 'decide/smtlib.c', 'decide/solver.c', 'decide/walker.c', 'decide/workflow.c'),
  include_directories: include, c_args: traced, dependencies: external)
