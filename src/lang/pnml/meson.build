# Of libxml2 only the headers are needed here: it is loaded when a net is read. Without them there is one clear
# error in place of nets.
lang_sources += files('audit.c', 'expressions.c', 'expressions_read.c', 'colours.c', 'dialects.c', 'formula_ctl.c', 'formula_ltl.c', 'formula_state.c',
  'labels.c', 'workflow.c', 'instances.c', 'language.c',
  'names.c', 'queries.c', 'read.c', 'sorts.c', 'terms.c', 'unfold.c', 'xml_tree.c')
lang_sources += xml.found() ? files('xml.c', 'xml_library.c') : files('xml_none.c')
