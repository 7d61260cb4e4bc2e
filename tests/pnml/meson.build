# Random nets against an explorer that only knows the definition; real nets and formulas
# against the shared tables (skipped where those are absent). `make nets` runs all of them.
if xml.found()
  test('random nets', python, args: [files('random_nets.py'), '--cairn', cairn, '--count', (100 / few).to_string()], suite: 'models',
    timeout: 300)
  test('special nets', python, args: [files('special_nets.py'), '--cairn', cairn, '--count', quick ? '10' : (60 / few).to_string()], suite: 'models', timeout: 300)
  test('special nets as sets', python, args: [files('special_nets.py'), '--cairn', cairn, '--symbolic', '--count', few == 1 ? '100' : '12'],
    suite: 'models', timeout: 300)
  test('net techniques', python, args: [files('techniques.py'), '--cairn', cairn, '--count', quick ? '40' : (200 / few).to_string()],
    suite: 'models', timeout: 300)
  test('net temporal formulas', python,
    args: [files('techniques.py'), '--cairn', cairn, '--temporal', '--count', quick or few > 1 ? '15' : '100'], suite: 'models', timeout: 300)
  test('net examinations on sets', python,
    args: [files('examinations.py'), '--cairn', cairn, '--count', quick or few > 1 ? '15' : '100'], suite: 'models', timeout: 300)
  test('net CTL', python, args: [files('contest.py'), '--cairn', cairn, '--only', 'ctl', quick or few > 1 ? ['CSRepetitions', 'Eratosthenes'] : []],
    suite: 'counts', timeout: 300)
  test('net questions', python, args: [files('questions.py'), '--cairn', cairn, '--most', '500'], suite: 'counts', timeout: 300)
  test('net counts', python, args: [files('counts.py'), '--cairn', cairn, '--most', '30000'],
    suite: 'counts', timeout: 300)
  test('net formulas', python, args: [files('formulas.py'), '--cairn', cairn, '--most', '2000'],
    suite: 'counts', timeout: 300)
endif
