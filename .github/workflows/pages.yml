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
    container: node:26-bookworm
    timeout-minutes: 60
    permissions:
      contents: read
      # configure-pages asks for the site's URL.
      pages: read
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      # This also builds dist, and installs the browser and the Chinese fonts.
      - run: .ci/run
        env:
          # Firefox does not start as root in a home folder that belongs to another user.
          HOME: /root
      # For canonical links, previews, the sitemap and the video's closing card. base_url has no trailing slash.
      - run: echo "SITE_URL=$BASE_URL/" >> "$GITHUB_ENV"
        env:
          BASE_URL: ${{ steps.pages.outputs.base_url }}
      - name: Record the showcase
        run: |
          for folder in src/locales/*/; do
            for format in mp4 webm; do
              npm run record -- replication-in-one-minute --lang "$(basename "$folder")" --format "$format" --built dist --out public/videos
            done
          done
      # The site needs its URL, and Teach offers the video only in a build that has it. The sources are those that were tested.
      - run: npm run build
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
