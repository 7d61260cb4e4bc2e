# Builds and tests the archive of `make dist` for each system. See docs/start/install.md.
name: dist
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The program may need a C library as new as the one that it was built with.
    container:
      image: debian:12
      options: --init
    timeout-minutes: 60
    steps:
      - name: Install Git and Make
        run: |
          sed -i 's/^Types: deb$/Types: deb deb-src/' /etc/apt/sources.list.d/debian.sources
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - run: make dist
      - run: tests/platforms/archive.py build/cairn-*.tar.gz
      - run: make check
      - run: make dist-sources
      - uses: actions/upload-artifact@v7
        with:
          name: cairn-linux-${{ runner.arch }}
          path: build/cairn-*.tar.gz
          if-no-files-found: error
  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: scripts/setup --list brew build | xargs brew install
      - run: make dist
      - run: tests/platforms/archive.py build/cairn-*.tar.gz
      - run: make dist-sources
      - uses: actions/upload-artifact@v7
        with:
          name: cairn-macos-${{ runner.arch }}
          path: build/cairn-*.tar.gz
          if-no-files-found: error
