truth = executable('truth', 'truth.c', link_with: front_end + back_end, kwargs: test_program)
