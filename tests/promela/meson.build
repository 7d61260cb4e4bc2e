promela_read = executable('promela_read', 'read.c', link_with: front_end, kwargs: test_program)
promela_dump = executable('promela_dump', 'dump.c', link_with: front_end, kwargs: test_program)
