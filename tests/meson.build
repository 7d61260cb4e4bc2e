# Builds the test programs, and makes a test of each part of each row of suite.txt. Parts and tags become suites.
fs = import('fs')
root = meson.project_source_root()
build = meson.project_build_root()
tools = root / 'tools'
# No result may depend on the machine's cores, its speed or an installed Spin.
fixed = ['CAIRN_CPUS=1', 'CAIRN_CLOCK=work', 'CAIRN_SCALE=1', 'CAIRN_NO_SPIN=1', 'CAIRN_SOURCE=' + root]
fixed += 'CAIRN_LAYER=' + system_layer
# These limits only end a test that hangs. The largest samples of the part `long` take a slow machine over half an hour.
hang_seconds = 1200
long_hang_seconds = 3600
test_program = {'include_directories': include, 'dependencies': external, 'override_options': cold}
front_end = [lang_lib, foreign_lib, native_lib, ir_lib, net_lib, ts_lib, base_lib]
back_end = [search_lib, store_lib, ts_lib, base_lib]
cli = ['--cairn', cairn, '--source', root]
# These programs replace functions with the option --wrap, which Apple's linker lacks.
can_wrap = not is_macos
wrapping = ['@faulty', '@formulas', '@soundness']

foreach folder : ['unit', 'fuzz', 'truth', 'promela', 'language', 'ltl', 'soundness', 'backward', 'audit']
  subdir(folder)
endforeach

parts = ['quick', 'full', 'sanitize', 'long']
marks = {'full': '\n@large', 'long': '\n@huge'} # of cli/harness.py
product = modules + (has_library ? [library, archive] + pages : [])
foreach line : fs.read('suite.txt').split('\n')
  if line == '' or line.startswith('#') or (line.contains('@library') and not has_library)
    continue
  endif
  row = line.split('|')
  runs = []
  foreach i : range(parts.length())
    cell = row[1].split()[i]
    name = row[0].strip()
    if cell.contains('/')
      seed = cell.contains('@') ? '@' + cell.split('@')[1] : ''
      runs += [[name + ' (sample)', parts[i], cell.split('/')[0] + seed], [name, parts[i], '(' + cell.split('/')[1] + ')']]
    else
      runs += [[name, parts[i], cell]]
    endif
  endforeach
  foreach run : runs
    part = run[1]
    cell = run[2]
    sample = cell.strip('()').split('@')
    size = sample[0]
    assert(size == '-' or cell.contains('@') == row[3].contains('%s'), 'suite.txt: %s and @SEED go together: ' + line)
    suites = [part] + row[2].split() + (cell.startswith('(') ? ['deferred'] : [])
    is_wanted = size != '-'
    # Meson has the C library fill what is allocated, which takes a quarter of the time of a tiny search.
    env = fixed + (part == 'quick' and size == 'x' ? [] : ['MALLOC_PERTURB_=0'])
    program = []
    args = []
    foreach word : row[3].replace('%n', size).replace('%s', sample[-1]).split()
      is_wanted = is_wanted and (can_wrap or word not in wrapping)
      if program.length() == 0 and word.contains('=')
        env += word
      elif word.endswith('.py')
        program += python
        args += word.startswith('cli/') ? files('cli/run.py', word) : files(word)
        if part in marks and row[3].contains('%p') and fs.read(word).contains('main(globals())')
          is_wanted = is_wanted and fs.read(word).contains(marks[part])
        endif
      elif program.length() == 0
        program += get_variable(word.substring(1))
      elif word.startswith('@')
        args += get_variable(word.substring(1))
      else
        args += word.startswith('./') ? root + word.substring(1) : word.replace('%p', part.replace('sanitize', 'quick'))
      endif
    endforeach
    needs = part in marks or row[2].contains('structure') ? product : []
    needs += part == 'full' and has_library ? standalone : []
    if is_wanted
      test(run[0], program[0], args: args, env: env, suite: suites,
        timeout: part == 'long' ? long_hang_seconds : hang_seconds, depends: needs, priority: 1)
    endif
  endforeach
endforeach

if not can_wrap
  test('wrapped', python, args: ['-c', 'print("SKIP the linker lacks --wrap"); exit(77)'], suite: parts)
endif

foreach name : ['floors', 'cycles', 'map', 'lengths', 'check']
  test(name + '-selftest', python, args: [tools / name + '.py', '--selftest'], suite: 'lint', timeout: hang_seconds)
endforeach
# clang-tidy can take minutes, so it is no test: `make lint` runs it.
foreach name : ['cppcheck', 'format']
  test(name, python, args: [tools / 'lint.py', name, root, build], suite: 'lint', timeout: hang_seconds)
endforeach
test('python', python, args: [tools / 'lint_python.py', root], suite: 'lint', timeout: hang_seconds)
test('linters', python, args: files('tools/linters.py'), suite: ['full', 'structure'], timeout: hang_seconds)
