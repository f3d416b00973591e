# Runs one command of .ci on a hosted runner, for the other workflows. See docs/internals/tests.md.
name: Check

on:
  workflow_call:
    inputs:
      name:
        description: The name of the artifacts
        type: string
        required: true
      command:
        type: string
        required: true
      minutes:
        type: number
        default: 90

permissions:
  contents: read

jobs:
  check:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build the previous release from the history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: | # the last one builds; the script finds the other
            25
            17
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: |
            ~/.m2/repository
            ~/.cache/nextval-ci
          key: ${{ inputs.name }}-${{ hashFiles('**/pom.xml', '.ci/released') }}
          restore-keys: |
            ${{ inputs.name }}-
            first-
      # The tests run as root, because they install packages and mount file systems. Java takes root's
      # home directory whatever HOME says, and some tests start the checkout's server as a third user.
      - name: Share the home directory
        run: |
          mkdir -p ~/.m2
          sudo rm -rf /root/.m2
          sudo ln -s ~/.m2 /root/.m2
          chmod o+x ~
      - run: sudo --preserve-env env "HOME=$HOME" "PATH=$PATH" "JAVA25_HOME=$JAVA_HOME_25_X64" bash -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      - name: Collect the reports
        if: ${{ always() }}
        run: |
          mkdir -p ~/.cache
          sudo chown -R "$USER" ~/.m2 ~/.cache
          sudo .ci/reports "$RUNNER_TEMP/reports.tar.gz"
      - uses: actions/upload-artifact@v4
        if: ${{ always() }}
        with:
          name: reports-${{ inputs.name }}
          path: ${{ runner.temp }}/reports.tar.gz
          overwrite: true
      - uses: actions/upload-artifact@v4
        if: ${{ always() }}
        with:
          name: record-${{ inputs.name }}
          path: .ci/records
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true
