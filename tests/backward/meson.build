back = executable('back', 'back.c', 'rows.c', link_with: front_end, kwargs: test_program)
backward_promela = files('again.pml', 'born.pml', 'given.pml', 'left.pml', 'no-message.pml')
backward_dve = files('alone.dve', 'common.dve', 'failing.dve', 'full.dve', 'guard.dve', 'index.dve',
  'never.dve', 'other.dve', 'same.dve', 'turns.dve')
