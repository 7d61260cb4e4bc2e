# Every store against `full`, on every small model.
test('stores', python, args: [files('run.py'), '--cairn', cairn], env: unfilled, suite: ['models', 'full'], timeout: 300, priority: 10)
# Estimates of what states take are near what they do take.
test('estimates', python, args: [files('../../bench/estimates.py'), '--cairn', cairn, '--most', '1.3',
  files('../effects/cycles.dve', '../effects/arrays.pml')], suite: ['models', 'release', 'full'], timeout: 120)
