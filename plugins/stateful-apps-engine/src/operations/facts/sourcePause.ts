import {
  AdviceSource,
  ANNOTATION_SOURCE_PAUSED,
  AppInputs,
  ARGO_MANAGER,
  GuardResult,
  isKustomized,
  LABEL_INSTANCE,
  quote,
  shellCommand,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../../status/context';
import { evidence } from '../../status/evidence';
import {
  beforeArgoPause,
  describeSource,
  fluxCommand,
  pauseCommand,
} from '../../status/source/describeSource';
import { findSource } from '../../status/source/findSource';
import { confirmCommand } from './confirmations';

/** A StatefulSet, and the time at which its confirmation is checked. */
export type PauseCase = Pick<AssessContext, 'set' | 'now'>;

/** A confirmation expires, because only a Kustomization removes it when the sync resumes. */
const PAUSE_VALID_MS = 60 * 60_000;

const PAUSE_PATTERN = /^(\S+)@([^@\s]+) by (\S.*)$/;

/** The source, if it acts on its own. Helm changes objects only when a user runs it. */
export function activeSource(set: StatefulSetFacts): AdviceSource | undefined {
  const source = findSource(set)?.source;
  return source?.tool === 'Helm' ? undefined : source;
}

/** The user who confirmed a pause of this source within the last hour. */
function confirmedBy({ set, now }: PauseCase): string | undefined {
  const [, name, at, who] =
    PAUSE_PATTERN.exec(set.annotations[ANNOTATION_SOURCE_PAUSED] ?? '') ?? [];
  // The user's clock may be ahead, but a far-future timestamp must not count.
  const isRecent = Math.abs(now - Date.parse(at)) < PAUSE_VALID_MS;
  return isRecent && name === activeSource(set)?.name ? who : undefined;
}

function hasSyncedSince({ fieldManagers }: StatefulSetFacts): boolean {
  return fieldManagers?.argoCd === 'synced-after-pause';
}

/** The user whose confirmation of a pause is still valid. Nothing verifies the pause itself. */
export function pausedBy(subject: PauseCase): string | undefined {
  return hasSyncedSince(subject.set) ? undefined : confirmedBy(subject);
}

/** The inputs of an approved run. A sync does not end its pause, because a run that stops halfway is worse. */
export function withPauseKept(inputs: AppInputs): AppInputs {
  const { statefulSet: set } = inputs;
  if (!hasSyncedSince(set)) return inputs;
  const fieldManagers = { ...set.fieldManagers, argoCd: 'synced' as const };
  return { ...inputs, statefulSet: { ...set, fieldManagers } };
}

function whyNotPaused(
  set: StatefulSetFacts,
  source: AdviceSource,
  fitsSource: boolean,
  pauseAndConfirm: string | undefined,
): string {
  const tool = describeSource(source);
  if (source.tool === 'Operator') {
    return `The StatefulSet is controlled by ${tool}, whose operator can revert changes. ${
      fitsSource ? `Make the change in ${tool}. Or pause` : 'Pause'
    } the operator first, and confirm that with the command. If possible, pause only this resource, because one operator can serve many teams.`;
  }
  const marker = set.fieldManagers?.argoCd
    ? `field manager ${ARGO_MANAGER}`
    : `label ${LABEL_INSTANCE}`;
  return [
    hasSyncedSince(set) &&
      'Argo CD has changed the StatefulSet since the last confirmation of a pause.',
    source.isInferred
      ? `The ${marker} suggests that ${tool} manages the StatefulSet and would revert changes.`
      : `${tool} reverts changes when it syncs. Pause it and confirm that with the command${
          fitsSource ? ', or make the change in its source' : ''
        }.`,
    source.tool === 'Argo CD' && beforeArgoPause(set, source),
    source.isInferred &&
      `Then pause it and confirm that: \`${pauseAndConfirm}\`. If no Application deploys this app, only confirm, with the command.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * The failed precheck, if a sync can run and no user has confirmed a pause.
 *
 * @param fitsSource - Whether the source could make the change instead. It cannot restore or repair.
 */
export function missingPause(
  subject: PauseCase,
  fitsSource = false,
): GuardResult | undefined {
  const { set } = subject;
  const { name, namespace } = set;
  const source = activeSource(set);
  if (!source || pausedBy(subject)) return undefined;
  const words = `${quote(`${source.name}@`)}"$(date -u +%FT%TZ)"' by '`;
  // Without the labels, the command uses kubectl's own field manager, so a Kustomization's next sync removes the confirmation.
  const confirm = confirmCommand(
    { name, namespace },
    ANNOTATION_SOURCE_PAUSED,
    words,
    // A field manager has one time, so any later `kubectl annotate` would renew a shared one.
    source.tool === 'Argo CD' ? ['--field-manager=kubectl-confirm-pause'] : [],
  );
  // No command pauses every operator.
  const pauseAndConfirm =
    source.tool === 'Operator'
      ? undefined
      : `${pauseCommand(set, source)} && ${confirm}`;
  return {
    guard: 'NobodyElseActs',
    outcome: source.isInferred ? 'unknown' : 'fail',
    sentence: whyNotPaused(set, source, fitsSource, pauseAndConfirm),
    evidence: [
      evidence(
        `StatefulSet/${name}`,
        'managed by',
        `${source.tool} ${source.name}`,
      ),
    ],
    // An inferred Application may not exist, or be another team's.
    command: source.isInferred ? confirm : (pauseAndConfirm ?? confirm),
  };
}

/**
 * The task that ends a confirmed pause, if there is one.
 *
 * @param isDeleted - Whether the confirmation is deleted with its StatefulSet.
 */
export function resumeTasks(subject: PauseCase, isDeleted = false): string[] {
  const { set } = subject;
  const source = activeSource(set);
  if (!source || !confirmedBy(subject)) return [];
  const isFlux = source.tool === 'Flux';
  const isRemoved = isDeleted || (isFlux && isKustomized(set));
  const command = [
    !isRemoved &&
      shellCommand`kubectl -n ${set.namespace} annotate statefulset ${set.name} ${`${ANNOTATION_SOURCE_PAUSED}-`}`,
    isFlux && fluxCommand('resume', set, source),
  ]
    .filter(Boolean)
    .join(' && ');
  const what = source.tool === 'Operator' ? 'the operator' : 'the sync';
  const how =
    source.tool === 'Argo CD'
      ? ' by restoring the sync policy that you noted'
      : '';
  const lead = isFlux ? '' : ', and remove the confirmation';
  return [
    `Once ${describeSource(source)} has all your changes, resume ${what}${how}${command && `${lead}: \`${command}\``}.`,
  ];
}
