# Is the memory budget kept? The quick part; `make budget` runs all of it. A sanitizer's
# own memory would be counted too.
if get_option('b_sanitize') == 'none'
  test('budget', python, args: [files('run.py'), '--cairn', cairn, '--quick'], suite: ['models', 'full'], timeout: 300, priority: 10)
endif
