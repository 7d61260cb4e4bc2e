lang_sources += files('audit.c', 'expressions.c', 'expressions_read.c', 'colours.c', 'dialects.c', 'formula_ctl.c', 'formula_ltl.c', 'formula_state.c',
  'labels.c', 'workflow.c', 'instances.c', 'language.c',
  'names.c', 'queries.c', 'read.c', 'sorts.c', 'terms.c', 'unfold.c', 'xml_tree.c')
lang_sources += is_browser ? files('xml_none.c') : files('xml.c', 'xml_library.c')
