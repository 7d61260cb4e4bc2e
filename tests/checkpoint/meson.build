# Searches that are killed go on as if nobody had disturbed them; see make checkpoint for many.
test('checkpoint', python, args: [files('run.py'), '--cairn', cairn, '--few'], suite: 'models', timeout: 600,
  priority: 30)
test('checkpoint, long', python, args: [files('run.py'), '--cairn', cairn], suite: ['models', 'long'], timeout: 600,
  priority: 30)
