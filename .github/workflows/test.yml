name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 19 * * *" # 02:00 in Vietnam
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          cache: npm
          cache-dependency-path: desktop/frontend/package-lock.json
      # The runner is not root, so the Makefile can't install these itself. The few tests that need root are skipped.
      - run: sudo apt-get update && sudo apt-get install -y fonts-noto-core sqlite3 tesseract-ocr tesseract-ocr-vie
      - run: bash .ci/run
        env:
          CHROMIUM: /usr/bin/google-chrome
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: failed-pages
          path: desktop/frontend/e2e/failures
          if-no-files-found: ignore

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      # Power cuts and full disks need root.
      - run: sudo --preserve-env env "PATH=$PATH" make test-nightly
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: nightly-logs
          path: bin/test/*.log

  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      # The standard library is checked too, so this takes the newest Go rather than the oldest that go.mod allows.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...
      - if: ${{ !cancelled() }}
        run: npm audit
        working-directory: desktop/frontend

  windows:
    runs-on: windows-2025
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - run: tools/scripts/go.sh test -tags campaign -count=1 -timeout 30m ./node/storage/store ./node/records/engine ./internal/...
