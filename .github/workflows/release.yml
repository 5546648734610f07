# Untested: checked with actionlint, but never run on GitHub.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Check that the tag matches every package's version
        run: |
          for manifest in package.json plugins/*/package.json; do
            if [ "v$(jq -r .version "$manifest")" != "$GITHUB_REF_NAME" ]; then
              echo "::error::The version in $manifest does not match $GITHUB_REF_NAME."
              exit 1
            fi
          done
      - run: npm run pack -- --dynamic
      - name: Collect the tarballs and their checksums
        working-directory: dist
        run: |
          cp ../dist-packages/*.tgz .
          mv dynamic/* .
          sha256sum -- *.tgz dynamic-plugins.yaml >SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: dist
          if-no-files-found: error

  # A separate job, so that the build's dependencies never get write access.
  draft:
    needs: pack
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: packages
      - name: Attach the files to a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" ./*.tgz dynamic-plugins.yaml SHA256SUMS \
            --draft --verify-tag --title "$GITHUB_REF_NAME" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
