native_sources += files('apart.c', 'build.c', 'cache.c', 'cc.c', 'file.c', 'instant.c', 'load.c', 'run.c', 'users.c')
native_sources += is_browser ? [] : files('arm.c')
