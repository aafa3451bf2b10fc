name: Release

on:
  push:
    tags: ['v*.*.*']

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/all.yml

  draft:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm ci
      - run: npm run release -- "$GITHUB_REF_NAME"
      - uses: softprops/action-gh-release@v3
        with:
          draft: true
          body_path: dist/release/NOTES.md
          files: dist/release/*
