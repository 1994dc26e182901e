# Runs the checks that are too slow or too unpredictable for every commit.
name: Nightly

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Runs all random cases and simulated histories. The run of a commit draws only a third of them.
  tests:
    uses: ./.github/workflows/ci.yml
    with:
      cases: "1"

  latest:
    name: Integration tests with the newest library versions
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v6
        with:
          # Some tests build earlier releases from the history.
          fetch-depth: 0
          # This job runs packages that no lockfile pins.
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/install redis-server postgresql pgbouncer mysql-8.4 mariadb-server
      - run: npm run test:latest
