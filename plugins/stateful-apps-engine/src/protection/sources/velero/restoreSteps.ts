import {
  groupBy,
  listFirst,
  shellCommand,
  SNAPSHOT_KEYS,
  ToolRestore,
} from '../../../common';
import { FILLED, fillCommands, LostVolume, Scratch } from './fillCommands';

/** A lost PVC, and what has taken its place. @internal */
export interface RestoredClaim extends LostVolume {
  /** Set if a PVC has this name now: that PVC, and the app's pods that mount it. */
  present?: { uid: string; pods: string[] };
}

const shortId = (uid: string): string =>
  uid
    .replace(/[^0-9a-z]/g, '')
    .padEnd(6, '0')
    .slice(0, 6);

const keptName = ({ name, present }: RestoredClaim): string =>
  present ? `${name}-replaced-v${shortId(present.uid)}` : '';

/** A subshell, so that a failure ends the step and not the terminal. */
function script(
  { backup, namespace, name }: Scratch,
  commands: readonly string[],
): string {
  return [
    '(',
    'set -e; fail() { echo "$*" >&2; exit 1; }',
    shellCommand`velero=${backup.namespace ?? 'velero'} ns=${namespace} scratch=${name}`,
    ...commands,
    ')',
  ].join('\n');
}

const FREE_NAME = `taken=$(kubectl get namespace "$scratch" --ignore-not-found -o name)
[ -z "$taken" ] || fail "The namespace $scratch exists. To start again, run the last step first."`;

/**
 * One patch of `claimRef` moves a volume to another PVC. The volume is never
 * Released, so its reclaim policy stays, and an interruption deletes nothing.
 * The kept PVC drops the labels by which an operator or Argo CD would prune it.
 */
const SWAP_FUNCTIONS = `field() { kubectl -n "$1" get pvc "$2" --ignore-not-found -o "jsonpath={$3}"; }
check() {
  [ "$(kubectl -n "$scratch" get pvc "$1" -o json | jq -r '.metadata.annotations["${FILLED}"]')" = true ] || fail "$1 is not restored yet."
  new=$(field "$scratch" "$1" .spec.volumeName); old=$(field "$ns" "$1" .spec.volumeName); uid=$(field "$ns" "$1" .metadata.uid)
  [ "$old" != "$new" ] || old=
  [ -z "$old" ] || [ "$uid" = "$2" ] || fail "$1 has changed. Reload the page for new steps."
}
copy() {
  kubectl -n "$1" get pvc "$2" -o json | jq --arg ns "$ns" --arg name "$3" 'def drop($keys): . // {} | with_entries(select(.key | test($keys) | not));
    '"$4"' | .metadata |= {namespace: $ns, name: $name, labels: (.labels | drop("velero.io/|last-restore")), annotations: (.annotations | drop("velero.io/|^(pv|volume|kubectl)[.]|/filled"))}
    | del(.status, .spec.selector, .spec.dataSource, .spec.dataSourceRef)' | kubectl create -f -
}
give() {
  owner=$(kubectl get pv "$1" -o 'jsonpath={.spec.claimRef.namespace}/{.spec.claimRef.name}')
  [ "$owner" = "$ns/$2" ] || kubectl patch pv "$1" -p '{"spec":{"claimRef":{"namespace":"'"$ns"'","name":"'"$2"'","uid":null,"resourceVersion":null}}}'
}
swap() {
  check "$@"; give "$new" "$1"
  [ -n "$old" ] || return 0
  [ "$(field "$ns" "$3" .spec.volumeName)" = "$old" ] || copy "$ns" "$1" "$3" '.metadata |= {labels: ({"${SNAPSHOT_KEYS.lostAt}": (.creationTimestamp | fromdate | tostring)} + (.labels | drop("(^|[/-])(app|name|instance|release)$")))}'
  give "$old" "$3"; kubectl -n "$ns" delete pvc "$1" --wait=false
  pods="$pods $(kubectl -n "$ns" get pods -o json | jq -r --arg pvc "$1" '.items[] | select(any(.spec.volumes[]?; .persistentVolumeClaim.claimName == $pvc)) | .metadata.name')"
}
bind() {
  new=$(field "$scratch" "$1" .spec.volumeName); tries=0
  until [ "$(field "$ns" "$1" .spec.volumeName)" = "$new" ]; do
    [ $((tries += 1)) -le 60 ] || fail "$1 does not have the volume $new. Repeat this step."
    [ -n "$(field "$ns" "$1" .metadata.uid)" ] || copy "$scratch" "$1" "$1" . || true; sleep 2
  done
  kubectl -n "$ns" wait pvc "$1" --for='jsonpath={.status.phase}=Bound' --timeout=2m
}`;

