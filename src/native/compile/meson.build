native_sources += files('apart.c', 'arm.c', 'build.c', 'cache.c', 'cc.c', 'file.c', 'instant.c', 'load.c', 'run.c', 'users.c')
