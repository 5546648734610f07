import { describeLook } from './describeLook';
import { Cast, takeLook } from './Look';
import { ROLES } from './Scenario';
import { ClusterStage } from './Stage';

describe('a look at servers that do not answer', () => {
  const cast: Cast = new Map(ROLES.map(role => [role, role]));

  /** What is observed of one server if a query takes this many seconds. */
  async function lookFor(seconds: number): Promise<string | undefined> {
    let now = 0;
    const stage: Partial<ClusterStage> = {
      now: () => now,
      pods: async () => [],
      view: async () => undefined,
      ask: async () => {
        now = seconds * 1_000;
        return undefined;
      },
    };
    const look = await takeLook(stage as ClusterStage, cast, 0);
    return describeLook(look, look).get('server leader');
  }

  it('finds them silent', async () => {
    expect(await lookFor(4)).toBe('silent');
  });

  it('finds out nothing while the machine is too busy to ask', async () => {
    expect(await lookFor(7)).toBeUndefined();
  });
});