/** The scratch namespace has the lost one's labels and UID ranges. */
const RECREATE_NAMESPACE = `kubectl get namespace "$ns" >/dev/null 2>&1 || kubectl get namespace "$scratch" -o json |
  jq --arg ns "$ns" '{apiVersion, kind, metadata: (.metadata | {name: $ns, labels, annotations})}' | kubectl create -f -`;

/** The app is not scaled, because that can delete its other PVCs. Its pods stop together, so that none copies a replaced volume. */
function swapCommands(claims: readonly RestoredClaim[]): string[] {
  const rows = claims.map(it =>
    it.present ? [it.name, it.present.uid, keptName(it)] : [it.name],
  );
  return [
    SWAP_FUNCTIONS,
    ...rows.map(row => shellCommand`check ${row.slice(0, 2)}`),
    ...(claims.some(it => it.present) ? [] : [RECREATE_NAMESPACE]),
    'kubectl -n "$scratch" delete pods --all --now; pods=',
    ...rows.map(row => shellCommand`swap ${row}`),
    'case $pods in *[a-z0-9]*) kubectl -n "$ns" delete pod $(echo $pods) --ignore-not-found; esac',
    ...rows.map(([name]) => shellCommand`bind ${name}`),
  ];
}

/** The ConfigMap shows that these steps have created the namespace. */
const CLEAN_UP = `kubectl -n "$velero" get configmap "$scratch" >/dev/null
kubectl delete namespace "$scratch" --ignore-not-found`;

/** Velero imports the Backup's snapshots with `Retain`. A content with `Delete` would take its snapshot along. */
const DELETE_IMPORTS = `for content in $(kubectl get volumesnapshotcontents -o json | jq -r --arg ns "$scratch" '.items[] | select(.spec.volumeSnapshotRef.namespace == $ns and .spec.deletionPolicy == "Retain") | .metadata.name'); do
  kubectl delete volumesnapshotcontent "$content"
done`;

/** The commands that bring the PVCs back from one Backup. No container of the app runs in them. @internal */
export function restoreSteps(
  backup: { name: string; namespace?: string; uid: string },
  namespace: string,
  claims: readonly RestoredClaim[],
): Pick<ToolRestore, 'warning' | 'steps'> {
  const name = `${namespace.slice(0, 36)}-restore-${shortId(backup.uid)}`;
  const scratch = { backup, namespace, name, claims };
  const namesOf = (some: readonly RestoredClaim[]) =>
    listFirst(some.map(it => it.name));
  const replaced = claims.filter(it => it.present);
  // Files come first, because their pod chooses the node for a replica's other volumes.
  const fills = groupBy(
    claims.toSorted((a, b) => a.method.localeCompare(b.method)),
    it => it.method,
  ).map((group, index) => ({
    sentence: `Restore ${namesOf(group)} into the namespace ${name}, where no container of the app runs. Velero may report PartiallyFailed for the objects that are left out, so the command checks each PVC.`,
    command: script(scratch, [
      ...(index === 0 ? [FREE_NAME] : []),
      ...fillCommands(scratch, group),
    ]),
  }));
  const hasImports = claims.some(it => it.method === 'snapshot');
  return {
    warning: `${
      replaced.length > 0
        ? `Step ${fills.length + 1} deletes each pod that mounts ${namesOf(replaced)}, and returns the data to the time of the Backup. `
        : ''
    }The steps require jq, kubectl 1.31 or later, Velero 1.14 or later, and a cluster administrator's RBAC permissions.`,
    steps: [
      ...fills,
      {
        sentence: [
          'Give the restored volumes to the app.',
          replaced.length > 0 &&
            `What was written since the loss stays in ${listFirst(replaced.map(keptName))}.`,
          replaced.length < claims.length &&
            'Create the app again or scale it up only after this step.',
          'If the step fails, you can repeat it.',
        ]
          .filter(Boolean)
          .join(' '),
        command: script(scratch, swapCommands(claims)),
      },
      {
        sentence: `Delete the namespace ${name}, with any restored volume that is still in it. The Backup stays.`,
        command: script(scratch, [
          CLEAN_UP,
          ...(hasImports ? [DELETE_IMPORTS] : []),
          'kubectl -n "$velero" delete configmap "$scratch"',
        ]),
      },
    ],
  };
}
