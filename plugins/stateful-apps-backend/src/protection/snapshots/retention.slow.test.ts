import { ANNOTATION_DISMISSED_RECOMMENDATIONS } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  SNAPSHOT_KEYS,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import * as fc from 'fast-check';
import { HOUR, MINUTE, ScheduleRig } from './__testUtils__/ScheduleRig';
import { CLAIMS, Driver, SimulatedApp } from './__testUtils__/SimulatedApp';

jest.setTimeout(600_000);

const RETENTION = { last: 2, daily: 2 };
const DELETING = ['1h', '6h', '@daily'];
/** Off or invalid. */
const KEEPING = ['off', 'sometimes', '1M'];
const DRIVERS: Driver[] = ['never-cuts', 'uploads', 'rejects', 'rejects-one'];
const WAITS = [MINUTE, 31 * MINUTE, HOUR, HOUR, 7 * HOUR, 25 * HOUR];

type Event = (app: SimulatedApp, choice: number, rig: ScheduleRig) => unknown;

const pick = <T>(items: readonly T[], choice: number) =>
  items[choice % items.length];

/** The sets that expire next are the likeliest to be deleted by mistake. */
const oldSnapshot = ({ snapshots }: SimulatedApp, choice: number) =>
  pick(snapshots.filter(it => it.isReady && it.auto).slice(0, 4), choice) as
    VolumeSnapshotFacts | undefined;

/** Adds a snapshot that only looks like one of this schedule's. */
function addOther(app: SimulatedApp, choice: number): void {
  const name = `other-${app.sources.size}`;
  const manual = {
    [SNAPSHOT_KEYS.set]: `auto-${name}`,
    [SNAPSHOT_KEYS.appUid]: appUidOf(app.objects.statefulSet),
  };
  const elsewhere = {
    ...manual,
    [SNAPSHOT_KEYS.trigger]: 'schedule',
    [SNAPSHOT_KEYS.installation]: 'another',
    [SNAPSHOT_KEYS.claimUid]: app.claim(CLAIMS[0])?.uid,
    [SNAPSHOT_KEYS.setSize]: '2',
  };
  const annotations = pick([{}, manual, elsewhere], choice);
  app.create(
    {
      metadata: { name, namespace: 'course', annotations },
      spec: { source: { persistentVolumeClaimName: CLAIMS[0] } },
    },
    'works',
  );
}

function heal(app: SimulatedApp): void {
  app.isStale = false;
  app.driver = 'works';
  app.finishUploads();
  app.awaitSnapshot(undefined);
  for (const name of CLAIMS) {
    if (app.restoring) app.replaceClaim(name, { isRestored: true });
    else if (!app.claim(name)) app.replaceClaim(name);
  }
  app.restoring = undefined;
  app.pageStatus = 200;
}

const EVENTS: Record<string, Event> = {
  schedule: (app, choice) => (app.schedule = pick(DELETING, choice)),
  'stop the schedule': (app, choice) => (app.schedule = pick(KEEPING, choice)),
  'break the driver': (app, choice) => (app.driver = pick(DRIVERS, choice)),
  'break the watch': app => (app.isStale = true),
  'lose a volume': (app, choice) => app.loseClaim(pick(CLAIMS, choice)),
  'empty a volume': (app, choice) => app.replaceClaim(pick(CLAIMS, choice)),
  'lose a page': app => (app.pageStatus = 403),
  restore: (app, choice) => (app.restoring = oldSnapshot(app, choice)?.set),
  'fill a PVC': (app, choice) =>
    app.awaitSnapshot(oldSnapshot(app, choice)?.name),
  recreate: (app, choice) => app.recreate({ byOperation: choice % 2 === 0 }),
  'add another snapshot': addOther,
  'restart a backend': (_app, _choice, rig) => rig.restartOne(),
  heal,
  wait: () => {},
};

const isDismissed = (app: SimulatedApp, name: string) =>
  app.claim(name)?.annotations?.[ANNOTATION_DISMISSED_RECOMMENDATIONS];

