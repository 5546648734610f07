import { projectObject, resolveNodeAffinity } from '../common';
import { assessApp } from '../status/assessApp';
import { chartApp } from './chartApp';

/** An app whose pods all run on the first node that the driver's volume allows. */
export function onDriver({ spec, nodes, allowed }, shape = {}) {
  const app = chartApp({ nodeOf: () => allowed[0].at(-1), ...shape });
  app.nodes = nodes.map((labels, index) =>
    projectObject('nodes', {
      metadata: { name: `node-${index + 1}`, uid: `${index}`, labels },
      status: {
        conditions: [{ type: 'Ready', status: 'True' }],
        allocatable: { cpu: '3920m', memory: '8Gi' },
      },
    }),
  );
  app.persistentVolumes = app.persistentVolumes.map(({ name, uid }) =>
    resolveNodeAffinity(
      projectObject('persistentvolumes', { metadata: { name, uid }, spec }),
      app.nodes,
    ),
  );
  return app;
}

/** The status once the first pod finds no node. */
export function unscheduled(app, since = '2026-11-22T09:00:00Z') {
  const message =
    "0/3 nodes are available: 1 Insufficient memory, 2 node(s) didn't match PersistentVolume's node affinity.";
  Object.assign(app.pods[0], {
    nodeName: undefined,
    phase: 'Pending',
    containers: [],
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        reason: 'Unschedulable',
        message,
        lastTransitionTime: since,
      },
    ],
  });
  return assessApp(app, 1).verdict;
}
