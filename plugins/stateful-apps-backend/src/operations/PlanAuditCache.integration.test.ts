import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { RouteTable } from '../auth/RouteTable';
import { RepairService } from './RepairService';
import { addRepairRoutes } from './routes';

const ref = { cluster: 'one', namespace: 'course', name: 'consul' };
const quorum = { repair: 'quorum' } as const;

type SeenPlan = Pick<RepairPlanView, 'id' | 'refusedBy'>;

describe('the audit log of plans', () => {
  let plan: RepairService['plan'];
  let audited: Array<Record<string, unknown>>;
  let repairer: ReturnType<typeof addRepairRoutes>;

  beforeEach(() => {
    audited = [];
    const inner: Partial<RepairService> = { plan: (...call) => plan(...call) };
    const routes = new RouteTable({
      httpAuth: mockServices.httpAuth(),
      auditor: mockServices.auditor.mock({
        createEvent: async ({ severityLevel }) => ({
          success: async options => {
            audited.push({ severityLevel, ...options?.meta });
          },
          fail: async ({ error }) => {
            audited.push({ severityLevel, error: error.message });
          },
        }),
      }),
    });
    repairer = addRepairRoutes(routes, inner as RepairService);
  });

  function read(user = 'user:default/ada') {
    const credentials = mockCredentials.user(user);
    return repairer.plan(ref, quorum, { credentials });
  }

  /** The audit severities when these plans are read in turn. */
  async function severitiesOf(...plans: SeenPlan[]): Promise<unknown[]> {
    for (const told of plans) {
      plan = async () => told as RepairPlanView;
      await read();
    }
    return audited.map(({ severityLevel }) => severityLevel);
  }

  it('has a higher severity for a plan that is new to its reader', async () => {
    expect(
      await severitiesOf({ id: 'a' }, { id: 'a' }, { id: 'b' }, { id: 'b' }),
    ).toEqual(['medium', 'low', 'medium', 'low']);
    await read('user:default/bob');
    expect(audited.at(-1)).toEqual({ severityLevel: 'medium', planId: 'b' });
  });

  it('names the blocking precheck, at a higher severity the first time', async () => {
    expect(
      await severitiesOf(
        { id: 'a', refusedBy: 'QuorumLost' },
        { id: 'b', refusedBy: 'QuorumLost' },
        { id: 'c', refusedBy: 'NoWayBack' },
      ),
    ).toEqual(['medium', 'low', 'medium']);
    expect(audited.at(-1)).toMatchObject({ refusedBy: 'NoWayBack' });
  });

  it('records a plan that failed', async () => {
    const message = 'It is no Consul cluster.';
    plan = async () => {
      throw new Error(message);
    };
    await expect(read()).rejects.toThrow(message);
    expect(audited).toEqual([{ severityLevel: 'low', error: message }]);
  });
});
