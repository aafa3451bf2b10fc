# Everything that `npm run test:all` runs, as parallel jobs.
name: All tests

on:
  push:
    branches: [main]
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/test.yml

  subjects:
    strategy:
      fail-fast: false
      matrix:
        share: [share-1, share-2, share-3, share-4, share-5, share-6]
    uses: ./.github/workflows/debian.yml
    with:
      filter: ${{ matrix.share }}
