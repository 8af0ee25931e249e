# Builds build/site and publishes it on GitHub Pages, for a public copy of this repository.
# Once, in its settings: Pages, Source, "GitHub Actions".
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A newer version takes the place of one that is being published, and never breaks it off.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:13
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git tar
      - uses: mamba-org/setup-micromamba@v3 # for g++, CMake and Python, which are newer than Debian's
        with:
          init-shell: none
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/checkout@v7
      - uses: actions/cache@v6
        with:
          path: ~/.cache/ccache
          key: page-${{ github.sha }}
          restore-keys: page-
      - run: ./labs/page
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
