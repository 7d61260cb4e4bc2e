# Of libxml2 only the headers are needed here: it is loaded when a net is read. Without them there is one clear
# error in place of nets.
lang_sources += files('audit.c', 'expressions.c', 'expressions_read.c', 'claims.c', 'colours.c', 'conditions.c', 'dialects.c', 'formula_ctl.c', 'formula_ltl.c', 'formula_state.c',
  'labels.c', 'special.c', 'workflow.c', 'instances.c', 'joins.c', 'language.c',
  'names.c', 'queries.c', 'read.c', 'sorts.c', 'terms.c', 'unfold.c', 'units.c', 'unknown.c', 'xml_tree.c')
lang_sources += xml.found() ? files('xml.c', 'xml_library.c') : files('xml_none.c')
