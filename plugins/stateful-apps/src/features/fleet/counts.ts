import {
  AppListView,
  HEALTH_STATES,
  RestoreTestState,
} from '@stateful-apps/backstage-plugin-common';
import { stateAppearance, Tone } from '../../model/appearance';
import { NOT_PROTECTED } from '../../model/protectionAnswer';
import { Translate } from '../../translations/Translate';

/** The states in which no test has a result. */
export const UNTESTED: readonly RestoreTestState[] = ['never', 'not-tested'];

const PROTECTION = [
  { states: ['failing'], label: 'fleet.counts.failing', tone: 'bad' },
  {
    states: NOT_PROTECTED,
    label: 'fleet.protection.notProtected',
    tone: 'warn',
  },
  { states: ['protected'], label: 'fleet.protection.protected', tone: 'good' },
] as const;

const TESTS = [
  { states: ['failed'], label: 'fleet.counts.testFailed', tone: 'bad' },
  { states: UNTESTED, label: 'fleet.counts.untested', tone: 'unknown' },
] as const;

/** A button above the fleet. */
export interface Count {
  /** The filter's value in the URL. */
  value: string;
  /** Two if one filter lists two kinds of apps. */
  parts: Array<{ word: string; tone: Tone; count: number }>;
}

/** Whether a count shows that this filter is set. */
export function isCounted(name: string, value: unknown): boolean {
  const counted = { protection: PROTECTION, restoreTest: TESTS }[name];
  return (
    counted?.some(it => it.states.join() === String(value)) ?? name === 'state'
  );
}

/** The counts above the fleet by the filter that they set, worst first. */
export function countsOf(
  { counts, filling = 0, protection, restoreTests }: AppListView,
  t: Translate,
): Record<'state' | 'protection' | 'restoreTest', Count[]> {
  const sum = (
    { states, label, tone }: (typeof PROTECTION | typeof TESTS)[number],
    all: Partial<Record<string, number>> = {},
  ): Count => {
    let count = 0;
    for (const state of states) count += all[state] ?? 0;
    return { value: states.join(), parts: [{ word: t(label), tone, count }] };
  };
  const healthy: Count['parts'] = [
    {
      word: t('state.healthyOrPodsReady'),
      tone: 'good',
      count: counts.healthy - filling,
    },
  ];
  if (filling > 0)
    healthy.unshift({
      word: t('state.fillingUp'),
      tone: 'warn',
      count: filling,
    });
  return {
    state: [...HEALTH_STATES].reverse().map(value => ({
      value,
      parts:
        value === 'healthy'
          ? healthy
          : [{ ...stateAppearance(value, t, undefined), count: counts[value] }],
    })),
    protection: PROTECTION.map(it => sum(it, protection)),
    restoreTest: TESTS.map(it => sum(it, restoreTests)),
  };
}
