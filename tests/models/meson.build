# Every model of this folder under both orders, and random ones against the oracle.
test('models', python, args: [files('run.py'), cairn, '--ways', quick ? '1' : '3'], suite: 'models', timeout: 300, priority: 20)
test('models, long', python, args: [files('run.py'), cairn], suite: ['models', 'long'], timeout: 300, priority: 20)
test('random models', python,
  args: [files('../oracle/random_dve.py'), '--cairn', cairn, '--count', (200 / few).to_string(), '--self-check'],
  env: unfilled, suite: 'models', timeout: 300, workdir: meson.current_build_dir())
