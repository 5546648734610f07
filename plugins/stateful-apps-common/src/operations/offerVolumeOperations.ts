import { groupBy } from '../lib/groupBy';
import {
  AppView,
  ClaimView,
  IdentityView,
  parseAsideClaim,
  RepairRequest,
  SnapshotView,
  VolumeView,
} from '../model';
import { sizeText } from '../views/volumeText';

const FIRST_SIZE = '1Gi';

/** Twice the size of a volume that fills up. Otherwise the size that makes all equal, or else twice the size. */
function suggestedBytes(volumes: VolumeView[]): number {
  const sizes = volumes.map(({ claim }) => claim?.actualBytes ?? 0);
  const wanted = Math.max(
    ...volumes.map(({ claim, fill }, index) =>
      Math.max(sizes[index] * (fill ? 2 : 1), claim?.templateBytes ?? 0),
    ),
  );
  return wanted > Math.min(...sizes) ? wanted : 2 * wanted;
}

/** One offer per PVC template. */
function expansions({ identities }: AppView): RepairRequest[] {
  const bound = identities
    .flatMap(({ volumes }) => volumes)
    .filter(
      it => it.source === 'persistentVolumeClaim' && it.claim?.actualBytes,
    );
  const templates = [...new Set(bound.map(({ name }) => name))];
  return templates.map(template => ({
    repair: 'expand-volumes',
    size: sizeText(suggestedBytes(bound.filter(it => it.name === template))),
    ...(templates.length > 1 && { template }),
  }));
}

/**
 * Each set is offered once per replica, and once for all unless it covers exactly one.
 *
 * @param isForAll - Whether even the set of one replica is the data of the others.
 */
function restores(
  snapshot: string,
  ordinals: number[],
  isForAll: boolean,
): RepairRequest[] {
  const all = { repair: 'restore-volumes', snapshot } as const;
  const each = ordinals.map(ordinal => ({ ...all, ordinal }));
  return ordinals.length === 1 && !isForAll ? each : [...each, all];
}

function snapshotOperations({
  kind,
  snapshots,
  identities,
  leftoverClaims,
}: AppView): RepairRequest[] {
  const { items = [], unavailable, notRestored } = snapshots ?? {};
  const ordinals = snapshotOrdinals(identities, leftoverClaims);
  const offers: RepairRequest[] = [];
  if (snapshots && !unavailable && kind !== 'consul' && ordinals.length > 0) {
    offers.push({ repair: 'snapshot-volumes' });
    for (const ordinal of ordinals.length > 1 ? ordinals : [])
      offers.push({ repair: 'snapshot-volumes', ordinal });
  }
  if (snapshots?.copy && snapshots.copy.state !== 'deleting')
    offers.push({ repair: 'delete-copy' });
  for (const own of groupBy(items, setNameOf)) {
    const snapshot = setNameOf(own[0]);
    const covered = [
      ...new Set(own.flatMap(it => (it.state === 'ready' ? it.ordinal : []))),
    ].sort((a, b) => a - b);
    for (const ordinal of kind === 'consul' ? [] : covered)
      offers.push({ repair: 'copy-snapshot', snapshot, ordinal });
    if (covered.length > 0 && !notRestored)
      offers.push(
        ...restores(
          snapshot,
          covered,
          ordinals.length > 1 && kind !== 'web' && covered[0] === ordinals[0],
        ),
      );
    if (own.some(it => it.set && it.state !== 'deleting'))
      offers.push({ repair: 'delete-snapshot', snapshot });
  }
  for (const snapshot of new Set(
    leftoverClaims.flatMap(it => it.replacedIn ?? []),
  )) {
    offers.push(
      ...restores(
        snapshot,
        ordinals.filter(ordinal =>
          leftoverClaims.some(it =>
            it.name.endsWith(`-${ordinal}-${snapshot}`),
          ),
        ),
        ordinals.length > 1 &&
          leftoverClaims.some(
            it => it.replacedIn === snapshot && it.isOfAllReplicas,
          ),
      ),
    );
  }
  return offers;
}

/**
 * The volume operations that make sense for an app, in addition to those of
 * {@link offerRepairs}. Their sizes are suggestions.
 */
export function offerVolumeOperations(view: AppView): RepairRequest[] {
  const { kind, quorum, identities, leftoverClaims } = view;
  const running = identities.filter(it => it.role === 'replica' && it.pod);
  const lacksClaim = running.some(({ volumes }) =>
    volumes.some(it => it.holdsData && it.source !== 'persistentVolumeClaim'),
  );
  const terminating = running
    .flatMap(({ volumes }) => volumes)
    .flatMap(({ claim }) => (claim?.deletionAt ? claim.name : []));
  return [
    ...[...new Set(terminating)].map(claim => ({
      repair: 'rescue-claim' as const,
      claim,
    })),
    ...expansions(view),
    ...snapshotOperations(view),
    ...(kind === 'consul' &&
    quorum?.leader &&
    lacksClaim &&
    view.set.source?.tool !== 'Operator'
      ? [{ repair: 'add-storage' as const, size: FIRST_SIZE }]
      : []),
    ...leftoverClaims
      .filter(({ deletionAt }) => !deletionAt)
      .map(({ name }) => ({ repair: 'delete-claim' as const, claim: name })),
  ];
}

/** The ordinal in the name of a replica's PVC. */
export function ordinalOfClaim(name: string): number {
  return Number(name.slice(name.lastIndexOf('-') + 1));
}

/** The name by which a request restores a snapshot together with its set. @internal */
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
