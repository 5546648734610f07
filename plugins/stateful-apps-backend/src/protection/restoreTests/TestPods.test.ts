import { planTest } from '@stateful-apps/engine/restoreTests';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { TestPods } from './TestPods';

it.each([
  ['has not started it', {}, 1],
  ['has created its pod', { podUid: 'first' }, 0],
  ['has ended it', { state: 'not-tested' }, 0],
])(
  'creates the pod of a test once, if another backend %s during the dry run',
  async (_, change, expected) => {
    const inputs = withSnapshots(loadFixture('web-two-identities'));
    const options = { id: '0123456789ab', trigger: 'manual' } as const;
    const { test } = planTest(inputs, {}, options) as any;
    let stored = test;
    let created = 0;
    const pods = new TestPods({
      testSettings: {},
      testTable: { find: async () => ({ test: stored }) },
      repairGateway: {
        getObject: async () => undefined,
        listQuotas: async () => [],
        async createObject(_ref: object, pod: object, { dryRun }: any) {
          if (dryRun) stored = { ...test, ...change };
          else created += 1;
          return pod;
        },
      },
    } as any);
    await pods.advance(inputs, test, new AbortController().signal);
    expect(created).toBe(expected);
  },
);
