import { readRecording } from '../../__testUtils__/readRecording';
import { AppInputs, RepairGuard, RepairRequest, RepairRun } from '../../common';
import { createContext } from '../../status/createContext';
import { remainingCopies } from '../../status/losses/deletionCost';
import { planRepair } from '../plan/planRepair';
import { findObstacle } from '../run/obstacles';
import { APPS, HAZARDS } from './__testUtils__/hazards';
import { whyNotReplacePods } from './vetAdvice';

const RESTART = { repair: 'restart' } as const;

const healthy = (name: keyof typeof APPS) => APPS[name]();

function guardOf(inputs: AppInputs, request: RepairRequest, name: RepairGuard) {
  return planRepair(inputs, request)!.guards.find(it => it.guard === name);
}

describe('servers with different histories', () => {
  it('are not restarted after a merge, and are no copies of each other', () => {
    const inputs = readRecording('merged');
    expect(planRepair(inputs, RESTART)!.refusedBy).toBe('OthersHaveData');
    expect(whyNotReplacePods(inputs, false)).toContain('merged');
    expect(remainingCopies(createContext(inputs), [])).toEqual([]);
  });

  it('keep the PVC of a stopped server while the cluster lacks its data', () => {
    const inputs = readRecording('corrupt-follower');
    const raft = inputs.raft!;
    raft.lost = { at: inputs.now, highest: raft.highest };
    const request = { repair: 'refresh-volume', ordinal: 0 } as const;
    expect(guardOf(inputs, request, 'OthersHaveData')).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining('may have the last copy'),
    });
  });
});

describe('lagging servers without volumes', () => {
  it('can be restarted before the leader', () => {
    const app = healthy('Consul without volumes');
    HAZARDS.lag(app, 1);
    HAZARDS.lag(app, 2);
    expect(planRepair(app.inputs, RESTART)!.refusedBy).toBeUndefined();
  });
});

describe('a force-delete', () => {
  it('is refused until the volume of a Terminating PVC is retained', () => {
    const inputs = readRecording('claim-terminating');
    for (const node of inputs.nodes) node.ready = 'Unknown';
    const request = { repair: 'release-pod', ordinal: 1 } as const;
    for (const volume of inputs.persistentVolumes) delete volume.pinnedToNodes;
    expect(guardOf(inputs, request, 'DataKept')?.outcome).toBe('fail');
    for (const it of inputs.persistentVolumes) it.reclaimPolicy = 'Retain';
    expect(guardOf(inputs, request, 'DataKept')).toBeUndefined();
  });
});

describe('a crash loop', () => {
  it('does not refuse a scale-up', () => {
    const app = healthy('another app');
    HAZARDS.crash(app, 0);
    HAZARDS.crash(app, 1);
    const request = { repair: 'scale', replicas: 3 } as const;
    expect(guardOf(app.inputs, request, 'CanStart')?.outcome).toBe('pass');
  });

  it('is not blamed on a template with which an unready server responds', () => {
    const app = healthy('Consul on PVCs');
    HAZARDS.crash(app, 2);
    for (const pod of app.inputs.pods) pod.conditions = [];
    expect(guardOf(app.inputs, RESTART, 'CanStart')?.outcome).toBe('pass');
  });

  it("does not stop the rescue of another pod's PVC", () => {
    const app = healthy('another app');
    HAZARDS.crash(app, 0);
    app.inputs.pods[0].containers[0].restartCount = 9;
    const obstacleTo = (claim: string) =>
      findObstacle(
        { request: { repair: 'rescue-claim', claim } } as RepairRun,
        app.inputs,
        0,
      );
    expect(obstacleTo('data-store-0')?.sentence).toMatch(/^store-0/);
    expect(obstacleTo('data-store-1')).toBeUndefined();
  });
});

describe('settings that only an empty server reads', () => {
  it('are listed as not checked', () => {
    const inputs = readRecording('certificate-valid');
    const { app } = inputs.statefulSet;
    delete app.bootstrapExpect;
    app.consul!.unread = ['ConfigMap consul'];
    app.settings.push({ name: 'encrypt', value: 'set', source: 'env' });
    for (const probe of inputs.probes.values()) {
      if (probe.kind === 'consul') delete probe.config;
    }
    const notChecked = (request: RepairRequest) =>
      planRepair(inputs, request)!.notChecked?.join(' ') ?? '';
    expect(notChecked({ repair: 'scale', replicas: 4 })).toMatch(
      /bootstrap-expect is 1.*gossip key/,
    );
    expect(notChecked(RESTART)).not.toMatch(/bootstrap-expect|gossip key/);
  });
});
