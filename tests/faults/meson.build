# Inputs that invite a false "verified" or a crash.
test('faults', python, args: [files('run.py'), cairn], suite: 'cli', timeout: 600, priority: 30)
test('proofs', python, args: [files('run.py'), cairn, '--table', files('proofs.tsv')], suite: 'cli', timeout: 120)
test('cli-soundness', python,
  args: [files('../cli/soundness.py'), cli_args], suite: 'cli', timeout: 300)
random_verdicts = files('../promela/random_verdicts.py')
test('promela verdicts', python, args: [random_verdicts, '--cairn', cairn, '--first', '115', '--count', few == 1 ? '210' : '15'],
  env: unfilled, suite: 'models', timeout: 600, priority: 10)
test('promela fair merge facts', python, args: [random_verdicts, '--cairn', cairn, '--facts', '--count', few == 1 ? '50' : '8'],
  env: unfilled, suite: 'models', timeout: 600, priority: 10)
test('promela plan', python, args: [random_verdicts, '--cairn', cairn, '--plan', '--count', few == 1 ? '80' : '10'],
  env: unfilled, suite: 'models', timeout: 600, priority: 10)
test('promela plan with threads', python, args: [random_verdicts, '--cairn', cairn, '--plan', '--count', few == 1 ? '30' : '10'],
  env: ['CAIRN_CPUS=4'], suite: 'models', timeout: 600, priority: 10)
test('promela plan of reference models', python,
  args: [files('../promela/plan.py'), '--cairn', cairn, '--most', '3000', '--after', '20'], suite: 'counts', timeout: 600, priority: 10)
# Seed 5 forces its fallback by a memory budget that the sanitizers alone would fill.
test('promela fallbacks', python,
  args: [random_verdicts, '--cairn', cairn, '--fallbacks', '--first', few == 1 ? '1' : '6', '--count', few == 1 ? '28' : '6'],
  env: unfilled, suite: 'models', timeout: 600, priority: 10)
