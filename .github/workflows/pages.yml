# Publishes the folder of `cargo xtask dist` as the repository's site, if it passes a smoke test.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency: pages

jobs:
  # A new repository has no Pages site, and the workflow's token can't create one. Only a manual run fails because of that.
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      address: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
        continue-on-error: ${{ github.event_name == 'push' }}
      - if: steps.pages.outcome == 'failure'
        run: echo "::notice::No Pages site was found, so nothing was published. Under Settings > Pages, set Source to GitHub Actions."

  build:
    needs: site
    if: needs.site.outputs.address
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      ADDRESS: ${{ needs.site.outputs.address }}
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The version names the last commit that changed more than the docs.
          fetch-depth: 0
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target
          key: dist-${{ hashFiles('Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml') }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask dist --url "$ADDRESS"
      - name: Open the app and every kind of embed in Chrome
        run: npm run test:smoke
        env:
          CHROMIUM: google-chrome
      - name: Keep the previous build's assets for pages that are still open
        run: node xtask/publish/keep-assets.mjs "$ADDRESS" dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
