fs = import('fs')
search_sources = files('engine.c', 'explore.c', 'polling.c', 'names.c', 'order.c', 'rules.c', 'rules_text.c', 'run.c', 'save.c', 'search.c', 'statistics.c', 'spill.c', 'step.c', 'stop.c')
foreach room : ['cycles', 'error', 'forget', 'frontier', 'measure', 'migration', 'nodes', 'parallel', 'reduce', 'shorten', 'stack', 'symbolic', 'tree']
  subdir(room)
endforeach
search_lib = static_library('search', search_sources, include_directories: include, link_with: transport_lib,
  dependencies: external)
