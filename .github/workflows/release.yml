# For a tag, drafts a release with the command-line tool, the site, the npm package, the Python wheels, and checksums, then publishes the package to npm.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      release: true
    permissions:
      contents: read

  command:
    strategy:
      matrix:
        include:
          # With musl the binary runs on clusters with an old glibc too.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-26, target: aarch64-apple-darwin }
          - { os: macos-26-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc, suffix: .exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 150
    env:
      TARGET: ${{ matrix.target }}
      PROGRAM: target/${{ matrix.target }}/dist/switchyard${{ matrix.suffix }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update && rustup target add "$TARGET"
      - name: Install a C compiler for musl, which zstd needs
        if: endsWith(matrix.target, '-musl')
        run: |
          sudo apt-get update && sudo apt-get install -y musl-tools
          echo "CC_${TARGET//-/_}=musl-gcc" >> "$GITHUB_ENV"
      - run: cargo build --locked --profile dist --package switchyard-cli --target "$TARGET"
      - name: Check that it runs, and has the tag's version
        run: |
          version=$("$PROGRAM" --version)
          if [[ "${version%%+*}" != "switchyard ${GITHUB_REF_NAME#v}" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml gives $version."
            exit 1
          fi
          "$PROGRAM" run traces/scenarios/leader-lost.json
      - name: Check that it creates a file, and replaces it
        run: |
          "$PROGRAM" convert traces/sample/jobs.txt -o out.csv
          "$PROGRAM" convert traces/sample/jobs.txt -o out.csv
          test -s out.csv
      - name: Pack
        run: |
          name="switchyard-$TARGET"
          mkdir archives "$name"
          cp "$PROGRAM" README.md CHANGELOG.md "$name"
          node xtask/publish/licenses.mjs switchyard-cli "$TARGET" > "$name/licenses.txt"
          if [[ "$RUNNER_OS" == Windows ]]; then
            7z a "archives/$name.zip" "$name"
          else
            tar -czf "archives/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: archives
          if-no-files-found: error

  wheel:
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-gnu }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-gnu }
          - { os: macos-26, target: aarch64-apple-darwin }
          - { os: macos-26-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 150
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - name: Build
        run: |
          python -m pip install --constraint crates/python/requirements-check.txt 'maturin[zig]'
          node xtask/publish/licenses.mjs switchyard-python "$TARGET" extension > LICENSE-THIRD-PARTY
          options=(--profile dist --target "$TARGET" --out wheels)
          # Zig links against glibc 2.17, so the wheel installs on old clusters too.
          if [[ "$RUNNER_OS" == Linux ]]; then options+=(--zig --compatibility manylinux2014); fi
          maturin build "${options[@]}"
      - name: Check that it installs and runs
        run: |
          python -m pip install --no-index --find-links wheels switchyard
          python -c "import switchyard; print(switchyard.replay(generate='yard:100:1'))"
      - uses: actions/upload-artifact@v7
        with:
          name: wheel-${{ matrix.target }}
          path: wheels
          if-no-files-found: error

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask dist
      - name: Pack
        run: |
          mkdir archives
          cp dist/switchyard-minimal.zip target/npm/switchyard-embed-*.tgz archives
          mv dist switchyard && zip -qr archives/switchyard-site.zip switchyard
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: archives
          if-no-files-found: error

  # The only job that may write runs no code of the project or its dependencies.
  draft:
    needs: [check, command, wheel, site]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: sha256sum switchyard-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes switchyard-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # Publishing can't be undone, so it comes last. Add required reviewers to the environment to approve it by hand.
  # npm trusts this workflow only for a package that exists, so the first version is published by hand (CONTRIBUTING.md).
  npm:
    needs: draft
    if: vars.NPM_TRUSTED_PUBLISHER == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: npm
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: site
      - name: Publish
        run: |
          if [[ "$GITHUB_REF_NAME" == *-* ]]; then tag=next; else tag=latest; fi
          npm publish "./switchyard-embed-${GITHUB_REF_NAME#v}.tgz" --access public --tag "$tag"
