# The first part of the release check, for each change. See docs/internals/tests.md.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/check.yml
    with:
      name: first
      command: .ci/run
