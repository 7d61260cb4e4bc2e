store_sources += files('blocks.c', 'pages.c', 'tape.c')
if not is_browser
  store_sources += files('collector.c', 'compression.c', 'gaps.c', 'key_list.c', 'keys.c', 'merge.c',
    'reader.c', 'resolve.c', 'run.c', 'runs.c', 'saved.c', 'sort.c', 'writer.c')
endif
