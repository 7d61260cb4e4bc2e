fs = import('fs')
foreach line : fs.read('kinds.def').split('\n')
  if line.startswith('REDUCTION(')
    search_sources += files(line.split('(')[1].split(')')[0] + '.c')
  endif
endforeach
search_sources += files('accord.c', 'alone.c', 'alter.c', 'apply.c', 'reducer.c', 'choose.c', 'conflict.c', 'fold.c', 'needs.c', 'on_stack.c', 'onward.c', 'streak.c', 'present.c', 'recall.c', 'reduce.c', 'related.c', 'seen.c', 'stubborn.c', 'worth.c')
