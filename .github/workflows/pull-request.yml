# Runs the full test on a pull request, in three parallel jobs. A test of xtask checks that no stage is missing.
name: Pull request

on:
  pull_request:

permissions:
  contents: read

# A new push makes the running tests obsolete.
concurrency:
  group: pull-request-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_INCREMENTAL: "0"

jobs:
  lints:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/test
        with:
          arguments: format scripts lints "web lints" docs

  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/test
        with:
          arguments: native types

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # A stage that is named fails without its browser. The runner's image has Chrome and Firefox.
      # Ubuntu 26.04 calls this package webkitgtk-webdriver.
      - name: Install WebKit
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      - uses: ./.github/actions/test
        with:
          arguments: site trunk wasm outside package browser released firefox webkit
      - name: Keep the screenshots of failed tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: screenshots
          path: tests/browser/artifacts
          if-no-files-found: ignore
