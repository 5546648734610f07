import {
  createCommand,
  groupBy,
  shellCommand,
  SNAPSHOT_KEYS,
  STAGING_COMMAND,
} from '../../../common';

/** A lost PVC, and how the Backup holds its data. @internal */
export interface LostVolume {
  name: string;
  method: 'files' | 'mover' | 'snapshot';
  /** The replica's pod. Absent for a PVC that the pod template names. */
  pod?: string;
}

/** The namespace in which Velero fills the lost PVCs of `namespace`. */
export interface Scratch {
  name: string;
  backup: { name: string; namespace?: string; uid: string };
  namespace: string;
  claims: readonly LostVolume[];
}

/** The annotation of a scratch PVC whose restore was checked. */
export const FILLED = 'stateful-apps.io/filled';

const RESTRICTED = {
  runAsUser: 65534,
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

const JQ_HELPERS = `def rule($kind; $name): {conditions: {groupResource: $kind, resourceNameRegex: "^\\($name)$"}};
  def merge($patch): {mergePatches: [{patchData: ($patch | tojson)}]};
  def node($pvc): .[0].items | first((.[].spec | select(any(.volumes[]?; .persistentVolumeClaim.claimName == $pvc)) | .nodeName),
    (.[].metadata | select(.name | endswith("-\\($lost[$pvc])")) | .annotations["${SNAPSHOT_KEYS.selectedNode}"]) | values) // null;`;

/**
 * Velero creates an object even if a rule fails. So the first rule, which cannot
 * fail, gives every object a name that Kubernetes refuses. A lost PVC gets its
 * name back, and the node of its pod or else of the replica's other volumes.
 */
function claimRules(isEmpty: boolean): string {
  const source = isEmpty ? ', dataSource: null, dataSourceRef: null' : '';
  return `rule("{pods,persistentvolumeclaims}"; ".*") + merge({metadata: {name: "left out on purpose"}}),
  (($lost | keys[]) as $pvc | rule("persistentvolumeclaims"; $pvc) + merge({metadata: {name: $pvc, annotations: {"${SNAPSHOT_KEYS.selectedNode}": node($pvc)}}, spec: {volumeName: null${source}}}))`;
}

/**
 * Velero restores files only through the pod that it copied them from. One atomic
 * patch names that pod, and leaves it only Velero's own container. Velero skips
 * a `downwardAPI` volume, so the pod's other volumes become such.
 */
const POD_RULES = `rule("pods"; ".*") + merge({metadata: {annotations: null, finalizers: null}, spec: {containers: [], ephemeralContainers: null, serviceAccount: null, serviceAccountName: null, automountServiceAccountToken: false, affinity: {podAffinity: null}}}),
  ([.[1].items[] | select(.spec.pod.namespace == $ns) | {pod: .spec.pod.name, name: .spec.volume, pvc: (.metadata.annotations["velero.io/pvc-name"] | if IN($lost | keys[]) then . else null end)}]
  | group_by(.pod)[] | select(any(.pvc)) | "/spec/initContainers" as $init | rule("pods"; .[0].pod) + {patches: [
    {operation: "test", path: "\\($init)/0/name", value: "restore-wait"},
    {operation: "add", path: "\\($init)/0/securityContext", value: (${JSON.stringify(RESTRICTED)} | tojson)},
    {operation: "add", path: "\\($init)/0/volumeMounts", value: (map(select(.pvc) | {name, mountPath: "/restores/\\(.name)"}) | tojson)},
    {operation: "add", path: "/spec/volumes", value: (map({name} + if .pvc then {persistentVolumeClaim: {claimName: .pvc}} else {downwardAPI: {}} end) | tojson)},
    {operation: "copy", from: "\\($init)/0", path: "/spec/containers/0"},
    {operation: "add", path: $init, value: "[]"},
    {operation: "copy", from: "/spec/containers/0", path: "\\($init)/0"},
    {operation: "add", path: "/spec/containers/0/name", value: "idle"},
    {operation: "add", path: "/metadata/name", value: .[0].pod}]})`;

/** Makes the scheduler choose a node for a replica's volumes. The pod never runs. */
function binder(namespace: string, claims: readonly LostVolume[]): object {
  const labels = { [SNAPSHOT_KEYS.staging]: 'velero' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace, generateName: 'bind-', labels },
    spec: {
      automountServiceAccountToken: false,
      containers: [
        {
          name: 'none',
          image: 'pause',
          imagePullPolicy: 'Never',
          command: [STAGING_COMMAND],
          securityContext: RESTRICTED,
        },
      ],
      volumes: claims.map(({ name: claimName }, index) => ({
        name: `v${index}`,
        persistentVolumeClaim: { claimName },
      })),
      topologySpreadConstraints: [
        'topology.kubernetes.io/zone',
        'kubernetes.io/hostname',
      ].map(topologyKey => ({
        topologyKey,
        maxSkew: 1,
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: { matchLabels: labels },
      })),
    },
  };
}

