# The system tier and the long tier need Debian 12 and root. They mount disks and create networks, so the container is privileged.
name: Tests on Debian

on:
  workflow_call:
    inputs:
      script:
        description: The npm script of the tier.
        type: string
        required: true

permissions:
  contents: read

jobs:
  tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - run: npm run "$SCRIPT" -- --install
        env:
          SCRIPT: ${{ inputs.script }}
