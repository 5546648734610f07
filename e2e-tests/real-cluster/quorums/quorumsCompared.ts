import {
  RepairRisk,
  RepairRiskCode,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { missingStorage } from '../cluster/prerequisites';
import { RESTORE } from '../disasters/charts';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';
import { galera } from './galera';
import { NATS } from './nats';
import { WrittenApp } from './WrittenApp';

const SNAPSHOT = {
  repair: 'snapshot-volumes',
  name: RESTORE.snapshot,
} as const;

const scale = (replicas: number) => ({ repair: 'scale', replicas }) as const;

const required = (risks: RepairRisk[]): RepairRiskCode[] =>
  risks.flatMap(it => (it.isRequired ? it.code : []));

function assertRequires(risks: RepairRisk[], code: RepairRiskCode): void {
  assert(required(risks).includes(code), `The plan does not require ${code}.`);
}

async function restarted(db: WrittenApp): Promise<void> {
  await db.app.step('the app starts', () => db.deploy());
  await db.app.step('a rolling restart does no harm', async () => {
    const { harms, summary } = await db.change(async () =>
      assert.deepEqual(required(await db.operate({ repair: 'restart' })), []),
    );
    assert.deepEqual(harms, [], summary);
    return summary;
  });
}

/** Takes snapshots under writes, and returns the rows that they must have. */
async function snapshot(db: WrittenApp): Promise<string[]> {
  let saved: string[] = [];
  await db.change(async () => {
    saved = await db.acknowledgedRows();
    await db.operate(SNAPSHOT);
  });
  return saved;
}

async function assertEmptyVolumeReported(db: WrittenApp): Promise<void> {
  const { sentence, requests } = await db.volumeLost();
  assert.match(sentence, /data-db-0/);
  assert.equal(requests, undefined, 'A restore would discard the other PVCs.');
}

/** The plugins know neither the image of NATS nor its peers. */
async function nats(app: OwnedApp): Promise<void> {
  const db = new WrittenApp(app, NATS);
  await restarted(db);
  let saved: string[];
  await app.step('an emptied PVC is reported', async () => {
    saved = await snapshot(db);
    const { summary } = await db.change(async () => {
      await app.kubectl('delete', 'pvc/data-db-0', 'pod/db-0');
      await app.ready();
    });
    await assertEmptyVolumeReported(db);
    return summary;
  });
  await app.step('it is dismissed on that PVC', async () => {
    await db.volumeLost();
    const annotation = 'stateful-apps.io/dismissed-recommendations=VolumeLost';
    await app.kubectl('annotate', 'pvc/data-db-0', annotation);
    await eventually(30_000, async () =>
      assert(!(await app.view()).adviceReasons?.includes('VolumeLost')),
    );
  });
  await app.step('all replicas are restored', async () => {
    return (await db.change(() => db.operate(RESTORE), saved)).summary;
  });
  await app.step('it is scaled to 2', async () => {
    return (await db.change(() => db.operate(scale(2)))).summary;
  });
}

/** One of three servers accepts no write. */
async function natsMinority(app: OwnedApp): Promise<void> {
  const db = new WrittenApp(app, NATS);
  await app.step('no service is promised without a majority', async () => {
    await db.deploy();
    const { staysAvailable, sentence } = await app.backend.api.forecast(
      app.ref,
      { type: 'lose-pods', ordinals: [1, 2] },
    );
    const { acceptsWrites, summary } = await db.change(async () => {
      await db.operate(scale(1), 'last step');
      await app.kubectl('wait', '--for=delete', 'pod/db-1', 'pod/db-2');
    });
    assert(!acceptsWrites, summary);
    assert(!staysAvailable, sentence);
    return summary;
  });
}

async function galeraEmptied(app: OwnedApp): Promise<void> {
  const db = new WrittenApp(app, galera('OrderedReady'));
  await restarted(db);
  await app.step('it is scaled to 2', async () => {
    const { summary } = await db.change(async () =>
      assertRequires(await db.operate(scale(2)), 'VoterNotRemoved'),
    );
    return summary;
  });
  await app.step(
    'the rows that an emptied PVC wipes out are reported',
    async () => {
      const { harms, summary } = await db.change(async () => {
        await db.operate(SNAPSHOT);
        await db.operate(scale(0));
        await app.kubectl('delete', 'pvc/data-db-0');
        await db.operate(scale(2));
        await db.createSchema();
      });
      assert(harms.includes('loss'), summary);
      await assertEmptyVolumeReported(db);
      return summary;
    },
  );
}

/** With `Parallel`, the members start from snapshots of different moments without help. */
async function galeraRestored(app: OwnedApp): Promise<void> {
  const db = new WrittenApp(app, galera('Parallel'));
  let replaced: string[];
  await app.step('all running replicas are restored', async () => {
    await db.deploy();
    const saved = await snapshot(db);
    replaced = db.rows;
    const { summary } = await db.change(
      async () =>
        assertRequires(await db.operate(RESTORE), 'ReplicasMayDiffer'),
      saved,
    );
    return summary;
  });
  await app.step('the restore is undone', async () => {
    const [{ replacedIn }] = (await app.view()).leftoverClaims;
    const { summary } = await db.change(async () => {
      // No member may be safe to start first, so the operation may never end.
      const risks = await db.operate(
        { ...RESTORE, snapshot: replacedIn! },
        'last step',
      );
      assert.match(risks.map(it => it.sentence).join(' '), /recovery/);
    }, replaced);
    return summary;
  });
}

/** The manual's procedure: take and restore the snapshots at zero replicas. */
async function galeraConsistent(app: OwnedApp): Promise<void> {
  const db = new WrittenApp(app, galera('OrderedReady'));
  const atZero = async (act: () => Promise<unknown>, saved?: string[]) => {
    const { harms, acceptsWrites, summary } = await db.change(async () => {
      await db.operate(scale(0));
      await act();
      await db.operate(scale(3));
    }, saved);
    assert(acceptsWrites && harms.every(it => it === 'outage'), summary);
    return summary;
  };
  let saved: string[];
  await app.step('snapshots are taken at zero replicas', async () => {
    await db.deploy();
    return atZero(async () => {
      saved = await db.acknowledgedRows();
      await db.operate(SNAPSHOT);
    });
  });
  await app.step('their restore gives equal rows', async () => {
    const latest = (await db.acknowledgedRows()).at(-1)!;
    const summary = await atZero(
      async () =>
        assert(
          !required(await db.operate(RESTORE)).includes('ReplicasMayDiffer'),
          'The plan requires ReplicasMayDiffer.',
        ),
      saved,
    );
    assert(!db.rows.includes(latest), 'A row from after the snapshot is left.');
    return summary;
  });
}

/** Changes NATS and Galera under writes. `DISASTER_STORIES` selects some stories, separated by commas. */
export async function quorumsCompared(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack)
    await run.report.check('quorums', () => Promise.reject(new Skip(lack)));
  else
    await playAsOwner(run, [
      {
        nats,
        'nats-minority': natsMinority,
        galera: galeraEmptied,
        'galera-restored': galeraRestored,
        'galera-consistent': galeraConsistent,
      },
    ]);
}
