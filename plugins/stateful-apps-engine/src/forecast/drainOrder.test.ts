import { loadFixture } from '../__fixtures__';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { withTemplate } from './__testUtils__/withTemplate';
import { drainOrder } from './drainOrder';

describe('drainOrder', () => {
  const inputs = () =>
    withTemplate(loadFixture('consul-no-volume'), AppObjects.load('course-2'));

  it('puts the leader’s node last, and says what to wait for', () => {
    const order = drainOrder(inputs());
    expect(order.nodes.map(({ node, leads }) => [node, leads])).toEqual([
      ['node-1', false],
      ['node-2', false],
      ['node-3', true],
    ]);
    expect(order.sentence).toMatch(/uncordon.* until all 3 servers are voters/);
    expect(order.otherNodes).toBe(0);
  });

  it('names the nodes that must not be drained now, and why', () => {
    const lost = inputs();
    // One server is gone and has no replacement.
    lost.pods = lost.pods.filter(({ ordinal }) => ordinal !== 1);
    lost.nodes.push({ ...lost.nodes[0], name: 'node-4' });
    const order = drainOrder(lost);
    expect(order.sentence).toMatch(
      /^Do not drain node-1 and node-3 now: Writes continue only if/,
    );
    expect(order.otherNodes).toBe(2);
  });

  it('does not count nodes if listing them is forbidden', () => {
    const blind = inputs();
    for (const item of blind.freshness) {
      if (item.resource === 'nodes') item.state = 'forbidden';
    }
    expect(drainOrder(blind)).not.toHaveProperty('otherNodes');
  });
});
