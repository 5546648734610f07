import { acceptLoss } from './acceptLoss';

const at = (second: number) =>
  new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString();

it.each([
  ['requested after the loss', at(20), at(10), 1],
  ['requested just before the loss was detected', at(9), at(10), 1],
  ['without keys, which found the loss first', at(5), at(6), 0],
])(
  'keeps the data loss status after restoring a backup %s',
  async (_, createdAt, afterLossAt, keys) => {
    const context: any = {
      inputs: () => ({
        raft: { servers: [], lost: { at: at(10), highest: {} } },
      }),
      run: {
        plan: {
          backup: { createdAt, afterLossAt, counts: { keys }, consul: {} },
        },
      },
    };
    const action = { type: 'accept-loss', setUid: 'set' } as const;
    await expect(acceptLoss(action, context)).resolves.toContain(
      'the data loss status stays',
    );
  },
);
