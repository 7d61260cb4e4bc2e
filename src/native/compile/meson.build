native_sources += files('build.c', 'cache.c', 'cc.c', 'instant.c', 'load.c', 'users.c')
native_sources += is_browser ? [] : files('arm.c')
