import { loadFixture } from '../../__fixtures__';
import { FixtureName } from '../../__fixtures__/FixtureName';
import { ConsulProbe } from '../../common';
import { renameNodes } from '../__testUtils__/renameNodes';
import { replacePods } from '../__testUtils__/replacePods';
import { assessApp } from '../assessApp';

/** The same cluster with other names for its nodes. */
function renamed(fixture: FixtureName, rename: (name: string) => string) {
  return renameNodes(loadFixture(fixture), rename);
}

const NAMES: Array<[string, (name: string) => string]> = [
  ['DNS names', name => `${name}.consul.course.svc.cluster.local`],
  ['machines', name => name.replace(/^.*-/, 'worker-')],
];

describe('Consul nodes that are not named like their pods', () => {
  it.each(NAMES)('are still matched to their pods (%s)', (_, rename) => {
    const view = assessApp(renamed('consul-persistent-healthy', rename), 1);
    const plain = assessApp(loadFixture('consul-persistent-healthy'), 1);
    expect(view.verdict.state).toBe('healthy');
    expect(view.otherMembers).toEqual(plain.otherMembers);
    expect(view.quorum?.leader).toBe(rename(plain.quorum!.leader!));
  });

  it.each(NAMES)(
    'are matched by address if none reports its identity (%s)',
    (_, rename) => {
      const inputs = renamed('consul-persistent-healthy', rename);
      for (const probe of inputs.probes.values()) {
        delete (probe as ConsulProbe).nodeId;
      }
      const view = assessApp(inputs, 1);
      expect(view.quorum).toMatchObject({ aliveVoters: 3, canLose: 1 });
      expect(view.otherMembers).toEqual([]);
    },
  );

  it('are not alive once their pod is gone, whatever gossip says', () => {
    const [[, rename]] = NAMES;
    const fixture = 'consul-one-lost-just-now';
    const view = assessApp(renamed(fixture, rename), 1);
    const plain = assessApp(loadFixture(fixture), 1);
    expect(plain.quorum?.aliveVoters).toBe(2);
    expect(view.quorum?.aliveVoters).toBe(2);
  });

  it('are recognized as previous servers of replaced pods', () => {
    const [[, rename]] = NAMES;
    const inputs = renameNodes(replacePods([1], 120), rename);
    const { verdict } = assessApp(inputs, 1);
    expect(verdict.sentence).toMatch(
      /previous server is still running on node-2/,
    );
  });
});
