# Runs all random cases and simulated histories. The run of a commit draws only a third of them.
name: Nightly

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/ci.yml
    with:
      cases: "1"
