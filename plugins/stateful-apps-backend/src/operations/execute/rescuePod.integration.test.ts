import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { nextMove } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { rebuildFrom, RESCUE_POD } from '../../__testUtils__/repairPlans';

const inputs = quorumLostInputs();
const REBUILD = rebuildFrom(inputs);

jest.setTimeout(60_000);

describe('the rescue pod', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(async () => {
    await rig.close();
  });

  it.each(['Always', 'IfNotPresent'])(
    'pulls the image as the future server pods will: %s',
    async policy => {
      const pod = rig.gateway.objects.get(
        `pods ${inputs.ref.namespace}/consul-0`,
      );
      pod.spec.containers[0].imagePullPolicy = policy;
      rig.start();
      await rig.ended(await rig.approve(REBUILD.slice(0, 2)));
      const { spec } = rig.gateway.objects.get(
        `pods ${inputs.ref.namespace}/${RESCUE_POD}`,
      );
      expect(spec.containers[0].imagePullPolicy).toBe(policy);
    },
  );

  it('deletes no server pod if the image is no longer available', async () => {
    const read = rig.gateway.getObject.bind(rig.gateway);
    rig.gateway.getObject = async ref => {
      const found: any = await read(ref);
      if (!found || ref.name !== RESCUE_POD) return found;
      const waiting = { message: 'Back-off pulling image "consul:1.22"' };
      const containerStatuses = [{ name: 'consul', state: { waiting } }];
      return { ...found, status: { ...found.status, containerStatuses } };
    };
    rig.start();
    expect((await rig.ended(await rig.approve(REBUILD))).why).toMatch(
      /^Pod consul-rescue did not start: Back-off pulling image/,
    );
    expect(rig.gateway.changes).toEqual(['create pods consul-rescue']);
  });

  it('is deleted if the run is cancelled while it waits for a node', async () => {
    const read = rig.gateway.getObject.bind(rig.gateway);
    let polls = 0;
    rig.gateway.getObject = async ref => {
      const found: any = await read(ref);
      if (!found || ref.name !== RESCUE_POD) return found;
      polls += 1;
      const conditions = [{ type: 'PodScheduled', status: 'False' }];
      return { ...found, status: { phase: 'Pending', conditions } };
    };
    rig.start({
      decide: run =>
        run.isCancelled
          ? nextMove(run, inputs)
          : { move: 'do', step: run.steps.findIndex(it => !it.outcome) },
    });
    const id = await rig.approve(REBUILD);
    await rig.until(() => polls > 3);
    await rig.journal.cancel(id);
    expect(await rig.ended(id)).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining('cancelled'),
    });
    expect(polls).toBeLessThan(20);
    expect(rig.gateway.changes).toEqual([
      'create pods consul-rescue',
      'delete pods consul-rescue',
    ]);
  });

  it('deletes no server pod if the quota allows no further pod', async () => {
    const why = 'pods "consul-rescue" is forbidden: exceeded quota: compute';
    const create = rig.gateway.createObject.bind(rig.gateway);
    rig.gateway.createObject = async (ref, object) => {
      if (ref.resource !== 'pods') return create(ref, object);
      throw new GatewayError('forbidden', why);
    };
    rig.start();
    expect(await rig.ended(await rig.approve(REBUILD))).toMatchObject({ why });
    expect(rig.gateway.changes).toEqual([]);
  });
});
