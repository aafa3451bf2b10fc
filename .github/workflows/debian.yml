# The system tests need Debian 12 and root. They mount disks and create networks, so the container is privileged.
name: Tests on Debian

on:
  workflow_call:
    inputs:
      filter:
        description: A suite or a share (docs/develop/testing.md).
        type: string
        required: true

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - run: npm run test:all -- --install "$FILTER"
        env:
          FILTER: ${{ inputs.filter }}
