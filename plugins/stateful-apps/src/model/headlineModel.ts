import { AppView } from '@stateful-apps/backstage-plugin-common';
import { WITHOUT_QUORUM } from '@stateful-apps/backstage-plugin-common/internal';
import { Translate } from '../translations/Translate';
import { stateAppearance, Tone } from './appearance';
import { evidenceRows } from './Fact';
import { StepModel, stepModel } from './step';
import { sentenceAfter, visibleSentence } from './text';

/** The status message of an app. */
export interface HeadlineModel {
  word: string;
  tone: Tone;
  /** The reason code, unless it only repeats the state. */
  reason?: string;
  sentence: string;
  /** The failure tolerance, unless the status message already states it. */
  quorum?: string;
  /** The next step, if there is one. */
  next?: StepModel;
  /** The first failing probe. Absent without the logs permission, and during an operation. */
  probe?: { pod: string; output: string };
  evidence: ReturnType<typeof evidenceRows>;
}

/** The command that gives up lost data, or confirms it. It stays behind its own button, below the restore. */
export function acceptLossCommand({ verdict }: AppView): string | undefined {
  return ['RecreatedEmpty', 'VolumeLost', 'VolumeUnconfirmed'].includes(
    verdict.reason,
  )
    ? verdict.next?.command
    : undefined;
}

/** An app's status and its evidence. */
export function headlineModel(view: AppView, t: Translate): HeadlineModel {
  const { verdict, quorum } = view;
  const look = stateAppearance(
    verdict.state,
    t,
    verdict.checked,
    verdict.reason,
  );
  const sentence = sentenceAfter(look.word, verdict.sentence);
  const probes = view.identities.flatMap(({ name, probeOutput }) =>
    probeOutput ? { pod: name, output: visibleSentence(probeOutput) } : [],
  );
  // An operation restarts pods on purpose, so their failing probes are only evidence.
  const isOperating = view.operation?.state === 'running';
  const folded = (isOperating ? probes : []).map(({ pod, output }) => ({
    object: `Pod/${pod}`,
    field: t('diagnosis.probeEvidence'),
    value: output,
  }));
  const allowed = quorum && visibleSentence(quorum.sentence);
  return {
    ...look,
    ...(verdict.reason.toLowerCase() !== verdict.state && {
      reason: verdict.reason,
    }),
    sentence,
    quorum:
      allowed &&
      // During a repair, the count can be that of an empty cluster.
      verdict.reason !== 'OperationRunning' &&
      !sentence.includes(allowed) &&
      !WITHOUT_QUORUM.includes(verdict.reason)
        ? allowed
        : undefined,
    next: stepModel(
      verdict.next && acceptLossCommand(view)
        ? { ...verdict.next, command: undefined }
        : verdict.next,
    ),
    probe: isOperating ? undefined : probes[0],
    evidence: evidenceRows([...verdict.evidence, ...folded], view.asOf),
  };
}
