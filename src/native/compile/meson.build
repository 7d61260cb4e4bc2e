native_sources += files('apart.c', 'build.c', 'cache.c', 'cc.c', 'division.c', 'file.c', 'instant.c', 'load.c', 'run.c', 'users.c')
