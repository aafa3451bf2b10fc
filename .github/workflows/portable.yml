# Makes the package once, and from it a portable build on each system, which it then starts there.
name: Portable builds

on:
  workflow_call:

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci
      - run: npm run release -- "$GITHUB_REF_NAME"
        if: github.ref_type == 'tag'
      - run: npm pack
        if: github.ref_type != 'tag'
      - uses: actions/upload-artifact@v6
        with:
          name: package
          path: ${{ github.ref_type == 'tag' && 'dist/release' || 'zoodeck-*.tgz' }}
          if-no-files-found: error

  start:
    needs: package
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15, ubuntu-24.04]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@v6
        with:
          name: package
          path: dist/package
      - run: npm ci
      - run: npm run portable -- --package dist/package
      - run: npm run test:portable
      - uses: actions/upload-artifact@v6
        with:
          name: portable-${{ matrix.os }}
          path: dist/release
          if-no-files-found: error
