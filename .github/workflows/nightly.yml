# The second tier of tests, and the search for new failures. See docs/internals/tests.md.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: second-tier
            command: .ci/run --rest
          - name: search
            command: .ci/search 120
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build the earlier releases from the history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: | # the last one builds; the script finds the other
            25
            17
      - uses: mamba-org/setup-micromamba@v2
      # As root, because the script installs packages and the disk tests mount file systems.
      - run: sudo --preserve-env env "PATH=$PATH" "JAVA25_HOME=$JAVA_HOME_25_X64" ${{ matrix.command }}
      - name: Collect the reports
        if: ${{ always() }}
        run: sudo .ci/reports "$RUNNER_TEMP/reports.tar.gz"
      - uses: actions/upload-artifact@v4
        if: ${{ always() }}
        with:
          name: ${{ matrix.name }}
          path: ${{ runner.temp }}/reports.tar.gz
