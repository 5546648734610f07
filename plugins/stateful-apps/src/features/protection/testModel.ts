import {
  RestoreTest,
  RestoreTestState,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { formatAge } from '../../model/format';
import { Translate } from '../../translations/Translate';

export type TestResult = RestoreTestState | 'running';

/** Only a database's pass is green. */
export const TEST_TONES: Record<TestResult, Tone> = {
  passed: 'good',
  readable: 'plain',
  failed: 'bad',
  'not-tested': 'unknown',
  never: 'unknown',
  running: 'busy',
};

/** A test that only read files passes too, but must not be shown as a database's pass. */
export function resultOf({ state, engine }: RestoreTest): TestResult {
  return state === 'passed' && engine === 'files' ? 'readable' : state;
}

/** How old the copy was, and how long a restore of it took. */
export function testFigures(test: RestoreTest, t: Translate): string[] {
  const { state, takenAt, startedAt, usableSeconds } = test;
  const figures: string[] = [];
  if (takenAt) {
    const age = formatAge(Date.parse(startedAt) - Date.parse(takenAt), t);
    figures.push(t('restoreTests.copyAge', { age }));
  }
  if (state === 'passed' && usableSeconds !== undefined) {
    // Rounding down would understate the time that a restore takes.
    const age =
      usableSeconds < 60
        ? t('age.seconds', { value: String(Math.ceil(usableSeconds)) })
        : t('age.minutes', { value: String(Math.ceil(usableSeconds / 60)) });
    figures.push(t('restoreTests.usable', { age }));
  }
  return figures;
}
