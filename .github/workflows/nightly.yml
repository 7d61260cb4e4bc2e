# `make check-all`, in shards. See tests/README.md.
name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  check-all:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --privileged # the tests of clusters and of a minimal Debian make namespaces
    timeout-minutes: 240
    env:
      CAIRN_WERROR: 1
    steps:
      - name: Install Git and Make
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: scripts/setup
      - run: make public-models
      - run: micromamba create -q -y -p /opt/code-server -c conda-forge code-server
      - run: make check-all SHARD=${{ matrix.shard }}/6 TIME=200m
        env:
          CODE_SERVER: /opt/code-server/bin/code-server
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.shard }}
          path: build/check-all/*.log
