import {
  AdviceSource,
  isOurs,
  isProtected,
  ObjectMetadata,
  protectCommand,
  StatefulSetFacts,
} from '../../common';
import { describeSource, nameSource } from '../../status/source/describeSource';
import { findSource, mayBeTracked } from '../../status/source/findSource';
import { missingPause, PauseCase, resumeTasks } from '../facts/sourcePause';

/** A PVC or a Secret of the app. */
interface StateObject {
  kind: string;
  metadata: Partial<ObjectMetadata> & { name: string };
  isKept: boolean;
}

interface DeletionJudgement {
  /** Set if nothing may be deleted. */
  refusal?: { message: string; next: string };
  /** What remains to do in the source afterwards, in order. */
  followUp: string[];
}

const REPEAT = 'Nothing was deleted. Repeat the request afterwards.';

/** Argo CD overwrites the label by which this plugin recognizes its objects, if the Application has another name. */
function leaveToSource(
  set: StatefulSetFacts,
  source: AdviceSource,
): DeletionJudgement {
  const isPruned =
    source.tool === 'Argo CD' && mayBeTracked(set, set.matchLabels);
  const losesClaims = set.claimRetention.whenDeleted === 'Delete' || isPruned;
  return {
    refusal: {
      message: `${nameSource(source)} manages ${set.name}, so it was left unchanged.`,
      next: `Remove the app in ${describeSource(source)}.${
        losesClaims ? ' That can also delete its PVCs and their data.' : ''
      }${
        isPruned && set.claimRetention.whenDeleted !== 'Delete'
          ? ' To keep them, first follow dist-packages/docs/helm-gitops.md#protect-pvcs-and-secrets-from-pruning.'
          : ''
      }`,
    },
    followUp: [],
  };
}

/** The command for the kept objects that Argo CD could prune, if there are any. */
function protectKept(
  set: StatefulSetFacts,
  state: readonly StateObject[],
): string | undefined {
  const exposed = state
    .filter(
      ({ isKept, metadata: { labels, annotations } }) =>
        isKept && mayBeTracked(set, labels) && !isProtected(annotations),
    )
    .map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`);
  return exposed.length > 0
    ? protectCommand(set.namespace, exposed)
    : undefined;
}

/** Judges the deletion of an app by what its source does next. */
export function judgeDeletion(
  subject: PauseCase,
  state: readonly StateObject[],
): DeletionJudgement {
  const { set } = subject;
  const source = findSource(set)?.source;
  if (source && !isOurs({ metadata: set }, set.name))
    return leaveToSource(set, source);
  const protect = protectKept(set, state);
  if (protect && source?.tool === 'Argo CD') {
    return {
      refusal: {
        message: `Argo CD may track the kept PVCs or Secrets of ${set.name} by their label. Its next sync with pruning would then delete them, with their data.`,
        next: `Protect them first: \`${protect}\`. ${REPEAT}`,
      },
      // Removing the app from Git would prune them too.
      followUp: [],
    };
  }
  const pause = state.every(it => it.isKept)
    ? undefined
    : missingPause(subject);
  return {
    refusal: pause && {
      message: `A sync would recreate ${set.name} without the deleted PVCs or Secrets.`,
      next: `${pause.sentence} The command is \`${pause.command}\`. ${REPEAT}`,
    },
    followUp: [
      protect &&
        `Only if Argo CD has an Application named ${set.name}, even for another namespace: it can prune the kept PVCs or Secrets. Protect them before its next sync: \`${protect}\`.`,
      source &&
        `In ${nameSource(source)}, remove the app ${set.name}. Otherwise the next deployment recreates it.`,
      resumeTasks(subject, true),
    ].flatMap(it => it ?? []),
  };
}
