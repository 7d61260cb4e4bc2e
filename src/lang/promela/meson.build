lang_sources += files('language.c', 'promela.c', 'varied.c')
foreach room : ['flow', 'index', 'lower', 'parse', 'text']
  subdir(room)
endforeach
