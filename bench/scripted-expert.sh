#!/bin/sh
# Repairs a Consul cluster on Kubernetes that has lost its quorum, like an
# expert who knows Consul's guide by heart. Prints the time until the first
# accepted write:
#
#   scripted-expert.sh NAMESPACE STATEFULSET SURVIVOR...
#
# It runs no prechecks. First make sure that the lost servers have stopped and
# never restart with their old data, and that the first survivor has the longest
# log. Progress goes to standard error, in UTC like Consul's log.
set -eu

namespace=$1 set=$2
shift 2
data=/consul/data
limit=240
saved=$(mktemp)
trap 'rm -f "$saved"' EXIT

k() { kubectl --namespace "$namespace" "$@"; }
in_pod() { name=$1 && shift && k exec -i "$name" -- "$@"; }
say() { echo "$(date -u +%T) $*" >&2; }

# eventually FUNCTION POD: retries until it succeeds. After the time limit,
# prints the pod's Raft log lines and exits.
eventually() {
  until "$@"; do
    say "Not yet: $*"
    if [ $(($(date +%s) - started)) -gt $limit ]; then
      k logs "$2" --since=$((limit + 60))s | grep -e peers.json -e server.raft >&2
      exit 1
    fi
    sleep 1
  done
  say "Done: $*"
}

# A signal or its confirmation can be lost, so this is safe to repeat. /dev is
# as old as the container, and only a container older than peers.json has yet to
# read it. A graceful shutdown would first wait for calls to the lost servers.
restarted() {
  in_pod "$1" sh -c "[ ! $data/raft/peers.json -nt /dev ] ||
    { kill -QUIT \$(pidof consul); exit 1; }" </dev/null
}

restored() {
  in_pod "$1" sh -c 'cat > /tmp/saved && consul snapshot restore /tmp/saved' <"$saved"
}

written() { in_pod "$1" consul kv put scripted-expert "$started" </dev/null; }

# Writes a peers.json that lists only the survivors, and restarts them.
restart_in_place() {
  peers=
  for pod; do
    id=$(in_pod "$pod" cat $data/node-id </dev/null)
    ip=$(k get pod "$pod" --output 'jsonpath={.status.podIP}')
    peers="$peers${peers:+,}{\"id\":\"$id\",\"address\":\"$ip:8300\",\"non_voter\":false}"
  done
  for pod; do
    in_pod "$pod" sh -c "echo '[$peers]' > $data/raft/peers.json" </dev/null
    say "$pod has peers.json: [$peers]"
  done
  for pod; do
    eventually restarted "$pod" &
  done
  wait
}

# Without a volume a restart loses the data, so restore a survivor's snapshot
# into a new cluster.
rebuild() {
  in_pod "$1" sh -c 'consul snapshot save -stale /tmp/saved >&2 && cat /tmp/saved' </dev/null >"$saved"
  say "Saved from $1: $(wc -c <"$saved") bytes"
  replicas=$(k get statefulset "$set" --output 'jsonpath={.spec.replicas}')
  k delete pod --ignore-not-found $(seq -f "$set-%g" 0 $((replicas - 1)))
  say "All pods are deleted."
  eventually restored "$1"
}

# Deregisters the former servers, whose catalog nodes block their replacements'
# names.
forget_former_servers() {
  api=/api/v1/namespaces/$namespace/pods/$1:8500/proxy/v1
  alive=$(in_pod "$1" consul members -detailed </dev/null | grep ' alive ')
  kubectl get --raw "$api/catalog/nodes" | tr '{' '\n' |
    sed -n "s/.*\"ID\":\"\([^\"]*\)\",\"Node\":\"\($set-[0-9]*\)\".*/\1 \2/p" |
    while read -r id node; do
      case $alive in *"id=$id"*) continue ;; esac
      # Check the ID first, because the name may now be the replacement's.
      echo "[{\"Node\":{\"Verb\":\"get\",\"Node\":{\"ID\":\"$id\",\"Node\":\"$node\"}}},
        {\"Node\":{\"Verb\":\"delete\",\"Node\":{\"Node\":\"$node\"}}}]" |
        kubectl replace --raw "$api/txn" --filename - >/dev/null &&
        echo "$node is forgotten as $id." ||
        # A conflict means that the replacement has taken the name by now.
        say "$node is not forgotten as $id."
    done
}

started=$(date +%s)
case " $(k get pod "$1" --output 'jsonpath={.spec.containers[*].volumeMounts[*].mountPath}') " in
  *" $data "*) restart_in_place "$@" ;;
  *) rebuild "$1" ;;
esac
eventually written "$1"
echo "The first write was accepted after $(($(date +%s) - started)) s."
forget_former_servers "$1"
