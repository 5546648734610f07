import { LOSS_KINDS } from '@stateful-apps/backstage-plugin-common';
import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import * as fc from 'fast-check';
import { mounting, ToolRig } from '../tools/__testUtils__/ToolRig';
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
  /** The policy of each snapshot's content, which is the class's when it is taken. */
  readonly #policies = new Map<string, string>();
  isCrashing = false;

  constructor(
    readonly app: SimulatedApp,
    private readonly storage: (typeof STORAGE)[number],
    private deletionPolicy: string,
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
    for (const it of this.app.snapshots) {
      if (this.#policies.has(it.uid)) continue;
      if (this.isCrashing) this.#corrupt.add(it.uid);
      this.#policies.set(it.uid, this.deletionPolicy);
      const isRetained = this.deletionPolicy === 'Retain';
      it.content = { driver: this.storage.driver, isRetained };
    }
  }

  /** An administrator changes the policy of the class. */
  editClass(): void {
    this.deletionPolicy =
      this.deletionPolicy === 'Retain' ? 'Delete' : 'Retain';
    this.app.objects.snapshots!.classes![0].deletionPolicy =
      this.deletionPolicy;
  }

  #destroys(loss: string, uid: string): boolean {
    return (
      (this.storage.diesWith as readonly string[]).includes(loss) ||
      (loss === 'namespace' && this.#policies.get(uid) === 'Delete')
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
        !(loss && this.#destroys(loss, uid)),
    );
  }

  hasSoundCopy(name: string): boolean {
    return this.copiesOf(name).some(it => !this.#corrupt.has(it.uid));
  }

  /** The replicas return on empty volumes. Returns whether data is gone. */
  lose(loss: string, names: string[]): boolean {
    if (loss === 'node' && !this.storage.isLocal) return false;
    for (const name of names) {
      for (const { uid } of this.copiesOf(name))
        if (this.#destroys(loss, uid)) this.#destroyed.add(uid);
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
    'edit the class',
    'edit the class',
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
          if (event === 'edit the class') world.editClass();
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

const toolStep = fc.record({
  event: fc.constantFrom(
    ...['copy', 'copy', 'move', 'skip one', 'fail one', 'empty one', 'fail'],
    ...['hang', 'delete backup', 'lose bucket', 'lose PVC', 'wait'],
    ...['dump', 'dump', 'fail dump', 'suspend'],
  ),
  hours: fc.constantFrom(1, 12, 30, 80),
});

/** Knows what Velero's bucket and the CronJob's dumps really hold. */
class ToolWorld {
  /** Each copy of a PVC, by its UID. A dump has no Backup. */
  copies: Array<{ uid: string; at: number; backup?: string }> = [];
  lostUid?: string;
  #backups: string[] = [];
  #count = 0;
  #job = {};

  constructor(private readonly rig: ToolRig) {}

  play(event: string): void {
    const { rig } = this;
    if (event.includes('dump') || event === 'suspend') this.#dump(event);
    else if (event === 'delete backup') this.#delete(this.#backups.slice(-1));
    else if (event === 'lose bucket') {
      this.copies = this.copies.filter(it => !it.backup);
      this.#delete(this.#backups);
      rig.put('backupstoragelocations', 'default', {
        status: { phase: 'Unavailable' },
      });
    } else if (event === 'lose PVC' && !this.lostUid) {
      this.lostUid = this.uidOf(CLAIMS[0]);
      rig.app.replaceClaim(CLAIMS[0]);
    } else if (!['wait', 'lose PVC'].includes(event)) this.#backUp(event);
  }

  uidOf(name: string): string {
    return this.rig.app.claim(name)!.uid;
  }

  /** The copies of a PVC that are at most this old, newest first. */
  copiesOf(uid: string | undefined, hours: number) {
    return this.copies
      .filter(it => it.uid === uid && this.rig.now - it.at < hours * HOUR)
      .reverse();
  }

  #save(names: string[], backup?: string): void {
    for (const name of names)
      this.copies.push({ uid: this.uidOf(name), at: this.rig.now, backup });
  }

  #delete(names: string[]): void {
    for (const name of names) this.rig.gateway.remove('backups', name);
    this.copies = this.copies.filter(it => !names.includes(it.backup!));
    this.#backups = this.#backups.filter(it => !names.includes(it));
  }

  #dump(event: string): void {
    const now = this.rig.ago(0);
    this.#job = {
      ...this.#job,
      ...(event !== 'suspend' && { lastScheduleTime: now }),
      ...(event === 'dump' && { lastSuccessfulTime: now }),
    };
    if (event === 'dump') this.#save(CLAIMS);
    this.rig.cronJob(this.#job, { suspend: event === 'suspend' });
  }

  #backUp(event: string): void {
    const { rig } = this;
    const name = `b${++this.#count}`;
    const phase = { fail: 'Failed', hang: 'InProgress' }[event] ?? 'Completed';
    const claims = event.endsWith('one') ? CLAIMS.slice(1) : CLAIMS;
    const resource = event === 'move' ? 'datauploads' : 'podvolumebackups';
    this.#backups.push(name);
    rig.schedule();
    rig.backup(name, 0, {}, { phase });
    rig.copy(name, { claims, resource });
    const status = {
      'fail one': { phase: 'Failed' },
      'empty one': { progress: {} },
    }[event];
    if (status) rig.copy(name, { claims: [CLAIMS[0]], status });
    if (phase === 'Completed') this.#save(claims, name);
  }
}

it('promises only what Velero and a CronJob have saved, and raises no false alarm', async () => {
  const seen = new Set<string | undefined>();
  const steps = fc.array(toolStep, { minLength: 8, maxLength: 12 });
  const play = fc.asyncProperty(steps, async events => {
    const rig = new ToolRig();
    const world = new ToolWorld(rig);
    rig.schedule();
    try {
      await rig.view();
      for (const { event, hours } of events) {
        world.play(event);
        rig.now += hours * HOUR;
        const { lostUid } = world;
        const protection = await rig.protection();
        const { state, volumes = [], restores = [] } = protection;
        const promised = CLAIMS.filter(
          name =>
            state === 'protected' ||
            volumes.find(it => it.name === name)?.pvc.answer === 'yes',
        );
        for (const it of volumes) seen.add(it.pvc.source?.split(' ')[0]);
        seen.add(restores[0] && 'restore');
        const isFresh = ['copy', 'move', 'dump'].includes(event) && hours < 28;
        const newest = world
          .copiesOf(lostUid, Infinity)
          .find(it => !it.backup || rig.now - it.at < 72 * HOUR);
        expect({
          unfounded: promised.filter(
            name => world.copiesOf(world.uidOf(name), 28).length === 0,
          ),
          hidesLoss: Boolean(lostUid) && state === 'protected',
          isFalseAlarm: isFresh && !lostUid && state !== 'protected',
          restore: restores[0]?.backup,
        }).toEqual({
          unfounded: [],
          hidesLoss: false,
          isFalseAlarm: false,
          restore: newest && (newest.backup ?? 'dump'),
        });
      }
    } finally {
      await rig.stop();
    }
  });
  await fc.assert(play, {
    numRuns: Number(process.env.PROPERTY_RUNS ?? 60),
    endOnFailure: true,
  });
  expect([...seen]).toEqual(
    expect.arrayContaining(['Velero', 'CronJob', 'restore']),
  );
});

/** Where a store really is, and what its objects say. Nobody states a bucket's location falsely. */
const STORES = [
  { spec: { provider: 'aws' }, diesWith: [] },
  {
    spec: { provider: 'aws', config: { s3Url: 'http://minio.minio:9000' } },
    diesWith: ['node', 'cluster'],
  },
  {
    spec: { provider: 'replicated.com/hostpath' },
    diesWith: ['node', 'cluster'],
  },
];

it("promises nothing of a store on the app's node, or of a dump whose PVC is lost", async () => {
  const seen = new Set<string>();
  const play = fc.asyncProperty(
    fc.constantFrom(...STORES),
    fc.constantFrom('node', 'storage', 'remote'),
    fc.array(
      fc.constantFrom('copy', 'dump', 'dump', 'lose dumps', 'new PVC', 'NFS'),
      { minLength: 6, maxLength: 10 },
    ),
    async ({ spec, diesWith }, stated, events) => {
      const rig = new ToolRig();
      for (const it of rig.app.objects.persistentVolumes)
        it.pinnedToNodes = ['node-1'];
      rig.schedule();
      rig.put('backupstoragelocations', 'default', { spec });
      /** The losses that destroy each copy that exists. */
      const copies: { bucket?: string[]; dump?: string[] } = {};
      let claim: { uid: string; diesWith: string[] } | undefined;
      try {
        for (const [index, event] of ['new PVC', ...events].entries()) {
          rig.now += MINUTE;
          const name = `n${index}`;
          if (event === 'copy') {
            rig.backup(name, 0);
            rig.copy(name);
            copies.bucket = diesWith;
          } else if (event === 'dump' && claim) {
            const volumes = [{ persistentVolumeClaim: { claimName: 'dumps' } }];
            rig.cronJob(
              { lastSuccessfulTime: rig.ago(0) },
              mounting(volumes),
              stated,
            );
            copies.dump = claim.diesWith;
          } else if (event !== 'dump') {
            if (claim) rig.gateway.remove('persistentvolumeclaims', claim.uid);
            claim = copies.dump = undefined;
          }
          if (event === 'new PVC' || event === 'NFS') {
            const node = event === 'NFS' ? [] : ['node'];
            rig.claim('dumps', node.length > 0 ? 'node-1' : undefined, name);
            claim = { uid: name, diesWith: [...node, 'namespace', 'cluster'] };
          }
          const { state, survives } = await rig.protection();
          seen.add(state);
          const promised = LOSS_KINDS.filter(
            loss =>
              survives?.[loss] === 'yes' ||
              (state === 'protected' && loss === 'node'),
          );
          expect(
            promised.filter(loss =>
              Object.values(copies).every(it => !it || it.includes(loss)),
            ),
          ).toEqual([]);
        }
      } finally {
        await rig.stop();
      }
    },
  );
  await fc.assert(play, {
    numRuns: Number(process.env.PROPERTY_RUNS ?? 40),
    endOnFailure: true,
  });
  expect([...seen]).toEqual(
    expect.arrayContaining(['protected', 'unknown', 'failing']),
  );
});
