import { assessApp } from '@stateful-apps/engine/testUtils';
import { appOf, probeOf, statusOf } from './__fixtures__/apps';
import current from './__fixtures__/nats-2.15.3.json';

it.each(['renamedTogether', 'renamedInTurn'] as const)(
  'names the cause if the servers were %s',
  key => {
    const { state, sentence, next } = statusOf(appOf(current[key]));
    expect(state).toBe('needs-person');
    expect(sentence).toMatch(/no metadata leader.*still votes without a pod/);
    expect(sentence).not.toContain('several clusters');
    expect(next?.sentence).toContain('restore the earlier value');
  },
);

it('advises a server that routes only to itself to remove its cluster block', () => {
  const inputs = appOf(current.routedToItself);
  inputs.statefulSet.replicas = 1;
  const later = new Date(Date.parse(inputs.now) + 600_000).toISOString();
  const previous = assessApp(inputs, 0);
  for (const probe of inputs.reports!.values()) probe.at = later;
  const { sentence, next } = statusOf({ ...inputs, previous, now: later });
  expect(sentence).toContain('expects 2 voters');
  expect(sentence).not.toContain('1 of 1');
  expect(next?.sentence).toContain('remove the cluster block');
});

it.each(
  ['duo-0', 'duo-1', 'nats-0'].map((pod, index) => [pod, index] as const),
)('leaves %s unchecked in a cluster of two StatefulSets', (pod, index) => {
  const { report } = probeOf(current.twoStatefulSets.servers[index], pod);
  expect(report?.problems).toMatchObject([
    { message: expect.stringContaining('spans several clusters') },
  ]);
});

it('knows that empty servers of 2.15 defer to one with data', () => {
  const [server] = Object.values(current.routedToItself.servers);
  expect(probeOf(server).report?.defersToData).toBe(true);
});
