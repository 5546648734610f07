import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { loadSnapshot, readSnapshot } from './snapshot';

/** What the failing readiness probe of the app `probed` prints. */
export const PROBE_MARKER = 'fake-probe-password';

/** The UIDs and container IDs that the practice cluster has drawn for these apps. */
export function uidsOf({ world: { store } }: BackupDriver, apps: string[]) {
  return Object.fromEntries(
    ['statefulsets', 'pods', 'persistentvolumeclaims']
      .flatMap(resource => store.list(resource, 'course'))
      .flatMap(({ metadata: { name, uid }, status }) => [
        [name, uid],
        [`container ${name}`, status?.containerStatuses?.[0].containerID],
      ])
      .filter(([name, id]) => id && apps.some(app => name.includes(app))),
  );
}

/** The apps whose update was cancelled or is running. */
const UPDATED = ['cancelled', 'running'];

/** The Raft node IDs of their servers. */
export async function nodeIdsOf(driver: BackupDriver) {
  const ids = {};
  for (const app of UPDATED) {
    const { text } = await driver.ask(
      `${app}-0`,
      '/v1/operator/raft/configuration',
    );
    for (const { Node, ID } of JSON.parse(text).Servers)
      ids[`node ${Node}`] = ID;
  }
  return ids;
}

/**
 * Starts the current backend on `format-<format>-operations.json`, and on a cluster
 * whose apps are as the recorded operations left them.
 */
export async function startOnRecordedOperations(format = 3) {
  let recording = readSnapshot(`${format}-operations`);
  const stage = await BackupDriver.start({
    async seed(driver) {
      const { store, clock } = driver.world;
      for (const [resource, object] of recording.objects) {
        store.create(resource, object);
      }
      clock.advance(120_000);
      const nodeIds = await nodeIdsOf(driver);
      // A Raft log that is shorter than the recorded one would mean data loss.
      for (const app of UPDATED) {
        for (let key = 0; key < 20; key++)
          await driver.ask(`${app}-0`, `/v1/kv/${key}`, 'value');
      }
      for (const { set, replaced } of recording.changes) {
        store.update('statefulsets', 'course', set.metadata.name, draft => {
          draft.metadata.annotations = set.metadata.annotations;
          draft.spec = set.spec;
        });
        clock.advance(1_000);
        for (const pod of replaced) store.delete('pods', 'course', pod);
      }
      clock.advance(Date.parse(recording.at) - driver.now());
      const apps = Object.keys(recording.answers);
      recording = readSnapshot(`${format}-operations`, {
        ...uidsOf(driver, apps),
        ...nodeIds,
      });
      await loadSnapshot(driver.knex, recording);
    },
  });
  return { stage, recording };
}
