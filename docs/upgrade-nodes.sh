#!/bin/sh
# Usage: upgrade-nodes.sh <cluster> <command>...
set -eu
: "${BACKSTAGE_URL:?}" "${BACKSTAGE_TOKEN:?}" "${2:?the command is missing}"
cluster=$1 limit=${TIMEOUT_SECONDS:-900} cordoned=
shift
case ${KEEPS_DISKS:-false} in
  true) scenarios=drain-node hint= ;;
  false)
    scenarios='replace-nodes drain-node'
    hint=" If your command keeps the node's disks, set KEEPS_DISKS=true."
    ;;
  *) echo 'KEEPS_DISKS must be true or false.' >&2 && exit 1 ;;
esac
accept=$(jq -n --arg text "${ACCEPT:-}" '[$text | scan("[^,\\s]+")]')
trap uncordon EXIT
trap 'exit 1' HUP INT TERM

# The command may have deleted the node.
uncordon() {
  if [ -n "$cordoned" ]; then
    found=$(kubectl get node "$cordoned" --ignore-not-found -o name)
    [ -z "$found" ] || kubectl uncordon "$cordoned"
  fi
  cordoned=
}

api() {
  path=$1
  shift
  echo "Authorization: Bearer $BACKSTAGE_TOKEN" | curl -sS --max-time 30 -H @- \
    -H 'Content-Type: application/json' "$@" "$BACKSTAGE_URL/api/stateful-apps/$path"
}

# ask <scenario> <node> <seconds>: waits while apps recover, and for <seconds> on any other finding.
ask() {
  question=$(printf %s "$accept" | jq -c --arg cluster "$cluster" --arg type "$1" --arg node "$2" \
    '{$type, $cluster, $node, limit: 200, accept: map(select(test("=(emptydir|disk)$"; "i") | not))}')
  while true; do
    answer=$(api forecast -d "$question") || answer=
    case $(printf %s "$answer" | jq -r '.gate.decision // .response.statusCode' 2>/dev/null) in
      proceed) return 0 ;;
      stop | 40? | 413) patience=$3 ;;
      *) patience=$limit ;;
    esac
    [ $(($(date +%s) - start)) -lt "$patience" ] || break
    sleep 5
  done
  printf %s "$answer" | jq -r '.gate.findings[]? // .error.message' 2>/dev/null | grep . ||
    echo 'Backstage does not answer.'
  return 1
}

# gate <node> <seconds>: prints the findings of all scenarios. The drain's answer is the last.
gate() {
  start=$(date +%s) failed=0
  for scenario in $scenarios; do ask "$scenario" "$@" || failed=1; done
  return $failed
}