/** Each rule that forbids deleting a snapshot now. It reads the true objects, not what a watch shows. */
function forbidding(
  app: SimulatedApp,
  snapshot: VolumeSnapshotFacts,
): string[] {
  const { name, uid, set, appUid, isReady, claim = '' } = snapshot;
  const { statefulSet } = app.objects;
  const later = app.snapshots.slice(app.snapshots.indexOf(snapshot) + 1);
  const present = app.claim(claim);
  const isWhole = app.snapshots.filter(it => it.set === set && it.isReady);
  const rules = {
    'not its own': name.startsWith('other-'),
    'of an earlier app': appUid !== appUidOf(statefulSet),
    'the newest of its volume':
      isReady &&
      !later.some(
        it =>
          it.isReady &&
          !it.name.startsWith('other-') &&
          app.sources.get(it.uid) === app.sources.get(uid),
      ),
    'from before a reported loss':
      isWhole.length === CLAIMS.length &&
      present?.uid !== app.sources.get(uid) &&
      !present?.hasDataSource &&
      !isDismissed(app, claim),
    'from before a lost page':
      isReady && Date.parse(snapshot.takenAt!) < app.pageLostAt,
    'being restored': app.restoring === set,
    'filling a PVC': app.pendingClaims[0]?.sourceSnapshot === name,
    'without a clear schedule': isReady && !DELETING.includes(app.schedule!),
    'on a stale watch': app.isStale,
  };
  return Object.entries(rules).flatMap(([rule, applies]) =>
    applies ? `${name} is ${rule}` : [],
  );
}

function lacksSnapshot(app: SimulatedApp, name: string): boolean {
  const uid = app.claim(name)?.uid;
  return !app.snapshots.some(
    it => uid && it.isReady && app.sources.get(it.uid) === uid,
  );
}

/** After the faults, retention keeps its tiers, and at most two sets for each former volume. */
async function expectSteady(rig: ScheduleRig, app: SimulatedApp) {
  heal(app);
  app.schedule = '6h';
  for (const claim of app.objects.claims)
    claim.annotations = {
      [ANNOTATION_DISMISSED_RECOMMENDATIONS]: 'VolumeLost',
    };
  await rig.repeat(8, 7 * HOUR);
  const own = app.snapshots.filter(
    it =>
      !it.name.startsWith('other-') &&
      it.appUid === appUidOf(app.objects.statefulSet),
  );
  const volumes = new Set(own.map(it => app.sources.get(it.uid)));
  expect(new Set(own.map(it => it.set)).size).toBeLessThanOrEqual(
    RETENTION.last + RETENTION.daily - 1 + 2 * (volumes.size - CLAIMS.length),
  );
  expect(rig.protectionOf(app).state).toBe('protected');
}

const step = fc.record({
  event: fc.constantFrom(...Object.keys(EVENTS), 'heal', 'schedule', 'wait'),
  choice: fc.nat(11),
  wait: fc.constantFrom(...WAITS),
});

it('deletes nothing that it must keep, stays bounded, and is protected only with evidence', async () => {
  const seen = { deletions: 0, protected: 0 };
  const play = fc.property(
    fc.array(step, { minLength: 20, maxLength: 30 }),
    async steps => {
      const rig = await ScheduleRig.start({
        enabled: true,
        retention: RETENTION,
      });
      const app = rig.addApp('1h');
      const violations: string[] = [];
      rig.onDelete = (_, snapshot) => {
        seen.deletions += 1;
        violations.push(...forbidding(app, snapshot));
      };
      try {
        await rig.repeat(3, 13 * HOUR);
        for (const { event, choice, wait } of steps) {
          await EVENTS[event](app, choice, rig);
          await rig.pass(wait);
          for (const backend of rig.backends) {
            if (rig.protectionOf(app, backend).state !== 'protected') continue;
            seen.protected += 1;
            expect(CLAIMS.filter(it => lacksSnapshot(app, it))).toEqual([]);
          }
        }
        await expectSteady(rig, app);
        expect(violations).toEqual([]);
        const created = rig.requests.filter(it => it.startsWith('create'));
        expect(created).toEqual([...new Set(created)]);
      } finally {
        await rig.stop();
      }
    },
  );
  await fc.assert(play, {
    seed: Number(process.env.PROPERTY_SEED ?? 1),
    numRuns: Number(process.env.PROPERTY_RUNS ?? 8),
    endOnFailure: true,
  });
  expect(seen.deletions).toBeGreaterThan(0);
  expect(seen.protected).toBeGreaterThan(0);
});
