# Untested: checked with actionlint, but never run on GitHub.
name: Cluster tests

on:
  workflow_dispatch:
    inputs:
      options:
        description: Options of test:cluster, such as --stages changes
        default: --smoke
      consul-image:
        description: Optional Consul image to qualify. It replaces the options.
      sites-repository:
        description: Optional Git URL for SITES_REPOSITORY

permissions:
  contents: read

jobs:
  kind:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: ./.github/actions/cache-yarn
      - name: Raise the inotify limits, which four nodes can exhaust
        run: sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512
      - uses: helm/kind-action@v1
        with:
          cluster_name: stateful-apps
          config: e2e-tests/real-cluster/kind.yaml
          wait: 5m
      - name: Run the tests
        env:
          OPTIONS: ${{ inputs.options }}
          CONSUL_IMAGE: ${{ inputs.consul-image }}
          SITES_REPOSITORY: ${{ inputs.sites-repository }}
        run: |
          export KUBECONFIG="$RUNNER_TEMP/kubeconfig"
          kind get kubeconfig --name stateful-apps >"$KUBECONFIG"
          kubectl wait nodes --all --for=condition=Ready --timeout=5m
          read -ra options <<<"$OPTIONS"
          if [ -n "$CONSUL_IMAGE" ]; then options=(--consul-image "$CONSUL_IMAGE"); fi
          npm run test:cluster -- "${options[@]}"
