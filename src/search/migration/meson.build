search_sources += files('copy.c', 'curve.c', 'estimate.c', 'move.c', 'sample.c', 'to_sorted.c', 'trials.c', 'trigger.c')
