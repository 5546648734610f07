import { evidence } from '../assess/checks/check';
import { IdentityView, PodFacts } from '../model';
import { isKnown } from './isKnown';
import { EntryDraft, Track } from './Track';

const NONE = 'none';
const ENDING = ' ending';

function valueOf(pod: PodFacts | undefined): string {
  if (!pod) return NONE;
  return pod.deletionTimestamp ? `${pod.uid}${ENDING}` : pod.uid;
}

const CLAIMS: Partial<
  Record<NonNullable<IdentityView['replaced']>['claim'], string>
> = {
  same: ' It has the same volume claims as the pod before.',
  new: ' A volume claim of it is new, too: what the old one held is not on it.',
  none: ' It has no volume claims: what the pod before wrote is gone.',
};

function replaced(
  { name, replaced: by }: IdentityView,
  pod: PodFacts,
): EntryDraft {
  const claims = (by?.toUid === pod.uid && CLAIMS[by.claim]) || '';
  return {
    lane: 'identity',
    reason: 'PodReplaced',
    sentence: `${name} has a new pod.${claims}`,
    evidence: [
      evidence(`Pod/${name}`, 'metadata.uid', pod.uid, pod.creationTimestamp),
    ],
  };
}

function ending(name: string, pod: PodFacts): EntryDraft {
  return {
    lane: 'identity',
    reason: 'PodEnding',
    sentence: `The pod ${name} is being deleted.`,
    evidence: [
      evidence(
        `Pod/${name}`,
        'metadata.deletionTimestamp',
        pod.deletionTimestamp,
      ),
    ],
  };
}

/** The pod behind each identity. @internal */
export const podTrack: Track = {
  name: 'pod',
  read({ inputs, view, pods }) {
    if (!isKnown(inputs, 'pods')) return undefined;
    return new Map(
      view.identities.map(({ ordinal }) => [
        String(ordinal),
        valueOf(pods.get(ordinal)),
      ]),
    );
  },
  describe({ subject, from, to }, { view, pods }) {
    const identity = view.identities.find(it => String(it.ordinal) === subject);
    if (!identity) return undefined;
    const { ordinal, name } = identity;
    const pod = pods.get(ordinal);
    if (pod && to === pod.uid) return { ...replaced(identity, pod), ordinal };
    if (pod) return { ...ending(name, pod), ordinal };
    // That it ends was told already.
    if (!from || from.endsWith(ENDING)) return undefined;
    return {
      lane: 'identity',
      ordinal,
      reason: 'PodGone',
      sentence: `The pod ${name} is gone without having ended in order.`,
      evidence: [evidence(`Pod/${name}`, 'metadata.name', 'not found')],
    };
  },
};
