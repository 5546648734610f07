import {
  AppView,
  ClaimResizeView,
  ClaimView,
  IdentityView,
  Survival,
  VolumeView,
} from '@stateful-apps/backstage-plugin-common';
import { survivalText, Tone } from '../../../model/appearance';
import { createFact, Fact } from '../../../model/Fact';
import { claimSize, formatBytes } from '../../../model/format';
import { Translate } from '../../../translations/Translate';
import { unknownUsageFacts, usageFacts } from './usage';

const SURVIVAL_TONES: Record<Survival, Tone> = {
  'survives-pod': 'good',
  'dies-with-node': 'warn',
  'dies-with-pod': 'warn',
  'dies-with-container': 'warn',
  'not-data': 'quiet',
  unknown: 'unknown',
};

const RESIZE_TONES: Record<ClaimResizeView['state'], Tone> = {
  'in-progress': 'busy',
  'needs-restart': 'warn',
  failed: 'bad',
};

/** What a volume holds and survives. Losing scratch space is no cause for a warning. */
function durability(
  volume: VolumeView,
  t: Translate,
): { text: string; tone: Tone } {
  const { content, isGuess } = volume;
  const known = survivalText(volume.survival, t);
  const survival = volume.isSurvivalAssumed
    ? t('board.volumes.assumed', { survival: known })
    : known;
  const tone =
    SURVIVAL_TONES[content === 'scratch' ? 'not-data' : volume.survival];
  if (content === 'maybe-data')
    return { text: t('board.volumes.maybeData', { survival }), tone };
  if (!content && !isGuess) return { text: survival, tone };
  const text = content
    ? t('board.volumes.scratch')
    : t('board.volumes.data', { survival });
  return { text: isGuess ? t('board.volumes.guess', { text }) : text, tone };
}

/** A replica's volumes, each with its durability. */
export function volumeFacts(
  identity: IdentityView,
  view: Pick<AppView, 'kind' | 'usageUnknown' | 'copies' | 'protection'>,
  t: Translate,
  volumes = identity.volumes,
): Fact[] {
  const object = `Pod/${identity.name}`;
  if (identity.volumes.length === 0) {
    const source = { object, field: 'spec.volumes' };
    return [
      createFact('none', t('board.volumes.none'), source, { tone: 'quiet' }),
    ];
  }
  return volumes.flatMap(volume => [
    ...factsOfVolume(volume, object, t).map(fact =>
      fact.key.endsWith('/survival')
        ? { ...fact, tone: harmlessTone(volume, identity, view) ?? fact.tone }
        : fact,
    ),
    ...(identity.pod
      ? unknownUsageFacts(volume, object, view.usageUnknown, t)
      : []),
  ]);
}

/** The tone of a volume whose loss destroys no data of the app, so that nobody needs to act. */
function harmlessTone(
  { holdsData, survival, mountPath, claim }: VolumeView,
  { volumes }: IdentityView,
  { kind, copies, protection }: Pick<AppView, 'kind' | 'copies' | 'protection'>,
): Tone | undefined {
  const isSaved =
    protection?.state === 'protected' &&
    protection.volumes?.some(
      it => it.name === claim?.name && it.node.answer === 'yes',
    );
  if (isSaved && survival === 'dies-with-node') return 'plain';
  // Other nodes have the data too.
  if (holdsData)
    return copies && survival === 'dies-with-node' ? 'plain' : undefined;
  // Consul keeps all its data in one directory.
  const dataPath = volumes.find(it => it.holdsData && it.claim)?.mountPath;
  const isOutsideData =
    dataPath && mountPath && !mountPath.startsWith(dataPath);
  return kind === 'consul' && survival === 'dies-with-pod' && isOutsideData
    ? 'quiet'
    : undefined;
}

