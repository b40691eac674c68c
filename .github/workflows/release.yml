# Tests a version tag, and attaches the npm tarball and the single HTML file to its release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag names the package's version
        run: |
          expected="v$(jq --raw-output .version package.json)"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in package.json needs the tag $expected."
            exit 1
          fi
      - uses: ./.github/actions/test
      - name: Pack the site that was tested, without building it again
        run: |
          mkdir "$RUNNER_TEMP/release"
          npm pack --ignore-scripts --pack-destination "$RUNNER_TEMP/release"
          cp dist/logarium.html "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  # A job of its own, so that no build script runs with write access.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Attach the files, and create the release if the tag has none
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" logarium-*.tgz logarium.html --clobber
          else
            gh release create "$GITHUB_REF_NAME" logarium-*.tgz logarium.html --verify-tag --generate-notes
          fi
