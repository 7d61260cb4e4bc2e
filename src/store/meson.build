fs = import('fs')
store_sources = []
foreach line : fs.read('kinds.def').split('\n')
  if line.startswith('STORE(') and not (is_browser and line == 'STORE(sorted)')
    store_sources += files(line.split('(')[1].split(')')[0] + '.c')
  endif
endforeach
store_sources += files('automaton_nodes.c', 'rows.c', 'store.c')
foreach room : ['back', 'bits', 'cleary', 'full', 'index', 'parts', 'arrays', 'values', 'runs']
  subdir(room)
endforeach
store_lib = static_library('store', store_sources, include_directories: include, dependencies: external,
  c_args: is_browser ? ['-DSTORE_WITHOUT_SORTED'] : [])
