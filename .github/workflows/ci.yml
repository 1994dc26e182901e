name: CI

on:
  pull_request:
  # release.yml runs these jobs for each push to main, and nightly.yml each night.
  workflow_call:
    inputs:
      cases:
        description: MTAIO_CASES for the deep tests. Without it, the commit chooses a third of the random cases.
        type: string

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    name: Types, lint and quick tests
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # GitHub sets CI, which makes a test fail if its server is missing.
      - run: .ci/install redis-server postgresql
      - run: npm test

  systems:
    name: Demo, quick tests and installation (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    defaults:
      run:
        working-directory: path with spaces
    steps:
      - uses: actions/checkout@v6
        with:
          path: path with spaces
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run demo
      # Without CI, the tests against Redis and PostgreSQL are skipped. The jobs on Linux run them.
      - run: env -u CI npm test
        shell: bash
      - run: npm run pack
      - run: npm run unit -- tests/repository/packaging/tarballs tests/repository/packaging/git -t 'with npm'
        shell: bash

  deep:
    name: Everything, with real servers and a browser (${{ matrix.part }})
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [checks, 1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v6
        with:
          # Tests of upgrades build earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # .ci/install takes PostgreSQL 14 and 18, MySQL, and Valkey from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      # The tests of a full disk mount a small one in a user namespace. Ubuntu forbids that by default, and they would be skipped.
      - run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --part ${{ matrix.part }}
        env:
          MTAIO_CASES: ${{ inputs.cases }}
