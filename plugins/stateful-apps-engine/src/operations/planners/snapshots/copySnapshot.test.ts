import { loadFixture } from '../../../__fixtures__';
import { offerVolumeOperations } from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { withCopy } from '../../__testUtils__/withCopy';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';

const web = () => withSnapshots(loadFixture('web-two-identities'));
const plan = (app, more = {}) =>
  planRepair(app, { repair: 'copy-snapshot', snapshot: 'first', ...more });
const podOf = (app, more) => plan(app, more).steps[0].action.manifest.spec;
const refusal = ({ guards }) =>
  guards.find(it => it.outcome !== 'pass')?.sentence;
const sourcesOf = ({ volumes }) =>
  volumes.flatMap(
    it => it.ephemeral?.volumeClaimTemplate.spec.dataSourceRef.name ?? [],
  );

function runningImage(name) {
  const app = web();
  app.statefulSet.app.kind = 'other';
  app.statefulSet.workload = { ...app.statefulSet.workload, image: { name } };
  return app;
}

describe('copy-snapshot', () => {
  it.each([
    [{}, 'www-web-0-first'],
    [{ ordinal: 1 }, 'www-web-1-first'],
    [{ snapshot: 'www-web-1-first' }, 'www-web-1-first'],
  ])('with %j mounts %s', (request, source) => {
    expect(sourcesOf(podOf(web(), request))).toEqual([source]);
  });

  it('works after the PVCs and pods are lost', () => {
    const app = web();
    for (const it of app.controllerRevisions)
      it.containers = app.pods[0].containers;
    expect(sourcesOf(podOf({ ...app, claims: [], pods: [] }))).toEqual([
      'www-web-0-first',
    ]);
  });

  it.each([
    [{ snapshot: 'frist' }, 'no snapshot or set frist'],
    [{ ordinal: 5 }, 'no data that web-5 writes'],
    [{ snapshot: 'www-web-1-first', ordinal: 0 }, 'It has PVC www-web-1.'],
  ])('refuses %j', (request, why) => {
    expect(refusal(plan(web(), request))).toContain(why);
  });

  it('refuses an unready snapshot, a second copy and Consul', () => {
    const unready = web();
    unready.snapshots.items[0].isReady = false;
    expect(refusal(plan(unready))).toContain('not ready');
    expect(refusal(plan(withCopy(web())))).toContain('Delete the copy first');
    const consul = withSnapshots(loadFixture('consul-persistent-healthy'));
    expect(refusal(plan(consul))).toContain('its backups');
  });

  it("needs consent for an earlier app's snapshot", () => {
    const app = web();
    expect(plan(app).loss).toBeUndefined();
    app.snapshots.items[0].appUid = 'earlier';
    expect(plan(app).loss.isForeignBackup).toBe(true);
  });

  it("keeps the app's user, but not its access to the node", () => {
    const app = web();
    const securityContext = {
      runAsUser: 999,
      privileged: true,
      capabilities: { drop: ['ALL'], add: ['SYS_ADMIN', 'SETUID'] },
    };
    const { name } = app.pods[0].containers.find(it => !it.init);
    app.statefulSet.podSettings = { containers: [{ name, securityContext }] };
    expect(podOf(app).containers[0].securityContext).toEqual({
      runAsUser: 999,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'], add: ['SETUID'] },
    });
  });

  it('mounts the whole volume if its subPath has a variable', () => {
    const app = web();
    for (const it of app.statefulSet.templateMounts) it.subPath = '$(POD)';
    expect(podOf(app).containers[0].volumeMounts[0]).toEqual({
      name: 'www',
      mountPath: '/volumes/www',
    });
  });

  it.each([
    ['etcd', true],
    [undefined, true],
    ['PostgreSQL', false],
  ])('for the image %s, uses copyImage: %s', (name, isUsed) => {
    const app = runningImage(name);
    expect(plan(app).notes.join().includes('copyImage')).toBe(isUsed);
    app.copyImage = 'tools:1';
    expect(podOf(app).containers[0].image === 'tools:1').toBe(isUsed);
  });

  it('is offered for etcd, which is never restored in place', () => {
    const offered = offerVolumeOperations(assessApp(runningImage('etcd'), 1));
    expect(offered.map(it => it.repair)).toContain('copy-snapshot');
    expect(offered.map(it => it.repair)).not.toContain('restore-volumes');
  });
});

describe('delete-copy', () => {
  const request = { repair: 'delete-copy' };

  it('is refused without a copy', () => {
    expect(refusal(planRepair(web(), request))).toBe('web has no copy.');
  });

  it('states a loss once the snapshot is gone', () => {
    const app = withCopy(web());
    expect(planRepair(app, request).loss).toBeUndefined();
    app.snapshots.items = [];
    expect(planRepair(app, request).loss.sentence).toContain('the last');
  });
});
