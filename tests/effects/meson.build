# Every method does what it is for.
test('effects', python, args: [files('run.py'), '--cairn', cairn], suite: 'models', timeout: 300, priority: 10)
# Every option has an effect with every engine, or is refused.
test('options of engines', python, args: [files('engines.py'), '--cairn', cairn], suite: ['cli', 'release', 'full'], timeout: 300)
# Every option of a model has an effect with every language, or it is said that it has none.
test('options of languages', python, args: [files('languages.py'), '--cairn', cairn], suite: ['cli', 'release', 'full'], timeout: 300)
