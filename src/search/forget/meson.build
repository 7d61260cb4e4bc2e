fs = import('fs')
foreach line : fs.read('kinds.def').split('\n')
  if line.startswith('FORGET(')
    search_sources += files(line.split('(')[1].split(')')[0] + '.c')
  endif
endforeach
search_sources += files('candidates.c', 'counters.c', 'first.c', 'forget.c', 'marks.c', 'once.c', 'shortage.c', 'strategy.c')
