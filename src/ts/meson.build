ts_lib = static_library('ts', files(
  'assuming.c', 'before.c', 'claim.c', 'codec.c', 'control.c', 'facts.c', 'forward.c', 'hash.c', 'independence.c', 'list.c',
  'movers.c', 'observed.c', 'pack.c', 'patch.c', 'paths.c', 'describe/profile.c', 'quotient.c', 'sets.c', 'symmetry.c', 'ts.c',
  'unmatched.c', 'words.c', 'drawn.c', 'reductions.c', 'samples.c', 'survey.c', 'stepper.c', 'recorder.c',
  'restricted.c',
  'check/dependence.c', 'check/diamond.c', 'check/layout.c', 'check/merge_dead.c', 'check/self_check.c',
  'check/checker.c', 'check/commutation.c', 'check/fingerprints.c', 'check/persistence.c', 'check/por_check.c',
  'check/fair_check.c', 'check/join_check.c',
  'check/symmetry_check.c', 'check/audit.c', 'check/lockstep.c', 'check/real_sets.c',
  'describe/explain.c', 'describe/inside.c', 'describe/value.c', 'describe/wording.c',
  'product/backward.c', 'product/claim_sccs.c', 'product/claim_steps.c', 'product/cycle_proviso.c',
  'product/invariant.c', 'product/open.c',
  'product/product.c', 'product/shape.c',
), include_directories: include, dependencies: external)
