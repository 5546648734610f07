import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { rawStatefulSet } from './rawObjects';

/**
 * The context of one action on StatefulSet `db`. Writes are recorded but not
 * applied, and time passes on each sleep.
 *
 * @param others - The API server's other objects, by name. An Error fails the read.
 */
export function actionContext(others = {}) {
  const objects = {
    db: rawStatefulSet('db', { image: 'consul:1.14' }),
    ...others,
  };
  const statefulSet = projectObject('statefulsets', objects.db);
  const watched = { statefulSet, pods: [], nodes: [] };
  const writes = [];
  const record = verb =>
    jest.fn(async ({ name }) => {
      writes.push(`${verb} ${name}`);
      return objects[name];
    });
  let elapsed = 0;
  return {
    objects,
    watched,
    writes,
    run: {
      id: 'run',
      ref: { cluster: 'one', namespace: 'course', name: 'db' },
      setUid: statefulSet.uid,
      plan: { revision: statefulSet.status.updateRevision, steps: [] },
      steps: [],
    },
    hold: { fence: 1 },
    inputs: () => watched,
    signal: new AbortController().signal,
    note: jest.fn(),
    clock: {
      elapsed: () => elapsed,
      now: () => elapsed,
      after: (ms, task) => {
        elapsed += ms;
        setImmediate(task);
        return () => {};
      },
    },
    gateway: {
      getObject: async ({ name }) => {
        if (objects[name] instanceof Error) throw objects[name];
        return objects[name];
      },
      createObject: record('create'),
      patchObject: record('patch'),
      deleteObject: record('delete'),
      run: jest.fn(async () => ({ exitCode: 0, stdout: '', stderr: '' })),
    },
  };
}
