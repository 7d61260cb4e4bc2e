fs = import('fs')
search_sources = []
foreach line : fs.read('engines.def').split('\n')
  if line.startswith('ENGINE(')
    search_sources += files(line.split('(')[1].split(')')[0] + '.c')
  endif
endforeach
search_sources += files('engine.c', 'fair.c', 'limits.c', 'names.c', 'order.c', 'paint.c', 'region.c', 'rules.c', 'rules_ask.c', 'rules_text.c', 'save.c', 'search.c', 'step.c', 'stop.c')
foreach room : ['error', 'forget', 'frontier', 'measure', 'move', 'reduce', 'stack', 'tree']
  subdir(room)
endforeach
search_lib = static_library('search', search_sources, include_directories: include, dependencies: external)
