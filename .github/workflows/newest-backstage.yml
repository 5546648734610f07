# Untested: checked with actionlint, but never run on GitHub.
name: Newest Backstage

on:
  # The dependency ranges accept Backstage versions that yarn.lock never installs.
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  install:
    # The runner's image has kubectl and Chrome.
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: ./.github/actions/cache-yarn
      - run: npm run test:install -- --newest
      - name: Keep the screenshots
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: install-results
          include-hidden-files: true
          retention-days: 7
          path: .cache/install-results