# uncovered <node>: prints the data that would be lost, and that no forecast covers.
# An entry names the workload, because an evicted pod returns under another name.
uncovered() {
  pods=$(kubectl get pods --all-namespaces --field-selector "spec.nodeName=$1" -o json) &&
    disks=$([ "${KEEPS_DISKS:-}" = true ] || {
      kubectl get node "$1" -o json && kubectl get pv -o json &&
        kubectl get statefulsets --all-namespaces -o json
    }) &&
    printf %s "$pods$disks" | jq -rs --argjson accept "$accept" --arg cluster "$cluster" '
      def owner: first(.metadata.ownerReferences[]? | select(.controller)) // {};
      def forecast: owner | [.apiVersion, .kind] == ["apps/v1", "StatefulSet"];
      def ofNode: owner.kind | IN("DaemonSet", "Node");
      def names: "-\(.metadata.labels["pod-template-hash"])" as $hash
        | [(owner.name // .metadata.name | rtrimstr($hash)), .metadata.name];
      def finding($namespace; $names; $kind; $loss):
        select(any("\("", "\($cluster)/")\($namespace)/\($names[], "*")=\($kind)" | ascii_downcase;
          IN($accept[] | ascii_downcase)) | not)
        | "\($namespace)/\($names[0])=\($kind): \($loss), which no forecast covers."
          + " \($namespace)/*=\($kind) accepts the whole namespace.";
      # Many nodes share a zone or a type, even if only one has it at the moment.
      def pinnedTo($node): any(.spec.nodeAffinity.required.nodeSelectorTerms[]? | (.matchExpressions, .matchFields)[]?;
        .operator == "In"
        and (.key | test("(^|[/.-])(zone|region|location|datacenter|rack|domain|site|az|os|arch|instance-type|compute-type)$|^disk-type[.]") | not)
        and (($node.labels + {"metadata.name": $node.name})[.key] as $value | any(.values[]; . == $value)));
      . as [{items: $pods}, {metadata: $node}, {items: $volumes}, {items: $sets}]
      | ($pods[] | select((forecast or ofNode) | not) | . as $pod
        | (select(any(.spec.volumes[]?; .emptyDir) and (.status.phase | IN("Succeeded", "Failed") | not))
          | finding(.metadata.namespace; names; "emptydir"; "The drain deletes the emptyDir of \(.metadata.name)")),
          (select($node) | .spec.volumes[]? | select(.hostPath and (.hostPath.type | IN("Socket", "CharDevice") | not))
          | .name as $name | .hostPath.path as $path
          | [$pod.spec | (.containers, .initContainers)[]?.volumeMounts[]? | select(.name == $name)]
          | select(. == [] or any(.readOnly | not)) | $pod
          | finding(.metadata.namespace; names; "disk"; "Replacing \($node.name) deletes the hostPath \($path) of \(.metadata.name)"))),
        ($volumes[]? | select(.spec.claimRef and (.status.phase | IN("Available", "Released", "Failed") | not))
        | select(.spec.hostPath or pinnedTo($node)) | .spec.claimRef as {$namespace, $name}
        | [$pods[] | select(.metadata.namespace == $namespace and any(.spec.volumes[]?; .persistentVolumeClaim.claimName == $name))] as $users
        | select(pinnedTo($node) or $users != [])
        | select(any($users[]; forecast) or any($sets[] | select(.metadata.namespace == $namespace)
          | "\(.spec.volumeClaimTemplates[]?.metadata.name)-\(.metadata.name)"; . == ($name | sub("-[0-9]+$"; ""))) | not)
        | finding($namespace; [($users[] | names[]), $name]; "disk"; "Replacing \($node.name) deletes the data of PVC \($name)"))' ||
    echo "Cannot list the pods of $1, the PersistentVolumes or the StatefulSets."
}

# refuse <sentence> <findings>: exits if there are findings.
refuse() {
  [ -n "$2" ] || return 0
  printf '%s Fix, or add to ACCEPT, these findings:\n%s\n' "$1" "$2" >&2
  exit 1
}

# Waits for the apps that were healthy on the node of the last gate.
recovered() {
  start=$(date +%s)
  for app in $(printf %s "$answer" | jq -r '.items[]
    | select(.outcome != "unaffected" and .state == "healthy")
    | .id | split("/") | [(.[:-2] | join("/") | @uri)] + .[-2:] | join("/")'); do
    until [ "$(api "apps/$app" | jq -r .verdict.state)" = healthy ]; do
      [ $(($(date +%s) - start)) -lt "$limit" ] || { echo "$app has not recovered."; return 1; }
      sleep 5
    done
  done
}

nodes=$(kubectl get nodes -l "${NODE_SELECTOR:-}" -o 'jsonpath={.items[*].metadata.name}')
: "${nodes:?no node matches}"
findings=$(
  for node in $nodes; do
    gate "$node" 0 || [ "$patience" = 0 ] || break
  done | sort -u -t: -k1,1
  for node in $nodes; do uncovered "$node"; done
)
refuse "No node was changed.$hint" "$findings"

for node in $nodes; do
  # A PDB's status lags behind its pods.
  gate "$node" 30 >&2
  refuse "$node was not changed." "$(uncovered "$node")"
  printf %s "$answer" | jq -r '.gate.notes[]?' >&2
  closed=$(kubectl get node "$node" -o 'jsonpath={.spec.unschedulable}')
  [ "$closed" = true ] || cordoned=$node
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout="${limit}s"
  "$@" "$node"
  uncordon
  recovered >&2
done
