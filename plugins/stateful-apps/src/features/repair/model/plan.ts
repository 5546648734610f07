import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../../../translations/Translate';
import { commandBlock } from '../../../viewModel/commandBlock';
import { evidenceRows } from '../../../viewModel/evidenceRows';
import { Tone } from '../../../model/Fact';
import { visibleSentence } from '../../../viewModel/visibleSentence';

const TONES = { pass: 'good', fail: 'bad', unknown: 'unknown' } as const;

/** A plan in words. */
export interface RepairModel {
  /** Whether it can be followed, and why or why not. */
  headline: string;
  isRefused: boolean;
  guards: Array<{
    key: string;
    tone: Tone;
    title: string;
    word: string;
    sentence: string;
    command?: string;
    evidence: ReturnType<typeof evidenceRows>;
  }>;
  /** Left out where nothing can be lost. */
  loss?: { known?: string; sentence: string };
  steps: Array<{
    number: string;
    sentence: string;
    commands: string;
    expects: string;
    isPointOfNoReturn: boolean;
  }>;
  untouched?: string;
}

/** What a plan says, and in which tone. */
export function repairModel(plan: RepairPlanView, t: Translate): RepairModel {
  const guards = plan.guards.map(
    ({ guard, outcome, sentence, evidence, command }) => ({
      key: guard,
      tone: TONES[outcome],
      title: t(`repair.guard.${guard}`),
      word: t(`repair.outcome.${outcome}`),
      sentence: visibleSentence(sentence),
      ...(command && { command }),
      evidence: evidenceRows(evidence, plan.asOf),
    }),
  );
  const refused = guards.find(({ key }) => key === plan.refusedBy);
  const { loss } = plan;
  return {
    isRefused: refused !== undefined,
    headline: refused
      ? t('repair.refused', {
          guard: refused.title,
          outcome: refused.word,
          sentence: refused.sentence,
        })
      : t('repair.ready', { why: visibleSentence(plan.why ?? '') }),
    guards,
    ...(loss && {
      loss: {
        sentence: visibleSentence(loss.sentence),
        ...(loss.atLeast > 0 && {
          known: t('repair.atLeast', { count: loss.atLeast }),
        }),
      },
    }),
    steps: plan.steps.map((step, index) => ({
      number: String(index + 1),
      sentence: visibleSentence(step.sentence),
      commands: commandBlock(step.commands),
      expects: t('repair.expects', { expects: visibleSentence(step.expects) }),
      isPointOfNoReturn: step.isPointOfNoReturn ?? false,
    })),
    ...(plan.untouched.length > 0 && {
      untouched: t('repair.untouched', { things: plan.untouched.join('; ') }),
    }),
  };
}
