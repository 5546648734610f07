import { chartApp, makeUnready } from '../../__testUtils__/chartApp';
import { AppInputs } from '../../common';
import { nextHistory } from '../../status/history/history';
import { createContext } from '../../status/createContext';
import { nextClaimRecord } from '../../status/losses/findLosses';
import { advise } from '../advise';

let app: AppInputs;
let full: AppInputs;

function observe() {
  app.now = new Date(Date.parse(app.now) + 60_000).toISOString();
  const { uid, name } = app.statefulSet;
  for (const pod of app.pods) pod.owner = { kind: 'StatefulSet', name, uid };
  const { incarnations, changes } = nextHistory(app.incarnations ?? {}, app);
  Object.assign(app, { incarnations, history: [...app.history, ...changes] });
  app.claimRecord = nextClaimRecord(createContext(app), false);
}

/** Gives a replica a new pod on a new, empty PVC. */
function renew(ordinal: number) {
  const [pod, claim] = [full.pods[ordinal], full.claims[ordinal]];
  for (const it of [pod, claim])
    Object.assign(it, { uid: `${it.uid}-new`, creationTimestamp: app.now });
  claim.volumeName = `pvc-${claim.uid}`;
}

/** Scales as `whenScaled: Delete` does. */
function scale(replicas: number) {
  for (let it = app.pods.length; it < replicas; it += 1) renew(it);
  app.statefulSet = { ...app.statefulSet, replicas };
  app.pods = full.pods.slice(0, replicas);
  app.claims = full.claims.slice(0, replicas);
  observe();
}

const loss = () =>
  advise(app).items.find(it => it.reason === 'VolumeLost')?.sentence;

beforeEach(() => {
  full = chartApp({ replicas: 3 });
  full.statefulSet.claimRetention = {
    whenDeleted: 'Retain',
    whenScaled: 'Delete',
  };
  app = { ...full };
  observe();
});

describe('a PVC that a scale-down deleted', () => {
  it('is no loss, but its successor can be lost', () => {
    [2, 3].forEach(scale);
    expect(loss()).toBeUndefined();
    renew(2);
    observe();
    expect(loss()).toMatch(/^PVC data-db-2 was replaced/);
  });

  it('hides no loss of a replica that returned, but never became ready', () => {
    scale(2);
    makeUnready(full, 2);
    full.pods[2].phase = 'Pending';
    scale(3);
    renew(2);
    observe();
    expect(loss()).toMatch(/^PVC data-db-2 was replaced/);
  });

  it('is a loss if no replica remained', () => {
    [0, 1, 3].forEach(scale);
    expect(loss()).toMatch(/^PVCs data-db-0, data-db-1, data-db-2 were/);
  });
});

it('reports a retained PVC that was deleted while its replica was scaled away', () => {
  app.statefulSet.claimRetention.whenScaled = 'Retain';
  [2, 3].forEach(scale);
  expect(loss()).toMatch(/^PVC data-db-2 was replaced/);
});
