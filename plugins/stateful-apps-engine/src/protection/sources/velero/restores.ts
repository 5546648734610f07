import {
  groupBy,
  listFirst,
  shellCommand,
  ToolRestore,
  VeleroRecord,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { Loss, replacements } from '../../../status/losses/findLosses';
import { isProven } from './velero';

const STARTS_ALL =
  "The restore starts all of the namespace's workloads, with their live addresses and credentials.";

/** A lost PVC. Another app can have had its name, so a copy must have one of its UIDs or be from its time. @internal */
export interface LostClaim {
  name: string;
  uids: readonly string[];
  since?: string;
  until: string;
  /** Set if an empty PVC has taken its name: its UID, and the pods that mount it. */
  successor?: { uid: string; pods: string[] };
}

/** Hands the restored volumes over. The app is not scaled, because that can delete its other PVCs. */
function moveCommand(
  namespace: string,
  scratch: string,
  lost: readonly LostClaim[],
): string {
  const patch = (index: number, spec: object) =>
    `kubectl patch pv "$pv${index}" ${shellCommand`-p ${JSON.stringify({ spec })}`}`;
  return [
    ...lost.flatMap(({ name }, index) => [
      `pv${index}=$(${shellCommand`kubectl -n ${scratch} get pvc ${name} -o jsonpath=${'{.spec.volumeName}'}`})`,
      patch(index, { persistentVolumeReclaimPolicy: 'Retain' }),
    ]),
    shellCommand`kubectl delete namespace ${scratch}`,
    ...lost.map(({ name }, index) =>
      patch(index, {
        claimRef: { namespace, name, uid: null, resourceVersion: null },
      }),
    ),
  ].join(' &&\n');
}

function stepsOf(
  { name, namespace: own }: VeleroRecord['backup'],
  namespace: string,
  lost: readonly LostClaim[],
  isInPlace: boolean,
): Pick<ToolRestore, 'warning' | 'steps'> {
  const restore = shellCommand`velero -n ${own} restore create --from-backup ${name} --include-namespaces ${namespace}`;
  if (isInPlace)
    return {
      warning: STARTS_ALL,
      steps: [
        {
          sentence:
            'Restore the namespace before you create the app again, because Velero skips existing PVCs.',
          command: `${restore} --wait`,
        },
      ],
    };
  const scratch = `${namespace.slice(0, 55)}-restore`;
  const emptied = lost.filter(it => it.successor);
  const names = emptied.map(it => it.name);
  const pods = [...new Set(emptied.flatMap(it => it.successor!.pods))];
  const steps = [
    {
      sentence: `Restore into the new namespace ${scratch}. Continue only if the restore is Completed, and the pods there have the data.`,
      command: `${shellCommand`kubectl create namespace ${scratch}`} &&\n${restore} ${shellCommand`--namespace-mappings ${`${namespace}:${scratch}`}`} --wait`,
    },
    {
      sentence: `Delete the namespace ${scratch}, and reserve the restored volumes for the app. Their reclaim policy becomes Retain.${
        emptied.length < lost.length
          ? ' The app binds them when you create it again or scale it up.'
          : ''
      }`,
      command: moveCommand(namespace, scratch, lost),
    },
  ];
  if (emptied.length === 0) return { warning: STARTS_ALL, steps };
  const replace = {
    sentence: `Delete ${listFirst(names)}. The StatefulSet creates each PVC again, with its restored volume.`,
    command: [
      shellCommand`kubectl -n ${namespace} delete pvc ${names} --wait=false`,
      ...(pods.length > 0
        ? [shellCommand`kubectl -n ${namespace} delete pod ${pods}`]
        : []),
    ].join(' &&\n'),
  };
  return {
    warning: `${STARTS_ALL} The last step deletes what was written to ${listFirst(names)} since the loss.`,
    steps: [...steps, replace],
  };
}

/**
 * For each lost PVC, the newest Backup with a proven copy.
 *
 * @param isEmptied - Whether nothing is left in the namespace, so that a restore can go there.
 * @internal
 */
export function veleroRestores(
  records: readonly VeleroRecord[],
  lost: readonly LostClaim[],
  place: { namespace: string; now: number; isEmptied?: boolean },
): ToolRestore[] {
  const startOf = (it: VeleroRecord) => Date.parse(it.backup.startedAt);
  const proven = records
    .filter(it => isProven(it, place.now))
    .sort((a, b) => startOf(b) - startOf(a));
  const found = lost.flatMap(claim => {
    const { name, uids, since = '', until, successor } = claim;
    const record = proven.find(
      it =>
        it.claim.name === name &&
        it.claim.uid !== successor?.uid &&
        startOf(it) <= Date.parse(until) &&
        (uids.includes(it.claim.uid) || startOf(it) >= Date.parse(since)),
    );
    return record ? { claim, backup: record.backup } : [];
  });
  const groups = groupBy(found, it => it.backup.uid);
  return groups.map(group => {
    const [{ backup }] = group;
    const claims = group.map(it => it.claim);
    // One restore in place would create the PVCs of the other Backups empty.
    const isInPlace = Boolean(place.isEmptied) && groups.length === 1;
    return {
      backup: backup.name,
      takenAt: backup.startedAt,
      claims: claims.map(it => it.name),
      ...stepsOf(backup, place.namespace, claims, isInPlace),
    };
  });
}

/** The Backups with the data of an app's open losses. */
export function restoresOfLosses(
  context: AssessContext,
  losses: readonly Loss[],
): ToolRestore[] {
  const { inputs, set, now } = context;
  if (!inputs.velero || losses.length === 0) return [];
  const lost = losses.map(({ name, ordinal, at, claim }): LostClaim => {
    const former = inputs.replacedClaims?.find(it => it.uid === claim?.uid);
    const pods = inputs.pods.filter(pod =>
      pod.volumes.some(it => it.claimName === name),
    );
    return {
      name,
      uids: [
        former?.formerUid ?? '',
        ...replacements(context, ordinal).flatMap(it =>
          Object.values(it.from.claimUids),
        ),
      ],
      since: former?.formerCreatedAt ?? set.creationTimestamp,
      until: claim ? at : inputs.now,
      successor: claim && { uid: claim.uid, pods: pods.map(it => it.name) },
    };
  });
  const { namespace = '' } = set;
  return veleroRestores(inputs.velero.records, lost, { namespace, now });
}
