# Runs the stages that tests/stages.sh marks as nightly or weekly. `tests/run --nightly --only STAGE` repeats one.
name: scheduled

on:
  schedule:
    - cron: '17 2 * * *'
    - cron: '47 6 * * 6'
  workflow_dispatch:
    inputs:
      stages:
        type: choice
        options: [nightly, weekly]

permissions:
  contents: read

env:
  STAGES: ${{ inputs.stages || (github.event.schedule == '47 6 * * 6' && 'weekly' || 'nightly') }}

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # `digests` needs the build that `clang` leaves behind, so they share a job.
      - id: list
        shell: bash
        run: |
          stages=$(./tests/run "--$STAGES" --list | sed '/^digests$/d; s/^clang$/clang,digests/' | jq -Rnc '[inputs]')
          echo "stages=$stages" >> "$GITHUB_OUTPUT"

  stage:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      # Tests end process trees, and only an init process reaps the orphans. Some make network namespaces.
      options: --init --privileged
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git tar
      - if: matrix.stage == 'page'
        run: apt-get install -y --no-install-recommends chromium firefox-esr
      - uses: actions/checkout@v7
        with:
          # The stage `alone` checks the files of the last day's commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: ./tests/run "--$STAGES" --only "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
