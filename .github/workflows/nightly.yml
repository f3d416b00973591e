# The later parts of the release check, and the search for new failures. See docs/internals/tests.md.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part: [system, integrations, faults, packaging]
    uses: ./.github/workflows/check.yml
    with:
      name: ${{ matrix.part }}
      command: .ci/run ${{ matrix.part }}

  search:
    uses: ./.github/workflows/check.yml
    with:
      name: search
      command: .ci/search 120
      minutes: 240
