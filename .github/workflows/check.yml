# Runs `cargo xtask test` on pull requests. The Pages and Release workflows call it before they publish.
name: Check

on:
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    # As root on Debian, xtask installs Node.js, Python, the browsers, and Hugo. Ubuntu ships its browsers only as snaps.
    container:
      image: rust:1-bookworm
      options: --shm-size 2g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/cache@v5
        with:
          path: /usr/local/cargo/registry
          key: check-${{ hashFiles('Cargo.lock') }}
      - run: rustup toolchain install --no-self-update
      - name: Run all checks
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo xtask test
        env:
          # Firefox doesn't start as root if another user owns the home folder.
          HOME: /root
