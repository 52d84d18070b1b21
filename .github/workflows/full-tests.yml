# Runs every night what is too slow for every push: all browser tests, whole sweeps, Firefox, WebKit and the package.
name: Full tests

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # The tests install Debian's browsers.
    container: node:26-bookworm
    timeout-minutes: 300
    env:
      # Firefox does not start as root in a home folder that belongs to another user.
      HOME: /root
    steps:
      - uses: actions/checkout@v7
        with:
          # The benchmark builds the last release from the history.
          fetch-depth: 0
      # The package is also installed from this repository, which belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm run test:full
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results
