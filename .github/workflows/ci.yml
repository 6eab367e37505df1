name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  # Start this before a release.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    # Debian 12 and Node.js 26 are what .ci/run is tested on. Ubuntu ships its browsers only as snaps.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # .ci/setup gets MySQL and Docker Compose from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install ICU for .NET
        run: apt-get update && apt-get install --yes libicu-dev
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
        timeout-minutes: 60
      - if: github.event_name == 'schedule'
        run: .ci/setup && tests/run
      - if: github.event_name == 'workflow_dispatch'
        run: .ci/setup && RELEASE=1 tests/run

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      # The quick check, and the other tests that need only the SDK.
      - run: dotnet test tests/Interview.All.slnx
