import { loadFixture } from '../__fixtures__';
import { readRecording } from '../__testUtils__/readRecording';
import { AppInputs, ConsulProbe } from '../common';
import { forecast } from '../forecast/forecast';
import {
  onClaims,
  quorumLostInputs,
  withProbe,
} from '../operations/__testUtils__/quorumLostInputs';
import { gatherRepairFacts } from '../operations/facts/gatherRepairFacts';
import { planRepair } from '../operations/plan/planRepair';
import { recoverCommands } from '../operations/planners/shared/consulCommands';
import { saveDataStep } from '../operations/planners/shared/consulSteps';
import { keepsRaftData } from '../status/consul/keepsData';

// Constructed cases: each is a recording with further volumes or other answers.

const probesOf = ({ probes }: AppInputs) =>
  [...probes.values()] as ConsulProbe[];

describe('a server with several PVCs', () => {
  function withDeletedLogsPvc() {
    const inputs = loadFixture('consul-persistent-healthy');
    inputs.pods[0].volumes = [
      { name: 'logs', source: 'persistentVolumeClaim', claimName: 'deleted' },
      ...inputs.pods[0].volumes,
    ];
    delete inputs.statefulSet.app.data;
    return inputs;
  }

  function mayComeBack(inputs: AppInputs) {
    const { context } = gatherRepairFacts(inputs)!;
    return keepsRaftData(context, context.slots[0], undefined, 'pod');
  }

  it('may come back while any PVC could hold its unknown data directory', () => {
    const inputs = withDeletedLogsPvc();
    expect(mayComeBack(inputs)).toBe(true);
    expect(mayComeBack({ ...inputs, claims: [] })).toBe(false);
  });

  it('has a copy on other servers only of its data directory', () => {
    const inputs = readRecording('retention-delete');
    const request = { repair: 'scale', replicas: 2 } as const;
    expect(planRepair(inputs, request).loss?.hasOtherCopy).toBe(true);

    inputs.statefulSet.claimTemplates.push({ name: 'logs', accessModes: [] });
    const { loss } = planRepair(inputs, request);
    expect(loss?.sentence).toContain('logs-consul-2');
    expect(loss?.hasOtherCopy).toBeUndefined();
  });
});

describe('printed repair commands', () => {
  it('save the directory that the server reports', () => {
    const inputs = withProbe(onClaims(quorumLostInputs()), 0, probe => ({
      ...probe,
      config: { dataDir: '/consul/data/first' },
    }));
    const [save] = saveDataStep(gatherRepairFacts(inputs)!).commands;
    expect(save).toContain('tar -C /consul/data/first ');
  });

  it('write peers.json into the directory of each server', () => {
    const servers = [
      { pod: 'consul-0', dataPath: '/srv/a' },
      { pod: 'consul-1', dataPath: '/srv/b' },
    ];
    const { statefulSet } = quorumLostInputs();
    const [first, second] = recoverCommands(statefulSet, servers, []);
    expect(first).toMatch(/consul-0 .*cd \/srv\/a &&/);
    expect(second).toMatch(/consul-1 .*cd \/srv\/b &&/);
  });
});

describe('the last server of a StatefulSet in a larger cluster', () => {
  function lostByScalingToZero(statusOfOthers: 'alive' | 'failed') {
    const inputs = readRecording('one-set-per-server');
    inputs.statefulSet.claimTemplates = [{ name: 'data', accessModes: [] }];
    inputs.statefulSet.claimRetention.whenScaled = 'Delete';
    for (const probe of probesOf(inputs)) {
      for (const member of probe.members!) {
        if (member.nodeId !== probe.nodeId) member.status = statusOfOthers;
      }
    }
    return forecast(inputs, { type: 'scale', replicas: 0 }).outcome;
  }

  it('has the only data if the other servers are dead', () => {
    expect(lostByScalingToZero('alive')).not.toBe('data-lost');
    expect(lostByScalingToZero('failed')).toBe('data-lost');
  });
});

describe('a read replica (Enterprise) with the newest data', () => {
  it('is not recovered as the only voter', () => {
    const inputs = withProbe(quorumLostInputs(), 0, probe => ({
      ...probe,
      config: { isReadReplica: true },
    }));
    const plan = planRepair(inputs, { repair: 'quorum' });
    expect(plan.steps).toEqual([]);
    expect(plan.guards.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringContaining('read replica'),
    );
  });
});