function factsOfVolume(
  volume: VolumeView,
  object: string,
  t: Translate,
): Fact[] {
  const { name } = volume;
  const facts = [
    createFact(
      `${name}/path`,
      volume.mountPath ?? name,
      {
        object,
        field:
          volume.source === 'container'
            ? 'spec.containers[*]'
            : `spec.volumes[${name}].${volume.source}`,
      },
      { literal: true },
    ),
    ...(volume.earlierData
      ? [
          createFact(
            `${name}/data`,
            t(`board.volumes.earlierData.${volume.earlierData}`),
            { object, field: `spec.volumes[${name}]` },
            { tone: volume.earlierData === 'lost' ? 'bad' : 'unknown' },
          ),
        ]
      : []),
    createFact(
      `${name}/survival`,
      durability(volume, t).text,
      { object, field: `spec.volumes[${name}]` },
      { tone: durability(volume, t).tone, detail: volume.sentence },
    ),
  ];
  if (volume.claim) facts.push(...claimFacts(name, volume.claim, t));
  return [...facts, ...usageFacts(volume, object, t)];
}

function claimFacts(volume: string, claim: ClaimView, t: Translate): Fact[] {
  const object = `PersistentVolumeClaim/${claim.name}`;
  const missing = claim.phase === 'Missing';
  const facts = [
    createFact(
      `${volume}/claim`,
      missing
        ? t('board.volumes.claimMissing', { name: claim.name })
        : t('board.volumes.claim', { name: claim.name, phase: claim.phase }),
      { object, field: missing ? 'metadata.name' : 'status.phase' },
      {
        tone: claimTone(claim),
        detail: claim.why,
        brief: claim.phase === 'Bound' ? claim.name : undefined,
      },
    ),
  ];
  if (claim.volume) {
    const text = t('volumes.boundTo', { name: claim.volume });
    const source = { object, field: 'spec.volumeName' };
    facts.push(createFact(`${volume}/volume`, text, source, { tone: 'quiet' }));
  }
  if (claim.why) {
    facts.push(
      createFact(
        `${volume}/why`,
        claim.why,
        { object, field: 'status' },
        { tone: 'quiet' },
      ),
    );
  }
  if (claim.deletionAt) {
    facts.push(
      createFact(
        `${volume}/deleted`,
        t('board.volumes.claimDeleted'),
        { object, field: 'metadata.deletionTimestamp' },
        { tone: 'warn' },
      ),
    );
  }
  const size = claimSize(claim, t);
  if (size !== undefined) {
    facts.push(
      createFact(
        `${volume}/size`,
        t('board.volumes.size', {
          size,
          storageClass: claim.storageClass ?? t('board.volumes.noClass'),
        }),
        [
          'spec.resources.requests.storage',
          'status.capacity.storage',
          'spec.storageClassName',
        ].map(field => ({ object, field })),
        { tone: 'quiet', detail: claimDetail(claim), brief: size },
      ),
    );
  }
  if (claim.resize) {
    const { state, sentence } = claim.resize;
    facts.push(
      createFact(
        `${volume}/resize`,
        t(`board.volumes.resize.${state}`),
        { object, field: 'status.conditions' },
        { tone: RESIZE_TONES[state], detail: sentence },
      ),
    );
  }
  if (claim.templateBytes !== undefined) {
    facts.push(
      createFact(
        `${volume}/template`,
        t('board.volumes.templateSize', {
          size: formatBytes(claim.templateBytes),
        }),
        { object, field: 'spec.resources.requests.storage' },
        {
          tone:
            claim.templateBytes > (claim.actualBytes ?? 0) ? 'warn' : 'quiet',
        },
      ),
    );
  }
  if (claim.pinnedTo?.length) {
    facts.push(
      createFact(
        `${volume}/pinned`,
        t('board.volumes.pinned', { places: claim.pinnedTo.join(', ') }),
        {
          object: `PersistentVolume/${claim.volume ?? ''}`,
          field: 'spec.nodeAffinity',
        },
        { tone: 'quiet' },
      ),
    );
  }
  return facts;
}

function claimTone(claim: ClaimView): Tone {
  switch (claim.phase) {
    case 'Bound':
      return 'quiet';
    case 'Pending':
      return 'busy';
    case 'Missing':
      return claim.comesWithPod ? 'busy' : 'bad';
    case 'Unknown':
      return 'unknown';
    default:
      return 'bad';
  }
}

function claimDetail(claim: ClaimView): string | undefined {
  const parts = [
    ...(claim.accessModes ?? []),
    claim.reclaimPolicy && `reclaim: ${claim.reclaimPolicy}`,
    claim.volume && `PersistentVolume/${claim.volume}`,
  ].filter(Boolean);
  return parts.length ? parts.join(' · ') : undefined;
}
