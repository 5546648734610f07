import { loadFixture } from '../../../__fixtures__';
import { annotated, chartApp } from '../../../__testUtils__/chartApp';
import { AppInputs } from '../../../common';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';

const web = () => withSnapshots(loadFixture('web-two-identities'));
const plan = (inputs: AppInputs, schedule = '0 3 * * *') =>
  planRepair(inputs, { repair: 'set-schedule', schedule })!;
const refusal = (inputs: AppInputs, schedule?: string) =>
  plan(inputs, schedule).guards.find(it => it.outcome !== 'pass')?.sentence;

it('sets only the annotation, also on an app that GitOps applies', () => {
  const app = web();
  app.statefulSet.labels['kustomize.toolkit.fluxcd.io/name'] = 'apps';
  const { steps, risks, followUp } = plan(app);
  expect(steps).toMatchObject([{ action: { schedule: '0 3 * * *' } }]);
  expect(steps[0].commands).toEqual([
    expect.stringMatching(
      /--field-manager=\S+ 'stateful-apps.io\/backup-schedule=0 3 \* \* \*'$/,
    ),
  ]);
  expect(risks).toBeUndefined();
  expect(followUp).toEqual([expect.stringContaining('backup-schedule')]);
});

it("sets the restore tests' own annotation, and names it for GitOps", () => {
  const app = web();
  app.statefulSet.labels['kustomize.toolkit.fluxcd.io/name'] = 'apps';
  app.statefulSet.annotations['stateful-apps.io/backup-schedule'] = '6h';
  const { why, steps, followUp } = planRepair(app, {
    repair: 'set-schedule',
    schedule: 'off',
    scheduleOf: 'restore-tests',
  })!;
  expect(why).toMatch(/no more scheduled restore tests\. [^.]* kept\.$/);
  expect(steps[0].commands[0]).toContain('/restore-test-schedule=off');
  expect(followUp).toEqual([expect.stringContaining('restore-test-schedule')]);
});

it('names all that is missing at once, and can still turn the schedule off', () => {
  const app = web();
  app.snapshotSchedule = { state: 'off', disabled: 'Not enabled.' };
  app.snapshots!.classes = [];
  expect(refusal(app)).toMatch(/^Not enabled. .* no VolumeSnapshotClass/);
  expect(refusal(app, 'off')).toBeUndefined();
});

it.each<[string, (app: AppInputs) => unknown]>([
  ['no CSI driver', app => delete app.persistentVolumes[0].driver],
  ['No CRDs', app => (app.snapshots = { items: [], unreadable: 'No CRDs.' })],
  ['not been read', app => delete app.snapshots],
  ['no PVC', app => (app.statefulSet.claimTemplates = [])],
])('refuses with "%s"', (sentence, change) => {
  const app = web();
  change(app);
  expect(refusal(app)).toContain(sentence);
});

it('requires backups for Consul, and states no limit of snapshots', () => {
  const app = loadFixture('consul-persistent-healthy');
  expect(refusal(app)).toContain('--features backups');
  app.backups = { isScheduled: false };
  expect(plan(app).steps).toHaveLength(1);
  expect(plan(app).notes).toBeUndefined();
});

it('states each limit only where it applies', () => {
  const app = web();
  const notes = (schedule?: string) => plan(app, schedule).notes!.join();
  const [snapshotClass] = app.snapshots!.classes!;
  snapshotClass.deletionPolicy = 'Delete';
  expect(notes()).toContain('lost with their namespace');
  snapshotClass.deletionPolicy = 'Retain';
  expect(notes()).not.toMatch(/namespace|different moments|once an hour/);
  expect(notes('*/5 * * * *')).toContain('once an hour');

  const notesOf = (options: object) => {
    const metadata = annotated('data-volumes', 'data,wal');
    return plan(
      withSnapshots(chartApp({ ...options, metadata })),
    ).notes!.join();
  };
  expect(notesOf({ claims: { data: '/data', wal: '/wal' } })).toContain(
    'different moments',
  );
  expect(
    notesOf({ claims: { data: '/data' }, emptyDirs: { wal: '/wal' } }),
  ).toContain('wal is on no PVC');
  const redis = { image: 'redis', container: { args: ['--save', ''] } };
  expect(notesOf({ ...redis, claims: { data: '/data' } })).toContain(
    'saves nothing to disk',
  );
});
