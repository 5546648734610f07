import { groupBy } from '../../lib/groupBy';
import {
  AppView,
  ClaimView,
  IdentityView,
  parseAsideClaim,
  SnapshotView,
} from '../../model';
import { Definitions } from './OperationDefinition';

/** The ordinal in the name of a replica's PVC. */
export function ordinalOfClaim(name: string): number {
  return Number(name.slice(name.lastIndexOf('-') + 1));
}

/** The name by which a request restores a snapshot together with its set. */
export function setNameOf({
  set,
  scheduledSet,
  name,
}: Pick<SnapshotView, 'set' | 'scheduledSet' | 'name'>): string {
  return set ?? scheduledSet ?? name;
}

/** The ordinals that snapshots apply to. An app that is scaled to zero still has its PVCs. */
export function snapshotOrdinals(
  identities: ReadonlyArray<Pick<IdentityView, 'role' | 'ordinal'>>,
  leftovers: readonly ClaimView[],
): number[] {
  const ordinals = identities.some(it => it.role === 'replica')
    ? identities.flatMap(it => (it.role === 'replica' ? it.ordinal : []))
    : [
        // The PVC of a pod that is still stopping is no leftover yet.
        ...identities.map(it => it.ordinal),
        ...leftovers.flatMap(({ name }) =>
          parseAsideClaim(name) ? [] : ordinalOfClaim(name),
        ),
      ];
  return [...new Set(ordinals)];
}

/** Each set with the ordinals of its ready snapshots. */
function setsOf({ snapshots }: AppView) {
  return [...groupBy(snapshots?.items ?? [], setNameOf)].map(own => ({
    snapshot: setNameOf(own[0]),
    canDelete: own.some(it => it.set && it.state !== 'deleting'),
    covered: [
      ...new Set(own.flatMap(it => (it.state === 'ready' ? it.ordinal : []))),
    ].sort((a, b) => a - b),
  }));
}

/**
 * Each set is offered once per replica, and once for all unless it covers exactly one.
 *
 * @param isForAll - Whether even the set of one replica is the data of the others.
 */
function restoresOf(snapshot: string, ordinals: number[], isForAll: boolean) {
  const each = ordinals.map(ordinal => ({ snapshot, ordinal }));
  return ordinals.length === 1 && !isForAll ? each : [...each, { snapshot }];
}

/** The restores of sets, and then those that undo a restore. */
function restores(view: AppView) {
  const { kind, snapshots, identities, leftoverClaims } = view;
  const ordinals = snapshotOrdinals(identities, leftoverClaims);
  const hasSeveral = ordinals.length > 1;
  const undone = new Set(leftoverClaims.flatMap(it => it.replacedIn ?? []));
  return [
    ...setsOf(view).flatMap(({ snapshot, covered }) =>
      covered.length > 0 && !snapshots?.notRestored
        ? restoresOf(
            snapshot,
            covered,
            hasSeveral && kind !== 'web' && covered[0] === ordinals[0],
          )
        : [],
    ),
    ...[...undone].flatMap(snapshot =>
      restoresOf(
        snapshot,
        ordinals.filter(ordinal =>
          leftoverClaims.some(it =>
            it.name.endsWith(`-${ordinal}-${snapshot}`),
          ),
        ),
        hasSeveral &&
          leftoverClaims.some(
            it => it.replacedIn === snapshot && it.isOfAllReplicas,
          ),
      ),
    ),
  ];
}

/** The operations on VolumeSnapshots. */
export const SNAPSHOT_OPERATIONS = {
  'snapshot-volumes': {
    description:
      'Takes a VolumeSnapshot of each PVC of all replicas, or of one.',
    phrase: 'snapshot the volumes of {target} as {name}',
    parameters: { ordinal: 'optional', name: 'optional' },
    permissions: [],
    consent: 'none',
    data: 'kept',
    transitions: 'snapshot',
    offers: ({ kind, snapshots, identities, leftoverClaims }) => {
      if (!snapshots || snapshots.unavailable || kind === 'consul') return [];
      const ordinals = snapshotOrdinals(identities, leftoverClaims);
      return ordinals.length > 1
        ? [{}, ...ordinals.map(ordinal => ({ ordinal }))]
        : ordinals.map(() => ({}));
    },
    needsNewerRole: true,
    isQuiet: true,
    isForServices: true,
    startsAtOnce: true,
    defaultsToAllReplicas: true,
  },
  'delete-copy': {
    description: 'Deletes the pod that copy-snapshot created, and its PVCs.',
    phrase: 'delete the copy {app}-copy',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'snapshot',
    offers: ({ snapshots }) =>
      snapshots?.copy && snapshots.copy.state !== 'deleting' ? [{}] : [],
    isOnVolumesTab: true,
    isQuiet: true,
    losesOnlyCopy: true,
  },
  'copy-snapshot': {
    description:
      "Mounts one replica's data from a set or a VolumeSnapshot in a separate pod, for 24 hours. The default replica is the first in the set.",
    phrase: 'open {snapshot} of {target} as a copy',
    parameters: { snapshot: 'required', ordinal: 'optional' },
    permissions: ['rehearse'],
    // Its notes concern only the new pod.
    consent: 'reason',
    data: 'kept',
    transitions: 'snapshot',
    offers: view =>
      (view.kind === 'consul' ? [] : setsOf(view)).flatMap(
        ({ snapshot, covered }) =>
          covered.map(ordinal => ({ snapshot, ordinal })),
      ),
    isOnVolumesTab: true,
    needsNewerRole: true,
    isQuiet: true,
  },
  'restore-volumes': {
    description:
      'Restores a set or a VolumeSnapshot in place, and keeps the replaced volumes.',
    phrase: 'restore {target} from {snapshot}',
    parameters: { snapshot: 'required', ordinal: 'optional' },
    permissions: ['restore'],
    consent: 'by-notes',
    data: 'restored',
    transitions: 'snapshot',
    offers: restores,
    isOnVolumesTab: true,
    needsNewerRole: true,
    defaultsToAllReplicas: true,
    isRepeatable: true,
  },
  'delete-snapshot': {
    description: 'Deletes a set or a VolumeSnapshot that this plugin took.',
    phrase: 'delete snapshot {snapshot}',
    parameters: { snapshot: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'snapshot',
    offers: view =>
      setsOf(view).flatMap(({ snapshot, canDelete }) =>
        canDelete ? { snapshot } : [],
      ),
    isOnVolumesTab: true,
    needsNewerRole: true,
    isQuiet: true,
  },
} satisfies Definitions;
