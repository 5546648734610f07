import {
  Evidence,
  RepairPlanView,
  RepairRequest,
  RepairRisk,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../../model/appearance';
import { evidenceRows } from '../../../model/Fact';
import {
  commandBlock,
  visibleSentence,
  visibleText,
} from '../../../model/text';
import { Translate } from '../../../translations/Translate';

const TONES = { pass: 'good', fail: 'bad', unknown: 'unknown' } as const;

/** A plan, ready to be shown. */
export interface RepairModel {
  /** Whether the plan can run, and why. */
  headline: string;
  /** What not to do until a quorum repair has run. */
  warning?: string;
  isRefused: boolean;
  /** Set if only time is missing. The loss and the steps are then the expected ones. */
  waitsUntil?: string;
  guards: Array<{
    key: string;
    /** Whether it has neither passed nor is about to. */
    isBlocking: boolean;
    tone: Tone;
    title: string;
    word: string;
    sentence: string;
    command?: string;
    next?: RepairRequest[];
    evidence: ReturnType<typeof evidenceRows>;
  }>;
  notChecked: string[];
  /** Omitted if no data can be lost. */
  loss?: { sentence: string; evidence: ReturnType<typeof evidenceRows> };
  steps: Array<{
    number: string;
    sentence: string;
    /** Omitted while the commands are not safe to run. */
    manual?: { commands: string; expects: string };
    isPointOfNoReturn: boolean;
  }>;
  untouched?: string;
}

/** The log positions from which a quorum repair's loss is counted. */
function raftEvidence(plan: RepairPlanView, t: Translate): Evidence[] {
  const { strategy, loss } = plan.wait ?? plan;
  if (!strategy) return [];
  const position = (log: { lastIndex: number; lastTerm: number }) =>
    t('repair.lastEntry', {
      index: String(log.lastIndex),
      term: String(log.lastTerm),
    });
  const kept = plan.survivors.map(server => ({
    object: `Consul/${server.name}`,
    field: t('repair.survivorEntry'),
    value: server.isLogHidden ? t('repair.hiddenEntry') : position(server),
  }));
  if (!loss?.highest) return kept;
  return [
    ...kept,
    {
      object: 'Consul',
      field: t('repair.highestEntry'),
      value: position(loss.highest),
      at: loss.highest.at,
    },
  ];
}

/** Prepares a plan for display. */
export function repairModel(plan: RepairPlanView, t: Translate): RepairModel {
  const guards = plan.guards.map(
    ({ guard, outcome, sentence, evidence, command, passesAt, next }) => ({
      key: guard,
      isBlocking: outcome !== 'pass' && !plan.wait,
      tone: TONES[outcome],
      title: t(`repair.guard.${guard}`),
      word: t(`repair.outcome.${passesAt ? 'waiting' : outcome}`),
      sentence: visibleSentence(sentence),
      ...(command && { command }),
      ...(next && { next }),
      evidence: evidenceRows(evidence, plan.asOf),
    }),
  );
  const refused = guards.find(
    ({ key, tone }) => key === plan.refusedBy && tone !== 'good',
  );
  const { wait, loss = wait?.loss } = plan;
  const refusal =
    refused?.key === 'Applies'
      ? refused.sentence
      : refused &&
        t('repair.refused', {
          guard: refused.title,
          outcome: refused.word,
          sentence: refused.sentence,
        });
  return {
    isRefused: refused !== undefined && !wait,
    waitsUntil: wait?.until,
    headline: wait
      ? visibleSentence(wait.sentence)
      : (refusal ??
        t('repair.ready', { why: visibleSentence(plan.why ?? '') })),
    ...((wait ?? plan).strategy && {
      warning: t('repair.keep', {
        servers: visibleText(plan.survivors.map(it => it.name).join(', ')),
      }),
    }),
    guards,
    notChecked: (plan.notChecked ?? []).map(it => visibleSentence(it)),
    ...(loss && {
      loss: {
        sentence: visibleSentence(loss.sentence),
        evidence: evidenceRows(raftEvidence(plan, t), plan.asOf),
      },
    }),
    steps: (wait ?? plan).steps.map((step, index) => ({
      number: String(index + 1),
      sentence: visibleSentence(step.sentence),
      ...(plan.steps[index]?.commands.length > 0 && {
        manual: plan.steps[index] && {
          commands: commandBlock(plan.steps[index].commands),
          expects: t('repair.expects', {
            expects: visibleSentence(plan.steps[index].expects),
          }),
        },
      }),
      isPointOfNoReturn: step.isPointOfNoReturn ?? false,
    })),
    ...(plan.untouched.length > 0 && {
      untouched: t('repair.untouched', { things: plan.untouched.join('; ') }),
    }),
  };
}

/**
 * The input that is still required for approval, as text. Empty if
 * nothing is missing.
 */
export function missingConsent(
  plan: Pick<RepairPlanView, 'id' | 'loss' | 'risks'>,
  setName: string,
  given: {
    acceptsLossOf?: string;
    acceptsStaleOf?: string;
    acceptsForeignOf?: string;
    acceptsRiskOf?: Partial<Record<string, string>>;
    name: string;
    reason: string;
  },
  t: Translate,
): string {
  const name = given.name.trim();
  const isMistyped = !setName.startsWith(name);
  const what = [
    risksToAccept(plan).some(
      ({ code }) => given.acceptsRiskOf?.[code] !== plan.id,
    ) && t('repair.consent.missingRisks'),
    plan.loss &&
      given.acceptsLossOf !== plan.id &&
      t('repair.consent.missingLoss'),
    plan.loss?.isSurvivorStale &&
      given.acceptsStaleOf !== plan.id &&
      t('repair.consent.missingStale'),
    plan.loss?.isForeignBackup &&
      given.acceptsForeignOf !== plan.id &&
      t('backups.restore.missingForeign'),
    name !== setName && !isMistyped && t('repair.consent.missingName'),
    !given.reason.trim() && t('repair.consent.missingReason'),
  ].filter(Boolean);
  return [
    isMistyped && t('repair.consent.otherName', { name: setName }),
    what.length > 0 && t('repair.consent.missing', { what: what.join(', ') }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** One risk per consequence. The approval still lists every code. */
export function risksToAccept({
  risks = [],
}: Pick<RepairPlanView, 'risks'>): RepairRisk[] {
  const stopsAll = risks.find(it => it.code === 'DisruptionBudgetExceeded');
  const majority = stopsAll && risks.find(it => it.code === 'MajorityRemoved');
  return risks
    .filter(it => it !== majority && it.code !== 'FieldManaged')
    .map(it =>
      it === stopsAll && majority
        ? { ...it, sentence: `${it.sentence} ${majority.sentence}` }
        : it,
    );
}
