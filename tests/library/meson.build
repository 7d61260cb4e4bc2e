# The installed library: its examples are built against it and run.
if has_library
  test('installed library', python, suite: 'cli', timeout: 120, depends: [library, archive] + pages + modules,
    args: [files('installed.py'), '--cairn', cairn, '--source', meson.project_source_root()])
endif
