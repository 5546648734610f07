import { FIXTURE_NAMES, loadFixture } from '../../__fixtures__';
import { OperationRequest } from './planOperation';
import { planRepair } from './planRepair';

const GHOST = 'ba0b6297-5080-582b-e070-916700525ef2';

describe('maintenance operations on any app', () => {
  it.each(FIXTURE_NAMES)(
    'name the refusing precheck for %s, and never throw',
    name => {
      const inputs = loadFixture(name);
      const requests: OperationRequest[] = [
        { repair: 'remove-peer', nodeId: GHOST },
        { repair: 'force-leave', member: 'consul-1' },
        ...(
          [
            'restart-pod',
            'refresh-volume',
            'release-pod',
            'recreate-claim',
          ] as const
        ).flatMap(repair => [0, 1, 9].map(ordinal => ({ repair, ordinal }))),
        { repair: 'free-rollout' },
        { repair: 'restart' },
        { repair: 'roll-back' },
        { repair: 'scale', replicas: 5 },
        { repair: 'scale', replicas: 1 },
      ];
      for (const request of requests) {
        const plan = planRepair(inputs, request);
        if (!plan) continue;
        const refused = plan.guards.find(({ outcome }) => outcome !== 'pass');
        expect(plan.refusedBy).toBe(refused?.guard);
        expect(plan.steps.length > 0).toBe(refused === undefined);
        expect(plan.guards.filter(({ command }) => !command)).toEqual([]);
      }
    },
  );
});
