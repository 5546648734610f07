import { evidence } from '../assess/checks/check';
import { HealthState, Verdict } from '../model';
import { EntryDraft, isKnown, Track, TrackChange } from './Track';

const FIELDS: Record<
  string,
  (change: TrackChange) => Pick<EntryDraft, 'reason' | 'sentence'>
> = {
  'metadata.uid': () => ({
    reason: 'SetMadeAnew',
    sentence: 'The StatefulSet was deleted and recreated.',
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

/** The StatefulSet itself, whoever changed it. @internal */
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
  describe(change, { view }) {
    const { subject, from, to } = change;
    if (from === undefined || to === undefined) return undefined;
    return {
      lane: 'cluster',
      ...FIELDS[subject](change),
      evidence: [evidence(`StatefulSet/${view.ref.name}`, subject, to)],
    };
  },
};

/**
 * An app that cannot be judged for a moment, as after a start of the backend
 * and while a watch is opened anew, is as it was.
 */
const UNKNOWN_MS = 30_000;

const STATE = 'state';
const UNKNOWN_SINCE = 'unknown-since';

/**
 * What heals goes through many reasons, and its pods and members tell them. Of
 * these one is worse than the others: writes are refused.
 */
function valueOf({ state, reason }: Verdict): string {
  const tellsReason =
    state === 'needs-person' || state === 'unknown' || reason === 'QuorumAway';
  return tellsReason ? `${state} ${reason}` : state;
}

/** How the app as a whole is said to be. @internal */
export const verdictTrack: Track = {
  name: 'verdict',
  tellsFirst: true,
  read({ inputs, view }, before) {
    const value = valueOf(view.verdict);
    if (view.verdict.state !== 'unknown') return new Map([[STATE, value]]);
    const since = before(UNKNOWN_SINCE) ?? inputs.now;
    const lasts = Date.parse(inputs.now) - Date.parse(since) >= UNKNOWN_MS;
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
      // That it is unknown is told late, another reason for it at once.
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
