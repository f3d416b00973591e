# Runs the release check on a tag. If it passes, builds the archives and the image, and attaches them to
# a draft release, which the owner then publishes. See .github/CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  part:
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        part: [first, system, integrations, faults, packaging]
    uses: ./.github/workflows/check.yml
    with:
      name: ${{ matrix.part }}
      command: .ci/run ${{ matrix.part }}

  # Without a cache, so that a release contains nothing from an earlier job.
  build:
    needs: part
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: | # the last one builds; the other is the Linux archive's runtime
            25
            17
      - uses: actions/download-artifact@v4
        with:
          pattern: record-*
          merge-multiple: true
          path: .ci/records
      - run: JAVA25_HOME=$JAVA_HOME_25_X64 .ci/tagged-release build "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release/nextval-*
          if-no-files-found: error
          compression-level: 0

  # A job of its own, so that Maven and its plugins never run with a token that can write.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: target/release
      - run: .ci/tagged-release draft "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
