import { createHash } from 'node:crypto';
import { Config } from '@backstage/config';
import {
  ANNOTATION_RESTORE_TEST_SCHEDULE,
  AppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  parseCopyImage,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { TestPodSettings } from '@stateful-apps/engine/restoreTests';
import { repairDisabledReason, RepairSettings } from '../../lib/repairSettings';
import { nextDueAt, parseSchedule } from '../../lib/schedule';
import { isActive, readCount, readSchedule, Schedule } from '../settings';

const PATH = 'statefulApps.restoreTests';

const WEEKLY: Schedule = {
  text: '7d',
  source: 'config',
  parsed: parseSchedule('7d'),
};

/** What `statefulApps.restoreTests` says. */
export interface TestSettings extends TestPodSettings {
  /** Why no app is tested unattended. */
  disabled?: string;
  /** For apps without the annotation. */
  schedule: Schedule;
  maxBytes: number;
  /** Tests use the repair credential, in its namespaces. */
  repair: RepairSettings;
}

export function readTestSettings(config: Config): Omit<TestSettings, 'repair'> {
  const schedule = readSchedule(config, `${PATH}.schedule`) ?? WEEKLY;
  if (schedule.parsed.type === 'invalid')
    throw new Error(`${PATH}.schedule is invalid. ${schedule.parsed.error}`);
  return {
    disabled: config.getOptionalBoolean(`${PATH}.unattended`)
      ? undefined
      : `Unattended tests are disabled. An administrator can set ${PATH}.unattended to true.`,
    schedule,
    maxBytes: (readCount(config, `${PATH}.maxGiB`, 1) ?? 200) * 2 ** 30,
    priorityClassName: config.getOptionalString(`${PATH}.priorityClassName`),
    copyImage: parseCopyImage(config.getOptional('statefulApps.snapshots')),
  };
}

/** The schedule of an app's unattended tests, or why it has none. A mistake in the annotation stops nothing. */
export function testScheduleOf(
  settings: TestSettings,
  ref: AppRef,
  set: StatefulSetFacts,
): Schedule | string {
  const why = settings.disabled ?? repairDisabledReason(settings.repair, ref);
  if (why) return why;
  const text = set.annotations[ANNOTATION_RESTORE_TEST_SCHEDULE]?.trim();
  const parsed = text ? parseSchedule(text) : undefined;
  const schedule: Schedule =
    text && parsed && parsed.type !== 'invalid'
      ? { text, parsed, source: 'annotation' }
      : settings.schedule;
  return isActive(schedule) ? schedule : 'The schedule of tests is off.';
}

/**
 * When the test after one that started at `after` is due. Each app has its own
 * place in an interval, so that the tests of a fleet spread over it.
 */
export function nextTestAt(
  { parsed }: Schedule,
  appUid: string,
  after: string,
): string {
  if (parsed.type !== 'interval') return nextDueAt(parsed, Date.parse(after));
  const { ms } = parsed;
  const share = createHash('sha256').update(appUid).digest().readUInt32BE();
  const offset = Math.floor((share / 2 ** 32) * ms);
  const earliest = Date.parse(after) + ms / 10;
  return new Date(
    Math.ceil((earliest - offset) / ms) * ms + offset,
  ).toISOString();
}
