search_sources += files('copy.c', 'curve.c', 'estimate.c', 'move.c', 'pilot.c', 'sample.c', 'trigger.c')
