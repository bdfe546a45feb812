# GitHub Actions: publish the manual. Copy to .github/workflows/manual.yml in your copy of votesim, and choose
# "GitHub Actions" as the source under Settings, Pages. The tests run `make manual`; this file has not run on GitHub.
name: manual
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency: pages
jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends make
      - run: make manual
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/manual
  publish:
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
