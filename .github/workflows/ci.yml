# The first tier of tests, for each change. See docs/internals/tests.md.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - run: sudo --preserve-env env "PATH=$PATH" "JAVA25_HOME=$JAVA_HOME_25_X64" .ci/run
      - name: Collect the reports
        if: ${{ always() }}
        run: sudo .ci/reports "$RUNNER_TEMP/reports.tar.gz"
      - uses: actions/upload-artifact@v4
        if: ${{ always() }}
        with:
          name: first-tier
          path: ${{ runner.temp }}/reports.tar.gz
