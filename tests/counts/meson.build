# Counts of real models; `make counts` runs the larger ones.
test('counts', python, args: [files('run.py'), '--cairn', cairn, '--most', '50000', '--cc-some', '10',
  '--move-after', '1000', '--move-most', '50000'],
  env: unfilled, suite: 'counts', timeout: 900, priority: 20)
test('counts, long', python, args: [files('run.py'), '--cairn', cairn, '--most', '200000', '--cc-some', '10',
  '--move-after', '1000', '--move-most', '50000'],
  env: unfilled, suite: ['counts', 'long'], timeout: 900, priority: 20)
test('orders', python, args: [files('orders.py'), '--cairn', cairn, '--most', '10000', '--lean', '2000', '--part', '9'],
  env: unfilled, suite: 'counts', timeout: 900)
