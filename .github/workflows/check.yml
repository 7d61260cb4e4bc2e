# The quick tests, with assertions, and the linters. See CONTRIBUTING.md.
name: check
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    # Other versions of cppcheck judge the code differently.
    container:
      image: debian:12
      options: --init
    timeout-minutes: 45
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
          fetch-depth: 0 # the linters compare with the commit in .ci/tidy-base
      - run: scripts/setup check && scripts/configure build --werror -Db_ndebug=false
      - run: make check
      - run: make style
