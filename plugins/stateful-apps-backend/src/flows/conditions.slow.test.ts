import { AppView } from '@stateful-apps/backstage-plugin-common';
import { CONDITIONS, judgeCondition, objectsOf } from 'practice-cluster';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(300_000);

const NAMESPACE = 'conditions';
/** A lost server counts for 90 s before it is reported as a stale peer. */
const WITHIN_MS = 300_000;
const LOOK_EVERY_MS = 1_000;
const RESOURCES: Readonly<Record<string, string>> = {
  Pod: 'pods',
  Service: 'services',
  StatefulSet: 'statefulsets',
};

describe('a new app', () => {
  let stage: PracticeDriver;
  const found = new Map<
    string,
    { verdict: AppView['verdict']; seconds: number }
  >();
  /** Status messages by reason, collected until the expected one appears. */
  const said = new Map(
    CONDITIONS.map(({ mode }) => [mode, new Map<string, string>()]),
  );

  beforeAll(async () => {
    stage = await PracticeDriver.start(1, 'container');
    const { store } = stage.world;
    store.create('namespaces', { metadata: { name: NAMESPACE } } as any);
    for (const object of CONDITIONS.flatMap(objectsOf)) {
      const metadata = { ...object.metadata, namespace: NAMESPACE };
      store.create(RESOURCES[object.kind], { ...object, metadata });
    }
    const began = stage.now();
    const lostAt = new Map<string, number>();
    const end = began + WITHIN_MS;
    while (found.size < CONDITIONS.length && stage.now() < end) {
      await stage.pass(LOOK_EVERY_MS);
      for (const { mode, loses } of CONDITIONS) {
        if (found.has(mode)) continue;
        const name = mode.toLowerCase();
        const view = await stage.viewOf(`${NAMESPACE}/${name}`);
        if (!view) continue;
        const { verdict } = view;
        const { state, reason, sentence } = verdict;
        said.get(mode)!.set(reason, sentence);
        if (reason === mode) {
          const since = lostAt.get(mode) ?? began;
          found.set(mode, { verdict, seconds: (stage.now() - since) / 1000 });
        }
        if (state !== 'healthy' || lostAt.has(mode)) continue;
        if (loses === undefined) continue;
        lostAt.set(mode, stage.now());
        store.delete('pods', NAMESPACE, `${name}-${loses}`, {
          gracePeriodSeconds: 0,
        });
      }
    }
  });

  afterAll(() => stage.stop());

  it.each(CONDITIONS)(
    'gets the expected status in time, and no wrong status before: $mode',
    condition => {
      const { mode } = condition;
      const { verdict, seconds = Infinity } = found.get(mode) ?? {};
      expect(verdict?.reason).toBe(mode);
      expect(verdict?.evidence).not.toEqual([]);
      expect(judgeCondition(condition, said.get(mode)!, seconds)).toEqual([]);
    },
  );
});
