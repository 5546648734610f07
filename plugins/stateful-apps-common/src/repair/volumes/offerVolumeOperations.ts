import { sizeText } from '../../assess/volumes/wording';
import { AppView, RepairRequest, VolumeView } from '../../model';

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
 * The volume operations that make sense for an app, in addition to those of
 * {@link offerRepairs}. Their sizes are suggestions.
 *
 * @public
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
    ...(kind === 'consul' && quorum?.leader && lacksClaim
      ? [{ repair: 'add-storage' as const, size: FIRST_SIZE }]
      : []),
    ...leftoverClaims
      .filter(({ deletionAt }) => !deletionAt)
      .map(({ name }) => ({ repair: 'delete-claim' as const, claim: name })),
  ];
}
