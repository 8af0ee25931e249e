# Runs the test suite, the sanitizers and the linters, and builds the web app, on each pull request and on main.
name: tests

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      # Tests end process trees, and only an init process reaps the orphans.
      options: --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git tar
      - uses: actions/checkout@v7
        with:
          # The linter checks the files that changed since ORRERY_LINT_BASE.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: ./tests/run --ci
        env:
          ORRERY_LINT_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
          ORRERY_SEED: ${{ github.run_number }}
      # The run after a failure needs the compiled objects most.
      - if: always()
        uses: actions/cache/save@v6
        with:
          path: ~/.cache/ccache
          key: tests-${{ github.sha }}-${{ github.run_attempt }}

  # `tests/run --ci` does not compile for WebAssembly. On main, pages.yml does this.
  web-app:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:13
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git tar
      - uses: mamba-org/setup-micromamba@v3 # for g++, CMake and Python, which are newer than Debian's
        with:
          init-shell: none
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/cache/restore@v6
        with:
          path: ~/.cache/ccache
          key: page-${{ github.sha }}
          restore-keys: page-
      - run: ./labs/page
