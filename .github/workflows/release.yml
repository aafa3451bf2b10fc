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
      # The package and the portable builds that the tests have made (portable.yml).
      - uses: actions/download-artifact@v6
        with:
          path: dist/release
          merge-multiple: true
      - uses: softprops/action-gh-release@v3
        with:
          draft: true
          body_path: dist/release/NOTES.md
          files: dist/release/*
