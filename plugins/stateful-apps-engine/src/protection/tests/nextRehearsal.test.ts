import { loadFixture } from '../../__fixtures__';
import { ANNOTATION_ACCEPTED_LOSS, appUidOf } from '../../common';
import { withProbe } from '../../operations/__testUtils__';
import { createContext } from '../../status/createContext';
import { nextRehearsal } from './nextRehearsal';

const reporting = (acl: boolean, build = '1.22.5') =>
  [0, 1, 2].reduce(
    (inputs, ordinal) =>
      withProbe(inputs, ordinal, it => ({
        ...it,
        build,
        config: { ...it.config, acl },
      })),
    loadFixture('consul-ghost-peer'),
  );

const open = reporting(false);
const ago = (minutes: number) =>
  new Date(Date.parse(open.now) - minutes * 60_000).toISOString();

const tested = (state: string, minutes: number) => ({
  id: `t${minutes}`,
  appUid: appUidOf(open.statefulSet),
  engine: 'consul',
  state,
  copy: `b${minutes}`,
  takenAt: ago(minutes + 1),
  startedAt: ago(minutes),
  finishedAt: ago(minutes),
  dueAgainAt: ago(minutes - 10_000),
});

/** The newest backup is 30 minutes old. */
const plan = (tests: object[], inputs = open, more = {}) =>
  nextRehearsal(
    createContext({
      ...inputs,
      backups: { isScheduled: true, status: { state: 'ok', lastAt: ago(30) } },
      restoreTests: { tests, schedule: '7d', ...more },
    }),
  );

const due = (minutes: number, isRetest = false) => ({
  next: { at: Date.parse(ago(minutes)), isRetest },
});

it.each([
  ['no test', [], due(30)],
  ['a pass', [tested('passed', 20)], due(20 - 10_000)],
  [
    "an upload's pass",
    [{ ...tested('passed', 20), isOfOtherData: true }],
    due(30),
  ],
  ['a failure', [tested('failed', 20)], { needsBackupAfter: 't20' }],
  ['a failure and a new backup', [tested('failed', 40)], due(30, true)],
  ['two failures', [tested('failed', 20), tested('failed', 40)], {}],
])('follows %s', (_, tests, expected) => {
  expect(plan(tests)).toEqual(expected);
});

it('starts again after an accepted loss, with a backup from after it', () => {
  const accepted = (minutes: number) => {
    const annotations = { [ANNOTATION_ACCEPTED_LOSS]: ago(minutes) };
    return { ...open, statefulSet: { ...open.statefulSet, annotations } };
  };
  expect(plan([tested('passed', 60)], accepted(40))).toEqual(due(30));
  expect(plan([tested('passed', 60)], accepted(10))).toEqual({});
});

it.each([
  ['ACLs', reporting(true)],
  ['unknown ACLs', loadFixture('consul-healthy')],
  ['client certificates', loadFixture('consul-client-certificate')],
])('requires the separate opt-in with %s', (_, inputs) => {
  expect(plan([], inputs)).toEqual({
    skipped: expect.stringContaining('backups.rehearsal.unattended'),
  });
  expect(plan([], inputs, { allowsSecured: true })).toEqual(due(30));
});

it('skips Consul Enterprise, which would never start', () => {
  const inputs = reporting(false, '1.22.5+ent');
  expect(plan([], inputs).skipped).toContain('Enterprise');
});
