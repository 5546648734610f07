import { HealthState, Verdict } from '../common';
import { evidence } from '../status/evidence';
import { EntryDraft, isKnown, Track, TrackChange } from './Track';

const FIELDS: Record<
  string,
  (change: TrackChange) => Pick<EntryDraft, 'reason' | 'sentence'>
> = {
  'metadata.uid': () => ({
    reason: 'SetMadeAnew',
    sentence: 'The StatefulSet was created again, after an earlier deletion.',
  }),
  'spec.replicas': ({ from, to }) => ({
    reason: 'Scaled',
    sentence: `The StatefulSet was scaled from ${from} to ${to}.`,
  }),
  'status.updateRevision': ({ to }) => ({
    reason: 'RevisionChanged',
    sentence: `The pod template changed. The new revision is ${to}.`,
  }),
};

/** Changes to the StatefulSet, from any source. */
export const setTrack: Track = {
  name: 'set',
  read({ inputs }) {
    if (!isKnown(inputs, 'statefulsets')) return undefined;
    const { uid, replicas, status } = inputs.statefulSet;
    return new Map([
      ['metadata.uid', uid],
      ['spec.replicas', String(replicas)],
      ['status.updateRevision', status.updateRevision],
    ]);
  },
  describe(change, { inputs, view }) {
    const { subject, from, to } = change;
    if (from === undefined || to === undefined) return undefined;
    // A StatefulSet that an operation has recreated carries the first one's timestamp.
    const { firstUid, creationTimestamp } = inputs.statefulSet;
    const createdAt =
      subject === 'metadata.uid' && !firstUid && creationTimestamp;
    return {
      ...(createdAt && { at: new Date(createdAt).toISOString() }),
      lane: 'cluster',
      ...FIELDS[subject](change),
      evidence: [evidence(`StatefulSet/${view.ref.name}`, subject, to)],
    };
  },
};

/**
 * A shorter unknown status is ignored, as while a watch reconnects.
 */
const UNKNOWN_MS = 30_000;

const STATE = 'state';
const UNKNOWN_SINCE = 'unknown-since';

/** The marks of the status, and of the start of an unknown status. */
export const STATUS_MARK = `verdict ${STATE}`;
export const UNKNOWN_SINCE_MARK = `verdict ${UNKNOWN_SINCE}`;

/**
 * A healing app passes through many reasons, which the pod and member tracks
 * already show. Only `QuorumAway` gets its own entry, because writes fail.
 * `VolumeFilling` gets one too, although its state is healthy. So does
 * `OperationRunning`, which makes a fault during an operation a change.
 */
function valueOf({ state, reason }: Verdict): string {
  const tellsReason =
    state === 'needs-person' ||
    state === 'unknown' ||
    reason === 'QuorumAway' ||
    reason === 'OperationRunning' ||
    reason === 'VolumeFilling';
  return tellsReason ? `${state} ${reason}` : state;
}

/** The status of the whole app. */
export const verdictTrack: Track = {
  name: 'verdict',
  tellsFirst: true,
  read({ inputs, view }, before) {
    const value = valueOf(view.verdict);
    // After a start of the backend, a full volume looks healthy until it is sampled.
    const isUnconfirmed =
      inputs.isUsagePending &&
      view.verdict.state === 'healthy' &&
      / Volume(Full|Filling)$/.test(before(STATE) ?? '');
    if (isUnconfirmed || view.verdict.reason === 'StillLoading')
      return undefined;
    if (view.verdict.state !== 'unknown') return new Map([[STATE, value]]);
    const since = before(UNKNOWN_SINCE) ?? inputs.now;
    // A question about the data is no gap in the facts, however soon it is answered.
    const lasts =
      view.verdict.reason === 'VolumeUnconfirmed' ||
      Date.parse(inputs.now) - Date.parse(since) >= UNKNOWN_MS;
    return new Map([
      [STATE, lasts ? value : undefined],
      [UNKNOWN_SINCE, since],
    ]);
  },
  describe({ subject, from }, { view }, seen) {
    if (subject !== STATE) return undefined;
    const { state, reason, sentence, evidence: verdictEvidence } = view.verdict;
    const was = from?.split(' ')[0] as HealthState | undefined;
    const since = seen.get(UNKNOWN_SINCE);
    return {
      // The first unknown status is recorded late, so it is backdated. A change
      // between unknown reasons is not.
      ...(since && was !== 'unknown' && { at: since }),
      lane: 'verdict',
      reason,
      sentence,
      state,
      ...(was && { was }),
      evidence: verdictEvidence,
    };
  },
};
