import {
  RepairRequest,
  RepairRun,
  RepairState,
} from '@stateful-apps/backstage-plugin-common';
import { isForwardOnly } from '@stateful-apps/backstage-plugin-common/internal';
import { Tone } from '../../../model/appearance';
import { formatTime } from '../../../model/format';
import { visibleSentence, visibleText } from '../../../model/text';
import { Translate } from '../../../translations/Translate';
import { runName } from './repairName';

export const RUN_TONES: Record<RepairState, Tone> = {
  running: 'busy',
  done: 'good',
  stopped: 'warn',
  'needs-person': 'bad',
};

const STEPS = {
  waiting: 'plain',
  running: 'busy',
  done: 'good',
  failed: 'bad',
  unfinished: 'warn',
} as const;

/** The progress of one step. */
export interface StepRunModel {
  number: string;
  sentence: string;
  tone: Tone;
  word: string;
  isRunning: boolean;
  isPointOfNoReturn: boolean;
  /** Milliseconds since the epoch, by the backend's clock. */
  startedAt?: number;
  endedAt?: number;
  notes: Array<{ key: string; time: string; text: string }>;
}

/** An approved repair, ready to be shown. */
export interface RunModel {
  name: string;
  word: string;
  tone: Tone;
  /** What it waits for, or how it ended. */
  why?: string;
  approved: string;
  /** The current step. Omitted once the repair has finished. */
  current?: StepRunModel;
  steps: StepRunModel[];
}

/** How far a repair is, and how each of its steps went. */
export function runModel(run: RepairRun, t: Translate): RunModel {
  const { state, why, plan } = run;
  const isOver = state !== 'running';
  const steps = plan.steps.map(({ sentence, action }, index): StepRunModel => {
    const {
      startedAt,
      outcome,
      endedAt = startedAt && run.endedAt,
      notes = [],
    } = run.steps[index] ?? {};
    const begun = isOver ? 'unfinished' : 'running';
    const stepState = outcome ?? (startedAt ? begun : 'waiting');
    return {
      number: String(index + 1),
      // A restore that stops early runs this step backwards.
      sentence:
        action?.type === 'settle-volumes' &&
        startedAt &&
        (state === 'stopped' || !isForwardOnly(run))
          ? t('repair.run.rollBackVolumes')
          : visibleSentence(sentence),
      tone: STEPS[stepState],
      word: t(`repair.run.stepState.${stepState}`),
      isRunning: stepState === 'running',
      isPointOfNoReturn:
        state !== 'done' && !!plan.steps[index].isPointOfNoReturn,
      ...(startedAt && { startedAt: Date.parse(startedAt) }),
      ...(endedAt && { endedAt: Date.parse(endedAt) }),
      notes: notes.map(({ at, text, output }, note) => ({
        key: `${note} ${at}`,
        time: formatTime(at),
        text: visibleSentence(output ? `${text} ${output}` : text),
      })),
    };
  });
  // Between two steps, the next is about to start, unless the run waits or ends.
  const isAdvancing =
    !isOver &&
    !why &&
    !run.isCancelled &&
    steps.every(it => it.tone !== STEPS.failed);
  const current =
    steps.find(it => it.isRunning) ??
    steps.find(it => isAdvancing && it.tone === STEPS.waiting);
  const isUnfinished = run.steps.some(it => it.outcome === 'unfinished');
  return {
    name: runName(run, t),
    word: t(`repair.run.state.${state}`),
    tone: state === 'done' && isUnfinished ? 'warn' : RUN_TONES[state],
    ...(why && { why: visibleSentence(why) }),
    approved: t('repair.run.approved', {
      user: visibleText(run.approvedBy),
      time: formatTime(run.approvedAt),
      reason: visibleText(run.reason),
    }),
    current,
    steps,
  };
}

/** A plan has this sentence only if the app is known to survive the undo. */
const UNDO = / ?To undo the restore, restore (replaced-\w+)\./;

/** Takes the undo of a restore of volumes out of a run's caveats, if a button can offer it. */
export function splitUndo(
  caveats: string[],
  offers: readonly RepairRequest[],
): { caveats: string[]; undo?: RepairRequest } {
  const set = UNDO.exec(caveats.join(' '))?.[1];
  // The offer for all replicas follows those for each.
  const undo = offers
    .filter(it => 'snapshot' in it && it.snapshot === set)
    .at(-1);
  if (!undo) return { caveats };
  return { caveats: caveats.flatMap(it => it.replace(UNDO, '') || []), undo };
}
