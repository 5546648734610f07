import { planTest } from '@stateful-apps/engine/restoreTests';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { TestPods } from './TestPods';

it.each([
  ['has not claimed it', true, 1],
  ['has claimed it', false, 0],
])(
  'creates the pod of a test once, if another backend %s during the dry run',
  async (_, isFree, expected) => {
    const inputs = withSnapshots(loadFixture('web-two-identities'));
    const options = { id: '0123456789ab', trigger: 'manual' } as const;
    const { test } = planTest(inputs, {}, options) as any;
    let mayClaim = true;
    let created = 0;
    const pods = new TestPods({
      testSettings: {},
      testTable: { claim: async () => mayClaim },
      repairGateway: {
        getObject: async () => undefined,
        listQuotas: async () => [],
        async createObject(_ref: object, pod: object, { dryRun }: any) {
          if (dryRun) mayClaim = isFree;
          else created += 1;
          return pod;
        },
      },
    } as any);
    await pods.advance(inputs, test, new AbortController().signal);
    expect(created).toBe(expected);
  },
);
