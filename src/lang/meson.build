lang_sources = []
lang_sources += files('claim_alphabet.c', 'claim_stutter.c', 'comparisons.c', 'condition_claim.c', 'conditions.c',
  'defines.c', 'find_word.c', 'formula.c', 'goal_parts.c', 'lang.c', 'languages.c', 'mutation.c', 'mutation_impact.c')
subdir('c')
subdir('dve')
subdir('ltl')
subdir('promela')
subdir('pnml')
# Only this layer gets libxml2's include path, which may hold an iconv.h that is not the C library's.
lang_lib = static_library('lang', lang_sources, include_directories: include, c_args: traced,
  dependencies: external + [xml.partial_dependency(compile_args: true, includes: true)],
  link_with: [foreign_lib, net_lib, ir_lib], override_options: cold)
