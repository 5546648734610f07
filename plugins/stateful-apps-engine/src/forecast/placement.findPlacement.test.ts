import { FixtureName, loadFixture } from '../__fixtures__';
import { AppInputs, StatefulSetFacts } from '../common';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { withTemplate } from './__testUtils__/withTemplate';
import { forecast } from './forecast';

const lose = (...ordinals: number[]) =>
  ({ type: 'lose-pods', ordinals }) as const;
const simulateScale = (replicas: number) =>
  ({ type: 'scale', replicas }) as const;
const drain = (node: string) => ({ type: 'drain-node', node }) as const;

/** The recorded app with the pod template that a manifest gives it. */
function given(
  fixture: FixtureName,
  manifest: string,
  change?: Partial<StatefulSetFacts>,
): AppInputs {
  return withTemplate(loadFixture(fixture), AppObjects.load(manifest), change);
}

describe('the node of the next pod', () => {
  describe('on nodes that are tainted', () => {
    const taint = { key: 'for', value: 'consul', effect: 'NoSchedule' };
    function dedicated(): AppInputs {
      const inputs = given('consul-no-volume', 'course-2');
      for (const node of inputs.nodes) node.taints = [taint];
      for (const pod of inputs.pods) {
        pod.tolerations = [{ ...taint, operator: 'Equal' }];
      }
      return inputs;
    }

    it('is a node whose taints the pods tolerate', () => {
      const result = forecast(dedicated(), lose(1));
      expect(result.outcome).toBe('continues');
    });

    it('can be another node with the same taints, but not with more', () => {
      const inputs = dedicated();
      const added = { ...inputs.nodes[0], name: 'node-4', hostname: 'node-4' };
      inputs.nodes.push(added);
      expect(forecast(inputs, simulateScale(4)).outcome).toBe('continues');
      added.taints = [taint, { key: 'gpu', effect: 'NoSchedule' }];
      const { sentence } = forecast(inputs, simulateScale(4));
      expect(sentence).toMatch(/consul-3 stays down/);
    });

    it('is not a node that was tainted after the pod was scheduled', () => {
      const inputs = given('consul-no-volume', 'course-2');
      const node = inputs.nodes.find(({ name }) => name === 'node-2')!;
      node.taints = [taint];
      const { sentence } = forecast(inputs, lose(1));
      expect(sentence).toMatch(/consul-1 stays down/);
    });
  });

  describe('of servers that are spread over three zones', () => {
    const inputs = given('consul-no-volume', 'course-2', {
      separation: {
        rules: [
          {
            by: 'topologySpreadConstraints',
            required: true,
            topologyKey: 'topology.kubernetes.io/zone',
          },
        ],
        requiredTerms: 0,
      },
    });

    it('can share a zone if every zone has one pod', () => {
      const result = forecast(inputs, simulateScale(5));
      expect(result.outcome).toBe('continues');
      expect(result.sentence).toMatch(/Can tolerate 2 more server failures/);
    });

    it('is not in a zone that has more pods than another', () => {
      const result = forecast(inputs, drain('node-2'));
      expect(result).toMatchObject({
        outcome: 'reduced',
        verdict: 'Unschedulable',
      });
      expect(result.steps[1].blockers).toMatchObject([
        { reason: 'NoNode', sentence: expect.stringMatching(/the fewest/) },
      ]);
    });
  });

  it('is the volume’s node if the driver identifies nodes by name', () => {
    const inputs = given('web-two-identities', 'nginx');
    inputs.statefulSet.replicas = 1;
    inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
    for (const node of inputs.nodes) node.hostname = `host-of-${node.name}`;
    expect(forecast(inputs, simulateScale(2)).outcome).toBe('continues');
  });

  describe('away from the disk that has its data', () => {
    it('has no data on a volume without node affinity', () => {
      const inputs = given('single', 'course-3');
      for (const volume of inputs.persistentVolumes) {
        volume.source = 'hostPath';
        delete volume.pinnedToNodes;
      }
      expect(forecast(inputs, lose(0)).outcome).toBe('interrupted');
      expect(forecast(inputs, drain('node-1')).outcome).toBe('data-lost');
    });

    it('has no data on a hostPath volume', () => {
      const inputs = given('web-two-identities', 'nginx');
      const www = { name: 'www', source: 'hostPath', path: '/srv/www' };
      inputs.statefulSet.claimTemplates = [];
      inputs.statefulSet.templateVolumes = [www];
      for (const pod of inputs.pods) pod.volumes = [www];
      expect(forecast(inputs, lose(1)).outcome).toBe('interrupted');
      const result = forecast(inputs, drain('node-2'));
      expect(result.outcome).toBe('data-lost');
      expect(result.sentence).toBe('The data that web-1 had on disk is lost.');
    });
  });
});
