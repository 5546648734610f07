import { chartApp } from '../__testUtils__/chartApp';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { createContext } from '../status/createContext';
import { protectionOf } from './protectionOf';

it.each([
  ['has snapshots', it => it, 'unprotected'],
  ['has snapshots of an unknown owner', foreign, 'unprotected'],
  ['may have snapshots', () => undefined, 'unknown'],
  ['has no snapshots', it => ({ ...it, items: [] }), 'no-data'],
])('an app without replicas or PVCs that %s', (_, change, state) => {
  const app = withSnapshots(chartApp());
  const stopped = {
    ...app,
    statefulSet: { ...app.statefulSet, replicas: 0 },
    pods: [],
    claims: [],
    snapshots: change(app.snapshots),
  };
  expect(protectionOf(createContext(stopped)).state).toBe(state);
});

function foreign(snapshots) {
  const earlier = { appUid: 'earlier', creationTimestamp: '2020-01-01' };
  const items = snapshots.items.map(it => ({ ...it, ...earlier }));
  return { ...snapshots, items };
}
