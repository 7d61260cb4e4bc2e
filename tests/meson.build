# Suites: unit (one program per module), models, counts and cli (the whole program), structure (layers and sizes of the
# source), lint (formatting, cppcheck, flake8, mypy).
# A second suite limits where a test runs: `full` not in `make check`, `release` not under the sanitizers, `long` only
# in `make check-all`. `counts` runs only on the release build. See docs/internals/testing.md.
# The higher `priority`, the earlier a test begins: the longest come first, so that none is left over at the end.
# Random tests divide their sample size by `few`: they take all of it on the release build, a quarter under the
# sanitizers, which are three to ten times slower, and an eighth in `make check`.
few = get_option('b_sanitize') == 'none' ? 1 : 4
if quick
  few = 8
endif
# Meson has the C library fill what is allocated: of libtcc a MiB for each model, most of which it never uses, a quarter of the
# time of a small search. Those that search thousands of small models leave that to unit, models, cli and the sanitizers.
unfilled = ['MALLOC_PERTURB_=0']
# The automatic plan would otherwise depend on the machine's cores. Tests of threads ask for them.
add_test_setup('default', env: ['CAIRN_CPUS=1'], is_default: true)
subdir('unit')
subdir('models')
subdir('counts')
subdir('cli')
subdir('editor')
subdir('library')
subdir('fuzz')
subdir('stores')
subdir('truth')
subdir('budget')
subdir('promela')
subdir('language')
subdir('pnml')
subdir('ltl')
subdir('soundness')
subdir('backward')
subdir('effects')
subdir('checkpoint')
subdir('compat')
subdir('faults')
subdir('audit')
subdir('docs')

root = meson.project_source_root()
build = meson.project_build_root()
tools = root / 'tools'
foreach name, argument : {'floors': [root, build], 'cycles': build, 'map': root, 'lengths': root}
  test(name, python, args: [tools / name + '.py', argument], suite: 'structure')
  test(name + '-selftest', python, args: [tools / name + '.py', '--selftest'], suite: 'structure')
endforeach
test('prefetch', python, args: files('tools/prefetch.py'), suite: 'structure')
test('check-selftest', python, args: [tools / 'check.py', '--selftest'], suite: 'structure')
# clang-tidy can take minutes, so it is no test: `make lint` runs it.
foreach name : ['format', 'cppcheck']
  test(name, python, args: [tools / 'lint.py', name, root, build], suite: 'lint', timeout: 900, priority: 40)
endforeach
test('python', python, args: [tools / 'lint_python.py', root], suite: 'lint', timeout: 300)
test('linters', python, args: files('tools/linters.py'), suite: 'lint', timeout: 300)
test('mutants', python, args: [tools / 'mutants.py', '--check'], suite: 'structure', timeout: 300)
