# Runs the gate on pull requests and on main. Runs the release check every night, and for the Release workflow.
name: Check

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "23 3 * * *"
  workflow_call:
    inputs:
      release:
        description: Run the release check
        type: boolean
        default: false
  workflow_dispatch:
    inputs:
      release:
        description: Run the release check instead of the gate
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  short:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-26, windows-2025]
    runs-on: ${{ matrix.os }}
    # Until these have been seen to pass, a failure doesn't hold back a change or a release.
    continue-on-error: true
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask test

  # This job has never run. The runner has the latest Safari, so it says nothing about the oldest that we support.
  safari:
    runs-on: macos-26
    continue-on-error: true
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask build
      - run: sudo safaridriver --enable
      - run: node tests/browser/tools/safari.mjs

  check:
    strategy:
      fail-fast: false
      matrix:
        # Parts that share a build share a job.
        parts:
          - lint
          - rust package python${{ (inputs.release || github.event_name == 'schedule') && ' hosts' || '' }}
          - browser
    runs-on: ubuntu-24.04
    # As root on Debian, xtask installs Python, the browsers, and Hugo. Ubuntu ships its browsers only as snaps.
    container:
      image: rust:1-bookworm
      # `hosts` creates namespaces and mounts, which Docker's defaults forbid.
      options: --shm-size 2g ${{ contains(matrix.parts, 'hosts') && '--privileged' || '' }}
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    # A cold release check takes three hours on two cores, which is what a private repository gets.
    timeout-minutes: ${{ (inputs.release || github.event_name == 'schedule') && 300 || 150 }}
    env:
      CARGO_INCREMENTAL: 0
      TIER: ${{ (inputs.release || github.event_name == 'schedule') && '--release' || '--gate' }}
    steps:
      # GitHub promises only 14 GB, which the build, the container and the browsers can exceed.
      - name: Free disk space by removing the runner's Android and .NET SDKs
        if: runner.environment == 'github-hosted'
        run: rm -rf /unused/android/* /unused/dotnet/* && df -h .
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/cache@v6
        with:
          path: /usr/local/cargo/registry
          key: check-${{ hashFiles('Cargo.lock') }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - name: Run the check
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo xtask test ${{ matrix.parts }} "$TIER"
        env:
          # Firefox doesn't start as root if another user owns the home folder.
          HOME: /root
