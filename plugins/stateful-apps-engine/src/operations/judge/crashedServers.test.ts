import { planOperation } from '../plan/planOperation';
import { APPS } from './__testUtils__/hazards';
import { podsToCorrect } from './judgeRerun';

/** A Consul whose servers all wait to start, for the first time or after crashes. */
function waiting(app, restartCount) {
  const { inputs } = APPS[app]();
  for (const pod of inputs.pods) {
    pod.conditions = [];
    for (const container of pod.containers) {
      Object.assign(container, {
        state: 'waiting',
        ready: false,
        restartCount,
        containerId: restartCount ? 'containerd://1' : undefined,
      });
    }
  }
  return { ...inputs, probes: new Map() };
}

it('replaces servers without PVCs on a rerun only if they never started', () => {
  expect(podsToCorrect(waiting('Consul without volumes', 0))).toHaveLength(3);
  expect(podsToCorrect(waiting('Consul without volumes', 4))).toEqual([]);
});

it('refuses a new image for crashed servers in update, as upgrade does', () => {
  const inputs = waiting('Consul on PVCs', 4);
  const image = 'hashicorp/consul:1.10.0';
  const current = { kind: 'consul', servers: 3 };
  const update = {
    wanted: { ...current, image },
    replacesPods: true,
    changes: [{}],
  };
  const refusal = request =>
    planOperation(
      { ...inputs, change: { current, update } },
      request,
    ).guards.find(it => it.outcome !== 'pass').sentence;
  expect(refusal({ repair: 'update', settings: { image } })).toBe(
    refusal({ repair: 'upgrade', image }),
  );
});
