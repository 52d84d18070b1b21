# Tries the property tests every night with many more cases, and with a new seed.
name: Search

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    runs-on: ubuntu-latest
    # The set-up installs Debian's Chromium.
    container: node:26-bookworm
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - run: npm run search
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results
