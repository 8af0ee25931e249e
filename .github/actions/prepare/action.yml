name: prepare
description: Gives a Debian container the tools, the upstream test data and the compiler cache that tests/run needs.

runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3 # for g++, CMake and Python, which are newer than Debian's
      with:
        init-shell: none
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - uses: actions/setup-go@v6
      with:
        go-version: '1.27'
        cache: false
    - uses: actions/checkout@v7
      with:
        repository: etcd-io/raft
        ref: b867cf13f6bc0dae21204302df97bc2355c3af55 # v3.7.0
        path: build/upstream/raft
        persist-credentials: false
    - uses: actions/checkout@v7
      with:
        repository: anishathalye/porcupine
        ref: 97cd067defd99df172053ba7f4ca5bbae57fe446 # v1.3.1
        path: build/upstream/porcupine
        persist-credentials: false
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        tests/external_data build/upstream/raft build/upstream/porcupine
        echo 'ORRERY_MUST_RUN=GivenScripts.*(interaction|quorum|confchange)|PublicHistories' >> "$GITHUB_ENV"
    - uses: actions/cache/restore@v6
      with:
        path: ~/.cache/ccache
        key: tests-${{ github.sha }}
        restore-keys: tests-
