import { AppView, ClaimFacts, parseAsideClaim } from '../common';
import { evidence } from '../status/evidence';
import { isClaimOf } from '../status/volumes/lostData';
import { EntryDraft, isKnown, Track, TrackChange } from './Track';

function valueOf({ uid, phase, volumeName = '' }: ClaimFacts): string {
  return `${uid} ${phase} ${volumeName}`;
}

/** The ordinal of the replica whose pod uses a PVC. */
function ordinalOf({ identities }: AppView, claim: string) {
  return identities.find(({ volumes }) =>
    volumes.some(volume => volume.claim?.name === claim),
  )?.ordinal;
}

function describePhase(
  { name, uid, phase, volumeName }: ClaimFacts,
  from: string | undefined,
): Pick<EntryDraft, 'reason' | 'sentence'> | undefined {
  const isOther = from !== undefined && !from.startsWith(`${uid} `);
  const recreated = isOther ? ' It was recreated.' : '';
  if (phase === 'Bound') {
    const sentence = `PVC ${name} is bound to volume ${volumeName}.${recreated}`;
    return { reason: 'ClaimBound', sentence };
  }
  if (phase === 'Lost') {
    const sentence = `PVC ${name} lost its volume ${volumeName}.`;
    return { reason: 'ClaimLost', sentence };
  }
  if (from !== undefined && !isOther) return undefined;
  const sentence = `PVC ${name} was created and is waiting for a volume.${recreated}`;
  return { reason: 'ClaimCreated', sentence };
}

function describeDeletion({ subject }: TrackChange): EntryDraft {
  return {
    lane: 'claim',
    reason: 'ClaimDeleted',
    sentence: `PVC ${subject} was deleted.`,
    evidence: [
      evidence(
        `PersistentVolumeClaim/${subject}`,
        'metadata.name',
        'not found',
      ),
    ],
  };
}

/** The PVCs of the replicas, including leftover PVCs. */
export const claimTrack: Track = {
  name: 'claim',
  read({ inputs }) {
    if (!isKnown(inputs, 'persistentvolumeclaims')) return undefined;
    return new Map(inputs.claims.map(claim => [claim.name, valueOf(claim)]));
  },
  describe(change, { inputs, view }) {
    // The PVCs of an earlier template are no longer observed, but may exist.
    if (change.to === undefined)
      return isClaimOf(inputs.statefulSet, change.subject) ||
        parseAsideClaim(change.subject)
        ? describeDeletion(change)
        : undefined;
    const claim = inputs.claims.find(({ name }) => name === change.subject);
    const draft = claim && describePhase(claim, change.from);
    if (!draft) return undefined;
    const ordinal = ordinalOf(view, claim.name);
    return {
      lane: 'claim',
      ...(ordinal !== undefined && { ordinal }),
      ...draft,
      evidence: [
        evidence(
          `PersistentVolumeClaim/${claim.name}`,
          'status.phase',
          claim.phase,
        ),
      ],
    };
  },
};
