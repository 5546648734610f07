import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { ManualClock } from '../__testUtils__/ManualClock';
import { pod, statefulSet } from '../gateway/__testUtils__/objects';
import { sleep } from '../lib/clock';
import { PodLookups } from './PodLookups';
import { applyEvent } from './store/applyEvent';
import { DefaultClusterStore } from './store/DefaultClusterStore';

/** Deletes the 80 pods of a StatefulSet, whose lookups take this long each. */
async function doubtsAfter(answerMs: number): Promise<number> {
  const clock = new ManualClock();
  const store = new DefaultClusterStore();
  const doubted = new Set<string | undefined>();
  const lookups = new PodLookups({
    store,
    clock,
    read: async () => {
      await sleep(clock, answerMs, new AbortController().signal);
      return undefined;
    },
    apply: event => applyEvent(store, event),
    onDoubt: ({ name }) => doubted.add(name),
  });
  const set = projectObject('statefulsets', statefulSet('web'))!;
  store.put('statefulsets', set, undefined);
  for (let i = 0; i < 80; i += 1)
    store.put('pods', projectObject('pods', pod('web', i))!, undefined);
  lookups.confirm({ type: 'retain', resource: 'pods', uids: new Set() });
  for (let i = 0; i < 12; i += 1) await clock.advance(1_000);
  lookups.stop();
  return doubted.size;
}

it('does not doubt pods that only wait for their turn', async () => {
  expect(await doubtsAfter(1_000)).toBe(0);
});

it('doubts the waiting pods too if no lookup is answered', async () => {
  expect(await doubtsAfter(60_000)).toBe(80);
});