/** The options that choose what Velero restores. */
function selection(claims: readonly LostVolume[]): string {
  const [{ method }] = claims;
  // Velero starts a download even for a PVC that is left out, and waits for that PVC for hours.
  if (method === 'mover')
    return `--include-resources persistentvolumeclaims --selector "velero.io/volume-snapshot-name in ($snapshots)"`;
  if (method === 'snapshot')
    return '--include-resources persistentvolumeclaims,volumesnapshots,volumesnapshotcontents --selector velero.io/backup-name';
  const pods = [...new Set(claims.map(it => it.pod))];
  const selector = pods.includes(undefined)
    ? ''
    : shellCommand` --selector ${`statefulset.kubernetes.io/pod-name in (${pods.join()})`}`;
  // Velero 1.14 restores no files unless PersistentVolumes are included. The other options keep them out.
  return `--include-resources pods,persistentvolumeclaims,persistentvolumes --include-cluster-resources=false --restore-volumes=false${selector}`;
}

/** Restores PVCs of one method, and marks those that have their data. Uses the variables `velero`, `ns` and `scratch`. */
export function fillCommands(
  scratch: Scratch,
  claims: readonly LostVolume[],
): string[] {
  const { backup } = scratch;
  const [{ method }] = claims;
  const names = claims.map(it => it.name);
  const isFiles = method === 'files';
  const [firstPod = ''] = scratch.claims.flatMap(it => it.pod ?? []);
  const podOf = (it: LostVolume) => it.pod ?? firstPod;
  const pods = Object.fromEntries(claims.map(it => [it.name, podOf(it)]));
  const lost = shellCommand`--arg ns "$ns" --argjson lost ${JSON.stringify(pods)}`;
  const records = (kind: string) =>
    shellCommand`records=$(kubectl -n "$velero" get ${kind} -l velero.io/backup-uid=${backup.uid} -o json)`;
  const prepare = {
    files: [records('podvolumebackups')],
    mover: [
      records('datauploads'),
      `snapshots=$(printf %s "$records" | jq -r ${lost} '[.items[].spec | select(.sourceNamespace == $ns and (.sourcePVC | in($lost))) | .csiSnapshot.volumeSnapshot] | join(",")')`,
    ],
    snapshot: [],
  }[method];
  const rules = [claimRules(method !== 'snapshot')];
  if (isFiles) rules.push(POD_RULES);
  const replicas = groupBy([...scratch.claims], podOf).filter(group =>
    group.some(it => it.method === method),
  );
  const bind = [
    ...names.map(
      name =>
        shellCommand`kubectl -n "$scratch" wait pvc ${name} --for=create --timeout=10m`,
    ),
    ...replicas.map(group => createCommand(binder(scratch.name, group))),
    `kubectl -n "$velero" wait restores.velero.io "$restore" --for='jsonpath={.status.completionTimestamp}' --timeout=5h`,
  ];
  const completed = (kind: string, selector: string) =>
    `kubectl -n "$velero" wait ${kind} -l ${selector} --for='jsonpath={.status.phase}=Completed' --timeout=0`;
  const proof = {
    files: completed(
      'podvolumerestores',
      `"velero.io/pvc-uid=$(kubectl -n "$scratch" get pvc "$pvc" -o 'jsonpath={.metadata.uid}')"`,
    ),
    mover: completed('datadownloads', '"velero.io/restore-name=$restore"'),
    snapshot: `kubectl -n "$scratch" wait pvc "$pvc" --for='jsonpath={.spec.dataSource.kind}=VolumeSnapshot' --timeout=0`,
  }[method];
  return [
    'restore=$scratch-$(date +%s); live=$(kubectl -n "$ns" get pods,pvc -o json)',
    ...prepare,
    `rules=$(printf %s "$live"${isFiles ? ' "$records"' : ''} | jq -s ${lost} '${JQ_HELPERS}
  {version: "v1", resourceModifierRules: [${rules.join(',\n  ')}]}')`,
    'kubectl -n "$velero" create configmap "$scratch" --from-literal=rules="$rules" --dry-run=client -o json | kubectl apply -f -',
    `${shellCommand`velero -n "$velero" restore create "$restore" --from-backup ${backup.name}`} --include-namespaces "$ns" --namespace-mappings "$ns:$scratch" --resource-modifier-configmap "$scratch" \\
  ${selection(claims)}${isFiles ? ' --wait' : ''}`,
    ...(isFiles ? [] : bind),
    `${shellCommand`for pvc in ${names}; do`}
  ${proof} || fail "$pvc was not restored. See: velero -n $velero restore describe $restore"
  kubectl -n "$scratch" wait pvc "$pvc" --for='jsonpath={.status.phase}=Bound' --timeout=1h
  kubectl -n "$scratch" annotate pvc "$pvc" --overwrite ${FILLED}=true
done`,
  ];
}
