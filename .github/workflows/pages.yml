# Publishes the page on GitHub Pages once the tests have passed.
# docs/embed-and-deploy.md has the one setting that this needs.
name: GitHub Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A deployment that has started must finish.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    # The reference screenshots are those of Debian's Chromium, which the tests install.
    container: node:24-bookworm
    timeout-minutes: 60
    permissions:
      contents: read
      # configure-pages asks for the site's URL.
      pages: read
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      # This builds dist, so the page that is published is the one that was tested.
      - run: .ci/run
        env:
          # For canonical links, previews and the sitemap. base_url has no trailing slash.
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
