# Untested: checked with actionlint, but never run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    name: npm run ${{ matrix.script }}
    strategy:
      fail-fast: false
      matrix:
        script: [test, 'test:slow']
    # Debian has the programs that the tests need. --init reaps the tests' orphans.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Trust the checkout, which another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install micromamba, for Kubernetes, etcd and SeaweedFS
        uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Keep these lists equal to those in .ci/run: a missing program skips its tests.
      - name: Install the programs that the tests need
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get install -y --no-install-recommends chromium chromium-headless-shell \
            fonts-dejavu-core postgresql curl jq git-lfs age prometheus \
            mariadb-server-core mariadb-client-core busybox
          micromamba create -y -p /opt/conda --override-channels -c conda-forge \
            seaweedfs kubernetes-client=1.34 kubernetes-server=1.34.3 etcd=3.4.16 \
            redis-server mongodb
          npm install --global --ignore-scripts --omit=optional mongosh@2.12.0
          for program in weed kubectl kube-apiserver kube-controller-manager etcd etcdctl \
            redis-server redis-cli mongod; do
            ln -s "/opt/conda/bin/$program" /usr/local/bin/
          done
      - uses: ./.github/actions/cache-yarn
      - run: npm run ${{ matrix.script }}
      - name: Keep the reports and screenshots
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-results-${{ strategy.job-index }}
          include-hidden-files: true
          retention-days: 7
          path: |
            .cache/reports
            .cache/e2e-results
