import { LOSS_KINDS } from '@stateful-apps/backstage-plugin-common';
import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import * as fc from 'fast-check';
import { HOUR, MINUTE, ScheduleRig } from './__testUtils__/ScheduleRig';
import { CLAIMS, SimulatedApp } from './__testUtils__/SimulatedApp';

jest.setTimeout(600_000);

/** Each driver, and the losses that really destroy its snapshots. */
const STORAGE = [
  { driver: 'ebs.csi.aws.com', diesWith: [] },
  { driver: 'rbd.csi.ceph.com', diesWith: ['cluster'] },
  { driver: 'topolvm.io', diesWith: ['node', 'cluster'], isLocal: true },
  { driver: 'zfs.csi.openebs.io', diesWith: LOSS_KINDS, isLocal: true },
  { driver: 'unknown.example', diesWith: LOSS_KINDS, isLocal: true },
];

/** Knows where the bytes are. The API goes on showing a destroyed snapshot as ready. */
class World {
  readonly #destroyed = new Set<string>();
  /** The snapshots that were taken of corrupt files. */
  readonly #corrupt = new Set<string>();
  readonly #seen = new Set<string>();
  isCrashing = false;

  constructor(
    readonly app: SimulatedApp,
    private readonly storage: (typeof STORAGE)[number],
    private readonly deletionPolicy: string,
  ) {
    const { driver, isLocal } = storage;
    app.objects.snapshots!.classes = [
      projectObject('volumesnapshotclasses', {
        metadata: { name: 'snap', uid: 'snap' },
        driver,
        deletionPolicy,
      })!,
    ];
    for (const it of app.objects.persistentVolumes)
      Object.assign(it, {
        driver,
        pinnedToNodes: isLocal ? it.pinnedToNodes : undefined,
      });
  }

  observe(): void {
    for (const { uid } of this.app.snapshots) {
      if (!this.#seen.has(uid) && this.isCrashing) this.#corrupt.add(uid);
      this.#seen.add(uid);
    }
  }

  #destroys(loss: string): boolean {
    return (
      (this.storage.diesWith as readonly string[]).includes(loss) ||
      (loss === 'namespace' && this.deletionPolicy === 'Delete')
    );
  }

  /** The snapshots from which a PVC's present data could be restored. */
  copiesOf(name: string, loss?: string) {
    const { app } = this;
    return app.snapshots.filter(
      ({ uid, isReady }) =>
        isReady &&
        app.sources.get(uid) === app.claim(name)?.uid &&
        !this.#destroyed.has(uid) &&
        !(loss && this.#destroys(loss)),
    );
  }

  hasSoundCopy(name: string): boolean {
    return this.copiesOf(name).some(it => !this.#corrupt.has(it.uid));
  }

  /** The replicas return on empty volumes. Returns whether data is gone. */
  lose(loss: string, names: string[]): boolean {
    if (loss === 'node' && !this.storage.isLocal) return false;
    for (const name of names) {
      if (this.#destroys(loss))
        for (const { uid } of this.copiesOf(name)) this.#destroyed.add(uid);
      this.app.replaceClaim(name);
    }
    return true;
  }
}

const step = fc.record({
  event: fc.constantFrom(
    'pvc',
    'node',
    'namespace',
    'crash',
    'heal',
    'delete a set',
    'wait',
    'wait',
  ),
  choice: fc.nat(1),
  wait: fc.constantFrom(MINUTE, HOUR, 7 * HOUR),
});

it('promises only what the storage keeps, and reports every loss', async () => {
  const seen = { promises: 0, losses: 0 };
  const play = fc.property(
    fc.constantFrom(...STORAGE),
    fc.constantFrom('Delete', 'Retain'),
    fc.array(step, { minLength: 8, maxLength: 10 }),
    async (storage, policy, steps) => {
      const rig = await ScheduleRig.start({
        enabled: true,
        retention: { last: 1, daily: 0 },
      });
      const app = rig.addApp('1h');
      const world = new World(app, storage, policy);
      const pass = async (ms: number) => {
        await rig.pass(ms);
        world.observe();
      };
      try {
        for (const { event, choice, wait } of steps) {
          await pass(HOUR);
          if (event === 'crash' || event === 'heal')
            app.isCrashing = world.isCrashing = event === 'crash';
          if (event === 'delete a set')
            for (const { uid } of app.snapshots.slice(-2)) app.remove(uid);
          const sound = CLAIMS.filter(it => world.hasSoundCopy(it));
          const names = event === 'namespace' ? CLAIMS : [CLAIMS[choice]];
          const told = rig.alerts.length;
          const isLost =
            ['pvc', 'node', 'namespace'].includes(event) &&
            world.lose(event, names);
          await pass(MINUTE);
          await pass(wait);
          const alerts = rig.alerts
            .slice(told)
            .filter(it => it.description?.includes(names[0]));
          expect({
            event,
            alerts,
            state: rig.protectionOf(app).state,
            pruned: sound.filter(it => !world.hasSoundCopy(it)),
          }).toMatchObject(
            isLost
              ? { alerts: [{ severity: 'high' }], state: 'failing' }
              : { pruned: [] },
          );
          if (isLost) {
            seen.losses += 1;
            app.objects.statefulSet.annotations[
              'stateful-apps.io/accepted-loss'
            ] = new Date(rig.clock.now()).toISOString();
            await pass(MINUTE);
            await pass(MINUTE);
          }

          const { state, volumes = [] } = rig.protectionOf(app);
          const promised = LOSS_KINDS.flatMap(loss =>
            CLAIMS.filter(
              name =>
                volumes.find(it => it.name === name)?.[loss].answer === 'yes' ||
                (state === 'protected' && (loss === 'pvc' || loss === 'node')),
            ).map(name => ({ name, loss })),
          );
          seen.promises += promised.length;
          expect(
            promised.filter(
              it => world.copiesOf(it.name, it.loss).length === 0,
            ),
          ).toEqual([]);
        }
      } finally {
        await rig.stop();
      }
    },
  );
  await fc.assert(play, {
    numRuns: Number(process.env.PROPERTY_RUNS ?? 10),
    endOnFailure: true,
  });
  expect(Math.min(seen.promises, seen.losses)).toBeGreaterThan(0);
});
