import {
  AppView,
  ClaimView,
  IdentityView,
  VolumeView,
} from '@stateful-apps/backstage-plugin-common';
import { parseAsideClaim } from '@stateful-apps/backstage-plugin-common/internal';
import { Fact } from '../../model/Fact';
import { claimSize } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { volumeFacts } from '../board/model/volumes';

/** One row of the Volumes table. */
export interface VolumeRow {
  key: string;
  /** The PVC and its problems, the mount path and the PersistentVolume. */
  volume: Fact[];
  replicas: string;
  size: string;
  usage: Fact[];
  storageClass: string;
  reclaimPolicy: string;
  /** What the data survives, and where the volume is pinned. */
  durability: Fact[];
}

const NOT_APPLICABLE = '–';

/** One row per PVC, even if several pods mount it, and one per data volume without a PVC. */
export function volumeRows(view: AppView, t: Translate): VolumeRow[] {
  const rows = new Map<string, VolumeRow>();
  for (const identity of view.identities) {
    for (const volume of identity.volumes) {
      if (!volume.claim && volume.survival === 'not-data') continue;
      const row = volumeRow(view, identity, volume, t);
      const known = rows.get(row.key);
      if (!known) rows.set(row.key, row);
      else if (!known.replicas.endsWith(row.replicas)) {
        known.replicas += `, ${row.replicas}`;
      }
    }
  }
  return [...rows.values()];
}

function volumeRow(
  view: AppView,
  identity: IdentityView,
  volume: VolumeView,
  t: Translate,
): VolumeRow {
  const { claim, name, source } = volume;
  const all = volumeFacts(identity, view, t, [volume]);
  const pick = (...keys: string[]) =>
    keys.flatMap(key => all.filter(fact => fact.key === `${name}/${key}`));
  const [path] = pick('path');
  const noClaim: Fact = {
    key: 'source',
    text: t('volumes.noClaim', {
      source:
        source === 'container' ? t('volumes.container') : visibleText(source),
    }),
    tone: 'plain',
    sources: path.sources,
  };
  const ofClaim = (value: string | undefined, fallback: string) =>
    claim ? visibleText(value ?? fallback) : NOT_APPLICABLE;
  const unknown = t('volumes.unknown');
  return {
    key: claim?.name ?? `${identity.name}/${name}`,
    volume: [
      ...(claim ? pick('claim', 'why', 'deleted') : [noClaim]).map(
        (fact): Fact =>
          fact.key.endsWith('/claim') && fact.tone === 'quiet'
            ? { ...fact, tone: 'plain' }
            : fact,
      ),
      ...pick('data'),
      ...pick('resize').map(fact => ({
        ...fact,
        text: fact.detail ?? fact.text,
        detail: undefined,
      })),
      ...pick('template'),
      { ...path, tone: 'quiet' },
      ...pick('volume'),
    ],
    replicas: visibleText(identity.name),
    size: ofClaim(claim && claimSize(claim, t), unknown),
    usage: pick('used', 'fill', 'inodes'),
    storageClass: ofClaim(
      claim?.storageClass,
      claim?.phase === 'Unknown' ? unknown : t('board.volumes.noClass'),
    ),
    reclaimPolicy: ofClaim(claim?.reclaimPolicy, unknown),
    durability: pick('survival', 'pinned'),
  };
}

/** The PVCs that an app with 0 replicas starts on again. */
export function keptClaims({ set, leftoverClaims }: AppView): ClaimView[] {
  return set.replicas === 0
    ? leftoverClaims.filter(it => !parseAsideClaim(it.name))
    : [];
}

/** What `persistentVolumeClaimRetentionPolicy` does. Empty if the app has no PVC. */
export function retentionFacts(view: AppView, t: Translate): Fact[] {
  const hasClaims =
    view.leftoverClaims.length > 0 ||
    view.identities.some(({ volumes }) => volumes.some(({ claim }) => claim));
  if (!hasClaims) return [];
  return (['whenScaled', 'whenDeleted'] as const).map(when => {
    const policy = view.set.claimRetention?.[when] ?? 'Retain';
    return {
      key: when,
      text: `${t(`volumes.${when}.${policy}`)} (${when}: ${policy}).`,
      tone: policy === 'Delete' ? 'warn' : 'plain',
      sources: [
        {
          object: `StatefulSet/${view.ref.name}`,
          field: `spec.persistentVolumeClaimRetentionPolicy.${when}`,
        },
      ],
    };
  });
}
