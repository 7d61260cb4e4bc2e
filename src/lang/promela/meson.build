lang_sources += files('language.c', 'promela.c', 'varied.c')
foreach room : ['flow', 'lower', 'parse', 'text']
  subdir(room)
endforeach
