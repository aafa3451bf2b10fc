name: Long tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  long:
    uses: ./.github/workflows/debian.yml
    with:
      script: test:long
