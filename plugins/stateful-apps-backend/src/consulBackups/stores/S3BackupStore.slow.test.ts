import { ChildProcess, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CreateBucketCommand,
  CreateMultipartUploadCommand,
  DeleteObjectCommand,
  ListMultipartUploadsCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { TestDatabases } from '@backstage/backend-test-utils';
import { streamOf } from '../../__testUtils__/snapshots';
import { isoTime } from '../../lib/clock';
import { checkStore } from '../../setup/checkStore';
import {
  APP,
  filesOf,
  HOUR_MS,
  NEW_BACKUP,
  randomSnapshot,
  StorageHarness,
} from '../repository/__testUtils__/StorageHarness';
import { newBackupId } from '../repository/manifest';

jest.setTimeout(120_000);

const hasWeed = spawnSync('weed', ['version']).status === 0;
const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
const credentials = { accessKeyId: 'test', secretAccessKey: 'test-only' };
const Bucket = 'backups';
const sha256 = bytes => createHash('sha256').update(bytes).digest('hex');

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () =>
    createServer().listen(0, '127.0.0.1'),
  );
  await Promise.all(servers.map(server => once(server, 'listening')));
  const ports = servers.map(server => server.address().port);
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  return ports;
}

(hasWeed ? describe : describe.skip)(
  "the S3 store (requires SeaweedFS's weed)",
  () => {
    let directory: string;
    let weed: ChildProcess;
    let endpoint: string;
    let s3: S3Client;
    let harness: StorageHarness;
    let tests = 0;

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'weed-'));
      const identity = {
        name: 'test',
        credentials: [{ accessKey: 'test', secretKey: 'test-only' }],
        actions: ['Admin', 'Read', 'Write', 'List'],
      };
      const config = join(directory, 's3.json');
      writeFileSync(config, JSON.stringify({ identities: [identity] }));
      const ports = await freePorts(8);
      endpoint = `http://127.0.0.1:${ports[0]}`;
      const flags = [
        `-dir=${directory}`,
        '-ip=127.0.0.1',
        '-ip.bind=127.0.0.1',
        '-master.telemetry=false',
        '-master.volumeSizeLimitMB=100',
        '-volume.max=30',
        '-volume.minFreeSpace=0',
        `-filer.localSocket=${directory}/filer.sock`,
        '-s3',
        '-s3.ip.bind=127.0.0.1',
        '-s3.port.iceberg=0',
        `-s3.config=${config}`,
        `-s3.localSocket=${directory}/s3.sock`,
        ...['s3', 'master', 'volume', 'filer'].flatMap((part, i) => [
          `-${part}.port=${ports[2 * i]}`,
          `-${part}.port.grpc=${ports[2 * i + 1]}`,
        ]),
      ];
      weed = spawn('weed', ['server', ...flags], {
        cwd: directory,
        env: { PATH: process.env.PATH, HOME: directory, TMPDIR: directory },
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      let log = '';
      weed.stderr.on('data', text => (log = `${log}${text}`.slice(-2000)));

      const region = 'us-east-1';
      s3 = new S3Client({
        endpoint,
        region,
        credentials,
        forcePathStyle: true,
      });
      const probe = { Bucket, Key: 'ready' };
      for (let isReady = false; !isReady;) {
        if (weed.exitCode !== null) throw new Error(`weed exited: ${log}`);
        await sleep(200);
        await s3.send(new CreateBucketCommand({ Bucket })).catch(() => {});
        isReady = await s3
          .send(new PutObjectCommand({ ...probe, Body: 'x'.repeat(10_000) }))
          .then(Boolean, () => false);
      }
      await s3.send(new DeleteObjectCommand(probe));
    });

    afterAll(async () => {
      s3?.destroy();
      if (weed.exitCode === null && weed.kill('SIGKILL')) {
        await once(weed, 'close');
      }
      rmSync(directory, { recursive: true, force: true });
      StorageHarness.cleanUp();
    });

    beforeEach(async () => {
      tests += 1;
      harness = await StorageHarness.create(await databases.init('SQLITE_3'));
    });

    const root = () => `test-${tests}/`;
    const start = (changes = {}) =>
      harness.start({
        retention: { last: 1, daily: 0, weekly: 0 },
        store: {
          type: 'awsS3',
          bucketName: Bucket,
          bucketRootPath: `/${root()}`,
          s3ForcePathStyle: true,
          maxAttempts: 1,
          ...{ endpoint, credentials, ...changes },
        },
      });
    const below = async (Command, field) => {
      const result = await s3.send(new Command({ Bucket, Prefix: root() }));
      return (result[field] ?? []).map(({ Key }) => Key.slice(root().length));
    };
    const objects = () => below(ListObjectsV2Command, 'Contents');
    const uploads = () => below(ListMultipartUploadsCommand, 'Uploads');

    it('saves in several parts, prunes, and is found without the database', async () => {
      const { repository, save } = await start();
      const bytes = await randomSnapshot(180);
      await save();
      const backup = await save({}, bytes);
      await repository.prune(APP);
      expect(await objects()).toEqual(filesOf(backup));

      await harness.loseDatabase();
      const next = await start();
      expect(await next.repository.list(APP)).toEqual([backup]);
      const read = await buffer(next.repository.read(backup));
      expect(sha256(read)).toBe(sha256(bytes));
      expect(await next.warnings(APP)).toEqual([]);
    });

    it("uses an account of Backstage's aws config", async () => {
      const accountId = '111111111111';
      const store = {
        type: 'awsS3',
        bucketName: Bucket,
        bucketRootPath: root(),
        s3ForcePathStyle: true,
        endpoint,
        accountId,
      };
      // The main account is set too, so that the default chain is never used.
      const aws = {
        mainAccount: { accessKeyId: 'other', secretAccessKey: 'other' },
        accounts: [{ accountId, ...credentials }],
      };
      const backup = await (
        await harness.start({ store }, undefined, { aws })
      ).save();
      expect(await objects()).toEqual(filesOf(backup));
    });

    it('leaves no object and no parts of a stream that breaks', async () => {
      const { repository } = await start();
      async function* broken() {
        yield* streamOf(Buffer.alloc(30 * 2 ** 20), 2 ** 20);
        throw new Error('connection reset');
      }
      await expect(repository.save(NEW_BACKUP, broken())).rejects.toThrow(
        /^connection reset$/,
      );
      expect([await objects(), await uploads()]).toEqual([[], []]);
    });

    it('reports an altered and a missing object', async () => {
      const { repository, save } = await start();
      const backup = await save();
      const object = { Bucket, Key: root() + filesOf(backup)[1] };
      await s3.send(new PutObjectCommand({ ...object, Body: 'other' }));
      await expect(repository.verify(backup)).rejects.toThrow('is damaged');
      await s3.send(new DeleteObjectCommand(object));
      await expect(repository.verify(backup)).rejects.toThrow('is missing');
    });

    it('aborts the upload of a killed backend after a day, and no other', async () => {
      const own = `prod/shop/consul/${newBackupId(isoTime(harness.clock))}.snap.age`;
      for (const path of [own, 'other.bin']) {
        const Key = root() + path;
        await s3.send(new CreateMultipartUploadCommand({ Bucket, Key }));
      }
      const { maintain } = await start();
      await maintain();
      expect(await uploads()).toHaveLength(2);
      await harness.clock.advance(25 * HOUR_MS);
      await maintain();
      expect(await uploads()).toEqual(['other.bin']);
    });

    it('passes the setup check only with the right key, and keeps no file', async () => {
      const check = async (changes = {}) =>
        checkStore((await start(changes)).store, new AbortController().signal);
      await check();
      expect(await objects()).toEqual([]);
      const wrong = { ...credentials, secretAccessKey: 'wrong-secret' };
      await expect(check({ credentials: wrong })).rejects.toThrow(
        /write to .* s3:\/\/backups.*signature/,
      );
    });

    it('names wrong credentials and a store that is down, and loses nothing', async () => {
      const good = await (await start()).save();
      const wrong = { ...credentials, secretAccessKey: 'wrong-secret' };
      const [closedPort] = await freePorts(1);
      for (const [changes, cause] of [
        [{ credentials: wrong }, 'signature'],
        [{ endpoint: `http://127.0.0.1:${closedPort}` }, 'ECONNREFUSED'],
      ]) {
        const { save, ids, warnings } = await start(changes);
        const { message } = await save().catch(error => error);
        expect(message).toContain(`backup store s3://backups/${root()}`);
        expect(message).toContain(cause);
        expect(message).not.toContain('wrong-secret');
        expect(await ids()).toEqual([good.id]);
        expect(await warnings(APP)).toEqual([expect.stringContaining(cause)]);
      }
      expect(await objects()).toEqual(filesOf(good));
    });
  },
);
