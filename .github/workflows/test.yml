name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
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
      - run: deploy/workshop/go.sh test -tags campaign -count=1 -timeout 30m ./node/store ./node/engine ./internal/...
