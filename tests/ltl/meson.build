words = executable('words', 'words.c', 'naive.c', link_with: front_end, kwargs: test_program)
conditions = executable('conditions', 'conditions.c', 'naive.c', link_with: front_end, kwargs: test_program)
sizes = executable('sizes', 'sizes.c', link_with: front_end, kwargs: test_program)
verdict = executable('verdict', 'verdict.c', link_with: front_end, kwargs: test_program)
