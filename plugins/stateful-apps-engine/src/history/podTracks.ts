import { IdentityView, PodFacts } from '../common';
import { evidence } from '../status/evidence';
import { EntryDraft, isKnown, Track } from './Track';

const NONE = 'none';
const ENDING = ' ending';

function valueOf(pod: PodFacts | undefined): string {
  if (!pod) return NONE;
  return pod.deletionTimestamp ? `${pod.uid}${ENDING}` : pod.uid;
}

const CLAIMS: Partial<
  Record<NonNullable<IdentityView['replaced']>['claim'], string>
> = {
  same: ' It has the same PVCs as the previous pod.',
  new: ' It also has a new PVC.',
  none: ' It has no PVCs, so the data of the previous pod is gone.',
};

function started(
  { name, replaced: by }: IdentityView,
  pod: PodFacts,
  from: string = NONE,
): EntryDraft {
  const claims = (by?.toUid === pod.uid && CLAIMS[by.claim]) || '';
  // The mark forgets a pod once it is gone, and the replica's history does not.
  const isFirst = from === NONE && by?.toUid !== pod.uid;
  return {
    lane: 'identity',
    ...(isFirst
      ? { reason: 'PodCreated', sentence: `Pod ${name} was created.` }
      : { reason: 'PodReplaced', sentence: `${name} has a new pod.${claims}` }),
    evidence: [
      evidence(`Pod/${name}`, 'metadata.uid', pod.uid, pod.creationTimestamp),
    ],
  };
}

function ending(name: string, pod: PodFacts): EntryDraft {
  return {
    lane: 'identity',
    reason: 'PodEnding',
    sentence: `Pod ${name} is being deleted.`,
    evidence: [
      evidence(
        `Pod/${name}`,
        'metadata.deletionTimestamp',
        pod.deletionTimestamp,
      ),
    ],
  };
}

/** The pod of each replica. */
export const podTrack: Track = {
  name: 'pod',
  read({ inputs, view, pods }, before) {
    if (!isKnown(inputs, 'pods')) return undefined;
    // A pod that still names the previous StatefulSet is not gone.
    const foreign = new Set(inputs.namesakes?.map(({ uid }) => uid));
    return new Map(
      view.identities.map(({ ordinal }) => {
        const subject = String(ordinal);
        const isSamePod = foreign.has(before(subject) ?? '');
        return [subject, isSamePod ? undefined : valueOf(pods.get(ordinal))];
      }),
    );
  },
  describe({ subject, from, to }, { view, pods }) {
    const identity = view.identities.find(it => String(it.ordinal) === subject);
    if (!identity) return undefined;
    const { ordinal, name } = identity;
    const pod = pods.get(ordinal);
    if (pod && to === pod.uid)
      return { ...started(identity, pod, from), ordinal };
    if (pod) return { ...ending(name, pod), ordinal };
    // A graceful deletion already has a `PodEnding` entry.
    if (!from || from.endsWith(ENDING)) return undefined;
    return {
      lane: 'identity',
      ordinal,
      reason: 'PodGone',
      sentence: `Pod ${name} was found missing. Its termination was not observed.`,
      evidence: [evidence(`Pod/${name}`, 'metadata.name', 'not found')],
    };
  },
};

/**
 * Unlike kubectl's count, this includes finished init containers: a count that
 * dropped would be reported as a restart.
 */
function restartsOf(pod: PodFacts): number {
  return pod.containers.reduce((sum, it) => sum + it.restartCount, 0);
}

/**
 * Rounds down to a power of two, so a container that crashes for days does not
 * flood the timeline.
 */
function milestone(restarts: number): number {
  return restarts === 0 ? 0 : 2 ** Math.floor(Math.log2(restarts));
}

function lastEnd({ containers }: PodFacts) {
  const ended = containers.filter(it => it.lastTermination);
  return ended.reduce<(typeof ended)[number] | undefined>(
    (last, it) =>
      (it.lastTermination?.finishedAt ?? '') >=
      (last?.lastTermination?.finishedAt ?? '')
        ? it
        : last,
    undefined,
  );
}

/** Container restarts within the same pod. */
export const restartTrack: Track = {
  name: 'restarts',
  read({ inputs, pods }) {
    if (!isKnown(inputs, 'pods')) return undefined;
    return new Map(
      [...pods].map(([ordinal, pod]) => [
        String(ordinal),
        `${pod.uid} ${milestone(restartsOf(pod))}`,
      ]),
    );
  },
  describe({ subject, to }, { pods }) {
    const ordinal = Number(subject);
    const pod = pods.get(ordinal);
    if (!pod || !to || to.endsWith(' 0')) return undefined;
    const count = restartsOf(pod);
    const container = lastEnd(pod);
    const { reason = 'unknown', exitCode } = container?.lastTermination ?? {};
    const times = count === 1 ? 'once' : `${count} times`;
    const why = container
      ? ` Last termination of ${container.name}: ${reason}${
          exitCode === undefined ? '' : `, exit code ${exitCode}`
        }.`
      : '';
    return {
      lane: 'identity',
      ordinal,
      reason: 'ContainerRestarted',
      sentence: `Containers of ${pod.name} have restarted ${times} so far.${why}`,
      evidence: [
        evidence(
          `Pod/${pod.name}`,
          pod.containers.some(it => it.init && it.restartCount > 0)
            ? 'status.{initContainerStatuses,containerStatuses}.restartCount'
            : 'status.containerStatuses.restartCount',
          count,
          container?.lastTermination?.finishedAt,
        ),
      ],
    };
  },
};

/** The primary of an app that marks one. A time without any is the status's to report. */
export const primaryTrack: Track = {
  name: 'primary',
  read({ view, inputs }) {
    const names = view.identities
      .filter(it => it.appRole?.isPrimary && it.pod?.ready)
      .map(it => it.name);
    return names.length > 0 && isKnown(inputs, 'pods')
      ? new Map([['pods', names.join(', ')]])
      : undefined;
  },
  describe: ({ from, to }, { view }) => ({
    lane: 'member',
    reason: 'PrimaryChanged',
    sentence: `The primary changed from ${from} to ${to}.`,
    evidence: [evidence(`StatefulSet/${view.ref.name}`, 'primary', to)],
  }),
};
