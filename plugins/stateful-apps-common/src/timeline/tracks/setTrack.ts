import { evidence } from '../../assess/checks/check';
import { isKnown } from '../isKnown';
import { EntryDraft, Track, TrackChange } from '../Track';

const FIELDS: Record<
  string,
  (change: TrackChange) => Pick<EntryDraft, 'reason' | 'sentence'>
> = {
  'metadata.uid': () => ({
    reason: 'SetMadeAnew',
    sentence: 'The StatefulSet was deleted and made anew.',
  }),
  'spec.replicas': ({ from, to }) => ({
    reason: 'Scaled',
    sentence: `The StatefulSet was scaled from ${from} to ${to}.`,
  }),
  'status.updateRevision': ({ to }) => ({
    reason: 'RevisionChanged',
    sentence: `The pod template was changed; pods get the revision ${to}.`,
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
