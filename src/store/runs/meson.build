store_sources += files('blocks.c', 'collector.c', 'gaps.c', 'key_list.c', 'keys.c', 'merge.c',
  'pages.c', 'reader.c', 'resolve.c', 'run.c', 'runs.c', 'saved.c', 'sort.c', 'writer.c')
